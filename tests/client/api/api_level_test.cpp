// SPDX-License-Identifier: GPL-3.0-or-later
// The client sends nothing to a daemon of another API level, and says which side to upgrade.
#include <QFile>
#include <QTemporaryDir>
#include <fstream>
#include <future>

#include "base/reason_code.h"
#include "client/api/operator_client.h"
#include "client/gateways/scripted_gateway.h"
#include "support/test_main.h"

using namespace indoubt;

class ApiLevelTest : public QObject {
    Q_OBJECT
    using Reply = base::Result<client::SubmitReply>;

    struct Sink : client::EventSink {
        void events(std::vector<events::Event>&& batch) override { received += batch.size(); }
        void connection(const Text& text) override { names_upgrade = text.english().contains("upgrade the daemon"); }
        std::atomic<std::size_t> received = 0;
        std::atomic<bool> names_upgrade = false;
    };

    void start(std::uint32_t level) {
        m_daemon.reset();
        m_daemon = std::make_unique<tests::ScriptedGateway>(std::nullopt, m_address, level);
    }
    Reply submit() { return m_client->submit({}, {}, client::Wait::decided); }
    static Reply pay(client::SubmitSession& session) {
        const auto answer = std::make_shared<std::promise<Reply>>();
        session.submit({}, client::Wait::decided, [answer](const Reply& reply) { answer->set_value(reply); });
        return answer->get_future().get();
    }
    template <class T>
    static bool advises(const base::Result<T>& result, const char* words) {
        return !result && result.error().reason == base::ReasonCode::api_level_differs && result.error().message.english().contains(words);
    }

    QTemporaryDir m_directory;
    const std::string m_address = "unix:" + m_directory.filePath("s").toStdString();
    std::unique_ptr<tests::ScriptedGateway> m_daemon;
    std::unique_ptr<client::OperatorClient> m_client;

  private slots:
    void init() {
        const QString token = m_directory.filePath("token");
        std::ofstream(token.toStdString()) << std::string(64, 'a') << "\n";
        QFile::setPermissions(token, QFile::ReadOwner | QFile::WriteOwner);
        m_client = client::connect({{m_address, token.toStdString()}}).value();
    }

    void every_kind_of_call_names_the_side_to_upgrade_and_is_not_sent() {
        for (const auto& [level, advice] : {std::pair(0U, "upgrade the daemon"), {rpcs::api_level + 1, "upgrade this client"}}) {
            init();
            start(level);
            QVERIFY(advises(m_client->info(), advice));
            QVERIFY(advises(submit(), advice));
            QVERIFY(advises(pay(*m_client->submit_session()), advice));
            QVERIFY(advises(m_client->submit_session()->compare({events::Payment()}), advice));
            QVERIFY(advises(m_client->export_payments({}, [](const auto&) { return true; }), advice));
            QVERIFY(advises(m_client->call_encoded("ControlNode", {}, std::chrono::seconds(60)), advice));
            QCOMPARE(m_daemon->requests(), std::string());
        }
    }

    void the_level_is_asked_for_once_on_a_connection() {
        start(rpcs::api_level);
        QVERIFY(submit().ok() && submit().ok() && pay(*m_client->submit_session()).ok());
        QCOMPARE(m_daemon->infos.load(), 1);
    }

    void a_daemon_that_was_replaced_is_checked_again() {
        start(rpcs::api_level);
        const auto session = m_client->submit_session();
        QVERIFY(submit().ok() && pay(*session).ok());
        start(0);
        QTRY_VERIFY(advises(submit(), "upgrade the daemon"));
        QTRY_VERIFY(advises(pay(*session), "upgrade the daemon"));
        QCOMPARE(m_daemon->requests(), std::string());
        start(rpcs::api_level);
        QTRY_VERIFY(submit().ok());
        QTRY_VERIFY(pay(*session).ok());
    }

    void a_subscription_reports_the_difference_and_continues_after_the_upgrade() {
        start(0);
        Sink sink;
        const auto subscription = m_client->watch(sink);
        QTRY_VERIFY(sink.names_upgrade);
        QCOMPARE(m_daemon->requests(), std::string());
        start(rpcs::api_level);
        QTRY_VERIFY(sink.received == 1 && !sink.names_upgrade);
    }
};

INDOUBT_TEST(ApiLevelTest);
#include "api_level_test.moc"
