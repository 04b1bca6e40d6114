// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/watch_place.h"

#include <QMenu>
#include <QPushButton>

#include "feed/actions/may_order.h"
#include "feed/queries/request_reader.h"
#include "places/watch/alerts_page.h"
#include "places/watch/fault_menu.h"
#include "places/watch/incidents_page.h"
#include "places/watch/overview_page.h"
#include "places/watch/problem_banner.h"
#include "places/watch/reports_page.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::watch {

WatchPlace::WatchPlace(const feed::Context& context, QWidget* parent) : TabbedPlace(context, QStringLiteral("watch"), tr("Watch"), parent) {
    using theme::Glyph;
    auto* requests = new feed::RequestReader(context, this);
    addAbovePages(m_banner = new ProblemBanner(context, *requests, this));
    m_overview = new OverviewPage(context, *requests, this);
    auto* alerts = new AlertsPage(context, *requests, this);
    auto* reports = new ReportsPage(context, this);
    addTab({"watch.overview", tr("Overview"), tr("Cluster overview")}, m_overview);
    addTab({"watch.alerts", tr("Alerts"), tr("Alerts and silences")}, alerts);
    addTab({"watch.incidents", tr("Incidents"), tr("Incidents")}, [this] { return new IncidentsPage(this->context(), this); });
    addTab({"watch.reports", tr("Reports"), tr("Reports")}, reports);
    addButtons();

    const auto whyNotNow = [context] { return feed::whyNotNow(context); };
    const auto whyNoFaults = [context] { return context.session->faultsAllowed() ? feed::whyNotNow(context) : tr("this cluster does not allow faults"); };
    addCommand("watch.timeline", tr("Switch between the timeline and the charts"), Glyph::Timeline, Overview, [this] { m_overview->toggleTimeline(); });
    addCommand("open.lab.faults", tr("Inject fault..."), Glyph::FaultTag, Overview, [this] { m_overview->showFaultMenu(); }, whyNoFaults);
    addCommand("watch.rules", tr("Alert rules"), Glyph::Bell, Alerts, [alerts] { alerts->focusRules(); });
    addCommand("rule.new", tr("New alert rule"), Glyph::Bell, Alerts, [alerts] { alerts->writeNew(); }, whyNotNow);
    addCommand("report.list", tr("Past incidents"), Glyph::Log, Incidents, [this] { regions().at(1)->setFocus(); });
    addCommand("report.day", tr("Daily report"), Glyph::Log, Reports, [reports] { reports->open(ReportsPage::Day); });
    addCommand("report.shift", tr("Shift report"), Glyph::Log, Reports, [reports] { reports->open(ReportsPage::Shift); });

    const auto setLeastWidth = [this](int tab) {
        constexpr int half_screen = 648;
        setProperty("leastWidth", tab == Overview ? half_screen : 0);
    };
    setLeastWidth(Overview);
    connect(tabs(), &QTabBar::currentChanged, this, setLeastWidth);
    connect(m_banner, &Banner::filterWanted, this, [this](const QString& filter) {
        feed().setLive();  // The banner is about the present.
        setFilter(filter);
    });
    connect(m_banner, &ProblemBanner::paymentsWanted, this, &WatchPlace::setFilter);
    connect(m_banner, &ProblemBanner::causeNamed, m_overview, &OverviewPage::setAlerted);
    connect(m_banner, &ProblemBanner::causeNamed, this, &WatchPlace::showButtons);
    connect(context.session, &feed::Session::personChanged, this, &WatchPlace::showButtons);
    connect(context.feed, &feed::Feed::connectionChanged, this, [this] {
        if (isVisible()) activate();
    });
}

void WatchPlace::addButtons() {
    addBesideTabs(m_nextSteps = widgets::quietButton(tr("Next steps"), this));
    m_nextSteps->setObjectName(QStringLiteral("watch.nextSteps"));
    connect(m_nextSteps, &QPushButton::clicked, this, [this] {
        auto* menu = new QMenu(this);
        menu->setObjectName(QStringLiteral("nextStepsMenu"));
        menu->setAttribute(Qt::WA_DeleteOnClose);
        menu->setToolTipsVisible(true);
        for (const char* command : {"open.lab.faults", "drill.stuck", "open.lab.lessons", "cluster.new", "story.begin"}) addCommandEntry(*menu, context(), QLatin1String(command));
        menu->popup(m_nextSteps->mapToGlobal(m_nextSteps->rect().bottomLeft()));
    });
    addBesideTabs(m_pay = widgets::secondaryButton(tr("New payment..."), this, true));
    m_pay->setObjectName(QStringLiteral("watch.pay"));
    connect(m_pay, &QPushButton::clicked, this, [this] { context().navigator->run(QStringLiteral("payment.new")); });
}

void WatchPlace::showButtons() {
    m_nextSteps->setVisible(context().session->environment() == theme::Environment::Sandbox);
    feed::allow(m_pay, feed::whyNoOrder(context(), &view::Person::submit), tr("Create a payment, or import a payment file"));
}

void WatchPlace::addCommand(const char* id, const QString& text, theme::Glyph glyph, Tabs tab, const std::function<void()>& run, const std::function<QString()>& whyNot) {
    const auto inTab = [this, tab, run] {
        showPage(tab);
        run();
    };
    context().commands->add(this, {QLatin1String(id), text, title(), {}, glyph, inTab, whyNot});
}

PaymentsPane* WatchPlace::payments() const { return m_overview->payments(); }

QString WatchPlace::alerted() {
    m_banner->showAlert();
    return m_banner->alerted();
}

void WatchPlace::activate() {
    m_banner->showAlert();
    TabbedPlace::activate();
}

}  // namespace indoubt::console::watch
