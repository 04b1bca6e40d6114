// SPDX-License-Identifier: GPL-3.0-or-later
// The word of every sign, as a person reads or hears it.
#include <QCoreApplication>

#include "ui/theme/glyphs.h"

namespace indoubt::console::theme {

QString glyphWord(Glyph glyph) {
    static constexpr std::pair<Glyph, const char*> words[] = {
        {Glyph::Active, QT_TRANSLATE_NOOP("Glyph", "active")},
        {Glyph::Preparing, QT_TRANSLATE_NOOP("Glyph", "preparing")},
        {Glyph::InDoubt, QT_TRANSLATE_NOOP("Glyph", "in doubt")},
        {Glyph::Blocked, QT_TRANSLATE_NOOP("Glyph", "blocked")},
        {Glyph::Committing, QT_TRANSLATE_NOOP("Glyph", "committing")},
        {Glyph::Committed, QT_TRANSLATE_NOOP("Glyph", "committed")},
        {Glyph::Aborting, QT_TRANSLATE_NOOP("Glyph", "aborting")},
        {Glyph::Aborted, QT_TRANSLATE_NOOP("Glyph", "aborted")},
        {Glyph::Heuristic, QT_TRANSLATE_NOOP("Glyph", "heuristic")},
        {Glyph::Damage, QT_TRANSLATE_NOOP("Glyph", "damage")},
        {Glyph::VoteYes, QT_TRANSLATE_NOOP("Glyph", "YES")},
        {Glyph::VoteNo, QT_TRANSLATE_NOOP("Glyph", "NO")},
        {Glyph::VoteReadOnly, QT_TRANSLATE_NOOP("Glyph", "read-only")},
        {Glyph::VotePending, QT_TRANSLATE_NOOP("Glyph", "no vote yet")},
        {Glyph::Durable, QT_TRANSLATE_NOOP("Glyph", "durable")},
        {Glyph::Syncing, QT_TRANSLATE_NOOP("Glyph", "syncing")},
        {Glyph::LazyWrite, QT_TRANSLATE_NOOP("Glyph", "lazy write")},
        {Glyph::Crash, QT_TRANSLATE_NOOP("Glyph", "crash")},
        {Glyph::Restart, QT_TRANSLATE_NOOP("Glyph", "restart")},
        {Glyph::Suspended, QT_TRANSLATE_NOOP("Glyph", "suspended")},
        {Glyph::HeldBack, QT_TRANSLATE_NOOP("Glyph", "held")},
        {Glyph::Lock, QT_TRANSLATE_NOOP("Glyph", "lock")},
        {Glyph::Lost, QT_TRANSLATE_NOOP("Glyph", "lost")},
        {Glyph::Undetermined, QT_TRANSLATE_NOOP("Glyph", "unknown")},
        {Glyph::FaultTag, QT_TRANSLATE_NOOP("Glyph", "injected fault")},
        {Glyph::Check, QT_TRANSLATE_NOOP("Glyph", "done")},
        {Glyph::Bell, QT_TRANSLATE_NOOP("Glyph", "watched")},
        {Glyph::Clock, QT_TRANSLATE_NOOP("Glyph", "time")},
        {Glyph::Send, QT_TRANSLATE_NOOP("Glyph", "send")},
        {Glyph::Receive, QT_TRANSLATE_NOOP("Glyph", "receive")},
        {Glyph::Partition, QT_TRANSLATE_NOOP("Glyph", "link cut")},
        {Glyph::Person, QT_TRANSLATE_NOOP("Glyph", "user")},
        {Glyph::Dot, QT_TRANSLATE_NOOP("Glyph", "live")},
        {Glyph::Watch, QT_TRANSLATE_NOOP("Glyph", "Watch")},
        {Glyph::Desk, QT_TRANSLATE_NOOP("Glyph", "Desk")},
        {Glyph::Timeline, QT_TRANSLATE_NOOP("Glyph", "Timeline")},
        {Glyph::Log, QT_TRANSLATE_NOOP("Glyph", "Log")},
        {Glyph::Money, QT_TRANSLATE_NOOP("Glyph", "Money")},
        {Glyph::Lab, QT_TRANSLATE_NOOP("Glyph", "Lab")},
        {Glyph::Admin, QT_TRANSLATE_NOOP("Glyph", "Admin")},
        {Glyph::Search, QT_TRANSLATE_NOOP("Glyph", "search")},
        {Glyph::Pin, QT_TRANSLATE_NOOP("Glyph", "pin")},
        {Glyph::Copy, QT_TRANSLATE_NOOP("Glyph", "copy")},
        {Glyph::TearOff, QT_TRANSLATE_NOOP("Glyph", "open in a new window")},
        {Glyph::More, QT_TRANSLATE_NOOP("Glyph", "more")},
        {Glyph::Close, QT_TRANSLATE_NOOP("Glyph", "close")},
        {Glyph::ChevronDown, QT_TRANSLATE_NOOP("Glyph", "expanded")},
        {Glyph::ChevronRight, QT_TRANSLATE_NOOP("Glyph", "collapsed")},
        {Glyph::ChevronUp, QT_TRANSLATE_NOOP("Glyph", "up")},
        {Glyph::ChevronLeft, QT_TRANSLATE_NOOP("Glyph", "back")},
        {Glyph::StepFirst, QT_TRANSLATE_NOOP("Glyph", "first")},
        {Glyph::StepBack, QT_TRANSLATE_NOOP("Glyph", "step back")},
        {Glyph::StepForward, QT_TRANSLATE_NOOP("Glyph", "step forward")},
        {Glyph::StepLast, QT_TRANSLATE_NOOP("Glyph", "last")},
        {Glyph::Pause, QT_TRANSLATE_NOOP("Glyph", "pause")},
        {Glyph::Play, QT_TRANSLATE_NOOP("Glyph", "resume")},
    };
    static_assert(std::size(words) == static_cast<std::size_t>(lastGlyph), "every sign but None has a word");
    for (const auto& [sign, word] : words)
        if (sign == glyph) return QCoreApplication::translate("Glyph", word);
    return {};
}

}  // namespace indoubt::console::theme
