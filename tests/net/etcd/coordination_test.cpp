// SPDX-License-Identifier: GPL-3.0-or-later
// The registry, the election and the shared settings on a real etcd.
#include <atomic>
#include <fstream>

#include "net/etcd/etcd_server.h"
#include "net/etcd/health.h"
#include "net/etcd/membership.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

class CoordinationTest : public QObject {
    Q_OBJECT

    static bool sees_primary(const etcd::Coordination& host, const std::string& primary, std::uint64_t term_above = 0) {
        return eventually([&] {
            const etcd::State state = host.state();
            return state.available && state.primary == primary && state.term > term_above;
        });
    }

    static bool stores(etcd::Coordination& host, const std::string& name, const std::string& bytes) {
        return eventually([&] { return host.put_setting(name, bytes).ok(); });
    }

    static std::map<std::string, std::string> first_read(etcd::Coordination& host) {
        auto files = host.settings();
        eventually([&] { return files.ok() || (files = host.settings()).ok(); });
        return files.value();
    }

    static bool is_fenced(etcd::Coordination& host) {
        base::Result<> result = base::Ok{};
        eventually(
            [&] { return (result = host.put_setting("users", "stale")).ok() || result.error().code != base::ErrorCode::unavailable; });
        return !result && result.error().code == base::ErrorCode::failed_precondition;
    }

    // A self-signed certificate, which is also its own CA.
    static security::TlsFiles certificate(const QString& path) {
        QProcess openssl;
        openssl.start(
            "openssl",
            QString("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -addext subjectAltName=IP:127.0.0.1").split(' ') +
                QStringList{"-subj", "/CN=" + QFileInfo(path).baseName(), "-keyout", path, "-out", path + ".ca"});
        openssl.waitForFinished(-1);
        const std::string file = path.toStdString();
        std::ofstream(file, std::ios::app) << std::ifstream(file + ".ca").rdbuf();
        return {file + ".ca", file};
    }

  private slots:
    void initTestCase() {
        if (!EtcdServer::installed()) QSKIP(EtcdServer::missing);
    }

    void a_standby_takes_over_with_a_higher_term_and_the_settings() {
        const EtcdServer server;
        const auto h3 = server.join("h3", false);
        auto h1 = server.join("h1");
        QVERIFY(sees_primary(*h1, "h1"));
        std::map<std::string, std::string> files{{"empty", ""}, {"users", "ann"}};
        for (const char name : {'a', 'b', 'c', 'd', 'e'}) files[{name}] = std::string(1 << 20, name);
        for (const auto& [name, bytes] : files) QVERIFY(stores(*h1, name, bytes));
        QCOMPARE(h1->put_setting("a", files["a"] + "x").error().code, base::ErrorCode::invalid_argument);
        QVERIFY(first_read(*h3) == files);
        QVERIFY(stores(*h1, "users", "ann, bob"));
        QCOMPARE(first_read(*h3).at("users"), "ann, bob");
        QVERIFY(is_fenced(*h3));

        const std::uint64_t term = h1->state().term;
        const auto h2 = server.join("h2");
        QVERIFY(eventually([&] { return h2->state().hosts.size() == 3; }));
        QCOMPARE(h2->state().hosts.at("h1"), "h1-address");
        h1.reset();
        QVERIFY(sees_primary(*h2, "h2", term));
        QVERIFY(server.value("primary").endsWith(" h2"));
        QVERIFY(!h2->state().hosts.contains("h1"));

        h1 = server.join("h1");  // Its copy on disk still names it as the primary.
        QVERIFY(is_fenced(*h1));
        QCOMPARE(server.value("settings/users"), "ann, bob");
        QVERIFY(sees_primary(*h1, "h2", term));
    }

    void a_lease_expires_but_deposes_no_primary_right_after_an_outage() {
        EtcdServer server;
        etcd::Keyspace first_keys(server.settings("h1"), "h1"), second_keys(server.settings("h2"), "h2"),
            third_keys(server.settings("h3"), "h3");
        etcd::Membership h1(first_keys, {"h1", "a", true}), h2(second_keys, {"h2", "b", true}), h3(third_keys, {"h3", "c", true});
        etcd::State state;
        QVERIFY(eventually([&] { return (state = h1.refresh(state, {})).primary == "h1"; }));
        // h1 no longer renews its lease, as if it had crashed.
        QVERIFY(eventually([&] {
            (void)h3.refresh(state, {});
            return (state = h2.refresh(state, {})).primary != "h1";
        }));
        QCOMPARE(server.value("hosts/h1"), "");

        const std::string primary = state.primary;
        etcd::Membership& standby = primary == "h2" ? h3 : h2;
        QVERIFY(server.ctl({"del", EtcdServer::prefix + "hosts/" + primary.c_str()}));
        server.kill();
        QVERIFY(!standby.refresh(state, {}).available);
        server.start();
        QVERIFY(eventually([&] { return (state = standby.refresh(state, {})).available; }));
        QCOMPARE(state.primary, primary);
        QVERIFY(state.hosts.contains(primary));
    }

    void terms_increase_across_restarts_and_an_emptied_etcd() {
        EtcdServer server;
        auto h1 = server.join("h1");
        QVERIFY(sees_primary(*h1, "h1"));
        h1->observe_term(40);
        const etcd::State deposed = h1->state();
        QVERIFY(deposed.primary.empty() || deposed.term > 40);
        QVERIFY(sees_primary(*h1, "h1", 40));

        // A stop tries only once to revoke the lease, which can time out on a busy machine.
        QVERIFY(eventually([&] {
            h1.reset();
            const bool revoked = server.value("hosts/h1").isEmpty();
            const std::uint64_t before = server.value("primary").split(' ')[0].toULongLong();
            h1 = server.join("h1");
            return sees_primary(*h1, "h1", before) && revoked;
        }));
        const std::uint64_t term = h1->state().term;
        server.restart_empty();
        QVERIFY(sees_primary(*h1, "h1", term));
    }

    void one_member_may_fail_and_the_primary_stays_without_a_majority() {
        EtcdServer server(3);
        std::atomic<std::uint64_t> reported_term = 0;
        auto h1 = std::make_unique<etcd::Coordination>(server.settings("h1"), etcd::Member{"h1", "h1-address", true},
                                                       [&](const etcd::State& state) { reported_term = state.term; });
        QVERIFY(eventually([&] { return reported_term > 0; }));
        server.freeze(0);
        h1.reset();
        h1 = server.join("h1");  // It begins with the frozen member.
        QVERIFY(sees_primary(*h1, "h1", reported_term));
        server.kill(0);
        server.kill(1);
        QVERIFY(reports(*h1, "no majority"));
        QCOMPARE(h1->state().primary, "h1");

        server.kill(2);
        h1.reset();
        h1 = server.join("h1");
        QVERIFY(reports(*h1, "unreachable"));
        QCOMPARE(h1->state().primary, "h1");
        QCOMPARE(h1->state().hosts.at("h1"), "h1-address");
    }

    void a_full_etcd_is_reported_and_removes_no_host() {
        const EtcdServer server(1, {"--quota-backend-bytes=2000000"});
        auto h1 = server.join("h1");
        QVERIFY(sees_primary(*h1, "h1"));
        const auto h2 = server.join("h2", false);
        QVERIFY(sees_primary(*h2, "h1"));
        const std::string endpoint = server.settings("h1").endpoints[0];
        QVERIFY(eventually([&] { return etcd::check_member(endpoint, {}).ok(); }));
        QVERIFY(eventually([&] { return !server.ctl({"put", "ballast"}, QByteArray(900'000, 'x')); }));
        QVERIFY(reports(*h2, "etcd is full"));
        QVERIFY(eventually([&] {
            const auto status = etcd::check_member(endpoint, {});
            return !status && mentions(status.error().message, "etcd is full");
        }));

        const etcd::State before = h2->state();
        h1.reset();
        h1 = server.join("h1");  // It cannot get a lease now.
        QVERIFY(reports(*h1, "etcd is full"));
        QVERIFY(eventually([&] { return server.value("hosts/h1").isEmpty(); }));
        QVERIFY(h2->state().hosts == before.hosts);
        QCOMPARE(h2->state().primary, "h1");

        QVERIFY(server.ctl({"del", "ballast"}));
        QVERIFY(server.ctl({"compact", "--physical", QString::number(server.revision())}));
        QVERIFY(server.ctl({"defrag"}));
        QVERIFY(server.ctl({"alarm", "disarm"}));
        QVERIFY(sees_primary(*h2, "h1", before.term));
        QVERIFY(h2->state().hosts.contains("h1"));
    }

    void certificate_problems_are_named() {
        if (QStandardPaths::findExecutable("openssl").isEmpty()) QSKIP("openssl is not installed");
        const QTemporaryDir directory;
        const security::TlsFiles own = certificate(directory.filePath("own")), foreign = certificate(directory.filePath("foreign"));
        const EtcdServer server(1, {}, own);
        QVERIFY(sees_primary(*server.join("h1"), "h1"));
        const auto with = [&](const security::TlsFiles& files) {
            etcd::Settings settings = server.settings("h2");
            settings.tls->files = files;
            return etcd::Coordination(settings, {"h2", "h2-address"}, nullptr);
        };
        QVERIFY(reports(with(foreign), "certificate"));
        QVERIFY(reports(with({own.ca_file, foreign.identity_file}), "certificate"));
        QVERIFY(reports(with({own.ca_file, own.identity_file + ".missing"}), "own.missing"));
    }

    void the_state_of_another_host_is_rejected() {
        const EtcdServer server;
        QVERIFY(sees_primary(*server.join("h1"), "h1"));
        QVERIFY(reports(etcd::Coordination(server.settings("h1"), {"h2", "h2-address"}, nullptr), "belongs to another host"));
        QVERIFY(!server.value("epoch").isEmpty());
    }
};

INDOUBT_TEST(CoordinationTest);
#include "coordination_test.moc"
