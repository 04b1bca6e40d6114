// SPDX-License-Identifier: GPL-3.0-or-later
// The clusters described in format-fixtures.md, for any test that needs a small but complete data directory.
#pragma once
#include <QDir>
#include <QProcess>
#include <QString>

#include "support/paths.h"

namespace indoubt::tests {

// Unpacks the cluster into a directory of that name in `into`. Returns that directory, or an empty string on failure.
inline QString unpack_cluster(const QString& version, const QString& cluster, const QString& into) {
    QDir(into + "/" + cluster).removeRecursively();  // for example, one of another version
    const int code = QProcess::execute("tar", {"-xzf", in_source("tests/formats/" + version + "/" + cluster + ".tar.gz"), "-C", into});
    return code == 0 ? into + "/" + cluster : QString();
}

}  // namespace indoubt::tests
