// SPDX-License-Identifier: GPL-3.0-or-later
// Settlement orders on plain values: the accounts that they open and the payments that they make.
#include "events/clearing_leg.h"
#include "service/fake_host.h"
#include "service/settlement/positions.h"
#include "service/settlement/settlement_scheduler.h"
#include "support/test_main.h"
#include "view/queries/own_accounts.h"

using namespace indoubt;

namespace {

using SettlementAction = operators::SettlementOrder::Action;

// Opens accounts and commits payments at once. Bank A owes bank B 0.40 EUR.
class SettlingHost : public tests::OnFakeClock<> {
  public:
    SettlingHost() {
        add_participants({a, b});
        for (const base::NodeId bank : {a, b}) {
            events::AccountLine line = view::own_line(bank, "clearing", base::Currency::of("EUR"));
            line.posted_minor = bank == a ? 40 : -40;
            (void)SettlingHost::open_accounts(bank, {line}, {}, [](const runtime::OutAnswer&) {});
        }
    }

    base::Result<> open_accounts(base::NodeId node, std::vector<events::AccountLine> lines, const events::OperatorNote&,
                                 operators::AnswerCallback answer) override {
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::account;
        record->accounts = std::move(lines);
        events::Event event;
        event.node = node;
        event.kind = events::EventKind::append;
        event.lsn = ++m_count;
        event.payload = events::RecordPtr(std::move(record));
        feed({event});
        answer({});
        return base::Ok{};
    }

    base::Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice>,
                          operators::ProgressCallback progress) override {
        last = std::move(payment);
        keep(progress);
        if (silent) return base::Ok{};
        operators::Progress applied;
        applied.stage = operators::Progress::Stage::applied;
        applied.xid = {base::NodeId::of("T"), 1, ++m_count};
        applied.outcome = events::Outcome::commit;
        progress(applied);
        return base::Ok{};
    }

    const base::NodeId a = base::NodeId::of("A"), b = base::NodeId::of("B");
    events::PaymentPtr last;
    bool silent = false;  // the coordinator takes payments and never answers

  private:
    std::uint64_t m_count = 0;
};

struct SettlingService {
    SettlingHost host;
    operators::PaymentAdmission admission{host};
    operators::SettlementScheduler scheduler{host, admission};
};

}  // namespace

class SettlementOrdersTest : public QObject {
    Q_OBJECT
  private slots:
    void the_agent_is_named_first_and_only_once() {
        SettlingService service;
        QCOMPARE(service.scheduler.execute({.action = SettlementAction::close_window}).error().code, base::ErrorCode::failed_precondition);
        QVERIFY(service.scheduler.execute({.action = SettlementAction::set_agent, .bank = service.host.b}).ok());
        QCOMPARE(service.host.hub().with_view(clearing::agent_of).name(), std::string("B"));
        QCOMPARE(service.scheduler.execute({.action = SettlementAction::set_agent, .bank = service.host.a}).error().code,
                 base::ErrorCode::failed_precondition);
    }

    void closing_a_window_makes_what_is_owed_fall_due() {
        SettlingService service;
        QVERIFY(service.scheduler.execute({.action = SettlementAction::set_agent, .bank = service.host.b}).ok());
        const auto made = service.scheduler.execute({.action = SettlementAction::close_window, .actor = "ana"});
        QVERIFY(made.ok());
        QCOMPARE(made->size(), std::size_t{1});
        QCOMPARE(made->front().amount.minor, std::int64_t{40});
        QCOMPARE(made->front().result.outcome, events::Outcome::commit);
        QVERIFY(made->front().window.ends_with("01"));
        QCOMPARE(service.host.last->type, std::string(events::window_type));
        QCOMPARE(service.host.last->by, std::string("ana"));
    }

    void funding_needs_a_positive_amount_and_takes_the_key_of_the_order() {
        SettlingService service;
        QVERIFY(service.scheduler.execute({.action = SettlementAction::set_agent, .bank = service.host.b}).ok());
        operators::SettlementOrder order{.action = SettlementAction::fund, .bank = service.host.a, .currency = "EUR"};
        order.note.idempotency_key = "monday";
        QCOMPARE(service.scheduler.execute(order).error().message, std::string("amount: must be greater than zero"));
        order.amount_minor = 500;
        QVERIFY(service.scheduler.execute(order).ok());
        QCOMPARE(service.host.last->idempotency_key, std::string("funding/monday"));
        QCOMPARE(service.host.last->amount.minor, std::int64_t{500});
    }

    void positions_list_only_the_banks_that_match_the_filter() {
        SettlingService service;
        QVERIFY(service.scheduler.execute({.action = SettlementAction::set_agent, .bank = service.host.b}).ok());
        const auto owed = [&](const char* filter) {
            const rpcs::PositionList positions = operators::current_positions(service.host, filter).value();
            std::string text = positions.agent.name() + ":";
            for (const auto& one : positions.currencies) {
                text += " " + one.currency.code() + " " + one.state;
                for (const auto& bank : one.banks) text += " " + bank.bank.name() + "=" + std::to_string(bank.owes_minor);
            }
            return text;
        };
        QCOMPARE(owed(""), std::string("B: EUR open A=40 B=-40"));
        QCOMPARE(owed("node:A"), std::string("B: EUR open A=40"));
        QCOMPARE(owed("currency:USD"), std::string("B:"));
    }

    void a_payment_without_an_answer_is_not_reported_as_made() {
        SettlingService service;
        QVERIFY(service.scheduler.execute({.action = SettlementAction::set_agent, .bank = service.host.b}).ok());
        service.host.silent = true;
        operators::SettlementScheduler impatient(service.host, service.admission, std::chrono::milliseconds(10));
        const auto made = impatient.execute({.action = SettlementAction::close_window, .actor = "ana"});
        QVERIFY(!made.ok());
        QCOMPARE(made.error().code, base::ErrorCode::unavailable);
    }
};

INDOUBT_TEST(SettlementOrdersTest);
#include "settlement_orders_test.moc"
