// SPDX-License-Identifier: GPL-3.0-or-later
// The settings and saved connections that release 0.5.0 wrote (format-fixtures.md).
#include "client/api/contexts.h"
#include "console/support/desktop.h"
#include "places/watch/payments_model.h"
#include "shell/startup/language.h"
#include "shell/startup/stored_filters.h"
#include "support/paths.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"

using namespace indoubt;
using namespace indoubt::console;

class ShellOlderSettingsTest : public QObject {
    Q_OBJECT

    static bool install(const QString& name, const QString& target) {
        QFile::remove(target);
        return QDir().mkpath(QFileInfo(target).path()) && QFile::copy(tests::in_source("tests/formats/9/console/" + name), target) &&
               QFile::setPermissions(target, QFile::ReadOwner | QFile::WriteOwner);
    }

    static bool hasPinnedFilter(const QWidget& window, const QString& name, const QString& filter) {
        return std::ranges::any_of(window.findChildren<QAbstractButton*>(),
                                   [&](const QAbstractButton* chip) { return chip->text() == name && chip->toolTip() == filter; });
    }

  private slots:
    void cleanup() {
        QSettings().clear();
        shell::speak(shell::Language::English);
    }

    void the_window_opens_with_the_stored_preferences() {
        const tests::EmptyHome home;
        QVERIFY(install("indoubt.conf", QSettings().fileName()));
        QSettings().sync();
        tests::ConsoleUnderTest opened(QStringList{"--data", home.file("data"), "--cluster", "Test"});
        QVERIFY(tests::opens(opened, "Test"));
        QCOMPARE(theme::Theme::installed()->choice(), theme::ThemeChoice::Dark);
        QCOMPARE(shell::spokenLanguage(), shell::Language::Chinese);
        QCOMPARE(opened.context().session->zone(), feed::Zone::Utc);
        QVERIFY(!opened.context().session->singleKeys());
        QTRY_COMPARE(opened.window().findChild<shell::PlaceStack*>()->current(), QString("money"));

        opened.go(1);
        QTRY_VERIFY(opened.find<QTableView>("paymentsTable"));
        const auto* table = opened.find<QTableView>("paymentsTable");
        QVERIFY(table->isColumnHidden(watch::PaymentsModel::Votes));
        QVERIFY(!table->isColumnHidden(watch::PaymentsModel::Protocol));
        QCOMPARE(table->columnWidth(watch::PaymentsModel::Reference), 192);
        QVERIFY(hasPinnedFilter(opened.window(), "Large, paid", "state:committed amount>100"));
        opened.go(4);
        QTRY_VERIFY(hasPinnedFilter(opened.window(), "Writes at B", "node:B kind:append"));
    }

    void pinned_filters_keep_their_meaning_and_are_migrated_once() {
        const tests::EmptyHome home;
        QSettings().clear();
        QSettings().setValue("watch/pinned", QStringList{"is:rejected\tis:stuck,Rejected ref:rejected"});
        QSettings().setValue("log/pins", QVariantMap{{"Failed", "-is:rejected node:B"}});
        tests::ConsoleUnderTest opened(QStringList{"--data", home.file("data"), "--cluster", "Test"});
        QVERIFY(tests::opens(opened, "Test"));
        opened.go(1);
        QTRY_VERIFY(hasPinnedFilter(opened.window(), "is:rejected", "is:stuck,refused ref:rejected"));
        opened.go(4);
        QTRY_VERIFY(hasPinnedFilter(opened.window(), "Failed", "-is:refused node:B"));

        const QStringList pinnedToday{"Rejected\tis:rejected"};
        QSettings().setValue("watch/pinned", pinnedToday);
        shell::migratePinnedFilters();
        QCOMPARE(QSettings().value("watch/pinned").toStringList(), pinnedToday);
    }

    void the_saved_connections_are_read() {
        const tests::EmptyHome home;
        QVERIFY(install("contexts.json", QString::fromStdString(client::contexts_file().string())));
        const auto contexts = client::read_contexts();
        QVERIFY(contexts.ok());
        QCOMPARE(contexts->current, std::string("Rhein"));
        const auto *remote = contexts->find("Rhein"), *local = contexts->find("Local sandbox");
        QVERIFY(remote && local);
        QCOMPARE(remote->connection.target, std::string("127.0.0.1:7411"));
        QVERIFY(remote->connection.token_file.ends_with("/ana.token"));
        QVERIFY(local->data_directory.ends_with("/indoubt/sandbox"));
        QCOMPARE(local->environment, std::string("sandbox"));
    }
};

INDOUBT_TEST(ShellOlderSettingsTest);
#include "shell_older_settings_test.moc"
