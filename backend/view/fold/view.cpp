// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/view.h"

#include <algorithm>
#include <ranges>
#include <span>
#include <unordered_map>
#include <unordered_set>

#include "events/loan.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/tables/state.h"

namespace indoubt::view {

namespace {
constexpr std::size_t changed_max = 1u << 18;  // beyond this, whoever asks reads everything again anyway

// Whoever kept these has lost what became of them. Where others know that one was paid, nobody may be told to submit it again.
void find_begun(const View& view, std::span<ScheduledRow> rows) {
    for (ScheduledRow& row : rows) {
        const TransactionPtr begun = row.over && events::is_end_after_loss(*row.over) ? begun_as(view, row.key()) : nullptr;
        if (!begun) continue;
        const Transaction& payment = *begun;
        auto over = std::make_shared<events::Record>(*row.over);
        over->parking = std::make_shared<const events::Parking>(
            events::Parking{row.why(), row.due(), events::ParkedEnd::started, payment.xid, row.scheduled->parking->reason});
        over->text.clear();
        over->at_ns = payment.begun_hlc;
        row.over = std::move(over);
    }
}
}  // namespace

TransactionPtr begun_as(const View& view, std::string_view key) {
    for (const TransactionPtr& attempt : view.with_key(key) | std::views::reverse)
        if (attempt->payment->idempotency_key == key && may_have_paid(*attempt)) return attempt;
    return nullptr;
}

std::int64_t AccountRow::available_minor() const {
    const std::int64_t unheld = posted_minor - held_minor;
    if (floor_minor < 0 && events::is_loan_account(node, account, kind)) return std::max<std::int64_t>(unheld, 0);
    return unheld - (events::has_floor(kind) ? floor_minor : 0);
}

std::string_view word(NodeState state) {
    switch (state) {
        case NodeState::unknown: return translatable("unknown");
        case NodeState::up: return translatable("up");
        case NodeState::down: return translatable("down");
        case NodeState::suspended: return translatable("suspended");
        case NodeState::unreachable: return translatable("unreachable");
    }
    return "unknown";
}

// The state of nothing is one for all, until somebody folds into it: its tables take memory, and many views stay empty.
View::View() : m_state([] {
    static const auto nothing = std::make_shared<State>();
    return nothing;
}()) {}
View::View(const View& other) : m_state(other.m_state), m_recalled(other.m_recalled) {}
View& View::operator=(const View& other) {
    if (this == &other) return *this;
    m_state = other.m_state;
    m_recalled = other.m_recalled;
    m_changed.clear();
    m_all_changed = true;
    return *this;
}
View::View(View&&) noexcept = default;
View& View::operator=(View&&) noexcept = default;
View::~View() = default;

View::State& View::edit() { return own(m_state); }

std::int64_t NodeRow::sync_ns() const {
    constexpr std::ptrdiff_t samples = 9;
    std::vector<std::int64_t> last(recent_sync_ns.end() - std::min(samples, std::ssize(recent_sync_ns)), recent_sync_ns.end());
    std::ranges::sort(last);
    return last.empty() ? 0 : last[last.size() / 2];
}

void View::fold(const events::Event& event) {
    State& state = edit();
    state.fold(event, m_changed);
    if (event.kind == events::EventKind::refuse) state.flow.count_rejected(turned_away(event), event.hlc);
    state.payments.evict(state.accounts);
    if (m_changed.size() > changed_max) {
        m_changed.clear();
        m_all_changed = true;
    }
}

std::size_t View::size() const { return m_state->payments.size(); }
const Transaction& View::at(std::size_t index) const { return *m_state->payments.at(index); }

TransactionPtr View::find(const Xid& xid) const {
    if (m_recalled)
        for (const auto& payment : *m_recalled)
            if (payment->xid == xid) return payment;
    const auto slot = m_state->payments.find(xid);
    if (slot == TransactionTable::none) return nullptr;
    return m_state->payments.get(slot);
}

void View::introduce(const View& later) {
    if (!shape() && later.shape()) edit().nodes.introduce(*later.shape());
}

void View::recall(std::vector<TransactionPtr> payments) {
    if (payments.empty() && !m_recalled) return;
    for (const auto& payment : payments) m_changed.push_back(payment->xid);
    m_recalled = payments.empty() ? nullptr : std::make_shared<const std::vector<TransactionPtr>>(std::move(payments));
}

std::size_t View::index_of(const Xid& xid) const {
    const auto slot = m_state->payments.find(xid);
    return slot == TransactionTable::none ? npos : m_state->payments.index_of(slot);
}

SeenRecords View::seen_records(const Xid& xid) const {
    const auto slot = m_state->payments.find(xid);
    return slot == TransactionTable::none ? SeenRecords() : m_state->payments.get(slot)->seen;
}

static std::vector<TransactionPtr> payments_in(const PaymentTable& payments, const std::vector<Slot>& slots) {
    std::vector<TransactionPtr> found;
    found.reserve(slots.size());
    for (const Slot slot : slots) found.push_back(payments.get(slot));
    return found;
}

std::vector<TransactionPtr> View::with_key(std::string_view key) const { return payments_in(m_state->payments, m_state->payments.with_key(key)); }
std::vector<TransactionPtr> View::like(const events::Payment& payment) const { return payments_in(m_state->payments, m_state->payments.like(payment)); }
std::vector<TransactionPtr> View::changed_since(std::int64_t hlc) const { return payments_in(m_state->payments, m_state->payments.changed_since(hlc)); }

std::uint64_t View::dropped() const { return m_state->payments.dropped(); }
std::int64_t View::omitted_hlc() const { return m_state->payments.omitted_hlc(); }

std::vector<events::Event> View::unsynced(NodeId node) const {
    std::vector<events::Event> records;
    for (const UnsyncedRecord& one : m_state->logs.unsynced(node)) {
        if (one.record->xid.empty()) continue;
        events::Event& event = records.emplace_back();
        event.node = node;
        event.lsn = one.lsn;
        event.hlc = event.at_ns = one.hlc;
        event.kind = events::EventKind::append;
        event.xid = one.record->xid;
        event.payload = one.record;
    }
    return records;
}

std::uint64_t View::begun() const { return m_state->flow.begun(); }

void View::set_retained_max(std::size_t count) {
    edit().payments.set_retained_max(count);
    m_state->payments.evict(m_state->accounts);
}

View View::without_payments() const {
    View copy;
    State& state = copy.edit();
    state.nodes = m_state->nodes;
    state.accounts = m_state->accounts.without_activity();
    state.scheduled = m_state->scheduled;
    state.alerts = m_state->alerts;
    state.flow = m_state->flow;
    state.last = m_state->last;
    return copy;
}

std::vector<Xid> View::take_changed() {
    std::vector<Xid> changed;
    if (m_all_changed) {
        m_all_changed = false;
        m_changed.clear();
        for (std::size_t i = 0; i < size(); ++i) changed.push_back(at(i).xid);
        return changed;
    }
    std::unordered_set<Xid, base::IdHash> seen;
    for (const Xid& xid : m_changed)
        if (seen.insert(xid).second) changed.push_back(xid);
    m_changed.clear();
    return changed;
}

std::vector<Xid> View::open_transactions() const {
    std::vector<Xid> xids;
    for (const auto slot : m_state->payments.open_slots()) xids.push_back(m_state->payments.get(slot)->xid);
    return xids;
}

std::vector<Xid> View::forced_transactions() const {
    std::vector<Xid> xids;
    for (const auto slot : m_state->payments.forced()) xids.push_back(m_state->payments.get(slot)->xid);
    return xids;
}

const std::vector<NodeRow>& View::nodes() const { return m_state->nodes.rows(); }
const NodeRow* View::node(NodeId id) const { return m_state->nodes.find(id); }
bool View::is_away(NodeId id) const { return !m_state->nodes.is_up(id); }
const events::ClusterShape* View::shape() const { return m_state->nodes.shape(); }

std::vector<LockRow> View::locks() const {
    std::map<std::pair<NodeId, std::string>, std::shared_ptr<std::vector<Xid>>> queues;
    for (const auto& wait : m_state->locks.entries()) {
        auto& queue = queues[{wait.node, wait.account}];
        if (!queue) queue = std::make_shared<std::vector<Xid>>();
        queue->push_back(m_state->payments.get(wait.slot)->xid);
    }
    const auto nobody = std::make_shared<const std::vector<Xid>>();
    std::vector<LockRow> rows;
    for (const auto slot : m_state->payments.open_slots()) {
        const Transaction& tx = *m_state->payments.get(slot);
        if (!tx.payment) continue;
        for (const auto& leg : tx.payment->legs) {
            const Branch* branch = leg.moves_money() ? tx.branch(leg.node) : nullptr;
            if (!branch || !branch->locked) continue;
            // Credits never conflict: whoever waits at this account waits for its debits.
            const auto queue = events::takes(leg.kind) && !queues.empty() ? queues.find({leg.node, leg.name()}) : queues.end();
            rows.push_back({leg.node, leg.name(), tx.xid, leg.amount, branch->prepared_hlc, queue == queues.end() ? nobody : queue->second});
        }
    }
    return rows;
}

// Whether this payment keeps a waiter waiting: it has the money on hold, or the waiter has named it and it has not let go since.
static bool keeps(const Transaction& tx, NodeId node, const std::string& account, const Branch& waiter) {
    const Branch* branch = tx.branch(node);
    if (!branch || (!branch->locked && branch->phase != BranchPhase::none && branch->phase != BranchPhase::active)) return false;
    const auto takes = [&](const events::Leg& leg) { return events::takes(leg.kind) && leg.node == node && leg.name() == account; };
    if (branch->locked && tx.payment && std::any_of(tx.payment->legs.begin(), tx.payment->legs.end(), takes)) return true;
    const auto& named = waiter.waits_for.xids;
    return std::find(named.begin(), named.end(), tx.xid) != named.end();
}

std::vector<Xid> View::waiting_behind(const Xid& holder) const {
    std::vector<Xid> xids;
    if (m_state->locks.entries().empty()) return xids;
    const auto slot = m_state->payments.find(holder);
    if (slot == TransactionTable::none) return xids;
    const Transaction& tx = *m_state->payments.get(slot);
    if (!tx.open()) return xids;
    std::unordered_set<Xid, base::IdHash> seen;  // it may wait at two nodes
    for (const auto& wait : m_state->locks.entries()) {
        if (wait.slot == slot) continue;
        const Transaction& waiter = *m_state->payments.get(wait.slot);
        const Branch* branch = waiter.branch(wait.node);
        if (branch && keeps(tx, wait.node, wait.account, *branch) && seen.insert(waiter.xid).second) xids.push_back(waiter.xid);
    }
    return xids;
}

std::size_t View::waiting_count(const Xid& holder) const { return m_state->locks.entries().empty() ? 0 : waiting_behind(holder).size(); }

std::vector<AccountRow> View::accounts(std::size_t most) const {
    std::vector<AccountRow> rows;
    rows.reserve(std::min(most, account_count()));
    if (most > 0)
        visit_accounts({}, {}, [&](const AccountRow& row) {
            rows.push_back(row);
            return rows.size() < most;
        });
    return rows;
}
void View::visit_accounts(NodeId node, std::string_view after, const std::function<bool(const AccountRow&)>& visit) const { m_state->accounts.visit(node, after, visit); }
std::optional<std::int64_t> View::balance_at(NodeId node, std::string_view account, std::int64_t hlc) const { return m_state->accounts.balance_at(node, account, hlc); }
std::vector<AccountRow> View::accounts_at_banks(NodeId node, std::string_view number) const { return m_state->accounts.at_banks(node, number); }
std::size_t View::account_count() const { return m_state->accounts.size(); }
bool View::has_other_account_names() const { return m_state->accounts.has_other_names(); }

std::vector<AccountRow> View::accounts_by_alias(std::string_view alias) const { return m_state->accounts.by_alias(alias); }

std::optional<AccountRow> View::account(NodeId node, std::string_view account) const { return m_state->accounts.find(node, account); }
std::vector<Posting> View::postings(NodeId node, std::string_view account, std::size_t newest) const { return m_state->accounts.postings(node, account, newest); }
std::map<Currency, std::int64_t> View::sums() const { return m_state->accounts.sums(); }
std::vector<FaultRow> View::faults() const { return m_state->faults.rows(); }
const std::vector<AlertRow>& View::alerts() const { return m_state->alerts.firing(); }
std::vector<ScheduledRow> View::scheduled() const {
    auto rows = m_state->scheduled.rows();
    find_begun(*this, rows);
    return rows;
}
std::optional<ScheduledRow> View::scheduled(std::string_view key) const {
    auto row = m_state->scheduled.find(key);
    if (row) find_begun(*this, {&*row, 1});
    return row;
}
std::size_t View::scheduled_waiting() const { return m_state->scheduled.waiting(); }
std::size_t View::held_for_review() const { return m_state->scheduled.held(); }
std::uint64_t View::scheduled_version() const { return m_state->scheduled.version(); }
std::int64_t View::scheduled_lost_ns() const { return m_state->scheduled.lost_ns(); }

std::vector<events::InstanceVote> View::accepted(const Transaction& transaction, NodeId node) const {
    std::vector<events::InstanceVote> values;
    for (const Accepted& one : transaction.accepted)
        if (one.by == node) values.push_back(one.value);
    if (!values.empty()) return values;
    const ReplicaLog* replica = m_state->logs.replica(node);
    return replica ? replica->accepted(transaction.xid) : values;
}

bool View::is_repairing(NodeId node) const { return m_state->logs.is_repairing(node); }
bool View::may_have_lost(NodeId node, const Xid& xid) const { return m_state->logs.may_have_lost(node, xid); }

bool View::may_have_written(NodeId node, const Xid& xid) const {
    if (m_state->nodes.is_up(node)) return false;  // who is suspended goes on with it
    const auto& unsynced = m_state->logs.unsynced(node);
    return std::any_of(unsynced.begin(), unsynced.end(), [&](const UnsyncedRecord& one) {
        return one.record->xid == xid && !one.record->coordinator && one.record->kind != events::RecordKind::order;
    });
}

std::vector<FlowBucket> View::flow(std::int64_t from_second) const { return m_state->flow.buckets(from_second); }
std::int64_t View::flow_since() const { return m_state->flow.complete_since(); }
std::int64_t View::last_commit_hlc() const { return m_state->flow.last_commit_hlc(); }

std::uint64_t View::folded() const { return m_state->folded; }
std::uint64_t View::gaps() const { return m_state->gaps; }
std::int64_t View::last_hlc() const { return m_state->last.hlc; }
events::Position View::last_position() const { return m_state->last; }

}  // namespace indoubt::view
