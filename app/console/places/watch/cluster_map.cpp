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
#include "ui/widgets/accessible.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/rest_focus.h"

namespace indoubt::console::watch {

namespace {
constexpr int full_max = 3;  // cards with a figure; more participants get small ones
constexpr int named_max = 9;  // participants whose cards have room for a name
constexpr int design_width = 328, card_height = 48, menu_size = theme::grid::minimumTarget;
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

ClusterMap::ClusterMap(QWidget* parent) : QWidget(parent), m_more(widgets::linkButton({}, this)) {
    setObjectName(QStringLiteral("clusterMap"));
    setAccessibleName(tr("Cluster map"));
    widgets::describe(this, QAccessible::Graphic);
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    widgets::letFocusRest(this);
    m_more->setObjectName(QStringLiteral("moreFaults"));
    m_more->hide();
    connect(m_more, &QAbstractButton::clicked, this, &ClusterMap::allFaultsRequested);
}

void ClusterMap::setNodes(const QList<MapNode>& nodes) {
    m_nodes = nodes;
    while (m_menus.size() > nodes.size()) delete m_menus.takeLast();
    while (m_menus.size() < nodes.size()) {
        auto* button = widgets::iconButton(theme::Glyph::More, {}, this);
        button->setFocusPolicy(Qt::NoFocus);  // Enter on the map opens the same menu.
        connect(button, &QAbstractButton::clicked, this, [this, button, i = m_menus.size()] { emit menuRequested(m_nodes[i].node, button->mapToGlobal(button->rect().bottomLeft())); });
        button->show();
        m_menus << button;
    }
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        m_menus[i]->setObjectName(QStringLiteral("nodeMenu.") + nodes[i].id);
        m_menus[i]->setAccessibleName(tr("Actions for %1").arg(nodes[i].id));
        m_menus[i]->setToolTip(m_menus[i]->accessibleName());
    }
    setAccessibleDescription(asText());
    layOut();
    update();
}

void ClusterMap::setFaults(const QList<MapFault>& faults) {
    if (faults == m_faults) return;
    QList<QAbstractButton*> tags;
    for (const MapFault& fault : faults) {
        if (const qsizetype known = m_faults.indexOf(fault); known >= 0) {
            tags << std::exchange(m_tags[known], nullptr);
            continue;
        }
        auto* tag = new widgets::FaultTag(fault.text, this);
        tag->setObjectName(QStringLiteral("fault.%1").arg(fault.id));
        tag->setToolTip(fault.description);
        tag->setEnabled(fault.removable);
        connect(tag, &QAbstractButton::clicked, this, [this, id = fault.id] { emit removalRequested(id); });
        tags << tag;
    }
    for (QAbstractButton* gone : std::exchange(m_tags, tags)) {
        if (gone == nullptr) continue;
        widgets::restFocus(gone);
        gone->hide();
        gone->deleteLater();
    }
    m_faults = faults;
    placeFaults();
}

// A tag stands as near to its target's card as the other tags and the votes allow.
void ClusterMap::placeFaults() {
    constexpr int line = theme::grid::minimumTarget;
    if (m_boxes.size() <= m_managers) return;
    QList<int> rows;
    const int top = static_cast<int>(m_boxes[m_leader].bottom()) + 1, votes = static_cast<int>(votePlace(m_managers).y());
    for (int y = static_cast<int>(m_boxes[m_managers].top()) - line - 1; y >= (inOneRow() ? votes + 8 : top + line); y -= line) rows << y;
    if (!inOneRow() || top + line <= votes - 8) rows << top;
    QList<QRect> taken;
    int hidden = 0;
    for (qsizetype i = 0; i < m_faults.size(); ++i) {
        const auto found = std::ranges::find(m_nodes, m_faults[i].target, &MapNode::node);
        const qsizetype target = found == m_nodes.end() ? m_leader : found - m_nodes.begin();
        QList<int> order = rows;
        if (target < m_managers) std::ranges::reverse(order);
        QRect place({}, m_tags[i]->sizeHint());
        place.moveLeft(std::max(2, std::min(static_cast<int>(m_boxes[target].center().x()) - place.width() / 2, width() - place.width() - 2)));
        const bool fits = std::ranges::any_of(order, [&](int y) {
            place.moveTop(y);
            return std::ranges::none_of(taken, [&](const QRect& other) { return other.intersects(place); });
        });
        if (fits) taken << place;
        hidden += fits ? 0 : 1;
        m_tags[i]->setGeometry(place);
        m_tags[i]->setVisible(fits);
    }
    m_more->setText(hidden == 1 ? tr("1 more fault") : tr("%1 more faults").arg(hidden));
    m_more->setGeometry(QRect({4, 2}, m_more->sizeHint()));
    m_more->setVisible(hidden > 0);
}

// On the link, or on the card's edge where other cards cover the link.
QPointF ClusterMap::votePlace(int node) const {
    const QRectF& box = m_boxes[node];
    if (!inOneRow()) return {box.right() - 18, box.top() - 1};
    const QLineF link(m_boxes[m_leader].center().x(), m_boxes[m_leader].bottom(), box.center().x(), box.top());
    return link.pointAt(link.dy() < 70 ? 0.3 : 0.42);
}

void ClusterMap::resizeEvent(QResizeEvent*) { layOut(); }

void ClusterMap::setSelected(base::NodeId node) {
    m_selected = node;
    update();
}

QString ClusterMap::asText() const {
    QStringList lines;
    for (const auto& node : m_nodes) {
        QString line = QStringLiteral("%1 %2: %3, %4").arg(node.id, node.name, node.first, node.second);
        if (node.vote != theme::VoteMark::None) line += QStringLiteral(", ") + tr("vote: %1").arg(theme::voteWord(node.vote));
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
    const qreal left = width() < design_width ? 6 : 8, gap = width() < design_width ? 5 : 8, w = width() - 2 * left;
    // The managers share their row by what the plate and the longest word of each name need.
    const qreal managersRoom = std::min(132.0 * m_managers, w - gap * (m_managers - 1));
    QList<qreal> needs;
    for (int i = 0; i < m_managers; ++i) needs << longestWord(m_nodes[i].name) + 34;
    const qreal needed = std::accumulate(needs.begin(), needs.end(), 0.0);
    qreal managerX = left + (w - managersRoom - (m_managers - 1) * gap) / 2;
    for (const qreal need : std::as_const(needs)) {
        m_boxes << QRectF(std::floor(managerX), 6, std::floor(managersRoom * need / needed), m_managers <= full_max ? card_height : 32);
        managerX += managersRoom * need / needed + gap;
    }
    const bool full = participants <= full_max;
    const int columns = participants <= 4 ? std::max(participants, 1) : participants <= named_max ? 3 : 6;
    const int rows = (participants + columns - 1) / columns;
    const bool stacked = participants == 4;
    const qreal cardH = full ? card_height : stacked ? stacked_height : 32;
    const qreal total = rows * cardH + (rows - 1) * gap;
    const qreal top = std::max(m_boxes[0].bottom() + 26, std::min<qreal>(height() - 6 - total, 200));
    for (int row = 0; row < rows; ++row) {
        const int inRow = std::min(columns, participants - row * columns);
        const qreal room = std::min(132.0 * inRow, w - gap * (inRow - 1));
        // Small cards share the row by the longest word of each name.
        QList<qreal> shares;
        for (const MapNode& node : m_nodes.mid(m_managers + row * columns, inRow))
            shares << (full || participants > named_max ? 1 : longestWord(node.name) + (stacked ? 12 : 30 + menu_size));
        const qreal all = std::accumulate(shares.begin(), shares.end(), 0.0);
        qreal x = left + (w - room - (inRow - 1) * gap) / 2;
        for (const qreal share : std::as_const(shares)) {
            m_boxes << QRectF(std::floor(x), std::floor(top + row * (cardH + gap)), std::floor(room * share / all), cardH);
            x += room * share / all + gap;
        }
    }
    for (qsizetype i = 0; i < m_boxes.size(); ++i) {
        const QRect box = m_boxes[i].toRect();
        m_menus[i]->setGeometry(box.right() - menu_size, box.height() == card_height ? box.bottom() - menu_size : box.top() + 3, menu_size, menu_size);
    }
    placeFaults();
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
    const qreal nameWidth = box.right() - nameLeft - (box.height() < card_height ? menu_size : 2);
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
    if (static_cast<int>(box.height()) != card_height) return;
    painter.setFont(theme::font(node.troubled ? theme::TextRole::AxisStrong : theme::TextRole::Axis));
    painter.setPen(down || node.troubled ? tokens.text : tokens.muted);
    const QRectF figure(box.left() + 6, box.top() + 29, box.width() - 6 - menu_size, 14);
    const bool withoutAge = (down || suspended) && theme::tabularWidth(painter.font(), node.first) > figure.width();
    theme::drawTabular(painter, figure, Qt::AlignLeft | Qt::AlignVCenter, theme::elidedTabular(painter.font(), withoutAge ? node.first.section(u' ', 0, 0) : node.first, figure.width()));
}

void ClusterMap::paintEvent(QPaintEvent*) {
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
    for (int i = m_managers; i < m_nodes.size(); ++i) {
        if (m_nodes[i].vote == theme::VoteMark::None) continue;
        QRectF ground(0, 0, theme::voteMarkWidth(m_nodes[i].vote) + 4, 16);
        ground.moveCenter(votePlace(i));
        painter.fillRect(ground, tokens.surface);
        theme::paintVoteMark(painter, m_nodes[i].vote, ground.center(), tokens);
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
        QStringList lines{m_nodes[i].id + u' ' + m_nodes[i].name, m_nodes[i].first, m_nodes[i].second, cutText(m_nodes[i]), m_nodes[i].apart};
        lines << m_nodes[i].details;
        lines.removeAll(QString());
        QToolTip::showText(help->globalPos(), lines.join(u'\n'), this);
    }
    return true;
}

}  // namespace indoubt::console::watch
