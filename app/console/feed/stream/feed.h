// SPDX-License-Identifier: GPL-3.0-or-later
// The console's one source of truth: the events of the cluster, folded, at the shown position in time.
//
// Threads: the source's thread only queues; a thread named "feed" stores and folds, and publishes at most 30 times a second a
// cheap copy of the View with what changed; the GUI thread takes it in one drain (one mutex, one pending call). Everything here
// is called on the GUI thread; nothing blocks. rows() and view() are frozen values: copy them (cheap) into work for a worker.
//
// Position: an index in causal order ("the first n events"), never a clock reading, so every cut is consistent.
//
// What is in memory is a window, the newest part of the history; the disk is the truth. A moment before it is asked from the cluster, a
// stretch at a time, and such a stretch is one more window: rows(), firstCut() and all places are then the stretch's. Each change from one
// window to another is an advanced() with `renumbered`.
#pragma once
#include <QObject>
#include <QString>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "client/api/replies.h"
#include "feed/stream/last_causes.h"
#include "view/fold/view.h"
#include "view/fold/watermark_clock.h"
#include "view/store/event_store.h"

namespace indoubt::console::feed {

struct PastAim;
struct PastShown;
struct Publication;

// What one publication brought. `reset`: the position jumped (paused, scrubbed, back to live): anything may differ.
struct FeedDelta {
    std::vector<base::Xid> changed;       // payments that changed, each once
    quint64 firstRow = 0, endRow = 0;     // places in rows() that are new: [firstRow, endRow); all behind the ones before
    bool reordered = false;               // late events went in further ahead: places from firstRow on have shifted
    bool reset = false;
    bool renumbered = false;              // with reset: rows() began anew, places and row ids of before name nothing in it
    bool restarted = false;               // and it is another cluster, or another connection to it
};

// A mark on the time bar: something happened to a node, or a fault.
struct TimeBarMark {
    enum class Kind { Crash, Restart, Fault, Cut, Suspend, Outage } kind = Kind::Crash;
    std::int64_t hlc = 0;
    base::NodeId node;
    QString text;
    std::int64_t until_hlc = 0;  // the end of an outage of the daemon
};

// Events per second of hlc time, for the time bar; oldest first, at most a day, seconds without events left out.
struct ActivitySecond {
    std::int64_t second = 0;
    quint32 events = 0;
};

class Feed : public QObject {
    Q_OBJECT
  public:
    explicit Feed(QObject* parent = nullptr);
    Feed(std::size_t eventsMax, QObject* parent);  // keeps at most so many events, at least half as many
    // What events and payments in memory may take together, at any time; what is older is asked from the cluster. Any time.
    void setMemory(std::size_t bytes);
    void setPaymentsMax(std::size_t payments);  // tests: the view keeps only about this many finished payments
    ~Feed() override;  // returns when the feed thread has ended; detach earlier to have it quick

    // Subscribes. What was shown before goes. The client must not be used by others for subscriptions of this sink.
    void attach(std::shared_ptr<client::OperatorClient> client);
    void forget();  // drops what the previous cluster has reported
    void detach();
    // Without a cluster: tests, simulation, a recording. May be called from any thread.
    void inject(std::vector<events::Event> batch);
    void setWallClock(std::function<std::int64_t()> utcNs) {  // tests: this computer's, which may jump, also within one turn
        m_wallNs = std::move(utcNs);
        m_standsInTurn = false;
    }

    // The fold at the shown position. The reference is good until control returns to the event loop; a copy is cheap.
    const view::View& view() const { return m_view; }
    // The newest fold, whatever is shown: alerts and badges never sleep.
    const view::View& newest() const { return m_newest; }
    // What is wrong in view() at nowHlc(), and in newest() at liveHlc(). Every pane asks for it once a second: it is derived once for all.
    std::vector<view::Cause> causes() const { return m_causes.of(m_view, m_shown, nowHlc()); }
    std::vector<view::Cause> newestCauses() const;  // with the problems of hosts that no log may have

    bool isLive() const { return !m_paused; }
    bool isPast() const { return m_paused; }  // it stands where it was paused or scrubbed to; actions are off
    quint64 shownEvents() const { return m_shown; }             // events folded into view()
    quint64 totalEvents() const { return rows().size(); }       // events in the window that is shown
    quint64 newEvents() const { return totalEvents() - m_shown; }  // "+1,204 events"
    // Older events were folded away: places before this have no state of their own, and so many events are no longer in rows().
    quint64 firstCut() const { return m_far ? m_stretch.firstCut : m_firstCut; }
    quint64 foldedAway() const { return m_far ? 0 : m_foldedAway; }
    // What is shown comes from a stretch that the cluster was asked for, and covers these times.
    struct Stretch {
        view::EventRows rows;
        quint64 firstCut = 0;
        std::int64_t fromHlc = 0, untilHlc = 0;
        bool first = false;                                     // nothing older is on disk
        QString missing;                                        // in words: what of it could not be read
    };
    bool isFar() const { return m_far; }
    const Stretch& stretch() const { return m_stretch; }
    bool loading() const { return m_loading; }                  // a stretch is on its way
    std::int64_t firstHlc() const;                              // the earliest moment that can be shown
    // The whole history, for the time bar: asked for on connecting and now and then. first_hlc 0: not known.
    const client::HistorySpan& span() const { return m_span; }
    bool indexing() const;                                      // the cluster still reads its logs: of a part of the history span() has no activity yet
    bool hasOlder() const;                                      // than rows() has, on the cluster's disks
    void readOn(int direction);                                 // to the end of the stretch around the first (-1) or the last (1) event of rows()
    void setLive();
    void pause();
    void togglePause();                                         // a replay that stands still goes on, any other past leads back to live
    void scrubTo(quint64 events);                               // firstCut()..totalEvents(); answers within 50 ms by advanced(reset)
    void scrubToFirst();                                        // of all, also from before a restart
    void scrubToTime(std::int64_t hlc);                         // any
    void scrubToEvent(const events::EventRef& event, std::int64_t hlc = 0);  // just after it; hlc: its time, where it may not be in rows()
    void stepEvents(int by);
    void stepPayment(const base::Xid& xid, int by);             // to the next or previous event of this payment; behind its last: of any
    // Its events one by one, slowly, then live again. A pause and single steps hold it, whatever else moves the time ends it.
    void play(const base::Xid& xid, int stepMs = 450);
    bool plays() const;
    base::Xid held() const;                                     // whose replay stands still; empty: none
    // Somebody goes from event to event, or has them played: what is looked at is the newest one shown.
    bool steps() const { return m_steps && isPast() && m_shown == m_target; }
    events::EventRef lastShown() const;                         // seq 0: none
    events::Position lastPosition() const;

    // As of when view() is, in the cluster's hybrid clock: ages are nowHlc() - x. Live it is the moment up to which the cluster has told
    // everything, which is now unless events are late (view/fold/watermark_clock.h); in the past it is the cut's.
    std::int64_t nowHlc() const;
    std::int64_t pastHlc() const { return isPast() ? nowHlc() : 0; }  // which moment is shown, 0: now. Of another one a list keeps no row under the hand
    std::int64_t liveHlc() const;                               // without contact it stands where contact was lost
    // Both are the same moment for one turn of the event loop. Parts that show how many draw one after the other, and meanwhile more
    // payments get stuck: they would contradict each other until the next second.
    void countAnew() { emit counted(); }                        // somebody draws such a part between two seconds: all of them do
    std::int64_t lagNs() const;                                 // how far that is behind the cluster
    // Nothing is open or wrong, and for a while no event has arrived and nobody has used the window. secondPassed() is then rare.
    bool idle() const { return m_idle; }
    bool behind() const;                                        // further than anybody overlooks: the window says so

    const std::vector<view::HostFacts>& hosts() const { return m_hosts; }  // as last reported; empty if the cluster runs in one process
    const std::vector<view::NodeFacts>& hostedNodes() const { return m_hostedNodes; }  // from the same report
    QString connection() const { return m_connection; }         // empty: connected; else why not
    bool connected() const { return m_attached && m_connection.isEmpty(); }
    // The cluster does not answer: everything shown is as of liveHlc(), what has happened since is not known, and nothing can be
    // acted on.
    bool outOfTouch() const { return m_attached && !m_connection.isEmpty(); }
    // And it will not by itself: whoever sits here is no longer let in. connection() says why. Over when another token stands in its file.
    bool rejectedCount() const { return outOfTouch() && m_rejectedPayments; }
    bool actable() const { return isLive() && !outOfTouch(); }
    // In touch, and the cluster has not told yet all that is so: what view() does not have may be all the same.
    bool reading() const { return connected() && m_reading; }
    QString notKnown() const;                                   // why nothing can be said of now, as a sentence; empty: it can
    // The same for the moment that is shown. If the cluster was asked for that moment, it has told all of it; else it is known only as
    // far as the console has read.
    bool partly() const { return reading() && !m_far; }
    QString notKnownThen() const { return isPast() && !partly() ? QString() : notKnown(); }

    // All events, frozen: places 0..totalEvents()-1 in causal order; the first shownEvents() are at or before the cut.
    const view::EventRows& rows() const { return m_far ? m_stretch.rows : m_rows; }
    const view::EventRows& newestRows() const { return m_rows; }   // of the live window, whatever is shown; it has its own foldedAway
    quint64 newestFoldedAway() const { return m_foldedAway; }
    std::optional<quint64> placeOf(const events::EventRef& event) const;
    std::vector<events::Event> eventsOf(const base::Xid& xid) const;     // in causal order, up to the shown position
    // Has the trace of this payment kept and fetched (sampled clusters): events arrive as late ones.
    void wantTrace(const base::Xid& xid);

    const std::vector<TimeBarMark>& marks() const { return m_marks; }
    const std::vector<ActivitySecond>& activity() const { return m_activity; }
    const std::vector<TimeBarMark>& oldMarks() const { return m_oldMarks; }  // of span()
    std::int64_t windowHlc() const;                             // since when memory has every event
    std::int64_t wholeHlc() const { return m_attached ? m_wholeHlc : 0; }  // since when it was told every event, also those folded away since; 0: all
    bool stepping() const { return m_steps && isPast(); }       // somebody goes from event to event, or has them played

  signals:
    void advanced(const indoubt::console::feed::FeedDelta& delta);  // view() has changed
    void arrived();                                                 // newest(), totalEvents(), marks() have changed; also while paused
    void timeChanged();                                             // mode or position, or reading()
    void cutFolded(const QString& why);                             // the moment wanted cannot be shown: this is the earliest known
    void spanChanged();                                             // span()
    void connectionChanged(const QString& text);
    void secondPassed();                                            // once a second unless idle(): ages tick
    void idleChanged();
    void counted();                                                 // countAnew()

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    struct Inside;
    void drain();
    void show(Publication p);
    // feed_clock.cpp
    std::int64_t runningHlc() const;
    void heard(const Publication& news);
    void askClock();
    void askHosts();
    void clockReceived(const base::Result<client::ClusterClock>& clock, std::int64_t askedAtNs, std::int64_t cameAtNs);
    void contact(const QString& trouble);
    // feed_idle.cpp
    bool mayIdle() const;
    void setIdle(bool idle);
    void noteActivity();
    bool inWindow(std::int64_t hlc) const;                      // the one that is shown has that moment
    bool canAsk() const;
    void aimAt(std::int64_t hlc, bool steps = false);
    void seek(quint64 events);                                  // in the window that is shown
    void seekLive(quint64 events);                              // in the live one
    void standBehind(const events::Position& event);
    void travel(const PastAim& aim);
    void arrive(PastShown&& past);
    void stand(quint64 events, bool renumbered);
    void askSpan();
    void playOn();
    std::vector<quint64> cutsOf(const base::Xid& xid) const;
    std::optional<events::Position> elsewhere(const base::Xid& xid, const events::Position& from, int direction) const;
    void takeFolded(quint64 cutPlace);
    std::unique_ptr<Inside> m_inside;
    view::View m_view, m_newest;
    view::EventRows m_rows;
    std::vector<TimeBarMark> m_marks, m_oldMarks;
    std::vector<ActivitySecond> m_activity;
    bool m_paused = false;
    mutable LastCauses m_causes, m_newestCauses;
    mutable std::int64_t m_turnHlc = 0;                         // 0: nobody has asked in this turn
    bool m_standsInTurn = true;
    quint64 m_shown = 0, m_total = 0, m_target = 0, m_seekNumber = 0;
    quint64 m_firstCut = 0, m_foldedAway = 0, m_generation = 0;
    quint64 m_source = 0;                                       // changes with attach() and forget()
    std::int64_t m_firstHlc = 0;                                // of the earliest state in the live window
    std::int64_t m_wholeHlc = 0;                                // from here on the stream told every event, and not only the state
    Stretch m_stretch;
    client::HistorySpan m_span;
    std::vector<view::HostFacts> m_hosts;
    std::vector<view::NodeFacts> m_hostedNodes;
    bool m_far = false, m_loading = false;
    std::optional<std::int64_t> m_backTo;                       // out of a stretch to this moment of the live window
    events::Position m_cut;                                     // the last event shown, while paused
    std::int64_t m_cutHlc = 0, m_aimHlc = 0;                    // the moment shown; the one that was asked for, 0: an event was
    std::int64_t m_lostHlc = 0;                                 // 0: in touch, or never was
    QString m_connection, m_stream;                             // the second: as the stream of events says
    bool m_attached = false, m_steps = false, m_reading = false, m_rejectedPayments = false;
    view::WatermarkClock m_watermark;                                      // what time it is, as the cluster says
    std::int64_t m_lastHlc = 0, m_lastHlcAtNs = 0;              // until it has said so, and without a cluster
    bool m_behind = false, m_idle = false;
    std::function<std::int64_t()> m_wallNs;
};

}  // namespace indoubt::console::feed

Q_DECLARE_METATYPE(indoubt::console::feed::FeedDelta)
