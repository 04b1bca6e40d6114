// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/positions_page.h"

#include <QHBoxLayout>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "events/alert_names.h"
#include "events/clearing_leg.h"
#include "events/notes.h"
#include "feed/actions/may_order.h"
#include "feed/filter/row_language.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "payments/clearing/bank_filter.h"
#include "places/money/activity_lines.h"
#include "places/money/netting_picture.h"
#include "places/money/position_bar.h"
#include "places/money/settlement_acts.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/list_page.h"

namespace indoubt::console::money {

using feed::qs;
using widgets::Tone;

namespace {

constexpr int bar_column = 2;

PositionsShown count(const view::View& view, base::Currency wanted, std::int64_t now_hlc) {
    PositionsShown shown;
    const auto cleared = clearing::cleared(view);
    shown.currencies.assign(cleared.begin(), cleared.end());
    if (cleared.empty()) return shown;
    const auto euro = base::Currency::of("EUR");
    const base::Currency currency = cleared.contains(wanted) ? wanted : cleared.contains(euro) ? euro : *cleared.begin();
    shown.standing = clearing::standing_of(view, currency);
    if (!shown.standing) return shown;
    shown.windows = clearing::windows_of(clearing::clearing_payments(view), *shown.standing);
    shown.flows = clearing::open_flows(view, *shown.standing, shown.windows);
    shown.alerted = std::ranges::any_of(view.alerts(), [&](const view::AlertRow& row) {
        const auto alert = events::alert_of(*row.record->order);
        return alert && alert->rule == events::settlement_alert_rule(currency.code());
    });
    shown.steps = stepsOf(view, currency, shown.windows, now_hlc);
    for (const auto& bank : shown.standing->banks)
        if (const auto row = view.account(bank.bank, events::clearing_account(bank.bank, currency)))
            shown.caps[bank.bank] = row->ceiling_minor;
    return shown;
}

NettingScene exampleScene() {
    constexpr auto a = base::NodeId::of("X"), b = base::NodeId::of("Y"), c = base::NodeId::of("Z");
    NettingScene scene{base::Currency::of("EUR"),
                       base::NodeId::of("W"),
                       {{a, b, 90'000}, {a, c, 30'000}, {b, a, 40'000}, {b, c, 70'000}, {c, a, 50'000}, {c, b, 10'000}},
                       {},
                       true};
    scene.owes = clearing::net(scene.flows);
    return scene;
}

}  // namespace

PositionsPage::PositionsPage(const feed::Context& context, QWidget* parent)
    : Page(parent), m_context(context), m_acts(new SettlementActs(context, this)) {
    setObjectName(QStringLiteral("positionsPage"));
    m_head = new widgets::PaneHead(tr("Positions"), this);
    m_head->setRemark(tr("what banks owe each other"));
    m_currency = widgets::comboBox("positions.currency", tr("Currency"), this);
    m_currency->hide();  // until there are several
    m_head->addLeft(m_currency);
    connect(m_currency, &QComboBox::activated, this, [this] {
        m_wanted = base::Currency::of(m_currency->currentText().toStdString());
        activate();
    });
    makeButtons();
    makeTables();
    m_state = widgets::wrappedLabel("positions.state", theme::TextRole::Body, widgets::Ink::Text, this);
    m_state->setContentsMargins(theme::grid::pad, 8, theme::grid::pad, 8);
    auto* right = new QWidget(this);
    auto* pictures = theme::tight<QVBoxLayout>(right);
    m_netting = new NettingPicture(right);
    m_steps = new PositionSteps(context.session, right);
    pictures->addWidget(m_netting, 1);
    pictures->addWidget(new widgets::PaneHead(tr("Intraday positions"), right));
    pictures->addWidget(m_steps, 1);

    auto* left = new widgets::Surface(this);
    auto* column = theme::tight<QVBoxLayout>(left);
    column->addWidget(m_state);
    column->addWidget(makeStopBar());
    column->addWidget(m_list, 2);
    column->addWidget(makeBankBar());
    column->addWidget(new widgets::PaneHead(tr("Settlement windows"), left));
    column->addWidget(m_windowsTable, 2);
    auto* both = widgets::splitter(Qt::Horizontal, "positionsSplitter", {left, right}, {850, 490}, this);
    both->setStretchFactor(0, 3);
    both->setStretchFactor(1, 2);

    auto* start = new widgets::Surface(this);
    auto* words = theme::padded<QVBoxLayout>(start, QMargins() + theme::grid::pad, theme::grid::pad);
    m_none = new widgets::EmptyState(start);
    m_none->setText(
        tr("Interbank settlement is not set up."),
        tr("When a customer pays a customer of another bank, one bank owes the other that amount. Clearing nets these debts, so that only "
           "the differences are paid. One bank, the settlement agent, keeps a settlement account for each of the others."));
    m_begin = m_none->setAction(tr("Set up settlement..."));
    m_begin->setObjectName(QStringLiteral("positions.begin"));
    connect(m_begin, &QPushButton::clicked, m_acts, &SettlementActs::setUp);
    auto* example = new NettingPicture(start);
    example->setScene(exampleScene());
    words->addWidget(m_none);
    words->addWidget(example, 1);
    m_stack = new QStackedWidget(this);
    m_stack->addWidget(start);
    m_stack->addWidget(both);
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);
    outer->addWidget(m_stack, 1);
    connect(m_acts, &SettlementActs::done, this, &PositionsPage::activate);
    showActions();
}

bool PositionsPage::focusFilter() {
    if (!m_shown.standing) return false;
    m_list->field()->focusAndSelect();
    return true;
}

void PositionsPage::makeButtons() {
    const auto add = [this](const QString& label, const char* name, auto act) {
        auto* button = widgets::headButton(name, label, m_head);
        connect(button, &QPushButton::clicked, this, act);
        return button;
    };
    m_guarantee = add(tr("Add to fund..."), "positions.guarantee", [this] { m_acts->guarantee(*m_shown.standing); });
    m_close = add(tr("Close settlement window..."), "positions.close", [this] { m_acts->closeWindow(*m_shown.standing); });
    m_settle = add(tr("Settle debts..."), "positions.settle", [this] { m_acts->settle(*m_shown.standing); });
}

QWidget* PositionsPage::makeStopBar() {
    m_stopBar = new QWidget(this);
    auto* row = theme::padded<QHBoxLayout>(m_stopBar, {theme::grid::pad, 0, theme::grid::pad, theme::grid::pad}, 8);
    m_review = widgets::namedButton("positions.review", tr("Review corrections"), m_stopBar, true);
    connect(m_review, &QPushButton::clicked, this, [this] { m_context.navigator->run(QStringLiteral("recovery.review")); });
    m_adjust = widgets::namedButton("positions.adjust", tr("Book an adjustment..."), m_stopBar, true);
    connect(m_adjust, &QPushButton::clicked, this, [this] { m_acts->adjust(*m_shown.standing); });
    row->addWidget(m_review);
    row->addWidget(m_adjust);
    row->addStretch();
    return m_stopBar;
}

// What a treasurer can do for one bank, in the order in which it is tried.
QWidget* PositionsPage::makeBankBar() {
    auto* bar = new QWidget(this);
    auto* lines = theme::tight<QVBoxLayout>(bar);
    m_bankHead = new widgets::PaneHead(tr("Bank"), bar);
    m_bankWords = widgets::wrappedLabel("positions.bank", theme::TextRole::Body, widgets::Ink::Text, bar);
    m_bankWords->setContentsMargins(theme::grid::pad, 8, theme::grid::pad, 8);
    auto* row = theme::padded<QHBoxLayout>(nullptr, {theme::grid::pad, 0, theme::grid::pad, theme::grid::pad}, 8);
    const auto add = [&](const QString& label, const char* name, auto act) {
        auto* button = widgets::namedButton(name, label, bar, true);
        row->addWidget(button);
        connect(button, &QPushButton::clicked, this, [this, act] {
            if (const auto bank = chosenBank()) act(*m_shown.standing, *bank);
        });
        return button;
    };
    using Standing = const clearing::Standing&;
    m_fund = add(tr("Add funds..."), "positions.fund", [this](Standing now, base::NodeId bank) { m_acts->fund(now, bank); });
    m_credit = add(tr("Set credit line..."), "positions.credit", [this](Standing now, base::NodeId bank) { m_acts->credit(now, bank); });
    m_cap = add(tr("Set cap..."), "positions.cap", [this](Standing now, base::NodeId bank) { m_acts->cap(now, bank, m_shown.caps[bank]); });
    m_repay = add(tr("Repay fund..."), "positions.repay", [this](Standing now, base::NodeId bank) { m_acts->repay(now, bank); });
    row->addStretch();
    lines->addWidget(m_bankHead);
    lines->addWidget(m_bankWords);
    lines->addLayout(row);
    return bar;
}

void PositionsPage::makeTables() {
    m_banks = new ListModel({{"node", {}, 32},
                             {"bank", tr("bank"), 130},
                             {"bar", tr("owes  |  is owed"), -1, Qt::AlignHCenter},
                             {"position", tr("owes"), 108, Qt::AlignRight},
                             {"is_owed", tr("is owed"), 108, Qt::AlignRight},
                             {"due", tr("due now"), 132, Qt::AlignRight},
                             {"money", tr("available"), 108, Qt::AlignRight},
                             {"lacks", tr("shortfall"), 108, Qt::AlignRight}},
                            this);
    m_list = new widgets::ListPage({"positionsTable", tr("Interbank positions"), "positionsFilter", tr("Filter banks"),
                                    QStringLiteral("node: party: amount> is:open is:stuck"), feed::positionsLanguage()},
                                   m_banks, this);
    connect(m_list->field(), &widgets::FilterField::filterChanged, this, [this](const QString& text) {
        if (auto filter = view::RowFilter::parse(text.toStdString(), view::RowsOf::positions)) m_filter = std::move(*filter);
        if (m_shown.standing) showBanks();
        showActions();
    });
    m_banksTable = m_list->table();
    m_banksTable->setStretchMinimum(120);
    m_banksTable->setItemDelegateForColumn(0, new widgets::PlateDelegate(m_banksTable));
    m_bars = new PositionBarDelegate(m_banksTable, [this](int row) {
        const Line* line = m_banks->line(row);
        const auto* bank = line && m_shown.standing ? m_shown.standing->bank(line->node) : nullptr;
        if (!bank) return PositionBar();
        return PositionBar{bank->owes_minor, bank->may_owe_minor, bank->may_get_minor, m_shown.caps[bank->bank]};
    });
    m_banksTable->setItemDelegateForColumn(bar_column, m_bars);
    for (const int column : {3, 4, 6, 7}) m_banksTable->setItemDelegateForColumn(column, new widgets::AmountDelegate(m_banksTable));
    connect(m_banksTable, &widgets::DataTable::rowChosen, this, &PositionsPage::showActions);

    m_windows = new ListModel({{"number", tr("window"), 110},
                               {"due", tr("amount due"), 124, Qt::AlignRight},
                               {"closed", tr("closed"), 130},
                               {"settled", tr("settled"), -1}},
                              this);
    m_windowsTable = makePaymentTable("windowsTable", tr("Closed windows"), m_windows, m_context, this);
    m_windowsTable->setStretchMinimum(120);
    m_windowsTable->setItemDelegateForColumn(1, new widgets::AmountDelegate(m_windowsTable));
}

// This scans all payments of a window, so the work is done off the GUI thread.
void PositionsPage::activate() {
    if (m_counting) return;
    m_counting = true;
    m_context.executor->background(
        this, {}, [view = m_context.feed->view(), wanted = m_wanted, now = m_context.feed->nowHlc()] { return count(view, wanted, now); },
        [this, wanted = m_wanted](const PositionsShown& shown) {
            m_counting = false;
            if (wanted == m_wanted)
                show(shown);
            else
                activate();  // The user has chosen another currency.
        });
}

void PositionsPage::show(PositionsShown shown) {
    m_shown = std::move(shown);
    m_stack->setCurrentIndex(m_shown.standing ? 1 : 0);
    if (m_shown.standing) {
        showCurrencies();
        showBanks();
        readStop();
        showState();
        showWindows();
        NettingScene scene{m_shown.standing->currency, m_shown.standing->agent, m_shown.flows, {}, false};
        for (const auto& bank : m_shown.standing->banks) clearing::add(scene.owes, {{bank.bank, bank.owes_minor}});
        m_netting->setScene(std::move(scene));
        m_steps->setSteps(m_shown.steps);
    }
    showActions();
}

void PositionsPage::showCurrencies() {
    QStringList codes;
    for (const base::Currency currency : m_shown.currencies) codes << qs(currency.code());
    if (m_currency->count() != codes.size()) {
        m_currency->clear();
        m_currency->addItems(codes);
    }
    m_currency->setCurrentText(qs(m_shown.standing->currency.code()));
    m_currency->setVisible(codes.size() > 1);
}

void PositionsPage::showBanks() {
    const clearing::Standing& standing = *m_shown.standing;
    std::int64_t longest = 1;
    for (const auto& bank : standing.banks)
        longest = std::max({longest, std::abs(bank.owes_minor) + bank.may_owe_minor, bank.may_get_minor - bank.owes_minor});
    for (const auto& [bank, cap] : m_shown.caps)
        if (cap <= 3 * longest) longest = std::max(longest, cap);  // a distant cap would shrink every bar to a dot
    m_bars->setLongest(longest);
    m_banksTable->viewport()->update();  // a new scale also changes the bars of unchanged rows
    std::vector<Line> lines;
    for (const auto& bank : standing.banks) {
        if (!clearing::bank_fits(m_filter, bank, standing.currency, m_context.feed->view())) continue;
        Line line;
        line.node = bank.bank;
        line.key = qs(bank.bank.name());
        const auto amount = [&](std::int64_t minor) { return minor == 0 ? Cell() : amountCell(minor, standing.currency); };
        const QString due = feed::amountText(std::abs(bank.due_minor), standing.currency);
        line.cells = {{qs(bank.bank.name()), Tone::Muted, theme::Glyph::None, qs(bank.bank.name())},
                      {feed::nodeTitle(m_context.feed->view(), bank.bank)},
                      {},
                      amount(std::max<std::int64_t>(bank.owes_minor, 0)),
                      amount(std::max<std::int64_t>(-bank.owes_minor, 0)),
                      bank.due_minor == 0 ? Cell() : Cell{(bank.due_minor > 0 ? tr("pays %1") : tr("receives %1")).arg(due)},
                      bank.money_minor ? amountCell(bank.can_pay_minor(), standing.currency) : Cell{tr("unknown"), Tone::Muted},
                      amount(bank.lacks_minor())};
        lines.push_back(std::move(line));
    }
    m_list->field()->setCountText(lines.size() == standing.banks.size() ? QString()
                                                                        : tr("%1 of %2").arg(lines.size()).arg(standing.banks.size()));
    m_banks->setLines(std::move(lines));
    const auto lacking = standing.short_of_money();
    m_banksTable->setColumnHidden(m_banksTable->columnOf("lacks"), lacking.empty());
    m_banksTable->setColumnHidden(m_banksTable->columnOf("due"), standing.due().empty());
    // These columns can be dropped: the text above gives the first, and the bar shows the others. Set again because showing or hiding the
    // two columns above changes the available width.
    m_banksTable->setGivingWay({m_banksTable->columnOf("lacks"), m_banksTable->columnOf("is_owed"), m_banksTable->columnOf("position")});
    if (!chosenBank())  // prefer a bank with a shortfall
        m_banksTable->selectRow(lacking.empty() ? 0 : std::max(0, m_banks->rowWith(qs(lacking.front().name()))));
    m_head->setRight(tr("settlement accounts at %1").arg(feed::nodeTitle(m_context.feed->view(), standing.agent)));
}

void PositionsPage::showState() {
    const clearing::Standing& standing = *m_shown.standing;
    const bool stopped = !m_checked.stop.empty(), corrects = stopped && m_checked.awaits_correction;
    const bool adjusts = stopped && !corrects && !standing.provisional && !standing.imbalance.empty();
    m_state->setRole(stopped ? theme::TextRole::Strong : theme::TextRole::Body);
    m_state->setText(corrects  ? tr("Settlement is stopped until the correction of a dismissed payment is booked.")
                     : adjusts ? tr("Settlement is stopped, because %1.").arg(feed::localized(standing.imbalance))
                     : stopped ? tr("Alert: %1").arg(feed::ended(feed::localized(m_checked.stop)))
                               : m_acts->stateText(standing));
    m_review->setVisible(corrects);
    m_adjust->setVisible(adjusts);
    m_stopBar->setVisible(corrects || adjusts);
}

// The cluster is asked, because a stop can depend on the payment history, and its cause can change while the alert fires.
void PositionsPage::readStop() {
    const clearing::Standing& standing = *m_shown.standing;
    if (!m_shown.alerted && standing.imbalance.empty()) {
        m_checked = {};
        return;
    }
    if (std::exchange(m_readingStop, true)) return;
    m_context.executor->run(
        this, {}, [](client::OperatorClient& client) { return client::positions(client); },
        [this](const base::Result<client::PositionList>& list) {
            m_readingStop = false;
            if (!m_shown.standing) return;
            m_checked = {};
            if (!list) m_checked.stop = list.error().message;
            if (list)
                for (const client::CurrencyPositions& one : list->currencies)
                    if (one.currency == m_shown.standing->currency) m_checked = one;
            showState();
            showActions();
        });
}

void PositionsPage::showWindows() {
    const auto time = [this](std::int64_t hlc) { return feed::momentText(hlc, m_context.feed->nowHlc(), m_context.session->zone()); };
    std::vector<Line> lines;
    for (auto window = m_shown.windows.rbegin(); window != m_shown.windows.rend(); ++window) {
        Line line;
        line.xid = window->settled_by.empty() ? window->closed_by : window->settled_by;
        line.key = qs(window->number);
        line.cells = {{qs(window->number), Tone::Reference},
                      amountCell(window->due_minor, m_shown.standing->currency),
                      {time(window->closed_hlc)},
                      window->settled_hlc == 0 ? Cell{tr("due"), Tone::Strong} : Cell{time(window->settled_hlc)}};
        lines.push_back(std::move(line));
    }
    m_windows->setLines(std::move(lines));
}

std::optional<base::NodeId> PositionsPage::chosenBank() const {
    const Line* line = m_banks->line(m_banksTable->currentIndex().row());
    return line && m_shown.standing ? std::optional(line->node) : std::nullopt;
}

void PositionsPage::showActions() {
    const QString why = feed::whyNoOrder(m_context);
    const bool there = m_shown.standing.has_value();
    for (QPushButton* button : {m_guarantee, m_close, m_settle}) button->setVisible(there);
    feed::allow(m_begin, why);
    const QString noBank = chosenBank()               ? QString()
                           : m_banks->rowCount() == 0 ? tr("No bank matches this filter")
                                                      : tr("Select a bank in the list");
    feed::allow(m_fund, why.isEmpty() ? noBank : why, tr("Add external funds to the selected bank's settlement account"));
    feed::allow(m_cap, why.isEmpty() ? noBank : why, tr("Limit how much the selected bank may owe the other banks"));
    feed::allow(m_credit, why.isEmpty() ? noBank : why,
                tr("Allow an overdraft on the selected bank's settlement account, against collateral"));
    feed::allow(m_guarantee, why, tr("The fund covers a bank's shortfall at settlement"));
    if (!there) return;
    feed::allow(m_adjust, why.isEmpty() ? m_context.session->whyNot(&view::Person::administer) : why);
    const auto* bank = chosenBank() ? m_shown.standing->bank(*chosenBank()) : nullptr;
    m_bankHead->setRemark(bank ? feed::nodeTitle(m_context.feed->view(), bank->bank) : QString());
    m_bankWords->setText(bank ? m_acts->bankText(*m_shown.standing, *bank, m_shown.caps[bank->bank]) : noBank);
    m_steps->setChosen(bank ? bank->bank : base::NodeId(), bank ? m_shown.caps[bank->bank] : 0);
    const QString stopped = why.isEmpty() && !m_checked.stop.empty() ? tr("Settlement is stopped") : why;
    feed::allow(m_repay, !stopped.isEmpty()                  ? stopped
                         : bank && bank->owes_fund_minor > 0 ? QString()
                                                             : tr("This bank owes nothing to the guarantee fund"));
    feed::allow(m_close, stopped.isEmpty() && m_shown.standing->not_yet_due().empty() ? tr("The current window has no debts") : stopped);
    feed::allow(m_settle, stopped.isEmpty() && m_shown.standing->due().empty() ? tr("Nothing is due. Close the window first.") : stopped);
}

QList<QWidget*> PositionsPage::regions() const {
    if (!m_shown.standing) return {m_begin};
    return {m_banksTable, m_fund, m_windowsTable, m_guarantee};
}

}  // namespace indoubt::console::money
