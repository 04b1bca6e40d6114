// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/batch/other_attempts.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <string>

#include "view/filter/search.h"

namespace indoubt::batch {

advice::OtherAttempts add_other_attempts(client::OperatorClient& client, std::vector<events::Event>& events) {
    constexpr std::size_t attempts_max = 20, scheduled_max = 1000;
    advice::OtherAttempts attempts;
    view::View alone;
    for (const auto& event : events) alone.fold(event);
    if (alone.size() != 1 || !alone.at(0).payment || alone.at(0).decision == events::Outcome::commit) return attempts;
    const events::Payment& payment = *alone.at(0).payment;
    if (payment.idempotency_key.empty()) return attempts;  // an XA transaction

    std::set<base::Xid> others;
    for (const std::string& name : std::set{payment.idempotency_key, payment.refs.reference}) {
        if (name.empty()) continue;
        const auto matches = client.exact_matches(name);  // newest first, and no attempt follows one that was paid
        if (matches)
            std::copy_n(matches->begin(), std::min(matches->size(), attempts_max), std::inserter(others, others.end()));
        else if (matches.error().code != base::ErrorCode::not_found)
            attempts.unknown = true;
    }
    others.erase(alone.at(0).xid);
    for (const base::Xid& xid : others) {
        auto more = client.timeline(xid, nullptr);
        if (more)
            std::move(more->begin(), more->end(), std::back_inserter(events));
        else
            attempts.unknown = true;
    }

    if (payment.execution_date.empty()) return attempts;
    const auto scheduled = client.scheduled(view::SearchQuery::as_filter(payment.idempotency_key), scheduled_max);
    attempts.unknown = attempts.unknown || !scheduled;
    attempts.scheduled = scheduled && std::any_of(scheduled->payments.begin(), scheduled->payments.end(), [&](const auto& one) {
                             return one.over_ns == 0 && one.payment->idempotency_key == payment.idempotency_key;
                         });
    return attempts;
}

}  // namespace indoubt::batch
