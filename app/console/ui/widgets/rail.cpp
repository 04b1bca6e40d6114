// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/rail.h"

#include <QAbstractButton>
#include <QButtonGroup>
#include <QKeyEvent>
#include <QPainter>
#include <algorithm>
#include <cmath>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style_paint.h"
#include "ui/theme/theme.h"
#include "ui/widgets/accessible.h"

namespace indoubt::console::widgets {

using theme::TextRole;
namespace grid = theme::grid;

class RailButton : public QAbstractButton {
  public:
    RailButton(const QString& placeId, theme::Glyph glyph, const QString& label, QWidget* parent)
        : QAbstractButton(parent), id(placeId), icon(glyph) {
        setText(label);
        setObjectName(QStringLiteral("rail.%1").arg(placeId));
        setAccessibleName(label);
        setCheckable(true);
        setFocusPolicy(Qt::TabFocus);
        setProperty("indoubtRingInside", true);
        setAttribute(Qt::WA_Hover);
        describe(this, QAccessible::PageTab);
    }
    void setBadge(qint64 count) {
        badge = count;
        setAccessibleDescription(count > 0 ? QObject::tr("%1 waiting").arg(count) : QString());
        update();
    }
    const QString id;
    const theme::Glyph icon;
    qint64 badge = 0;
    QSize sizeHint() const override { return {grid::rail, grid::railItem}; }

  protected:
    // The arrow keys open the neighbouring place. QAbstractButton would only mark its button.
    void keyPressEvent(QKeyEvent* event) override {
        if (event->key() < Qt::Key_Left || event->key() > Qt::Key_Down) return QAbstractButton::keyPressEvent(event);
        QList<QAbstractButton*> shown = group()->buttons();
        shown.removeIf([](const QWidget* item) { return item->isHidden(); });
        const int step = event->key() == Qt::Key_Left || event->key() == Qt::Key_Up ? -1 : 1;
        QAbstractButton* next = shown[(shown.indexOf(this) + step + shown.size()) % shown.size()];
        next->click();
        next->setFocus(Qt::TabFocusReason);  // The place takes the focus when it opens.
    }
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const theme::Tokens& t = theme::tokensOf(this);
        const bool chosen = isChecked();
        if (chosen) {
            // The chosen place opens into the pane: no edge on that side.
            p.fillRect(rect(), t.surface);
            p.fillRect(QRect(0, 0, width(), 1), t.border);
            p.fillRect(QRect(0, height() - 1, width(), 1), t.border);
            p.fillRect(QRect(0, 0, 3, height()), t.accent);
        } else {
            p.fillRect(rect(), underMouse() ? t.rowHover : t.panel);
            p.fillRect(QRect(width() - 1, 0, 1, height()), t.border);
        }
        const QColor ink = chosen ? t.accent : t.muted;
        // A number never covers the sign: that makes way for it.
        const qreal middle = (width() - 20) / 2.0;
        theme::paintGlyph(p, icon, QRectF(badge > 0 ? std::min(middle, std::floor(badgeBox().left() - 23)) : middle, 8, 20, 20), t, ink);
        const QFont f = theme::font(chosen ? TextRole::AxisStrong : TextRole::Axis);
        p.setFont(f);
        p.setPen(chosen ? t.text : t.muted);
        p.drawText(QRect(2, 30, width() - 4, 17), Qt::AlignCenter, QFontMetrics(f).elidedText(text(), Qt::ElideRight, width() - 6));
        if (badge > 0) paintBadge(p, t);
    }

  private:
    QString number() const {
        if (badge > 99'999) return QStringLiteral("99k+");
        return badge > 9'999 ? QStringLiteral("%1k").arg(badge / 1000) : theme::groupedNumber(badge);  // the whole number is in the description
    }
    QRectF badgeBox() const {
        const qreal w = std::max(16.0, theme::tabularWidth(theme::font(TextRole::AxisStrong), number()) + 8);
        return {width() - 1 - w, 6, w, 15};
    }
    void paintBadge(QPainter& p, const theme::Tokens& t) const {
        theme::paint::box(p, badgeBox(), t.surface, t.blocked, 3.5);
        theme::drawTabular(p, badgeBox(), Qt::AlignCenter, number(), TextRole::AxisStrong, t.text);
    }
};

Rail::Rail(QWidget* parent) : QWidget(parent), m_group(new QButtonGroup(this)) {
    setFixedWidth(grid::rail);
    setAccessibleName(tr("Views"));
    describe(this, QAccessible::PageTabList);
}

void Rail::addItem(const QString& id, theme::Glyph icon, const QString& label) {
    auto* item = new RailButton(id, icon, label, this);
    item->setToolTip(tr("%1 (Ctrl+%2)").arg(label).arg(m_buttons.size() + 1));
    m_group->addButton(item);
    m_buttons.append(item);
    connect(item, &QAbstractButton::clicked, this, [this, id] { emit chosen(id); });
    if (m_buttons.size() == 1) item->setChecked(true);
    item->show();
    place();
}

RailButton* Rail::button(const QString& id) const {
    for (RailButton* item : m_buttons)
        if (item->id == id) return item;
    return nullptr;
}

void Rail::setItemVisible(const QString& id, bool visible) {
    if (RailButton* item = button(id)) {
        item->setVisible(visible);
        place();
    }
}

void Rail::setCurrent(const QString& id) {
    if (RailButton* item = button(id)) item->setChecked(true);
}

QString Rail::current() const {
    const auto* item = static_cast<RailButton*>(m_group->checkedButton());
    return item == nullptr ? QString() : item->id;
}

QStringList Rail::items() const {
    QStringList ids;
    for (const RailButton* item : m_buttons)
        if (item->isVisibleTo(this)) ids << item->id;
    return ids;
}

void Rail::setBadge(const QString& id, qint64 count) {
    if (RailButton* item = button(id)) item->setBadge(count);
}

QSize Rail::sizeHint() const { return {grid::rail, grid::railItem * static_cast<int>(m_buttons.size())}; }

void Rail::place() {
    int y = 0;
    for (RailButton* item : m_buttons) {
        if (!item->isVisibleTo(this)) continue;
        item->setGeometry(0, y - 1, grid::rail, grid::railItem);  // The band above provides the first upper edge.
        y += grid::railItem;
    }
}

void Rail::resizeEvent(QResizeEvent*) { place(); }

void Rail::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.fillRect(rect(), t.panel);
    p.fillRect(QRect(width() - 1, 0, 1, height()), t.border);
}

}  // namespace indoubt::console::widgets
