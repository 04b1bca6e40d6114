// SPDX-License-Identifier: GPL-3.0-or-later
// How a transaction is to end that another program has left prepared at databases of the user's own, in words: the Desk and a report say
// the same. Nobody here can ask that program; where it keeps its decision stands in the transaction's remark (xa/databases/judge.h). Any
// thread.
#pragma once
#include <string>
#include <vector>

#include "base/text.h"
#include "view/fold/view.h"

namespace indoubt::advice {

struct ForeignAdvice {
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
ForeignAdvice foreign_advice(const view::View& view, const view::Transaction& transaction);

// "Atomikos, shop-1"
Text made_by(const view::Transaction& transaction);
// Where its manager writes a decision down: "in its files tmlog*.log, ..."; empty: not known.
Text kept_where(const view::Transaction& transaction);

}  // namespace indoubt::advice
