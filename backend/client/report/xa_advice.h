// SPDX-License-Identifier: GPL-3.0-or-later
// How an XA transaction should end, in words, for `tx advise` and for reports. Any thread.
#pragma once
#include <string>
#include <vector>

#include "base/text.h"
#include "view/fold/view.h"

namespace indoubt::report {

struct XaAdvice {
    enum class Ending {
        not_known,         // whoever made it has to be asked, or its log read
        likely_roll_back,  // its manager's log holds no decision
        leave_alone,       // something settles it by itself, and breaks if somebody else does
        commit,            // decided
        roll_back,         // decided
        apart,             // one server has done the opposite of what was decided
        over,
    } ending = Ending::not_known;
    std::string by_word_at;  // over: this server does not remember how it ended, and a person has said so; empty: all servers know
    Text title;
    // Sentences. What was read in a log, or typed, has neither a capital letter nor a full stop.
    std::vector<Text> reason;
    std::vector<Text> settles;  // where the decision stands, and who may carry it out; empty: that is known
};
XaAdvice xa_advice(const view::View& view, const view::Transaction& transaction);

std::string server_name(const view::View& view, base::NodeId node);  // in full, also if the node name is a handle

// "Atomikos, shop-1"
Text made_by(const view::Transaction& transaction);

}  // namespace indoubt::report
