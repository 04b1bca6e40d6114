// SPDX-License-Identifier: GPL-3.0-or-later
// CLUSTER: the coordinator above its participants, or the managers of a replicated one side by side, what they do, and what passes
// between them. A node that is down stands in a dashed frame with a cross. A link that is cut in one direction shows which: there the arrow
// ends at a bar. Arrow keys choose a node; its menu (right click, menu key,
// Enter) crashes, restarts, suspends, resumes.
#pragma once
#include <QWidget>
#include <optional>

#include "base/ids.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/tokens.h"
#include "view/fold/rows.h"

namespace indoubt::console::watch {

struct MapNode {
    base::NodeId node;
    QString id, name;
    bool coordinator = false;  // it manages payments: above, the others below
    bool leads = false;        // among several that manage: links begin here
    view::NodeState state = view::NodeState::unknown;
    QString first, second;     // "57 begin/s", "fsync 0.9 ms"; down: "no answer 41 s", "last 12:04:31.2"
    QString word, age;         // "no answer", "1 min 12 s": on the card in their place, where both would not stand beside each other
    QString link;              // "168": messages a second with the coordinator; "asks 2/s" when it does not answer
    enum class Cut { None, NotHeard, Deaf, Both } cut = Cut::None;  // of the link: what it sends is lost, what is sent to it, or either
    QString apart;             // "B → C cut": what else a fault cuts here, between nodes that no line joins; may be empty
    QString disk, problem;     // for the tooltip: the free space, and the failure that stopped the node
    bool troubled = false;      // it is up, but a cause names it
    bool accountsFail = false;  // it is up, but cannot use its external accounts
    theme::Glyph sign = theme::Glyph::None;  // while one payment is shown: its vote or its decision
    // And that payment's last message on the link, which `link` names.
    enum class Message { None, Received, UnderWay, Lost } message = Message::None;
    bool inbound = false;  // the message goes to this node
};

// "T → B cut": what T sends does not reach B; "T - B cut": neither way.
QString cutName(const QString& from, const QString& to, bool bidirectional);

class ClusterMap : public QWidget {
    Q_OBJECT
  public:
    explicit ClusterMap(QWidget* parent = nullptr);
    void setNodes(const QList<MapNode>& nodes);   // those that manage first
    void setSelected(base::NodeId node);
    QRect nodeRect(base::NodeId node) const;      // for tests
    QString asText() const;                       // the table twin
    QSize sizeHint() const override { return {328, 268}; }
    QSize minimumSizeHint() const override { return {200, 160}; }

  signals:
    void chosen(base::NodeId node);
    void menuRequested(base::NodeId node, QPoint globalPos);

  protected:
    void paintEvent(QPaintEvent*) override;
    void mousePressEvent(QMouseEvent*) override;
    void contextMenuEvent(QContextMenuEvent*) override;
    void keyPressEvent(QKeyEvent*) override;
    bool event(QEvent*) override;

  private:
    void layOut();
    int at(QPoint pos) const;
    int linkAt(QPoint pos) const;  // the participant at its end; -1: none
    QString cutText(const MapNode& node) const;
    void paintLink(QPainter& painter, const theme::Tokens& tokens, const MapNode& node, const QRectF& from, const QRectF& to) const;
    void paintNode(QPainter& painter, const theme::Tokens& tokens, const MapNode& node, const QRectF& box) const;
    void move(int by);
    QList<MapNode> m_nodes;
    QList<QRectF> m_boxes;
    int m_managers = 1, m_leader = 0;             // how many of m_nodes, and which of them the links begin at
    base::NodeId m_selected;
};

}  // namespace indoubt::console::watch
