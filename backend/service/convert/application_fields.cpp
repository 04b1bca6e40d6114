// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/convert/application_fields.h"

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/reason_code.h"
#include "view/fold/text_match.h"

namespace indoubt::operators {
namespace {

struct PermittedFields {
    std::string_view message, fields;
};

constexpr PermittedFields application_sends[] = {
    {"SubmitRequest", "payment wait"},
    {"Payment", "idempotency_key type debtor creditor amount refs follows reason_code expires_at_ns metadata traceparent"},
    {"Party", "name account bic"},
    {"Amount", "minor currency"},
    {"References", "reference"},
    {"GetPaymentRequest", "idempotency_key status_only"},
    {"ListEventsRequest", "position types limit wait_ms"},
};

constexpr PermittedFields application_receives[] = {
    {"SubmitReply", "xid outcome refusal text text_ids duplicate applied parked_until held status id"},
    {"Xid", "coordinator incarnation counter cluster"},
    {"GetPaymentReply", "payment follow_ups status id has_every_payment"},
    {"Transaction", "xid payment refusal reason reason_ids begun_hlc ended_hlc whole"},
    {"PaymentFacts", "status captured_minor refunded_minor"},
    {"Payment", "idempotency_key type debtor creditor amount refs follows reason_code expires_at_ns metadata traceparent"},
    {"Party", "account bic"},
    {"Amount", "minor currency"},
    {"References", "reference"},
    {"ListAccountsReply", "accounts matched coverage"},
    {"AccountRow",
     "node account name bank holder currency posted_minor held_minor limit_minor floor_minor ceiling_minor day_limit_minor kind state "
     "unopened"},
    {"Coverage", "node reached as_of_ns"},
    {"ListEventsReply", "events position caught_up unread_nodes"},
    {"FeedEvent", "id type partition_key json time_ns subject chain"},
};

bool is_permitted_field(std::span<const PermittedFields> table, const google::protobuf::FieldDescriptor& field) {
    const auto row = std::ranges::find(table, std::string_view(field.containing_type()->name()), &PermittedFields::message);
    return row != table.end() && std::ranges::count(view::words_in(row->fields), std::string_view(field.name())) > 0;
}

bool has_own_fields(const google::protobuf::FieldDescriptor& field) { return field.message_type() != nullptr && !field.is_map(); }

std::vector<const google::protobuf::FieldDescriptor*> present_fields(const google::protobuf::Message& message) {
    std::vector<const google::protobuf::FieldDescriptor*> fields;
    message.GetReflection()->ListFields(message, &fields);
    return fields;
}

// The path of a field that is not permitted, or empty if there is none. An unknown field is named by its number.
std::string forbidden_field(const google::protobuf::Message& message) {
    const auto& reflection = *message.GetReflection();
    if (const auto& unknown = reflection.GetUnknownFields(message); !unknown.empty()) return std::to_string(unknown.field(0).number());
    for (const auto* field : present_fields(message)) {
        if (!is_permitted_field(application_sends, *field) || (has_own_fields(*field) && field->is_repeated())) return field->name();
        if (!has_own_fields(*field)) continue;
        if (const std::string inner = forbidden_field(reflection.GetMessage(message, field)); !inner.empty())
            return field->name() + "." + inner;
    }
    return {};
}

Text sentence_of_status(base::ErrorCode code) {
    switch (code) {
        case base::ErrorCode::invalid_argument:
            return msg("a value in the request is not valid; check its type, accounts, currency, expiry, reason code or position");
        case base::ErrorCode::not_found:
            return msg("no payment of this application has this key");
        case base::ErrorCode::failed_precondition:
            return msg("the state of the payment does not permit this request");
        case base::ErrorCode::out_of_range:
            return msg("the logs do not contain this position");
        case base::ErrorCode::unauthenticated:
            return msg("the token of this application was revoked or rotated");
        case base::ErrorCode::permission_denied:
            return msg("an application can call only Submit, GetPayment, ListAccounts and ListEvents");
        case base::ErrorCode::resource_exhausted:
        case base::ErrorCode::deadline_exceeded:
        case base::ErrorCode::unavailable:
            return msg("the cluster cannot answer now; repeat the same request later");
        default:
            return msg("the request has failed; ask the operator of the cluster");
    }
}

Text sentence_of_error(const base::Error& error) {
    switch (error.reason) {
        case base::ReasonCode::key_reused:
            return msg("the idempotency key was already used for a different payment; no new payment was made");
        case base::ReasonCode::bank_unavailable:
            return msg("a bank of the payment is unavailable, so the payment was not started; repeat the same request later");
        case base::ReasonCode::key_spent:
            return msg("an operator has closed the payment with this key, and the key cannot pay again");
        case base::ReasonCode::forced_outcome_pending:
            return msg("an operator has yet to determine the result of the payment");
        case base::ReasonCode::held_for_review:
            return msg("the original payment is held for review; try again after it has been released");
        case base::ReasonCode::outside_grant:
            return msg("the role or the accounts of the application do not permit this payment");
        case base::ReasonCode::payment_limit_exceeded:
            return msg("the amount exceeds the application's limit for one payment");
        case base::ReasonCode::daily_total_exceeded:
            return msg("the payment would exceed the application's daily total");
        default:
            return sentence_of_status(error.code);
    }
}

}  // namespace

base::Result<> check_application_fields(const google::protobuf::Message& request) {
    const std::string field = forbidden_field(request);
    if (field.empty()) return base::Ok{};
    return base::Error{base::ErrorCode::permission_denied, msg("%1: an application cannot use this field", field)};
}

void keep_application_fields(google::protobuf::Message& reply) {
    const auto& reflection = *reply.GetReflection();
    reflection.MutableUnknownFields(&reply)->Clear();
    for (const auto* field : present_fields(reply)) {
        if (!is_permitted_field(application_receives, *field)) {
            reflection.ClearField(&reply, field);
        } else if (has_own_fields(*field) && field->is_repeated()) {
            for (int i = 0; i < reflection.FieldSize(reply, field); ++i)
                keep_application_fields(*reflection.MutableRepeatedMessage(&reply, field, i));
        } else if (has_own_fields(*field)) {
            keep_application_fields(*reflection.MutableMessage(&reply, field));
        }
    }
}

base::Error error_for_application(const base::Error& error) { return {error.code, sentence_of_error(error), error.reason}; }

Text refusal_for_application(events::Refusal refusal) {
    return refusal == events::Refusal::none ? Text() : base::term(events::word(refusal));
}

}  // namespace indoubt::operators
