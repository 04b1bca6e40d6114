// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/day_field.h"

#include <QCalendarWidget>
#include <QTextCharFormat>
#include <QToolButton>

#include "feed/text/days.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/theme.h"

namespace indoubt::console::shell {

DayField::DayField(QWidget* parent) : QDateEdit(feed::businessToday(), parent) {
    const QDate today = feed::businessToday();
    setMinimumDate(today);
    setCalendarPopup(true);
    setLocale(QLocale::c());
    setDisplayFormat(QStringLiteral("yyyy-MM-dd"));
    auto* calendar = calendarWidget();
    calendar->setVerticalHeaderFormat(QCalendarWidget::NoVerticalHeader);
    const auto& tokens = theme::tokensOf(parent);
    QTextCharFormat plain, gone;
    plain.setForeground(tokens.text);
    gone.setForeground(tokens.onDisabled);
    for (const auto day : {Qt::Saturday, Qt::Sunday}) calendar->setWeekdayTextFormat(day, plain);
    for (QDate day = today.addDays(-today.day() - 6); day < today; day = day.addDays(1)) calendar->setDateTextFormat(day, gone);
    for (const auto& [name, glyph] :
         {std::pair{"qt_calendar_prevmonth", theme::Glyph::ChevronLeft}, {"qt_calendar_nextmonth", theme::Glyph::ChevronRight}})
        if (auto* button = calendar->findChild<QToolButton*>(QLatin1String(name))) button->setIcon(theme::glyphIcon(glyph));
}

std::string DayField::later() const { return date() > feed::businessToday() ? date().toString(Qt::ISODate).toStdString() : std::string(); }

}  // namespace indoubt::console::shell
