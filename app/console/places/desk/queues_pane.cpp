// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/queues_pane.h"

#include <QButtonGroup>
#include <QHeaderView>
#include <QHideEvent>
#include <QLayout>
#include <QScrollBar>
#include <QSettings>
#include <QShowEvent>
#include <QSignalBlocker>
#include <QVBoxLayout>
#include <algorithm>
#include <unordered_set>
#include <utility>

#include "feed/actions/customer_links.h"
#include "feed/actions/may_order.h"
#include "feed/actions/payments_file.h"
#include "feed/filter/cause_filter.h"
#include "places/desk/cause_rows.h"
#include "places/desk/pasted_names.h"
#include "places/desk/result_delegates.h"
#include "places/desk/search_summary.h"
#include "places/desk/work_list.h"
#include "feed/text/cause_words.h"
#include "feed/filter/filter_language.h"
#include "feed/text/wording.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/rest_focus.h"
#include "ui/widgets/typed_text.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::desk {

QueuesPane::~QueuesPane() = default;

// In a low window, the queues that need an operator most get the rows.
static constexpr Queue by_urgency[] = {Queue::Stuck,  Queue::Damage,    Queue::ToApprove, Queue::Heuristic, Queue::Undelivered,
                                       Queue::Review, Queue::Reminders, Queue::Waiting,   Queue::PastDue,   Queue::Watched};
static constexpr Queue with_causes[] = {Queue::Stuck, Queue::Damage, Queue::Heuristic};

static Queue queueOf(const view::Cause& cause) {
    return cause.kind == view::Cause::Kind::damage ? Queue::Damage : cause.kind == view::Cause::Kind::heuristic ? Queue::Heuristic : Queue::Stuck;
}

static QString whoseKey() { return QStringLiteral("desk/whose"); }

static QStringList whoseWords() { return {QueuesPane::tr("All", "payments of a queue"), QueuesPane::tr("Mine"), QueuesPane::tr("Unclaimed")}; }

QueuesPane::QueuesPane(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context), m_language(feed::paymentFilterLanguage(context, view::Scope::payments)) {
    setObjectName(QStringLiteral("queuesPane"));
    m_model = new QueueModel(context, this);
    m_hint = new feed::FilterHint(context, feed::Counted::WholePayments, this);
    connect(m_hint, &feed::FilterHint::changed, this, &QueuesPane::showEmpty);
    auto* outer = theme::tight<QVBoxLayout>(this);
    // Above all that comes and goes: whoever types here finds it where it was.
    auto* line = new QWidget(this);
    line->setFixedHeight(theme::grid::filterRow);
    auto* lineLayout = new QHBoxLayout(line);
    lineLayout->setContentsMargins(8, 0, 8, 0);
    m_filter = new widgets::FilterField(line);
    m_filter->setObjectName(QStringLiteral("deskFilter"));
    m_filter->setAccessibleName(tr("Search payments"));
    m_filter->setLanguage(m_language.get());
    m_filter->setFieldHint(tr("Name, amount or reference"));
    lineLayout->addWidget(m_filter, 1);
    outer->addWidget(line);
    m_filter->setResults([this] { return m_table; });
    connect(m_filter, &widgets::FilterField::filterChanged, this, &QueuesPane::applyFilter);
    connect(m_filter, &QLineEdit::textEdited, this, [this](const QString& text) {  // Pasted lines each name one payment.
        if (text.trimmed().contains(u'\n')) {
            setFilter({});
            findPastedNames(m_context, this, text, [this](const QString& filter) { setFilter(filter); });
        }
    }, Qt::QueuedConnection);
    connect(m_filter, &QLineEdit::returnPressed, this, [this] {
        m_enterWaits = m_filter->verdict().ok && m_model->found().hasWords();
        openFirst();
    });
    addQueues();
    outer->addWidget(m_lists);
    m_summary = new SearchSummary(context, m_model->found(), this);
    outer->addWidget(m_summary);
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    m_rows[int(Queue::Stuck)]->setChecked(true);
    connect(m_group, &QButtonGroup::idToggled, this, [this](int id, bool on) {
        if (on && (m_model->ofCause() || m_model->queue() != Queue(id))) open(Queue(id));
    });
    connect(m_group, &QButtonGroup::idClicked, this, [this](int id) {
        chooseList(nullptr);
        m_byHand = true;
        if (!m_filter->text().isEmpty()) open(Queue(id));  // the queue is asked for, and not what was looked for in it
        // Its number counts all: it never leads to an empty list, nor to those of other queues.
        if (m_model->whose() == Whose::Mine || (m_model->count(Queue(id)) > 0 && m_model->count(m_model->whose()) == 0))
            m_whose->setCurrentIndex(int(Whose::All));
        chooseFirst();
    });

    outer->addWidget(buildListHead());

    connect(context.session, &feed::Session::watchedChanged, m_model, &QueueModel::refresh);

    m_table = new widgets::DataTable("queueTable", tr("Payments in the queue"), m_model, this);
    m_table->setStretchMinimum(85);  // "INV-2041"
    m_table->setGivingWay({QueueModel::State, QueueModel::Due});  // The due time then moves below the amount.
    m_table->setItemDelegateForColumn(QueueModel::State, new widgets::StateDelegate(m_table));
    auto* amounts = new ResultAmountDelegate(m_table);
    amounts->setAligned(true);
    m_table->setItemDelegateForColumn(QueueModel::OnHold, amounts);
    m_table->setItemDelegateForColumn(QueueModel::Reference, new ResultReferenceDelegate(m_table));
    m_table->verticalHeader()->setDefaultSectionSize(queue_row_height);
    feed::offerCustomersInMenu(m_table, context, [this](int row) { return m_model->find(m_model->xidAt(row)); });
    giveWay();
    m_empty = widgets::wrappedLabel("deskQueueEmpty", theme::TextRole::Body, widgets::Ink::Muted, m_table->viewport());
    auto* inside = new QVBoxLayout(m_table->viewport());
    inside->setContentsMargins(8, 8, 8, 8);
    inside->addWidget(m_empty);
    inside->addStretch();
    outer->addWidget(m_table, 1);
    m_foundWords = widgets::wrappedLabel("deskFound", theme::TextRole::Small, widgets::Ink::Muted, this);
    m_foundWords->setContentsMargins(8, 4, 8, 4);
    outer->addWidget(m_foundWords);
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    outer->addWidget(buildFoot());
    const auto lookOn = [this] {
        m_model->showTo(m_table->verticalScrollBar()->value() + m_table->viewport()->height() / std::max(1, m_table->verticalHeader()->defaultSectionSize()));
    };
    connect(m_table->verticalScrollBar(), &QScrollBar::valueChanged, this, lookOn);
    connect(m_table->verticalScrollBar(), &QScrollBar::rangeChanged, this, lookOn);
    m_table->setMinimumHeight(theme::grid::tableHead + queue_row_height);
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &QueuesPane::followRows);
    connect(m_table, &QTableView::pressed, this, [this] { chooseList(nullptr); });
    connect(m_table, &QTableView::clicked, this, &QueuesPane::followRows);  // the last one of many that is still listed is marked already
    connect(m_table, &widgets::DataTable::rowsCopied, this, [this](int rows) {
        const auto copied = static_cast<std::size_t>(rows);
        if (copied < m_many.size()) m_context.navigator->say(tr("Copied %1 of %2 selected payments: the others are not in the list.").arg(feed::countText(copied), feed::countText(m_many.size())), true);
    });
    connect(m_table, &widgets::DataTable::holdChanged, m_model, &QueueModel::setHeld);
    connect(m_table->horizontalHeader(), &QHeaderView::sectionClicked, this, [this](int column) {
        m_table->letGo();
        m_model->setSort(widgets::afterClick(m_model->sort(), column));
    });
    connect(m_table, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        const auto xid = m_model->xidAt(index.row());
        if (xid.empty() || m_following) return;
        if (m_table->hasFocus()) chooseList(nullptr);
        m_context.selection->selectPayment(xid);
    });
    connect(m_table, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) {
        if (const auto xid = m_model->xidAt(index.row()); !xid.empty()) m_context.navigator->openPayment(QStringLiteral("desk"), xid);
    });
    connect(context.selection, &feed::Selection::storyChanged, m_table->viewport(), qOverload<>(&QWidget::update));
    connect(m_model, &QAbstractItemModel::modelReset, this, &QueuesPane::followSelection);
    connect(context.selection, &feed::Selection::paymentChanged, this, [this] {
        m_opensOnly = false;  // somebody has chosen meanwhile
        if (!m_context.selection->xid().empty()) m_enterWaits = false;
        followSelection();
    });
    connect(m_model, &QueueModel::refreshed, this, [this] {
        for (auto it = m_rows.begin(); it != m_rows.end(); ++it) it.value()->setCount(m_model->count(Queue(it.key())), m_model->exact(Queue(it.key())));
        arrange();
        showWhose();
        showFound();
        if (!m_showsResults) m_table->setColumnHidden(QueueModel::Due, !m_model->hasDue());
        m_table->setWaiting(m_model->pending());
        m_all->setEnabled(m_model->rowCount() > 1 && !m_model->near());
        m_summary->refresh();
        showEmpty();
        chooseFound();
        openOnly();
        openFirst();
    });
    followSelection();  // the queue was read before there was a table
}

// A search ignores claims, so a title replaces the All, Mine and Unclaimed tabs while it is active.
QWidget* QueuesPane::buildListHead() {
    auto* line = new QWidget(this);
    line->setFixedHeight(theme::grid::paneHead);
    auto* inside = theme::padded<QHBoxLayout>(line, {8, 0, 0, 0}, 0);
    m_title = new widgets::TextLabel({}, theme::TextRole::Reference, widgets::Ink::Text, line);
    m_title->setObjectName(QStringLiteral("deskListTitle"));
    m_title->setContentsMargins(4, 0, 0, 0);
    m_title->hide();
    inside->addWidget(m_title);
    m_whose = widgets::segments("deskWhose", tr("Filter the queue by owner"), whoseWords(), line);
    m_whose->setCurrentIndex(std::clamp(QSettings().value(whoseKey(), 0).toInt(), 0, 2));
    m_model->setWhose(Whose(m_whose->currentIndex()));
    markQueue();
    inside->addWidget(m_whose);
    inside->addStretch();
    m_all = widgets::quietButton(tr("Select all"), line);
    m_all->setObjectName(QStringLiteral("deskAll"));
    m_all->setAccessibleName(tr("Select all payments in the list"));
    m_all->setToolTip(tr("Select all payments in the list, including those not loaded yet. Shift-click or Ctrl-click to select some"));
    m_all->setMinimumWidth(m_all->sizeHint().width() - 10);  // In a narrow column it gives up most of its padding.
    m_all->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    connect(m_all, &QPushButton::clicked, this, &QueuesPane::chooseAll);
    inside->addWidget(m_all);
    connect(m_whose, &widgets::SegmentedControl::currentChanged, this, [this](int index) {
        QSettings().setValue(whoseKey(), index);
        m_whoseByHand = true;
        if (Whose(index) == Whose::Mine && m_model->ofCause()) open(m_model->queue());
        m_model->setWhose(Whose(index));
        markQueue();
        const bool listed = m_model->belonging() == m_model->rowCount() && m_model->rowOf(m_context.selection->xid()) >= 0;
        if (m_model->belonging() > 0 && !listed) chooseFirst();
        else showOne();  // those chosen together are listed no more
    });
    return line;
}

QWidget* QueuesPane::buildFoot() {
    auto* line = new QWidget(this);
    line->setFixedHeight(theme::grid::paneHead);
    auto* inside = theme::padded<QHBoxLayout>(line, {theme::grid::pad, 0, 0, 0}, 0);
    m_count = widgets::elidedLabel("deskCount", theme::TextRole::Small, widgets::Ink::Muted, line);
    inside->addWidget(m_count, 1);
    m_export = feed::exportPaymentsButton(m_context, this, [this] { return m_model->asTable(); });
    inside->addWidget(m_export);
    return line;
}

// Which queue is listed. None is while the list has all that somebody has claimed, or the payments of a cause.
void QueuesPane::markQueue() {
    const bool none = m_chosenList || m_model->whose() == Whose::Mine || m_model->ofCause();
    m_group->setExclusive(false);  // else one always stays marked
    for (auto it = m_rows.begin(); it != m_rows.end(); ++it) it.value()->setChecked(!none && Queue(it.key()) == m_model->queue());
    m_group->setExclusive(true);
    arrange();
}

void QueuesPane::showWhose() {
    const QStringList words = whoseWords();
    for (int i = 0; i < words.size(); ++i) {
        const auto count = static_cast<std::uint64_t>(m_model->count(Whose(i)));
        const QString number = feed::countText(count) + (m_model->incomplete(Whose(i)) ? QStringLiteral("+") : QString());
        m_whose->setTabToolTip(i, tr("%1: %2", "a queue, and how many are in it").arg(words[i], number));
        if (Whose(i) != Whose::Mine) continue;  // The queue's row and the foot have the other counts.
        const QString counted = QStringLiteral("%1 %2").arg(words[i], number);
        const QFontMetrics metrics(theme::font(theme::TextRole::Small));
        const int grown = m_whose->sizeHint().width() + metrics.horizontalAdvance(counted) - metrics.horizontalAdvance(m_whose->label(i));
        m_whose->setLabel(i, count > 0 && grown + m_all->minimumWidth() + 10 <= width() ? counted : words[i]);
    }
}

void QueuesPane::setWhose(Whose whose) {
    if (looksFor()) open(m_model->queue());
    m_whose->setCurrentIndex(int(whose));
}

void QueuesPane::addList(WorkList* list) {
    auto* row = new widgets::CountRow(list->glyph(), list->title(), m_lists);
    row->setObjectName(QStringLiteral("queue.") + list->id());
    row->setCheckable(true);
    row->setDivider(false);
    row->hide();
    auto* rows = static_cast<QVBoxLayout*>(m_lists->layout());
    rows->insertWidget(rows->indexOf(m_otherQueues), row);
    m_listRows[list] = row;
    connect(row, &QAbstractButton::clicked, this, [this, list] { chooseList(list); });
    connect(list, &WorkList::countChanged, this, &QueuesPane::showLists);
}

void QueuesPane::chooseList(WorkList* list) {
    if (!list && !m_chosenList) return;
    if (list) showOne();
    m_chosenList = list;
    showLists();
    markQueue();
    emit listChosen();
}

void QueuesPane::showLists() {
    for (auto it = m_listRows.begin(); it != m_listRows.end(); ++it) {
        const bool chosen = it.key() == m_chosenList, shown = chosen || it.key()->count() > 0;
        if (!shown) widgets::restFocus(it.value());
        it.value()->setCount(it.key()->count());
        it.value()->setChecked(chosen);
        it.value()->setVisible(shown);
    }
    arrange();
}

void QueuesPane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    arrange();
    showWhose();
}

// A window that is minimised is looked at again soon.
void QueuesPane::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (event->spontaneous()) return;
    m_model->setShown(true);
}

void QueuesPane::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    if (event->spontaneous()) return;
    m_model->setShown(false);
}

void QueuesPane::open(Queue queue) {
    m_filter->clear();
    lookFor({});
    giveWay();
    m_table->fitAnew();
    m_model->setQueue(queue);
    markQueue();
}

// Its payments take the place of a queue's: as many as its row counts, whatever queues they stand in.
void QueuesPane::list(const QString& cause) {
    if (m_model->whose() == Whose::Mine) m_whose->setCurrentIndex(int(Whose::All));
    m_filter->clear();
    lookFor({});
    giveWay();
    m_table->fitAnew();
    m_model->setCause(cause);
    markQueue();
}

// Who opens a queue means its payments: what was looked at before is no longer, and an empty queue leaves nothing to advise on.
void QueuesPane::chooseFirst() {
    const bool many = forgetMany();
    if (const auto xid = m_model->xidAt(0); !xid.empty()) m_context.selection->selectPayment(xid);
    else m_context.selection->clear();
    if (many && m_model->rowCount() > 0) markOne(0);  // it may have been one of them
}

void QueuesPane::choose(Queue queue) {
    open(queue);
    m_rows[int(queue)]->click();
}

void QueuesPane::openUrgent() {
    // Yesterday's choice of Mine would show an empty list, and no payment, to whoever has claimed none yet.
    const bool noneMine = !m_whoseByHand && m_model->whose() == Whose::Mine && m_model->settled() && m_model->rowCount() == 0;
    const bool noneChosen = !m_context.feed->view().find(m_context.selection->xid());
    if (noneMine && noneChosen && !looksFor() && m_model->count(Whose::All) > 0) {
        const QSignalBlocker notByHand(m_whose);  // it is not remembered as a choice, and selects nothing
        m_whose->setCurrentIndex(int(Whose::All));
        m_model->setWhose(Whose::All);
        markQueue();
    }
    // The review queue has the lowest priority. Another queue replaces it unless a held payment is selected.
    const bool replaceable = m_model->queue() == Queue::Review && !view::is_request(m_context.selection->xid());
    if (m_byHand || (m_model->count(Whose::All) > 0 && !replaceable) || !m_filter->text().isEmpty()) return;
    for (const Queue queue : {Queue::Stuck, Queue::Damage, Queue::Undelivered, Queue::Heuristic, Queue::Waiting, Queue::Review})
        if (m_model->count(queue) > 0) return replaceable && queue == Queue::Review ? void() : open(queue);
    // Reminders come from a query, which may be answered before the feed has delivered the stuck payments.
    if (m_context.feed->connected() && !m_context.feed->reading() && m_model->count(Queue::Reminders) > 0) open(Queue::Reminders);
}

void QueuesPane::refresh() { m_model->refresh(); }

void QueuesPane::chooseFound() {
    if (m_together.isEmpty() || !m_model->settled()) return;
    m_together.clear();
    if (m_model->near()) return;
    if (m_model->rowCount() > 1) chooseAll();
    else chooseFirst();
}

// Else the payment of another customer would stand open beside it, with what to tell them.
void QueuesPane::openOnly() {
    if (!m_opensOnly || !isVisible() || !m_model->query() || !m_model->query()->answered()) return;
    if (m_many.empty() && !m_context.selection->xid().empty() && (m_model->near() || !m_model->found().find(m_context.selection->xid()))) {
        m_context.selection->clear();
        m_opensOnly = true;  // clearing is not a choice by the user
    }
    if (!m_model->settled()) return;
    m_opensOnly = false;
    const bool only = m_model->matching() == 1 && m_model->found().firstIsCertain() && m_model->query()->exact() && !m_model->near();
    if (only && m_many.empty()) m_context.selection->selectPayment(m_model->query()->xidAt(0));
}

// Enter in the search opens what it opens in the palette.
void QueuesPane::openFirst() {
    const feed::PaymentSearch& found = m_model->found();
    if (!m_enterWaits || found.searching()) return;
    m_enterWaits = false;
    if (const view::FoundAccounts& accounts = found.accounts(); accounts.by_number) return feed::openCustomer(m_context, accounts.rows.front().node, accounts.rows.front().account);
    if (m_many.empty() && !m_model->near() && found.firstIsCertain()) m_context.navigator->openPayment(QStringLiteral("desk"), found.results().front());
}

// Rows that somebody chose with Shift or Ctrl are meant together. Whatever else is shown speaks of one of the rows that are marked: a click
// with Ctrl has made the row current that it takes out.
void QueuesPane::followRows() {
    if (m_following) return;
    m_model->stopSelecting();
    std::vector<base::Xid> chosen;
    for (const auto& index : m_table->selectionModel()->selectedRows()) chosen.push_back(m_model->xidAt(index.row()));
    if (chosen.size() > 1 && !std::ranges::all_of(chosen, view::is_request)) std::erase_if(chosen, view::is_request);  // bulk actions are for attempts
    if (chosen.size() > 1 && view::is_request(chosen.front())) chosen.clear();
    const std::vector<base::Xid> before = std::exchange(m_many, chosen.size() > 1 ? chosen : std::vector<base::Xid>());
    const base::Xid& xid = m_context.selection->xid();
    if (const int row = m_model->rowOf(xid); chosen.empty() && row >= 0) markOne(row);
    if (!chosen.empty() && std::find(chosen.begin(), chosen.end(), xid) == chosen.end()) m_context.selection->selectPayment(chosen.front());
    if (m_many == before) return;
    m_togetherOf.clear();
    emit manyChosen(m_many);
}

bool QueuesPane::forgetMany() {
    m_model->stopSelecting();
    if (m_many.empty()) return false;
    m_many.clear();
    m_togetherOf.clear();
    emit manyChosen(m_many);
    return true;
}

void QueuesPane::showOne() {
    chooseList(nullptr);
    if (!forgetMany()) return;
    m_following = true;
    m_table->selectionModel()->clear();
    followSelection();
}

// Every match, also those that have not been scrolled to.
void QueuesPane::chooseAll() {
    m_model->selectAll([this](std::vector<base::Xid> payments, const QString& problem) {
        if (!problem.isEmpty()) m_context.navigator->say(problem, true);
        chooseMany(std::move(payments));
        showFound();
    });
    showFound();
}

// How many match, and whether that is exact.
void QueuesPane::showFound() {
    const auto* query = m_model->query();
    const std::size_t matching = m_model->matching(), listed = static_cast<std::size_t>(m_model->belonging());
    const bool exact = !query || (query->total() && query->exact());
    const QString number = feed::countText(matching) + (exact ? QString() : QStringLiteral("+"));
    QString count = matching == 1 && exact ? tr("1 payment") : tr("%1 payments").arg(number);
    if (!m_context.feed->actable()) count = tr("%1 as of %2").arg(count, feed::timeText(m_context.feed->nowHlc(), m_context.session->zone(), feed::Precision::Seconds));
    if (m_model->belonging() < m_model->rowCount()) count = tr("%1, and 1 that has left").arg(count);
    const bool unknown = matching == 0 && (query ? !query->exact() : !m_context.feed->notKnownThen().isEmpty());
    m_count->setText(unknown ? QString() : count);
    m_title->setText(m_model->near() ? tr("Near matches") : tr("Results"));
    feed::allow(m_export, m_model->found().near() ? tr("near matches are not exported; correct the search first") : QString(),
                tr("Export all matching payments as CSV"));
    QStringList words;
    if (m_model->near()) words << tr("Check the name and the amount with the customer.");
    else if (m_model->selecting()) words << tr("Selecting all matches...");
    else if (matching > listed) words << tr("Showing %1 of %2. \"Select all\" includes the others.").arg(feed::countText(listed), feed::countText(matching));
    if (const QString notice = searches() ? m_model->found().notice() : query ? query->notice() : QString(); !notice.isEmpty()) words << notice;
    m_foundWords->setText(words.join(u' '));
    m_foundWords->setVisible(!words.isEmpty() && m_model->rowCount() > 0);
}

// None are an answer, too: whatever was chosen before is over, and what comes later is not meant.
void QueuesPane::chooseMany(std::vector<base::Xid> payments) {
    chooseList(nullptr);
    m_model->stopSelecting();
    if (payments.empty()) return showOne();
    m_togetherOf.clear();
    m_many = std::move(payments);
    if (std::find(m_many.begin(), m_many.end(), m_context.selection->xid()) == m_many.end()) m_context.selection->selectPayment(base::Xid(m_many.front()));
    m_following = true;
    markMany();
    m_following = false;
    emit manyChosen(m_many);
}

// Not the table's own setCurrentIndex: while Shift or Ctrl is down it would mark this one together with others.
void QueuesPane::markOne(int row) {
    const bool following = std::exchange(m_following, true);
    const QModelIndex index = m_model->index(row, 0);
    m_table->selectionModel()->select(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_table->selectionModel()->setCurrentIndex(index, QItemSelectionModel::NoUpdate);
    m_following = following;
}

void QueuesPane::markMany() {
    std::unordered_set<base::Xid, base::IdHash> unchosen;  // of the rows, which may be far fewer than the selected payments
    for (int row = 0; row < m_model->rowCount(); ++row) unchosen.insert(m_model->xidAt(row));
    for (const auto& xid : m_many) unchosen.erase(xid);
    QItemSelection rows;
    for (int row = 0, first = -1; row <= m_model->rowCount(); ++row) {
        const bool chosen = row < m_model->rowCount() && !unchosen.contains(m_model->xidAt(row));
        if (chosen && first < 0) first = row;
        if (chosen || first < 0) continue;
        rows.select(m_model->index(first, 0), m_model->index(row - 1, m_model->columnCount() - 1));
        first = -1;
    }
    m_table->selectionModel()->select(rows, QItemSelectionModel::ClearAndSelect);
}

void QueuesPane::followSelection() {
    const base::Xid& xid = m_context.selection->xid();
    if (std::find(m_many.begin(), m_many.end(), xid) == m_many.end() && !m_many.empty()) forgetMany();  // another one is asked for
    m_model->keep(xid);
    const int row = m_model->rowOf(xid);
    m_following = true;
    if (!m_many.empty()) {
        markMany();
    } else if (row >= 0) {
        if (m_table->currentIndex().row() != row) markOne(row);  // else it was chosen here: with Ctrl it joins others
    } else {
        m_table->selectionModel()->clear();  // its current row, too, or a click there would choose nothing
    }
    m_following = false;
}

void QueuesPane::focusFilter() { m_filter->setFocus(Qt::ShortcutFocusReason); }

void QueuesPane::setFilter(const QString& text) {
    m_filter->write(text);
    applyFilter(text);
}

bool QueuesPane::looksFor() const { return !m_filter->text().trimmed().isEmpty(); }

// In a queue all payments are in nearly the same state; what is looked for may be in any, and most of it is due no more. It stands right
// below the search, in place of causes and queues.
void QueuesPane::giveWay() {
    const bool looksFor = this->looksFor();
    m_lists->setHidden(looksFor);
    m_whose->setHidden(looksFor);
    m_title->setVisible(looksFor);
    if (std::exchange(m_showsResults, looksFor) == looksFor) return;
    for (const int column : {QueueModel::Due, QueueModel::State}) m_table->setColumnHidden(column, looksFor);
    m_table->verticalHeader()->setDefaultSectionSize(looksFor ? result_row_height : queue_row_height);
    m_table->fitAnew();
}

// Of another search than the last one. What was chosen together in that is listed no more, and must get no orders.
void QueuesPane::lookFor(const QString& text) {
    if (std::exchange(m_lookedFor, text) == text) return;
    showOne();
    m_opensOnly = !text.isEmpty();
    m_enterWaits = false;
}

void QueuesPane::applyFilter(const QString& text) {
    const QString wanted = text.trimmed();
    if (wanted != m_together) m_together.clear();
    giveWay();
    if (!feed::compilePaymentFilter(wanted, m_context, view::Scope::payments).ok) return;  // the field itself points at the character
    if (wanted == m_lookedFor) return;  // the field reports a change late, and asking again would cancel "Select all"
    lookFor(wanted);
    m_model->setFilter(wanted);
}

// The payments that wait for one cause form one selection. Later ones join it only when the operator asks.

void QueuesPane::openCause(const QString& key) {
    const auto causes = m_context.feed->causes();
    const auto cause = std::find_if(causes.begin(), causes.end(), [&](const view::Cause& one) { return feed::keyOf(one) == key; });
    if (cause == causes.end()) return m_context.navigator->say(tr("No payments are waiting on this cause any more."));
    forgetMany();
    if (cause->kind == view::Cause::Kind::rule) {  // it counts payments by a filter, and holds none of them up
        setFilter(feed::filterOf(m_context, key));
        m_table->setFocus(Qt::OtherFocusReason);  // the search replaces the causes and would take the focus
        m_together = m_filter->text().trimmed();
        return chooseFound();
    }
    list(key);
    const auto payments = feed::paymentsOf(m_context, key);
    if (!payments.empty())
        m_context.selection->selectPayment(payments.front());
    else
        chooseFirst();
    if (payments.size() < 2) return;
    chooseMany(payments);
    m_togetherOf = key;
}

std::size_t QueuesPane::moreWait() const {
    if (m_togetherOf.isEmpty()) return 0;
    const std::unordered_set<base::Xid, base::IdHash> many(m_many.begin(), m_many.end());
    const auto payments = feed::paymentsOf(m_context, m_togetherOf);
    return static_cast<std::size_t>(std::count_if(payments.begin(), payments.end(), [&](const auto& xid) { return !many.contains(xid); }));
}

void QueuesPane::goOnWith(std::vector<base::Xid> payments, const QString& togetherOf) {
    applyFilter(m_filter->text());  // the field tells of it later, and a search that is new takes the place of what is chosen
    if (!togetherOf.isEmpty()) list(togetherOf);
    chooseMany(std::move(payments));
    m_togetherOf = togetherOf;
}

void QueuesPane::listCauses() {
    if (looksFor()) open(m_model->queue());  // they stand where the search has taken their place
    m_causes[int(Queue::Stuck)]->list();
}

QString QueuesPane::whyNoCause() const {
    if (!stuckCauses(*m_context.feed).empty()) return {};
    const QString notKnown = m_context.feed->notKnownThen();
    return notKnown.isEmpty() ? tr("nothing is stuck") : feed::insideSentence(notKnown);
}

QString QueuesPane::whyEmpty() const {
    const QString filter = m_filter->text().trimmed();
    if (const auto* query = m_model->query(); query && !query->exact())
        return query->notice().isEmpty() ? tr("Searching...") : tr("No results yet. %1").arg(query->notice());
    if (!filter.isEmpty()) return tr("No results. %1").arg(m_hint->of(filter)).trimmed();
    if (m_context.feed->partly()) return m_context.feed->notKnown();
    if (const QString notKnown = m_context.feed->notKnownThen(); !notKnown.isEmpty()) return notKnown;
    if (!m_context.feed->actable()) return tr("This queue was empty.");
    if (m_model->ofCause() && m_model->count(Whose::All) == 0) return tr("No payments are waiting on this cause any more.");
    if (m_model->whose() == Whose::Mine) return tr("None of your claimed payments needs attention.");
    if (m_model->count(Whose::All) > 0) return tr("All payments in this queue are claimed.");
    switch (m_model->queue()) {
        case Queue::Undelivered: return tr("Every decision has been delivered.");
        case Queue::Waiting: return tr("No payment is waiting for a lock.");
        case Queue::Heuristic: return tr("No forced outcomes to review.");
        case Queue::Damage: return tr("No forced outcome contradicts a decision.");
        case Queue::PastDue: return tr("No open payment is overdue.");
        case Queue::Reminders: return tr("No reminders are due.");
        case Queue::Review: return tr("No payments are held for review.");
        case Queue::ToApprove: return tr("No approval requests.");
        case Queue::Watched: return tr("You are not watching any payments. To add one, click \"Notify me\" in its advice.");
        case Queue::Stuck: break;
    }
    // Other queues may still have open cases.
    const auto damage = static_cast<std::uint64_t>(m_model->count(Queue::Damage)), forced = static_cast<std::uint64_t>(m_model->count(Queue::Heuristic));
    QString words = tr("No payment is stuck.");
    if (damage) words += u' ' + feed::counted(damage, tr("1 has heuristic damage."), tr("%1 have heuristic damage."));
    if (forced) words += u' ' + feed::counted(forced, tr("1 has a forced outcome to review."), tr("%1 have a forced outcome to review."));
    return words;
}

// An empty list says why, and what would fill it.
void QueuesPane::showEmpty() {
    const bool empty = m_model->rowCount() == 0;
    m_empty->setVisible(empty);
    if (empty) m_empty->setText(whyEmpty());
}

void QueuesPane::addQueues() {
    m_lists = new widgets::Surface(this);
    m_lists->setObjectName(QStringLiteral("deskCauses"));
    m_lists->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    theme::tight<QVBoxLayout>(m_lists);
    m_group = new QButtonGroup(this);
    addQueue(Queue::Stuck, theme::Glyph::Blocked, tr("Stuck"));
    addQueue(Queue::Undelivered, theme::Glyph::Committing, tr("Decided, not delivered"));
    addQueue(Queue::Waiting, theme::Glyph::Lock, tr("Waiting for a lock"));
    addQueue(Queue::PastDue, theme::Glyph::Clock, tr("Overdue"));
    addQueue(Queue::ToApprove, theme::Glyph::Check, tr("Awaiting approval"));
    addQueue(Queue::Review, theme::Glyph::Pause, tr("Held for review"));
    addQueue(Queue::Heuristic, theme::Glyph::Heuristic, tr("Forced, to review"));
    addQueue(Queue::Damage, theme::Glyph::Damage, tr("Damaged"));
    addQueue(Queue::Reminders, theme::Glyph::Clock, tr("Reminders due"));
    addQueue(Queue::Watched, theme::Glyph::Bell, tr("Watched by me"));
    m_otherQueues = new widgets::CountRow(theme::Glyph::ChevronDown, tr("Other queues"), m_lists);
    m_otherQueues->setObjectName(QStringLiteral("deskOtherQueues"));
    m_otherQueues->setCheckable(false);
    m_otherQueues->setDivider(false);
    m_lists->layout()->addWidget(m_otherQueues);
    connect(m_otherQueues, &QAbstractButton::clicked, this, &QueuesPane::listQueues);
}

void QueuesPane::addQueue(Queue queue, theme::Glyph glyph, const QString& words) {
    auto* row = new widgets::CountRow(glyph, words, m_lists);
    row->setObjectName(QStringLiteral("queue.%1").arg(int(queue)));
    row->setDivider(false);
    m_group->addButton(row, int(queue));
    m_rows[int(queue)] = row;
    m_glyphs[int(queue)] = glyph;
    m_lists->layout()->addWidget(row);
    if (std::ranges::count(with_causes, queue) == 0) return;
    auto* causes = m_causes[int(queue)] = new CauseRows(m_context, m_lists);
    m_lists->layout()->addWidget(causes);
    connect(causes, &CauseRows::chosen, this, [this](const QString& key) {
        openCause(key);
        markQueue();  // The click has toggled the row, even if its cause is gone.
    });
}

// While the operator aims at a row, no row comes or goes, because that would move the rows below it.
void QueuesPane::arrange() {
    if (!m_table) return;
    const std::vector<view::Cause> causes = stuckCauses(*m_context.feed);
    const bool chosenShown = m_model->ofCause() || !m_rows[int(m_model->queue())]->isHidden();
    if (!chosenShown || !(widgets::isHandOn(m_lists) || widgets::isHandOn(m_table))) showRows(causes);
    for (auto* rows : std::as_const(m_causes)) rows->describe(causes, m_chosenList ? QString() : m_model->cause());
    int unseen = 0;
    for (const Queue queue : by_urgency) unseen += m_rows[int(queue)]->isHidden() ? m_model->count(queue) : 0;
    if (unseen > 0 || m_context.feed->partly()) m_otherQueues->setCount(unseen, false);
    else m_otherQueues->setValue({});
}

void QueuesPane::showRows(const std::vector<view::Cause>& causes) {
    namespace grid = theme::grid;
    constexpr int payments_least = 4, rows_least = 3, rows_most = 10, causes_least = 3;
    const int free = height() - grid::filterRow - 2 * (grid::paneHead + 1) - grid::tableHead - payments_least * queue_row_height;
    const auto lists = std::ranges::count_if(m_listRows, [](const QWidget* row) { return !row->isHidden(); });
    int room = std::clamp(free / (grid::row + 1) - 1 - static_cast<int>(lists), rows_least, rows_most);
    QHash<int, std::vector<view::Cause>> below;
    int causeRows = 0;
    for (const view::Cause& cause : causes) {
        if (cause.over() && feed::keyOf(cause) != m_model->cause()) continue;
        below[int(queueOf(cause))].push_back(cause);
        ++causeRows;
    }
    for (const Queue queue : {Queue::Damage, Queue::Heuristic})  // Their only cause would repeat the queue's row.
        if (const auto only = below.value(int(queue)); only.size() == 1 && feed::keyOf(only.front()) != m_model->cause()) causeRows -= static_cast<int>(below.take(int(queue)).size());
    const int queuesMost = std::max(2, room - std::min(causeRows, causes_least));
    QList<Queue> shown;
    if (!m_model->ofCause()) shown << m_model->queue();
    for (const Queue queue : by_urgency)
        if ((m_model->count(queue) > 0 || below.contains(int(queue))) && shown.size() < queuesMost && !shown.contains(queue)) shown << queue;
    for (const Queue queue : by_urgency) {
        if (!shown.contains(queue)) widgets::restFocus(m_rows[int(queue)]);
        m_rows[int(queue)]->setVisible(shown.contains(queue));
    }
    room -= static_cast<int>(shown.size());
    for (const Queue queue : with_causes) room -= m_causes[int(queue)]->arrange(below.value(int(queue)), shown.contains(queue) ? room : 0);
}

void QueuesPane::listQueues() {
    auto* menu = widgets::popupMenu("queuesMenu", this);
    menu->setAccessibleName(tr("Queues: choose one to list its payments"));
    for (const Queue queue : by_urgency) {
        auto* row = m_rows[int(queue)];
        const theme::Glyph glyph = m_glyphs[int(queue)];
        const auto known = static_cast<std::uint64_t>(m_model->count(queue));
        const QString count = known > 0 || (m_model->exact(queue) && !m_context.feed->partly()) ? feed::countText(known) : QStringLiteral("?");
        const QString text = tr("%1: %2", "a queue, and how many are in it").arg(row->text(), count);
        auto* entry = menu->addAction(theme::glyphIcon(glyph), widgets::buttonText(text));
        entry->setObjectName(QStringLiteral("queuesMenu.%1").arg(int(queue)));
        connect(entry, &QAction::triggered, row, &QAbstractButton::click);
    }
    menu->setActiveAction(menu->actions().constFirst());
    menu->popup(m_otherQueues->mapToGlobal(QPoint(0, m_otherQueues->height())));
}

}  // namespace indoubt::console::desk
