// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/log_pane.h"

#include <QApplication>
#include <QKeyEvent>
#include <QSplitter>
#include <QTimer>
#include <QVBoxLayout>

#include "feed/text/wording.h"
#include "places/log/event_inspector.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/filter_field.h"

namespace indoubt::console::log {

using feed::countText;
using feed::qs;

LogPane::LogPane(const feed::Context& context, QWidget* parent)
    : Place(context, parent), m_filter(new LogFilter(this)), m_hint(new feed::FilterHint(context, feed::Counted::Events, this)), m_past(new OlderEvents(context, this)), m_model(new LogModel(context, this)) {
    setObjectName(QStringLiteral("logPane"));
    build();
    m_actions = std::make_unique<LogActions>(context, m_table, *m_query, m_filterBar, m_inspector->facts());
    connect(m_table, &LogTable::eventShown, this, &LogPane::showEventOf);
    connect(m_table, &LogTable::modeSet, this, [this](bool filterChanged) {
        const bool follow = m_table->follows();
        m_modes->setCurrentIndex(static_cast<int>(mode()));
        if (filterChanged) m_query->refilter();
        if (follow) m_sorter->reset();
    });
    connect(m_query.get(), &LogQuery::changed, this, &LogPane::showCounts);
    connect(m_sorter.get(), &LogSorter::sorted, this, &LogPane::showCounts);
    connect(m_history.get(), &LogHistory::rowsAdded, this, &LogPane::showCounts);
    connect(m_hint, &feed::FilterHint::changed, this, &LogPane::showCounts);
    connect(m_query.get(), &LogQuery::grown, this, [this] { m_countsNow.ask(); });
    connect(m_past, &OlderEvents::changed, this, [this] { m_countsNow.ask(); });
    m_query->refilter();
}

void LogPane::buildHead() {
    m_head = new widgets::PaneHead(tr("Events"), this);
    const auto remark = [this] {
        m_head->setRemark(feed().isPast() ? tr("from all nodes, up to %1").arg(feed::momentText(feed().nowHlc(), feed().liveHlc(), this->context().session->zone())) : tr("from all nodes"));
    };
    remark();
    connect(&feed(), &feed::Feed::timeChanged, this, remark);
    m_modes = widgets::segments("logModes", tr("Log mode"), {tr("Follow"), tr("Causal order"), tr("One payment")}, this);
    m_modes->setToolTip(tr("Follow: scroll to new events. Causal order: do not scroll. One payment: show only the selected payment's "
                           "events."));
    m_head->addRight(m_modes);
    connect(m_modes, &widgets::SegmentedControl::currentChanged, this, [this](int mode) { setMode(static_cast<LogMode>(mode)); });
    addRangeButtons();
    auto* copy = widgets::secondaryButton(tr("Copy"), this, true);
    copy->setAccessibleName(tr("Copy events"));
    m_head->addRight(copy);
    connect(copy, &QPushButton::clicked, this, [this, copy] {
        QMenu menu(this);
        menu.addAction(tr("Copy this event"), this, [this] { m_actions->copyEvent(); });
        menu.addAction(tr("Copy up to 10,000 listed events as CSV"), this, [this] { copyListed(); });
        menu.addAction(tr("Export all listed events..."), this, [this] { context().commands->run(QStringLiteral("log.export")); });
        menu.exec(copy->mapToGlobal(QPoint(0, copy->height())));
    });
}

void LogPane::addRangeButtons() {
    auto* older = widgets::iconButton(theme::Glyph::StepBack, tr("Older events"), this);
    auto* newer = widgets::iconButton(theme::Glyph::StepForward, tr("Newer events"), this);
    auto* jump = widgets::iconButton(theme::Glyph::Clock, tr("Go to a time"), this);
    older->setObjectName(QStringLiteral("logOlder"));
    newer->setObjectName(QStringLiteral("logNewer"));
    for (QPushButton* button : {older, newer, jump}) m_head->addRight(button);
    connect(older, &QPushButton::clicked, this, [this] { m_history->readOn(-1); });
    connect(newer, &QPushButton::clicked, this, [this] { m_history->readOn(1); });
    connect(jump, &QPushButton::clicked, this, [this] { context().navigator->run(QStringLiteral("time.go")); });
    const auto enable = [this, older, newer] {
        older->setEnabled(!feed().loading() && feed().hasOlder());
        newer->setEnabled(!feed().loading() && feed().isFar());
    };
    for (const auto signal : {&feed::Feed::timeChanged, &feed::Feed::spanChanged})
        connect(&feed(), signal, this, [this, enable] {
            enable();
            m_countsNow.ask();
        });
    enable();
}

QWidget* LogPane::buildList() {
    m_table = new LogTable(context(), m_model, this);
    m_table->installEventFilter(this);
    m_history = std::make_unique<LogHistory>(context(), m_table, m_past, m_filter);
    m_sorter = std::make_unique<LogSorter>(context(), m_table, m_past, m_filter, *m_history);
    m_empty = new widgets::EmptyState(this);
    m_empty->centre();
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
    connect(m_inspector, &EventInspector::eventRequested, this, [this](const events::EventRef& event) { m_actions->goTo(event); });
    connect(m_inspector, &EventInspector::filterRequested, this, [this](const QString& term) { applyAsFilter(term); });
    auto* detail = new widgets::Pane(tr("Detail"), m_inspector->facts(), this);
    m_detailHead = detail->head();
    auto* byThis = widgets::secondaryButton(tr("Filter by this"), this, true);
    byThis->setAccessibleName(tr("Filter by the selected field"));
    m_detailHead->addRight(byThis);
    connect(byThis, &QPushButton::clicked, this, [this] {
        const Fact* fact = m_inspector->facts()->facts()->factAt(m_inspector->facts()->currentIndex());
        if (fact && !fact->filter.isEmpty())
            applyAsFilter(fact->filter);
        else if (const auto& event = m_inspector->event())
            applyAsFilter(event->xid.empty() ? QStringLiteral("kind:") + qs(events::word(event->kind))
                                             : QStringLiteral("xid:") + qs(event->xid.text()));
    });

    auto* columns = widgets::splitter(Qt::Horizontal, "logColumns", {detail, m_inspector->bytes()}, {486, 882}, this);
    columns->setChildrenCollapsible(false);
    columns->setStretchFactor(1, 1);
    return columns;
}

void LogPane::build() {
    buildHead();
    m_rows = widgets::splitter(Qt::Vertical, "logRows", {buildList(), buildDetail()}, {384, 368}, this);
    m_rows->setChildrenCollapsible(false);
    m_rows->widget(1)->hide();

    m_query = std::make_unique<LogQuery>(context(), m_table, m_filter, *m_history, *m_sorter);
    auto* layout = theme::tight<QVBoxLayout>(this);
    layout->addWidget(m_head);
    m_filterBar = new LogFilterBar(context(), *m_query, m_table, this);
    layout->addWidget(m_filterBar);
    layout->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    layout->addWidget(m_rows, 1);
}

bool LogPane::focusFilter() {
    m_filterBar->field()->focusAndSelect();
    return true;
}

QList<QWidget*> LogPane::regions() const { return {m_filterBar->field(), m_table, m_inspector->facts(), m_inspector->bytes()}; }

void LogPane::activate() {
    m_table->setActive(true);
    m_query->catchUp();
    m_table->showSelection();
    m_table->setFocus();
}

void LogPane::deactivate() {
    m_table->setActive(false);
    m_past->rest();
}

bool LogPane::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_table && event->type() == QEvent::KeyPress) {
        const auto* key = static_cast<QKeyEvent*>(event);
        const bool letters =
            context().session->singleKeys() && !(key->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier));
        if (letters) {
            switch (key->key()) {
                case Qt::Key_E:
                    m_table->nextTrouble(key->modifiers() & Qt::ShiftModifier ? -1 : 1);
                    return true;
                case Qt::Key_Comma:
                case Qt::Key_Period:
                    nextOfPayment(key->key() == Qt::Key_Comma ? -1 : 1);
                    return true;
                default:
                    break;
            }
        }
        const bool up = key->key() == Qt::Key_Up || key->key() == Qt::Key_PageUp || key->key() == Qt::Key_Home || (letters && key->key() == Qt::Key_K);
        if (up && m_table->currentIndex().row() == 0 && !m_past->asked()) m_history->readOn(-1);
        // Going up from the end means to read, not to follow.
        if (up) m_table->stopFollowing();
    }
    return Place::eventFilter(watched, event);
}

void LogPane::showCounts() {
    const auto bold = [&](std::uint64_t count) { return widgets::Markup::of(QStringLiteral("<b>%1</b>"), countText(count)); };
    const std::uint64_t all = feed().shownEvents();
    using widgets::Markup;
    const auto matching = static_cast<std::uint64_t>(m_model->rowCount());
    Markup text;
    if (m_query->filter().empty()) text = all == 1 ? Markup::of(tr("%1 event"), bold(all)) : Markup::of(tr("%1 events"), bold(all));
    else if (m_past->asked() && feed().hasOlder() && !m_past->whole() && matching > 0)  // nobody has looked at the older ones yet
        text = matching == 1 ? Markup::of(tr("the newest matching event")) : Markup::of(tr("the newest %1 matching events"), bold(matching));
    else if (m_past->asked() && feed().hasOlder()) text = matching == 1 ? Markup::of(tr("%1 event matches"), bold(matching)) : Markup::of(tr("%1 events match"), bold(matching));
    else if (matching == 1) text = Markup::of(tr("%1 of %2 events matches"), bold(matching), countText(all));
    else text = Markup::of(tr("%1 of %2 events match"), bold(matching), countText(all));
    if (m_filter->running()) text += tr(", counting");
    if (const QString looked = m_past->words(); !looked.isEmpty()) text += QStringLiteral(", ") + looked;
    else if (const QString range = m_past->asked() && feed().hasOlder() ? QString() : m_history->rangeText(); !range.isEmpty()) text += range;
    else if (feed().foldedAway() > 0) text += Markup::of(tr(", %1 older ones not loaded"), bold(feed().foldedAway()));
    // In the past nobody knows yet what will be kept; of what was before, the disks have more.
    const std::uint64_t unseen = feed().isLive() && !feed().hasOlder() ? feed().rows().unseen() : 0, known = feed().foldedAway() + feed().view().gaps();
    if (unseen > known) text += Markup::of(tr(", %1 more not sampled"), bold(unseen - known));
    if (feed().view().gaps() > 0) text += Markup::of(tr(", a further %1 are missing"), bold(feed().view().gaps()));
    m_filterBar->showCounts(text);
    const bool none = m_model->rowCount() == 0 && !m_filter->running();
    m_empty->setVisible(none);
    m_table->setVisible(!none);
    if (none) {
        if (m_query->filter().empty() && feed().partly())
            m_empty->setText(feed().notKnown(), {}, theme::Glyph::Undetermined);
        else if (m_query->filter().empty())
            m_empty->setText(tr("No events yet."), feed().connected() ? tr("Events appear when payments are submitted.") : feed().connection());
        else if (m_past->searching())
            m_empty->setText(tr("No results yet."), m_past->words());
        else
            m_empty->setText(tr("0 of %1 events match.").arg(countText(all)), m_hint->of(m_query->text()));
    }
}

void LogPane::showDetail() {
    if (!m_rows->widget(1)->isHidden()) return;
    m_rows->widget(1)->show();
    m_rows->refresh();
    m_table->scrollTo(m_table->currentIndex());
}

void LogPane::showEventOf(view::RowId shown) {
    // The detail would otherwise cover the row between the two clicks of a double-click.
    if (QApplication::mouseButtons() != Qt::NoButton) QTimer::singleShot(QApplication::doubleClickInterval(), this, &LogPane::showDetail);
    else showDetail();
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
