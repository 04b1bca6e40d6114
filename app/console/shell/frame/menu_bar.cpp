// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/frame/menu_bar.h"

#include <QRegularExpression>
#include <QShortcut>

#include "ui/widgets/typed_text.h"

namespace indoubt::console::shell {

namespace {

constexpr qsizetype menu_entries_max = 10;

// Gives each entry the first letter of one of its words that no earlier entry has.
void addMnemonics(const QMenu& menu) {
    static const QRegularExpression initial(QStringLiteral("\\b[A-Za-z]"));
    QString taken;
    for (QAction* action : menu.actions())
        for (const auto& letter : initial.globalMatch(action->text().section(u'\t', 0, 0))) {
            if (taken.contains(letter.captured(), Qt::CaseInsensitive)) continue;
            taken += letter.captured();
            action->setText(action->text().insert(letter.capturedStart(), u'&'));
            break;
        }
}

}  // namespace

MenuBar::MenuBar(const feed::Context& context, QWidget* parent) : QMenuBar(parent), m_context(context) {
    setAccessibleName(tr("Menu bar"));
    m_submenus = {
        {"recent", {tr("Recent"), {"cluster.open."}}},
        {"places", {tr("Go to"), {"open.watch", "open.desk", "open.log", "open.money", "open.lab", "open.admin"}}},
        {"zoom", {tr("Zoom"), {"view.larger", "view.smaller", "view.usual"}}},
        {"close", {tr("Close as"), {"payment.closePaid", "payment.closeUnpaid"}}},
        {"traffic", {tr("Traffic"), {"traffic.start", "traffic.morning", "traffic.faster", "traffic.slower", "traffic.stop"}}},
        {"nodes", {tr("Nodes"), {"node."}}},
    };
    addCommandMenu("file", tr("&File"),
                   {"cluster.new", "cluster.connect", "cluster.directory", "recent", "cluster.close", "-", "file.open", "payments.export",
                    "-", "databases.open", "-", "app.quit"});
    addCommandMenu("edit", tr("&Edit"), {"find.anything", "find.filter", "-", "copy.ticket", "desk.all", "-", "app.preferences"});
    addCommandMenu("view", tr("&View"),
                   {"places", "open.timeline", "-", "time.pause", "time.live", "time.go", "-", "zoom", "view.full", "window.tearoff"});
    addCommandMenu("payments", tr("&Payment"),
                   {"payment.new", "payment.file", "-", "payment.claim", "payment.note", "payment.retry", "report.payment", "-",
                    "payment.rollback", "payment.commit", "payment.force", "close"});
    addCommandMenu("cluster", tr("&Cluster"),
                   {"traffic", "open.lab.faults", "fault.clear", "nodes", "-", "cause.retry", "cause.deliver", "-", "backup.make",
                    "cluster.settings"});
    addCommandMenu("help", tr("&Help"), {"help.manual", "help.keys", "story.begin", "lessons.open", "-", "help.about"});
    connect(new QShortcut(Qt::Key_F10, this), &QShortcut::activated, this, [this] { setActiveAction(actions().first()); });
}

// A menu is filled when it opens, because commands come and go with nodes and clusters.
void MenuBar::addCommandMenu(const char* name, const QString& title, const QStringList& entries) {
    QMenu* menu = addMenu(title);
    menu->setObjectName(QStringLiteral("menu.") + QLatin1String(name));
    connect(menu, &QMenu::aboutToShow, this, [this, menu, entries] {
        qDeleteAll(menu->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
        menu->clear();
        if (entries.contains(QLatin1String("recent"))) emit aboutToListClusters();
        fill(*menu, entries);
    });
}

void MenuBar::fill(QMenu& menu, const QStringList& entries) {
    menu.setToolTipsVisible(true);
    if (entries.first().endsWith(u'.')) return fillByPrefix(&menu, entries.first());
    for (const QString& entry : entries) {
        if (entry == u'-') {
            menu.addSeparator();
        } else if (const auto submenu = m_submenus.constFind(entry); submenu != m_submenus.cend()) {
            QMenu* below = menu.addMenu(submenu->first);
            fill(*below, submenu->second);
            below->setEnabled(!below->isEmpty());
        } else if (const auto command = m_context.commands->find(entry)) {
            addCommand(menu, *command, command->key);
        }
    }
    addMnemonics(menu);
}

void MenuBar::fillByPrefix(QMenu* menu, const QString& prefix) {
    // Of the many commands for nodes, only those that apply are listed.
    QList<feed::Command> commands = m_context.commands->list();
    commands.removeIf([&prefix](const feed::Command& command) {
        return !command.id.startsWith(prefix) || (prefix == u"node." && command.whyNot && !command.whyNot().isEmpty());
    });
    for (qsizetype i = 0; i < commands.size(); ++i) {
        if (menu->actions().size() == menu_entries_max - 1 && i + 1 < commands.size()) menu = menu->addMenu(tr("More"));
        addCommand(*menu, commands[i], commands[i].detail);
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
