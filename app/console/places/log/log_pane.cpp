// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/log_pane.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QSplitter>
#include <QVBoxLayout>

#include "feed/filter/filter_hint.h"
#include "feed/text/said.h"
#include "feed/text/wording.h"
#include "places/log/event_inspector.h"
#include "places/log/log_language.h"
#include "places/log/log_model.h"
#include "places/log/older_events.h"
#include "ui/theme/metrics.h"
#include "view/filter/written_limit.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::log {

using feed::countText;
using feed::qs;

LogPane::LogPane(const feed::Context& context, QWidget* parent)
    : Place(context, parent), m_filter(new LogFilter(this)), m_hint(new feed::FilterHint(context, feed::Counted::Events, this)), m_past(new OlderEvents(context, this)), m_model(new LogModel(context, this)) {
    setObjectName(QStringLiteral("logPane"));
    build();
    registerCommands();
    connect(m_filter, &LogFilter::part, this, &LogPane::part);
    connect(m_hint, &feed::FilterHint::changed, this, &LogPane::showCounts);
    connect(context.feed, &feed::Feed::advanced, this, &LogPane::feedAdvanced);
    connect(context.feed, &feed::Feed::secondPassed, this, [this] {
        // At most a tenth of the time: of ten million events that is every few seconds.
        const bool rested = !m_wholeSince.isValid() || m_wholeSince.elapsed() > 10 * m_wholeMs;
        if (m_active && (m_late || view::answers_change(m_compiled)) && rested && !m_filter->running() && !m_isSorting) refilter(true);
    });
    connect(context.selection, &feed::Selection::eventChanged, this, &LogPane::showChosen);
    connect(context.selection, &feed::Selection::paymentChanged, this, [this] {
        if (m_mode == LogMode::OnePayment) refilter();
    });
    connect(context.session, &feed::Session::preferencesChanged, this, [this] {
        m_model->refreshTexts();
        m_table->setSingleKeys(this->context().session->singleKeys());
    });
    refilter();
}

LogPane::~LogPane() = default;

void LogPane::buildHead() {
    m_head = new widgets::PaneHead(tr("Log"), this);
    const auto remark = [this] {
        m_head->setRemark(feed().isPast() ? tr("events of every node up to %1").arg(feed::momentText(feed().nowHlc(), feed().liveHlc(), this->context().session->zone())) : tr("events of every node"));
    };
    remark();
    connect(&feed(), &feed::Feed::timeChanged, this, remark);
    m_modes = new widgets::SegmentedControl({tr("Follow"), tr("Causal order"), tr("One payment")}, this);
    m_modes->setObjectName(QStringLiteral("logModes"));
    m_modes->setAccessibleName(tr("What the log shows"));
    m_modes->setToolTip(tr("Follow: stays at the newest event. Causal order: stands still. One payment: only the selected one's events."));
    m_head->addRight(m_modes);
    connect(m_modes, &widgets::SegmentedControl::currentChanged, this, [this](int mode) { setMode(static_cast<LogMode>(mode)); });
    addReading();
    auto* copy = widgets::secondaryButton(tr("Copy"), this, true);
    copy->setAccessibleName(tr("Copy events"));
    m_head->addRight(copy);
    connect(copy, &QPushButton::clicked, this, [this, copy] {
        QMenu menu(this);
        menu.addAction(tr("Copy this event"), this, [this] { copyEvent(); });
        menu.addAction(tr("Copy up to 10,000 listed events as CSV"), this, [this] { copyListed(); });
        menu.addAction(tr("Export all listed events..."), this, [this] { context().commands->run(QStringLiteral("log.export")); });
        menu.exec(copy->mapToGlobal(QPoint(0, copy->height())));
    });
    auto* tear = widgets::iconButton(theme::Glyph::TearOff, tr("Open in its own window"), this);
    m_head->addRight(tear);
    connect(tear, &QPushButton::clicked, this, [this] { context().navigator->run(QStringLiteral("window.tearoff")); });
}

QWidget* LogPane::buildList() {
    m_table = new widgets::DataTable("logTable", tr("Events"), m_model, this);
    m_table->setGivingWay({LogModel::Transaction, LogModel::Bytes, LogModel::OnDisk, LogModel::Number, LogModel::Reference});
    addSorting();
    m_table->setItemDelegateForColumn(LogModel::Node, new widgets::PlateDelegate(m_table));
    m_table->setSingleKeys(context().session->singleKeys());
    m_table->installEventFilter(this);
    connect(m_table, &widgets::DataTable::rowChosen, this, &LogPane::showEvent);
    connect(m_table, &widgets::DataTable::cellMenuRequested, this, &LogPane::cellMenu);
    connect(m_table, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) {
        const events::Event e = m_model->eventAt(index.row());
        if (e.xid.empty()) return context().navigator->say(tr("This event belongs to no payment: there is no timeline to open."), true);
        selection().selectEvent(e.ref(), e.xid);  // and there it is chosen, too
        context().navigator->open(QStringLiteral("timeline"));
    });
    // Scrolling away from the end is the wish to stand still; coming back to it, the wish to follow. Only a hand triggers actions: the
    // wheel, the slider, a click beside it.
    connect(m_table->verticalScrollBar(), &QScrollBar::actionTriggered, this, &LogPane::scrolled);
    connect(m_table->verticalScrollBar(), &QScrollBar::valueChanged, this, &LogPane::lookBack);

    m_empty = new widgets::EmptyState(this);
    m_empty->setCentred(true);
    m_empty->hide();
    auto* list = new QWidget(this);
    auto* listLayout = theme::tight<QVBoxLayout>(list);
    listLayout->addWidget(m_table, 1);
    listLayout->addWidget(m_empty, 1);
    return list;
}

QWidget* LogPane::buildDetail() {
    m_inspector = new EventInspector(true, this);
    m_inspector->facts()->choosePath(QStringLiteral("xid"));
    connect(m_inspector, &EventInspector::eventRequested, this, &LogPane::goTo);
    connect(m_inspector, &EventInspector::filterRequested, this, [this](const QString& term) { applyAsFilter(term); });
    auto* detail = new widgets::Pane(tr("Detail"), m_inspector->facts(), this);
    m_detailHead = detail->head();
    auto* byThis = widgets::secondaryButton(tr("Filter by this"), this, true);
    byThis->setAccessibleName(tr("Filter by the chosen detail"));
    m_detailHead->addRight(byThis);
    connect(byThis, &QPushButton::clicked, this, [this] {
        const Fact* fact = m_inspector->facts()->facts()->factAt(m_inspector->facts()->currentIndex());
        if (fact && !fact->filter.isEmpty())
            applyAsFilter(fact->filter);
        else if (const auto& event = m_inspector->event())
            applyAsFilter(event->xid.empty() ? QStringLiteral("kind:") + qs(events::word(event->kind))
                                             : QStringLiteral("xid:") + qs(event->xid.text()));
    });

    m_columns = new QSplitter(Qt::Horizontal, this);
    m_columns->setObjectName(QStringLiteral("logColumns"));
    m_columns->setChildrenCollapsible(false);
    m_columns->addWidget(detail);
    m_columns->addWidget(m_inspector->bytes());
    m_columns->setStretchFactor(0, 0);
    m_columns->setStretchFactor(1, 1);
    m_columns->setSizes({486, 882});
    return m_columns;
}

void LogPane::build() {
    buildHead();
    m_rows = new QSplitter(Qt::Vertical, this);
    m_rows->setObjectName(QStringLiteral("logRows"));
    m_rows->setChildrenCollapsible(false);
    m_rows->addWidget(buildList());
    m_rows->addWidget(buildDetail());
    m_rows->setStretchFactor(0, 1);
    m_rows->setStretchFactor(1, 1);
    m_rows->setSizes({384, 368});

    auto* layout = theme::tight<QVBoxLayout>(this);
    layout->addWidget(m_head);
    layout->addWidget(buildFilterRow());
    layout->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    layout->addWidget(m_rows, 1);
}

QWidget* LogPane::buildFilterRow() {
    auto* row = new widgets::Surface(this);  // it belongs to the list below it
    row->setFixedHeight(43);  // and the rule below it
    auto* layout = new QHBoxLayout(row);
    layout->setContentsMargins(12, 8, 12, 8);
    layout->setSpacing(8);
    m_field = new widgets::FilterField(row);
    m_field->setObjectName(QStringLiteral("logFilter"));
    m_field->setAccessibleName(tr("Filter of the log"));
    m_field->setFieldHint(tr("kind: node: ref: xid: vote: reason: since: amount:"));
    m_field->setKeyHintText(QStringLiteral("Ctrl F"));
    auto language = std::make_unique<LogLanguage>(context(), [this] { m_field->refreshCompletion(); });
    m_language = std::move(language);
    m_field->setLanguage(m_language.get());
    m_field->setResults([this] { return m_table; });
    m_field->setMinimumWidth(240);
    m_field->setMaximumWidth(622);
    layout->addWidget(m_field, 3);
    m_pin = widgets::secondaryButton(tr("Name and pin"), row);
    m_pin->setAccessibleName(tr("Keep this filter under a name"));
    layout->addWidget(m_pin);
    connect(m_pin, &QPushButton::clicked, this, &LogPane::pinFilter);
    m_clear = widgets::quietButton(tr("Clear"), row);
    m_clear->setAccessibleName(tr("Clear the filter"));
    layout->addWidget(m_clear);
    connect(m_clear, &QPushButton::clicked, this, [this] { setFilter({}); });
    m_pins = new QHBoxLayout;
    m_pins->setSpacing(6);
    layout->addLayout(m_pins);
    showPins();
    layout->addStretch(1);
    m_counts = new widgets::TextLabel({}, theme::TextRole::Small, widgets::Ink::Muted, row);
    m_counts->setObjectName(QStringLiteral("logCounts"));
    layout->addWidget(m_counts);
    row->setProperty("hasCounts", true);
    row->installEventFilter(this);
    connect(m_field, &widgets::FilterField::filterChanged, this, [this](const QString& text) {
        if (text.trimmed() == m_text.trimmed()) return;
        m_text = text;
        refilter();
    });
    connect(m_field, &widgets::FilterField::filterInvalid, this,
            [this](const QString& message, int) {
                // The field points at the mistake; here it is said what the rows are, for they are not of this filter.
                m_counts->setText(m_text.trimmed().isEmpty() ? tr("not filtered: all events") : tr("still of %1").arg(m_text));
                m_counts->setToolTip(message);
            });
    return row;
}

QString LogPane::filterText() const { return m_text; }

void LogPane::setFilter(const QString& filter) {
    m_field->write(filter);
    m_text = filter;
    refilter();
}

void LogPane::applyAsFilter(const QString& term, bool negated) {
    const QString addition = negated ? QStringLiteral("not ") + term : term;
    if (m_text.contains(addition)) return;
    setFilter(m_text.trimmed().isEmpty() ? addition : m_text.trimmed() + QLatin1Char(' ') + addition);
}

bool LogPane::focusFilter() {
    m_field->setFocus(Qt::ShortcutFocusReason);
    m_field->selectAll();
    return true;
}

QList<QWidget*> LogPane::regions() const { return {m_field, m_table, m_inspector->facts(), m_inspector->bytes()}; }

void LogPane::activate() {
    m_active = true;
    if (m_stale) refilter();
    showChosen();
    m_table->setFocus();
}

void LogPane::deactivate() {
    m_active = false;
    m_past->rest();
}

void LogPane::setMode(LogMode mode) {
    const bool narrower = (mode == LogMode::OnePayment) != (m_mode == LogMode::OnePayment);
    m_mode = mode;
    m_modes->setCurrentIndex(static_cast<int>(mode));
    if (narrower) refilter();
    if (mode != LogMode::Follow) return;
    m_sort.reset();
    putInOrder();
    m_table->letGo();  // who asks to follow does not hold
    m_table->scrollToBottom();
}

QString LogPane::wholeFilter() const {
    if (m_mode != LogMode::OnePayment) return m_text;
    const QString xid = selection().xid().empty() ? QStringLiteral("xid:none") : QStringLiteral("xid:") + qs(selection().xid().text());
    return m_text.trimmed().isEmpty() ? xid : QStringLiteral("%1 (%2)").arg(xid, m_text);
}

FilterJob LogPane::job(std::size_t from) const {
    FilterJob job;
    job.filter = m_compiled;
    job.rows = feed().rows();
    job.view = feed().view();
    job.from = from;
    job.to = std::min<std::size_t>(feed().shownEvents(), job.rows.size());
    job.now_hlc = feed().nowHlc();
    job.zone = feed::clockOf(context().session->zone());
    job.actor = context().session->actor();
    job.watched = context().session->watched();
    job.whole = from == 0;
    return job;
}

void LogPane::refilter(bool again) {
    m_stale = m_late = false;
    m_again = again;
    view::FilterError error;
    const std::string text = wholeFilter().toStdString();
    view::Filter compiled;
    if (!view::Filter::parse(text, compiled, error)) {
        m_counts->setText(feed::said(error.message));
        return;
    }
    m_compiled = compiled;
    askPast(again);
    if (m_compiled.empty()) {
        m_filter->cancel();
        const bool end = m_mode == LogMode::Follow;
        const auto chosen = m_inspector->event();
        m_model->showAll(feed().rows(), feed().shownEvents(), m_model->isFiltered() || m_model->rowCount() == 0);
        if (end)
            m_table->followEnd();
        else if (chosen)
            followSelection();
        showCounts();
        return;
    }
    m_wholeSince.start();
    FilterJob all = job(0);
    all.early = !again;
    m_filter->start(std::move(all));
    showCounts();
}

void LogPane::feedAdvanced(const feed::FeedDelta& delta) {
    if (delta.renumbered) {  // old events were folded away: no row id of before means anything now
        m_filter->cancel();
        m_model->showAll({}, 0, true);
        m_scanned = 0;
        m_scannedLast = view::no_row;
    }
    if (!m_active) {
        m_stale = true;
        return;
    }
    if (delta.reset) {
        if (!m_compiled.empty()) {
            refilter();
            return;
        }
        const bool end = m_mode == LogMode::Follow && (m_table->atEnd() || !m_table->holds());
        m_model->showAll(feed().rows(), feed().shownEvents(), true);
        if (standAgain()) return showCounts();
        if (end) m_table->followEnd();
        else followSelection();
        showCounts();
        return;
    }
    if (m_compiled.empty()) {
        const bool end = m_mode == LogMode::Follow && m_table->atEnd();
        if (delta.reordered && !m_model->isFiltered()) {
            m_model->showShifted(feed().rows(), feed().shownEvents(), delta.firstRow);
            const view::RowId chosen = selection().event().empty() ? view::no_row : m_model->rows().find(selection().event());
            if (chosen != view::no_row && m_table->currentIndex().isValid() && m_model->rowOf(chosen) != m_table->currentIndex().row()) followSelection();
        } else {
            m_model->showAll(feed().rows(), feed().shownEvents(), false);
        }
        if (end) m_table->followEnd();
        m_countsNow.ask();
    } else {
        m_late = m_late || delta.reordered;
        filterNew();
    }
}

void LogPane::filterNew() {
    if (m_filter->running()) return;
    if (m_scannedLast != view::no_row) m_scanned = feed().rows().position_of(m_scannedLast) + 1;
    if (m_scanned < feed().shownEvents()) m_filter->start(job(m_scanned));
}

void LogPane::part(const FilterPart& part) {
    const bool end = m_mode == LogMode::Follow && (m_table->atEnd() || m_model->rowCount() == 0 || (part.whole && !m_again));
    if (part.whole && part.first) {
        // The same answer again (a filter that looks at ages is asked every second) must not disturb the list.
        if (!(part.last && m_model->isFiltered() && part.matches == m_model->matches())) replace(part);
    } else {
        m_model->appendMatches(part.rows, part.matches);
    }
    m_scanned = part.scanned;
    m_scannedLast = part.scanned > 0 ? part.rows.at(part.scanned - 1) : view::no_row;
    if (part.whole && part.last) m_wholeMs = m_wholeSince.elapsed();
    if ((!part.last || !standAgain()) && end) m_table->followEnd();
    showCounts();
    if (part.last) filterNew();
    if (part.last) lookBack();
}

void LogPane::replace(const FilterPart& part) {
    if (m_again && m_model->sort()) {
        m_model->takeMatches(part.rows, part.matches);
        m_othersMatch = true;
        return sortAgain();
    }
    // Where nobody has asked, what is read stays under the eye, whatever came or went around it.
    const int top = m_again ? m_table->rowAt(1) : -1;
    const view::RowId read = top < 0 ? view::no_row : m_model->idAt(top);
    const auto chosen = m_inspector->event();
    m_model->showMatches(part.rows, part.matches);
    showPast();
    if (chosen) followSelection();
    if (read == view::no_row || m_model->rowCount() == 0) return;
    m_table->doItemsLayout();  // or the scroll bar ends where the old answer did
    m_table->scrollTo(m_model->index(m_model->rowNear(read), 0), QAbstractItemView::PositionAtTop);
}

void LogPane::showCounts() {
    const auto bold = [&](std::uint64_t count) { return widgets::Markup::of(QStringLiteral("<b>%1</b>"), countText(count)); };
    const std::uint64_t all = feed().shownEvents();
    using widgets::Markup;
    const auto matching = static_cast<std::uint64_t>(m_model->rowCount());
    Markup text;
    if (m_compiled.empty()) text = all == 1 ? Markup::of(tr("%1 event"), bold(all)) : Markup::of(tr("%1 events"), bold(all));
    else if (m_past->asked() && feed().hasOlder() && !m_past->whole() && matching > 0)  // nobody has looked at the older ones yet
        text = matching == 1 ? Markup::of(tr("the newest event that matches")) : Markup::of(tr("the newest %1 events that match"), bold(matching));
    else if (m_past->asked() && feed().hasOlder()) text = matching == 1 ? Markup::of(tr("%1 event matches"), bold(matching)) : Markup::of(tr("%1 events match"), bold(matching));
    else if (matching == 1) text = Markup::of(tr("%1 of %2 events matches"), bold(matching), countText(all));
    else text = Markup::of(tr("%1 of %2 events match"), bold(matching), countText(all));
    if (m_filter->running()) text += tr(", counting");
    if (const QString looked = m_past->words(); !looked.isEmpty()) text += QStringLiteral(", ") + looked;
    else if (const QString range = m_past->asked() && feed().hasOlder() ? QString() : rangeText(); !range.isEmpty()) text += range;
    else if (feed().foldedAway() > 0) text += Markup::of(tr(", %1 older ones folded away"), bold(feed().foldedAway()));
    // In the past nobody knows yet what will be kept; of what was before, the disks have more.
    const std::uint64_t unseen = feed().isLive() && !feed().hasOlder() ? feed().rows().unseen() : 0, known = feed().foldedAway() + feed().view().gaps();
    if (unseen > known) text += Markup::of(tr(", a further %1 of %2 were sampled out"), bold(unseen - known), countText(unseen - known + all + feed().foldedAway()));
    if (feed().view().gaps() > 0) text += Markup::of(tr(", a further %1 are missing"), bold(feed().view().gaps()));
    m_counts->setMarkup(text);
    m_counts->setToolTip({});
    m_pin->setEnabled(!m_text.trimmed().isEmpty());
    m_clear->setVisible(!m_text.isEmpty());
    const bool none = m_model->rowCount() == 0 && !m_filter->running();
    m_empty->setVisible(none);
    m_table->setVisible(!none);
    if (none) {
        if (m_compiled.empty() && feed().partly())
            m_empty->setText(feed().notKnown(), {}, theme::Glyph::Undetermined);
        else if (m_compiled.empty())
            m_empty->setText(tr("No event yet."), feed().connected() ? tr("They come as payments flow.") : feed().connection());
        else if (m_past->searching())
            m_empty->setText(tr("None found yet."), m_past->words());
        else
            m_empty->setText(tr("0 of %1 events match.").arg(countText(all)), m_hint->of(m_text));
    }
}

void LogPane::showEvent(const QModelIndex& index) {
    if (!index.isValid() || m_quiet) return;
    const view::RowId id = m_model->idAt(index.row());
    showEventOf(id);
    const events::Event e = m_model->event(id);
    m_selecting = true;
    selection().selectEvent(e.ref(), e.xid);
    m_selecting = false;
}

void LogPane::showEventOf(view::RowId shown) {
    const view::EventRows& rows = m_model->rowsOf(shown);
    const view::RowId id = LogModel::plain(shown);
    const events::Event e = rows.event(id);
    FactContext facts;
    facts.view = &feed().view();
    facts.session = context().session;
    facts.number = [&](const events::EventRef& ref) {
        const view::RowId at = rows.find(ref);
        return at == view::no_row || LogModel::isOlder(shown) ? QString() : QStringLiteral("#%1").arg(countText(rows.position_of(at) + 1));
    };
    facts.title = [&](const events::EventRef& ref) {
        const view::RowId at = rows.find(ref);
        return at == view::no_row ? QString() : titleText(rows.event(at));
    };
    // What an event led to stands behind it: among its payment's events, or, for a node's own, among the next few hundred.
    constexpr std::size_t ahead = 400;
    const auto consider = [&](view::RowId other) {
        const events::Event candidate = rows.event(other);
        if (std::find(candidate.causes.begin(), candidate.causes.end(), e.ref()) != candidate.causes.end())
            facts.effects.push_back(candidate.ref());
    };
    if (!e.xid.empty()) {
        for (const view::RowId other : rows.rows_of(e.xid)) consider(other);
    } else {
        const std::size_t from = rows.position_of(id) + 1;
        rows.scan(from, std::min(from + ahead, rows.size()), [&](std::size_t, view::RowId other, const view::EventRow&) {
            consider(other);
            return true;
        });
    }
    m_inspector->setEvent(e, facts);
    m_detailHead->setRemark(LogModel::isOlder(shown) ? titleText(e) : QStringLiteral("#%1 %2").arg(countText(rows.position_of(id) + 1), titleText(e)));
}

}  // namespace indoubt::console::log
