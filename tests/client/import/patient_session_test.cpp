// SPDX-License-Identifier: GPL-3.0-or-later
// A payment that was rejected only because it waited too long is retried a limited number of times.
#include "client/api/retrying_session.h"

#include <future>

#include "client/fake_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using client::SubmitReply;
using tests::FakeCluster;

class PatientSessionTest : public QObject {
    Q_OBJECT
    const base::NodeId m_a = base::NodeId::of("A"), m_b = base::NodeId::of("B");

    // Submits one payment of 1.00 through a retrying session and returns the result.
    base::Result<SubmitReply> pay(FakeCluster& cluster, client::Patience patience) {
        const base::Currency eur = base::Currency::of("EUR");
        cluster.accounts_open = {{{m_a, "payer"}, {eur, 500}}, {{m_b, "payee"}, {eur, 0}}};
        events::Payment payment;
        payment.idempotency_key = "KEY";
        payment.legs = {{m_a, events::LegKind::debit, "payer", {100, eur}}, {m_b, events::LegKind::credit, "payee", {100, eur}}};
        std::promise<base::Result<SubmitReply>> answer;
        auto session = client::patient(cluster.submit_session(), patience);
        session->submit(payment, client::Wait::decided, [&](const auto& reply) { answer.set_value(reply); });
        return answer.get_future().get();
    }

  private slots:
    void a_payment_that_only_waited_is_tried_again_under_its_own_key() {
        FakeCluster cluster;
        cluster.locked = 3;
        const auto reply = pay(cluster, {1, 4, 10'000});
        QVERIFY(reply.ok() && reply->outcome == events::Outcome::commit);
        QCOMPARE(cluster.seen.size(), std::size_t{4});
        for (const auto& payment : cluster.seen) QCOMPARE(payment.idempotency_key, std::string("KEY"));
    }
    void it_gives_up_in_the_end_and_says_so() {
        FakeCluster cluster;
        cluster.locked = 1'000'000;
        const auto reply = pay(cluster, {1, 4, 50});
        QVERIFY(reply.ok() && reply->refusal == events::Refusal::lock_timeout);
        QVERIFY(cluster.seen.size() > 3);
        QCOMPARE(reply->text, "no lock within 1000 ms, after " + std::to_string(cluster.seen.size()) + " attempts");
    }
    void other_rejections_are_not_retried() {
        FakeCluster cluster;
        cluster.accounts_open = {};
        const base::Currency eur = base::Currency::of("EUR");
        events::Payment payment;
        payment.idempotency_key = "KEY";
        payment.legs = {{m_a, events::LegKind::debit, "nobody", {100, eur}}};
        int answers = 0;
        client::patient(cluster.submit_session())->submit(payment, client::Wait::decided, [&](const auto& reply) {
            answers += reply->refusal == events::Refusal::unknown_account;
        });
        QCOMPARE(answers, 1);
        QCOMPARE(cluster.seen.size(), std::size_t{1});
    }
    void closing_the_session_reports_every_remaining_payment() {
        FakeCluster cluster;
        cluster.locked = 1'000'000;
        events::Payment payment;
        payment.idempotency_key = "KEY";
        int errors = 0;
        client::patient(cluster.submit_session(), {5'000, 5'000, 60'000})->submit(payment, client::Wait::decided, [&](const auto& reply) {
            errors += !reply.ok();
        });
        QCOMPARE(errors, 1);
    }
};
INDOUBT_TEST(PatientSessionTest);
#include "patient_session_test.moc"
