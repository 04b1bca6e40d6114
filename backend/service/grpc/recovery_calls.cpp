// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/recovery_calls.h"

#include <algorithm>
#include <string>
#include <vector>

#include "rpcs/examination.h"
#include "service/actions/recovery_consequences.h"
#include "service/convert/convert.h"
#include "service/grpc/coverage.h"
#include "service/settlement/stops.h"
#include "wire/by_fields.h"

namespace indoubt::operators {

static Result<> reply_with_recovery(Host& host, const Users& users, std::uint64_t limit, std::vector<rpcs::RecoveryItem> accepted,
                                    v1::Recovery& reply) {
    constexpr std::size_t listed_default = 100, listed_max = 1000;
    host.hub().refresh();
    rpcs::Recovery recovery;
    std::size_t single_payments = 0;
    for (OpenItem& item : recovery_items(host, limit == 0 ? listed_default : std::min<std::uint64_t>(limit, listed_max)))
        if (item.shown.kind != rpcs::RecoveryItem::Kind::payment || ++single_payments <= listed_max)
            recovery.items.push_back(std::move(item.shown));
    if (const auto open = host.hub().with_view(clearing::agent_of).empty() ? std::vector<clearing::Dismissal>() : open_corrections(host))
        for (const clearing::Dismissal& dismissal : *open) recovery.items.push_back(review_item(dismissal));
    else  // The call does not fail, because the other items may be needed to complete the history.
        recovery.items.push_back({.id = std::string(correction_item_prefix) + "unknown",
                                  .kind = rpcs::RecoveryItem::Kind::correction,
                                  .evidence = open.error().message,
                                  .waits = msg("settlement in every currency"),
                                  .advice = msg("wait until the payment history is complete; this item then ends by itself"),
                                  .consequence = msg("nothing changes")});
    recovery.accepted = std::move(accepted);
    if (recovery.accepted.size() > listed_max) recovery.accepted.resize(listed_max);
    describe_consequences(host, users, recovery.items);
    describe_consequences(host, users, recovery.accepted);
    wire::to_generated(recovery, reply);
    (void)covered(host, reply);
    return base::Ok{};
}

void get_examination(Host& host, v1::Examination& reply) {
    rpcs::Examination examination;
    host.examine_files(examination.findings);
    wire::to_generated(examination, reply);
}

Result<> get_recovery(Host& host, const Users& users, std::uint64_t limit, v1::Recovery& reply) {
    return reply_with_recovery(host, users, limit, {}, reply);
}

Result<> accept_recovery(Host& host, const Users& users, RecoveryReview& review, SettlementScheduler& settlement,
                         const v1::AcceptRecoveryRequest& request, v1::Recovery& reply) {
    std::vector<std::string> corrections, others;
    for (const std::string& id : request.items()) (id.starts_with(correction_item_prefix) ? corrections : others).push_back(id);
    const bool as_paid = request.settle_as() == v1::OUTCOME_COMMIT, has_result = as_paid || request.settle_as() == v1::OUTCOME_ABORT;
    if (has_result && corrections.empty())
        return base::invalid_argument(
            msg("only a correction is settled as paid or unpaid; name its item as `indoubtctl recovery show` prints it"));
    if (request.reason().empty()) return base::invalid_argument(msg("reason: required to accept a recovery"));
    const auto note = signed_note_of(requester_of(request), {});
    if (!note) return note.error();
    auto accepted =
        corrections.empty() || !others.empty() ? review.accept(others, requester_of(request)) : std::vector<rpcs::RecoveryItem>();
    if (!accepted) return accepted.error();
    if (has_result) {  // Released clients name every item that they see, so corrections without a result are left open.
        const auto open = open_corrections(host);
        for (const std::string& id : corrections)
            if (auto corrected = settlement.correct(id, as_paid, *note); !corrected) return corrected;
        for (const clearing::Dismissal& dismissal : open ? *open : std::vector<clearing::Dismissal>())
            if (auto item = review_item(dismissal); std::ranges::count(corrections, item.id) > 0) accepted->push_back(std::move(item));
    }
    return reply_with_recovery(host, users, 0, std::move(*accepted), reply);
}

}  // namespace indoubt::operators
