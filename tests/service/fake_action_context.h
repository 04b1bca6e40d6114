// SPDX-License-Identifier: GPL-3.0-or-later
// Orders of the cluster's owner at a host that pretends.
#pragma once
#include "service/actions/order_call.h"

namespace indoubt::tests {

struct FakeActionContext {
    explicit FakeActionContext(operators::Host& host, const std::string& environment = "sandbox")
        : people(environment), action_context{host, people, serializer} {}
    operators::Users people;
    operators::ActionSerializer serializer;
    const operators::ActionContext action_context;
    grpc::Status order(const v1::OrderRequest& request, v1::OrderReply& reply) const {
        return operators::order(action_context, operators::Users::owner(), request, reply);
    }
};

inline grpc::Status order(operators::Host& host, const v1::OrderRequest& request, v1::OrderReply& reply) {
    return FakeActionContext(host).order(request, reply);
}

}  // namespace indoubt::tests
