// SPDX-License-Identifier: GPL-3.0-or-later
// A report while it is made: what is known at once comes first, it says how far it is, and it can be stopped. And what it says where no
// log tells for what payments waited.
#include "client/fake_cluster.h"
#include "client/report/incident.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "view/fold/history_gaps.h"

using namespace indoubt;

namespace {

constexpr std::int64_t second_ns = 1'000'000'000, noon_ns = 1'763'640'000 * second_ns;  // 2025-11-20T12:00:00Z

// One payment of 1.00 EUR was in doubt ten seconds after noon, when nobody wrote down how its coordinator stood.
class Unrecorded : public tests::FakeCluster {
  public:
    Unrecorded() {
        const auto whole = tests::transfer("INV-1", "A", "A-1", "B", "B-1", 100);
        const base::Xid xid{base::NodeId::of("T"), 1, 1};
        for (const char* name : {"T", "A", "B"}) {
            auto record = std::make_shared<events::Record>();
            const auto node = base::NodeId::of(name);
            record->coordinator = node == xid.coordinator;
            record->kind = record->coordinator ? events::RecordKind::begin : events::RecordKind::prepared;
            record->xid = xid;
            record->enrolled = {{base::NodeId::of("A"), true, 1}, {base::NodeId::of("B"), true, 1}};
            record->protocol = {"2pc-pa", false};
            record->payment = record->coordinator ? whole : std::make_shared<events::Payment>(branch_of(*whole, node));
            state.push_back(event_of(name, events::EventKind::append));
            state.back().lsn = 1;
            state.back().xid = xid;
            state.back().payload = events::RecordPtr(std::move(record));
        }
        state.push_back(view::gap_from(xid.coordinator, begun_hlc + 1));
        now = std::make_shared<view::Transaction>();
        now->xid = xid;
        now->payment = whole;
        now->begun_hlc = begun_hlc;
        for (const char* name : {"A", "B"}) {
            view::Branch branch;
            branch.node = base::NodeId::of(name);
            now->branches.push_back(branch);
        }
    }
    void end(std::int64_t after_ns, events::Outcome outcome) {
        now->decided_hlc = now->ended_hlc = now->last_hlc = begun_hlc + after_ns;
        now->decision = outcome;
        now->state = outcome == events::Outcome::commit ? view::PaymentState::committed : view::PaymentState::aborted;
    }

    base::Result<client::TransactionList> list(const std::string&, std::size_t) override {
        ++looks;
        client::TransactionList found;
        found.transactions.push_back(now);
        return found;
    }
    base::Result<client::PointInTime> moment(std::int64_t at, std::size_t) override {
        ++looks;
        client::PointInTime moment;
        if (at > begun_hlc && (now->ended_hlc == 0 || at < now->ended_hlc)) moment.state = state;
        return moment;
    }
    base::Result<client::HistorySpan> history_span() override {
        client::HistorySpan span;
        if (crashed) span.marks = {event_of("B", events::EventKind::crash)};
        return span;
    }
    base::Result<client::OrderList> orders(const client::OrderQuestion&) override { return client::OrderList(); }

    std::vector<events::Event> state;
    std::shared_ptr<view::Transaction> now;
    int looks = 0;
    bool crashed = false;  // B, and it never came back

    static constexpr std::int64_t begun_hlc = noon_ns + 10 * second_ns;

  private:
    static events::Event event_of(const char* node, events::EventKind kind) {
        events::Event event;
        event.node = base::NodeId::of(node);
        event.incarnation = 1;
        event.hlc = event.at_ns = begun_hlc;
        event.kind = kind;
        return event;
    }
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
    void what_befell_the_nodes_comes_before_any_look_into_the_logs() {
        Unrecorded cluster;
        cluster.crashed = true;
        int looks_before = -1;
        std::size_t last = 0, all = 0;
        report::Reading reading;
        reading.begun = [&](const report::Report& begun) {
            looks_before = cluster.looks;
            QCOMPARE(rows_of(begun, "What happened", 1), Texts{"B (Banque du Lac)"});
            QCOMPARE(rows_of(begun, "What happened", 2), Texts{"went down"});
            QCOMPARE(begun.title, std::string("Incident"));
        };
        reading.step = [&](std::size_t done, std::size_t of) {
            QVERIFY(done < of && (done == 0 || done == last + 1));
            last = done;
            all = of;
        };
        QVERIFY(report::of_incident(cluster, a_minute, reader_later, reading).ok());
        QCOMPARE(looks_before, 0);
        QCOMPARE(last + 1, all);
    }

    void who_has_stopped_it_asks_the_cluster_nothing_more() {
        Unrecorded cluster;
        std::stop_source source;
        report::Reading reading;
        reading.stop = source.get_token();
        reading.step = [&](std::size_t done, std::size_t) {
            if (done == 1) source.request_stop();
        };
        QVERIFY(!report::of_incident(cluster, a_minute, reader_later, reading).ok());
        QCOMPARE(cluster.looks, 2);  // the second was under way
    }

    void where_a_view_does_not_know_the_payment_tells_what_it_waited_for() {
        Unrecorded open;
        const auto said = [](Unrecorded& cluster) {
            const auto made = report::of_incident(cluster, a_minute, reader_later);
            return made ? rows_of(*made, "What was wrong", 2) : Texts{made.error().message};
        };
        QCOMPARE(said(open), Texts{"not known: no record tells what payments waited for then"});

        Unrecorded refused;
        refused.end(10 * second_ns, events::Outcome::abort);
        refused.now->refusal = events::Refusal::timeout;
        refused.now->reason = "no vote from B within 10 s";
        QCOMPARE(said(refused), Texts{"no vote from B within 10 s"});

        Unrecorded late;
        late.end(20 * second_ns, events::Outcome::commit);
        late.now->branches[0].prepared_hlc = Unrecorded::begun_hlc + second_ns;
        late.now->branches[1].prepared_hlc = late.now->decided_hlc - second_ns;
        QCOMPARE(said(late), Texts{"Banque du Lac answers late"});
    }
};

INDOUBT_TEST(ReadingReportsTest);
#include "reading_reports_test.moc"
