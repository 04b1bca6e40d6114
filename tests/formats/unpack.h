// SPDX-License-Identifier: GPL-3.0-or-later
// The clusters that format-fixtures.md tells of, for any test that wants a small data directory with everything in it.
#pragma once
#include <QDir>
#include <QProcess>
#include <QString>

#include "support/paths.h"

namespace indoubt::tests {

// Unpacks it into a directory of that name in `into`, which is returned; empty: that failed.
inline QString unpack_cluster(const QString& version, const QString& cluster, const QString& into) {
    QDir(into + "/" + cluster).removeRecursively();  // of another version, say
    const int code = QProcess::execute("tar", {"-xzf", in_source("tests/formats/" + version + "/" + cluster + ".tar.gz"), "-C", into});
    return code == 0 ? into + "/" + cluster : QString();
}

}  // namespace indoubt::tests
