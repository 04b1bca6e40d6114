// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// The rules of the Alerts tab on a live cluster. A rule is written, tested against history, saved, fired and removed.
#include "client/api/call.h"
#include "client/api/rule_calls.h"
#include "console/support/story_support.h"
#include "feed/text/cause_words.h"
#include "places/desk/cause_rows.h"
#include "places/watch/causes_pane.h"
#include "places/watch/payments_model.h"
#include "places/watch/payments_pane.h"
#include "rpcs/request_health.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/segmented_control.h"

using namespace indoubt;

class WatchRulesTest : public QObject {
    Q_OBJECT

    // Opens the page by keyboard, from Watch's header.
    static bool openRules(tests::ConsoleUnderTest& console) {
        console.go(1);
        console::widgets::SegmentedControl* pages = nullptr;
        if (!QTest::qWaitFor([&] { return (pages = console.find<console::widgets::SegmentedControl>(QStringLiteral("watchPages"))); },
                             tests::wait_limit_ms))
            return false;
        pages->setFocus();
        while (pages->currentIndex() > 0) QTest::keyClick(pages, Qt::Key_Left);
        QTest::keyClick(pages, Qt::Key_Right);
        return QTest::qWaitFor([&] { return console.find<QWidget>(QStringLiteral("alertsPage")) != nullptr; }, tests::wait_limit_ms);
    }
    // Half of these payments exceed the available funds and are rejected.
    static bool payAndBeRefused(tests::ConsoleUnderTest& console) {
        constexpr int payments = 24;
        constexpr std::int64_t too_much = 900'000'000'000;
        for (int i = 0; i < payments; ++i) {
            const auto payment = tests::story_payment("R-" + std::to_string(i), i % 2 == 0 ? 1000 : too_much);
            if (!console.client().submit(payment, std::nullopt, client::Wait::applied).ok()) return false;
        }
        const std::int64_t over = console.client().clock()->now_hlc;
        constexpr std::int64_t whole_second = 2'000'000'000;  // a rule evaluates only completed seconds
        return QTest::qWaitFor([&] { return console.feed().liveHlc() > over + whole_second; }, tests::wait_limit_ms);
    }
    static QAbstractButton* button(tests::ConsoleUnderTest& console, const char* name) {
        return console.find<QAbstractButton>(QLatin1String(name));
    }

  private slots:
    void a_rule_is_tested_saved_fired_and_removed() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        // Otherwise the built-in warning about a lack of funds would fire beside the rule.
        QVERIFY(client::call(console.client(), rpcs::RequestThresholdChange{100, "Ana"}).ok());
        QVERIFY(payAndBeRefused(console));
        QVERIFY(openRules(console));
        console.shoot(QStringLiteral("rules-empty"));
        QVERIFY2(console.press(QStringLiteral("suggested.refused")), "an empty page offers the first step");
        QVERIFY(console.find<QLineEdit>(QStringLiteral("rule.limit")));
        QCOMPARE(console.find<QLineEdit>(QStringLiteral("rule.limit"))->text(), QStringLiteral("20%"));
        QVERIFY(console.type(QStringLiteral("rule.name"), QStringLiteral("Mara is refused")));
        QVERIFY(console.type(QStringLiteral("rule.filter"), QStringLiteral("party:Mara")));
        QTest::keyClick(console.find<QLineEdit>(QStringLiteral("rule.filter")), Qt::Key_Return);

        QVERIFY(console.press(QStringLiteral("rule.try")));
        const auto answer = [&] { return console.text(QStringLiteral("trial.answer")); };
        QTRY_VERIFY2_WITH_TIMEOUT(answer().startsWith(QStringLiteral("Would have fired once since")), qPrintable(answer()), 20000);
        QVERIFY2(answer().contains(QStringLiteral("24 payments")), qPrintable(answer()));
        QVERIFY(!console.find<QWidget>(QStringLiteral("trial.stop")));
        console.shoot(QStringLiteral("rules-tried"));
        QVERIFY(console.client().rules().list()->rules.empty());  // testing a rule does not save it
        QVERIFY(console.press(QStringLiteral("trial.open")));
        QTRY_VERIFY(console.feed().isPast() && console.find<QWidget>(QStringLiteral("paymentsTable")));
        const auto filter = [&] { return console.find<QLineEdit>(QStringLiteral("paymentsFilter"))->text().trimmed(); };
        QVERIFY2(filter().startsWith(QStringLiteral("party:Mara is:refused ended:")), qPrintable(filter()));

        QVERIFY(openRules(console));
        QVERIFY2(!button(console, "rule.keep")->isEnabled(), "nothing is changed in the past");
        console.feed().setLive();
        QVERIFY(console.press(QStringLiteral("rule.keep")));
        const auto row = [&] { return console.row(QStringLiteral("rulesTable"), QStringLiteral("Mara is refused")); };
        QTRY_VERIFY2_WITH_TIMEOUT(row().contains(QStringLiteral("| since ")), qPrintable(row()), 10000);
        QVERIFY2(row().contains(QStringLiteral("50 % of 24 payments")), qPrintable(row()));
        console.shoot(QStringLiteral("rules-ring"));

        // Watch lists it as an alert, not as a cause. Its row filters the payments that the rule matches.
        console.context().navigator->openFiltered(QStringLiteral("watch"), {});
        const auto* alert = console.find<console::widgets::AlertBar>(QStringLiteral("alertBar"));
        QTRY_VERIFY2(alert->text().contains(
                         QRegularExpression(QStringLiteral("^Mara is refused: 50 % of 24 payments were aborted within 5 min, at \\d\\d:"))),
                     qPrintable(alert->text()));
        auto* listed = console.find<console::watch::PaymentsPane>(QStringLiteral("paymentsPane"));
        QTRY_VERIFY(console.find<QAbstractButton>(QStringLiteral("firingAlert.0")));
        auto* firing = console.find<QAbstractButton>(QStringLiteral("firingAlert.0"));
        QVERIFY2(firing->text().startsWith(QStringLiteral("Mara is refused since ")), qPrintable(firing->text()));
        QCOMPARE(console.find<console::watch::CausesPane>(QStringLiteral("causesPane"))->causes(), 0);
        QVERIFY(console.find<QWidget>(QStringLiteral("nothingStuck")));
        QTest::mouseClick(firing, Qt::LeftButton);
        QTRY_COMPARE(listed->model()->matching(), quint64{12});
        const auto causes = console.feed().newestCauses();
        console.context().navigator->openCause(console::feed::keyOf(causes.front()));
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("queueTable")));
        QTRY_COMPARE(console.find<QAbstractItemView>(QStringLiteral("queueTable"))->model()->rowCount(), 12);
        QVERIFY(console.find<QAbstractItemView>(QStringLiteral("queueTable"))->hasFocus());
        QVERIFY(console::desk::stuckCauses(console.feed()).empty());
        console.shoot(QStringLiteral("rules-desk"));
        console.context().navigator->runFor(QStringLiteral("watch.rules"), console::feed::keyOf(causes.front()));
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("rulesPage")));
        QVERIFY(console.press(QStringLiteral("rules.remove")));
        QTRY_VERIFY(console.find<QDialog>(QStringLiteral("removeRule")));
        QTest::keyClicks(console.find<QDialog>(QStringLiteral("removeRule"))->findChildren<QLineEdit*>().first(), QStringLiteral("a test"));
        QVERIFY(console.press(QStringLiteral("dialog.act")));
        QTRY_VERIFY(row().startsWith(QStringLiteral("no row")));
        QVERIFY(console.client().rules().list()->rules.empty());
    }

    void the_threshold_for_failed_requests_is_changed() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(openRules(console));
        const auto shown = [&] { return console.text(QStringLiteral("rules.note")); };
        QTRY_VERIFY2(shown().contains(QStringLiteral("when 20 %")), qPrintable(shown()));
        console.shoot(QStringLiteral("rules-threshold"));
        QVERIFY(console.press(QStringLiteral("rules.threshold.change")));
        QTRY_VERIFY(console.find<QDialog>(QStringLiteral("changeThreshold")));
        for (const char* wrong : {"0", "101", "ten"}) {
            QVERIFY(console.type(QStringLiteral("threshold.percent"), QLatin1String(wrong)));
            QVERIFY2(!button(console, "dialog.act")->isEnabled(), wrong);
        }
        QVERIFY(console.type(QStringLiteral("threshold.percent"), QStringLiteral("35")));
        QVERIFY(console.press(QStringLiteral("dialog.act")));
        QTRY_VERIFY2(shown().contains(QStringLiteral("when 35 %")), qPrintable(shown()));
    }

    void an_invalid_rule_is_reported_before_it_is_saved() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.context().navigator->run(QStringLiteral("rule.new"));
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("ruleEditor")));
        const auto note = [&] { return console.text(QStringLiteral("rule.note")); };
        const auto keeps = [&] { return button(console, "rule.keep")->isEnabled(); };
        QVERIFY2(!keeps() && note().contains(QStringLiteral("A name is required")), qPrintable(note()));
        QVERIFY(console.type(QStringLiteral("rule.name"), QStringLiteral("Old")));
        QVERIFY(keeps());
        QVERIFY(console.choose(QStringLiteral("rule.measure"), QStringLiteral("open")));
        QVERIFY(!console.find<QComboBox>(QStringLiteral("rule.within"))->isEnabled());
        QVERIFY(console.type(QStringLiteral("rule.limit"), QStringLiteral("ten")));
        QVERIFY2(!keeps() && note().contains(QStringLiteral("requires a duration")), qPrintable(note()));
        QVERIFY(console.type(QStringLiteral("rule.limit"), QStringLiteral("10m")));
        QVERIFY(console.type(QStringLiteral("rule.filter"), QStringLiteral("age>3s ")));
        QVERIFY2(!keeps() && note().contains(QStringLiteral("depends on the current time")), qPrintable(note()));
        QVERIFY(console.type(QStringLiteral("rule.filter"), {}));
        QVERIFY(console.press(QStringLiteral("rule.keep")));
        QTRY_VERIFY(console.row(QStringLiteral("rulesTable"), QStringLiteral("Old")).contains(QStringLiteral("over 10 min")));

        // A second rule with that name would silently replace the first.
        QVERIFY(console.press(QStringLiteral("rules.new")));
        QVERIFY(console.type(QStringLiteral("rule.name"), QStringLiteral("Old")));
        QVERIFY2(!keeps() && note().contains(QStringLiteral("with this name")), qPrintable(note()));
        QVERIFY(console.press(QStringLiteral("rule.cancel")));
        QVERIFY(console.press(QStringLiteral("rules.edit")));
        QVERIFY(console.type(QStringLiteral("rule.limit"), QStringLiteral("20m")) && console.press(QStringLiteral("rule.keep")));
        QTRY_VERIFY(console.row(QStringLiteral("rulesTable"), QStringLiteral("Old")).contains(QStringLiteral("over 20 min")));
    }

    void a_suggested_rule_is_tested_first_and_saved_by_a_second_button() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(openRules(console));
        QVERIFY(console.press(QStringLiteral("suggested.age")));
        const auto answer = [&] { return console.text(QStringLiteral("trial.answer")); };
        QTRY_VERIFY2_WITH_TIMEOUT(answer().startsWith(QStringLiteral("Would not have fired")), qPrintable(answer()), 20000);
        QVERIFY(console.client().rules().list()->rules.empty());
        QVERIFY(console.press(QStringLiteral("rule.keep")));
        QTRY_VERIFY(
            console.row(QStringLiteral("rulesTable"), QStringLiteral("Long-running payment")).contains(QStringLiteral("over 2 min")));
        QTRY_VERIFY2(!console.find<QWidget>(QStringLiteral("suggested.age")), "what is kept is suggested no more");
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("suggested.refused")) && console.find<QWidget>(QStringLiteral("suggested.took")));
    }

    // A test result applies only to the rule as it was tested, and testing does not create a rule.
    void a_trial_ends_when_the_rule_is_changed_and_needs_no_name() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(openRules(console));
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("suggested.refused")));
        const QString note = console.text(QStringLiteral("rules.note"));
        QVERIFY2(note.contains(QStringLiteral("only while this window is open; Admin > Settings")), qPrintable(note));
        console.context().navigator->run(QStringLiteral("rule.new"));
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("ruleEditor")));
        const auto answer = [&] { return console.text(QStringLiteral("trial.answer")); };
        const QString before = answer();
        const auto limit = [&](const char* text) { return console.type(QStringLiteral("rule.limit"), QLatin1String(text)); };
        const std::function<bool()> changes[] = {[&] { return console.type(QStringLiteral("rule.filter"), QStringLiteral("party:Mara")); },
                                                 [&] { return console.choose(QStringLiteral("rule.within"), QStringLiteral("1 h")); },
                                                 [&] { return limit("30%"); },
                                                 [&] { return console.choose(QStringLiteral("rule.measure"), QStringLiteral("number")); }};
        for (const auto& change : changes) {
            QVERIFY(console.press(QStringLiteral("rule.try")));
            QTRY_VERIFY2_WITH_TIMEOUT(answer() != before && !console.find<QWidget>(QStringLiteral("trial.stop")), qPrintable(answer()),
                                      20000);
            QVERIFY(change());
            QCOMPARE(answer(), before);
        }
        QCOMPARE(console.find<QLineEdit>(QStringLiteral("rule.name"))->text(), QString());
        QVERIFY(!button(console, "rule.keep")->isEnabled());
    }

    void the_rules_are_read_only_in_the_past() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(openRules(console));
        console.feed().pause();
        for (const char* name : {"rules.new", "rules.threshold.change"}) {
            QTRY_VERIFY2(!button(console, name)->isEnabled(), name);
            QVERIFY2(button(console, name)->toolTip().contains(QStringLiteral("History is read-only")), name);
        }
    }
};

INDOUBT_TEST(WatchRulesTest);
#include "watch_rules_test.moc"
