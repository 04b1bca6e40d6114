// SPDX-License-Identifier: GPL-3.0-or-later
// The vocabulary of the filter language: fields and choices.
#include <algorithm>
#include <iterator>

#include "base/nearest.h"
#include "base/text.h"
#include "events/kinds.h"
#include "view/filter/filter_node.h"
#include "view/queries/payment_status.h"

namespace indoubt::view {

const std::vector<FilterFieldInfo>& filter_fields() {
    using F = FilterField;
    using T = FilterType;
    static const std::vector<FilterFieldInfo> fields = {
        {F::state, "state", T::choice, "state:", translatable("state of the payment")},
        {F::age, "age", T::duration, "age>", translatable("time since it began; once finished, its duration")},
        {F::node, "node", T::node, "node:", translatable("node of a branch or an event")},
        {F::kind, "kind", T::choice, "kind:", translatable("kind of event")},
        {F::vote, "vote", T::choice, "vote:", translatable("vote of any branch")},
        {F::amount, "amount", T::amount, "amount:", translatable("amount debited: 100..200EUR")},
        {F::currency, "currency", T::currency, "currency:", translatable("currency code: EUR")},
        {F::due, "due", T::duration, "due<", translatable("due within this time, or overdue")},
        {F::ref, "ref", T::text, "ref:", translatable("any reference")},
        {F::e2e, "e2e", T::text, "e2e:", translatable("end-to-end id")},
        {F::uetr, "uetr", T::text, "uetr:", translatable("unique end-to-end transaction reference")},
        {F::file, "file", T::text, "file:", translatable("name of the imported file")},
        {F::account, "account", T::text, "account:", translatable("account number or its last digits")},
        {F::party, "party", T::text, "party:", translatable("name of debtor or creditor")},
        {F::bic, "bic", T::text, "bic:", translatable("bank of debtor or creditor")},
        {F::reason, "reason", T::text, "reason:", translatable("abort reason, as text or ISO code: AM04")},
        {F::is, "is", T::choice, "is:", translatable("condition, such as stuck, heuristic or damaged")},
        {F::waiting, "waiting", T::number, "waiting>", translatable("number of payments waiting for its locks")},
        {F::held, "held", T::amount, "held>", translatable("amount on hold")},
        {F::by, "by", T::text, "by:", translatable("operator who acted on it")},
        {F::claimed, "claimed", T::text, "claimed:", translatable("who claimed it: me, none or a name")},
        {F::at, "at", T::time, "at:", translatable("start time, or time of an event: 09:00..09:15")},
        {F::since, "since", T::duration, "since:", translatable("started within the last 15m, or since 09:15")},
        {F::ended, "ended", T::time, "ended:", translatable("finish time: 09:00..09:15")},
        {F::cause, "cause", T::text, "cause:", translatable("cause of its wait, as shown in Watch and alerts: node-down.T")},
        {F::xid, "xid", T::text, "xid:", translatable("global transaction id or its prefix")},
        {F::took, "took", T::duration, "took>", translatable("duration until finished at every branch")},
        {F::message, "message", T::choice, "message:", translatable("events with this message type")},
        {F::record, "record", T::choice, "record:", translatable("events with this record type")},
        {F::payer_node, "payer-node", T::node, "payer-node:", translatable("node of the account that is debited")},
        {F::payee_node, "payee-node", T::node, "payee-node:", translatable("node of the account that is credited")},
        {F::refusal, "refusal", T::text, "refusal:", translatable("kind of abort reason, written in full: timeout")},
        {F::rule, "rule", T::text, "rule:", translatable("name of a risk rule that matched; * for any")},
        {F::verdict, "verdict", T::choice, "verdict:", translatable("verdict of the risk rules")},
        {F::score, "score", T::number, "score>", translatable("risk score")},
        {F::label, "label", T::choice, "label:", translatable("whether it was marked as fraud or as good")},
        {F::result, "result", T::choice, "result:", translatable("whether it was paid, also after a forced outcome")},
        {F::protocol, "protocol", T::text, "protocol:", translatable("commit protocol")},
        {F::manager, "manager", T::text, "manager:", translatable("coordinator, or XA transaction manager such as narayana")},
        {F::type, "type", T::text, "type:", translatable("payment type, such as transfer or refund")},
        {F::follows, "follows", T::text, "follows:", translatable("idempotency key of the original payment; * for any")},
        {F::meta, "meta", T::text, "meta:", translatable("the caller's metadata, as KEY=VALUE")},
        {F::batch, "batch", T::text, "batch:", translatable("id of a bulk request for approval")},
    };
    return fields;
}

namespace {

struct OtherName {
    std::string_view written, field;
    bool same = false;  // and not only near
};
constexpr OtherName other_names[] = {
    {"metadata", "meta", true},
    {"status", "state", true},  {"server", "node", true},  {"reference", "ref", true}, {"iban", "account", true},   {"swift", "bic", true},      {"ccy", "currency", true}, {"endtoend", "e2e", true},
    {"end-to-end", "e2e", true}, {"operator", "by", true},   {"name", "party"},           {"customer", "party"},       {"debtor", "party"},       {"creditor", "party"},
    {"payer", "party"},         {"payee", "party"},         {"bank", "bic"},             {"date", "at"},              {"time", "at"},            {"day", "at"},
    {"begun", "at"},            {"started", "at"},          {"from", "since"},           {"after", "since"},          {"duration", "took"},      {"older", "age"},
    {"sum", "amount"},          {"value", "amount"},        {"money", "amount"},         {"id", "ref"},               {"invoice", "ref"},        {"error", "reason"},
    {"claim", "claimed", true},  {"claimed-by", "claimed", true}, {"claimed_by", "claimed", true}, {"owner", "claimed"},        {"assignee", "claimed"},
    {"why", "reason"},          {"event", "kind"},           {"user", "by"},              {"transaction", "xid"},    {"locked", "held"},
    {"\u72b6\u6001", "state", true}, {"\u91d1\u989d", "amount", true}, {"\u8d27\u5e01", "currency", true}, {"\u5e01\u79cd", "currency", true}, {"\u8282\u70b9", "node", true},  {"\u8d26\u6237", "account", true},
    {"\u8d26\u53f7", "account", true}, {"\u539f\u56e0", "reason", true}, {"\u65f6\u95f4", "at", true},      {"\u53c2\u8003\u53f7", "ref", true}, {"\u6587\u4ef6", "file", true},
    {"\u8ba4\u9886", "claimed", true}, {"\u8ba4\u9886\u4eba", "claimed", true}};

const OtherName* other_name(std::string_view name) {
    const auto* found = std::find_if(std::begin(other_names), std::end(other_names), [&](const OtherName& one) { return one.written == name; });
    return found == std::end(other_names) ? nullptr : found;
}

}  // namespace

const FilterFieldInfo* find_filter_field(std::string_view written) {
    static const FilterFieldInfo branch_vote{FilterField::branch_vote, "vote", FilterType::choice, "", translatable("vote of this branch")};
    std::string name = lower(written);
    if (const OtherName* other = other_name(name); other && other->same) name = other->field;
    for (const auto& field : filter_fields())
        if (field.name == name) return &field;
    const auto dot = name.find('.');
    return dot != std::string::npos && name.substr(dot + 1) == "vote" && NodeId::parse(written.substr(0, dot)) ? &branch_vote : nullptr;
}

std::string near_filter_field(std::string_view written) {
    const std::string name = lower(written);
    if (const OtherName* other = other_name(name)) return std::string(other->field);
    std::vector<std::string> names;
    for (const auto& field : filter_fields()) names.emplace_back(field.name);
    return base::nearest(name, names);
}

namespace {

// Every kind of the schema, in the order of its numbers: a value's bit is its number less one.
template <class Kind, int most>
const std::vector<FilterChoice>& choices_of() {
    static const std::vector<std::string> words = [] {
        std::vector<std::string> all;
        for (int kind = 1; kind <= most; ++kind) all.push_back(lower(events::word(static_cast<Kind>(kind))));
        return all;
    }();
    static const std::vector<FilterChoice> choices = [] {
        std::vector<FilterChoice> all;
        for (int kind = 1; kind <= most; ++kind) all.push_back({words[static_cast<std::size_t>(kind) - 1], events::meaning(static_cast<Kind>(kind))});
        return all;
    }();
    return choices;
}

}  // namespace

const std::vector<FilterChoice>& filter_choices(FilterField field) {
    static const std::vector<FilterChoice> states = {
        {"active", translatable("submitted, no votes requested yet")},     {"preparing", translatable("votes are being collected")},
        {"in-doubt", translatable("a branch voted YES and awaits the decision")}, {"blocked", translatable("in doubt, and the decision cannot be obtained")},
        {"committing", translatable("COMMIT decided, not yet applied everywhere")},  {"committed", translatable("all branches committed")},
        {"aborting", translatable("ABORT decided, not yet applied everywhere")}, {"aborted", translatable("aborted, no money moved")}};
    static const std::vector<FilterChoice> votes = {{"none", translatable("no vote yet")}, {"yes", translatable("prepared, on disk")}, {"no", translatable("cannot commit")}, {"read-only", translatable("made no changes")}};
    static const std::vector<FilterChoice> facts = {
        {"stuck", translatable("blocked, or open for more than two seconds")}, {"blocked", translatable("in doubt, and the decision cannot be "
                                                                                              "obtained")}, {"heuristic", translatable("an operator forced an outcome")},
        {"damaged", translatable("a forced outcome contradicts the decision")}, {"compensated", translatable("heuristic damage was compensated")},
        {"kept-commit", translatable("a forced commit was kept instead of the decision")},
        {"kept-rollback", translatable("a forced rollback was kept instead of the decision")},
        {"waiting", translatable("waiting for a lock")}, {"open", translatable("not finished")}, {"finished", translatable("committed or aborted")},
        {"overdue", translatable("open and past its due time")},
        {"undelivered", translatable("COMMIT not yet delivered to a branch")}, {"unheard", translatable("decision not yet delivered to an in-doubt branch")}, {"uncompared", translatable("a forced outcome is not yet reviewed and forgotten")}, {"uncorrected", translatable("heuristic damage, neither compensated nor forgotten")},
        {"to-approve", translatable("a forced outcome awaits approval")},
        {"to-tell", translatable("reminder due: finished, customer not yet informed")},
        {"look-again", translatable("reminder due: its time has passed")},
        {"reminder", translatable("has a reminder, due or not")},
        {"reminder-due", translatable("has a reminder that is due")},
        {"refused", translatable("ended unpaid; in the audit, a rejected action")},
        {"faulted", translatable("affected by an injected fault")}, {"clearing", translatable("closes or settles a clearing window")},
        {"drill", translatable("part of a practice exercise")}, {"watched", translatable("watched by you")}, {"mine", translatable("you acted on it")}};
    // A payment that the rules reject never starts, so no list has it.
    static const std::vector<FilterChoice> verdicts = {{"accept", translatable("accepted without a review")}, {"review", translatable("released after a review")}};
    static const std::vector<FilterChoice> labels = {{"none", translatable("not marked")}, {"fraud", translatable("marked as fraud")}, {"good", translatable("marked as good")}};
    static const std::vector<FilterChoice> results = {
        {"undecided", translatable("not decided or not started yet")}, {"paid", translatable("booked at every bank, or about to be")},
        {"unpaid", translatable("no money moved, or it was reversed")}, {"pending", translatable("an outcome was forced, and the case must be closed")},
        {"dismissed", translatable("its damage was forgotten without compensation")}};
    static const std::vector<FilterChoice> none;
    switch (field) {
        case FilterField::state: return states;
        case FilterField::vote:
        case FilterField::branch_vote: return votes;
        case FilterField::is: return facts;
        case FilterField::verdict: return verdicts;
        case FilterField::label: return labels;
        case FilterField::result: return results;
        case FilterField::kind: return choices_of<events::EventKind, events::event_kinds>();
        case FilterField::message: return choices_of<events::MessageKind, events::message_kinds>();
        case FilterField::record: return choices_of<events::RecordKind, events::record_kinds>();
        default: return none;
    }
}

OwnFields fields_of(Scope scope) {
    static const std::vector<FilterChoice> choices = [] {
        const std::string_view meanings[payment_statuses] = {
            translatable("waiting for its execution date or a retry"), translatable("held for review"), translatable("rejected, or its retries have ended"),
            translatable("cancelled before it was paid"), translatable("could not start in time"), translatable("an attempt is under way"),
            translatable("an attempt has been open for more than two seconds"), translatable("an outcome was forced, and the decision is unknown"),
            translatable("a branch contradicts the decision"), translatable("its last attempt aborted, or was closed as unpaid"), translatable("an amount is reserved"),
            translatable("an authorisation that was captured"), translatable("an authorisation that was released"), translatable("paid, and not refunded"),
            translatable("paid, and partly paid back"), translatable("paid, and paid back in full"),
            translatable("its damage was forgotten without compensation")};
        std::vector<FilterChoice> all;
        for (int i = 0; i < payment_statuses; ++i) all.push_back({word(static_cast<PaymentStatus>(i + 1)), meanings[i]});
        for (const FilterChoice& state : filter_choices(FilterField::state)) all.push_back(state);
        all.insert(all.end(), {{"waiting", translatable("scheduled or held")}, {"started", translatable("it has an attempt")},
                               {"in-review", meanings[1]}, {"refused", meanings[2]}, {"withdrawn", meanings[3]},
                               {"was-rejected", translatable("rejected, even if it was submitted again")}});
        return all;
    }();
    static const FilterFieldInfo fields[] = {{FilterField::status, "state", FilterType::choice, "state:", translatable("state of the payment"), choices},
                                             {FilterField::near, "near", FilterType::text, "near:", translatable("a word of a name, perhaps misspelt")}};
    return scope == Scope::payments ? OwnFields(fields) : OwnFields();
}

}  // namespace indoubt::view
