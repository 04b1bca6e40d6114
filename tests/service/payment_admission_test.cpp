// SPDX-License-Identifier: GPL-3.0-or-later
// The payment admission pipeline on plain values: what reaches the coordinator, and what the client is told instead.
#include <atomic>
#include <future>
#include <thread>

#include "service/fake_host.h"
#include "service/payments/admission.h"
#include "support/test_main.h"
#include "view/queries/own_accounts.h"

using namespace indoubt;

namespace {

using operators::PaymentAdmission;
using operators::PaymentRequest;
using operators::Progress;

// Accepts every payment and keeps the last one. The accounts A-1 and B-1 exist, and today is 2023-11-14 or, in eastern zones, the 15th.
class AcceptingHost : public tests::OnFakeClock<> {
  public:
    AcceptingHost() { feed({tests::opened("A", "A-1"), tests::opened("B", "B-1")}); }

    base::Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                          operators::ProgressCallback progress) override {
        ++payments;
        last = std::move(payment);
        last_thread = std::this_thread::get_id();
        last_protocol = protocol ? protocol->name : "";
        keep(progress);
        progress({});
        return base::Ok{};
    }

    std::vector<bool> keys_are_unused(const std::vector<std::string>& keys) override {
        ++key_questions;
        return std::vector<bool>(keys.size());
    }

    void open_own_account(const char* bank, const char* purpose) {
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::account;
        record->accounts = {view::own_line(base::NodeId::of(bank), purpose, base::Currency::of("EUR"))};
        if (purpose == std::string_view("clearing")) record->accounts.front().kind = events::AccountKind::mirror;
        append(bank, std::move(record));
    }

    void schedule_and_withdraw(const events::Payment& payment) {
        for (const auto end : {events::ParkedEnd::none, events::ParkedEnd::withdrawn}) {
            const bool over = end != events::ParkedEnd::none;
            auto record = std::make_shared<events::Record>();
            record->kind = over ? events::RecordKind::scheduled_over : events::RecordKind::scheduled;
            record->idempotency_key = payment.idempotency_key;
            record->low_water = 1;
            record->parking = std::make_shared<const events::Parking>(events::Parking{"dated", payment.execution_date, end, {}});
            if (over) {
                auto note = std::make_shared<events::OperatorNote>();
                note->actor = "ana";
                record->order = std::move(note);
                record->text = "paid in cash";
                record->at_ns = std::int64_t{1'699'963'200} * 1'000'000'000;  // 2023-11-14, at noon
            } else {
                record->payment = std::make_shared<const events::Payment>(payment);
            }
            append("T", std::move(record));
        }
    }

    events::PaymentPtr last;
    std::string last_protocol;
    std::thread::id last_thread;
    std::atomic<int> key_questions = 0;

  private:
    void append(const char* node, events::RecordPtr record) {
        events::Event event;
        event.node = base::NodeId::of(node);
        event.kind = events::EventKind::append;
        event.lsn = ++m_lsn;
        event.payload = std::move(record);
        feed({event});
    }
    std::uint64_t m_lsn = 0;
};

struct Pipeline {
    // The first payment waits until the view is known to be current.
    Pipeline() {
        answer_to({.payment = *tests::transfer("first", "A", "A-1", "B", "B-1", 1)});
        host.payments = 0;
    }

    // Waits for the first answer, and returns it in words.
    QString answer_to(PaymentRequest request, bool preview = false) {
        auto first = std::make_shared<std::promise<Progress>>();
        auto future = first->get_future();
        const auto on_progress = [first](const Progress& progress) mutable {
            if (first) std::exchange(first, nullptr)->set_value(progress);
        };
        PaymentAdmission::Session session(admission);
        preview ? session.preview(std::move(request), on_progress) : session.submit(std::move(request), on_progress);
        if (preview) session.end_preview();
        session.flush();
        const Progress answer = future.get();
        if (answer.stage == Progress::Stage::accepted) return "accepted";
        if (answer.stage == Progress::Stage::failed) return "rejected: " + QString::fromStdString(answer.text);
        refusal = answer.refusal;
        return answer.outcome == events::Outcome::abort ? "aborted: " + QString::fromStdString(answer.text) : QString("would be paid");
    }

    QString submitted_legs() const {
        QStringList legs;
        for (const events::Leg& leg : host.last->legs)
            legs << QString("%1 %2").arg(QString::fromStdString(leg.name())).arg(leg.signed_minor());
        return legs.join(", ");
    }

    AcceptingHost host;
    std::atomic<int> overloaded_for = 0;  // so many more checks
    PaymentAdmission admission{host, nullptr, {[this] { return overloaded_for > 0 && overloaded_for-- > 0; }, {}}};
    events::Refusal refusal = events::Refusal::none;  // of the last answer
};

PaymentRequest transfer_request(const std::string& debtor = "A-1", const std::string& creditor = "B-1") {
    return {.payment = *tests::transfer("key", "A", debtor, "B", creditor, 40)};
}

PaymentRequest typed_request(const char* type) {
    PaymentRequest request = transfer_request();
    request.payment.legs.clear();
    request.payment.type = type;
    return request;
}

PaymentRequest row_request(const std::string& debtor = "A-1") {
    PaymentRequest request = transfer_request(debtor);
    request.payment.refs.file = "wages.csv";
    return request;
}

}  // namespace

class PaymentAdmissionTest : public QObject {
    Q_OBJECT
  private slots:
    void a_payment_with_legs_reaches_the_coordinator_unchanged_before_the_call_returns() {
        Pipeline pipeline;
        PaymentRequest request = transfer_request();
        request.protocol = events::ProtocolChoice{"3pc", false};
        request.is_call = true;  // A payment of a stream would stay behind the first one, whose job may not have ended yet.
        PaymentAdmission::Session session(pipeline.admission);
        session.submit(std::move(request), [](const Progress&) {});
        QVERIFY(pipeline.host.last && *pipeline.host.last == transfer_request().payment);
        QCOMPARE(pipeline.host.last_protocol, std::string("3pc"));
    }

    void overload_delays_a_payment_until_it_ends_but_for_at_most_a_second() {
        using std::chrono::milliseconds;
        for (const auto& [checks, delay] : {std::pair(0, milliseconds(0)), {21, milliseconds(200)}, {1'000'000, milliseconds(1000)}}) {
            Pipeline pipeline;
            pipeline.overloaded_for = checks;
            const auto submitted = pipeline.host.clock().now();
            QCOMPARE(pipeline.answer_to(transfer_request()), "accepted");
            QVERIFY(pipeline.host.clock().now() - submitted == delay);
        }
    }

    void an_invalid_request_is_rejected() {
        Pipeline pipeline;
        const auto answer_with = [&](const auto& change) {
            PaymentRequest request = transfer_request();
            change(request.payment);
            return pipeline.answer_to(std::move(request));
        };
        QVERIFY(answer_with([](auto& payment) { payment.idempotency_key.clear(); }).startsWith("rejected: payment.idempotency_key:"));
        QVERIFY(answer_with([](auto& payment) { payment.follows = "other"; }).startsWith("rejected: payment.follows:"));
        QVERIFY(answer_with([](auto& payment) { payment.expires_at_ns = 1; }).startsWith("rejected: payment.expires_at_ns:"));
        QVERIFY(answer_with([](auto& payment) { payment.legs[0].exempt = true; }).startsWith("rejected: payment.legs: only the service"));
        QVERIFY(answer_with([](auto& payment) { payment.legs[1].amount.minor = 41; }).startsWith("rejected: the legs are not balanced"));
        QVERIFY(answer_with([](auto& payment) { payment.execution_date = "31.12."; }).startsWith("rejected: payment.execution_date:"));
        QCOMPARE(pipeline.answer_to({.payment = *tests::transfer("key", "A", "A-1", "A", "A-1", 40)}),
                 QString("rejected: payment.legs: account A-1 at A would pay itself; specify another creditor"));
        QCOMPARE(pipeline.host.payments.load(), 0);
    }

    void the_authenticated_user_replaces_the_author() {
        Pipeline pipeline;
        PaymentRequest request = transfer_request();
        request.payment.by = "ben";
        QCOMPARE(pipeline.answer_to(request), QString("accepted"));
        QCOMPARE(pipeline.host.last->by, std::string("ben"));
        request.user = "ana";
        QCOMPARE(pipeline.answer_to(request), QString("accepted"));
        QCOMPARE(pipeline.host.last->by, std::string("ana"));
    }

    void the_key_of_a_withdrawn_payment_is_checked_before_the_type_is_expanded() {
        Pipeline pipeline;
        PaymentRequest request = transfer_request(), typed = typed_request("transfer");
        request.payment.execution_date = typed.payment.execution_date = "2023-11-17";
        QCOMPARE(pipeline.answer_to(request), QString("accepted"));
        pipeline.host.schedule_and_withdraw(request.payment);
        QVERIFY(pipeline.answer_to(request).startsWith("aborted: cancelled by ana on 2023-11-14: paid in cash"));
        QVERIFY(pipeline.answer_to(typed).startsWith("aborted: cancelled by ana on 2023-11-14: paid in cash"));
        QCOMPARE(pipeline.refusal, events::Refusal::suspected_duplicate);
        request.payment.idempotency_key = "another";
        QCOMPARE(pipeline.answer_to(request), QString("accepted"));
        QCOMPARE(pipeline.host.payments.load(), 2);
    }

    void a_type_is_expanded_into_legs() {
        Pipeline pipeline;
        QCOMPARE(pipeline.answer_to(typed_request("transfer")), QString("accepted"));
        QCOMPARE(pipeline.submitted_legs(), QString("A-1 -40, B-1 40"));
        QCOMPARE(pipeline.answer_to(typed_request("tranfer")),
                 QString("rejected: there is no payment type \"tranfer\"; did you mean transfer?"));
    }

    void a_transfer_is_admitted_on_the_callers_thread_unless_it_must_keep_its_order() {
        for (const bool is_call : {true, false}) {
            Pipeline pipeline;
            PaymentRequest request = typed_request("transfer");
            request.is_call = is_call;
            QCOMPARE(pipeline.answer_to(request), QString("accepted"));
            QCOMPARE(pipeline.submitted_legs(), QString("A-1 -40, B-1 40"));
            QCOMPARE(pipeline.host.last_thread == std::this_thread::get_id(), is_call);
            QCOMPARE(pipeline.host.key_questions == 0, is_call);
        }
    }

    void a_follow_up_without_an_amount_takes_what_is_left() {
        Pipeline pipeline;
        pipeline.host.feed(tests::committed(1, "original"));
        PaymentRequest request;
        request.payment.idempotency_key = "back";
        request.payment.type = "return";
        request.payment.follows = "original";
        request.payment.reason_code = "AC04";
        QVERIFY(pipeline.answer_to(request).startsWith("rejected: payment.amount: must be greater than zero"));
        request.has_amount = false;
        QCOMPARE(pipeline.answer_to(request), QString("accepted"));
        QCOMPARE(pipeline.submitted_legs(), QString("B-1 -100, A-1 100"));
    }

    void only_the_service_may_debit_a_banks_own_account() {
        Pipeline pipeline;
        pipeline.host.open_own_account("A", "fees");
        const QString why = "A/fees is an internal account: only payment types and settlement can debit it";
        QCOMPARE(pipeline.answer_to(transfer_request("A/fees")), "rejected: " + why);
        QCOMPARE(pipeline.answer_to(row_request("A/fees"), true), "rejected: " + why);
        QCOMPARE(pipeline.answer_to(row_request("A/fees")), "rejected: " + why);
        QCOMPARE(pipeline.host.payments.load(), 0);
        const auto answered = std::make_shared<std::atomic<bool>>();
        pipeline.admission.submit_internal(tests::transfer("key", "A", "A/fees", "B", "B-1", 40),
                                           [answered](const Progress&) { *answered = true; });
        QTRY_VERIFY_WITH_TIMEOUT(*answered, 60'000);  // It may wait behind the first payment.
        QCOMPARE(pipeline.submitted_legs(), QString("A/fees -40, B-1 40"));
    }

    void a_customers_account_never_stands_in_for_a_banks_own() {
        Pipeline pipeline;
        pipeline.host.feed({tests::opened("A", "A/reserved"), tests::opened("A", "A/reserved-EUR")});
        for (const bool is_call : {true, false}) {
            PaymentRequest request = typed_request("card-authorise");
            request.is_call = is_call;
            QVERIFY(pipeline.answer_to(request).contains("a customer account uses it"));
        }
        QCOMPARE(pipeline.host.payments.load(), 0);
    }

    void no_payment_between_banks_starts_while_it_is_unknown_whether_they_clear() {
        tests::FakeHost host;
        host.add_participants({base::NodeId::of("A"), base::NodeId::of("B")});
        PaymentAdmission admission(host);
        const auto submit = [&](operators::ProgressCallback progress) {
            PaymentAdmission::Session(admission).submit(transfer_request(), std::move(progress));
        };
        QCOMPARE(operators::await_payment(submit, std::chrono::minutes(1)).code, base::ErrorCode::unavailable);
        QCOMPARE(host.payments.load(), 0);
    }

    void clearing_legs_are_added_as_soon_as_the_accounts_are_open() {
        Pipeline pipeline;
        QCOMPARE(pipeline.answer_to(transfer_request()), QString("accepted"));
        QCOMPARE(pipeline.submitted_legs(), QString("A-1 -40, B-1 40"));
        for (const char* bank : {"A", "B"}) pipeline.host.open_own_account(bank, "clearing");
        for (const PaymentRequest& request : {transfer_request(), typed_request("transfer"), row_request()}) {
            QCOMPARE(pipeline.answer_to(request), QString("accepted"));
            QCOMPARE(pipeline.submitted_legs(), QString("A-1 -40, B-1 40, A/clearing 40, B/clearing -40"));
        }
    }

    void a_scheduled_payment_to_an_unknown_account_is_aborted_at_once() {
        Pipeline pipeline;
        PaymentRequest request = transfer_request("A-1", "B-9");
        QCOMPARE(pipeline.answer_to(request), QString("accepted"));  // Without a date, the participant votes on it.
        request.payment.execution_date = "2023-11-17";
        QVERIFY(pipeline.answer_to(request).startsWith("aborted: "));
        QCOMPARE(pipeline.refusal, events::Refusal::unknown_account);
        QCOMPARE(pipeline.host.payments.load(), 1);
    }

    void a_preview_pays_nothing() {
        Pipeline pipeline;
        QCOMPARE(pipeline.answer_to(row_request(), true), QString("would be paid"));
        QCOMPARE(pipeline.host.payments.load(), 0);
    }
};

INDOUBT_TEST(PaymentAdmissionTest);
#include "payment_admission_test.moc"
