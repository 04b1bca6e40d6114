// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/timeline_pane.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QPushButton>
#include <QSplitter>
#include <QVBoxLayout>

#include "feed/actions/customer_links.h"
#include "feed/filter/filter_language.h"
#include "feed/text/customer_words.h"
#include "feed/invariants/invariants_badge.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/log/event_inspector.h"
#include "ui/theme/metrics.h"
#include "places/timeline/events_model.h"
#include "places/timeline/follow_dialog.h"
#include "places/timeline/follow_ups.h"
#include "places/timeline/payment_head.h"
#include "places/timeline/scene_builder.h"
#include "places/timeline/state_span.h"
#include "payments/types/type.h"
#include "payments/types/words.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/typed_text.h"
#include "view/fold/outcomes/damage.h"
#include "view/queries/followed_payment.h"

namespace indoubt::console::timeline {
namespace {

using feed::qs;

// "120.00 = 119.40 credit + 0.60 fee": only where every leg is in the payment's own currency, and where that is all of it: in an
// explored payment each branch moves money of its own.
QString legsText(const events::Payment& payment) {
    QStringList gives;
    std::int64_t given = 0;
    for (const events::Leg& leg : payment.legs) {
        if (leg.amount.currency != payment.amount.currency) return {};
        if (leg.kind != events::LegKind::credit && leg.kind != events::LegKind::fee) continue;
        gives << QStringLiteral("%1 %2").arg(qs(base::decimal_text(leg.amount.minor, leg.amount.currency.minor_digits(), true)), feed::localized(base::term(events::word(leg.kind))));
        given += leg.amount.minor;
    }
    if (gives.size() < 2 || given != payment.amount.minor) return {};
    return QStringLiteral("%1 = %2").arg(qs(base::decimal_text(payment.amount.minor, payment.amount.currency.minor_digits(), true)),
                                         gives.join(QStringLiteral(" + ")));
}

}  // namespace

PaymentHeadText headTextOf(const view::Transaction& tx, const view::TimelineModel& model, std::int64_t nowHlc) {
    PaymentHeadText text;
    const events::PaymentPtr& payment = tx.payment ? tx.payment : model.payment;
    text.reference = feed::referenceText(tx);
    if (payment) {
        text.amount = qs(base::decimal_text(payment->amount.minor, payment->amount.currency.minor_digits(), true));
        text.currency = qs(payment->amount.currency.code());
        text.legs = legsText(*payment);
        // What it is for, in the payer's words, where they are few.
        if (const QString remark = feed::localized(payment->remark); !remark.isEmpty() && remark.size() <= 40) text.legs = text.legs.isEmpty() ? remark : QStringLiteral("%1: %2").arg(remark, text.legs);
        if (const QString why = reasonCodeText(payment->reason_code); !why.isEmpty()) text.legs = text.legs.isEmpty() ? why : QStringLiteral("%1: %2").arg(why, text.legs);
    }
    text.parties = feed::partiesText(tx);
    text.state = feed::stateOf(tx, nowHlc);
    text.status = feed::statusWord(tx, nowHlc);
    text.age = stateSpan(tx, nowHlc);
    text.faults = static_cast<int>(faultMarks(model).size());
    text.xid = qs(tx.xid.short_text());
    text.protocol = protocolWords(tx.protocol, true);
    // "Committed" alone would pass an authorisation off as paid.
    if (payment && types::type_of(*payment) != types::transfer) text.protocol.prepend(feed::localized(types::title(payment->type)) + QStringLiteral("  ·  "));
    return text;
}

Cost costOf(const view::TimelineModel& model) {
    Cost cost;
    const view::TimelineCost& c = model.cost;
    cost.known = c.traced && c.messages_due > 0;
    cost.messages = {static_cast<int>(c.messages), static_cast<int>(c.messages_due), static_cast<int>(c.extra_messages)};
    cost.forced = {static_cast<int>(c.forced_writes), static_cast<int>(c.forced_writes_due), static_cast<int>(c.extra_forced)};
    cost.delays = {static_cast<int>(c.delays), static_cast<int>(c.delays_due), 0};
    for (const auto& [name, count] : c.extra) cost.beyond << (count == 1 ? feed::localized(name) : QStringLiteral("%1 %2").arg(count).arg(feed::localized(name)));
    return cost;
}

TimelinePane::TimelinePane(const feed::Context& context, QWidget* parent) : Place(context, parent) {
    setObjectName(QStringLiteral("timelinePane"));
    setProperty("leastWidth", 636);  // half of a screen
    m_head = new PaymentHead(this);
    m_invariants = new feed::PaymentInvariants(context, this);
    m_badge = new feed::InvariantsBadge(context, m_invariants, this);
    m_head->setInvariants(m_badge);
    auto* report = widgets::secondaryButton(tr("Report"), m_head, true);
    report->setObjectName(QStringLiteral("report"));
    report->setAccessibleName(tr("Payment report"));
    report->setToolTip(tr("Open a report on this payment to print, save or share"));
    m_followUps = new FollowUps(context, this);
    auto* right = new QWidget(m_head);
    auto* buttons = theme::tight<QHBoxLayout>(right);
    buttons->setSpacing(theme::grid::unit * 2);
    buttons->addWidget(m_followUps->buttons());
    buttons->addWidget(report);
    m_head->addRight(right);
    connect(m_followUps, &FollowUps::buttonsChanged, this, [this, right] { m_head->addRight(right); });  // its width is another one
    connect(report, &QPushButton::clicked, this, [this] { this->context().navigator->report(m_panel->xid()); });
    m_panel = new TimelinePanel(context, PanelStyle::Large, this);
    feed::offerCustomersOnClick(m_head, context, [this] { return m_panel->payment()->transaction(); });
    m_pin = widgets::iconButton(theme::Glyph::Pin, tr("Pin this payment"), this);
    m_pin->setCheckable(true);
    connect(m_pin, &QPushButton::toggled, this, &TimelinePane::setPinned);
    auto* tear = widgets::iconButton(theme::Glyph::TearOff, tr("Open in a new window"), this);
    connect(tear, &QPushButton::clicked, this, [this] { this->context().navigator->run(QStringLiteral("window.tearoff")); });
    m_customer = widgets::quietButton(tr("Customer message"), this);
    m_customer->setObjectName(QStringLiteral("timelineCustomer"));
    connect(m_customer, &QPushButton::clicked, this, &TimelinePane::tellCustomer);
    m_follow = widgets::quietButton({}, this);
    m_follow->setObjectName(QStringLiteral("timelineFollow"));
    m_follow->setCheckable(true);
    m_follow->setToolTip(tr("Follow the payment that has been open longest, or else the newest"));
    connect(m_follow, &QPushButton::clicked, this, [this](bool on) {
        if (on) selection().clear();
        setPinned(!on && !m_panel->xid().empty());
    });
    m_panel->head()->addLeft(m_follow);
    m_panel->head()->addRight(m_customer);
    m_panel->head()->addRight(m_pin);
    m_panel->head()->addRight(tear);

    m_rows = new QSplitter(Qt::Vertical, this);
    m_rows->setObjectName(QStringLiteral("timelineRows"));
    m_rows->setChildrenCollapsible(false);
    m_rows->addWidget(m_panel);
    m_rows->addWidget(buildBelow());
    m_rows->setStretchFactor(0, 1);
    m_rows->setStretchFactor(1, 1);
    m_rows->setSizes({395, 368});

    auto* layout = theme::tight<QVBoxLayout>(this);
    layout->addWidget(m_head);
    layout->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    layout->addWidget(m_followUps);
    layout->addWidget(m_rows, 1);

    connect(m_panel->payment(), &PaymentTimeline::changed, this, &TimelinePane::refreshHead);
    connect(m_panel, &TimelinePanel::eventShown, this, &TimelinePane::showEvent);
    connect(context.selection, &feed::Selection::paymentChanged, this, &TimelinePane::showChosen);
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
    connect(context.feed, &feed::Feed::timeChanged, this, &TimelinePane::showCustomer);
    connect(context.feed, &feed::Feed::connectionChanged, this, &TimelinePane::showCustomer);
    registerCommands();
    showChosen();
    refreshHead();
}

void TimelinePane::registerCommands() {
    feed::CommandRegistry& commands = *context().commands;
    const auto add = [&](const char* id, const QString& text, const QString& key, std::function<void()> run, std::function<QString()> whyNot = {}) {
        feed::Command command;
        command.id = QStringLiteral("timeline.") + QLatin1String(id);
        command.text = text;
        command.detail = tr("Timeline");
        command.key = key;
        command.glyph = theme::Glyph::Timeline;
        command.run = [this, run = std::move(run)] {
            context().navigator->open(this->id());
            run();
        };
        const auto none = [this] { return m_panel->xid().empty() && selection().xid().empty() ? tr("No payment is selected.") : QString(); };
        command.whyNot = whyNot ? std::move(whyNot) : none;
        commands.add(this, std::move(command));
    };
    TimelineCanvas* canvas = m_panel->canvas();
    add("folded", tr("Folded axis: collapse long waits and retries"), QStringLiteral("x"), [canvas] { canvas->setAxisKind(AxisKind::Folded); });
    add("order", tr("Order axis: one column per causal step"), QStringLiteral("x"),
        [canvas] { canvas->setAxisKind(AxisKind::Order); });
    add("clock", tr("Clock axis: each node's local clock"), QStringLiteral("x"), [canvas] { canvas->setAxisKind(AxisKind::Clock); });
    add("fit", tr("Zoom to fit"), QStringLiteral("f"), [canvas] { canvas->fit(); });
    add("export", tr("Export the timeline"), {}, [this] { m_panel->exportDialog(); });
    add("copy", tr("Copy the timeline as an image"), {}, [this] { m_panel->copyPicture(); });
    add("invariants", tr("Show invariant checks for this payment"), {}, [this] { m_badge->openSheet(); });
    add("customer", tr("Copy the customer message"), {}, [this] { tellCustomer(); }, [this] { return whyNoWords(); });
    // One for each type: who asks for a refund must never be led to a return.
    for (const auto& [name, words] : {std::pair("card-capture", tr("Capture this payment")),
                                      std::pair("card-capture-part", tr("Capture part of this payment")),
                                      std::pair("card-release", tr("Release this authorisation")),
                                      std::pair("refund", tr("Refund this payment")), std::pair("return", tr("Return this payment"))})
        add((std::string("continue.") + name).c_str(), words, {},
            [this, type = name] { m_followUps->goOn(m_pinned ? m_panel->xid() : selection().xid(), type); },
            [this] { return follows() ? tr("No payment is selected.") : QString(); });
    add("pin", tr("Pin or unpin this payment in the timeline"), {}, [this] { setPinned(!m_pinned); });
}

QWidget* TimelinePane::buildBelow() {
    m_columns = new QSplitter(Qt::Horizontal, this);
    m_columns->setObjectName(QStringLiteral("timelineColumns"));
    m_columns->setChildrenCollapsible(false);

    m_table = makeEventsTable("timelineEvents", m_panel->events(), false, this);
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
    m_details = new QSplitter(Qt::Vertical, this);
    m_details->setObjectName(QStringLiteral("timelineRight"));
    m_details->setChildrenCollapsible(false);
    m_details->addWidget(detail);
    m_details->addWidget(m_inspector->bytes());
    m_details->setSizes({238, 130});

    m_table->installEventFilter(this);
    m_columns->addWidget(events);
    m_columns->addWidget(m_details);
    m_columns->setStretchFactor(0, 1);
    m_columns->setStretchFactor(1, 0);
    m_columns->setSizes({812, 556});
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
    m_invariants->setActive(true);
    m_panel->canvas()->setFocus();
}

void TimelinePane::deactivate() {
    m_panel->setActive(false);
    m_invariants->setActive(false);
}

QList<QWidget*> TimelinePane::regions() const { return {m_panel->canvas(), m_table, m_inspector->facts(), m_inspector->bytes()}; }

void TimelinePane::showPayment(const base::Xid& xid) {
    const bool other = xid != m_panel->xid();
    m_panel->showPayment(xid);
    m_invariants->setPayment(xid);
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

// The Desk's words: whoever finds a payment that is over by Ctrl+K comes here, with the same person on the phone.
QString TimelinePane::customerWords() const {
    const view::TransactionPtr tx = m_panel->payment()->transaction();
    return !tx || feed().partly() || !feed().actable() || (feed().behind() && !feed().hosts().empty()) ? QString() : feed::customerWords(feed().view(), *tx, feed::othersOf(selection(), tx->xid));  // what could be said then does not hold now
}

QString TimelinePane::whyNoWords() const {
    if (m_panel->xid().empty() && selection().xid().empty()) return tr("No payment is selected.");
    return feed().isPast() ? tr("History is read-only") : feed().notKnown();
}

void TimelinePane::tellCustomer() {
    const QString words = customerWords();
    // Or the clipboard's old words would be taken for these.
    if (words.isEmpty()) return context().navigator->say(tr("Nothing copied: this payment has not been loaded yet."), true);
    widgets::copyText(words);
    context().navigator->say(tr("Copied: \"%1\"").arg(words));
}

void TimelinePane::showCustomer() {
    const QString words = customerWords();
    m_customer->setEnabled(!words.isEmpty());
    m_customer->setToolTip(!words.isEmpty() ? words : whyNoWords());
}

void TimelinePane::refreshHead() {
    const view::TransactionPtr tx = m_panel->payment()->transaction();
    m_columns->setHidden(m_panel->xid().empty());
    m_badge->setBesideDamage(tx && view::damage_known(*tx));
    m_followUps->setPayment(follows() ? nullptr : tx);  // Money moves only for a payment that the user has chosen.
    showCustomer();
    const view::TimelineModel& model = *m_panel->payment()->model();
    if (!tx) {
        m_head->clear(m_panel->payment()->notYet() ? tr("Not started at this point in time") : QString());
        m_tableHead->setRight({});
        return;
    }
    m_head->setText(headTextOf(*tx, model, feed().nowHlc()));
    m_head->setCost(costOf(model));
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
