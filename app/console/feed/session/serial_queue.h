// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include <QThreadPool>

namespace indoubt::console::feed {

// Runs jobs in order on one named thread. Its destructor waits for all of them, so declare it after the members that they use.
class SerialQueue : private QThreadPool {
  public:
    explicit SerialQueue(const char* name) {
        setMaxThreadCount(1);
        setObjectName(QString::fromLatin1(name));
    }
    using QThreadPool::start;
    using QThreadPool::waitForDone;
};

}  // namespace indoubt::console::feed
