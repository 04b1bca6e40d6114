// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/export/fields.h"

#include "events/field_count.h"

namespace indoubt::view {

// A new member must also be added to fields.h and to proto/indoubt/v1/operator_rows.proto, because clients show only what the service
// sends.
static_assert(events::whole<Branch>);
static_assert(events::whole<Accepted> && events::whole<ForceRequest>);
static_assert(events::whole<Person> && events::whole<Users>);
static_assert(events::whole<Transaction> && events::whole<StoredRequest> && events::whole<PaymentFacts>);
static_assert(events::whole<PaymentStory> && events::whole<BranchResult> && events::whole<WholeOutcome>);
static_assert(events::whole<AccountRow>);
static_assert(events::whole<Posting> && events::whole<ParkedPayment> && events::whole<GivenOrder>);
static_assert(events::whole<NodeFacts> && events::whole<ClusterFacts> && events::whole<FaultFacts>);

}  // namespace indoubt::view
