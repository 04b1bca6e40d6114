// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/watch_place.h"

#include <QHBoxLayout>
#include <QResizeEvent>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <algorithm>

#include "feed/filter/cause_filter.h"
#include "feed/text/cause_words.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/sentences.h"
#include "places/imports/file_page.h"
#include "places/imports/file_run.h"
#include "places/watch/impact_pane.h"
#include "places/watch/incidents_page.h"
#include "places/watch/timeline_preview.h"
#include "ui/theme/metrics.h"
#include "view/fold/causes/rejections.h"
#include "places/watch/acknowledgements.h"
#include "places/watch/causes_pane.h"
#include "places/watch/cluster_map.h"
#include "places/watch/cluster_pane.h"
#include "places/watch/day_page.h"
#include "places/watch/flow_pane.h"
#include "places/watch/payments_pane.h"
#include "places/watch/rule_words.h"
#include "places/watch/rules_page.h"
#include "places/watch/subscriptions_page.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/segmented_control.h"
#include "view/fold/outcomes/booked_result.h"

namespace indoubt::console::watch {

namespace {
constexpr int half_least = 648, charts_from = 940;  // Between these widths, the chart is hidden.
constexpr int column_from = 1100;  // from this width on, the causes have a column of their own
constexpr int top_height = 300, top_least = 200, list_least = 10 * theme::grid::row + theme::grid::paneHead + theme::grid::filterRow + theme::grid::tableHead + 8;
constexpr int top_least_with_causes = 240, causes_width = 320, causes_width_small = 296, map_width = 328, map_width_small = 300;
}

WatchPlace::WatchPlace(const feed::Context& context, QWidget* parent, imports::FileRun* file) : Place(context, parent), m_file(file) {
    setObjectName(QStringLiteral("watchPlace"));
    setProperty("leastWidth", half_least);
    m_acknowledgements = new Acknowledgements(context, this);
    m_alert = new widgets::AlertBar(this);
    m_alert->setObjectName(QStringLiteral("alertBar"));
    m_alert->setCalm({});
    auto* tabs = new widgets::Surface(this);
    m_pages = new widgets::SegmentedControl({tr("Payments"), tr("Alerts"), tr("Incidents"), tr("Rules"), tr("Day"), QString(), QString()}, tabs);
    m_pages->setObjectName(QStringLiteral("watchPages"));
    m_pages->setAccessibleName(tr("Watch page"));
    theme::padded<QHBoxLayout>(tabs, {theme::grid::pad, 2, theme::grid::pad, 2}, 0)->addWidget(m_pages, 0, Qt::AlignLeft);
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_alert);
    outer->addWidget(tabs);
    m_stack = new QStackedWidget(this);
    m_stack->addWidget(m_overview = makeOverview());
    m_rules = new RulesPage(context, this);
    m_stack->addWidget(m_rules);
    outer->addWidget(m_stack, 1);
    if (m_file) {
        m_filePage = new imports::FilePage(context, *m_file, this);
        m_stack->addWidget(m_filePage);
        connect(m_file, &imports::FileRun::changed, this, &WatchPlace::showPages);
        connect(m_file, &imports::FileRun::opened, this, [this] { openPage(File); });
        showPages();
    }
    addRules();
    addDayCommand();
    addSubscriptions();
    connect(m_pages, &widgets::SegmentedControl::currentChanged, this, [this](int page) {
        m_stack->setCurrentWidget(widgetOf(static_cast<Page>(page)));
        setProperty("leastWidth", page == Payments ? half_least : 0);
        activate();
    });

    connect(m_causes, &CausesPane::neededHeightChanged, this, &WatchPlace::fitCauses);
    connect(m_causes, &CausesPane::filterWanted, m_payments, &PaymentsPane::setFilter);
    connect(m_payments, &PaymentsPane::timelineToggled, this, &WatchPlace::toggleTimeline);
    const auto toggle = [this] {
        this->context().navigator->open(id());
        openPage(Payments);
        toggleTimeline();
    };
    context.commands->add(this, {QStringLiteral("watch.timeline"), tr("Show or hide the timeline in Watch"), tr("Space in the list of payments"), {}, theme::Glyph::Timeline, toggle, {}});
    connect(m_payments, &PaymentsPane::tearOffRequested, this, [this] { this->context().navigator->run(QStringLiteral("window.tearoff")); });
    connect(context.feed, &feed::Feed::secondPassed, this, &WatchPlace::showAlert);
    connect(context.feed, &feed::Feed::counted, this, &WatchPlace::showAlert);
    connect(context.feed, &feed::Feed::timeChanged, this, &WatchPlace::showAlert);
    connect(context.feed, &feed::Feed::connectionChanged, this, [this] {
        if (isVisible()) activate();
    });
    connect(m_acknowledgements, &Acknowledgements::changed, this, &WatchPlace::showAlert);
    connect(m_alert, &widgets::AlertBar::acknowledged, this, [this] {
        for (const auto& cause : feed().newestCauses())
            if (feed::keyOf(cause) == m_alerted) m_acknowledgements->add(cause);
        feed().countAnew();
    });
    connect(m_alert, &widgets::AlertBar::opened, this, [this] {
        if (openPageOfAlert(this->context(), feed().newestCauses(), m_alerted)) return;
        // It tells of now, and so do the payments that it opens.
        const auto then = feed::paymentsOf(this->context(), m_alerted);
        if (feed().isPast() && then.empty()) feed().setLive();
        setFilter(feed::filterOf(this->context(), m_alerted));
    });
}

QWidget* WatchPlace::makeOverview() {
    auto* page = new QWidget(this);
    m_trouble = new QWidget(page);
    m_causes = new CausesPane(context(), m_trouble);
    m_impact = new ImpactPane(context(), this, m_trouble);
    connect(m_impact, &ImpactPane::lastIncidentRead, m_causes, &CausesPane::setLastIncident);
    auto* troubleRow = theme::tight<QHBoxLayout>(m_trouble);
    auto* troubleColumn = new QVBoxLayout;
    troubleColumn->addWidget(m_causes, 1);
    troubleColumn->addWidget(m_impact);
    troubleRow->addLayout(troubleColumn);
    troubleRow->addWidget(new widgets::Rule(Qt::Vertical, false, m_trouble));
    m_causes->setFixedWidth(causes_width);

    m_split = new QSplitter(Qt::Vertical, page);
    m_split->setObjectName(QStringLiteral("watchSplit"));
    m_split->setChildrenCollapsible(false);
    m_top = new QWidget(m_split);
    m_flow = new FlowPane(context(), m_top);
    m_cluster = new ClusterPane(context(), m_top);
    m_cluster->setFixedWidth(map_width);
    auto* row = theme::tight<QHBoxLayout>(m_top);
    row->addWidget(m_flow, 3);
    row->addWidget(new widgets::Rule(Qt::Vertical, false, m_top));
    row->addWidget(m_cluster, 1);
    m_split->addWidget(m_top);
    m_split->addWidget(m_payments = new PaymentsPane(context(), this));
    m_split->setStretchFactor(0, 0);
    m_split->setStretchFactor(1, 1);
    connect(m_split, &QSplitter::splitterMoved, this, [this] { m_split->setProperty("movedByHand", true); });

    auto* columns = theme::tight<QHBoxLayout>(page);
    columns->addWidget(m_trouble);
    columns->addWidget(m_split, 1);
    return page;
}

bool WatchPlace::acknowledged(const view::Cause& cause) { return m_acknowledgements->has(cause); }

void WatchPlace::openPage(Page page) { m_pages->setCurrentIndex(page); }
WatchPlace::Page WatchPlace::page() const { return static_cast<Page>(m_pages->currentIndex()); }

QWidget* WatchPlace::widgetOf(Page page) {
    if (page == Subscriptions) return m_subscriptions;
    if (page == Payments) return m_overview;
    if (page == File) return m_filePage;
    if (page == Alerts || page == Rules) {
        m_rules->showAlerts(page == Alerts);
        return m_rules;
    }
    if (page == Incidents) {
        if (!m_incidents) m_stack->addWidget(m_incidents = new IncidentsPage(context(), this));
        return m_incidents;
    }
    if (!m_day) {
        m_day = new DayPage(context(), this);
        m_stack->addWidget(m_day);
    }
    return m_day;
}

void WatchPlace::addDayCommand() {
    const auto openDay = [this] {
        this->context().navigator->open(id());
        openPage(Day);
    };
    context().commands->add(this, {QStringLiteral("report.day"), tr("Daily report"), tr("Watch, Day"), {}, theme::Glyph::Log, openDay, {}});
}

void WatchPlace::addRules() {
    const auto openRules = [this] {
        this->context().navigator->open(id());
        openPage(Rules);
    };
    const auto opener = [this](Page page) {
        return [this, page] {
            this->context().navigator->open(id());
            openPage(page);
            regions().at(1)->setFocus();
        };
    };
    feed::Command rules{QStringLiteral("watch.rules"), tr("Alert rules and notification channels"), tr("Watch, Rules"), {}, theme::Glyph::Bell, openRules, {}};
    feed::Command added{QStringLiteral("rule.new"), tr("New alert rule"), tr("Watch, Rules"), {}, theme::Glyph::Bell,
                        [this, openRules] {
                            openRules();
                            m_rules->writeNew();
                        },
                        [this] { return feed::whyNotNow(this->context()); }};
    context().commands->add(this, std::move(rules));
    context().commands->add(this, std::move(added));
    context().commands->add(this, {QStringLiteral("watch.alerts"), tr("Alerts and silences"), tr("Watch"), {}, theme::Glyph::Bell, opener(Alerts), {}});
    context().commands->add(this, {QStringLiteral("watch.incidents"), tr("Incidents and their impact"), tr("Watch"), {}, theme::Glyph::Watch, opener(Incidents), {}});
    connect(context().navigator, &feed::Navigator::remedyRequested, this, [this](const QString& command, const QString& cause) {
        if (command != QLatin1String("watch.rules")) return;
        for (const auto& one : feed().newestCauses())
            if (feed::keyOf(one) == cause) m_rules->choose(one.rule);
    });
}

// The tab appears only while there is a subscription or its page is open.
void WatchPlace::addSubscriptions() {
    m_subscriptions = new SubscriptionsPage(context(), this);
    m_stack->addWidget(m_subscriptions);
    const auto showTab = [this] { m_pages->setLabel(Subscriptions, m_subscriptions->isEmpty() && page() != Subscriptions ? QString() : tr("Subscriptions")); };
    connect(m_subscriptions, &SubscriptionsPage::refreshed, this, showTab);
    connect(m_pages, &widgets::SegmentedControl::currentChanged, this, showTab);
    connect(context().feed, &feed::Feed::secondPassed, this, [this] {
        if (isVisible()) m_subscriptions->refresh();
    });
    const auto open = [this] {
        this->context().navigator->open(id());
        m_pages->setLabel(Subscriptions, tr("Subscriptions"));
        openPage(Subscriptions);
    };
    context().commands->add(this, {QStringLiteral("watch.subscriptions"), tr("Subscriptions and their lag"), tr("Watch"), {}, theme::Glyph::Send, open, {}});
}

void WatchPlace::showPages() {
    constexpr int name_most = 32;
    const bool open = m_file->stage() != imports::Stage::None;
    const QString name = m_file->name();
    m_pages->setLabel(File, !open ? QString() : name.size() <= name_most ? name : name.left(name_most / 2) + u'…' + name.right(name_most / 2 - 1));
    if (!open && page() == File) openPage(Payments);
}

// What broke comes first. What only payments tell of, a slow node, stands for as long as some wait for it: no line that changes every second.
std::vector<view::Cause>::iterator WatchPlace::shownFirst(std::vector<view::Cause>& open) const {
    using Kind = view::Cause::Kind;
    const auto passing = [](const view::Cause& cause) { return cause.kind == Kind::no_answer || cause.kind == Kind::not_delivered || cause.kind == Kind::lock_wait; };
    const auto first = std::find_if(open.begin(), open.end(), [&](const auto& cause) { return !passing(cause) || !cause.payments.empty(); });
    if (first != open.end() && !passing(*first)) {
        if (first->kind == Kind::rule || !first->payments.empty()) return first;
        const auto waited = std::find_if(first, open.end(), [&](const auto& cause) { return !passing(cause) && !cause.payments.empty(); });
        return waited == open.end() ? first : waited;
    }
    const auto current = std::find_if(open.begin(), open.end(), [this](const auto& cause) { return feed::keyOf(cause) == m_alerted; });
    if (current != open.end() && passing(*current) && (!current->payments.empty() || first == open.end())) return current;
    return first == open.end() ? open.begin() : first;
}

// One alert per cause, by the newest events whatever moment is shown: beside panes that show what was, the bar says that it tells of now.
void WatchPlace::showAlert() {
    const auto& view = feed().newest();
    const auto& session = *context().session;
    const std::int64_t now = feed().liveHlc();
    const auto time = [&](std::int64_t hlc) { return feed::timeText(hlc, session.zone(), feed::Precision::Seconds); };
    std::vector<view::Cause> open;
    int quiet = 0;
    for (auto& cause : feed().newestCauses()) {
        if (acknowledged(cause)) quiet += cause.over() ? 0 : 1;
        else open.push_back(std::move(cause));
    }
    if (open.empty()) return showCalm(quiet);
    const auto first = shownFirst(open);
    std::rotate(open.begin(), first, first + 1);
    const view::Cause* alerted = &open.front();
    const auto words = feed::headOf(view, *alerted, now, session);
    if (words.key != m_alerted) m_alert->leaveButtons();
    m_alerted = words.key;
    m_causes->setAlerted(m_alerted);
    const auto showWithImpact = [this](const QString& calm) {
        const QString impact = m_impact->sentence(), all = feed::withSentenceSpacing((impact + u' ' + calm).trimmed());
        m_alert->setCalm(feed().isPast() ? tr("Now: %1").arg(all) : all, impact.isEmpty() ? theme::Glyph::Check : theme::Glyph::Blocked);
    };
    // It says so until it goes, and there is nothing to press.
    if (alerted->over()) {
        const QString summary = QStringList{words.sentence, words.best, words.remark}.join(u' ');
        return showWithImpact(summary);
    }
    const auto onlyAwaitsClosing = [&view](const view::Cause& cause) {
        if (cause.over()) return true;
        return cause.kind == view::Cause::Kind::heuristic && std::ranges::all_of(cause.payments, [&view](const base::Xid& xid) {
                   const auto payment = view.find(xid);
                   return payment && !payment->open() && payment->decision_durable && view::booked_result(*payment) == view::BookedResult::as_decided;
               });
    };
    if (std::ranges::all_of(open, onlyAwaitsClosing))
        return showWithImpact(tr("Every forced outcome agrees with its decision. The cases only need to be closed."));
    const auto count = alerted->payments.size();
    const QString wait = count == 0 ? words.size.left(1).toUpper() + words.size.mid(1) : feed::counted(count, tr("1 payment waiting"), tr("%1 payments waiting"));
    using Kind = view::Cause::Kind;
    // Amounts and due times would not fit. The cause's card shows them.
    const bool forced = alerted->kind == Kind::damage || alerted->kind == Kind::heuristic;
    QString told = forced && count > 0 ? feed::counted(count, tr("1 payment"), tr("%1 payments")) : wait;
    if (alerted->kind == view::Cause::Kind::rule || (count == 0 && !alerted->said.empty())) told = words.best;
    // What customers experience comes first, unless money is wrong.
    const QString impact = forced ? QString() : m_impact->sentence();
    const bool repeatsImpact = !impact.isEmpty() && alerted->kind != Kind::rule && alerted->said.empty();
    told = repeatsImpact ? QString() : feed::ended(told);
    // The bar cuts off what has no room: what goes on harming people comes first.
    if (count > 0 && view::turns_payments_away(view, *alerted)) told = tr("New payments are rejected.") + u' ' + told;
    for (const view::NodeFacts& node : feed().hostedNodes())
        if (alerted->kind == Kind::node_down && node.node == alerted->node && !node.problem.empty())
            told += u' ' + tr("Reason: %1.").arg(feed::localized(node.problem));
    // The Stuck pane names the others.
    open.erase(std::remove_if(open.begin() + 1, open.end(), [](const view::Cause& cause) { return cause.over(); }), open.end());
    const auto rules = static_cast<std::uint64_t>(std::count_if(open.begin() + 1, open.end(), [](const auto& cause) { return cause.kind == Kind::rule; }));
    const std::uint64_t causes = open.size() - 1 - rules;
    QStringList others;
    if (causes > 0) others << feed::counted(causes, tr("1 other cause"), tr("%1 other causes"));
    if (rules > 0) others << feed::counted(rules, tr("1 alert"), tr("%1 alerts"));
    if (!others.isEmpty()) told += u' ' + tr("Also: %1.").arg(feed::listed(others));
    if (!impact.isEmpty()) told = words.sentence + u' ' + told;
    told = feed::withSentenceSpacing(told.simplified());
    const QString lead = impact.isEmpty() ? words.sentence : impact;
    const QString strong = feed().outOfTouch() ? tr("As of %1: %2").arg(time(now), lead) : feed().isPast() ? tr("Now: %1").arg(lead) : lead;
    const QString raised = feed::beginText(view.begin_of(*alerted), time(alerted->since_hlc));
    m_alert->setText(strong, told, tr("since %1").arg(raised), words.glyph == theme::Glyph::Crash ? theme::Glyph::Blocked : words.glyph);
}

QString WatchPlace::alerted() {
    showAlert();
    return m_alerted;
}

// The bar stays where it is: what stands below must not move when an alert ends.
void WatchPlace::showCalm(int quiet) {
    m_alerted.clear();
    m_causes->setAlerted({});
    if (feed().reading()) return m_alert->setCalm(feed().notKnown(), theme::Glyph::Undetermined);  // a tick would say that all is well
    if (feed().newest().last_hlc() == 0 || feed().outOfTouch()) return m_alert->setCalm({});
    QString words = quiet == 0 ? tr("No alerts.") : quiet == 1 ? tr("No new alerts. 1 acknowledged alert is still active.") : tr("No new alerts. %1 acknowledged alerts are still active.").arg(quiet);
    if (const QStringList names = m_acknowledgements->names(); !names.isEmpty()) words = feed::withSentenceSpacing(words + u' ' + tr("Acknowledged by %1.").arg(feed::listed(names)));
    const QString totals = m_impact->lastTotals();
    words = feed::withSentenceSpacing(QStringList{m_impact->sentence(totals.isEmpty()), words, totals}.join(u' ').trimmed());
    if (feed().isPast()) {
        words = tr("Now: %1").arg(words);
        const std::int64_t then = feed().nowHlc();
        const auto causes = feed().causes();
        const QString at = feed::timeText(then, context().session->zone(), feed::Precision::Seconds);
        if (causes.size() == 1) words += u' ' + tr("At %1: %2.").arg(at, feed::headOf(feed().view(), causes.front(), then, *context().session).title);
        else if (!causes.empty()) words += u' ' + tr("At %1: %2, and %3 more.").arg(at, feed::headOf(feed().view(), causes.front(), then, *context().session).title).arg(causes.size() - 1);
    }
    m_alert->setCalm(words, m_impact->sentence().isEmpty() ? theme::Glyph::Check : theme::Glyph::Blocked);  // A tick would say that all is well.
}

// At the design's width everything has its own; below, charts and map share the loss.
void WatchPlace::resizeEvent(QResizeEvent* event) {
    Place::resizeEvent(event);
    arrangeOverview();
}

void WatchPlace::toggleTimeline() {
    const bool shown = m_preview && !m_preview->isHidden();
    if (!m_preview) {
        m_preview = new TimelinePreview(context(), m_top);
        auto* row = qobject_cast<QHBoxLayout*>(m_top->layout());
        row->insertWidget(row->indexOf(m_flow), m_preview, 3);
        connect(m_preview, &TimelinePreview::paymentChanged, m_cluster, &ClusterPane::showPayment);
        connect(m_preview, &TimelinePreview::closeRequested, this, &WatchPlace::toggleTimeline);
    }
    if (shown && m_preview->isAncestorOf(focusWidget())) m_payments->table()->setFocus();
    m_preview->setVisible(!shown);
    arrangeOverview();
}

void WatchPlace::arrangeOverview() {
    const int width = this->width();
    const bool preview = m_preview && !m_preview->isHidden();
    m_cluster->setFixedWidth(width >= 1360 ? map_width : map_width_small);
    const bool charts = width >= charts_from;
    m_flow->setVisible(charts && !preview);
    m_causes->setFixedWidth(!charts ? std::max(causes_width_small, width - map_width_small - 2) : width >= 1200 ? causes_width : causes_width_small);
    const bool column = width >= column_from;
    QWidget* holder = column ? m_overview : m_top;
    if (m_trouble->parentWidget() != holder) qobject_cast<QHBoxLayout*>(holder->layout())->insertWidget(0, m_trouble);
    m_trouble->setVisible(column || !preview);
    m_impact->setRoomy(column);
    fitCauses();
    if (!m_split->property("movedByHand").toBool()) {
        layout()->activate();
        const int room = m_stack->height(), top = std::clamp(room - list_least, top_least, top_height);
        m_split->setSizes({top, room - top});
    }
    m_top->layout()->activate();  // now: the next turn of the event loop comes after the picture
}

// In a narrow window, the upper panes grow to show every cause, but leave room for the payments.
void WatchPlace::fitCauses() {
    constexpr int max_percent = 55;
    const int withCauses = std::max(top_least_with_causes, std::min(m_causes->neededHeight(), height() * max_percent / 100));
    const int forTimeline = m_preview && !m_preview->isHidden() ? m_preview->minimumSizeHint().height() : 0;
    m_top->setMinimumHeight(std::max(forTimeline, m_trouble->parentWidget() == m_top ? withCauses : top_least));
}

void WatchPlace::activate() {
    showAlert();
    if (page() == File) return;
    if (page() == Day) return m_day->refresh();
    if (page() == Incidents) return m_incidents->refresh();
    if (page() == Rules || page() == Alerts) return m_rules->refresh();
    if (page() == Subscriptions) return m_subscriptions->refresh();
    m_causes->refresh();
    m_flow->refresh();
    m_cluster->refresh();
}

bool WatchPlace::focusFilter() {
    if (page() == Rules && m_rules->focusFilter()) return true;
    openPage(Payments);
    m_payments->focusFilter();
    return true;
}

void WatchPlace::setFilter(const QString& filter) {
    openPage(Payments);
    m_payments->setFilter(filter);
}

QList<QWidget*> WatchPlace::regions() const {
    if (page() == File) return QList<QWidget*>{m_pages} + m_filePage->regions();
    if (page() == Day) return QList<QWidget*>{m_pages} + m_day->regions();
    if (page() == Incidents) return QList<QWidget*>{m_pages} + m_incidents->regions();
    if (page() == Rules || page() == Alerts) return QList<QWidget*>{m_pages} + m_rules->regions();
    if (page() == Subscriptions) return QList<QWidget*>{m_pages} + m_subscriptions->regions();
    return {m_causes, m_preview && !m_preview->isHidden() ? m_preview->canvas() : m_flow, m_cluster->map(), m_payments->table()};
}

}  // namespace indoubt::console::watch
