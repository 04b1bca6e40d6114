// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/background.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QSettings>
#include <QStandardPaths>
#include <csignal>
#include <thread>

#include "client/api/contexts.h"
#include "client/maintenance/daemon_process.h"
#include "net/security/files.h"
#include "net/security/registry.h"
#include "net/security/token.h"
#include "storage/disk/directory_files.h"

namespace indoubt::console::shell {

namespace {

constexpr const char* backgroundKey = "cluster/background";
constexpr std::chrono::milliseconds daemonPollInterval{50};

QString daemonLog(const QString& directory) { return directory + QStringLiteral("/daemon.log"); }

std::filesystem::path autostartEntry(const QString& directory) {
    constexpr std::size_t nameDigits = 12;
    const std::string id = security::hash_of_token(QDir(directory).canonicalPath().toStdString()).substr(0, nameDigits);
    return client::contexts_file().parent_path().parent_path() / "autostart" / ("indoubt-" + id + ".desktop");
}

// The Desktop Entry Specification escapes an argument twice: once inside its quotes, and once as a part of the key's value.
QString entryValue(QString text) { return text.replace(u'\\', QLatin1String("\\\\")).replace(u'\n', QLatin1String("\\n")); }

QString entryArgument(QString text) {
    static const QRegularExpression reserved(QStringLiteral("([\"`$\\\\])"));
    return u'"' + entryValue(text.replace(reserved, QStringLiteral("\\\\1")).replace(u'%', QLatin1String("%%"))) + u'"';
}

}  // namespace

base::Result<QString> daemonProgram() {
    const QString program = QStandardPaths::findExecutable(QString::fromStdString(maintenance::daemon_path()));
    if (program.isEmpty()) return base::not_found(msg("indoubtd is not installed, or is still being built"));
    return program;
}

base::Result<qint64> launchDaemon(const QString& directory, int memoryMb) {
    const auto program = daemonProgram();
    if (!program) return program.error();
    const QString path = QDir(directory).absolutePath();
    QProcess daemon;
    daemon.setProgram(*program);
    daemon.setArguments({QStringLiteral("--data"), path, QStringLiteral("--memory"), QString::number(memoryMb)});
    daemon.setStandardInputFile(QProcess::nullDevice());
    daemon.setStandardOutputFile(QProcess::nullDevice());
    daemon.setStandardErrorFile(daemonLog(path), QIODevice::Append);
    qint64 process = 0;
    if (!daemon.startDetached(&process)) return base::unavailable(base::verbatim(daemon.errorString().toStdString()));
    QSettings().setValue(backgroundKey, path);
    return process;
}

base::Result<> awaitDaemon(const QString& directory, qint64 process) {
    for (const QDeadlineTimer limit(std::chrono::minutes(2)); daemonOn(directory) != process && !limit.hasExpired();) {
        if (security::process_started(process) == 0)
            return base::unavailable(base::verbatim(maintenance::last_output_line(daemonLog(directory).toStdString())));
        std::this_thread::sleep_for(daemonPollInterval);
    }
    return base::Ok{};
}

qint64 daemonOn(const QString& directory) {
    for (const security::RunningCluster& cluster : security::running_clusters()) {
        std::error_code error;
        if (!std::filesystem::equivalent(cluster.data_directory, directory.toStdString(), error)) continue;
        if (storage::first_line("/proc/" + std::to_string(cluster.pid) + "/comm") == "indoubtd") return cluster.pid;
    }
    return 0;
}

base::Result<> stopDaemon(qint64 process, const std::stop_token& stop) {
    if (process <= 0 || ::kill(static_cast<pid_t>(process), SIGTERM) != 0) return base::not_found(msg("the daemon is not running"));
    while (security::process_started(process) != 0 && !stop.stop_requested()) std::this_thread::sleep_for(daemonPollInterval);
    if (security::process_started(process) != 0) return base::unavailable(msg("the request was cancelled"));
    return base::Ok{};
}

QString backgroundDirectory() { return QSettings().value(backgroundKey).toString(); }

bool startsAtLogin(const QString& directory) {
    // A desktop's settings turn an entry off with one of these keys, instead of deleting it.
    static const QRegularExpression disabled(QStringLiteral(R"(^\s*(Hidden\s*=\s*true|X-GNOME-Autostart-enabled\s*=\s*false)\s*$)"),
                                             QRegularExpression::MultilineOption);
    QFile entry(autostartEntry(directory));
    return entry.open(QIODevice::ReadOnly) && !QString::fromUtf8(entry.readAll()).contains(disabled);
}

base::Result<> setStartsAtLogin(const QString& directory, bool starts) {
    const std::filesystem::path file = autostartEntry(directory);
    std::error_code error;
    starts ? std::filesystem::create_directories(file.parent_path(), error) : std::filesystem::remove(file, error);
    if (error) return base::unavailable(msg("cannot use %1: %2", file.string(), base::verbatim(error.message())));
    if (!starts) return base::Ok{};
    const auto program = daemonProgram();
    if (!program) return program.error();
    const QString path = QDir(directory).absolutePath();
    QSettings().setValue(backgroundKey, path);
    const QString entry =
        QStringLiteral("[Desktop Entry]\nType=Application\nName=Indoubt (%1)\nIcon=indoubt\nPath=%2\nExec=%3 --data %4\n");
    return security::write_private_file(
        file, entry.arg(entryValue(QDir(path).dirName()), entryValue(path), entryArgument(*program), entryArgument(path)).toStdString());
}

}  // namespace indoubt::console::shell
