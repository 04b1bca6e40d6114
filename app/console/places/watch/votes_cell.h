// SPDX-License-Identifier: GPL-3.0-or-later
// The votes, the decision and the acknowledgements of one row of the payments list, as signs and in words.
#pragma once
#include "ui/widgets/roles.h"
#include "view/fold/rows.h"

namespace indoubt::console::watch {

widgets::Votes voteSigns(const view::View& view, const view::Transaction& payment, const std::vector<base::NodeId>& participants);

// "A: YES, received; B: YES, not arrived". Empty for a request, which has no votes.
QString votesInWords(const view::View& view, const view::Transaction& payment, const QString& separator);

// "Vote missing from B (12 payments)". Empty unless a vote has been missing for long.
QString missingVotesText(const view::View& view, std::int64_t nowHlc);

}  // namespace indoubt::console::watch
