// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/tour/story_page.h"

#include <QHBoxLayout>
#include <QResizeEvent>
#include <QSplitter>
#include <QVBoxLayout>
#include <algorithm>
#include <cmath>
#include <map>

#include "feed/text/wording.h"
#include "places/money/list_model.h"
#include "shell/tour/story.h"
#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "places/timeline/events_model.h"
#include "places/timeline/payment_head.h"
#include "places/timeline/timeline_pane.h"
#include "places/timeline/timeline_panel.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::shell {

using feed::qs;
using money::amountCell;
using money::Cell;
using money::Line;
using widgets::Tone;

static widgets::Widths storyEventsWidths() {
    return {{"number", 0}, {"node", 30}, {"since", 76}, {"event", -1}, {"on_disk", 100}, {"bytes", 0}, {"caused_by", 0}};
}

StoryPage::StoryPage(const feed::Context& context, QWidget* parent) : Place(context, parent) {
    setObjectName(QStringLiteral("storyPage"));
    m_head = new timeline::PaymentHead(this);
    m_panel = new timeline::TimelinePanel(context, timeline::PanelStyle::Large, this);

    m_moneyHead = new widgets::PaneHead(tr("Money"), this);
    m_moneyHead->setRemark(tr("demo accounts"));
    m_money = new money::ListModel({{"account", tr("account"), 116},
                                    {"bank", tr("bank"), -1},
                                    {"before", tr("before"), 108, Qt::AlignRight},  // 1,250,000 keeps its column in each: all decimal points stand in one line
                                    {"change", tr("change"), 98, Qt::AlignRight},
                                    {"now", tr("now", "a balance"), 136, Qt::AlignRight}},
                                   this);
    m_moneyTable = new widgets::DataTable("storyMoney", tr("Balances of the demo accounts"), m_money, this);
    m_moneyTable->setStretchMinimum(60);
    m_moneyTable->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_moneyTable->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);  // it is as high as its lines
    m_moneyTable->setItemDelegateForColumn(2, new widgets::AmountDelegate(m_moneyTable, false));
    m_moneyTable->setItemDelegateForColumn(3, new widgets::AmountDelegate(m_moneyTable, false, false, true));
    m_moneyTable->setItemDelegateForColumn(4, new widgets::AmountDelegate(m_moneyTable));
    m_moneyTable->setFixedHeight(theme::grid::tableHead + 6 * theme::grid::row + 2);

    m_diskHead = new widgets::PaneHead(tr("On disk"), this);
    m_diskHead->setRemark(tr("forced writes: time and duration"));
    m_disk = new money::ListModel({{"node", {}, 29}, {"records", tr("records"), 172}, {"forced_at", tr("forced at"), -1}, {"took", tr("duration"), 130, Qt::AlignRight}}, this);
    m_diskTable = new widgets::DataTable("storyDisk", tr("Records on disk"), m_disk, this);
    m_diskTable->setStretchMinimum(104);  // a time, whole
    m_diskTable->setItemDelegateForColumn(0, new widgets::PlateDelegate(m_diskTable));
    m_diskTable->horizontalHeader()->hide();

    m_eventsHead = new widgets::PaneHead(tr("Events"), this);
    m_eventsHead->setRemark(tr("in causal order"));
    m_eventsTable = timeline::makeEventsTable("storyEvents", m_panel->events(), true, this);
    for (const int column : {timeline::EventsModel::Number, timeline::EventsModel::Bytes, timeline::EventsModel::CausedBy}) m_eventsTable->setColumnHidden(column, true);
    timeline::setEventsColumns(m_eventsTable, storyEventsWidths());

    m_lists = new widgets::SegmentedControl({tr("Events"), tr("On disk")}, m_eventsHead);
    m_lists->setObjectName(QStringLiteral("storyLists"));
    m_lists->setAccessibleName(tr("Events, or records on disk"));
    m_lists->hide();
    m_eventsHead->addLeft(m_lists);
    connect(m_lists, &widgets::SegmentedControl::currentChanged, this, &StoryPage::openList);

    auto* left = new widgets::Surface(this);
    m_leftColumn = theme::tight<QVBoxLayout>(left);
    m_leftColumn->addWidget(m_moneyHead);
    m_leftColumn->addWidget(m_moneyTable);
    m_leftColumn->addWidget(m_diskHead);
    m_leftColumn->addWidget(m_diskTable, 1);
    m_leftColumn->addStretch();
    auto* right = new QWidget(this);
    m_rightColumn = theme::tight<QVBoxLayout>(right);
    m_rightColumn->addWidget(m_eventsHead);
    m_rightColumn->addWidget(m_eventsTable, 1);
    auto* below = widgets::splitter(Qt::Horizontal, "storyBelow", {left, right}, {584, 432}, this);
    auto* all = widgets::splitter(Qt::Vertical, "storySplit", {m_panel, below}, {396, 368}, this);
    all->setStretchFactor(0, 1);
    all->setStretchFactor(1, 0);
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    outer->addWidget(all, 1);

    connect(m_panel->payment(), &timeline::PaymentTimeline::changed, this, &StoryPage::refresh);
    connect(m_eventsTable, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        const auto& events = m_panel->payment()->model()->events;
        if (index.isValid() && static_cast<std::size_t>(index.row()) < events.size()) selection().selectEvent(events[static_cast<std::size_t>(index.row())].ref(), m_xid);
    });
    connect(m_panel, &timeline::TimelinePanel::eventShown, this, [this](int row) {
        if (row >= 0 && m_eventsTable->currentIndex().row() != row) m_eventsTable->setCurrentIndex(m_eventsTable->model()->index(row, 0));
    });
    connect(context.feed, &feed::Feed::advanced, this, [this](const feed::FeedDelta& delta) {
        // The accounts come before any payment does.
        const std::size_t accounts = feed().view().account_count();
        if (isVisible() && (delta.reset || !delta.changed.empty() || accounts != m_accountsSeen)) refresh();
        m_accountsSeen = accounts;
    });
}

// "receive PREPARE from T" is read whole before the record's number is.
void StoryPage::resizeEvent(QResizeEvent* event) {
    Place::resizeEvent(event);
    const bool narrow = event->size().width() < 960;
    m_eventsTable->setColumnHidden(timeline::EventsModel::OnDisk, narrow);
    timeline::setEventsColumns(m_eventsTable, storyEventsWidths());
    // Who only looks on gives way to the sum where the window is low.
    if (const bool low = event->size().height() < 700; low != m_low) {
        m_low = low;
        showMoney();
    }
    m_moneyTable->setColumnHidden(m_moneyTable->columnOf("bank"), narrow);  // the lanes above name the banks
    m_moneyTable->setColumnHidden(m_moneyTable->columnOf("before"), event->size().width() < 760);  // else no name would be whole
    m_moneyTable->setWidths(narrow ? widgets::Widths{{"account", -1}, {"bank", 0}} : widgets::Widths());
    const bool slim = event->size().width() < 760;
    m_eventsTable->setColumnHidden(timeline::EventsModel::Since, slim);  // the lanes above have the times
    if (slim != m_slim) {
        m_slim = slim;
        m_diskTable->setColumnHidden(m_diskTable->columnOf("took"), slim);  // the bars above show how long
        showDisk();
    }
    share(event->size().height() < 560);
}

// A low window has no room for three lists below the lanes. The sum of the legs is seen at once; records and events take turns.
void StoryPage::share(bool shared) {
    if (shared == m_shared) return;
    m_shared = shared;
    (shared ? m_leftColumn : m_rightColumn)->removeWidget(m_diskTable);
    if (shared) m_rightColumn->addWidget(m_diskTable, 1);
    else m_leftColumn->insertWidget(m_leftColumn->indexOf(m_diskHead) + 1, m_diskTable, 1);
    m_lists->setVisible(shared);
    m_eventsHead->setTitle(shared ? QString() : tr("Events"));
    m_eventsHead->setRemark(shared ? QString() : tr("in causal order"));
    openList(m_lists->currentIndex());
}

void StoryPage::openList(int list) {
    const bool paid = !m_xid.empty();  // both lists are empty before the first payment
    m_rightColumn->parentWidget()->setVisible(paid);
    m_eventsTable->setVisible(!m_shared || list == 0);
    m_diskHead->setVisible(paid && !m_shared);
    m_diskTable->setVisible(paid && (!m_shared || list == 1));
}

void StoryPage::activate() {
    m_panel->setActive(true);
    refresh();
}

void StoryPage::deactivate() { m_panel->setActive(false); }

QList<QWidget*> StoryPage::regions() const { return {m_panel->canvas(), m_moneyTable, m_diskTable, m_eventsTable}; }

void StoryPage::showPayment(const base::Xid& xid, const QString& reference) {
    m_xid = xid;
    m_reference = reference;
    openList(m_lists->currentIndex());
    m_panel->showPayment(xid);
    if (!xid.empty()) selection().selectPayment(xid);
    refresh();
}

void StoryPage::markVotes(bool on) {
    m_marksVotes = on;
    showStory();
}

void StoryPage::refresh() {
    const auto t = feed().view().find(m_xid);
    if (t) {
        m_head->setText(timeline::headTextOf(*t, *m_panel->payment()->model(), feed().nowHlc()));
        m_head->setCost(timeline::costOf(*m_panel->payment()->model()));
    } else {
        m_head->clear(m_panel->payment()->notYet() ? tr("Not started at this point in time") : m_xid.empty() ? tr("Your first payment") : QString());
    }
    const auto events = m_panel->payment()->model()->events.size();
    m_eventsHead->setRight(events ? feed::counted(events, tr("1 event"), tr("%1 events")) : QString());
    showMoney();
    showDisk();
    showStory();
}

void StoryPage::showMoney() {
    const auto& view = feed().view();
    const auto accounts = storyAccounts(view);
    if (!accounts) return;
    std::vector<Line> lines;
    std::int64_t sum = 0;
    bool booked = false, waits = false;
    const auto add = [&](const view::AccountRow& row, bool onlooker) {
        std::int64_t change = 0, before = row.posted_minor;
        for (const auto& posting : view.postings(row.node, row.account)) {
            if (posting.xid != m_xid) continue;
            if (change == 0) before = posting.balance_minor - posting.amount_minor;  // others may have paid since
            change += posting.amount_minor;
        }
        booked = booked || change != 0;
        waits = waits || row.held_minor != 0;
        if (!onlooker) sum += change;
        Line line;
        line.node = row.node;
        line.account = row.account;
        line.xid = m_xid;
        Cell changed = change ? amountCell(change, row.currency, true) : Cell{};
        if (row.held_minor) changed = {tr("%1 on hold").arg(qs(base::decimal_text(row.held_minor, row.currency.minor_digits(), true))), Tone::Muted};
        line.cells = {{qs(row.holder), onlooker ? Tone::Muted : Tone::Reference}, {feed::nodeTitle(view, row.node), Tone::Muted}, amountCell(before, row.currency), changed, amountCell(row.posted_minor, row.currency)};
        lines.push_back(std::move(line));
    };
    add(accounts->mara, false);
    add(accounts->velo, false);
    add(accounts->fees, false);
    if (!m_low)
        for (const auto& other : accounts->others) add(other, true);
    m_moneyTable->setFixedHeight(theme::grid::tableHead + static_cast<int>(lines.size() + 1) * theme::grid::row + 2);
    Line total;
    total.tint = widgets::RowTint::Sum;
    const auto euro = base::Currency::of("EUR");
    const bool agree = sum == 0;
    total.cells = {{tr("Sum of legs"), Tone::Reference}, {}, {}, booked ? amountCell(sum, euro) : Cell{}, {!booked ? (waits ? tr("on hold") : QString()) : agree ? tr("balanced") : tr("in progress"), Tone::Strong, !booked ? theme::Glyph::None : agree ? theme::Glyph::Check : theme::Glyph::Committing}};
    lines.push_back(std::move(total));
    m_moneyHead->setRemark(m_reference.isEmpty() ? tr("demo accounts") : tr("before and after %1").arg(m_reference));
    m_money->setLines(std::move(lines));
}

// From the payment's own events: what was forced, where, when, and how long the disk took.
void StoryPage::showDisk() {
    struct Node {
        QStringList records, times, took;
        std::int64_t first_hlc = 0;
    };
    std::map<base::NodeId, Node> nodes;
    std::vector<base::NodeId> order;
    const auto& model = *m_panel->payment()->model();
    for (const auto& event : model.events) {
        if (event.kind != events::EventKind::durable || !event.record()) continue;
        if (!nodes.contains(event.node)) order.push_back(event.node);
        auto& node = nodes[event.node];
        node.records << qs(events::word(*event.record()));
        const QString time = feed::timeText(event.hlc, context().session->zone());
        // What the first one says already is not said again: the minute, the second. Minutes and seconds alone would read like a time of day,
        // and two whole times have no room in a smaller window: of another minute it is told how much later it was.
        qsizetype told = 0;
        for (const qsizetype part : {6, 8})
            if (!m_slim && !node.times.isEmpty() && node.times.front().left(part) == time.left(part)) told = part;
        if (node.times.isEmpty()) node.first_hlc = event.hlc;
        node.times << (told > 0 || m_slim || node.times.isEmpty() ? time.mid(told) : u'+' + feed::ageText(event.hlc - node.first_hlc));
        if (m_slim) node.took << QString();  // a line each
        if (!event.causes.empty())
            if (const int from = model.index_of(event.causes.front()); from >= 0) (m_slim ? node.took.last() : node.took.emplaceBack()) = feed::ageText(event.hlc - model.events[static_cast<std::size_t>(from)].hlc);
    }
    // The coordinator first, then its participants.
    std::sort(order.begin(), order.end());
    std::stable_partition(order.begin(), order.end(), [this](base::NodeId id) { return id == m_xid.coordinator; });
    std::vector<Line> lines;
    for (const auto& id : order) {
        const auto& node = nodes[id];
        const auto add = [&](const QString& records, const QString& times, const QString& took) {
            Line line;
            line.node = id;
            line.cells = {{qs(id.name()), Tone::Text, theme::Glyph::None, qs(id.name())}, {records}, {times, Tone::Muted}, {took, Tone::Muted}};
            lines.push_back(std::move(line));
        };
        const QString comma = QStringLiteral(", ");
        if (!m_slim) add(node.records.join(comma), node.times.join(comma), node.took.join(comma));
        for (qsizetype i = 0; m_slim && i < node.records.size(); ++i) add(node.records[i], node.times[i], node.took[i]);
    }
    // Records and durations take what they need, the times between them the rest.
    const auto need = [&](int cell, int least) {
        double widest = 0;
        for (const Line& line : lines) widest = std::max(widest, theme::tabularWidth(theme::font(theme::TextRole::Body), line.cells[cell].text));
        return std::clamp(static_cast<int>(std::ceil(widest)) + 2 * theme::grid::cellPad + 1, least, 200);
    };
    m_diskTable->setWidths({{"records", need(1, 100)}, {"took", need(3, 60)}});
    m_disk->setLines(std::move(lines));
}

void StoryPage::showStory() {
    timeline::Story story;
    const auto& events = m_panel->payment()->model()->events;
    int lastYes = -1, firstCommit = -1, count = 0;
    for (std::size_t i = 0; m_marksVotes && i < events.size(); ++i) {
        const auto& event = events[i];
        const auto* record = event.record();
        if (event.kind == events::EventKind::durable && record && record->kind == events::RecordKind::prepared) {
            ++count;
            lastYes = static_cast<int>(i);
        }
        if (firstCommit < 0 && event.kind == events::EventKind::send && event.message() && event.message()->kind == events::MessageKind::commit) firstCommit = static_cast<int>(i);
    }
    if (count >= 2 && lastYes >= 0 && firstCommit > lastYes) story.regions.push_back({lastYes, firstCommit, count == 3 ? tr("3 votes on disk") : tr("all votes on disk"), tr("first COMMIT sent")});
    m_panel->canvas()->setStory(story);
}

}  // namespace indoubt::console::shell
