// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// Servers come and go while the window of the databases is open, and some have a password that stands in no file.
#include <QComboBox>
#include <QInputDialog>

#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "shell/xa/attach_dialog.h"
#include "support/test_main.h"
#include "xa/databases/attached.h"
#include "xa/databases/typed_passwords.h"
#include "xa/drill/stuck.h"

using namespace indoubt;
using console::shell::AttachDialog;
using databases::Attached;

class ShellAttachTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    std::unique_ptr<drill::Stuck> m_stuck;
    // The drill's servers, reached without the files of their passwords.
    std::string m_postgres, m_mariadb;
    QString m_passwords[2];

    static std::string bare(const std::string& uri) { return uri.substr(0, uri.find('?')); }
    static QString read(const std::string& uri) {
        QFile file(QString::fromStdString(uri.substr(uri.rfind('=') + 1)));
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()).trimmed() : QString();
    }
    void attach(const std::string& name, const std::string& uri) {
        auto all = Attached::read(Attached::file());
        QVERIFY(all && all->add({name, uri, "test"}) && all->write());
    }
    std::unique_ptr<tests::ConsoleUnderTest> window() {
        console::shell::Options options;
        options.databases = options.environmentGiven = options.themeGiven = true;
        options.environment = QStringLiteral("test");
        return std::make_unique<tests::ConsoleUnderTest>(options);
    }
    static std::size_t servers(tests::ConsoleUnderTest& console) {
        return console.window().live() ? console.window().host()->info().nodes.size() - 1 : 0;
    }

  private slots:
    void initTestCase() {
        auto stuck = drill::Stuck::start();
        QVERIFY2(stuck, stuck ? "" : stuck.error().message.c_str());
        m_stuck = std::move(*stuck);
        m_postgres = bare(m_stuck->postgres().uri);
        m_mariadb = bare(m_stuck->mariadb().uri);
        m_passwords[0] = read(m_stuck->postgres().uri).section(u':', -1);
        m_passwords[1] = read(m_stuck->mariadb().uri).section(u'=', -1);
    }
    void init() {
        static int list = 0;
        qputenv("INDOUBT_DATABASES", m_directory.filePath(QString::number(++list)).toUtf8());
        for (const auto& uri : {m_postgres, m_mariadb}) databases::TypedPasswords::here().forget(uri);
    }

    void the_dialog_asks_for_a_password_that_stands_in_no_file() {
        AttachDialog dialog;
        dialog.open();
        const auto type = [&](const char* field, const QString& text) {
            dialog.findChild<QLineEdit*>(QStringLiteral("attach.") + QLatin1String(field))->setText(text);
        };
        const auto password = dialog.findChild<QLineEdit*>(QStringLiteral("attach.password"));
        const auto go = dialog.findChild<QAbstractButton*>(QStringLiteral("attach.go"));
        const auto said = [&] { return dialog.findChild<QLabel*>(QStringLiteral("attach.said"))->text(); };
        QVERIFY(!password->isVisible());
        type("address", QString::fromStdString(m_mariadb));
        type("name", QStringLiteral("bank"));
        go->click();
        QTRY_VERIFY_WITH_TIMEOUT(password->isVisible(), 10'000);
        type("password", QStringLiteral("wr0ng"));
        go->click();
        QTRY_VERIFY_WITH_TIMEOUT(go->isEnabled() && said().contains(QStringLiteral("Access denied")), 10'000);
        QVERIFY(!said().contains(QStringLiteral("wr0ng")));
        type("password", m_passwords[1]);
        go->click();
        QTRY_COMPARE_WITH_TIMEOUT(dialog.result(), int(QDialog::Accepted), 10'000);
        QFile list(QString::fromStdString(Attached::file().string()));
        QVERIFY(list.open(QIODevice::ReadOnly));
        const QByteArray kept = list.readAll();
        QVERIFY2(kept.contains("bank") && !kept.contains(m_passwords[1].toUtf8()), kept);
    }

    void an_option_file_needs_a_name() {
        AttachDialog dialog;
        dialog.open();
        dialog.findChild<QComboBox*>(QStringLiteral("attach.way"))->setCurrentIndex(2);
        dialog.findChild<QLineEdit*>(QStringLiteral("attach.name"))->setText(QStringLiteral("bank"));
        dialog.findChild<QAbstractButton*>(QStringLiteral("attach.go"))->click();
        QCOMPARE(dialog.findChild<QLabel*>(QStringLiteral("attach.said"))->text(), QStringLiteral("Specify the server."));
    }

    // It was typed for the same address, which has another name in this list.
    void a_password_that_was_typed_before_stays() {
        databases::TypedPasswords::here().give(m_mariadb, m_passwords[1].toStdString());
        AttachDialog dialog;
        dialog.open();
        dialog.findChild<QLineEdit*>(QStringLiteral("attach.address"))->setText(QString::fromStdString(m_mariadb));
        dialog.findChild<QLineEdit*>(QStringLiteral("attach.name"))->setText(QStringLiteral("bank"));
        dialog.findChild<QAbstractButton*>(QStringLiteral("attach.go"))->click();
        QTRY_COMPARE_WITH_TIMEOUT(dialog.result(), int(QDialog::Accepted), 10'000);
    }

    // The cluster still starts with those that it knew.
    void a_server_that_is_attached_while_the_window_starts_is_shown_or_offered() {
        databases::TypedPasswords::here().give(m_postgres, m_passwords[0].toStdString());
        databases::TypedPasswords::here().give(m_mariadb, m_passwords[1].toStdString());
        attach("orders", m_postgres);
        const auto console = window();
        QTimer::singleShot(0, &console->window(), [&] {
            auto* dialog = qobject_cast<AttachDialog*>(QApplication::activeModalWidget());
            QVERIFY(dialog);
            dialog->findChild<QLineEdit*>(QStringLiteral("attach.address"))->setText(QString::fromStdString(m_mariadb));
            dialog->findChild<QLineEdit*>(QStringLiteral("attach.name"))->setText(QStringLiteral("bank"));
            dialog->findChild<QComboBox*>(QStringLiteral("attach.environment"))->setCurrentIndex(1);
            dialog->findChild<QAbstractButton*>(QStringLiteral("attach.go"))->click();
        });
        QVERIFY(console->context().commands->run(QStringLiteral("databases.attach")));
        const auto offered = [&] {
            const auto* notice = console->find<console::widgets::Notice>(QStringLiteral("notice"));
            return notice && notice->isVisible();
        };
        QTRY_VERIFY_WITH_TIMEOUT(servers(*console) == 2 || (console->window().live() && offered()), 30'000);
    }

    void a_server_that_could_not_be_detached_is_still_looked_at() {
        databases::TypedPasswords::here().give(m_mariadb, m_passwords[1].toStdString());
        attach("bank", m_mariadb);
        const auto console = window();
        QTRY_COMPARE_WITH_TIMEOUT(servers(*console), std::size_t{1}, 30'000);
        const QString list = QString::fromStdString(Attached::file().string());
        QVERIFY(QDir().mkpath(list + QStringLiteral(".new%1").arg(QCoreApplication::applicationPid())));  // so it cannot be written anew
        QTimer::singleShot(0, &console->window(), [] {
            if (auto* question = qobject_cast<QInputDialog*>(QApplication::activeModalWidget())) question->accept();
        });
        QVERIFY(console->context().commands->run(QStringLiteral("databases.detach")));
        const auto* notice = console->find<console::widgets::Notice>(QStringLiteral("notice"));
        QVERIFY(notice && notice->isVisible());
        QVERIFY2(notice->text().contains(list), qPrintable(notice->text()));
        QVERIFY(databases::open({.uri = m_mariadb}));  // with the password that was typed
    }

    // Once; a wrong one is said; whoever does not know it is not asked again, and can type it later.
    void a_window_asks_for_the_password_of_a_server_that_is_attached() {
        attach("orders", m_postgres);
        const auto console = window();
        const auto question = [&] { return console->find<QInputDialog>(QStringLiteral("databasePassword")); };
        QTRY_VERIFY_WITH_TIMEOUT(question(), 20'000);
        question()->setTextValue(QStringLiteral("wr0ng"));
        question()->accept();
        QTRY_VERIFY_WITH_TIMEOUT(question() && question()->labelText().contains(QStringLiteral("authentication failed")), 20'000);
        question()->reject();
        tests::drainEvents();  // deletes the dialog
        const auto* databasesWindow = console->window().findChild<console::shell::DatabasesWindow*>();
        QVERIFY(databasesWindow);
        auto* timer = databasesWindow->findChild<QTimer*>();
        QVERIFY(timer && timer->isActive());
        QTimerEvent tick(timer->timerId());
        for (int i = 0; i < 6; ++i) QCoreApplication::sendEvent(timer, &tick);
        tests::drainEvents();
        QVERIFY(!question());
        QVERIFY(console->context().commands->run(QStringLiteral("databases.password")));
        QTRY_VERIFY(question());
        question()->setTextValue(m_passwords[0]);
        question()->accept();
        QTRY_COMPARE_WITH_TIMEOUT(console->feed().view().open_transactions().size(), std::size_t{6}, 30'000);
        QVERIFY(!console->context().commands->run(QStringLiteral("databases.password")));  // nobody waits for one
    }

    void servers_that_are_attached_or_detached_meanwhile_are_shown_by_one_press() {
        for (const auto& uri : {m_postgres, m_mariadb})
            databases::TypedPasswords::here().give(uri, m_passwords[uri == m_mariadb].toStdString());
        attach("orders", m_postgres);
        const auto console = window();
        const auto open = [&] { return console->feed().view().open_transactions(); };
        QTRY_COMPARE_WITH_TIMEOUT(open().size(), std::size_t{6}, 30'000);
        const auto chosen = open().front();
        QTRY_VERIFY_WITH_TIMEOUT(console->feed().view().find(chosen)->in_doubt_hlc != 0, 30'000);
        const auto begun = console->feed().view().find(chosen)->begun_hlc;
        console->go(2);
        console->context().selection->selectPayment(chosen);

        attach("bank", m_mariadb);  // as `indoubtctl database add` does
        QTRY_VERIFY_WITH_TIMEOUT(console->find<console::widgets::Notice>(QStringLiteral("notice")), 10'000);
        QVERIFY(console->context().commands->run(QStringLiteral("databases.show")));
        QTRY_COMPARE_WITH_TIMEOUT(servers(*console), std::size_t{2}, 30'000);
        QTRY_VERIFY_WITH_TIMEOUT(console->feed().view().find(chosen), 10'000);
        QCOMPARE(console->window().places()->current(), QStringLiteral("desk"));
        QCOMPARE(console->context().selection->xid(), chosen);
        QCOMPARE(console->feed().view().find(chosen)->begun_hlc, begun);  // as old as before
        QVERIFY(!console->context().commands->run(QStringLiteral("databases.show")));

        auto all = Attached::read(Attached::file());
        QVERIFY(all && all->remove("bank") && all->write());
        QTRY_VERIFY_WITH_TIMEOUT(console->context().commands->run(QStringLiteral("databases.show")), 10'000);
        QTRY_COMPARE_WITH_TIMEOUT(servers(*console), std::size_t{1}, 30'000);
    }
};

INDOUBT_TEST(ShellAttachTest);
#include "shell_attach_test.moc"
