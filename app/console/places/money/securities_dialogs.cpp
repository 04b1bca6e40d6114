// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/securities_dialogs.h"

#include <QComboBox>
#include <QSpinBox>

#include "base/instrument.h"
#include "client/api/instrument_calls.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/account_field.h"

namespace indoubt::console::money {

InstrumentDialog::InstrumentDialog(const feed::Context& context, QWidget* parent)
    : JobDialog(context, "instruments", tr("Add an instrument"), Scope::OpenCluster, parent) {
    auto* code = addLine("code", tr("ISIN or code"));
    auto* name = addLine("name", tr("Name"));
    auto* decimals = addRow("decimals", tr("Decimals"), new QSpinBox);
    decimals->setRange(0, base::instrument_decimals_max);
    decimals->setMaximumWidth(90);
    setActButton(tr("Register"));
    connect(this, &DialogFrame::acted, this, [=, this, session = context.session] {
        const auto add = [code = typed(code), name = typed(name), digits = decimals->value(), actor = session->actor()](
                             client::OperatorClient& client) { return client::add_instrument(client, code, name, digits, actor); };
        call(tr("Registering..."), add, [this](bool) { accept(); });
    });
}

TradesDialog::TradesDialog(const feed::Context& context, client::Connection cluster, bool fromFile, QWidget* parent)
    : PreviewedDialog(context, "trades", fromFile ? tr("Import trades") : tr("Settle a trade"), Scope::OpenCluster, parent),
      m_cluster(std::move(cluster)) {
    if (fromFile)
        addFile("file", tr("File"),
                QStringLiteral("id, date, instrument, quantity, price, amount, buyer, buyer_securities, seller, seller_securities"));
    else
        addTerms();
    addPreview(new widgets::CellsModel({{"id", tr("trade"), 100, Qt::AlignLeft, widgets::Tone::Reference},
                                        {"date", tr("date"), 100},
                                        {"parties", tr("buyer → seller"), -1},
                                        {"quantity", tr("quantity"), 180, Qt::AlignRight},
                                        {"amount", tr("amount"), 150, Qt::AlignRight},
                                        {"state", tr("state"), 130}},
                                       this),
               fromFile ? 10 : 1);
}

void TradesDialog::addTerms() {
    addForm();
    auto* id = addLine("id", tr("Trade ID"), tr("the same ID never settles twice"));
    auto* date = addLine("date", tr("Settlement date"), tr("YYYY-MM-DD; empty for today"));
    auto* instrument = addLine("instrument", tr("ISIN or code"));
    auto* quantity = addLine("quantity", tr("Quantity"));
    auto* price = addLine("price", tr("Price"), tr("of one unit, or a percentage such as 99.875%"));
    auto* amount = addLine("amount", tr("Amount"), tr("instead of the price"));
    auto* buyer = addAccount("buyer", tr("Buyer's cash"));
    auto* receiving = addAccount("buyerSecurities", tr("Buyer's securities"));
    auto* seller = addAccount("seller", tr("Seller's cash"));
    auto* delivering = addAccount("sellerSecurities", tr("Seller's securities"));
    m_order = [=] {
        const events::TradeTerms terms{typed(instrument), typed(quantity), typed(price), receiving->choice().account,
                                       delivering->choice().account};
        return securities::TradeOrder{typed(id), buyer->choice().account, seller->choice().account, terms, typed(amount), typed(date)};
    };
}

void TradesDialog::preview() {
    const auto plan = [order = m_order ? m_order() : securities::TradeOrder{}](client::OperatorClient& client, Files& read) {
        return read.front().path.empty() ? securities::plan_trade(client, order, read.front())
                                         : securities::plan_trade_file(client, read.front());
    };
    startPreview(&m_cluster, plan, [this](const securities::Trades& trades) {
        showTrades(trades, feed::counted(trades.size(), tr("Settle the trade"), tr("Settle %1 trades")));
    });
}

void TradesDialog::carryOut() {
    const auto settle = [trades = m_trades, actor = context().session->actor()](client::OperatorClient& client) {
        return securities::settle_trades(client, trades, actor);
    };
    start(
        tr("Settling..."), [cluster = m_cluster, settle](feed::Job& job) { return job.withClient(cluster, settle); },
        [this](const securities::Trades& trades) { showTrades(trades, {}); });
}

void TradesDialog::showTrades(const securities::Trades& trades, const QString& action) {
    m_trades = trades;
    QList<widgets::CellRow> rows;
    QStringList problems;
    for (const securities::Trade& trade : trades) {
        const events::Payment& payment = trade.payment;
        const QString id = feed::qs(payment.refs.reference), state = feed::localized(base::term(securities::word(trade.state)));
        rows << widgets::CellRow{{{id},
                                  {feed::qs(payment.execution_date)},
                                  {feed::partiesText(payment.debtor, payment.creditor)},
                                  {feed::qs(base::text(trade.quantity(), true))},
                                  {feed::qs(base::text(payment.amount, true))},
                                  {state}},
                                 trade.needs_attention() ? widgets::RowTint::Blocked : widgets::RowTint::None};
        if (trade.needs_attention()) problems << tr("%1: %2").arg(id, trade.detail.empty() ? state : feed::localized(trade.detail));
    }
    showRows(rows, action);
    showOutcome(action.isEmpty() ? std::vector<Text>() : files().front().notes, problems, {});
}

MarginDialog::MarginDialog(const feed::Context& context, client::Connection cluster, QWidget* parent)
    : PreviewedDialog(context, "margin", tr("Variation margin"), Scope::OpenCluster, parent),
      m_cluster(std::move(cluster)),
      m_house(addAccount("house", tr("Clearing house"))) {
    m_rounding = addRow("rounding", tr("Rounding of each member's amount"), new QComboBox);
    m_rounding->addItems(
        {tr("None: reject amounts that are not exact"), tr("Half up"), tr("Half to even"), tr("Down, towards zero")});  // as base::Rounding
    m_rounding->setToolTip(tr("The clearing house bears the remainder."));
    addFile("positions", tr("Futures positions"), QStringLiteral("member, contract, quantity, trade_price"));
    addFile("prices", tr("Settlement prices"), QStringLiteral("date, contract, currency, multiplier, previous_price, price"));
    addPreview(new widgets::CellsModel({{"member", tr("member"), 170},
                                        {"due", tr("margin"), 135, Qt::AlignRight},
                                        {"open", tr("unsettled"), 135, Qt::AlignRight},
                                        {"state", tr("state"), -1}},
                                       this),
               9);
}

void MarginDialog::preview() {
    const auto plan = [house = m_house->choice().account, rounding = static_cast<base::Rounding>(m_rounding->currentIndex())](
                          client::OperatorClient& client, Files& read) {
        return securities::plan_margin(client, house, read[0], read[1], rounding);
    };
    startPreview(&m_cluster, plan, [this](const securities::MarginRun& run) { showRun(run, true); });
}

void MarginDialog::carryOut() {
    const auto settle = [day = m_run.day, correct = m_run.corrects, actor = context().session->actor()](client::OperatorClient& client) {
        return securities::run_margin(client, day, correct, actor);
    };
    start(
        tr("Settling..."), [cluster = m_cluster, settle](feed::Job& job) { return job.withClient(cluster, settle); },
        [this](const securities::MarginRun& run) { showRun(run, false); });
}

void MarginDialog::showRun(const securities::MarginRun& run, bool isPreview) {
    m_run = run;
    const auto amount = [&](std::int64_t minor) { return widgets::Cell{feed::amountText(minor, run.day.house.currency, true)}; };
    QList<widgets::CellRow> rows;
    QStringList problems;
    for (const securities::MarginLine& line : run.lines) {
        const QString state = feed::localized(base::term(securities::word(line.state())));
        const QString member =
            line.member.holder.empty() ? feed::accountText(line.member.account, *context().session) : feed::qs(line.member.holder);
        if (!line.detail.empty()) problems << tr("%1: %2").arg(member, feed::localized(line.detail));
        rows << widgets::CellRow{{{member}, amount(line.due_minor), amount(line.open_minor()), {state}},
                                 line.detail.empty() ? widgets::RowTint::None : widgets::RowTint::Blocked};
    }
    showRows(rows, !isPreview || run.is_settled() ? QString() : run.corrects ? tr("Pay the correction") : tr("Collect and pay"));
    showOutcome(isPreview ? run.day.notes : std::vector<Text>(), problems, feed::localized(run.summary()),
                run.corrects || (!isPreview && !run.is_settled()));
}

}  // namespace indoubt::console::money
