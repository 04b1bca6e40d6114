// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/duplicate_detector.h"

#include <algorithm>
#include <chrono>
#include <unordered_set>

#include "service/history/forced_attempts.h"
#include "service/host/barrier.h"
#include "service/host/cancellation_logs.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {
namespace {

using events::EarlierPayment;
using events::Likeness;

constexpr auto undecided_most = std::chrono::seconds(5);  // ample time to decide the payments that a restart left open
constexpr auto undecided_pause = std::chrono::milliseconds(50);

// The node whose log records the payer's payments.
base::NodeId payer_of(const events::Payment& payment) {
    for (const auto& leg : payment.legs)
        if (leg.kind == events::LegKind::debit) return leg.node;
    return {};
}

// The payer's log knows only the payer's side of a forced payment.
Progress booked_answer_of(Host& host, const Judged& judged) {
    if (judged.repeat != DuplicateKind::paid_before) return answer_of(judged);
    const auto holder = forced_holder(host, judged.earlier->like.key);
    if (!holder) return failed_with(holder.error());
    const bool paid = !*holder || view::is_paid(**holder);
    return paid ? answer_of(judged) : answer_by_bookings(**holder);
}

base::Result<> drop_unpaid(Host& host, std::vector<EarlierPayment>& found) {
    if (auto known = found.empty() ? base::Ok{} : require_forced_keys(host); !known) return known;
    std::erase_if(found, [&](EarlierPayment& one) {
        const auto holder = forced_holder(host, one.like.key);
        if (holder && *holder) one.decided = true;  // Waiting would not help, and booked_answer_of() has the answer.
        return holder && *holder && !view::may_have_paid(**holder);
    });
    return base::Ok{};
}

// The payer's log counts a row as unpaid after an abort, although another bank may have been forced to book it.
base::Result<> add_partly_booked(Host& host, base::NodeId payer, const std::function<bool(const Likeness&)>& matches,
                                 std::vector<EarlierPayment>& found) {
    if (auto known = require_forced_keys(host); !known) return known;
    for (const std::string& key : host.hub().forced_keys().keys_of_rows(matches)) {
        const auto holder = forced_holder(host, key);
        if (!holder) return holder.error();
        if (!*holder || !view::may_have_paid(**holder)) continue;
        const view::Transaction& attempt = **holder;
        if (payer_of(*attempt.payment) == payer && std::ranges::count(found, attempt.xid, &EarlierPayment::xid) == 0)
            found.push_back({attempt.xid, events::likeness_of(*attempt.payment), attempt.payment->refs.file,
                             std::min(events::day_of_ns(attempt.begun_hlc), host.today())});
    }
    return base::Ok{};
}

}  // namespace

DuplicateDetector::FileRow::FileRow(SubmissionPtr row) : submission(std::move(row)) {
    events::Payment& request = submission->request.payment;
    const bool lacks_date = events::made_before_dates(request.idempotency_key);
    payment = std::make_shared<const events::Payment>(lacks_date ? events::with_date(request) : std::move(request));
    like = events::likeness_of(*payment);
    submission->expanded = payment;
    submission->has_client_legs = true;
    submission->import.reset();
}

std::vector<Likeness> DuplicateDetector::likes_of(const std::vector<FileRow>& rows) {
    std::vector<Likeness> likes;
    likes.reserve(rows.size());
    for (const FileRow& row : rows) likes.push_back(row.like);
    return likes;
}

class DuplicateDetector::Import final : public SubmissionQueue, public std::enable_shared_from_this<Import> {
  public:
    explicit Import(DuplicateDetector& detector) : SubmissionQueue(Awaited::duplicates), m_detector(detector) {}

    // A refused row returns from the lookup of its key after its session has flushed.
    void add(SubmissionPtr submission) override {
        const auto self = shared_from_this();
        const bool is_late = submission->refusal.has_value();
        FileRow row(std::move(submission));
        const std::lock_guard lock(m_detector.m_mutex);
        is_late ? m_detector.add_job(self, false, {std::move(row)}) : collected.push_back(std::move(row));
    }

    struct Job {
        bool whole_file = false;
        std::vector<FileRow> rows;
    };
    // Guarded by the detector's mutex.
    std::vector<FileRow> collected;
    std::deque<Job> jobs;
    bool working = false, gone = false;
    bool alone = true;  // no other import has paid anything so far
    Earlier inbox;      // payments of other imports, not yet passed on

    FileImport rows;  // used only by the thread that runs its jobs

  private:
    DuplicateDetector& m_detector;
};

// A payment of an import, until it is decided.
struct DuplicateDetector::Flight {
    std::shared_ptr<Import> import;
    Likeness like;
    std::string file;
};

DuplicateDetector::~DuplicateDetector() {
    const std::lock_guard lock(m_lifetime->mutex);
    m_lifetime->ended = true;
}

std::shared_ptr<DuplicateDetector::Import> DuplicateDetector::begin() {
    auto import = std::make_shared<Import>(*this);
    std::lock_guard lock(m_mutex);
    std::erase_if(m_imports, [](const auto& other) { return other.expired(); });
    m_imports.push_back(import);
    return import;
}

std::shared_ptr<SubmissionQueue> DuplicateDetector::queue_of(const std::shared_ptr<Import>& import) { return import; }

void DuplicateDetector::leave(const std::shared_ptr<Import>& import) {
    std::lock_guard lock(m_mutex);
    import->gone = true;
}

bool DuplicateDetector::others_at_work(const Import& import) const {
    return std::ranges::any_of(m_imports, [&](const auto& other) {
        const auto alive = other.lock();
        return alive && alive.get() != &import;
    });
}

void DuplicateDetector::compare(const std::shared_ptr<Import>& import, std::vector<SubmissionPtr> file) {
    std::vector<FileRow> rows;
    rows.reserve(file.size());
    for (SubmissionPtr& row : file) rows.emplace_back(std::move(row));
    std::lock_guard lock(m_mutex);
    add_job(import, true, std::move(rows));
}

void DuplicateDetector::flush(const std::shared_ptr<Import>& import) {
    std::unique_lock lock(m_mutex);
    std::vector<FileRow> rows = std::exchange(import->collected, {});
    lock.unlock();
    if (rows.empty() || pay_at_once(import, rows)) return;
    lock.lock();
    add_job(import, false, std::move(rows));
}

// ---- an import's jobs, one at a time ----

void DuplicateDetector::add_job(const std::shared_ptr<Import>& import, bool whole_file, std::vector<FileRow> rows) {
    Import& own = *import;
    own.jobs.push_back({whole_file, std::move(rows)});
    if (!own.working) own.working = m_worker.run([this, import] { work(import); });
    if (!own.working) own.jobs.clear();  // It has stopped.
}

void DuplicateDetector::work(const std::shared_ptr<Import>& import) {
    for (;;) {
        Import::Job job;
        {
            std::lock_guard lock(m_mutex);
            if (import->gone) import->jobs.clear();
            import->working = !import->jobs.empty();
            if (!import->working) return;
            job = std::move(import->jobs.front());
            import->jobs.pop_front();
        }
        if (job.whole_file)
            judge_file(*import, std::move(job.rows));
        else
            judge_rows(import, std::move(job.rows));
    }
}

void DuplicateDetector::judge_file(Import& import, std::vector<FileRow> file) {
    LookedUp found = look_up(file);
    const Earlier remapped = file.empty() ? Earlier() : look_up_remapped(file.front().like.source, found);
    std::erase_if(file, [&](const FileRow& row) {
        const auto unknown = found.unknown.find(payer_of(*row.payment));
        if (unknown != found.unknown.end()) row.submission->resume(fail(unknown->second));
        return unknown != found.unknown.end();
    });
    for (const FileRow& row : file) import.rows.looked_up(row.like.money, payer_of(*row.payment));
    const auto judged = import.rows.judge_file(likes_of(file), std::move(found.earlier), m_host.today(), remapped);
    std::vector<Progress> answers(file.size());
    std::vector<PreviewedRow> payable;
    for (std::size_t i = 0; i < file.size(); ++i) {
        answers[i] = booked_answer_of(m_host, judged[i]);
        const PreviewedRow row{file[i].payment, &answers[i]};
        if (judged[i].is_new() || row.is_suspected()) payable.push_back(row);
    }
    m_check(std::move(payable));
    for (std::size_t i = 0; i < file.size(); ++i) file[i].submission->resume(Answer{std::move(answers[i])});
}

void DuplicateDetector::judge_rows(const std::shared_ptr<Import>& import, std::vector<FileRow> all) {
    Earlier news;
    std::vector<FileRow> rows = take_groups(import, std::move(all), news);
    import->rows.heard_of(std::move(news));
    std::vector<FileRow> strangers;
    for (const FileRow& row : rows)
        if (!import->rows.knows(row.like.money, payer_of(*row.payment))) strangers.push_back(row);
    LookedUp found;
    if (!strangers.empty()) {
        found = look_up(strangers);
        std::erase_if(strangers, [&](const FileRow& row) { return found.unknown.contains(payer_of(*row.payment)); });
        for (const FileRow& row : strangers) import->rows.looked_up(row.like.money, payer_of(*row.payment));
        import->rows.heard_of(std::move(found.earlier));
    }
    std::vector<Allowed> allowed;
    for (const FileRow& row : rows) allowed.push_back(row.allowed());
    const auto judged = import->rows.judge(likes_of(rows), allowed, m_host.today());
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const bool known = import->rows.knows(rows[i].like.money, payer_of(*rows[i].payment));
        if (known && judged[i].repeat == DuplicateKind::none && !judged[i].cancelled) {
            submit(import, std::move(rows[i]));
            continue;
        }
        {
            std::lock_guard lock(m_mutex);
            leave_group(*import, rows[i].like.money);
        }
        rows[i].submission->resume(known ? StageResult(Answer{booked_answer_of(m_host, judged[i])})
                                         : fail(found.unknown.at(payer_of(*rows[i].payment))));
    }
}

// If no other import is active, the rows of a file that was checked as a whole need no second check.
bool DuplicateDetector::pay_at_once(const std::shared_ptr<Import>& import, std::vector<FileRow>& rows) {
    {
        std::lock_guard lock(m_mutex);
        if (import->working || !import->alone || others_at_work(*import)) return false;
        for (const FileRow& row : rows)
            if (!import->rows.may_be_paid(row.payment->idempotency_key, row.allowed())) return false;
        for (const FileRow& row : rows) ++m_groups[row.like.money].under_way[import.get()];
    }
    for (FileRow& row : rows) submit(import, std::move(row));
    return true;
}

// ---- one import at a time for the same accounts and amount ----

// Returns the rows that may proceed. The inbox has the matching payments of other imports, because an import reports them before it leaves
// a group.
std::vector<DuplicateDetector::FileRow> DuplicateDetector::take_groups(const std::shared_ptr<Import>& import, std::vector<FileRow> rows,
                                                                       Earlier& news) {
    std::vector<FileRow> taken;
    std::lock_guard lock(m_mutex);
    for (FileRow& row : rows) {
        Group& group = m_groups[row.like.money];
        const bool of_others = group.under_way.size() > (group.under_way.contains(import.get()) ? 1u : 0u);
        if (of_others) {
            group.waiting[import].push_back(std::move(row));
            continue;
        }
        ++group.under_way[import.get()];
        taken.push_back(std::move(row));
    }
    news.swap(import->inbox);
    return taken;
}

void DuplicateDetector::leave_group(const Import& import, const std::string& money) {
    const auto group = m_groups.find(money);
    const auto own = group->second.under_way.find(&import);
    if (--own->second > 0) return;
    group->second.under_way.erase(own);
    if (!group->second.under_way.empty()) return;
    auto waiting = std::move(group->second.waiting);
    m_groups.erase(group);
    for (auto& [other, rows] : waiting) add_job(other, false, std::move(rows));
}

void DuplicateDetector::submit(const std::shared_ptr<Import>& import, FileRow row) {
    if (row.allowed().cancelled && cancellation_of(m_host, row.like.key)) {
        auto again = std::make_shared<events::Payment>(*row.payment);
        for (int number = 1; cancellation_of(m_host, again->idempotency_key); ++number)
            again->idempotency_key = events::key_after_cancellation(row.like.key, number);
        row.like.key = again->idempotency_key;
        row.submission->expanded = std::move(again);
    }
    row.submission->watcher = [this, flight = Flight{import, std::move(row.like), row.payment->refs.file},
                               lifetime = m_lifetime](const Progress& progress) mutable {
        const std::lock_guard alive(lifetime->mutex);
        if (lifetime->ended) return;
        if (progress.stage != Progress::Stage::accepted) return ended(flight, progress);
        const std::lock_guard lock(m_mutex);
        m_under_way.insert(progress.xid);
    };
    row.submission->resume();
}

void DuplicateDetector::ended(Flight& flight, const Progress& progress) {
    std::lock_guard lock(m_mutex);
    m_under_way.erase(progress.xid);
    const auto parked_until = events::day_of(progress.parked_until);
    if (progress.outcome == events::Outcome::commit || parked_until)
        for (const auto& other : m_imports)
            if (const auto alive = other.lock(); alive && alive != flight.import) {
                alive->alone = false;
                alive->inbox.push_back({progress.xid, flight.like, flight.file, parked_until.value_or(m_host.today()), true,
                                        parked_until.has_value(), nullptr, progress.held});
            }
    leave_group(*flight.import, flight.like.money);
    // Destroy the import on the worker: that is slow for a large file, and this is a node's thread.
    if (flight.import.use_count() == 1) m_worker.run([import = std::move(flight.import)] {});
    flight.import.reset();
}

// ---- lookups in the logs ----

DuplicateDetector::LookedUp DuplicateDetector::look_up(const std::vector<FileRow>& rows) {
    std::map<base::NodeId, std::vector<Likeness>> by_payer;
    for (const FileRow& row : rows) by_payer[payer_of(*row.payment)].push_back(row.like);
    LookedUp result;
    for (const auto& [payer, likes] : by_payer) {
        if (payer.empty()) continue;  // the coordinator rejects a payment without a payer
        if (const auto heard = require_reachable(m_host, payer); !heard) {
            result.unknown.emplace(payer, heard.error());
            continue;
        }
        auto found = m_host.paid_like(payer, likes);
        auto settled = found ? settle_undecided(payer, *found) : base::Result<>(found.error());
        std::unordered_set<std::string_view> money;
        for (const Likeness& like : likes) money.insert(like.money);
        const auto is_asked_for = [&](const Likeness& like) { return money.contains(like.money); };
        if (settled) settled = add_partly_booked(m_host, payer, is_asked_for, *found);
        if (settled)
            std::move(found->begin(), found->end(), std::back_inserter(result.earlier));
        else
            result.unknown.emplace(payer, settled.error());
    }
    // The view is read after the logs, so a scheduled payment that has started since is found there as paid.
    const std::vector<Likeness> likes = likes_of(rows);
    auto waiting = m_scheduled.like(m_host.hub(), likes);
    const auto cancelled = m_cancelled.like(m_host, likes);
    std::erase_if(waiting, [this](const EarlierPayment& one) { return cancellation_of(m_host, one.like.key) != nullptr; });
    if (cancelled)
        waiting.append_range(*cancelled);
    else
        for (const auto& [payer, unused] : by_payer) result.unknown.emplace(payer, cancelled.error());
    std::move(waiting.begin(), waiting.end(), std::back_inserter(result.earlier));
    return result;
}

// Another mapping may have named another payer, so every participant is asked. One that cannot answer stops only the rows that it pays.
DuplicateDetector::Earlier DuplicateDetector::look_up_remapped(const events::SourceRow& source, LookedUp& failures) {
    if (source.table == 0) return {};
    // The view is read before the logs, which have a scheduled payment that starts in between.
    Earlier remapped = m_scheduled.remapped_by(m_host.hub(), source);
    std::erase_if(remapped, [this](const EarlierPayment& one) { return cancellation_of(m_host, one.like.key) != nullptr; });
    const events::ClusterShape shape =
        m_host.hub().with_view([](const view::View& view) { return view.shape() ? *view.shape() : events::ClusterShape(); });
    std::vector<Likeness> query(1);
    query.front().source = source;
    for (const auto& member : shape.members) {
        if (!shape.participates(member.node) || failures.unknown.contains(member.node)) continue;
        auto found = m_host.paid_like(member.node, query);
        const auto is_remapped = [&](const Likeness& like) { return like.source.is_remapped_by(source); };
        if (found) std::erase_if(*found, [&](const EarlierPayment& one) { return !is_remapped(one.like); });
        auto settled = found ? settle_undecided(member.node, *found) : base::Result<>(found.error());
        if (settled) settled = add_partly_booked(m_host, member.node, is_remapped, *found);
        if (settled)
            std::move(found->begin(), found->end(), std::back_inserter(remapped));
        else
            failures.unknown.emplace(member.node, settled.error());
    }
    return remapped;
}

// A prepared payment may still commit or abort. The coordinator's decision counts even before the branch has logged it. After a node
// restarts, the decision may take a moment.
base::Result<> DuplicateDetector::settle_undecided(base::NodeId payer, Earlier& found) {
    if (auto dropped = drop_unpaid(m_host, found); !dropped) return dropped;
    const auto until = m_host.clock().now() + undecided_most;
    for (;;) {
        const auto is_open = [](const EarlierPayment& one) { return !one.decided; };
        if (std::ranges::none_of(found, is_open)) return base::Ok{};
        m_host.hub().refresh();
        std::erase_if(found, [&](EarlierPayment& one) {
            if (one.decided) return false;
            {
                std::lock_guard lock(m_mutex);
                if (m_under_way.contains(one.xid)) return true;  // another import made it, and will report its outcome
            }
            const auto transaction = m_host.hub().with_view([&](const view::View& view) { return view.find(one.xid); });
            one.decided = transaction && view::is_paid(*transaction);
            return transaction && !view::may_have_paid(*transaction);
        });
        std::vector<Likeness> open;
        for (const EarlierPayment& one : found)
            if (is_open(one)) open.push_back(one.like);
        if (open.empty() || m_host.clock().now() >= until) return base::Ok{};
        m_host.clock().sleep_for(undecided_pause);
        auto again = m_host.paid_like(payer, open);
        if (!again) return again.error();
        std::erase_if(found, [&](EarlierPayment& one) {
            if (one.decided) return false;
            const auto now = std::ranges::find(*again, one.xid, &EarlierPayment::xid);
            if (now != again->end()) one.decided = now->decided;
            return now == again->end();
        });
    }
}

}  // namespace indoubt::operators
