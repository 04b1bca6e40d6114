// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/cluster_map.h"

#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>
#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "ui/theme/fonts.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/metrics.h"
#include "ui/theme/strokes.h"
#include "ui/theme/style.h"
#include "ui/theme/theme.h"

namespace indoubt::console::watch {

namespace {
constexpr int full_max = 3;  // cards with two lines of figures; more participants get small ones
constexpr int named_max = 9;  // participants whose cards have room for a name
constexpr int design_width = 328, low_height = 200;
constexpr int stacked_height = 54;  // of a narrow card, which has its name below the plate
}  // namespace

// A name that is too wide takes two lines, of which the first is as full as possible. If that is not enough, the name is
// left out: the card keeps the node's letter, and the tooltip has the name.
static QStringList nameLines(const QString& name, const QFontMetrics& metrics, int width) {
    if (metrics.horizontalAdvance(name) <= width) return {name};
    qsizetype end = name.lastIndexOf(u' ');
    while (end > 0 && metrics.horizontalAdvance(name.left(end)) > width) end = name.lastIndexOf(u' ', end - 1);
    if (end <= 0 || metrics.horizontalAdvance(name.mid(end + 1)) > width) return {};
    return {name.left(end), name.mid(end + 1)};
}

static int longestWord(const QString& name) {
    const QFontMetrics metrics(theme::font(theme::TextRole::AxisStrong));
    int width = 0;
    for (const QString& word : name.split(u' ')) width = std::max(width, metrics.horizontalAdvance(word));
    return width;
}

QString cutName(const QString& from, const QString& to, bool bidirectional) {
    return (bidirectional ? ClusterMap::tr("%1 - %2 cut") : ClusterMap::tr("%1 → %2 cut")).arg(from, to);
}

// One direction still works and the other ends at a bar: the two run side by side.
static const QPointF link_apart(4, 0);
static void paintHalfCut(QPainter& painter, const theme::Tokens& tokens, const QPointF& hub, const QPointF& node, bool notHeard) {
    const QPointF way = (node - hub) / std::hypot(node.x() - hub.x(), node.y() - hub.y()) * 2;  // heads stand clear of the boxes
    const auto arrow = [&](const QPointF& from, const QPointF& to, const QPen& pen, bool stopped) {
        const QPointF on = (to - from) / std::hypot(to.x() - from.x(), to.y() - from.y()), across(-on.y(), on.x());
        painter.setPen(pen);
        painter.drawLine(from, to);
        painter.setPen(QPen(pen.color(), pen.widthF()));  // heads and bars are whole, also of a dashed line
        if (stopped) painter.drawLine(to + on * 3 - across * 5, to + on * 3 + across * 5);
        for (const int side : {-1, 1}) painter.drawLine(to, to - on * 5 + across * 3 * side);
    };
    QPen lost(tokens.blocked, 1.8);
    lost.setDashPattern({3, 2});
    const QPointF reach = (node - hub) * 0.45;
    if (notHeard) {
        arrow(hub + link_apart, node + link_apart - way, QPen(tokens.muted, 1.2), false);
        arrow(node - link_apart, node - link_apart - reach, lost, true);
    } else {
        arrow(node + link_apart, hub + link_apart + way, QPen(tokens.muted, 1.2), false);
        arrow(hub - link_apart, hub - link_apart + reach, lost, true);
    }
}

// A message that has not arrived ends halfway, and a lost one at a bar.
static void paintMessage(QPainter& painter, const theme::Tokens& tokens, const MapNode& node, const QPointF& hub, const QPointF& end) {
    const QPointF from = node.inbound ? hub : end, whole = (node.inbound ? end : hub) - from;
    const bool arrived = node.message == MapNode::Message::Received, lost = node.message == MapNode::Message::Lost;
    const QPointF on = whole / std::hypot(whole.x(), whole.y()), across(-on.y(), on.x()), to = from + (arrived ? whole - on * 2 : whole * 0.7);
    painter.setPen(QPen(lost ? tokens.blocked : arrived ? tokens.active : tokens.inDoubt, 2));
    painter.drawLine(from, to);
    for (const int side : {-1, 1}) painter.drawLine(to, lost ? to + across * 5 * side : to - on * 6 + across * 4 * side);
}

ClusterMap::ClusterMap(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("clusterMap"));
    setAccessibleName(tr("Cluster map"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
}

void ClusterMap::setNodes(const QList<MapNode>& nodes) {
    m_nodes = nodes;
    setAccessibleDescription(asText());
    layOut();
    update();
}

void ClusterMap::setSelected(base::NodeId node) {
    m_selected = node;
    update();
}

QString ClusterMap::asText() const {
    QStringList lines;
    for (const auto& node : m_nodes) {
        QString line = QStringLiteral("%1 %2: %3, %4").arg(node.id, node.name, node.first, node.second);
        if (!node.link.isEmpty()) line += tr(", link to the coordinator: %1").arg(node.link);
        for (const QString& cut : {cutText(node), node.apart})
            if (!cut.isEmpty()) line += QStringLiteral(", ") + cut;
        lines << line;
    }
    return lines.join(QStringLiteral("; "));
}

QString ClusterMap::cutText(const MapNode& node) const {
    if (node.cut == MapNode::Cut::None) return {};
    const QString& hub = m_nodes[m_leader].id;
    return cutName(node.cut == MapNode::Cut::NotHeard ? node.id : hub, node.cut == MapNode::Cut::NotHeard ? hub : node.id, node.cut == MapNode::Cut::Both);
}

QRect ClusterMap::nodeRect(base::NodeId node) const {
    for (int i = 0; i < m_boxes.size(); ++i)
        if (m_nodes[i].node == node) return m_boxes[i].toAlignedRect();
    return {};
}

void ClusterMap::layOut() {
    m_boxes.clear();
    if (m_nodes.isEmpty()) return;
    m_managers = std::max(1, static_cast<int>(std::count_if(m_nodes.begin(), m_nodes.end(), [](const MapNode& node) { return node.coordinator; })));
    const auto leader = std::find_if(m_nodes.begin(), m_nodes.begin() + m_managers, [](const MapNode& node) { return node.leads; });
    m_leader = leader == m_nodes.begin() + m_managers ? 0 : static_cast<int>(leader - m_nodes.begin());
    const int participants = static_cast<int>(m_nodes.size()) - m_managers;
    // Below the design's width the names need what the margins have.
    const qreal left = width() < design_width ? 6 : 12, gap = width() < design_width ? 5 : 8, w = width() - 2 * left, cardHeight = 60;
    // The managers share their row by what the plate and the longest word of each name need.
    const qreal managersRoom = std::min(116.0 * m_managers, w - gap * (m_managers - 1));
    QList<qreal> needs;
    for (int i = 0; i < m_managers; ++i) needs << longestWord(m_nodes[i].name) + 34;
    const qreal needed = std::accumulate(needs.begin(), needs.end(), 0.0);
    qreal managerX = left + (w - managersRoom - (m_managers - 1) * gap) / 2;
    for (const qreal need : std::as_const(needs)) {
        m_boxes << QRectF(std::floor(managerX), height() < low_height ? 6 : 18, std::floor(managersRoom * need / needed), m_managers <= full_max ? cardHeight : 32);
        managerX += managersRoom * need / needed + gap;
    }
    if (participants == 0) return;
    const bool full = participants <= full_max;
    const int columns = participants <= 4 ? participants : participants <= named_max ? 3 : 6;
    const int rows = (participants + columns - 1) / columns;
    const bool stacked = participants == 4;
    const qreal cardH = full ? cardHeight : stacked ? stacked_height : 32;
    const qreal total = rows * cardH + (rows - 1) * gap;
    const qreal top = std::max(m_boxes[0].bottom() + (height() < low_height ? 28 : 40), std::min<qreal>(height() - 28 - total, 182.0 + (full ? 0 : -20)));
    for (int row = 0; row < rows; ++row) {
        const int inRow = std::min(columns, participants - row * columns);
        const qreal room = std::min(112.0 * inRow, w - gap * (inRow - 1));
        // Small cards share the row by the longest word of each name.
        QList<qreal> shares;
        for (const MapNode& node : m_nodes.mid(m_managers + row * columns, inRow))
            shares << (full || participants > named_max ? 1 : longestWord(node.name) + (stacked ? 12 : 30));
        const qreal all = std::accumulate(shares.begin(), shares.end(), 0.0);
        qreal x = left + (w - room - (inRow - 1) * gap) / 2;
        for (const qreal share : std::as_const(shares)) {
            m_boxes << QRectF(std::floor(x), std::floor(top + row * (cardH + gap)), std::floor(room * share / all), cardH);
            x += room * share / all + gap;
        }
    }
}

int ClusterMap::at(QPoint pos) const {
    for (int i = 0; i < m_boxes.size(); ++i)
        if (m_boxes[i].contains(pos)) return i;
    return -1;
}

int ClusterMap::linkAt(QPoint pos) const {
    constexpr qreal reach = 10;
    for (int i = m_managers; i < m_boxes.size(); ++i) {
        const QLineF link(m_boxes[m_leader].center().x(), m_boxes[m_leader].bottom(), m_boxes[i].center().x(), m_boxes[i].top());
        const qreal along = (pos.y() - link.y1()) / link.dy();
        if (along >= 0 && along <= 1 && std::abs(link.pointAt(along).x() - pos.x()) <= reach) return i;
    }
    return -1;
}

void ClusterMap::paintLink(QPainter& painter, const theme::Tokens& tokens, const MapNode& node, const QRectF& from, const QRectF& to) const {
    const bool away = node.state == view::NodeState::down || m_nodes[m_leader].state == view::NodeState::down;
    const bool broken = away || node.cut == MapNode::Cut::Both, half = !away && (node.cut == MapNode::Cut::NotHeard || node.cut == MapNode::Cut::Deaf);
    const bool unknown = node.state == view::NodeState::unknown || node.state == view::NodeState::unreachable;
    QPen pen(broken ? tokens.blocked : tokens.muted, broken ? 1.5 : 1.2);
    if (broken || unknown || m_nodes[m_leader].state == view::NodeState::unreachable) pen.setDashPattern({3, 3});
    painter.setPen(pen);
    const QPointF a(from.center().x(), from.bottom()), b(to.center().x(), to.top());
    if (half) paintHalfCut(painter, tokens, a, b, node.cut == MapNode::Cut::NotHeard);
    else painter.drawLine(a, b);
    if (node.message != MapNode::Message::None) {
        paintMessage(painter, tokens, node, a, b);
        const bool room = painter.fontMetrics().horizontalAdvance(node.link) + 4 <= 0.64 * width() / static_cast<qreal>(m_nodes.size() - m_managers);
        if (room) theme::drawCutOut(painter, tokens, a + (b - a) * 0.62, node.link, theme::font(theme::TextRole::Axis), tokens.text);
        return;
    }
    // Words need more room than a number: they stand where the links are further apart.
    const bool words = painter.fontMetrics().horizontalAdvance(node.link) > 30;
    const qsizetype links = m_nodes.size() - m_managers;
    if (words && painter.fontMetrics().horizontalAdvance(node.link) + 4 > 0.64 * width() / static_cast<qreal>(links)) return;  // they would overlap
    const qreal place = half ? (node.cut == MapNode::Cut::NotHeard ? 0.25 : 0.75) : words ? 0.64 : 0.5;
    if (!node.link.isEmpty()) theme::drawCutOut(painter, tokens, a + (b - a) * place + (half ? link_apart : QPointF()), node.link, theme::font(theme::TextRole::Axis), tokens.muted);
}

void ClusterMap::paintNode(QPainter& painter, const theme::Tokens& tokens, const MapNode& node, const QRectF& box) const {
    const bool down = node.state == view::NodeState::down, suspended = node.state == view::NodeState::suspended;
    const bool unknown = node.state == view::NodeState::unknown || node.state == view::NodeState::unreachable;
    const bool selected = node.node == m_selected;
    painter.setBrush(down || node.troubled ? tokens.blockedTint : selected ? tokens.selection : tokens.panel);
    const bool first = m_managers > 1 && node.leads;
    QPen edge(down || node.accountsFail || node.troubled ? tokens.blocked : selected ? tokens.accent : unknown ? tokens.muted : first ? tokens.text : tokens.border, node.troubled ? 2 : down || first ? 1.5 : 1);
    if (down || unknown) edge.setDashPattern({3, 2});
    painter.setPen(edge);
    painter.drawRoundedRect(box.adjusted(0.5, 0.5, -0.5, -0.5), theme::grid::radius, theme::grid::radius);
    const QRectF plate(box.left() + 6, box.top() + 6, 16, 16);
    if (down) theme::paintGlyph(painter, theme::Glyph::Crash, plate, tokens);
    else if (suspended) theme::paintGlyph(painter, theme::Glyph::Suspended, plate, tokens);
    else if (node.accountsFail) theme::paintGlyph(painter, theme::Glyph::Partition, plate, tokens);
    else theme::paintPlate(painter, plate, node.id, tokens);
    painter.setFont(theme::font(theme::TextRole::AxisStrong));
    painter.setPen(tokens.text);
    const bool stacked = static_cast<int>(box.height()) == stacked_height;
    const qreal nameLeft = stacked ? box.left() + 5 : plate.right() + 4, lineHeight = 13;
    const qreal nameWidth = box.right() - nameLeft - (node.coordinator ? 5 : 2);
    // When a status icon replaces the plate, the node's letter precedes the name.
    const QString prefix = down || suspended || node.accountsFail ? node.id + u' ' : QString();
    if (stacked) painter.drawText(plate.translated(plate.width() + 4, 0), Qt::AlignLeft | Qt::AlignVCenter, prefix);
    QStringList lines = nameLines(stacked ? node.name : prefix + node.name, painter.fontMetrics(), static_cast<int>(nameWidth));
    if (lines.isEmpty() && !stacked) lines << prefix;
    qreal top = stacked ? plate.bottom() + 3 : lines.size() == 1 ? box.top() + 8 : box.top() + 3;
    for (const QString& line : lines) {
        painter.drawText(QRectF(nameLeft, top, nameWidth, lineHeight), Qt::AlignLeft | Qt::AlignVCenter | Qt::TextDontClip, line);
        top += lineHeight;
    }
    const bool small = box.height() <= stacked_height;
    if (node.sign != theme::Glyph::None) {
        const QRectF sign(box.right() - 19, small ? box.top() - 7 : box.top() + 28, 16, 16);
        if (small) painter.fillRect(sign, tokens.surface);
        theme::paintGlyph(painter, node.sign, sign, tokens);
    }
    if (small) return;
    painter.setFont(theme::font(theme::TextRole::Axis));
    painter.setPen(down || node.troubled ? tokens.text : tokens.muted);
    const int width = static_cast<int>(box.width()) - 12;
    const QString& second = !node.apart.isEmpty() ? node.apart : node.age.isEmpty() ? node.second : node.age;
    theme::drawTabular(painter, QRectF(box.left() + 6, box.top() + 29, width, 14), Qt::AlignLeft | Qt::AlignVCenter, painter.fontMetrics().elidedText(node.word.isEmpty() ? node.first : node.word, Qt::ElideRight, width));
    theme::drawTabular(painter, QRectF(box.left() + 6, box.top() + 43, width, 14), Qt::AlignLeft | Qt::AlignVCenter, painter.fontMetrics().elidedText(second, Qt::ElideRight, width));
}

void ClusterMap::paintEvent(QPaintEvent*) {
    layOut();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const theme::Tokens& tokens = theme::tokensOf(this);
    painter.fillRect(rect(), tokens.surface);
    // The rows in front cover the links to those behind; links first, then cards.
    for (int i = m_managers; i < m_nodes.size(); ++i) paintLink(painter, tokens, m_nodes[i], m_boxes[m_leader], m_boxes[i]);
    for (int i = 0; i < m_nodes.size(); ++i) {
        paintNode(painter, tokens, m_nodes[i], m_boxes[i]);
        if (hasFocus() && m_nodes[i].node == m_selected) theme::drawFocusRing(painter, m_boxes[i], tokens);
    }
}

void ClusterMap::mousePressEvent(QMouseEvent* event) {
    const int i = at(event->position().toPoint());
    if (i >= 0) emit chosen(m_nodes[i].node);
}

void ClusterMap::contextMenuEvent(QContextMenuEvent* event) {
    int i = at(event->pos());
    if (i < 0) i = linkAt(event->pos());
    if (event->reason() == QContextMenuEvent::Keyboard) {
        const auto selected = std::find_if(m_nodes.begin(), m_nodes.end(), [this](const MapNode& n) { return n.node == m_selected; });
        i = selected == m_nodes.end() ? -1 : static_cast<int>(selected - m_nodes.begin());
    }
    if (i < 0) return;
    emit chosen(m_nodes[i].node);
    emit menuRequested(m_nodes[i].node, event->reason() == QContextMenuEvent::Keyboard ? mapToGlobal(m_boxes[i].center().toPoint()) : event->globalPos());
}

void ClusterMap::move(int by) {
    if (m_nodes.isEmpty()) return;
    int i = 0;
    for (int n = 0; n < m_nodes.size(); ++n)
        if (m_nodes[n].node == m_selected) i = std::clamp(n + by, 0, static_cast<int>(m_nodes.size()) - 1);
    emit chosen(m_nodes[i].node);
}

void ClusterMap::keyPressEvent(QKeyEvent* event) {
    switch (event->key()) {
        case Qt::Key_Left:
        case Qt::Key_Up: move(-1); return;
        case Qt::Key_Right:
        case Qt::Key_Down: move(1); return;
        case Qt::Key_Return:
        case Qt::Key_Enter:
        case Qt::Key_Space: {
            const QRect box = nodeRect(m_selected);
            if (!box.isNull()) emit menuRequested(m_selected, mapToGlobal(box.center()));
            return;
        }
        default: QWidget::keyPressEvent(event);
    }
}

bool ClusterMap::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);
    auto* help = static_cast<QHelpEvent*>(event);
    const int i = at(help->pos());
    if (i < 0) QToolTip::hideText();
    else {
        QStringList lines{m_nodes[i].id + u' ' + m_nodes[i].name, m_nodes[i].first, m_nodes[i].second, cutText(m_nodes[i]), m_nodes[i].apart,
                          m_nodes[i].problem, m_nodes[i].disk};
        lines.removeAll(QString());
        QToolTip::showText(help->globalPos(), lines.join(u'\n'), this);
    }
    return true;
}

}  // namespace indoubt::console::watch
