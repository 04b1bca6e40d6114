// SPDX-License-Identifier: GPL-3.0-or-later
// The states of XA transactions in words, for the console and the command line.
#pragma once
#include "base/text.h"
#include "xa/recovery/transaction.h"

namespace indoubt::recovery {

Text state_text(BranchState state);
Text event_text(const Entry& entry);
Text advice_text(const databases::Judgement& advice);  // such as "COMMIT, certain"
Text manager_text(const databases::Maker& maker);      // such as "Atomikos, shop-1"

}  // namespace indoubt::recovery
