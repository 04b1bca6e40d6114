// SPDX-License-Identifier: GPL-3.0-or-later
// Several things go wrong one after the other: each payment stands beside what held it up first, as the live view had said then, and
// nothing is named that began after the time of the report.
#include "report/incident.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "workload/fake_cluster.h"

using namespace indoubt;

namespace {

constexpr std::int64_t sec = 1'000'000'000, msec = 1'000'000, at_noon = 1'763'640'000 * sec;  // 2025-11-20T12:00:00Z

// COMMIT does not get to A from 56 s to 180 s, B stands still from 69 s to 100 s, and T is down from 120 s to 130 s. Three payments begin
// in each second: one between each two banks.
class OneAfterTheOther : public tests::FakeCluster {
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
    base::Result<client::TransactionList> list(const std::string& filter, std::size_t) override {
        const auto dots = filter.find("..");
        client::TransactionList found;
        for (const auto& payment : m_payments) {
            const std::string begun = view::utc_text(payment->begun_hlc);
            if (begun >= filter.substr(3, dots - 3) && begun <= filter.substr(dots + 2)) found.transactions.push_back(payment);
        }
        return found;
    }
    base::Result<client::Moment> moment(std::int64_t, std::size_t) override { return client::Moment(); }
    base::Result<client::HistorySpan> history_span() override {
        client::HistorySpan span;
        span.first_hlc = at_noon;
        span.marks = m_marks;
        return span;
    }
    base::Result<client::OrderList> orders(const client::OrderQuestion&) override { return client::OrderList(); }

  private:
    void mark(int second, events::EventKind kind, const char* node) {
        events::Event event;
        event.node = base::NodeId::of(node);
        event.incarnation = 1;
        event.hlc = event.at_ns = at_noon + second * sec;
        event.kind = kind;
        m_marks.push_back(std::move(event));
    }
    void pay(int second, const char* from, const char* to) {
        auto one = std::make_shared<view::Transaction>();
        one->xid = {base::NodeId::of("T"), 1, m_payments.size() + 1};
        one->payment = tests::transfer("INV-" + std::to_string(m_payments.size()), from, "1", to, "2", 100);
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
        m_payments.push_back(std::move(one));
    }
    std::vector<view::TransactionPtr> m_payments;
    std::vector<events::Event> m_marks;
};

report::Report between(int from_s, int until_s) {
    OneAfterTheOther cluster;
    const auto made = report::of_incident(cluster, {at_noon + from_s * sec, at_noon + until_s * sec}, report::Reader{at_noon + 3600 * sec});
    return made ? *made : report::Report{"failed: " + made.error().message, {}, {}, {}, {}};
}

QStringList wrong_then(const report::Report& report) {
    QStringList all;
    for (const auto& table : report.tables)
        if (table.title == "What was wrong")
            for (const auto& row : table.rows) all << QString::fromStdString(row[0].substr(0, 8) + ' ' + row[2] + ": " + row[3]);
    return all;
}

}  // namespace

class FirstCauseTest : public QObject {
    Q_OBJECT
  private slots:
    // The suspension had all of them, and the lost decisions seemed to begin with the crash.
    void each_payment_belongs_to_what_held_it_up_first() {
        QCOMPARE(wrong_then(between(50, 200)),
                 (QStringList{QStringLiteral("12:00:56 a decision does not reach Hafenbank: 191"),
                              QStringLiteral("12:01:09 Banque du Lac is suspended: 61"),
                              QStringLiteral("12:02:00 Coordinator T does not answer; new payments are turned away: 4")}));
    }

    void what_began_after_the_time_is_not_named() {
        const report::Report report = between(50, 68);
        QCOMPARE(wrong_then(report), QStringList{QStringLiteral("12:00:56 a decision does not reach Hafenbank: 22")});
        QCOMPARE(report.facts.at(2).text, std::string("1 thing was still wrong"));
    }
};

INDOUBT_TEST(FirstCauseTest);
#include "first_cause_test.moc"
