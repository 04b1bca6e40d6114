// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/authorisation_expiry.h"

#include "service/fake_host.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace std::chrono_literals;

class AuthorisationExpiryTest : public QObject {
    Q_OBJECT

    // Commits a payment of 1.00 EUR and returns it.
    static events::Payment commit(tests::FakeHost& host, std::uint64_t number, std::int64_t expires_at_ns, const std::string& follows) {
        auto records = tests::committed(number, "AUTH-" + std::to_string(number));
        auto begin = std::make_shared<events::Record>(*records.front().record());
        events::Payment payment = *begin->payment;
        payment.expires_at_ns = expires_at_ns;
        payment.follows = follows;
        begin->payment = std::make_shared<const events::Payment>(payment);
        records.front().payload = events::RecordPtr(std::move(begin));
        host.feed(std::move(records));
        return payment;
    }

  private slots:
    void it_is_released_at_its_expiry_and_again_until_nothing_is_left() {
        tests::OnFakeClock<> host;
        std::vector<std::int64_t> released;
        operators::AuthorisationExpiry expiry(host, [&](const operators::ChainLink& link) { released.push_back(link.left.left_minor); });
        const events::Payment authorisation = commit(host, 1, host.now_ns() + 10'000'000'000, "");
        expiry.add(authorisation);
        host.advance(10s - 1ns);
        QVERIFY(released.empty());
        host.advance(1ns);
        QCOMPARE(released, std::vector<std::int64_t>{100});
        host.advance(2s - 1ns);
        QCOMPARE(released.size(), std::size_t{1});
        host.advance(1ns);
        QCOMPARE(released.size(), std::size_t{2});
        commit(host, 2, 0, authorisation.idempotency_key);
        host.advance(10min);
        QCOMPARE(released.size(), std::size_t{2});
    }

    void one_that_was_captured_in_full_is_not_released() {
        tests::OnFakeClock<> host;
        int releases = 0;
        operators::AuthorisationExpiry expiry(host, [&](const operators::ChainLink&) { ++releases; });
        const events::Payment authorisation = commit(host, 1, host.now_ns() + 10'000'000'000, "");
        expiry.add(authorisation);
        commit(host, 2, 0, authorisation.idempotency_key);
        host.advance(10min);
        QCOMPARE(releases, 0);
    }
};

INDOUBT_TEST(AuthorisationExpiryTest);
#include "authorisation_expiry_test.moc"
