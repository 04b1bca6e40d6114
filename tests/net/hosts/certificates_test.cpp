// SPDX-License-Identifier: GPL-3.0-or-later
// The certificates and the verdicts on them are compared with the openssl command.
#include "net/hosts/cluster_folder.h"
#include "net/security/files.h"

using namespace indoubt;
using namespace indoubt::tests;

class CertificatesTest : public QObject {
    Q_OBJECT

    static std::string own_problem(const hosts::ClusterFile& cluster) {
        return problem_of(hosts::check_own_certificate(cluster, security::system_time_ns()));
    }

  private slots:
    void openssl_accepts_a_certificate_for_its_own_roles_only() {
        const ClusterFolder folder;
        const auto verify = [&](const char* host, const char* purpose, const char* name) {
            return folder.openssl(QString("verify -x509_strict -CAfile ca.pem -purpose %1 -verify_hostname %2 %3/host.pem")
                                      .arg(purpose, folder.cluster.host_name(name).c_str(), host));
        };
        VERIFY_CONTAINS(verify("h3", "sslclient", "h3"), ": OK");
        VERIFY_CONTAINS(verify("h2", "sslserver", "gateway"), ": OK");
        VERIFY_CONTAINS(verify("h3", "sslserver", "gateway"), "hostname mismatch");
        VERIFY_CONTAINS(verify("h3", "sslclient", "h1"), "hostname mismatch");
        VERIFY_CONTAINS(folder.openssl("verify -CAfile ca.pem -verify_ip ::1 h3/host.pem"), ": OK");
        const auto own = hosts::check_own_certificate(folder.on("h2"), security::system_time_ns());
        QCOMPARE(own->name, "h2");
        VERIFY_CONTAINS(folder.openssl("x509 -in h2/host.pem -noout -enddate -dateopt iso_8601"),
                        security::validity_text(own->expires_ns).substr(0, 19));
    }

    void each_defect_is_named() {
        const ClusterFolder folder, other;
        const auto host = folder.on("h1");
        const std::string file = host.host_tls().identity_file;
        const QString verify = "verify -CAfile ca.pem h1/host.pem";

        folder.renew(security::system_time_ns() - 2 * hosts::day_ns);
        VERIFY_CONTAINS(own_problem(host), "expired on");
        VERIFY_CONTAINS(folder.openssl(verify), "has expired");
        folder.renew(security::system_time_ns() + 2 * hosts::day_ns);
        VERIFY_CONTAINS(own_problem(host), "is not valid before");
        VERIFY_CONTAINS(folder.openssl(verify), "not yet valid");
        std::filesystem::rename(other.on("h1").host_tls().identity_file, file);
        VERIFY_CONTAINS(own_problem(host), "was not issued by the CA");
        VERIFY_CONTAINS(folder.openssl(verify), "unable to get local issuer");
        std::filesystem::remove(file);
        VERIFY_CONTAINS(own_problem(host), "is missing");

        folder.renew();
        QCOMPARE(own_problem(host), "");
        std::filesystem::permissions(file, std::filesystem::perms::others_read, std::filesystem::perm_options::add);
        VERIFY_CONTAINS(own_problem(host), "chmod 600");
        QVERIFY(security::write_private_file(file, folder.openssl("pkey -in h2/host.pem") + folder.openssl("x509 -in h1/host.pem")).ok());
        VERIFY_CONTAINS(own_problem(host), "does not match");
    }

    void a_new_gateway_needs_a_new_certificate() {
        ClusterFolder folder;
        auto host = folder.on("h3");
        host.hosts[2].gateway = folder.cluster.hosts[2].gateway = true;
        VERIFY_CONTAINS(own_problem(host), "h3 is a gateway");
        folder.renew();
        QCOMPARE(own_problem(host), "");
    }
};

INDOUBT_TEST(CertificatesTest);
#include "certificates_test.moc"
