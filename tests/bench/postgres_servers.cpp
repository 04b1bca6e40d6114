// SPDX-License-Identifier: GPL-3.0-or-later
#include "bench/postgres_servers.h"

#include <QDir>
#include <QFile>
#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

namespace indoubt::tests {

namespace {

QStringList as_postgres(const QStringList& command) {
    if (geteuid() != 0) return command;
    return QStringList{"setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"} + command;
}

QString run(const QStringList& command) {
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(command.first(), command.mid(1));
    const bool ended = process.waitForFinished(60'000) && process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0;
    return ended ? QString() : command.join(' ') + ": " + process.errorString() + "\n" + process.readAll();
}

// One that is free now; 0: none.
int free_port() {
    const int probe = socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    const bool bound = bind(probe, reinterpret_cast<const sockaddr*>(&address), size) == 0 &&
                       getsockname(probe, reinterpret_cast<sockaddr*>(&address), &size) == 0;
    close(probe);
    return bound ? ntohs(address.sin_port) : 0;
}

}  // namespace

QString PostgresServers::programs() {
    const QDir versions("/usr/lib/postgresql");
    const QStringList found = versions.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
    for (auto version = found.rbegin(); version != found.rend(); ++version)
        if (QFile::exists(versions.filePath(*version + "/bin/postgres"))) return versions.filePath(*version + "/bin");
    return {};
}

PostgresServers::PostgresServers(const QString& programs, int count) {
    if (geteuid() == 0) m_problem = run({"chown", "postgres:postgres", m_directory.path()});
    for (int i = 0; i < count && m_problem.isEmpty(); ++i) start(programs, i + 1);
}

PostgresServers::~PostgresServers() {
    for (const auto& server : m_servers) server->terminate();
    for (const auto& server : m_servers)
        if (!server->waitForFinished(20'000)) server->kill(), server->waitForFinished();
}

bool PostgresServers::start(const QString& programs, int number) {
    const QString data = m_directory.filePath(QString::number(number));
    m_problem = run(as_postgres({programs + "/initdb", "-D", data, "-U", "bench", "-A", "trust", "-N"}));
    if (!m_problem.isEmpty()) return false;
    const int port = free_port();
    auto server = std::make_unique<QProcess>();
    server->setProcessChannelMode(QProcess::MergedChannels);
    server->setStandardOutputFile(m_directory.filePath(QString("%1.log").arg(number)));
    QStringList command{programs + "/postgres", "-D", data};
    for (const QString& setting : {QString("port=%1").arg(port), QString("unix_socket_directories=%1").arg(data), QString("listen_addresses=127.0.0.1"),
                                   QString("max_connections=200"), QString("max_prepared_transactions=500"), QString("fsync=on"),
                                   QString("synchronous_commit=on"), QString("shared_buffers=256MB"), QString("max_wal_size=4GB"),
                                   QString("checkpoint_timeout=15min")})
        command << "-c" << setting;
    command = as_postgres(command);
    server->start(command.first(), command.mid(1));
    m_servers.push_back(std::move(server));
    const auto connection = [&](const QString& host) {
        return QString("host=%1 port=%2 user=bench dbname=postgres sslmode=disable gssencmode=disable").arg(host).arg(port).toStdString();
    };
    m_loopback.push_back(connection("127.0.0.1"));
    m_uris << QString("postgresql://bench@127.0.0.1:%1/postgres?sslmode=disable&gssencmode=disable").arg(port);
    m_sockets.push_back(connection(data));

    // pg_isready waits for the answer that a client would get.
    for (int i = 0; i < 100; ++i)
        if (m_problem = run({programs + "/pg_isready", "-q", "-t", "10", "-h", "127.0.0.1", "-p", QString::number(port)}); m_problem.isEmpty()) return true;
        else if (m_servers.back()->waitForFinished(100)) break;
    QFile log(m_directory.filePath(QString("%1.log").arg(number)));
    if (log.open(QIODevice::ReadOnly)) m_problem += log.readAll();
    return false;
}

}  // namespace indoubt::tests
