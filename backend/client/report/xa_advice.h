// SPDX-License-Identifier: GPL-3.0-or-later
// How an XA transaction should end, in words, for `tx advise` and for reports. Any thread.
#pragma once
#include <string>
#include <vector>

#include "base/text.h"
#include "view/fold/rows.h"

namespace indoubt::report {

struct XaAdvice {
    enum class Ending {
        not_known,         // ask the program that created it, or read its log
        likely_roll_back,  // its manager's log holds no decision
        leave_alone,       // another component resolves it automatically, and would break if an operator did
        commit,            // decided
        roll_back,         // decided
        apart,             // one server has done the opposite of what was decided
        over,
    } ending = Ending::not_known;
    // for a finished transaction: the server that has forgotten the outcome, which an operator supplied; empty if all servers know it
    std::string by_word_at;
    Text title;
    // Sentences. Text quoted from a log or from user input is neither capitalised nor given a full stop.
    std::vector<Text> reason;
    std::vector<Text> settles;  // where the decision is recorded and who may apply it; empty if it is already known
};
XaAdvice xa_advice(const view::View& view, const view::Transaction& transaction);

std::string server_name(const view::View& view, base::NodeId node);  // in full, also if the node name is a handle

// "Atomikos, shop-1"
Text made_by(const view::Transaction& transaction);

}  // namespace indoubt::report
