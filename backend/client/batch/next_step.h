// SPDX-License-Identifier: GPL-3.0-or-later
// What an operator should do about a cause, in the words of the console and the command line.
#pragma once
#include "base/text.h"
#include "client/batch/prospects.h"
#include "view/fold/rows.h"

namespace indoubt::batch {

struct NextStep {
    Text text;             // a phrase such as "restart T"; empty if there is no advice
    bool is_wait = false;  // nothing needs to be done, and `text` is a complete sentence that says why
};

NextStep next_step(const view::View& view, const view::Cause& cause, const Prospects& prospects);

}  // namespace indoubt::batch
