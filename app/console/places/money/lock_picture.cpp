// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/lock_picture.h"

#include <QHelpEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>
#include <QTimer>
#include <QToolTip>
#include <algorithm>
#include <utility>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"

namespace indoubt::console::money {

namespace {

constexpr int link_width = 112, link_height = 38, link_gap = 26;
constexpr int title_top = 8, title_height = 18, links_top = title_top + title_height + 4, chain_height = links_top + link_height + 4;

void paintLink(QPainter& painter, const theme::Tokens& tokens, const ChainLink& link, const QRectF& box, bool selected) {
    painter.setBrush(selected ? tokens.selection : tokens.panel);
    painter.setPen(QPen(selected ? tokens.accent : tokens.border, 1));
    painter.drawRoundedRect(box.adjusted(0.5, 0.5, -0.5, -0.5), theme::grid::radius, theme::grid::radius);
    const QRectF inside = box.adjusted(7, 3, -6, -3);
    qreal left = inside.left();
    if (link.glyph != theme::Glyph::None) {
        theme::paintGlyph(painter, link.glyph, QRectF(left, inside.center().y() - 8, 16, 16), tokens);
        left += 21;
    }
    const auto line = [&](const QString& text, theme::TextRole role, const QColor& ink, qreal top) {
        const QRectF room(left, top, inside.right() - left, inside.height() / 2);
        painter.setFont(theme::font(role));
        painter.setPen(ink);
        const QString fitted = QFontMetricsF(painter.font()).elidedText(text, Qt::ElideRight, room.width());
        theme::drawTabular(painter, room, Qt::AlignLeft | Qt::AlignVCenter, fitted);
    };
    line(link.reference, theme::TextRole::AxisStrong, tokens.text, inside.top());
    line(link.words, theme::TextRole::Axis, tokens.muted, inside.center().y());
}

QFont moreFont() {
    QFont font = theme::font(theme::TextRole::Small);
    font.setUnderline(true);
    return font;
}

}  // namespace

LockPicture::LockPicture(QWidget* parent) : QAbstractScrollArea(parent), m_rest(new QTimer(this)) {
    constexpr int rest_ms = 8000;  // the same time for which a resting pointer holds a list still
    setObjectName(QStringLiteral("lockPicture"));
    setAccessibleName(tr("Lock queue"));
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setMouseTracking(true);
    m_rest->setSingleShot(true);
    m_rest->setInterval(rest_ms);
    connect(m_rest, &QTimer::timeout, this, &LockPicture::letGo);
    if (auto* theme = theme::Theme::installed()) connect(theme, &theme::Theme::changed, viewport(), qOverload<>(&QWidget::update));
}

void LockPicture::setChains(int count, Chains chains) {
    m_count = count;
    m_chains = std::move(chains);
    setRange();
    viewport()->update();
}

void LockPicture::setRange() {
    verticalScrollBar()->setPageStep(viewport()->height());
    verticalScrollBar()->setSingleStep(chain_height / 2);
    verticalScrollBar()->setRange(0, std::max(0, m_count * chain_height + title_top - viewport()->height()));
}

void LockPicture::showChain(int chain) {
    const int top = chain * chain_height, lowest = top + chain_height + title_top - viewport()->height();
    verticalScrollBar()->setValue(std::min(top, std::max(lowest, verticalScrollBar()->value())));
}

bool LockPicture::holds() const { return m_rest->isActive(); }

QSize LockPicture::minimumSizeHint() const { return {120, chain_height + title_top}; }

QString LockPicture::asText(int chain) const {
    const LockChain asked = m_chains(chain);
    QStringList links;
    for (const int link : shown(asked)) {
        const ChainLink one = asked.link(link);
        links << one.reference + u' ' + one.words;
    }
    return asked.title + QStringLiteral(": ") + links.join(QStringLiteral(" ← "));
}

// The links shown, from left to right. They always include the first one, and the selected one with its predecessors.
QList<int> LockPicture::shown(const LockChain& chain) const {
    const int room = std::max(1, (viewport()->width() - 2 * theme::grid::pad + link_gap) / (link_width + link_gap));
    QList<int> links;
    for (int i = 0; i < std::min(room, chain.links); ++i) links << i;
    if (chain.selected >= links.size() && room > 1)
        for (int i = 1; i < room; ++i) links[i] = chain.selected - room + 1 + i;
    return links;
}

QRect LockPicture::lineRect(int chain) const {
    return {0, chain * chain_height - verticalScrollBar()->value(), viewport()->width(), chain_height};
}

QRect LockPicture::boxRect(int chain, qsizetype place) const {
    return {theme::grid::pad + static_cast<int>(place) * (link_width + link_gap), lineRect(chain).top() + links_top, link_width,
            link_height};
}

QRect LockPicture::linkRect(int chain, int link) const {
    const qsizetype place = shown(m_chains(chain)).indexOf(link);
    return place < 0 ? QRect() : boxRect(chain, place);
}

QRect LockPicture::moreRect(int chain) const {
    const LockChain asked = m_chains(chain);
    const auto hidden = asked.links - shown(asked).size();
    if (hidden <= 0) return {};
    const int width = QFontMetrics(moreFont()).horizontalAdvance(tr("%1 more waiting").arg(theme::groupedNumber(hidden)));
    return {viewport()->width() - theme::grid::pad - width, lineRect(chain).top() + title_top, width, title_height};
}

std::optional<LockPicture::Target> LockPicture::at(QPoint pos) const {
    const int chain = (pos.y() + verticalScrollBar()->value()) / chain_height;
    if (pos.y() < 0 || chain >= m_count) return {};
    const QList<int> links = shown(m_chains(chain));
    for (qsizetype place = 0; place < links.size(); ++place)
        if (boxRect(chain, place).contains(pos)) return Target{chain, links[place], false};
    if (!moreRect(chain).contains(pos)) return {};
    // Continues after the last visible link. At the end, wraps around to those that the selection has pushed out of view.
    const int next = links.last() + 1 < m_chains(chain).links ? links.last() + 1 : 1;
    return Target{chain, next, true};
}

void LockPicture::paintChain(QPainter& painter, int index) const {
    const theme::Tokens& tokens = theme::tokensOf(this);
    const LockChain chain = m_chains(index);
    const QList<int> links = shown(chain);
    const QRect more = moreRect(index);
    if (!more.isNull()) {
        painter.setFont(moreFont());
        painter.setPen(tokens.accent);
        painter.drawText(more, Qt::AlignLeft | Qt::AlignVCenter,
                         tr("%1 more waiting").arg(theme::groupedNumber(chain.links - links.size())));
    }
    const QRect title(theme::grid::pad, lineRect(index).top() + title_top,
                      (more.isNull() ? viewport()->width() : more.left()) - 2 * theme::grid::pad, title_height);
    painter.setFont(theme::font(theme::TextRole::Small));
    painter.setPen(tokens.muted);
    painter.drawText(title, Qt::AlignLeft | Qt::AlignVCenter, painter.fontMetrics().elidedText(chain.title, Qt::ElideRight, title.width()));
    for (qsizetype i = 0; i < links.size(); ++i) {
        const QRectF box = boxRect(index, i);
        paintLink(painter, tokens, chain.link(links[i]), box, links[i] == chain.selected);
        if (i == 0) continue;
        // An arrow points from a waiter to its blocker. It is dotted if links between them are hidden.
        const QPointF to(box.left() - link_gap + 4, box.center().y()), from(box.left() - 3, box.center().y());
        QPen pen(tokens.muted, 1.2);
        painter.setPen(pen);
        for (const int side : {-1, 1}) painter.drawLine(to, to + QPointF(5, 3.5 * side));
        if (links[i] != links[i - 1] + 1) pen.setDashPattern({1, 3});
        painter.setPen(pen);
        painter.drawLine(from, to);
    }
}

void LockPicture::paintEvent(QPaintEvent*) {
    QPainter painter(viewport());
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(viewport()->rect(), theme::tokensOf(this).surface);
    const int first = verticalScrollBar()->value() / chain_height;
    for (int chain = first; chain < m_count && lineRect(chain).top() < viewport()->height(); ++chain) paintChain(painter, chain);
}

void LockPicture::resizeEvent(QResizeEvent* event) {
    QAbstractScrollArea::resizeEvent(event);
    setRange();
}

void LockPicture::mouseReleaseEvent(QMouseEvent* event) {
    const auto target = at(event->position().toPoint());
    if (!target || event->button() != Qt::LeftButton) return;
    if (target->more)
        emit moreWanted(target->chain, target->link);
    else
        emit chosen(target->chain, target->link);
}

bool LockPicture::viewportEvent(QEvent* event) {
    const auto type = event->type();
    if (type == QEvent::MouseMove || type == QEvent::Wheel || type == QEvent::MouseButtonPress) m_rest->start();
    if (type == QEvent::MouseMove)
        viewport()->setCursor(at(static_cast<QMouseEvent*>(event)->position().toPoint()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (type == QEvent::Leave && holds()) {
        m_rest->stop();
        emit letGo();
    }
    if (type != QEvent::ToolTip) return QAbstractScrollArea::viewportEvent(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    if (const auto target = at(help->pos()); target && !target->more) {
        const ChainLink link = m_chains(target->chain).link(target->link);
        QToolTip::showText(help->globalPos(), link.reference + u'\n' + link.words, this);
    } else {
        QToolTip::hideText();
    }
    return true;
}

}  // namespace indoubt::console::money
