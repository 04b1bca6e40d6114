// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/outbox/facts.h"

#include <fmt/format.h>

#include <algorithm>

#include "events/closing.h"
#include "events/compensation.h"

namespace indoubt::outbox {
namespace {

using events::RecordKind;

// The one branch that announces the payment: the first with a debit, or else the first that moves money.
NodeId lead_branch(const events::Record& origin) {
    if (!lacks_other_legs(origin))
        for (const events::Enrolled& branch : origin.enrolled) {
            const auto debits = [&branch](const events::Leg& leg) {
                return leg.node == branch.node && leg.kind == events::LegKind::debit && leg.moves_money();
            };
            if (std::ranges::any_of(origin.payment->legs, debits) || std::ranges::any_of(origin.payment->elsewhere, debits))
                return branch.node;
        }
    const auto first = std::ranges::find_if(origin.enrolled, &events::Enrolled::updater);
    return first == origin.enrolled.end() ? NodeId() : first->node;
}

std::vector<Type> candidate_types(const events::Record& record) {
    using enum Type;
    const bool commits = record.outcome == events::Outcome::commit;
    switch (record.kind) {
        case RecordKind::decision:
            if (record.coordinator) return commits ? std::vector<Type>() : std::vector{payment_aborted};
            if (events::compensates(record))
                return events::ends_closing(record) ? std::vector{branch_booked, payment_closed} : std::vector{branch_booked};
            if (!commits) return {};
            // A forced commit has posted the money already.
            return record.heuristic == events::Heuristic::none ? std::vector{branch_booked, payment_committed}
                                                               : std::vector{payment_committed};
        case RecordKind::heuristic:
            return commits ? std::vector{branch_forced, branch_booked} : std::vector{branch_forced};
        case RecordKind::damage:
            return commits ? std::vector{branch_damaged, payment_committed} : std::vector{branch_damaged};
        case RecordKind::forget:
            if (!events::ends_closing(record)) return {};
            if (events::kept_result(record.order.get()) == events::Outcome::commit) return {payment_committed, payment_closed};
            return {payment_closed};
        case RecordKind::scheduled_over:
            if (!record.parking || record.parking->end == events::ParkedEnd::started) return {};
            return {request_refused};
        case RecordKind::account:
        case RecordKind::account_set:
            return {account_changed};
        case RecordKind::lost:  // Only the first LOST record of a repair names incarnations (events/losses.h).
            if (!record.accounts.empty()) return {account_changed};
            return record.spans.empty() ? std::vector<Type>() : std::vector{log_lost};
        case RecordKind::counters:
            if (record.safeguard && record.safeguard->kind == events::Safeguard::Kind::takeover) return {log_restored};
            return {};
        default:
            return {};
    }
}

}  // namespace

Result<std::vector<Fact>> facts_of(const events::Event& next, const RecordId& previous, const Types& selected,
                                   std::string_view application_prefix, Logs& logs, Origins& origins) {
    std::vector<Type> types = candidate_types(*next.record());
    if (previous.lsn != 0 && begins_copy(previous.incarnation, next.incarnation)) types.insert(types.begin(), Type::log_restored);
    std::vector<Fact> facts;
    for (const Type type : types) {
        if (!selected.empty() && !selected.contains(type)) continue;
        if (!application_prefix.empty() && !is_application_type(type)) continue;
        Fact fact{type, next.node, record_id(next), next.hlc, std::get<events::RecordPtr>(next.payload)};
        if (type == Type::account_changed) {
            for (; fact.line < fact.record->accounts.size(); ++fact.line) facts.push_back(fact);
            continue;
        }
        const bool is_announcement = type == Type::log_lost || type == Type::log_restored;
        if (is_announcement) {
            auto kept = kept_before(logs, next.node, next.incarnation);
            if (!kept) return kept.error();
            fact.kept = std::move(*kept);
            if (fact.record->kind == RecordKind::counters) fact.kept.push_back({next.incarnation, next.incarnation, next.lsn});
        } else if (type != Type::request_refused) {
            auto origin = type == Type::payment_closed ? origins.find_first(next) : origins.find(next);
            if (!origin) return origin.error();
            fact.origin = std::move(*origin);
            if (!fact.origin && type == Type::payment_aborted) continue;
            if (!fact.origin)
                return base::data_loss(msg("the PREPARED record of payment %1 is damaged or missing", fact.record->xid.text()));
            const bool announced_by_lead = type == Type::payment_committed && fact.record->kind != RecordKind::forget;
            if (announced_by_lead && lead_branch(*fact.origin) != next.node) continue;
        }
        if (is_announcement || key_of(fact).starts_with(application_prefix)) facts.push_back(std::move(fact));
    }
    return facts;
}

const std::string& key_of(const Fact& fact) { return fact.origin ? fact.origin->payment->idempotency_key : fact.record->idempotency_key; }

// Repairs and replicas write some records again in another place, so the ids of their events do not name a place.
std::string id_of(const Fact& fact) {
    const events::Record& record = *fact.record;
    switch (fact.type) {
        case Type::payment_committed:
            return record.xid.text() + "/committed";
        case Type::payment_aborted:
            return record.xid.text() + "/aborted";
        case Type::payment_closed:
            return record.xid.text() + "/closed";
        case Type::branch_booked:
            return fmt::format("{}/{}/booked/{}", record.xid.text(), fact.node.name(), booking_cause(record));
        case Type::branch_forced:
            return fmt::format("{}/{}/forced", record.xid.text(), fact.node.name());
        case Type::branch_damaged:
            return fmt::format("{}/{}/damaged", record.xid.text(), fact.node.name());
        case Type::request_refused:
            return fmt::format("{:016x}/{}/refused", base::Hasher().add(record.idempotency_key).value(), record.low_water);
        case Type::account_changed:
            return fmt::format("{}/{}/account", position_text({{fact.node, fact.place}}), fact.line);
        case Type::log_restored:
            return position_text({{fact.node, fact.place}}) + "/restored";
        case Type::log_lost:
            break;
    }
    return position_text({{fact.node, fact.place}}) + "/lost";
}

std::vector<const events::Leg*> legs_of(const Fact& fact) {
    std::vector<const events::Leg*> legs;
    const auto add = [&legs](const std::vector<events::Leg>& more) {
        for (const events::Leg& leg : more)
            if (leg.moves_money()) legs.push_back(&leg);
    };
    add(fact.origin->payment->legs);
    if (fact.type == Type::payment_committed || fact.type == Type::payment_closed) add(fact.origin->payment->elsewhere);
    return legs;
}

std::string_view booking_cause(const events::Record& record) {
    if (record.kind == RecordKind::heuristic) return "forced";
    return events::compensates(record) ? "compensation" : "decision";
}

bool lacks_other_legs(const events::Record& origin) {
    return !origin.coordinator && origin.payment->elsewhere.empty() &&
           std::ranges::count_if(origin.enrolled, &events::Enrolled::updater) > 1;
}

}  // namespace indoubt::outbox
