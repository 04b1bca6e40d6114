// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/workspace.h"

#include <QHBoxLayout>
#include <QMainWindow>
#include <QScrollArea>
#include <QSettings>
#include <QStackedWidget>
#include <QTimer>
#include <QVBoxLayout>

#include "feed/text/wording.h"
#include "places/desk/desk_place.h"
#include "places/desk/queues_pane.h"
#include "places/lab/lab_place.h"
#include "places/log/log_place.h"
#include "places/money/money_place.h"
#include "places/timeline/timeline_pane.h"
#include "places/watch/watch_place.h"
#include "shell/admin/admin_place.h"
#include "shell/frame/cluster_status.h"
#include "shell/frame/hosts_bar.h"
#include "shell/frame/layout_keeper.h"
#include "shell/frame/place_stack.h"
#include "shell/frame/time_bar_link.h"
#include "shell/notifications/approval_notifier.h"
#include "shell/notifications/handed_to.h"
#include "shell/notifications/notifications.h"
#include "shell/notifications/taken_over.h"
#include "shell/palette.h"
#include "shell/startup/start_page.h"
#include "shell/tour/first_run.h"
#include "shell/tour/first_steps.h"
#include "shell/tour/story_card.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/command_palette.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/rail.h"
#include "ui/widgets/time_bar.h"

namespace indoubt::console::shell {

namespace {

// The expanded timeline and the tour show a payment, so they belong to the Desk.
QString railItemOf(const QString& place) {
    return place == QLatin1String("timeline") || place == QLatin1String("story") ? QStringLiteral("desk") : place;
}

}  // namespace

Workspace::Workspace(Parts& parts, ClusterConnection& cluster, QMainWindow* window) : m_context(parts.context), m_cluster(cluster) {
    auto* root = new QWidget(window);
    auto* outer = theme::tight<QVBoxLayout>(root);
    m_band = new widgets::EnvironmentBand(root);
    outer->addWidget(m_band);
    auto* noContact = new widgets::AlertBar(root);
    noContact->setObjectName(QStringLiteral("noContactBar"));
    noContact->setButtonsVisible(false);
    noContact->hide();
    outer->addWidget(noContact);
    outer->addWidget(new HostsBar(*m_context.feed, *m_context.session, root));
    m_front = new QStackedWidget(root);
    outer->addWidget(m_front, 1);
    m_startPage = new StartPage(m_front);
    m_front->addWidget(m_startPage);
    QWidget* notificationRoom = buildBody(parts.file, cluster);
    m_front->addWidget(m_body);
    m_timeBar = new widgets::TimeBar(root);
    outer->addWidget(m_timeBar);
    window->setCentralWidget(root);
    m_timeBar->hide();
    m_timeLink = new TimeBarLink(m_context, m_timeBar, window);
    connect(m_timeLink, &TimeBarLink::neededChanged, this,
            [this] { m_timeBar->setVisible(m_front->currentWidget() == m_body && m_timeLink->needed()); });
    buildPalette(window);
    buildNotices(notificationRoom);
    m_front->setCurrentWidget(m_startPage);

    connectNavigator();
    m_status = new ClusterStatus(m_context, cluster, m_band, noContact, m_rail, m_places, this);
    m_layout = new LayoutKeeper(window, m_places);
    cluster.setStartPage(m_startPage);
    connect(&cluster, &ClusterConnection::progressShown, this, &Workspace::showStartPage);
    m_status->showEnvironment();
}

Workspace::~Workspace() { m_timeLink->disconnect(); }

// Returns the empty widget below the places that makes room for notifications.
QWidget* Workspace::buildBody(imports::FileRun& file, ClusterConnection& cluster) {
    m_body = new QWidget(m_front);
    auto* row = theme::tight<QHBoxLayout>(m_body);
    m_rail = new widgets::Rail(m_body);
    row->addWidget(m_rail);
    // On a small screen or at a high zoom a place scrolls instead of being cut off.
    auto* room = new QScrollArea(m_body);
    room->setObjectName(QStringLiteral("placesRoom"));
    room->setFrameShape(QFrame::NoFrame);
    room->setWidgetResizable(true);
    room->setFocusPolicy(Qt::NoFocus);
    m_places = new PlaceStack(room);
    room->setWidget(m_places);
    m_places->setAutoFillBackground(false);  // the places paint the whole area
    room->viewport()->setAutoFillBackground(false);
    auto* middle = theme::tight<QVBoxLayout>();
    row->addLayout(middle, 1);
    const auto add = [this](feed::Place* place, theme::Glyph glyph) {
        m_places->addPlace(place);
        m_placeIds << place->id();
        if (railItemOf(place->id()) == place->id()) m_rail->addItem(place->id(), glyph, place->title());
    };
    add(new watch::WatchPlace(m_context, m_places), theme::Glyph::Watch);
    add(new desk::DeskPlace(m_context, m_places), theme::Glyph::Desk);
    add(new timeline::TimelinePane(m_context, m_places), theme::Glyph::Timeline);
    add(new log::LogPlace(m_context, m_places), theme::Glyph::Log);
    add(new money::MoneyPlace(m_context, m_places, &file), theme::Glyph::Money);
    add(new lab::LabPlace(m_context, m_places), theme::Glyph::Lab);
    add(new AdminPlace(m_context, cluster, m_places), theme::Glyph::Admin);
    m_firstRun = new FirstRun(m_context, m_places, m_body);
    middle->addWidget(m_firstRun->reminder());
    m_firstSteps = new FirstSteps(m_context, m_body);
    middle->addWidget(m_firstSteps);
    middle->addWidget(room, 1);
    auto* notificationRoom = new QWidget(m_body);
    middle->addWidget(notificationRoom);
    row->addWidget(m_firstRun->card());

    connect(m_rail, &widgets::Rail::chosen, this, &Workspace::openPlace);
    connect(m_firstRun, &FirstRun::wayGiven, this, [this] { openPlace(QStringLiteral("desk")); });
    connect(m_places, &PlaceStack::currentChangedTo, this, [this, room](const QString& id) {
        // A place opens at its top left corner, even if the focused list is further down.
        QTimer::singleShot(0, room, [room] { room->ensureVisible(0, 0); });
        m_rail->setCurrent(railItemOf(id));
    });
    return notificationRoom;
}

void Workspace::buildPalette(QMainWindow* window) {
    m_palette = new widgets::CommandPalette(window);
    m_payments = std::make_unique<PaymentProvider>(m_context);
    connect(m_payments.get(), &PaymentProvider::changed, m_palette, &widgets::CommandPalette::refresh);
    connect(m_palette, &widgets::CommandPalette::closed, this, [this] { m_payments->search({}); });  // this cancels the search
    m_commands = std::make_unique<CommandProvider>(m_context);
    connect(m_commands.get(), &CommandProvider::changed, m_palette, &widgets::CommandPalette::refresh);
    m_accounts = std::make_unique<AccountProvider>(m_context, *m_payments);
    m_palette->addProvider(m_accounts.get());
    m_palette->addProvider(m_payments.get());
    m_palette->addProvider(m_commands.get());
    m_nearMatches = std::make_unique<NearMatchProvider>(m_context, *m_payments);
    m_palette->addProvider(m_nearMatches.get());
    connect(m_band, &widgets::EnvironmentBand::searchRequested, m_palette, &widgets::CommandPalette::open);
}

void Workspace::buildNotices(QWidget* room) {
    m_notice = new ActionNotice(m_front);
    m_notice->setObjectName(QStringLiteral("notice"));
    auto* notifications = new Notifications(m_context, m_front);
    notifications->standIn(room);
    m_notice->standOver(notifications->notice());
    auto* queues = m_places->findChild<desk::QueuesPane*>();
    connect(notifications, &Notifications::togetherRequested, this, [this, queues](const std::vector<base::Xid>& payments) {
        openPlace(QStringLiteral("desk"));
        queues->showTogether(payments);
    });
    connect(new TakenOver(m_context, m_front), &TakenOver::notified, notifications, &Notifications::tell);
    connect(new HandedTo(m_context, m_front), &HandedTo::notified, notifications, &Notifications::tell);
    new ApprovalNotifier(m_context, notifications);
    connect(notifications, &Notifications::anyChanged, m_band, &widgets::EnvironmentBand::setNotificationsVisible);
    connect(m_band, &widgets::EnvironmentBand::notificationsRequested, this,
            [this] { m_context.navigator->run(QStringLiteral("news.list")); });
}

void Workspace::connectNavigator() {
    const auto* navigator = m_context.navigator;
    connect(navigator, &feed::Navigator::openRequested, this, &Workspace::openPlace);
    connect(navigator, &feed::Navigator::paymentRequested, this, [this](const QString& place, const base::Xid& xid) {
        m_context.selection->selectPayment(xid);  // first, or the place would select another payment and add that to the history
        openPlace(place);
    });
    connect(navigator, &feed::Navigator::filterRequested, this, [this](const QString& place, const QString& filter) {
        openPlace(place);
        if (auto* target = m_places->place(place)) target->setFilter(filter);
    });
    connect(navigator, &feed::Navigator::noticeRequested, this,
            [this](const QString& text, bool problem) { m_notice->say(text, problem ? theme::Glyph::Undetermined : theme::Glyph::Check); });
    connect(navigator, &feed::Navigator::commandRequested, this, [this](const QString& id) {
        if (m_context.commands->run(id)) return;
        if (const auto command = m_context.commands->find(id); command && command->whyNot)
            m_notice->say(tr("Not available: %1.").arg(command->whyNot()), theme::Glyph::Undetermined);
    });
}

bool Workspace::offers(const QString& id) const { return m_placeIds.contains(id) && m_rail->items().contains(railItemOf(id)); }

// The time bar and the search field have no use without a cluster.
void Workspace::showStartPage() {
    m_front->setCurrentWidget(m_startPage);
    m_timeBar->hide();
    m_band->setSearchVisible(false);
    m_status->showEnvironment();
}

void Workspace::showCluster() {
    m_rail->setItemVisible(QStringLiteral("lab"), m_context.session->faultsAllowed());
    m_front->setCurrentWidget(m_body);
    m_timeBar->setVisible(m_timeLink->needed());
    m_band->setSearchVisible(true);
    m_status->showEnvironment();
}

void Workspace::openPlace(const QString& id) {
    // A running tour replaces the timeline, except for a payment that the user has selected.
    if (id == QLatin1String("timeline") && m_firstRun->active() && !m_firstRun->givesWay()) {
        m_places->setCurrent(QStringLiteral("story"));
        m_rail->setCurrent(railItemOf(id));
    } else if (offers(id)) {
        m_places->setCurrent(id);
        m_rail->setCurrent(railItemOf(id));
        m_status->showHealth();  // the badge must agree with what the place has just counted
    } else if (id != QLatin1String("watch")) {
        openPlace(QStringLiteral("watch"));
    }
}

QString Workspace::startPlace() const {
    switch (m_context.session->role()) {
        case feed::Role::Support:
            return QStringLiteral("desk");
        case feed::Role::Trainer:
            return QStringLiteral("lab");
        case feed::Role::Operator:
            return QStringLiteral("watch");
        case feed::Role::Owner:
            break;
    }
    return QSettings().value(QStringLiteral("window/place"), QStringLiteral("watch")).toString();
}

void Workspace::openStartPlace() {
    const bool sandbox =
        m_context.session->environment() == theme::Environment::Sandbox && m_cluster.bundled() &&
        (!m_cluster.options().saved || m_cluster.host()->dataDirectory() == defaultDataDirectory());  // The tour needs the demo banks.
    if (!sandbox || !m_firstRun->beginOrGoOn(m_cluster.host()->dataDirectory(), m_cluster.options().freshStory)) openPlace(startPlace());
}

void Workspace::saveLayout() {
    m_layout->save();
    QStringList torn = placeIds();
    torn.removeIf([this](const QString& id) { return !m_places->isTornOff(id); });
    m_layout->saveTornOff(torn);
    if (m_cluster.live() && placeIds().contains(m_places->current()))
        QSettings().setValue(QStringLiteral("window/place"), m_places->current());
}

void Workspace::restoreLayout() { m_layout->restore(); }

void Workspace::restoreTornOff() {
    for (const QString& id : m_layout->tornOff())
        if (offers(id)) m_places->tearOff(id);
}

}  // namespace indoubt::console::shell
