// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/transport/status.h"

#include <google/protobuf/unknown_field_set.h>

#include <algorithm>
#include <string>
#include <vector>

#include "base/reason_code.h"
#include "base/text.h"

namespace indoubt::transport {
namespace {

// Debian has no C++ library for the google.rpc messages, so their few fields are read and written by number.
using RawMessage = google::protobuf::UnknownFieldSet;
constexpr int status_code_field = 1, status_message_field = 2, status_details_field = 3;  // google.rpc.Status
constexpr int any_type_field = 1, any_value_field = 2;                                    // google.protobuf.Any
constexpr int info_reason_field = 1, info_domain_field = 2, info_metadata_field = 3;      // google.rpc.ErrorInfo
constexpr int entry_key_field = 1, entry_value_field = 2;                                 // of a map
constexpr int message_ids_field = 1;                                                      // indoubt.v1.ErrorMessageIds
constexpr const char* message_ids_type = "type.googleapis.com/indoubt.v1.ErrorMessageIds";
constexpr const char* error_info_type = "type.googleapis.com/google.rpc.ErrorInfo";
constexpr const char* error_domain = "indoubt";

// Clients reject trailers of more than 8 KiB. So the details do not repeat a long message, and have its ids only if there is room.
constexpr std::size_t repeated_message_bytes_max = 1024, encoded_status_bytes_max = 7168;

// On the wire, the message is percent-encoded and the details are in base64.
std::size_t encoded_size(const std::string& message, const std::string& details) {
    const auto escaped = std::ranges::count_if(message, [](char c) { return c < ' ' || c > '~' || c == '%'; });
    return message.size() + 2 * static_cast<std::size_t>(escaped) + (details.size() + 2) / 3 * 4;
}

std::string serialized(const RawMessage& message) {
    std::string bytes;
    message.SerializeToString(&bytes);
    return bytes;
}

// Returns the serialized status with the new detail.
std::string add_detail(RawMessage& status, const char* type, const std::string& value) {
    RawMessage any;
    any.AddLengthDelimited(any_type_field, type);
    any.AddLengthDelimited(any_value_field, value);
    any.SerializeToString(status.AddLengthDelimited(status_details_field));
    return serialized(status);
}

std::vector<std::string> values_of_field(const std::string& bytes, int number) {
    std::vector<std::string> values;
    RawMessage message;
    if (!message.ParseFromString(bytes)) return values;
    for (int i = 0; i < message.field_count(); ++i)
        if (const auto& field = message.field(i); field.number() == number && field.type() == field.TYPE_LENGTH_DELIMITED)
            values.push_back(field.length_delimited());
    return values;
}

std::string value_of_field(const std::string& bytes, int number) {
    const auto values = values_of_field(bytes, number);
    return values.empty() ? std::string() : values.back();
}

}  // namespace

std::string error_info(const base::Error& error) {
    RawMessage info, cause;
    info.AddLengthDelimited(info_reason_field, std::string(base::reason_name(error)));
    info.AddLengthDelimited(info_domain_field, error_domain);
    cause.AddLengthDelimited(entry_key_field, "cause");
    cause.AddLengthDelimited(entry_value_field, std::string(base::cause_name(error)));
    if (!base::cause_name(error).empty()) info.AddLengthDelimited(info_metadata_field, serialized(cause));
    return serialized(info);
}

grpc::Status to_status(const base::Error& error) {
    const std::string& message = error.message.english();
    RawMessage ids, status;
    status.AddVarint(status_code_field, static_cast<std::uint64_t>(error.code));
    if (message.size() <= repeated_message_bytes_max) status.AddLengthDelimited(status_message_field, message);
    std::string details = add_detail(status, error_info_type, error_info(error));
    if (!error.message.ids().empty()) {
        ids.AddLengthDelimited(message_ids_field, error.message.ids());
        std::string with_ids = add_detail(status, message_ids_type, serialized(ids));
        if (encoded_size(message, with_ids) <= encoded_status_bytes_max) details = std::move(with_ids);
    }
    return {static_cast<grpc::StatusCode>(error.code), message, details};
}

base::Error to_error(const grpc::Status& status) {
    base::Error error{static_cast<base::ErrorCode>(status.error_code()), base::verbatim(status.error_message())};
    for (const std::string& any : values_of_field(status.error_details(), status_details_field)) {
        const std::string type = value_of_field(any, any_type_field), value = value_of_field(any, any_value_field);
        if (type == error_info_type && value_of_field(value, info_domain_field) == error_domain) {
            error.reason = base::reason_named(value_of_field(value, info_reason_field));
            for (const std::string& entry : values_of_field(value, info_metadata_field))
                if (error.reason == base::ReasonCode::general && value_of_field(entry, entry_key_field) == "cause")
                    error.reason = base::reason_named(value_of_field(entry, entry_value_field));
        }
        if (type == message_ids_type) error.message = Text::decoded(status.error_message(), value_of_field(value, message_ids_field));
    }
    return error;
}

}  // namespace indoubt::transport
