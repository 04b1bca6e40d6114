// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/history_page.h"

#include <QMenu>
#include <QScrollBar>
#include <QSplitter>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "feed/text/wording.h"
#include "places/xa/detail_pane.h"
#include "places/xa/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/list_page.h"

namespace indoubt::console::xa {

struct HistoryPage::Answer {
    Query query;
    std::optional<base::Error> error = {};
    QList<widgets::CellRow> rows = {};
    std::vector<Key> keys = {};
    bool truncated = false;
};

HistoryPage::HistoryPage(Monitor& monitor, QWidget* parent)
    : QWidget(parent),
      m_monitor(monitor),
      m_rows(new widgets::CellsModel({{"time", tr("time"), 76},
                                      {"id", tr("id"), 96},
                                      {"event", tr("event"), 180},
                                      {"server", tr("server"), 90},
                                      {"user", tr("user"), 80},
                                      {"reason", tr("reason"), -1}},
                                     this)),
      m_head(new widgets::PaneHead(tr("History"), this)),
      m_earlier(widgets::secondaryButton(tr("Load earlier entries"), this, true)),
      m_details(new DetailPane(monitor, this)) {
    auto* list = new widgets::ListPage({"xa.history", tr("History"), "xa.search", {}, tr("id, event, server, user, reason or ticket")},
                                       m_rows, this);
    m_search = list->field();
    m_table = list->table();
    m_empty = list->emptyState();
    m_table->sortByHead();
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);

    auto* report = widgets::secondaryButton(tr("Save report"), this, true);
    auto* periods = new QMenu(report);
    for (const auto& [hours, label] : {std::pair{8, tr("Last 8 hours...")},
                                       {24, tr("Last 24 hours...")},
                                       {7 * 24, tr("Last 7 days...")},
                                       {30 * 24, tr("Last 30 days...")}})
        periods->addAction(label, this, [this, period = hours] { emit reportRequested(period); });
    report->setMenu(periods);
    m_earlier->hide();
    m_head->addRight(m_earlier);
    m_head->addRight(report);

    list->addAbove(m_head);
    auto* splitter = widgets::splitter(Qt::Horizontal, "xa.history.split", {list, m_details}, {860, 508}, this);
    splitter->setChildrenCollapsible(false);
    theme::tight<QVBoxLayout>(this)->addWidget(splitter);

    connect(&monitor, &Monitor::changed, this, &HistoryPage::reload);
    connect(m_search, &widgets::FilterField::filterChanged, this, [this](const QString& text) {
        m_wanted.search = text.trimmed();
        reload();
    });
    connect(m_earlier, &QPushButton::clicked, this, [this] {
        m_wanted.limit *= 4;
        reload();
    });
    connect(m_table, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        m_details->showTransaction(m_keys.at(static_cast<std::size_t>(m_rows->given(index.row()))));
    });
}

void HistoryPage::focusFilter() { m_search->focusAndSelect(); }

void HistoryPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    reload();
}

// The record is only appended to, so its newest entry tells whether the rows that are shown are still right.
HistoryPage::Answer HistoryPage::answer(recovery::Recovery& recovery, Query query, const Query& shown) {
    const auto newest = recovery.latest_entries(1);
    if (!newest) return {query, newest.error()};
    query.newest = newest->empty() ? 0 : newest->front().sequence;
    if (query == shown) return {query};
    const auto entries = recovery.latest_entries(query.limit);
    if (!entries) return {Query(), entries.error()};
    Answer found{.query = query, .truncated = entries->size() == query.limit};
    for (const recovery::Entry& entry : *entries) {
        const Status status = statusOf(entry);
        const QList<widgets::Cell> cells{{.text = clockText(entry.at_ms, query.zone), .number = entry.sequence},
                                         {feed::qs(entry.id), widgets::Tone::Mono},
                                         {status.text, widgets::Tone::Text, status.glyph},
                                         {feed::qs(entry.server)},
                                         {actorText(entry)},
                                         {reasonText(entry.by)}};
        if (std::ranges::none_of(cells, [&](const auto& cell) { return cell.text.contains(query.search, Qt::CaseInsensitive); })) continue;
        found.rows << widgets::CellRow{.cells = cells, .key = QString::number(entry.sequence)};
        found.keys.emplace_back(entry.id, entry.use);
    }
    return found;
}

void HistoryPage::reload() {
    if (!isVisible() || !m_monitor.recovery() || m_table->holds() || std::exchange(m_reading, true)) return;
    m_wanted.zone = m_monitor.session().zone();
    m_monitor.run(
        Monitor::Queue::Lists, this,
        [query = m_wanted, shown = m_shown](recovery::Recovery& recovery) { return answer(recovery, query, shown); },
        [this, asked = m_wanted](const Answer& found) {
            m_reading = false;
            if (found.error || found.query != m_shown) showAnswer(found);
            if (asked != m_wanted) reload();
        });
}

void HistoryPage::showAnswer(const Answer& answer) {
    const int scrolled = answer.query.search == m_shown.search ? m_table->verticalScrollBar()->value() : 0;
    m_shown = answer.query;
    m_keys = answer.keys;
    m_rows->setRows(answer.rows);
    m_table->doItemsLayout();
    m_table->verticalScrollBar()->setValue(scrolled);
    if (!m_details->key()) m_table->selectRow(0);
    m_earlier->setVisible(answer.truncated);
    m_head->setRemark(answer.truncated ? tr("only the newest %1 entries").arg(feed::countText(answer.query.limit)) : tr("newest first"));
    m_empty->setVisible(answer.rows.isEmpty());
    if (answer.error)
        m_empty->setText(tr("Cannot read the decision record"), feed::errorText(*answer.error), theme::Glyph::Blocked);
    else if (!answer.query.search.isEmpty())
        m_empty->setText(tr("No entry contains this text"), {}, theme::Glyph::Search);
    else
        m_empty->setText(tr("Nothing is recorded yet"),
                         tr("Decisions, outcomes and notes appear here, including those made on the command line."));
}

}  // namespace indoubt::console::xa
