// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/days.h"

#include <QCoreApplication>
#include <QDate>
#include <QDateTime>
#include <QLocale>

#include "events/likeness.h"

namespace indoubt::console::feed {

namespace {

struct Days {
    Q_DECLARE_TR_FUNCTIONS(Days)
};

}  // namespace

QDate businessToday() { return QDate(1970, 1, 1).addDays(events::day_of_ns(QDateTime::currentMSecsSinceEpoch() * 1'000'000)); }

QString dayText(std::string_view day) { return QString::fromUtf8(day.data(), static_cast<qsizetype>(day.size())); }

QString spelledDay(std::string_view day) {
    const QDate date = QDate::fromString(dayText(day), Qt::ISODate);
    return date.isValid() ? QLocale::c().toString(date, Days::tr("d MMMM yyyy", "a date as Qt writes it: 3 January 2027")) : dayText(day);
}

}  // namespace indoubt::console::feed
