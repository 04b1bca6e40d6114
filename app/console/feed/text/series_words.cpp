// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/series_words.h"

#include <QCoreApplication>
#include <QStringList>

namespace indoubt::console::feed {
namespace {

struct SeriesWords {
    Q_DECLARE_TR_FUNCTIONS(SeriesWords)
};

}  // namespace

QString seriesText(const events::Recurrence& series) {
    const QString number = QString::number(series.number), count = QString::number(series.count);
    if (series.is_loan())
        return series.number == 0 ? SeriesWords::tr("loan payout") : SeriesWords::tr("instalment %1 of %2").arg(number, count);
    const QStringList periods{SeriesWords::tr("daily"), SeriesWords::tr("weekly"), SeriesWords::tr("monthly"), SeriesWords::tr("quarterly"),
                              SeriesWords::tr("yearly")};
    const QString period = periods.value(int(series.every) - int(events::Period::day));
    return series.count == 0 ? SeriesWords::tr("%1, payment %2").arg(period, number)
                             : SeriesWords::tr("%1, payment %2 of %3").arg(period, number, count);
}

}  // namespace indoubt::console::feed
