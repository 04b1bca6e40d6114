// SPDX-License-Identifier: GPL-3.0-or-later
// What is safe, and what it rests on, by the names the console uses. Rules and evidence are the backend's (view/advice/evidence.h).
#pragma once
#include "view/advice/evidence.h"

namespace indoubt::console::feed {

using advice::ForcedAgainst;
using advice::advise;
using advice::reached;
inline commit::Fact coordinatorFact(const view::View& view, const view::Transaction& t) { return advice::coordinator_fact(view, t); }
inline commit::Fact branchFact(const view::View& view, const view::Transaction& t, const view::Branch& branch) { return advice::branch_fact(view, t, branch); }
inline std::vector<commit::Reading> readingsOf(const view::View& view, const view::Transaction& t) { return advice::readings_of(view, t); }
inline ForcedAgainst forcedAgainst(const view::View& view, const view::Transaction& t) { return advice::forced_against(view, t); }

}  // namespace indoubt::console::feed
