// SPDX-License-Identifier: GPL-3.0-or-later
// A row for every protocol that may carry a payment in one process, with three managers where it has several.
#pragma once
#include <QtTest>

#include "engine/commit/machine.h"

namespace indoubt::tests {

inline void safe_protocols(bool with_default) {
    QTest::addColumn<QString>("protocol");
    QTest::addColumn<int>("faults");
    for (const commit::Protocol& protocol : commit::protocols()) {
        if (!protocol.payments || protocol.declared.uses_store || (!with_default && protocol.name == "2pc-pa")) continue;
        const QString name = QString::fromUtf8(protocol.name.data(), static_cast<qsizetype>(protocol.name.size()));
        QTest::newRow(qPrintable(name)) << name << (protocol.opens || protocol.make_group ? 1 : 0);
    }
}

}  // namespace indoubt::tests
