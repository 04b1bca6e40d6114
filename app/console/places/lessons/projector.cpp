// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/projector.h"

#include <QPainter>
#include <QStyleOptionSlider>

#include "lessons/figure/figure.h"
#include "ui/theme/theme.h"

namespace indoubt::console::teaching {

namespace {

// The standard slider is too faint for a projector, especially in the dark theme.
class ProjectorSlider : public QSlider {
  public:
    explicit ProjectorSlider(QWidget* parent) : QSlider(Qt::Horizontal, parent) { setFixedHeight(24); }

  protected:
    void paintEvent(QPaintEvent*) override {
        const theme::Tokens& tokens = theme::tokensOf(this);
        QStyleOptionSlider option;
        initStyleOption(&option);
        const QPointF handle(QRectF(style()->subControlRect(QStyle::CC_Slider, &option, QStyle::SC_SliderHandle, this)).center().x(),
                             height() / 2.0);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.fillRect(QRectF(0, handle.y() - 1, width(), 2), tokens.muted);
        painter.fillRect(QRectF(0, handle.y() - 2, handle.x(), 4), tokens.accent);
        painter.setPen(hasFocus() ? QPen(tokens.text, 2) : QPen(Qt::NoPen));
        painter.setBrush(tokens.accent);
        painter.drawEllipse(handle, 6, 6);
    }
};

}  // namespace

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

QSlider* projectorSlider(const char* name, QWidget* parent) {
    auto* slider = new ProjectorSlider(parent);
    slider->setObjectName(QLatin1String(name));
    slider->setFocusPolicy(Qt::TabFocus);
    return slider;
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
