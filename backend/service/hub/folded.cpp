// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/hub/folded.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "base/account_number.h"
#include "view/fold/accounts/account_line.h"
#include "view/fold/accounts/external.h"
#include "view/fold/causes/reachability.h"
#include "view/fold/history_gaps.h"
#include "view/fold/retries.h"
#include "view/fold/tables/cow.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t lines_per_event = 500;
constexpr std::size_t base_transactions_max = 256;  // the base answers for accounts, not for old payments
constexpr std::uint64_t fresh_events = 16384;       // a payment that is still open after this many events is packed

// The events that may finish a payment. It is checked for completion only after these.
bool may_settle(const events::Event& event) {
    if (event.kind == events::EventKind::end || event.kind == events::EventKind::forget || event.kind == events::EventKind::refuse)
        return true;
    const events::Record* record = event.kind == events::EventKind::append ? event.record() : nullptr;
    if (!record) return false;
    return record->kind == events::RecordKind::end || record->kind == events::RecordKind::refused ||
           record->kind == events::RecordKind::order ||  // an operator has acted on it again
           (record->kind == events::RecordKind::decision && record->outcome == events::Outcome::abort);
}

bool is_prepared(const events::Event& event) {
    return event.kind == events::EventKind::append && event.record() && event.record()->kind == events::RecordKind::prepared;
}

// Its coordinator has reported the payment. Otherwise these are late events of a finished one: messages that were requested later, or the
// ABORT of a branch that had not voted.
bool is_managed(const std::vector<events::Event>& list) {
    return std::ranges::any_of(list, [](const events::Event& event) {
        return event.kind == events::EventKind::submit ||
               (event.kind == events::EventKind::append && event.record() && event.record()->coordinator);
    });
}

// Every prepared branch has booked the payment, and its coordinator has ended it. This is a fast path: nearly all payments end this way,
// and folding each one separately would dominate the cost.
bool is_plainly_paid(const std::vector<events::Event>& list) {
    std::size_t prepared = 0, paid = 0;
    bool decided = false, ended = false;
    for (const events::Event& event : list) {
        if (event.kind == events::EventKind::forget || event.kind == events::EventKind::refuse) return false;
        if (event.kind != events::EventKind::append) continue;
        const events::Record* record = event.record();
        if (!record || (record->kind == events::RecordKind::decision && record->outcome != events::Outcome::commit)) return false;
        switch (record->kind) {
            case events::RecordKind::begin:
                break;
            case events::RecordKind::prepared:
                ++prepared;
                break;
            case events::RecordKind::decision:
                if (record->coordinator)
                    decided = true;
                else
                    ++paid;
                break;
            case events::RecordKind::end:
                ended = record->heuristic == events::Heuristic::none;
                break;
            default:
                return false;
        }
    }
    return decided && ended && prepared > 0 && prepared == paid;
}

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

// The same event, to be folded after the sync that made it durable.
events::Event as_durable(events::Event event) {
    if (event.kind == events::EventKind::append) event.durable = false;
    return event;
}

void fold_durable(view::View& view, const events::Event& event) {
    if (event.kind == events::EventKind::append && event.durable)
        view.fold(as_durable(event));
    else
        view.fold(event);
}

bool may_abandon(const events::Event& event) {
    if (event.kind == events::EventKind::append) return event.record() && event.record()->kind == events::RecordKind::raft_term;
    if (event.kind == events::EventKind::elect) return only_delivered_once(event);
    return event.kind == events::EventKind::restart || event.topic() == events::NoteTopic::reachable;
}

// The payment has no branch in doubt, and a view that knows the current state of the nodes ends or drops it
// (view/fold/apply/abandoned.cpp).
bool is_abandoned(const std::vector<events::Event>& list, const view::View& nodes) {
    const auto decides = [](const events::Event& event) { return event.record() && event.record()->outcome != events::Outcome::none; };
    if (list.empty() || std::ranges::any_of(list, is_prepared) || std::ranges::any_of(list, decides)) return false;
    view::View trial = nodes;
    for (const auto& event : list) fold_durable(trial, event);
    events::Event now = view::synthetic_event(events::EventKind::timer, list.front().xid.coordinator, trial.last_hlc(), {});
    now.xid = list.front().xid;
    trial.fold(now);
    const auto payment = trial.find(now.xid);
    return !payment || (!payment->open() && !payment->forced_open() && payment->decided_at.empty());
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

Folded::Folded() { m_view.set_retained_max(base_transactions_max); }

std::vector<events::Event> Folded::events_of(const Open& open) {
    if (open.packed.empty()) return open.fresh;
    auto events = wire::decode_events(open.packed, wire::Origin::own);
    return events ? std::move(*events) : std::vector<events::Event>();
}

void Folded::pack(Open& open) {
    std::vector<events::Event> events = events_of(open);
    view::leave_out_tries(events);
    std::string packed;
    for (const auto& event : events) wire::add_event_to_batch(packed, event);
    open.fresh = {};
    open.packed = std::string(packed);  // without what the growing buffer had to spare
    open.packed_events = events.size();
    open.thin_at = events.size() + events.size() / 2 + 32;
}

// Syncs belong to the nodes, not to the payment, and were folded long ago. So the payment's records take effect at once.
void Folded::settle(const base::Xid& xid, bool at_last) {
    const std::shared_ptr<const Open> open = m_open.at(xid);
    const std::vector<events::Event> unpacked = open->packed.empty() ? std::vector<events::Event>() : events_of(*open);
    const std::vector<events::Event>& list = open->packed.empty() ? open->fresh : unpacked;  // a hot path, so avoid a copy
    if (is_plainly_paid(list)) {
        for (const auto& part : list) fold_durable(m_view, part);
        m_open.erase(xid);
        return;
    }
    view::View alone;
    for (const auto& part : list) fold_durable(alone, part);
    const auto payment = alone.find(xid);
    // A coordinator that crashed early has no record of the payment, but a forced outcome stays open until it is forgotten or compensated.
    // Late events may belong to a payment whose other events were folded long ago.
    const bool late = !list.empty() && view::was_unreachable(m_view.node(list.front().node), list.front().hlc);
    const bool last_words = !payment || ((late || !is_managed(list)) && !in_doubt(*payment) && !payment->forced_open());
    if (!last_words && (payment->open() || payment->forced_open())) return;
    if (!at_last && !last_words && may_still_vote(*payment)) {
        m_fresh.emplace_back(xid, m_folded);
        return;
    }
    const bool written = std::ranges::any_of(list, [](const events::Event& event) { return event.kind == events::EventKind::append; });
    if (!last_words || written)
        for (const auto& part : list) fold_durable(m_view, part);
    if (last_words && written) {  // without its beginning it would stay open in the view
        events::Event end = as_durable(list.back());
        end.kind = events::EventKind::end;
        end.payload = {};
        m_view.fold(end);
    }
    m_open.erase(xid);
}

void Folded::pack_old() {
    for (; !m_fresh.empty() && m_fresh.front().second + fresh_events < m_folded; m_fresh.pop_front()) {
        const base::Xid xid = m_fresh.front().first;
        if (m_open.contains(xid)) settle(xid, true);
        if (const auto open = m_open.find(xid); open != m_open.end() && open->second->packed.empty()) pack(view::own(open->second));
    }
}

// Keeps the last event of each kind for each node and each fault. Losses of records are kept too, and so is the crash that took a node
// down, because each failed start is reported as another crash.
void Folded::thin_node_events() {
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

// The balances that a node reports at its start include the postings of open payments. Subtract those, because they are folded again when
// the payments finish.
events::Event Folded::without_open(const events::Event& balance) {
    if (!m_with_open) {
        m_with_open.emplace(m_view);
        restate_open([this](events::Event&& event) { m_with_open->fold(event); });
    }
    auto record = std::make_shared<events::Record>(*balance.record());
    for (auto& line : record->accounts) {
        const auto over = m_view.account(balance.node, line.name()), all = m_with_open->account(balance.node, line.name());
        if (over && all) line.posted_minor -= all->posted_minor - over->posted_minor;
    }
    events::Event event = balance;
    event.payload = events::RecordPtr(std::move(record));
    return event;
}

// A crash loses the records that were not yet on disk. From a packed payment, only the lazy BEGIN is removed.
void Folded::forget_lost(const events::Event& restart) {
    const auto is_lost = [&restart](const events::Event& event) {
        return event.kind == events::EventKind::append && event.node == restart.node && event.incarnation < restart.incarnation &&
               event.lsn > restart.lsn;
    };
    const auto is_lost_begin = [&](const events::Event& event) {
        return is_lost(event) && event.record() && event.record()->kind == events::RecordKind::begin;
    };
    for (auto& [xid, open] : m_open) {
        if (std::ranges::any_of(open->fresh, is_lost)) std::erase_if(view::own(open).fresh, is_lost);
        if (open->packed.empty() || xid.coordinator != restart.node) continue;
        std::vector<events::Event> list = events_of(*open);
        if (std::ranges::any_of(list, is_prepared) || std::erase_if(list, is_lost_begin) == 0) continue;
        open = std::make_shared<Open>();
        view::own(open).fresh = std::move(list);
        m_fresh.emplace_back(xid, m_folded);
    }
    std::erase_if(m_open, [](const auto& one) { return one.second->fresh.empty() && one.second->packed.empty(); });
}

void Folded::fold(events::Event&& event) {
    ++m_folded;
    pack_old();
    if (event.kind == events::EventKind::restart) forget_lost(event);
    if (event.kind == events::EventKind::balance && event.record() && !m_open.empty()) return m_view.fold(without_open(event));
    m_with_open.reset();
    if (event.xid.empty()) {
        m_view.fold(event);
        if (may_abandon(event)) std::erase_if(m_open, [this](const auto& one) { return is_abandoned(events_of(*one.second), m_view); });
        if (!is_node_state(event)) return;
        if (event.topic() == events::NoteTopic::reachable) {  // no further late events will complete these payments
            std::vector<base::Xid> late;
            for (const auto& [xid, open] : m_open)
                if (open->fresh.empty() || open->fresh.front().node == event.node) late.push_back(xid);
            for (const base::Xid& xid : late) settle(xid, true);
        }
        m_node_events.push_back(std::move(event));
        if (m_node_events.size() >= m_thin_at) thin_node_events();
        return;
    }
    const auto xid = event.xid;
    const bool look = may_settle(event);
    auto slot = m_open.find(xid);
    if (slot == m_open.end()) {
        const auto known = m_view.find(xid);
        if (known && !known->open() && !is_prepared(event)) return m_view.fold(as_durable(std::move(event)));
        slot = m_open.emplace(xid, std::make_shared<Open>()).first;
        m_fresh.emplace_back(xid, m_folded);
    }
    Open& open = view::own(slot->second);
    if (open.packed.empty()) {
        open.fresh.push_back(std::move(event));
    } else {
        wire::add_event_to_batch(open.packed, event);
        if (++open.packed_events >= open.thin_at) pack(open);
    }
    if (look) settle(xid, false);
}

std::vector<events::Event> Folded::of(const base::Xid& xid) const {
    const auto open = m_open.find(xid);
    return open == m_open.end() ? std::vector<events::Event>() : events_of(*open->second);
}

std::size_t Folded::open_events() const {
    std::size_t sum = 0;
    for (const auto& [xid, open] : m_open) sum += open->fresh.size() + open->packed_events;
    return sum;
}

std::size_t Folded::open_bytes() const {
    std::size_t sum = 0;
    for (const auto& [xid, open] : m_open) sum += open->packed.capacity();
    return sum;
}

std::vector<events::Event> Folded::restate() const {
    std::vector<events::Event> result;
    restate([&result](events::Event&& event) { result.push_back(std::move(event)); });
    return result;
}

// Reads directly from the table: with hundreds of thousands of accounts, copying all rows would make other threads wait for memory.
void Folded::restate_accounts(const Take& take) const {
    base::NodeId node;
    std::shared_ptr<events::Record> lines;
    std::vector<std::shared_ptr<events::Record>> banks;  // of this node, restated after its accounts
    const auto tell = [&](events::EventKind kind, std::shared_ptr<events::Record> record) {
        const view::NodeRow* known = m_view.node(node);
        events::Event event;
        event.node = node;
        event.incarnation = known ? known->incarnation : 0;
        event.hlc = event.at_ns = known ? known->last_hlc : m_view.last_hlc();
        event.kind = kind;
        event.payload = events::RecordPtr(std::move(record));
        take(std::move(event));
    };
    const auto tell_lines = [&] {
        if (lines) tell(events::EventKind::balance, std::exchange(lines, nullptr));
    };
    const auto tell_node = [&] {
        tell_lines();
        for (auto& record : banks) tell(events::EventKind::append, std::move(record));
        banks.clear();
    };
    m_view.visit_accounts({}, {}, [&](const view::AccountRow& row) {
        if (row.node != node) {
            tell_node();
            node = row.node;
        }
        if (!lines) {
            lines = std::make_shared<events::Record>();
            lines->kind = events::RecordKind::account;
            lines->accounts.reserve(lines_per_event);
        }
        lines->accounts.push_back(view::line_of(row));
        if (!row.bank.empty() && base::parts_of(row.account).bank.empty()) {  // a line with the bank would identify a different account
            auto record = std::make_shared<events::Record>();
            record->kind = events::RecordKind::account_set;
            record->text = base::verbatim(row.account);
            record->accounts = {view::line_of(row)};
            record->accounts.front().posted_minor = 0;
            record->accounts.front().bank = row.bank;
            banks.push_back(std::move(record));
        }
        if (lines->accounts.size() == lines_per_event) tell_lines();
        return true;
    });
    tell_node();
}

void Folded::restate(const Take& take) const {
    for (const auto& event : m_node_events) take(events::Event(event));
    restate_accounts(take);
    for (const auto& row : m_view.scheduled())
        for (const auto& record : {row.scheduled, row.over}) {
            if (!record) continue;
            events::Event event;
            event.node = row.node;
            event.hlc = event.at_ns = record == row.scheduled ? row.scheduled_hlc : row.over_hlc;
            event.kind = events::EventKind::append;
            event.payload = record;
            take(std::move(event));
        }
    for (const auto& row : m_view.alerts()) {
        events::Event event;
        event.node = row.node;
        event.hlc = event.at_ns = row.hlc;
        event.kind = events::EventKind::append;
        event.payload = row.record;
        take(std::move(event));
    }
    restate_open(take);
}

void Folded::restate(const Xids& payments, const Take& take) const {
    for (const auto& event : m_node_events) take(events::Event(event));
    restate_open(take, &payments);
}

void Folded::restate_open(const Take& take, const Xids* wanted) const {
    std::vector<std::vector<events::Event>> open;
    for (const auto& [xid, one] : m_open)
        if (!wanted || wanted->contains(xid)) open.push_back(events_of(*one));
    std::sort(open.begin(), open.end(),
              [](const auto& a, const auto& b) { return events::position(a.front()) < events::position(b.front()); });
    for (auto& list : open)
        for (auto& event : list) {
            const view::NodeRow* node = m_view.node(event.node);
            const bool synced = node && event.lsn <= node->synced_lsn;  // else its sync is among the events that are kept
            take(synced ? as_durable(std::move(event)) : std::move(event));
        }
}

}  // namespace indoubt::operators
