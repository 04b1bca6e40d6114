// SPDX-License-Identifier: GPL-3.0-or-later
// What a report says where no log shows what payments waited for.
#include "client/report/incident.h"
#include "client/report/recorded_cluster.h"
#include "support/test_main.h"
#include "support/transfer.h"

using namespace indoubt;

namespace {

constexpr std::int64_t second_ns = 1'000'000'000, noon_ns = 1'763'640'000 * second_ns;  // 2025-11-20T12:00:00Z

// One payment of 1.00 EUR was in doubt ten seconds after noon, a time for which its coordinator's state was not recorded.
class Unrecorded : public tests::RecordedCluster {
  public:
    Unrecorded() {
        const auto whole = tests::transfer("INV-1", "A", "A-1", "B", "B-1", 100);
        const base::Xid xid{base::NodeId::of("T"), 1, 1};
        now = std::make_shared<view::Transaction>();
        now->xid = xid;
        now->payment = whole;
        now->begun_hlc = begun_hlc;
        for (const char* name : {"A", "B"}) {
            view::Branch branch;
            branch.node = base::NodeId::of(name);
            now->branches.push_back(branch);
        }
        payments = {now};
    }
    void end(std::int64_t after_ns, events::Outcome outcome) {
        now->decided_hlc = now->ended_hlc = now->last_hlc = begun_hlc + after_ns;
        now->decision = outcome;
        now->state = outcome == events::Outcome::commit ? view::PaymentState::committed : view::PaymentState::aborted;
    }

    std::shared_ptr<view::Transaction> now;
    static constexpr std::int64_t begun_hlc = noon_ns + 10 * second_ns;
};

constexpr report::Span a_minute{noon_ns, noon_ns + 60 * second_ns};
const report::Reader reader_later{noon_ns + 3600 * second_ns};

std::vector<std::string> rows_of(const report::Report& report, const std::string& title, std::size_t column) {
    std::vector<std::string> all;
    for (const auto& table : report.tables)
        for (const auto& row : table.rows)
            if (table.title == title) all.push_back(row.at(column));
    return all;
}

}  // namespace

class ReadingReportsTest : public QObject {
    Q_OBJECT
    using Texts = std::vector<std::string>;

  private slots:
    void without_node_states_the_cause_is_derived_from_the_payment() {
        Unrecorded open;
        const auto said = [](Unrecorded& cluster) {
            const auto made = report::of_incident(cluster, a_minute, reader_later);
            return made ? rows_of(*made, "Causes", 2) : Texts{made.error().message};
        };
        QCOMPARE(said(open), Texts{"unknown cause: the logs do not show why payments waited"});

        Unrecorded refused;
        refused.end(10 * second_ns, events::Outcome::abort);
        refused.now->refusal = events::Refusal::timeout;
        refused.now->reason = "no vote from B within 10 s";
        QCOMPARE(said(refused), Texts{"no vote from B within 10 s"});

        Unrecorded late;
        late.end(20 * second_ns, events::Outcome::commit);
        late.now->branches[0].prepared_hlc = Unrecorded::begun_hlc + second_ns;
        late.now->branches[1].prepared_hlc = late.now->decided_hlc - second_ns;
        QCOMPARE(said(late), Texts{"Banque du Lac is responding slowly"});
    }
};

INDOUBT_TEST(ReadingReportsTest);
#include "reading_reports_test.moc"
