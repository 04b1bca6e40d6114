// SPDX-License-Identifier: GPL-3.0-or-later
// Three PostgreSQL servers of their own for a measurement: databases in a directory that goes with them, loopback only, every commit
// forced to disk, prepared transactions allowed. Nothing of an installed server is touched.
#pragma once
#include <QProcess>
#include <QTemporaryDir>
#include <memory>
#include <string>
#include <vector>

namespace indoubt::tests {

class PostgresServers {
  public:
    // Empty: PostgreSQL is not installed. Debian keeps the programs beside each other, by version.
    static QString programs();

    // Starts `count` of them; problem() says what went wrong. PostgreSQL refuses to run as root: then they run as the user postgres.
    PostgresServers(const QString& programs, int count);
    ~PostgresServers();

    const QString& problem() const { return m_problem; }
    // One each, as libpq takes them: over TCP, and over unix sockets.
    const std::vector<std::string>& loopback() const { return m_loopback; }
    const std::vector<std::string>& sockets() const { return m_sockets; }
    const QStringList& uris() const { return m_uris; }  // the same as loopback(), for indoubtd --accounts

  private:
    bool start(const QString& programs, int number);

    QTemporaryDir m_directory;
    std::vector<std::unique_ptr<QProcess>> m_servers;
    std::vector<std::string> m_loopback, m_sockets;
    QStringList m_uris;
    QString m_problem;
};

}  // namespace indoubt::tests
