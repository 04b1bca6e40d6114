// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/period_field.h"

#include <QDateEdit>
#include <QHBoxLayout>

#include "feed/text/days.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::money {

// It has no maximum, which would reject the digits of a date that is only half typed.
QDateEdit* pastDayField() {
    auto* field = new QDateEdit(feed::businessToday());
    field->setDisplayFormat(QStringLiteral("yyyy-MM-dd"));
    return field;
}

PeriodField::PeriodField() : m_first(pastDayField()), m_last(pastDayField()) {
    m_first->setObjectName(QStringLiteral("period.first"));
    m_first->setAccessibleName(tr("First day"));
    m_last->setObjectName(QStringLiteral("period.last"));
    m_last->setAccessibleName(tr("Last day"));
    auto* row = theme::padded<QHBoxLayout>(this, {}, 8);
    row->addWidget(m_first, 1);
    row->addWidget(new widgets::TextLabel(QStringLiteral("–"), theme::TextRole::Body, widgets::Ink::Muted, this));
    row->addWidget(m_last, 1);
    setFocusProxy(m_first);
}

books::Period PeriodField::period() const {
    return {m_first->date().toString(Qt::ISODate).toStdString(), m_last->date().toString(Qt::ISODate).toStdString()};
}

QString PeriodField::fileName() const {
    const auto [first, last] = period();
    return QString::fromStdString(first == last ? last : first + "-to-" + last);
}

}  // namespace indoubt::console::money
