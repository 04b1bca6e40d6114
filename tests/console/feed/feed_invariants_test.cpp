// SPDX-License-Identifier: GPL-3.0-or-later
// The badge: what the checkers say of live payments. Never a false alarm, whatever the cluster goes through and however little of it is
// traced; a real break by name, and the way to it.
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QtTest>
#include <ctime>

#include "console/support/broken_life.h"
#include "console/places/desk/desk_cases.h"
#include "console/feed/feed_support.h"
#include "console/support/painted_text.h"
#include "console/places/timeline/timeline_scenes.h"
#include "feed/invariants/invariants_badge.h"
#include "feed/invariants/invariants_sheet.h"
#include "support/test_main.h"
#include "places/timeline/payment_head.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/data_table.h"

using namespace indoubt;
using namespace indoubt::console;
using cluster::TraceLevel;

namespace {

std::int64_t threadCpuNs() {
    timespec now{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return now.tv_sec * 1'000'000'000 + now.tv_nsec;
}

const checks::CheckResult& found(const feed::Invariants& invariants, const char* name) {
    static const checks::CheckResult none;
    for (const auto& one : invariants.verdict().results)
        if (one.name == name) return one;
    return none;
}

}  // namespace

class FeedInvariantsTest : public QObject {
    Q_OBJECT
  private slots:
    void a_live_cluster_raises_no_alarm_data() {
        QTest::addColumn<int>("level");
        for (const auto level : {TraceLevel::off, TraceLevel::sampled, TraceLevel::all}) QTest::newRow(std::string(cluster::word(level)).c_str()) << static_cast<int>(level);
    }
    void a_live_cluster_raises_no_alarm() {
        QFETCH(int, level);
        const auto trace = static_cast<TraceLevel>(level);
        tests::FedCluster fed;
        QVERIFY(fed.start(trace));
        auto& client = fed.cluster().client();
        feed::ClusterInvariants all(fed.context());
        feed::PaymentInvariants one(fed.context());
        QSignalSpy judged(&all, &feed::Invariants::changed);

        std::vector<base::Xid> payments;
        for (int i = 0; i < 20; ++i) payments.push_back(fed.pay("GOOD-" + std::to_string(i)));
        auto poor = client.submit(tests::story_payment("POOR", 99'000'000), std::nullopt, client::Wait::applied);  // more than Mara has
        QVERIFY(poor.ok());
        QCOMPARE(poor->outcome, events::Outcome::abort);
        payments.push_back(poor->xid);

        // T decides, and is gone before it tells anybody.
        QVERIFY(client.add_fault("crash after force COMMIT at T", "test").ok());
        const auto crashed = client.submit(tests::story_payment("CRASH"), std::nullopt, client::Wait::none);
        QVERIFY(crashed.ok());
        payments.push_back(crashed->xid);
        QVERIFY(fed.untilKnown(crashed->xid, view::PaymentState::blocked) || fed.feed().newest().find(crashed->xid)->state == view::PaymentState::in_doubt);
        // An operator does not wait, and is wrong at B.
        client::OrderRequest order;
        order.xid = crashed->xid;
        order.action = client::Action::force_rollback;
        order.branch = base::NodeId::of("B");
        order.actor = "Ana";
        order.reason = "test";
        order.idempotency_key = "force-1";
        QVERIFY(client.order(order).ok());
        QVERIFY(client.node(base::NodeId::of("T"), client::NodeAction::restart, "test").ok());
        QTRY_VERIFY_WITH_TIMEOUT(fed.feed().newest().find(crashed->xid)->damage, 10000);
        for (int i = 0; i < 5; ++i) payments.push_back(fed.pay("AFTER-" + std::to_string(i)));
        QVERIFY(fed.untilKnown(payments.back()));

        for (const auto& xid : payments) {
            one.setPayment(xid);
            fed.feed().wantTrace(xid);  // as the timeline does
            QTRY_VERIFY_WITH_TIMEOUT(one.verdict().known(), 5000);
            if (trace != TraceLevel::off) QTRY_VERIFY_WITH_TIMEOUT(one.verdict().summary.not_traced == (found(one, "Account bounds").untraced > 0 ? 1 : 0), 5000);
            QVERIFY2(!one.verdict().broken(), one.verdict().summary.first.why.c_str());
            if (trace != TraceLevel::off) {
                QVERIFY2(one.verdict().summary.holds >= 6, checks::text(one.verdict().summary).c_str());
                QCOMPARE(found(one, "Log before send").untraced, std::uint64_t{0});
            } else {
                QVERIFY(one.verdict().summary.not_traced > 1);  // and never said to hold
                QCOMPARE(found(one, "Log before send").checked, std::uint64_t{0});
            }
        }
        one.setPayment(crashed->xid);
        QTRY_VERIFY_WITH_TIMEOUT(one.verdict().known(), 5000);
        if (trace != TraceLevel::off) QVERIFY(found(one, "Heuristic accounting").checked > 0);
        QTRY_VERIFY_WITH_TIMEOUT(all.verdict().payments >= payments.size(), 10000);
        QVERIFY2(!all.verdict().broken(), all.verdict().summary.first.why.c_str());
        QVERIFY(all.verdict().summary.holds + all.verdict().summary.in_part > 0);
        QCOMPARE(all.verdict().skipped, quint64{0});
    }

    void a_broken_invariant_covers_no_state_of_a_payment_at_any_width() {
        const auto life = tests::broken_life("x-premature-end");
        tests::Surroundings around;
        const feed::Context context = around.context();
        feed::ClusterInvariants all(context);
        timeline::PaymentHead head(context, nullptr);
        const auto* badge = head.findChild<feed::InvariantsBadge*>();
        head.show();
        around.feed->inject(life.trace);
        QTRY_VERIFY_WITH_TIMEOUT(all.verdict().broken(), 10000);
        head.setPayment(around.feed->view().find(all.verdict().brokenAt));
        QTRY_VERIFY(badge->isVisible());
        const auto* state = head.findChild<widgets::StateChip*>();
        bool seen = false;
        for (int width = 480; width <= 1400; width += 20) {
            head.resize(width, head.height());
            QCoreApplication::processEvents();
            QVERIFY2(state->isVisible() && head.rect().contains(state->geometry()), qPrintable(QString::number(width)));
            if (!badge->isVisible()) continue;
            seen = true;
            QVERIFY2(!badge->geometry().intersects(state->geometry()), qPrintable(QString::number(width)));
        }
        QVERIFY(seen);
    }

    void a_broken_life_is_named_and_leads_to_its_event_data() {
        QTest::addColumn<QString>("protocol");
        for (const char* name : {"x-premature-end", "x-majority-2pc", "x-pc-unforced-collecting", "x-unfenced-backup", "x-quorum-commit-3pc"}) QTest::newRow(name) << QString::fromLatin1(name);
    }
    void a_broken_life_is_named_and_leads_to_its_event() {
        QFETCH(QString, protocol);
        const auto life = tests::broken_life(protocol.toStdString());
        QVERIFY(!life.trace.empty());
        tests::Surroundings around;
        feed::Feed& feed = *around.feed;
        const feed::Context context = around.context();
        feed::ClusterInvariants all(context);
        QWidget window;
        feed::InvariantsBadge badge(context, &all, &window);
        window.resize(600, 40);
        window.show();
        QVERIFY(!badge.isVisible());
        feed.inject(life.trace);
        QTRY_VERIFY_WITH_TIMEOUT(all.verdict().broken(), 10000);
        badge.show();
        const QString name = feed::invariantName(all.verdict().summary.first.name);
        QVERIFY2(badge.text().contains(name), qPrintable(badge.text()));
        QVERIFY(badge.accessibleName().contains(name));
        QVERIFY(badge.toolTip().contains(QString::fromStdString(all.verdict().summary.first.why)));

        // From the keyboard alone: reached by Tab, pressed by Space.
        QCOMPARE(badge.focusPolicy() & Qt::TabFocus, Qt::TabFocus);
        badge.setFocus();
        QSignalSpy opened(context.navigator, &feed::Navigator::paymentRequested), log(context.navigator, &feed::Navigator::openRequested);
        QTest::keyClick(&badge, Qt::Key_Space);
        QCOMPARE(opened.size() + log.size(), 1);
        QCOMPARE(context.selection->event(), *all.verdict().summary.first.event);
        if (opened.size() == 1) QCOMPARE(opened.front().at(0).toString(), QStringLiteral("timeline"));
    }

    void what_is_broken_covers_nothing_in_the_head_of_a_payment_at_any_width() {
        struct Fixed : feed::Invariants {
            explicit Fixed(std::string_view name) {
                m_verdict.results.resize(1);
                m_verdict.payments = 1;
                m_verdict.summary.broken = 3;
                m_verdict.summary.first.name = name;
            }
        };
        tests::Surroundings around;
        auto payment = std::make_shared<view::Transaction>();
        payment->payment = std::make_shared<events::Payment>(tests::story_payment("REFUND-1993-31G"));
        for (const auto name : checks::check_names()) {
            Fixed fixedResult(name);
            QWidget window;
            window.resize(1400, 200);
            timeline::PaymentHead head(around.context(), &window);
            auto* badge = new feed::InvariantsBadge(around.context(), &fixedResult, &head);
            head.addChip(badge);
            head.setPayment(payment);
            window.show();
            for (int width = 560; width <= 1400; width += 24) {  // the narrowest window leaves 584
                head.resize(width, head.height());
                QCoreApplication::processEvents();
                const QByteArray at = QByteArray::fromStdString(std::string(name)) + " at " + QByteArray::number(width);
                QVERIFY2(badge->isVisible() && head.rect().contains(badge->geometry()), at);
                QVERIFY2(badge->width() >= badge->sizeHint().width(), at);
                for (const auto* other : head.findChildren<QWidget*>(Qt::FindDirectChildrenOnly))
                    QVERIFY2(other == badge || !other->isVisible() || !other->geometry().intersects(badge->geometry()), at);
                QCOMPARE(tests::spoiltTexts(head), QStringList());
            }
        }
    }

    void the_list_tells_all_of_them() {
        tests::FedCluster fed;
        QVERIFY(fed.start(TraceLevel::all));
        feed::PaymentInvariants one(fed.context());
        QWidget window;
        feed::InvariantsBadge badge(fed.context(), &one, &window);
        window.show();
        const auto xid = fed.pay("LIST");
        QVERIFY(fed.untilKnown(xid));
        one.setPayment(xid);
        QTRY_VERIFY_WITH_TIMEOUT(one.verdict().known(), 5000);
        badge.show();
        badge.click();
        auto* sheet = window.findChild<feed::InvariantsSheet*>();
        QVERIFY(sheet);
        auto* table = sheet->findChild<widgets::DataTable*>();
        QCOMPARE(table->model()->rowCount(), static_cast<int>(checks::check_names().size()));
        for (const auto name : checks::check_names()) {
            QVERIFY2(!feed::invariantRule(std::string(name)).isEmpty(), std::string(name).c_str());
            QVERIFY(checks::check_number(name) > 0);
        }
    }

    void list_and_badge_count_the_same_and_what_is_known_in_part_is_not_said_to_hold() {
        struct Told : feed::Invariants {
            Told() {
                m_verdict.results.resize(1);
                m_verdict.payments = 3;
                m_verdict.summary.holds = 4;
                m_verdict.summary.in_part = 3;
                m_verdict.summary.not_exercised = 12;
            }
        } told;
        tests::Surroundings around;
        QWidget window;
        feed::InvariantsBadge badge(around.context(), &told, &window);
        const QString summary = QStringLiteral("No violations (7 checks apply, 3 of them partly traced)");
        QCOMPARE(badge.text(), QStringLiteral("No violations"));
        const int withCount = badge.sizeHint().width();
        badge.setShort(true);
        QVERIFY(badge.sizeHint().width() < withCount);
        QCOMPARE(badge.accessibleName(), summary);
        QCOMPARE(feed::noViolationsText({}), QStringLiteral("Invariants not checked"));
        badge.openSheet();
        QStringList said;
        for (const auto* label : window.findChild<feed::InvariantsSheet*>()->findChildren<QLabel*>()) said << label->text();
        QVERIFY2(said.contains(summary), qPrintable(said.join(u'|')));
    }

    void every_payment_is_judged_or_counted_though_old_events_are_folded_away() {
        tests::Surroundings around;
        around.feed = std::make_unique<feed::Feed>(600, nullptr);
        feed::Feed& feed = *around.feed;
        feed::ClusterInvariants all(around.context());
        tests::DeskCase made;
        quint64 paid = 0, sent = 0;
        const auto second = [&](int payments) {
            for (int i = 0; i < payments; ++i) made.pay("INV-" + std::to_string(++paid));
            auto events = made.takeEvents();
            sent += events.size();
            feed.inject(std::move(events));
            QSignalSpy judged(&all, &feed::Invariants::changed);
            return QTest::qWaitFor([&] { return feed.totalEvents() + feed.foldedAway() >= sent; }, tests::wait_limit_ms) && (emit feed.secondPassed(), judged.wait(tests::wait_limit_ms));
        };
        while (feed.foldedAway() == 0 && paid < 100) QVERIFY(second(2));
        QVERIFY(feed.foldedAway() > 0);
        QVERIFY(second(2) && second(0) && second(0));
        QCOMPARE(all.verdict().payments + all.verdict().skipped, paid);
        QVERIFY2(!all.verdict().broken(), all.verdict().summary.first.why.c_str());
    }

    // Whatever runs through it: the GUI thread hands rows over and takes a result.
    void judging_costs_the_window_nothing() {
        const auto life = tests::broken_life("x-premature-end");
        tests::Surroundings around;
        feed::Feed& feed = *around.feed;
        const feed::Context context = around.context();
        std::uint64_t copies = 0;
        for (; copies < 100; ++copies) {  // the same life again and again, of other payments
            auto again = life.trace;
            for (auto& event : again) {
                event.incarnation += static_cast<base::Incarnation>(copies * 100);
                for (auto& cause : event.causes) cause.incarnation += static_cast<base::Incarnation>(copies * 100);
                event.hlc += static_cast<std::int64_t>(copies) * 3'600'000'000'000;
                if (!event.xid.empty()) event.xid.counter += copies * 100'000;
            }
            feed.inject(std::move(again));
        }
        QTRY_COMPARE_WITH_TIMEOUT(feed.totalEvents(), copies * life.trace.size(), 60000);
        feed::ClusterInvariants all(context);
        std::int64_t most = 0;
        for (int second = 0; second < 5; ++second) {
            const std::int64_t before = threadCpuNs();
            emit feed.secondPassed();
            most = std::max(most, threadCpuNs() - before);
            QSignalSpy done(&all, &feed::Invariants::changed);
            QVERIFY(done.wait(tests::wait_limit_ms));
        }
        QVERIFY(all.verdict().payments > 0);
        QVERIFY2(most < 2'000'000, qPrintable(QString("%1 us on the GUI thread").arg(most / 1000)));
    }
};
INDOUBT_TEST(FeedInvariantsTest);
#include "feed_invariants_test.moc"
