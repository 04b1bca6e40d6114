// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/payment.h"
#include "events/references.h"

#include "base/limits.h"
#include "support/test_main.h"

using namespace indoubt::events;

namespace {

const Currency euro = Currency::of("EUR");
NodeId node(const char* name) { return NodeId::of(name); }

Payment wheel() {
    Payment payment;
    payment.idempotency_key = "k1";
    payment.refs.reference = "INV-2042";
    payment.amount = {12000, euro};
    payment.legs = {{node("A"), LegKind::debit, "DE37", {12000, euro}}, {node("B"), LegKind::credit, "LU28", {11940, euro}}, {node("C"), LegKind::fee, "NL36", {60, euro}}};
    return payment;
}

}  // namespace

class PaymentTest : public QObject {
    Q_OBJECT
    static QString why(const Payment& payment) {
        const auto result = validate(payment);
        return result ? QString() : QString::fromStdString(result.error().message);
    }

  private slots:
    void a_payment_whose_legs_sum_to_zero_is_good() { QCOMPARE(why(wheel()), QString()); }
    // Guarantee: The legs of a payment sum to zero.
    void legs_that_do_not_sum_to_zero_are_named_with_the_difference() {
        Payment payment = wheel();
        payment.legs[1].amount.minor -= 1;
        QCOMPARE(why(payment), QString("the legs are not balanced: they sum to -0.01 EUR"));
    }
    void each_currency_sums_to_zero_on_its_own() {
        Payment payment = wheel();
        payment.legs[2].amount = {60, Currency::of("USD")};
        QVERIFY(why(payment).contains("are not balanced"));
    }
    void a_check_leg_moves_nothing() {
        Payment payment = wheel();
        payment.legs.push_back({node("D"), LegKind::check, "LIMIT", {12000, euro}});
        QCOMPARE(why(payment), QString());
    }
    void a_waived_fee_is_allowed_but_no_other_zero() {
        Payment payment = wheel();
        payment.legs[1].amount.minor = 12000;
        payment.legs[2].amount.minor = 0;
        QCOMPARE(why(payment), QString());
        payment.legs.push_back({node("A"), LegKind::debit, "DE37", {0, euro}});
        QCOMPARE(why(payment), QString("leg 4 has the amount 0.00 EUR; it must be positive"));
    }
    void negative_amounts_missing_accounts_and_nodes_are_refused() {
        Payment payment = wheel();
        payment.legs[0].amount.minor = -1;
        QVERIFY(why(payment).contains("leg 1"));
        payment = wheel();
        payment.legs[1].account.clear();
        QCOMPARE(why(payment), QString("leg 2 has no account"));
        payment = wheel();
        payment.legs[1].node = {};
        QCOMPARE(why(payment), QString("leg 2 has no participant"));
        payment.legs.clear();
        QCOMPARE(why(payment), QString("a payment needs at least one leg"));
    }
    void the_amount_is_what_the_debit_legs_take_and_not_what_somebody_calls_it() {
        Payment payment = wheel();  // the customer pays 120.00, the shop gets 119.40, the fee is 0.60
        payment.amount.minor = 100;
        QCOMPARE(why(payment), QString("the amount is 1.00 EUR, but the debit legs in its currency sum to 120.00 EUR"));
        payment.amount = {0, euro};
        QVERIFY(why(payment).contains("sum to 120.00 EUR"));
        payment.amount = {0, Currency::of("USD")};
        QVERIFY(why(payment).contains("no debit leg is in the payment's currency"));
        payment.amount = {};
        QCOMPARE(why(payment), QString("the amount has no currency"));
        payment = wheel();  // two who pay
        payment.legs[0].amount.minor = 7000;
        payment.legs.push_back({node("A"), LegKind::debit, "DE99", {5000, euro}});
        QCOMPARE(why(payment), QString());
        payment.legs.push_back({node("A"), LegKind::debit, "JP1", {700, Currency::of("JPY")}});
        payment.legs.push_back({node("B"), LegKind::credit, "JP2", {700, Currency::of("JPY")}});
        QCOMPARE(why(payment), QString());  // money of another currency has its own sum
    }
    void a_payment_that_moves_nothing_names_what_it_checks_or_nothing() {
        Payment payment = wheel();
        payment.legs = {{node("A"), LegKind::check, "LIMIT", {12000, euro}}, {node("C"), LegKind::fee, "NL36", {0, euro}}};
        QCOMPARE(why(payment), QString());
        payment.amount.minor = 0;
        QCOMPARE(why(payment), QString());
        payment.amount.minor = 99;
        QCOMPARE(why(payment), QString("the amount is 0.99 EUR, but no leg moves or checks it"));
    }
    void debits_that_sum_past_an_amount_are_refused_though_the_legs_cancel() {
        Payment payment = wheel();
        payment.legs = {};
        for (int i = 0; i < 2; ++i) {
            payment.legs.push_back({node("A"), LegKind::debit, "X", {std::int64_t{1} << 62, euro}});
            payment.legs.push_back({node("B"), LegKind::credit, "Y", {std::int64_t{1} << 62, euro}});
        }
        QCOMPARE(why(payment), QString("the sum of the debit legs is too large"));
    }
    void sums_that_overflow_are_refused() {
        Payment payment = wheel();
        payment.legs = {};
        for (int i = 0; i < 4; ++i) payment.legs.push_back({node("A"), LegKind::credit, "X", {std::int64_t{1} << 62, euro}});
        QVERIFY(why(payment).contains("too large"));
    }
    void limits_hold_for_legs_participants_and_texts() {
        Payment payment = wheel();
        payment.refs.end_to_end_id = std::string(141, 'x');
        QCOMPARE(why(payment), QString("refs.end_to_end_id is 141 bytes long; the maximum is 140"));
        payment.refs.end_to_end_id.clear();
        for (int i = 0; i < 140; ++i) payment.refs.reference += "\xe6\x9c\x88";  // 140 characters are legal in every script
        QCOMPARE(why(payment), QString());
        payment.refs.reference.resize(indoubt::base::limits::reference_bytes_max + 1, 'x');
        QCOMPARE(why(payment), QString("refs.reference is 2241 bytes long; the maximum is 2240"));
        payment = wheel();
        for (int i = 0; i < indoubt::base::limits::legs_max; ++i) payment.legs.push_back({node("A"), LegKind::check, "X", {1, euro}});
        QVERIFY(why(payment).contains("at most 64 legs"));
        payment = wheel();
        for (int i = 0; i < 15; ++i) payment.legs.push_back({NodeId::of("P" + std::to_string(i)), LegKind::check, "X", {1, euro}});
        QVERIFY(why(payment).contains("at most 16 participants"));
    }
    void a_branch_carries_its_own_legs_and_names_the_others() {
        Payment whole = wheel();
        whole.by = "Ana Ruiz";
        const Payment branch = branch_of(whole, node("B"));
        QVERIFY(branch.by.empty());
        QCOMPARE(branch.legs.size(), std::size_t{1});
        QCOMPARE(branch.legs[0].account, std::string("LU28"));
        QCOMPARE(branch.refs.reference, std::string("INV-2042"));
        QCOMPARE(branch.elsewhere, (std::vector<Leg>{wheel().legs[0], wheel().legs[2]}));
        QVERIFY(branch_of(wheel(), node("Z")).legs.empty());
        QVERIFY(why(branch).contains("\"elsewhere\" is set by the coordinator"));
    }
    void equal_payments_hash_equal_and_any_change_shows() {
        QCOMPARE(hash_value(wheel()), hash_value(wheel()));
        Payment other = wheel();
        other.legs[1].amount.minor += 1;
        QVERIFY(hash_value(other) != hash_value(wheel()));
        other = wheel();
        other.debtor.name = "Mara";
        QVERIFY(hash_value(other) != hash_value(wheel()));
    }
    void every_reference_has_its_limit_and_counts() {
        for (const ReferenceKind& kind : reference_kinds) {
            Payment payment = wheel();
            payment.refs.*kind.text = "another";
            QVERIFY(hash_value(payment) != hash_value(wheel()));
            payment.refs.*kind.text = std::string(kind.bytes_most + 1, 'x');
            QVERIFY2(why(payment).startsWith("refs." + QString::fromStdString(std::string(kind.id)) + " is "), kind.id.data());
        }
    }
    void a_payment_is_named_by_its_own_references_not_by_those_of_its_file() {
        Payment payment = wheel();
        payment.refs = {};
        for (const ReferenceKind& kind : reference_kinds) payment.refs.*kind.text = std::string(kind.id);
        for (const char* own : {"reference", "end_to_end_id", "instruction_id", "uetr"}) QVERIFY2(is_named(payment.refs, own), own);
        for (const char* shared : {"message_id", "payment_information_id", "file", ""}) QVERIFY2(!is_named(payment.refs, shared), shared);
    }
    void the_reference_shown_first_is_the_best_there_is() {
        Payment payment = wheel();
        payment.refs.end_to_end_id = "E2E-1";
        QCOMPARE(best_reference(payment), std::string("INV-2042"));
        payment.refs.reference = "Two bells and a saddle, delivered on the 14th";
        QCOMPARE(best_reference(payment), std::string("E2E-1"));
        payment.refs.end_to_end_id = "NOTPROVIDED";
        QCOMPARE(best_reference(payment), payment.refs.reference);
        payment.refs.end_to_end_id = "E2E-1";
        payment.refs.reference = "二十个自行车铃铛和三个车座的货款";  // 16 characters
        QCOMPARE(best_reference(payment), payment.refs.reference);
        payment.refs.reference.clear();
        QCOMPARE(best_reference(payment), std::string("E2E-1"));
        payment.refs.end_to_end_id.clear();
        QCOMPARE(best_reference(payment), std::string("k1"));
    }
};
INDOUBT_TEST(PaymentTest);
#include "payment_test.moc"
