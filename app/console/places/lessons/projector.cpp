// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/projector.h"

#include <QPainter>

#include "lessons/figure/figure.h"
#include "ui/theme/theme.h"

namespace indoubt::console::teaching {

QFont projectorFont(bool bold) { return projectorFont(static_cast<int>(lessons::figure_text_px), bold); }

QFont projectorFont(int pixels, bool bold) {
    QFont font = theme::font(bold ? theme::TextRole::Strong : theme::TextRole::Body);
    font.setPixelSize(pixels);
    return font;
}

QPushButton* projectorButton(const char* name, const QString& text, QWidget* parent) {
    auto* button = new QPushButton(widgets::buttonText(text), parent);
    button->setObjectName(QLatin1String(name));
    button->setFont(projectorFont());
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

widgets::WholeText* projectorLabel(const char* name, const QFont& font, QWidget* parent) {
    auto* label = new widgets::WholeText(theme::TextRole::Body, widgets::Ink::Text, parent);
    label->setObjectName(QLatin1String(name));
    label->setFont(font);
    return label;
}

QMenu* projectorMenu(QWidget* parent) {
    auto* menu = new QMenu(parent);
    menu->setFont(projectorFont());
    return menu;
}

QScrollArea* scrolling(QWidget* contents, QWidget* parent) {
    auto* area = new QScrollArea(parent);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidgetResizable(true);
    area->setWidget(contents);
    contents->setBackgroundRole(QPalette::Base);
    return area;
}

Banner::Banner(const char* name, QWidget* parent) : WholeText(theme::TextRole::Body, widgets::Ink::Text, parent) {
    setObjectName(QLatin1String(name));
    setContentsMargins(14, 3, 8, 3);
    hide();
}

void Banner::announce(const QString& message, bool warning) {
    m_warning = warning;
    setFont(projectorFont(warning));
    setText(message);
    setVisible(!message.isEmpty());
}

void Banner::paintEvent(QPaintEvent* event) {
    const theme::Tokens& tokens = theme::tokensOf(this);
    QPainter painter(this);
    painter.fillRect(rect(), m_warning ? tokens.blockedTint : tokens.panel);
    painter.fillRect(0, 0, 6, height(), m_warning ? tokens.blocked : tokens.muted);
    painter.end();
    WholeText::paintEvent(event);
}

}  // namespace indoubt::console::teaching
