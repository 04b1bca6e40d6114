// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/amount.h"

#include <QPainter>
#include <algorithm>
#include <cmath>
#include <limits>

#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/theme/tokens.h"

namespace indoubt::console::widgets {

using theme::TextRole;

namespace {

struct Parts {
    QString whole, fraction;  // "2,410", ".55"
};

Parts partsOf(const Amount& amount, bool sign) {
    // The magnitude as unsigned: the most negative value has no positive twin.
    const quint64 size = amount.minor < 0 ? ~static_cast<quint64>(amount.minor) + 1 : static_cast<quint64>(amount.minor);
    QString digits = QString::number(size).rightJustified(amount.digits + 1, QLatin1Char('0'));
    const int whole = static_cast<int>(digits.size()) - amount.digits;
    Parts parts{digits.left(whole), amount.digits > 0 ? QLatin1Char('.') + digits.mid(whole) : QString()};
    for (int at = static_cast<int>(parts.whole.size()) - 3; at > 0; at -= 3) parts.whole.insert(at, QLatin1Char(','));
    if (amount.minor < 0)
        parts.whole.prepend(QChar(0x2212));
    else if (amount.minor == std::numeric_limits<qint64>::max())  // a total that overflowed stops here, and is only a lower bound
        parts.whole.prepend(QStringLiteral("\u2265 "));
    else if (sign && amount.minor > 0)
        parts.whole.prepend(QLatin1Char('+'));
    return parts;
}

}  // namespace

QString amountNumber(const Amount& amount, bool sign) {
    const Parts parts = partsOf(amount, sign);
    return parts.whole + parts.fraction;
}

QString amountText(const Amount& amount, bool sign) {
    return amount.currency.isEmpty() ? amountNumber(amount, sign) : amountNumber(amount, sign) + QLatin1Char(' ') + amount.currency;
}

static Parts partsAs(const Amount& amount, const AmountStyle& style) {
    return amount.minor == 0 && style.zeroAsDigit ? Parts{QStringLiteral("0"), {}} : partsOf(amount, style.sign);
}

qreal amountPoint(const QRectF& box, const QFont& font, const Amount& amount, const AmountStyle& style) {
    const Parts parts = partsAs(amount, style);
    const qreal aligned = box.right() - (style.currency ? amountCurrencyColumn : 0) - theme::grid::amountFraction;
    const qreal whole = theme::tabularWidth(font, parts.whole);
    const qreal free = theme::grid::amountFraction - theme::tabularWidth(font, parts.fraction) - amountGap;
    return aligned + std::clamp(std::ceil(box.left() + whole - aligned), 0.0, std::max(0.0, std::floor(free)));  // whole pixels: as sharp as the rest
}

void paintAmount(QPainter& painter, const QRectF& box, const Amount& amount, const theme::Tokens& t, const AmountStyle& style) {
    painter.save();
    const QColor ink = style.ink.isValid() ? style.ink : t.text;
    const bool nothing = amount.minor == 0 && style.zeroAsDigit;
    const Parts parts = partsAs(amount, style);
    const qreal aligned = box.right() - (style.currency ? amountCurrencyColumn : 0) - theme::grid::amountFraction;
    // A number with its first digit cut off is another number: it gives up its column first, then its size.
    const qreal whole = theme::tabularWidth(painter.font(), parts.whole);
    const qreal point = amountPoint(box, painter.font(), amount, style);
    if (const qreal room = point - box.left(); whole > room && room > 0) {
        QFont smaller = painter.font();
        smaller.setPixelSize(std::max(6, static_cast<int>(QFontInfo(smaller).pixelSize() * room / whole)));
        painter.setFont(smaller);
    }
    painter.setPen(nothing ? t.muted : ink);
    theme::drawTabular(painter, QRectF(box.left(), box.top(), point - box.left(), box.height()), Qt::AlignRight | Qt::AlignVCenter,
                       parts.whole);
    theme::drawTabular(painter, QRectF(point, box.top(), aligned + theme::grid::amountFraction - point, box.height()), Qt::AlignLeft | Qt::AlignVCenter,
                       parts.fraction);
    if (style.currency && !nothing) {
        theme::drawTabular(painter, QRectF(box.right() - amountCurrencyColumn, box.top(), amountCurrencyColumn + 4, box.height()),
                           Qt::AlignLeft | Qt::AlignVCenter, amount.currency, TextRole::Axis, style.currencyInk.isValid() ? style.currencyInk : t.muted);
    }
    painter.restore();
}

qreal amountWidth(const QFont& font, const Amount& amount, bool currency) {
    return theme::tabularWidth(font, partsOf(amount, false).whole) + theme::grid::amountFraction + (currency ? amountCurrencyColumn : 0);
}

AmountLabel::AmountLabel(const Amount& amount, TextRole role, QWidget* parent) : QWidget(parent), m_role(role) {
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setAmount(amount);
}

void AmountLabel::setAmount(const Amount& amount) {
    m_amount = amount;
    setAccessibleName(amountText(amount));
    updateGeometry();
    update();
}

QSize AmountLabel::sizeHint() const {
    const QFontMetricsF number(theme::font(m_role));
    const TextRole small = m_role == TextRole::Title || m_role == TextRole::Counter ? TextRole::SmallStrong : TextRole::Axis;
    const qreal currency = QFontMetricsF(theme::font(small)).horizontalAdvance(m_amount.currency);
    return {static_cast<int>(std::ceil(theme::tabularWidth(theme::font(m_role), amountNumber(m_amount)) + 4 + currency)),
            static_cast<int>(std::ceil(number.height()))};
}

void AmountLabel::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.setFont(theme::font(m_role));
    p.setPen(t.text);
    // One baseline for the number and the smaller currency.
    const QFontMetricsF metrics(p.font());
    const qreal base = std::round((height() - metrics.height()) / 2 + metrics.ascent());
    const qreal x = theme::drawTabularAt(p, QPointF(0, base), amountNumber(m_amount)) + 4;
    p.setFont(theme::font(m_role == TextRole::Title || m_role == TextRole::Counter ? TextRole::SmallStrong : TextRole::Axis));
    p.setPen(t.muted);
    p.drawText(QPointF(x, base), m_amount.currency);
}

}  // namespace indoubt::console::widgets
