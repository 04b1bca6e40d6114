// SPDX-License-Identifier: GPL-3.0-or-later
// The stage of payment admission that compares rows of payment files with earlier payments (duplicates.h).
//
// An import is the rows of one session. If the client sends the whole file first, every row is compared before any is paid; rows from
// clients that skip this are compared as they arrive. A row is never a duplicate of another row of its own import. Concurrent imports take
// turns for payments with the same accounts and amount, and each learns what the others have paid.
//
// Thread-safe. Answers come on a worker, on a node's loop thread or on the caller's thread, and must only enqueue.
#pragma once
#include <deque>
#include <map>
#include <mutex>

#include "service/host/worker.h"
#include "service/payments/cancelled_lookalikes.h"
#include "service/payments/file_import.h"
#include "service/payments/preview.h"
#include "service/payments/scheduled_lookalikes.h"
#include "service/payments/submission.h"

namespace indoubt::operators {

class DuplicateDetector {
  public:
    class Import;
    // Adds to a preview what the later stages would do with its rows.
    using PreviewCheck = std::function<void(std::vector<PreviewedRow>)>;
    DuplicateDetector(Host& host, PreviewCheck check) : m_host(host), m_check(std::move(check)) {}
    ~DuplicateDetector();

    std::shared_ptr<Import> begin();
    static std::shared_ptr<SubmissionQueue> queue_of(const std::shared_ptr<Import>& import);  // It collects rows until flush().
    // Checks a whole file and answers each row, but pays nothing. Call it at most once per import, before any other call.
    void compare(const std::shared_ptr<Import>& import, std::vector<SubmissionPtr> file);
    void flush(const std::shared_ptr<Import>& import);
    // The client has disconnected. Rows that have not started are dropped.
    void leave(const std::shared_ptr<Import>& import);
    void stop() { m_worker.stop(); }

  private:
    using Earlier = FileImport::Earlier;
    struct FileRow {
        explicit FileRow(SubmissionPtr row);  // A row from an older importer is converted to the current form.
        Allowed allowed() const { return {submission->request.allow_duplicate, submission->request.allow_cancelled}; }
        SubmissionPtr submission;
        events::PaymentPtr payment;
        events::Likeness like;
    };
    static std::vector<events::Likeness> likes_of(const std::vector<FileRow>& rows);
    // Payments with the same accounts and amount: the imports that have some in flight, and those that wait.
    struct Group {
        std::unordered_map<const Import*, std::size_t> under_way;
        std::map<std::shared_ptr<Import>, std::vector<FileRow>> waiting;
    };

    struct LookedUp {
        Earlier earlier;
        std::map<base::NodeId, base::Error> unknown;  // participants that cannot report their past payments
    };
    struct Flight;
    // The host may report on a payment after the detector is gone, because a gateway restarts its service while the nodes keep running.
    struct Lifetime {
        std::mutex mutex;
        bool ended = false;
    };

    void add_job(const std::shared_ptr<Import>& import, bool whole_file, std::vector<FileRow> rows);  // requires m_mutex
    void work(const std::shared_ptr<Import>& import);
    void judge_file(Import& import, std::vector<FileRow> file);
    void judge_rows(const std::shared_ptr<Import>& import, std::vector<FileRow> rows);
    bool pay_at_once(const std::shared_ptr<Import>& import, std::vector<FileRow>& rows);
    std::vector<FileRow> take_groups(const std::shared_ptr<Import>& import, std::vector<FileRow> rows, Earlier& news);
    LookedUp look_up(const std::vector<FileRow>& rows);
    Earlier look_up_remapped(const events::SourceRow& source, LookedUp& failures);
    base::Result<> settle_undecided(base::NodeId payer, Earlier& found);
    void submit(const std::shared_ptr<Import>& import, FileRow row);
    void ended(Flight& flight, const Progress& progress);
    void leave_group(const Import& import, const std::string& money);  // requires m_mutex
    bool others_at_work(const Import& import) const;                   // requires m_mutex

    Host& m_host;
    const PreviewCheck m_check;
    const std::shared_ptr<Lifetime> m_lifetime = std::make_shared<Lifetime>();
    ScheduledLookalikes m_scheduled;
    CancelledLookalikes m_cancelled;
    std::mutex m_mutex;
    std::vector<std::weak_ptr<Import>> m_imports;
    std::unordered_map<std::string, Group> m_groups;  // by Likeness::money
    std::unordered_set<base::Xid, base::IdHash> m_under_way;
    Worker m_worker{"operator-files", 4};
};

}  // namespace indoubt::operators
