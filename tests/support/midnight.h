// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include <QDateTime>
#include <QThread>

namespace indoubt::tests {

// For a test whose daemon runs in UTC and whose date must not change. In the last minute of a day, this waits for the next day.
inline void avoid_utc_midnight() {
    while (QDateTime::currentDateTimeUtc().time() >= QTime(23, 59)) QThread::msleep(200);
}

}  // namespace indoubt::tests
