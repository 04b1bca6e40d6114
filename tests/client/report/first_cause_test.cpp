// SPDX-License-Identifier: GPL-3.0-or-later
// Consecutive failures: each crash counts exactly the payments that waited for it, and failures after the report's time range are omitted.
#include <array>

#include "client/report/incident.h"
#include "client/report/recorded_cluster.h"
#include "support/test_main.h"
#include "support/transfer.h"

using namespace indoubt;

namespace {

constexpr std::int64_t sec = 1'000'000'000, msec = 1'000'000, at_noon = 1'763'640'000 * sec;  // 2025-11-20T12:00:00Z

class MarkedHistory : public tests::RecordedCluster {
  protected:
    void mark(int second, events::EventKind kind, const char* node) {
        events::Event event;
        event.node = base::NodeId::of(node);
        event.incarnation = 1;
        event.hlc = event.at_ns = at_noon + second * sec;
        event.kind = kind;
        marks.push_back(std::move(event));
    }
    std::shared_ptr<view::Transaction> pay(int second, const char* from, const char* to) {
        auto one = std::make_shared<view::Transaction>();
        one->xid = {base::NodeId::of("T"), 1, payments.size() + 1};
        one->payment = tests::transfer("INV-" + std::to_string(payments.size()), from, "1", to, "2", 100);
        one->begun_hlc = at_noon + second * sec;
        one->decided_at = one->xid.coordinator;
        one->decision = events::Outcome::commit;
        one->state = view::PaymentState::committed;
        for (const char* name : {from, to}) {
            view::Branch branch;
            branch.node = base::NodeId::of(name);
            branch.prepared_hlc = (*name == 'B' && second >= 69 && second < 100 ? at_noon + 100 * sec : one->begun_hlc) + 5 * msec;
            branch.phase = view::BranchPhase::committed;
            one->decided_hlc = std::max(one->decided_hlc, branch.prepared_hlc + 5 * msec);
            one->branches.push_back(branch);
        }
        for (auto& branch : one->branches) {
            const bool lost = branch.node == base::NodeId::of("A") && second >= 56 && second < 180;
            branch.decided_hlc = (lost ? at_noon + 180 * sec : one->decided_hlc) + 5 * msec;
            one->ended_hlc = one->last_hlc = std::max(one->ended_hlc, branch.decided_hlc);
        }
        payments.push_back(one);
        return one;
    }
};

// COMMIT does not reach A from 56 s to 180 s, B is suspended from 69 s to 100 s, and T is down from 120 s to 130 s. Three payments begin
// each second, one for each pair of banks.
class OneAfterTheOther : public MarkedHistory {
  public:
    OneAfterTheOther() {
        mark(69, events::EventKind::suspend, "B");
        mark(100, events::EventKind::resume, "B");
        mark(120, events::EventKind::crash, "T");
        mark(130, events::EventKind::restart, "T");
        for (int second = 0; second < 240; ++second) {
            if (second >= 120 && second < 130) continue;
            pay(second, "A", "B");
            pay(second, "B", "C");
            pay(second, "C", "A");
        }
    }
};

// B is down from 10 s to 20 s and from 35 s to 50 s, T from 21 s to 40 s, and C from 44 s to 46 s.
class FourCrashes : public MarkedHistory {
  public:
    FourCrashes() {
        using events::EventKind;
        mark(10, EventKind::crash, "B");
        mark(20, EventKind::restart, "B");
        mark(21, EventKind::crash, "T");
        mark(35, EventKind::crash, "B");
        mark(40, EventKind::restart, "T");
        mark(44, EventKind::crash, "C");
        mark(46, EventKind::restart, "C");
        mark(50, EventKind::restart, "B");
        for (int i = 0; i < 5; ++i) set(*pay(11 + i, "A", "B"), {11 + i, 20}, 20, {20, 20});  // B's first crash alone
        for (int i = 0; i < 3; ++i) set(*pay(16, "A", "B"), {16, 20}, 40, {40, 50});          // that one, T's, and B's second
        for (int i = 0; i < 2; ++i) set(*pay(19, "A", "B"), {19, 20}, 40, {40, 50});          // B was back in time: T's, and B's second
        // T aborts it after restarting. C never voted and needs no decision. It counts for T's crash and B's second.
        const auto aborted = pay(20, "B", "C");
        set(*aborted, {20, 20}, 40, {50, 50});
        aborted->decision = events::Outcome::abort;
        aborted->state = view::PaymentState::aborted;
        aborted->branches[1].prepared_hlc = aborted->branches[1].decided_hlc = 0;
    }

  private:
    // In seconds: when each branch voted, when T decided, and when each branch received the decision.
    static void set(view::Transaction& one, std::array<int, 2> voted, int decided, std::array<int, 2> heard) {
        one.decided_hlc = at_noon + decided * sec + 10 * msec;
        for (const std::size_t i : {0, 1}) {
            one.branches[i].prepared_hlc = at_noon + voted[i] * sec + 5 * msec;
            one.branches[i].decided_hlc = at_noon + heard[i] * sec + 15 * msec;
        }
        one.ended_hlc = one.last_hlc = one.branches[1].decided_hlc;
    }
};

// A payment was rolled back by force at 1 s, and its case is still open. B is down for one second at 100 s, which aborts a payment.
class OldCaseAndShortOutage : public MarkedHistory {
  public:
    OldCaseAndShortOutage() {
        mark(100, events::EventKind::crash, "B");
        mark(101, events::EventKind::restart, "B");
        const auto old = pay(1, "A", "C");
        old->damage = old->branches[0].damage = true;
        old->heuristic = old->branches[0].heuristic = events::Heuristic::rollback;
        old->branches[0].phase = view::BranchPhase::aborted;
        pay(100, "B", "C");
        for (const auto refusal : {events::Refusal::insufficient_funds, events::Refusal::wrong_incarnation}) {
            const auto failed = pay(100, "B", "C");
            failed->decision = events::Outcome::abort;
            failed->state = view::PaymentState::aborted;
            failed->refusal = refusal;
        }
    }
};

template <class Cluster = OneAfterTheOther>
report::Report between(int from_s, int until_s) {
    Cluster cluster;
    const auto made = report::of_incident(cluster, {at_noon + from_s * sec, at_noon + until_s * sec}, report::Reader{at_noon + 3600 * sec});
    return made ? *made : report::Report{"failed: " + made.error().message, {}, {}, {}, {}};
}

QStringList wrong_then(const report::Report& report) {
    QStringList all;
    for (const auto& table : report.tables)
        if (table.title == "Causes")
            for (const auto& row : table.rows) all << QString::fromStdString(row[0].substr(0, 8) + " " + row[2] + ": " + row[3]);
    return all;
}

}  // namespace

class FirstCauseTest : public QObject {
    Q_OBJECT
  private slots:
    void an_incident_lists_its_own_payments_and_a_shift_also_older_cases() {
        const auto listed = [](bool of_incident) {
            OldCaseAndShortOutage cluster;
            const auto range = cluster.summarise({.span = {at_noon + 90 * sec, at_noon + 106 * sec}, .options = {of_incident}}, {});
            std::vector<std::uint64_t> numbers;
            for (const view::Transaction& one : range->first) numbers.push_back(one.xid.counter);
            return numbers;
        };
        QCOMPARE(listed(true), std::vector<std::uint64_t>{4});
        QCOMPARE(listed(false), std::vector<std::uint64_t>{1});
    }

    // The suspension must not get all payments, and the lost decisions must not appear to begin with the crash.
    void each_cause_has_its_own_start_and_its_own_payments() {
        QCOMPARE(wrong_then(between(50, 200)),
                 (QStringList{QStringLiteral("12:00:56 a decision has not reached Hafenbank: 222"),
                              QStringLiteral("12:01:09 Banque du Lac is suspended: 60"),
                              QStringLiteral("12:02:00 Coordinator T is down; new payments are rejected: 128")}));
    }

    // The first crash must not take the payments that also waited for the later ones.
    void each_of_several_crashes_counts_those_that_waited_for_it() {
        const report::Report report = between<FourCrashes>(0, 100);
        QCOMPARE(wrong_then(report),
                 (QStringList{QStringLiteral("12:00:10 Banque du Lac is down: 8"),
                              QStringLiteral("12:00:21 Coordinator T is down; new payments are rejected: 6"),
                              QStringLiteral("12:00:35 Banque du Lac is down: 6"), QStringLiteral("12:00:44 Kestrel Pay is down: 0")}));
        QCOMPARE(report.summary.at(0), std::string("11 payments totalling 11.00 EUR took more than two seconds or were forced."));
        QCOMPARE(report.tables.at(0).remarks, std::vector<Text>{"6 payments were affected by several causes and are counted for each."});
    }

    void causes_that_began_after_the_range_are_omitted() {
        const report::Report report = between(50, 68);
        QCOMPARE(wrong_then(report), QStringList{QStringLiteral("12:00:56 a decision has not reached Hafenbank: 22")});
        QCOMPARE(report.facts.at(2).text, std::string("1 ongoing problem"));
    }
};

INDOUBT_TEST(FirstCauseTest);
#include "first_cause_test.moc"
