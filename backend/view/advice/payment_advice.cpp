// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/payment_advice.h"

#include "events/references.h"
#include "view/advice/cancellation.h"
#include "view/advice/closing.h"
#include "view/advice/evidence.h"
#include "view/advice/related_payments.h"
#include "view/advice/remedy.h"
#include "view/advice/story_steps.h"
#include "view/advice/whole_outcome.h"
#include "view/queries/payment_status.h"
#include "view/queries/same_payer.h"

namespace indoubt::advice {
namespace {

Text followed_by(const Text& first, const Text& sentence) {
    if (first.empty() || sentence.empty()) return first.empty() ? sentence : first;
    return first.english().ends_with('.') ? first + " " + sentence : msg("%1. %2", first, sentence);
}

Text advice_on_state(const view::View& view, const view::Transaction& row) {
    if (row.stored) return view::cancel_state_of(row) == view::CancelState::none ? advice_on_request(row) : Text();
    if (Text standing = case_text(view, row); !standing.empty()) return standing;
    if (!row.open() && !row.forced_open() && !row.contradictory()) return {};
    const commit::Advice advised = advise(view, row);
    const ForcedAgainst against = forced_against(view, row);
    if (against.branches.empty()) return reason_of(advised);
    if (advised.verdict != commit::Verdict::settled) return msg("%1: %2", verdict_text(advised, against), reason_of(advised));
    return msg("a forced outcome contradicts the decision; close the case once every bank has received the decision");
}

}  // namespace

Text related_advice(const view::Transaction& row, const OtherAttempts& others) {
    Text all;
    for (const Finding& finding : related_findings(row, others)) all = followed_by(all, finding.advice);
    return all;
}

Text advice_on_cancellation(const view::Transaction& row) {
    const view::CancelState state = view::cancel_state_of(row);
    if (state == view::CancelState::none) return {};
    const std::string& actor = row.whole->cancellation.actor;
    const Text who = state == view::CancelState::too_late     ? msg("%1 cancelled it too late.", actor)
                     : state == view::CancelState::cancelling ? msg("%1 is cancelling it.", actor)
                                                              : msg("%1 has cancelled it.", actor);
    return followed_by(who, cancellation_text(row, state));
}

Text holders_text(const view::View& view, const view::Transaction& row) {
    constexpr std::size_t named_max = 3;
    if (row.open() || row.refusal != events::Refusal::lock_timeout) return {};
    std::vector<Text> names;
    for (const view::TransactionPtr& other : view::open_of_same_payer(view, row))
        if (other->begun_hlc < row.ended_hlc && !other->held().empty() && names.size() < named_max) {
            const std::string& reference = events::best_reference(*other->payment);
            names.push_back(base::verbatim(reference.empty() ? other->xid.short_text() : reference));
        }
    return names.empty() ? Text() : msg("Money of this payer is still on hold for %1.", base::join_and(names));
}

Text payment_advice(const view::View& view, const view::Transaction& row, const OtherAttempts& others) {
    const Text state = followed_by(followed_by(advice_on_state(view, row), holders_text(view, row)), advice_on_cancellation(row));
    return followed_by(followed_by(state, intent_text(view, row)), related_advice(row, others));
}

}  // namespace indoubt::advice
