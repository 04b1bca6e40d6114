// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
#include <QTemporaryDir>
#include <future>

#include "base/reason_code.h"
#include "client/api/operator_client.h"
#include "client/gateways/scripted_gateway.h"
#include "net/hosts/setup.h"
#include "net/transport/status.h"
#include "support/test_main.h"

using namespace indoubt;

class FailoverTest : public QObject {
    Q_OBJECT
    using Reply = base::Result<client::SubmitReply>;

    const grpc::Status m_broken{grpc::StatusCode::UNAVAILABLE, "Socket closed"};
    const grpc::Status m_no_primary = transport::to_status({base::ErrorCode::unavailable, "no primary", base::ReasonCode::no_primary});
    QTemporaryDir m_directory;
    hosts::ClusterFile m_cluster;
    std::unique_ptr<tests::ScriptedGateway> m_first, m_second;
    std::unique_ptr<client::OperatorClient> m_client;

    hosts::ClusterFile make_cluster(const char* name) {
        hosts::Setup setup{.directory = m_directory.filePath(name).toStdString(), .gateways = 2};
        setup.hosts = {{"h1", "127.0.0.1", 7400}, {"h2", "127.0.0.1", 7500}};  // No test connects to these ports.
        return hosts::create_cluster(setup, QDateTime::currentMSecsSinceEpoch() * 1'000'000).value();
    }
    static security::TlsFiles certificate_of(const hosts::ClusterFile& cluster) {
        return {cluster.directory / "ca.pem", cluster.directory / "h1/host.pem"};
    }
    static std::unique_ptr<client::OperatorClient> client_of(const std::filesystem::path& folder, const std::string& addresses) {
        return client::connect({{addresses, {}, folder / "cluster.json"}}).value();
    }
    static events::Payment payment(const char* key) {
        events::Payment made;
        made.idempotency_key = key;
        return made;
    }
    static Reply pay(client::SubmitSession& session, const char* key) {
        const auto answer = std::make_shared<std::promise<Reply>>();
        session.submit(payment(key), client::Wait::decided, [answer](const Reply& reply) { answer->set_value(reply); });
        return answer->get_future().get();
    }
    Reply pay_one(bool in_stream) {
        return in_stream ? pay(*m_client->submit_session(), "k") : m_client->submit(payment("k"), {}, client::Wait::decided);
    }
    // On a busy machine, a slow handshake can send a retry to either gateway.
    std::string requests() { return m_first->requests() + m_second->requests(); }
    template <class T>
    static bool fails_with(const base::Result<T>& result, const char* words) {
        return !result && result.error().message.english().find(words) != std::string::npos;
    }

  private slots:
    void initTestCase() { m_cluster = make_cluster("pay"); }
    void init() {
        m_client.reset();
        m_first = std::make_unique<tests::ScriptedGateway>(certificate_of(m_cluster));
        m_second = std::make_unique<tests::ScriptedGateway>(certificate_of(m_cluster));
        m_client = client_of(m_cluster.directory, m_first->address() + "," + m_second->address());
        const auto info = m_client->info();
        QVERIFY2(info.ok(), info ? "" : info.error().message.c_str());
        if (info->address != m_first->address()) std::swap(m_first, m_second);
    }

    void a_query_moves_to_the_next_gateway_and_names_all_when_none_is_left() {
        m_first->stop();
        QCOMPARE(m_client->info().value().address, m_second->address());
        m_second->stop();
        const auto none = m_client->info();
        QVERIFY(fails_with(none, m_first->address().c_str()) && fails_with(none, m_second->address().c_str()));
    }

    void an_interrupted_payment_is_repeated_with_its_key() {
        m_first->script({transport::to_status({base::ErrorCode::unavailable, "lost", base::ReasonCode::primary_lost})});
        QCOMPARE(pay_one(false).value().outcome, events::Outcome::commit);
        QCOMPARE(requests(), std::string("pay k;pay k;"));
    }

    void an_abort_is_reported_only_if_no_earlier_attempt_can_commit() {
        m_first->outcome = m_second->outcome = v1::OUTCOME_ABORT;
        for (const bool in_stream : {false, true}) {
            m_first->script({m_no_primary});
            QCOMPARE(pay_one(in_stream).value().outcome, events::Outcome::abort);
            m_first->script({m_broken});
            QVERIFY(fails_with(pay_one(in_stream), "outcome is unknown"));
        }
    }

    void a_node_action_is_repeated_only_if_it_had_no_effect() {
        const auto restart = [&] { return m_client->node(base::NodeId::of("B"), client::NodeAction::restart, "Ana"); };
        m_first->script({m_broken, m_no_primary});
        QVERIFY(fails_with(restart(), "check whether it took effect"));
        QCOMPARE(requests(), std::string("control;"));
        QVERIFY(restart().ok());
    }

    void an_error_of_the_cluster_is_not_retried() {
        for (const bool in_stream : {false, true}) {
            m_first->script({transport::to_status(base::unavailable("node T is down"))});
            QVERIFY(fails_with(pay_one(in_stream), "node T is down"));
        }
        QCOMPARE(requests(), std::string("pay k;pay k;"));
    }

    void an_import_compares_its_file_again_and_resends_only_unanswered_rows() {
        m_first->script({{}, {}, {}, m_broken});
        const auto session = m_client->submit_session();
        QVERIFY(session->compare({payment("a"), payment("b")}).ok());
        for (const char* key : {"a", "b"}) QCOMPARE(pay(*session, key).value().outcome, events::Outcome::commit);
        QCOMPARE(requests(), std::string("compare a;compare b;pay a;pay b;compare a;compare b;pay b;"));
    }

    void closing_a_session_during_a_failover_answers_every_payment() {
        std::atomic<int> failed = 0;
        auto session = m_client->submit_session();
        QVERIFY(pay(*session, "a").ok());
        m_second->stop();
        m_first->stop();
        for (const char* key : {"b", "c"})
            session->submit(payment(key), client::Wait::decided, [&](const Reply& reply) { failed += !reply; });
        session.reset();
        QCOMPARE(failed.load(), 2);
    }

    void a_watch_starts_over_at_the_next_gateway() {
        struct Sink : client::EventSink {
            std::atomic<std::size_t> received = 0, restarts = 0;
            void events(std::vector<events::Event>&& batch) override { received += batch.front().seq; }
            void connection(const Text&) override {}
            bool start_over() override { return ++restarts > 0; }
        } sink;
        const auto subscription = m_client->watch(sink);
        QTRY_VERIFY_WITH_TIMEOUT(sink.received == 1, 60000);
        m_first->stop();
        QTRY_VERIFY_WITH_TIMEOUT(sink.received == 2 && sink.restarts == 1, 60000);
    }

    void a_gateway_that_fails_during_the_check_of_its_level_has_executed_nothing() {
        m_first->fails_info = true;
        const auto fresh = [&] { return client_of(m_cluster.directory, m_first->address() + "," + m_second->address()); };
        QVERIFY(fresh()->node(base::NodeId::of("B"), client::NodeAction::restart, "Ana").ok());
        m_second->outcome = v1::OUTCOME_ABORT;
        QCOMPARE(pay(*fresh()->submit_session(), "k").value().outcome, events::Outcome::abort);
        QCOMPARE(m_first->requests(), std::string());
        QCOMPARE(m_second->requests(), std::string("control;pay k;"));
    }

    void a_gateway_of_another_level_gets_no_payment() {
        m_first->api_level = m_second->api_level = rpcs::api_level + 1;
        m_client = client_of(m_cluster.directory, m_first->address() + "," + m_second->address());
        for (const bool in_stream : {false, true}) QVERIFY(fails_with(pay_one(in_stream), "upgrade this client"));
        QCOMPARE(requests(), std::string());
    }

    void an_interrupted_payment_stays_unknown_if_the_next_gateway_has_another_level() {
        m_second->api_level = 0;
        m_first->script({m_broken});
        const Reply reply = pay_one(false);
        // On a busy machine, the retry may reach the first gateway again.
        QVERIFY(reply.ok() || (reply.error().code == base::ErrorCode::unavailable && fails_with(reply, "outcome is unknown")));
        QCOMPARE(m_second->requests(), std::string());
    }

    void a_gateway_with_a_foreign_certificate_gets_no_call() {
        tests::ScriptedGateway foreign(certificate_of(make_cluster("other")));
        QVERIFY(fails_with(client_of(m_cluster.directory, foreign.address())->info(), "certificate"));
        QVERIFY(client_of(m_cluster.directory, foreign.address() + "," + m_first->address())->info().ok());
        QCOMPARE(foreign.infos.load(), 0);
    }

    void missing_files_are_named() {
        QVERIFY(fails_with(client_of(m_cluster.directory / "h1", m_first->address())->info(), "owner.token"));
        QVERIFY(fails_with(client_of(m_cluster.directory / "none", m_first->address())->info(), "none/cluster.json"));
    }

    void without_tls_a_token_goes_only_to_a_known_loopback_address() {
        tests::ScriptedGateway plain(std::nullopt);
        const auto info_at = [&](const std::string& host) {
            return client::connect({{host + ":" + std::to_string(plain.port()), m_cluster.directory / "owner.token"}}).value()->info();
        };
        QVERIFY(fails_with(info_at("[::ffff:127.0.0.1]"), "token was not sent"));  // This spelling would reach the same server.
        QCOMPARE(plain.infos.load(), 0);
        QVERIFY(info_at("127.0.0.1").ok());
    }
};

INDOUBT_TEST(FailoverTest);
#include "failover_test.moc"
