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

QString dayAs(std::string_view day, bool year) {
    QString text = QString::fromUtf8(day.data(), static_cast<qsizetype>(day.size()));
    const QDate date = QDate::fromString(text, Qt::ISODate);
    if (!date.isValid()) return text;
    return QLocale::c().toString(date, year ? Days::tr("d MMMM yyyy", "a date as Qt writes it: 3 January 2027")
                                            : Days::tr("d MMMM", "a date as Qt writes it: 3 January"));
}

}  // namespace

QDate businessToday() { return QDate(1970, 1, 1).addDays(events::day_of_ns(QDateTime::currentMSecsSinceEpoch() * 1'000'000)); }

QString dayText(std::string_view day) { return dayAs(day, true); }

QString dayShort(std::string_view day) {
    constexpr int half_a_year = 180;
    const QDate date = QDate::fromString(QString::fromUtf8(day.data(), static_cast<qsizetype>(day.size())), Qt::ISODate);
    return dayAs(day, !date.isValid() || std::abs(businessToday().daysTo(date)) >= half_a_year);
}

}  // namespace indoubt::console::feed
