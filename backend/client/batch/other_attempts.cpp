// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/batch/other_attempts.h"

#include "client/api/operator_client.h"
#include "client/api/payment_calls.h"
#include "view/fold/xa.h"

namespace indoubt::batch {

advice::OtherAttempts other_attempts(client::OperatorClient& client, const base::Xid& xid) {
    if (view::is_xa(xid)) return {};
    const auto story = client::story_of(client, {.xid = xid});
    return story ? advice::others_in(*story) : advice::OtherAttempts{.unknown = true};
}

}  // namespace indoubt::batch
