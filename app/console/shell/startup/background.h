// SPDX-License-Identifier: GPL-3.0-or-later
// Runs one of this user's clusters in `indoubtd`, so that it outlasts the window.
#pragma once
#include <QString>
#include <stop_token>

#include "base/result.h"

namespace indoubt::console::shell {

base::Result<QString> daemonProgram();
// Returns the process id. Call it on the GUI thread, because the daemon inherits the calling thread's priority.
base::Result<qint64> launchDaemon(const QString& directory, int memoryMb);
// Blocks until the daemon serves the directory, or has been starting for two minutes. If it ends, the error is its last message.
base::Result<> awaitDaemon(const QString& directory, qint64 process);
qint64 daemonOn(const QString& directory);                               // 0 if none runs there; a console does not count
base::Result<> stopDaemon(qint64 process, const std::stop_token& stop);  // Blocks until it has ended.

QString backgroundDirectory();  // of the cluster that this console last left running, or set to start at login

// These use an XDG autostart entry.
bool startsAtLogin(const QString& directory);
base::Result<> setStartsAtLogin(const QString& directory, bool starts);

}  // namespace indoubt::console::shell
