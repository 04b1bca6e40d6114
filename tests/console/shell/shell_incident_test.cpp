// SPDX-License-Identifier: GPL-3.0-or-later
// The time range that an incident report proposes, based on node and link events.
#include "events/alert_names.h"
#include "events/notes.h"
#include "shell/reports/incident_span.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "view/fold/history_gaps.h"
#include "view/fold/view.h"

using namespace indoubt;
using console::shell::incidentAt;
using console::shell::troublesOf;
using events::EventKind;

namespace indoubt::tests {

class ShellIncidentTest : public QObject {
    Q_OBJECT

    static events::Event mark(int second, EventKind kind, const char* node, std::uint64_t fault = 0, const char* rule = "") {
        events::Event event;
        event.kind = kind;
        event.node = base::NodeId::of(node);
        event.hlc = second * 1'000'000'000LL;
        if (fault != 0) {
            auto note = std::make_shared<events::Note>();
            note->count = fault;
            note->text = rule;
            event.payload = std::shared_ptr<const events::Note>(std::move(note));
        }
        return event;
    }
    static QString proposed(const std::vector<events::Event>& marks, int second, const view::View& newest = {}) {
        const auto span = incidentAt(troublesOf(marks, newest, 5000 * 1'000'000'000LL), second * 1'000'000'000LL);
        return span ? QStringLiteral("%1-%2").arg(span->from_hlc / 1'000'000'000).arg(span->until_hlc / 1'000'000'000)
                    : QStringLiteral("none");
    }
    // T and B log the start or the outcome of a payment.
    static void tell(view::View& newest, int second, std::uint64_t payment, bool ends) {
        const auto number = static_cast<std::uint64_t>(second) * 10 + payment;
        for (const char* node : {"T", "B"}) {
            auto record = std::make_shared<events::Record>();
            record->kind = ends ? events::RecordKind::decision : node[0] == 'T' ? events::RecordKind::begin : events::RecordKind::prepared;
            record->coordinator = node[0] == 'T';
            record->outcome = ends ? events::Outcome::commit : events::Outcome::none;
            record->xid = {base::NodeId::of("T"), 1, payment};
            record->enrolled = {{base::NodeId::of("B"), true, 1}};
            record->protocol = {"2pc-pa", false};
            record->payment = tests::transfer("INV-" + std::to_string(payment), "B", "B-1", "B", "B-2", 100);
            events::Event event = mark(second, EventKind::append, node);
            event.incarnation = 1;
            event.seq = event.lsn = number;
            event.xid = record->xid;
            event.payload = events::RecordPtr(std::move(record));
            newest.fold(event);
            event = mark(second, EventKind::sync, node);
            event.incarnation = 1;
            event.seq = event.lsn = number;
            newest.fold(event);
        }
    }

  private slots:
    void an_outage_of_the_daemon_is_an_incident_or_prolongs_one() {
        const auto outage = [](std::int64_t from_s, std::int64_t until_s) {
            return view::outage_event(base::NodeId::of("T"), {from_s * 1'000'000'000, until_s * 1'000'000'000, false});
        };
        const std::vector marks{mark(1000, EventKind::crash, "B"), mark(1005, EventKind::restart, "B"), outage(1010, 1020),
                                outage(1200, 1216)};
        QCOMPARE(proposed(marks, 1100), QStringLiteral("1000-1020"));
        QCOMPARE(proposed(marks, 2000), QStringLiteral("1200-1216"));
    }

    // C and T were up long before the link was restored.
    void an_incident_ends_with_its_last_problem() {
        const std::vector marks{mark(1007, EventKind::crash, "C"),
                                mark(1013, EventKind::crash, "T"),
                                mark(1014, EventKind::fault_on, "B", 1, "cut T to B"),
                                mark(1042, EventKind::restart, "C"),
                                mark(1073, EventKind::restart, "T"),
                                mark(1127, EventKind::fault_off, "B", 1, "cut T to B")};
        QCOMPARE(proposed(marks, 4000), QStringLiteral("1007-1127"));
        QCOMPARE(proposed(marks, 1010), QStringLiteral("1007-1127"));
        QCOMPARE(proposed(marks, 1000), QStringLiteral("none"));
    }

    void a_problem_after_a_quiet_period_is_another_incident() {
        const std::vector marks{mark(1000, EventKind::crash, "T"),   mark(1060, EventKind::restart, "T"),
                                mark(1070, EventKind::suspend, "B"), mark(1080, EventKind::resume, "B"),
                                mark(1120, EventKind::crash, "C"),   mark(1130, EventKind::restart, "C")};
        QCOMPARE(proposed(marks, 4000), QStringLiteral("1120-1130"));
        QCOMPARE(proposed(marks, 1100), QStringLiteral("1000-1080"));
    }

    // An old unrepaired cause does not absorb all later problems.
    void the_incident_of_an_alert_begins_with_what_led_to_it() {
        const std::int64_t s = 1'000'000'000;
        const std::vector<console::shell::Trouble> troubles{
            {100 * s, 5000 * s}, {900 * s, 950 * s}, {1990 * s, 1995 * s}, {2000 * s, 2100 * s}, {2050 * s, 2300 * s}};
        const auto span = console::shell::incidentWith(troubles, {2000 * s, 2100 * s});
        QCOMPARE(span.from_hlc, 1990 * s);
        QCOMPARE(span.until_hlc, 2300 * s);
    }

    // The alert fired minutes after B was slow, a link was cut and T crashed. The report must include these causes.
    void the_incident_of_a_rule_is_what_it_fired_for() {
        const std::int64_t s = 1'000'000'000;
        std::vector<console::shell::Trouble> troubles{{100 * s, 200 * s}, {1000 * s, 1300 * s}, {1290 * s, 1400 * s}, {1410 * s, 1590 * s}};
        const auto ofRule = [&](int from, int until) {
            const auto span = console::shell::incidentOfRule(troubles, {from * s, until * s});
            return QStringLiteral("%1-%2").arg(span.from_hlc / s).arg(span.until_hlc / s);
        };
        QCOMPARE(ofRule(1700, 1800), QStringLiteral("1000-1800"));
        QCOMPARE(ofRule(1450, 1500), QStringLiteral("1000-1590"));
        troubles.push_back({1650 * s, 1660 * s});  // after some quiet
        QCOMPARE(ofRule(1700, 1800), QStringLiteral("1000-1800"));
        QCOMPARE(ofRule(9000, 9100), QStringLiteral("9000-9100"));  // it fires for another reason
        troubles = {{100 * s, 9100 * s}, {8900 * s, 8950 * s}};     // a node has been down since the morning
        QCOMPARE(ofRule(9000, 9100), QStringLiteral("8900-9100"));
    }

    // Each payment took 3.5 s, and no single one was stuck for long.
    void a_slow_node_is_an_incident() {
        view::View newest;
        newest.fold(mark(3999, EventKind::restart, "T"));
        std::uint64_t number = 0;
        const auto write = [&](double second, const char* node, std::uint64_t payment, events::RecordKind kind) {
            auto record = std::make_shared<events::Record>();
            record->kind = kind;
            record->coordinator = node[0] == 'T';
            record->outcome = kind == events::RecordKind::decision ? events::Outcome::commit : events::Outcome::none;
            record->xid = {base::NodeId::of("T"), 1, payment};
            record->enrolled = {{base::NodeId::of("B"), true, 1}};
            record->protocol = {"2pc-pa", false};
            record->payment = tests::transfer("INV-" + std::to_string(payment), "B", "B-1", "B", "B-2", 100);
            events::Event event = mark(0, EventKind::append, node);
            event.hlc = static_cast<std::int64_t>(second * 1e9);
            event.incarnation = 1;
            event.seq = event.lsn = ++number;
            event.xid = record->xid;
            event.payload = events::RecordPtr(std::move(record));
            newest.fold(event);
            event.kind = EventKind::sync;
            event.xid = {};
            event.payload = {};
            event.seq = ++number;
            newest.fold(event);
        };
        for (int i = 0; i < 40; ++i) {
            const auto payment = static_cast<std::uint64_t>(i) + 1;
            write(4000 + i, "T", payment, events::RecordKind::begin);
            write(4000.01 + i, "B", payment, events::RecordKind::prepared);
            if (i < 3) continue;
            write(4000.5 + i, "T", payment - 3, events::RecordKind::decision);
            write(4000.51 + i, "B", payment - 3, events::RecordKind::decision);
        }
        const auto waits = console::shell::longWaitsOf(newest, 4040 * 1'000'000'000LL);
        QCOMPARE(waits.size(), std::size_t{1});
        QCOMPARE(waits.front().from_hlc / 1'000'000'000, 4000);
        QVERIFY(waits.front().until_hlc / 1'000'000'000 > 4030);
    }

    // B did not receive a decision for a minute, although no node was down.
    void a_long_wait_that_has_ended_is_an_incident() {
        view::View newest;
        for (const bool ends : {false, true}) {
            tell(newest, ends ? 4060 : 4000, 1, ends);
            if (ends) tell(newest, 4099, 2, false);  // payments go on, and each is in doubt for a moment
            const auto waits = console::shell::longWaitsOf(newest, (ends ? 4100 : 4050) * 1'000'000'000LL);
            const auto span = console::shell::incidentAt(waits, 4100 * 1'000'000'000LL);
            QCOMPARE(span.has_value(), ends);
            if (!ends) continue;
            QVERIFY(span->from_hlc / 1'000'000'000 == 4000 || span->from_hlc / 1'000'000'000 == 4001);
            QCOMPARE(span->until_hlc / 1'000'000'000, 4061);
        }
    }

    // The range must not end ten seconds after B is back, or it would omit waiting payments and the actions taken on them.
    void an_incident_lasts_until_its_payments_are_resolved() {
        constexpr std::int64_t s = 1'000'000'000;
        view::View newest;
        for (const std::uint64_t payment : {1, 2}) tell(newest, 4000, payment, false);
        const auto until = [&] { return console::shell::untilSettled({4001 * s, 4010 * s}, newest, {}, 5000 * s).until_hlc / s; };
        tell(newest, 4034, 1, true);
        tell(newest, 4033, 2, true);
        QCOMPARE(until(), 4034);
        tell(newest, 4100, 3, false);  // after some quiet
        tell(newest, 4110, 3, true);
        QCOMPARE(until(), 4034);
        const auto remark = [&](int second) {
            auto order = std::make_shared<events::Record>();
            order->kind = events::RecordKind::order;
            order->xid = {base::NodeId::of("T"), 1, 1};
            order->order = std::make_shared<const events::OperatorNote>(events::OperatorNote{"ana", "told", "", "note", ""});
            events::Event event = mark(second, EventKind::append, "T");
            event.incarnation = 1;
            event.seq = event.lsn = static_cast<std::uint64_t>(second) * 10;
            event.xid = order->xid;
            event.payload = events::RecordPtr(std::move(order));
            newest.fold(event);
        };
        remark(4090);
        QCOMPARE(until(), 4090);
        events::Event answer = mark(4300, EventKind::receive, "T");  // not an operator action
        answer.incarnation = 1;
        answer.seq = 43000;
        answer.xid = {base::NodeId::of("T"), 1, 1};
        newest.fold(answer);
        QCOMPARE(until(), 4090);
        remark(9000);
        QCOMPARE(until(), 4034);  // that action was unrelated
    }

    // An alert fires until the payments that it counts have left its window.
    void an_incident_goes_on_until_no_rule_fires_for_it() {
        constexpr std::int64_t s = 1'000'000'000;
        view::EventStore store;
        const auto tellOf = [&](const std::string& rule, int since, bool firing, int second) {
            auto order = std::make_shared<events::Record>();
            order->kind = events::RecordKind::order;
            order->order = std::make_shared<const events::OperatorNote>(
                events::note_of(events::Alert{rule, since * s, firing, "63 % were refused", {}}));
            events::Event event = mark(second, EventKind::append, "T");
            event.incarnation = 1;
            event.seq = event.lsn = static_cast<std::uint64_t>(second);
            event.payload = events::RecordPtr(std::move(order));
            store.append(event);
        };
        tellOf("many refusals", 4005, true, 4005);
        const auto until = [&] {
            return console::shell::untilSettled({4001 * s, 4010 * s}, {}, console::shell::resolvedAlerts(store.rows(), 4001 * s), 9000 * s)
                       .until_hlc /
                   s;
        };
        QCOMPARE(until(), 4010);
        tellOf("many refusals", 4005, false, 4200);
        QCOMPARE(until(), 4200);
        tellOf("another", 4300, false, 4400);  // it began later
        tellOf(events::test_alert_rule, 4006, false, 4500);
        QCOMPARE(until(), 4200);
    }

    void an_ongoing_incident_ends_now_and_an_armed_fault_is_no_incident() {
        std::vector marks{mark(1000, EventKind::crash, "T")};
        view::View newest;
        newest.fold(marks.front());
        QCOMPARE(proposed(marks, 4000, newest), QStringLiteral("1000-5000"));
        marks = {mark(1000, EventKind::crash, "T"), mark(1060, EventKind::restart, "T"),
                 mark(3000, EventKind::fault_on, "T", 1, "drop COMMIT from T to B")};
        QCOMPARE(proposed(marks, 4000), QStringLiteral("1000-1060"));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::ShellIncidentTest;
INDOUBT_TEST(ShellIncidentTest);
#include "shell_incident_test.moc"
