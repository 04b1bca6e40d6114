// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// The Admin place on a live cluster: its shortcut and tabs, banks, payment types, invitations and applications.
#include <QClipboard>
#include <QCryptographicHash>
#include <QFile>

#include "client/api/application_calls.h"
#include "client/api/sharing.h"
#include "client/api/type_calls.h"
#include "console/support/desktop.h"
#include "console/support/pictures.h"
#include "console/support/usability.h"
#include "support/test_main.h"

using namespace indoubt;

class AdminPlaceTest : public QObject {
    Q_OBJECT

    bool open(const char* command) {
        return QTest::qWaitFor([&] { return m_console->context().commands->run(command); }, tests::wait_limit_ms);
    }
    bool previewTypes(const QByteArray& content) {
        QFile file(m_home.file("types.txt"));
        if (!file.open(QIODevice::WriteOnly) || file.write(content) < 0 || !file.flush()) return false;
        return tests::appears(*m_console, "loadTypes") && m_console->type("loadTypes.file", file.fileName()) &&
               tests::confirm(*m_console, "loadTypes");
    }
    QStringList loadedTypes() {
        QStringList names;
        const auto types = client::list_types(m_console->client());
        for (const auto& type : types.value())
            if (type.loaded) names << QString::fromStdString(type.name);
        return names;
    }
    void keep(const char* widget) { tests::keepPicture(m_console->find<QWidget>(widget)->window()->grab().toImage(), widget); }

    tests::EmptyHome m_home;
    std::unique_ptr<tests::ConsoleUnderTest> m_console;

  private slots:
    void init() {
        m_console = std::make_unique<tests::ConsoleUnderTest>(false, console::theme::ThemeChoice::Light, QSize(1280, 720));
        QVERIFY(m_console->untilLive());
    }
    void cleanup() { m_console.reset(); }

    void the_shortcuts_stay_the_same_without_the_lab() {
        m_console.reset();
        m_console =
            std::make_unique<tests::ConsoleUnderTest>(QStringList{"--data", m_home.file("production"), "--environment", "production"});
        QTRY_VERIFY(m_console->window().live());
        const QStringList places{"watch", "desk", "timeline", "log", "money", "watch", "admin"};
        for (int key = 1; key <= places.size(); ++key) {
            m_console->go(key);
            QTRY_COMPARE(m_console->window().places()->current(), places[key - 1]);
        }
        QCOMPARE(m_console->context().commands->find("open.admin")->key, QString("Ctrl+7"));
    }

    void each_command_opens_its_tab() {
        for (const auto& [command, page] : {std::pair{"cluster.settings", "settingsPage"},
                                            {"admin.banks", "banksPage"},
                                            {"people.rights", "usersPage"},
                                            {"watch.subscriptions", "subscriptionsPage"},
                                            {"recovery.review", "backupsPage"}}) {
            m_console->go(1);
            QVERIFY2(open(command) && tests::appears(*m_console, page), command);
            QTest::qWait(500);
            keep(page);
            QCOMPARE(tests::cutTexts(*m_console->find<QWidget>(page)), QStringList());
        }
        QTRY_COMPARE(m_console->text("recoverySummary"), QString("Nothing waits for a review."));
        QVERIFY(!m_console->find<QWidget>("recoveryItems") && !m_console->find<QWidget>("recovery.accept")->isEnabled());
        QVERIFY(m_console->press("admin.backup.make") && tests::appears(*m_console, "backup"));
        keep("backup");
    }

    void the_banks_are_listed_with_their_state() {
        QVERIFY(open("admin.banks"));
        QTRY_COMPARE(m_console->row("banksTable", "A"), QString("A | Hafenbank | HAFBDEH0XXX | built-in ledger | single host | up"));
        QCOMPARE(m_console->rows("banksTable").size(), 3);
        QVERIFY(m_console->click("banksTable", "A | ") && open("node.crash.A"));
        QTRY_VERIFY(m_console->rows("banksTable").first().endsWith("down"));
        QVERIFY(m_console->find<QWidget>("admin.node.store")->toolTip().contains("external accounts"));
        QVERIFY(m_console->press("admin.cluster.bank") && tests::appears(*m_console, "addBank"));
        keep("addBank");
    }

    void payment_types_are_previewed_and_then_loaded() {
        QVERIFY(open("cluster.settings"));
        QTRY_COMPARE(m_console->row("paymentTypes", "top-up"), QString("top-up | built in | debit payer amount; credit payee amount"));
        const QString legs = "debit payer amount; fee payer.bank/fees 2%; credit payee rest";
        QVERIFY(m_console->press("types.load") && previewTypes(("wages " + legs + "\nwithdraw " + legs).toUtf8()));
        QTRY_COMPARE(m_console->rows("loadTypes.changes"),
                     QStringList({"withdraw | modified | " + legs, " | previously | " + QString(legs).replace("2%", "1%"),
                                  "wages | added | " + legs}));
        QVERIFY(tests::confirm(*m_console, "loadTypes") && tests::resultOf(*m_console).contains("reason"));
        keep("loadTypes");
        QCOMPARE(loadedTypes(), QStringList());
        QVERIFY(QFile::remove(m_home.file("types.txt")));  // What was previewed is loaded.
        QVERIFY(m_console->type("loadTypes.reason", "payroll fee") && tests::confirm(*m_console, "loadTypes"));
        QTRY_COMPARE(m_console->row("paymentTypes", "wages"), "wages | loaded | " + legs);
        QCOMPARE(loadedTypes(), QStringList({"withdraw", "wages"}));
        QCOMPARE(m_console->client().orders({}).value().orders.front().reason.english(), std::string("payroll fee"));

        QVERIFY(m_console->press("types.load") && previewTypes(("withdraw " + legs).toUtf8()));
        QTRY_COMPARE(m_console->rows("loadTypes.changes"), QStringList{"wages | removed | " + legs});
    }

    void a_bad_file_of_types_changes_nothing() {
        QVERIFY(open("cluster.settings") && m_console->press("types.load") && previewTypes("# fees\nwages debit nobody"));
        QVERIFY2(tests::resultOf(*m_console).contains("types.txt: line 2"), qPrintable(tests::resultOf(*m_console)));
        QCOMPARE(m_console->find<QAbstractButton>("dialog.act")->text(), QString("Preview"));
        QVERIFY(previewTypes("wages debit payer amount; fee P/fees 1%; credit payee rest"));
        QTRY_COMPARE(m_console->rows("loadTypes.changes").size(), 1);
        QVERIFY(m_console->type("loadTypes.reason", "no such bank") && tests::confirm(*m_console, "loadTypes"));
        QVERIFY2(tests::resultOf(*m_console).contains("there is no bank P"), qPrintable(tests::resultOf(*m_console)));
        QCOMPARE(loadedTypes(), QStringList());
        QVERIFY(m_console->press("dialog.safe"));
        m_console->feed().pause();
        QTRY_COMPARE(m_console->find<QWidget>("types.load")->toolTip(), QString("History is read-only"));
    }

    void an_invitation_is_pending_until_it_is_accepted() {
        QVERIFY(open("cluster.settings") && !m_console->find<QWidget>("settings.invite")->isEnabled());
        QVERIFY(m_console->press("settings.share") && tests::appears(*m_console, "settings") &&
                m_console->type("settings.address", "127.0.0.1:0"));
        keep("settings");
        QVERIFY(tests::confirm(*m_console, "settings"));
        QTRY_VERIFY(m_console->text("settings.sharing").contains("Users can connect to 127.0.0.1:"));
        QVERIFY(open("people.rights"));
        for (const QString name : {"Ben", "Chen"}) {
            QVERIFY(m_console->press("users.add") && tests::appears(*m_console, "user") && m_console->type("user.name", name));
            QTRY_VERIFY(m_console->find<QComboBox>("user.kind")->currentText().contains("invitation"));
            QVERIFY(tests::confirm(*m_console, "user") && tests::resultOf(*m_console).contains(m_home.file(name + ".invitation")));
            keep("user");
            QVERIFY(m_console->press("dialog.safe"));
            QTRY_COMPARE(m_console->row("peopleTable", name), name + " | view | invited");
        }
        QVERIFY(client::accept_invitation(m_home.file("Ben.invitation").toStdString(), {}).ok());
        QTRY_COMPARE(m_console->row("peopleTable", "Ben"), QString("Ben | view | has access"));
        QVERIFY(m_console->row("peopleTable", "Chen").contains("invited"));
        keep("peopleTable");
        QVERIFY(m_console->client().change_users({view::UserChange::Change::token, {"Chen"}, {}, "test", {}, "token"}).ok());
        QTRY_COMPARE(m_console->row("peopleTable", "Chen"), QString("Chen | view | has access"));
    }

    void an_application_is_added_changed_and_removed() {
        m_console.reset();
        m_console = std::make_unique<tests::ConsoleUnderTest>(QStringList{"--data", m_home.file("cluster")});
        QVERIFY(m_console->untilLive());
        const QString shop = "LU289990000000471200", customer = "DE37900000010000471108";
        const auto isStored = [&](const QString& token) {
            QFile file(m_home.file("cluster/people.json"));
            return file.open(QIODevice::ReadOnly) &&
                   file.readAll().contains(QCryptographicHash::hash(token.toUtf8(), QCryptographicHash::Sha256).toHex());
        };
        const auto shownToken = [&] {
            return tests::appears(*m_console, "application.token") ? m_console->find<QLineEdit>("application.token")->text() : QString();
        };
        QVERIFY(open("people.rights") && tests::appears(*m_console, "applications.empty"));
        QVERIFY(!m_console->find<QWidget>("applications.set")->isEnabled());
        keep("applications.empty");

        QVERIFY(m_console->press("applications.add") && tests::appears(*m_console, "application"));
        QVERIFY(!m_console->find<QWidget>("application.consent"));
        m_console->find<QComboBox>("application.role")->setCurrentIndex(1);
        QVERIFY(m_console->text("application.consent").contains("consent"));
        QTRY_COMPARE(tests::pageFaults(*m_console->find<QDialog>("application")), QStringList());
        QVERIFY(m_console->type("application.name", "shop") && m_console->type("application.accounts", shop) &&
                m_console->type("application.limit", "500") && tests::confirm(*m_console, "application"));
        QVERIFY2(tests::resultOf(*m_console).contains("both limits"), qPrintable(tests::resultOf(*m_console)));
        keep("application");
        QVERIFY(m_console->type("application.daily", "20000") && tests::confirm(*m_console, "application"));
        const QString first = shownToken();
        QVERIFY(isStored(first) && tests::confirm(*m_console, "application"));
        QCOMPARE(QGuiApplication::clipboard()->text(), first);
        keep("application.token");
        QTRY_COMPARE(tests::dialogFaults(*m_console->find<QDialog>("application")), QStringList());
        QVERIFY(m_console->press("dialog.safe"));
        QTRY_COMPARE(m_console->rows("applicationsTable"), QStringList{"shop | collects | 500.00 EUR | 20,000.00 EUR | 100 | " + shop});
        keep("applicationsTable");
        QTRY_COMPARE(tests::pageFaults(m_console->window()), QStringList());

        QVERIFY(m_console->click("applicationsTable", "shop") && m_console->press("applications.set") &&
                tests::appears(*m_console, "application"));
        m_console->find<QLineEdit>("application.accounts")->setText(shop + ", NOBODY");
        QVERIFY(tests::confirm(*m_console, "application") && tests::resultOf(*m_console).contains("NOBODY"));
        m_console->find<QLineEdit>("application.accounts")->setText(shop + ", " + customer);
        QVERIFY(tests::confirm(*m_console, "application"));
        QTRY_VERIFY(m_console->row("applicationsTable", "shop").contains(customer));
        QVERIFY(m_console->row("applicationsTable", "shop").startsWith("shop | collects | 500.00 EUR | 20,000.00 EUR | 100 | "));
        QVERIFY(isStored(first));

        QVERIFY(m_console->press("applications.token") && tests::confirm(*m_console, "application"));
        QVERIFY(isStored(shownToken()) && !isStored(first) && m_console->press("dialog.safe"));
        QVERIFY(m_console->press("applications.remove") && tests::appears(*m_console, "application"));
        QTRY_COMPARE(m_console->text("application.left"), QString("No payments are left scheduled or held."));
        QVERIFY(tests::confirm(*m_console, "application"));
        QVERIFY(tests::appears(*m_console, "applications.empty") && client::list_applications(m_console->client()).value().empty());
    }

    void an_invitation_opens_from_the_command_line() {
        m_console.reset();
        const QString file = m_home.file("Ben.invitation");
        QVERIFY(!console::shell::parseOptions({"indoubt", file, "--data", "other"}).ok());
        QVERIFY(!console::shell::parseOptions({"indoubt", file, file}).ok());
        m_console = std::make_unique<tests::ConsoleUnderTest>(QStringList{file});
        QVERIFY(tests::appears(*m_console, "connect") && !m_console->window().host()->busy() && !m_console->window().live());
        QCOMPARE(m_console->find<QLineEdit>("connect.target")->text(), file);
    }
};

INDOUBT_TEST(AdminPlaceTest);
#include "admin_place_test.moc"
