// SPDX-License-Identifier: GPL-3.0-or-later
// `tx advise` for a transaction that another program has left prepared at databases of the user's own: what the console's Desk says, and
// the command that does it. Nobody pays there, and nobody can be asked again.
#pragma once
#include <string>

#include "engine/commit/advisor.h"
#include "view/fold/view.h"

namespace indoubt::cli {

struct ForeignWords {
    std::string title, reason, settles, next;  // "Leave it alone"; sentences; the command, empty: there is none
};
ForeignWords foreign_words(const view::View& view, const view::Transaction& transaction, const commit::Advice& advice);
void say_foreign(const ForeignWords& words);

}  // namespace indoubt::cli
