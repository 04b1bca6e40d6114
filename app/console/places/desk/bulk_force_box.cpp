// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/bulk_force_box.h"

#include <QBoxLayout>
#include <QPushButton>
#include <algorithm>

#include "feed/actions/may_order.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/rest_focus.h"
#include "view/advice/closing.h"
#include "view/fold/view.h"
#include "view/fold/xa.h"

namespace indoubt::console::desk {

BulkForceBox::Applicable BulkForceBox::applicableTo(const view::View& view, const std::vector<base::Xid>& payments) {
    Applicable applicable{};
    for (std::size_t i = 0; i < resolutions.size(); ++i) {
        const batch::Resolution resolution = resolutions.at(i);
        applicable.at(i) = std::ranges::any_of(payments, [&](const base::Xid& xid) {
            const auto payment = view.find(xid);
            if (!payment || view::is_xa(xid) || !(resolution.closes ? payment->forced_open() : payment->open())) return false;
            const auto outcome = resolution.commit ? events::Outcome::commit : events::Outcome::abort;
            const auto plan = (resolution.closes ? advice::plan_closing : advice::plan_whole)(view, *payment, outcome).report;
            return plan.refusal.empty() && !plan.way.empty();
        });
    }
    return applicable;
}

BulkForceBox::BulkForceBox(QWidget* parent)
    : QWidget(parent),
      m_rows(new QBoxLayout(QBoxLayout::TopToBottom)),
      m_caution(new widgets::TextLabel(tr("Force only if the coordinator cannot return. A preview shows the worst case first."),
                                       theme::TextRole::Small, widgets::Ink::Text, this)) {
    setObjectName(QStringLiteral("manyForce"));
    m_caution->setWordWrap(true);
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    outer->addWidget(new widgets::PaneHead(tr("Force or close"), this));
    auto* lines = theme::padded<QVBoxLayout>(nullptr, {14, 10, 14, 12}, 8);
    lines->addWidget(m_caution);
    lines->addLayout(m_rows);
    outer->addLayout(lines);

    const std::array names{"manyRollBack", "manyCommit", "manyCloseUnpaid", "manyClosePaid"};
    const std::array labels{tr("Roll back..."), tr("Commit..."), tr("Close as unpaid..."), tr("Close as paid...")};
    const std::array descriptions{tr("Roll back the selected payments..."), tr("Commit the selected payments..."),
                                  tr("Close the selected payments as unpaid..."), tr("Close the selected payments as paid...")};
    QHBoxLayout* row = nullptr;
    for (std::size_t i = 0; i < resolutions.size(); ++i) {
        if (i % 2 == 0) m_rows->addLayout(row = new QHBoxLayout);
        auto* made = m_buttons.at(i) = widgets::secondaryButton(labels.at(i), this, true);
        made->setObjectName(QLatin1String(names.at(i)));
        made->setAccessibleName(descriptions.at(i));
        made->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        connect(made, &QPushButton::clicked, this, [this, i] { emit chosen(resolutions.at(i)); });
        row->addWidget(made, 1);
    }
}

void BulkForceBox::offer(const Applicable& applicable, const QString& whyOff) {
    const std::array whyNot{tr("None of these payments can be rolled back."), tr("None of these payments can be committed."),
                            tr("No case can be closed as unpaid. Closing needs a forced outcome and a known decision."),
                            tr("No case can be closed as paid. Closing needs a forced outcome and a known decision.")};
    for (std::size_t i = 0; i < resolutions.size(); ++i) {
        const QString why = !whyOff.isEmpty() || applicable.at(i) ? whyOff : whyNot.at(i);
        if (!why.isEmpty()) widgets::restFocus(m_buttons.at(i));
        feed::allow(m_buttons.at(i), why);
    }
}

QPushButton* BulkForceBox::firstEnabled() const {
    const auto found = std::ranges::find_if(m_buttons, &QPushButton::isEnabled);
    return found == m_buttons.end() ? nullptr : *found;
}

void BulkForceBox::setWide(bool wide) {
    m_rows->setDirection(wide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_caution->setVisible(!wide);
}

}  // namespace indoubt::console::desk
