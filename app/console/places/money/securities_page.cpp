// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/securities_page.h"

#include <QPushButton>
#include <QVBoxLayout>

#include "client/api/instrument_calls.h"
#include "feed/actions/may_order.h"
#include "feed/text/wording.h"
#include "places/money/money_commands.h"
#include "places/money/securities_dialogs.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"

namespace indoubt::console::money {

SecuritiesPage::SecuritiesPage(const feed::Context& context, QWidget* parent)
    : Page(parent),
      m_context(context),
      m_poller(2000, [this] { read(); }),
      m_rows(new widgets::CellsModel({{"code", tr("code"), 150, Qt::AlignLeft, widgets::Tone::Reference},
                                      {"name", tr("name"), -1},
                                      {"decimals", tr("decimals"), 90, Qt::AlignRight}},
                                     this)) {
    setObjectName(QStringLiteral("securitiesPage"));
    auto* table = new widgets::DataTable("instruments.rows", tr("Instruments"), m_rows, this);
    m_pane = new widgets::Pane(tr("Instruments"), table, this);
    theme::tight<QVBoxLayout>(this)->addWidget(m_pane);
    m_empty = new widgets::EmptyState(table->viewport());
    m_empty->followParent(8, 130);
    m_empty->setText(tr("Reading..."));
    const auto add = [this] {
        auto* dialog = new InstrumentDialog(m_context, window());
        connect(dialog, &QDialog::accepted, this, [this] { m_poller.replace(); });
        dialog->open();
    };
    context.commands->add(this, {QStringLiteral("instruments.add"), tr("Add an instrument..."), {}, {}, theme::Glyph::None, add, [this] {
                                     return feed::whyNotNow(m_context, &view::Person::accounts);
                                 }});
    auto* button = addCommandButton(context, "instruments.add", tr("Add an instrument..."), m_pane->head());
    connect(m_empty->setAction({}), &QPushButton::clicked, button, &QPushButton::clicked);
    addCommandButton(context, "trade.settle", tr("Settle a trade..."), m_pane->head());
    addCommandButton(context, "trade.import", tr("Import trades..."), m_pane->head());
    addCommandButton(context, "margin.run", tr("Run variation margin..."), m_pane->head());
}

void SecuritiesPage::read() {
    const auto take = [this](const base::Result<std::vector<client::Instrument>>& instruments) {
        QList<widgets::CellRow> rows;
        for (const auto& [code, name, unit] : instruments ? *instruments : std::vector<client::Instrument>())
            rows << widgets::CellRow{{{feed::qs(code)}, {feed::qs(name)}, {QString::number(unit.minor_digits())}}};
        m_rows->setRows(rows);
        m_empty->setVisible(rows.isEmpty());
        m_empty->setAction(instruments ? tr("Add an instrument...") : QString());
        if (!instruments)
            return m_empty->setText(tr("The instruments are unknown."), feed::errorText(instruments.error()), theme::Glyph::Undetermined);
        m_empty->setText(tr("No instruments are registered."),
                         tr("Add a share or a bond here before you open accounts for it and settle trades."));
    };
    m_context.executor->run(
        this, {}, [](client::OperatorClient& client) { return client::list_instruments(client); }, m_poller.call(take));
}

}  // namespace indoubt::console::money
