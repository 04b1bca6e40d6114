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

// An incomplete history does not fail the call, because the other items may be needed to complete it.
static std::vector<rpcs::RecoveryItem> settlement_items(Host& host, SettlementScheduler& settlement, std::size_t payments_max) {
    using Kind = rpcs::RecoveryItem::Kind;
    const auto unknown = [](std::string_view prefix, Kind kind, const base::Error& error, Text waits) {
        return rpcs::RecoveryItem{.id = std::string(prefix) + "unknown",
                                  .kind = kind,
                                  .evidence = error.message,
                                  .waits = std::move(waits),
                                  .advice = msg("wait until the payment history is complete; this item then ends by itself"),
                                  .consequence = msg("nothing changes")};
    };
    if (host.hub().with_view(clearing::agent_of).empty()) return {};
    const auto corrections = open_corrections(host);
    if (!corrections) return {unknown(correction_item_prefix, Kind::correction, corrections.error(), msg("settlement in every currency"))};
    std::vector<rpcs::RecoveryItem> items;
    for (const clearing::Dismissal& dismissal : *corrections) items.push_back(review_item(dismissal));
    if (const auto backlogs = settlement.uncleared())
        for (const clearing::Backlog& backlog : *backlogs) items.push_back(review_item(backlog, payments_max));
    else
        items.push_back(unknown(uncleared_item_prefix, Kind::uncleared, backlogs.error(), msg("nothing")));
    return items;
}

static Result<> reply_with_recovery(Host& host, const Users& users, SettlementScheduler& settlement, std::uint64_t limit,
                                    std::vector<rpcs::RecoveryItem> accepted, v1::Recovery& reply) {
    constexpr std::size_t listed_default = 100, listed_max = 1000;
    host.hub().refresh();
    rpcs::Recovery recovery;
    std::size_t single_payments = 0;
    const std::size_t payments_max = limit == 0 ? listed_default : std::min<std::uint64_t>(limit, listed_max);
    for (OpenItem& item : recovery_items(host, payments_max))
        if (item.shown.kind != rpcs::RecoveryItem::Kind::payment || ++single_payments <= listed_max)
            recovery.items.push_back(std::move(item.shown));
    recovery.items.append_range(settlement_items(host, settlement, payments_max));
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

Result<> get_recovery(Host& host, const Users& users, SettlementScheduler& settlement, std::uint64_t limit, v1::Recovery& reply) {
    return reply_with_recovery(host, users, settlement, limit, {}, reply);
}

Result<> accept_recovery(Host& host, const Users& users, RecoveryReview& review, SettlementScheduler& settlement,
                         const v1::AcceptRecoveryRequest& request, v1::Recovery& reply) {
    std::vector<std::string> corrections, uncleared, others;
    for (const std::string& id : request.items())
        (id.starts_with(correction_item_prefix) ? corrections : id.starts_with(uncleared_item_prefix) ? uncleared : others).push_back(id);
    const bool as_paid = request.settle_as() == v1::OUTCOME_COMMIT, has_result = as_paid || request.settle_as() == v1::OUTCOME_ABORT;
    if (has_result && corrections.empty())
        return base::invalid_argument(
            msg("only a correction is settled as paid or unpaid; name its item as `indoubtctl recovery show` prints it"));
    if (request.reason().empty()) return base::invalid_argument(msg("reason: required to accept a recovery"));
    const auto note = signed_note_of(requester_of(request), {});
    if (!note) return note.error();
    rpcs::RecoveryAcceptance acceptance;
    if (wire::Failure failure; !wire::from_generated(request, acceptance, failure))
        return base::invalid_argument(failure.path + ": " + failure.what);
    const bool has_answer = acceptance.answer != rpcs::UnclearedAnswer::none;
    if (has_answer && uncleared.empty())
        return base::invalid_argument(
            msg("only uncleared payments take an answer; name their item as `indoubtctl recovery show` prints it"));
    auto accepted =
        request.items().empty() || !others.empty() ? review.accept(others, requester_of(request)) : std::vector<rpcs::RecoveryItem>();
    if (!accepted) return accepted.error();
    if (has_result) {  // A script may name every item that it sees, so corrections without a result are left open.
        const auto open = open_corrections(host);
        for (const std::string& id : corrections)
            if (auto corrected = settlement.correct(id, as_paid, *note); !corrected) return corrected;
        for (const clearing::Dismissal& dismissal : open ? *open : std::vector<clearing::Dismissal>())
            if (auto item = review_item(dismissal); std::ranges::count(corrections, item.id) > 0) accepted->push_back(std::move(item));
    }
    if (has_answer)  // Likewise, these items are left open without an answer.
        for (const std::string& id : uncleared) {
            auto answered = settlement.answer_uncleared(id, acceptance.answer, *note);
            if (!answered) return answered.error();
            accepted->push_back(std::move(*answered));
        }
    return reply_with_recovery(host, users, settlement, 0, std::move(*accepted), reply);
}

}  // namespace indoubt::operators
