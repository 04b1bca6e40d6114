// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// The amount above which a forced outcome needs four-eyes approval. The palette finds the setting, all users can read it, and
// administrators can change it.
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QPushButton>
#include <QSettings>

#include "console/support/pictures.h"
#include "console/support/story_support.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class ShellUsersTest : public QObject {
    Q_OBJECT

    // Ctrl+K, the words, Enter.
    static bool opened(tests::ConsoleUnderTest& console, const QString& words) {
        console.keys(Qt::Key_K, Qt::ControlModifier);
        auto* query = qobject_cast<QLineEdit*>(QApplication::focusWidget());
        if (!query || query->objectName() != QStringLiteral("palette.query")) return false;
        query->setText(words);  // key events cannot type Chinese
        QTest::keyClick(query, query->parentWidget()->findChild<QListView*>()->currentIndex().isValid() ? Qt::Key_Return : Qt::Key_Escape);
        return QTest::qWaitFor([&] { return console.find<QWidget>(QStringLiteral("usersPage")) != nullptr; }, tests::wait_limit_ms);
    }
    static std::vector<events::Amount> limits(tests::ConsoleUnderTest& console) {
        const auto people = console.client().people();
        return people.ok() ? people->second_above : std::vector<events::Amount>();
    }

  private slots:
    void init() { QSettings().clear(); }

    void the_palette_finds_the_approval_threshold_and_the_owner_sets_it() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        for (const char* words : {"second person", "two people", "four eyes", "approval limit", "rights", "双人"}) {
            QVERIFY2(opened(console, QString::fromUtf8(words)), words);
            console.go(1);
            QTRY_VERIFY(!console.find<QWidget>(QStringLiteral("usersPage")));
        }
        QVERIFY(opened(console, QStringLiteral("second person")));
        const auto now = [&] { return console.find<QLabel>(QStringLiteral("peopleLimits"))->text(); };
        QVERIFY(console.press(QStringLiteral("users.threshold")));
        auto* set = console.find<QPushButton>(QStringLiteral("secondSet"));
        QVERIFY(now().startsWith(QStringLiteral("Four-eyes approval is off")) && !set->isEnabled());
        QVERIFY(console.type(QStringLiteral("secondAbove"), QStringLiteral("ten")) && !set->isEnabled());
        QVERIFY(console.type(QStringLiteral("secondAbove"), QStringLiteral("1,000.00")));
        QVERIFY(console.press(QStringLiteral("secondSet")));
        const std::vector<events::Amount> above{{100'000, base::Currency::of("EUR")}};
        QTRY_VERIFY(limits(console) == above);
        QTRY_VERIFY(!console.find<QWidget>(QStringLiteral("thresholdDialog")));

        QVERIFY(console.press(QStringLiteral("users.threshold")));
        tests::keepPicture(console.find<QWidget>(QStringLiteral("thresholdDialog"))->grab().toImage(), QStringLiteral("threshold"));
        QVERIFY2(now().contains(QStringLiteral("1,000.00 EUR")), qPrintable(now()));
        QVERIFY2(tests::cutTexts(*console.find<QWidget>(QStringLiteral("thresholdDialog"))).isEmpty(), "cut");
        QVERIFY(console.type(QStringLiteral("secondAbove"), {}));
        QVERIFY(console.press(QStringLiteral("secondSet")));
        QTRY_VERIFY(limits(console).empty());
        const auto orders = console.client().orders({});
        QVERIFY(orders.ok() && !orders->orders.empty());
        QCOMPARE(orders->orders.front().action, std::string("no second person for EUR"));
    }

    void other_users_see_the_threshold_and_why_they_cannot_change_it() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        auto& session = *console.context().session;
        const view::Users actor{{{"Ben Roth", true, true, true}, {"Chen Li", true, false, false}},
                                {{50'000, base::Currency::of("CHF")}},
                                {"Chen Li", true, false, false},
                                false,
                                false};
        session.setUsers(actor);
        const auto stays = connect(&session, &console::feed::Session::personChanged, this, [&session, actor] { session.setUsers(actor); });
        QVERIFY(opened(console, QStringLiteral("second person")));
        const auto* set = console.find<QPushButton>(QStringLiteral("users.threshold"));
        QVERIFY(!set->isEnabled());
        QCOMPARE(set->toolTip(),
                 QStringLiteral("Permission denied: the administer permission is required; Ben Roth and the cluster owner have it"));
        QVERIFY(console.find<QLabel>(QStringLiteral("peopleLimits"))->text().contains(QStringLiteral("500.00 CHF")));
        const auto* people = console.find<QAbstractItemView>(QStringLiteral("peopleTable"))->model();
        QCOMPARE(people->rowCount(), 3);
        QCOMPARE(people->index(1, 1).data().toString(), QStringLiteral("act, approve, administer"));
        disconnect(stays);
    }
};

INDOUBT_TEST(ShellUsersTest);
#include "shell_users_test.moc"
