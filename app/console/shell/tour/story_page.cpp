// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/tour/story_page.h"

#include <QVBoxLayout>

#include "feed/text/wording.h"
#include "places/money/list_model.h"
#include "shell/help/glossary.h"
#include "shell/tour/story.h"
#include "ui/theme/metrics.h"
#include "places/timeline/payment_head.h"
#include "places/timeline/timeline_panel.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::shell {

using feed::qs;
using money::amountCell;
using money::Cell;
using money::Line;
using widgets::Tone;

StoryPage::StoryPage(const feed::Context& context, QWidget* parent) : Place(context, parent) {
    setObjectName(QStringLiteral("storyPage"));
    m_head = new timeline::PaymentHead(context, this);
    m_head->hideButtons();
    m_panel = new timeline::TimelinePanel(context, timeline::PanelStyle::Large, this);
    m_panel->head()->hide();

    m_moneyHead = new widgets::PaneHead(tr("Money"), this);
    m_moneyHead->setRemark(tr("demo accounts"));
    m_money = new money::ListModel({{"account", tr("account"), 116},
                                    {"bank", tr("bank"), -1},
                                    {"before", tr("before"), 108, Qt::AlignRight},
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
    m_moneyTable->setFixedHeight(theme::grid::tableHead + 4 * theme::grid::row + 2);

    new GlossaryTips(this);
    new GlossaryTips(m_moneyTable->viewport());
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    outer->addWidget(m_panel, 1);
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    outer->addWidget(m_moneyHead);
    outer->addWidget(m_moneyTable);

    connect(m_panel->payment(), &timeline::PaymentTimeline::changed, this, &StoryPage::refresh);
    connect(context.feed, &feed::Feed::advanced, this, [this](const feed::FeedDelta& delta) {
        // The accounts come before any payment does.
        const std::size_t accounts = feed().view().account_count();
        if (isVisible() && (delta.reset || !delta.changed.empty() || accounts != m_accountsSeen)) refresh();
        m_accountsSeen = accounts;
    });
}

void StoryPage::activate() {
    m_panel->setActive(true);
    refresh();
}

void StoryPage::deactivate() { m_panel->setActive(false); }

QList<QWidget*> StoryPage::regions() const { return {m_panel->canvas(), m_moneyTable}; }

void StoryPage::showPayment(const base::Xid& xid, const QString& reference) {
    m_xid = xid;
    m_reference = reference;
    m_panel->showPayment(xid);
    if (!xid.empty()) selection().selectPayment(xid);
    refresh();
}

void StoryPage::markVotes(bool on) {
    m_marksVotes = on;
    showStory();
}

void StoryPage::refresh() {
    m_head->setPayment(feed().view().find(m_xid), m_panel->payment()->notYet() ? tr("Not started at this point in time") : tr("Your first payment"));
    showMoney();
    showStory();
}

void StoryPage::showMoney() {
    const auto& view = feed().view();
    const auto accounts = storyAccounts(view);
    if (!accounts) return m_money->setLines({});
    std::vector<Line> lines;
    std::int64_t sum = 0;
    bool booked = false, waits = false;
    const auto add = [&](const view::AccountRow& row) {
        std::int64_t change = 0, before = row.posted_minor;
        for (const auto& posting : view.postings(row.node, row.account)) {
            if (posting.xid != m_xid) continue;
            if (change == 0) before = posting.balance_minor - posting.amount_minor;  // others may have paid since
            change += posting.amount_minor;
        }
        booked = booked || change != 0;
        waits = waits || row.held_minor != 0;
        sum += change;
        Line line;
        line.node = row.node;
        line.account = row.account;
        line.xid = m_xid;
        Cell changed = change ? amountCell(change, row.currency, true) : Cell{};
        if (row.held_minor) changed = {tr("%1 on hold").arg(qs(base::decimal_text(row.held_minor, row.currency.minor_digits(), true))), Tone::Muted};
        line.cells = {{qs(row.holder), Tone::Reference}, {feed::nodeTitle(view, row.node), Tone::Muted}, amountCell(before, row.currency), changed, amountCell(row.posted_minor, row.currency)};
        lines.push_back(std::move(line));
    };
    for (const auto& row : {accounts->mara, accounts->velo, accounts->fees}) add(row);
    Line total;
    total.tint = widgets::RowTint::Sum;
    const auto euro = base::Currency::of("EUR");
    const bool agree = sum == 0;
    total.cells = {{tr("Total"), Tone::Reference}, {}, {}, booked ? amountCell(sum, euro) : Cell{}, {!booked ? (waits ? tr("on hold") : QString()) : agree ? tr("balanced") : tr("in progress"), Tone::Strong, !booked ? theme::Glyph::None : agree ? theme::Glyph::Check : theme::Glyph::Committing}};
    lines.push_back(std::move(total));
    m_moneyHead->setRemark(m_reference.isEmpty() ? tr("demo accounts") : tr("before and after %1").arg(m_reference));
    m_money->setLines(std::move(lines));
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
