// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the methods of OperatorService.
#pragma once
#include <google/protobuf/descriptor.h>

#include <string>
#include <string_view>

#include "rpcs/table.h"

namespace indoubt::operators {

inline const google::protobuf::ServiceDescriptor& operator_service_descriptor() {
    static const auto* service = google::protobuf::DescriptorPool::generated_pool()->FindServiceByName("indoubt.v1.OperatorService");
    return *service;
}

// For a path such as "/indoubt.v1.OperatorService/Submit". Null for other services and unknown methods.
inline const google::protobuf::MethodDescriptor* method_at(std::string_view path) {
    constexpr std::string_view prefix = "/indoubt.v1.OperatorService/";
    return path.starts_with(prefix) ? operator_service_descriptor().FindMethodByName(std::string(path.substr(prefix.size()))) : nullptr;
}

inline bool is_unary(const google::protobuf::MethodDescriptor& method) { return !method.client_streaming() && !method.server_streaming(); }

inline bool needs_primary(const google::protobuf::MethodDescriptor& method) {
    const rpcs::Policy* policy = rpcs::policy_of(method.name());
    return !policy || policy->served_by == rpcs::ServedBy::primary;
}

}  // namespace indoubt::operators
