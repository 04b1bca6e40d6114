// SPDX-License-Identifier: GPL-3.0-or-later
// The short form of an XID says which payment is meant only where no other has the same.
#include <grpc/grpc.h>

#include "client/api/convert.h"
#include "service/alike.h"
#include "service/fake_host.h"
#include "service/grpc/queries.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using base::Xid;
using tests::FakeHost;

class ShortXidTest : public QObject {
    Q_OBJECT

    const std::vector<std::uint64_t> m_alike = tests::alike_when_short(2);
    static Xid xid(std::uint64_t counter) { return {NodeId::of("T"), 1, counter}; }
    static void keep(FakeHost& host, std::uint64_t counter) {
        auto& payment = host.past[xid(counter)] = tests::committed(counter, "OLD");
        for (auto& event : payment) event.hlc = event.at_ns = 1'600'000'000'000'000'000;
    }
    // Whom it names; or why it names nobody.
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

    void one_that_others_share_is_refused_wherever_they_are_data() {
        QTest::addColumn<int>("in_memory");
        for (const int count : {0, 1, 2}) QTest::addRow("%d in memory", count) << count;
    }
    void one_that_others_share_is_refused_wherever_they_are() {
        QFETCH(int, in_memory);
        FakeHost host;
        for (int i = 0; i < 2; ++i) {
            keep(host, m_alike[static_cast<std::size_t>(i)]);
            if (i < in_memory) host.feed(tests::committed(m_alike[static_cast<std::size_t>(i)], "NEW"));
        }
        const auto named = resolve(host, xid(m_alike[0]).short_text());
        QVERIFY(!named.ok());
        QCOMPARE(named.error().code, base::ErrorCode::failed_precondition);
        for (const std::uint64_t counter : m_alike)
            QVERIFY2(named.error().message.find(xid(counter).text() + " (begun 20") != std::string::npos, named.error().message.c_str());
        for (const std::uint64_t counter : m_alike) QCOMPARE(resolve(host, xid(counter).text()).value(), xid(counter));
    }

    void the_only_one_is_taken_from_memory_or_a_log() {
        FakeHost host;
        host.feed(tests::committed(m_alike[0], "NEW"));
        keep(host, m_alike[0]);
        keep(host, m_alike[0] + 1);
        QCOMPARE(resolve(host, xid(m_alike[0]).short_text()).value(), xid(m_alike[0]));
        QCOMPARE(resolve(host, xid(m_alike[0] + 1).short_text()).value(), xid(m_alike[0] + 1));
        QCOMPARE(resolve(host, xid(m_alike[0] + 2).short_text()).error().code, base::ErrorCode::not_found);
    }

    void while_a_log_cannot_be_asked_the_one_that_is_known_is_taken() {
        FakeHost host;
        host.all_logs_asked = false;
        QCOMPARE(resolve(host, xid(m_alike[0]).short_text()).error().code, base::ErrorCode::unavailable);
        host.feed(tests::committed(m_alike[0], "NEW"));
        QCOMPARE(resolve(host, xid(m_alike[0]).short_text()).value(), xid(m_alike[0]));
    }
};

INDOUBT_TEST(ShortXidTest);
#include "short_xid_test.moc"
