// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/transport/status.h"

#include <google/protobuf/unknown_field_set.h>

#include <string>
#include <vector>

#include "base/reason_code.h"

namespace indoubt::transport {
namespace {

// Debian has no C++ library for the google.rpc messages, so their few fields are read and written by number.
using RawMessage = google::protobuf::UnknownFieldSet;
constexpr int status_code_field = 1, status_message_field = 2, status_details_field = 3;  // google.rpc.Status
constexpr int any_type_field = 1, any_value_field = 2;                                    // google.protobuf.Any
constexpr int info_reason_field = 1, info_domain_field = 2;                               // google.rpc.ErrorInfo
constexpr const char* error_info_type = "type.googleapis.com/google.rpc.ErrorInfo";
constexpr const char* error_domain = "indoubt";

// Clients reject trailers of more than 8 KiB, so a long message is not repeated in the details.
constexpr std::size_t repeated_message_bytes_max = 1024;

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

grpc::Status to_status(const base::Error& error) {
    RawMessage info, any, status;
    info.AddLengthDelimited(info_reason_field, std::string(base::reason_name(error)));
    info.AddLengthDelimited(info_domain_field, error_domain);
    any.AddLengthDelimited(any_type_field, error_info_type);
    info.SerializeToString(any.AddLengthDelimited(any_value_field));
    status.AddVarint(status_code_field, static_cast<std::uint64_t>(error.code));
    if (error.message.size() <= repeated_message_bytes_max) status.AddLengthDelimited(status_message_field, error.message);
    any.SerializeToString(status.AddLengthDelimited(status_details_field));
    std::string details;
    status.SerializeToString(&details);
    return {static_cast<grpc::StatusCode>(error.code), error.message, details};
}

base::Error to_error(const grpc::Status& status) {
    base::Error error{static_cast<base::ErrorCode>(status.error_code()), status.error_message()};
    for (const std::string& any : values_of_field(status.error_details(), status_details_field)) {
        const std::string info = value_of_field(any, any_value_field);
        if (value_of_field(any, any_type_field) == error_info_type && value_of_field(info, info_domain_field) == error_domain)
            error.reason = base::reason_named(value_of_field(info, info_reason_field));
    }
    return error;
}

}  // namespace indoubt::transport
