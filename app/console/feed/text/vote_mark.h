// SPDX-License-Identifier: GPL-3.0-or-later
// The word that stands for a branch's vote.
#pragma once
#include "ui/theme/vote_marks.h"
#include "view/queries/votes.h"

namespace indoubt::console::feed {

inline theme::VoteMark voteMark(events::Vote vote, view::VoteStage stage, view::VoteWait wait) {
    using enum theme::VoteMark;
    if (wait != view::VoteWait::none) return wait == view::VoteWait::late ? Late : Awaited;
    if (vote != events::Vote::none) return vote == events::Vote::yes ? Yes : vote == events::Vote::no ? No : ReadOnly;
    return stage == view::VoteStage::unknown ? Unknown : stage == view::VoteStage::not_cast ? NotNeeded : Awaited;
}

}  // namespace indoubt::console::feed
