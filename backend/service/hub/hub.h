// SPDX-License-Identifier: GPL-3.0-or-later
// The hub: merges the events of all nodes of this host into the one order (hlc, node, incarnation, seq), folds the view once,
// keeps what late subscribers need, and wakes them. One thread. It never holds up a node: a node only hands over a vector.
//
// Live edge: the least hlc before which no node that is up can still bring an event. A node in the middle of a batch holds the
// edge at that batch's begin; an idle or dead one does not hold it, for whatever it does later is later on the host's clock.
#pragma once
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

#include "service/hub/failed_keys.h"
#include "service/hub/forced_keys.h"
#include "service/hub/history.h"
#include "view/fold/view.h"

namespace indoubt::operators {

class Hub;

// A node's end of the hub; all calls on one thread at a time (its loop thread, or the one that starts it).
class HubSource {
  public:
    using Take = std::function<void(std::vector<events::Event>&&)>;
    HubSource(std::function<std::int64_t()> host_ns, Take take) : m_host_ns(std::move(host_ns)), m_take(std::move(take)) {}
    void busy();                                        // a batch of inputs begins
    void push(std::vector<events::Event>&& events);     // in seq order; late ones of a kept trace may be older
    void idle();                                        // the batch is over: everything made so far was pushed
    void advance(std::int64_t watermark) { m_edge = watermark; }  // another host has delivered all its events before this time
    // For the one reader: no event before the result can still come. It must read the clock first, and take the pushed events afterwards.
    std::int64_t edge(std::int64_t now);

  private:
    static constexpr std::int64_t idle_edge = INT64_MAX;
    static constexpr std::int64_t unknown_edge = -1;    // between two states: the hub uses the last edge it knew
    const std::function<std::int64_t()> m_host_ns;
    const Take m_take;
    std::atomic<std::int64_t> m_edge{idle_edge};
    std::int64_t m_last_edge = 0;                       // hub thread
};

struct HubLimits {
    std::size_t events = base::limits::hub_events_max;  // kept for late subscribers...
    std::size_t bytes = history_bytes_max;              // ...and no more than so many
    std::size_t payments = 200'000;                     // that are over, in the view
};

class Hub {
  public:
    // `host_ns`: the clock that events' hlc never run behind.
    explicit Hub(std::function<std::int64_t()> host_ns, HubLimits limits = {});
    ~Hub();
    Hub(const Hub&) = delete;
    Hub& operator=(const Hub&) = delete;

    void limit(const HubLimits& limits);                // any thread
    HubSource& add_source();                            // before start()
    void start();
    void stop();                                        // folds what is left, then wakes subscribers a last time

    // Any thread, not the hub's own. Everything pushed before the call is folded when it returns (or `false` after 500 ms).
    // A caller that only needs what was pushed before `asked` shares the wait of one that began since then.
    [[nodiscard]] bool catch_up(std::chrono::steady_clock::time_point asked = std::chrono::steady_clock::now());
    // The same wait, for a caller that continues either way: after its own write, or before it only displays the view.
    void refresh() { (void)catch_up(); }
    // With nodes on other hosts, catch_up() first calls `barrier`. It returns a time after all that the reachable hosts had done when it
    // was called, or 0 if one of them did not answer in time. Set it before start().
    void set_barrier(std::function<std::int64_t()> barrier) { m_barrier = std::move(barrier); }
    std::uint64_t backlog();                            // events that were pushed and are not folded yet
    bool is_behind() const { return m_behind; }         // it is folding a long backlog; events that wait for a slow node do not count
    // What was made before this hlc is in the view, as of the last fold: after catch_up() that is now, or the hub is late. Ages are judged as of
    // then, for what would end them may be on its way.
    std::int64_t watermark() const { return m_edge_done; }
    // When the hub last took in something that the read model may have to store. It is no earlier than the time of that event.
    std::int64_t changed_hlc() const { return m_changed_hlc; }
    // The time of the latest change to a payment that the view's attempts do not show: a stored or rejected request, a cancellation, or
    // a record of an attempt whose BEGIN the view lacks.
    std::int64_t unlisted_hlc() const { return m_unlisted_hlc; }
    bool has_other_account_names() const { return m_other_names; }  // as the view says, without waiting for a fold
    ForcedKeys& forced_keys() { return m_forced_keys; }
    bool has_seen_scheduled_payments() const { return m_scheduled_seen; }  // likewise
    bool has_clearing_accounts() const { return m_clearing_seen; }  // likewise
    FailedKeys& failed_keys() { return m_failed_keys; }
    // Reads the view as of the last fold. `read` must be quick and must not call the hub.
    template <class Read>
    auto with_view(Read&& read) const {
        std::lock_guard lock(m_view_mutex);
        return read(m_view);
    }
    // A copy for long scans. It is cheap, and the hub goes on folding meanwhile.
    view::View snapshot() const { return with_view([](const view::View& view) { return view; }); }
    view::TransactionPtr find(const base::Xid& xid) const { return with_view([&](const view::View& view) { return view.find(xid); }); }
    std::vector<events::Event> events_of(const base::Xid& xid) const;
    // All that late subscribers are told from, as of now. It shares the batches.
    History history() const;
    struct State {
        std::int64_t hlc = 0;  // It has every event before this time, and no later one.
        StateCopy copy;
    };
    State state();  // as of the last fold

    // For the journal, since the last call: node events, rejections, and the first event of each payment that a fault touched.
    std::vector<events::Event> take_node_events();

    // Those that tell of payments which were turned away, since the last call. One reader.
    std::vector<events::Event> take_rejected();
    // They themselves: their events say only how many there were. Any thread, quick; taken by one reader.
    void turn_away(view::TransactionPtr payment, bool keep = false);  // `keep`: take_lost_records() has it too, for the journal
    std::vector<view::TransactionPtr> take_payments_rejected();

    // The unsynced BEGIN and ABORT records of managers that have crashed since the last call. Their payments may have been acknowledged as
    // aborted, and be in no log. Also the `decide` events of terminations. One reader.
    std::vector<events::Event> take_lost_records();

    // Payments that something has happened to since the last call, as they stand now; the first time, all that the view has. One reader.
    std::vector<view::TransactionPtr> take_changed_payments();

    // `observer` sees each log record after its fold, on the hub's thread. It must be quick and must not call the hub. There is one at most.
    using RecordObserver = std::function<void(const view::View&, const events::Event&)>;
    void set_record_observer(RecordObserver observer);

    struct Slice {
        std::string encoded;            // an EventBatch, at most `batch_events_max` events and a megabyte, or one batch
        std::uint64_t next = 0;         // cursor after it
        std::uint64_t events = 0;
        std::uint64_t lost = 0;         // the cursor had fallen behind what is kept: so many events are missing before this slice
        std::int64_t lost_until_hlc = 0;    // the time of the oldest event kept
        std::vector<std::string> restated;  // the state there, in batches to be sent before what follows `next`
        bool ended = false;             // the hub has stopped and nothing is left
        std::int64_t live_hlc = 0;
        std::uint64_t end = 0;          // cursor behind all that is kept, which has everything made before...
        std::int64_t end_hlc = 0;       // ...this
    };
    // What follows `cursor`. Empty with ended = false: wait to be woken.
    // `recent`: a reader that has nothing yet, or has fallen behind, continues from History::recent_state().
    Slice read(std::uint64_t cursor, bool recent = false) const;
    // Now. Listeners are woken, with or without new events, once a slice's end_hlc has reached it.
    std::int64_t ask_for_end();
    std::uint64_t epoch() const { return m_epoch; }
    std::uint64_t next_index() const;
    // Every event from then on is told to whoever comes; 0: all that ever happened. Before start(): what the first events are not all of.
    std::int64_t delivered_from() const;
    std::int64_t recent_from() const;                   // the same for a `recent` reader, if that is later; otherwise 0
    void tells_from(std::int64_t hlc) { m_delivered_from = hlc; }
    // A cursor at most `tail` events behind the end; 0 = all.
    std::uint64_t cursor_of_tail(std::uint64_t tail) const;

    // `wake` runs on the hub's thread whenever more can be read; it must only enqueue. Ends with remove(), which waits for a
    // running wake.
    std::uint64_t add_listener(std::function<void()> wake);
    void remove_listener(std::uint64_t id);

  private:
    void take(std::vector<events::Event>&& events);
    void run();
    bool cycle();                                       // true: something was folded
    std::int64_t edge_now(std::int64_t now);
    void fold(const events::Event& event);
    void publish(std::vector<events::Event>& ready, std::int64_t edge);
    void keep(std::vector<BatchPtr> batches);
    void wake_listeners();

    const std::function<std::int64_t()> m_host_ns;
    const std::uint64_t m_epoch;
    std::function<std::int64_t()> m_barrier;
    std::vector<std::unique_ptr<HubSource>> m_sources;

    std::mutex m_inbox_mutex;
    std::condition_variable m_wakeup;
    std::condition_variable m_caught_up;
    std::vector<std::vector<events::Event>> m_inbox;
    std::uint64_t m_inbox_events = 0, m_overrun = 0;
    bool m_sleeping = false, m_stopping = false;
    std::atomic<int> m_hurried{0};                      // callers in catch_up(); written with m_inbox_mutex
    std::int64_t m_end_asked = 0;
    std::atomic<std::int64_t> m_edge_done{0};           // written with m_inbox_mutex

    std::atomic<std::int64_t> m_changed_hlc{0};         // written with m_door_mutex
    std::atomic<std::int64_t> m_unlisted_hlc{0};        // likewise
    std::chrono::steady_clock::time_point m_caught_up_from;  // m_inbox_mutex; when the latest successful catch_up() began

    std::vector<events::Event> m_pending;               // hub thread; events from the last edge on: they wait for a later one
    std::int64_t m_pending_from = 0;                    // hub thread; that last edge

    std::mutex m_publish_mutex;                         // held while events are folded; taken before the mutexes below
    OpenEvents m_open;                                  // m_publish_mutex

    mutable std::mutex m_view_mutex;
    view::View m_view;
    ForcedKeys m_forced_keys;
    FailedKeys m_failed_keys;
    std::atomic<bool> m_other_names{false}, m_scheduled_seen{false}, m_clearing_seen{false}, m_behind{false};
    std::vector<events::Event> m_node_events;           // m_view_mutex; taken by one reader, else its beginning stays
    std::vector<events::Event> m_rejections;           // m_view_mutex
    std::vector<events::Event> m_lost_records;          // m_view_mutex
    RecordObserver m_record_observer;                   // m_view_mutex
    std::mutex m_door_mutex;
    std::vector<view::TransactionPtr> m_at_the_door;    // m_door_mutex
    std::vector<events::Event> m_outage_entries;        // m_door_mutex
    mutable std::mutex m_history_mutex;
    History m_history;
    std::int64_t m_delivered_from = 0;                       // set before start()
    std::int64_t m_live_hlc = 0;
    bool m_ended = false;

    std::mutex m_listener_mutex;
    struct Listener { std::uint64_t id; std::function<void()> wake; };
    std::vector<Listener> m_listeners;
    std::uint64_t m_next_listener = 1;
    std::thread m_thread;
};

}  // namespace indoubt::operators
