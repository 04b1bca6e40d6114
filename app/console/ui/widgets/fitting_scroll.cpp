// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/fitting_scroll.h"

#include <QEvent>
#include <algorithm>
#include <utility>

#include "ui/theme/style.h"

namespace indoubt::console::widgets {

FittingScroll::FittingScroll(QWidget* content, int least, int most, QWidget* parent) : QScrollArea(parent), m_least(least), m_most(most) {
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::NoFocus);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Maximum);
    theme::setBarOverMargin(this);
    QSizePolicy policy = content->sizePolicy();
    policy.setHorizontalPolicy(QSizePolicy::Ignored);
    content->setSizePolicy(policy);
    setWidget(content);
    viewport()->setAutoFillBackground(false);
    content->setAutoFillBackground(false);
}

QSize FittingScroll::sizeHint() const {
    const int wrapped = widget()->heightForWidth(width());
    return {0, std::min(m_most, wrapped >= 0 ? wrapped : widget()->sizeHint().height())};
}

QSize FittingScroll::minimumSizeHint() const { return {0, std::min(m_least, sizeHint().height())}; }

bool FittingScroll::event(QEvent* event) {
    const bool handled = QScrollArea::event(event);
    if (event->type() != QEvent::LayoutRequest && event->type() != QEvent::Resize && event->type() != QEvent::Show) return handled;
    const int wanted = sizeHint().height();
    if (std::exchange(m_wanted, wanted) != wanted) updateGeometry();
    return handled;
}

}  // namespace indoubt::console::widgets
