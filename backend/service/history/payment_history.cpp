// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/payment_history.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <string>
#include <unordered_set>
#include <utility>

#include "service/history/follower.h"
#include "view/fold/causes/reachability.h"
#include "view/queries/payment_status.h"
#include "view/queries/same_payer.h"

namespace indoubt::operators {

// One run of the follower. A reading shares it, so that it can report a damaged file.
struct HistoryRun {
    explicit HistoryRun(Host& host)
        : temporary(host.facts().data_directory),
          path(temporary.path.empty() ? host.data_file(read_model::file_name) : temporary.path + "/" + read_model::file_name),
          started_hlc(host.now_ns() - 1),
          keyframes(host, host.data_file(storage::history_file)),
          follower(host, keyframes, path) {}

    // A private directory for a host that has none.
    struct Temporary {
        explicit Temporary(const std::string& data_directory) {
            if (!data_directory.empty()) return;
            std::error_code ignored;
            path = (std::filesystem::temp_directory_path(ignored) / "indoubt-history-XXXXXX").string();
            if (::mkdtemp(path.data()) == nullptr) path.clear();
        }
        ~Temporary() {
            std::error_code ignored;
            if (!path.empty()) std::filesystem::remove_all(path, ignored);
        }
        Temporary(const Temporary&) = delete;
        Temporary& operator=(const Temporary&) = delete;
        std::string path;
    };

    const Temporary temporary;
    const std::string path;
    const std::int64_t started_hlc;  // the hub may lack any payment up to this time
    Keyframes keyframes;
    Follower follower;
    const std::shared_ptr<read_model::Snapshot::Connections> connections = std::make_shared<read_model::Snapshot::Connections>();
};

namespace {

constexpr std::uint64_t awaited_records_max = 100'000;  // about two seconds of the follower's work
constexpr std::uint64_t records_per_payment = 8;

bool has_branch_in_doubt(const view::Transaction& payment) { return std::ranges::any_of(payment.branches, &view::Branch::in_doubt); }

// The view's state of a finished payment, which also has what only trace events show. Null unless it agrees with the row.
view::TransactionPtr with_trace(const view::View& view, const view::Transaction& row) {
    view::TransactionPtr seen = view.find(row.xid);
    if (!seen || seen->open() || view.seen_records(row.xid).first_hlc != row.begun_hlc || !seen->payment) return nullptr;
    const bool agrees = seen->state == row.state && seen->refusal == row.refusal && seen->heuristic == row.heuristic &&
                        seen->damage == row.damage && seen->faulted == row.faulted && seen->claimed_by == row.claimed_by &&
                        seen->look_again_ns == row.look_again_ns && seen->informed_hlc == row.informed_hlc &&
                        seen->last_hlc >= row.order_hlc && !seen->order == !row.order && seen->label == row.label;
    if (!agrees) return nullptr;
    if (!row.whole) return dated(std::move(seen), row.begun_hlc);
    auto copy = std::make_shared<view::Transaction>(*seen);
    copy->begun_hlc = row.begun_hlc;
    copy->whole = row.whole;
    return copy;
}

// The latest change that the view may not show: to a payment that it has evicted, or of which it may have only a fragment.
std::int64_t latest_partial_change(const view::View& view) {
    std::int64_t hlc = view.omitted_hlc();
    for (const view::TransactionPtr& payment : view.changed_since(view.last_hlc()))
        if (const view::SeenRecords seen = view.seen_records(payment->xid); !seen.begin && seen.first_hlc != 0)
            hlc = std::max(hlc, payment->changed_hlc());
    return hlc;
}

struct LiveSet {
    std::vector<view::TransactionPtr> payments;  // sorted by XID
    std::int64_t fragment_hlc = 0;               // the latest change to a fragment; only the file can show it
};

// The view has a payment completely if it has seen its BEGIN, or else if it has the first record of its row.
Result<LiveSet> live_set(const view::View& view, read_model::Snapshot* file, std::int64_t watermark_hlc) {
    std::unordered_set<Xid, base::IdHash> unsynced;
    for (const view::NodeRow& node : view.nodes())
        for (const events::Event& record : view.unsynced(node.node)) unsynced.insert(record.xid);
    std::int64_t newest_record_hlc = 0;
    if (file)
        for (const auto& position : file->progress().logs) newest_record_hlc = std::max(newest_record_hlc, position.hlc);

    std::vector<view::TransactionPtr> candidates = view.changed_since(std::min(watermark_hlc, newest_record_hlc));
    for (const Xid& xid : unsynced)
        if (view::TransactionPtr payment = view.find(xid)) candidates.push_back(std::move(payment));
    std::ranges::sort(candidates, {}, &view::Transaction::xid);
    candidates.erase(std::ranges::unique(candidates).begin(), candidates.end());

    LiveSet live;
    for (const view::TransactionPtr& candidate : candidates) {
        const view::Transaction& payment = *candidate;
        const view::SeenRecords seen = view.seen_records(payment.xid);
        const bool newer = payment.changed_hlc() > watermark_hlc || seen.first_hlc > newest_record_hlc || unsynced.contains(payment.xid);
        bool is_live = newer || payment.open();
        if (!seen.begin) {
            const auto found = file ? file->find(payment.xid) : Result<view::TransactionPtr>(view::TransactionPtr());
            if (!found) return found.error();
            const view::TransactionPtr& row = *found;
            const bool logged = seen.first_hlc != 0;
            const bool whole = row ? logged && seen.first_hlc <= row->begun_hlc : payment.payment || has_branch_in_doubt(payment);
            is_live = (whole || has_branch_in_doubt(payment)) && (newer || !row || row->open());
            if (!whole && logged) live.fragment_hlc = std::max(live.fragment_hlc, payment.changed_hlc());
        }
        if (is_live) live.payments.push_back(dated(candidate, seen.first_hlc));
    }
    return live;
}

std::int64_t required_hlc(const HistoryRun* run, const view::View& view) {
    return std::max(run ? run->started_hlc : 0, operators::required_hlc(view));
}

// Why the file has only reached `reached_hlc`.
view::CompleteUntil lag_of(const FollowerStatus& status, std::int64_t reached_hlc) {
    using Reason = view::CompleteUntil::Reason;
    if (!status.unwritable.empty())
        return {reached_hlc, Reason::unwritable, 0, msg("the history cannot be written (%1)", status.unwritable)};
    if (!status.rebuilding) return {reached_hlc, Reason::behind, 0, msg("the history has not caught up with the logs yet")};
    constexpr std::uint64_t all = 100;
    const std::uint64_t percent = std::min(all - 1, status.records_read * all / std::max<std::uint64_t>(status.records_written, 1));
    return {reached_hlc, Reason::rebuilding, static_cast<std::uint32_t>(percent), {}};
}

}  // namespace

void HistoryReading::report(const base::Error& error) const {
    if (m_run && error.code == base::ErrorCode::data_loss) m_run->follower.rebuild(m_generation);
}

Result<> HistoryReading::group(view::Scope scope) {
    auto regrouped = checked(view::regroup(m_live, m_file ? m_file->stored_rows() : view::StoredRows()));
    if (!regrouped) return regrouped.error();
    std::vector<Xid> outdated;
    for (std::size_t i = m_live.size(); i < regrouped->rows.size(); ++i) outdated.push_back(regrouped->rows[i]->xid);
    m_live = std::move(regrouped->rows);
    std::ranges::sort(m_live, {}, [](const view::TransactionPtr& payment) { return payment->xid; });
    m_scope = scope;
    if (!m_file) return base::Ok{};
    m_file->set_scope(m_scope);
    return checked(m_file->exclude(outdated));
}

Result<view::Rows> HistoryReading::related(const std::string& key) {
    const auto stored = m_file ? checked(m_file->stored_rows().related(key)) : view::Rows();
    if (!stored) return stored.error();
    const auto belongs = [&](const view::TransactionPtr& row) {
        return !key.empty() && row->payment && (row->payment->idempotency_key == key || row->payment->follows == key);
    };
    view::Rows rows;
    std::ranges::copy_if(m_live, std::back_inserter(rows), belongs);
    for (const view::TransactionPtr& row : *stored)
        if (belongs(row) && !std::ranges::binary_search(m_live, row->xid, {}, [](const view::TransactionPtr& live) { return live->xid; }))
            rows.push_back(row);
    return rows;
}

Result<std::optional<view::Rows>> HistoryReading::repetitions(const view::Transaction& payment) {
    constexpr std::size_t most = 200;
    auto rows = m_file ? checked(m_file->like(*payment.payment, most)) : view::Rows();
    if (!rows) return rows.error();
    if (rows->size() == most) return std::optional<view::Rows>();
    std::erase_if(*rows, [this](const auto& row) { return std::ranges::binary_search(m_live, row->xid, {}, &view::Transaction::xid); });
    for (view::TransactionPtr& row : *rows)
        if (view::TransactionPtr traced = with_trace(m_view, *row)) row = std::move(traced);
    rows->append_range(m_live);
    std::erase_if(*rows, [&](const view::TransactionPtr& row) {
        return row->xid == payment.xid || !view::repeats(payment, *row) || !view::is_listed(*row, m_scope);
    });
    return std::optional(std::move(*rows));
}

Result<> HistoryReading::scan(const view::PaymentQuery& query, std::uint64_t limit, const read_model::VisitPayment& visit) {
    std::vector<view::TransactionPtr> live = view::select(m_live, query);
    std::erase_if(live, [this](const view::TransactionPtr& row) { return !view::is_listed(*row, m_scope); });
    const auto key_of = [&](const view::Transaction& payment) { return view::key_of(payment, query.order.field, query.context); };
    const auto before = [&](const view::PaymentKey& a, const view::PaymentKey& b) {
        return view::comes_before(a, b, query.order.descending);
    };
    std::uint64_t left = limit;
    const auto deliver = [&](view::TransactionPtr payment) { left = visit(std::move(payment)) ? left - 1 : 0; };
    auto next = live.begin();
    const auto merge = [&](view::TransactionPtr row) {
        view::TransactionPtr traced = with_trace(m_view, *row);
        if (traced || next != live.end()) {
            const view::PaymentKey key = key_of(*row);
            while (left > 0 && next != live.end() && before(key_of(**next), key)) deliver(*next++);
            if (traced && query.filter.matches(*traced, query.context))
                if (const view::PaymentKey other = key_of(*traced); !before(key, other) && !before(other, key)) row = std::move(traced);
        }
        if (left > 0) deliver(std::move(row));
        return left > 0;
    };
    if (m_file && limit > 0)
        if (auto scanned = checked(m_file->scan(query, limit, merge)); !scanned) return scanned;
    while (left > 0 && next != live.end()) deliver(*next++);
    return base::Ok{};
}

Result<std::uint64_t> HistoryReading::count(const view::Filter& filter, const view::FilterContext& context) {
    const auto matches = [&](const view::TransactionPtr& payment) {
        return view::is_listed(*payment, m_scope) && filter.matches(*payment, context);
    };
    const auto live = static_cast<std::uint64_t>(std::ranges::count_if(m_live, matches));
    if (!m_file) return live;
    const auto stored = checked(m_file->count(filter, context));
    if (!stored) return stored.error();
    return live + *stored;
}

Result<view::TransactionPtr> HistoryReading::find(const Xid& xid) {
    const auto live = std::ranges::lower_bound(m_live, xid, {}, [](const view::TransactionPtr& payment) { return payment->xid; });
    if (live != m_live.end() && (*live)->xid == xid) return *live;
    if (!m_file) return view::TransactionPtr();
    auto row = checked(m_file->find(xid));
    if (!row || !*row) return row;
    if (view::TransactionPtr traced = with_trace(m_view, **row)) return traced;
    return row;
}

// Opens the file and splits the payments between it and the view. `status` was read before.
Result<> HistoryReading::open(const FollowerStatus& status, bool needs_actions, const read_model::Cancelled& cancelled) {
    m_file.reset();
    m_generation = status.generation;
    if (status.usable) {
        auto file = read_model::Snapshot::open(m_run->path, cancelled, m_run->connections);
        if (!file) return file.error();
        if (m_run->follower.status().generation != m_generation) return base::data_loss(msg("the history does not match the logs"));
        m_file = std::move(*file);
    }
    const std::int64_t watermark_hlc = m_file ? status.watermark_hlc : 0;
    m_file_hlc = m_file ? status.read_hlc : 0;
    if (m_file && m_file_hlc >= m_changed_hlc) m_file_hlc = std::max(m_file_hlc, m_now_hlc - 1);
    auto live = live_set(m_view, file(), watermark_hlc);
    if (!live) return live.error();
    m_live = std::move(live->payments);
    if (m_file) {
        std::vector<Xid> xids;
        for (const view::TransactionPtr& payment : m_live) xids.push_back(payment->xid);
        if (auto excluded = m_file->exclude(xids); !excluded) return excluded;
    }

    m_complete_until = {m_now_hlc};
    const std::int64_t needed_hlc = std::max(required_hlc(m_run.get(), m_view), live->fragment_hlc);
    if (watermark_hlc < std::min(needed_hlc, m_now_hlc - 1))
        m_complete_until = lag_of(status, watermark_hlc);
    else if (needs_actions && m_file_hlc < m_now_hlc - 1)
        m_complete_until = lag_of(status, m_file_hlc);
    m_caught_up = m_complete_until.exact();
    m_coordinators_readable = std::ranges::none_of(m_coordinators, [&](NodeId node) { return status.unreadable_logs.contains(node); });
    m_has_every_payment = m_caught_up && m_coordinators_readable;
    m_incomplete_nodes = status.unreadable_logs;
    if (!status.unreadable.exact()) m_complete_until = view::earlier_of(m_complete_until, status.unreadable);
    for (const view::NodeRow& node : m_view.nodes()) {
        if (node.state != view::NodeState::unreachable) continue;
        const view::CompleteUntil stale{node.unreachable_hlc - 1, view::CompleteUntil::Reason::unreachable, 0,
                                        view::unreachable_text(node)};
        m_complete_until = view::earlier_of(m_complete_until, stale);
        m_has_every_payment = m_has_every_payment && !node.coordinator;
        m_incomplete_nodes.insert(node.node);
    }
    if (m_has_every_payment) m_incomplete_nodes.clear();  // The coordinators' logs make up for those of the banks.
    return base::Ok{};
}

bool HistoryReading::has_payments_at(const std::set<NodeId>& banks) const {
    return m_caught_up && m_coordinators_readable &&
           std::ranges::none_of(banks, [this](NodeId bank) { return m_incomplete_nodes.contains(bank); });
}

PaymentHistory::PaymentHistory(Host& host) : m_host(host) {}
PaymentHistory::~PaymentHistory() { stop(); }

std::shared_ptr<HistoryRun> PaymentHistory::current() const {
    const std::lock_guard lock(m_mutex);
    return m_run;
}

void PaymentHistory::start() {
    stop();
    auto run = std::make_shared<HistoryRun>(m_host);
    const std::lock_guard lock(m_mutex);
    m_run = std::move(run);
}

void PaymentHistory::stop() {
    const auto run = current();
    if (!run) return;
    run->connections->close();  // The writer must be the last, so that it folds the write-ahead log into the file.
    run->follower.stop();
}

std::optional<std::int64_t> PaymentHistory::lag_ns() const {
    const auto run = current();
    return run ? run->follower.lag_ns() : std::nullopt;
}

bool PaymentHistory::overloaded() const {
    const auto run = current();
    return run && run->follower.overloaded();
}

std::map<std::string, Text> PaymentHistory::unwritable() const {
    std::map<std::string, Text> files;
    const auto run = current();
    if (!run) return files;
    if (Text why = run->follower.status().unwritable; !why.empty()) files.emplace(read_model::file_name, std::move(why));
    if (Text why = run->keyframes.unwritable(); !why.empty()) files.emplace(storage::history_file, std::move(why));
    return files;
}

Keyframes& PaymentHistory::keyframes() { return current()->keyframes; }

std::optional<KeyReading> PaymentHistory::read_keys(std::chrono::steady_clock::time_point asked) {
    const auto run = current();
    Hub& hub = m_host.hub();
    if (!run || !hub.catch_up(asked)) return std::nullopt;
    const FollowerStatus status = run->follower.status();
    const bool has_all_logs = status.usable && status.unreadable_logs.empty() && status.unreadable.exact();
    if (!has_all_logs || status.watermark_hlc < std::max(run->started_hlc, hub.unlisted_hlc())) return std::nullopt;
    auto file = read_model::Snapshot::open(run->path, {}, run->connections);
    if (!file || run->follower.status().generation != status.generation) return std::nullopt;
    return KeyReading(hub, std::move(*file), status.watermark_hlc);
}

Result<HistoryReading> PaymentHistory::read(Needs needs, const read_model::Cancelled& cancelled, std::chrono::milliseconds patience) {
    const auto deadline = std::chrono::steady_clock::now() + patience;
    const auto given_up = [&] { return cancelled && cancelled(); };
    Hub& hub = m_host.hub();
    bool hub_current = hub.catch_up();
    while (!hub_current && !given_up() && std::chrono::steady_clock::now() < deadline) hub_current = hub.catch_up();

    HistoryReading reading;
    reading.m_now_hlc = hub.watermark();
    reading.m_view = hub.snapshot();
    reading.m_coordinators = m_host.facts().shape.managers();
    reading.m_run = current();
    HistoryRun* const run = reading.m_run.get();
    const bool needs_actions = needs == Needs::actions;
    const std::int64_t present_hlc = reading.m_now_hlc - 1;
    std::int64_t needed_hlc = std::min(present_hlc, required_hlc(run, reading.m_view));
    reading.m_changed_hlc = std::min(present_hlc, std::max(hub.changed_hlc(), needed_hlc));
    const auto reached = [&](const FollowerStatus& status) {
        return status.usable && status.watermark_hlc >= needed_hlc && (!needs_actions || status.read_hlc >= reading.m_changed_hlc);
    };
    const auto enough = [&](const FollowerStatus& status) {
        // The follower need not read the payments that the view still has.
        const std::uint64_t spared = needs_actions || status.rebuilding ? 0 : reading.m_view.size() * records_per_payment;
        const bool far_behind = status.records_written > status.records_read + spared + awaited_records_max;
        return reached(status) || far_behind || !status.unwritable.empty() || given_up();
    };
    // A damaged file is replaced, and the last attempt does without it.
    constexpr int attempts = 3;
    for (int attempt = 1;;) {
        FollowerStatus status = run ? run->follower.status() : FollowerStatus();
        if (run && !reached(status)) status = run->follower.wait(enough, deadline);
        if (given_up()) return base::Error{base::ErrorCode::aborted, msg("the query was cancelled")};
        if (attempt == attempts) status.usable = false;
        const auto opened = reading.checked(reading.open(status, needs_actions, cancelled));
        if (opened && (reading.m_caught_up || !reached(status))) break;
        if (opened) {  // A fragment has changed. That is rare, so the view is searched for it only now.
            const std::int64_t changed_hlc = std::min(present_hlc, latest_partial_change(reading.m_view));
            if (changed_hlc <= needed_hlc) break;
            needed_hlc = changed_hlc;
            continue;
        }
        const bool replaced = run && run->follower.status().generation != status.generation;
        if (!replaced || attempt++ == attempts) return opened.error();
    }
    if (!hub_current) {
        const view::CompleteUntil late{present_hlc, view::CompleteUntil::Reason::behind, 0,
                                       msg("the service has not received the latest events yet")};
        reading.m_complete_until = view::earlier_of(reading.m_complete_until, late);
        reading.m_has_every_payment = false;
        for (const auto& member : m_host.facts().shape.members) reading.m_incomplete_nodes.insert(member.node);
    }
    return reading;
}

}  // namespace indoubt::operators
