// SPDX-License-Identifier: GPL-3.0-or-later
// What one can do with a line of the log: filter by it, copy it, go on to the next trouble or along its payment.
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QInputDialog>
#include <QKeyEvent>
#include <QMenu>
#include <QSettings>
#include <algorithm>

#include "client/api/find_events.h"
#include "feed/text/said.h"
#include "feed/text/wording.h"
#include "places/log/event_inspector.h"
#include "places/log/log_model.h"
#include "places/log/log_pane.h"
#include "places/log/older_events.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::log {
namespace {

// What an engineer looks for first: something failed, waited, or was done by force.
bool isTrouble(const view::EventRow& row) {
    using events::EventKind;
    switch (row.kind) {
        case EventKind::drop:
        case EventKind::crash:
        case EventKind::wait:
        case EventKind::fault_on:
        case EventKind::heuristic:
        case EventKind::damage:
        case EventKind::suspend:
        case EventKind::hold:
        case EventKind::gap:
        case EventKind::ask:
        case EventKind::refuse:
            return true;
        case EventKind::vote:
            return row.vote == static_cast<std::uint8_t>(events::Vote::no);
        case EventKind::decide:
            return row.outcome == static_cast<std::uint8_t>(events::Outcome::abort);
        default:
            return false;
    }
}

constexpr int pinsShown = 4;
const auto pinsKey = QStringLiteral("log/pins");

}  // namespace

void LogPane::registerCommands() {
    feed::CommandRegistry& commands = *context().commands;
    const auto add = [&](const char* id, const QString& text, const QString& key, std::function<void()> run, std::function<QString()> whyNot = {}) {
        feed::Command command;
        command.id = QStringLiteral("log.") + QLatin1String(id);
        command.text = text;
        command.detail = tr("Log");
        command.key = key;
        command.glyph = theme::Glyph::Log;
        command.run = [this, run = std::move(run)] {
            context().navigator->open(this->id());
            run();
        };
        command.whyNot = std::move(whyNot);
        commands.add(this, std::move(command));
    };
    add("follow", tr("Follow the newest event"), {}, [this] { setMode(LogMode::Follow); });
    add("causal", tr("Stand still, in causal order"), {}, [this] { setMode(LogMode::Causal); });
    add("payment", tr("Only the chosen payment's events"), {}, [this] { setMode(LogMode::OnePayment); },
        [this] { return selection().xid().empty() ? tr("no payment is chosen") : QString(); });
    add("trouble", tr("Next trouble in the log"), QStringLiteral("e"), [this] { nextTrouble(1); });
    add("trouble.back", tr("Previous trouble in the log"), QStringLiteral("E"), [this] { nextTrouble(-1); });
    add("copy", tr("Copy this event with its detail"), QStringLiteral("Ctrl+C"), [this] { copyEvent(); },
        [this] { return m_table->currentIndex().isValid() ? QString() : tr("no event is chosen"); });
    add("export", tr("Export the events that match"), {}, [this] {
        feed::askToSaveCsv(this->context(), this, tr("Export events"), tr("events", "a file's name"), [this] { return asTable(); });
    });
    add("clear", tr("Clear the log's filter"), {}, [this] { setFilter({}); }, [this] { return m_text.trimmed().isEmpty() ? tr("it has none") : QString(); });
}

static view::CsvCells cellsOf(const events::Event& event, const view::View& view, const view::CsvLook& look) {
    const auto payment = event.xid.empty() ? nullptr : view.find(event.xid);
    return view::event_cells(event, payment ? payment->payment : nullptr, look);
}

// The list holds what memory has; a table has all that match. Without a cluster to ask, and of one payment, the two are the same.
feed::CsvTable LogPane::asTable() const {
    const view::CsvLook look = feed::csvLook(context());
    const auto listed = [all = m_model->rows(), filtered = m_model->isFiltered(), matches = m_model->matches(),
                         count = static_cast<std::size_t>(m_model->rowCount() - m_model->olderRows()), view = feed().view(), look](const std::stop_token& stop, const feed::CsvTable::Add& add) {
        for (std::size_t i = 0; i < count && !stop.stop_requested(); ++i) {
            add(cellsOf(all.event(filtered ? matches[i] : all.at(i)), view, look));
        }
    };
    client::EventQuestion question;
    question.filter = m_compiled;
    question.actor = context().session->actor();
    question.zone = feed::clockOf(context().session->zone());
    if (feed().isPast()) question.until_hlc = feed().nowHlc() + 1;
    const bool whole = m_mode != LogMode::OnePayment && (feed().hasOlder() || feed().isFar() || m_filter->running());
    const auto rows = [listed, whole, question, watched = context().session->watched(), delivered = feed().newestRows(),
                       look](client::OperatorClient* client, const std::stop_token& stop, const feed::CsvTable::Add& add) mutable -> base::Result<QString> {
        if (!client || !whole) {
            listed(stop, add);
            return QString();
        }
        question.watched = watched.get();
        std::size_t next = 0;
        const auto missing = client::find_events(
            *client, question, [&]() -> std::optional<events::Event> { return next < delivered.size() ? std::optional(delivered.event(delivered.at(next++))) : std::nullopt; },
            [&](const events::Event& event, const view::PaymentPtr& payment) {
                add(view::event_cells(event, payment, look));
                return !stop.stop_requested();
            });
        if (!missing) return missing.error();
        QStringList sentences;
        for (const std::string& sentence : *missing) sentences << feed::said(sentence);
        return sentences.join(QStringLiteral("; "));
    };
    return {view::event_heads(), rows};
}

void LogPane::pinFilter() {
    const QString filter = m_text.trimmed();
    if (filter.isEmpty()) return;
    bool ok = false;
    const QString name =
        QInputDialog::getText(this, tr("Name and pin"), widgets::buttonText(tr("Name for \"%1\"").arg(filter)), QLineEdit::Normal, filter.left(24), &ok)
            .trimmed();
    if (ok && !name.isEmpty()) keepFilter(name, filter);
}

void LogPane::keepFilter(const QString& name, const QString& filter) {
    QSettings settings;
    QVariantMap pins = settings.value(pinsKey).toMap();
    if (filter.isEmpty())
        pins.remove(name);
    else
        pins.insert(name, filter);
    settings.setValue(pinsKey, pins);
    showPins();
}

void LogPane::showPins() {
    while (QLayoutItem* item = m_pins->takeAt(0)) {
        if (item->widget()) item->widget()->deleteLater();
        delete item;
    }
    const QVariantMap pins = QSettings().value(pinsKey).toMap();
    int shown = 0;
    for (auto pin = pins.begin(); pin != pins.end() && shown < pinsShown; ++pin, ++shown) {
        const QString name = pin.key(), filter = pin.value().toString();
        auto* chip = new widgets::Chip(name, theme::Glyph::Pin, this);
        chip->setPressable(true);
        chip->setToolTip(filter);
        chip->setAccessibleName(tr("Pinned filter %1: %2").arg(name, filter));
        chip->setContextMenuPolicy(Qt::CustomContextMenu);
        connect(chip, &QAbstractButton::clicked, this, [this, filter] { setFilter(filter); });
        connect(chip, &QWidget::customContextMenuRequested, this, [this, chip, name](QPoint at) {
            QMenu menu(this);
            menu.addAction(widgets::buttonText(tr("Unpin %1").arg(name)), this, [this, name] { keepFilter(name, {}); });
            menu.exec(chip->mapToGlobal(at));
        });
        m_pins->addWidget(chip);
    }
}

void LogPane::selectRow(int row) {
    if (row < 0 || row >= m_model->rowCount()) return;
    m_table->selectRow(row);
    m_table->scrollTo(m_model->index(row, 0));
}

// An event that was chosen elsewhere is shown where it stands. The list follows the newest one no longer, unless that is the one: while
// somebody steps through time.
void LogPane::showChosen() {
    if (m_selecting || !m_active || selection().event().empty()) return;
    const view::RowId id = m_model->rows().find(selection().event());
    const int row = id == view::no_row ? -1 : m_model->rowOf(id);
    if (m_mode == LogMode::Follow && row >= 0 && row != m_table->currentIndex().row() && !feed().steps()) setMode(LogMode::Causal);
    followSelection();
}

void LogPane::followSelection() {
    if (m_selecting || !m_active || selection().event().empty()) return;
    const view::RowId id = m_model->rows().find(selection().event());
    if (id == view::no_row) return;
    const int row = m_model->rowOf(id);
    if (row >= 0 && row != m_table->currentIndex().row()) {
        m_selecting = true;
        selectRow(row);
        m_selecting = false;
    }
    showEventOf(id);
}

void LogPane::goTo(const events::EventRef& event) {
    const view::RowId id = m_model->rows().find(event);
    if (id == view::no_row) {
        context().navigator->say(tr("This event was not traced."), true);
        return;
    }
    const int row = m_model->rowOf(id);
    if (row < 0) {
        context().navigator->say(tr("The filter hides this event; shown without it."));
        if (m_mode == LogMode::OnePayment) setMode(LogMode::Causal);  // it hides what befell the nodes
        setFilter({});
    }
    if (m_mode == LogMode::Follow) setMode(LogMode::Causal);
    selectRow(m_model->rowOf(id));
}

bool LogPane::nextTrouble(int direction) {
    const int count = m_model->rowCount();
    const int from = m_table->currentIndex().isValid() ? m_table->currentIndex().row() + direction : direction > 0 ? 0 : count - 1;
    for (int row = from; row >= 0 && row < count; row += direction)
        if (isTrouble(m_model->row(m_model->idAt(row)))) {
            if (m_mode == LogMode::Follow) setMode(LogMode::Causal);
            selectRow(row);
            return true;
        }
    context().navigator->say(direction > 0 ? tr("No trouble further on.") : tr("No trouble before this."));
    return false;
}

bool LogPane::nextOfPayment(int direction) {
    const QModelIndex current = m_table->currentIndex();
    if (!current.isValid()) return false;
    if (m_model->isOlder(m_model->idAt(current.row()))) return false;  // memory has lost its neighbours
    const view::EventRow& here = m_model->row(m_model->idAt(current.row()));
    if (here.xid == view::no_xid) return false;
    const std::vector<view::RowId> all = m_model->rows().rows_of(m_model->rows().xid(here.xid));
    const auto at = std::find(all.begin(), all.end(), m_model->idAt(current.row()));
    if (at == all.end()) return false;
    for (auto step = (at - all.begin()) + direction; step >= 0 && step < static_cast<std::ptrdiff_t>(all.size()); step += direction) {
        const int row = m_model->rowOf(all[static_cast<std::size_t>(step)]);
        if (row < 0) continue;  // hidden by the filter
        if (m_mode == LogMode::Follow) setMode(LogMode::Causal);
        selectRow(row);
        return true;
    }
    return false;
}

bool LogPane::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize && watched->property("hasCounts").toBool()) {
        const bool half = width() < 880;  // of a screen: two lines then
        m_counts->setWordWrap(half);
        m_counts->setMinimumWidth(half ? 250 : 0);
    }
    if (watched == m_table && event->type() == QEvent::Resize) {
        // In a small window the words keep their room; the detail below has both of these.
        const bool small = m_table->width() < 1060;
        m_table->setColumnHidden(LogModel::Transaction, small);
        m_table->setColumnHidden(LogModel::Bytes, small);
    }
    if (watched == m_table && event->type() == QEvent::FocusIn && !m_table->currentIndex().isValid() && m_model->rowCount() > 0) {
        // A table without a current row would take its first one, scroll there and so end following. None is chosen by looking.
        m_quiet = true;
        const int row = m_mode == LogMode::Follow ? m_model->rowCount() - 1 : std::max(0, m_table->rowAt(1));
        m_table->selectionModel()->setCurrentIndex(m_model->index(row, 0), QItemSelectionModel::NoUpdate);
        m_quiet = false;
    }
    if (watched == m_table && event->type() == QEvent::KeyPress) {
        const auto* key = static_cast<QKeyEvent*>(event);
        const bool letters =
            context().session->singleKeys() && !(key->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier));
        if (letters) {
            switch (key->key()) {
                case Qt::Key_E:
                    nextTrouble(key->modifiers() & Qt::ShiftModifier ? -1 : 1);
                    return true;
                case Qt::Key_Comma:
                    nextOfPayment(-1);
                    return true;
                case Qt::Key_Period:
                    nextOfPayment(1);
                    return true;
                default:
                    break;
            }
        }
        const bool up = key->key() == Qt::Key_Up || key->key() == Qt::Key_PageUp || key->key() == Qt::Key_Home || (letters && key->key() == Qt::Key_K);
        if (up && m_table->currentIndex().row() == 0 && !m_past->asked()) readOn(-1);
        // Going up from the end means to read, not to follow.
        if (m_mode == LogMode::Follow && up) setMode(LogMode::Causal);
    }
    return Place::eventFilter(watched, event);
}

void LogPane::cellMenu(const QModelIndex& index, QPoint at) {
    QMenu menu(this);
    const QString term = m_model->filterTerm(index);
    if (!term.isEmpty()) {
        menu.addAction(widgets::buttonText(tr("Apply as filter: %1").arg(term)), this, [this, term] { applyAsFilter(term); });
        menu.addAction(widgets::buttonText(tr("Leave out: not %1").arg(term)), this, [this, term] { applyAsFilter(term, true); });
        menu.addSeparator();
    }
    const events::Event e = m_model->eventAt(index.row());
    if (!e.xid.empty()) {
        const base::Xid xid = e.xid;
        menu.addAction(tr("Show the payment's timeline"), this,
                       [this, xid] { context().navigator->openPayment(QStringLiteral("timeline"), xid); });
        menu.addAction(tr("Only this payment"), this, [this, xid] {
            selection().selectPayment(xid);
            setMode(LogMode::OnePayment);
        });
    }
    const events::EventRef ref = e.ref();
    menu.addAction(tr("Set the time bar to just after this event"), this, [this, ref, hlc = e.hlc] { feed().scrubToEvent(ref, hlc); });
    menu.addSeparator();
    menu.addAction(tr("Copy this event"), this, [this] { copyEvent(); });
    const QString cell = index.data().toString();
    if (!cell.isEmpty())
        menu.addAction(widgets::buttonText(tr("Copy \"%1\"").arg(cell.size() > 40 ? cell.left(40) + QStringLiteral("...") : cell)), this,
                       [cell] { widgets::copyText(cell); });
    menu.exec(at);
}

void LogPane::copyListed() {
    constexpr int most = 10000;
    const int count = m_model->rowCount();
    const view::CsvLook look = feed::csvLook(context());
    std::string text = view::csv_row(view::event_heads()) + '\n';
    for (int row = 0; row < std::min(most, count); ++row) {
        const events::Event event = m_model->eventAt(row);
        text += view::csv_row(view::event_cells(event, m_model->paymentOf(event.xid), look)) + '\n';
    }
    widgets::copyText(feed::exact(text));
    context().navigator->say(count > most ? tr("Copied the first %1 of %2 events as CSV").arg(feed::countText(most), feed::countText(static_cast<std::uint64_t>(count)))
                                          : feed::counted(static_cast<std::uint64_t>(count), tr("Copied 1 event as CSV"), tr("Copied %1 events as CSV")));
}

void LogPane::copyEvent() {
    if (!m_table->currentIndex().isValid()) return context().navigator->say(tr("Choose an event first."), true);
    widgets::copyText(m_table->rowText(m_table->currentIndex().row()) + QLatin1Char('\n') + m_inspector->facts()->asText());
    context().navigator->say(tr("Event copied"));
}

}  // namespace indoubt::console::log
