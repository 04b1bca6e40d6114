// SPDX-License-Identifier: GPL-3.0-or-later
// Orders of the cluster's owner at a host that pretends.
#pragma once
#include "service/actions/order_call.h"

namespace indoubt::tests {

struct FakeOffice {
    explicit FakeOffice(operators::Host& host, const std::string& environment = "sandbox")
        : people({}, environment), office{host, people, desk} {}
    operators::People people;
    operators::PaymentDesk desk;
    const operators::Office office;
    grpc::Status order(const v1::OrderRequest& request, v1::OrderReply& reply) const {
        return operators::order(office, operators::People::owner(), request, reply);
    }
};

inline grpc::Status order(operators::Host& host, const v1::OrderRequest& request, v1::OrderReply& reply) {
    return FakeOffice(host).order(request, reply);
}

}  // namespace indoubt::tests
