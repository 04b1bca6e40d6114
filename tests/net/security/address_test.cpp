// SPDX-License-Identifier: GPL-3.0-or-later
// Socket paths as users write them and as gRPC expects them.
#include "net/security/address.h"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <QDir>
#include <QTemporaryDir>

#include "net/security/listener.h"
#include "support/test_main.h"

using namespace indoubt;

class AddressTest : public QObject {
    Q_OBJECT

  private slots:
    void special_uri_characters_are_escaped() {
        QCOMPARE(security::uri_of("unix:/data/run/operator.sock"), std::string("unix:/data/run/operator.sock"));
        QCOMPARE(security::uri_of("unix:/Projekt #4/s"), std::string("unix:/Projekt%20%234/s"));
        QCOMPARE(security::uri_of("unix:/what?/s"), std::string("unix:/what%3F/s"));
        QCOMPARE(security::uri_of("unix:/a%20b/s"), std::string("unix:/a%2520b/s"));
        QCOMPARE(security::uri_of("unix:/M\xc3\xbcller/s"), std::string("unix:/M%C3%BCller/s"));
        QCOMPARE(security::uri_of("unix:///tmp/s"), std::string("unix:/tmp/s"));
        QCOMPARE(security::uri_of("127.0.0.1:7400"), std::string("127.0.0.1:7400"));
        QCOMPARE(security::uri_of("[::1]:7400"), std::string("[::1]:7400"));
    }

    void only_unix_addresses_have_a_socket() {
        QCOMPARE(security::socket_of("unix:/what?/s").value(), std::string("/what?/s"));
        QVERIFY(!security::socket_of("127.0.0.1:7400"));
        QCOMPARE(security::socket_address("/what?/s"), std::string("unix:/what?/s"));
    }

    void a_path_is_taken_literally_and_as_a_uri_only_if_just_that_exists() {
        const QTemporaryDir directory;
        const std::string root = directory.path().toStdString(), escaped = "unix:" + root + "/a%20b/s", plain = "unix:" + root + "/a b/s";
        QCOMPARE(security::address_given(escaped), escaped);  // neither path exists
        QVERIFY(QDir(directory.path()).mkdir("a b"));
        QCOMPARE(security::address_given(escaped), plain);
        QCOMPARE(security::address_given(plain), plain);
        QCOMPARE(security::address_given(root + "/a b/s"), plain);
        QVERIFY(QDir(directory.path()).mkdir("a%20b"));
        QCOMPARE(security::address_given(escaped), escaped);
        QCOMPARE(security::address_given("127.0.0.1:7400"), std::string("127.0.0.1:7400"));
    }

    void a_socket_of_another_user_is_recognised_as_foreign() {
        if (::geteuid() != 0) QSKIP("only root can make a socket for somebody else");
        const QTemporaryDir directory;
        const std::string path = directory.filePath("s").toStdString();
        const int socket = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
        sockaddr_un name{};
        name.sun_family = AF_UNIX;
        QVERIFY(path.size() < sizeof name.sun_path);
        path.copy(name.sun_path, path.size());
        QCOMPARE(::bind(socket, reinterpret_cast<const sockaddr*>(&name), sizeof name), 0);
        QVERIFY(!security::stranger_listens("unix:" + path));
        QCOMPARE(::chown(path.c_str(), 65534, 65534), 0);
        QVERIFY(security::stranger_listens("unix:" + path));
        ::close(socket);
    }
};

INDOUBT_TEST(AddressTest);
#include "address_test.moc"
