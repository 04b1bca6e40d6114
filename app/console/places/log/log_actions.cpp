// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/log_actions.h"

#include <QMenu>
#include <algorithm>

#include "client/api/find_events.h"
#include "client/api/operator_client.h"
#include "feed/actions/customer_links.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/log/fact_view.h"
#include "places/log/log_filter_bar.h"
#include "places/log/older_events.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::log {

LogActions::LogActions(const feed::Context& context, LogTable* table, const LogQuery& query, LogFilterBar* filterBar,
                       const FactView* detail)
    : m_context(context), m_table(table), m_model(table->events()), m_query(query), m_filterBar(filterBar), m_detail(detail) {
    connect(table, &widgets::DataTable::cellMenuRequested, this, &LogActions::cellMenu);
    connect(table, &widgets::DataTable::rowActivated, this, &LogActions::openTimeline);
    registerCommands();
}

void LogActions::openTimeline(const QModelIndex& index) {
    const events::Event e = m_model->eventAt(index.row());
    if (e.xid.empty()) return m_context.navigator->say(tr("This event has no timeline because it is not part of a payment."), true);
    m_context.selection->selectEvent(e.ref(), e.xid);
    m_context.navigator->open(QStringLiteral("timeline"));
}

void LogActions::registerCommands() {
    const auto add = [&](const char* id, const QString& text, const QString& key, std::function<void()> run,
                         std::function<QString()> whyNot = {}) {
        const auto openAndRun = [this, run = std::move(run)] {
            m_context.navigator->open(QStringLiteral("log"));
            run();
        };
        m_context.commands->add(
            this, {QStringLiteral("log.") + QLatin1String(id), text, tr("Log"), key, theme::Glyph::Log, openAndRun, std::move(whyNot)});
    };
    add("follow", tr("Follow the newest event"), {}, [this] { m_table->setMode(LogMode::Follow); });
    add("causal", tr("Stop following, keep causal order"), {}, [this] { m_table->setMode(LogMode::Causal); });
    add(
        "payment", tr("Show only the selected payment's events"), {}, [this] { m_table->setMode(LogMode::OnePayment); },
        [this] { return m_context.selection->xid().empty() ? tr("no payment is selected") : QString(); });
    add("trouble", tr("Next problem in the log"), QStringLiteral("e"), [this] { m_table->nextTrouble(1); });
    add("trouble.back", tr("Previous problem in the log"), QStringLiteral("E"), [this] { m_table->nextTrouble(-1); });
    add(
        "copy", tr("Copy this event with its details"), QStringLiteral("Ctrl+C"), [this] { copyEvent(); },
        [this] { return m_table->currentIndex().isValid() ? QString() : tr("no event is selected"); });
    add("export", tr("Export matching events..."), {}, [this] {
        feed::askToSaveCsv(m_context, m_table, tr("Export events"), tr("events", "a file's name"), [this] { return asTable(); });
    });
    add(
        "clear", tr("Clear the log filter"), {}, [this] { m_filterBar->setFilter({}); },
        [this] { return m_query.text().trimmed().isEmpty() ? tr("no filter is set") : QString(); });
}

// The whole history may not fit in memory to be sorted, so a sorted list exports its own rows.
feed::CsvTable LogActions::asSortedTable() const {
    std::vector<view::RowId> ids(static_cast<std::size_t>(m_model->rowCount()));
    view::EventRows older;
    PaymentsByXid olderPayments;
    for (int row = 0; view::RowId & id : ids) {
        id = m_model->idAt(row++);
        if (!LogModel::isOlder(id)) continue;
        if (older.size() == 0) older = m_model->rowsOf(id);
        if (const auto xid = m_model->row(id).xid; xid != view::no_xid) olderPayments[older.xid(xid)] = m_model->paymentOf(older.xid(xid));
    }
    const QString missing =
        listsPart() ? tr("Only the listed events are included. To export all matches, restore the default order.") : QString();
    const auto rows = [ids = std::move(ids), older, olderPayments, missing, recent = m_model->rows(), view = m_context.feed->view(),
                       look = feed::csvLook(m_context)](client::OperatorClient*, const std::stop_token& stop,
                                                        const feed::CsvTable::Add& add) -> base::Result<QString> {
        for (std::size_t i = 0; i < ids.size() && !stop.stop_requested(); ++i) {
            const events::Event event = (LogModel::isOlder(ids[i]) ? older : recent).event(LogModel::plain(ids[i]));
            const auto known = event.xid.empty() ? nullptr : view.find(event.xid);
            const auto evicted = olderPayments.find(event.xid);
            add(view::event_cells(event, evicted != olderPayments.end() ? evicted->second : known ? known->payment : nullptr, look));
        }
        return missing;
    };
    return {view::event_heads(), rows};
}

bool LogActions::listsPart() const {
    return m_table->mode() != LogMode::OnePayment && (m_context.feed->hasOlder() || m_context.feed->isFar() || m_query.running());
}

// The list holds only events in memory, but an export has all matches. They are the same without a cluster, and for one payment.
feed::CsvTable LogActions::asTable() const {
    if (m_model->sort()) return asSortedTable();
    const view::CsvLook look = feed::csvLook(m_context);
    const auto listed = [all = m_model->rows(), filtered = m_model->isFiltered(), matches = m_model->matches(),
                         count = static_cast<std::size_t>(m_model->rowCount() - m_model->olderRows()), view = m_context.feed->view(),
                         look](const std::stop_token& stop, const feed::CsvTable::Add& add) {
        for (std::size_t i = 0; i < count && !stop.stop_requested(); ++i) {
            const events::Event event = all.event(filtered ? matches[i] : all.at(i));
            const auto payment = event.xid.empty() ? nullptr : view.find(event.xid);
            add(view::event_cells(event, payment ? payment->payment : nullptr, look));
        }
    };
    client::EventQuestion question;
    question.filter = m_query.filter();
    question.actor = m_context.session->actor();
    question.zone = feed::clockOf(m_context.session->zone());
    if (m_context.feed->isPast()) question.until_hlc = m_context.feed->nowHlc() + 1;
    const bool whole = listsPart();
    const auto rows = [listed, whole, question, watched = m_context.session->watched(), delivered = m_context.feed->newestRows(), look](
                          client::OperatorClient* client, const std::stop_token& stop,
                          const feed::CsvTable::Add& add) mutable -> base::Result<QString> {
        if (!client || !whole) {
            listed(stop, add);
            return QString();
        }
        question.watched = watched.get();
        std::size_t next = 0;
        const auto missing = client::find_events(
            *client, question,
            [&]() -> std::optional<events::Event> {
                return next < delivered.size() ? std::optional(delivered.event(delivered.at(next++))) : std::nullopt;
            },
            [&](const events::Event& event, const view::PaymentPtr& payment) {
                add(view::event_cells(event, payment, look));
                return !stop.stop_requested();
            });
        if (!missing) return missing.error();
        QStringList sentences;
        for (const Text& sentence : *missing) sentences << feed::localized(sentence);
        return sentences.join(QStringLiteral("; "));
    };
    return {view::event_heads(), rows};
}

void LogActions::goTo(const events::EventRef& event) {
    const view::RowId id = m_model->rows().find(event);
    if (id == view::no_row) return m_context.navigator->say(tr("This event was not traced."), true);
    const int row = m_model->rowOf(id);
    if (row < 0) {
        m_context.navigator->say(tr("The filter was cleared to show this event."));
        if (m_table->mode() == LogMode::OnePayment) m_table->setMode(LogMode::Causal);  // that mode hides the nodes' own events
        m_filterBar->setFilter({});
    }
    m_table->stopFollowing();
    m_table->chooseRow(m_model->rowOf(id));
}

void LogActions::cellMenu(const QModelIndex& index, QPoint at) {
    QMenu menu(m_table);
    const QString term = m_model->filterTerm(index);
    if (!term.isEmpty()) {
        menu.addAction(widgets::buttonText(tr("Apply as filter: %1").arg(term)), this, [this, term] { m_filterBar->addTerm(term); });
        menu.addAction(widgets::buttonText(tr("Exclude: %1").arg(term)), this, [this, term] { m_filterBar->addTerm(term, true); });
        menu.addSeparator();
    }
    const events::Event e = m_model->eventAt(index.row());
    if (!e.xid.empty()) {
        menu.addAction(tr("Open the payment"), this,
                       [this, xid = e.xid] { m_context.navigator->openPayment(QStringLiteral("desk"), xid); });
        menu.addAction(tr("Only this payment"), this, [this, xid = e.xid] {
            m_context.selection->selectPayment(xid);
            m_table->setMode(LogMode::OnePayment);
        });
        feed::addCustomerActions(menu, m_context, m_context.feed->view().find(e.xid));
    }
    menu.addAction(tr("Move the time bar to this event"), this,
                   [this, ref = e.ref(), hlc = e.hlc] { m_context.feed->scrubToEvent(ref, hlc); });
    menu.addSeparator();
    menu.addAction(tr("Copy this event"), this, [this] { copyEvent(); });
    const QString cell = index.data().toString();
    if (!cell.isEmpty())
        menu.addAction(widgets::buttonText(tr("Copy \"%1\"").arg(cell.size() > 40 ? cell.left(40) + QStringLiteral("...") : cell)), this,
                       [cell] { widgets::copyText(cell); });
    menu.exec(at);
}

void LogActions::copyListed() {
    constexpr int most = 10000;
    const int count = m_model->rowCount();
    const view::CsvLook look = feed::csvLook(m_context);
    const base::CsvStyle style = widgets::csvStyle();
    std::string text = style.row(view::event_heads()) + '\n';
    for (int row = 0; row < std::min(most, count); ++row) {
        const events::Event event = m_model->eventAt(row);
        text += style.row(view::event_cells(event, m_model->paymentOf(event.xid), look)) + '\n';
    }
    widgets::copyText(feed::exact(text));
    m_context.navigator->say(
        count > most
            ? tr("Copied the first %1 of %2 events as CSV").arg(feed::countText(most), feed::countText(static_cast<std::uint64_t>(count)))
            : feed::counted(static_cast<std::uint64_t>(count), tr("Copied 1 event as CSV"), tr("Copied %1 events as CSV")));
}

void LogActions::copyEvent() {
    if (!m_table->currentIndex().isValid()) return m_context.navigator->say(tr("Select an event first."), true);
    widgets::copyText(m_table->rowText(m_table->currentIndex().row()) + QLatin1Char('\n') + m_detail->asText());
    m_context.navigator->say(tr("Event copied"));
}

}  // namespace indoubt::console::log
