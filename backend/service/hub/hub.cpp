// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/hub/hub.h"

#include <pthread.h>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <limits>

#include "base/give_way.h"
#include "base/prng.h"
#include "base/text.h"
#include "events/clearing_leg.h"
#include "events/fetch_ahead.h"
#include "events/safeguards.h"
#include "storage/read_model/rows.h"
#include "view/fold/causes/rejections.h"
#include "view/queries/request_rows.h"

namespace indoubt::operators {
namespace {
using namespace std::chrono_literals;
constexpr auto coalesce = 3ms;          // events of so long make one batch: no person sees it, and the nodes keep their cores
constexpr auto coalesce_busy = 10ms;    // while one batch follows the other: still less than a frame of the screen
constexpr auto edge_retry = 1ms;        // a node is in the middle of a batch
constexpr auto catch_up_most = 500ms;
constexpr std::uint64_t inbox_events_max = 49'152;  // a kilobyte or two each, with what they hold; those that wait for the edge count, too
constexpr std::size_t slice_bytes_max = 1u << 20;
constexpr std::size_t node_events_max = 65536;
constexpr std::size_t untaken_max = 20'000;  // payments; they are taken twice a second
constexpr std::size_t patient_events_min = 64, patient_events_max = 8192;  // in one cycle

// What is before the edge may be told; the rest waits for it.
void split(std::vector<events::Event>&& events, std::int64_t edge, std::vector<events::Event>& ready, std::vector<events::Event>& later) {
    if (ready.empty() && std::all_of(events.begin(), events.end(), [edge](const events::Event& event) { return event.hlc < edge; })) {
        ready = std::move(events);
        return;
    }
    for (auto& event : events) (event.hlc < edge ? ready : later).push_back(std::move(event));
}

bool is_begin_or_abort(const events::Record& record) {
    const bool aborts = record.kind == events::RecordKind::decision && record.coordinator && record.outcome == events::Outcome::abort;
    return record.kind == events::RecordKind::begin || aborts;
}

// A branch that terminates a payment logs the ABORT, but not its reason.
bool is_termination(const events::Event& event) {
    return event.kind == events::EventKind::decide && event.note() && event.note()->refusal == events::Refusal::terminated;
}

// The aborts that the view has presumed at this restart. The node may crash again before its log has a record of the restart.
std::vector<events::Event> presumed_aborts(const view::View& view, const events::Event& restart, std::vector<events::Event> unsynced) {
    std::vector<events::Event> aborts;
    for (events::Event& event : unsynced) {
        const auto payment = event.record()->kind == events::RecordKind::begin ? view.find(event.xid) : nullptr;
        if (!payment || payment->decided_hlc != restart.hlc || payment->decision != events::Outcome::abort) continue;
        auto note = std::make_shared<events::Note>();
        note->outcome = payment->decision;
        note->refusal = payment->refusal;
        note->text = payment->reason;
        event.kind = events::EventKind::decide;
        event.hlc = event.at_ns = restart.hlc;
        event.payload = std::shared_ptr<const events::Note>(std::move(note));
        aborts.push_back(std::move(event));
    }
    return aborts;
}

events::Event overrun_gap(const events::Event& at, std::uint64_t count) {
    auto note = std::make_shared<events::Note>();
    note->count = count;
    note->text = msg("the view fell behind: %1 trace events were dropped", count);
    events::Event gap;
    gap.node = at.node;
    gap.incarnation = at.incarnation;
    gap.hlc = gap.at_ns = at.hlc;
    gap.kind = events::EventKind::gap;
    gap.payload = std::shared_ptr<const events::Note>(std::move(note));
    return gap;
}

}  // namespace

void HubSource::busy() {
    // Two stores: the hub must never believe "idle" with a clock reading that is later than this batch's begin.
    m_edge.store(unknown_edge, std::memory_order_seq_cst);
    m_edge.store(m_host_ns(), std::memory_order_seq_cst);
}

void HubSource::idle() { m_edge.store(idle_edge, std::memory_order_seq_cst); }

void HubSource::push(std::vector<events::Event>&& events) {
    if (!events.empty()) m_take(std::move(events));
}

std::int64_t HubSource::edge(std::int64_t now) {
    const std::int64_t seen = m_edge.load(std::memory_order_seq_cst);
    if (seen != unknown_edge) m_last_edge = std::min(seen, now);
    return m_last_edge;
}

std::uint64_t Hub::backlog() {
    std::lock_guard lock(m_inbox_mutex);
    return m_inbox_events;
}

void Hub::take(std::vector<events::Event>&& events) {
    bool wake = false;
    {
        std::lock_guard lock(m_inbox_mutex);
        if (m_inbox_events > inbox_events_max) {
            // The hub is far behind: trace goes, records stay, and the gap is marked.
            const auto before = events.size();
            std::erase_if(events, [](const events::Event& event) { return events::is_trace(event); });
            m_overrun += before - events.size();
            if (events.empty()) return;
        }
        m_inbox_events += events.size();
        m_inbox.push_back(std::move(events));
        wake = m_sleeping;
        m_sleeping = false;
    }
    if (wake) m_wakeup.notify_one();
}

Hub::Hub(std::function<std::int64_t()> host_ns, HubLimits limits)
    : m_host_ns(std::move(host_ns)), m_epoch(base::mix64(static_cast<std::uint64_t>(m_host_ns()) ^ reinterpret_cast<std::uintptr_t>(this)) | 1), m_history(limits.events, limits.bytes) {
    m_view.set_retained_max(limits.payments);
}

void Hub::limit(const HubLimits& limits) {
    {
        std::lock_guard lock(m_view_mutex);
        m_view.set_retained_max(limits.payments);
    }
    std::lock_guard lock(m_history_mutex);
    m_history.limit(limits.events, limits.bytes);
}

Hub::~Hub() { stop(); }

HubSource& Hub::add_source() {
    m_sources.push_back(std::make_unique<HubSource>(m_host_ns, [this](std::vector<events::Event>&& events) { take(std::move(events)); }));
    return *m_sources.back();
}

void Hub::start() {
    // What is here already was read from the logs, which tell of no crash and no fault: moments of that time are not this stream's to tell.
    {
        std::lock_guard lock(m_inbox_mutex);
        if (m_delivered_from == 0 && !m_inbox.empty()) m_delivered_from = m_host_ns();
    }
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), "hub");
        base::give_way();
        run();
    });
}

void Hub::stop() {
    if (!m_thread.joinable()) return;
    {
        std::lock_guard lock(m_inbox_mutex);
        m_stopping = true;
    }
    m_wakeup.notify_all();
    m_thread.join();
}

void Hub::run() {
    using Clock = std::chrono::steady_clock;
    for (Clock::time_point last_fold;;) {
        bool stopping = false;
        {
            std::unique_lock lock(m_inbox_mutex);
            if (m_inbox.empty() && !m_stopping && m_hurried == 0) {
                m_sleeping = true;
                const auto asked = [this] { return m_end_asked > m_edge_done; };
                if (m_pending.empty() && !asked()) m_wakeup.wait(lock, [&] { return !m_inbox.empty() || m_stopping || m_hurried > 0 || asked(); });
                else m_wakeup.wait_for(lock, edge_retry);
                m_sleeping = false;
            }
            if (!m_stopping && m_hurried == 0) m_wakeup.wait_until(lock, std::max(Clock::now() + coalesce, last_fold + coalesce_busy), [this] { return m_stopping || m_hurried > 0; });
            stopping = m_stopping;
        }
        const auto began = Clock::now();
        const bool folded = cycle();
        if (folded) last_fold = began;
        if (!folded && !stopping) {
            std::unique_lock lock(m_inbox_mutex);
            if (m_hurried > 0) m_wakeup.wait_for(lock, 50us);
        }
        if (stopping) break;
    }
    {
        std::lock_guard lock(m_history_mutex);
        m_ended = true;
    }
    wake_listeners();
}

void Hub::wake_listeners() {
    std::lock_guard lock(m_listener_mutex);
    for (const auto& listener : m_listeners) listener.wake();
}

std::int64_t Hub::edge_now(std::int64_t now) {
    std::int64_t edge = now;
    for (auto& source : m_sources) edge = std::min(edge, source->edge(now));
    return edge;
}

bool Hub::cycle() {
    // The order of these three matters: clock, edges, inbox (see busy()).
    const std::int64_t now = m_host_ns();
    bool stopping = false;
    std::int64_t edge = edge_now(now);
    std::vector<std::vector<events::Event>> inbox;
    std::uint64_t overrun = 0, taken = 0;
    {
        std::lock_guard lock(m_inbox_mutex);
        inbox.swap(m_inbox);
        taken = m_inbox_events;
        overrun = std::exchange(m_overrun, 0);
        stopping = m_stopping;
    }
    if (stopping) edge = std::numeric_limits<std::int64_t>::max();
    std::vector<events::Event> ready, later;
    if (edge > m_pending_from) split(std::move(m_pending), edge, ready, later);
    else later = std::move(m_pending);
    m_pending_from = edge;
    for (auto& events : inbox) split(std::move(events), edge, ready, later);
    m_pending = std::move(later);
    if (overrun > 0 && !ready.empty()) ready.push_back(overrun_gap(ready.front(), overrun));
    const bool any = !ready.empty();
    m_behind = ready.size() >= patient_events_max;
    if (any) {
        publish(ready, stopping ? now : edge);
        const std::lock_guard lock(m_door_mutex);
        m_changed_hlc = m_host_ns();
    }
    bool answered = false;
    {
        std::lock_guard lock(m_inbox_mutex);
        const bool asked = m_end_asked > m_edge_done;
        m_edge_done = std::min(edge, now);
        m_inbox_events += m_pending.size();  // until now what was taken has counted
        m_inbox_events -= taken;
        m_behind = m_inbox_events - m_pending.size() >= patient_events_max;
        if (!any) m_overrun += overrun;  // it is told with the next that can be told
        answered = asked && m_end_asked <= m_edge_done;
    }
    m_caught_up.notify_all();
    if (answered) wake_listeners();
    return any;
}

// With m_view_mutex.
void Hub::fold(const events::Event& event) {
    if (event.fault != 0 && !event.xid.empty() && m_node_events.size() < node_events_max)
        if (const auto payment = m_view.find(event.xid); !payment || !payment->faulted) m_node_events.push_back(event);
    auto unsynced = event.kind == events::EventKind::restart ? m_view.unsynced(event.node) : std::vector<events::Event>();
    m_view.fold(event);
    if (const events::Record* record = event.record(); record && event.kind == events::EventKind::append)
        if (read_model::may_change_request(*record) || events::is_cancellation(*record) || (!event.xid.empty() && !m_view.seen_records(event.xid).begin)) {
            const std::lock_guard lock(m_door_mutex);
            m_unlisted_hlc = std::max<std::int64_t>(m_unlisted_hlc, event.hlc);
        }
    if (event.record() && event.record()->kind == events::RecordKind::heuristic)
        if (const auto forced = m_view.find(event.record()->xid)) m_forced_keys.add(*forced);
    if (event.record() && event.record()->outcome == events::Outcome::abort)
        if (const auto failed = m_view.find(event.record()->xid)) m_failed_keys.add(*failed);
    if (event.record() && !m_clearing_seen)
        for (const events::AccountLine& line : event.record()->accounts)
            if (line.kind == events::AccountKind::mirror && line.account == events::clearing_account(event.node, line.currency)) m_clearing_seen = true;
    if (m_record_observer && event.record()) m_record_observer(m_view, event);
    for (auto& abort : presumed_aborts(m_view, event, std::move(unsynced)))
        if (m_lost_records.size() < node_events_max) m_lost_records.push_back(std::move(abort));
    if (is_termination(event) && m_lost_records.size() < node_events_max) m_lost_records.push_back(event);
    if (event.kind == events::EventKind::crash && event.topic() != events::NoteTopic::shutdown && event.topic() != events::NoteTopic::start_failed)
        for (auto& lost : m_view.unsynced(event.node))
            if (is_begin_or_abort(*lost.record()) && m_lost_records.size() < node_events_max) m_lost_records.push_back(std::move(lost));
    const bool away = view::turned_away(event) != 0;
    if ((away || only_delivered_once(event)) && m_node_events.size() < node_events_max) m_node_events.push_back(event);
    if (away && m_rejections.size() < node_events_max) m_rejections.push_back(event);
    m_scheduled_seen.store(m_view.scheduled_version() != 0, std::memory_order_release);
    m_other_names.store(m_view.has_other_account_names(), std::memory_order_release);
}

void Hub::publish(std::vector<events::Event>& ready, std::int64_t edge) {
    // Events are large: their order is sorted, not they.
    std::vector<events::Event*> order;
    order.reserve(ready.size());
    for (auto& event : ready) order.push_back(&event);
    std::sort(order.begin(), order.end(), [](const events::Event* a, const events::Event* b) { return events::position(*a) < events::position(*b); });
    // Nodes go first, unless somebody waits for the view or it falls behind.
    const auto patient = [&] { return order.size() >= patient_events_min && order.size() < patient_events_max && m_hurried == 0; };
    const std::lock_guard publishing(m_publish_mutex);
    std::unique_lock history_lock(m_history_mutex);
    const std::size_t slice_max = std::min(base::limits::batch_events_max, m_history.events_between_states());
    history_lock.unlock();
    std::unique_lock view_lock(m_view_mutex);
    for (std::span<events::Event*> rest(order); !rest.empty(); rest = rest.subspan(std::min(rest.size(), slice_max))) {
        const auto slice = rest.first(std::min(rest.size(), slice_max));
        // Between two new events the view is a cut like any other. What is told late, with its old times, appears all at once.
        for (std::size_t i = 0; i < slice.size(); ++i) {
            events::fetch_ahead(slice, i);
            fold(*slice[i]);
            if (!patient() || slice[i]->hlc < m_live_hlc) continue;
            view_lock.unlock();
            base::let_others_pass();
            view_lock.lock();
        }
        if (slice.back()->hlc >= m_live_hlc) view_lock.unlock();
        auto batches = make_batches(next_index(), slice, patient() && !view_lock.owns_lock());
        for (events::Event* event : slice) m_open.add(std::move(*event));
        if (!view_lock.owns_lock()) view_lock.lock();
        keep(std::move(batches));
    }
    view_lock.unlock();
    history_lock.lock();
    m_live_hlc = edge;
    history_lock.unlock();
    wake_listeners();
}

// With m_publish_mutex and m_view_mutex. The batches end with the last event that the view has folded.
void Hub::keep(std::vector<BatchPtr> batches) {
    if (m_open.prune_due()) m_open.prune(m_view);
    const std::lock_guard lock(m_history_mutex);
    for (auto& batch : batches) m_history.append(std::move(batch));
    if (!m_history.state_due(StateCopy::bytes(m_view, m_open))) return;
    auto state = std::make_shared<const StateCopy>(m_view, m_open);
    m_history.add_state(std::move(state), StateCopy::bytes(m_view, m_open));
}

Hub::State Hub::state() {
    const std::lock_guard publishing(m_publish_mutex);
    const std::lock_guard lock(m_view_mutex);
    return {m_live_hlc, {m_view, m_open}};
}

std::int64_t Hub::ask_for_end() {
    const std::int64_t now = m_host_ns();
    {
        std::lock_guard lock(m_inbox_mutex);
        m_end_asked = std::max(m_end_asked, now);
    }
    m_wakeup.notify_all();
    return now;
}

bool Hub::catch_up(std::chrono::steady_clock::time_point asked) {
    if (const std::lock_guard lock(m_inbox_mutex); m_caught_up_from > asked) return true;
    const auto began = std::chrono::steady_clock::now();
    const std::int64_t wanted = m_barrier ? m_barrier() : m_host_ns();
    if (m_barrier && wanted == 0) return false;
    std::unique_lock lock(m_inbox_mutex);
    if (m_stopping) return true;
    ++m_hurried;
    m_wakeup.notify_all();
    const bool done = m_caught_up.wait_for(lock, catch_up_most, [&] { return m_edge_done >= wanted || m_stopping; });
    --m_hurried;
    if (done) m_caught_up_from = std::max(m_caught_up_from, began);
    return done;
}

std::vector<events::Event> Hub::take_node_events() {
    std::lock_guard lock(m_view_mutex);
    return std::exchange(m_node_events, {});
}

std::vector<events::Event> Hub::take_lost_records() {
    const std::scoped_lock lock(m_view_mutex, m_door_mutex);
    std::ranges::move(std::exchange(m_outage_entries, {}), std::back_inserter(m_lost_records));
    return std::exchange(m_lost_records, {});
}

std::vector<events::Event> Hub::take_rejected() {
    std::lock_guard lock(m_view_mutex);
    return std::exchange(m_rejections, {});
}

void Hub::turn_away(view::TransactionPtr payment, bool keep) {
    std::lock_guard lock(m_door_mutex);
    if (keep) {
        m_outage_entries.push_back(view::outage_entry(*payment));
        m_changed_hlc = m_host_ns();
        m_unlisted_hlc = std::max<std::int64_t>(m_unlisted_hlc, m_changed_hlc);
    }
    if (m_at_the_door.size() < untaken_max) m_at_the_door.push_back(std::move(payment));
}

std::vector<view::TransactionPtr> Hub::take_payments_rejected() {
    std::lock_guard lock(m_door_mutex);
    return std::exchange(m_at_the_door, {});
}

void Hub::set_record_observer(RecordObserver observer) {
    const std::lock_guard lock(m_view_mutex);
    m_record_observer = std::move(observer);
}

std::vector<view::TransactionPtr> Hub::take_changed_payments() {
    std::vector<view::TransactionPtr> payments;
    std::lock_guard lock(m_view_mutex);
    for (const auto& xid : m_view.take_changed())
        if (auto payment = m_view.find(xid)) payments.push_back(std::move(payment));
    return payments;
}

std::vector<events::Event> Hub::events_of(const base::Xid& xid) const {
    std::vector<events::Event> events;
    {
        std::lock_guard lock(m_history_mutex);
        events = m_history.of(xid);
    }
    std::stable_sort(events.begin(), events.end(), [](const events::Event& a, const events::Event& b) { return events::position(a) < events::position(b); });
    const auto same = [](const events::Event& a, const events::Event& b) { return events::position(a) == events::position(b); };
    events.erase(std::unique(events.begin(), events.end(), same), events.end());  // a late claim brings all records of its payment
    return events;
}

History Hub::history() const {
    std::lock_guard lock(m_history_mutex);
    return m_history;
}

Hub::Slice Hub::read(std::uint64_t cursor, bool recent) const {
    Slice slice;
    History::StatePtr before;
    slice.end_hlc = m_edge_done;  // before the end is read: it may only be behind it
    {
        std::lock_guard lock(m_history_mutex);
        slice.end = m_history.next();
        slice.live_hlc = m_live_hlc;
        slice.next = cursor;
        const bool skips = recent && (cursor == 0 || cursor < m_history.first());
        if (const std::uint64_t first = skips ? m_history.recent_first() : m_history.first(); cursor < first) {
            slice.lost = first - cursor;
            slice.next = first;
            slice.lost_until_hlc = m_history.hlc_at(first) != 0 ? m_history.hlc_at(first) : m_live_hlc;
            before = skips ? m_history.recent_state() : m_history.first_state();
        } else {
            while (slice.events < base::limits::batch_events_max && slice.encoded.size() < slice_bytes_max) {
                BatchPtr batch = m_history.at(slice.next);
                if (!batch) break;
                if (slice.events > 0 && (slice.events + batch->size() > base::limits::batch_events_max || slice.encoded.size() + batch->encoded.size() > slice_bytes_max)) break;
                slice.encoded += batch->encoded;
                slice.events += batch->size();
                slice.next = batch->last();
            }
            slice.ended = m_ended && slice.events == 0;
        }
    }
    if (before) slice.restated = encoded_batches(before->restate());
    return slice;
}

std::uint64_t Hub::next_index() const {
    std::lock_guard lock(m_history_mutex);
    return m_history.next();
}

std::int64_t Hub::delivered_from() const {
    std::lock_guard lock(m_history_mutex);
    return m_history.first() == 0 ? m_delivered_from : std::max(m_delivered_from, m_history.hlc_at(m_history.first()));
}

std::int64_t Hub::recent_from() const {
    std::lock_guard lock(m_history_mutex);
    return m_history.recent_first() == m_history.first() ? 0 : m_history.hlc_at(m_history.recent_first());
}

std::uint64_t Hub::cursor_of_tail(std::uint64_t tail) const {
    std::lock_guard lock(m_history_mutex);
    const std::uint64_t kept = m_history.next() - m_history.first();
    if (tail == 0 || tail >= kept) return tail == 0 ? 0 : m_history.first();
    return m_history.next() - tail;
}

std::uint64_t Hub::add_listener(std::function<void()> wake) {
    std::lock_guard lock(m_listener_mutex);
    m_listeners.push_back({m_next_listener, std::move(wake)});
    return m_next_listener++;
}

void Hub::remove_listener(std::uint64_t id) {
    std::lock_guard lock(m_listener_mutex);
    std::erase_if(m_listeners, [id](const Listener& listener) { return listener.id == id; });
}

}  // namespace indoubt::operators
