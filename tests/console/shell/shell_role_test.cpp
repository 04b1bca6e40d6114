// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// `--role` only chooses the console's start page. Permissions come from the user's token.
#include <QAbstractButton>
#include <QSettings>

#include "shell/frame/place_stack.h"
#include "shell/main_window.h"
#include "shell/startup/options.h"
#include "support/test_main.h"

using namespace indoubt;

class ShellRoleTest : public QObject {
    Q_OBJECT
  private slots:
    void a_role_chooses_the_start_page_but_not_the_permissions_data() {
        QTest::addColumn<QString>("role");
        QTest::addColumn<QString>("place");
        QTest::newRow("operator") << "operator"
                                  << "watch";
        QTest::newRow("support") << "support"
                                 << "desk";
        QTest::newRow("trainer") << "trainer"
                                 << "lab";
    }
    void a_role_chooses_the_start_page_but_not_the_permissions() {
        QFETCH(QString, role);
        QFETCH(QString, place);
        QTemporaryDir directory;
        qputenv("XDG_RUNTIME_DIR", directory.path().toUtf8());
        QSettings().clear();
        QSettings().setValue(QStringLiteral("story/done"), true);
        auto options = console::shell::parseOptions({QStringLiteral("indoubt"), QStringLiteral("--role"), role, QStringLiteral("--data"),
                                                     directory.path() + QStringLiteral("/data")});
        QVERIFY(options.ok());
        console::shell::MainWindow window(*options);
        window.show();
        QTRY_VERIFY_WITH_TIMEOUT(window.live(), 15'000);
        const auto front = [&] { return window.findChild<console::shell::PlaceStack*>()->current(); };
        QTRY_COMPARE(front(), place);
        // Every view is available to them and offers its actions.
        for (const auto& [other, button] :
             {std::pair("watch", "watch.pay"), std::pair("watch", "injectFault"), std::pair("lab", "lessons.classroom")}) {
            window.context().navigator->open(QLatin1String(other));
            QCOMPARE(front(), QLatin1String(other));
            QAbstractButton* found = nullptr;
            QTRY_VERIFY((found = window.findChild<QAbstractButton*>(QLatin1String(button))) && found->isVisible());
            QTRY_VERIFY2(found->isEnabled(), qPrintable(found->toolTip()));
        }
    }
};

INDOUBT_TEST(ShellRoleTest);
#include "shell_role_test.moc"
