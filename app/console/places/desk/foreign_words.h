// SPDX-License-Identifier: GPL-3.0-or-later
// What to do with a transaction that another program has left prepared at databases of the user's own (view/advice/foreign.h).
#pragma once
#include "places/desk/advice_words.h"

namespace indoubt::console::desk {

void fillForeign(AdviceWords& words, const view::View& view, const view::Transaction& transaction, const commit::Advice& advised);

}  // namespace indoubt::console::desk
