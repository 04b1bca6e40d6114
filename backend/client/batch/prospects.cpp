// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/batch/prospects.h"

#include "client/batch/summary.h"
#include "view/fold/view.h"

namespace indoubt::batch {

Prospects prospects_of(const view::View& view, const std::vector<base::Xid>& payments, const std::string& actor) {
    Prospects all;
    const Wanted wanted{std::nullopt, actor};
    for (const auto& xid : payments) {
        const auto payment = view.find(xid);
        if (!payment) {  // it remains only in the logs
            ++all.over;
            continue;
        }
        const Judgement judged = judge(view, *payment, wanted);
        if (judged.forced_at_risk) ++all.forced_at_risk;
        switch (judged.left) {
            case Left::no:
                ++(judged.certain() ? all.safe : all.safe_after_one_step);
                if (judged.certain() && judged.order->order == client::Action::deliver) ++all.deliverable;
                break;
            case Left::over:
                ++all.over;
                break;
            case Left::undetermined:
                ++all.undetermined;
                if (judged.for_a_person) ++all.for_a_person;
                break;
            case Left::out_of_reach:
                ++all.out_of_reach;
                break;
            case Left::claimed: {
                ++all.claimed;
                const Judgement theirs = judge(view, *payment, {std::nullopt, payment->claimed_by});
                if (theirs.forced_at_risk) ++all.forced_at_risk;
                if (theirs.left == Left::undetermined) ++all.claimed_undetermined;
                if (theirs.left == Left::undetermined && theirs.for_a_person) ++all.claimed_for_a_person;
                break;
            }
            case Left::other:
                ++all.one_by_one;
                break;
        }
    }
    return all;
}

}  // namespace indoubt::batch
