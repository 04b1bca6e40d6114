// SPDX-License-Identifier: GPL-3.0-or-later
// Non-IBAN account numbers: each bank can have an account with the same number. Also covers accounts that were opened before their bank was
// stored.
#include "base/account_number.h"
#include "storage/log/sqlite_log.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using client::Wait;
using events::LegKind;

namespace {

const std::string one_number = "0001234567";
const auto usd = base::Currency::of("USD");
const NodeId at_b = NodeId::of("B");

// A payment as older importers send it: the parties name their banks, but the legs do not.
events::Payment payment_to(const std::string& key, const std::string& bank, std::int64_t minor = 100) {
    events::Payment payment;
    payment.idempotency_key = payment.refs.end_to_end_id = key;
    payment.refs.file = "payroll.xml";
    payment.debtor = {"Payer", "PAYER-1", "PAYRUS33"};
    payment.creditor = {"Payee", one_number, bank};
    payment.amount = {minor, usd};
    payment.legs = {{NodeId::of("A"), LegKind::debit, "PAYER-1", payment.amount}, {at_b, LegKind::credit, one_number, payment.amount}};
    return payment;
}

struct Banks : tests::LiveCluster {
    // Opens the payer, and an account with the number but no bank, as earlier versions did.
    bool begin() {
        return start().ok() &&
               client().open_accounts(NodeId::of("A"), {{"PAYER-1", "Payer", usd, 1'000'000, -1, "PAYRUS33"}}, "test").ok() &&
               client().open_accounts(at_b, {{one_number, "Ann Able", usd, 0, -1}}, "test").ok();
    }
    events::Refusal pay(const std::string& key, const std::string& bank, std::string* why = nullptr) {
        const auto reply = client().submit(payment_to(key, bank), std::nullopt, Wait::applied);
        if (why) *why = reply ? reply->text : reply.error().message;
        if (!reply) return events::Refusal::injected;
        return reply->outcome == events::Outcome::commit ? events::Refusal::none : reply->refusal;
    }
    // Writes payments of an earlier version to B's log. They name these banks, which the account ignored.
    bool write_payments_of_before(const std::vector<std::string>& banks, events::Outcome outcome = events::Outcome::commit) {
        const std::uint32_t tag = cluster().shape().tag();
        stop();
        auto opened = storage::SqliteLog::open(path() + "/B.db", {}, {});
        if (!opened) return false;
        std::uint64_t lsn = opened->recovered.last_lsn;
        std::int64_t hlc = opened->recovered.last_hlc;
        const auto append = [&](const base::Xid& xid, events::RecordKind kind, const events::Payment* payment) {
            auto record = std::make_shared<events::Record>();
            record->kind = kind;
            record->forced = true;
            record->xid = xid;
            record->protocol = {"2pc-pa"};
            if (payment)
                record->payment = std::make_shared<events::Payment>(events::branch_of(*payment, at_b));
            else
                record->outcome = outcome;
            auto event = std::make_shared<events::Event>();
            event->node = at_b;
            event->incarnation = 1;
            event->kind = events::EventKind::append;
            event->lsn = ++lsn;
            event->seq = lsn + 1'000'000;
            event->hlc = event->at_ns = ++hlc;
            event->durable = true;
            event->xid = xid;
            event->payload = events::RecordPtr(std::move(record));
            opened->log->append(event, true);
        };
        for (std::size_t i = 0; i < banks.size(); ++i) {
            const base::Xid xid{NodeId::of("T"), 1, 900 + ++m_written, tag};
            const auto payment = payment_to("OLD-" + std::to_string(m_written), banks[i]);
            append(xid, events::RecordKind::prepared, &payment);
            append(xid, events::RecordKind::decision, nullptr);
        }
        opened->log->close();
        return start().ok();
    }

  private:
    std::uint64_t m_written = 0;
};

}  // namespace

class BanksTest : public QObject {
    Q_OBJECT
  private slots:
    void one_number_at_two_banks_is_two_accounts() {
        Banks live;
        QVERIFY(live.start().ok());
        auto& client = live.client();
        QVERIFY(client.open_accounts(NodeId::of("A"), {{"PAYER-1", "Payer", usd, 1'000'000, -1, "PAYRUS33"}}, "test").ok());
        const auto opened = client.open_accounts(
            at_b, {{one_number, "Ann Able", usd, 0, -1, "CHASUS33XXX"}, {one_number, "Bob Baker", usd, 0, -1, "BOFAUS3N"}}, "test");
        QVERIFY2(opened.ok() && *opened == 2, opened.ok() ? "" : opened.error().message.c_str());
        QCOMPARE(*client.open_accounts(at_b, {{one_number, "Ann Able", usd, 0, -1, "CHASUS33"}}, "test"), std::size_t{0});  // the same bank
        QCOMPARE(live.pay("1", "CHASUS33"), events::Refusal::none);
        QCOMPARE(live.pay("2", "chasus33xxx"), events::Refusal::none);
        QCOMPARE(live.pay("3", "BOFAUS3NXXX"), events::Refusal::none);
        QCOMPARE(live.pay("4", "CITIUS33"), events::Refusal::unknown_account);
        QCOMPARE(live.posted(one_number + "@CHASUS33"), std::int64_t{200});
        QCOMPARE(live.posted(one_number + "@BOFAUS3N"), std::int64_t{100});
        std::string why;
        QVERIFY(live.pay("5", "", &why) != events::Refusal::none);
        QVERIFY2(why.find("CHASUS33") != why.npos && why.find("BOFAUS3N") != why.npos, why.c_str());
        const auto alone = client.history(one_number);
        QVERIFY(!alone.ok());
        QVERIFY2(alone.error().message.find(one_number + "@BOFAUS3N") != std::string::npos, alone.error().message.c_str());
        // The account's history, also when only its log knows it.
        live.stop();
        auto options = live.options();
        options.retold_events_max = 0;
        QVERIFY(live.start(options).ok());
        const auto history = live.client().history(one_number + "@CHASUS33");
        QVERIFY2(history.ok(), history.ok() ? "" : history.error().message.c_str());
        QCOMPARE(history->postings.size(), std::size_t{2});
        QCOMPARE(history->account.holder, std::string("Ann Able"));
    }

    void a_number_alone_finds_the_only_account_that_has_it() {
        Banks live;
        QVERIFY(live.start().ok());
        QVERIFY(live.client().open_accounts(NodeId::of("A"), {{"PAYER-1", "Payer", usd, 1'000'000, -1, "PAYRUS33"}}, "test").ok());
        QVERIFY(live.client().open_accounts(at_b, {{one_number, "Ann Able", usd, 0, -1, "CHASUS33"}}, "test").ok());
        QCOMPARE(live.pay("1", ""), events::Refusal::none);
        QCOMPARE(live.posted(one_number), std::int64_t{100});
    }

    void a_stored_account_belongs_to_the_bank_that_its_payments_name() {
        Banks live;
        QVERIFY(live.begin());
        QVERIFY(live.write_payments_of_before({"CHASUS33XXX", "CHASUS33", "chasus33"}));
        QCOMPARE(live.posted(one_number), std::int64_t{300});
        QCOMPARE(live.pay("1", "BOFAUS3N"), events::Refusal::unknown_account);
        QCOMPARE(live.pay("2", "CHASUS33"), events::Refusal::none);
        QCOMPARE(live.posted(one_number), std::int64_t{400});
        QCOMPARE(*live.client().open_accounts(at_b, {{one_number, "Ann Able", usd, 0, -1, "CHASUS33"}}, "test"), std::size_t{0});
        QCOMPARE(*live.client().open_accounts(at_b, {{one_number, "Bob Baker", usd, 0, -1, "BOFAUS3N"}}, "test"), std::size_t{1});
        live.stop();
        QVERIFY(live.start().ok());
        QCOMPARE(live.pay("3", "BOFAUS3N"), events::Refusal::none);
        QCOMPARE(live.pay("4", "CHASUS33"), events::Refusal::none);
        QCOMPARE(live.posted(one_number + "@BOFAUS3N"), std::int64_t{100});
        QCOMPARE(live.posted(one_number + "@CHASUS33"), std::int64_t{500});
    }

    void an_aborted_payment_does_not_determine_the_bank() {
        Banks live;
        QVERIFY(live.begin());
        QVERIFY(live.write_payments_of_before({"BOFAUS3N"}, events::Outcome::abort));
        QVERIFY(live.write_payments_of_before({"CHASUS33"}));
        QCOMPARE(live.pay("1", "CHASUS33"), events::Refusal::none);
        QCOMPARE(live.pay("2", "BOFAUS3N"), events::Refusal::unknown_account);
    }

    void an_account_whose_payments_name_two_banks_is_blocked_until_its_bank_is_set() {
        Banks live;
        QVERIFY(live.begin());
        QVERIFY(live.write_payments_of_before({"CHASUS33", "BOFAUS3N"}));
        std::string why;
        for (const char* bank : {"CHASUS33", "BOFAUS3N"}) {
            QCOMPARE(live.pay(std::string("1-") + bank, bank, &why), events::Refusal::bank_unclear);
            for (const char* part : {"CHASUS33", "BOFAUS3N", "indoubtctl account set 0001234567 --bank"})
                QVERIFY2(why.find(part) != why.npos, why.c_str());
        }
        QCOMPARE(live.pay("2", ""), events::Refusal::none);  // it is the only one of that number
        client::AccountOrder order;
        order.account = one_number;
        order.actor = "ana";
        order.settings.bank = "BOFAUS3NXXX";
        const auto set = live.client().set_account(order);
        QVERIFY2(set.ok(), set.ok() ? "" : set.error().message.c_str());
        QCOMPARE(set->bank, std::string("BOFAUS3N"));
        QCOMPARE(live.pay("3", "BOFAUS3N"), events::Refusal::none);
        QCOMPARE(live.pay("4", "CHASUS33"), events::Refusal::unknown_account);
        QCOMPARE(live.posted(one_number), std::int64_t{400});  // what was booked stays, and is found
        order.account = "DE37900000010000471108";
        QVERIFY(!live.client().set_account(order).ok());
        order.account = one_number;
        order.settings.bank = "a bank";
        QVERIFY(!live.client().set_account(order).ok());
    }

    void an_iban_is_one_account_however_and_wherever_it_is_opened_again() {
        Banks live;
        QVERIFY(live.start().ok());
        const auto eur = base::Currency::of("EUR");
        const std::string iban = "LU479990000000990002", spelt = "LU47-9990-0000-0099-0002";
        QCOMPARE(*live.client().open_accounts(at_b, {{spelt, "Velo", eur, 0, -1}}, "test"), std::size_t{1});
        QCOMPARE(*live.client().open_accounts(at_b, {{iban, "Velo", eur, 0, -1}}, "test"), std::size_t{0});
        for (const auto& again : {iban, spelt}) {
            const auto second = live.client().open_accounts(NodeId::of("C"), {{again, "Velo", eur, 0, -1}}, "test");
            QVERIFY(!second.ok() && second.error().code == base::ErrorCode::failed_precondition);
            QVERIFY2(second.error().message.find("already exists at B") != std::string::npos, second.error().message.c_str());
            auto payment = tests::story_payment(again);
            payment.creditor.account = payment.legs[1].account = again;
            const auto paid = live.client().submit(payment, std::nullopt, Wait::applied);
            QVERIFY(paid.ok() && paid->outcome == events::Outcome::commit);
        }
        QCOMPARE(live.posted(iban), std::int64_t{2 * 11940});
    }

    void no_account_is_opened_for_a_mistyped_iban() {
        Banks live;
        QVERIFY(live.start().ok());
        const auto eur = base::Currency::of("EUR");
        for (const char* wrong : {"LU479990000000990003", "LU47999000000099002", "6.22202E+18"}) {
            const auto opened =
                live.client().open_accounts(at_b, {{"LU479990000000990002", "Right", eur, 0, -1}, {wrong, "Wrong", eur, 0, -1}}, "test");
            QVERIFY(!opened.ok() && opened.error().code == base::ErrorCode::failed_precondition);  // importers pay the rest of their file
            QVERIFY2(opened.error().message.find("lines[1].account") != std::string::npos, opened.error().message.c_str());
        }
        auto payment = tests::story_payment("typo");
        payment.creditor.account = payment.legs[1].account = "LU289990000000471201";
        const auto reply = live.client().submit(payment, std::nullopt, Wait::applied);
        QVERIFY(reply.ok());
        QCOMPARE(reply->refusal, events::Refusal::unknown_account);
        QVERIFY2(reply->text.find("check digits are wrong") != std::string::npos, reply->text.c_str());
    }
};

INDOUBT_TEST(BanksTest);
#include "banks_test.moc"
