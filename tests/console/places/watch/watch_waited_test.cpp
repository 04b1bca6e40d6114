// SPDX-License-Identifier: GPL-3.0-or-later
// Watch and a report count the same payments for a cause, including those that began and ended between two refreshes.
#include <QDateTime>
#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QtTest>

#include "client/fake_cluster.h"
#include "client/report/incident.h"
#include "client/report/recorded_cluster.h"
#include "console/places/timeline/timeline_scenes.h"
#include "places/watch/causes_pane.h"
#include "places/watch/payments_model.h"
#include "places/watch/payments_pane.h"
#include "places/watch/watch_place.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "view/script.h"

namespace indoubt::tests {

using namespace console;

namespace {

constexpr std::int64_t a_second = 1'000'000'000;

// The payments and node events of a script.
class ScriptedCluster : public RecordedCluster {
  public:
    explicit ScriptedCluster(const std::vector<events::Event>& log) {
        view::View now;
        for (const auto& event : log) {
            now.fold(event);
            if (event.kind == events::EventKind::suspend || event.kind == events::EventKind::resume) marks.push_back(event);
        }
        for (std::size_t i = 0; i < now.size(); ++i) payments.push_back(now.find(now.at(i).xid));
        now_hlc = now.last_hlc();
    }
};

}  // namespace

class WatchWaitedTest : public QObject {
    Q_OBJECT

    // B is suspended, and votes on this payment after it resumes, or never.
    static void ask_all(Script& s, std::uint64_t number) {
        const auto pay = s.payment("INV-" + std::to_string(number));
        s.begin(s.xid(number), pay);
        s.prepare_all(s.xid(number), pay);
        for (const auto node : {s.A, s.C}) s.vote_yes(s.xid(number), pay, node);
    }
    static void give_up(Script& s, std::uint64_t number) {
        const auto pay = s.payment("INV-" + std::to_string(number));
        s.decide_abort(s.xid(number), pay, events::Refusal::timeout, "no vote from B within 3000 ms");
        for (const auto node : {s.A, s.C})
            s.take_abort(s.xid(number), pay, node, s.send_decision(s.xid(number), node, events::MessageKind::abort, false, true));
    }

    static QString said(const watch::CausesPane* pane) {
        QString words;
        for (const auto* label : pane->findChildren<QLabel*>())
            if (label->text().contains(QStringLiteral("Last cause"))) words += label->text();
        return words;
    }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void init() { QSettings().clear(); }

    void watch_counts_those_that_waited_as_a_report_does() {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
        const std::int64_t began = s.now;
        s.start();
        s.suspend(s.B);
        ask_all(s, 1);
        s.wait_ns(3 * a_second);
        Surroundings all;
        all.show(Trace{s.log, {}, 0});
        watch::WatchPlace place(all.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        auto* pane = place.findChild<watch::CausesPane*>();
        QTRY_COMPARE(pane->causes(), 1);
        // Between two refreshes, two more payments wait and time out. The last one begins just before B resumes and finishes quickly.
        const auto heard = static_cast<std::ptrdiff_t>(s.log.size());
        give_up(s, 1);
        for (const std::uint64_t number : {2, 3}) {
            ask_all(s, number);
            s.wait_ns(3 * a_second);
            give_up(s, number);
        }
        ask_all(s, 4);
        s.wait_ns(a_second / 2);
        s.resume(s.B);
        const auto pay = s.payment("INV-4");
        s.vote_yes(s.xid(4), pay, s.B);
        s.decide_commit(s.xid(4));
        s.all_committed(s.xid(4), pay, false);
        s.wait_ns(20 * a_second);
        s.commit(s.xid(5), s.payment("INV-5"));
        all.show(Trace{{s.log.begin() + heard, s.log.end()}, {}, 0});
        pane->refresh();
        QTRY_VERIFY2(said(pane).contains(QStringLiteral("3 payments had to wait.")), qPrintable(said(pane)));

        ScriptedCluster cluster(s.log);
        const auto report = report::of_incident(cluster, {began, s.now}, report::Reader{s.now});
        QVERIFY(report.ok());
        QVERIFY2(report->summary.front().starts_with("3 payments totalling "), report->summary.front().c_str());
        const auto causes =
            std::find_if(report->tables.begin(), report->tables.end(), [](const auto& table) { return table.title == "Causes"; });
        QVERIFY(causes != report->tables.end());
        QCOMPARE(causes->rows.size(), std::size_t{1});
        QCOMPARE(causes->rows[0][3], std::string("3"));
    }

    // Other payments may have had another cause at that time. The list contains exactly those that the number counts.
    void the_last_cause_lists_only_its_own_payments() {
        constexpr std::uint64_t many = 14;
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
        s.start();
        s.suspend(s.B);
        for (std::uint64_t number = 1; number <= many; ++number) ask_all(s, number);
        s.wait_ns(3 * a_second);
        Surroundings all;
        all.show(Trace{s.log, {}, 0});
        watch::WatchPlace place(all.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        auto* pane = place.findChild<watch::CausesPane*>();
        QTRY_COMPARE(pane->causes(), 1);
        const auto heard = static_cast<std::ptrdiff_t>(s.log.size());
        for (std::uint64_t number = 1; number <= many; ++number) give_up(s, number);
        s.resume(s.B);
        // Right afterwards B is slow again, which is a separate cause.
        ask_all(s, 80);
        s.wait_ns(3 * a_second);
        const auto slow = s.payment("INV-80");
        s.vote_yes(s.xid(80), slow, s.B);
        s.decide_commit(s.xid(80));
        s.all_committed(s.xid(80), slow, false);
        s.wait_ns(20 * a_second);
        s.commit(s.xid(90), s.payment("INV-90"));
        all.show(Trace{{s.log.begin() + heard, s.log.end()}, {}, 0});
        pane->refresh();
        QTRY_COMPARE(pane->causes(), 0);
        auto* open = pane->findChild<QPushButton*>(QStringLiteral("openLastCause"));
        QTRY_VERIFY(open && open->isVisible());
        QTRY_VERIFY2(said(pane).contains(QStringLiteral("14 payments had to wait. 14 of them were aborted.")), qPrintable(said(pane)));
        open->click();
        auto* model = place.payments()->model();
        QTRY_VERIFY2(model->matching() == many,
                     qPrintable(QStringLiteral("%1 with %2").arg(model->matching()).arg(place.payments()->filter())));
        QVERIFY(model->order() == watch::PaymentsModel::Order::NewestFirst);
        for (std::uint64_t number = 1; number <= many; ++number) QVERIFY(model->rowOf(s.xid(number)) >= 0);
    }

    void all_causes_that_overlapped_are_named() {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
        s.start();
        Surroundings all;
        watch::WatchPlace place(all.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        auto* pane = place.findChild<watch::CausesPane*>();
        std::ptrdiff_t heard = 0;
        const auto look = [&] {
            all.show(Trace{{s.log.begin() + heard, s.log.end()}, {}, 0});
            heard = static_cast<std::ptrdiff_t>(s.log.size());
            pane->refresh();
        };
        const auto pay = s.payment("INV-1");
        const auto commit = [&](std::uint64_t number) {
            s.vote_yes(s.xid(number), pay, s.B);
            s.decide_commit(s.xid(number));
            s.all_committed(s.xid(number), pay, false);
        };
        s.suspend(s.B);
        for (const std::uint64_t number : {1, 2}) ask_all(s, number);
        s.wait_ns(3 * a_second);
        look();
        QTRY_COMPARE(pane->causes(), 1);
        s.crash(s.C);
        s.wait_ns(30 * a_second);  // longer than the test has run, because the console's clock advances from the last event
        look();
        QTRY_COMPARE(pane->causes(), 2);
        s.resume(s.B);
        s.wait_ns(30 * a_second);
        s.restart(s.C);
        give_up(s, 1);
        commit(2);
        s.wait_ns(30 * a_second);
        s.commit(s.xid(3), s.payment("INV-3"));
        look();
        QTRY_COMPARE(pane->causes(), 0);
        QTRY_VERIFY2(said(pane).contains(QStringLiteral("Last causes: B suspended, C down, from ")), qPrintable(said(pane)));
        QTRY_VERIFY2(said(pane).contains(QStringLiteral("2 payments had to wait. 1 of them was aborted.")), qPrintable(said(pane)));

        s.suspend(s.B);
        ask_all(s, 4);
        s.wait_ns(3 * a_second);
        look();
        QTRY_COMPARE(pane->causes(), 1);
        s.wait_ns(30 * a_second);
        s.resume(s.B);
        commit(4);
        s.wait_ns(30 * a_second);
        s.commit(s.xid(5), s.payment("INV-5"));
        look();
        QTRY_COMPARE(pane->causes(), 0);
        QTRY_VERIFY2(said(pane).contains(QStringLiteral("Last cause: B suspended from ")), qPrintable(said(pane)));
        QTRY_VERIFY2(said(pane).contains(QStringLiteral("1 payment had to wait. None was aborted.")), qPrintable(said(pane)));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::WatchWaitedTest;
INDOUBT_TEST(WatchWaitedTest);
#include "watch_waited_test.moc"
