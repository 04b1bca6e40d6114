// SPDX-License-Identifier: GPL-3.0-or-later
// A cause of stuck payments in words, with the remedies that force nothing. Used by Watch, Desk and the alert bar.
#pragma once
#include <QList>
#include <QString>

#include <vector>

#include "feed/text/wording.h"

namespace indoubt::console::feed {

// A remedy that forces nothing. `command` is an id of the registry ("node.restart.T"), or `settle_at_desk`; empty: "single payments", open
// the list (feed/filter/cause_filter.h).
struct SafeStep {
    QString label;
    QString command;
};

// Not a command of the registry: the Desk opens with the payments of the cause selected.
inline constexpr const char* settle_at_desk = "cause.settle";

struct CauseWords {
    QString key;       // keyOf()
    theme::Glyph glyph = theme::Glyph::Undetermined;
    QString title;     // "T down since 12:04:31"
    QString sentence;  // "Coordinator T does not answer (41 s)."
    QString age;       // "41 s"
    QString longestAge;  // whose room it needs in the end: "59 min"
    QString size;      // "312 payments, 41,200.00 EUR on hold"
    QString allSize;   // the same, and that new ones are turned away
    QString due;       // "first due 12:15, in 10 min"; may be empty
    QString detail;    // "287 with an unknown outcome, 25 safe after one step"; may be empty
    QString best;      // "Best next step: bring T back."
    QString remark;    // "Nothing needs forcing."
    bool spare = false;  // the remark may go where there is no room: the best next step stands without it
    QList<SafeStep> steps;
};
QString keyOf(const view::Cause& cause);  // its id
// Payments that wait for one cause or several, each once: the badge of the Desk, and the sum at the head of every list of causes.
std::size_t heldUp(const std::vector<view::Cause>& causes);
// "95 payments in all, 2 causes": causes that last. What is over counts no more, though it is still listed. Of a single one its card says
// how many wait.
QString countedText(const std::vector<view::Cause>& causes, std::size_t stuck);
CauseWords wordsOf(const view::View& view, const view::Cause& cause, std::int64_t nowHlc, const Session& session);
// Without what can be done for each of its payments, which takes a look at all of them: no detail, and no steps to rely on.
CauseWords headOf(const view::View& view, const view::Cause& cause, std::int64_t nowHlc, const Session& session);

// What may safely be done with an unsettled payment, by durable evidence within reach: "safe to commit", "safe to roll back",
// "safe after one step", "outcome unknown", "out of reach", as a selection groups them for `actor`; "over" where nobody waits to hear how it
// ended any more; empty when settled.
enum class Advice { None, Settling, SafeToCommit, SafeToRollBack, SafeAfterOneStep, Undetermined, OutOfReach, Claimed, OneByOne };
Advice adviceOf(const view::View& view, const view::Transaction& transaction, const std::string& actor = {});
QString adviceWord(const view::View& view, const view::Transaction& transaction, const std::string& actor);
QString adviceWord(Advice advice);

// When it began, as far as that is known: "12:04:31", "12:04:31 or earlier", "an unknown time".
QString beginText(view::CauseBegin begin, const QString& time);

}  // namespace indoubt::console::feed
