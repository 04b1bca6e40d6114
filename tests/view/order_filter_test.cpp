// SPDX-License-Identifier: GPL-3.0-or-later
// How operator actions are read from records, and how the common filter language applies to them.
#include "view/filter/order_filter.h"
#include "support/test_main.h"
#include "support/typed_note.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::tests;
using view::GivenOrder;
using view::OrderFilter;

namespace {

events::Event record_of(events::RecordKind kind, const char* action, const base::Xid& xid = {}) {
    auto record = std::make_shared<events::Record>();
    record->kind = kind;
    record->forced = true;
    record->xid = xid;
    record->order = std::make_shared<const events::OperatorNote>(tests::typed({"ana", "the customer called", "CASE-7", action, "", 0}));
    events::Event event;
    event.node = base::NodeId::of("T");
    event.kind = events::EventKind::append;
    event.lsn = 12;
    event.hlc = 1'766'226'000'000'000'000;  // 2025-12-20 10:20 UTC
    event.xid = xid;
    event.payload = events::RecordPtr(std::move(record));
    return event;
}

}  // namespace

class OrderFilterTest : public QObject {
    Q_OBJECT
    Script m_script;
    view::View m_view;

    bool fits(const std::string& text, const GivenOrder& order) const {
        const auto filter = OrderFilter::parse(text);
        if (!filter.ok()) qFatal("%s", filter.error().message.c_str());
        view::FilterContext context;
        context.now_hlc = order.hlc + 60'000'000'000;
        context.actor = "ana";
        return filter->matches(
            order, [&] { return m_view.find(order.xid); }, context);
    }

  private slots:
    void initTestCase() {
        m_script.commit(m_script.xid(1), m_script.payment("INV-2042", 12000));
        for (const auto& event : m_script.log) m_view.fold(event);
    }

    void actions_of_one_bulk_action_are_linked() {
        const base::Xid xid = m_script.xid(1);
        const auto with_key = [&](const std::string& key) {
            auto event = record_of(events::RecordKind::order, "abort", xid);
            auto record = std::make_shared<events::Record>(*event.record());
            auto note = std::make_shared<events::OperatorNote>(*record->order);
            note->idempotency_key = key;
            record->order = std::move(note);
            event.payload = events::RecordPtr(std::move(record));
            return view::given_order(event)->press;
        };
        QCOMPARE(with_key("1766-many/" + xid.text()), std::string("1766-many"));
        QCOMPARE(with_key("1766"), std::string());
    }
    void only_actions_are_listed_not_their_results() {
        QVERIFY(view::given_order(record_of(events::RecordKind::order, "abort")));
        QVERIFY(view::given_order(record_of(events::RecordKind::lost, "go on without lost records")));
        QVERIFY(!view::given_order(record_of(events::RecordKind::heuristic, "force commit")));  // its ORDER record precedes it
        auto part = record_of(events::RecordKind::account, "open accounts");
        QVERIFY(view::given_order(part));
        auto first = std::make_shared<events::Record>(*part.record());
        first->forced = false;  // the last of several records stands for all
        part.payload = events::RecordPtr(std::move(first));
        QVERIFY(!view::given_order(part));
        for (const auto& event : m_script.log) QVERIFY(!view::given_order(event));
    }

    void a_payment_is_listed_if_a_user_made_it_by_hand() {
        events::Payment payment = *m_script.payment("INV-9", 12000);
        const auto received = [&](events::RecordKind kind) {
            auto event = record_of(kind, "", kind == events::RecordKind::begin ? m_script.xid(9) : base::Xid());
            auto record = std::make_shared<events::Record>(*event.record());
            record->order = nullptr;
            record->payment = std::make_shared<const events::Payment>(payment);
            if (kind == events::RecordKind::scheduled)
                record->parking =
                    std::make_shared<const events::Parking>(events::Parking{"dated", "2026-12-24", events::ParkedEnd::none, {}});
            event.payload = events::RecordPtr(std::move(record));
            return view::given_order(event);
        };
        QVERIFY(!received(events::RecordKind::begin));  // generated traffic, or a payment from an older client
        payment.by = "ana";
        const auto paid = received(events::RecordKind::begin);
        QVERIFY(paid);
        QCOMPARE(paid->action, std::string("pay"));
        QCOMPARE(paid->actor, std::string("ana"));
        QCOMPARE(paid->payment, std::string("INV-9"));
        for (const char* text : {"by:ana", "INV-9", "ref:INV-9", "is:mine", "at:10:20", "node:T"}) QVERIFY2(fits(text, *paid), text);
        QVERIFY(!fits("by:ben", *paid));

        payment.execution_date = "2026-12-24";  // listed when it is accepted, and not again when it begins
        QVERIFY(!received(events::RecordKind::begin));
        const auto kept = received(events::RecordKind::scheduled);
        QVERIFY(kept);
        QCOMPARE(kept->actor, std::string("ana"));
        QCOMPARE(kept->outcome, std::string("kept until 2026-12-24"));

        payment.refs.file = "payroll.csv";  // one action represents all rows of the file
        QVERIFY(!received(events::RecordKind::scheduled));
        payment.execution_date.clear();
        QVERIFY(!received(events::RecordKind::begin));
    }

    // An action on a node is logged by another node, here T.
    void an_action_belongs_to_the_node_that_it_names_data() {
        QTest::addColumn<QString>("node");
        const auto row = [](const char* action, const char* node) { QTest::newRow(action) << QString::fromLatin1(node); };
        row("restart node A", "A");
        row("restart node T", "T");
        row("start node B although records are lost", "B");
        row("add fault: crash after force COMMIT at B", "B");
        row("add fault: cut A and B", "");
        row("clear all faults", "");
        row("add person the node B team: act", "");
    }
    void an_action_belongs_to_the_node_that_it_names() {
        QFETCH(QString, node);
        const auto order = view::given_order(record_of(events::RecordKind::order, QTest::currentDataTag()));
        QCOMPARE(QString::fromStdString(view::node_of(*order).name()), node);
        const auto note = view::given_order(record_of(events::RecordKind::order, QTest::currentDataTag(), m_script.xid(1)));
        QCOMPARE(view::node_of(*note), base::NodeId::of("T"));  // an action on a payment belongs to the node that logged it
    }

    void words_match_the_stored_and_the_displayed_action() {
        view::GivenOrder order;
        order.action = msg("withdraw parked");
        QVERIFY(fits("parked", order) && fits("\"cancel scheduled\"", order) && !fits("restart", order));
    }

    void a_filter_matches_the_action_and_its_payment() {
        const auto note = view::given_order(record_of(events::RecordKind::order, "note", m_script.xid(1)));
        const auto restart = view::given_order(record_of(events::RecordKind::order, "restart node B"));
        QVERIFY(note && restart);
        for (const char* text :
             {"", "by:ana", "by:an*", "at:10:20", "at:10:00..10:30", "since:2m", "node:T", "CASE-7", "customer", "ref:INV-2042", "INV-2042",
              "state:committed", "amount:100..200EUR", "reason:called", "is:mine", "by:ben or note", "-by:ben"})
            QVERIFY2(fits(text, *note), text);
        for (const char* text : {"by:ben", "at:11:00", "since:30s", "node:B", "ref:INV-1", "state:aborted", "-by:ana"})
            QVERIFY2(!fits(text, *note), text);
        for (const char* text : {"node:B", "node:T", "restart", "by:ana"}) QVERIFY2(fits(text, *restart), text);
        for (const char* text : {"state:committed", "ref:INV-2042", "amount>0"}) QVERIFY2(!fits(text, *restart), text);
        QVERIFY(!OrderFilter::parse("stat:open").ok());
    }
    // "refused" alone is free text, and finds notes and payments that speak of it.
    void is_refused_applies_to_the_action_and_not_to_its_payment() {
        const auto refused = view::given_order(record_of(events::RecordKind::order, "refused: restart node B", m_script.xid(1)));
        const auto alone = view::given_order(record_of(events::RecordKind::order, "refused: restart node B"));
        const auto note = view::given_order(record_of(events::RecordKind::order, "note", m_script.xid(1)));
        for (const char* text : {"is:refused", "is:refused,stuck", "is:refused by:ana", "-is:stuck is:refused"})
            QVERIFY2(fits(text, *refused) && fits(text, *alone) && !fits(text, *note), text);
        QVERIFY(fits("-is:refused", *note) && !fits("-is:refused", *refused));
        QVERIFY(fits("is:refused,finished", *note));  // its payment has finished
        const auto of_an_aborted_payment = [&](const char* text) {
            view::Transaction aborted;
            aborted.state = view::PaymentState::aborted;
            return OrderFilter::parse(text)->matches(*note, [&] { return std::make_shared<const view::Transaction>(aborted); }, {});
        };
        QVERIFY(of_an_aborted_payment("state:aborted") && !of_an_aborted_payment("is:refused"));
    }
};

INDOUBT_TEST(OrderFilterTest);
#include "order_filter_test.moc"
