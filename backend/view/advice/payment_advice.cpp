// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/payment_advice.h"

#include "view/advice/closing.h"
#include "view/advice/evidence.h"
#include "view/advice/related_payments.h"
#include "view/advice/remedy.h"
#include "view/advice/story_steps.h"
#include "view/advice/whole_outcome.h"

namespace indoubt::advice {
namespace {

Text followed_by(const Text& first, const Text& sentence) {
    if (first.empty() || sentence.empty()) return first.empty() ? sentence : first;
    return first.english().ends_with('.') ? first + " " + sentence : msg("%1. %2", first, sentence);
}

Text advice_on_state(const view::View& view, const view::Transaction& row) {
    if (row.stored) return advice_on_request(row);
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

Text payment_advice(const view::View& view, const view::Transaction& row, const OtherAttempts& others) {
    return followed_by(followed_by(advice_on_state(view, row), intent_text(view, row)), related_advice(row, others));
}

}  // namespace indoubt::advice
