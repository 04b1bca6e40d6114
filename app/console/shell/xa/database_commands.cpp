// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/xa/database_commands.h"

#include "shell/frame/action_notice.h"
#include "shell/xa/databases_window.h"

namespace indoubt::console::shell {

DatabaseCommands::DatabaseCommands(const feed::Context& context, const ClusterConnection& cluster, DatabasesWindow& databases,
                                   ActionNotice* notice, QObject* parent)
    : QObject(parent), m_context(context), m_cluster(cluster), m_databases(databases), m_notice(notice) {
    connect(&databases, &DatabasesWindow::serversChanged, this, [this](bool here) {
        if (here) return showAttachedServers();
        m_notice->offerUntilDismissed(tr("Other database servers are attached now."), theme::Glyph::InDoubt, tr("Show them"),
                                      [this] { showAttachedServers(); });
    });
    connect(&databases, &DatabasesWindow::attachedElsewhere, this, [this](const QString& environment) {
        m_notice->offer(tr("That server belongs to another environment, which has a window of its own."), theme::Glyph::InDoubt,
                        tr("Open it"), [environment] { openDatabases(environment); });
    });
    connect(&databases, &DatabasesWindow::passwordRefused, this, [this](const QString& server) {
        m_notice->offer(tr("%1 cannot be looked at without its password.").arg(server), theme::Glyph::Undetermined, tr("Type it"),
                        [this] { m_databases.askForPassword(); });
    });
}

void DatabaseCommands::addCommands() {
    using theme::Glyph;
    QWidget* window = m_notice->window();
    const auto add = [this](const char* id, const QString& text, const QString& detail, Glyph glyph, std::function<void()> run,
                            std::function<QString()> whyNot) {
        m_context.commands->add(this, {QLatin1String(id), text, detail, {}, glyph, std::move(run), std::move(whyNot)});
    };
    const QString elsewhere = tr("only in the window of your databases");
    const auto ours = [this, elsewhere] { return m_cluster.options().databases ? QString() : elsewhere; };
    const auto own = [this, ours, elsewhere] { return m_cluster.bundled() ? ours() : elsewhere; };
    const auto detach = [this, window] {
        if (const QString why = m_databases.detach(window); !why.isEmpty()) m_context.navigator->say(why, true);
    };
    add("databases.open", tr("Look at my databases"), tr("what is stuck in PostgreSQL and MariaDB, in a window of its own"), Glyph::InDoubt,
        [] { openDatabases(); }, {});
    add(
        "databases.decisions", tr("Read the decisions of a transaction manager"), tr("Narayana's object store, Atomikos' tmlog*.log"),
        Glyph::None, [this, window] { m_context.navigator->say(m_databases.readDecisions(window)); }, ours);
    add(
        "databases.attach", tr("Attach a database server"), {}, Glyph::None, [this, window] { m_databases.attachMore(window); }, own);
    add("databases.detach", tr("Detach a database server"), tr("nothing changes there"), Glyph::None, detach, own);
    add(
        "databases.show", tr("Show the database servers that are attached now"), {}, Glyph::None, [this] { showAttachedServers(); },
        [this, own] { return own().isEmpty() && m_databases.showsAll() ? tr("this window shows them all") : own(); });
    add(
        "databases.password", tr("Type the password of a database server"), {}, Glyph::None, [this] { m_databases.askForPassword(); },
        [this, own] { return own().isEmpty() && m_databases.withoutPassword().isEmpty() ? tr("no server waits for one") : own(); });
}

void DatabaseCommands::showAttachedServers() {
    if (m_cluster.closing()) return;
    if (m_cluster.host()->busy()) {  // the start that is under way may use the previous list of servers
        const auto offerAgain = [databases = &m_databases] {
            if (!databases->showsAll()) emit databases->serversChanged(false);
        };
        connect(&m_cluster, &ClusterConnection::started, &m_databases, offerAgain, Qt::SingleShotConnection);
    } else if (m_context.executor->ordersToGo() > 0) {
        m_notice->offer(tr("Not now: transactions are getting their orders, and would go without."), theme::Glyph::Undetermined,
                        tr("Try again"), [this] { showAttachedServers(); });
    } else {
        emit restartRequested();
    }
}

}  // namespace indoubt::console::shell
