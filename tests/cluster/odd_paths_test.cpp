// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Data directories with unusual names: every node and the operator service are reached at their exact paths.
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <QDir>
#include <cstring>

#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

// Listens at a path and detects connections.
class PathEar {
  public:
    explicit PathEar(const std::string& path) : m_socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
        sockaddr_un name{};
        name.sun_family = AF_UNIX;
        std::strncpy(name.sun_path, path.c_str(), sizeof name.sun_path - 1);
        m_good = ::bind(m_socket, reinterpret_cast<const sockaddr*>(&name), sizeof name) == 0 && ::listen(m_socket, 16) == 0;
    }
    ~PathEar() { ::close(m_socket); }
    bool good() const { return m_good; }
    bool called() const {
        pollfd came{m_socket, POLLIN, 0};
        return ::poll(&came, 1, 0) > 0;
    }

  private:
    int m_socket;
    bool m_good = false;
};

}  // namespace

class OddPathsTest : public QObject {
    Q_OBJECT

  private slots:
    void a_directory_may_have_any_name_data() {
        QTest::addColumn<QString>("name");
        for (const char* name : {"Projekt #4", "what?", "a%20b", "50% off", "Müller & Söhne", "支付", "it's \"mine\"", "semi;colon=1,2",
                                 "back\\slash", "-data", "[x]:80"})
            QTest::newRow(name) << QString::fromUtf8(name);
        QTest::newRow("too long for a socket") << QStringLiteral("long #").repeated(25);
    }
    void a_directory_may_have_any_name() {
        QFETCH(QString, name);
        tests::LiveCluster live;
        auto options = live.options();
        QVERIFY(QDir().mkpath(QString::fromStdString(live.path())));
        options.data_directory = live.path() + "/" + name.toStdString();
        const auto started = live.start(options);
        QVERIFY2(started.ok(), started.ok() ? "" : started.error().message.c_str());
        const auto paid = live.client().submit(tests::story_payment("ODD"), std::nullopt, client::Wait::applied);
        QVERIFY2(paid.ok(), paid.ok() ? "" : paid.error().message.c_str());
        QCOMPARE(paid->outcome, events::Outcome::commit);
        // Connects by the address alone, as a user would type it.
        auto typed = client::connect({{live.cluster().address(), {}}}).value();
        QCOMPARE(typed->info().value().data_directory, options.data_directory.string());
    }

    void no_connection_is_made_to_a_truncated_path() {
        tests::LiveCluster live;
        auto options = live.options();
        QVERIFY(QDir().mkpath(QString::fromStdString(live.path())));
        const PathEar hash(live.path() + "/Projekt "), question(live.path() + "/what");
        QVERIFY(hash.good() && question.good());
        for (const char* name : {"Projekt #4", "what?"}) {
            options.data_directory = live.path() + "/" + name;
            QVERIFY(live.start(options).ok());
            QVERIFY(live.client().submit(tests::story_payment(name), std::nullopt, client::Wait::applied).ok());
            live.stop();
        }
        QVERIFY(!hash.called());
        QVERIFY(!question.called());
    }

    void a_socket_that_no_client_could_name_is_refused_before_the_start() {
        tests::LiveCluster live;
        auto options = live.options();
        options.listen = "unix:" + live.path() + "/a,b";
        const auto started = live.start(options);
        QVERIFY(!started.ok());
        QVERIFY2(started.error().message.find("comma") != std::string::npos, started.error().message.c_str());
    }

    void a_name_that_cannot_be_published_is_refused_before_the_start() {
        for (const char* name : {"two\nlines", "M\xfcller"}) {
            tests::LiveCluster live;
            auto options = live.options();
            options.data_directory = live.path() + name;
            const auto started = live.start(options);
            QVERIFY(!started.ok());
            QCOMPARE(started.error().code, base::ErrorCode::invalid_argument);
            QVERIFY2(started.error().message.find("--data") != std::string::npos, started.error().message.c_str());
            QVERIFY(!std::filesystem::exists(options.data_directory));
        }
    }
};

INDOUBT_TEST(OddPathsTest);
#include "odd_paths_test.moc"
