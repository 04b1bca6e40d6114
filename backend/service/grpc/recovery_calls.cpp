// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/recovery_calls.h"

#include <algorithm>

#include "service/convert/convert.h"
#include "service/grpc/coverage.h"
#include "wire/by_fields.h"

namespace indoubt::operators {

Result<> get_recovery(Host& host, std::uint64_t limit, v1::Recovery& reply) {
    constexpr std::size_t listed_default = 100, listed_max = 1000;
    host.hub().catch_up();
    rpcs::Recovery recovery;
    std::size_t single_payments = 0;
    for (OpenItem& item : recovery_items(host, limit == 0 ? listed_default : std::min<std::uint64_t>(limit, listed_max)))
        if (item.shown.kind != rpcs::RecoveryItem::Kind::payment || ++single_payments <= listed_max)
            recovery.items.push_back(std::move(item.shown));
    wire::to_generated(recovery, reply);
    (void)covered(host, reply);
    return base::Ok{};
}

Result<> accept_recovery(Host& host, RecoveryReview& review, const v1::AcceptRecoveryRequest& request, v1::Recovery& reply) {
    const auto accepted = review.accept({request.items().begin(), request.items().end()}, requester_of(request));
    return accepted ? get_recovery(host, 0, reply) : accepted;
}

}  // namespace indoubt::operators
