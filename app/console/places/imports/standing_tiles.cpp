// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/imports/standing_tiles.h"

#include <QHBoxLayout>
#include <QPainter>
#include <cmath>

#include "feed/text/days.h"
#include "feed/text/wording.h"
#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"

namespace indoubt::console::imports {

using theme::TextRole;
namespace grid = theme::grid;

namespace {
constexpr int tile_height = 52, tile_least = 112, words_left = 34;
}

StandingTile::StandingTile(Standing standing, QWidget* parent) : QAbstractButton(parent), m_standing(standing) {
    setObjectName(QStringLiteral("standing.%1").arg(int(standing)));
    setCheckable(true);
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setProperty("indoubtRingInside", true);
    setFixedHeight(tile_height);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

void StandingTile::setTotal(const Total& total, const QString& word) {
    setText(word);
    m_count = feed::countText(total.payments);
    m_sums = feed::amountsText(total.sums);
    setAccessibleName(QStringLiteral("%1: %2, %3").arg(word, m_count, m_sums));
    setToolTip(QStringLiteral("%1  %2").arg(m_count, m_sums));
    updateGeometry();
    update();
}

QSize StandingTile::sizeHint() const {
    const qreal below =
        theme::tabularWidth(theme::font(TextRole::Name), m_count) + 8 + theme::tabularWidth(theme::font(TextRole::Small), m_sums);
    const qreal above = theme::tabularWidth(theme::font(TextRole::Small), text());
    return {std::max(tile_least, words_left + static_cast<int>(std::ceil(std::max(above, below))) + grid::pad + 4), tile_height};
}

QSize StandingTile::minimumSizeHint() const { return {tile_least, tile_height}; }

void StandingTile::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.fillRect(rect(), isChecked() ? t.selection : underMouse() && isEnabled() ? t.rowHover : t.surface);
    if (isChecked()) p.fillRect(QRect(0, height() - 2, width(), 2), t.accent);
    p.fillRect(QRect(width() - 1, 0, 1, height()), t.divider);
    theme::paintGlyph(p, glyphOf(m_standing), QRectF(grid::pad, 8, 16, 16), t);
    const qreal room = width() - words_left - grid::cellPad;
    p.setFont(theme::font(TextRole::Small));
    p.setPen(t.muted);
    theme::drawTabular(p, QRectF(words_left, 6, room, 20), Qt::AlignLeft | Qt::AlignVCenter,
                       QFontMetricsF(p.font()).elidedText(text(), Qt::ElideRight, room + 1));
    p.setFont(theme::font(TextRole::Name));
    p.setPen(t.text);
    theme::drawTabular(p, QRectF(words_left, 25, room, 20), Qt::AlignLeft | Qt::AlignVCenter, m_count);
    const qreal used = theme::tabularWidth(p.font(), m_count) + 8;
    p.setFont(theme::font(TextRole::Small));
    if (room - used > 24)
        theme::drawTabular(p, QRectF(words_left + used, 26, room - used, 20), Qt::AlignLeft | Qt::AlignVCenter,
                           QFontMetricsF(p.font()).elidedText(m_sums, Qt::ElideRight, room - used + 1));
}

StandingTiles::StandingTiles(QWidget* parent) : QWidget(parent) {
    auto* row = theme::padded<QHBoxLayout>(this, {0, 0, 0, 1}, 0);
    for (std::size_t i = 0; i < standings; ++i) {
        auto* tile = new StandingTile(static_cast<Standing>(i), this);
        tile->hide();
        row->addWidget(tile);
        m_tiles << tile;
        connect(tile, &QAbstractButton::clicked, this, [this, tile](bool on) {
            const auto only = on ? std::optional(tile->standing()) : std::nullopt;
            setChosen(only);
            emit chosen(only);
        });
    }
    row->addStretch(1);
    setFixedHeight(tile_height + 1);
}

void StandingTiles::setTotals(const Totals& totals, const std::string& day) {
    for (auto* tile : m_tiles) {
        const Total& total = in(totals, tile->standing());
        const bool kept = tile->standing() == Standing::Ahead && !day.empty();
        tile->setTotal(total, kept ? tr("scheduled for %1").arg(feed::dayText(day)) : totalWordOf(tile->standing()));
        tile->setVisible(total.payments > 0);
    }
}

void StandingTiles::setChosen(std::optional<Standing> standing) {
    for (auto* tile : m_tiles) tile->setChecked(standing == tile->standing());
}

void StandingTiles::setPressable(bool pressable) {
    for (auto* tile : m_tiles) tile->setEnabled(pressable);
}

void StandingTiles::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.fillRect(rect(), t.surface);
    p.fillRect(QRect(0, height() - 1, width(), 1), t.border);
}

}  // namespace indoubt::console::imports
