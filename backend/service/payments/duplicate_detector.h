// SPDX-License-Identifier: GPL-3.0-or-later
// Where rows of payment files are compared with what was paid (duplicates.h), before they reach a coordinator.
//
// An import is one Pay stream, or a single call. Whoever sends the whole file first gets every row judged before any is paid; rows of
// older clients are judged as they come. What an import has paid itself is never held against its other rows: two equal invoices in one
// file are two. Several imports at once hear of each other: payments of the same money run for one of them at a time, and what one has
// paid the others know.
//
// Any thread. Answers come on the desk's own threads, a node's loop thread or the caller's, and must only enqueue.
#pragma once
#include <deque>
#include <map>
#include <mutex>

#include "service/host/worker.h"
#include "service/payments/account_resolver.h"
#include "service/payments/file_import.h"
#include "service/payments/scheduled_lookalikes.h"

namespace indoubt::operators {

struct FileRow {
    events::PaymentPtr payment;
    events::Likeness like;
    std::optional<events::ProtocolChoice> protocol = {};
    bool allow_duplicate = false;    // pay it although it is suspected
    ProgressCallback progress = {};  // as of any payment; of one that is not made now see answer_of()
};
// Its likeness is that of the payment; one of an older importer becomes what importers send today.
FileRow file_row(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, bool allow_duplicate,
                 ProgressCallback progress);

class DuplicateDetector {
  public:
    class Import;
    DuplicateDetector(Host& host, AccountResolver& accounts) : m_host(host), m_accounts(accounts) {}

    std::shared_ptr<Import> begin();
    // Judges a whole file and answers each row; nothing is paid. At most once an import, and first.
    void compare(const std::shared_ptr<Import>& import, std::vector<FileRow> file);
    void pay(const std::shared_ptr<Import>& import, std::vector<FileRow> rows);
    // Of one that no file has brought the key alone counts. Nothing: nobody has withdrawn it; else the answer, for whoever sends it again.
    std::optional<Progress> withdrawn_before(const events::Payment& payment) const;
    // Nobody listens any more: what has not begun does not begin.
    void leave(const std::shared_ptr<Import>& import);
    void stop() { m_worker.stop(); }

  private:
    using Earlier = FileImport::Earlier;
    // Payments of one money: for which imports some are under way, and who waits for them.
    struct Group {
        std::unordered_map<const Import*, std::size_t> under_way;
        std::map<std::shared_ptr<Import>, std::vector<FileRow>> waiting;
    };

    struct LookedUp {
        Earlier earlier;
        std::map<base::NodeId, base::Error> unknown;  // participants that cannot tell what their accounts have paid
    };
    struct Flight;

    void add_job(const std::shared_ptr<Import>& import, bool whole_file, std::vector<FileRow> rows);  // m_mutex
    void work(const std::shared_ptr<Import>& import);
    void judge_file(Import& import, std::vector<FileRow> file);
    void judge_rows(const std::shared_ptr<Import>& import, std::vector<FileRow> rows);
    bool pay_at_once(const std::shared_ptr<Import>& import, std::vector<FileRow>& rows);
    std::vector<FileRow> take_groups(const std::shared_ptr<Import>& import, std::vector<FileRow> rows, Earlier& news);
    LookedUp look_up(const std::vector<FileRow>& rows);
    base::Result<> settle_undecided(base::NodeId payer, Earlier& found);
    void submit(const std::shared_ptr<Import>& import, FileRow row);
    void ended(Flight& flight, const Progress& progress);
    void leave_group(const Import& import, const std::string& money);  // m_mutex
    bool others_at_work(const Import& import) const;                   // m_mutex

    Host& m_host;
    AccountResolver& m_accounts;
    ScheduledLookalikes m_scheduled;
    std::mutex m_mutex;
    std::vector<std::weak_ptr<Import>> m_imports;
    std::unordered_map<std::string, Group> m_groups;  // by money
    std::unordered_set<base::Xid, base::IdHash> m_under_way;
    Worker m_worker{"operator-files", 4};
};

}  // namespace indoubt::operators
