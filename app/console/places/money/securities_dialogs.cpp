// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/securities_dialogs.h"

#include <QFormLayout>
#include <QGridLayout>
#include <QSpinBox>
#include <memory>

#include "base/instrument.h"
#include "client/api/instrument_calls.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/account_field.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"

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

AccountField* PreviewedDialog::addAccount(const char* name, const QString& label) {
    auto* field = addRow(name, label, new AccountField(context()));
    field->clear();
    return field;
}

void PreviewedDialog::addPreview(widgets::CellsModel* rows, int height) {
    m_rows = rows;
    setMinimumWidth(960);
    auto* pairs = new QGridLayout;  // Two fields to a row leave room for the preview.
    for (int i = 0; form()->rowCount() > 0; ++i) {
        const std::unique_ptr<QLayoutItem> field(form()->takeRow(0).fieldItem);
        pairs->addWidget(field->widget(), i / 2, i % 2);
        pairs->setColumnStretch(i % 2, 1);
    }
    form()->addRow(pairs);
    for (QLineEdit* field : findChildren<QLineEdit*>()) connect(field, &QLineEdit::textChanged, this, [this] { showRows({}, {}); });
    auto* table = new widgets::DataTable(qPrintable(objectName() + QStringLiteral(".rows")), windowTitle(), rows, this);
    table->setFixedHeight(theme::grid::tableHead + height * theme::grid::row + 1);
    form()->addRow(table);
    setSafeButton(tr("Close"));
    showRows({}, {});
    connect(this, &DialogFrame::acted, this, [this] {
        if (!m_previewed) return preview();
        const QString why = feed::whyNotNow(context(), &view::Person::submit);
        if (!why.isEmpty()) return showResult(why, true);
        showRows({}, {});  // After an error or a cancellation, a part may be done, so the preview is no longer true.
        carryOut();
    });
}

void PreviewedDialog::showRows(const QList<widgets::CellRow>& rows, const QString& action) {
    m_rows->setRows(rows);
    m_previewed = !action.isEmpty();
    setActButton(m_previewed ? action : tr("Preview"), m_previewed);
    showResult({});
}

TradesDialog::TradesDialog(const feed::Context& context, client::Connection cluster, bool fromFile, QWidget* parent)
    : PreviewedDialog(context, "trades", fromFile ? tr("Import trades") : tr("Settle a trade"), Scope::OpenCluster, parent),
      m_cluster(std::move(cluster)) {
    if (fromFile)
        m_file = addPath("file", tr("CSV file"), Path::File);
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
    auto* id = addLine("id", tr("Trade ID"), tr("the same ID never settles twice"));
    auto* date = addLine("date", tr("Settlement date"), tr("YYYY-MM-DD; empty for today"));
    auto* instrument = addLine("instrument", tr("ISIN or code"));
    auto* quantity = addLine("quantity", tr("Quantity"));
    auto* price = addLine("price", tr("Price"), tr("of one unit"));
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
    const std::string path = m_file ? typedPath(m_file) : "";
    if (m_file && path.empty()) return showResult(tr("Choose a file."), true, m_file);
    const auto plan = [path, order = m_file ? securities::TradeOrder{} : m_order()](client::OperatorClient& client) {
        return path.empty() ? securities::plan_trade(client, order) : securities::plan_trade_file(client, path);
    };
    start(
        tr("Checking..."), [cluster = m_cluster, plan](feed::Job& job) { return job.withClient(cluster, plan); },
        [this](const securities::Trades& trades) {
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

static QStringList firstProblems(const QStringList& problems) {
    constexpr int shown = 5;
    return problems.size() <= shown ? problems : problems.first(shown) << TradesDialog::tr("and %1 more").arg(problems.size() - shown);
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
    showResult(firstProblems(problems).join(u'\n'), true);
}

MarginDialog::MarginDialog(const feed::Context& context, client::Connection cluster, QWidget* parent)
    : PreviewedDialog(context, "margin", tr("Variation margin"), Scope::OpenCluster, parent),
      m_cluster(std::move(cluster)),
      m_house(addAccount("house", tr("Clearing house"))),
      m_positions(addPath("positions", tr("Futures positions"), Path::File)),
      m_prices(addPath("prices", tr("Settlement prices"), Path::File)) {
    addPreview(new widgets::CellsModel({{"member", tr("member"), 170},
                                        {"due", tr("margin"), 135, Qt::AlignRight},
                                        {"open", tr("unsettled"), 135, Qt::AlignRight},
                                        {"state", tr("state"), -1}},
                                       this),
               9);
}

void MarginDialog::preview() {
    if (typed(m_positions).empty() || typed(m_prices).empty())
        return showResult(tr("Choose a file."), true, typed(m_positions).empty() ? m_positions : m_prices);
    const auto plan = [house = m_house->choice().account, positions = typedPath(m_positions), prices = typedPath(m_prices)](
                          client::OperatorClient& client) { return securities::plan_margin(client, house, positions, prices); };
    start(
        tr("Checking..."), [cluster = m_cluster, plan](feed::Job& job) { return job.withClient(cluster, plan); },
        [this](const securities::MarginRun& run) { showRun(run, true); });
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
    const bool needsAttention = !problems.isEmpty() || run.corrects || (!isPreview && !run.is_settled());
    showResult((firstProblems(problems) << feed::localized(run.summary())).join(u'\n'), needsAttention);
}

}  // namespace indoubt::console::money
