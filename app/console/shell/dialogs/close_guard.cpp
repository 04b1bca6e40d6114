// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/close_guard.h"

#include <QApplication>
#include <algorithm>

#include "feed/text/wording.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

CloseGuard::CloseGuard(Parts& parts, ClusterConnection& cluster, QWidget* window)
    : QObject(window), m_parts(parts), m_cluster(cluster), m_window(window) {}

bool CloseGuard::mayClose() {
    for (QWidget* window : QApplication::topLevelWidgets())  // A running class asks before its results are lost.
        if (!m_confirmed && window->objectName() == u"classroomWindow" && !window->close()) return false;
    return m_confirmed || !ask([this] { closeWithoutAsking(); });
}

void CloseGuard::leave(std::function<void()> then) {
    if (!ask(std::move(then))) m_then();
}

bool CloseGuard::ask(std::function<void()> then) {
    m_then = std::move(then);
    if (m_parts.file.busy())
        askAboutFile();
    else if (m_parts.executor.ordersToGo() > 0)
        askAboutBulkAction();
    else if (const auto payments = leftInDoubt(); payments > 0 || stopsRealWork())
        askAboutCluster(payments);
    else
        return false;
    return true;
}

void CloseGuard::askNext() { leave(m_then); }

void CloseGuard::closeWithoutAsking() {
    m_confirmed = true;
    m_window->close();
}

// A bundled cluster stops with its window, and its payments in doubt cannot be resolved until it starts again.
std::uint64_t CloseGuard::leftInDoubt() const {
    if (!m_cluster.live() || !m_cluster.bundled() || m_parts.feed.outOfTouch()) return 0;
    const auto counters = m_parts.feed.newest().counters(m_parts.feed.liveHlc());
    return std::max({counters.stuck, counters.blocked, counters.not_delivered});
}

bool CloseGuard::stopsRealWork() const {
    const bool othersDependOnIt = !m_parts.session.isPractice() || !m_cluster.sharing().address.empty();
    return m_cluster.live() && m_cluster.bundled() && othersDependOnIt;
}

// Returns null if that dialog is open already.
widgets::DialogFrame* CloseGuard::newDialog(const char* name, const QString& title, const QString& safe, const QString& act) {
    if (m_window->findChild<QDialog*>(QLatin1String(name))) return nullptr;
    auto* dialog = new widgets::DialogFrame(m_parts.session.environment(), m_parts.session.cluster(), title, m_window);
    dialog->setObjectName(QLatin1String(name));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setSafeButton(safe);
    dialog->setActButton(act, false);
    return dialog;
}

void CloseGuard::askAboutFile() {
    auto& file = m_parts.file;
    auto* dialog = newDialog("leaveFileDialog", tr("Stop importing %1?").arg(file.name()), tr("Continue import"), tr("Stop and close"));
    if (!dialog) return;
    dialog->addWords(tr("%1 of %2 payments are finished. Payments in progress will finish, and no new ones will start. To pay the rest, "
                        "open the file again. Nothing is paid twice.")
                         .arg(feed::countText(file.done()), feed::countText(file.toDo())));
    connect(&file, &imports::FileRun::finished, dialog, &QDialog::reject);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, &file] {
        disconnect(&file, nullptr, dialog, nullptr);
        dialog->setBusy(true, tr("Finishing the work in progress..."));
        connect(&file, &imports::FileRun::changed, dialog, [this, dialog, &file] {
            if (file.busy()) return;
            disconnect(&file, nullptr, dialog, nullptr);
            dialog->accept();
            askNext();
        });
        file.stop();
    });
    dialog->open();
}

void CloseGuard::askAboutBulkAction() {
    auto& executor = m_parts.executor;
    auto* dialog = newDialog("leaveOrdersDialog", tr("Stop the bulk action?"), tr("Continue"), tr("Stop and close"));
    if (!dialog) return;
    const auto words = [&executor] {
        return tr("The bulk action has %1 left. Actions in progress will finish, and the rest will be skipped.")
            .arg(feed::counted(executor.ordersToGo(), tr("1 payment"), tr("%1 payments")));
    };
    auto* label = dialog->addWords(words());
    connect(&executor, &feed::Executor::ordersChanged, dialog, [&executor, dialog, label, words] {
        if (executor.ordersToGo() == 0) return dialog->reject();
        label->setMarkup(words());
    });
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, &executor] {
        disconnect(&executor, nullptr, dialog, nullptr);
        dialog->setBusy(true, tr("Finishing the work in progress..."));
        const auto proceed = [this, dialog, &executor] {
            if (executor.ordersToGo() > 0 || !dialog->isVisible()) return;
            dialog->accept();
            askNext();
        };
        // The connection is queued so that the bulk action reports its result first.
        connect(&executor, &feed::Executor::ordersChanged, dialog, proceed, Qt::QueuedConnection);
        executor.stopOrders();
    });
    dialog->open();
}

void CloseGuard::askAboutCluster(std::uint64_t payments) {
    auto* dialog = newDialog("closeDialog", tr("Keep the cluster running?"), tr("Cancel"), tr("Keep it running in the background"));
    if (!dialog) return;
    dialog->addWords(
        tr("The cluster runs in this window. If you stop it, its other clients are disconnected, and it makes no scheduled payments until "
           "it starts again."));
    if (payments > 0)
        dialog->addWords(tr("%1 until then. Holds and locks stay in place.")
                             .arg(feed::counted(payments, tr("1 payment stays stuck"), tr("%1 payments stay stuck"))));
    dialog->actButton()->setObjectName(QStringLiteral("close.keep"));
    auto* stop = widgets::secondaryButton(tr("Stop the cluster"), dialog);
    stop->setObjectName(QStringLiteral("close.stop"));
    dialog->addButton(stop);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog] {
        dialog->accept();
        m_cluster.handOver(m_then);
    });
    connect(stop, &QPushButton::clicked, this, [this, dialog] {
        dialog->accept();
        m_then();
    });
    dialog->open();
}

}  // namespace indoubt::console::shell
