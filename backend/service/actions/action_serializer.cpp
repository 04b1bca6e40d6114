// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/action_serializer.h"

#include "events/notes.h"
#include "view/fold/outcomes/force_request.h"

namespace indoubt::operators {

ActionSerializer::Lock::Lock(ActionSerializer& serializer, const Xid& xid, std::chrono::milliseconds timeout)
    : m_serializer(serializer), m_xid(xid) {
    std::unique_lock lock(m_serializer.m_mutex);
    m_serializer.m_unlocked.wait_for(lock, timeout, [&] { return !m_serializer.m_locked.contains(m_xid); });
    m_acquired = m_serializer.m_locked.insert(m_xid).second;
}

ActionSerializer::Lock::~Lock() {
    if (!m_acquired) return;
    const std::lock_guard lock(m_serializer.m_mutex);
    m_serializer.m_locked.erase(m_xid);
    m_serializer.m_unlocked.notify_all();
}

view::TransactionPtr ActionSerializer::with_recent_writes(Host& host, view::TransactionPtr seen) const {
    Last last;
    {
        const std::lock_guard lock(m_mutex);
        const auto known = m_last.find(seen->xid);
        if (known == m_last.end()) return seen;
        last = known->second;
    }
    auto now = std::make_shared<view::Transaction>(*seen);
    if (last.claimed_by) now->claimed_by = *last.claimed_by;
    if (last.request) {
        // A request is identified by the time of its record, which only the view knows.
        const bool heard = seen->request && seen->request->asked_hlc > last.asked_after_hlc;
        auto request = std::make_shared<view::ForceRequest>(*last.request);
        if (heard) {
            request->asked_hlc = seen->request->asked_hlc;
            request->changed = seen->request->changed;  // expiry is final, and only the view sees it
            request->changed_in = seen->request->changed_in;
            request->changed_hlc = seen->request->changed_hlc;
            if (request->end == view::ForceRequest::End::none) request->ended_hlc = seen->request->ended_hlc;
        }
        now->request = std::move(request);
    }
    if (last.order) now->order = last.order;
    host.hub().with_view([&](const view::View& view) { view::judge_request(*now, view.nodes(), host.now_ns()); });
    return now;
}

void ActionSerializer::record_note(Host& host, const view::Transaction& seen, const events::OperatorNote& note) {
    const std::int64_t now = host.now_ns();
    view::Transaction after = seen;
    const bool claims =
        note.facts.kind == events::NoteKind::claim || note.facts.kind == events::NoteKind::release;  // a release has no actor
    const bool asks = view::take_request(after, note, now);
    const std::lock_guard lock(m_mutex);
    const auto [at, fresh] = m_last.try_emplace(seen.xid);
    if (fresh) m_order.push_back(seen.xid);
    if (claims) {
        at->second.claimed_by = note.actor;
        at->second.claimed_ns = now;
    }
    if (asks) at->second.request = after.request;
    if (note.facts.kind == events::NoteKind::request) at->second.asked_after_hlc = seen.request ? seen.request->asked_hlc : 0;
    at->second.order = events::as_given(std::make_shared<const events::OperatorNote>(note));
    for (; m_order.size() > kept_max; m_order.pop_front()) m_last.erase(m_order.front());
}

void ActionSerializer::record_action(const Xid& xid, ExecutedAction action) {
    const std::lock_guard lock(m_mutex);
    if (const auto known = m_last.find(xid); known != m_last.end()) known->second.action = std::move(action);
}

std::optional<ExecutedAction> ActionSerializer::last_action(const Xid& xid) const {
    const std::lock_guard lock(m_mutex);
    const auto known = m_last.find(xid);
    return known == m_last.end() ? std::nullopt : known->second.action;
}

std::int64_t ActionSerializer::claimed_ns(const Xid& xid) const {
    const std::lock_guard lock(m_mutex);
    const auto known = m_last.find(xid);
    return known == m_last.end() ? 0 : known->second.claimed_ns;
}

}  // namespace indoubt::operators
