// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// What a bank's own accounts, the kinds of accounts and the rest of a payment do not allow, on a live cluster; and what they do.
#include "client/api/closing_calls.h"
#include "client/api/named_account.h"
#include "client/api/settlement_calls.h"
#include "client/api/type_calls.h"
#include "events/likeness.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class UnfitPaymentsTest : public QObject {
    Q_OBJECT
    using Reply = base::Result<client::SubmitReply>;
    using Kind = events::AccountKind;
    static constexpr base::NodeId a = base::NodeId::of("A"), b = base::NodeId::of("B"), c = base::NodeId::of("C");
    static constexpr base::Currency eur = base::Currency::of("EUR");
    static constexpr const char *mara = "DE37900000010000471108", *shop = "LU289990000000471200", *kestrel = "NL36KSTL0000471300";

    template <class T>
    static QString error(const base::Result<T>& result) {
        return result ? QString("done") : QString::fromStdString(result.error().message);
    }
    static QString reported(const Reply& reply) {
        if (!reply) return error(reply);
        return reply->outcome == events::Outcome::commit ? QString("paid") : QString::fromStdString(reply->text);
    }
    // The service answers UNAVAILABLE while its view or an index is behind, and a client then retries with the same key.
    Reply send(const events::Payment& payment) {
        for (const QDeadlineTimer deadline(10'000);; QTest::qWait(50)) {
            Reply reply = m_live->client().submit(payment, std::nullopt, client::Wait::applied);
            if (reply || reply.error().code != base::ErrorCode::unavailable || deadline.hasExpired()) return reply;
        }
    }
    events::Payment typed(const char* type, const char* from, const char* to, std::int64_t minor) {
        events::Payment payment;
        payment.type = type;
        payment.idempotency_key = payment.refs.reference = "PAY-" + std::to_string(++m_count);
        payment.debtor.account = from;
        payment.creditor.account = to;
        payment.amount = {minor, eur};
        return payment;
    }
    events::Payment with_legs(base::NodeId at, const char* from, base::NodeId there, const char* to, std::int64_t minor = 100) {
        events::Payment payment = typed("", from, to, minor);
        payment.legs = {{at, events::LegKind::debit, from, payment.amount}, {there, events::LegKind::credit, to, payment.amount}};
        return payment;
    }
    static events::Payment after(const events::Payment& before, int number, const char* type, std::int64_t minor) {
        events::Payment payment;
        payment.type = type;
        payment.follows = before.idempotency_key;
        payment.idempotency_key = before.idempotency_key + "/after/" + std::to_string(number);
        if (minor != 0) payment.amount = {minor, eur};  // without an amount it takes all that is left
        return payment;
    }
    QString open(base::NodeId at, const char* name, Kind kind, std::int64_t minor = 0, const char* aliases = "", std::int64_t floor = 0) {
        events::AccountLine line{name, "Noor", eur, minor};
        line.kind = kind;
        line.aliases = aliases;
        line.floor_minor = floor;
        return error(m_live->client().open_accounts(at, {line}, "ana"));
    }
    QString set(const char* account, events::AccountSettings settings) {
        return error(m_live->client().set_account({account, std::nullopt, std::move(settings), "ana", "a reason", "", ""}));
    }
    QString set_state(const char* account, events::AccountState state) {
        events::AccountSettings settings;
        settings.state = state;
        return set(account, settings);
    }
    QString close(const char* account) { return error(client::close_account(m_live->client(), {account, "", kestrel, "ana", "moved"})); }
    QString load(const std::string& text) {
        return error(client::load_types(m_live->client(), text, {"ana", "a reason", "load-" + std::to_string(++m_count)}));
    }
    QString settle(client::SettleAction action, base::NodeId bank = {}, base::Amount amount = {}) {
        return error(client::settle(m_live->client(), {action, bank, amount, "ana"}));
    }
    std::int64_t posted(const char* account) { return m_live->posted(account); }
    // Restarts the cluster, so that finished payments are only in the logs.
    bool forget() {
        m_live->stop();
        auto options = m_live->options();
        options.retold_events_max = 1;
        return m_live->start(options).ok();
    }

  private slots:
    void init() {
        m_live = std::make_unique<tests::LiveCluster>();
        QVERIFY(m_live->start().ok());
    }
    void cleanup() { m_live.reset(); }

    // Until the first alias exists, account numbers are not looked up before a payment begins.
    void the_first_alias_takes_effect_at_once() {
        QCOMPARE(open(a, "P-1", Kind::current, 500), "done");
        QCOMPARE(open(b, "P-2", Kind::current), "done");
        QCOMPARE(reported(send(with_legs(a, "P-1", b, "P-2"))), "paid");
        QVERIFY(reported(send(with_legs(a, "P-1", b, "noor"))) != "paid");
        events::AccountSettings named;
        named.aliases = "noor";
        QCOMPARE(set("P-2", named), "done");
        QCOMPARE(reported(send(with_legs(a, "P-1", b, "noor"))), "paid");
    }

    void file_rows_and_aliases_cannot_debit_a_banks_own_account() {
        QCOMPARE(reported(send(typed("deposit", "", mara, 500))), "paid");
        events::Payment row = with_legs(a, "A/outside", a, mara, 100'000'000);
        row.refs.file = "gift.csv";
        row.refs.end_to_end_id = "GIFT-1";
        QVERIFY(events::comes_from_file(row));
        for (const auto& payment : {row, with_legs(a, "A/outside@HAFBDEH0", a, mara), with_legs(a, "A/outside", a, mara)}) {
            const QString answer = reported(send(payment));
            QVERIFY2(answer.contains("internal account"), qPrintable(answer));
        }
        events::AccountSettings till;
        till.aliases = "till";
        QVERIFY(set("A/outside", till).contains("cannot have an alias"));
        QVERIFY(open(b, "B/outside", Kind::outside, 0, "till").contains("cannot have an alias"));
        QVERIFY(open(b, "TILL", Kind::outside).contains("begin with B/"));

        // Nor can a payment call it its payee, so that a refund would debit it.
        events::Payment labelled = with_legs(a, mara, b, shop);
        labelled.type = "card-capture";
        labelled.creditor.account = "A/outside";
        QVERIFY(reported(send(labelled)).contains("no leg credits the account of the creditor"));
        QCOMPARE(posted("A/outside"), -500);
    }

    void customers_keep_whatever_names_they_chose() {
        for (const char* name : {"shop/till", "A/for-rent", "A/fees", "A/clearing"}) {
            QCOMPARE(open(a, name, Kind::current, 1'000), "done");
            QCOMPARE(reported(send(with_legs(a, name, b, shop, 300))), "paid");
            QCOMPARE(reported(send(with_legs(b, shop, a, name, 100))), "paid");
        }
        QCOMPARE(reported(send(typed("fee", "A/for-rent", "", 50))), "paid");
        QCOMPARE(posted("A/for-rent"), 750);
        QCOMPARE(posted("A/fees"), 800);
        QCOMPARE(posted("A/fees-EUR"), 50);
        QVERIFY(settle(client::SettleAction::agent, c).contains("A/clearing"));
    }

    void only_settlement_books_on_its_accounts_and_nobody_closes_them() {
        QCOMPARE(settle(client::SettleAction::agent, c), "done");
        QCOMPARE(settle(client::SettleAction::guarantee, {}, {100, eur}), "done");
        QCOMPARE(reported(send(typed("card-authorise", mara, shop, 100))), "paid");
        for (const char* name : {"C/due-B", "C/for-A", "B/clearing", "B/at-C", "C/guarantee", "A/reserved"}) {
            const auto bank = base::NodeId::of(std::string(name, 1));
            QVERIFY2(reported(send(with_legs(a, mara, bank, name))).contains("internal account"), name);
            QVERIFY2(reported(send(typed("transfer", mara, name, 100))).contains("internal account"), name);
            QVERIFY2(close(name).contains("cannot be closed"), name);
            for (const auto state : {events::AccountState::closing, events::AccountState::closed})
                QVERIFY2(set_state(name, state).contains("cannot be closed"), name);
        }
        for (const std::string place : {"C/due-B", "payer.bank/clearing-USD", "payee.bank/owes-fund"})
            QVERIFY2(load("odd debit payer amount; credit " + place + " rest").contains("reserved for settlement"), place.c_str());
        QVERIFY(load("settlement debit payer amount; credit payee rest").contains("another name"));
        for (const char* type : {"clearing-window", "settlement", "guarantee-cover"}) {
            events::Payment payment = with_legs(a, mara, b, shop);
            payment.type = type;
            QVERIFY2(reported(send(payment)).contains("reserved for settlement"), type);
        }
        events::Payment labelled = with_legs(a, mara, b, shop);  // it has reserved nothing
        labelled.type = "card-authorise";
        QCOMPARE(reported(send(labelled)), "paid");
        QVERIFY(reported(send(after(labelled, 1, "card-release", 0))).contains("a payment that reserved funds"));
        QCOMPARE(posted("A/reserved"), 100);
    }

    void an_account_is_not_closed_while_money_is_authorised() {
        const auto bike = typed("card-authorise", mara, shop, 12'000);
        QCOMPARE(reported(send(bike)), "paid");
        QCOMPARE(reported(send(after(bike, 1, "card-capture-part", 8'000))), "paid");
        QVERIFY2(close(mara).contains("PAY-" + QString::number(m_count) + " (40.00 EUR)"), qPrintable(close(mara)));
        QVERIFY(forget());
        QTRY_VERIFY2(close(mara).contains("(40.00 EUR)"), qPrintable(close(mara)));
        QCOMPARE(m_live->client().history(mara)->account.state, events::AccountState::open);
        QCOMPARE(reported(send(after(bike, 2, "card-release", 0))), "paid");
        QCOMPARE(close(mara), "done");
        QCOMPARE(posted("A/reserved"), 0);
    }

    void a_key_belongs_to_its_payer_payee_and_day() {
        const auto first = typed("transfer", mara, shop, 100);
        QCOMPARE(reported(send(first)), "paid");
        std::vector others(3, first);
        others[0].creditor.account = kestrel;
        others[1].debtor.account = kestrel;
        others[2].execution_date = "2099-01-01";
        for (const auto& other : others) QVERIFY(reported(send(other)).contains("a different payment"));
        events::Payment again = first;
        again.creditor.account = "LU28 9990 0000 0047 1200";
        const auto reply = send(again);
        QVERIFY(reported(reply) == "paid" && reply->duplicate);
    }

    void one_number_at_two_banks_is_two_parties_also_for_what_follows() {
        for (const auto& [node, bank] : {std::pair(a, "HAFBDEHH"), std::pair(b, "LACBLULL")}) {
            events::AccountLine line{"1234", "Noor", eur, 10'000};
            line.bank = bank;
            QCOMPARE(error(m_live->client().open_accounts(node, {line}, "ana")), "done");
        }
        auto card = typed("card-authorise", "1234", "1234", 5'000);
        card.debtor.bic = "HAFBDEHH";
        card.creditor.bic = "LACBLULL";
        QCOMPARE(reported(send(card)), "paid");
        const auto again = send(card);
        QVERIFY2(reported(again) == "paid" && again->duplicate, qPrintable(reported(again)));
        const auto capture = after(card, 1, "card-capture", 4'000);
        QCOMPARE(reported(send(capture)), "paid");
        QCOMPARE(reported(send(after(capture, 1, "refund", 1'000))), "paid");
        const auto rows = m_live->client().accounts("1234", 10);
        QVERIFY(rows && rows->accounts.size() == 2);
        for (const auto& row : rows->accounts) QCOMPARE(row.posted_minor, row.node == a ? 7'000 : 12'960);
    }

    void a_follow_up_cannot_be_scheduled() {
        const auto first = typed("transfer", mara, shop, 100);
        QCOMPARE(reported(send(first)), "paid");
        auto later = after(first, 1, "return", 100);
        later.reason_code = "AC04";
        later.execution_date = "2099-01-01";
        QVERIFY2(reported(send(later)).contains("executed immediately"), qPrintable(reported(send(later))));
    }

    void a_follow_up_with_a_surcharge_stays_within_the_remaining_amount() {
        QCOMPARE(load("sur after transfer: debit payee amount; debit payee 10%; credit payer rest"), "done");
        const auto first = typed("transfer", mara, shop, 5'000);
        QCOMPARE(reported(send(first)), "paid");
        const auto beyond = send(after(first, 1, "sur", 5'000));
        QVERIFY2(beyond && beyond->refusal == events::Refusal::beyond_rest, qPrintable(reported(beyond)));
        const std::int64_t before = posted(shop);
        QCOMPARE(reported(send(after(first, 1, "sur", 4'000))), "paid");
        const auto again = send(after(first, 1, "sur", 4'000));
        QVERIFY2(reported(again) == "paid" && again->duplicate, qPrintable(reported(again)));
        QVERIFY(reported(send(after(first, 1, "sur", 4'400))) != "paid");  // that is what it took, not what was asked for
        QCOMPARE(posted(shop), before - 4'400);
    }

    void follow_ups_that_only_the_logs_know_are_counted() {
        const auto first = typed("transfer", mara, shop, 10'000);
        QCOMPARE(reported(send(first)), "paid");
        QCOMPARE(reported(send(after(first, 1, "return", 7'000))), "paid");
        QVERIFY(forget());
        QTRY_VERIFY(reported(send(after(first, 2, "return", 3'001))).contains("only 30.00 EUR"));
        QCOMPARE(reported(send(after(first, 2, "return", 3'000))), "paid");
    }

    void a_return_takes_what_the_payee_got_and_nothing_from_a_bank() {
        const std::int64_t before = posted(shop);
        const auto first = tests::story_payment("INV-1");
        const auto paid = send(first);
        QVERIFY(reported(send(after(first, 1, "return", 12'000))).contains("only 119.40 EUR"));
        QCOMPARE(reported(send(after(first, 1, "return", 0))), "paid");
        QCOMPARE(posted(shop), before);
        QVERIFY(client::chain_of(m_live->client(), paid->xid)->front().types.empty());
        const auto cash = typed("cash", mara, "", 100);
        QCOMPARE(reported(send(cash)), "paid");
        QVERIFY(reported(send(after(cash, 1, "return", 100))).contains("is not a valid follow-up"));
    }

    void a_wallet_is_topped_up_and_withdrawn_from_and_has_no_credit() {
        QCOMPARE(open(b, "W-1", Kind::wallet), "done");
        const std::int64_t before = posted(mara);
        QCOMPARE(reported(send(typed("top-up", mara, "W-1", 8'000))), "paid");
        QCOMPARE(reported(send(typed("withdraw", "W-1", mara, 5'000))), "paid");
        for (const char* type : {"top-up", "withdraw"}) {
            const auto refused = send(typed(type, mara, shop, 100));
            QVERIFY2(refused && refused->refusal == events::Refusal::type_not_allowed, qPrintable(reported(refused)));
            events::Payment labelled = with_legs(a, mara, b, shop);
            labelled.type = type;
            QVERIFY(reported(send(labelled)).contains("generates the legs"));
        }
        QCOMPARE(posted("W-1"), 3'000);
        QCOMPARE(posted("B/fees"), 50);
        QCOMPARE(posted(mara), before - 8'000 + 4'950);
        events::AccountSettings credit;
        credit.floor_minor = -100;
        QVERIFY(set("W-1", credit).contains("only a current account can have an overdraft limit"));
        QVERIFY(open(b, "W-2", Kind::wallet, 0, "", -100).contains("only a current account can have an overdraft limit"));
    }

    void a_deposit_a_fee_and_a_correction_are_booked() {
        const std::int64_t before = posted(mara);
        QCOMPARE(reported(send(typed("deposit", "", mara, 20'000))), "paid");
        QCOMPARE(posted("A/outside"), -20'000);
        QCOMPARE(reported(send(typed("fee", mara, "", 390))), "paid");
        QCOMPARE(posted("A/fees"), 390);
        const auto empty = send(typed("correct", "", mara, 700));
        QVERIFY(empty && empty->refusal == events::Refusal::insufficient_funds);
        QCOMPARE(reported(send(with_legs(b, shop, a, "A/unapplied", 1'000))), "paid");
        QCOMPARE(reported(send(typed("correct", "", mara, 700))), "paid");
        QCOMPARE(posted("A/unapplied"), 300);
        QCOMPARE(posted(mara), before + 20'000 - 390 + 700);
    }

    void a_card_is_captured_where_there_is_no_participant_c() {
        m_live.reset();
        m_live = std::make_unique<tests::LiveCluster>();
        auto options = m_live->options();
        options.participants = 2;
        QVERIFY(m_live->start(options).ok());
        const auto bike = typed("card-authorise", mara, shop, 12'000);
        QCOMPARE(reported(send(bike)), "paid");
        QCOMPARE(reported(send(after(bike, 1, "card-capture", 8'000))), "paid");
        QCOMPARE(posted("B/fees"), 64);
    }

  private:
    std::unique_ptr<tests::LiveCluster> m_live;
    int m_count = 0;
};

INDOUBT_TEST(UnfitPaymentsTest);
#include "unfit_payments_test.moc"
