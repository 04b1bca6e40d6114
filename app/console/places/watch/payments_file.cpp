// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/payments_file.h"

#include <algorithm>
#include <stop_token>
#include <unordered_map>
#include <vector>

#include "client/api/operator_client.h"
#include "feed/queries/payment_source.h"

namespace indoubt::console::watch {

feed::CsvTable paymentsTable(const feed::Context& context, const QString& filter, view::PaymentOrder order,
                             const std::vector<base::Xid>& first) {
    std::unordered_map<base::Xid, std::size_t, base::IdHash> ranks;
    for (const auto& xid : first) ranks.emplace(xid, ranks.size());
    const auto rows = [source = feed::PaymentSource(context, filter, order, false, view::Scope::payments), look = feed::csvLook(context),
                       ranks](client::OperatorClient* client, const std::stop_token& stop,
                              const feed::CsvTable::Add& add) -> base::Result<QString> {
        std::vector<view::TransactionPtr> held;
        const auto write = [&](const std::vector<view::TransactionPtr>& payments) {
            if (ranks.empty())
                for (const auto& payment : payments) add(view::payment_cells(*payment, look));
            else
                held.insert(held.end(), payments.begin(), payments.end());
            return !stop.stop_requested();
        };
        const auto exported = source.all(client, write, stop);
        if (!exported) return exported.error();
        std::ranges::stable_sort(held, {}, [&](const auto& one) { return ranks.contains(one->xid) ? ranks.at(one->xid) : ranks.size(); });
        for (const auto& payment : held) add(view::payment_cells(*payment, look));
        return source.incompleteText(exported->complete_until);
    };
    return {view::payment_heads(), rows};
}

}  // namespace indoubt::console::watch
