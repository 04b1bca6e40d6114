// SPDX-License-Identifier: GPL-3.0-or-later
// What the canvas draws, in words and indices: no pixel, no colour. `event` is an index into `events`, causal order; -1 as an
// end means "still so". Made by scene_builder.h from the view's diagram of one payment.
#pragma once
#include <QString>
#include <vector>

#include "ui/theme/glyphs.h"
#include "ui/theme/strokes.h"
#include "ui/theme/vote_marks.h"
#include "places/timeline/axis.h"

namespace indoubt::console::timeline {

struct LaneState {
    theme::Glyph sign = theme::Glyph::None;
    QString word;  // "down", "in doubt", "committed"; empty: unknown
};

struct SceneLane {
    QString id;                              // "T"
    QString name;                            // "Coordinator", "Hafenbank"
    QString role;                            // "presumed abort", "debit", "credit", "fee"
    QString amount;                          // "120.00"; empty at the coordinator
    theme::VoteMark vote = theme::VoteMark::None;
    theme::Glyph sign = theme::Glyph::None;  // the coordinator's verdict
    QString word;                            // "COMMIT"
    LaneState state;
    bool muted = false;                      // does not answer
    QString behind;                          // "B's clock is 120 ms behind"; empty when it agrees. Shown in Clock
};

struct SceneMessage {
    int send = -1, arrive = -1;  // arrive -1: under way or lost
    int from = 0, to = 0;        // lanes
    theme::MessageKind kind = theme::MessageKind::Other;
    QString text;  // "COMMIT #2", "asks T"
    bool repeat = false;
    bool lost = false;
    bool inferred = false;         // log records prove it, and its ends are those records
    int held = -1;  // a fault held it back at the recipient
    bool folded = false;           // a retry: the folded axis draws only the first message of its series
    QString seriesText;            // replaces `text` on the folded axis: "asks T ×10"
};

struct SceneSpan {
    enum class Kind { InDoubt, Blocked, Heuristic, Damage, Lock, Sync, Down, Suspended, Waiting };
    Kind kind = Kind::InDoubt;
    int lane = 0;
    int from = 0, to = -1;
    QString text;  // amount of a lock, word of a heuristic, amount at stake
    bool logsAction = false;  // a Sync that writes an operator action, and so never a decision
};

struct SceneMark {
    enum class Kind { Syncing, Durable, Lazy, Crash, Restart, Decide, End, Fault, Note, Order };
    Kind kind = Kind::Note;
    int event = 0;
    QString text;
    bool folded = false;  // belongs to a retry that the folded axis does not draw
};

struct Scene {
    QString origin;  // "from 12:04:31.614"
    QString tail;    // clock time at the right edge while the payment is open
    std::vector<SceneLane> lanes;
    std::vector<AxisEvent> events;
    // While one steps through the past: all events up to now, these included. They keep their room, so that the diagram stands still.
    // Empty: `events` are all.
    std::vector<AxisEvent> room;
    std::vector<Stretch> stretches;      // folded time
    std::vector<SceneMessage> messages;  // by send
    std::vector<SceneSpan> spans;
    std::vector<SceneMark> marks;
    std::vector<QString> titles;   // of each event: "durable PREPARED"
    std::vector<QString> details;  // "record 11, forced, 1.25 ms"; may be empty
    bool open = false;             // lengthens with time
};

Axis axisOf(const Scene& scene, AxisKind kind, qint64 nowNs, double foldPx);

// What a guided tour points at.
struct Story {
    struct Region {
        int from, to;
        QString fromText, toText;
    };  // between two events, dashed edges
    std::vector<Region> regions;
};

// Which events and messages stand out because something is selected.
struct Highlight {
    int event = -1;
    std::vector<int> causes, effects;  // direct ones
};
Highlight highlightOf(const Scene& scene, int event);

}  // namespace indoubt::console::timeline
