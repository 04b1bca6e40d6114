// SPDX-License-Identifier: GPL-3.0-or-later
// A request is expanded into legs that sum to zero, and follow-ups never exceed the original amount.
#include "payments/types/fill.h"
#include "payments/types/file.h"
#include "support/test_main.h"

using namespace indoubt;
using base::Currency;
using base::NodeId;
using events::LegKind;
using events::Outcome;

class FillTest : public QObject {
    Q_OBJECT
    const Currency m_eur = Currency::of("EUR");
    const types::Account m_mara{NodeId::of("A"), {"Mara Lindholm", "CARD-4471", ""}, ""},
        m_shop{NodeId::of("B"), {"Velo Atelier", "SHOP-1", ""}, ""};

    types::Asked asks(std::int64_t minor, const char* key = "BIKE-7") const {
        types::Asked asked;
        asked.payment.idempotency_key = key;
        asked.payment.amount = {minor, m_eur};
        asked.payer = m_mara;
        asked.payee = m_shop;
        return asked;
    }
    types::Asked continues(const events::Payment& payment, std::int64_t minor, const std::vector<types::FollowUp>& follow_ups = {}) const {
        types::Asked asked = asks(minor);
        asked.left = types::remainder_of(std::make_shared<events::Payment>(payment), follow_ups);
        asked.payment.idempotency_key = asked.left->next_key();
        return asked;
    }
    static base::Result<events::Payment> make(const char* type, types::Asked asked) {
        return types::fill(*types::built_in().find(type), std::move(asked));
    }
    static types::FollowUp done(const events::Payment& payment, Outcome outcome = Outcome::commit) {
        return {{}, std::make_shared<events::Payment>(payment), outcome};
    }
    static QString legs(const events::Payment& payment) {
        QStringList all;
        for (const auto& leg : payment.legs)
            all << QString::fromStdString(std::string(events::word(leg.kind)) + " " + leg.account + " " +
                                          base::decimal_text(leg.amount.minor, 2));
        return all.join("; ");
    }

  private slots:
    // The worked example of the design: 120.00 authorised, 80.00 captured, the rest released, 30.00 refunded, 50.00 left.
    void a_partial_capture_gives_the_rest_back_at_once() {
        const auto authorised = make("card-authorise", asks(12'000));
        QVERIFY2(authorised.ok(), authorised.ok() ? "" : authorised.error().message.c_str());
        QCOMPARE(legs(*authorised), "debit CARD-4471 120.00; credit A/reserved 120.00; check SHOP-1 120.00");
        const auto captured = make("card-capture", continues(*authorised, 8'000));
        QVERIFY2(captured.ok(), captured.ok() ? "" : captured.error().message.c_str());
        QCOMPARE(
            legs(*captured),
            "debit A/reserved 80.00; own-out A/reserved 40.00; credit CARD-4471 40.00; fee A/fees 0.16; fee C/fees 0.04; fee B/fees 0.60; "
            "credit SHOP-1 79.20");
        QCOMPARE(captured->amount.minor, std::int64_t(8'000));
        QCOMPARE(captured->idempotency_key, std::string("BIKE-7/after/1"));
        QCOMPARE(types::remainder_of(std::make_shared<events::Payment>(*authorised), std::vector{done(*captured)}).left_minor,
                 std::int64_t(0));

        const auto refunded = make("refund", continues(*captured, 3'000));
        QVERIFY(refunded.ok());
        QCOMPARE(legs(*refunded), "debit SHOP-1 30.00; credit CARD-4471 30.00");
        QCOMPARE(refunded->debtor.name, std::string("Velo Atelier"));
        const auto left = types::remainder_of(std::make_shared<events::Payment>(*captured), std::vector{done(*refunded)});
        QCOMPARE(left.left_minor, std::int64_t(5'000));
        QCOMPARE(left.next_key(), std::string("BIKE-7/after/1/after/2"));
    }

    void every_built_in_type_sums_to_zero_for_any_amount() {
        for (const auto& type : types::built_in().types)
            for (const std::int64_t minor : {1, 7, 99, 100, 333, 12'345, 99'999'999}) {
                types::Asked asked = asks(minor);
                if (!type.begins()) {
                    const auto before = make(type.after.front() == "card-authorise" ? "card-authorise" : "transfer", asks(minor * 2));
                    asked = continues(*before, type.asks_amount() ? minor : 0);
                }
                const auto payment = types::fill(type, std::move(asked));  // which validates it
                QVERIFY2(payment.ok(), payment.ok() ? "" : (type.name + ": " + payment.error().message).c_str());
                QVERIFY(std::none_of(payment->legs.begin(), payment->legs.end(), [](const auto& leg) { return leg.amount.minor == 0; }));
            }
    }

    void a_share_is_rounded_half_up_to_the_minor_unit() {
        const auto book = types::read_types("half debit payer amount; fee C/fees 0.5%; credit payee rest");
        for (const auto& [minor, fee] : {std::pair(100, 1), {99, 0}, {300, 2}, {299, 1}, {12'300, 62}}) {
            const auto payment = types::fill(book->types.front(), asks(minor));
            QVERIFY(payment.ok());
            QCOMPARE(minor - payment->legs.back().amount.minor, std::int64_t(fee));
        }
    }

    void nothing_takes_more_than_is_left() {
        const auto paid = make("transfer", asks(12'000));
        const auto first = make("return", continues(*paid, 7'000));
        QVERIFY(first.ok());
        QVERIFY(make("return", continues(*paid, 5'000, {done(*first)})).ok());
        const auto more = make("return", continues(*paid, 5'001, {done(*first)}));
        QCOMPARE(more.error().message, std::string("only 50.00 EUR of the original payment remains"));
        // An undecided follow-up counts. An aborted one does not, but keeps its number.
        QVERIFY(!make("return", continues(*paid, 5'001, {done(*first, Outcome::none)})).ok());
        const auto again = make("return", continues(*paid, 12'000, {done(*first, Outcome::abort)}));
        QVERIFY(again.ok());
        QCOMPARE(again->idempotency_key, std::string("BIKE-7/after/2"));
        QCOMPARE(make("return", continues(*paid, 0, {done(*first)}))->amount.minor, std::int64_t(5'000));
    }

    void a_capture_of_a_part_leaves_the_rest_for_further_ones() {
        const auto authorised = make("card-authorise", asks(12'000));
        const auto captured = make("card-capture-part", continues(*authorised, 8'000));
        QVERIFY(captured.ok());
        QCOMPARE(types::remainder_of(std::make_shared<events::Payment>(*authorised), std::vector{done(*captured)}).left_minor,
                 std::int64_t(4'000));
    }

    void each_follow_up_applies_only_to_its_permitted_types() {
        const auto& book = types::built_in();
        const auto authorised = make("card-authorise", asks(12'000)), paid = make("transfer", asks(12'000));
        const auto captured = make("card-capture", continues(*authorised, 8'000)), returned = make("return", continues(*paid, 100));
        const auto after = [&](const events::Payment& payment) {
            QStringList names;
            for (const auto& type : book.types)
                if (types::continues(type, payment)) names << QString::fromStdString(type.name);
            return names.join(" ");
        };
        QCOMPARE(after(*authorised), "card-capture card-capture-part card-release");
        QCOMPARE(after(*captured), "refund return");
        QCOMPARE(after(*paid), "return");
        QCOMPARE(after(*returned), "");
        events::Payment older = *paid;
        older.type.clear();
        QCOMPARE(after(older), "return");
    }

    void the_key_of_a_follow_up_holds_its_number() {
        QCOMPARE(types::follow_up_key("INV-2050", 2), std::string("INV-2050/after/2"));
        QCOMPARE(*types::follow_up_number("INV-2050/after/12", "INV-2050"), 12u);
        for (const char* key :
             {"INV-2050/after/", "INV-2050/after/0", "INV-2050/after/02", "INV-2050/after/2/after/1", "INV-205/after/1", "INV-2050"})
            QVERIFY(!types::follow_up_number(key, "INV-2050"));
        const std::string key(140, 'k');
        QVERIFY(types::follow_up_key(key, 4'000'000'000u).size() <= 140);
        QCOMPARE(*types::follow_up_number(types::follow_up_key(key, 3), key), 3u);
    }
};

INDOUBT_TEST(FillTest);
#include "fill_test.moc"
