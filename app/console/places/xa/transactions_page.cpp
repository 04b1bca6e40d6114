// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/transactions_page.h"

#include <QScopedValueRollback>
#include <QScrollBar>
#include <QShortcut>
#include <QSplitter>
#include <QVBoxLayout>
#include <algorithm>
#include <set>
#include <utility>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/xa/detail_pane.h"
#include "places/xa/fact_list.h"
#include "places/xa/resolve_dialog.h"
#include "places/xa/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/filter_row.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/list_page.h"
#include "xa/recovery/filter.h"

namespace indoubt::console::xa {

using feed::countText;
using theme::Glyph;

TransactionsPage::TransactionsPage(Monitor& monitor, QWidget* parent)
    : QWidget(parent), m_monitor(monitor), m_model(new TransactionsModel(this)), m_details(new DetailPane(monitor, this)) {
    setObjectName(QStringLiteral("xa.transactions"));
    auto* splitter = widgets::splitter(Qt::Horizontal, "xa.transactions.split", {makeList(), m_details}, {860, 508}, this);
    splitter->setChildrenCollapsible(false);
    theme::tight<QVBoxLayout>(this)->addWidget(splitter);

    connect(&monitor, &Monitor::changed, this, &TransactionsPage::showSnapshot);
    connect(m_filter, &widgets::FilterField::filterChanged, this, [this](const QString& filter) {
        m_wantedFilter = filter;
        relist();
    });
    connect(m_filter, &QLineEdit::textChanged, this, &TransactionsPage::showActions);
    connect(m_table->horizontalHeader(), &QHeaderView::sectionClicked, this, [this](int column) {
        m_sort = widgets::afterClick(m_sort, column);
        relist();
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &TransactionsPage::showSelection);
    connect(m_table, &widgets::DataTable::rowActivated, m_resolveSelected, &QPushButton::click);
    // Sorting by keyboard steps through the visible columns, each in both directions.
    connect(new QShortcut(QKeySequence(QStringLiteral("Ctrl+S")), this), &QShortcut::activated, this, [this] {
        int next = m_sort ? m_sort->column + (m_sort->down ? 1 : 0) : 0;
        while (next < m_model->columnCount() && m_table->isColumnHidden(next)) ++next;
        m_sort = next < m_model->columnCount() ? widgets::afterClick(m_sort, next) : widgets::ChosenSort();
        relist();
    });
    showSnapshot();
}

QWidget* TransactionsPage::makeList() {
    auto* list = new widgets::ListPage(
        {"xa.table", tr("Prepared transactions"), "xa.filter", {}, QStringLiteral("manager: server: advice: age>"), this, "xa.empty"},
        m_model, this);
    m_filter = list->field();
    m_table = list->table();
    m_empty = list->emptyState();
    m_problems = new FactList("xa.problems", list);
    m_problems->setWarning(true);
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    auto* globalIds = new widgets::RowDelegate(m_table);
    globalIds->setElideMode(Qt::ElideMiddle);  // the ids of one manager differ at their ends
    m_table->setItemDelegateForColumn(TransactionsModel::GlobalId, globalIds);
    m_table->setStretchMinimum(80);
    m_table->setGivingWay({TransactionsModel::Manager, TransactionsModel::ClaimedBy, TransactionsModel::GlobalId});
    m_empty->followParent(8, 180);
    m_attach = m_empty->setAction(tr("Attach a server..."));
    connect(m_attach, &QPushButton::clicked, this, &TransactionsPage::attachRequested);

    auto* foot = new QWidget(list);
    auto* line = widgets::layOutFilterRow(foot);
    m_status = new widgets::ElidedLabel({}, theme::TextRole::Small, widgets::Ink::Muted, foot);
    m_status->setObjectName(QStringLiteral("xa.status"));
    m_resolveSelected = widgets::withAction(widgets::secondaryButton(tr("Resolve selected..."), foot), "xa.resolveSelected", this,
                                            [this] { resolve(false); });
    m_resolveSelected->setShortcut(QKeySequence(QStringLiteral("Ctrl+R")));
    m_resolveAll = widgets::withAction(widgets::secondaryButton({}, foot), "xa.resolveAll", this, [this] { resolve(true); });
    connect(new QShortcut(QKeySequence(QStringLiteral("Ctrl+Shift+R")), this), &QShortcut::activated, m_resolveAll, &QPushButton::click);
    line->addWidget(m_status, 1);
    line->addWidget(m_resolveSelected);
    line->addWidget(m_resolveAll);

    list->addAbove(m_problems);
    list->addBelow(new widgets::Rule(Qt::Horizontal));
    list->addBelow(foot);
    return list;
}

void TransactionsPage::focusFilter() { m_filter->focusAndSelect(); }

widgets::FilterVerdict TransactionsPage::check(const QString& text) const {
    widgets::FilterVerdict verdict;
    if (const auto parsed = recovery::matching({}, text.toStdString(), 0); !parsed) {
        verdict.ok = false;
        verdict.errorFrom = 0;
        verdict.errorLength = static_cast<int>(text.size());
        verdict.message = feed::localized(parsed.error().message);
    }
    return verdict;
}

void TransactionsPage::showSnapshot() {
    showProblems();
    showEmptyState();
    showActions();
    relist();
}

void TransactionsPage::relist() {
    if (!m_monitor.snapshot()) return;
    m_listAgain = m_listing;
    if (std::exchange(m_listing, true)) return;
    const auto list = [snapshot = m_monitor.snapshot(), filter = m_wantedFilter.toStdString(), sort = m_sort](recovery::Recovery&) {
        return listingOf(snapshot, filter, sort);
    };
    m_monitor.run(Monitor::Queue::Lists, this, list, [this, filter = m_wantedFilter](const base::Result<Listing>& listing) {
        m_listing = false;
        if (listing) showListing(*listing, std::exchange(m_shownFilter, filter) != filter);
        if (m_listAgain) relist();
    });
}

std::vector<int> TransactionsPage::selectedRows() const {
    std::vector<int> rows;
    for (const QItemSelectionRange& range : m_table->selectionModel()->selection())
        for (int row = range.top(); row <= range.bottom(); ++row) rows.push_back(row);
    std::ranges::sort(rows);
    rows.erase(std::ranges::unique(rows).begin(), rows.end());
    return rows;
}

// The selection follows its transactions. When they finish, no other one is selected in their place, because the next key could resolve it.
void TransactionsPage::showListing(const Listing& listing, bool refiltered) {
    if (m_model->hasRowsOf(listing)) {
        m_model->setListing(listing);
    } else {
        const QScopedValueRollback restoring(m_restoring, true);
        std::set<Key> selected;
        for (const int row : selectedRows()) selected.insert(keyOf(m_model->at(row)));
        int current = m_table->currentIndex().row();
        const Key currentKey = current < 0 ? Key() : keyOf(m_model->at(current));
        const int scrolled = refiltered ? 0 : m_table->verticalScrollBar()->value();
        m_model->setListing(listing);

        QItemSelection selection;
        const int rows = m_model->rowCount();
        for (int row = 0, first = -1; row <= rows; ++row) {
            const Key key = row < rows ? keyOf(m_model->at(row)) : Key();
            if (row < rows && key == currentKey) current = row;
            if (!selected.contains(key)) {
                if (first >= 0)
                    selection.select(m_model->index(std::exchange(first, -1), 0), m_model->index(row - 1, m_model->columnCount() - 1));
            } else if (first < 0) {
                first = row;
            }
        }
        if (selection.isEmpty() && (refiltered || !m_details->key())) {
            m_details->showTransaction(std::nullopt);
            current = 0;
            if (rows > 0) selection.select(m_model->index(0, 0), m_model->index(0, m_model->columnCount() - 1));
        }
        m_table->setAutoScroll(false);
        m_table->selectionModel()->setCurrentIndex(m_model->index(std::min(current, rows - 1), 0), QItemSelectionModel::NoUpdate);
        m_table->selectionModel()->select(selection, QItemSelectionModel::ClearAndSelect);
        m_table->setAutoScroll(true);
        m_table->doItemsLayout();
        m_table->verticalScrollBar()->setValue(scrolled);
    }
    const bool unclaimed = std::ranges::all_of(listing.rows, [](const auto* row) { return row->claimed_by.empty(); });
    m_table->setColumnHidden(TransactionsModel::ClaimedBy, unclaimed);
    showSelection();
    showEmptyState();
}

void TransactionsPage::showSelection() {
    if (m_restoring) return;
    if (const auto rows = selectedRows(); !rows.empty()) {
        const int current = m_table->currentIndex().row();
        m_details->showTransaction(keyOf(m_model->at(std::ranges::binary_search(rows, current) ? current : rows.front())));
    }
    showActions();
}

void TransactionsPage::showProblems() {
    constexpr int max_lines = 4;
    const auto& snapshot = m_monitor.snapshot();
    QList<Line> lines;
    if (m_monitor.error())
        lines << Line::sentence(tr("Cannot check the servers. %1").arg(feed::errorText(*m_monitor.error())), Glyph::Blocked);
    if (snapshot) {
        if (m_monitor.outdated())
            lines << Line::sentence(
                tr("This list is from %1 and may be out of date.").arg(clockText(snapshot->at_ms, m_monitor.session().zone())),
                Glyph::Clock);
        for (const auto& server : snapshot->servers) {
            if (server.checked) continue;
            const QString unknown =
                tr("The prepared transactions at %1 are unknown: %2.").arg(feed::qs(server.attached.name), statusOf(server).text);
            lines << Line::sentence(server.error ? unknown + u' ' + sentence(server.error->message) : unknown, Glyph::Blocked);
        }
        for (const Text& warning : snapshot->warnings) lines << Line::sentence(sentence(warning), Glyph::Undetermined);
    }
    if (const auto count = lines.size(); count > max_lines) {
        lines.resize(max_lines - 1);
        lines << Line::remark(tr("%1 more problems are listed under Servers.").arg(count - lines.size()));
    }
    m_problems->setLines(lines);
    m_problems->setHidden(lines.isEmpty());
}

void TransactionsPage::showEmptyState() {
    const auto& snapshot = m_model->listing().snapshot;
    m_empty->setVisible(m_model->rowCount() == 0);
    m_attach->setVisible(snapshot && snapshot->servers.empty() && m_monitor.whyNotConfigure().isEmpty());
    if (!snapshot && !m_monitor.error())
        m_empty->setText(tr("Checking the servers..."), {}, Glyph::Clock);
    else if (snapshot && !snapshot->transactions.empty())
        m_empty->setText(tr("No transaction matches the filter"), {}, Glyph::Search);
    else if (snapshot && snapshot->servers.empty())
        m_empty->setText(tr("No server is attached"), tr("Attach a PostgreSQL, MySQL or MariaDB server to see its prepared transactions."));
    else if (snapshot && m_monitor.complete() && std::ranges::all_of(snapshot->servers, &recovery::ServerStatus::checked))
        m_empty->setText(tr("No prepared transactions"), tr("Every server has answered. They are checked once a second."), Glyph::Check);
    else
        m_empty->setText(tr("The list is incomplete"), tr("A server that could not be checked may hold prepared transactions."),
                         Glyph::Undetermined);
}

void TransactionsPage::showActions() {
    const auto& snapshot = m_model->listing().snapshot;
    const std::size_t shown = m_model->listing().rows.size(), selected = selectedRows().size();
    const bool filtered = !m_shownFilter.trimmed().isEmpty();
    const QString readOnly = m_monitor.whyReadOnly();
    m_resolveAll->setText(filtered ? tr("Resolve all matching...") : tr("Resolve all..."));
    // While the typed filter is invalid or not yet applied, the rows are not the ones that the user means.
    m_resolveAll->setEnabled(readOnly.isEmpty() && shown > 0 && m_filter->text().trimmed() == m_shownFilter.trimmed());
    m_resolveSelected->setEnabled(readOnly.isEmpty() && selected > 0);
    m_resolveSelected->setToolTip(readOnly.isEmpty() ? QStringLiteral("Ctrl+R") : readOnly);
    m_resolveAll->setToolTip(readOnly.isEmpty() ? QStringLiteral("Ctrl+Shift+R") : readOnly);
    if (!snapshot) return;
    const std::size_t all = snapshot->transactions.size();
    QStringList parts{filtered ? tr("%1 of %2 match").arg(countText(shown), countText(all))
                               : feed::counted(all, tr("1 transaction"), tr("%1 transactions"))};
    if (selected > 1) parts << tr("%1 selected").arg(countText(selected));
    parts << tr("checked at %1").arg(clockText(snapshot->at_ms, m_monitor.session().zone()));
    m_status->setText(parts.join(QStringLiteral(" · ")));
}

void TransactionsPage::resolve(bool all) {
    std::vector<const recovery::Transaction*> transactions;
    if (all)
        transactions = m_model->listing().rows;
    else
        for (const int row : selectedRows()) transactions.push_back(&m_model->at(row));
    (new ResolveDialog(m_monitor, transactions, this, all))->open();
}

}  // namespace indoubt::console::xa
