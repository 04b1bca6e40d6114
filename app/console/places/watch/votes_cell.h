// SPDX-License-Identifier: GPL-3.0-or-later
// The votes and the decision of one row of the payments list.
#pragma once
#include "ui/widgets/roles.h"
#include "view/fold/rows.h"

namespace indoubt::console::watch {

widgets::Votes voteMarks(const view::View& view, const view::Transaction& payment, const std::vector<base::NodeId>& participants,
                         std::int64_t nowHlc);

// "A: YES, received; B: YES, not arrived". Empty for a request, which has no votes.
QString votesInWords(const view::View& view, const view::Transaction& payment, const QString& separator);

QString decisionWord(const view::Transaction& payment);  // "COMMIT", "none yet"; empty for a request
// "2/3" while a commit lacks acknowledgements that its protocol requires. Otherwise empty.
QString acknowledgementsText(const view::View& view, const view::Transaction& payment);

}  // namespace indoubt::console::watch
