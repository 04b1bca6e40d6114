// SPDX-License-Identifier: GPL-3.0-or-later
// The window of `indoubt --databases` on two real servers. Outcomes are checked by the servers' rows.
#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QFile>
#include <QLabel>
#include <QMenu>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <thread>

#include "base/doubt.h"
#include "client/api/running.h"
#include "places/xa/monitor.h"
#include "places/xa/pages.h"
#include "shell/startup/cluster_host.h"
#include "shell/xa/databases_window.h"
#include "support/test_main.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/export_dialog.h"
#include "xa/databases/mariadb_connection.h"
#include "xa/databases/postgres_connection.h"
#include "xa/databases/typed_passwords.h"
#include "xa/drill/stuck.h"
#include "xa_window/window_support.h"

using namespace indoubt;
using console::shell::DatabasesWindow;
using tests::Field;
using tests::XaUser;

// The functions share the servers and run in order. Each has its own list of attached servers and its own decision record.
class XaWindowTest : public QObject {
    Q_OBJECT
    std::unique_ptr<drill::Stuck> m_stuck;
    std::unique_ptr<QTemporaryDir> m_directory;
    std::unique_ptr<DatabasesWindow> m_window;
    XaUser m_user{};

    bool atPostgres(const std::string& sql) const {
        std::string password;
        auto connection = databases::PostgresConnection::open({.uri = m_stuck->postgres().uri, .timeout_ms = 60'000}, {}, password);
        return connection && connection->command(sql);
    }
    QString paidOrders(int from, int to) const {
        std::string password;
        auto connection = databases::PostgresConnection::open({.uri = m_stuck->postgres().uri}, {}, password);
        const auto rows =
            connection->read(QString("SELECT string_agg(id::text, ',' ORDER BY id) FROM orders WHERE paid AND id BETWEEN %1 AND %2")
                                 .arg(from)
                                 .arg(to)
                                 .toStdString());
        return rows ? QString::fromStdString(databases::text(rows->front(), 0)) : "failed";
    }
    QString atMariadb(const std::vector<std::string>& statements) const {
        std::string password, value;
        auto connection = databases::MariadbConnection::open({.uri = m_stuck->mariadb().uri}, password);
        for (const auto& sql : statements) {
            const auto rows = connection->ask(sql);
            if (!rows) return "failed";
            if (!rows->empty()) value = databases::text(rows->front(), 0);
        }
        return QString::fromStdString(value);
    }
    QString debitedAccounts(int from, int to) const {
        return atMariadb({QString("SELECT GROUP_CONCAT(id ORDER BY id) FROM bank.account WHERE cents < 100000 AND id BETWEEN %1 AND %2")
                              .arg(from)
                              .arg(to)
                              .toStdString()});
    }
    bool prepareInBoth(const std::string& gid, const std::string& xid, int row) const {
        const std::string where = " WHERE id = " + std::to_string(row);
        return atPostgres("BEGIN; UPDATE orders SET paid = true" + where + "; PREPARE TRANSACTION '" + gid + "'") &&
               atMariadb({"XA START " + xid, "UPDATE bank.account SET cents = 0" + where, "XA END " + xid, "XA PREPARE " + xid}).isEmpty();
    }
    void attachBoth() {
        QVERIFY(tests::attachServer({"pg-prod-01", m_stuck->postgres().uri}) &&
                tests::attachServer({"my-prod-01", m_stuck->mariadb().uri}));
        auto attached = databases::Attached::read(databases::Attached::file());
        attached->add_decisions(m_stuck->logs().string());
        QVERIFY(attached->write());
    }
    void openWindow(console::shell::Options options = {}) {
        options.databases = true;
        if (options.dataDirectory.isEmpty() && options.connectTarget.isEmpty()) options.dataDirectory = m_directory->filePath("data");
        m_window = std::make_unique<DatabasesWindow>(options);
        m_user = {m_window.get()};
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }
    void openPage(const char* page) { m_window->findChild<console::xa::Pages*>()->open(page); }
    static std::string withoutPassword(const std::string& uri) { return uri.substr(0, uri.find('?')); }
    static QString passwordIn(const std::string& uri, QChar separator) {
        QFile file(QString::fromStdString(uri.substr(uri.rfind('=') + 1)));
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()).trimmed().section(separator, -1) : QString();
    }

  private slots:
    void initTestCase() {
        qputenv("INDOUBT_ACTOR", "ana");
        auto stuck = drill::Stuck::start();
        QVERIFY2(stuck, stuck ? "" : stuck.error().message.c_str());
        m_stuck = std::move(*stuck);
    }
    void init() {
        m_directory = std::make_unique<QTemporaryDir>();
        qputenv("INDOUBT_DATABASES", m_directory->filePath("databases.json").toUtf8());
    }
    void cleanup() { m_window.reset(); }

    void details_show_locks_waiters_and_only_the_statement_that_agrees_with_the_log() {
        attachBoth();
        openWindow();
        const std::jthread waiter([this] { atPostgres("SET lock_timeout = '8s'; UPDATE orders SET customer = customer WHERE id = 1"); });
        QVERIFY(m_user.filter("manager:atomikos", 1));
        QCOMPARE(m_user.column(Field::Advice), QStringList{"COMMIT, certain"});
        QCOMPARE(m_user.column(Field::Servers), QStringList{"my-prod-01, pg-prod-01"});
        EVENTUALLY(m_user.text("xa.facts").contains("UPDATE orders SET customer"));
        const QString facts = m_user.text("xa.facts");
        QVERIFY2(facts.contains("locks: orders, 1 row") && facts.contains("tmlog0.log") && facts.contains("COMMIT PREPARED") &&
                     !facts.contains("to roll back"),
                 qPrintable(facts));
        QVERIFY(m_user.press("xa.copy"));
        QVERIFY2(facts.contains("to commit: " + QApplication::clipboard()->text() + '\n') &&
                     QApplication::clipboard()->text().startsWith("XA COMMIT"),
                 qPrintable(facts));
    }

    void notes_and_claims_are_recorded_and_stay_text() {
        attachBoth();
        openWindow();
        QVERIFY(m_user.filter("manager:sqlalchemy", 1));
        QVERIFY(m_user.press("xa.claim"));
        EVENTUALLY(m_user.column(Field::ClaimedBy) == QStringList{"ana"});
        QVERIFY(m_user.press("xa.note"));
        m_user.type("xa.text", "<b>ask</b> R&D");
        QVERIFY(m_user.press("dialog.act"));
        EVENTUALLY(m_user.text("xa.facts").contains("note, ana: <b>ask</b> R&D"));
        for (const auto* label : m_user.visible("xa.facts")->findChildren<QLabel*>()) QCOMPARE(label->textFormat(), Qt::PlainText);
        QVERIFY(m_user.press("xa.claim"));
        EVENTUALLY(m_user.column(Field::ClaimedBy) == QStringList{""});
    }

    void tab_reaches_every_control() {
        attachBoth();
        openWindow();
        EVENTUALLY(m_user.visible("xa.copy"));
        QStringList reached;
        for (int press = 0; press < 30; ++press) {
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
            reached << QApplication::focusWidget()->objectName();
        }
        for (const char* name : {"band.person", "xa.filter", "xa.table", "xa.resolveAll", "xa.resolve", "xa.copy"})
            QVERIFY2(reached.contains(name), name);
    }

    void a_viewer_cannot_act() {
        attachBoth();
        console::shell::Options options;
        options.role = "viewer";
        openWindow(options);
        EVENTUALLY(m_user.rows() == 6 && m_user.visible("xa.resolve"));
        for (const char* button : {"xa.resolve", "xa.resolveAll", "xa.resolveSelected", "xa.note", "xa.claim"})
            QVERIFY2(!m_user.enabled(button), button);
        QTest::keyClick(m_user.visible("xa.table"), Qt::Key_Return);
        QVERIFY(!m_user.visible("xa.resolveDialog"));
        openPage("servers");
        for (const char* button : {"xa.attach", "xa.detach", "xa.addLog", "xa.removeLog"}) QVERIFY2(!m_user.enabled(button), button);
    }

    void the_hosted_service_writes_reports_and_a_connected_window_follows_its_token() {
        attachBoth();
        openWindow();
        EVENTUALLY(m_window->service().client());
        const auto token =
            m_window->service().client()->change_users({view::UserChange::Change::add, {"ben"}, {}, "ana", "new colleague", "1"});
        QVERIFY2(token, token ? "" : token.error().message.c_str());
        QVERIFY(m_user.filter("manager:sqlalchemy", 1));
        EVENTUALLY(m_window->service().client()->list("_sa_0b7d", 1)->transactions.size() == 1);
        QVERIFY(m_user.press("xa.report"));
        EVENTUALLY(m_window->findChild<console::widgets::ExportDialog*>());
        auto* save = m_window->findChild<console::widgets::ExportDialog*>();
        QFile report(m_directory->filePath("report.html"));
        emit save->chosen(report.fileName());
        save->close();
        QVERIFY(report.open(QIODevice::ReadOnly) && report.readAll().contains("_sa_0b7d3f5a1c9e4d62a8f0375c6e1b94d2"));

        QFile tokenFile(m_directory->filePath("token"));
        QVERIFY(tokenFile.open(QIODevice::WriteOnly) && tokenFile.setPermissions(QFile::ReadOwner | QFile::WriteOwner));
        tokenFile.write(token->c_str());
        tokenFile.close();
        console::shell::Options options;
        options.connectTarget = QString::fromStdString(client::running_on(m_directory->filePath("data").toStdString())->target);
        options.tokenFile = tokenFile.fileName();
        DatabasesWindow connected(options);
        connected.show();
        const XaUser ben{&connected};
        EVENTUALLY(ben.rows() == 6 && connected.monitor().session().actor() == "ben");
        QVERIFY(!ben.enabled("xa.resolveAll"));
        QVERIFY(m_window->service().client()->change_users({view::UserChange::Change::set, {"ben", true}, {}, "ana", "on call", "2"}));
        EVENTUALLY(ben.enabled("xa.resolveAll"));

        // On another machine, the same token meets the same servers but another decision record.
        const QTemporaryDir laptop;
        QVERIFY(QFile::copy(m_directory->filePath("databases.json"), laptop.filePath("databases.json")));
        qputenv("INDOUBT_DATABASES", laptop.filePath("databases.json").toUtf8());
        DatabasesWindow remote(options);
        remote.show();
        const XaUser away{&remote};
        EVENTUALLY(away.rows() == 6 && away.text("xa.service").contains("its own decision record"));
        QVERIFY(!away.enabled("xa.resolveAll"));
    }

    void the_window_works_without_its_service_and_says_so() {
        attachBoth();
        QFile inTheWay(m_directory->filePath("data"));
        QVERIFY(inTheWay.open(QIODevice::WriteOnly));
        openWindow();
        EVENTUALLY(m_user.text("xa.service").contains("did not start") && m_user.rows() == 6);
    }

    void servers_and_logs_are_added_and_removed_without_a_restart() {
        const std::string uri = withoutPassword(m_stuck->mariadb().uri);
        const QString password = passwordIn(m_stuck->mariadb().uri, '=');
        openWindow();
        EVENTUALLY(m_user.visible("attachDialog"));
        m_user.type("attach.address", QString::fromStdString(uri));
        m_user.type("attach.name", "mariadb-production-01");
        QVERIFY(m_user.press("attach.go"));
        EVENTUALLY(m_user.visible("attach.password"));
        m_user.type("attach.password", "wr0ng");
        QVERIFY(m_user.press("attach.go"));
        EVENTUALLY(m_user.visible("attach.said") && m_user.visible<QLabel>("attach.said")->text().contains("Access denied"));
        m_user.type("attach.password", password);
        QVERIFY(m_user.press("attach.go"));
        EVENTUALLY(m_user.rows() == 4);
        QVERIFY2(!m_user.column(Field::Age).filter("at least ").isEmpty(), qPrintable(m_user.column(Field::Age).join(", ")));
        QFile list(m_directory->filePath("databases.json"));
        QVERIFY(list.open(QIODevice::ReadOnly) && !list.readAll().contains(password.toUtf8()));

        openPage("servers");
        QVERIFY(m_user.press("xa.addLog"));
        m_user.type("log.directory", QString::fromStdString(m_stuck->logs().string()));
        m_user.type("log.copied", "2999-01-01 10:00");
        QVERIFY(m_user.press("dialog.act"));
        QVERIFY(!m_user.enabled("dialog.act"));
        m_user.type("log.copied", "now");
        QVERIFY(m_user.press("dialog.act"));
        EVENTUALLY(m_user.column(0, "xa.logs").size() == 1);
        QVERIFY(databases::Attached::read(databases::Attached::file())->copied_ms(m_stuck->logs().string()) > 0);
        openPage("transactions");
        EVENTUALLY(m_user.column(Field::Advice).count("COMMIT, certain") == 2);

        openPage("servers");
        QVERIFY(m_user.press("xa.detach") && m_user.press("dialog.act"));
        EVENTUALLY(m_user.column(0, "xa.servers").isEmpty());
        QVERIFY(!databases::open({.uri = uri}));  // the typed password is forgotten
    }

    void a_missing_password_is_asked_for_and_the_list_is_incomplete_until_then() {
        QVERIFY(tests::attachServer({"orders", withoutPassword(m_stuck->postgres().uri)}));
        openWindow();
        const auto question = [&] { return m_user.visible<console::widgets::DialogFrame>("databasePassword"); };
        EVENTUALLY(question());
        m_user.type("databasePassword.text", "wr0ng");
        QVERIFY(m_user.press("dialog.act"));
        EVENTUALLY(question() && question()->findChild<QLabel*>("dialog.result")->text().contains("authentication failed"));
        question()->reject();
        QSignalSpy refreshes(&m_window->monitor(), &console::xa::Monitor::changed);
        EVENTUALLY(refreshes.size() >= 2);
        QVERIFY(!question());
        QVERIFY(m_user.text("xa.problems").contains("at orders are unknown"));
        QCOMPARE(m_user.visible("xa.empty")->findChild<QLabel*>()->text(), "The list is incomplete");
        openPage("servers");
        QVERIFY(m_user.press("xa.password"));
        EVENTUALLY(question());
        m_user.type("databasePassword.text", passwordIn(m_stuck->postgres().uri, ':'));
        QVERIFY(m_user.press("dialog.act"));
        EVENTUALLY(m_user.rows() == 6);
    }

    void the_language_changes_while_the_window_is_open() {
        attachBoth();
        openWindow();
        const auto choose = [&](const QString& language) {
            for (auto* action : m_window->findChildren<QAction*>())
                if (action->text() == language) return action->trigger();
        };
        choose("简体中文");
        EVENTUALLY(m_user.column(Field::Advice).contains("未知") && m_user.text("xa.facts").contains("建议"));
        choose("English");
        EVENTUALLY(m_user.column(Field::Advice).contains("unknown"));
    }

    void a_decision_binds_other_programs_and_a_mixed_outcome_stays_until_repaired() {
        const databases::XaId id{7, "invoice-20", "b"};
        QVERIFY(prepareInBoth(databases::gid_of(id), databases::sql_of(id), 20));
        attachBoth();
        openWindow();
        QVERIFY(m_user.filter("invoice-20", 1));
        const std::string shortId = m_user.column(Field::Id).first().toStdString();
        QVERIFY(m_user.press("xa.resolve"));
        m_user.choose(XaUser::Commit);
        m_user.visible<QComboBox>("resolve.server")->setCurrentText("Only on my-prod-01");
        QVERIFY(m_user.previewIs("1 to commit"));
        QVERIFY(m_user.resolve("the invoice was sent", "1 partly resolved"));
        QCOMPARE(debitedAccounts(20, 20), "20");

        const auto other = recovery::Recovery::open({});
        const auto refused = (*other)->resolve(
            {.transactions = {{shortId}}, .resolution = recovery::Resolution::rollback, .by = {"ben", base::verbatim("no invoice")}});
        QVERIFY(refused && refused->front().error && refused->front().resolved.empty());
        EVENTUALLY(m_user.text("xa.facts").contains("recorded decision: COMMIT, by ana"));
        QVERIFY(!m_user.text("xa.facts").contains("to roll back"));

        QVERIFY(atPostgres("ROLLBACK PREPARED '" + databases::gid_of(id) + "'"));  // which also shows that it was still prepared
        EVENTUALLY(m_user.column(Field::Advice) == QStringList{"mixed outcome"});
        QVERIFY(m_user.press("xa.repaired"));
        m_user.type("xa.text", "marked the order as paid");
        QVERIFY(m_user.press("dialog.act"));
        EVENTUALLY(m_user.rows() == 0);
    }

    void opposite_outcomes_for_the_same_name_need_a_confirmation() {
        QVERIFY(prepareInBoth("order-30", "'order-30'", 30));
        attachBoth();
        openWindow();
        QVERIFY(m_user.filter("order-30 server:pg-prod-01", 1));
        EVENTUALLY(m_user.text("xa.facts").contains("same name"));
        QVERIFY(m_user.press("xa.resolveAll"));
        m_user.choose(XaUser::Commit);
        QVERIFY(m_user.previewIs("1 to commit"));
        QVERIFY(m_user.resolve("paid", "1 committed"));
        EVENTUALLY(m_user.rows() == 0);
        QVERIFY(m_user.filter("order-30", 1));
        EVENTUALLY(m_user.text("xa.facts").contains("found prepared"));
        QVERIFY(m_user.press("xa.resolveAll"));
        m_user.choose(XaUser::RollBack);
        m_user.type("resolve.reason", "another shop's order");
        EVENTUALLY(m_user.visible("resolve.namesakes"));
        QVERIFY(!m_user.enabled("dialog.act"));
        QCOMPARE(m_user.visible<QAbstractButton>("resolve.namesakes")->text(), base::doubt_words(base::DoubtKind::namesake).button);
        m_user.visible<QAbstractButton>("resolve.namesakes")->click();
        QVERIFY(m_user.resolve("another shop's order", "1 rolled back"));
        QCOMPARE(paidOrders(30, 30), "30");
        QCOMPARE(debitedAccounts(30, 30), "");
    }

    // The logs say COMMIT for rows 1 and 3. Row 6 belongs to a subscription.
    void all_transactions_are_resolved_in_two_steps() {
        attachBoth();
        openWindow();
        EVENTUALLY(m_user.rows() == 6);
        QTest::keyClick(m_user.visible("xa.table"), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(m_user.visible("xa.table"), Qt::Key_Return);
        QVERIFY(m_user.previewIs("2 to commit, 4 skipped"));
        QCOMPARE(paidOrders(1, 6), "");
        m_user.type("resolve.count", "2");
        QVERIFY(!m_user.enabled("dialog.act"));  // without a reason
        m_user.type("resolve.count", "6");
        m_user.type("resolve.reason", "the logs say so");
        QVERIFY(!m_user.enabled("dialog.act"));  // in production, the count must match
        m_user.type("resolve.count", "2");
        m_user.type("resolve.ticket", "INC-7");
        QTest::keyClick(m_user.visible("dialog.act"), Qt::Key_Return);
        QVERIFY(m_user.enabled("resolve.reason"));  // Enter has not started anything
        QVERIFY(m_user.resolve("the logs say so", "2 committed, 4 skipped"));
        QCOMPARE(paidOrders(1, 6), "1,3");
        QCOMPARE(debitedAccounts(1, 6), "1,3");

        EVENTUALLY(m_user.rows() == 4);
        QVERIFY(m_user.press("xa.resolveAll"));
        m_user.choose(XaUser::RollBack);
        m_user.type("resolve.count", "3");
        QVERIFY(m_user.resolve("the shop has no such orders", "3 rolled back, 1 skipped"));
        EVENTUALLY(m_user.column(Field::Advice) == QStringList{"leave alone"});
        QCOMPARE(paidOrders(1, 6), "1,3");
        QCOMPARE(debitedAccounts(1, 6), "1,3");
        QCOMPARE(atMariadb({"XA RECOVER"}), "");

        openPage("history");
        m_user.type("xa.search", "decided: rollback");
        EVENTUALLY(m_user.column(5, "xa.history") == QStringList(3, "the shop has no such orders"));
    }
};

INDOUBT_TEST(XaWindowTest);
#include "xa_window_test.moc"
