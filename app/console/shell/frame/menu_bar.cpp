// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/frame/menu_bar.h"

#include <QShortcut>

#include "ui/widgets/typed_text.h"

namespace indoubt::console::shell {

MenuBar::MenuBar(const feed::Context& context, QWidget* parent) : QMenuBar(parent), m_context(context) {
    setAccessibleName(tr("Menu bar"));
    addCommandMenu("file", tr("&File"),
                   {"cluster.new", "cluster.connect", "cluster.directory", "cluster.open.", "cluster.close", "-", "file.open",
                    "payments.export", "-", "databases.open", "lessons.open", "-", "app.quit"});
    addCommandMenu("edit", tr("&Edit"), {"find.anything", "find.filter", "-", "copy.ticket", "desk.all", "-", "app.preferences"});
    addCommandMenu("view", tr("&View"),
                   {"open.watch", "open.desk", "open.timeline", "open.log", "open.money", "open.lab", "-", "time.pause", "time.live",
                    "time.go", "-", "view.larger", "view.smaller", "view.usual", "view.full", "window.tearoff"});
    addCommandMenu("payments", tr("&Payments"),
                   {"payment.new", "payment.file", "trade.settle", "trade.import", "margin.run", "money.parked", "desk.review", "-",
                    "money.payer", "money.payee", "payment.claim", "payment.note", "payment.retry", "payment.rollback", "payment.commit",
                    "payment.force", "-", "cause.retry", "cause.deliver"});
    addCommandMenu(
        "books", tr("&Books"),
        {"money.open", "accounts.import", "money.instruments", "statement.export", "statement.reconcile", "books.trial", "books.journal",
         "money.loans", "money.positions", "money.risk", "-", "report.day", "report.shift", "report.payment", "report.incident"});
    addCommandMenu("cluster", tr("&Cluster"),
                   {"cluster.settings", "people.rights", "watch.alerts", "watch.incidents", "watch.subscriptions", "-", "cluster.bank",
                    "backup.make", "backup.restore", "log.verify", "recovery.review", "-", "node.", "open.lab.faults", "fault.clear",
                    "traffic.start", "traffic.stop", "sandbox.protocol"});
    addCommandMenu("help", tr("&Help"), {"help.manual", "help.keys", "story.begin", "-", "help.about"});
    connect(new QShortcut(Qt::Key_F10, this), &QShortcut::activated, this, [this] { setActiveAction(actions().first()); });
}

// A menu is filled when it opens, because commands come and go with nodes and clusters.
void MenuBar::addCommandMenu(const char* name, const QString& title, const QStringList& entries) {
    QMenu* menu = addMenu(title);
    menu->setObjectName(QStringLiteral("menu.") + QLatin1String(name));
    menu->setProperty("entries", entries);
    menu->setToolTipsVisible(true);
    connect(menu, &QMenu::aboutToShow, this, [this, menu, entries] { fill(*menu, entries); });
}

void MenuBar::fill(QMenu& menu, const QStringList& entries) {
    qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    menu.clear();
    for (const QString& entry : entries) {
        if (entry == u'-') {
            menu.addSeparator();
        } else if (entry.endsWith(u'.')) {
            const bool nodes = entry == QLatin1String("node.");
            if (!nodes) emit aboutToListClusters();
            QMenu* below = menu.addMenu(nodes ? tr("Nodes") : tr("Recent clusters"));
            below->setToolTipsVisible(true);
            // Of the many commands for nodes, only those that apply are listed.
            for (const feed::Command& command : m_context.commands->list())
                if (command.id.startsWith(entry) && (!nodes || !command.whyNot || command.whyNot().isEmpty()))
                    addCommand(*below, command, command.detail);
            below->setEnabled(!below->isEmpty());
        } else if (const auto command = m_context.commands->find(entry)) {
            addCommand(menu, *command, command->key);
        }
    }
}

void MenuBar::addCommand(QMenu& menu, const feed::Command& command, const QString& hint) {
    const QString why = command.whyNot ? command.whyNot() : QString();
    QAction* action = menu.addAction(widgets::buttonText(command.text) + (hint.isEmpty() ? QString() : u'\t' + hint));
    action->setData(command.id);
    action->setEnabled(why.isEmpty());
    action->setToolTip(why.isEmpty() ? command.detail : tr("Not available: %1.").arg(why));
    // A command may delete the menu bar, so it runs after the menu has returned.
    connect(
        action, &QAction::triggered, m_context.navigator, [navigator = m_context.navigator, id = command.id] { navigator->run(id); },
        Qt::QueuedConnection);
}

}  // namespace indoubt::console::shell
