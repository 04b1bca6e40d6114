// SPDX-License-Identifier: GPL-3.0-or-later
// Payments with a type and no legs, on a live cluster: a card payment's life cycle, concurrent clerks, and types that survive a restart.
#include <future>

#include "client/api/settlement_calls.h"
#include "client/api/type_calls.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using client::Wait;
using events::Outcome;
using events::Refusal;

namespace {

const auto euro = base::Currency::of("EUR");

struct Cards : tests::LiveCluster {
    static constexpr const char *mara = "DE37900000010000471108", *shop = "LU289990000000471200";

    base::Result<client::SubmitReply> begin(const char* type, const std::string& key, std::int64_t minor) {
        events::Payment payment;
        payment.type = type;
        payment.idempotency_key = payment.refs.reference = key;
        payment.debtor.account = mara;
        payment.creditor.account = shop;
        payment.amount = {minor, euro};
        return client().submit(payment, std::nullopt, Wait::applied);
    }
    std::vector<client::ChainedPayment> chain(const base::Xid& xid) {
        auto found = client::chain_of(client(), xid);
        return found ? *found : std::vector<client::ChainedPayment>();
    }
    static events::Payment after(const client::ChainedPayment& before, const char* type, std::int64_t minor) {
        events::Payment payment;
        payment.type = type;
        payment.follows = before.payment->idempotency_key;
        payment.idempotency_key = before.next_key;
        payment.amount = {minor, euro};
        return payment;
    }
    base::Result<client::SubmitReply> go_on(const base::Xid& before, const char* type, std::int64_t minor) {
        for (const auto& one : chain(before))
            if (one.xid == before) return client().submit(after(one, type, minor), std::nullopt, Wait::applied);
        return base::not_found("it has no chain");
    }
};

bool paid(const base::Result<client::SubmitReply>& reply) {
    if (!reply)
        qWarning("%s", reply.error().message.c_str());
    else if (reply->outcome != Outcome::commit)
        qWarning("%s", reply->text.c_str());
    return reply && reply->outcome == Outcome::commit;
}

}  // namespace

class TypedPaymentsTest : public QObject {
    Q_OBJECT
  private slots:
    // The worked example: 120.00 authorised, 80.00 captured, 30.00 refunded, 50.00 left. Also across a restart.
    void a_card_from_its_authorisation_to_its_refund() {
        Cards cards;
        QVERIFY(cards.start().ok());
        const std::int64_t before = cards.posted(Cards::mara), shop = cards.posted(Cards::shop);
        const auto authorised = cards.begin("card-authorise", "BIKE-7", 12'000);
        QVERIFY(paid(authorised));
        QCOMPARE(cards.posted(Cards::mara), before - 12'000);
        QCOMPARE(cards.posted("A/reserved"), std::int64_t(12'000));
        const auto captured = cards.go_on(authorised->xid, "card-capture", 8'000);
        QVERIFY(paid(captured));
        QCOMPARE(cards.posted(Cards::mara), before - 8'000);
        QCOMPARE(cards.posted(Cards::shop), shop + 7'920);
        QCOMPARE(cards.posted("A/reserved"), std::int64_t(0));
        QCOMPARE(cards.posted("C/fees"), std::int64_t(4));

        cards.stop();
        QVERIFY(cards.start().ok());
        QVERIFY(paid(cards.go_on(captured->xid, "refund", 3'000)));
        const auto beyond = cards.go_on(captured->xid, "refund", 5'001);
        QVERIFY(beyond.ok());
        QCOMPARE(beyond->refusal, Refusal::beyond_rest);
        QVERIFY2(beyond->text.find("50.00 EUR") != std::string::npos, beyond->text.c_str());

        const auto chain = cards.chain(authorised->xid);
        QCOMPARE(chain.size(), std::size_t(3));
        QCOMPARE(client::left_of(chain), std::int64_t(5'000));
        QVERIFY(chain[0].types.empty());
        QVERIFY((chain[1].types == std::vector<std::string>{"refund", "return"}));
        QCOMPARE(cards.client().resolve_reference("BIKE-7").value(), authorised->xid);
        QCOMPARE(cards.client().list("type:refund", 10)->transactions.size(), std::size_t(1));
        QCOMPARE(cards.client().list("follows:BIKE-7", 10)->transactions.size(), std::size_t(2));
    }

    // Interbank obligations for a payment do not count towards the amount that a shop can still capture.
    void interbank_settlement_does_not_change_the_remaining_amount() {
        Cards cards;
        QVERIFY(cards.start().ok());
        client::SettleOrder agent;
        agent.action = client::SettleAction::agent;
        agent.bank = base::NodeId::of("C");
        agent.actor = "ana";
        QVERIFY(client::settle(cards.client(), agent).ok());
        const auto authorised = cards.begin("card-authorise", "BIKE-8", 10'000);
        QVERIFY(paid(authorised));
        for (const std::int64_t minor : {3'000, 3'000, 4'000}) QVERIFY(paid(cards.go_on(authorised->xid, "card-capture-part", minor)));
        QCOMPARE(cards.posted("A/reserved"), std::int64_t(0));
    }

    void nobody_pays_with_what_a_bank_keeps_for_others() {
        Cards cards;
        QVERIFY(cards.start().ok());
        QVERIFY(paid(cards.begin("card-authorise", "BIKE-9", 10'000)));
        events::Payment theft = tests::story_payment("X-5", 10'000, 0);
        theft.legs.front().account = theft.debtor.account = "A/reserved";
        theft.legs.pop_back();
        const auto refused = cards.client().submit(theft, std::nullopt, Wait::applied);
        QVERIFY(!refused.ok() && refused.error().message.find("internal account") != std::string::npos);
        theft.type = "top-up";
        theft.legs.clear();
        QVERIFY(!cards.client().submit(theft, std::nullopt, Wait::applied).ok());
        QCOMPARE(cards.posted("A/reserved"), std::int64_t(10'000));
    }

    void one_of_two_concurrent_clerks_is_rejected_or_gets_the_first_result() {
        Cards cards;
        QVERIFY(cards.start().ok());
        for (int round = 0; round < 5; ++round) {
            const auto transfer = cards.begin("transfer", "INV-" + std::to_string(round), 10'000);
            QVERIFY(paid(transfer));
            const auto known = cards.chain(transfer->xid);
            QCOMPARE(known.size(), std::size_t(1));
            // Both have read that 100.00 is left.
            const auto clerk = [&](std::int64_t minor) {
                return std::async(std::launch::async, [&cards, payment = Cards::after(known[0], "return", minor)] {
                    return cards.client().submit(payment, std::nullopt, Wait::applied);
                });
            };
            auto one = clerk(6'000), other = clerk(round % 2 == 0 ? 6'000 : 7'000);
            const auto first = one.get(), second = other.get();
            const int said_paid = int(first && first->outcome == Outcome::commit) + int(second && second->outcome == Outcome::commit);
            if (round % 2 == 0) {
                QCOMPARE(said_paid, 2);  // identical requests make one payment
                QCOMPARE(first->xid, second->xid);
            } else {
                QCOMPARE(said_paid, 1);
            }
            const auto chain = cards.chain(transfer->xid);
            QCOMPARE(chain.size(), std::size_t(2));
            QVERIFY(client::left_of(chain) >= 3'000);
        }
    }

    void loaded_types_last_over_a_restart_and_change_no_payment() {
        Cards cards;
        QVERIFY(cards.start().ok());
        QVERIFY(!client::load_types(cards.client(), "wages debit payer half; credit payee rest", {"Ana", "a try", "k-1"}).ok());
        QVERIFY(!client::load_types(cards.client(), "wages debit payer amount; credit payee amount", {"Ana", "", "k-2"}).ok());
        QVERIFY(client::load_types(cards.client(), "wages debit payer amount; fee payer.bank/fees 0.25EUR; credit payee rest\r\n",
                                   {"Ana", "wages have a fee", "k-3"})
                    .ok());
        const auto before = cards.begin("wages", "WAGES-1", 10'000);
        QVERIFY(paid(before));
        cards.stop();
        QVERIFY(cards.start().ok());
        const auto shop = cards.posted(Cards::shop);
        QVERIFY(paid(cards.begin("wages", "WAGES-2", 10'000)));
        QCOMPARE(cards.posted(Cards::shop), shop + 9'975);
        QVERIFY(
            client::load_types(cards.client(), "wages debit payer amount; credit payee amount", {"Ana", "no fee any more", "k-4"}).ok());
        const auto again = cards.begin("wages", "WAGES-1", 10'000);  // a retry gets the original answer, with the original fee
        QVERIFY(paid(again));
        QCOMPARE(again->xid, before->xid);
        QCOMPARE(cards.posted(Cards::shop), shop + 9'975);
        const auto orders = cards.client().orders({"by:Ana", 10, 0, 0});
        QVERIFY(orders.ok() && !orders->orders.empty());
        QCOMPARE(orders->orders.front().reason, std::string("no fee any more"));
    }

    // With several managers, Bloom filters decide whether the history is searched for the key.
    void several_managers_recognise_a_retry_after_the_type_has_changed() {
        Cards cards;
        auto options = cards.options();
        options.faults = 1;
        QVERIFY(cards.start(options).ok());
        QVERIFY(client::load_types(cards.client(), "wages debit payer amount; fee payer.bank/fees 0.25EUR; credit payee rest",
                                   {"Ana", "a fee", "k-1"})
                    .ok());
        const std::int64_t shop = cards.posted(Cards::shop);
        const auto first = cards.begin("wages", "WAGES-1", 10'000);
        QVERIFY(paid(first));
        QVERIFY(client::load_types(cards.client(), "wages debit payer amount; credit payee amount", {"Ana", "no fee", "k-2"}).ok());
        const auto again = cards.begin("wages", "WAGES-1", 10'000);
        QVERIFY(paid(again));
        QCOMPARE(again->xid, first->xid);
        QTRY_COMPARE(cards.posted(Cards::shop), shop + 9'975);
    }

    void only_an_absent_amount_means_all_that_is_left() {
        Cards cards;
        QVERIFY(cards.start().ok());
        const std::int64_t before = cards.posted(Cards::mara);
        const auto transfer = cards.begin("transfer", "INV-1", 10'000);
        QVERIFY(paid(transfer));
        for (const std::int64_t minor : {0, -100}) {
            const auto reply = cards.go_on(transfer->xid, "return", minor);
            QVERIFY(!reply.ok() && reply.error().code == base::ErrorCode::invalid_argument);
        }
        events::Payment all = Cards::after(cards.chain(transfer->xid).front(), "return", 0);
        all.amount = {};
        events::Payment elsewhere = all;
        elsewhere.creditor.account = "NL36KSTL0000471300";
        QVERIFY(!cards.client().submit(elsewhere, std::nullopt, Wait::applied).ok());
        QCOMPARE(cards.posted(Cards::mara), before - 10'000);
        QVERIFY(paid(cards.client().submit(all, std::nullopt, Wait::applied)));
        QCOMPARE(cards.posted(Cards::mara), before);
    }

    void a_client_cannot_exempt_its_own_legs_from_limits() {
        Cards cards;
        QVERIFY(cards.start().ok());
        events::Payment payment = tests::story_payment("X-6");
        payment.legs.front().exempt = true;
        const auto reply = cards.client().submit(payment, std::nullopt, Wait::applied);
        QVERIFY(!reply.ok() && reply.error().code == base::ErrorCode::invalid_argument);
    }

    void invalid_requests_are_rejected_with_a_reason() {
        Cards cards;
        QVERIFY(cards.start().ok());
        QVERIFY(cards.begin("refnd", "X-1", 100).error().message.find("did you mean refund") != std::string::npos);
        QVERIFY(cards.begin("card-capture", "X-2", 100).error().message.find("is a follow-up type") != std::string::npos);
        const auto authorised = cards.begin("card-authorise", "X-3", 100);
        QVERIFY(paid(authorised));
        QVERIFY(cards.go_on(authorised->xid, "refund", 50).error().message.find("is not a valid follow-up") != std::string::npos);
        events::Payment made = tests::story_payment("X-4");
        made.follows = "X-3";
        QVERIFY(!cards.client().submit(made, std::nullopt, Wait::applied).ok());
    }
};

INDOUBT_TEST(TypedPaymentsTest);
#include "typed_payments_test.moc"
