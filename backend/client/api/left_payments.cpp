// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/left_payments.h"

#include <limits>
#include <vector>

#include "base/spelling.h"
#include "events/application_key.h"

namespace indoubt::client {

// The key alone is not enough, because a user's follow-up of an application's payment has its prefix too.
static bool was_submitted_by(const events::Payment& payment, const Submitter& submitter) {
    const bool is_application = !payment.by.empty() && events::application_of_key(payment.idempotency_key) == payment.by;
    return is_application == (submitter.kind == Submitter::Kind::application) && base::spelled(payment.by) == base::spelled(submitter.name);
}

Result<ScheduledList> left_payments(OperatorClient& client, const Submitter& submitter) {
    auto list = client.scheduled("state:waiting", std::numeric_limits<std::size_t>::max());
    if (!list) return list;
    std::erase_if(list->payments, [&](const ParkedPayment& stored) { return !was_submitted_by(*stored.payment, submitter); });
    list->matched = list->payments.size();
    return list;
}

bool is_held(const ParkedPayment& payment) {
    return payment.state == "waiting" && payment.why == events::word(events::ParkingReason::review);
}

}  // namespace indoubt::client
