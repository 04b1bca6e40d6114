// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/payment.h"

#include <algorithm>
#include <map>

#include "base/limits.h"
#include "events/references.h"
#include "events/stake.h"

namespace indoubt::events {

namespace {

namespace limits = base::limits;
using base::invalid_argument;

base::Error too_long(const auto& field, std::size_t bytes, std::size_t most) {
    return invalid_argument(msg("%1 is %2 bytes long; the maximum is %3", field, bytes, most));
}

base::Result<> validate_texts(const Payment& payment) {
    const std::pair<const std::string*, std::string_view> texts[] = {
        {&payment.idempotency_key, "idempotency_key"},
        {&payment.debtor.name, "debtor.name"},
        {&payment.debtor.account, "debtor.account"},
        {&payment.debtor.bic, "debtor.bic"},
        {&payment.creditor.name, "creditor.name"},
        {&payment.creditor.account, "creditor.account"},
        {&payment.creditor.bic, "creditor.bic"},
        {&payment.execution_date, "execution_date"},
        {&payment.by, "by"},
        {&payment.type, "type"},
        {&payment.follows, "follows"},
        {&payment.reason_code, "reason_code"},
    };
    for (const auto& [text, field] : texts)
        if (text->size() > limits::text_bytes_max) return too_long(field, text->size(), limits::text_bytes_max);
    for (const ReferenceKind& kind : reference_kinds)
        if (const std::size_t bytes = (payment.refs.*kind.text).size(); bytes > kind.bytes_most) return too_long("refs." + std::string(kind.id), bytes, kind.bytes_most);
    if (payment.remark.size() > limits::reason_bytes_max) return too_long("remark", payment.remark.size(), limits::reason_bytes_max);
    return validate_context(payment.metadata, payment.traceparent);
}

base::Result<> validate_leg(const Leg& leg, std::size_t number) {
    const auto name = [&] { return msg("leg %1", number); };
    if (leg.node.empty()) return invalid_argument(msg("%1 has no participant", name()));
    if (leg.account.empty()) return invalid_argument(msg("%1 has no account", name()));
    if (const std::size_t bytes = leg.name().size(); bytes > limits::text_bytes_max) return too_long(msg("%1.account, including its bank,", name()), bytes, limits::text_bytes_max);
    if (leg.amount.currency.empty()) return invalid_argument(msg("%1 has no currency", name()));
    if (leg.amount.currency.is_instrument() && leg.kind != LegKind::debit && leg.kind != LegKind::credit)
        return invalid_argument(msg("%1 is an instrument, which can only be debited and credited", leg.amount.currency.code()));
    // A waived fee stays in the payment as 0.00: its branch then changes nothing and votes READ-ONLY.
    const std::int64_t least = leg.kind == LegKind::fee ? 0 : 1;
    if (leg.amount.minor < least) return invalid_argument(msg("%1 has the amount %2; it must be positive", name(), base::text(leg.amount)));
    return base::Ok{};
}

// Lists, filters and "type the amount to go on" show the amount; money moves by the legs. They say the same or nobody is asked.
base::Result<> validate_amount(const Payment& payment) {
    std::int64_t debits = 0;
    bool moves = false, is_checked = payment.amount.minor == 0;
    for (const Leg& leg : payment.legs) {
        if (payment.amount.currency.is_instrument() && !leg.amount.currency.is_instrument())
            return invalid_argument(msg("the amount of a payment that moves both money and securities must be the money"));
        moves = moves || leg.moves_money();
        is_checked = is_checked || (leg.kind == LegKind::check && leg.amount == payment.amount);
        if (leg.kind != LegKind::debit || leg.amount.currency != payment.amount.currency) continue;
        if (!base::add_minor(debits, leg.amount.minor)) return invalid_argument(msg("the sum of the debit legs is too large"));
    }
    if (moves && payment.amount.minor != debits)
        return invalid_argument(msg("the amount is %1, but the debit legs in its currency sum to %2", base::text(payment.amount), base::text({debits, payment.amount.currency})));
    if (moves && debits == 0) return invalid_argument(msg("no debit leg is in the payment's currency, %1", payment.amount.currency.code()));
    if (!moves && !is_checked) return invalid_argument(msg("the amount is %1, but no leg moves or checks it", base::text(payment.amount)));
    return base::Ok{};
}

}  // namespace

base::Result<> validate(const Payment& payment) {
    if (payment.legs.empty()) return invalid_argument(msg("a payment needs at least one leg"));
    if (!payment.elsewhere.empty()) return invalid_argument(msg("the field \"elsewhere\" is set by the coordinator; list all legs in "
                                                                "\"legs\""));
    if (payment.legs.size() > static_cast<std::size_t>(limits::legs_max)) {
        return invalid_argument(msg("a payment can have at most %1 legs, but this one has %2", limits::legs_max, payment.legs.size()));
    }
    if (payment.amount.minor < 0) return invalid_argument(msg("the amount %1 is negative", base::text(payment.amount)));
    if (payment.amount.currency.empty()) return invalid_argument(msg("the amount has no currency"));
    if (auto result = validate_texts(payment); !result) return result;

    std::map<Currency, std::int64_t> sums;
    std::vector<NodeId> nodes;
    for (std::size_t i = 0; i < payment.legs.size(); ++i) {
        const Leg& leg = payment.legs[i];
        if (auto result = validate_leg(leg, i + 1); !result) return result;
        if (!base::add_minor(sums[leg.amount.currency], leg.signed_minor())) return invalid_argument(msg("leg %1 makes the sum of the legs too large", i + 1));
        if (std::find(nodes.begin(), nodes.end(), leg.node) == nodes.end()) nodes.push_back(leg.node);
    }
    if (nodes.size() > static_cast<std::size_t>(limits::participants_max)) {
        return invalid_argument(msg("a payment can have at most %1 participants, but this one has %2", limits::participants_max, nodes.size()));
    }
    for (const auto& [currency, sum] : sums)
        if (sum != 0) return invalid_argument(msg("the legs are not balanced: they sum to %1", base::text({sum, currency})));
    return validate_amount(payment);
}

Payment branch_of(const Payment& payment, NodeId node) {
    Payment branch = payment;
    const auto foreign = [node](const Leg& leg) { return leg.node != node; };
    branch.elsewhere.clear();
    branch.elsewhere.reserve(std::erase_if(branch.legs, foreign));
    std::copy_if(payment.legs.begin(), payment.legs.end(), std::back_inserter(branch.elsewhere), foreign);
    branch.by.clear();  // who works here is no business of another bank
    branch.queued.reset();
    branch.assessment.reset();
    branch.by_authenticated = false;
    return branch;
}

std::vector<Amount> other_amounts(const Payment& payment) {
    Sums sums;
    for (const auto* legs : {&payment.legs, &payment.elsewhere})
        for (const Leg& leg : *legs)
            if (leg.kind == LegKind::debit && leg.amount.currency != payment.amount.currency) add(sums, leg.amount);
    std::vector<Amount> amounts;
    for (const auto& [currency, minor] : sums) amounts.push_back({minor, currency});
    return amounts;
}

std::string amounts_text(const Payment& payment) {
    std::string text = base::text(payment.amount, true);
    for (const Amount& other : other_amounts(payment)) text += " / " + base::text(other, true);
    return text;
}

std::uint64_t hash_value(const Payment& payment) {
    base::Hasher hasher;
    hasher.add(payment.idempotency_key);
    constexpr std::size_t hashed_always = 7;  // older payments have no others, and keep their hash
    for (std::size_t i = 0; i < reference_kinds.size(); ++i)
        if (const std::string& text = payment.refs.*reference_kinds[i].text; i < hashed_always || !text.empty()) hasher.add(text);
    for (const Party* party : {&payment.debtor, &payment.creditor}) hasher.add(party->name).add(party->account).add(party->bic);
    hasher.add(static_cast<std::uint64_t>(payment.amount.minor)).add(payment.amount.currency.packed());
    for (const Leg& leg : payment.legs) {
        hasher.add(leg.node.packed()).add(static_cast<std::uint64_t>(leg.kind)).add(leg.account);
        hasher.add(static_cast<std::uint64_t>(leg.amount.minor)).add(leg.amount.currency.packed());
        if (!leg.bank.empty()) hasher.add(leg.bank);  // older payments have none, and keep their hash
        if (leg.exempt) hasher.add("exempt");
    }
    if (!payment.execution_date.empty()) hasher.add(payment.execution_date);
    if (!payment.by.empty()) hasher.add("by").add(payment.by);
    if (payment.by_authenticated) hasher.add("by_authenticated");
    if (!payment.type.empty()) hasher.add("type").add(payment.type);
    if (!payment.follows.empty()) hasher.add("follows").add(payment.follows);
    if (!payment.reason_code.empty()) hasher.add("reason_code").add(payment.reason_code);
    if (payment.expires_at_ns != 0) hasher.add("expires").add(static_cast<std::uint64_t>(payment.expires_at_ns));
    if (const QueuedRequest* queued = payment.queued.get()) {
        hasher.add("queued").add(queued->digest).add(static_cast<std::uint64_t>(queued->expires_at_ns));
        hasher.add(static_cast<std::uint64_t>(queued->refusal)).add(queued->rejection.english());
    }
    if (const Assessment* risk = payment.assessment.get()) {
        hasher.add("risk").add(static_cast<std::uint64_t>(risk->score)).add(word(risk->verdict)).add(word(risk->shadow_verdict));
        hasher.add(static_cast<std::uint64_t>(risk->at_ns)).add(risk->hits.size());
        for (const auto* list : {&risk->hits, &risk->unknown})
            for (const RuleHit& hit : *list) hasher.add(hit.rule).add(static_cast<std::uint64_t>(hit.points)).add(hit.shadow ? 1u : 0u);
    }
    if (const Recurrence* series = payment.recurrence.get()) {
        hasher.add("recurrence").add(static_cast<std::uint64_t>(series->every)).add(series->count).add(series->number).add(series->first_date);
        hasher.add(static_cast<std::uint64_t>(series->loan.principal_minor)).add(series->loan.rate_ppm);
        hasher.add(static_cast<std::uint64_t>(series->loan.instalment_minor)).add(series->loan.interest_account);
    }
    if (const SourceRow& source = payment.source_row; source != SourceRow{})
        hasher.add("source_row").add(source.table).add(source.row).add(source.mapping);
    hash_context(hasher, payment.metadata, payment.traceparent);
    if (const TradeTerms* trade = payment.trade.get())
        hasher.add("trade").add(trade->instrument).add(trade->quantity).add(trade->price).add(trade->buyer_securities).add(trade->seller_securities);
    if (!payment.chain_key.empty()) hasher.add("chain_key").add(payment.chain_key);
    for (const Leg& leg : payment.elsewhere) hasher.add(leg.node.packed()).add(leg.name()).add(static_cast<std::uint64_t>(leg.signed_minor()));
    return hasher.add(payment.legs.size()).add(static_cast<std::uint64_t>(payment.due_at_ns)).add(payment.remark.english()).value();
}

const std::string& best_reference(const Payment& payment) {
    constexpr std::ptrdiff_t number_most = 35;  // characters; longer ones are sentences: an id says it shorter
    const std::string &reference = payment.refs.reference, &id = payment.refs.end_to_end_id;
    const bool has_id = !id.empty() && id != "NOTPROVIDED";  // what ISO 20022 writes where there is none
    const auto characters = std::count_if(reference.begin(), reference.end(), [](char c) { return (c & 0xc0) != 0x80; });
    if (!reference.empty() && (characters <= number_most || !has_id)) return reference;
    if (has_id) return id;
    return payment.idempotency_key;
}

}  // namespace indoubt::events
