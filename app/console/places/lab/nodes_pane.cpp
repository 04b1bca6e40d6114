// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/nodes_pane.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QPushButton>
#include <QSignalBlocker>
#include <QVBoxLayout>
#include <algorithm>

#include "engine/runtime/faults.h"
#include "events/event.h"
#include "feed/actions/may_order.h"
#include "feed/stream/nodes_shown.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/lab/protocol_page.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::lab {

using feed::qs;
using widgets::Cell;
using widgets::CellRow;

NodesPane::NodesPane(const feed::Context& context, QWidget* parent) : Surface(parent), m_context(context) {
    setObjectName(QStringLiteral("labNodes"));
    auto* outer = theme::tight<QVBoxLayout>(this);
    m_head = new widgets::PaneHead(tr("Nodes"), this);
    outer->addWidget(m_head);
    m_model = new widgets::CellsModel({{"node", {}, 36},
                                       {"title", tr("node"), -1},
                                       {"state", tr("state"), 104},
                                       {"life", tr("incarnation"), 88, Qt::AlignRight},
                                       {"records", tr("records"), 72, Qt::AlignRight},
                                       {"in_doubt", tr("in doubt"), 68, Qt::AlignRight}},
                                      this);
    m_table = new widgets::DataTable("labNodesTable", tr("Cluster nodes"), m_model, this);
    m_table->setGivingWay({m_table->columnOf("life"), m_table->columnOf("records")});
    m_table->sortByHead();
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setItemDelegateForColumn(0, new widgets::PlateDelegate(m_table));
    outer->addWidget(m_table);

    auto* bar = new QWidget(this);
    auto* buttons = new QHBoxLayout(bar);
    buttons->setContentsMargins(12, 10, 12, 10);
    buttons->setSpacing(8);
    const struct {
        const char* word;
        QString label;
    } actions[] = {{"crash", tr("Crash")}, {"restart", tr("Restart")}, {"pause", tr("Suspend")}, {"resume", tr("Resume")},
                   {"kill-host", tr("Kill host")}};
    for (const auto& action : actions) {
        auto* button = widgets::secondaryButton(action.label, bar);
        button->setObjectName(QStringLiteral("lab.") + QLatin1String(action.word));
        button->setProperty("word", QLatin1String(action.word));
        connect(button, &QPushButton::clicked, this, [this, word = QString::fromLatin1(action.word)] {
            if (const QString id = selectedNode(); !id.isEmpty()) m_context.navigator->run(QStringLiteral("node.%1.%2").arg(word, id));
        });
        buttons->addWidget(button);
        m_actions << button;
    }
    buttons->addStretch();
    outer->addWidget(bar);
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, this));

    m_linksHead = new widgets::PaneHead(tr("Links"), this);
    outer->addWidget(m_linksHead);
    m_links = new QWidget(this);
    m_grid = new QGridLayout(m_links);
    m_grid->setContentsMargins(12, 12, 12, 16);
    m_grid->setSpacing(6);
    // Sixteen participants make 272 links: they scroll.
    outer->addWidget(scrolled(m_links, this), 1);

    connect(m_table, &widgets::DataTable::rowChosen, this, &NodesPane::showActions);
    connect(context.feed, &feed::Feed::secondPassed, this, [this] {
        if (isVisible()) refresh();
    });
    connect(context.feed, &feed::Feed::timeChanged, this, &NodesPane::refresh);
    connect(context.session, &feed::Session::personChanged, this, &NodesPane::refresh);
    refresh();
}

QString NodesPane::selectedNode() const {
    const int row = m_table->currentIndex().row();
    return row < 0 || row >= m_model->rowCount() ? QString() : m_model->row(row).cells[0].plate;
}

void NodesPane::refresh() {
    const auto& view = m_context.feed->view();
    QList<CellRow> rows;
    std::vector<base::NodeId> nodes;
    auto shown = feed::nodesShown(*m_context.feed);
    std::ranges::stable_partition(shown, [&](const view::NodeRow& row) { return view.shape() && view.shape()->coordinator == row.node; });
    for (const auto& node : shown) {
        nodes.push_back(node.node);
        CellRow row;
        const auto number = [](quint64 n) { return Cell{feed::countText(n)}; };
        Cell plate, name, state;
        plate.plate = qs(node.node.name());
        name.text = feed::nodeTitle(view, node.node);
        if (const QString role = tr("coordinator"); node.leads_term > 0) name.tail = tr("leader, term %1").arg(node.leads_term);
        else if (view.shape() && view.shape()->coordinator == node.node && name.text.compare(role, Qt::CaseInsensitive) != 0) name.tail = role;
        for (const auto& hosted : m_context.feed->hostedNodes())
            if (hosted.node == node.node) name.tail = (qs(hosted.host) + u' ' + name.tail).trimmed();
        switch (node.state) {
            case view::NodeState::up: state.text = tr("up", "a node"), state.glyph = theme::Glyph::Check; break;
            case view::NodeState::down: state.text = tr("down"), state.glyph = theme::Glyph::Crash; break;
            case view::NodeState::suspended: state.text = tr("suspended"), state.glyph = theme::Glyph::Suspended; break;
            case view::NodeState::unreachable: state.text = tr("unreachable"), state.glyph = theme::Glyph::Partition; break;
            default: state.text = tr("unknown"), state.glyph = theme::Glyph::Undetermined;
        }
        row.key = plate.plate;
        row.cells = {plate, name, state, number(node.incarnation), number(node.last_lsn), number(node.in_doubt)};
        rows << row;
    }
    m_model->setRows(rows);
    m_table->setFixedHeight(theme::grid::tableHead + std::max<int>(1, static_cast<int>(rows.size())) * theme::grid::row + 1);
    if (!m_table->currentIndex().isValid() && !rows.isEmpty()) m_table->setCurrentIndex(m_model->index(0, 0));
    if (nodes != m_nodes) buildLinks(nodes);
    showLinks();
    feed::allow(m_links, feed::whyNoOrder(m_context));
    const QString then = tr("as of %1, read-only").arg(feed::timeText(m_context.feed->nowHlc(), m_context.session->zone(), feed::Precision::Seconds));
    m_head->setRemark(m_context.feed->actable() ? tr("actions apply to the live cluster") : then);
    m_linksHead->setRemark(m_context.feed->actable() ? tr("click to cut or restore one direction") : then);
    showActions();
}

void NodesPane::showActions() {
    const QString id = selectedNode();
    for (auto* button : m_actions) {
        const QString wanted = QStringLiteral("node.%1.%2").arg(button->property("word").toString(), id);
        const auto command = m_context.commands->find(wanted);
        feed::allow(button, command ? feed::whyNotRun(m_context, wanted) : tr("select a node"));
        button->setAccessibleName(command ? command->text : button->text());
    }
    m_actions.last()->setVisible(!m_context.feed->hosts().empty());
}

void NodesPane::buildLinks(const std::vector<base::NodeId>& nodes) {
    m_nodes = nodes;
    m_switches.clear();
    while (auto* item = m_grid->takeAt(0)) {
        delete item->widget();
        delete item;
    }
    m_grid->addWidget(new widgets::TextLabel(tr("from \\ to"), theme::TextRole::Head, widgets::Ink::Muted, m_links), 0, 0);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        m_grid->addWidget(new widgets::Plate(qs(nodes[i].name()), m_links), 0, static_cast<int>(i) + 1, Qt::AlignCenter);
        m_grid->addWidget(new widgets::Plate(qs(nodes[i].name()), m_links), static_cast<int>(i) + 1, 0, Qt::AlignLeft | Qt::AlignVCenter);
        for (std::size_t j = 0; j < nodes.size(); ++j) {
            if (i == j) continue;
            const QString key = QStringLiteral("%1 to %2").arg(qs(nodes[i].name()), qs(nodes[j].name()));
            auto* link = new QPushButton(tr("up", "a link"), m_links);
            link->setCheckable(true);
            link->setObjectName(QStringLiteral("link.") + key);
            link->setAccessibleName(tr("Link %1").arg(key));
            link->setMinimumWidth(52);
            m_switches[key] = link;
            connect(link, &QPushButton::clicked, this, [this, key](bool cut) {
                if (cut) emit ruleWanted(QStringLiteral("cut ") + key);
                else if (m_cuts.contains(key)) emit clearWanted(m_cuts[key]);
            });
            m_grid->addWidget(link, static_cast<int>(i) + 1, static_cast<int>(j) + 1);
        }
    }
    m_grid->setColumnStretch(static_cast<int>(nodes.size()) + 1, 1);
    m_grid->setRowStretch(static_cast<int>(nodes.size()) + 1, 1);
}

void NodesPane::setFaults(const std::vector<client::Fault>& faults) {
    m_cuts.clear();
    for (const auto& fault : faults) {
        const auto rule = runtime::parse_fault(fault.rule);
        if (!fault.active || !rule.ok() || rule->act != runtime::FaultAct::cut) continue;
        for (const auto from : rule->nodes())
            for (const auto to : rule->nodes())
                if (from != to && rule->covers(from, to)) m_cuts[QStringLiteral("%1 to %2").arg(qs(from.name()), qs(to.name()))] = fault.id;
    }
    showLinks();
}

// Those of the moment that is shown.
void NodesPane::showLinks() {
    QSet<QString> cuts(m_cuts.keyBegin(), m_cuts.keyEnd());
    if (m_context.feed->isPast()) {
        cuts.clear();
        for (const auto& cut : m_context.feed->view().cuts()) {
            const QString from = qs(cut.from.name()), to = qs(cut.to.name());
            cuts << QStringLiteral("%1 to %2").arg(from, to);
            if (cut.bidirectional) cuts << QStringLiteral("%1 to %2").arg(to, from);
        }
    }
    for (auto it = m_switches.begin(); it != m_switches.end(); ++it) {
        const QSignalBlocker quiet(it.value());
        it.value()->setChecked(cuts.contains(it.key()));
        it.value()->setText(cuts.contains(it.key()) ? tr("cut") : tr("up", "a link"));
    }
}

}  // namespace indoubt::console::lab
