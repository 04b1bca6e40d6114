// SPDX-License-Identifier: GPL-3.0-or-later
// The events of an unreachable host arrive late. Everything that is derived from them must end as if they had arrived in time.
#include <QTemporaryDir>

#include "engine/commit/machine.h"
#include "service/delayed_trace.h"
#include "service/history/keyframes.h"
#include "service/history/point_in_time.h"
#include "service/history/range_source.h"
#include "service/log_host.h"
#include "support/test_main.h"
#include "view/script.h"

namespace late_events_test {

using namespace indoubt;
using base::NodeId;
using events::Event;
using tests::DelayedTrace;
using Lines = std::set<std::string>;

std::string line_of(const view::Transaction& payment) {
    const auto state = payment.state == view::PaymentState::active ? view::PaymentState::preparing : payment.state;
    std::string line =
        payment.xid.coordinator.name() + "." + std::to_string(payment.xid.incarnation) + "." + std::to_string(payment.xid.counter);
    line += " " + std::string(view::word(state)) + (payment.damage ? " damaged" : "");
    for (const auto& branch : payment.branches)
        if (branch.prepared_lsn != 0) line += " " + branch.node.name() + ":" + std::string(branch.state());
    return line;
}

// Payments in which no branch has prepared may be known from trace events alone, so they count only while they are open.
Lines state_of(const view::View& view, bool with_finished) {
    Lines lines;
    for (const auto& row : view.accounts())
        lines.insert(row.account + " " + std::to_string(row.posted_minor) + " " + std::to_string(row.held_minor));
    for (const auto& row : view.nodes()) lines.insert(row.node.name() + " " + std::string(view::word(row.state)));
    for (std::size_t i = 0; i < view.size(); ++i) {
        const auto& payment = view.at(i);
        const bool prepared = std::ranges::any_of(payment.branches, [](const auto& branch) { return branch.prepared_lsn != 0; });
        if (payment.open() || (with_finished && prepared)) lines.insert(line_of(payment));
    }
    return lines;
}

std::string difference(const Lines& actual, const Lines& expected) {
    std::string text;
    for (const auto& line : actual)
        if (!expected.contains(line)) text += " +[" + line + "]";
    for (const auto& line : expected)
        if (!actual.contains(line)) text += " -[" + line + "]";
    return text;
}

std::vector<Event> joined(std::vector<Event> first, const std::vector<Event>& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

// The view of a subscriber that joins after `first`.
view::View subscribed(const std::vector<Event>& first, const std::vector<Event>& second) {
    operators::Folded base;
    for (Event event : first) base.fold(std::move(event));
    return tests::fold(joined(base.restate(), second));
}

// Its mirrors of the host's logs end where contact was lost.
class MirrorHost : public tests::LogHost {
  public:
    explicit MirrorHost(const DelayedTrace& trace) : LogHost(trace.timely), m_trace(trace), m_stale(trace.timely) {
        m_stale.now = trace.lost_hlc - 1;
    }
    ~MirrorHost() override { history().stop(); }

    std::atomic<bool> cut{false};

    std::vector<operators::NodeFacts> nodes() const override {
        auto all = LogHost::nodes();
        for (auto& facts : all) {
            if (!cut || !m_trace.host.contains(facts.node)) continue;
            facts.state = "unreachable";
            facts.last_lsn = UINT32_MAX;  // It had unsynced records.
        }
        return all;
    }
    base::Result<Records> records(NodeId node, std::uint64_t from_lsn, std::size_t most) override {
        return cut && m_trace.host.contains(node) ? m_stale.records(node, from_lsn, most) : LogHost::records(node, from_lsn, most);
    }

    operators::HistoryReading read() {
        return history().read(operators::PaymentHistory::Needs::payments, {}, std::chrono::minutes(2)).value();
    }

  private:
    const DelayedTrace& m_trace;
    tests::LogHost m_stale;
};

// The rows of the file, and the totals of a report.
Lines stored(MirrorHost& host) {
    host.now = host.FakeHost::now_ns();
    auto reading = host.history().read(operators::PaymentHistory::Needs::actions, {}, std::chrono::minutes(2)).value();
    Lines lines;
    const auto add = [&](const view::TransactionPtr& payment) {
        lines.insert(line_of(*payment) + " " + std::to_string(payment->begun_hlc));
        return true;
    };
    reading.scan({{}, {&reading.view(), reading.now_hlc(), nullptr, {}}}, read_model::no_limit, add).value();
    lines.insert("bound " + std::string(view::word(reading.complete_until().reason)));
    const auto report = operators::summarise_history(host, {.span = {0, host.now}}, {}).value();
    for (const auto& total : report.totals)
        lines.insert(std::string(events::word(total.outcome)) + " " + std::to_string(total.figure.count) + " " +
                     summary::sums_text(total.figure.money));
    return lines;
}

std::string unfinished(const Lines& lines, const std::string& where) {
    std::string text;
    for (const auto& line : lines)
        if (line.find(" preparing") != std::string::npos) text += " " + where + "[" + line + "]";
    return text;
}

// The payments that some bank has committed, according to the records alone.
std::set<base::Xid> committed_in(const std::vector<Event>& trace) {
    std::set<base::Xid> xids;
    for (const Event& event : trace)
        if (const auto* record = event.record(); record && record->kind == events::RecordKind::decision && !record->coordinator)
            if (record->outcome == events::Outcome::commit) xids.insert(event.xid);
    return xids;
}

bool is_shown_aborted(const view::TransactionPtr& payment) {
    return payment && payment->state == view::PaymentState::aborted && payment->heuristic == events::Heuristic::none;
}

// `check` returns what is wrong. Set INDOUBT_LATE_SEEDS for a longer run.
void for_each_run(int seeds, const std::function<std::string(const DelayedTrace&)>& check) {
    static std::map<std::pair<std::string, int>, DelayedTrace> runs;
    int failures = 0;
    for (const auto& protocol : commit::protocols()) {
        const std::string name(protocol.name);
        if (!protocol.payments || name == "3pc") continue;
        for (int seed = 1; seed <= std::max(seeds, qEnvironmentVariableIntValue("INDOUBT_LATE_SEEDS")); ++seed) {
            const std::string wrong = check(runs.try_emplace({name, seed}, name, seed).first->second);
            if (wrong.empty()) continue;
            ++failures;
            qWarning("%s, seed %d:%s", name.c_str(), seed, wrong.c_str());
        }
    }
    QCOMPARE(failures, 0);
}

}  // namespace late_events_test

class LateEventsTest : public QObject {
    Q_OBJECT

    static void with_and_without_trace() {
        QTest::addColumn<bool>("records_only");
        QTest::newRow("all events") << false;
        QTest::newRow("records only") << true;
    }

  private slots:
    void no_payment_stays_preparing() {
        using namespace late_events_test;
        const auto check = [](const DelayedTrace& run) {
            return unfinished(state_of(tests::fold(run.timely), false), "view") +
                   unfinished(state_of(subscribed(run.timely, {}), false), "subscriber");
        };
        for_each_run(14, check);
        QCOMPARE(check({"raft-2pc", 21}), "");   // A crash ends a lock wait.
        QCOMPARE(check({"raft-2pc", 140}), "");  // A higher term deposes the leader.
    }

    void a_payment_that_commits_is_never_shown_as_aborted() {
        using namespace late_events_test;
        for_each_run(14, [](const DelayedTrace& run) {
            const auto committed = committed_in(run.timely);
            for (const auto& events : {run.timely, joined(run.stale(), run.rest(false)), joined(run.stale(), run.rest(true))}) {
                view::View view;
                for (const Event& event : events) {
                    view.fold(event);
                    for (const auto& xid : view.take_changed())
                        if (committed.contains(xid) && is_shown_aborted(view.find(xid))) return " " + line_of(*view.find(xid));
                }
            }
            return std::string();
        });
    }

    void the_view_ends_the_same_data() { with_and_without_trace(); }
    void the_view_ends_the_same() {
        using namespace late_events_test;
        QFETCH(bool, records_only);
        for_each_run(14, [&](const DelayedTrace& run) {
            const view::View late = tests::fold(joined(run.stale(), run.rest(records_only)));
            return difference(state_of(late, true), state_of(tests::fold(run.timely), true));
        });
    }

    void evicted_payments_are_not_reopened_data() { with_and_without_trace(); }
    void evicted_payments_are_not_reopened() {
        using namespace late_events_test;
        QFETCH(bool, records_only);
        for_each_run(12, [&](const DelayedTrace& run) {
            if (run.back_hlc <= run.timely.back().hlc) return std::string();  // Only a long outage outlasts the retention.
            view::View late = tests::fold(run.stale());
            late.set_retained_max(0);
            late.set_retained_max(1000);
            for (const Event& event : run.rest(records_only)) late.fold(event);
            return difference(state_of(late, false), state_of(tests::fold(run.timely), false));
        });
    }

    void subscribers_end_the_same_data() { with_and_without_trace(); }
    void subscribers_end_the_same() {
        using namespace late_events_test;
        QFETCH(bool, records_only);
        const auto check = [&](const DelayedTrace& run) {
            if (!view::is_unreachable(subscribed(run.stale(), {}), *run.host.begin())) return std::string(" the mark is missing");
            if (run.back_hlc <= run.timely.back().hlc) return std::string();
            const Lines expected = state_of(tests::fold(run.timely), false);
            const Lines during = state_of(subscribed(run.stale(), run.rest(records_only)), false);
            const Lines after = state_of(subscribed(joined(run.stale(), run.rest(records_only)), {}), false);
            return difference(during, expected) + difference(after, expected);
        };
        for_each_run(12, check);
        QCOMPARE(check({"2pc", 48}), "");  // A repeated COMMIT of a finished payment arrives late.
    }

    void invariants_raise_no_false_violation() {
        using namespace late_events_test;
        for_each_run(12, [](const DelayedTrace& run) {
            checks::CheckContext context;
            context.parts = true;
            context.managers = tests::fold(run.timely).shape()->managers();
            auto unmarked = run.stale();  // The events of a single payment do not include the marks.
            std::erase_if(unmarked, [](const Event& event) { return view::changes_reachability(event); });
            std::string wrong;
            for (const auto& events : {run.stale(), unmarked, joined(run.stale(), run.rest(true))}) {
                for (const auto& result : checks::check_all(events, context))
                    if (!result.holds) wrong += " [" + result.name + ": " + result.why.english() + "]";
                if (!wrong.empty()) wrong += ";";
            }
            return wrong;
        });
    }

    void lists_work_during_an_outage_and_are_exact_after_it() {
        using namespace late_events_test;
        for_each_run(2, [](const DelayedTrace& run) {
            MirrorHost timely(run), late(run);
            for (MirrorHost* host : {&timely, &late})
                host->pass(std::max<std::int64_t>(run.timely.back().hlc + 2 - host->FakeHost::now_ns(), 0));
            timely.tell(run.timely);
            timely.history().start();
            late.cut = true;
            late.tell(run.stale());
            late.now = run.back_hlc - 1;
            late.history().start();
            if (const auto during = late.read(); during.complete_until().reason != view::CompleteUntil::Reason::unreachable ||
                                                 during.complete_until().hlc >= run.lost_hlc || !during.caught_up())
                return " " + view::cause_text(during.complete_until()).english();
            for (auto during = late.read(); const auto& xid : committed_in(run.timely))
                if (const auto payment = during.find(xid).value(); is_shown_aborted(payment)) return " " + line_of(*payment);
            late.cut = false;
            late.tell(run.rest(false));
            const Lines expected = stored(timely);
            return difference(stored(late), expected) + unfinished(expected, "list");
        });
    }

    void keyframes_include_the_late_records() {
        using namespace late_events_test;
        for_each_run(2, [](const DelayedTrace& run) {
            const auto past_state = [&](bool delayed) {
                MirrorHost host(run);
                host.pass(std::max<std::int64_t>(run.timely.back().hlc + 2 - host.FakeHost::now_ns(), 0));
                const QTemporaryDir directory;
                operators::Keyframes keyframes(host, directory.filePath("keyframes").toStdString(), {50, 50, 4, 0});
                const auto follow = [&](std::vector<Event> events, std::int64_t until_hlc) {
                    host.tell(std::move(events));
                    host.now = until_hlc;
                    while (!keyframes.follow(1000, false)) {
                    }
                };
                host.cut = delayed;
                if (delayed) follow(run.stale(), run.back_hlc - 1);
                host.cut = false;
                follow(delayed ? run.rest(false) : run.timely, run.timely.back().hlc + 2);
                const auto past = operators::moment_at(host, keyframes, host.now, 4, std::atomic<bool>(false), nullptr).value();
                return state_of(tests::fold(joined(past.state, past.events)), false);
            };
            return difference(past_state(true), past_state(false));
        });
    }
};

INDOUBT_TEST(LateEventsTest);
#include "late_events_test.moc"
