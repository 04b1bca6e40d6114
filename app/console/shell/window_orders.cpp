// SPDX-License-Identifier: GPL-3.0-or-later
// Many payments get their orders one after another: whoever leaves meanwhile is asked, for the rest would go without in silence.
#include "feed/text/wording.h"
#include "shell/main_window.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

void MainWindow::askToLeaveOrders() {
    if (findChild<QDialog*>(QStringLiteral("leaveOrdersDialog"))) return;
    auto& executor = m_parts->executor;
    auto* dialog = new widgets::DialogFrame(m_parts->session.environment(), m_parts->session.cluster(), tr("Stop in the middle?"), this);
    dialog->setObjectName(QStringLiteral("leaveOrdersDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    const auto words = [&executor] {
        return tr("%1 are getting their orders. What is under way is carried out; the others get none.")
            .arg(feed::counted(executor.ordersToGo(), tr("1 payment"), tr("%1 payments")));
    };
    auto* reported = dialog->addWords(words());
    dialog->setSafeButton(tr("Go on"));
    dialog->setActButton(tr("Stop and close"), false);
    connect(&executor, &feed::Executor::ordersChanged, dialog, [&executor, dialog, reported, words] {
        if (executor.ordersToGo() == 0) return dialog->reject();
        reported->setMarkup(words());
    });
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, &executor] {
        disconnect(&executor, nullptr, dialog, nullptr);
        dialog->setBusy(true, tr("What has begun ends."));
        // Queued: whoever gave the orders first tells what came of them.
        const auto leave = [this, dialog, &executor] {
            if (executor.ordersToGo() > 0 || !dialog->isVisible()) return;
            dialog->accept();
            close();  // which asks what else there is to ask
        };
        connect(&executor, &feed::Executor::ordersChanged, dialog, leave, Qt::QueuedConnection);
        executor.stopOrders();
    });
    dialog->open();
}

}  // namespace indoubt::console::shell
