// SPDX-License-Identifier: GPL-3.0-or-later
// Peer links over mutual TLS. In each test, node A of h1 sends to node B of h2.
#include <openssl/crypto.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdlib>
#include <thread>

#include "net/hosts/cluster_folder.h"
#include "net/hosts/slow_proxy.h"
#include "net/security/files.h"
#include "net/security/host_port.h"
#include "net/transport/peer_network.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

constexpr int patience_ms = 60'000;
constexpr auto node_a = base::NodeId::of("A"), node_b = base::NodeId::of("B");

class Peer : public transport::Receiver {
  public:
    Peer(const hosts::ClusterFile& host, base::NodeId node, const std::string& address = "127.0.0.1:0") {
        transport::PeerSettings settings{
            node, 1, "pay", address, host.host_tls(), {{node_a, host.host_name("h1")}, {node_b, host.host_name("h2")}}};
        auto started = transport::PeerNetwork::start(std::move(settings), *this);
        start_problem = problem_of(started);
        if (started) m_network = std::move(started).value();
    }
    ~Peer() override {
        if (m_network) m_network->stop(patience_ms);
    }

    std::string address() const { return m_network->address(); }
    void dial(const std::string& address) {
        m_network->connect(node_b, address, true);
        send();
    }
    // Sends a message, and returns whether `other` has received any.
    bool reaches(const Peer& other) {
        send();
        return other.messages > 0;
    }
    QString link_problem() const {
        const auto broken = m_network->broken_links();
        return broken.empty() ? "" : broken.front().why.c_str();
    }
    QString log() const {
        const std::lock_guard lock(m_mutex);
        return m_log.c_str();
    }

    std::string start_problem;
    std::atomic<int> messages{0}, links{0};
    std::atomic<bool> holds_callback = false;

    transport::PeerNetwork& network() { return *m_network; }
    void send() {
        auto message = std::make_shared<events::Message>();
        message->kind = events::MessageKind::inquiry;
        message->from = node_a;
        message->to = node_b;
        message->xid = {base::NodeId::of("T"), 1, 1};
        m_network->send({message, {node_a, 1, 1}, 1, false});
        m_network->flush();
    }

  private:
    void received(std::vector<events::Envelope>&&) override { ++messages; }
    void connected(base::NodeId, base::Incarnation) override {
        ++links;
        while (holds_callback) QThread::msleep(1);
    }
    void rejected(const std::string& why) override {
        const std::lock_guard lock(m_mutex);
        m_log += why + "\n";
    }

    mutable std::mutex m_mutex;
    std::string m_log;
    std::unique_ptr<transport::PeerNetwork> m_network;
};

// Unlike QTRY_VERIFY, this does not evaluate the condition again after it has been true.
bool eventually(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, patience_ms); }

#define VERIFY_SOON_CONTAINS(text, part) QVERIFY2(eventually([&] { return (text).contains(part); }), qPrintable(text))

// A live link at one end of which the certificate is about to expire. On a busy machine, it tries again with a longer validity.
struct ExpiringLink {
    explicit ExpiringLink(const std::string& host) {
        for (std::int64_t validity_ns = 2'000'000'000; !b || b->messages == 0; validity_ns *= 2) {
            const std::int64_t expires_ns = security::system_time_ns() + validity_ns;
            folder.authority()
                .issue(host, {{folder.cluster.host_name(host)}, 0, expires_ns}, folder.on(host).host_tls().identity_file)
                .value();
            a.emplace(folder.on("h1"), node_a);
            b.emplace(folder.on("h2"), node_b);
            if (!a->start_problem.empty() || !b->start_problem.empty()) continue;
            a->dial(b->address());
            eventually([&] { return b->messages > 0 || security::system_time_ns() > expires_ns; });
        }
    }
    ClusterFolder folder;
    std::optional<Peer> b, a;
};

}  // namespace

class TlsLinkTest : public QObject {
    Q_OBJECT

  private slots:
    // Exit handlers run in reverse order, so this one would run after a cleanup that OpenSSL has registered on its first use.
    void openssl_is_not_cleaned_up_under_the_threads_of_grpc() {
        const pid_t child = fork();
        if (child == 0) {
            const auto report = [] { std::_Exit(OPENSSL_init_crypto(OPENSSL_INIT_ADD_ALL_DIGESTS, nullptr) == 1 ? 0 : 1); };
            std::exit(std::atexit(report) == 0 ? OPENSSL_init_crypto(OPENSSL_INIT_ADD_ALL_CIPHERS, nullptr) : 1);
        }
        int status = -1;
        QCOMPARE(waitpid(child, &status, 0), child);
        QCOMPARE(status, 0);
    }

    void a_server_does_not_start_without_its_port_or_certificate() {
        const ClusterFolder folder;
        Peer b(folder.on("h2"), node_b);
        VERIFY_CONTAINS(Peer(folder.on("h1"), node_a, b.address()).start_problem, "already in use");
        VERIFY_CONTAINS(Peer(folder.cluster, node_a).start_problem, "a certificate is missing");
    }

    // TLS 1.2 reports the server's verdict within the handshake.
    void openssl_connects_only_with_a_valid_certificate() {
        const ClusterFolder folder, other;
        Peer b(folder.on("h2"), node_b);
        const auto connects = [&](const std::string& options) {
            const std::string command =
                "s_client -tls1_2 -brief -alpn h2 -verify_return_error -CAfile ca.pem -connect " + b.address() + options;
            return folder.openssl(command.c_str()).find("CONNECTION ESTABLISHED") != std::string::npos;
        };
        QVERIFY(connects(" -cert h1/host.pem"));
        QVERIFY(!connects(""));
        QVERIFY(!connects(" -cert " + other.on("h1").host_tls().identity_file));
        QVERIFY(folder.authority().issue("h1", {{"h1"}, 0, hosts::day_ns}, folder.cluster.directory / "expired.pem").ok());
        QVERIFY(!connects(" -cert expired.pem"));
    }

    void a_node_on_the_wrong_host_is_rejected() {
        const ClusterFolder folder;
        Peer b(folder.on("h2"), node_b), a(folder.on("h3"), node_a);
        a.dial(b.address());
        VERIFY_SOON_CONTAINS(a.link_problem(), "node A belongs to the host h1.");
        VERIFY_SOON_CONTAINS(b.log(), "but connected from h3.");
        QCOMPARE(a.links + b.messages, 0);
    }

    void a_wrong_or_foreign_server_receives_nothing() {
        const ClusterFolder folder, other;
        Peer wrong(folder.on("h3"), node_b), foreign(other.on("h2"), node_b);
        Peer first(folder.on("h1"), node_a), second(folder.on("h1"), node_a);
        first.dial(wrong.address());
        second.dial(foreign.address());
        VERIFY_SOON_CONTAINS(first.link_problem(), "was not issued for h2.");
        VERIFY_SOON_CONTAINS(second.link_problem(), "was not issued by the CA");
        QCOMPARE(wrong.messages + foreign.messages, 0);
    }

    void a_link_waits_for_a_missing_certificate() {
        const ClusterFolder folder;
        Peer b(folder.on("h2"), node_b), a(folder.on("h1"), node_a);
        std::filesystem::remove(folder.on("h1").host_tls().identity_file);
        a.dial(b.address());
        VERIFY_SOON_CONTAINS(a.link_problem(), "a certificate is missing");
        QCOMPARE(b.messages, 0);
        folder.renew();
        QVERIFY(eventually([&] { return a.reaches(b) && a.link_problem().isEmpty(); }));
    }

    // `cp` and `scp` empty a file before they write it.
    void an_empty_certificate_file_only_delays_new_links() {
        const ClusterFolder folder;
        Peer b(folder.on("h2"), node_b), a(folder.on("h1"), node_a);
        for (const char* host : {"h1", "h2"}) std::filesystem::resize_file(folder.on(host).host_tls().identity_file, 0);
        const std::string show = "s_client -alpn h2 -connect " + b.address();
        a.dial(b.address());
        QVERIFY(eventually(
            [&] { return !a.link_problem().isEmpty() && folder.openssl(show.c_str()).find("BEGIN CERT") == std::string::npos; }));
        QCOMPARE(b.messages, 0);
        folder.renew();
        QVERIFY(eventually([&] { return a.reaches(b) && a.link_problem().isEmpty(); }));
    }

    void a_second_ca_is_trusted_once_it_is_in_the_file() {
        const ClusterFolder folder, other;
        const auto host = folder.on("h1");
        const std::string both = folder.openssl("x509 -in ca.pem") + other.openssl("x509 -in ca.pem");
        const security::Certificate wanted{{host.host_name("h1")}, 0, security::system_time_ns() + hosts::day_ns};
        QVERIFY(other.authority().issue("h1", wanted, host.host_tls().identity_file).ok());
        QVERIFY(security::write_private_file(host.host_tls().ca_file, both).ok());
        Peer b(folder.on("h2"), node_b), a(host, node_a);
        a.dial(b.address());
        VERIFY_SOON_CONTAINS(a.link_problem(), "rejected the certificate in");
        QCOMPARE(b.messages, 0);
        QVERIFY(security::write_private_file(folder.on("h2").host_tls().ca_file, both).ok());
        QVERIFY(eventually([&] { return a.reaches(b); }));
    }

    void an_idle_link_closes_when_either_certificate_expires() {
        ExpiringLink caller("h1"), server("h2");
        VERIFY_SOON_CONTAINS(caller.a->link_problem(), "h1/host.pem expired on");
        VERIFY_SOON_CONTAINS(caller.b->log(), "node A connected with a certificate that expired on");
        VERIFY_SOON_CONTAINS(server.a->link_problem(), (server.b->address() + " expired on").c_str());
        for (ExpiringLink* link : {&caller, &server}) {
            link->b->messages = 0;
            link->folder.renew();
        }
        QVERIFY(eventually([&] { return caller.a->reaches(*caller.b) && server.a->reaches(*server.b); }));
    }

    void a_live_link_moves_to_the_renewed_certificate() {
        ExpiringLink link("h1");
        link.folder.renew();
        const std::string renewed = link.folder.openssl("x509 -in h2/host.pem");
        const std::string show = "s_client -alpn h2 -cert h1/host.pem -connect " + link.b->address();
        QVERIFY(eventually([&] { return link.a->reaches(*link.b) && link.a->links > 1; }));
        VERIFY_SOON_CONTAINS(QString(link.folder.openssl(show.c_str()).c_str()), renewed.c_str());
        link.b->messages = 0;
        QVERIFY(eventually([&] { return link.a->reaches(*link.b); }));
    }

    void a_slow_link_connects_and_a_silent_one_breaks() {
        const ClusterFolder folder;
        Peer b(folder.on("h2"), node_b);
        SlowProxy proxy(security::HostPort::parse(b.address())->port, std::chrono::milliseconds(150));
        Peer a(folder.on("h1"), node_a);
        a.dial("127.0.0.1:" + std::to_string(proxy.port()));
        QVERIFY(eventually([&] { return a.links > 0; }));
        proxy.drop_traffic();
        VERIFY_SOON_CONTAINS(a.link_problem(), "does not respond");
    }

    void a_stop_reports_a_callback_that_has_not_returned() {
        const ClusterFolder folder;
        Peer b(folder.on("h2"), node_b), a(folder.on("h1"), node_a);
        a.holds_callback = true;
        a.dial(b.address());
        const bool held = eventually([&] { return a.links == 1; }) && !a.network().stop(20) && !a.network().stop(20);
        a.holds_callback = false;
        QVERIFY(held && a.network().stop(patience_ms));
    }

    // The sender starts its write without the link's lock, and the link may break just then.
    void a_link_that_breaks_under_a_write_is_dialled_again() {
        const ClusterFolder folder;
        Peer a(folder.on("h1"), node_a);
        std::optional<Peer> b(std::in_place, folder.on("h2"), node_b);
        const std::string address = b->address();
        a.dial(address);
        const std::jthread node([&](const std::stop_token& stop) {
            for (; !stop.stop_requested(); QThread::usleep(20)) a.send();
        });
        for (int round = 0; round < 60; ++round) {
            QVERIFY(eventually([&] { return b->messages >= 20; }));
            b.emplace(folder.on("h2"), node_b, address);
            QCOMPARE(b->start_problem, "");
        }
    }

    // If a gRPC callback were the last owner of a link, it would destroy the channel and the completion queue under itself.
    void no_callback_runs_after_a_stop() {
        const ClusterFolder folder;
        for (int round = 0; round < 100; ++round) {
            Peer b(folder.on("h2"), node_b), a(folder.on("h1"), node_a);
            a.dial(b.address());
            if (round % 2 == 0) QVERIFY(eventually([&] { return a.reaches(b); }));
            QVERIFY(a.network().stop(patience_ms) && b.network().stop(patience_ms));
            const int heard = a.links + b.messages;
            QTest::qWait(5);
            QCOMPARE(a.links + b.messages, heard);
        }
    }
};

INDOUBT_TEST(TlsLinkTest);
#include "tls_link_test.moc"
