// SPDX-License-Identifier: GPL-3.0-or-later
// Describes a cause in one sentence without a full stop. The command line and the screens append its duration.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "view/fold/rows.h"

namespace indoubt::view {

// "Coordinator T does not answer", "what T sends does not reach B: the link is cut in that direction".
Text text(const View& view, const Cause& cause);
// The nodes that a cause names. A payment is listed once however many of its branches were forced, so such a cause names them all.
std::vector<NodeId> nodes_of(const View& view, const Cause& cause);
Text forced_cause_text(const View& view, const Cause& cause, const std::vector<NodeId>& nodes);  // text(), given nodes_of()
// Each payment is listed under one cause. For a cause that lists none, returns whether payments that are listed under other causes also
// wait for its node.
bool waited_for_besides(const View& view, const Cause& cause, std::int64_t now_hlc);
// For not_delivered: the missing messages are votes, not decisions, from a node that responds for other payments.
bool lacks_votes(const View& view, const Cause& cause);
// The payments of a cause that also wait for another cause, so that repairing this one alone does not free them.
struct WaitsBesides {
    std::size_t payments = 0;
    std::vector<std::string> names = {};  // "C", "T -> B"
};
WaitsBesides waits_besides(const View& view, const Cause& cause);
// Payments that also wait for this broken link or node, but are listed under another cause, such as "cut-link.T.C" in filter syntax.
struct AlsoWait {
    std::size_t payments = 0;
    std::vector<std::string> listed = {};  // the locations of those causes: "cut-link.T.B"
};
AlsoWait also_wait(const View& view, std::string_view cause, std::int64_t now_hlc);
// Counts the payments of a repaired link whose votes are still being collected. PREPARE and votes are sent only once, so these payments end
// at the coordinator's vote timeout. Decisions, in contrast, are resent.
std::size_t still_collected(const View& view, const Cause& cause);
// The canonical form of a cause id. A branch that lacks the decision counts as not answering: "not-delivered.A" is "no-answer.A".
std::string cause_id(std::string_view written);
// "the link from T to B is cut: B receives no messages from T"
Text cut_text(const CutLink& cut);
// "T -> B", "T - B": a cut link by its ends, and by its direction if it is cut in one only.
std::string text(const CutLink& cut);

}  // namespace indoubt::view
