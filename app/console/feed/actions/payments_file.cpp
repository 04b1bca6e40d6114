// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/payments_file.h"

#include <algorithm>
#include <stop_token>
#include <unordered_map>
#include <vector>

#include "client/api/operator_client.h"
#include "feed/queries/payment_source.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::feed {
namespace {
struct PaymentsFile {
    Q_DECLARE_TR_FUNCTIONS(PaymentsFile)
};
}  // namespace

CsvTable paymentsTable(const Context& context, const QString& filter, view::PaymentOrder order, const std::vector<base::Xid>& first,
                       view::Scope scope) {
    std::unordered_map<base::Xid, std::size_t, base::IdHash> ranks;
    for (const auto& xid : first) ranks.emplace(xid, ranks.size());
    const auto rows = [source = PaymentSource(context, filter, order, false, scope), look = csvLook(context), now = context.feed->nowHlc(),
                       ranks](client::OperatorClient* client, const std::stop_token& stop,
                              const CsvTable::Add& add) -> base::Result<QString> {
        std::vector<view::TransactionPtr> held;
        const auto write = [&](const std::vector<view::TransactionPtr>& payments) {
            if (ranks.empty())
                for (const auto& payment : payments) add(view::whole_payment_cells(*payment, now, look));
            else
                held.insert(held.end(), payments.begin(), payments.end());
            return !stop.stop_requested();
        };
        const auto exported = source.all(client, write, stop);
        if (!exported) return exported.error();
        std::ranges::stable_sort(held, {}, [&](const auto& one) { return ranks.contains(one->xid) ? ranks.at(one->xid) : ranks.size(); });
        for (const auto& payment : held) add(view::whole_payment_cells(*payment, now, look));
        return source.incompleteText(exported->complete_until);
    };
    return {view::whole_payment_heads(), rows};
}

void askToExportPayments(const Context& context, QWidget* parent, const std::function<CsvTable()>& table) {
    if (context.feed->outOfTouch() && !context.feed->isPast() && context.executor->hasClient())
        return context.navigator->say(PaymentsFile::tr("Cannot export: the cluster is not responding."), true);
    askToSaveCsv(context, parent, PaymentsFile::tr("Export payments"), PaymentsFile::tr("payments", "a file's name"), table);
}

QPushButton* exportPaymentsButton(const Context& context, QWidget* parent, const std::function<CsvTable()>& table) {
    QPushButton* button = widgets::quietButton(PaymentsFile::tr("Export..."), parent);
    button->setObjectName(QLatin1String(export_payments_id));
    button->setAccessibleName(PaymentsFile::tr("Export payments"));
    button->setToolTip(PaymentsFile::tr("Export all matching payments as CSV"));
    QObject::connect(button, &QPushButton::clicked, parent, [context, parent, table] { askToExportPayments(context, parent, table); });
    return button;
}

}  // namespace indoubt::console::feed
