// SPDX-License-Identifier: GPL-3.0-or-later
// The payment file that is open in the console, from reading through preview to import. Nothing is paid before pay() is called. This class
// decides nothing: the importer previews each row and makes the payments.
//
// It outlives the widgets that show it, so an import continues when the window is rebuilt. Used on the GUI thread; reading, previewing and
// paying run on workers.
#pragma once
#include <QObject>
#include <QStringList>
#include <QTimer>
#include <memory>
#include <set>
#include <stop_token>

#include "feed/stream/place.h"
#include "places/imports/file_sort.h"
#include "places/imports/standing.h"

namespace indoubt::console::imports {

enum class Stage {
    None,  // no file is open
    Reading,
    Refused,    // unreadable or ambiguous: error(), refusal()
    Uncovered,  // the file has ignored columns or titles that need an answer
    Asking,     // the cluster is previewing the rows
    NoAnswer,   // the cluster could not be queried: error()
    Ready,      // preview()
    Paying,
    Done,
};

class FileRun : public QObject {
    Q_OBJECT
  public:
    explicit FileRun(const feed::Context& context, QObject* parent = nullptr);
    ~FileRun() override;  // finishes the payments in progress and starts no more

    // Reads the first file and queues the others until it is closed. During an import, all of them are queued.
    void open(const QStringList& paths);
    void answer(const workload::Readings& readings);  // rereads the file with an answer or a new mapping
    void cover(const workload::Readings& answers);    // rereads it with answers about its ignored parts, and saves them
    void forgetAnswers();
    void answerDoubt(base::DoubtKind kind, bool pay);  // previews again
    void ask();                                        // previews again; after an import, for the remaining rows
    void allow(std::size_t order, bool pay);           // pays a suspected duplicate anyway
    void allowAll(bool pay);
    void openPayees(bool open);  // Whether the import opens empty accounts for payees that have none. Previews again.
    void pay();
    void stop();   // finishes the payments in progress and starts no more
    void close();  // opens the next queued file; not during an import

    Stage stage() const { return m_stage; }
    bool busy() const { return m_stage == Stage::Paying; }
    QString name() const;
    const QStringList& waiting() const { return m_waiting; }
    const base::Error& error() const { return m_error; }
    const workload::FileRefusal& refusal() const { return m_refusal; }
    const workload::Readings& readings() const { return m_readings; }
    const std::shared_ptr<const workload::PaymentFile>& file() const { return m_file; }  // null: not read
    const std::shared_ptr<const workload::Preview>& preview() const { return m_preview; }
    const workload::TableSample& sample() const { return m_file ? m_file->sample : m_refusal.sample; }
    const std::string& sheet() const { return m_file ? m_file->sheet : m_refusal.sheet; }
    const std::vector<std::string>& sheets() const { return m_file ? m_file->sheets : m_refusal.sheets; }
    bool needsSheet() const { return m_refusal.question && m_refusal.question->about == workload::Question::About::sheet; }
    bool canMap() const {
        return (m_stage == Stage::Refused || m_stage == Stage::Uncovered || m_stage == Stage::Ready || m_stage == Stage::Done) &&
               (!sample().rows.empty() || !sheets().empty());
    }
    FileContent content() const { return {m_file, m_preview, m_report}; }

    // The status of a row, by its position in the file. Its result, if there is one, replaces the preview.
    Standing standing(std::size_t order) const { return m_standings[order]; }
    const workload::OrderResult* result(std::size_t order) const;
    const workload::PreviewRow* foreseen(std::size_t order) const { return m_preview ? &m_preview->rows[order] : nullptr; }
    const std::optional<client::EarlierPayment>& earlier(std::size_t order) const;
    bool allowed(std::size_t order) const { return m_allowed.contains(order); }
    std::size_t allowedCount() const { return m_allowed.size(); }
    const base::Answered& answered() const { return m_answered; }
    std::vector<workload::IgnoredPart> uncovered() const;  // those to ask about
    bool opensPayees() const { return m_opensPayees; }

    const Totals& totals() const { return m_totals; }
    Doing doing() const;         // what pay() would do
    std::uint64_t toDo() const;  // the number of rows to pay or schedule
    std::uint64_t done() const { return m_done; }
    std::uint64_t left() const;  // rows for which nothing was done
    bool stopping() const { return m_stop.stop_requested(); }
    bool comparing() const { return m_comparing; }  // rechecking against payments made since the preview; none has started yet

    // Whether a status report (pain.002) can be written. A rejected file gets one too, if it identifies itself. An ambiguous file is not
    // rejected, because the user is asked instead.
    bool canReport() const {
        return m_stage == Stage::Done || (m_stage == Stage::Refused && !m_refusal.question && !m_refusal.message_id.empty());
    }
    void saveReport(const QString& path);

  signals:
    void opened();       // a file was chosen: show it
    void changed();      // the stage and the rows have changed
    void rowsChanged();  // results have come
    void allowedChanged();
    void finished();  // every row has its result
    void reportSaved(const QString& path, const QString& problem);

  private:
    struct Hand;
    void read(const std::optional<workload::Readings>& answers = {});
    void take(std::shared_ptr<const workload::Preview> preview);
    void tally();
    void takeResults();
    void finish(std::shared_ptr<const workload::ImportReport> report);
    void setStage(Stage stage);
    void forget();
    feed::Context m_context;
    Stage m_stage = Stage::None;
    QString m_path;
    QStringList m_waiting;
    workload::Readings m_given, m_readings;  // the second has the answers about the ignored parts too
    workload::FileRefusal m_refusal;
    base::Error m_error;
    std::shared_ptr<const workload::PaymentFile> m_file;
    std::shared_ptr<const workload::Preview> m_preview;
    std::vector<Standing> m_standings;
    std::vector<workload::OrderResult> m_results;            // during the import; position 0: no result yet
    std::shared_ptr<const workload::ImportReport> m_report;  // when all is done
    Totals m_totals;
    std::set<std::size_t> m_allowed;
    std::shared_ptr<Hand> m_hand;  // results from the import thread
    std::stop_source m_stop;
    QTimer m_drain;
    std::uint64_t m_toDo = 0, m_done = 0;
    std::uint64_t m_uncertain = 0;  // rows that are submitted although their result cannot be predicted
    bool m_comparing = false, m_opensPayees = false;
    bool m_asksAll = false;  // also about the ignored parts that raise no doubt
    base::Answered m_answered;
    int m_round = 0;  // answers from an earlier round are stale
};

}  // namespace indoubt::console::imports
