// SPDX-License-Identifier: GPL-3.0-or-later
// The vocabulary of the filter language: fields and choices.
#include <algorithm>
#include <iterator>

#include "base/nearest.h"
#include "base/text.h"
#include "events/kinds.h"
#include "view/filter/filter_node.h"

namespace indoubt::view {

const std::vector<FilterFieldInfo>& filter_fields() {
    using F = FilterField;
    using T = FilterType;
    static const std::vector<FilterFieldInfo> fields = {
        {F::state, "state", T::choice, "state:", translatable("where the payment stands")},
        {F::age, "age", T::duration, "age>", translatable("since its begin; what it took, once finished")},
        {F::node, "node", T::node, "node:", translatable("has a branch there; an event: happened there")},
        {F::kind, "kind", T::choice, "kind:", translatable("what an event is")},
        {F::vote, "vote", T::choice, "vote:", translatable("some branch voted so")},
        {F::amount, "amount", T::amount, "amount:", translatable("what the debtor pays: 100..200EUR")},
        {F::currency, "currency", T::currency, "currency:", translatable("what it is paid in: EUR")},
        {F::due, "due", T::duration, "due<", translatable("due within, or past due")},
        {F::ref, "ref", T::text, "ref:", translatable("any reference")},
        {F::e2e, "e2e", T::text, "e2e:", translatable("end-to-end id")},
        {F::uetr, "uetr", T::text, "uetr:", translatable("unique end-to-end transaction reference")},
        {F::file, "file", T::text, "file:", translatable("the file it came in")},
        {F::account, "account", T::text, "account:", translatable("account number or its tail")},
        {F::party, "party", T::text, "party:", translatable("name of debtor or creditor")},
        {F::bic, "bic", T::text, "bic:", translatable("bank of debtor or creditor")},
        {F::reason, "reason", T::text, "reason:", translatable("why it was refused or aborted, in words or as a report's code: AM04")},
        {F::is, "is", T::choice, "is:", translatable("stuck, heuristic, damaged and the like")},
        {F::waiting, "waiting", T::number, "waiting>", translatable("payments that wait behind its locks")},
        {F::held, "held", T::amount, "held>", translatable("money on hold")},
        {F::by, "by", T::text, "by:", translatable("operator who ordered something")},
        {F::claimed, "claimed", T::text, "claimed:", translatable("who works on it: me, none or a name")},
        {F::at, "at", T::time, "at:", translatable("begun at 09:00..09:15; an event: happened then")},
        {F::since, "since", T::duration, "since:", translatable("begun within the last 15m, or since 09:15")},
        {F::ended, "ended", T::time, "ended:", translatable("over at 09:00..09:15")},
        {F::cause, "cause", T::text, "cause:", translatable("what it waits for, as Watch and alerts name it: node-down.T")},
        {F::xid, "xid", T::text, "xid:", translatable("global transaction id, or how it begins")},
        {F::took, "took", T::duration, "took>", translatable("from begin until settled everywhere")},
        {F::message, "message", T::choice, "message:", translatable("an event about such a message")},
        {F::record, "record", T::choice, "record:", translatable("an event about such a record")},
        {F::protocol, "protocol", T::text, "protocol:", translatable("commit protocol")},
        {F::manager, "manager", T::text, "manager:", translatable("who decides: a node, or narayana and the like at a database")},
        {F::type, "type", T::text, "type:", translatable("transfer, card-capture, refund and the like")},
        {F::follows, "follows", T::text, "follows:", translatable("the payment that it continues, by its idempotency key; *: any")},
    };
    return fields;
}

namespace {

struct OtherName {
    std::string_view written, field;
    bool same = false;  // and not only near
};
constexpr OtherName other_names[] = {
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
    static const FilterFieldInfo branch_vote{FilterField::branch_vote, "vote", FilterType::choice, "", translatable("how this branch voted")};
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
        {"active", translatable("submitted, nothing asked yet")},     {"preparing", translatable("votes are being collected")},
        {"in-doubt", translatable("a branch said YES and knows no outcome")}, {"blocked", translatable("in doubt, and nobody can be asked")},
        {"committing", translatable("decided, not everywhere yet")},  {"committed", translatable("all branches committed")},
        {"aborting", translatable("abort decided, not everywhere yet")}, {"aborted", translatable("nothing was paid")}};
    static const std::vector<FilterChoice> votes = {{"none", translatable("no vote yet")}, {"yes", translatable("prepared, on disk")}, {"no", translatable("refused")}, {"read-only", translatable("changes nothing")}};
    static const std::vector<FilterChoice> facts = {
        {"stuck", translatable("in doubt longer than two seconds")}, {"blocked", translatable("in doubt, and nobody can be asked")}, {"heuristic", translatable("an operator forced a branch")},
        {"damaged", translatable("a forced branch contradicts the decision")}, {"compensated", translatable("and what it did wrong is booked right")}, {"waiting", translatable("waits behind a lock")}, {"open", translatable("not finished")}, {"finished", translatable("committed or aborted")},
        {"overdue", translatable("past its due time and open")},
        {"undelivered", translatable("COMMIT is decided, and a branch has not heard it")}, {"unheard", translatable("COMMIT or ABORT is decided, and a branch in doubt has not heard it")}, {"uncompared", translatable("a forced outcome that still has to be compared and forgotten")}, {"uncorrected", translatable("damage neither put right nor forgotten")},
        {"to-approve", translatable("somebody asks a second person to approve a forced outcome")},
        {"to-tell", translatable("over, and its customer waits to hear how it ended")},
        {"look-again", translatable("to be looked at again: its time has come, or it ended before a colleague took it")},
        {"reminder", translatable("has a reminder, due or not")},
        {"refused", translatable("nothing was paid; in the Audit: an order that was refused")},
        {"faulted", translatable("an injected fault touched it")}, {"drill", translatable("belongs to a drill")}, {"watched", translatable("watched by you")}, {"mine", translatable("you ordered something")}};
    static const std::vector<FilterChoice> none;
    switch (field) {
        case FilterField::state: return states;
        case FilterField::vote:
        case FilterField::branch_vote: return votes;
        case FilterField::is: return facts;
        case FilterField::kind: return choices_of<events::EventKind, events::event_kinds>();
        case FilterField::message: return choices_of<events::MessageKind, events::message_kinds>();
        case FilterField::record: return choices_of<events::RecordKind, events::record_kinds>();
        default: return none;
    }
}

}  // namespace indoubt::view
