// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/money_place.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QPushButton>
#include <QResizeEvent>
#include <QScrollBar>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>

#include "base/wide_sum.h"
#include "client/api/operator_client.h"
#include "feed/actions/customer_links.h"
#include "feed/actions/may_order.h"
#include "feed/queries/story_reader.h"
#include "feed/text/discrepancy.h"
#include "feed/filter/row_language.h"
#include "feed/text/reasons.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/account_bar.h"
#include "places/money/account_changes.h"
#include "places/money/accounts_model.h"
#include "places/money/bookings.h"
#include "places/money/customer_page.h"
#include "places/money/list_model.h"
#include "places/money/risk_page.h"
#include "places/money/scheduled_page.h"
#include "places/money/open_account_dialog.h"
#include "places/money/positions_page.h"
#include "places/money/waits_pane.h"
#include "places/money/whose_accounts.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/list_page.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/wrapping_row.h"
#include "view/fold/accounts/external.h"

namespace indoubt::console::money {

using feed::qs;
using widgets::Tone;
using widgets::Widths;

namespace {

constexpr std::size_t held_shown_most = 2000;

QWidget* column(std::initializer_list<QWidget*> parts, QWidget* parent) {
    auto* box = new QWidget(parent);
    auto* layout = theme::tight<QVBoxLayout>(box);
    for (auto* part : parts) layout->addWidget(part, qobject_cast<widgets::DataTable*>(part) || qobject_cast<QStackedWidget*>(part) || dynamic_cast<widgets::ListPage*>(part) ? 1 : 0);
    return box;
}

}  // namespace

MoneyPlace::MoneyPlace(const feed::Context& context, QWidget* parent) : Place(context, parent) {
    setObjectName(QStringLiteral("moneyPlace"));
    auto* left = widgets::splitter(Qt::Vertical, "moneyLeft", {makeAccounts(), makeSums()}, {560, 156}, this);
    left->setStretchFactor(0, 1);
    left->setCollapsible(0, false);
    auto* right = widgets::splitter(Qt::Vertical, "moneyRight", {makeHolds(), makeHistory()}, {368, 388}, this);
    auto* both = widgets::splitter(Qt::Horizontal, "moneySplitter", {left, right}, {812, 556}, this);
    both->setStretchFactor(0, 3);
    both->setStretchFactor(1, 2);
    makePages(both);

    connect(context.feed, &feed::Feed::advanced, this, [this](const feed::FeedDelta& delta) {
        m_dirty = true;
        if (delta.reset && isVisible()) refresh();
    });
    connect(context.feed, &feed::Feed::secondPassed, this, [this] {
        if (isVisible()) refresh();
    });
    connect(context.selection, &feed::Selection::accountChanged, this, &MoneyPlace::showHistory);
    connect(context.session, &feed::Session::preferencesChanged, this, [this] {
        m_unmask->setChecked(this->context().session->unmasked());
        if (isVisible()) refresh();
    });
}

void MoneyPlace::makePages(QWidget* accounts) {
    auto* head = new widgets::PaneHead(tr("Money"), this);
    m_pages = new widgets::SegmentedControl({tr("Accounts"), tr("Scheduled"), tr("Positions"), tr("Risk"), tr("Customer")}, head);
    m_pages->setObjectName(QStringLiteral("moneyPages"));
    m_pages->setAccessibleName(tr("Money tabs"));
    head->addLeft(m_pages);
    m_scheduled = new ScheduledPage(context(), this);
    m_stack = new QStackedWidget(this);
    m_stack->addWidget(accounts);
    m_stack->addWidget(m_scheduled);
    m_positions = new PositionsPage(context(), this);
    m_stack->addWidget(m_positions);
    m_risk = new RiskPage(context(), this);
    m_stack->addWidget(m_risk);
    m_customer = new CustomerPage(context(), this);
    m_stack->addWidget(m_customer);
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(head);
    outer->addWidget(m_stack, 1);
    connect(m_pages, &widgets::SegmentedControl::currentChanged, this, [this](int page) {
        m_stack->setCurrentIndex(page);
        activate();
    });
    connect(m_scheduled, &ScheduledPage::counted, this, [this](std::size_t waiting) { m_pages->setLabel(Scheduled, waiting == 0 ? tr("Scheduled") : tr("Scheduled %1").arg(feed::countText(waiting))); });
    const auto opener = [this](Page page) {
        return [this, page] {
            openPage(page);
            if (page == Accounts) m_locks->setCurrentIndex(Waits);
            context().navigator->open(id());
        };
    };
    context().commands->add(this, {QStringLiteral("money.parked"), tr("Scheduled payments"), tr("Money, Scheduled"), {}, theme::Glyph::Clock, opener(Scheduled), {}});
    context().commands->add(this, {QStringLiteral("money.positions"), tr("Interbank positions and settlement"), tr("Money, Positions"), {}, theme::Glyph::Clock, opener(Positions), {}});
    context().commands->add(this, {QStringLiteral("money.risk"), tr("Risk rules and backtests"), tr("Money, Risk"), {}, theme::Glyph::Lab, opener(Risk), {}});
    context().commands->add(this, {QStringLiteral("money.waits"), tr("Lock waits"), tr("Money, Accounts"), {}, theme::Glyph::Lock, opener(Accounts), {}});
    const auto showCustomer = [this, open = opener(Customer)] {
        open();
        m_customer->refresh();  // The page may have been open with another account.
    };
    context().commands->add(this, {QStringLiteral("money.customer"), tr("Customer overview"), tr("for the selected account"), {}, theme::Glyph::Person, showCustomer, {}});
    for (const feed::Side side : {feed::Side::Payer, feed::Side::Payee}) {
        const bool payer = side == feed::Side::Payer;
        const auto account = [this, side] {
            const view::TransactionPtr row = feed::selectedRow(context());
            const events::Leg* leg = row && row->payment ? feed::legOf(*row->payment, side) : nullptr;
            return leg ? view::identity_of(*leg) : view::AccountId();
        };
        context().commands->add(this, {QLatin1String(payer ? "money.payer" : "money.payee"), payer ? tr("Show the payer") : tr("Show the payee"), tr("Customer overview"), {}, theme::Glyph::Person,
                                       [this, account] { feed::openCustomer(context(), account().node, account().name); },
                                       [account] { return account().name.empty() ? tr("no payment with such an account is selected") : QString(); }});
    }
}

void MoneyPlace::openPage(Page page) { m_pages->setCurrentIndex(page); }

QWidget* MoneyPlace::makeAccounts() {
    m_accounts = new AccountsModel(context(), this);
    m_accountsHead = new widgets::PaneHead(tr("Accounts"), this);
    m_accountsHead->setRemark(tr("all participants"));
    m_unmask = new QCheckBox(tr("Show names and accounts in full"), this);
    m_unmask->setObjectName(QStringLiteral("unmask"));
    m_unmask->setChecked(context().session->unmasked());
    m_accountsHead->addRight(m_unmask);
    connect(m_unmask, &QCheckBox::clicked, this, &MoneyPlace::setUnmasked);
    auto* list = new widgets::ListPage({"accountsTable", tr("Accounts"), "accountsFilter", tr("Filter accounts"), tr("node, account, holder, currency; held; amount>100"), feed::accountsLanguage()}, m_accounts, this);
    m_field = list->field();
    m_accountsTable = list->table();
    list->filterRow()->addWidget(new WhoseAccounts(m_accounts, m_accountsTable, list));
    list->addExport("accounts.export", tr("Export all matching accounts as CSV"), [this] {
        feed::askToSaveCsv(context(), this, tr("Export accounts"), tr("accounts", "a file's name"), [this] { return m_accounts->asTable(); });
    });
    auto* open = widgets::secondaryButton(tr("New account..."), list, true);
    open->setObjectName(QStringLiteral("accounts.open"));
    list->filterRow()->addWidget(open);
    const auto openAccount = [this] { (new OpenAccountDialog(context(), window()))->open(); };
    connect(open, &QPushButton::clicked, this, openAccount);
    context().commands->add(this, {QStringLiteral("money.open"), tr("Open an account"), tr("a current account or a wallet"), {}, theme::Glyph::None, openAccount, [this] { return feed::whyNoOrder(context(), &view::Person::accounts); }});

    m_accountsTable->setStretchMinimum(108);
    m_accountsTable->setGivingWay({AccountsModel::Settings});  // the chosen account's stand above its history
    m_accountsTable->setColumnHidden(AccountsModel::Currency, true);  // every amount says it
    m_accountsTable->setItemDelegateForColumn(AccountsModel::Node, new widgets::PlateDelegate(m_accountsTable));
    m_accountsTable->setItemDelegateForColumn(AccountsModel::Posted, new widgets::AmountDelegate(m_accountsTable));
    m_accountsTable->setItemDelegateForColumn(AccountsModel::Held, new widgets::AmountDelegate(m_accountsTable, false, true));
    m_accountsTable->setItemDelegateForColumn(AccountsModel::Available, new widgets::AmountDelegate(m_accountsTable));
    connect(m_accountsTable, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        if (const auto* key = m_accounts->keyAt(index.row())) selection().selectAccount(key->node, feed::exact(key->account));
    });
    connect(m_accountsTable, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) {
        if (const auto* key = m_accounts->keyAt(index.row())) feed::openCustomer(context(), key->node, key->account);
    });
    connect(m_accountsTable->horizontalHeader(), &QHeaderView::sectionClicked, this, [this](int column) {
        m_accountsTable->letGo();
        m_accounts->setSort(widgets::afterClick(m_accounts->sort(), column));
        m_accountsTable->scrollToTop();
    });
    // In another order the chosen account is still the chosen one.
    connect(m_accounts, &QAbstractItemModel::modelReset, m_accountsTable, [this] {
        const int chosen = m_accounts->rowOf(selection().node(), selection().account().toStdString());
        m_accountsTable->setAutoScroll(false);
        if (chosen >= 0) m_accountsTable->selectionModel()->setCurrentIndex(m_accounts->index(chosen, 0), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        m_accountsTable->setAutoScroll(true);
    });
    connect(m_accounts, &AccountsModel::scanned, this, &MoneyPlace::showSums);
    m_external = widgets::wrappedLabel("externalAccounts", theme::TextRole::Small, widgets::Ink::Muted, this);
    m_external->setContentsMargins(12, 6, 12, 6);
    m_external->hide();
    list->addAbove(m_external);
    m_stores = new QWidget(this);
    m_stores->setLayout(new widgets::WrappingRow);
    m_stores->layout()->setSpacing(6);
    m_stores->setContentsMargins(12, 0, 12, 6);
    m_stores->hide();
    list->addAbove(m_stores);
    return column({m_accountsHead, list}, this);
}

QWidget* MoneyPlace::makeSums() {
    m_sumsModel = new ListModel({{"currency", tr("currency"), 72},
                                  {"posted", tr("posted"), 143, Qt::AlignRight},
                                  {"held", tr("on hold"), 116, Qt::AlignRight},
                                  {"under_way", tr("in transit"), 116, Qt::AlignRight},
                                  {"difference", tr("difference"), 116, Qt::AlignRight},
                                  {"remark", {}, -1}},
                                 this);
    m_sumsHead = new widgets::PaneHead(tr("Totals"), this);
    m_sumsHead->setRemark(tr("per currency, all participants"));
    m_sumsTable = new widgets::DataTable("sumsTable", tr("Totals per currency"), m_sumsModel, this);
    m_sumsTable->setStretchMinimum(100);
    m_sumsTable->sortByHead();
    for (const int c : {1, 2, 3, 4}) m_sumsTable->setItemDelegateForColumn(c, new widgets::AmountDelegate(m_sumsTable, c == 1, c > 1));
    return column({m_sumsHead, m_sumsTable}, this);
}

QWidget* MoneyPlace::makeHolds() {
    m_holdsModel = new ListModel({{"node", {}, 32},
                                   {"account", tr("account"), 104},
                                   {"held_by", tr("held by"), 128},
                                   {"amount", tr("amount"), 124, Qt::AlignRight},
                                   {"age", tr("duration"), 78, Qt::AlignRight},
                                   {"waiting", tr("waiting"), -1}},
                                  this);
    m_holdsHead = new widgets::PaneHead(tr("Holds and locks"), this);
    m_locks = new widgets::SegmentedControl({tr("Holds"), tr("Waits")}, m_holdsHead);
    m_locks->setObjectName(QStringLiteral("moneyLocks"));
    m_locks->setAccessibleName(tr("Holds or lock waits"));
    m_holdsHead->addLeft(m_locks);
    m_holdsTable = new widgets::DataTable("holdsTable", tr("Holds and locks"), m_holdsModel, this);
    m_holdsTable->setStretchMinimum(48);
    m_holdsTable->sortByHead();
    m_holdsTable->setGivingWay({m_holdsTable->columnOf("account"), m_holdsTable->columnOf("age")});
    m_holdsTable->setItemDelegateForColumn(0, new widgets::PlateDelegate(m_holdsTable));
    m_holdsTable->setItemDelegateForColumn(3, new widgets::AmountDelegate(m_holdsTable, true, false, true));
    m_noHolds = new widgets::EmptyState(m_holdsTable->viewport());
    m_noHolds->followParent(8, 100);
    const auto choose = [this](const QModelIndex& index) {
        if (const auto* line = m_holdsModel->line(index.row())) {
            selection().selectPayment(line->xid);
            selection().selectAccount(line->node, feed::exact(line->account));
        }
    };
    connect(m_holdsTable, &widgets::DataTable::holdChanged, this, [this](bool held) {
        if (!held && isVisible()) showHolds();
    });
    connect(m_holdsTable, &widgets::DataTable::rowChosen, this, choose);
    connect(m_holdsTable, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) {
        if (const auto* line = m_holdsModel->line(index.row())) context().navigator->openPayment(QStringLiteral("timeline"), line->xid);
    });
    auto* lists = new QStackedWidget(this);
    m_waits = new WaitsPane(context(), this);
    lists->addWidget(m_holdsTable);
    lists->addWidget(m_waits);
    connect(m_locks, &widgets::SegmentedControl::currentChanged, lists, &QStackedWidget::setCurrentIndex);
    connect(m_waits, &WaitsPane::counted, this, [this](std::size_t waiting) {
        m_waiting = waiting;
        m_locks->setLabel(Waits, waiting == 0 ? tr("Waits") : tr("Waits %1").arg(feed::countText(waiting)));
        showHeld();
    });
    return column({m_holdsHead, lists}, this);
}

QWidget* MoneyPlace::makeHistory() {
    m_historyModel = new ListModel({{"booked", tr("time"), 102},
                                     {"reference", tr("reference"), -1},
                                     {"with", tr("counterparty"), 92},
                                     {"amount", tr("amount"), 108, Qt::AlignRight},
                                     {"balance", tr("balance"), 143, Qt::AlignRight}},
                                    this);
    m_historyHead = new widgets::PaneHead(tr("History"), this);
    m_historyHead->setRemark(tr("selected account"));
    m_historyTable = new widgets::DataTable("accountHistoryTable", tr("Account history"), m_historyModel, this);
    m_historyTable->setStretchMinimum(66);
    m_historyTable->sortByHead();
    m_historyTable->setGivingWay({m_historyTable->columnOf("with")});
    m_historyTable->setItemDelegateForColumn(3, new widgets::AmountDelegate(m_historyTable, false, false, true));
    m_historyTable->setItemDelegateForColumn(4, new widgets::AmountDelegate(m_historyTable));
    m_noHistory = new widgets::EmptyState(m_historyTable->viewport());
    m_noHistory->followParent(8, 100);
    goOnBelow();
    feed::offerCustomersInMenu(m_historyTable, context(), [this](int row) { return m_bookings->payment(m_historyModel->line(row)->xid); });
    connect(m_historyTable, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        if (const auto* line = m_historyModel->line(index.row()); line && !line->xid.empty()) selection().selectPayment(line->xid);
    });
    connect(m_historyTable, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) {
        if (const auto* line = m_historyModel->line(index.row()); line && !line->xid.empty()) context().navigator->openPayment(QStringLiteral("timeline"), line->xid);
    });
    m_settings = new AccountBar(context(), this);
    return column({m_historyHead, m_settings, m_historyTable}, this);
}

// Below the design's width the lists leave out or shorten what can be read elsewhere, and do not scroll sideways. An amount keeps the room
// of its column's largest, or its decimal point leaves the line; a currency that the next column says is left out.
void MoneyPlace::resizeEvent(QResizeEvent* event) {
    Place::resizeEvent(event);
    const int width = event->size().width();
    const bool narrow = width < 1300, wide = width >= 1600;
    m_accountsTable->setColumnHidden(AccountsModel::Changed, !wide);  // a name is read before a time is
    const bool small = width < 1060;
    m_accountsTable->setColumnHidden(AccountsModel::Available, narrow);  // posted less what is on hold
    m_accounts->setNarrow(narrow);
    showSettingsColumn();
    m_accountsTable->setWidths({{"held", narrow ? 96 : 104}});
    m_sumsTable->setWidths(small ? Widths{{"held", 112}, {"under_way", 112}, {"difference", -1}, {"remark", 0}} : Widths());
    m_sumsTable->setColumnHidden(m_sumsTable->columnOf("remark"), small);  // the head says it
    m_holdsTable->setColumnHidden(m_holdsTable->columnOf("account"), small);
    m_holdsTable->setWidths({{"held_by", narrow ? 88 : 128}});
    m_historyTable->setWidths(narrow ? Widths{{"booked", 74}, {"with", 78}, {"amount", 100}, {"balance", 134}} : wide ? Widths{{"with", 160}} : Widths());
    nameZone();
}

void MoneyPlace::showSettingsColumn() { m_accountsTable->setColumnHidden(AccountsModel::Settings, width() < 1300 || !m_accounts->anySettings()); }

// The head of the time column names the zone if there is room. The time bar always shows it.
void MoneyPlace::nameZone() {
    constexpr int roomy = 100;
    const QString zone = feed::offsetText(feed().nowHlc(), context().session->zone());
    m_historyModel->setHead(0, m_historyTable->columnWidth(0) < roomy ? tr("time") : tr("time") + u' ' + zone);
}

void MoneyPlace::activate() {
    m_dirty = true;
    refresh();
}

void MoneyPlace::refresh() {
    m_scheduled->refresh();
    if (m_pages->currentIndex() == Scheduled) return;
    if (m_pages->currentIndex() == Positions) return m_positions->refresh();
    if (m_pages->currentIndex() == Risk) return m_risk->refresh();
    if (m_pages->currentIndex() == Customer) return m_customer->refresh();
    m_accounts->refresh();
    if (!m_dirty && feed().isPast()) return;
    m_dirty = false;
    m_accounts->repaintAll();
    m_waits->refresh();
    showHolds();
    showHistory();
}

void MoneyPlace::showHeld() {
    const QString wait = feed().isFar() ? QStringLiteral("?") : QString::number(m_waiting);  // no log tells of waits
    const QString locks = feed::counted(m_held, tr("1 lock"), tr("%1 locks"));
    m_holdsHead->setRight(m_held == 0 && feed().partly() ? QString() : m_held > held_shown_most ? tr("%1 (oldest %2 shown), %3 waiting").arg(locks).arg(held_shown_most).arg(wait) : tr("%1, %2 waiting").arg(locks, wait));
}

// Negative for a debit, which has the money on hold, and positive for a credit.
static std::int64_t signedMinor(const view::LockRow& lock, const view::TransactionPtr& holder) {
    if (holder && holder->payment)
        for (const events::Leg& leg : holder->payment->legs)
            if (leg.moves_money() && leg.node == lock.node && leg.amount == lock.amount && leg.name() == lock.account) return leg.signed_minor();
    return lock.amount.minor;
}

void MoneyPlace::showHolds() {
    const auto& view = feed().view();
    const std::int64_t now = feed().nowHlc();
    std::vector<Line> lines;
    constexpr std::size_t named = 20;
    auto locks = view.locks();
    std::sort(locks.begin(), locks.end(), [](const view::LockRow& a, const view::LockRow& b) { return a.since_hlc < b.since_hlc; });
    for (const auto& lock : locks) {
        if (lines.size() >= held_shown_most) break;
        const auto holder = view.find(lock.holder);
        QStringList waiters;  // the cell has no room for more
        for (std::size_t i = 0; i < std::min(named, lock.waiters().size()); ++i)
            if (const auto t = view.find(lock.waiters()[i])) waiters << feed::referenceText(*t);
        if (lock.waiters().size() > named) waiters << tr("%1 more").arg(lock.waiters().size() - named);
        Line line;
        line.xid = lock.holder;
        line.node = lock.node;
        line.account = lock.account;
        line.cells = {{feed::nodeTitle(view, lock.node), Tone::Muted, theme::Glyph::None, qs(lock.node.name())},
                      {qs(events::mask_account(lock.account)), Tone::Mono},  // short: the list at the left has it in full
                      {holder ? feed::referenceText(*holder) : qs(lock.holder.short_text()), Tone::Reference},
                      amountCell(signedMinor(lock, holder), lock.amount.currency, true),
                      {feed::ageText(now - lock.since_hlc), Tone::Muted, theme::Glyph::None, {}, {}, {}, now - lock.since_hlc},
                      {waiters.isEmpty() && feed().isFar() ? QStringLiteral("?") : waiters.join(QStringLiteral(" → ")), Tone::Text, waiters.isEmpty() ? theme::Glyph::None : theme::Glyph::Lock}};
        lines.push_back(std::move(line));
    }
    m_held = locks.size();
    showHeld();
    m_noHolds->setVisible(lines.empty());
    if (feed().partly()) m_noHolds->setText(feed().notKnown(), {}, theme::Glyph::Undetermined);
    else m_noHolds->setText(tr("No money is on hold."), tr("Money is on hold from a payment's vote until its decision, normally for "
                                                          "milliseconds."));
    m_holdsModel->setLines(std::move(lines), m_holdsTable);
}

void MoneyPlace::showStores() {
    std::vector<base::NodeId> nodes;
    for (const auto& row : feed().view().nodes())
        if (view::is_external(feed().view(), row.node)) nodes.push_back(row.node);
    if (std::exchange(m_storeNodes, nodes) == nodes) return;
    qDeleteAll(m_stores->findChildren<QPushButton*>());
    for (const base::NodeId node : nodes)
        for (const auto& [command, text] : {std::pair("node.postings.", tr("Postings at %1...")), std::pair("node.store.", tr("Check the store of %1..."))}) {
            auto* button = new QPushButton(text.arg(qs(node.name())), m_stores);
            button->setObjectName(command + qs(node.name()));
            connect(button, &QPushButton::clicked, this, [this, button] { context().navigator->run(button->objectName()); });
            m_stores->layout()->addWidget(button);
        }
    m_stores->setVisible(!nodes.empty());
}

void MoneyPlace::showSums() {
    showSettingsColumn();
    const Sums& sums = m_accounts->sums();
    QStringList absent;  // nobody has seen their accounts: what is left agrees with nothing
    for (const auto& node : feed().view().nodes())
        if (!node.coordinator && node.state == view::NodeState::down && node.incarnation == 0) absent << qs(node.node.name());
    const QString without = tr("excluding %1, which did not start").arg(feed::listed(absent));
    QStringList locations;
    if (const auto* shape = feed().view().shape())
        for (const Text& location : view::external_locations(*shape)) locations << feed::localized(location);
    const bool external = !locations.isEmpty();
    m_external->setText(locations.join(u'\n'));
    m_external->setVisible(external);
    showStores();
    std::vector<Line> lines;
    bool agree = true;
    for (const auto& [currency, posted] : sums.posted) {
        const auto value = [&currency](const CurrencySums& map) {
            const auto it = map.find(currency);
            return it == map.end() ? base::WideSum{0} : it->second;
        };
        const auto sumCell = [&currency](base::WideSum sum) {
            const auto minor = base::narrowed(sum);
            return minor ? amountCell(*minor, currency) : Cell{tr("too large to show"), Tone::Muted};
        };
        const base::WideSum off = value(sums.off), way = value(sums.underWay);
        agree = agree && off == 0 && !sums.unopened.contains(currency);
        const QString offText = base::narrowed(off < 0 ? -off : off) ? feed::offByText(base::saturated(off), currency) : tr("not balanced");
        Line line;
        line.cells = {{qs(currency.code()), Tone::Reference}, sumCell(posted), sumCell(value(sums.held)), sumCell(way), sumCell(off),
                      {off != 0 ? offText : way ? tr("partly posted") : tr("balanced"), off ? Tone::Strong : Tone::Text,
                       off ? theme::Glyph::Damage : way ? theme::Glyph::Committing : theme::Glyph::Check}};
        if (sums.unopened.contains(currency)) line.cells.back() = {tr("unknown: data lost"), Tone::Strong};
        // Money also moves to and from the external accounts, so the difference from the opening balances proves nothing.
        if (external) line.cells[4] = {tr("unknown"), Tone::Muted};
        if (external || !absent.isEmpty()) line.cells.back() = {tr("not checked"), Tone::Muted};
        lines.push_back(std::move(line));
    }
    m_sumsHead->setRemark(!absent.isEmpty() ? without : external ? tr("built-in ledger only") : tr("per currency, all participants"));
    m_sumsHead->setRight(lines.empty() ? QString() : external || !absent.isEmpty() ? tr("not checked") : agree ? tr("balanced") : tr("not balanced"));
    const QString whose = !feed().actable() ? (external ? tr("built-in ledger, as of %1") : tr("all participants, as of %1")).arg(feed::timeText(feed().nowHlc(), context().session->zone(), feed::Precision::Seconds)) : !absent.isEmpty() ? without : external ? tr("built-in ledger only") : tr("all participants");
    m_accountsHead->setRemark(m_accounts->standsStill() ? tr("%1; row order is paused").arg(whose) : whose);
    m_accountsHead->setRight(tr("%1 of %2").arg(feed::countText(static_cast<std::uint64_t>(m_accounts->rowCount())), feed::countText(sums.accounts)));
    m_sumsModel->setLines(std::move(lines));
}

bool MoneyPlace::focusFilter() {
    if (m_pages->currentIndex() == Positions) return m_positions->focusFilter();
    if (m_pages->currentIndex() == Risk || m_pages->currentIndex() == Customer) return false;
    if (m_pages->currentIndex() == Scheduled) {
        m_scheduled->focusFilter();
        return true;
    }
    m_field->focusAndSelect();
    return true;
}

void MoneyPlace::setFilter(const QString& filter) {
    openPage(Accounts);
    m_field->setText(filter);
    m_accounts->setFilter(filter);
}

QList<QWidget*> MoneyPlace::regions() const {
    if (m_pages->currentIndex() == Scheduled) return QList<QWidget*>{m_pages} + m_scheduled->regions();
    if (m_pages->currentIndex() == Positions) return QList<QWidget*>{m_pages} + m_positions->regions();
    if (m_pages->currentIndex() == Risk) return QList<QWidget*>{m_pages} + m_risk->regions();
    if (m_pages->currentIndex() == Customer) return QList<QWidget*>{m_pages} + m_customer->regions();
    return {m_pages, m_accountsTable, m_sumsTable, m_locks, m_locks->currentIndex() == Waits ? m_waits->table() : m_holdsTable, m_historyTable};
}

// The selected account's bookings, newest first. Scrolling loads older ones from the logs.
namespace {

constexpr std::size_t shown_first = 1000, shown_ahead = 50, shown_step = 1000;  // an account that pays wages books thousands a second

Cell timeCell(std::int64_t hlc, const feed::Context& context) {
    return {.text = feed::timeText(hlc, context.session->zone(), feed::Precision::Seconds), .tone = Tone::MonoMuted, .number = hlc};
}

Line changeLine(const view::GivenOrder& change, const feed::Context& context) {
    Line line;
    line.key = QString::number(change.hlc) + u' ' + QString::number(change.lsn);
    QStringList words{feed::localized(change.action)};
    if (!change.reason.empty()) words << feed::localized(change.reason);
    line.cells = {timeCell(change.hlc, context),
                  {feed::listed(words), Tone::Muted, theme::Glyph::None, {}, feed::actorText({}, change.actor)},
                  {feed::actorText({}, change.actor), Tone::Muted},
                  {},
                  {}};
    return line;
}

// A change has no amount and no balance: its words take their room.
void spanChanges(widgets::DataTable* table, const ListModel* model) {
    table->clearSpans();
    for (int row = 0; row < model->rowCount(); ++row)
        if (const Line* line = model->line(row); line->xid.empty() && line->tint != widgets::RowTint::Sum)
            table->setSpan(row, 1, 1, model->columnCount() - 1);
}

}  // namespace

void MoneyPlace::goOnBelow() {
    connect(m_historyModel, &QAbstractItemModel::modelReset, this, [this] { spanChanges(m_historyTable, m_historyModel); });
    m_bookings = new Bookings(context(), this);
    m_changes = new AccountChanges(context(), this);
    const auto showIfVisible = [this] {
        if (isVisible()) showHistory();
    };
    connect(m_bookings, &Bookings::changed, this, showIfVisible);
    connect(m_changes, &AccountChanges::changed, this, showIfVisible);
    connect(context().selection, &feed::Selection::accountChanged, this, [this] { m_bookingsShown = 0; });
    connect(m_historyTable->verticalScrollBar(), &QScrollBar::valueChanged, this, [this] { lookOn(); });
    connect(m_historyTable->verticalScrollBar(), &QScrollBar::rangeChanged, this, [this] { lookOn(); });
}

void MoneyPlace::lookOn() {
    if (!isVisible() || selection().account().isEmpty()) return;
    const int rows = m_historyTable->viewport()->height() / std::max(1, m_historyTable->verticalHeader()->defaultSectionSize());
    const auto seen = static_cast<std::size_t>(m_historyTable->verticalScrollBar()->value() + rows) + shown_ahead;
    const std::size_t shown = std::max(shown_first, m_bookingsShown);
    if (seen > shown && m_bookings->all().size() > shown) {
        m_bookingsShown = shown + shown_step;
        QMetaObject::invokeMethod(this, &MoneyPlace::showHistory, Qt::QueuedConnection);
    }
    m_bookings->want(seen);
}

void MoneyPlace::showHistory() {
    const auto& view = feed().view();
    const auto node = selection().node();
    const std::string account = selection().account().toStdString();
    const auto row = account.empty() ? std::nullopt : view.account(node, account);
    m_settings->show(row);
    nameZone();
    std::vector<Line> lines;
    m_noHistory->setVisible(true);
    if (!row) {
        m_historyHead->setRight({});
        m_noHistory->setText(tr("No account is selected."), tr("Select an account to see its postings and running balance."));
        m_historyModel->setLines({});
        return;
    }
    m_bookings->show(*row);
    m_changes->show(*row);
    const auto& postings = m_bookings->all();
    const std::size_t shown = std::min(postings.size(), std::max(shown_first, m_bookingsShown));
    auto change = m_changes->all().begin();  // newest first, as the list
    const auto tellChanges = [&](std::int64_t after) {
        for (; change != m_changes->all().end() && change->hlc > after; ++change)
            if (change->hlc <= feed().nowHlc()) lines.push_back(changeLine(*change, context()));
    };
    for (auto it = postings.rbegin(); it != postings.rbegin() + static_cast<std::ptrdiff_t>(shown); ++it) {
        tellChanges(it->hlc);
        const auto t = m_bookings->payment(it->xid);
        Line line;
        line.xid = it->xid;
        line.key = QString::number(it->hlc) + u' ' + qs(it->xid.text());  // a payment may be booked, and corrected
        QString other;
        if (t && t->payment) {  // a correction moves it the other way, between the same two
            const auto has = [&](events::LegKind kind) {
                return std::any_of(t->payment->legs.begin(), t->payment->legs.end(),
                                   [&](const events::Leg& leg) { return leg.node == node && leg.kind == kind && leg.name() == account; });
            };
            const bool pays = has(events::LegKind::debit) || (it->amount_minor < 0 && !has(events::LegKind::credit));
            other = qs(pays ? t->payment->creditor.name : t->payment->debtor.name);
        }
        line.cells = {timeCell(it->hlc, context()),
                      {t ? feed::referenceText(*t) : qs(it->xid.short_text()), Tone::Reference},
                      {other},
                      amountCell(it->amount_minor, row->currency),
                      amountCell(it->balance_minor, row->currency)};
        lines.push_back(std::move(line));
    }
    const std::size_t first = postings.size() - shown;
    if (first == 0) tellChanges(0);
    const std::int64_t before = postings.empty() ? row->posted_minor : postings[first].balance_minor - postings[first].amount_minor;
    Line opening;
    opening.tint = widgets::RowTint::Sum;
    opening.cells = {{tr("opening"), Tone::Muted},
                     {},
                     {first == 0 && m_bookings->whole() ? tr("at opening") : QString(), Tone::Muted},
                     {},
                     amountCell(before, row->currency)};
    lines.push_back(std::move(opening));
    // The name first, and the number short: the list has it whole, and here many bookings are counted beside it.
    m_historyHead->setRemark(QStringLiteral("%1  %2").arg(qs(row->holder), qs(events::mask_account(account))));
    // A number that depends on how much was read says so.
    const QString count = m_bookings->whole() ? feed::counted(postings.size(), tr("1 posting"), tr("%1 postings"))
                                              : tr("latest %1 postings").arg(feed::countText(postings.size()));
    const QString words = m_bookings->words();
    m_historyHead->setRight(words.isEmpty() ? count : feed::listed({count, words}));
    m_noHistory->setVisible(false);
    auto* bar = m_historyTable->verticalScrollBar();
    const int at = bar->value();
    m_historyModel->setLines(std::move(lines));
    spanChanges(m_historyTable, m_historyModel);  // as many lines as before are no reset
    if (at > 0 && bar->value() != at) {
        m_historyTable->doItemsLayout();  // or the bar ends where the shorter list did
        bar->setValue(at);
    }
    lookOn();
}

// In the sandbox nobody is there to be protected. Elsewhere it is written down first, and only then shown.
void MoneyPlace::setUnmasked(bool on) {
    const auto apply = [this](bool shown) {
        context().session->setUnmasked(shown);
        m_unmask->setChecked(context().session->unmasked());
        m_unmask->setEnabled(true);
        context().navigator->say(shown ? tr("Names and accounts are shown in full for %1.").arg(context().session->person())
                                       : tr("Names and accounts are masked."));
    };
    if (!on || context().session->environment() == theme::Environment::Sandbox) return apply(on);
    m_unmask->setEnabled(false);
    m_unmask->setChecked(false);
    client::OrderRequest request;
    request.action = client::Action::unmask;
    context().session->sign(request, feed::reason::unmasked);
    executor().run(
        this, tr("show names and accounts in full"), [request](client::OperatorClient& c) { return c.order(request); },
        [this, apply](const base::Result<client::OrderReply>& answer) {
            if (answer.ok()) return apply(true);
            m_unmask->setEnabled(true);
            context().navigator->say(tr("Names stay masked because the audit entry could not be written. %1").arg(feed::errorText(answer.error())), true);
        });
}

}  // namespace indoubt::console::money
