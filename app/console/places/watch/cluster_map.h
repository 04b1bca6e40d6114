// SPDX-License-Identifier: GPL-3.0-or-later
// The coordinator above its participants, or the managers of a replicated one side by side. The links carry the votes of one payment and
// the armed faults. A node that is down has a dashed frame, and a link that is cut in one direction ends at a bar. Arrow keys choose a
// node, and Enter or its button opens its menu.
#pragma once
#include <QWidget>
#include <optional>

#include "base/ids.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/tokens.h"
#include "ui/theme/vote_marks.h"
#include "view/fold/rows.h"

class QAbstractButton;

namespace indoubt::console::watch {

struct MapNode {
    base::NodeId node;
    QString id, name;
    bool coordinator = false;  // it manages payments: above, the others below
    bool leads = false;        // among several that manage: links begin here
    view::NodeState state = view::NodeState::unknown;
    QString first, second;     // "57 started/s" on the card, and "fsync 0.9 ms" in its tooltip
    enum class Cut { None, NotHeard, Deaf, Both } cut = Cut::None;  // of the link: what it sends is lost, what is sent to it, or either
    QString apart;             // "B → C cut": what else a fault cuts here, between nodes that no line joins; may be empty
    QStringList details;       // for the tooltip: the log, the free space, and the failure that stopped the node
    bool troubled = false;      // it is up, but a cause names it
    bool accountsFail = false;  // it is up, but cannot use its external accounts
    theme::VoteMark vote = theme::VoteMark::None;  // in the payment that the timeline shows
};

struct MapFault {
    quint64 id = 0;
    base::NodeId target;
    QString text, description;  // on the tag, and in its tooltip
    bool removable = true;
    friend bool operator==(const MapFault&, const MapFault&) = default;
};

// "T → B cut": what T sends does not reach B; "T - B cut": neither way.
QString cutName(const QString& from, const QString& to, bool bidirectional);

class ClusterMap : public QWidget {
    Q_OBJECT
  public:
    explicit ClusterMap(QWidget* parent = nullptr);
    void setNodes(const QList<MapNode>& nodes);   // those that manage first
    void setFaults(const QList<MapFault>& faults);
    void setSelected(base::NodeId node);
    QRect nodeRect(base::NodeId node) const;      // for tests
    QString asText() const;                       // the table twin
    QSize sizeHint() const override { return {400, 212}; }
    QSize minimumSizeHint() const override { return {200, 160}; }

  signals:
    void chosen(base::NodeId node);
    void menuRequested(base::NodeId node, QPoint globalPos);
    void removalRequested(quint64 fault);
    void allFaultsRequested();  // Some have no room for a tag.

  protected:
    void paintEvent(QPaintEvent*) override;
    void resizeEvent(QResizeEvent*) override;
    void mousePressEvent(QMouseEvent*) override;
    void contextMenuEvent(QContextMenuEvent*) override;
    void keyPressEvent(QKeyEvent*) override;
    bool event(QEvent*) override;

  private:
    void layOut();
    void placeFaults();
    bool inOneRow() const { return m_nodes.size() - m_managers <= 4; }
    QPointF votePlace(int node) const;
    int at(QPoint pos) const;
    int linkAt(QPoint pos) const;  // the participant at its end; -1: none
    QString cutText(const MapNode& node) const;
    void paintLink(QPainter& painter, const theme::Tokens& tokens, const MapNode& node, const QRectF& from, const QRectF& to) const;
    void paintNode(QPainter& painter, const theme::Tokens& tokens, const MapNode& node, const QRectF& box) const;
    void move(int by);
    QList<MapNode> m_nodes;
    QList<QRectF> m_boxes;
    QList<MapFault> m_faults;
    QList<QAbstractButton*> m_menus, m_tags;      // one for each node, and for each fault
    QAbstractButton* m_more;
    int m_managers = 1, m_leader = 0;             // how many of m_nodes, and which of them the links begin at
    base::NodeId m_selected;
};

}  // namespace indoubt::console::watch
