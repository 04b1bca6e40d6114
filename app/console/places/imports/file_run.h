// SPDX-License-Identifier: GPL-3.0-or-later
// The payment file that is open in the console: read, asked about, shown, paid. Nothing is paid before pay() is called, and nothing is
// decided here: the importer's preview says what would become of each row, and the importer pays.
//
// It outlives the widgets that show it, so a file that is being paid stays so when the window is built anew. GUI thread; reading, asking
// and paying run beside it.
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
    Refused,   // it cannot be read, or leaves something open: error(), refusal()
    Asking,    // what the cluster knows of its rows
    NoAnswer,  // nobody could be asked: error()
    Ready,     // preview()
    Paying,
    Done,
};

class FileRun : public QObject {
    Q_OBJECT
  public:
    explicit FileRun(const feed::Context& context, QObject* parent = nullptr);
    ~FileRun() override;  // what has begun ends, the rest is not begun

    // The first is read, the others wait until it is closed. What is being paid is not disturbed: then all of them wait.
    void open(const QStringList& paths);
    void answer(const workload::Readings& readings);  // to a question, or a new mapping: the file is read again
    void ask();                                       // again, as of now; also when it was paid, for what is left
    void allow(std::size_t order, bool pay);          // one that is suspected to be a duplicate is paid all the same
    void allowAll(bool pay);
    void openPayees(bool open);  // accounts of payees that nobody has are opened when it is paid, with nothing on them: asks anew
    void pay();
    void stop();   // what has begun ends, the rest is not begun
    void close();  // goes on with the next one that waits; not while one is being paid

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
        return (m_stage == Stage::Refused || m_stage == Stage::Ready || m_stage == Stage::Done) &&
               (!sample().rows.empty() || !sheets().empty());
    }
    FileContent content() const { return {m_file, m_preview, m_report}; }

    // A row by its place in the file. Its result, if there is one, takes the place of what was foreseen.
    Standing standing(std::size_t order) const { return m_standings[order]; }
    const workload::OrderResult* result(std::size_t order) const;
    const workload::PreviewRow* foreseen(std::size_t order) const { return m_preview ? &m_preview->rows[order] : nullptr; }
    const std::optional<client::EarlierPayment>& earlier(std::size_t order) const;
    bool allowed(std::size_t order) const { return m_allowed.contains(order); }
    std::size_t allowedCount() const { return m_allowed.size(); }
    bool opensPayees() const { return m_opensPayees; }

    const Totals& totals() const { return m_totals; }
    Doing doing() const;         // what pay() would do
    std::uint64_t toDo() const;  // so many rows are to be paid or kept
    std::uint64_t done() const { return m_done; }
    std::uint64_t left() const;  // rows for which nothing was done
    bool stopping() const { return m_stop.stop_requested(); }
    bool comparing() const { return m_comparing; }  // once more, with what was paid meanwhile: nothing has begun yet

    // The answer to the file as the bank of a payer gives it (pain.002), also to one that was refused, if it names itself. A file that
    // leaves something open is not refused: whoever opened it is asked.
    bool canReport() const {
        return m_stage == Stage::Done || (m_stage == Stage::Refused && !m_refusal.question && !m_refusal.message_id.empty());
    }
    void saveReport(const QString& path);

  signals:
    void opened();       // a file was chosen: show it
    void changed();      // another stage, and with it other rows
    void rowsChanged();  // results have come
    void allowedChanged();
    void finished();  // every row has its result
    void reportSaved(const QString& path, const QString& problem);

  private:
    struct Hand;
    void read();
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
    workload::Readings m_readings;
    workload::FileRefusal m_refusal;
    base::Error m_error;
    std::shared_ptr<const workload::PaymentFile> m_file;
    std::shared_ptr<const workload::Preview> m_preview;
    std::vector<Standing> m_standings;
    std::vector<workload::OrderResult> m_results;            // while it is paid; position 0: none yet
    std::shared_ptr<const workload::ImportReport> m_report;  // when all is done
    Totals m_totals;
    std::set<std::size_t> m_allowed;
    std::shared_ptr<Hand> m_hand;  // results on their way here
    std::stop_source m_stop;
    QTimer m_drain;
    std::uint64_t m_toDo = 0, m_done = 0;
    std::uint64_t m_uncertain = 0;  // rows that are submitted although their result cannot be predicted
    bool m_comparing = false, m_opensPayees = false;
    int m_round = 0;  // answers of an earlier one are late
};

}  // namespace indoubt::console::imports
