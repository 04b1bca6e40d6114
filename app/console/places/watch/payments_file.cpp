// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/payments_file.h"

#include <stop_token>
#include <vector>

#include "feed/queries/payment_source.h"

namespace indoubt::console::watch {

feed::CsvTable paymentsTable(const feed::Context& context, const QString& filter, view::PaymentOrder order) {
    const auto rows = [source = feed::PaymentSource(context, filter, order), look = feed::csvLook(context)](
                          client::OperatorClient* client, const std::stop_token& stop,
                          const feed::CsvTable::Add& add) -> base::Result<QString> {
        const auto write = [&](const std::vector<view::TransactionPtr>& payments) {
            for (const auto& payment : payments) add(view::payment_cells(*payment, look));
            return !stop.stop_requested();
        };
        const auto exported = source.all(client, write, stop);
        if (!exported) return exported.error();
        return source.incompleteText(exported->complete_until);
    };
    return {view::payment_heads(), rows};
}

}  // namespace indoubt::console::watch
