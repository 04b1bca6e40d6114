// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/remarks.h"

#include <algorithm>

#include "base/text.h"
#include "events/notes.h"

namespace indoubt::operators {

namespace {

// Rejects a claim that follows another operator's claim so closely that the caller cannot have seen it.
std::optional<base::Error> claimed_just_now(Host& host, const ActionSerializer& serializer, const view::Transaction& transaction,
                                            const std::string& actor) {
    constexpr std::int64_t just_now_ns = 2'000'000'000;
    if (transaction.claimed_by.empty() || transaction.claimed_by == actor) return std::nullopt;
    std::int64_t since_hlc = serializer.claimed_ns(transaction.xid);
    for (const auto& event : host.hub().events_of(transaction.xid)) {
        const auto* record = event.record();
        if (!record || record->kind != events::RecordKind::order || !record->order) continue;
        if (const auto kind = record->order->facts.kind; kind == events::NoteKind::claim || kind == events::NoteKind::release)
            since_hlc = std::max(since_hlc, event.hlc);
    }
    if (host.now_ns() - since_hlc > just_now_ns) return std::nullopt;
    return base::failed_precondition(msg("%1 has just claimed it; to take it over, claim it again in a moment", transaction.claimed_by));
}

// Only the operator who holds the claim can release it.
Result<> may_release(const view::Transaction& transaction, const std::string& actor) {
    const std::string& owner = transaction.claimed_by;
    if (owner == actor) return base::Ok{};
    if (owner.empty()) return base::failed_precondition(msg("the payment is not claimed: there is nothing to release"));
    return base::failed_precondition(msg("only %1, who claimed it, can release it; to take it over, claim it", owner));
}

}  // namespace

Result<events::OperatorNote> prepare_remark(Host& host, const ActionSerializer& serializer, const view::Transaction& transaction,
                                            Action action, events::OperatorNote note) {
    if (note.look_again_ns > 0 && note.look_again_ns <= host.now_ns())
        return base::invalid_argument(msg("look_again_ns: the reminder time must be in the future"));
    if (note.look_again_ns > 0 && action != Action::claim && !transaction.open() && !transaction.forced_open() &&
        !view::waits_for_a_person(transaction))
        return base::failed_precondition(msg("the payment has finished and needs no further work; to set a reminder, claim it"));
    if (action == Action::note) return note;
    if (action == Action::release_claim) {
        if (auto may = may_release(transaction, note.actor); !may) return may.error();
        note.facts.previous_owner = note.actor;
    } else {
        if (const auto taken = claimed_just_now(host, serializer, transaction, note.actor)) return *taken;
        if (transaction.claimed_by != note.actor) note.facts.previous_owner = transaction.claimed_by;
    }
    return events::with_facts(note, note.facts);
}

}  // namespace indoubt::operators
