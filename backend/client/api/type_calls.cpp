// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/type_calls.h"

#include <algorithm>
#include <utility>

#include "client/api/call.h"
#include "payments/types/type.h"

namespace indoubt::client {

Result<std::vector<PaymentType>> list_types(OperatorClient& client, const std::string& filter) {
    auto list = call(client, rpcs::TypeQuery{filter});
    if (!list) return list.error();
    return std::move(list->types);
}

Result<std::vector<PaymentType>> load_types(OperatorClient& client, const std::string& text, const By& by) {
    auto list = call(client, rpcs::TypeFile{text, by.actor, by.reason, by.idempotency_key});
    if (!list) return list.error();
    return std::move(list->types);
}

Result<std::vector<ChainedPayment>> chain_of(OperatorClient& client, const Xid& xid) {
    auto chain = call(client, rpcs::ChainQuery{xid});
    if (!chain) return chain.error();
    if (std::ranges::count(chain->payments, nullptr, &ChainedPayment::payment) > 0) return base::data_loss("payment: " + msg("is missing"));
    return std::move(chain->payments);
}

std::int64_t left_of(const std::vector<ChainedPayment>& chain) {
    std::int64_t left = 0;
    for (const ChainedPayment& one : chain)
        if (types::stays_paid(*chain.front().payment, *one.payment)) left += one.left_minor;
    return left;
}

}  // namespace indoubt::client
