// SPDX-License-Identifier: GPL-3.0-or-later
// Where the money is, according to the records of all logs together.
#include "storage/backup/cross_check.h"
#include "events/compensation.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using events::Heuristic;
using events::Outcome;
using events::RecordKind;

namespace {

const NodeId T = NodeId::of("T"), A = NodeId::of("A"), B = NodeId::of("B"), C = NodeId::of("C");
const base::Xid xid{T, 1, 1};

events::Leg leg(events::LegKind kind, NodeId node, const char* account, std::int64_t minor) {
    events::Leg leg;
    leg.kind = kind;
    leg.node = node;
    leg.account = account;
    leg.amount = {minor, base::Currency::parse("EUR").value()};
    return leg;
}

// A payment of 120.00 EUR from A to B, with a fee at C, which never received it. A was forced to COMMIT, and the payment aborted.
class Books {
  public:
    Books() {
        for (const NodeId node : {A, B}) {
            events::Record prepared = record(RecordKind::prepared);
            prepared.enrolled = {{A, true, 1}, {B, true, 1}, {C, true, 1}};
            prepared.payment = std::make_shared<const events::Payment>(own(node));
            hear(node, std::move(prepared));
        }
        events::Record forced = record(RecordKind::heuristic);
        forced.outcome = Outcome::commit;
        hear(A, std::move(forced));
    }
    void aborts() {
        events::Record decision = record(RecordKind::decision);
        decision.outcome = Outcome::abort;
        hear(B, std::move(decision));
    }
    void compensate() {
        events::Record decision = record(RecordKind::decision);
        decision.outcome = Outcome::abort;
        decision.heuristic = Heuristic::commit;
        decision.order = std::make_shared<const events::OperatorNote>();
        decision.payment = std::make_shared<const events::Payment>(events::compensation_of(own(A), A, Outcome::abort));
        hear(A, std::move(decision));
    }
    void end(NodeId node) { m_check.ended(node, m_lsn, true); }
    backup::CrossCheck::Money money() {
        for (const NodeId node : {T, A, B, C}) end(node);
        m_check.finish();
        const auto all = m_check.money();
        return all.empty() ? backup::CrossCheck::Money{} : all.begin()->second;
    }

  private:
    static events::Payment own(NodeId node) {
        events::Payment payment;
        payment.legs = {node == A ? leg(events::LegKind::debit, A, "mara", 12000) : leg(events::LegKind::credit, B, "shop", 11940)};
        return payment;
    }
    static events::Record record(RecordKind kind) {
        events::Record record;
        record.kind = kind;
        record.xid = xid;
        return record;
    }
    void hear(NodeId node, events::Record record) {
        events::Event event;
        event.kind = events::EventKind::append;
        event.node = node;
        event.lsn = ++m_lsn;
        event.payload = std::make_shared<const events::Record>(std::move(record));
        m_check.hear(event);
    }
    backup::CrossCheck m_check;
    std::uint64_t m_lsn = 0;
};

}  // namespace

class CrossCheckTest : public QObject {
    Q_OBJECT
  private slots:
    void after_a_compensation_nothing_is_in_transit_or_forced_data() {
        QTest::addColumn<bool>("early");
        QTest::newRow("while the other logs go on") << false;
        QTest::newRow("behind the end of a log that says nothing of it") << true;
    }
    void after_a_compensation_nothing_is_in_transit_or_forced() {
        QFETCH(bool, early);
        Books books;
        if (early) books.end(C);
        books.aborts();
        books.compensate();
        const auto money = books.money();
        QCOMPARE(money.on_its_way, std::int64_t{0});
        QCOMPARE(money.forced, std::int64_t{0});
    }
    void before_a_compensation_the_forced_amount_is_missing() {
        Books books;
        books.aborts();
        const auto money = books.money();
        QCOMPARE(money.forced - money.on_its_way, std::int64_t{-12000});
    }
};

INDOUBT_TEST(CrossCheckTest);
#include "cross_check_test.moc"
