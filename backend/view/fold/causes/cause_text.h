// SPDX-License-Identifier: GPL-3.0-or-later
// What is wrong, in one sentence without its end, for the command line and for screens, which add for how long.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "view/fold/view.h"

namespace indoubt::view {

// "Coordinator T does not answer", "what T sends does not reach B: the link is cut in that direction".
Text text(const View& view, const Cause& cause);
// A payment is listed under one cause. Of one that lists none: others wait for its node, too, and are listed under what else keeps them.
bool waited_for_besides(const View& view, const Cause& cause, std::int64_t now_hlc);
// not_delivered: what is missing is no decision but votes, of a node that answers other payments.
bool lacks_votes(const View& view, const Cause& cause);
// The payments of a cause that also wait for another cause, so that repairing this one alone does not free them.
struct WaitsBesides {
    std::size_t payments = 0;
    std::vector<std::string> names = {};  // "C", "T -> B"
};
WaitsBesides waits_besides(const View& view, const Cause& cause);
// Payments that wait for this broken link or node, too, and are listed under what else keeps them: "cut-link.T.C", as a filter names it.
struct AlsoWait {
    std::size_t payments = 0;
    std::vector<std::string> listed = {};  // the places of those causes: "cut-link.T.B"
};
AlsoWait also_wait(const View& view, std::string_view cause, std::int64_t now_hlc);
// Of the payments that a link has left behind, which is whole again, those whose votes are still collected. PREPARE and votes are sent
// once, so what was lost does not come: they end with the coordinator's time for votes. What is decided is delivered again.
std::size_t still_collected(const View& view, const Cause& cause);
// The canonical form of a cause id. A branch that lacks the decision counts as not answering: "not-delivered.A" is "no-answer.A".
std::string cause_id(std::string_view written);
// "the link from T to B is cut: B does not hear T"
Text cut_text(const CutLink& cut);
// "T -> B", "T - B": a cut link by its ends, and by its direction if it is cut in one only.
std::string text(const CutLink& cut);

}  // namespace indoubt::view
