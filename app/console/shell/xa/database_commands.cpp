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
        m_notice->offerUntilDismissed(tr("The list of attached servers has changed."), theme::Glyph::InDoubt, tr("Reload"),
                                      [this] { showAttachedServers(); });
    });
    connect(&databases, &DatabasesWindow::attachedElsewhere, this, [this](const QString& environment) {
        m_notice->offer(tr("That server belongs to another environment, which opens in a separate window."), theme::Glyph::InDoubt,
                        tr("Open window"), [environment] { openDatabases(environment); });
    });
    connect(&databases, &DatabasesWindow::passwordRefused, this, [this](const QString& server) {
        m_notice->offer(tr("%1 requires a password.").arg(server), theme::Glyph::Undetermined, tr("Enter password"),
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
    const QString elsewhere = tr("available only in the database window");
    const auto ours = [this, elsewhere] { return m_cluster.options().databases ? QString() : elsewhere; };
    const auto own = [this, ours, elsewhere] { return m_cluster.bundled() ? ours() : elsewhere; };
    const auto detach = [this, window] {
        if (const QString why = m_databases.detach(window); !why.isEmpty()) m_context.navigator->say(why, true);
    };
    add("databases.open", tr("Inspect your databases"), tr("stuck transactions in PostgreSQL and MariaDB, in a separate window"),
        Glyph::InDoubt, [] { openDatabases(); }, {});
    add(
        "databases.decisions", tr("Add a transaction manager's log"),
        tr("reads decisions from Narayana's object store or Atomikos' tmlog*.log"), Glyph::None,
        [this, window] { m_context.navigator->say(m_databases.readDecisions(window)); }, ours);
    add(
        "databases.attach", tr("Attach a database server"), {}, Glyph::None, [this, window] { m_databases.attachMore(window); }, own);
    add("databases.detach", tr("Detach a database server"), tr("the server is not modified"), Glyph::None, detach, own);
    add(
        "databases.show", tr("Reload the list of database servers"), {}, Glyph::None, [this] { showAttachedServers(); },
        [this, own] { return own().isEmpty() && m_databases.showsAll() ? tr("the list is up to date") : own(); });
    add(
        "databases.password", tr("Enter the password of a database server"), {}, Glyph::None, [this] { m_databases.askForPassword(); },
        [this, own] { return own().isEmpty() && m_databases.withoutPassword().isEmpty() ? tr("no server needs a password") : own(); });
}

void DatabaseCommands::showAttachedServers() {
    if (m_cluster.closing()) return;
    if (m_cluster.host()->busy()) {  // the start that is under way may use the previous list of servers
        const auto offerAgain = [databases = &m_databases] {
            if (!databases->showsAll()) emit databases->serversChanged(false);
        };
        connect(&m_cluster, &ClusterConnection::started, &m_databases, offerAgain, Qt::SingleShotConnection);
    } else if (m_context.executor->ordersToGo() > 0) {
        m_notice->offer(tr("Cannot reload while a bulk action is running."), theme::Glyph::Undetermined, tr("Try again"),
                        [this] { showAttachedServers(); });
    } else {
        emit restartRequested();
    }
}

}  // namespace indoubt::console::shell
