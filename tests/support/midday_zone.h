// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include <QDateTime>
#include <ctime>

namespace indoubt::tests {

// Selects a time zone in which it is now between 12:00 and 13:00, so that the local date cannot change during a test. Create it before
// anything that starts a thread. The destructor restores the previous zone.
class MiddayZone {
  public:
    MiddayZone() {
        const int hours_west = QDateTime::currentDateTimeUtc().time().hour() - 12;
        qputenv("TZ", "MID" + QByteArray::number(hours_west));
        ::tzset();
    }
    MiddayZone(const MiddayZone&) = delete;
    MiddayZone& operator=(const MiddayZone&) = delete;
    ~MiddayZone() {
        if (m_was_set)
            qputenv("TZ", m_previous);
        else
            qunsetenv("TZ");
        ::tzset();
    }

  private:
    const bool m_was_set = qEnvironmentVariableIsSet("TZ");
    const QByteArray m_previous = qgetenv("TZ");
};

}  // namespace indoubt::tests
