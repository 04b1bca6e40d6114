// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/netting_picture.h"

#include <QPainter>
#include <QPainterPath>
#include <algorithm>
#include <cmath>
#include <numbers>
#include <set>

#include "feed/text/wording.h"
#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"

namespace indoubt::console::money {

namespace {

constexpr qreal plate_size = 26, widest = 11, thinnest = 1.6;

using Places = std::map<base::NodeId, QPointF>;

void paintPlate(QPainter& painter, const theme::Tokens& tokens, QPointF at, const QString& name, bool agent) {
    painter.setFont(theme::font(theme::TextRole::AxisStrong));
    const qreal width = std::max(plate_size, QFontMetricsF(painter.font()).horizontalAdvance(name) + 12);
    const QRectF box(at.x() - width / 2, at.y() - plate_size / 2, width, plate_size);
    painter.setPen(QPen(tokens.text, 1));
    painter.setBrush(agent ? tokens.text : tokens.panel);
    painter.drawRoundedRect(box, theme::grid::radius, theme::grid::radius);
    painter.setPen(agent ? tokens.surface : tokens.text);
    painter.drawText(box, Qt::AlignCenter, name);
}

// `bend` is how far the arrow curves to the right, which separates two arrows between the same banks. `label` is the position of the amount
// along the arrow, from 0 to 1.
void paintArrow(QPainter& painter, const theme::Tokens& tokens, QPointF from, QPointF to, qreal width, qreal bend, const QString& amount,
                qreal label) {
    const QPointF way = to - from;
    const qreal length = std::hypot(way.x(), way.y());
    if (length < 2 * plate_size) return;
    const QPointF along = way / length, side(-along.y(), along.x());
    const QPointF begin = from + along * plate_size * 0.75 + side * bend * 0.4, tip = to - along * plate_size * 0.75 + side * bend * 0.4;
    const qreal head = width + 7;
    const QPointF neck = tip - along * head, middle = (begin + neck) / 2 + side * bend;
    QPainterPath path(begin);
    path.quadTo(middle, neck);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(tokens.active, width, Qt::SolidLine, Qt::FlatCap));
    painter.drawPath(path);
    painter.setPen(Qt::NoPen);
    painter.setBrush(tokens.active);
    painter.drawPolygon(QPolygonF({tip, neck + side * (width / 2 + 3.5), neck - side * (width / 2 + 3.5)}));
    if (amount.isEmpty()) return;
    painter.setFont(theme::font(theme::TextRole::AxisStrong));
    QPointF at = path.pointAtPercent(label);
    const qreal wide = theme::tabularWidth(painter.font(), amount) + 6;
    if (bend != 0) {  // keep to this side, because the reverse arrow is on the other
        const qreal reach = wide / 2 * std::abs(side.x()) + 8 * std::abs(side.y());
        at += side * std::max(0.0, reach - QPointF::dotProduct(at - from, side) - 2);
    }
    const QRectF box(at.x() - wide / 2, at.y() - 8, wide, 16);
    painter.fillRect(box, tokens.surface);
    painter.setPen(tokens.text);
    theme::drawTabular(painter, box, Qt::AlignCenter, amount);
}

// Places the banks on an ellipse that fills the area, so that the arrows are long enough. The empty id is the centre.
Places around(const QRectF& room, const std::set<base::NodeId>& banks) {
    Places places{{base::NodeId(), QPointF()}};
    QPolygonF all{QPointF()};
    for (std::size_t i = 0; const base::NodeId bank : banks) {
        const qreal angle = 2 * std::numbers::pi * static_cast<qreal>(i++) / static_cast<qreal>(banks.size()) - std::numbers::pi / 2;
        all << (places[bank] = QPointF(std::cos(angle), std::sin(angle)));
    }
    const QRectF bounds = all.boundingRect();
    constexpr qreal edge = plate_size + 12;
    for (auto& [bank, at] : places) {
        const QPointF off = at - bounds.center();
        at = room.center() + QPointF(off.x() * (room.width() - edge) / std::max(bounds.width(), 1.0),
                                     off.y() * (room.height() - edge) / std::max(bounds.height(), 1.0));
    }
    return places;
}

QString number(std::int64_t minor, base::Currency currency) {
    return QString::fromStdString(base::decimal_text(minor, currency.minor_digits(), true));
}

}  // namespace

NettingPicture::NettingPicture(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("nettingPicture"));
    if (auto* theme = theme::Theme::installed()) connect(theme, &theme::Theme::changed, this, qOverload<>(&QWidget::update));
}

void NettingPicture::setScene(NettingScene scene) {
    m_scene = std::move(scene);
    setAccessibleName(headline());
    setAccessibleDescription(asText());
    update();
}

QString NettingPicture::headline() const {
    const std::int64_t left = clearing::to_pay(m_scene.owes);
    const QString after = feed::amountText(left, m_scene.currency);
    if (left == 0 && m_scene.flows.empty()) return tr("Nothing is left to settle.");
    if (m_scene.flows.empty() || clearing::total(m_scene.flows) == left) return tr("%1 remains to be paid.").arg(after);
    const QString pattern = m_scene.example ? tr("Example: netting reduces %1 to %2") : tr("Netting reduces %1 to %2");
    return pattern.arg(feed::amountText(clearing::total(m_scene.flows), m_scene.currency), after);
}

QString NettingPicture::asText() const {
    QStringList parts;
    for (const auto& flow : m_scene.flows)
        parts
            << tr("%1 to %2: %3").arg(feed::qs(flow.from.name()), feed::qs(flow.to.name()), feed::amountText(flow.minor, m_scene.currency));
    return parts.join(QStringLiteral("; "));
}

void NettingPicture::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const theme::Tokens& tokens = theme::tokensOf(this);
    painter.fillRect(rect(), tokens.surface);
    const QRectF all = QRectF(rect()).adjusted(theme::grid::pad, 8, -theme::grid::pad, -8);
    const auto text = [&](const QRectF& box, int flags, theme::TextRole role, const QColor& ink, const QString& words) {
        painter.setFont(theme::font(role));
        painter.setPen(ink);
        painter.drawText(box, flags, QFontMetricsF(painter.font()).elidedText(words, Qt::ElideRight, box.width()));
    };
    text({all.left(), all.top(), all.width(), 26}, Qt::AlignLeft | Qt::AlignVCenter, theme::TextRole::Title, tokens.text, headline());
    if (m_scene.example)
        text({all.left(), all.top() + 26, all.width(), 18}, Qt::AlignLeft | Qt::AlignVCenter, theme::TextRole::Small, tokens.muted,
             tr("The banks and amounts are invented."));
    const std::int64_t left = clearing::to_pay(m_scene.owes);
    if (left == 0 && m_scene.flows.empty()) return;

    std::set<base::NodeId> banks;
    for (const auto& flow : m_scene.flows) banks.insert({flow.from, flow.to});
    for (const auto& [bank, minor] : m_scene.owes) banks.insert(bank);
    constexpr qreal caption = 18, largest_side = 360;
    const qreal top = all.top() + (m_scene.example ? 46 : 32), side = std::min(all.width() / 2, largest_side);
    const qreal half = m_scene.flows.empty() ? 0 : side, begin = all.center().x() - (half + side) / 2;
    // Keep each diagram roughly square, so that its caption is directly below it.
    const QRectF before(begin, top, half - 8, std::min(all.bottom() - top - caption, std::max(side, 240.0))),
        after(begin + half, top, side, before.height());
    std::int64_t largest = left;
    for (const auto& flow : m_scene.flows) largest = std::max(largest, flow.minor);
    const auto width = [largest](std::int64_t minor) {
        return std::max(thinnest, widest * static_cast<qreal>(minor) / static_cast<qreal>(std::max<std::int64_t>(largest, 1)));
    };
    const bool legible = banks.size() <= 3;
    if (half != 0) {
        const Places places = around(before, banks);
        for (const auto& flow : m_scene.flows)
            paintArrow(painter, tokens, places.at(flow.from), places.at(flow.to), width(flow.minor), 13,
                       legible ? number(flow.minor, m_scene.currency) : QString(), 0.4);
        for (const base::NodeId bank : banks) paintPlate(painter, tokens, places.at(bank), feed::qs(bank.name()), false);
        text({before.left(), before.bottom(), before.width(), caption}, Qt::AlignCenter, theme::TextRole::Small, tokens.muted,
             tr("gross payments"));
    }
    const Places places = around(after, banks);
    const QPointF centre = places.at(base::NodeId());
    for (const auto& [bank, minor] : m_scene.owes) {
        if (minor == 0) continue;
        const QPointF at = places.at(bank);
        paintArrow(painter, tokens, minor > 0 ? at : centre, minor > 0 ? centre : at, width(std::abs(minor)), 0,
                   number(std::abs(minor), m_scene.currency), 0.5);
    }
    for (const base::NodeId bank : banks) paintPlate(painter, tokens, places.at(bank), feed::qs(bank.name()), false);
    paintPlate(painter, tokens, centre, tr("at %1").arg(feed::qs(m_scene.agent.name())), true);
    text({after.left(), after.bottom(), after.width(), caption}, Qt::AlignCenter, theme::TextRole::Small, tokens.muted,
         tr("net amounts to pay"));
}

}  // namespace indoubt::console::money
