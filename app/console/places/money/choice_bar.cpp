// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/choice_bar.h"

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
