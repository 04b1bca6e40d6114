// SPDX-License-Identifier: GPL-3.0-or-later
// Reports of a time range count every payment, and a longer range never has fewer.
#include <algorithm>

#include "client/report/incident.h"
#include "client/report/recorded_cluster.h"
#include "events/alert_names.h"
#include "events/notes.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/history_gaps.h"
#include "view/summary/fields.h"
#include "view/summary/incident_text.h"
#include "wire/decoder.h"
#include "wire/encoder.h"

using namespace indoubt;

namespace {

constexpr std::int64_t at_second = 1'000'000'000, noon = 1'763'640'000 * at_second;  // 2025-11-20T12:00:00Z

events::Event event_at(const char* node, std::int64_t hlc, events::EventKind kind) {
    events::Event event;
    event.node = base::NodeId::of(node);
    event.incarnation = 1;
    event.hlc = event.at_ns = hlc;
    event.kind = kind;
    return event;
}

class Remembering : public tests::RecordedCluster {
  public:
    void pay(std::int64_t begun_hlc, std::int64_t took_ns, events::Outcome outcome) {
        auto one = std::make_shared<view::Transaction>();
        one->xid = {base::NodeId::of("T"), 1, payments.size() + 1};
        one->payment = tests::transfer("INV-" + std::to_string(payments.size()), "A", "A-1", "B", "B-1", 100);
        one->begun_hlc = begun_hlc;
        one->decided_hlc = one->ended_hlc = one->last_hlc = begun_hlc + took_ns;
        one->decision = outcome;
        one->state = outcome == events::Outcome::commit ? view::PaymentState::committed : view::PaymentState::aborted;
        payments.push_back(std::move(one));
    }
};

events::Event fault(const char* node, std::int64_t hlc, events::EventKind kind) {
    auto note = std::make_shared<events::Note>();
    note->text = "drop COMMIT always";
    note->count = 7;
    events::Event event = event_at(node, hlc, kind);
    event.payload = std::shared_ptr<const events::Note>(std::move(note));
    return event;
}

report::Report incident(client::OperatorClient& client, std::int64_t from_s, std::int64_t until_s) {
    const report::Reader reader{noon + 3600 * at_second};
    auto made = report::of_incident(client, {noon + from_s * at_second, noon + until_s * at_second}, reader);
    return made ? std::move(*made) : report::Report{"failed: " + made.error().message, {}, {}, {}, {}};
}

const report::Table* table(const report::Report& report, const std::string& title) {
    for (const auto& one : report.tables)
        if (one.title == title) return &one;
    return nullptr;
}

int waited(const report::Report& report) {
    return report.summary.empty() ? -1 : QString::fromStdString(report.summary.front()).section(u' ', 0, 0).remove(u',').toInt();
}

}  // namespace

class SpanReportsTest : public QObject {
    Q_OBJECT
  private slots:
    // Ten aborts a second while a bank is down, each after ten seconds.
    void every_abort_of_an_outage_is_counted_and_drawn() {
        Remembering cluster;
        for (int i = 0; i < 5; ++i) cluster.pay(noon + i * at_second, 5'000'000, events::Outcome::commit);
        for (int i = 0; i < 1200; ++i) cluster.pay(noon + 10 * at_second + i * at_second / 10, 10 * at_second, events::Outcome::abort);
        const report::Report report = incident(cluster, 0, 240);
        QVERIFY2(!report.plots.empty(), report.title.c_str());
        const QString caption = QString::fromStdString(report.plots[0].caption[0] + " " + report.plots[0].caption[1]);
        QVERIFY2(caption.startsWith("Committed: 5, aborted: 1,200. The chart runs from 12:00:00 "), qPrintable(caption));
        const auto& aborted = report.plots[0].series[1].values;
        QCOMPARE(aborted.at(10), 60.0);  // of six seconds, in the middle of it
        QCOMPARE(waited(report), 1200);
    }

    void a_longer_time_never_has_fewer_payments() {
        Remembering cluster;
        for (int i = 0; i < 900; ++i) cluster.pay(noon + i * at_second, i % 3 == 0 ? 10 * at_second : 5'000'000, events::Outcome::abort);
        int before = 0;
        for (const int wider : {0, 60, 200, 400, 10'000}) {
            const int now = waited(incident(cluster, 400 - wider, 460 + wider));
            QVERIFY2(now >= before && now > 0, qPrintable(QString("%1 s more on each side: %2 after %3").arg(wider).arg(now).arg(before)));
            before = now;
        }
        QCOMPARE(before, 300);
    }

    void a_short_outage_is_found_in_a_long_time_with_all_its_payments() {
        Remembering cluster;
        const std::int64_t away_hlc = noon + 400 * at_second;
        for (int i = 0; i < 20; ++i) cluster.pay(away_hlc + i * at_second / 2, 20 * at_second - i * at_second / 2, events::Outcome::commit);
        for (const int wider : {10, 100, 2000}) {
            const auto report = incident(cluster, 400 - wider, 420 + wider);
            const auto* causes = table(report, "Causes");
            QVERIFY2(causes && causes->rows.size() == 1, qPrintable(QString("%1 s more on each side").arg(wider)));
            QCOMPARE(causes->rows[0][3], std::string("20"));
        }
    }

    // The chart counts a payment by its decision, and the tables by its current state.
    void committed_payments_that_are_not_booked_everywhere_are_reported() {
        Remembering cluster;
        cluster.pay(noon + at_second, 5'000'000, events::Outcome::commit);
        QCOMPARE(incident(cluster, 0, 60).plots.at(0).caption.size(), std::size_t{3});
        auto open = std::make_shared<view::Transaction>(*cluster.payments.back());
        open->state = view::PaymentState::committing;
        open->ended_hlc = 0;
        cluster.payments.back() = std::move(open);
        QCOMPARE(incident(cluster, 0, 60).plots.at(0).caption.at(3),
                 std::string("1 of the paid payments has not been posted at all participants yet."));
    }

    void payments_rejected_on_submission_are_counted() {
        Remembering cluster;
        const auto away = [&](std::int64_t at_s, std::uint64_t payments, const char* why) {
            cluster.marks.push_back(view::rejected_at(base::NodeId::of("T"), payments, why, noon + at_s * at_second));
        };
        away(-5, 1000, "T was down");  // before
        for (int i = 0; i < 30; ++i) away(i, 40, "T was down");
        away(200, 1, "T was suspended");
        const report::Report report = incident(cluster, 0, 300);
        QVERIFY2(report.summary.size() >= 3, report.title.c_str());
        QCOMPARE(report.summary[1], std::string("1,200 payments were rejected: T was down."));
        QCOMPARE(report.summary[2], std::string("1 payment was rejected: T was suspended."));
        const auto* steps = table(report, "Events");
        QVERIFY2(steps && steps->rows.size() == 2, report.title.c_str());
        QCOMPARE(steps->rows[0][2], std::string("rejected 1200 payments"));
    }

    void each_crash_has_its_own_rejected_payments() {
        Remembering cluster;
        for (const int crash : {10, 30}) {
            cluster.marks.push_back(event_at("T", noon + crash * at_second, events::EventKind::crash));
            cluster.marks.push_back(view::rejected_at(base::NodeId::of("T"), 5, "T was down", noon + (crash + 2) * at_second));
            cluster.marks.push_back(event_at("T", noon + (crash + 5) * at_second, events::EventKind::restart));
            // a different node restarted
            cluster.marks.push_back(event_at("A", noon + (crash + 6) * at_second, events::EventKind::restart));
        }
        const report::Report report = incident(cluster, 0, 60);
        const auto* steps = table(report, "Events");
        QVERIFY2(steps, report.title.c_str());
        QCOMPARE(std::count_if(steps->rows.begin(), steps->rows.end(), [](const auto& row) { return row[2] == "rejected 5 payments"; }), 2);
    }

    void a_fault_ends_where_it_began() {
        Remembering cluster;
        cluster.marks = {fault("T", noon + at_second, events::EventKind::fault_on),
                         fault("A", noon + 9 * at_second, events::EventKind::fault_off)};
        const report::Report report = incident(cluster, 0, 60);
        const auto* steps = table(report, "Events");
        QVERIFY2(steps && steps->rows.size() == 2, report.title.c_str());
        QCOMPARE(steps->rows[1][2], std::string("fault removed: drop COMMIT always"));
        QCOMPARE(steps->rows[1][1], steps->rows[0][1]);
    }

    // A bulk delivery produces an action at each branch of every stuck payment.
    void a_bulk_action_is_one_line() {
        Remembering cluster;
        const auto order = [&](int payment, const std::string& action, std::int64_t second) {
            view::GivenOrder one;
            one.hlc = noon + second * at_second;
            one.actor = "Ana Ruiz";
            one.action = action;
            one.xid = {base::NodeId::of("T"), 1, static_cast<std::uint64_t>(payment)};
            one.payment = "INV-" + std::to_string(payment);
            cluster.given.insert(cluster.given.begin(), one);  // newest first
        };
        for (int payment = 1; payment <= 57; ++payment)
            for (int branch = 0; branch < 3; ++branch) order(payment, "deliver COMMIT", 10);
        for (int branch = 0; branch < 3; ++branch) order(3, "deliver ABORT", 20);
        order(4, "note", 30);
        order(4, "note", 300);
        const report::Report report = incident(cluster, 0, 600);
        const auto* orders = table(report, "Operator actions");
        QVERIFY2(orders && orders->rows.size() == 4, report.title.c_str());
        QCOMPARE(orders->rows[0][2], std::string("deliver COMMIT, for 57 payments"));
        QCOMPARE(orders->rows[1][2], std::string("deliver ABORT"));
        QCOMPARE(orders->rows[1][3], std::string("INV-3"));
        QCOMPARE(orders->rows[3][2], std::string("note"));
    }

    // One bulk action, after which the payments took different courses.
    void a_bulk_action_is_one_line_whatever_the_outcomes() {
        Remembering cluster;
        const auto press = [&](const std::string& key, std::int64_t second) {
            for (int payment = 1; payment <= 30; ++payment) {
                view::GivenOrder one;
                one.hlc = noon + (second + payment) * at_second;  // the last ones waited for a node
                one.actor = "Ana Ruiz";
                one.action = "deliver";
                one.press = key;
                one.xid = {base::NodeId::of("T"), 1, static_cast<std::uint64_t>(payment)};
                one.outcome = payment % 2 == 0 ? "committed" : payment % 3 == 0 ? "aborted" : "committing";
                one.result = payment <= 10 ? "without effect" : "done";
                cluster.given.insert(cluster.given.begin(), one);
            }
        };
        press("", 10);
        press("a", 100);
        press("b", 101);
        const report::Report report = incident(cluster, 0, 600);
        const auto* orders = table(report, "Operator actions");
        QVERIFY2(orders && orders->rows.size() == 3, report.title.c_str());
        for (const auto& row : orders->rows) {
            QCOMPARE(row[2], std::string("deliver, for 30 payments"));
            QCOMPARE(row.back(), std::string("done: 20, no effect: 10"));
        }
    }

    // An operator delivers twice and checks the result in between.
    void deliveries_with_a_pause_between_are_two_rows() {
        Remembering cluster;
        for (const std::int64_t second : {10, 55, 100})
            for (int payment = 1; payment <= 20; ++payment) {
                view::GivenOrder one;
                one.hlc = noon + second * at_second + payment;
                one.actor = "Ana Ruiz";
                one.action = "deliver COMMIT";
                one.xid = {base::NodeId::of("T"), 1, static_cast<std::uint64_t>(second == 100 ? 7 : 100 * second + payment)};
                cluster.given.insert(cluster.given.begin(), one);
            }
        const report::Report report = incident(cluster, 0, 600);
        const auto* orders = table(report, "Operator actions");
        QVERIFY2(orders && orders->rows.size() == 3, report.title.c_str());
        for (int row = 0; row < 2; ++row)
            QCOMPARE(orders->rows[static_cast<std::size_t>(row)][2], std::string("deliver COMMIT, for 20 payments"));
        QCOMPARE(orders->rows[2][2], std::string("deliver COMMIT"));
    }

    void a_cause_that_lasts_is_one_row() {
        Remembering cluster;
        const std::int64_t away_hlc = noon + 100 * at_second;
        for (int i = 0; i < 20; ++i) cluster.pay(away_hlc + i * at_second, 200 * at_second - i * at_second, events::Outcome::commit);
        const report::Report report = incident(cluster, 0, 600);
        const auto* causes = table(report, "Causes");
        QVERIFY2(causes, report.title.c_str());
        QCOMPARE(causes->rows.size(), std::size_t{1});
        QCOMPARE(causes->rows[0][0], std::string("12:01:40.000"));
        QCOMPARE(causes->rows[0][3], std::string("20"));
    }

    // The forced outcome is one of thousands of actions and follows 25 ordinary ones.
    void forced_outcomes_come_first_and_are_in_the_summary() {
        Remembering cluster;
        for (int i = 0; i < 1200; ++i) cluster.pay(noon + i * at_second / 100, 4 * at_second, events::Outcome::commit);
        const auto force = [&](std::size_t which, events::Heuristic heuristic, view::BranchPhase phase) {
            auto forced = std::make_shared<view::Transaction>(*cluster.payments[which]);
            view::Branch branch;
            branch.node = base::NodeId::of("B");
            branch.heuristic = forced->heuristic = heuristic;
            branch.damage = forced->damage = heuristic == events::Heuristic::rollback;
            branch.damage_minor = forced->damage_minor = branch.damage ? 100 : 0;
            branch.phase = phase;
            branch.decided_hlc = forced->decided_hlc;
            forced->branches = {branch};
            forced->decision_durable = true;
            cluster.payments[which] = std::move(forced);
        };
        force(700, events::Heuristic::commit, view::BranchPhase::committed);
        force(800, events::Heuristic::rollback, view::BranchPhase::committed);  // and booked since
        force(900, events::Heuristic::rollback, view::BranchPhase::aborted);
        const report::Report report = incident(cluster, 0, 60);
        const std::vector<Text> expected{
            "1,200 payments totalling 1,200.00 EUR took more than two seconds or were forced.",
            "1 payment of 1.00 EUR was forced against the decision: heuristic damage of 1.00 EUR.",
            "1 payment of 1.00 EUR was forced against the decision; the heuristic damage has been compensated.",
            "1 payment of 1.00 EUR was forced, without heuristic damage.",
        };
        QVERIFY(report.summary.size() >= expected.size());
        QCOMPARE(std::vector(report.summary.begin(), report.summary.begin() + 4), expected);
        const auto* payments = table(report, "Affected payments");
        QVERIFY(payments && payments->rows.size() == 25);
        QCOMPARE(payments->rows[0][0], std::string("INV-900"));
        QCOMPARE(payments->rows[1][0], std::string("INV-700"));
        QCOMPARE(payments->rows[2][0], std::string("INV-800"));
        QCOMPARE(payments->rows[3][0], std::string("INV-0"));
        const auto* ends = table(report, "Payments delayed over 2 s or forced");
        const auto paid = std::ranges::find_if(ends->rows, [](const auto& row) { return row[0].english() == "committed"; });
        QVERIFY(paid != ends->rows.end());
        QCOMPARE((*paid)[1], std::string("1197"));  // as programs read it
        QVERIFY(QString::fromStdString(report::plain_text(report)).contains(QStringLiteral("  1,197  1,197.00 EUR")));
    }

    // Its coordinator is down, and may bring either decision.
    void a_forced_payment_is_not_called_harmless_before_it_is_decided_data() {
        QTest::addColumn<int>("decision");
        QTest::addColumn<bool>("durable");
        QTest::addColumn<std::string>("text");
        const std::string open = "1 payment of 1.00 EUR was forced; it is not yet known whether this caused heuristic damage.";
        QTest::newRow("undecided") << int(events::Outcome::none) << false << open;
        QTest::newRow("not on disk yet") << int(events::Outcome::abort) << false << open;
        // The branch has not received the decision, so no node has logged the damage.
        QTest::newRow("against") << int(events::Outcome::abort) << true
                                 << std::string("1 payment of 1.00 EUR was forced against the decision: heuristic damage of 1.00 EUR.");
    }
    void a_forced_payment_is_not_called_harmless_before_it_is_decided() {
        QFETCH(int, decision);
        QFETCH(bool, durable);
        QFETCH(std::string, text);
        Remembering cluster;
        cluster.pay(noon, 4 * at_second, events::Outcome::commit);
        auto forced = std::make_shared<view::Transaction>(*cluster.payments[0]);
        view::Branch branch;
        branch.node = base::NodeId::of("B");
        branch.heuristic = forced->heuristic = events::Heuristic::commit;
        branch.phase = view::BranchPhase::committed;
        forced->branches = {branch};
        forced->decision = static_cast<events::Outcome>(decision);
        forced->decision_durable = durable;
        cluster.payments[0] = std::move(forced);
        const report::Report report = incident(cluster, 0, 60);
        QVERIFY(report.summary.size() > 1);
        QCOMPARE(report.summary[1], text);
    }

    void a_killed_daemon_is_one_outage_with_its_time_span() {
        Remembering cluster;
        const std::int64_t killed = noon + 10 * at_second, started = noon + 40 * at_second;
        cluster.marks.push_back(view::outage_event(base::NodeId::of("T"), {killed, started, false}));
        for (const char* node : {"T", "A"})
            cluster.marks.push_back(
                view::synthetic_event(events::EventKind::crash, base::NodeId::of(node), killed, {}, events::NoteTopic::shutdown));
        for (const char* node : {"T", "A"}) cluster.marks.push_back(event_at(node, started, events::EventKind::restart));
        for (int i = 1; i <= 3; ++i) cluster.pay(killed - i, 31 * at_second, events::Outcome::abort);
        const report::Report report = incident(cluster, 0, 60);
        using Rows = std::vector<std::vector<Text>>;
        QCOMPARE(table(report, "Causes")->rows,
                 (Rows{{"12:00:10.000", "12:00:40.000", "the daemon crashed or was killed", "3", "3.00 EUR"}}));
        QCOMPARE(table(report, "Events")->rows,
                 (Rows{{"12:00:10.000", "", "the daemon crashed or was killed"}, {"12:00:40.000", "", "the daemon was started"}}));
    }

    void outages_and_faults_that_nearly_touch_are_one_incident() {
        using events::EventKind;
        Remembering cluster;
        const auto at = [](int second) { return noon + second * at_second; };
        cluster.marks = {event_at("B", at(10), EventKind::crash),
                         event_at("B", at(20), EventKind::restart),
                         fault("T", at(35), EventKind::fault_on),
                         fault("T", at(50), EventKind::fault_off),
                         view::outage_event(base::NodeId::of("T"), {at(66), at(70), true}),
                         event_at("C", at(300), EventKind::suspend)};
        const auto listed = [&](int from_s) {
            QStringList lines;
            const auto found = cluster.summarise({{at(from_s), at(3600)}, true}, {});
            for (const summary::Incident& one : found->incidents)
                lines << QStringLiteral("%1-%2 %3")
                             .arg((one.from_hlc - noon) / at_second)
                             .arg(one.until_hlc == 0 ? -1 : (one.until_hlc - noon) / at_second)
                             .arg(QString::fromStdString(report::causes_text(one)));
            return lines;
        };
        const QStringList all{"10-50 Banque du Lac is down; fault: drop COMMIT always", "66-70 the daemon was stopped",
                              "300--1 Kestrel Pay is suspended"};
        QCOMPARE(listed(0), all);
        QCOMPARE(listed(45), all);
        QCOMPARE(listed(51), all.mid(1));
    }

    void the_counts_of_an_impact_have_separators() {
        summary::Impact impact;
        impact.rejected.count = 1365;
        QCOMPARE(summary::impact_text(impact).english(), std::string("1,365 rejected"));
    }

    void an_incomplete_report_says_so_first() {
        Remembering cluster;
        cluster.complete_until = {0, view::CompleteUntil::Reason::rebuilding, 40};
        QCOMPARE(incident(cluster, 0, 60).summary.front(),
                 std::string("This result is incomplete: the history is being rebuilt from the logs (40% done)."));
    }

    void a_sum_beyond_64_bits_reaches_the_client() {
        Remembering cluster;
        for (int i = 0; i < 30; ++i) {
            cluster.pay(noon + i, 3 * at_second, events::Outcome::commit);
            auto large = std::make_shared<view::Transaction>(*cluster.payments.back());
            large->payment = tests::transfer("LARGE", "A", "A-1", "B", "B-1", 1'000'000'000'000'000'001);
            cluster.payments.back() = std::move(large);
        }
        const auto sent = cluster.summarise({{noon, noon + 60 * at_second}}, {});
        std::string bytes;
        {
            wire::Encoder encoder(bytes);
            encoder.body(*sent);
        }
        summary::RangeSummary received;
        wire::Failure failure;
        QVERIFY(wire::Decoder(bytes, failure, true).body(received));
        QCOMPARE(summary::sums_text(received.totals.at(0).figure.money), std::string("300,000,000,000,000,000.30 EUR"));
    }

    void actions_are_counted_beyond_the_lines_that_are_shown() {
        Remembering cluster;
        for (int i = 120'000; i > 0; --i) {
            view::GivenOrder& one = cluster.given.emplace_back();
            one.hlc = noon + i;
            one.press = i > 150 ? "bulk" : "";
            one.action = i > 150 ? "deliver" : "restart node T";
            if (i > 150) one.xid = {base::NodeId::of("T"), 1, static_cast<std::uint64_t>((i + 1) / 2)};
        }
        const report::Report report = incident(cluster, 0, 60);
        const auto* orders = table(report, "Operator actions");
        QCOMPARE(orders->rows.size(), std::size_t{100});
        QCOMPARE(orders->rows.back()[2], std::string("deliver, for 59,925 payments"));
        QCOMPARE(orders->remarks, std::vector<Text>{"Older actions are not shown. The audit log lists all of them."});
        QCOMPARE(report.figures->range.actions.records, std::uint64_t{120'000});
    }

    void many_submissions_are_one_line_per_user() {
        Remembering cluster;
        const auto submit = [&](const char* user, std::int64_t hlc, std::int64_t took_ns, events::Outcome outcome) {
            cluster.pay(hlc, took_ns, outcome);
            auto row = std::make_shared<view::Transaction>(*cluster.payments.back());
            auto content = std::make_shared<events::Payment>(*row->payment);
            content->by = user;
            row->payment = std::move(content);
            view::GivenOrder action{{}, 0, hlc, "pay", user, {}, {}, row->xid, {}, {}, {}};
            action.facts.action_kind = events::ActionKind::pay;
            cluster.given.insert(cluster.given.begin(), std::move(action));
            cluster.payments.back() = std::move(row);
        };
        submit("shop", noon - 1, at_second, events::Outcome::commit);  // before the range
        for (int i = 0; i < 1200; ++i)
            submit("shop", noon + i * at_second, i % 100 == 0 ? 5 * at_second : 1000,
                   i % 4 == 0 ? events::Outcome::abort : events::Outcome::commit);
        submit("ana", noon + 1300 * at_second, 1000, events::Outcome::commit);
        cluster.given.insert(cluster.given.begin(), {{}, 0, noon + 1400 * at_second, "restart node T", "ben", {}, {}, {}, {}, {}, "done"});

        const report::Report report = incident(cluster, 0, 1500);
        std::vector<std::string> rows;
        for (const auto& row : table(report, "Operator actions")->rows)
            rows.push_back(row[1].english() + "|" + row[2].english() + "|" + row[3].english() + "|" + row[6].english());
        const std::vector<std::string> expected{"shop|pay, for 1,200 payments||committed: 900, aborted: 300", "ana|pay|INV-1201|committed",
                                                "ben|restart node T||done"};
        QCOMPARE(rows, expected);
        QCOMPARE(report.figures->range.actions.records, std::uint64_t{1202});
    }

    void a_test_alert_is_not_reported_as_a_problem() {
        Remembering cluster;
        for (const std::string& rule : {events::test_alert_rule, std::string("many refusals")})
            cluster.log_alert(noon + 1, {rule, noon, true, "it rings", {}});
        const report::Report report = incident(cluster, 0, 60);
        const auto *causes = table(report, "Causes"), *alerts = table(report, "Alerts");
        QVERIFY2(causes && causes->rows.empty() && alerts && alerts->rows.size() == 1, report.title.c_str());
        QCOMPARE(alerts->rows[0][2], std::string("many refusals: it rings"));
        QCOMPARE(report.facts.at(2).text, std::string("1 ongoing problem"));
    }
};

INDOUBT_TEST(SpanReportsTest);
#include "span_reports_test.moc"
