// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/pages.h"

#include <QHBoxLayout>
#include <QShortcut>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <algorithm>

#include "feed/text/wording.h"
#include "places/xa/detail_pane.h"
#include "places/xa/history_page.h"
#include "places/xa/servers_page.h"
#include "places/xa/transactions_page.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/rail.h"
#include "ui/widgets/tab_order.h"

namespace indoubt::console::xa {

using theme::Glyph;

Pages::Pages(Monitor& monitor, QWidget* parent)
    : QWidget(parent),
      m_monitor(monitor),
      m_band(new widgets::EnvironmentBand(this)),
      m_rail(new widgets::Rail(this)),
      m_stack(new QStackedWidget(this)),
      m_serviceProblem(new FactList("xa.service", this)),
      m_notice(new widgets::Notice(this)) {
    auto* transactions = new TransactionsPage(monitor, this);
    auto* servers = new ServersPage(monitor, this);
    auto* history = new HistoryPage(monitor, this);
    const auto add = [this](const QString& id, Glyph glyph, const QString& title, QWidget* page, const char* table) {
        m_tables << page->findChild<QWidget*>(QLatin1String(table));
        m_rail->addItem(id, glyph, title);
        const QKeySequence key(QStringLiteral("Ctrl+%1").arg(m_stack->addWidget(page) + 1));
        connect(new QShortcut(key, this), &QShortcut::activated, this, [this, id] { open(id); });
    };
    add(QStringLiteral("transactions"), Glyph::Desk, tr("Prepared"), transactions, "xa.table");
    add(QStringLiteral("servers"), Glyph::Watch, tr("Servers"), servers, "xa.servers");
    add(QStringLiteral("history"), Glyph::Log, tr("History"), history, "xa.history");
    m_band->setSearchVisible(false);
    m_notice->setObjectName(QStringLiteral("notice"));
    m_serviceProblem->setWarning(true);
    m_serviceProblem->hide();

    auto* middle = theme::tight<QHBoxLayout>();
    middle->addWidget(m_rail);
    middle->addWidget(m_stack, 1);
    auto* layout = theme::tight<QVBoxLayout>(this);
    layout->addWidget(m_band);
    layout->addLayout(middle, 1);
    layout->addWidget(m_serviceProblem);

    const auto sayFailure = [this](const QString& why) { m_notice->keep(why, Glyph::Blocked); };
    for (DetailPane* details : {transactions->details(), history->details()}) {
        connect(details, &DetailPane::failed, this, sayFailure);
        connect(details, &DetailPane::reportRequested, this, &Pages::transactionReportRequested);
    }
    connect(servers, &ServersPage::failed, this, sayFailure);
    connect(servers, &ServersPage::attachRequested, this, &Pages::attachRequested);
    connect(transactions, &TransactionsPage::attachRequested, this, &Pages::attachRequested);
    connect(history, &HistoryPage::reportRequested, this, &Pages::periodReportRequested);
    connect(m_rail, &widgets::Rail::chosen, this, &Pages::open);
    connect(new QShortcut(QKeySequence::Find, this), &QShortcut::activated, this, [this, transactions, history] {
        if (m_stack->currentWidget() == history) return history->focusFilter();
        open(QStringLiteral("transactions"));
        transactions->focusFilter();
    });
    connect(&monitor, &Monitor::changed, this, &Pages::showStatus);
    showStatus();
    open(QStringLiteral("transactions"));
}

QString Pages::current() const { return m_rail->current(); }

void Pages::open(const QString& page) {
    m_rail->setCurrent(page);
    m_stack->setCurrentIndex(static_cast<int>(m_rail->items().indexOf(page)));
    m_tables.at(m_stack->currentIndex())->setFocus(Qt::OtherFocusReason);
}

// The details add and remove buttons, so the order is worked out for each press of Tab.
bool Pages::focusNextPrevChild(bool next) {
    widgets::tabAsRead(this);
    return QWidget::focusNextPrevChild(next);
}

void Pages::setServiceProblem(const QString& problem) {
    m_serviceProblem->setLines({Line::sentence(problem, Glyph::Undetermined)});
    m_serviceProblem->setHidden(problem.isEmpty());
}

QList<Line> Pages::shortcuts() {
    return {Line::fact(QStringLiteral("Ctrl+1, 2, 3"), tr("Open Prepared, Servers or History")),
            Line::fact(QStringLiteral("Ctrl+F"), tr("Filter the list")),
            Line::fact(QStringLiteral("Ctrl+S"), tr("Sort the transactions by the next column")),
            Line::fact(QStringLiteral("Shift+↑ ↓, Ctrl+A"), tr("Select several rows, or all")),
            Line::fact(QStringLiteral("Ctrl+C"), tr("Copy the selected rows")),
            Line::fact(QStringLiteral("Enter, Ctrl+R"), tr("Resolve the selected transactions")),
            Line::fact(QStringLiteral("Ctrl+Shift+R"), tr("Resolve all transactions that match the filter")),
            Line::fact(QStringLiteral("Ctrl+Enter"), tr("Confirm in the dialog")),
            Line::fact(QStringLiteral("Ctrl++, Ctrl+-"), tr("Zoom in or out")),
            Line::fact(QStringLiteral("Ctrl+Q"), tr("Quit"))};
}

void Pages::showStatus() {
    const feed::Session& session = m_monitor.session();
    const auto& snapshot = m_monitor.snapshot();
    m_band->setEnvironment(session.environment());
    m_band->setPerson(session.person());
    m_band->setCluster(session.cluster(), snapshot ? feed::counted(snapshot->servers.size(), tr("1 server"), tr("%1 servers")) : QString());
    if (!snapshot) return;
    m_rail->setBadge(QStringLiteral("transactions"), static_cast<qint64>(snapshot->transactions.size()));
    m_rail->setBadge(QStringLiteral("servers"), std::ranges::count(snapshot->servers, false, &recovery::ServerStatus::checked));
}

}  // namespace indoubt::console::xa
