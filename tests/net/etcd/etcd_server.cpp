// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/etcd/etcd_server.h"

#include <netinet/in.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <csignal>

namespace indoubt::tests {
namespace {

// Variables such as ETCDCTL_ENDPOINTS or http_proxy must not redirect the programs.
QProcessEnvironment clean_environment() {
    QProcessEnvironment environment;
    environment.insert("PATH", qEnvironmentVariable("PATH"));
    return environment;
}

}  // namespace

bool eventually(const std::function<bool()>& condition) {
    for (const QDeadlineTimer deadline(std::chrono::seconds(90)); !deadline.hasExpired(); QThread::msleep(50))
        if (condition()) return true;
    return false;
}

bool EtcdServer::installed() {
    return !QStandardPaths::findExecutable("etcd").isEmpty() && !QStandardPaths::findExecutable("etcdctl").isEmpty();
}

EtcdServer::EtcdServer(int members, QStringList options, std::optional<security::TlsFiles> tls)
    : m_options(std::move(options)), m_tls(std::move(tls)) {
    if (m_tls) {
        const QString identity = QString::fromStdString(m_tls->identity_file);
        m_options += {"--client-cert-auth", "--cert-file", identity, "--key-file", identity, "--trusted-ca-file", m_tls->ca_file.c_str()};
    }
    if (members == 1) m_options += {"--heartbeat-interval=20", "--election-timeout=200"};  // It starts sooner.
    for (int i = 0; i < members; ++i) {
        Member& member = m_members.emplace_back();
        member.name = "m" + QString::number(i);
        member.client = reserve_address();
        member.peer = "http://" + reserve_address();
    }
    for (int i = 0; i < members; ++i) start(i);
}

EtcdServer::~EtcdServer() {
    for (int i = 0; i < std::ssize(m_members); ++i) kill(i);
    for (const int socket : m_reserved) ::close(socket);
}

// A bound socket that does not listen keeps the port from other tests, while etcd can still listen on it.
QString EtcdServer::reserve_address() {
    const int socket = m_reserved.emplace_back(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    const int on = 1;
    if (::bind(socket, reinterpret_cast<sockaddr*>(&address), size) != 0) qFatal("There is no free port.");
    ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    ::getsockname(socket, reinterpret_cast<sockaddr*>(&address), &size);
    return "127.0.0.1:" + QString::number(ntohs(address.sin_port));
}

QStringList EtcdServer::identity_options(const Member& member) const {
    QStringList cluster;
    for (const Member& each : m_members) cluster << each.name + "=" + each.peer;
    return {"--name=" + member.name, "--data-dir=" + m_directory.filePath(member.name), "--initial-cluster=" + cluster.join(','),
            "--initial-advertise-peer-urls=" + member.peer};
}

void EtcdServer::start(int member) {
    Member& one = m_members.at(member);
    const QString url = (m_tls ? "https://" : "http://") + one.client;
    const QStringList urls{"--listen-peer-urls=" + one.peer, "--listen-client-urls=" + url, "--advertise-client-urls=" + url};
    one.process.setProcessEnvironment(clean_environment());
    one.process.setStandardErrorFile(m_directory.filePath(one.name + ".log"));
    one.process.setChildProcessModifier([] { ::prctl(PR_SET_PDEATHSIG, SIGKILL); });
    one.process.start("etcd", identity_options(one) + urls + m_options);
    if (!one.process.waitForStarted(-1)) qFatal("etcd did not start.");
}

void EtcdServer::kill(int member) {
    m_members.at(member).process.kill();
    m_members.at(member).process.waitForFinished(-1);
}

void EtcdServer::freeze(int member) {
    if (const auto pid = static_cast<pid_t>(m_members.at(member).process.processId()); pid > 0) ::kill(pid, SIGSTOP);
}

void EtcdServer::restart_empty() {
    kill();
    QDir(m_directory.filePath(m_members[0].name)).removeRecursively();
    start();
}

bool EtcdServer::save_snapshot() const { return ctl({"snapshot", "save", m_directory.filePath("snapshot")}).has_value(); }

bool EtcdServer::restart_from_snapshot() {
    kill();
    QDir(m_directory.filePath(m_members[0].name)).removeRecursively();
    const QStringList restore = QStringList{"snapshot", "restore", m_directory.filePath("snapshot")} + identity_options(m_members[0]);
    if (!ctl(restore) && QProcess::execute("etcdutl", restore) != 0) return false;  // etcd 3.6 has moved the command.
    start();
    return true;
}

std::optional<QByteArray> EtcdServer::ctl(const QStringList& arguments, const QByteArray& input) const {
    QProcess process;
    process.setProcessEnvironment(clean_environment());
    process.start("etcdctl", QStringList{"--endpoints=" + m_members[0].client, "--dial-timeout=60s", "--command-timeout=60s"} + arguments);
    process.write(input);
    process.closeWriteChannel();
    if (!process.waitForFinished(-1) || process.exitCode() != 0) return {};
    return process.readAllStandardOutput().trimmed();
}

QByteArray EtcdServer::get(const QStringList& arguments) const {
    std::optional<QByteArray> output;
    if (!eventually([&] { return (output = ctl(QStringList{"get"} + arguments)).has_value(); })) qFatal("etcd does not answer.");
    return *output;
}

QByteArray EtcdServer::value(const QString& key) const { return get({prefix + key, "--print-value-only"}); }

QByteArray EtcdServer::dump(const QString& folder) const { return get({prefix + folder, "--prefix"}); }

qint64 EtcdServer::revision() const { return QJsonDocument::fromJson(get({prefix, "-w", "json"}))["header"]["revision"].toInteger(); }

etcd::Settings EtcdServer::settings(const std::string& host) const {
    etcd::Settings settings{.identity = 0xab, .state_directory = m_directory.filePath(host.c_str()).toStdString()};
    std::filesystem::create_directory(settings.state_directory);
    for (const Member& member : m_members) settings.endpoints.push_back(member.client.toStdString());
    if (m_tls) settings.tls = security::TlsTarget{*m_tls};
    return settings;
}

std::unique_ptr<etcd::Coordination> EtcdServer::join(const std::string& host, bool gateway) const {
    return std::make_unique<etcd::Coordination>(settings(host), etcd::Member{host, host + "-address", gateway}, nullptr);
}

}  // namespace indoubt::tests
