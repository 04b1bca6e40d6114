// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/hosts/cluster_folder.h"
#include "net/security/files.h"

using namespace indoubt;
using namespace indoubt::tests;

class ClusterFileTest : public QObject {
    Q_OBJECT

    static QByteArray sample();
    base::Result<hosts::ClusterFile> read(const QByteArray& content) const {
        const std::string path = m_directory.filePath("cluster.json").toStdString();
        security::write_private_file(path, content.toStdString()).value();
        return hosts::ClusterFile::read(path);
    }
    QTemporaryDir m_directory;

  private slots:
    void addresses_and_names_follow_from_the_file() {
        const auto cluster = read(sample());
        QCOMPARE(problem_of(cluster), "");
        QCOMPARE(cluster->gateway_addresses(), std::vector<std::string>{"pay.example.org:7400"});
        QCOMPARE(cluster->node_address(base::NodeId::of("A")), "pay.example.org:7405");
        QCOMPARE(cluster->find("h2")->service_address(), "[2001:db8::2]:7406");
        QCOMPARE(cluster->host_name("h2"), "h2.00000000000000ab.indoubt.internal");
        QCOMPARE(cluster->etcd_tls()->files.ca_file, (cluster->directory / "etcd-ca.pem").string());
        QVERIFY(*read(cluster->json().c_str()) == *cluster);
        QVERIFY(*read("\xef\xbb\xbf// Saved on Windows\r\n" + sample().replace(", ", ",\r\n")) == *cluster);
    }

    void a_mistake_is_rejected_with_its_cause_data() {
        QTest::addColumn<QByteArray>("content");
        const auto row = [](QByteArray from, QByteArray to, const char* cause) {
            QTest::newRow(cause) << sample().replace(from.replace('\'', '"'), to.replace('\'', '"'));
        };
        row("'version': 1", "'version': 2, 'new': 1", "reads only version 1");
        row("'gateway'", "'gatway'", "hosts[0]: unknown key 'gatway'; did you mean 'gateway'?");
        row("'faults': 0, ", "", "the key 'faults' is missing");
        row("'port'", "'port': 1, 'port'", "the key 'port' appears twice");
        row("7405", "4294974701", "hosts[1].port: expected a whole number");
        row("7405", "65533", "the port must be from 1 to 65531");
        row("true", "'no'", "expected true or false");
        row("true", "false", "at least one host must be a gateway");
        row("'B'", "'B',", "not valid JSON: parse error at line 1");
        row("'B'", "'B', 'A'", "node A is listed twice, on h1 and on h2");
        row("'B'", "'B', 'T2'", "there is no node T2");
        row("'T', ", "", "node T is not listed on any host");
        row("h2", "h1", "the host name h1 is used twice");
        row("h2", "../h2", "lower-case letters");
        row("h2", "gateway", "this name is reserved");
        row("2001:db8::2", "pay.example.org", "overlapping ports; h1 uses ports 7400 to 7405");
        row("2001:db8::2", "192.0.2.256", "not an IP address or a DNS name");
        row("2001:db8::2", "localhost", "only one of them has a loopback address");
        row("etcd-2pc", "3pc", "3pc is not safe");
        row("'192.0.2.9:2379'", "", "etcd-2pc requires etcd");
        row(":2379", "", "must have the form HOST:PORT");
        row("external", "none", "requires TLS");
        row("0ab", "0ag", "16 hexadecimal digits");
        row("Pay", "P\xe4y", "must be saved as UTF-8");
    }
    void a_mistake_is_rejected_with_its_cause() {
        QFETCH(QByteArray, content);
        VERIFY_CONTAINS(problem_of(read(content)), QTest::currentDataTag());
    }

    void a_failed_setup_changes_nothing() {
        const ClusterFolder existing;
        hosts::Setup setup{.directory = existing.cluster.directory, .hosts = {hosts::parse_host("h1=[::1]:9000").value()}};
        VERIFY_CONTAINS(problem_of(hosts::create_cluster(setup, security::system_time_ns())), "is not empty");
        QVERIFY(*hosts::ClusterFile::read(setup.directory) == existing.cluster);
        setup.directory += "2";
        setup.certificate_days = 0;
        VERIFY_CONTAINS(problem_of(hosts::create_cluster(setup, security::system_time_ns())), "days: must be");
        QVERIFY(!std::filesystem::exists(setup.directory));
    }
};

QByteArray ClusterFileTest::sample() {
    return QByteArray(
               "{'version': 1, 'identity': '00000000000000ab', 'name': 'Pay', 'environment': 'test', 'protocol': 'etcd-2pc', "
               "'participants': 2, 'faults': 0, 'owner_token_hash': 'HASH', 'etcd': {'endpoints': ['192.0.2.9:2379'], 'tls': 'external'}, "
               "'hosts': [{'name': 'h1', 'address': 'pay.example.org', 'gateway': true, 'nodes': ['T', 'A']}, "
               "{'name': 'h2', 'address': '2001:db8::2', 'port': 7405, 'nodes': ['B']}]}")
        .replace('\'', '"')
        .replace("HASH", QByteArray(64, 'c'));
}

INDOUBT_TEST(ClusterFileTest);
#include "cluster_file_test.moc"
