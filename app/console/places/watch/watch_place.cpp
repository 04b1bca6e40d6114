// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/watch_place.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QResizeEvent>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <algorithm>

#include "alerts/rules/built_in.h"
#include "feed/filter/cause_filter.h"
#include "feed/queries/request_reader.h"
#include "feed/text/cause_words.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/sentences.h"
#include "places/watch/banner.h"
#include "places/watch/fault_menu.h"
#include "places/watch/incidents_page.h"
#include "places/watch/last_incident.h"
#include "places/watch/live_timeline.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"
#include "view/fold/causes/cause_order.h"
#include "view/fold/causes/rejections.h"
#include "places/watch/acknowledgements.h"
#include "places/watch/causes_pane.h"
#include "places/watch/cluster_map.h"
#include "places/watch/cluster_pane.h"
#include "places/watch/day_page.h"
#include "places/watch/payments_pane.h"
#include "places/watch/rule_words.h"
#include "places/watch/rules_page.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/segmented_control.h"
#include "view/fold/outcomes/booked_result.h"

namespace indoubt::console::watch {

namespace {
constexpr int half_least = 648;
constexpr int timeline_from = 940, timeline_height_from = 540;  // In a smaller place, the problems replace the timeline.
constexpr int left_width = 400, left_width_small = 352, top_height = 280, top_least = 240;
}

WatchPlace::WatchPlace(const feed::Context& context, QWidget* parent) : Place(context, parent) {
    setObjectName(QStringLiteral("watchPlace"));
    setProperty("leastWidth", half_least);
    m_acknowledgements = new Acknowledgements(context, this);
    m_requests = new feed::RequestReader(context, this);
    m_alert = new Banner(context, *m_requests, this);
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(makeTabs());
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    outer->addWidget(m_alert);
    m_stack = new QStackedWidget(this);
    m_stack->addWidget(m_overview = makeOverview());
    m_rules = new RulesPage(context, this);
    m_stack->addWidget(m_rules);
    outer->addWidget(m_stack, 1);
    addRules();
    addDayCommand();
    connect(m_pages, &widgets::SegmentedControl::currentChanged, this, [this](int page) {
        m_stack->setCurrentWidget(widgetOf(static_cast<Page>(page)));
        setProperty("leastWidth", page == Payments ? half_least : 0);
        activate();
    });

    connect(m_causes, &CausesPane::neededHeightChanged, this, &WatchPlace::fitCauses);
    connect(m_causes, &CausesPane::filterWanted, m_payments, &PaymentsPane::setFilter);
    connect(m_payments, &PaymentsPane::timelineToggled, m_timeline, &LiveTimeline::toggle);
    connect(m_requests, &feed::RequestReader::changed, this, [this] {
        m_causes->setRequests(m_requests->requests());
        showAlert();
    });
    connect(m_alert, &Banner::filterWanted, this, [this](const QString& filter) {
        feed().setLive();  // The banner is about the present.
        setFilter(filter);
    });
    connect(context.session, &feed::Session::personChanged, this, &WatchPlace::showTabs);
    addOverviewCommands();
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

QWidget* WatchPlace::makeTabs() {
    auto* tabs = new widgets::Surface(this);
    m_pages = new widgets::SegmentedControl({tr("Overview"), tr("Alerts"), tr("Incidents"), tr("Rules"), tr("Day")}, tabs);
    m_pages->setObjectName(QStringLiteral("watchPages"));
    m_pages->setAccessibleName(tr("Watch page"));
    m_nextSteps = widgets::quietButton(tr("Next steps"), tabs);
    m_nextSteps->setObjectName(QStringLiteral("watch.nextSteps"));
    connect(m_nextSteps, &QPushButton::clicked, this, [this] {
        auto* menu = new QMenu(this);
        menu->setObjectName(QStringLiteral("nextStepsMenu"));
        menu->setAttribute(Qt::WA_DeleteOnClose);
        menu->setToolTipsVisible(true);
        for (const char* command : {"open.lab.faults", "drill.stuck", "open.lab.lessons", "cluster.new", "story.begin"}) addCommandEntry(*menu, context(), QLatin1String(command));
        menu->popup(m_nextSteps->mapToGlobal(m_nextSteps->rect().bottomLeft()));
    });
    m_pay = widgets::secondaryButton(tr("New payment..."), tabs, true);
    m_pay->setObjectName(QStringLiteral("watch.pay"));
    connect(m_pay, &QPushButton::clicked, this, [this] { context().navigator->run(QStringLiteral("payment.new")); });
    auto* row = theme::padded<QHBoxLayout>(tabs, {theme::grid::cellPad, 3, theme::grid::cellPad, 3}, 8);
    row->addWidget(m_pages);
    row->addStretch();
    row->addWidget(m_nextSteps);
    row->addWidget(m_pay);
    return tabs;
}

void WatchPlace::showTabs() {
    m_nextSteps->setVisible(context().session->environment() == theme::Environment::Sandbox);
    feed::allow(m_pay, feed::whyNoOrder(context(), &view::Person::submit), tr("Create a payment, or import a payment file"));
}

QWidget* WatchPlace::makeOverview() {
    m_split = new QSplitter(Qt::Vertical, this);
    m_split->setObjectName(QStringLiteral("watchRows"));
    m_split->setChildrenCollapsible(false);
    m_top = new QWidget(m_split);
    m_bottom = new QWidget(m_split);
    m_cluster = new ClusterPane(context(), m_top);
    m_timeline = new LiveTimeline(context(), m_top);
    m_causes = new CausesPane(context(), m_bottom);
    m_causes->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);  // It fits its cards to its height.
    m_payments = new PaymentsPane(context(), m_bottom);
    const auto fill = [](QWidget* holder, QWidget* left, QWidget* right) {
        auto* row = theme::tight<QHBoxLayout>(holder);
        row->addWidget(left);
        row->addWidget(new widgets::Rule(Qt::Vertical, false, holder));
        row->addWidget(right, 1);
    };
    fill(m_top, m_cluster, m_timeline);
    fill(m_bottom, m_causes, m_payments);
    m_split->setStretchFactor(0, 0);
    m_split->setStretchFactor(1, 1);
    connect(m_timeline, &LiveTimeline::paymentChanged, m_cluster, &ClusterPane::showPayment);
    connect(new LastIncident(context(), this), &LastIncident::changed, m_causes, &CausesPane::setLastIncident);
    return m_split;
}

void WatchPlace::addOverviewCommands() {
    const auto inOverview = [this](const std::function<void()>& run) {
        return [this, run] {
            context().navigator->open(id());
            openPage(Payments);
            run();
        };
    };
    const auto whyNoFaults = [this] { return context().session->faultsAllowed() ? feed::whyNotNow(context()) : tr("this cluster does not allow faults"); };
    context().commands->add(this, {QStringLiteral("watch.timeline"), tr("Switch between the timeline and the charts"), tr("Space in the list of payments"), {}, theme::Glyph::Timeline, inOverview([this] { m_timeline->toggle(); }), {}});
    context().commands->add(this, {QStringLiteral("open.lab.faults"), tr("Inject fault..."), title(), {}, theme::Glyph::FaultTag, inOverview([this] { m_cluster->showFaultMenu(); }), whyNoFaults});
}

bool WatchPlace::acknowledged(const view::Cause& cause) { return m_acknowledgements->has(cause); }

void WatchPlace::openPage(Page page) { m_pages->setCurrentIndex(page); }
WatchPlace::Page WatchPlace::page() const { return static_cast<Page>(m_pages->currentIndex()); }

QWidget* WatchPlace::widgetOf(Page page) {
    if (page == Payments) return m_overview;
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

void WatchPlace::showAlert() {
    m_alert->refresh(showProblem());
    showTabs();
}

// One alert per cause, by the newest events whatever moment is shown: beside panes that show what was, the bar says that it tells of now.
// Returns whether the problem affects customers.
bool WatchPlace::showProblem() {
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
    if (open.empty()) {
        showCalm(quiet);
        return false;
    }
    const view::Cause* alerted = &open.front();
    const auto words = feed::headOf(view, *alerted, now, session);
    if (words.key != m_alerted) m_alert->leaveButtons();
    m_alerted = words.key;
    m_causes->setAlerted(m_alerted);
    m_alert->setNamesCause(!view::reports_failed_requests(*alerted));
    const auto showQuietly = [this](const QString& calm, theme::Glyph glyph) {
        const QString all = feed::withSentenceSpacing(calm.trimmed());
        m_alert->setCalm(feed().isPast() ? tr("Now: %1").arg(all) : all, glyph);
        return false;
    };
    // It says so until it goes, and there is nothing to press.
    if (alerted->over()) {
        const QString summary = QStringList{words.sentence, words.best, words.remark}.join(u' ');
        return showQuietly(summary, words.glyph);
    }
    const auto onlyAwaitsClosing = [&view](const view::Cause& cause) {
        if (cause.over()) return true;
        return cause.kind == view::Cause::Kind::heuristic && std::ranges::all_of(cause.payments, [&view](const base::Xid& xid) {
                   const auto payment = view.find(xid);
                   return payment && !payment->open() && payment->decision_durable && view::booked_result(*payment) == view::BookedResult::as_decided;
               });
    };
    if (std::ranges::all_of(open, onlyAwaitsClosing))
        return showQuietly(tr("Every forced outcome agrees with its decision. The cases only need to be closed."), theme::Glyph::Check);
    const auto count = alerted->payments.size();
    const QString wait = count == 0 ? words.size.left(1).toUpper() + words.size.mid(1) : feed::counted(count, tr("1 payment waiting"), tr("%1 payments waiting"));
    using Kind = view::Cause::Kind;
    // Amounts and due times would not fit. The cause's card shows them.
    const bool forced = alerted->kind == Kind::damage || alerted->kind == Kind::heuristic;
    QString told = forced && count > 0 ? feed::counted(count, tr("1 payment"), tr("%1 payments")) : wait;
    if (alerted->kind == view::Cause::Kind::rule || (count == 0 && !alerted->said.empty())) told = words.best;
    told = feed::ended(told);
    // The bar cuts off what has no room: what goes on harming people comes first.
    if (count > 0 && view::turns_payments_away(view, *alerted)) told = tr("New payments are rejected.") + u' ' + told;
    for (const view::NodeFacts& node : feed().hostedNodes())
        if (alerted->kind == Kind::node_down && node.node == alerted->node && !node.problem.empty())
            told += u' ' + tr("Reason: %1.").arg(feed::localized(node.problem));
    // The Problems pane names the others.
    open.erase(std::remove_if(open.begin() + 1, open.end(), [](const view::Cause& cause) { return cause.over(); }), open.end());
    const auto rules = static_cast<std::uint64_t>(std::count_if(open.begin() + 1, open.end(), [](const auto& cause) { return cause.kind == Kind::rule; }));
    const std::uint64_t causes = open.size() - 1 - rules;
    QStringList others;
    if (causes > 0) others << feed::counted(causes, tr("1 other cause"), tr("%1 other causes"));
    if (rules > 0) others << feed::counted(rules, tr("1 alert"), tr("%1 alerts"));
    if (!others.isEmpty()) told += u' ' + tr("Also: %1.").arg(feed::listed(others));
    told = feed::withSentenceSpacing(told.simplified());
    const QString& lead = words.sentence;
    const QString strong = feed().outOfTouch() ? tr("As of %1: %2").arg(time(now), lead) : feed().isPast() ? tr("Now: %1").arg(lead) : lead;
    m_alert->setText(strong, told, {}, words.glyph == theme::Glyph::Crash ? theme::Glyph::Blocked : words.glyph);
    const rules::BuiltInRule* rule = rules::built_in_name(rules::alert_name(*alerted)).rule;
    return alerted->kind != Kind::heuristic && (count > 0 || rule == nullptr || rule->effect != rules::Effect::none);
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
    if (feed().isPast()) {
        words = tr("Now: %1").arg(words);
        const std::int64_t then = feed().nowHlc();
        const auto causes = feed().causes();
        const QString at = feed::timeText(then, context().session->zone(), feed::Precision::Seconds);
        if (causes.size() == 1) words += u' ' + tr("At %1: %2.").arg(at, feed::headOf(feed().view(), causes.front(), then, *context().session).title);
        else if (!causes.empty()) words += u' ' + tr("At %1: %2, and %3 more.").arg(at, feed::headOf(feed().view(), causes.front(), then, *context().session).title).arg(causes.size() - 1);
    }
    const bool stuck = feed().newest().counters(feed().liveHlc()).stuck > 0;
    m_alert->setCalm(words, stuck ? theme::Glyph::Blocked : theme::Glyph::Check);  // A tick would say that all is well.
}

void WatchPlace::resizeEvent(QResizeEvent* event) {
    Place::resizeEvent(event);
    arrangeOverview();
}

void WatchPlace::arrangeOverview() {
    const bool wide = width() >= timeline_from && height() >= timeline_height_from;
    const int left = width() >= 1200 ? left_width : left_width_small;
    m_cluster->setFixedWidth(left);
    m_timeline->setVisible(wide);
    m_causes->setFixedWidth(wide ? left : std::max(0, width() - left - 1));
    QWidget* holder = wide ? m_bottom : m_top;
    if (m_causes->parentWidget() != holder) qobject_cast<QHBoxLayout*>(holder->layout())->insertWidget(wide ? 0 : 2, m_causes);
    m_causes->show();
    fitCauses();
    if (!m_split->property("dividedByHand").toBool()) {
        layout()->activate();
        const int room = m_stack->height(), top = std::clamp(room * 2 / 5, top_height, top_height + 80);
        m_split->setSizes({top, room - top});
    }
    m_top->layout()->activate();  // now: the next turn of the event loop comes after the picture
}

// In a small window, the upper panes grow to show every cause, but leave room for the payments.
void WatchPlace::fitCauses() {
    constexpr int max_percent = 55;
    const bool withCauses = m_causes->parentWidget() == m_top;
    m_top->setMinimumHeight(withCauses ? std::max(top_least, std::min(m_causes->neededHeight(), height() * max_percent / 100)) : top_height);
}

void WatchPlace::activate() {
    showAlert();
    if (page() == Day) return m_day->refresh();
    if (page() == Incidents) return m_incidents->refresh();
    if (page() == Rules || page() == Alerts) return m_rules->refresh();
    m_causes->refresh();
    m_timeline->refresh();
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
    if (page() == Day) return QList<QWidget*>{m_pages} + m_day->regions();
    if (page() == Incidents) return QList<QWidget*>{m_pages} + m_incidents->regions();
    if (page() == Rules || page() == Alerts) return QList<QWidget*>{m_pages} + m_rules->regions();
    return {m_causes, m_payments->table(), m_cluster->map(), m_timeline->region()};
}

}  // namespace indoubt::console::watch
