// SPDX-License-Identifier: GPL-3.0-or-later
// The window of the user's own databases: which servers it shows, and their passwords.
#include "shell/frame/place_stack.h"
#include "shell/main_window.h"
#include "shell/tour/traffic.h"
#include "ui/widgets/alert_bar.h"

namespace indoubt::console::shell {

void MainWindow::addDatabaseCommands() {
    auto& commands = m_parts->commands;
    const auto ours = [this] { return m_options.databases ? QString() : tr("only in the window of your databases"); };
    const auto own = [this, ours] { return m_options.connectTarget.isEmpty() ? ours() : tr("only in the window of your databases"); };
    commands.add(this, {QStringLiteral("databases.open"),
                        tr("Look at my databases"),
                        tr("what is stuck in PostgreSQL and MariaDB, in a window of its own"),
                        {},
                        theme::Glyph::InDoubt,
                        [] { openDatabases(); },
                        {}});
    commands.add(this, {QStringLiteral("databases.decisions"),
                        tr("Read the decisions of a transaction manager"),
                        tr("Narayana's object store, Atomikos' tmlog*.log"),
                        {},
                        theme::Glyph::None,
                        [this] { m_parts->navigator.say(m_databases.readDecisions(this)); },
                        ours});
    commands.add(this, {QStringLiteral("databases.attach"),
                        tr("Attach a database server"),
                        {},
                        {},
                        theme::Glyph::None,
                        [this] { m_databases.attachMore(this); },
                        own});
    commands.add(this, {QStringLiteral("databases.detach"),
                        tr("Detach a database server"),
                        tr("nothing changes there"),
                        {},
                        theme::Glyph::None,
                        [this] {
                            if (const QString why = m_databases.detach(this); !why.isEmpty()) m_parts->navigator.say(why, true);
                        },
                        own});
    commands.add(this, {QStringLiteral("databases.show"),
                        tr("Show the database servers that are attached now"),
                        {},
                        {},
                        theme::Glyph::None,
                        [this] { showOtherDatabases(); },
                        [this, own] {
                            const QString why = own();
                            return why.isEmpty() && m_databases.showsAll() ? tr("this window shows them all") : why;
                        }});
    commands.add(this, {QStringLiteral("databases.password"),
                        tr("Type the password of a database server"),
                        {},
                        {},
                        theme::Glyph::None,
                        [this] { m_databases.askForPassword(); },
                        [this, own] {
                            const QString why = own();
                            return why.isEmpty() && m_databases.withoutPassword().isEmpty() ? tr("no server waits for one") : why;
                        }});
}

// Once: these outlast another language.
void MainWindow::connectDatabases() {
    m_parts->session.setDatabases(m_options.databases);
    connect(&m_databases, &DatabasesWindow::serversChanged, this, [this](bool here) {
        if (here) return showOtherDatabases();
        m_offered = [this] { showOtherDatabases(); };
        m_notice->keep(tr("Other database servers are attached now."), theme::Glyph::InDoubt, tr("Show them"));
    });
    connect(&m_databases, &DatabasesWindow::attachedElsewhere, this, [this](const QString& environment) {
        offer(tr("That server belongs to another environment, which has a window of its own."), theme::Glyph::InDoubt, tr("Open it"),
              [environment] { openDatabases(environment); });
    });
    connect(&m_databases, &DatabasesWindow::passwordRefused, this, [this](const QString& server) {
        offer(tr("%1 cannot be looked at without its password.").arg(server), theme::Glyph::Undetermined, tr("Type it"),
              [this] { m_databases.askForPassword(); });
    });
}

// A cluster keeps its nodes for as long as it runs, so this one begins anew. Place, filters and what is chosen stay.
void MainWindow::showOtherDatabases() {
    if (m_closing) return;
    if (m_host->busy()) {  // it may have begun with those that it knew
        const auto offerOthers = [this] {
            if (!m_databases.showsAll()) emit m_databases.serversChanged(false);
        };
        connect(this, &MainWindow::becameLive, this, offerOthers, Qt::SingleShotConnection);
        return;
    }
    if (m_parts->executor.ordersToGo() > 0)
        return offer(tr("Not now: transactions are getting their orders, and would go without."), theme::Glyph::Undetermined,
                     tr("Try again"), [this] { showOtherDatabases(); });
    saveLayout();
    connect(
        this, &MainWindow::becameLive, this, [this, place = m_places->current()] { openPlace(place); }, Qt::SingleShotConnection);
    m_live = false;
    showStarting();
    m_traffic->setClient(nullptr);
    m_parts->feed.detach();
    m_parts->executor.setClient(nullptr);
    m_host->stop();  // once it has stopped, it is started with what is attached now
}

}  // namespace indoubt::console::shell
