// SPDX-License-Identifier: GPL-3.0-or-later
// The short form of an XID identifies a payment only if no other payment shares it.
#include <grpc/grpc.h>

#include "client/api/convert.h"
#include "service/alike.h"
#include "service/grpc/queries.h"
#include "service/recorded_host.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using base::Xid;
using tests::FakeHost;

class ShortXidTest : public QObject {
    Q_OBJECT

    const std::vector<std::uint64_t> m_alike = tests::alike_when_short(2);
    static Xid xid(std::uint64_t counter) { return {NodeId::of("T"), 1, counter}; }
    static void keep(tests::RecordedHost& host, std::uint64_t counter) {
        for (const auto& event : tests::committed(counter, "OLD")) host.write(event);
    }
    // The payment that the text identifies, or an error.
    static base::Result<Xid> resolve(FakeHost& host, const std::string& text) {
        v1::ResolveReferenceRequest request;
        v1::ResolveReferenceReply reply;
        request.set_text(text);
        const auto status = operators::resolve_reference(host, request, reply);
        if (status.ok()) return client::from_message(reply.xid());
        return base::Error{static_cast<base::ErrorCode>(status.error_code()), status.error_message()};
    }

  private slots:
    void initTestCase() { grpc_init(); }

    void a_shared_short_xid_is_rejected_wherever_the_payments_are_stored_data() {
        QTest::addColumn<int>("in_memory");
        for (const int count : {0, 1, 2}) QTest::addRow("%d in memory", count) << count;
    }
    void a_shared_short_xid_is_rejected_wherever_the_payments_are_stored() {
        QFETCH(int, in_memory);
        tests::RecordedHost host;
        const auto logged = static_cast<std::size_t>(2 - in_memory);
        for (std::size_t i = 0; i < logged; ++i) keep(host, m_alike[i]);
        const tests::FollowedHistory history(host);
        for (std::size_t i = logged; i < 2; ++i) host.feed(tests::committed(m_alike[i], "NEW"));
        const auto named = resolve(host, tests::released_short_text(xid(m_alike[0])));
        QVERIFY(!named.ok());
        QCOMPARE(named.error().code, base::ErrorCode::failed_precondition);
        for (const std::uint64_t counter : m_alike)
            QVERIFY2(named.error().message.find(xid(counter).text() + " (begun 20") != std::string::npos, named.error().message.c_str());
        for (const std::uint64_t counter : m_alike) QCOMPARE(resolve(host, xid(counter).text()).value(), xid(counter));
        for (const std::uint64_t counter : m_alike) QCOMPARE(resolve(host, xid(counter).short_text()).value(), xid(counter));
    }

    void a_reference_that_an_evicted_payment_shares_is_ambiguous() {
        tests::RecordedHost host;
        keep(host, m_alike[0]);
        const tests::FollowedHistory history(host);
        host.feed(tests::committed(m_alike[1], "OLD"));
        for (const char* text : {"OLD", "OL"}) {
            const auto named = resolve(host, text);
            QVERIFY2(!named.ok(), text);
            QCOMPARE(named.error().code, base::ErrorCode::failed_precondition);
        }
    }

    void a_unique_short_xid_is_found_in_memory_or_in_a_log() {
        tests::RecordedHost host;
        keep(host, m_alike[0] + 1);
        const tests::FollowedHistory history(host);
        host.feed(tests::committed(m_alike[0], "NEW"));
        QCOMPARE(resolve(host, tests::released_short_text(xid(m_alike[0]))).value(), xid(m_alike[0]));
        QCOMPARE(resolve(host, tests::released_short_text(xid(m_alike[0] + 1))).value(), xid(m_alike[0] + 1));
        QCOMPARE(resolve(host, tests::released_short_text(xid(m_alike[0] + 2))).error().code, base::ErrorCode::not_found);
    }

    void while_the_history_is_incomplete_the_one_that_is_known_is_taken() {
        operators::HubLimits limits;
        limits.payments = 1;
        FakeHost host(limits);  // Nothing follows its logs, so what leaves the hub is unknown.
        for (const std::uint64_t counter : {m_alike[0] + 1, m_alike[0] + 2}) host.feed(tests::committed(counter, "OTHER"));
        QCOMPARE(resolve(host, tests::released_short_text(xid(m_alike[0]))).error().code, base::ErrorCode::unavailable);
        host.feed(tests::committed(m_alike[0], "NEW"));
        QCOMPARE(resolve(host, tests::released_short_text(xid(m_alike[0]))).value(), xid(m_alike[0]));
    }

    // Commands that act on a payment ask for exact matches.
    void an_incomplete_history_does_not_make_a_shared_reference_unique() {
        operators::HubLimits limits;
        limits.payments = 1;
        FakeHost host(limits);
        for (std::uint64_t counter = 1; counter <= 3; ++counter) host.feed(tests::committed(counter, counter == 2 ? "OTHER" : "RENT"));
        QVERIFY(!host.hub().find(xid(1)) && host.hub().find(xid(3)));
        const auto exact_code = [&host](const std::string& text) {
            v1::ResolveReferenceRequest request;
            v1::ResolveReferenceReply reply;
            request.set_text(text);
            request.set_exact(true);
            return operators::resolve_reference(host, request, reply).error_code();
        };
        QCOMPARE(exact_code("rent"), grpc::StatusCode::UNAVAILABLE);  // Only a reference matches in any letter case.
        QCOMPARE(exact_code("RENT"), grpc::StatusCode::OK);           // This is also the idempotency key.
    }
};

INDOUBT_TEST(ShortXidTest);
#include "short_xid_test.moc"
