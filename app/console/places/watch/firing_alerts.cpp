// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/firing_alerts.h"

#include <QVBoxLayout>
#include <utility>

#include "feed/text/cause_words.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/rest_focus.h"

namespace indoubt::console::watch {

FiringAlerts::FiringAlerts(const feed::Context& context, QWidget* parent)
    : QWidget(parent), m_context(context), m_head(new widgets::PaneHead(tr("Other alerts"), this)) {
    setObjectName(QStringLiteral("firingAlerts"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto* column = theme::tight<QVBoxLayout>(this);
    column->addWidget(m_head);
    constexpr int max_rows = 3;  // The Alerts page lists all of them.
    for (int i = 0; i < max_rows; ++i) {
        auto* row = new widgets::CountRow(theme::Glyph::Bell, {}, this);
        row->setObjectName(QStringLiteral("firingAlert.%1").arg(i));
        row->setCheckable(false);
        connect(row, &QAbstractButton::clicked, this, [this, i] { emit chosen(m_keys.value(i)); });
        column->addWidget(row);
        m_rows << row;
    }
    hide();
}

void FiringAlerts::setAlerts(const std::vector<view::Cause>& alerts) {
    m_head->setRight(tr("%1 firing").arg(alerts.size()));
    m_keys.clear();
    auto alert = alerts.begin();
    for (auto* row : std::as_const(m_rows)) {
        if (alert == alerts.end()) {
            widgets::restFocus(row);
            row->hide();
            continue;
        }
        const auto words = feed::headOf(m_context.feed->view(), *alert++, m_context.feed->nowHlc(), *m_context.session);
        m_keys << words.key;
        row->setText(words.title);
        row->setShortcut({});  // An ampersand in a rule's name is not a mnemonic.
        row->setValue({});
        row->setAccessibleName(words.sentence);
        row->setToolTip(words.sentence);
        row->show();
    }
    setVisible(!alerts.empty());
    layout()->activate();
}

}  // namespace indoubt::console::watch
