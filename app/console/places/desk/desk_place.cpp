// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/desk_place.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <algorithm>
#include <map>

#include "feed/queries/story_reader.h"
#include "places/desk/advice_pane.h"
#include "places/desk/batch_list.h"
#include "places/desk/request_list.h"
#include "places/desk/difference_list.h"
#include "places/desk/many_pane.h"
#include "places/desk/payment_page.h"
#include "places/desk/payment_tabs.h"
#include "places/desk/queues_pane.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/tab_order.h"

namespace indoubt::console::desk {

namespace {
constexpr int queues_width = 296;  // with the line between
}

DeskPlace::DeskPlace(const feed::Context& context, QWidget* parent) : Place(context, parent) {
    setObjectName(QStringLiteral("deskPlace"));
    setProperty("leastHeight", 520);  // the three sections of the advice; a smaller window scrolls
    new feed::StoryReader(context, this);  // first, so that no pane shows the story of the payment before
    m_columns = new QSplitter(Qt::Horizontal, this);
    m_columns->setObjectName(QStringLiteral("deskQueues"));
    m_columns->setChildrenCollapsible(false);
    m_queues = new QueuesPane(context, m_columns);
    m_queues->setMinimumWidth(240);
    m_page = new PaymentPage(context, m_columns);
    m_advice = m_page->advice();
    m_columns->addWidget(m_queues);
    auto* right = new widgets::Surface(m_columns);
    auto* lines = theme::tight<QVBoxLayout>(right);
    m_back = new QPushButton(right);
    m_back->setObjectName(QStringLiteral("deskBack"));
    theme::setButtonKind(m_back, theme::ButtonKind::Link);
    m_back->hide();
    auto* above = new QHBoxLayout;
    above->setContentsMargins(14, 0, 14, 0);  // below it the head of the payment begins
    above->addWidget(m_back);
    above->addStretch();
    lines->addLayout(above);
    m_shown = new QStackedWidget(right);
    m_shown->addWidget(m_page);
    m_many = new ManyPane(context, m_shown);
    m_shown->addWidget(m_many);
    lines->addWidget(m_shown, 1);
    m_columns->addWidget(right);
    connect(m_back, &QPushButton::clicked, this, [this] { m_queues->showTogether(m_many->payments()); });
    connect(context.selection, &feed::Selection::paymentChanged, this, &DeskPlace::showWayBack);
    connect(m_queues->model(), &QueueModel::refreshed, this, &DeskPlace::showWayBack);
    m_columns->setStretchFactor(1, 1);
    m_columns->setSizes({queues_width - 1, 912});
    theme::tight<QVBoxLayout>(this)->addWidget(m_columns);

    addCommand({QStringLiteral("desk.all"), tr("Select all payments"), tr("listed on the Desk, for a bulk action"), {}, theme::Glyph::Check, [this] { m_queues->chooseAll(); }, {}});
    addCommand({QStringLiteral("desk.cause"), tr("Select payments by cause"), tr("lists the causes of stuck payments"), {}, theme::Glyph::Desk,
                [this] { m_queues->listCauses(); }, [this] { return m_queues->whyNoCause(); }});
    addCommand({QStringLiteral("desk.back"), tr("Back to the selected payments"), tr("after opening one of them"), {}, theme::Glyph::Desk,
                [this] { m_back->click(); }, [this] { return m_back->isHidden() ? tr("no payment was opened from a selection") : QString(); }});
    const std::pair<Whose, QString> lists[] = {{Whose::All, tr("Desk: show all payments in the queue")}, {Whose::Mine, tr("Desk: show my claimed payments")}, {Whose::Unclaimed, tr("Desk: show unclaimed payments")}};
    for (const auto& [whose, words] : lists)
        addCommand({QStringLiteral("desk.whose.%1").arg(int(whose)), words, tr("sorted by due time"), {}, theme::Glyph::Clock, [this, whose = whose] { m_queues->setWhose(whose); }, {}});
    connect(m_queues, &QueuesPane::manyChosen, this, [this](const std::vector<base::Xid>& payments) {
        const int page = payments.empty() ? 0 : 1;
        // Else the stack would give the focus to a button of the other page, and the next space press it.
        if (page != m_shown->currentIndex() && m_shown->isAncestorOf(window()->focusWidget())) m_queues->table()->setFocus(Qt::OtherFocusReason);
        m_shown->setCurrentIndex(page);
        m_many->offerMore(0);  // until somebody looks for more
        if (!payments.empty()) m_backSearch = m_queues->model()->search();
        if (!payments.empty()) m_many->setPayments(payments, m_queues->model()->search());
        showWayBack();
    });
    connect(m_many, &ManyPane::ordering, m_queues, &QueuesPane::keepMany);
    connect(m_many, &ManyPane::moreWanted, m_queues, [this] { m_queues->openCause(QString(m_queues->togetherOf())); });
    connect(context.navigator, &feed::Navigator::causeRequested, this, [this](const QString& cause) {
        this->context().navigator->open(id());
        m_queues->openCause(cause);
    });
    connect(context.navigator, &feed::Navigator::paymentRequested, this, [this](const QString& place) {
        if (place == id()) m_queues->showOne();
    });
    connect(context.feed, &feed::Feed::advanced, this, [this](const feed::FeedDelta& delta) {
        const auto& xid = selection().xid();
        const bool mine = delta.reset || std::find(delta.changed.begin(), delta.changed.end(), xid) != delta.changed.end();
        if (isVisible() && mine) {
            m_page->refresh();
            m_queues->table()->viewport()->update();  // its row says the same
        }
        if (delta.reset && isVisible()) m_queues->refresh();
        tellWhoWaits();
    });
    connect(context.feed, &feed::Feed::secondPassed, this, [this] {
        if (isVisible()) refresh();
    });
    for (const auto signal : {&feed::Feed::timeChanged, &feed::Feed::counted})
        connect(context.feed, signal, this, [this] {
            if (isVisible()) refresh();
        });
    connect(context.session, &feed::Session::preferencesChanged, this, &DeskPlace::refresh);
    connect(m_advice, &AdvicePane::tellMe, this, [this](const base::Xid& xid) { this->context().session->watch(xid); });
    const auto showWatching = [this] { m_advice->setWatching(this->context().session->watches(selection().xid())); };
    connect(context.selection, &feed::Selection::paymentChanged, this, showWatching);
    connect(context.session, &feed::Session::watchedChanged, this, showWatching);
    connect(m_queues, &QueuesPane::listChosen, this, [this] {
        QWidget* list = m_queues->chosenList();
        if (m_shown->isAncestorOf(window()->focusWidget())) m_queues->table()->setFocus(Qt::OtherFocusReason);
        m_shown->setCurrentWidget(list ? list : m_page);
        if (list) list->setFocus(Qt::OtherFocusReason);
    });
    addCommand({QStringLiteral("desk.review"), tr("Desk: %1").arg(tr("held for review")), {}, {}, theme::Glyph::Pause, [this] { m_queues->choose(Queue::Review); }, {}});
    // The rows of a queue that is a query arrive after it was opened.
    connect(m_queues->model(), &QueueModel::refreshed, this, [this] {
        if (isVisible() && selection().xid().empty() && m_queues->model()->queue() == Queue::Review) selectSomething();
    }, Qt::QueuedConnection);
    addList(new BatchList(context, this));
    addList(new RequestList(context, this));
    addList(new DifferenceList(context, this));
}

void DeskPlace::addList(WorkList* list) {
    m_workLists << list;
    m_shown->addWidget(list);
    m_queues->addList(list);
    connect(list, &WorkList::searchWanted, m_queues, &QueuesPane::setFilter);
    addCommand({QStringLiteral("desk.") + list->id(), tr("Desk: %1").arg(list->title()), {}, {}, list->glyph(), [this, list] { m_queues->chooseList(list); }, {}});
}

void DeskPlace::addCommand(feed::Command command) {
    command.run = [this, run = command.run] {
        context().navigator->open(id());
        run();
    };
    context().commands->add(this, std::move(command));
}

void DeskPlace::refresh() {
    for (WorkList* list : m_workLists) list->refresh();
    m_queues->refresh();
    if (selection().xid().empty()) selectSomething();
    m_page->refresh();
    if (!showsMany()) return;
    m_many->offerMore(m_queues->moreWait());
    m_many->refresh();
}

// Whoever opened one of many looks at it and goes on with the others.
void DeskPlace::showWayBack() {
    const auto& many = m_many->payments();
    const bool oneOfThem = !showsMany() && m_backSearch == m_queues->model()->search() && std::find(many.begin(), many.end(), selection().xid()) != many.end();
    if (oneOfThem) m_back->setText(tr("Back to the %1 selected payments").arg(feed::countText(many.size())));
    if (!oneOfThem && m_back->hasFocus()) m_queues->table()->setFocus(Qt::OtherFocusReason);  // else the next space presses what comes next
    m_back->setVisible(oneOfThem);
}

struct DeskPlace::Together {
    std::vector<base::Xid> payments;
    QString cause;
    ManyPane::Came came;
};

std::shared_ptr<const DeskPlace::Together> DeskPlace::together() const {
    return showsMany() ? std::make_shared<const Together>(Together{m_many->payments(), m_queues->togetherOf(), m_many->came()}) : nullptr;
}

void DeskPlace::goOnWith(const Together& together) {
    m_queues->goOnWith(together.payments, together.cause);
    m_many->goOnWith(together.came);
}

bool DeskPlace::showsMany() const { return m_shown->currentIndex() == 1; }

void DeskPlace::activate() {
    m_queues->forgetChoice();
    refresh();
    selectSomething();
    // If the automatically selected payment has finished, select one that needs attention instead.
    const auto chosen = feed().view().find(selection().xid());
    const QueueModel& queue = *m_queues->model();
    const bool stale = chosen && !chosen->open() && !chosen->forced_open() && !view::waits_for_a_person(*chosen) && chosen->xid == m_proposed && !m_queues->searches() && !showsMany();
    if (!stale || queue.count(Whose::All) == 0) return;
    selection().clear();
    m_queues->refresh();
    selectSomething();
}

// Who comes to the Desk without a selection gets the most urgent payment of the queue. What somebody selected stays, settled or not.
void DeskPlace::selectSomething() {
    const auto chosen = feed().view().find(selection().xid());
    if (chosen && m_queues->model()->queue() == Queue::Review) m_queues->openUrgent();
    if (chosen && (chosen->open() || chosen->forced_open())) return;
    if (m_queues->searches()) return;  // the first result may be another customer's
    m_queues->openUrgent();
    // A selected payment that the view lacks is being fetched.
    if (chosen || (!selection().xid().empty() && feed().connected() && feed().isLive())) return;
    QueueModel& queue = *m_queues->model();
    if (queue.belonging() < queue.rowCount()) queue.refresh();  // This drops the row that was kept only for the previous selection.
    m_proposed = queue.xidAt(0);
    if (!m_proposed.empty()) selection().selectPayment(m_proposed);
}

bool DeskPlace::focusFilter() {
    m_queues->focusFilter();
    return true;
}

void DeskPlace::setFilter(const QString& filter) { m_queues->setFilter(filter); }

// From the list the next step is one key away.
QList<QWidget*> DeskPlace::regions() const {
    if (WorkList* list = m_queues->chosenList()) return {m_queues->table(), list};
    if (showsMany()) return QList<QWidget*>{m_queues->table()} + m_many->regions();
    return {m_queues->table(), m_advice, m_page->tabs()->bar(), m_page->tabs()->page()};
}

// Buttons come and go: what is asked for now is where they stand now.
bool DeskPlace::focusNextPrevChild(bool next) {
    widgets::tabAsRead(this);
    return Place::focusNextPrevChild(next);
}

QWidget* DeskPlace::nextStep() const {
    if (m_queues->chosenList()) return nullptr;
    if (showsMany()) return m_many->nextStep();
    return m_advice->nextStep() ? m_advice : nullptr;
}

// Whoever waits for a payment waits first for its coordinator.
void DeskPlace::tellWhoAnswers(const feed::Watched& watched) {
    if (feed().reading() || feed().outOfTouch()) return;  // nobody knows who answers
    std::set<base::Xid> away;
    std::map<base::NodeId, std::vector<view::TransactionPtr>> back;
    for (const base::Xid& xid : watched) {
        const auto transaction = feed().newest().find(xid);
        if (!transaction || !transaction->open()) continue;
        if (!advice::reached(feed().newest(), xid.coordinator))
            away.insert(xid);
        else if (m_away.contains(xid))
            back[xid.coordinator].push_back(transaction);
    }
    m_away = std::move(away);
    for (const auto& [node, payments] : back) {
        const QString what = payments.size() == 1 ? feed::referenceText(*payments.front()) : tr("%1 payments").arg(feed::countText(payments.size()));
        context().navigator->tell(tr("%1 is responding again. You are watching %2.").arg(feed::nodeTitle(feed().newest(), node), what), payments.front()->xid);
    }
}

void DeskPlace::tellWhoWaits() {
    const auto watched = context().session->watched();
    tellWhoAnswers(*watched);
    const auto settled = std::find_if(watched->begin(), watched->end(), [this](const base::Xid& xid) {
        const auto transaction = feed().newest().find(xid);
        return transaction && !transaction->open();
    });
    if (settled == watched->end()) return;
    const auto transaction = feed().newest().find(*settled);
    context().navigator->tell(tr("%1 has finished: %2.").arg(feed::referenceText(*transaction), feed::statusWord(*transaction, 0)), *settled);
    context().session->watch(*settled, false);
}

}  // namespace indoubt::console::desk
