// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// The window is built anew in another language; what a person has asked for goes on.
#include <QScopeGuard>

#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "places/desk/advice_words.h"
#include "places/desk/queue_model.h"
#include "feed/text/cause_words.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "places/watch/causes_pane.h"
#include "places/watch/payments_model.h"
#include "places/watch/payments_pane.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/segmented_control.h"

using namespace indoubt;
using console::shell::Language;

class ShellLanguageTest : public QObject {
    Q_OBJECT
  private slots:
    void who_waits_to_be_told_is_told_and_filters_stay_also_in_windows_of_their_own() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("crash before force COMMIT at T", "test").ok());
        const auto stuck = console.client().submit(tests::story_payment("INV-2041"), std::nullopt, client::Wait::none);
        QVERIFY(stuck.ok());
        QVERIFY(console.until(stuck->xid, [](const view::Transaction& t) { return t.state == view::PaymentState::blocked || t.state == view::PaymentState::in_doubt; }));
        console.context().navigator->openPayment(QStringLiteral("desk"), stuck->xid);
        QVERIFY(console.press(QStringLiteral("act.%1").arg(int(console::desk::Act::TellMe))));
        const auto watched = [&] { return std::vector<base::Xid>(console.context().session->watched()->begin(), console.context().session->watched()->end()); };
        QCOMPARE(watched(), std::vector<base::Xid>{stuck->xid});
        console.window().places()->place(QStringLiteral("log"))->setFilter(QStringLiteral("node:B"));
        console.window().places()->place(QStringLiteral("watch"))->setFilter(QStringLiteral("state:blocked"));
        console.window().places()->tearOff(QStringLiteral("log"));

        console.window().speak(Language::Chinese);
        const auto english = qScopeGuard([&] { console.window().speak(Language::English); });
        QVERIFY(console.window().places()->isTornOff(QStringLiteral("log")));
        const auto filter = [&](const char* place, const char* field) { return console.window().places()->place(QLatin1String(place))->findChild<console::widgets::FilterField*>(QLatin1String(field))->text().trimmed(); };
        QCOMPARE(filter("log", "logFilter"), QStringLiteral("node:B"));
        QCOMPARE(filter("watch", "paymentsFilter"), QStringLiteral("state:blocked"));
        QCOMPARE(watched(), std::vector<base::Xid>{stuck->xid});

        QVERIFY(console.client().node(base::NodeId::of("T"), client::NodeAction::restart, "test").ok());
        QTRY_VERIFY_WITH_TIMEOUT(watched().empty(), 15000);  // told, and with that done
    }

    void the_last_incident_is_shown_in_the_new_language() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("crash before force COMMIT at T", "test").ok());
        const auto stuck = console.client().submit(tests::story_payment("INV-2042"), std::nullopt, client::Wait::none);
        QVERIFY(stuck.ok());
        console.go(1);
        const auto pane = [&] { return console.find<console::watch::CausesPane>(QStringLiteral("causesPane")); };
        QTRY_VERIFY_WITH_TIMEOUT(pane() && pane()->causes() == 1, 15000);
        QTRY_VERIFY_WITH_TIMEOUT(console.feed().newest().find(stuck->xid)->long_in_doubt(console.feed().liveHlc()), 15000);
        QVERIFY(console.client().node(base::NodeId::of("T"), client::NodeAction::restart, "test").ok());
        const auto says = [&](const QString& words) {
            const auto labels = pane() ? pane()->findChildren<QLabel*>() : QList<QLabel*>();
            return std::any_of(labels.begin(), labels.end(), [&](const QLabel* label) { return label->isVisible() && label->text().contains(words); });
        };
        QTRY_VERIFY_WITH_TIMEOUT(says(QStringLiteral("Last incident, ")) && says(QStringLiteral("T down")), 30000);

        console.window().speak(Language::Chinese);
        const auto english = qScopeGuard([&] { console.window().speak(Language::English); });
        QTRY_VERIFY_WITH_TIMEOUT(says(QStringLiteral("最近一次事故")) && says(QStringLiteral("宕机")), 30000);
        QVERIFY(console.press(QStringLiteral("openLastIncident")));
        QTRY_VERIFY_WITH_TIMEOUT(!console.row("incidentPayments", "INV-2042").isEmpty(), 30000);
    }

    void payments_of_a_cause_stay_together_with_what_became_of_them() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("drop COMMIT from T to B always", "test").ok());
        const auto undelivered = [&](const char* reference, std::size_t all) {
            return console.client().submit(tests::story_payment(reference), std::nullopt, client::Wait::decided).ok() &&
                   QTest::qWaitFor([&] { return console.feed().newestCauses().size() == 1 && console.feed().newestCauses().front().payments.size() == all; }, tests::wait_limit_ms);
        };
        QVERIFY(undelivered("MANY-1", 1) && undelivered("MANY-2", 2));
        emit console.context().navigator->causeRequested(console::feed::keyOf(console.feed().newestCauses().front()));
        const auto title = [&] { return console.text(QStringLiteral("manyTitle")); };
        QTRY_COMPARE(title(), QStringLiteral("2 payments"));
        // Traffic runs on: who chose the cause is offered what waits for it since.
        QVERIFY(undelivered("MANY-3", 3));
        QAbstractButton* more = nullptr;
        QTRY_VERIFY((more = console.find<QAbstractButton>(QStringLiteral("manyMore"))));
        QCOMPARE(more->text(), QStringLiteral("Add 1 new payment"));
        QTest::mouseClick(more, Qt::LeftButton);
        QTRY_COMPARE(title(), QStringLiteral("3 payments"));
        QVERIFY(!console.find<QAbstractButton>(QStringLiteral("manyMore")));
        QVERIFY(console.press(QStringLiteral("manyAct.0")));
        QTRY_VERIFY_WITH_TIMEOUT(console.text(QStringLiteral("manyResult")).endsWith(QStringLiteral("3 of 3 done.")), 15000);
        QTRY_COMPARE(console.context().executor->ordersToGo(), std::size_t{0});

        console.window().speak(Language::Chinese);
        const auto english = qScopeGuard([&] { console.window().speak(Language::English); });
        QTRY_VERIFY2(title().startsWith(QStringLiteral("3 ")), qPrintable(title()));
        QVERIFY2(console.text(QStringLiteral("manyResult")).contains(u'3'), qPrintable(console.text(QStringLiteral("manyResult"))));
        QTRY_COMPARE(console.rows(QStringLiteral("manyResults")).size(), 3);
        console.window().speak(Language::English);
        QTRY_VERIFY2(console.text(QStringLiteral("manyResult")).endsWith(QStringLiteral("3 of 3 done.")),
                     qPrintable(console.text(QStringLiteral("manyResult"))));

        // The same for those that a search has found.
        console.context().navigator->openFiltered(QStringLiteral("desk"), QStringLiteral("ref:MANY"));
        QTRY_VERIFY(console.press(QStringLiteral("deskAll")));
        QTRY_COMPARE(title(), QStringLiteral("3 payments"));
        console.window().speak(Language::Chinese);
        QVERIFY(tests::passSeconds(console.context(), 1));
        QTRY_VERIFY2(title().startsWith(QStringLiteral("3 ")), qPrintable(title()));
    }

    void every_page_tab_and_queue_stays_open() {
        using console::widgets::SegmentedControl;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto paid = console.client().submit(tests::story_payment("INV-7"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok() && console.until(paid->xid, [](const view::Transaction& t) { return !t.open(); }));
        const QList<std::pair<const char*, const char*>> parts{{"money", "moneyPages"}, {"lab", "labPages"}, {"log", "logPages"}, {"desk", "caseTab"}};
        const auto open = [&](int i) {
            return console.window().places()->place(QLatin1String(parts[i].first))->findChild<SegmentedControl*>(QLatin1String(parts[i].second));
        };
        console.context().navigator->openPayment(QStringLiteral("desk"), paid->xid);
        for (int i = 0; i < parts.size(); ++i) open(i)->setCurrentIndex(1);
        console.window().findChild<QAbstractButton*>(QStringLiteral("queue.%1").arg(int(console::desk::Queue::Watched)))->click();
        console.context().selection->selectPayment(paid->xid);

        console.window().speak(Language::Chinese);
        const auto english = qScopeGuard([&] { console.window().speak(Language::English); });
        for (int i = 0; i < parts.size(); ++i) QVERIFY2(open(i)->currentIndex() == 1, parts[i].second);
        const QAbstractButton* queue = nullptr;  // seen once the new parts are shown
        QTRY_VERIFY((queue = console.find<QAbstractButton>(QStringLiteral("queue.%1").arg(int(console::desk::Queue::Watched)))));
        QVERIFY(queue->isChecked());
        QCOMPARE(console.context().selection->xid(), paid->xid);
        console.go(4);
        QTRY_VERIFY2(console.find<QTableView>(QStringLiteral("auditTable")), "the page Audit is in front, and not only chosen");
    }
};

INDOUBT_TEST(ShellLanguageTest);
#include "shell_language_test.moc"
