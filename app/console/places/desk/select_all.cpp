// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/select_all.h"

#include <algorithm>
#include "client/api/operator_client.h"
#include "feed/text/wording.h"

namespace indoubt::console::desk {

void selectMatches(const feed::Context& context, QObject* receiver, const feed::PaymentSource& source, const std::stop_token& stop,
                   const Selected& then) {
    struct Matches {
        std::vector<base::Xid> payments;
        QString problem;
    };
    const auto read = [source, stop](client::OperatorClient* client) -> base::Result<Matches> {
        Matches matches;
        bool requests = false;
        const auto take = [&](const std::vector<view::TransactionPtr>& payments) {
            for (const auto& payment : payments)
                if (!payment->stored) matches.payments.push_back(payment->xid);
            requests = requests || std::ranges::any_of(payments, [](const view::TransactionPtr& row) { return row->stored != nullptr; });
            return true;
        };
        const auto end = source.all(client, take, stop);
        if (!end) return end.error();
        matches.problem = source.incompleteText(end->complete_until);
        if (requests && matches.problem.isEmpty())
            matches.problem =
                QCoreApplication::translate("SelectAll", "Payments that have not started were left out; open them one at a time.");
        return matches;
    };
    const auto done = [then, stop](const base::Result<Matches>& matches) {
        if (stop.stop_requested()) return;
        if (matches) return then(matches->payments, matches->problem);
        then({}, feed::errorText(matches.error()));
    };
    source.run(*context.executor, receiver, read, done);
}

}  // namespace indoubt::console::desk
