// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/repeat_field.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QSpinBox>

#include "ui/theme/metrics.h"

namespace indoubt::console::shell {

RepeatField::RepeatField(QWidget* parent) : QWidget(parent), m_period(new QComboBox(this)), m_count(new QSpinBox(this)) {
    m_period->setObjectName("newPayment.repeat");
    m_period->setAccessibleName(tr("Repeat"));
    // The positions are the values of events::Period.
    m_period->addItems({tr("only once"), tr("every day"), tr("every week"), tr("every month"), tr("every quarter"), tr("every year")});
    m_count->setObjectName("newPayment.count");
    m_count->setAccessibleName(tr("Number of payments"));
    m_count->setRange(0, 100'000);
    m_count->setSpecialValueText(tr("until it is cancelled"));
    m_count->setPrefix(tr("payments in all:") + u' ');
    m_count->hide();
    auto* row = theme::tight<QHBoxLayout>(this, 8);
    row->addWidget(m_period, 1);
    row->addWidget(m_count, 1);
    connect(m_period, &QComboBox::currentIndexChanged, m_count, [this](int index) { m_count->setVisible(index > 0); });
    connect(m_period, &QComboBox::currentIndexChanged, this, &RepeatField::changed);
    connect(m_count, &QSpinBox::valueChanged, this, &RepeatField::changed);
}

std::shared_ptr<const events::Recurrence> RepeatField::series() const {
    if (m_period->currentIndex() == 0) return nullptr;
    return std::make_shared<const events::Recurrence>(
        events::Recurrence{static_cast<events::Period>(m_period->currentIndex()), static_cast<std::uint32_t>(m_count->value())});
}

}  // namespace indoubt::console::shell
