// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/hub/open_events.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "base/copy_on_write.h"
#include "view/fold/accounts/external.h"
#include "view/fold/causes/reachability.h"
#include "view/fold/history_gaps.h"
#include "view/fold/retries.h"
#include "view/fold/view.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t recent_events_max = 4096;
constexpr std::uint64_t fresh_events = 16384;  // After this many events, an open payment is packed, and a finished one is not awaited.
constexpr std::size_t payment_bytes = 200, fresh_event_bytes = 500;

bool in_doubt(const view::Transaction& payment) {
    return std::ranges::any_of(payment.branches, [](const view::Branch& branch) { return branch.in_doubt(); });
}

// The payment was aborted before a branch had its vote on disk. If the vote arrives now, the branch is in doubt, and the outcome should be
// shown with it.
bool may_still_vote(const view::Transaction& payment) {
    const bool aborted = payment.decision == events::Outcome::abort;
    return aborted && std::ranges::any_of(payment.branches, [](const view::Branch& branch) {
               return branch.phase == view::BranchPhase::none || branch.phase == view::BranchPhase::active;
           });
}

enum class Need : std::uint8_t { no, for_a_while, yes };

// Whether a later reader needs the payment's events. The end of a commit and a late vote mean nothing without those before them.
Need need_of(const view::TransactionPtr& payment) {
    if (!payment) return Need::no;
    if (payment->forced_open() || in_doubt(*payment)) return Need::yes;
    if (payment->open()) return payment->payment ? Need::yes : Need::for_a_while;  // Otherwise these are late events of an evicted one.
    const bool lacks_end = payment->state == view::PaymentState::committed && !payment->ended;
    return lacks_end || may_still_vote(*payment) ? Need::for_a_while : Need::no;
}

bool is_synced(const events::Event& event, const view::View& view) {
    const view::NodeRow* node = view.node(event.node);
    return node && event.lsn <= node->synced_lsn;
}

}  // namespace

bool only_delivered_once(const events::Event& event) {
    if (!event.xid.empty()) return false;
    switch (event.kind) {
        case events::EventKind::crash:
        case events::EventKind::restart:
        case events::EventKind::suspend:
        case events::EventKind::resume:
        case events::EventKind::fault_on:
        case events::EventKind::fault_off:
            return true;
        case events::EventKind::elect:
            return event.note() && event.note()->outcome != events::Outcome::none;
        case events::EventKind::note:
            return view::begins_gap(event) || view::changes_reachability(event) || view::changes_accounts_state(event) ||
                   event.topic() == events::NoteTopic::store_unavailable || event.topic() == events::NoteTopic::store_available;
        default:
            return false;
    }
}

bool is_node_state(const events::Event& event) {
    if (only_delivered_once(event)) return true;
    const events::Record* record = event.kind == events::EventKind::append ? event.record() : nullptr;
    return record && (record->kind == events::RecordKind::shape || record->kind == events::RecordKind::incarnation ||
                      record->kind == events::RecordKind::lost);
}

// A crash loses the records that were not yet on disk.
bool OpenEvents::is_lost(const events::Event& event) const {
    return event.kind == events::EventKind::append && std::ranges::any_of(m_restarts, [&](const Restart& restart) {
               return event.node == restart.node && event.incarnation < restart.incarnation && event.lsn > restart.last_lsn;
           });
}

std::vector<events::Event> OpenEvents::events_of(const Payment& payment) const {
    std::vector<events::Event> events = payment.fresh;
    if (auto packed = wire::decode_events(payment.packed, wire::Origin::own); packed && !packed->empty()) events = std::move(*packed);
    std::erase_if(events, [this](const events::Event& event) { return is_lost(event); });
    return events;
}

void OpenEvents::pack(Payment& payment) const {
    std::vector<events::Event> events = events_of(payment);
    view::leave_out_tries(events);
    std::string packed;
    for (const auto& event : events) wire::add_event_to_batch(packed, event);
    payment.fresh = std::vector<events::Event>();
    payment.packed = std::string(packed);  // without what the growing buffer had to spare
    payment.packed_events = events.size();
    payment.thin_at = events.size() + events.size() / 2 + 32;
}

// Keeps the last event of each kind for each node and each fault. Losses of records are kept too, and so is the crash that took a node
// down, because each failed start is reported as another crash.
void OpenEvents::thin_node_events() {
    std::map<base::NodeId, const events::Event*> went_down;
    for (const auto& event : m_node_events) {
        if (event.kind == events::EventKind::crash) went_down.emplace(event.node, &event);
        if (event.kind == events::EventKind::restart) went_down.erase(event.node);
    }
    std::set<std::tuple<base::NodeId, events::EventKind, events::RecordKind, std::uint64_t>> seen;
    std::vector<events::Event> last;
    for (auto event = m_node_events.rbegin(); event != m_node_events.rend(); ++event) {
        const events::Record* record = event->record();
        const bool fault = event->kind == events::EventKind::fault_on || event->kind == events::EventKind::fault_off;
        const auto kind = record ? record->kind : events::RecordKind::order;
        std::uint64_t variant = fault && event->note() ? event->note()->count : 0;
        if (event->kind == events::EventKind::note) variant = static_cast<std::uint64_t>(event->topic());
        const bool news = seen.emplace(fault ? base::NodeId{} : event->node, event->kind, kind, variant).second;
        const auto down = went_down.find(event->node);
        if (news || kind == events::RecordKind::lost || (down != went_down.end() && down->second == &*event))
            last.push_back(std::move(*event));
    }
    std::reverse(last.begin(), last.end());
    m_node_events = std::move(last);
    m_thin_at = std::max<std::size_t>(256, 2 * m_node_events.size());
}

void OpenEvents::add(events::Event&& event) {
    ++m_added;
    if (event.kind == events::EventKind::restart) m_restarts.push_back({event.node, event.incarnation, event.lsn, m_added});
    if (!event.xid.empty()) {
        m_recent.push_back(std::move(event));
    } else if (is_node_state(event)) {
        m_node_events.push_back(std::move(event));
        if (m_node_events.size() >= m_thin_at) thin_node_events();
    } else if (event.kind == events::EventKind::append && event.durable) {
        m_unsynced.push_back(std::move(event));
    }
}

bool OpenEvents::prune_due() const {
    constexpr std::size_t unsynced_max = 64;  // One record can open hundreds of accounts.
    return m_recent.size() + m_unsynced.size() * (recent_events_max / unsynced_max) >= std::max(recent_events_max, m_payments.size());
}

void OpenEvents::keep(events::Event&& event) {
    auto& shared = m_payments[event.xid];
    if (!shared) shared = std::make_shared<Payment>(Payment{{}, {}, 0, 0, m_pruned, false});
    Payment& payment = base::own(shared);
    payment.logged = payment.logged || event.kind == events::EventKind::append;
    if (payment.packed.empty()) return payment.fresh.push_back(std::move(event));
    wire::add_event_to_batch(payment.packed, event);
    if (++payment.packed_events >= payment.thin_at) pack(payment);
}

void OpenEvents::prune(const view::View& view) {
    Xids unsynced;  // A crash can reopen these payments.
    for (const view::NodeRow& node : view.nodes())
        for (const events::Event& record : view.unsynced(node.node)) unsynced.insert(record.xid);
    const auto need = [&](const base::Xid& xid) {
        const auto payment = view.find(xid);
        return payment && unsynced.contains(xid) ? Need::yes : need_of(payment);
    };
    // A restart or an election has aborted it. A reader receives those events before the payment's, so it would stay open there.
    const auto is_abandoned = [&](const base::Xid& xid, const Payment& kept) {
        const auto decides = [](const events::Event& event) { return event.record() && event.record()->outcome != events::Outcome::none; };
        return may_still_vote(*view.find(xid)) && std::ranges::none_of(events_of(kept), decides);
    };
    for (events::Event& event : m_recent)
        if (need(event.xid) != Need::no) keep(std::move(event));
    m_recent.clear();
    std::uint64_t oldest = m_added;
    m_bytes = 0;
    for (auto at = m_payments.begin(); at != m_payments.end();) {
        auto& [xid, payment] = *at;
        const bool old = payment->since + fresh_events < m_pruned;
        const Need needed = need(xid);
        if (needed == Need::no || (needed == Need::for_a_while && (old || !payment->logged || is_abandoned(xid, *payment)))) {
            at = m_payments.erase(at);
            continue;
        }
        if (old && payment->packed.empty()) pack(base::own(payment));
        oldest = std::min(oldest, payment->since);
        m_bytes += payment_bytes + payment->packed.capacity() + payment->fresh.size() * fresh_event_bytes;
        ++at;
    }
    std::erase_if(m_unsynced, [&](const events::Event& record) { return is_lost(record) || is_synced(record, view); });
    std::erase_if(m_restarts, [&](const Restart& restart) { return restart.since <= oldest; });
    m_pruned = m_added;
}

std::vector<events::Event> OpenEvents::of(const base::Xid& xid) const {
    const auto payment = m_payments.find(xid);
    return payment == m_payments.end() ? std::vector<events::Event>() : events_of(*payment->second);
}

std::size_t OpenEvents::count() const {
    std::size_t sum = 0;
    for (const auto& [xid, payment] : m_payments) sum += payment->fresh.size() + payment->packed_events;
    return sum;
}

void OpenEvents::restate(const view::View& view, const TakeEvent& take, const Xids* wanted) const {
    std::vector<std::vector<events::Event>> payments;
    for (const auto& [xid, payment] : m_payments)
        if (auto events = !wanted || wanted->contains(xid) ? events_of(*payment) : std::vector<events::Event>(); !events.empty())
            payments.push_back(std::move(events));
    std::ranges::sort(payments, {}, [](const auto& events) { return events::position(events.front()); });
    for (auto& events : payments)
        for (events::Event& event : events) {
            // Syncs are not kept, so a record that one has covered takes effect at once.
            if (event.kind == events::EventKind::append && is_synced(event, view)) event.durable = false;
            take(std::move(event));
        }
    if (wanted) return;
    for (const events::Event& record : m_unsynced) take(events::Event(record));
}

}  // namespace indoubt::operators
