// SPDX-License-Identifier: GPL-3.0-or-later
// `tx advise` for an XA transaction: the advice in words, and the command that follows it.
#pragma once
#include <string>

#include "engine/commit/advisor.h"
#include "view/fold/rows.h"

namespace indoubt::cli {

struct XaWords {
    std::string title, reason, settles, next;  // "Leave it alone"; sentences; the command, empty: there is none
};
XaWords xa_words(const view::View& view, const view::Transaction& transaction, const commit::Advice& advice);
void say_xa(const XaWords& words);

}  // namespace indoubt::cli
