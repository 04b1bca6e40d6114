// SPDX-License-Identifier: GPL-3.0-or-later
// indoubtd and indoubtctl as a user has them: processes, exit codes, what they print. Each Daemon has directories of its own, so tests
// see neither each other nor the tester's clusters.
#pragma once
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>
#include <memory>
#include <optional>

#include "support/paths.h"
#include "support/waiting.h"

namespace indoubt::tests {

struct Answer {
    int code = -1;
    QString out, err;
    QJsonObject json() const { return QJsonDocument::fromJson(out.toUtf8()).object(); }
    // With --json: whether a command that changes state may be repeated, because the cluster was still starting.
    bool too_early() const { return code != 0 && (out + err).contains(QRegularExpression("UNAVAILABLE|DEADLINE_EXCEEDED|not the leader")); }
    QByteArray text() const { return QString("exit %1\n%2\n%3").arg(code).arg(out, err).toUtf8(); }
};

class Daemon {
  public:
    // `beside`: in the same user's directories as another, with databases of its own; or, where `data` is given, with those.
    explicit Daemon(QStringList arguments = {}, const Daemon* beside = nullptr, QString data = {})
        : m_home(beside ? beside->m_home : m_directory.path()), m_data(data.isEmpty() ? m_directory.filePath("data") : std::move(data)), m_arguments(std::move(arguments)) {
        start();
    }
    ~Daemon() { stop(); }

    // Of whatever is started from now on.
    QString zone = "UTC";
    std::optional<QString> runtime;           // XDG_RUNTIME_DIR: another one; empty: none, as under cron
    QMap<QString, QString> further;           // variables
    bool up() const { return m_up; }
    QString problem() const { return m_problem; }
    QString data() const { return m_data; }
    QString file(const QString& name) const { return m_directory.filePath(name); }
    QString write(const QString& name, const std::string& text) const {
        QFile out(file(name));
        if (out.open(QIODevice::WriteOnly)) out.write(text.data(), static_cast<qint64>(text.size()));
        return file(name);
    }

    // Moves the business date of a stopped daemon. Only a zone without a name can be a whole day away, and it cannot be stored.
    void follow_zone(const QString& name) {
        zone = name;
        QFile stored(m_data + "/configuration.json");
        if (!stored.open(QIODevice::ReadWrite)) return;
        QJsonObject configuration = QJsonDocument::fromJson(stored.readAll()).object();
        configuration.remove("time_zone");
        stored.resize(0);
        stored.write(QJsonDocument(configuration).toJson());
    }

    void start() {
        m_process = std::make_unique<QProcess>();
        m_process->setProcessEnvironment(environment());
        m_process->start(program("indoubtd"), QStringList{"--data", data(), "--json", "--log-level", "warn"} + m_arguments);
        m_up = m_process->waitForStarted() && m_process->waitForReadyRead(wait_limit_ms);
        const QByteArray ready = m_process->readAllStandardOutput();
        m_ready = QJsonDocument::fromJson(ready).object();
        m_up = m_up && m_ready.value("ready").toBool();
        if (!m_up) {
            m_process->waitForFinished(2000);
            m_problem = QString::fromUtf8(ready + m_process->readAllStandardError());
        }
    }
    QString address() const { return m_ready.value("address").toString(); }
    QString metrics() const { return m_ready.value("metrics").toString(); }  // empty: nobody may ask there
    QString token_file() const { return m_ready.value("token_file").toString(); }
    qint64 process_id() const { return m_process->processId(); }
    void kill() {  // SIGKILL
        m_process->kill();
        m_process->waitForFinished(wait_limit_ms);
    }
    void stop() {
        if (!m_process || m_process->state() == QProcess::NotRunning) return;
        m_process->terminate();
        if (m_process->waitForFinished(wait_limit_ms)) return;
        kill();
        QFAIL("the daemon did not stop after SIGTERM");
    }
    // -1: it still runs, or a signal ended it.
    int wait_for_exit(int ms = wait_limit_ms) {
        const bool over = m_process->state() == QProcess::NotRunning || m_process->waitForFinished(ms);
        return over && m_process->exitStatus() == QProcess::NormalExit ? m_process->exitCode() : -1;
    }

    std::unique_ptr<QProcess> begin(const QStringList& arguments) const {
        auto process = std::make_unique<QProcess>();
        process->setProcessEnvironment(environment());
        process->start(program("indoubtctl"), arguments);
        process->waitForStarted();
        return process;
    }
    // Whoever hangs is ended by the time limit of the test: how long a command takes says nothing on a busy machine.
    Answer ctl(const QStringList& arguments, int ms = 280'000) const {
        const auto process = begin(arguments);
        Answer answer;
        if (process->waitForFinished(ms))
            answer.code = process->exitStatus() == QProcess::NormalExit ? process->exitCode() : -2;
        else
            process->kill();
        answer.out = QString::fromUtf8(process->readAllStandardOutput());
        answer.err = QString::fromUtf8(process->readAllStandardError());
        return answer;
    }
    Answer json(QStringList arguments) const { return ctl(arguments << "--json"); }

    QProcessEnvironment environment() const {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        for (const char* name : {"XDG_RUNTIME_DIR", "XDG_DATA_HOME", "HOME"}) environment.insert(name, m_home);
        for (const char* name : {"INDOUBT_CONNECT", "INDOUBT_TOKEN_FILE"}) environment.remove(name);
        if (runtime && runtime->isEmpty()) environment.remove("XDG_RUNTIME_DIR");
        else if (runtime) environment.insert("XDG_RUNTIME_DIR", *runtime);
        for (auto variable = further.begin(); variable != further.end(); ++variable) environment.insert(variable.key(), variable.value());
        environment.insert("USER", "ana");
        environment.insert("TZ", zone);
        return environment;
    }

    // Sum of all balances in one currency, and of what is on hold.
    qint64 total(const QString& currency, const QString& key = "posted_minor") const {
        qint64 sum = 0;
        const auto accounts = json({"account", "list", "--limit", "100000"}).json().value("accounts").toArray();
        for (const auto& account : accounts)
            if (account.toObject().value("currency").toString() == currency) sum += account.toObject().value(key).toInteger();
        return sum;
    }
    qint64 balance(const QString& account) const { return json({"account", "show", account}).json().value("posted_minor").toInteger(); }

  private:
    QTemporaryDir m_directory;
    QString m_home, m_data;
    QStringList m_arguments;
    std::unique_ptr<QProcess> m_process;
    QJsonObject m_ready;
    bool m_up = false;
    QString m_problem;
};

}  // namespace indoubt::tests
