// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/waits_pane.h"

#include <QSplitter>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "feed/text/wording.h"
#include "places/money/lock_picture.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::money {

using feed::qs;

WaitsPane::WaitsPane(const feed::Context& context, QWidget* parent)
    : QWidget(parent), m_context(context), m_model(new WaitsModel(context, this)) {
    m_table = new widgets::DataTable("waitsTable", tr("Lock waits"), m_model, this);
    m_table->setStretchMinimum(96);
    m_table->setGivingWay({WaitsModel::Account, WaitsModel::Since});
    m_table->setItemDelegateForColumn(WaitsModel::Node, new widgets::PlateDelegate(m_table));
    m_empty = new widgets::EmptyState(m_table->viewport());
    m_empty->setObjectName(QStringLiteral("noWaits"));
    m_empty->followParent(8, 100);
    m_picture = new LockPicture(this);
    auto* both = widgets::splitter(Qt::Vertical, "waitsSplitter", {m_table, m_picture}, {100, 100}, this);
    both->setChildrenCollapsible(false);
    theme::tight<QVBoxLayout>(this)->addWidget(both);

    connect(m_model, &WaitsModel::listed, this, &WaitsPane::showList);
    connect(m_model, &WaitsModel::waiting, m_table, &widgets::DataTable::setWaiting);
    connect(m_table, &widgets::DataTable::holdChanged, m_model, &WaitsModel::setHeld);
    connect(m_table->horizontalHeader(), &QHeaderView::sectionClicked, this, [this](int column) {
        m_table->letGo();
        m_model->setSort(widgets::afterClick(m_model->sort(), column));
        m_table->scrollToTop();
    });
    connect(m_table, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        if (const WaitRow* row = m_model->rowAt(index.row()); row && !m_following) choose(*row);
    });
    connect(m_table, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) {
        if (const WaitRow* row = m_model->rowAt(index.row())) m_context.navigator->openPayment(QStringLiteral("desk"), row->xid);
    });
    connect(m_picture, &LockPicture::chosen, this, [this](int chain, int link) {
        const WaitRow row = rowIn(chain, link);
        choose(row);
        showList();
        m_context.navigator->openPayment(QStringLiteral("desk"), row.xid);
    });
    connect(m_picture, &LockPicture::moreWanted, this, [this](int chain, int link) {
        choose(rowIn(chain, link));
        showList();
    });
    connect(m_picture, &LockPicture::letGo, this, &WaitsPane::showPicture);
    showList();
}

void WaitsPane::choose(const WaitRow& row) {
    m_chosen = row;
    m_context.selection->selectPayment(row.xid);
    m_context.selection->selectAccount(row.node, feed::exact(row.account));
    showPicture();
    const auto chain = std::find_if(m_chains.begin(), m_chains.end(),
                                    [&](const view::LockQueue* queue) { return queue->node == row.node && queue->account == row.account; });
    if (chain != m_chains.end()) m_picture->showChain(static_cast<int>(chain - m_chains.begin()));
}

void WaitsPane::showList() {
    const int row = m_chosen ? m_model->rowOf(*m_chosen) : -1;
    m_following = true;
    if (row >= 0 && row != m_table->currentIndex().row())
        m_table->selectionModel()->setCurrentIndex(m_model->index(row, 0), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_following = false;
    showEmpty();
    showPicture();
    emit counted(m_model->waiters());
}

void WaitsPane::showEmpty() {
    const feed::Feed& feed = *m_context.feed;
    m_empty->setVisible(m_model->rowCount() == 0);
    if (!m_model->canBeKnown())
        m_empty->setText(tr("Lock waits at that time are unknown."), tr("Lock waits are not recorded in the logs."),
                         theme::Glyph::Undetermined);
    else if (feed.partly())
        m_empty->setText(feed.notKnown(), {}, theme::Glyph::Undetermined);
    else
        m_empty->setText(tr("No payment is waiting for a lock."),
                         tr("A payment waits if other payments have the funds that it needs on hold. It fails if the wait times out."));
}

void WaitsPane::showPicture() {
    const std::int64_t moment = m_context.feed->pastHlc(), before = std::exchange(m_moment, moment);
    if (!m_picture->holds() || moment != before) {
        m_pictured = m_model->known();
        m_chains.clear();
        for (const auto& queue : m_pictured->queues) m_chains.push_back(&queue);
        std::stable_sort(m_chains.begin(), m_chains.end(),
                         [](const auto* a, const auto* b) { return a->waiters.size() > b->waiters.size(); });
    }
    m_picture->setVisible(!m_chains.empty());
    m_picture->setChains(static_cast<int>(m_chains.size()), [this](int chain) { return chainAt(chain); });
}

// The first link is the holder, unless the lock was just released.
WaitRow WaitsPane::rowIn(int chain, int link) const {
    const view::LockQueue& queue = *m_chains[static_cast<std::size_t>(chain)];
    const auto place = static_cast<std::size_t>(link);
    WaitRow row;
    row.node = queue.node;
    row.account = queue.account;
    const view::LockHolder* head = queue.head();
    row.xid = head && place == 0 ? head->xid : queue.waiters[head ? place - 1 : place].xid;
    return row;
}

LockChain WaitsPane::chainAt(int chain) const {
    const view::LockQueue& queue = *m_chains[static_cast<std::size_t>(chain)];
    LockChain shown;
    shown.title = tr("%1 at %2", "an account, a bank")
                      .arg(qs(events::mask_account(queue.account)), feed::nodeTitle(m_context.feed->view(), queue.node));
    if (queue.account.empty()) shown.title = feed::nodeTitle(m_context.feed->view(), queue.node);  // A database may not name it.
    if (queue.holders.size() > 1)
        shown.title += QStringLiteral(" · ") +
                       feed::counted(queue.holders.size() - 1, tr("1 more has money on hold"), tr("%1 more have money on hold"));
    shown.links = static_cast<int>(queue.waiters.size()) + (queue.head() ? 1 : 0);
    if (m_chosen && m_chosen->node == queue.node && m_chosen->account == queue.account)
        for (int link = 0; link < shown.links && shown.selected < 0; ++link)
            if (rowIn(chain, link).xid == m_chosen->xid) shown.selected = link;
    shown.link = [this, &queue](int link) { return linkIn(queue, link); };
    return shown;
}

ChainLink WaitsPane::linkIn(const view::LockQueue& queue, int link) const {
    const auto age = [this](std::int64_t since) { return since == 0 ? QString() : feed::ageText(m_pictured->atHlc - since); };
    const view::LockHolder* head = queue.head();
    if (!head || link > 0) {
        const view::LockWaiter& waiter = queue.waiters[static_cast<std::size_t>(head ? link - 1 : link)];
        return {m_model->referenceOf(waiter.xid), tr("waiting for %1").arg(age(waiter.since_hlc)), theme::Glyph::None};
    }
    // The holder may itself wait for another lock, which continues the chain.
    const auto ahead = m_pictured->heads.find(head->xid);
    const bool waits = head->why == view::LockHolder::Why::waits && ahead != m_pictured->heads.end();
    const QString why = waits ? tr("behind %1").arg(m_model->referenceOf(ahead->second)) : whyKept(head->why);
    return {m_model->referenceOf(head->xid), (why + u' ' + age(head->since_hlc)).trimmed(), signOf(head->why)};
}

}  // namespace indoubt::console::money
