// SPDX-License-Identifier: GPL-3.0-or-later
// A private etcd on loopback. Tests inspect and change it with etcdctl, independently of the client under test.
#pragma once
#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>
#include <deque>

#include "net/etcd/coordination.h"

namespace indoubt::tests {

// Unlike QTRY_VERIFY, this does not evaluate the condition again once it holds.
bool eventually(const std::function<bool()>& condition);

class EtcdServer {
  public:
    static bool installed();
    static constexpr const char* missing = "etcd and etcdctl are not installed (Debian: etcd-server, etcd-client)";
    static inline const QString prefix = "/indoubt/00000000000000ab/";

    // Starts the members without waiting for them. With `tls`, the client port requires a certificate from the same CA.
    explicit EtcdServer(int members = 1, QStringList options = {}, std::optional<security::TlsFiles> tls = {});
    ~EtcdServer();

    void start(int member = 0);
    void kill(int member = 0);
    void freeze(int member);
    // These restart the only member on other data.
    void restart_empty();
    bool restart_from_snapshot();
    bool save_snapshot() const;

    // Runs etcdctl. The result is empty if it fails.
    std::optional<QByteArray> ctl(const QStringList& arguments, const QByteArray& input = {}) const;
    // These retry until etcd answers.
    QByteArray value(const QString& key) const;
    QByteArray dump(const QString& folder) const;
    qint64 revision() const;

    etcd::Settings settings(const std::string& host) const;
    std::unique_ptr<etcd::Coordination> join(const std::string& host, bool gateway = true) const;

  private:
    struct Member {
        QString name, client, peer;
        QProcess process;
    };
    QString reserve_address();
    QStringList identity_options(const Member& member) const;
    QByteArray get(const QStringList& arguments) const;

    QTemporaryDir m_directory;
    QStringList m_options;
    std::optional<security::TlsFiles> m_tls;
    std::vector<int> m_reserved;
    std::deque<Member> m_members;
};

inline bool mentions(const Text& text, const char* words) { return text.english().find(words) != std::string::npos; }
inline bool reports(const etcd::Coordination& host, const char* words) {
    if (eventually([&] { return mentions(host.state().problem, words); })) return true;
    qWarning("The problem is: %s", host.state().problem.english().c_str());
    return false;
}

}  // namespace indoubt::tests
