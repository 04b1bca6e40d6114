// SPDX-License-Identifier: GPL-3.0-or-later
// The files of a new cluster with the hosts h1 (T, A), h2 (T2, B) and h3 (T3, C).
#pragma once
#include <QProcess>
#include <QTemporaryDir>

#include "net/hosts/setup.h"
#include "net/security/authority.h"
#include "support/test_main.h"

#define VERIFY_CONTAINS(text, part)                                       \
    do {                                                                  \
        const std::string actual = (text);                                \
        QVERIFY2(actual.find(part) != std::string::npos, actual.c_str()); \
    } while (false)

namespace indoubt::tests {

template <class T>
std::string problem_of(const base::Result<T>& result) {
    return result ? "" : result.error().message.english();
}

struct ClusterFolder {
    ClusterFolder() {
        const hosts::Setup setup{.directory = temporary.filePath("pay").toStdString(),
                                 .hosts = {{"h1", "127.0.0.1", 7400}, {"h2", "127.0.0.1", 7500}, {"h3", "::1", 7400}},
                                 .etcd = true};
        cluster = hosts::create_cluster(setup, security::system_time_ns()).value();
    }
    hosts::ClusterFile on(const std::string& host) const { return hosts::ClusterFile::read(cluster.directory / host).value(); }
    security::Authority authority() const { return {cluster.directory / "ca.pem", cluster.directory / "ca.key"}; }
    void renew(std::int64_t now_ns = security::system_time_ns()) const { hosts::renew_certificates(cluster, 1, now_ns).value(); }

    // Runs the openssl command in the cluster's directory, and returns all its output.
    std::string openssl(const QString& arguments) const {
        QProcess process;
        process.setWorkingDirectory(cluster.directory.c_str());
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.setStandardInputFile(QProcess::nullDevice());
        process.start("openssl", arguments.split(' '));
        process.waitForFinished(60'000);
        return process.readAll().toStdString();
    }

    QTemporaryDir temporary;
    hosts::ClusterFile cluster;
};

}  // namespace indoubt::tests
