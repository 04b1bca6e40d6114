// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/suggested_rules.h"

#include <QHBoxLayout>
#include <QPushButton>

#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "places/watch/rule_words.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/rest_focus.h"

namespace indoubt::console::watch {

SuggestedRules::SuggestedRules(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("rules.suggested"));
    m_line = new QHBoxLayout(this);
    m_line->setContentsMargins(theme::grid::pad, 6, theme::grid::pad, 6);
    m_line->setSpacing(8);
    m_line->addWidget(new widgets::TextLabel(tr("Suggested rules:"), theme::TextRole::Small, widgets::Ink::Muted, this));
    m_line->addStretch(1);
    hide();
}

void SuggestedRules::offer(const std::vector<rules::Rule>& rules) {
    if (rules == m_rules) return;
    m_rules = rules;
    for (auto* button : std::as_const(m_buttons)) {
        widgets::restFocus(button);
        button->hide();
        button->deleteLater();
    }
    m_buttons.clear();
    for (rules::Rule rule : rules) {
        auto* button = widgets::secondaryButton(limitText(rule), this, true);
        button->setObjectName(QStringLiteral("suggested.") + QString::fromStdString(rule.when).section(u'>', 0, 0));
        m_line->insertWidget(m_line->count() - 1, button);
        m_buttons << button;
        rule.name = feed::localized(base::term(rule.name)).toStdString();
        connect(button, &QPushButton::clicked, this, [this, rule] { emit chosen(rule); });
    }
    setVisible(!rules.empty());
}

void SuggestedRules::allow(const QString& whyNot) {
    for (auto* button : std::as_const(m_buttons)) feed::allow(button, whyNot, tr("Open this rule and test it on the last seven days"));
}

}  // namespace indoubt::console::watch
