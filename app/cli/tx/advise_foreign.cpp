// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tx/advise_foreign.h"

#include "cli/common/render.h"
#include "cli/common/say.h"
#include "view/advice/foreign.h"
#include "view/fold/damage.h"
#include "view/fold/foreign.h"

namespace indoubt::cli {

namespace {

using Ending = advice::ForeignAdvice::Ending;

std::string together(const std::vector<Text>& sentences) {
    std::string all;
    for (const Text& one : sentences)
        if (!one.empty()) all += (all.empty() ? "" : " ") + capitalized(one) + (one.english().ends_with('.') ? "" : ".");
    return all;
}

std::string next(Ending ending, const view::Transaction& t, const commit::Advice& advice) {
    const std::string xid = t.xid.text(), resolve = "indoubtctl branches resolve " + xid;
    switch (ending) {
        case Ending::not_known:
            return resolve + " --commit --reason TEXT, or --rollback";
        case Ending::likely_roll_back:
            return resolve + " --rollback --reason TEXT";
        case Ending::commit:
        case Ending::roll_back:
            return "indoubtctl tx deliver " + xid;
        case Ending::apart:
            if (!advice.to_tell.empty()) return "indoubtctl tx deliver " + xid;
            for (const auto& branch : t.branches)
                if (view::damage_open(t, branch))
                    return "indoubtctl tx forget " + xid + " --branch " + branch.node.name() + " --reason TEXT, after correcting its data";
            return {};
        case Ending::leave_alone:
        case Ending::over:
            break;
    }
    return {};
}

}  // namespace

ForeignWords foreign_words(const view::View& view, const view::Transaction& t, const commit::Advice& advice) {
    if (view::put_right(t)) return {"Mixed outcome, corrected", "An operator has confirmed that its data was corrected.", {}, {}};
    const auto known = advice::foreign_advice(view, t);
    return {known.title, together(known.reason), together(known.settles), next(known.ending, t, advice)};
}

void say_foreign(const ForeignWords& words) {
    say("{}{}\n{}\n", words.title, words.title.ends_with('?') ? "" : ".", words.reason);
    if (!words.settles.empty()) say("{}\n", words.settles);
    if (!words.next.empty()) say("Next step: {}\n", words.next);
}

}  // namespace indoubt::cli
