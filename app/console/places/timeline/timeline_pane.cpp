// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/timeline_pane.h"

#include <QEvent>
#include <QSplitter>
#include <QVBoxLayout>

#include "feed/filter/filter_language.h"
#include "feed/queries/story_reader.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "places/timeline/cost_box.h"
#include "places/timeline/events_model.h"
#include "places/timeline/follow_ups.h"
#include "places/timeline/payment_head.h"
#include "places/timeline/scene_builder.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"
#include "view/queries/followed_payment.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::timeline {

TimelinePane::TimelinePane(const feed::Context& context, QWidget* parent) : Place(context, parent) {
    setObjectName(QStringLiteral("timelinePane"));
    setProperty("leastWidth", 636);  // half of a screen
    m_head = new PaymentHead(context, this);
    m_faults = new widgets::FaultChip({}, this);
    m_cost = new CostBox(this);
    m_head->showInvariants(true);
    m_head->addChip(m_faults);
    m_head->addChip(m_cost);
    m_followUps = new FollowUps(context, this);
    m_followUps->buttons()->hide();
    m_panel = new TimelinePanel(context, PanelStyle::Large, this);
    m_pin = widgets::iconButton(theme::Glyph::Pin, tr("Pin this payment"), this);
    m_pin->setCheckable(true);
    connect(m_pin, &QPushButton::toggled, this, &TimelinePane::setPinned);
    auto* tear = widgets::iconButton(theme::Glyph::TearOff, tr("Open in a new window"), this);
    connect(tear, &QPushButton::clicked, this, [this] { this->context().navigator->run(QStringLiteral("window.tearoff")); });
    m_follow = widgets::namedButton("timelineFollow", {}, this, true);
    m_follow->setCheckable(true);
    m_follow->setToolTip(tr("Follow the payment that has been open longest, or else the newest"));
    connect(m_follow, &QPushButton::clicked, this, [this](bool on) {
        if (on) selection().clear();
        setPinned(!on && !m_panel->xid().empty());
    });
    m_panel->head()->addLeft(m_follow);
    m_panel->head()->addLeft(m_pin);
    m_panel->head()->addLeft(tear);

    m_rows = widgets::splitter(Qt::Vertical, "timelineRows", {m_panel, buildBelow()}, {395, 368}, this);
    m_rows->setChildrenCollapsible(false);
    m_rows->setStretchFactor(0, 1);
    m_rows->setStretchFactor(1, 1);

    auto* layout = theme::tight<QVBoxLayout>(this);
    layout->addWidget(m_head);
    layout->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    layout->addWidget(m_followUps);
    layout->addWidget(m_rows, 1);

    connect(m_panel->payment(), &PaymentTimeline::changed, this, &TimelinePane::refreshHead);
    connect(m_panel, &TimelinePanel::eventShown, this, &TimelinePane::showEvent);
    connect(context.selection, &feed::Selection::paymentChanged, this, &TimelinePane::showChosen);
    connect(context.selection, &feed::Selection::storyChanged, this, [this] {
        if (view::is_request(m_panel->xid())) refreshHead();
    });
    // Once a second is as fast as anybody can read, and a payment is not replaced while the user points at it.
    const auto follow = [this] {
        const bool inUse = widgets::isHandOn(this) || QApplication::activeModalWidget() || QApplication::activePopupWidget();
        if (follows() && isVisible() && !inUse) showChosen();
    };
    connect(context.feed, &feed::Feed::secondPassed, this, [this, follow, wasVisible = false]() mutable {
        if (std::exchange(wasVisible, isVisible())) follow();  // The payment that was chosen on opening also stays for a second.
    });
    connect(context.feed, &feed::Feed::advanced, this, [this, follow] {
        if (m_panel->xid().empty()) follow();
    });
    registerCommands();
    showChosen();
    refreshHead();
}

void TimelinePane::registerCommands() {
    feed::CommandRegistry& commands = *context().commands;
    const auto add = [&](const char* id, const QString& text, const QString& key, std::function<void()> run) {
        const auto here = [this, run = std::move(run)] {
            context().navigator->open(this->id());
            run();
        };
        const auto whyNot = [this] { return m_panel->xid().empty() && selection().xid().empty() ? tr("No payment is selected.") : QString(); };
        commands.add(this, {QStringLiteral("timeline.") + QLatin1String(id), text, tr("Timeline"), key, theme::Glyph::Timeline, here, whyNot});
    };
    TimelineCanvas* canvas = m_panel->canvas();
    add("folded", tr("Folded axis: collapse long waits and retries"), QStringLiteral("x"), [canvas] { canvas->setAxisKind(AxisKind::Folded); });
    add("order", tr("Order axis: one column per causal step"), QStringLiteral("x"),
        [canvas] { canvas->setAxisKind(AxisKind::Order); });
    add("clock", tr("Clock axis: each node's local clock"), QStringLiteral("x"), [canvas] { canvas->setAxisKind(AxisKind::Clock); });
    add("fit", tr("Zoom to fit"), QStringLiteral("f"), [canvas] { canvas->fit(); });
    add("export", tr("Export the timeline..."), {}, [this] { m_panel->exportDialog(); });
    add("copy", tr("Copy the timeline as an image"), {}, [this] { m_panel->copyPicture(); });
    add("invariants", tr("Show invariant checks for this payment"), {}, [this] { m_head->openInvariants(); });
    add("pin", tr("Pin or unpin this payment in the timeline"), {}, [this] { setPinned(!m_pinned); });
}

QWidget* TimelinePane::buildBelow() {
    m_table = makeEventsTable(m_panel->events(), this);
    m_table->setSingleKeys(context().session->singleKeys());
    connect(m_table, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        if (!index.isValid() || index.row() == m_panel->canvas()->selectedEvent()) return;
        emit m_panel->canvas()->eventChosen(index.row());
    });
    auto* events = new widgets::Pane(tr("Events"), m_table, this);
    m_tableHead = events->head();
    events->setMinimumWidth(360);  // in a narrow window the detail gives way
    m_tableHead->setRemark(tr("in causal order"));
    addFilter();

    m_inspector = new log::EventInspector(false, this);
    connect(m_inspector, &log::EventInspector::eventRequested, this, &TimelinePane::jump);
    connect(m_inspector, &log::EventInspector::filterRequested, this,
            [this](const QString& term) { context().navigator->openFiltered(QStringLiteral("log"), term); });
    m_inspector->facts()->choosePath(QStringLiteral("causes[0]"));  // what one asks first, and its bytes
    auto* detail = new widgets::Pane(tr("Details"), m_inspector->facts(), this);
    m_detailHead = detail->head();
    m_details = widgets::splitter(Qt::Vertical, "timelineRight", {detail, m_inspector->bytes()}, {238, 130}, this);
    m_details->setChildrenCollapsible(false);

    m_table->installEventFilter(this);
    m_columns = widgets::splitter(Qt::Horizontal, "timelineColumns", {events, m_details}, {812, 556}, this);
    m_columns->setChildrenCollapsible(false);
    m_columns->setStretchFactor(0, 1);
    m_details->hide();
    return m_columns;
}

void TimelinePane::addFilter() {
    m_language = feed::paymentFilterLanguage(context());
    m_field = new widgets::FilterField(this);
    m_field->setObjectName(QStringLiteral("timelineFilter"));
    m_field->setAccessibleName(tr("Filter this payment's events"));
    m_field->setFieldHint(QStringLiteral("node: kind:"));
    m_field->setKeyHintText(QStringLiteral("Ctrl F"));
    m_field->setMaximumWidth(280);
    m_field->setLanguage(m_language.get());
    m_field->setResults([this] { return m_table; });
    m_tableHead->addRight(m_field);
    connect(m_field, &widgets::FilterField::filterChanged, this, [this](const QString& text) {
        if (const auto filter = view::Filter::parse(text.toStdString())) m_filter = *filter;
        filterEvents();
    });
    connect(m_panel->events(), &QAbstractItemModel::modelReset, this, &TimelinePane::filterEvents);
    connect(m_panel->events(), &QAbstractItemModel::rowsInserted, this, &TimelinePane::filterEvents);
}

// Rows are hidden and not removed, because a row's number is the event's index in the diagram.
void TimelinePane::filterEvents() {
    const auto& all = m_panel->payment()->model()->events;
    std::vector<bool> shown(all.size(), m_filter.empty());
    if (!m_filter.empty()) {
        view::EventStore store;  // The payment's events may no longer be among those of the feed.
        std::vector<view::RowId> ids;
        for (const events::Event& event : all) {
            std::size_t position = 0;
            ids.push_back(store.append(event, &position) ? store.rows().at(position) : view::no_row);
        }
        const feed::Session& session = *context().session;
        const std::string actor = session.actor();
        const auto watched = session.watched();
        view::EventMatcher matcher(m_filter, store.rows(), {&feed().view(), feed().nowHlc(), feed::clockOf(session.zone()), actor, watched.get()});
        for (std::size_t i = 0; i < ids.size(); ++i) shown[i] = ids[i] != view::no_row && matcher.matches(ids[i], store.rows().row(ids[i]));
    }
    for (int row = 0; const bool show : shown) m_table->setRowHidden(row++, !show);
    const auto count = static_cast<std::uint64_t>(std::count(shown.begin(), shown.end(), true));
    m_field->setCountText(m_filter.empty() ? QString() : feed::countText(count));
}

bool TimelinePane::focusFilter() {
    if (m_columns->isHidden()) return false;
    m_field->focusAndSelect();
    return true;
}

bool TimelinePane::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_table && event->type() == QEvent::Resize) {
        // In a narrow table the event's own words keep their room.
        const bool narrow = m_table->width() < 740;
        const bool small = m_table->width() < 500;
        if (narrow != m_table->isColumnHidden(EventsModel::Bytes) || small != m_table->isColumnHidden(EventsModel::OnDisk)) {
            m_table->setColumnHidden(EventsModel::Bytes, narrow);
            m_table->setColumnHidden(EventsModel::OnDisk, small);
            m_panel->events()->setShort(narrow);
            if (small)
                setEventsColumns(m_table, {{"number", 40}, {"since", 72}, {"event", -1}, {"on_disk", 0}, {"bytes", 0}, {"caused_by", 64}});
            else if (narrow)
                setEventsColumns(m_table, {{"number", 40}, {"since", 84}, {"event", -1}, {"on_disk", 132}, {"bytes", 0}, {"caused_by", 76}});
            else
                setEventsColumns(m_table, {});
        } else if (!narrow) {
            setEventsColumns(m_table, {});  // The width of the event column depends on the table's.
        }
    }
    return Place::eventFilter(watched, event);
}

void TimelinePane::activate() {
    showChosen();
    m_panel->setActive(true);
    m_panel->canvas()->setFocus();
}

void TimelinePane::deactivate() {
    m_panel->setActive(false);
}

QList<QWidget*> TimelinePane::regions() const { return {m_panel->canvas(), m_table, m_inspector->facts(), m_inspector->bytes()}; }

void TimelinePane::showPayment(const base::Xid& xid) {
    const bool other = xid != m_panel->xid();
    m_panel->showPayment(xid);
    if (other && m_panel->canvas()->selectedEvent() < 0) showEvent(-1);
}

void TimelinePane::setPinned(bool pinned) {
    m_pinned = pinned;
    m_pin->setChecked(pinned);
    m_pin->setAccessibleName(pinned ? tr("Unpin this payment") : tr("Pin this payment"));
    m_panel->setFollowsSelection(!pinned);
    showChosen();
    refreshHead();
}

void TimelinePane::showChosen() {
    m_follow->setChecked(follows());
    m_follow->setText(follows() ? tr("Following") : tr("Follow"));
    if (m_pinned) return;
    const view::TransactionPtr followed = follows() && isVisible() ? view::followed_payment(feed().view()) : nullptr;
    const bool same = !followed && m_panel->xid() == selection().xid();
    showPayment(followed ? followed->xid : selection().xid());
    if (same) refreshHead();
}

void TimelinePane::refreshHead() {
    const view::TransactionPtr tx = m_panel->payment()->transaction();
    const bool notStarted = view::is_request(m_panel->xid()) && m_panel->xid() == selection().xid();  // The view lacks such a payment.
    m_columns->setHidden(m_panel->xid().empty());
    m_followUps->setPayment(follows() ? nullptr : tx);
    const view::TimelineModel& model = *m_panel->payment()->model();
    const std::size_t faults = faultMarks(model).size();
    m_faults->setText(tr("triggered ×%1").arg(faults));
    m_faults->setVisible(faults > 0);
    m_cost->setCost(costOf(model));
    m_head->setPayment(notStarted ? feed::selectedRow(context()) : tx, m_panel->payment()->notYet() ? tr("Not started at this point in time") : tr("No payment selected"));
    showEvent(m_panel->canvas()->selectedEvent());
}

void TimelinePane::showEvent(int index) {
    const view::TimelineModel& model = *m_panel->payment()->model();
    const int count = static_cast<int>(model.events.size());
    m_tableHead->setRight(index >= 0 ? tr("%1 of %2").arg(index + 1).arg(count) : count ? QString::number(count) : QString());
    m_details->setHidden(index < 0 || index >= count);
    if (m_details->isHidden()) {
        m_inspector->clear();
        m_detailHead->setRight({});
        m_table->clearSelection();
        m_table->setCurrentIndex({});
        return;
    }
    if (m_table->currentIndex().row() != index) {
        m_table->selectRow(index);
        m_table->scrollTo(m_table->model()->index(index, 0));
    }
    const events::Event& event = model.events[static_cast<std::size_t>(index)];
    log::FactContext facts;
    facts.view = &feed().view();
    facts.session = context().session;
    facts.short_identity = true;
    facts.number = [&](const events::EventRef& ref) {
        const int at = model.index_of(ref);
        return at < 0 ? QString() : QStringLiteral("#%1").arg(at + 1);
    };
    facts.title = [&](const events::EventRef& ref) {
        const int at = model.index_of(ref);
        return at < 0 ? QString() : log::titleText(model.events[static_cast<std::size_t>(at)]);
    };
    for (const int effect : highlightOf(*m_panel->payment()->scene(), index).effects)
        facts.effects.push_back(model.events[static_cast<std::size_t>(effect)].ref());
    m_inspector->setEvent(event, facts);
    m_detailHead->setRight(tr("event %1, %2").arg(QString::number(index + 1), feed::counted(static_cast<std::uint64_t>(m_inspector->bytes()->shown().bytes.size()), tr("1 byte"), tr("%1 bytes"))));
}

void TimelinePane::jump(const events::EventRef& event) {
    const int at = m_panel->payment()->indexOf(event);
    if (at >= 0) emit m_panel->canvas()->eventChosen(at);
}

}  // namespace indoubt::console::timeline
