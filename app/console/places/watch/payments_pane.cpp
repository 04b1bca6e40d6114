// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/payments_pane.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QPushButton>
#include <QResizeEvent>
#include <QScrollBar>
#include <QSettings>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "feed/actions/customer_links.h"
#include "feed/filter/cause_filter.h"
#include "feed/filter/filter_hint.h"
#include "feed/filter/filter_language.h"
#include "feed/actions/may_order.h"
#include "feed/queries/payments_begun.h"
#include "feed/text/cause_words.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/list_page.h"
#include "view/fold/causes/obstacles.h"
#include "places/watch/payments_columns.h"
#include "feed/actions/payments_file.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/questions.h"
#include "ui/widgets/rest_focus.h"
#include "ui/widgets/typed_text.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::watch {

using M = PaymentsModel;

namespace {

// Widens its column for a long text. Less important columns are hidden to make room. Names and reasons can have any length, so each gets at most
// a share of what the fixed columns leave.
class GrowingDelegate : public widgets::RowDelegate {
  public:
    explicit GrowingDelegate(widgets::DataTable* table) : RowDelegate(table), m_table(table) {}

  protected:
    void paintCell(QPainter& painter, const QRect& cell, const QStyleOptionViewItem& option, const QModelIndex& index, const theme::Tokens& tokens) const override {
        const int whole = wholeWidth(index);
        const int wanted = index.column() == PaymentsModel::LastEvent ? whole : std::min(whole, (m_table->viewport()->width() - 600) * 3 / 5);
        if (wanted > option.rect.width()) m_table->needRoom(index.column(), wanted);
        RowDelegate::paintCell(painter, cell, option, index, tokens);
    }

  private:
    widgets::DataTable* m_table;
};

}  // namespace

PaymentsPane::PaymentsPane(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("paymentsPane"));
    m_model = new PaymentsModel(context, this);
    m_begun = new feed::PaymentsBegun(context, this);
    connect(m_begun, &feed::PaymentsBegun::changed, this, &PaymentsPane::showCounts);
    connect(context.feed, &feed::Feed::spanChanged, this, &PaymentsPane::showCounts);
    m_language = feed::paymentFilterLanguage(m_context, M::scope);
    makeTable();
    auto* list = new widgets::ListPage({"paymentsTable", tr("Payments"), "paymentsFilter", tr("Filter payments"), QStringLiteral("state: node: ref: party:"), m_language.get(), "noPayments"}, m_table, this);
    m_field = list->field();
    m_empty = list->emptyState();
    makeHead(*list);
    m_listedNow = m_empty->setAction(tr("Show them"));
    m_listedNow->setObjectName(QStringLiteral("listedNow"));
    connect(m_listedNow, &QPushButton::clicked, this, [this] { setFilter(m_listedNow->property("filter").toString()); });
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);
    outer->addWidget(list, 1);
    m_notice = new widgets::TextLabel({}, theme::TextRole::Body, widgets::Ink::Muted, this);
    m_notice->setObjectName(QStringLiteral("paymentsNotice"));
    m_notice->setContentsMargins(theme::grid::pad, 4, theme::grid::pad, 4);
    m_notice->hide();
    outer->addWidget(m_notice);
    m_noticeLater.setSingleShot(true);
    m_noticeLater.setInterval(600);
    connect(&m_noticeLater, &QTimer::timeout, m_notice, &QWidget::show);
    m_hint = new feed::FilterHint(context, feed::Counted::WholePayments, this);
    connect(m_hint, &feed::FilterHint::changed, this, &PaymentsPane::showEmpty);
    connectTable();
    loadPinned();
    arrange();
    applyFilter({});
}

// The filter is in the head, which leaves more room for rows.
void PaymentsPane::makeHead(widgets::ListPage& list) {
    m_head = new widgets::PaneHead(tr("Payments"), this);
    m_count = new widgets::TextLabel({}, theme::TextRole::Small, widgets::Ink::Muted, this);
    m_count->setObjectName(QStringLiteral("paymentsCount"));
    m_count->setMinimumWidth(64);
    m_head->addLeft(m_count);
    list.moveFieldTo(m_head);
    m_clear = widgets::quietButton(tr("Clear"), this);
    m_clear->setObjectName(QStringLiteral("clearPaymentsFilter"));
    m_clear->setAccessibleName(tr("Clear the filter"));
    m_head->addRight(m_clear);
    m_head->addRight(feed::exportPaymentsButton(m_context, this, [this] { return asTable(); }));
    auto* more = widgets::iconButton(theme::Glyph::More, tr("More"), this);
    more->setObjectName(QStringLiteral("paymentsMore"));
    m_head->addRight(more);
    connect(more, &QPushButton::clicked, this, [this, more] { showMenu({}, more->mapToGlobal(QPoint(0, more->height()))); });
}

void PaymentsPane::makeTable() {
    m_table = new widgets::DataTable(nullptr);
    m_table->setObjectName(QStringLiteral("paymentsTable"));
    m_table->setAccessibleName(tr("Payments"));
    m_table->setModel(m_model);
    m_table->setStretchMinimum(120);
    m_table->setItemDelegateForColumn(M::Amount, new widgets::AmountDelegate(m_table));
    m_table->setItemDelegateForColumn(M::OnHold, new widgets::AmountDelegate(m_table));
    for (const int column : {M::State, M::Parties, M::LastEvent}) m_table->setItemDelegateForColumn(column, new GrowingDelegate(m_table));
    m_table->setItemDelegateForColumn(M::Votes, new widgets::VotesDelegate(m_table));
    m_table->describe(m_model->columns(), countedPaymentColumns());
}

void PaymentsPane::connectTable() {
    m_table->installEventFilter(this);
    connect(m_field, &widgets::FilterField::filterChanged, this, [this](const QString& text) {
        if (text.trimmed() != m_filter) applyFilter(text);  // the field also reports, with a delay, what setFilter() has applied
    });
    connect(m_clear, &QPushButton::clicked, this, [this] { setFilter({}); });
    connect(m_table->horizontalHeader(), &QHeaderView::sectionClicked, this, &PaymentsPane::sortBy);
    connect(m_table, &widgets::DataTable::waitingWanted, m_table, &QAbstractItemView::scrollToTop);
    connect(m_table, &widgets::DataTable::holdChanged, m_model, &M::setHeld);
    connect(m_model, &QAbstractItemModel::rowsInserted, this,
            [this](const QModelIndex&, int first, int last) { stayWhereRead(first, last - first + 1); });
    connect(m_model, &QAbstractItemModel::rowsRemoved, this,
            [this](const QModelIndex&, int first, int last) { stayWhereRead(first, first - last - 1); });
    // The table would scroll to the neighbour of a selected row that is removed.
    connect(m_model, &M::aboutToRefresh, this, [this] { m_table->setAutoScroll(false); });
    connect(m_model, &M::refreshed, this, [this] { followSelection(false); });
    connect(m_table->verticalScrollBar(), &QScrollBar::rangeChanged, this, &PaymentsPane::lookOn);
    connect(m_table->verticalScrollBar(), &QScrollBar::valueChanged, this, [this](int value) {
        lookOn();
        if (value > 0) return;
        m_above = 0;
        showWaiting();
    });
    connect(m_table, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        const auto xid = m_model->xidAt(index.row());
        if (xid.empty() || m_selecting) return;
        m_selecting = true;
        m_context.selection->selectPayment(xid);
        m_selecting = false;
    });
    connect(m_table, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) {
        if (m_model->isGroup(index.row())) m_model->toggleGroup(index.row());
        else if (const auto xid = m_model->xidAt(index.row()); !xid.empty()) m_context.navigator->openPayment(QStringLiteral("desk"), xid);
    });
    connect(m_table, &QAbstractItemView::clicked, this, [this](const QModelIndex& index) {
        if (m_model->isGroup(index.row())) m_model->toggleGroup(index.row());
    });
    connect(m_table, &widgets::DataTable::cellMenuRequested, this, &PaymentsPane::showMenu);
    connect(m_model, &M::countsChanged, this, [this] {
        showWaiting();
        m_countsNow.ask();
    });
    connect(m_model, &M::rebuilt, this, [this] {
        letters();
        followSelection(m_table->verticalScrollBar()->value() > 0);
        showEmpty();
        lookOn();
    });
    connect(m_model, &QAbstractItemModel::modelReset, this, [this] {
        m_above = 0;
        followSelection(false);
    });
    connect(m_context.selection, &feed::Selection::paymentChanged, this, [this] { followSelection(m_table->verticalScrollBar()->value() > 0 || m_table->isVisible()); });
    for (const auto signal : {&feed::Feed::timeChanged, &feed::Feed::secondPassed})
        connect(m_context.feed, signal, this, [this] {
            showRemark();
            showCounts();
        });
}

PaymentsPane::~PaymentsPane() = default;

QString PaymentsPane::filter() const { return m_filter; }

void PaymentsPane::setFilter(const QString& filter) {
    m_field->write(filter);
    applyFilter(filter);
}

void PaymentsPane::focusFilter() {
    m_field->focusAndSelect();
}

void PaymentsPane::applyFilter(const QString& text) {
    if (std::exchange(m_filter, text.trimmed()) != text.trimmed()) m_listed.clear();
    if (m_filter.isEmpty()) widgets::restFocus(m_clear);
    m_clear->setVisible(!m_filter.isEmpty());
    if (!feed::compilePaymentFilter(m_filter, m_context, M::scope).ok) return;  // the field itself points at the character
    const M::Order before = m_model->order();
    m_table->scrollToTop();
    m_model->setFilter(m_filter);
    for (auto* chip : m_chips) chip->setChecked(chip->property("filter").toString() == m_filter);
    showRemark();
    if (m_model->order() != before) arrange();
    showCounts();
}

// Current rows need no remark.
void PaymentsPane::showRemark() {
    const QString time = feed::timeText(m_context.feed->nowHlc(), m_context.session->zone(), feed::Precision::Seconds);
    m_head->setRight(!m_context.feed->actable() ? tr("as of %1").arg(time) : m_model->stale() ? tr("out of date") : QString());
    fitHead();
}

// A pinned filter without room is in the menu.
void PaymentsPane::fitHead() {
    constexpr int others = 290, remark = 100, field_least = 200, field_most = 420;
    const int field = std::clamp(width() * 3 / 10, field_least, field_most);
    m_field->setFixedWidth(field);
    int room = width() - others - field - (m_context.feed->actable() && !m_model->stale() ? 0 : remark);
    for (auto* chip : std::as_const(m_chips)) {
        room -= chip->sizeHint().width() + 8;
        chip->setVisible(room >= 0);
    }
}

void PaymentsPane::sortBy(int column) {
    m_table->letGo();
    m_model->setSort(widgets::afterClick(m_model->sort(), column));
    m_table->scrollToTop();
    showRemark();
    showCounts();
}

// What is stuck is read by its due time; what flows, by when it began.
void PaymentsPane::arrange() {
    const bool stuck = m_model->order() == M::Order::ByCause;
    m_table->placeColumn(M::Due, stuck ? 0 : M::Due);
    m_table->setColumnHidden(M::Started, stuck);
    // Names before what is nearly always 0 or empty.
    m_table->setGivingWay(stuck ? QList<int>{M::Behind, M::Waiting, M::XidColumn, M::OnHold, M::Age, M::Decision, M::LastEvent}
                                : QList<int>{M::Behind, M::Waiting, M::XidColumn, M::OnHold, M::Due, M::LastEvent, M::Age, M::Decision, M::Started});
    m_table->fitAnew();
    letters();
}

void PaymentsPane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (event->size().width() < event->oldSize().width()) m_table->fitAnew();
    fitHead();
    if (m_empty->isVisible()) showEmpty();
    lookOn();
}

void PaymentsPane::letters() {
    const auto names = m_model->participants();
    m_table->setLettersColumn(M::Votes, names);
    if (const int votes = widgets::VotesDelegate::widthFor(static_cast<int>(names.size())); m_table->columnWidth(M::Votes) != votes) m_table->setColumnWidth(M::Votes, votes);
}

// The last row may be millions of rows away, so End reverses a list that has not been read completely.
bool PaymentsPane::eventFilter(QObject* watched, QEvent* event) {
    const auto* key = event->type() == QEvent::KeyPress ? dynamic_cast<QKeyEvent*>(event) : nullptr;
    if (key != nullptr && key->key() == Qt::Key_Space && key->modifiers() == Qt::NoModifier) {
        if (!key->isAutoRepeat()) emit timelineToggled();
        return true;
    }
    if (key == nullptr || key->key() != Qt::Key_End || !m_model->hasMore()) return QWidget::eventFilter(watched, event);
    if (key->isAutoRepeat()) return true;
    const widgets::ColumnSort sort = m_model->sort().value_or(widgets::ColumnSort{M::Started, true});
    m_table->letGo();
    m_table->scrollToTop();
    m_model->setSort(widgets::ColumnSort{sort.column, !sort.down});
    m_context.navigator->say(tr("Sort order reversed: the end of the list is now at the top."));
    return true;
}

void PaymentsPane::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    m_model->setActive(true);
}

void PaymentsPane::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_model->setActive(false);
}

// Rows that are inserted (`rows` > 0) or removed above the visible ones do not move those.
void PaymentsPane::stayWhereRead(int first, int rows) {
    auto* bar = m_table->verticalScrollBar();
    if (bar->value() == 0 || first > bar->value()) return;
    if (first == 0) m_above = std::max(0, m_above + rows);
    bar->setValue(std::max(first, bar->value() + rows));
    showWaiting();
}

void PaymentsPane::lookOn() {
    const int rows = m_table->viewport()->height() / std::max(1, m_table->verticalHeader()->defaultSectionSize());
    const int first = m_table->verticalScrollBar()->value();
    m_model->showTo(first + rows, first);
}

void PaymentsPane::showWaiting() {
    m_table->setWaiting(m_model->pending() + m_above);
    showRemark();
}

void PaymentsPane::showCounts() {
    const QString notice = m_model->notice();
    // The view of a past time may hold only a part of the payments, but the number of all of them is known.
    const auto begun = m_filter.isEmpty() && m_context.feed->isPast() && !notice.isEmpty() ? m_begun->count() : std::nullopt;
    const quint64 count = std::max(begun.value_or(0), m_model->matching());
    // While events are loading, a zero may have been counted before the console connected.
    const bool provisional = m_context.feed->partly() && (count == 0 || m_model->order() == M::Order::ByCause);
    const bool exact = begun || (m_model->total() && notice.isEmpty() && !provisional);
    const bool counting = !exact && m_model->counting();
    if (counting) m_count->setText(tr("counting…"));
    else if (exact) m_count->setText(feed::countText(count));
    else m_count->setText(count == 0 ? QStringLiteral("?") : feed::countText(count) + u'+');
    // An empty list shows the notice itself. One that is gone within a moment does not move the table.
    m_notice->setText(notice);
    if (notice.isEmpty() || m_model->rowCount() == 0) m_noticeLater.stop(), m_notice->hide();
    else if (m_notice->isHidden() && !m_noticeLater.isActive()) m_noticeLater.start();
    showEmpty();
}

void PaymentsPane::followSelection(bool scroll) {
    if (m_selecting) return;
    const int row = m_model->rowOf(m_context.selection->xid());
    m_selecting = true;
    m_table->setAutoScroll(scroll);
    if (row < 0) m_table->selectionModel()->clear();
    else if (m_table->currentIndex().row() != row) m_table->selectionModel()->setCurrentIndex(m_model->index(row, 0), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_table->setAutoScroll(true);
    m_selecting = false;
}

QString PaymentsPane::cellFilter(const QModelIndex& index) const {
    const auto t = m_model->transactionAt(index.row());
    if (!t) return {};
    switch (index.column()) {
        case M::State: return QStringLiteral("state:") + feed::qs(view::word(view::status_of(*t, m_context.feed->nowHlc())));
        case M::Reference: return t->payment && !events::best_reference(*t->payment).empty() ? feed::filterTerm("ref", events::best_reference(*t->payment)) : QStringLiteral("xid:") + feed::qs(t->xid.text());
        case M::XidColumn: return QStringLiteral("xid:") + feed::qs(t->xid.text());
        case M::Parties: return t->payment && !t->payment->debtor.name.empty() ? feed::filterTerm("party", t->payment->debtor.name) : QString();
        case M::Amount: return t->payment && !t->payment->amount.currency.is_instrument() ? QStringLiteral("amount:%1%2").arg(feed::qs(base::decimal_text(t->payment->amount.minor, t->payment->amount.currency.minor_digits())), feed::qs(t->payment->amount.currency.code())) : QString();
        case M::LastEvent: return t->refusal != events::Refusal::none ? feed::filterTerm("reason", events::word(t->refusal)) : QString();
        case M::Waiting: return QStringLiteral("waiting>0");
        case M::Behind: return QStringLiteral("is:waiting");
        default: return {};
    }
}

void PaymentsPane::showMenu(const QModelIndex& index, QPoint pos) {
    QMenu menu(this);
    const auto xid = index.isValid() ? m_model->xidAt(index.row()) : base::Xid{};
    if (!xid.empty()) {
        menu.addAction(widgets::buttonText(tr("Switch between the timeline and the charts")) + QStringLiteral("\tSpace"), this, &PaymentsPane::timelineToggled);
        for (const auto& [place, label] : {std::pair{"desk", tr("Open the payment")}, {"log", tr("Open in the Log")}})
            menu.addAction(label, this, [this, xid, place = QString::fromLatin1(place)] { m_context.navigator->openPayment(place, xid); });
        feed::addCustomerActions(menu, m_context, m_model->transactionAt(index.row()));
        menu.addSeparator();
        const QString term = cellFilter(index);
        if (!term.isEmpty()) {
            menu.addAction(widgets::buttonText(tr("Apply as filter: %1").arg(term)), this, [this, term] { setFilter(term); });
            if (!m_filter.isEmpty()) menu.addAction(widgets::buttonText(tr("Add to the filter: %1").arg(term)), this, [this, term] { setFilter(m_filter + u' ' + term); });
            menu.addSeparator();
        }
        menu.addAction(tr("Copy row"), this, [this, row = index.row()] { widgets::copyText(m_table->rowText(row)); });
        menu.addAction(tr("Copy XID"), this, [xid] { widgets::copyText(feed::qs(xid.text())); });
        menu.addAction(tr("Copy ticket text"), this, [this] { m_context.navigator->run(QStringLiteral("copy.ticket")); });
    }
    menu.addAction(tr("Go to time..."), this, [this] { m_context.navigator->run(QStringLiteral("time.go")); });
    menu.addMenu(m_table->columnsMenu(&menu));
    menu.addAction(tr("Open in a separate window"), this, &PaymentsPane::tearOffRequested);
    menu.addAction(tr("Copy table as CSV"), this, &PaymentsPane::copyListed);
    menu.addAction(tr("Export all matches..."), this, &PaymentsPane::exportAll);
    const auto pin = [this, filter = m_filter](const QString& name) {
        const QString key = QStringLiteral("watch/pinned");
        QSettings().setValue(key, QSettings().value(key).toStringList() << name + u'\t' + filter);
        addPinned(name, filter);
        fitHead();
    };
    if (!m_filter.isEmpty()) menu.addAction(tr("Pin this filter..."), this, [this, pin] { widgets::askText(this, {"pinFilter", tr("Pin filter"), {}, tr("Pin")}, {tr("Name"), m_filter}, pin); });
    for (const widgets::Chip* chip : std::as_const(m_chips))
        if (chip->isHidden()) menu.addAction(theme::glyphIcon(theme::Glyph::Pin), widgets::buttonText(chip->text()), this, [this, chip] { setFilter(chip->property("filter").toString()); });
    menu.exec(pos);
}

feed::CsvTable PaymentsPane::asTable() const { return feed::paymentsTable(m_context, m_filter, m_model->sortOrder(), m_model->groupedPayments()); }

void PaymentsPane::exportAll() { feed::askToExportPayments(m_context, this, [this] { return asTable(); }); }

void PaymentsPane::copyListed() {
    const view::CsvLook look = feed::csvLook(m_context);
    const base::CsvStyle style = widgets::csvStyle();
    std::string text = style.row(view::whole_payment_heads()) + '\n';
    int copied = 0;
    for (int row = 0; row < m_model->rowCount(); ++row)
        if (const auto payment = m_model->transactionAt(row)) {
            text += style.row(view::whole_payment_cells(*payment, m_context.feed->nowHlc(), look)) + '\n';
            ++copied;
        }
    widgets::copyText(QString::fromStdString(text));
    const auto count = static_cast<std::uint64_t>(copied);
    const bool all = m_model->total() == count && m_model->notice().isEmpty();
    m_context.navigator->say(all ? feed::counted(count, tr("Copied 1 payment"), tr("Copied %1 payments"))
                                 : tr("Copied the %1 loaded payments. Export the list to get all of them.").arg(feed::countText(count)));
}

void PaymentsPane::addPinned(const QString& name, const QString& filter) {
    auto* chip = new widgets::Chip(name, theme::Glyph::Pin, this);
    chip->setPressable(true);
    chip->setCheckable(true);
    chip->setProperty("filter", filter);
    chip->setObjectName(QStringLiteral("pinned.") + name);
    chip->setToolTip(filter);
    m_head->addLeft(chip);
    m_chips << chip;
    connect(chip, &QAbstractButton::clicked, this, [this, filter](bool on) { setFilter(on ? filter : QString()); });
}

void PaymentsPane::loadPinned() {
    addPinned(tr("stuck"), QStringLiteral("is:stuck"));
    addPinned(tr("failed"), QStringLiteral("state:failed,rejected"));
    addPinned(tr("due<1h"), QStringLiteral("due<1h"));
    for (const QString& line : QSettings().value(QStringLiteral("watch/pinned")).toStringList())
        if (const auto tab = line.indexOf(u'\t'); tab > 0) addPinned(line.left(tab), line.mid(tab + 1));
}

void PaymentsPane::showEmpty() {
    const bool empty = m_model->rowCount() == 0 && m_model->pending() == 0;
    m_empty->setVisible(empty);
    if (!empty) return noteListed();
    const bool listedNow = showListedNow();
    if (!listedNow) widgets::restFocus(m_listedNow);
    m_listedNow->setVisible(listedNow);
    if (listedNow) return;
    const QString notKnown = m_context.feed->notKnownThen(), notice = m_model->notice();
    const bool ofNow = m_filter.isEmpty() || m_filter == QLatin1String("is:stuck");
    const auto asked = feed::askedCause(m_context, m_filter);
    if (ofNow && !notKnown.isEmpty())
        m_empty->setText(notKnown, {}, theme::Glyph::Undetermined);
    else if (!m_model->answered())
        m_empty->setText(notice.isEmpty() ? tr("Searching...") : tr("Cannot list payments."), notice, theme::Glyph::Undetermined);
    else if (!notice.isEmpty() && asked == feed::CauseAsked::None && m_model->order() != M::Order::ByCause)
        m_empty->setText(tr("No matches yet."), notice, theme::Glyph::Undetermined);
    else if (m_context.feed->isPast() && m_filter.isEmpty())
        m_empty->setText(tr("No payments had started."));
    else if (m_filter.isEmpty() && m_context.feed->newest().account_count() == 0)
        m_empty->setText(tr("No payments yet."));
    else if (m_filter.isEmpty())
        m_empty->setText(tr("No payments yet."), m_context.session->faultsAllowed()
                                                    ? tr("Ctrl+N creates a payment and Ctrl+O imports a file. For test load, "
                                                         "choose a rate of traffic above the map.")
                                                    : tr("Ctrl+N creates a payment and Ctrl+O imports a file."));
    else if (m_filter == QLatin1String("is:stuck"))
        m_empty->setText(m_context.feed->isPast() ? tr("No payments were stuck.") : tr("No stuck payments."), {}, theme::Glyph::Check);
    else if (m_context.feed->isFar() && (asked == feed::CauseAsked::NotBegun || asked == feed::CauseAsked::Over))
        m_empty->setText(tr("No payments are known to have been affected by this cause at that time."),
                         tr("The logs do not record node outages or what payments were waiting for."));
    else if (asked == feed::CauseAsked::NotBegun)
        m_empty->setText(m_context.feed->isPast() ? tr("This cause had not occurred yet.") : tr("This cause has not occurred."),
                         tr("\"Clear\" shows all payments."), theme::Glyph::Check);
    else if (asked == feed::CauseAsked::Over)
        m_empty->setText(
            m_context.feed->isPast() ? tr("This cause no longer affected any payments.") : tr("This cause no longer affects any payments."),
            whatMayFollow(), theme::Glyph::Check);
    else if (asked == feed::CauseAsked::NeverWas)
        m_empty->setText(tr("No matches."), tr("The cluster has no node with that name."));
    else if (const QString elsewhere = asked == feed::CauseAsked::Lasts ? feed::listedElsewhere(m_context, m_filter) : QString();
             !elsewhere.isEmpty())
        m_empty->setText(tr("No payments are affected by this cause alone."), elsewhere);
    else if (asked == feed::CauseAsked::Lasts)
        m_empty->setText(m_context.feed->isPast() ? tr("This cause affected no payments at that time.") : tr("This cause currently affects no payments."), {},
                         theme::Glyph::Check);
    else
        m_empty->setText(tr("No matches."), m_hint->of(m_filter));
}

// The model may still hold rows of another filter, or keep some under a hand: only those count that wait for this cause.
void PaymentsPane::noteListed() {
    constexpr int enough = 200;
    if (feed::askedCause(m_context, m_filter) != feed::CauseAsked::Lasts) return;
    const auto& view = m_context.feed->view();
    const std::string cause = m_filter.section(u':', 1).toStdString();
    std::vector<base::Xid> listed;
    for (int row = 0; row < std::min(m_model->rowCount(), enough); ++row)
        if (const auto t = view.find(m_model->xidAt(row)); t && view.waits_for(*t, cause, m_context.feed->nowHlc()))
            listed.push_back(t->xid);
    if (!listed.empty()) m_listed = std::move(listed);
}

// Something else broke, and holds up those that were listed: they are not over.
bool PaymentsPane::showListedNow() {
    if (m_listed.empty() || m_context.feed->isPast()) return false;
    const auto causes = m_context.feed->causes();
    const auto cause = std::find_if(causes.begin(), causes.end(), [this](const view::Cause& one) {
        return std::find_first_of(one.payments.begin(), one.payments.end(), m_listed.begin(), m_listed.end()) != one.payments.end();
    });
    if (cause == causes.end()) return false;
    m_empty->setText(tr("These payments are now listed under another cause."),
                     feed::headOf(m_context.feed->view(), *cause, m_context.feed->nowHlc(), *m_context.session).title);
    m_listedNow->setProperty("filter", feed::filterOf(m_context, feed::keyOf(*cause)));
    return true;
}

// A cause that nobody waits for comes back with the next payments while its fault is set. Of an earlier moment that says nothing.
QString PaymentsPane::whatMayFollow() const {
    QStringList set;
    if (!m_context.feed->isPast())
        for (const view::FaultRow& fault : view::faults_at(m_context.feed->view(), m_filter.section(u':', 1).toStdString()))
            set << feed::localized(base::fault_rule(fault.rule));
    return set.isEmpty() ? tr("\"Clear\" shows all payments.")
                         : tr("Payments may get stuck again. Still active: %1.").arg(feed::listed(set));
}

}  // namespace indoubt::console::watch
