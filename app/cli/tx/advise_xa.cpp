// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tx/advise_xa.h"

#include "base/shell_command.h"
#include "base/strings.h"
#include "cli/common/render.h"
#include "cli/common/say.h"
#include "cli/common/server_names.h"
#include "client/report/xa_advice.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/view.h"
#include "view/fold/xa.h"

namespace indoubt::cli {

namespace {

using Ending = report::XaAdvice::Ending;

std::string together(const std::vector<Text>& sentences) {
    return base::join(sentences, " ",
                      [](const Text& one) { return one.empty() ? "" : capitalized(one) + (one.english().ends_with('.') ? "" : "."); });
}

std::string next(Ending ending, const view::Transaction& t, const commit::Advice& advice) {
    const std::string xid = t.xid.text(), resolve = base::command_text("indoubtctl branches resolve {}", xid);
    switch (ending) {
        case Ending::not_known:
            return resolve + " --commit --reason TEXT, or --rollback";
        case Ending::likely_roll_back:
            return resolve + " --rollback --reason TEXT";
        case Ending::commit:
        case Ending::roll_back:
            return base::command_text("indoubtctl tx deliver {}", xid);
        case Ending::apart:
            if (!advice.to_tell.empty()) return base::command_text("indoubtctl tx deliver {}", xid);
            for (const auto& branch : t.branches)
                if (view::damage_open(t, branch))
                    return base::command_text("indoubtctl tx forget {} --branch {} --reason TEXT", xid, full_name(branch.node)) +
                           ", after correcting its data";
            return {};
        case Ending::leave_alone:
        case Ending::over:
            break;
    }
    return {};
}

}  // namespace

XaWords xa_words(const view::View& view, const view::Transaction& t, const commit::Advice& advice) {
    if (t.damage && !t.damage_open()) return {"Mixed outcome, corrected", "An operator has confirmed that its data was corrected.", {}, {}};
    const auto known = report::xa_advice(view, t);
    return {known.title, together(known.reason), together(known.settles), next(known.ending, t, advice)};
}

void say_xa(const XaWords& words) {
    say("{}{}\n{}\n", words.title, words.title.ends_with('?') ? "" : ".", words.reason);
    if (!words.settles.empty()) say("{}\n", words.settles);
    if (!words.next.empty()) say("Next step: {}\n", words.next);
}

}  // namespace indoubt::cli
