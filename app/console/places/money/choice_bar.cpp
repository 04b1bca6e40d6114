// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/choice_bar.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QHBoxLayout>
#include <QPushButton>
#include <utility>

#include "feed/text/localized.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::money {

ChoiceBar::ChoiceBar(QWidget* owner) : QWidget(owner), m_owner(owner) {
    theme::tight<QHBoxLayout>(this, 8)->setAlignment(Qt::AlignLeft);
    hide();
}

void ChoiceBar::offer(const workload::TableFile& file, const std::function<void(const workload::TableAnswers&)>& chosen) {
    constexpr std::size_t buttons_max = 3;
    if (file.choices.size() > buttons_max) {
        auto* list = widgets::comboBox(qPrintable(m_owner->objectName() + QStringLiteral(".choices")),
                                       QCoreApplication::translate("ChoiceBar", "Answer"), this);
        list->setPlaceholderText(QCoreApplication::translate("ChoiceBar", "Choose an answer..."));
        list->setMinimumWidth(420);
        for (const workload::TableChoice& choice : file.choices) list->addItem(feed::localized(choice.label));
        m_buttons << list;
        layout()->addWidget(list);
        connect(list, &QComboBox::activated, this,
                [chosen, choices = file.choices](int index) { chosen(choices.at(static_cast<std::size_t>(index)).answers); });
        return show();
    }
    for (const workload::TableChoice& choice : file.choices) {
        auto* button = widgets::secondaryButton(widgets::buttonText(feed::localized(choice.label)), this);
        m_buttons << button;
        button->setObjectName(m_owner->objectName() + QStringLiteral(".choice%1").arg(m_buttons.size()));
        layout()->addWidget(button);
        connect(button, &QPushButton::clicked, this, [chosen, answers = choice.answers] { chosen(answers); });
    }
    setVisible(!m_buttons.isEmpty());
}

// The click of one of the buttons may be what clears them.
void ChoiceBar::clear() {
    for (QWidget* button : std::exchange(m_buttons, {})) {
        button->hide();
        button->deleteLater();
    }
    hide();
}

}  // namespace indoubt::console::money
