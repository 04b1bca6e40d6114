// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/money_place.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "base/wide_sum.h"
#include "client/api/operator_client.h"
#include "client/api/recovery_calls.h"
#include "feed/actions/customer_links.h"
#include "feed/actions/may_order.h"
#include "feed/queries/story_reader.h"
#include "feed/text/discrepancy.h"
#include "feed/filter/row_language.h"
#include "feed/text/reasons.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/imports/file_page.h"
#include "places/money/account_bar.h"
#include "places/money/account_page.h"
#include "places/money/accounts_model.h"
#include "places/money/books_reports.h"
#include "places/money/list_model.h"
#include "places/money/loans_page.h"
#include "places/money/money_commands.h"
#include "places/money/risk_page.h"
#include "places/money/scheduled_page.h"
#include "places/money/open_account_dialog.h"
#include "places/money/positions_page.h"
#include "places/money/securities_page.h"
#include "places/money/waits_pane.h"
#include "places/money/whose_accounts.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/list_page.h"
#include "ui/widgets/typed_text.h"
#include "ui/widgets/wrapping_row.h"
#include "view/fold/accounts/external.h"

namespace indoubt::console::money {

using feed::qs;
using widgets::Tone;

namespace {

constexpr std::size_t held_shown_most = 2000;

// The last part takes the spare height.
feed::Page* column(std::initializer_list<QWidget*> parts, QWidget* parent) {
    auto* box = new feed::Page(parent);
    auto* layout = theme::tight<QVBoxLayout>(box);
    for (auto* part : parts) layout->addWidget(part, part == *std::prev(parts.end()) ? 1 : 0);
    return box;
}

}  // namespace

MoneyPlace::MoneyPlace(const feed::Context& context, QWidget* parent, imports::FileRun* file) : TabbedPlace(context, QStringLiteral("money"), tr("Money"), parent) {
    makePages(file ? *file : *new imports::FileRun(context, this));
    addCommands();

    connect(context.feed, &feed::Feed::advanced, this, [this](const feed::FeedDelta& delta) {
        m_dirty = true;
        if (delta.reset && isVisible()) refresh();
    });
    connect(context.feed, &feed::Feed::secondPassed, this, [this] {
        if (isVisible()) refresh();
    });
    connect(m_account, &AccountPage::accountChanged, this, [this] {
        markAccount();
        m_accountsTable->scrollTo(m_accountsTable->currentIndex());
    });
    connect(context.session, &feed::Session::preferencesChanged, this, [this] {
        m_unmask->setChecked(this->context().session->unmasked());
        if (isVisible()) refresh();
    });
}

void MoneyPlace::makePages(imports::FileRun& file) {
    m_unmask = widgets::checkBox("unmask", tr("Show names and accounts in full"), this);
    m_unmask->setChecked(context().session->unmasked());
    addBesideTabs(m_unmask);
    connect(m_unmask, &QCheckBox::clicked, this, &MoneyPlace::setUnmasked);
    m_account = new AccountPage(context(), this);
    auto* accounts = widgets::splitter(Qt::Horizontal, "moneyAccounts", {makeAccounts(), m_account}, {490, 718}, this);
    accounts->setStretchFactor(0, 2);
    accounts->setStretchFactor(1, 3);
    accounts->setChildrenCollapsible(false);
    auto* books = widgets::splitter(Qt::Vertical, "moneyTotals", {makeSums(), makeHolds()}, {160, 560}, this);
    books->setStretchFactor(1, 1);
    auto* loans = new LoansPage(context(), this);
    connect(m_account, &AccountPage::loanActivated, loans, &LoansPage::showLoan);
    addTab({"money.customer", tr("Accounts"), tr("Show the selected account")}, column({accounts}, this));
    addTab({"payment.file.show", tr("Payment files"), tr("Payment files")}, new imports::FilePage(context(), file, this));
    addTab({"money.parked", tr("Scheduled"), tr("Scheduled payments")}, new ScheduledPage(context(), this));
    addTab({"money.loans", tr("Loans"), tr("Loans and their schedules")}, loans);
    addTab({"money.instruments", tr("Securities"), tr("Securities and instruments")}, new SecuritiesPage(context(), this));
    addTab({"money.positions", tr("Positions"), tr("Interbank positions and settlement")}, new PositionsPage(context(), this));
    addTab({"money.books", tr("Books"), tr("Books and totals")}, column({books}, this));
    addTab({"money.risk", tr("Risk"), tr("Risk rules and backtests")}, new RiskPage(context(), this));
}

void MoneyPlace::addCommands() {
    const auto opener = [this](Locks list) {
        return [this, list] {
            m_locks->setCurrentIndex(list);
            showPage(Books);
        };
    };
    const auto whyNot = [this] { return feed::whyNotRun(context(), QStringLiteral("money.books")); };
    context().commands->add(this, {QStringLiteral("books.trial"), tr("Trial balance"), tr("Money, Books"), {}, theme::Glyph::None, opener(Trial), whyNot});
    context().commands->add(this, {QStringLiteral("money.waits"), tr("Lock waits"), tr("Money, Books"), {}, theme::Glyph::Lock, opener(Waits), whyNot});
    for (const feed::Side side : {feed::Side::Payer, feed::Side::Payee}) {
        const bool payer = side == feed::Side::Payer;
        const auto account = [this, side] {
            const view::TransactionPtr row = feed::selectedRow(context());
            const events::Leg* leg = row && row->payment ? feed::legOf(*row->payment, side) : nullptr;
            return leg ? view::identity_of(*leg) : view::AccountId();
        };
        context().commands->add(this, {QLatin1String(payer ? "money.payer" : "money.payee"), payer ? tr("Show the payer") : tr("Show the payee"), tr("Money, Accounts"), {}, theme::Glyph::Person,
                                       [this, account] { feed::openCustomer(context(), account().node, account().name); },
                                       [account] { return account().name.empty() ? tr("no payment with such an account is selected") : QString(); }});
    }
}

QWidget* MoneyPlace::makeAccounts() {
    m_accounts = new AccountsModel(context(), this);
    m_accountsHead = new widgets::PaneHead(tr("Accounts"), this);
    m_accountsHead->setRemark(tr("all participants"));
    auto* list = new widgets::ListPage({"accountsTable", tr("Accounts"), "accountsFilter", tr("Filter accounts"), tr("node, account, holder, currency; held; amount>100"), feed::accountsLanguage()}, m_accounts, this);
    m_field = list->field();
    m_accountsTable = list->table();
    list->filterRow()->addWidget(new WhoseAccounts(m_accounts, m_accountsTable, list));
    list->addExport("accounts.export", tr("Export all matching accounts as CSV"), [this] {
        feed::askToSaveCsv(context(), this, tr("Export accounts"), tr("accounts", "a file's name"), [this] { return m_accounts->asTable(); });
    });
    addCommandButton(context(), "accounts.import", tr("Import accounts..."), m_accountsHead);
    auto* open = widgets::headButton("accounts.open", tr("New account..."), m_accountsHead);
    m_noAccounts = list->emptyState();
    const auto openAccount = [this] { (new OpenAccountDialog(context(), window()))->open(); };
    for (auto* button : {open, m_noAccounts->setAction({})}) connect(button, &QPushButton::clicked, this, openAccount);
    context().commands->add(this, {QStringLiteral("money.open"), tr("New account..."), tr("open a current account or a wallet"), {}, theme::Glyph::None, openAccount, [this] { return feed::whyNotNow(context(), &view::Person::accounts); }});

    m_accountsTable->setStretchMinimum(108);
    fitColumns();
    connect(m_accountsTable, &widgets::DataTable::columnsChanged, this, [this] { m_accounts->setNarrow(m_accountsTable->isColumnHidden(AccountsModel::Available)); });
    m_accountsTable->setColumnHidden(AccountsModel::Currency, true);  // every amount says it
    m_accountsTable->setItemDelegateForColumn(AccountsModel::Node, new widgets::PlateDelegate(m_accountsTable));
    m_accountsTable->setItemDelegateForColumn(AccountsModel::Posted, new widgets::AmountDelegate(m_accountsTable));
    m_accountsTable->setItemDelegateForColumn(AccountsModel::Held, new widgets::AmountDelegate(m_accountsTable, false, true));
    m_accountsTable->setItemDelegateForColumn(AccountsModel::Available, new widgets::AmountDelegate(m_accountsTable));
    connect(m_accountsTable, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        if (const auto* key = m_accounts->keyAt(index.row())) selection().selectAccount(key->node, feed::exact(key->account));
    });
    connect(m_accountsTable, &widgets::DataTable::rowActivated, this, [this] {
        if (const QList<QWidget*> lists = m_account->regions(); !lists.isEmpty()) lists.back()->setFocus();
    });
    connect(m_accountsTable->horizontalHeader(), &QHeaderView::sectionClicked, this, [this](int column) {
        m_accountsTable->letGo();
        m_accounts->setSort(widgets::afterClick(m_accounts->sort(), column));
        m_accountsTable->scrollToTop();
    });
    connect(m_accountsTable, &widgets::DataTable::cellMenuRequested, this, &MoneyPlace::showAccountMenu);
    connect(m_accounts, &QAbstractItemModel::modelReset, this, &MoneyPlace::markAccount);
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

void MoneyPlace::fitColumns() {
    m_accountsTable->setColumnHidden(AccountsModel::Settings, !m_accounts->anySettings());
    // The account page shows all of these for the selected account.
    m_accountsTable->setGivingWay({AccountsModel::Changed, AccountsModel::Settings, AccountsModel::Available, AccountsModel::Held, AccountsModel::Account});
}

// The list marks the account that the page shows, also in another order or after a link was followed.
void MoneyPlace::markAccount() {
    const int row = m_accounts->rowOf(m_account->account().node, m_account->account().name);
    if (row < 0) return m_accountsTable->selectionModel()->clear();
    m_accountsTable->setAutoScroll(false);
    m_accountsTable->selectionModel()->setCurrentIndex(m_accounts->index(row, 0), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_accountsTable->setAutoScroll(true);
}

void MoneyPlace::showAccountMenu(const QModelIndex& index, QPoint at) {
    m_accountsTable->setCurrentIndex(index);
    auto* menu = widgets::popupMenu("accountMenu", this);
    for (QPushButton* button : m_account->controls()->buttons()) menu->addAction(widgets::buttonText(button->text()), button, &QPushButton::click)->setEnabled(button->isEnabled());
    menu->addAction(tr("Export a statement..."), this, [this] { context().navigator->run(QStringLiteral("statement.export")); });
    menu->popup(at);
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
    addCommandButton(context(), "statement.export", tr("Export a statement..."), m_sumsHead);
    addCommandButton(context(), "statement.reconcile", tr("Reconcile a statement..."), m_sumsHead);
    addCommandButton(context(), "books.journal", tr("Export the journal..."), m_sumsHead);
    m_sumsTable = new widgets::DataTable("sumsTable", tr("Totals per currency"), m_sumsModel, this);
    m_sumsTable->setStretchMinimum(100);
    m_sumsTable->sortByHead();
    for (const int c : {1, 2, 3, 4}) m_sumsTable->setItemDelegateForColumn(c, new widgets::AmountDelegate(m_sumsTable, c == 1, c > 1));
    return column({m_sumsHead, m_sumsTable}, this);
}

QWidget* MoneyPlace::makeHolds() {
    m_holdsModel = new ListModel({{"node", {}, 32},
                                   {"account", tr("account"), 178},
                                   {"held_by", tr("held by"), 128},
                                   {"amount", tr("amount"), 124, Qt::AlignRight},
                                   {"age", tr("duration"), 78, Qt::AlignRight},
                                   {"waiting", tr("waiting"), -1}},
                                  this);
    m_holdsHead = new widgets::PaneHead({}, this);
    m_locks = widgets::segments("moneyLocks", tr("Trial balance, holds or lock waits"), {tr("Trial balance"), tr("Holds"), tr("Waits")}, m_holdsHead);
    m_holdsHead->addLeft(m_locks);
    m_holdsTable = new widgets::DataTable("holdsTable", tr("Holds and locks"), m_holdsModel, this);
    m_holdsTable->setStretchMinimum(48);
    m_holdsTable->sortByHead();
    m_holdsTable->setGivingWay({m_holdsTable->columnOf("age")});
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
        if (const auto* line = m_holdsModel->line(index.row())) context().navigator->openPayment(QStringLiteral("desk"), line->xid);
    });
    auto* lists = new QStackedWidget(this);
    m_waits = new WaitsPane(context(), this);
    m_trial = new TrialBalancePane(context(), this);
    for (QWidget* list : std::initializer_list<QWidget*>{m_trial, m_holdsTable, m_waits}) lists->addWidget(list);
    connect(m_locks, &widgets::SegmentedControl::currentChanged, lists, &QStackedWidget::setCurrentIndex);
    connect(m_waits, &WaitsPane::counted, this, [this](std::size_t waiting) {
        m_waiting = waiting;
        m_locks->setLabel(Waits, waiting == 0 ? tr("Waits") : tr("Waits %1").arg(feed::countText(waiting)));
        showHeld();
    });
    return column({m_holdsHead, lists}, this);
}

void MoneyPlace::activate() {
    m_dirty = true;
    refresh();
}

// No page of Money takes the focus when it is activated, so that also serves to refresh it.
void MoneyPlace::refresh() {
    const std::size_t waiting = feed().view().scheduled_waiting();
    tabs()->setLabel(Scheduled, waiting == 0 ? tr("Scheduled") : tr("Scheduled %1").arg(feed::countText(waiting)));
    if (page() != Accounts && page() != Books) return TabbedPlace::activate();
    m_accounts->refresh();
    if (!m_dirty && feed().isPast()) return;
    m_dirty = false;
    if (page() == Books) {
        m_openingsPoller.poll();
        m_waits->refresh();
        return showHolds();
    }
    m_accounts->repaintAll();
    m_account->refresh();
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
                      {feed::accountText(lock.account, *context().session), Tone::Mono},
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

// The view does not have the items of the review, so they are read while its alert fires.
void MoneyPlace::readOpeningsReview() {
    const auto setInDoubt = [this](bool inDoubt) {
        if (std::exchange(m_openingsInDoubt, inDoubt) != inDoubt) showSums();
    };
    const auto isReview = [](const view::Cause& cause) { return cause.rule == "recovery.cluster" && !cause.over(); };
    if (feed().isPast() || std::ranges::none_of(feed().view().causes(feed().nowHlc()), isReview)) return setInDoubt(false);
    const auto ask = [](client::OperatorClient& client) { return client::get_recovery(client, 1); };
    context().executor->run(this, {}, ask, m_openingsPoller.call([setInDoubt](const base::Result<rpcs::Recovery>& recovery) {
        setInDoubt(!recovery || std::ranges::count(recovery->items, rpcs::RecoveryItem::Kind::openings, &rpcs::RecoveryItem::kind) > 0);
    }));
}

void MoneyPlace::showSums() {
    fitColumns();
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
        if (m_openingsInDoubt && off == 0) line.cells.back() = {tr("opening balance in doubt"), Tone::Strong};
        if (sums.unopened.contains(currency)) line.cells.back() = {tr("unknown: data lost"), Tone::Strong};
        // Money also moves to and from the external accounts, so the difference from the opening balances proves nothing.
        if (external) line.cells[4] = {tr("unknown"), Tone::Muted};
        if (external || !absent.isEmpty()) line.cells.back() = {tr("not checked"), Tone::Muted};
        lines.push_back(std::move(line));
    }
    m_sumsHead->setRemark(!absent.isEmpty() ? without : external ? tr("built-in ledger only") : tr("per currency, all participants"));
    m_sumsHead->setRight(lines.empty()                   ? QString()
                         : external || !absent.isEmpty() ? tr("not checked")
                         : !agree                        ? tr("not balanced")
                         : m_openingsInDoubt             ? tr("opening balance in doubt")
                                                         : tr("balanced"));
    const QString whose = !feed().actable() ? (external ? tr("built-in ledger, as of %1") : tr("all participants, as of %1")).arg(feed::timeText(feed().nowHlc(), context().session->zone(), feed::Precision::Seconds)) : !absent.isEmpty() ? without : external ? tr("built-in ledger only") : tr("all participants");
    m_accountsHead->setRemark(m_accounts->standsStill() ? tr("%1; row order is paused").arg(whose) : whose);
    m_accountsHead->setRight(tr("%1 of %2").arg(feed::countText(static_cast<std::uint64_t>(m_accounts->rowCount())), feed::countText(sums.accounts)));
    m_sumsModel->setLines(std::move(lines));
    const bool none = sums.accounts == 0 && !external;
    m_noAccounts->setVisible(m_accounts->rowCount() == 0 && feed().notKnownThen().isEmpty());
    m_noAccounts->setText(none ? tr("There are no accounts.") : tr("No results."), none ? tr("A payment needs an account for its payer and one for its payee.") : QString());
    m_noAccounts->setAction(none ? tr("New account...") : QString());
}

bool MoneyPlace::focusFilter() {
    if (TabbedPlace::focusFilter()) return true;
    openPage(Accounts);
    m_field->focusAndSelect();
    return true;
}

void MoneyPlace::setFilter(const QString& filter) {
    openPage(Accounts);
    m_field->setText(filter);
    m_accounts->setFilter(filter);
}

QList<QWidget*> MoneyPlace::regions() const {
    if (page() == Books) return {tabs(), m_sumsTable, m_locks, m_trial, m_holdsTable, m_waits->table()};
    return page() == Accounts ? QList<QWidget*>{tabs(), m_accountsTable} + m_account->regions() : TabbedPlace::regions();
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
