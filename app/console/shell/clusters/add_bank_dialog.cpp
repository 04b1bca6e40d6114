// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/clusters/add_bank_dialog.h"

#include <QFormLayout>
#include <QLineEdit>

#include "client/maintenance/new_cluster.h"
#include "feed/text/wording.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

namespace {

base::Result<> addBank(const std::string& directory, const hosts::Change& change, const std::stop_token& stop) {
    const auto plan = maintenance::plan_change(directory, change);
    if (!plan) return plan.error();
    hosts::Configuration tested = plan->after;
    tested.accounts = change.accounts;
    if (auto works = maintenance::test_accounts(tested, stop); !works) return works;
    return maintenance::store_change(plan->after, directory);
}

}  // namespace

AddBankDialog::AddBankDialog(const feed::Context& context, const QString& directory, base::NodeId node, QWidget* parent)
    : JobDialog(context, "addBank", tr("Add the bank %1").arg(feed::qs(node.name())), Scope::OpenCluster, parent) {
    form()->addRow(
        addWords(tr("The cluster restarts, which disconnects other clients and removes injected faults. A bank cannot be removed again.")));
    const QLineEdit* name = addLine("name", tr("Name"));
    const QLineEdit* bic = addLine("bic", QStringLiteral("BIC"));
    QLineEdit* accounts = addLine("accounts", tr("Accounts"), tr("built-in ledger"));
    accounts->setToolTip(tr("For your own accounts, enter a postgresql://, mysql://, mariadb:// or grpc:// address."));
    setActButton(tr("Add and restart"), false);
    connect(this, &DialogFrame::acted, this, [=, this] {
        hosts::Change change{{{node, hosts::typed_bank(typed(bic), typed(name))}}};
        if (!typed(accounts).empty()) change.accounts[node] = typed(accounts);
        start(
            tr("Changing the configuration..."),
            [=](feed::Job& job) { return addBank(directory.toStdString(), change, job.stop.get_token()); },
            [this](const base::Ok&) {
                accept();
                emit added();
            });
    });
}

}  // namespace indoubt::console::shell
