// SPDX-License-Identifier: GPL-3.0-or-later
// From events to x: the three axes of the diagram. An axis gives each event a place of two parts: `u`, which zoom scales, and
// `px`, which it does not (folds and columns keep their width whatever the zoom). x = u * scale + px.
// Plain values, no widget; built once per change of the events, asked for every frame.
#pragma once
#include <QString>
#include <QtGlobal>
#include <span>
#include <vector>

namespace indoubt::console::timeline {

enum class AxisKind { Folded, Order, Clock };

// What an axis needs of an event. All events of one diagram in causal order.
struct AxisEvent {
    int lane = 0;
    qint64 hlcNs = 0;         // the host's hybrid clock: never faulted
    qint64 clockNs = 0;       // the node's own clock, faults included
    std::vector<int> causes;  // indices of earlier events
    bool drawn = true;        // takes room in Order
    int fan = 0;              // sends of one kind, side by side, leave from one place in Order; 0: none
    bool step = false;        // something had to happen first that takes time: a message's way, a sync, a timer
};

struct Stretch {
    qint64 fromNs = 0, toNs = 0;
    QString text;  // "41 s"
};

struct Place {
    double u = 0, px = 0;
    double x(double scale) const { return u * scale + px; }
};

struct Fold {
    Place mark;  // near the end of the fold, which leaves room for labels before it
    qint64 fromNs = 0, toNs = 0;
    QString text;  // "41 s"
    bool ahead = false;  // not yet: nothing is said of it
};

struct Tick {
    double x = 0;  // at the scale asked for
    QString text;  // empty: a line only
};

class Axis {
  public:
    Axis() = default;
    // `nowNs` > the last event's time lengthens the axis up to now (an open payment); else it ends with the last event.
    // `stretches`, ascending: what Folded leaves out; each from one event's time to the next one's, or to now.
    Axis(AxisKind kind, std::span<const AxisEvent> events, std::span<const Stretch> stretches, qint64 nowNs, double foldPx = 92);

    AxisKind kind() const { return m_kind; }
    bool empty() const { return m_knots.empty(); }
    // Of the events only the first so many have happened yet, and it is `nowNs` (0: the last of them's time): what is open ends there, and
    // the room of the rest stays empty. Of a fold that has begun is said how long it has lasted, not what is still to come.
    void stopBehind(std::size_t events, qint64 nowNs);
    Place of(int event) const;     // -1: how far everything has come
    Place at(qint64 hlcNs) const;  // any instant, for what grows with time
    qint64 timeAt(double x, double scale) const;
    double length(double scale) const { return m_end.x(scale); }
    double scaleToFit(double width) const;
    const std::vector<Fold>& folds() const { return m_folds; }
    std::vector<Tick> ticks(double scale, double fromX, double toX) const;

    static constexpr double tailPx = 110;       // behind a last fold, so that what is open has room for its word

  private:
    struct Knot {
        qint64 ns = 0;
        Place place;
    };
    void folded(std::span<const AxisEvent> events, std::span<const Stretch> stretches, qint64 nowNs);
    void order(std::span<const AxisEvent> events, qint64 nowNs);
    void clock(std::span<const AxisEvent> events, qint64 nowNs);

    AxisKind m_kind = AxisKind::Folded;
    std::vector<Place> m_places;
    std::vector<Knot> m_knots;  // time -> place, both growing
    std::vector<Fold> m_folds;
    int m_columns = 0;
    double m_foldPx = 92;  // from the last event before a fold to the first after
    Place m_end, m_reached;  // The end is the last event, or now, and includes what is still to come.
};

// "+2.006 s", as exact as `stepNs` asks.
QString tickText(qint64 ns, qint64 stepNs);
// A step of 1, 2 or 5 times a power of ten, at least `least`.
qint64 niceStepNs(double least);

}  // namespace indoubt::console::timeline
