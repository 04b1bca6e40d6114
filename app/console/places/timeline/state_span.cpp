// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/state_span.h"

#include "feed/text/wording.h"
#include "view/fold/outcomes/forced_outcomes.h"
#include "view/queries/waited.h"

namespace indoubt::console::timeline {

QString stateSpan(const view::Transaction& transaction, std::int64_t nowHlc) {
    constexpr std::int64_t second = 1'000'000'000;
    if (!transaction.open() || transaction.contradictory()) return feed::endText(transaction, nowHlc);
    const std::int64_t forced = view::forced_since(transaction);  // if set, the state shown is "forced"
    const std::int64_t span = nowHlc - (forced != 0 ? forced : view::stands_since(transaction));
    return feed::ageText(span < second ? span : span / second * second);  // a running duration advances in whole seconds
}

}  // namespace indoubt::console::timeline
