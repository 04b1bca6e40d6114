// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/state_span.h"

#include "feed/text/wording.h"
#include "view/fold/outcomes/forced_outcomes.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::timeline {

QString stateSpan(const view::Transaction& transaction, std::int64_t nowHlc) {
    constexpr std::int64_t second = 1'000'000'000;
    if (!transaction.open() || transaction.contradictory()) return feed::endText(transaction, nowHlc);
    const view::PaymentStatus status = view::status_of(transaction, nowHlc);
    const bool byForce = status == view::PaymentStatus::forced || status == view::PaymentStatus::damaged;
    const std::int64_t forced = byForce ? view::forced_since(transaction) : 0;
    const std::int64_t span = forced != 0 ? nowHlc - forced : transaction.age_ns(nowHlc);
    return feed::ageText(span < second ? span : span / second * second);  // a running duration advances in whole seconds
}

}  // namespace indoubt::console::timeline
