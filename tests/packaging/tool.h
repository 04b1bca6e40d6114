// SPDX-License-Identifier: GPL-3.0-or-later
// Runs external programs as a user or a packager would.
#pragma once
#include <QDir>
#include <QFile>
#include <QProcess>
#include <QProcessEnvironment>
#include <QStandardPaths>
#include <QStringList>

#include "support/paths.h"

namespace indoubt::tests {

struct ToolResult {
    int code = -1;
    QString out, err;
    QByteArray text() const { return QStringLiteral("exit %1\n%2\n%3").arg(code).arg(out.right(6000), err.right(6000)).toUtf8(); }
};

inline ToolResult run_tool(const QString& name, const QStringList& arguments, const QString& directory = {}, const QString& input = {},
                           int ms = 500'000) {
    QProcess process;
    if (!directory.isEmpty()) process.setWorkingDirectory(directory);
    process.start(name, arguments);
    process.write(input.toUtf8());
    process.closeWriteChannel();
    ToolResult answer;
    if (process.waitForFinished(ms) && process.exitStatus() == QProcess::NormalExit)
        answer.code = process.exitCode();
    else
        process.kill();
    answer.out = QString::fromUtf8(process.readAllStandardOutput());
    answer.err = QString::fromUtf8(process.readAllStandardError());
    return answer;
}

inline bool has_tool(const QString& name) { return !QStandardPaths::findExecutable(name).isEmpty(); }

inline QString text_of(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}
inline bool write_text(const QString& path, const QString& text) {
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(text.toUtf8()) >= 0;
}

// Where this test was built.
inline QString build_directory() { return QDir::cleanPath(program("indoubtctl") + "/../.."); }

}  // namespace indoubt::tests
