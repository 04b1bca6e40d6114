// SPDX-License-Identifier: GPL-3.0-or-later
// Another user's program at the port where a cluster was: it must not be shown the token.
#include "net/security/listener.h"

#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <QElapsedTimer>
#include <QTemporaryDir>
#include <fstream>

#include "cli/process.h"
#include "client/api/operator_client.h"
#include "net/security/token.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

class Listener {
  public:
    explicit Listener(std::uint16_t port = 0) : m_socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        address.sin_port = htons(port);
        const int enabled = 1;
        ::setsockopt(m_socket, SOL_SOCKET, SO_REUSEADDR, &enabled, sizeof enabled);
        socklen_t size = sizeof address;
        m_good = ::bind(m_socket, reinterpret_cast<sockaddr*>(&address), size) == 0 && ::listen(m_socket, 4) == 0 &&
                 ::getsockname(m_socket, reinterpret_cast<sockaddr*>(&address), &size) == 0;
        m_address = "127.0.0.1:" + std::to_string(ntohs(address.sin_port));
    }
    ~Listener() { ::close(m_socket); }
    bool good() const { return m_good; }
    const std::string& address() const { return m_address; }
    bool called(int most_ms) const {
        pollfd came{m_socket, POLLIN, 0};
        return ::poll(&came, 1, most_ms) > 0;
    }

  private:
    int m_socket;
    bool m_good = false;
    std::string m_address;
};

}  // namespace

class StrangerTest : public QObject {
    Q_OBJECT

  private slots:
    void a_token_is_not_shown_to_another_users_program() {
        if (::geteuid() != 0) QSKIP("only root can listen as somebody else");
        QTemporaryDir directory;
        const std::string file = directory.filePath("token").toStdString();
        QVERIFY(security::write_token_file(file, security::make_token().value()).ok());
        QCOMPARE(::seteuid(65534), 0);
        const Listener stranger;
        QCOMPARE(::seteuid(0), 0);
        QVERIFY(stranger.good());
        QVERIFY(security::stranger_listens(stranger.address()));
        auto client = client::connect({{stranger.address(), file}}).value();
        const auto info = client->info();
        QVERIFY(!info.ok());
        QCOMPARE(info.error().code, base::ErrorCode::permission_denied);
        QVERIFY2(info.error().message.find("another user") != std::string::npos, info.error().message.c_str());
        QVERIFY(!stranger.called(300));
    }

    // Calls that follow each other closely share one check. An idle client does not notice that its connection has closed.
    void a_stranger_that_replaces_the_daemon_is_noticed() {
        if (::geteuid() != 0) QSKIP("only root can listen as somebody else");
        tests::Daemon daemon({"--listen", "127.0.0.1:0"});
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        auto client = client::connect({{daemon.address().toStdString(), daemon.token_file().toStdString()}}).value();
        QVERIFY(client->info().ok() && client->info().ok());
        const auto port = daemon.address().section(':', -1).toUShort();
        daemon.stop();
        QTest::qSleep(150);
        QCOMPARE(::seteuid(65534), 0);
        const Listener stranger(port);
        QCOMPARE(::seteuid(0), 0);
        QVERIFY(stranger.good());
        QCOMPARE(client->info().error().code, base::ErrorCode::permission_denied);
        QVERIFY(!stranger.called(300));
    }

    // On a busy machine, a daemon can need seconds to accept a connection. Load can only lengthen the wait, so a lower bound is safe.
    void a_silent_listener_is_given_time_and_then_reported_as_unavailable() {
        const QTemporaryDir directory;
        const std::string file = directory.filePath("token").toStdString();
        QVERIFY(security::write_token_file(file, security::make_token().value()).ok());
        const Listener silent;
        QVERIFY(silent.good());
        QElapsedTimer waited;
        waited.start();
        const auto info = client::connect({{silent.address(), file}}).value()->info();
        QVERIFY(waited.elapsed() >= 4000);
        QVERIFY(!info.ok());
        QCOMPARE(info.error().code, base::ErrorCode::unavailable);
    }

    void own_programs_nobody_and_sockets_are_no_strangers() {
        std::string address;
        {
            const Listener own;
            QVERIFY(own.good());
            address = own.address();
            QVERIFY(!security::stranger_listens(address));
        }
        QVERIFY(!security::stranger_listens(address));
        QVERIFY(!security::stranger_listens("unix:/run/somewhere.sock"));
        QVERIFY(!security::stranger_listens("nonsense"));
    }
};

INDOUBT_TEST(StrangerTest);
#include "stranger_test.moc"
