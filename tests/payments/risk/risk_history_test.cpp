// SPDX-License-Identifier: GPL-3.0-or-later
// The states of the history that the end-to-end tests cannot reach: while it is being read, and beyond its size limit.
// It also covers payments in several currencies, which the command line cannot submit.
#include <random>

#include "payments/risk/rule_set.h"
#include "support/test_main.h"
#include "support/transfer.h"

using namespace indoubt;

class RiskHistoryTest : public QObject {
    Q_OBJECT

    static risk::Observation paid(std::uint64_t hour, std::uint64_t payer, std::uint64_t payee) {
        const auto at_ns = static_cast<std::int64_t>(hour) * risk::hour_ns;
        return {.key = hour,
                .payer = {payer},
                .payee = {payee},
                .amount = {100, base::Currency::of("EUR")},
                .at_ns = at_ns,
                .committed_ns = at_ns};
    }
    static risk::Truth holds(const char* condition, const risk::Observation& payment, const risk::History& history) {
        risk::Subject subject(payment, history);
        return risk::parse_condition(condition).value()(subject);
    }

  private slots:
    void rules_and_history_see_every_currency() {
        for (const char* payer : {"EURO-PAYER", "A/outside"}) {
            const auto euros = tests::transfer("euros", "A", payer, "B", "EURO-PAYEE", 900'000);
            const auto mixed = tests::transfer("mixed", "A", "DONG-PAYER", "B", "DONG-PAYEE", 1'000'000);
            for (events::Leg& leg : mixed->legs) leg.amount.currency = mixed->amount.currency = base::Currency::of("VND");
            mixed->legs.insert(mixed->legs.end(), euros->legs.begin(), euros->legs.end());
            risk::Observation seen = risk::observe(*mixed, 1).value();
            const auto rules = risk::read_rules(
                "rule euros 1 amount:9000EUR payee:EURO-PAYEE account:DONG-PAYER\n"
                "rule dong 2 amount:1000000VND payee:DONG-PAYEE\n"
                "rule once 4 amount>1\n"
                "rule crossed 8 currency:EUR payee:DONG-PAYEE\n");
            risk::History history;
            QCOMPARE(rules.value().assess(seen, history).score, 7);
            seen.committed_ns = 1;
            seen.label = events::FraudLabel::fraud;
            history.add(seen);
            QVERIFY(holds("payee.payers-7d:1 payee.latest-frauds:1", risk::observe(*euros, 2).value(), history) == risk::Truth::yes);
        }
    }

    void a_history_that_is_being_read_gives_no_points() {
        risk::History history;
        history.set_complete_after(risk::after_all_ns);
        const risk::RuleSet rules = risk::read_rules(risk::default_rules()).value();
        const events::Assessment assessment = rules.assess(paid(1, 1, 2), history);
        QVERIFY(assessment.hits.empty());
        QCOMPARE(assessment.unknown.size(), rules.rules.size());
    }

    void only_an_outage_that_could_change_the_verdict_holds_a_payment() {
        const auto assess = [](const char* rules, const char* hidden, std::int64_t complete_after_ns = risk::before_all_ns) {
            risk::History history;
            history.set_complete_after(complete_after_ns);
            history.set_hidden_banks({base::NodeId::of(hidden)});
            const auto payment = risk::observe(*tests::transfer("new", "A", "PAYER", "B", "PAYEE", 100), risk::day_ns).value();
            const events::Assessment found = risk::read_rules(rules).value().assess(payment, history);
            return std::string(events::word(found.verdict)) + (found.awaits_history ? " for now" : "");
        };
        QCOMPARE(assess("rule new 100 payee.paid-before:0", "A"), "review for now");
        QCOMPARE(assess("rule new 100 payee.paid-before:0", "B"), "reject");
        QCOMPARE(assess("rule new 100 payee.paid-before:0", "C", risk::hour_ns), "accept");
        QCOMPARE(assess("rule new 49 payee.paid-before:0", "A"), "accept");
        QCOMPARE(assess("rule new 100 payee.paid-before:0 amount>5", "A"), "accept");
        QCOMPARE(assess("rule busy 50 payee.payers-7d>9", "B"), "review for now");
        QCOMPARE(assess("rule busy 50 payee.payers-7d>9\nrule all 100 amount>0", "B"), "reject");
    }

    void the_size_limit_makes_old_payments_unknown_and_keeps_their_labels() {
        risk::History history(40);
        risk::Observation first = paid(1, 1, 2);
        first.label = events::FraudLabel::fraud;
        history.add(first);
        QVERIFY(holds("payee.paid-before:0", paid(2, 1, 2), history) == risk::Truth::no);
        for (std::uint64_t hour = 2; hour < 100; ++hour) history.add(paid(hour, 3, 100 + hour));
        QVERIFY(holds("payee.paid-before:0", paid(100, 1, 2), history) == risk::Truth::unknown);
        QVERIFY(holds("payee.latest-frauds:1", paid(100, 1, 2), history) == risk::Truth::yes);
        QVERIFY(holds("payer.attempts-24h:23", paid(100, 3, 2), history) == risk::Truth::yes);
        QVERIFY(holds("payee.paid-before:0", paid(3000, 1, 2), history) == risk::Truth::yes);
    }

    void a_retry_counts_once_and_not_against_itself() {
        risk::History history;
        for (const std::int64_t known_ns : {risk::before_all_ns, risk::after_all_ns, risk::before_all_ns})
            history.add(paid(1, 1, 2), known_ns);
        QVERIFY(holds("payer.attempts-24h:0", paid(1, 1, 2), history) == risk::Truth::yes);
        QVERIFY(holds("payer.attempts-24h:1 payee.paid-before:1", paid(2, 1, 2), history) == risk::Truth::yes);
    }

    void sums_equal_a_plain_count_beyond_the_limit_of_an_account() {
        std::seed_seq seed{60};
        std::mt19937_64 random(seed);
        risk::History history;
        std::map<std::uint64_t, risk::Observation> counted;
        for (std::uint64_t key = 1; key <= 4 * risk::account_payments_max; ++key) {
            risk::Observation payment = paid(key, 1, 2);
            payment.committed_ns = payment.at_ns = static_cast<std::int64_t>(key + random() % 50) * risk::day_ns / 2000;
            payment.amount.minor = static_cast<std::int64_t>(1 + random() % 1000);
            counted.emplace(key, payment);
            std::int64_t day = 0, hour = 0;
            for (const auto& [other, one] : counted) {
                day += one.at_ns > payment.at_ns - risk::day_ns ? one.amount.minor : 0;
                hour += one.at_ns > payment.at_ns - risk::hour_ns ? one.amount.minor : 0;
            }
            const std::string exact = "payer.sum-24h:" + base::decimal_text(day, 2) + " payee.sum-1h:" + base::decimal_text(hour, 2);
            for (int submission = 0; submission < 2; ++submission) {
                QVERIFY2(holds(exact.c_str(), payment, history) == risk::Truth::yes, exact.c_str());
                history.add(payment, risk::before_all_ns);
                history.start(payment);
            }
            const auto earlier = counted.lower_bound(1 + random() % key);
            if (history.is_in_flight(earlier->first) && random() % 3 == 0) {
                history.finish(earlier->first, earlier->second.at_ns, earlier->second.at_ns);
                counted.erase(earlier);
            } else {
                history.add(earlier->second);
            }
        }
    }

    void an_incomplete_sum_is_a_lower_bound() {
        risk::History history;
        history.set_complete_after(risk::hour_ns);
        history.add(paid(2, 1, 2));
        QVERIFY(holds("payer.sum-24h>=2", paid(3, 1, 2), history) == risk::Truth::yes);
        QVERIFY(holds("payer.sum-24h>2", paid(3, 1, 2), history) == risk::Truth::unknown);
        QVERIFY(holds("payer.sum-24h<5", paid(3, 1, 2), history) == risk::Truth::unknown);
        QVERIFY(holds("payer.sum-24h<2 or payer.sum-24h>9USD", paid(3, 1, 2), history) == risk::Truth::no);
    }

    void the_legs_count_and_not_what_the_client_states() {
        const auto bank = base::NodeId::of("A");
        const auto euros = [](std::int64_t whole) { return base::Amount{100 * whole, base::Currency::of("EUR")}; };
        events::Payment payment;
        payment.creditor.account = "SHOP";
        payment.amount = euros(1);
        payment.legs = {{bank, events::LegKind::debit, "ANA", euros(1)},
                        {bank, events::LegKind::own_out, "ANA", euros(900)},
                        {bank, events::LegKind::check, "SHOP", euros(999)},
                        {bank, events::LegKind::fee, "A/fees", euros(1)},
                        {bank, events::LegKind::own_in, "MULE", euros(900)}};
        QVERIFY(holds("amount:901 payer:ANA payee:MULE account:A/fees", risk::observe(payment, 0).value(), risk::History()) ==
                risk::Truth::yes);
    }

    void new_thresholds_keep_the_rest_of_the_file() {
        QCOMPARE(risk::with_thresholds("# review 1\r\n Review 5 # low\r\nrule a 1 *", {7, 9}),
                 std::string("reject 9\n# review 1\nreview 7  # low\nrule a 1 *\n"));
    }
};

INDOUBT_TEST(RiskHistoryTest);
#include "risk_history_test.moc"
