// SPDX-License-Identifier: GPL-3.0-or-later
// The inside of Feed, away from the GUI thread: takes batches from the source, keeps the history, folds, publishes. One thread
// of its own ("feed"); the source's thread only queues. At most one publication is on its way to the GUI; what comes meanwhile
// is merged into it, so a slow GUI costs no memory and no order.
#pragma once
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "base/process_memory.h"
#include "client/api/operator_client.h"
#include "feed/stream/feed.h"
#include "view/store/history.h"

namespace indoubt::console::feed {

// What the whole console may take, unless somebody says otherwise, and what of that is not events and payments: the program itself, what is
// drawn, the lists, a stretch of the past, what is on its way here, and a tenth that the allocator has between what is used.
inline constexpr std::size_t console_bytes = 600'000'000, other_bytes = 240'000'000, window_bytes_min = 20'000'000;

void addActivity(std::vector<ActivitySecond>& activity, std::int64_t second, quint32 events);

struct Publication {
    view::View newest;
    view::EventRows rows;
    std::vector<base::Xid> changed;
    quint64 firstRow = 0;
    bool any = false, reordered = false, restarted = false;   // restarted: the history began anew
    bool fetched = false;                                      // a payment was read on request: views of the past may know it now
    bool folded = false;                                       // old events went away: every place and row id is another one now
    quint64 source = 0;                                        // the number that restart() gave to the cluster that this describes
    quint64 generation = 0;                                    // of the rows: counts the times they were renumbered
    quint64 firstCut = 0, foldedAway = 0;                      // the earliest cut whose state is known; events no longer in rows
    std::int64_t firstHlc = 0;                                 // its time; 0: nothing was folded away
    std::vector<TimeBarMark> marks;                            // additional ones
    std::vector<ActivitySecond> activity;                      // to add
    std::int64_t lastHlc = 0, arrivedAtNs = 0;                 // newest event; steady clock when the last batch came
    std::int64_t sinceHlc = 0;                                 // events were missed: from here on all have come; 0: none were
    std::int64_t heardHlc = 0;                                 // the stream's newest event: somebody may have asked for newer ones
    std::optional<Text> connection;
    bool reading = false;                                      // the cluster has not told yet all that is so
    struct Past {
        quint64 number = 0, events = 0;
        view::View view;
    };
    std::optional<Past> past;
};

class FeedEngine : public client::EventSink {
  public:
    // wake: from the feed thread; asks the GUI thread to take(). At most `eventsMax` events are shown, at least half as many; 0: as many as
    // there is memory for. `memory`: what the process takes, on the feed thread.
    explicit FeedEngine(std::function<void()> wake, std::size_t eventsMax = 0, std::function<base::MemoryUse()> memory = base::memory_use);
    ~FeedEngine() override;

    void events(std::vector<events::Event>&& batch) override;   // any thread, never blocks
    void connection(const Text& text) override;
    void whole(bool all) override;
    bool start_over() override;
    void told(const base::Xid& xid, std::vector<events::Event>&& events);  // all of a payment, because somebody asked; any thread
    void restart(std::optional<quint64> source = {});           // forget everything; with `source`, the events now come from that cluster
    // The latest wins. `generation`: of the rows that `events` counts; one that is over is dropped, for its asker hears of the new one.
    void seek(quint64 number, quint64 events, quint64 generation);
    void setMemory(std::size_t consoleBytes);                   // any thread
    void setPaymentsMax(std::size_t payments) { m_paymentsMax = payments; }  // any thread
    bool take(Publication& publication);                        // GUI thread
    void letGo(Publication&& before);                           // GUI thread: what it showed until now is freed over here

  private:
    template <class Change>
    void hand(Change change);                                   // changes the inbox or the orders, and wakes the feed thread
    void run();
    void absorb(std::vector<events::Event>& batch, std::size_t from, std::size_t to);
    void tell(const base::Xid& xid, std::vector<events::Event> events);
    void foldOld();
    void replaceBy(view::History&& history);
    void beginAnew(const events::Event& gap);
    void goOn();
    double full();                                              // how much of its bound the history has used: 1 is all
    void judge();
    void measure(std::size_t bytesMax);
    void publish();
    void seeWhetherWhole();
    void answerSeek();

    std::function<void()> m_wake;
    std::mutex m_mutex;                                         // inbox, orders, m_published, m_gone
    std::condition_variable m_something, m_room;                // for the engine; in the inbox
    std::vector<events::Event> m_inbox;
    std::vector<std::pair<base::Xid, std::vector<events::Event>>> m_toldInbox;
    std::optional<Text> m_connection;
    std::optional<bool> m_whole;                                // as the service says
    struct Seek { quint64 number, events, generation; };
    std::optional<Seek> m_seekOrder;
    bool m_restartOrder = false, m_stop = false;
    quint64 m_nextSource = 0;
    Publication m_published;
    bool m_onItsWay = false;
    std::vector<Publication> m_gone;

    // feed thread only
    // The history grows to its bound and is then replaced by its heir, which began half way and takes every event too: nobody waits
    // for millions of events to be moved. What is replaced is let go a little later, when the GUI thread has let go of it.
    const std::size_t m_eventsMax;
    std::atomic<std::size_t> m_bytesMax;                        // of the history, as it counts itself: its heir takes 0.8 times as much again
    const std::function<base::MemoryUse()> m_memory;
    base::MemoryAllowance m_allowance;
    std::atomic<std::size_t> m_paymentsMax{static_cast<std::size_t>(-1)};
    double m_part = 1;                                          // of m_bytesMax: less where the process was seen to take more than was counted
    std::chrono::steady_clock::time_point m_judgedAt;           // when that was last seen
    std::size_t m_payments = 0;                                 // so many are kept when they are over
    std::size_t m_measuredFor = 0;                              // with this m_bytesMax and
    std::size_t m_measuredAt = 0;                               // after so many events its memory was looked at,
    double m_byBytes = 0;                                       // and had used so much of its bound
    view::History m_history;
    std::optional<view::History> m_heir, m_retired;
    std::chrono::steady_clock::time_point m_retiredAt;
    quint64 m_generation = 0, m_source = 0;
    Publication m_draft;
    bool m_dirty = false;
    std::int64_t m_heardHlc = 0;
    std::optional<events::Event> m_missed;                      // the state is told anew, up to here
    std::int64_t m_missedFromHlc = 0;
    std::vector<base::NodeId> m_seenDown;
    // The stream still tells the past.
    bool m_reading = false;
    bool m_held = false;                                        // and nothing has been shown yet: half of it would look like an alarm
    std::chrono::steady_clock::time_point m_beganAt;
    std::thread m_thread;
};

}  // namespace indoubt::console::feed
