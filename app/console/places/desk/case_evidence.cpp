// SPDX-License-Identifier: GPL-3.0-or-later
// The tables of a payment: what each node has on disk of it, its money or the servers that hold it, its events, references and orders.
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>

#include "places/desk/case_pane.h"
#include "places/desk/servers_pane.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/row_text.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::desk {

widgets::DataTable* CasePane::addTable(const char* object, const QString& name, const QList<widgets::Column>& columns,
                                       const QList<int>& amounts, int plate) {
    auto* model = new widgets::CellsModel(columns, this);
    auto* table = new widgets::DataTable(object, name, model, this);
    for (const int column : amounts) table->setItemDelegateForColumn(column, new widgets::AmountDelegate(table));
    if (plate >= 0) table->setItemDelegateForColumn(plate, new widgets::PlateDelegate(table));
    m_tables << table;
    m_models << model;
    return table;
}

QWidget* CasePane::makeEvidence() {
    m_stack = new QStackedWidget(m_case);
    constexpr auto right = Qt::AlignRight;
    m_stack->addWidget(addTable("evidenceTable", tr("Evidence per node"),
                                {{"node", {}, 36},
                                 {"title", tr("node"), 112},
                                 {"says", tr("says"), 152},
                                 {"record", tr("record on disk"), 172},
                                 {"means", tr("means"), -1},
                                 {"read", tr("read"), 72, right}},
                                {}, 0));
    m_stack->addWidget(addTable("caseMoneyTable", tr("Money of this payment"),
                                {{"account", tr("account"), -1},
                                 {"leg", tr("leg"), 72},
                                 {"amount", tr("this payment"), 128, right},
                                 {"booked", tr("booked"), 144, right},
                                 {"held", tr("on hold"), 128, right}},
                                {2, 3, 4}));
    if (m_context.session->databases()) {  // nobody pays there
        m_stack->removeWidget(m_tables[Money]);
        m_tables[Money]->hide();
        m_servers = new ServersPane(m_context, m_stack);
        m_stack->addWidget(m_servers);
    }
    m_stack->addWidget(addTable("caseEventsTable", tr("Events of this payment"),
                                {{"number", QStringLiteral("#"), 48, right},
                                 {"node", {}, 36},
                                 {"time", tr("time"), 108},
                                 {"event", tr("event"), -1},
                                 {"on_disk", tr("on disk"), 104}},
                                {}, 1));
    m_stack->addWidget(addTable("caseReferencesTable", tr("References of this payment"),
                                {{"reference", tr("reference"), 168}, {"value", tr("value"), -1}}));
    m_stack->addWidget(addTable("historyTable", tr("Orders for this payment"),
                                {{"time", tr("time"), 80},
                                 {"who", tr("who"), 96},
                                 {"node", {}, 36},
                                 {"order", tr("order", "an operator's"), 92, Qt::AlignLeft, widgets::Tone::Text, false, true},
                                 {"reason", tr("reason"), -1}},
                                {}, 2));
    for (const Tab sorted : {Money, References, History}) m_tables[sorted]->sortByHead();  // nodes and events have an order of their own
    auto* body = new QWidget(m_case);
    auto* lines = theme::tight<QVBoxLayout>(body);
    lines->addWidget(m_stack, 1);
    auto* whole = new widgets::RowText(m_tables[History], {3, 4}, body);  // what was ordered, and why
    whole->setObjectName(QStringLiteral("historyWhole"));
    connect(m_tables[History], &widgets::DataTable::rowActivated, whole, &widgets::RowText::read);
    lines->addWidget(whole);
    auto* pane = new widgets::Pane(tr("Evidence"), body, m_case);
    pane->head()->setRemark(tr("durable facts only"));
    m_tab = new widgets::SegmentedControl(
        {tr("Evidence"), m_servers ? tr("At the servers") : tr("Money"), tr("Events"), tr("References"), tr("History")}, pane);
    m_tab->setObjectName(QStringLiteral("caseTab"));
    m_tab->setAccessibleName(tr("What to show of this payment"));
    pane->head()->addRight(m_tab);
    connect(m_tab, &widgets::SegmentedControl::currentChanged, this, [this, pane](int tab) {
        m_stack->setCurrentIndex(tab);
        pane->head()->setTitle(tab == Money ? m_tab->label(tab) : m_tab->label(tab).section(u' ', 0, 0));
        pane->head()->setRemark(tab == Evidence && !m_narrow ? tr("durable facts only") : QString());
        refresh();
    });
    auto* again = widgets::secondaryButton(tr("Read again"), pane, true);
    again->setObjectName(QStringLiteral("readAgain"));
    m_again = again;
    pane->head()->addRight(again);
    connect(again, &QPushButton::clicked, this, &CasePane::readAgain);
    m_evidenceHead = pane->head();
    // The branch that is chosen here is the one the preview below speaks of.
    connect(m_tables[Evidence], &widgets::DataTable::rowChosen, this, [this] { refresh(); });
    return pane;
}

}  // namespace indoubt::console::desk
