// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// For a read-only user, the controls for operator actions are disabled in every view and show the reason. They are enabled for a user with
// the act permission.
#include <QAbstractButton>
#include <QSettings>

#include "console/support/story_support.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class ShellPermissionsTest : public QObject {
    Q_OBJECT

    struct Control {
        const char* place;
        const char* name;
        view::Permission permission;
    };
    static constexpr Control controls[] = {
        {"watch", "step.node.restart.T", &view::Person::act},
        {"watch", "watch.pay", &view::Person::submit},
        {"desk", "act.2", &view::Person::act},
        {"desk", "note", &view::Person::resolve},
        {"money", "account.freeze", &view::Person::accounts},
        {"money", "account.change", &view::Person::accounts},
        {"watch", "injectFault", &view::Person::act},
        {"watch", "trafficRate", &view::Person::act},
    };

    // The controls that are in the wrong state.
    static QStringList wrong(tests::ConsoleUnderTest& console, bool mayAct, view::Permission granted = nullptr) {
        QStringList all;
        for (const auto& [place, name, permission] : controls) {
            const bool may = mayAct || permission == granted;
            console.context().navigator->open(QLatin1String(place));
            QWidget* button = nullptr;
            const auto asWanted = [&] {
                button = console.find<QWidget>(QLatin1String(name));
                if (!button || button->isEnabled() != may) return false;
                QString why;
                for (const QWidget* at = button; at && why.isEmpty(); at = at->parentWidget()) why = at->toolTip();  // as Qt looks for it
                return may || why.contains(QStringLiteral("the act permission is required"));
            };
            if (!QTest::qWaitFor(asWanted, tests::wait_limit_ms))
                all << QStringLiteral("%1 in %2: %3")
                           .arg(QLatin1String(name), QLatin1String(place),
                                !button               ? QStringLiteral("not there")
                                : button->isEnabled() ? QStringLiteral("on")
                                                      : QStringLiteral("off, '%1'").arg(button->toolTip()));
        }
        console.context().navigator->open(QStringLiteral("watch"));
        auto* menu = console.press("nodeMenu.A") ? console.find<QMenu>("nodeMenu") : nullptr;
        if (!menu) return all << QStringLiteral("the menu of A is not there");
        for (const QAction* entry : menu->findChildren<QAction*>()) {
            const QString data = entry->data().toString();
            if ((data == "node.crash.A" || data.startsWith("cut ")) && entry->isEnabled() != (mayAct || granted == &view::Person::act))
                all << data;
        }
        menu->close();
        return all;
    }

  private slots:
    void init() { QSettings().clear(); }

    void every_action_is_disabled_with_a_reason_for_a_read_only_user() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("crash before force COMMIT at T", "Ana Ruiz").ok());
        (void)console.client().submit(tests::story_payment("INV-2042"), std::nullopt, client::Wait::none);
        QTRY_VERIFY_WITH_TIMEOUT(console.feed().newest().counters(console.feed().liveHlc()).stuck > 0, 10'000);
        const auto accounts = console.feed().newest().accounts(1);
        QVERIFY(!accounts.empty());
        console.context().selection->selectAccount(accounts.front().node, QString::fromStdString(accounts.front().account));
        QCOMPARE(wrong(console, true).join(u'\n'), QString());

        auto& session = *console.context().session;
        const view::Users owner = session.people();
        const view::Users looker{{{"Ben Roth", true, false, false}, {"Chen Li"}}, {}, {"Chen Li"}, false, false};
        QVERIFY(owner.owner);
        session.setUsers(looker);
        QVERIFY(!session.people().owner);
        // The window polls the permissions, and finds each time that the user is the owner.
        const auto stays =
            connect(&session, &console::feed::Session::personChanged, this, [&session, looker] { session.setUsers(looker); });
        QCOMPARE(wrong(console, false).join(u'\n'), QString());
        QStringList open;
        for (const auto& command : console.context().commands->list()) {
            static constexpr const char* orders[] = {"node.",         "cause.",           "fault.",        "payment.new",
                                                     "payment.retry", "payment.rollback", "payment.claim", "payment.file",
                                                     "traffic.start", "traffic.morning",  "drill.",        "rule.new"};
            if (command.id == QLatin1String("payment.file.show")) continue;
            for (const char* order : orders)
                if (command.id.startsWith(QLatin1String(order)) &&
                    (!command.whyNot || !command.whyNot().contains(QStringLiteral("the act permission is required"), Qt::CaseInsensitive)))
                    open << command.id + QStringLiteral(": ") + (command.whyNot ? command.whyNot() : QString());
        }
        QCOMPARE(open.join(u'\n'), QString());

        disconnect(stays);
        for (const view::Permission granted : {&view::Person::resolve, &view::Person::submit, &view::Person::accounts}) {
            view::Users narrow = looker;
            narrow.you.*granted = true;
            const QObject scope;
            connect(&session, &console::feed::Session::personChanged, &scope, [&] { session.setUsers(narrow); });
            session.setUsers(narrow);
            QCOMPARE(wrong(console, false, granted).join(u'\n'), QString());
            const auto enabled = [&](const char* id) { return console.context().commands->find(QLatin1String(id))->whyNot().isEmpty(); };
            QCOMPARE(enabled("cause.retry"), narrow.you.resolve);
            QCOMPARE(enabled("payment.new"), narrow.you.submit);
            QCOMPARE(enabled("payment.file"), narrow.you.submit);
            QCOMPARE(enabled("money.open"), narrow.you.accounts);
            QVERIFY(!enabled("fault.clear") && !enabled("rule.new"));
        }
        session.setUsers(owner);
        QCOMPARE(wrong(console, true).join(u'\n'), QString());
    }
};

INDOUBT_TEST(ShellPermissionsTest);
#include "shell_permissions_test.moc"
