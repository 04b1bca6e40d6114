// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/main_window.h"

#include <QApplication>
#include <QCloseEvent>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QScreen>
#include <QScrollArea>
#include <QSettings>
#include <QStackedWidget>
#include <QThreadPool>
#include <QTimer>
#include <QVBoxLayout>
#include <algorithm>
#include <set>

#include "places/desk/queues_pane.h"
#include "feed/actions/reports.h"
#include "feed/text/said.h"
#include "feed/queries/vote_time.h"
#include "feed/text/wording.h"
#include "shell/cluster_commands.h"
#include "shell/tour/drill.h"
#include "shell/tour/first_run.h"
#include "shell/startup/gui_stats.h"
#include "shell/notifications/handed_to.h"
#include "shell/frame/layout_keeper.h"
#include "shell/dialogs/new_payment_dialog.h"
#include "shell/notifications/notifications.h"
#include "shell/notifications/approval_notifier.h"
#include "shell/palette.h"
#include "shell/frame/place_stack.h"
#include "shell/places.h"
#include "shell/reports/report_commands.h"
#include "shell/startup/start_page.h"
#include "shell/tour/story_card.h"
#include "shell/notifications/taken_over.h"
#include "shell/frame/time_bar_link.h"
#include "shell/tour/traffic.h"
#include "ui/theme/metrics.h"
#include "view/fold/why.h"
#include "places/watch/watch_place.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/command_palette.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/rail.h"
#include "ui/widgets/time_bar.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::shell {

using feed::qs;

namespace {

theme::ThemeChoice rememberedTheme() {
    const QString name = QSettings().value(QStringLiteral("view/theme")).toString();
    return name == QLatin1String("light") ? theme::ThemeChoice::Light : name == QLatin1String("dark") ? theme::ThemeChoice::Dark : theme::ThemeChoice::System;
}

}  // namespace

MainWindow::MainWindow(const Options& options, QWidget* parent) : QMainWindow(parent), m_options(options), m_parts(std::make_unique<Parts>()) {
    m_parts->feed.setMemory(static_cast<std::size_t>(options.memoryMb) * 1'000'000);
    const auto choice = options.themeGiven ? options.theme : rememberedTheme();
    m_theme = theme::Theme::installed() ? theme::Theme::installed() : theme::Theme::install(*qobject_cast<QApplication*>(QCoreApplication::instance()), choice);
    if (m_theme->choice() != choice) m_theme->setChoice(choice);
    if (!options.languageGiven) m_options.language = rememberedLanguage();
    shell::speak(m_options.language, options.databases);
    m_stats = new GuiStats(this);
    m_host = new ClusterHost(this);
    m_lasting = children();
    connectDatabases();
    for (const auto& [name, role] : {std::pair{"operator", feed::Role::Operator}, {"support", feed::Role::Support}, {"trainer", feed::Role::Trainer}})
        if (options.role == QLatin1String(name)) m_parts->session.setRole(role);
    const auto environment = environmentOf(options.environment.toStdString());
    m_parts->session.setCluster(environment, options.clusterName.isEmpty() ? tr("Local sandbox") : options.clusterName,
                                environment == theme::Environment::Sandbox || environment == theme::Environment::Drill);
    begin();
    // The design's size where the screen has it: a window taller than its screen would hide the time bar.
    resize(QSize(1440, 900).boundedTo(screen()->availableSize() - QSize(8, 40)).expandedTo(minimumSize()));
    m_layout->restore();
    showEnvironment();
    offerOrStart();
}

void MainWindow::begin() {
    m_parts->commands.setProperty("databases", m_parts->session.databases());
    build();
    connectParts();
    connectFiles();
    addCommands();
    addShortcuts();
    addPersonMenu();
    m_layout = new LayoutKeeper(this, m_places);
}

MainWindow::~MainWindow() {
    m_timeLink->disconnect();
    m_parts->feed.detach();
    m_traffic->setClient(nullptr);
    // Places look at the parts until their very end.
    delete takeCentralWidget();
    m_parts->executor.setClient(nullptr);
}

void MainWindow::build() {
    auto* root = new QWidget(this);
    auto* outer = theme::tight<QVBoxLayout>(root);
    m_band = new widgets::EnvironmentBand(root);
    outer->addWidget(m_band);
    m_noContact = new widgets::AlertBar(root);
    m_noContact->setObjectName(QStringLiteral("noContactBar"));
    m_noContact->setButtonsVisible(false);
    m_noContact->hide();
    outer->addWidget(m_noContact);
    m_front = new QStackedWidget(root);
    outer->addWidget(m_front, 1);
    m_startPage = new StartPage(m_front);
    m_front->addWidget(m_startPage);

    m_body = new QWidget(m_front);
    auto* row = theme::tight<QHBoxLayout>(m_body);
    m_rail = new widgets::Rail(m_body);
    row->addWidget(m_rail);
    // On a small screen, or drawn large, a place scrolls: what it shows is never cut off.
    auto* room = new QScrollArea(m_body);
    room->setObjectName(QStringLiteral("placesRoom"));
    room->setFrameShape(QFrame::NoFrame);
    room->setWidgetResizable(true);
    room->setFocusPolicy(Qt::NoFocus);
    m_places = new PlaceStack(room);
    room->setWidget(m_places);
    for (QWidget* behind : {static_cast<QWidget*>(m_places), room->viewport()}) behind->setAutoFillBackground(false);  // the places paint all of it
    auto* middle = theme::tight<QVBoxLayout>();
    row->addLayout(middle, 1);
    for (const auto& made : makePlaces(context(), m_parts->file, m_places)) {
        m_places->addPlace(made.place);
        m_rail->addItem(made.place->id(), made.glyph, made.place->title());
    }
    m_firstRun = new FirstRun(context(), m_places, m_body);
    middle->addWidget(m_firstRun->reminder());
    middle->addWidget(room, 1);
    auto* notificationRoom = new QWidget(m_body);
    middle->addWidget(notificationRoom);
    row->addWidget(m_firstRun->card());
    m_front->addWidget(m_body);
    m_timeBar = new widgets::TimeBar(root);
    outer->addWidget(m_timeBar);
    setCentralWidget(root);
    m_timeLink = new TimeBarLink(context(), m_timeBar, this);
    m_palette = new widgets::CommandPalette(this);
    m_payments = std::make_unique<PaymentProvider>(context());
    connect(m_payments.get(), &PaymentProvider::changed, m_palette, &widgets::CommandPalette::refresh);
    connect(m_palette, &widgets::CommandPalette::closed, m_payments.get(), [this] { m_payments->search({}); });  // nobody waits any more
    m_commands = std::make_unique<CommandProvider>(context());
    connect(m_commands.get(), &CommandProvider::changed, m_palette, &widgets::CommandPalette::refresh);
    m_palette->addProvider(m_payments.get());
    m_palette->addProvider(m_commands.get());
    m_notice = new widgets::Notice(m_front);
    m_notice->setObjectName(QStringLiteral("notice"));
    auto* news = new Notifications(context(), m_front);
    news->standIn(notificationRoom);
    m_notice->standOver(news->notice());
    connect(news, &Notifications::togetherRequested, this, [this, queues = m_places->findChild<desk::QueuesPane*>()](const std::vector<base::Xid>& payments) {
        openPlace(QStringLiteral("desk"));
        queues->showTogether(payments);
    });
    connect(new TakenOver(context(), m_front), &TakenOver::notified, news, &Notifications::tell);
    connect(new HandedTo(context(), m_front), &HandedTo::notified, news, &Notifications::tell);
    new ApprovalNotifier(context(), news);
    m_traffic = new Traffic(context(), this);
    new ClusterCommands(context(), this);
    new Drill(context(), this);
    auto* alerts = m_places->findChild<watch::WatchPlace*>();  // as long as these parts, also in a window of its own
    new ReportCommands(context(), m_timeLink, [alerts] { return alerts->alerted(); }, [alerts](const view::Cause& cause) { return alerts->acknowledged(cause); }, this);
    m_front->setCurrentWidget(m_startPage);
    setMinimumSize(640, 400);
}

void MainWindow::connectParts() {
    auto* parts = m_parts.get();
    connect(m_rail, &widgets::Rail::chosen, this, &MainWindow::openPlace);
    connect(m_places, &PlaceStack::currentChangedTo, this, [this] {
        auto* room = findChild<QScrollArea*>(QStringLiteral("placesRoom"));
        // A place begins at its corner, wherever the list with the focus stands.
        QTimer::singleShot(0, room, [room] { room->ensureVisible(0, 0); });
    });
    connect(m_places, &PlaceStack::currentChangedTo, m_rail, [this](const QString& id) { m_rail->setCurrent(id == QLatin1String("story") ? QStringLiteral("timeline") : id); });
    connect(m_band, &widgets::EnvironmentBand::searchRequested, m_palette, &widgets::CommandPalette::open);
    connect(&parts->navigator, &feed::Navigator::openRequested, this, &MainWindow::openPlace);
    connect(&parts->navigator, &feed::Navigator::paymentRequested, this, [this](const QString& place, const base::Xid& xid) {
        m_parts->selection.selectPayment(xid);  // first: a place without a selection chooses one, and that would stay in the history
        openPlace(place);
    });
    connect(&parts->navigator, &feed::Navigator::filterRequested, this, [this](const QString& place, const QString& filter) {
        openPlace(place);
        if (auto* target = m_places->place(place)) target->setFilter(filter);
    });
    connect(&parts->navigator, &feed::Navigator::noticeRequested, this, [this](const QString& text, bool problem) { m_notice->say(text, problem ? theme::Glyph::Undetermined : theme::Glyph::Check); });
    connect(&parts->navigator, &feed::Navigator::commandRequested, &parts->commands, [this](const QString& id) {
        if (m_parts->commands.run(id)) return;
        for (const auto& command : m_parts->commands.list())
            if (command.id == id && command.whyNot) m_notice->say(tr("Not now: %1.").arg(command.whyNot()), theme::Glyph::Undetermined);
    });
    connect(m_notice, &widgets::Notice::actionTriggered, this, [this] {
        if (m_offered) m_offered();
    });
    connect(m_firstRun, &FirstRun::wayGiven, this, [this] { openPlace(QStringLiteral("timeline")); });
    connect(&parts->feed, &feed::Feed::secondPassed, this, &MainWindow::showHealth);
    connect(&parts->feed, &feed::Feed::counted, this, &MainWindow::showHealth);
    connect(&parts->feed, &feed::Feed::timeChanged, this, &MainWindow::showHealth);
    connect(&parts->feed, &feed::Feed::connectionChanged, this, &MainWindow::showHealth);
    connect(&parts->session, &feed::Session::personChanged, this, &MainWindow::showEnvironment);
    connect(&parts->session, &feed::Session::clusterChanged, this, &MainWindow::showEnvironment);
    connect(m_host, &ClusterHost::started, this, &MainWindow::onStarted);
    connect(m_host, &ClusterHost::failed, this, [this](const base::Error& error) {
        m_failure = error;
        m_startPage->showFailure(error, m_options.connectTarget, m_host->dataDirectory(), m_host->heldBy().has_value());
        showStartPage();
    });
    connect(m_host, &ClusterHost::stopped, this, [this] {
        if (m_closing) QCoreApplication::exit(0);  // quit() would ask this window again, which says no while it closes
        else startCluster();
    });
    connect(m_startPage, &StartPage::retryRequested, this, &MainWindow::startCluster);
    connect(m_startPage, &StartPage::elsewhereRequested, this, &MainWindow::openElsewhere);
    connect(m_startPage, &StartPage::oneMoreRequested, this, &MainWindow::startCluster);
    connect(m_startPage, &StartPage::chosen, this, &MainWindow::watchRunning);
    connect(m_startPage, &StartPage::watchRequested, this, [this] {
        if (const auto running = m_host->heldBy()) watchRunning(*running);
    });
}

void MainWindow::showStarting() {
    if (m_options.connectTarget.isEmpty()) m_startPage->showStarting(tr("Starting the cluster"), tr("The coordinator and its participants read their logs."));
    else m_startPage->showStarting(tr("Connecting to %1").arg(m_options.connectTarget), tr("Its environment and its nodes are known when it answers."));
    showStartPage();
}

void MainWindow::startCluster() {
    if (m_options.databases && m_options.connectTarget.isEmpty() && !m_databases.ready(m_options, this)) return close(), void();
    m_failure.reset();
    m_running.clear();
    showStarting();
    m_host->start(m_options);
}

// Without a cluster there is no time to move in and nothing to search: what would only pretend is not shown.
void MainWindow::showStartPage() {
    m_front->setCurrentWidget(m_startPage);
    m_timeBar->hide();
    m_band->setSearchVisible(false);
    showEnvironment();
}

void MainWindow::onStarted() {
    auto& parts = *m_parts;
    nameCluster();
    speakOfDatabases();
    parts.executor.setClient(m_host->client());
    parts.feed.attach(m_host->client());
    m_traffic->setClient(m_host->client());
    parts.people.read();
    parts.file.ask();  // what another cluster knows of the open file is another answer
    showCluster();
    const bool sandbox = parts.session.environment() == theme::Environment::Sandbox && m_options.connectTarget.isEmpty();
    if (!sandbox || !m_firstRun->beginOrGoOn(m_host->dataDirectory(), m_options.freshStory)) openPlace(startPlace());
    if (m_firstRun->unfinished() && m_places->current() != QLatin1String("story"))
        offer(tr("Your first payment waits where you left it."), theme::Glyph::Timeline, tr("Back to the story"), [this] { m_places->setCurrent(QStringLiteral("story")); });
    if (!m_tornOffAgain)
        for (const QString& id : m_layout->tornOff())
            if (m_rail->items().contains(id)) m_places->tearOff(id);
    m_tornOffAgain = true;
    emit becameLive();
}

void MainWindow::nameCluster() {
    const auto& info = m_host->info();
    m_parts->session.setEndsWithWindow(m_options.connectTarget.isEmpty());
    feed::setVoteTime(m_parts->session, info.prepare_timeout_ms);
    m_parts->session.setCluster(environmentOf(info.shape.environment), feed::said(info.shape.name), info.faults_allowed);
}

void MainWindow::showCluster() {
    const auto& parts = *m_parts;
    m_timeLink->setTrace(qs(m_host->info().trace));
    m_rail->setItemVisible(QStringLiteral("lab"), parts.session.faultsAllowed());
    m_rail->setItemVisible(QStringLiteral("money"), !parts.session.databases());
    m_front->setCurrentWidget(m_body);
    m_timeBar->show();
    m_band->setSearchVisible(true);
    m_live = true;
    showEnvironment();
}

QString MainWindow::startPlace() const {
    switch (m_parts->session.role()) {
        case feed::Role::Support: return QStringLiteral("desk");
        case feed::Role::Trainer: return QStringLiteral("lab");
        case feed::Role::Operator: return QStringLiteral("watch");
        case feed::Role::Owner: break;
    }
    return QSettings().value(QStringLiteral("window/place"), QStringLiteral("watch")).toString();
}

void MainWindow::openElsewhere() {
    if (!m_options.connectTarget.isEmpty()) {
        m_options.connectTarget.clear();
        m_options.tokenFile.clear();
        offerOrStart();
        return;
    }
    const QString directory = QFileDialog::getExistingDirectory(this, tr("A directory for the cluster's data"), m_host->dataDirectory());
    if (directory.isEmpty()) return;
    m_options.dataDirectory = directory;
    startCluster();
}

void MainWindow::showEnvironment() {
    const auto& session = m_parts->session;
    m_band->setEnvironment(session.environment());
    if (!m_live && !m_options.connectTarget.isEmpty()) {
        // Whose cluster that is, and as whom one would act, its answer will tell: until then nothing is claimed.
        m_band->setUnknown(tr("NOT CONNECTED"));
        m_band->setCluster(m_options.connectTarget, {});
        m_band->setPerson({}, {});
        setWindowTitle(widgets::titleText(tr("not connected to %1").arg(m_options.connectTarget)));
        return;
    }
    const auto nodes = m_live ? m_host->info().nodes.size() : 0;
    QString detail;
    if (m_live) {
        const auto& protocol = m_host->info().shape.protocol;
        const QString words = protocol.name == "2pc-pa" ? tr("presumed abort") : qs(protocol.name);
        detail = feed::counted(nodes, tr("1 node"), tr("%1 nodes")) + QStringLiteral(" · ") + words;
        if (session.databases()) detail = feed::counted(nodes - 1, tr("1 server"), tr("%1 servers"));
        else if (!session.faultsAllowed()) detail += QStringLiteral(" · ") + tr("no fault injection");
    }
    m_band->setCluster(session.cluster(), detail);
    m_band->setPerson(session.person(), session.roleWord());
    showHealth();
}

void MainWindow::openPlace(const QString& id) {
    // While the story is told it stands in for the timeline, but never for a payment that somebody chose.
    const bool timeline = id == QLatin1String("timeline");
    if (timeline && m_firstRun->active() && !m_firstRun->givesWay()) {
        m_places->setCurrent(QStringLiteral("story"));
        m_rail->setCurrent(QStringLiteral("timeline"));
        return;
    }
    if (!m_places->place(id) || !m_rail->items().contains(id)) {
        if (id != QLatin1String("watch")) openPlace(QStringLiteral("watch"));
        return;
    }
    m_places->setCurrent(id);
    m_rail->setCurrent(id);
    showHealth();  // the badge stands beside what the place has just counted
}

void MainWindow::newPayment() {
    if (!m_live) return;
    auto* dialog = new NewPaymentDialog(context(), m_host->info().shape.protocol, this, m_lastPaid);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &NewPaymentDialog::submitted, this, &MainWindow::sayOutcome);
    connect(dialog, &QDialog::accepted, this, [this, dialog] { m_lastPaid = dialog->accounts(); });
    connect(dialog, &NewPaymentDialog::fileWanted, this, &MainWindow::chooseFile);
    connect(dialog, &NewPaymentDialog::scheduled, this, [this](const QString& reference, const QString& day) {
        offer(tr("%1 is kept, and paid on %2.").arg(reference, day), theme::Glyph::Clock, tr("Show it"), [this] { m_parts->navigator.run(QStringLiteral("money.parked")); });
    });
    dialog->open();
}

void MainWindow::offer(const QString& text, theme::Glyph glyph, const QString& action, std::function<void()> act) {
    m_offered = std::move(act);
    m_notice->say(text, glyph, action);
}

// The dialog has closed when the participants vote: what came of the payment is told here, wherever one is by then, with the way to it.
void MainWindow::sayOutcome(const base::Xid& xid) {
    auto* waiting = new QObject(m_notice);
    const auto look = [this, xid, waiting] {
        const auto t = m_parts->feed.newest().find(xid);
        // Decided is not done: whoever decided may be gone before anybody heard of it.
        // And asking is not being stuck: others may be about to finish it.
        const bool stuck = t && t->state == view::PaymentState::blocked && t->stuck(m_parts->feed.liveHlc());
        if (!t || (t->open() && t->decision != events::Outcome::abort && !stuck)) return;
        disconnect(&m_parts->feed, nullptr, waiting, nullptr);
        waiting->deleteLater();
        const QString reference = feed::referenceText(*t), why = feed::said(view::why_aborted(*t));
        const bool aborted = t->decision == events::Outcome::abort || t->state == view::PaymentState::aborted;
        if (!aborted && t->state == view::PaymentState::blocked)
            return offer(tr("%1 is stuck.").arg(reference), theme::Glyph::Blocked, tr("Settle it"), [this, xid] { m_parts->navigator.openPayment(QStringLiteral("desk"), xid); });
        if (!aborted && m_places->current() == QLatin1String("timeline")) return;  // there it is in front
        if (!aborted) return offer(tr("%1 has committed.").arg(reference), theme::Glyph::Check, tr("Show it"), [this, xid] { m_parts->navigator.openPayment(QStringLiteral("timeline"), xid); });
        offer(why.isEmpty() ? tr("%1 was aborted.").arg(reference) : tr("%1 was aborted: %2.").arg(reference, why), theme::Glyph::Aborted, tr("Show it"),
              [this, xid] { m_parts->navigator.openPayment(QStringLiteral("timeline"), xid); });
    };
    constexpr int soon_ms = 10'000;
    QTimer::singleShot(soon_ms, waiting, [this, xid, waiting] {
        waiting->deleteLater();
        const auto t = m_parts->feed.newest().find(xid);
        if (t && t->open() && t->decision == events::Outcome::commit)
            offer(tr("%1 is decided: COMMIT. Not every branch has confirmed it yet.").arg(feed::referenceText(*t)), theme::Glyph::Committing, tr("Show it"), [this, xid] { m_parts->navigator.openPayment(QStringLiteral("timeline"), xid); });
    });
    connect(&m_parts->feed, &feed::Feed::advanced, waiting, look);
    connect(&m_parts->feed, &feed::Feed::secondPassed, waiting, look);
    look();
}

void MainWindow::copyTicket() {
    const auto t = m_parts->feed.view().find(m_parts->selection.xid());
    if (!t) return;
    widgets::copyText(feed::ticketText(context(), t->xid));
    m_notice->say(tr("The ticket text of %1 is on the clipboard.").arg(feed::referenceText(*t)));
}

void MainWindow::saveLayout() {
    m_layout->save();
    QStringList torn;
    for (const QString& id : m_rail->items())
        if (m_places->isTornOff(id)) torn << id;
    m_layout->saveTornOff(torn);
    if (m_live && m_rail->items().contains(m_places->current())) QSettings().setValue(QStringLiteral("window/place"), m_places->current());
}

void MainWindow::closeNow() {
    m_closeSure = true;
    close();
}

// The cluster goes with its window; what is in doubt then stays so, and nobody can settle it.
bool MainWindow::leavesInDoubt() const {
    if (!m_live || !m_options.connectTarget.isEmpty() || m_options.databases || m_parts->feed.outOfTouch()) return false;
    const auto counters = m_parts->feed.newest().counters(m_parts->feed.liveHlc());
    return counters.stuck + counters.blocked + counters.not_delivered > 0;
}

void MainWindow::askToClose() {
    if (findChild<QDialog*>(QStringLiteral("closeDialog"))) return;
    const auto counters = m_parts->feed.newest().counters(m_parts->feed.liveHlc());
    auto* dialog = new widgets::DialogFrame(m_parts->session.environment(), m_parts->session.cluster(), tr("Stop the cluster?"), this);
    dialog->setObjectName(QStringLiteral("closeDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    const auto open = std::max({counters.stuck, counters.blocked, counters.not_delivered});
    dialog->addWords(tr("It runs in this window and ends with it. %1, with what is on hold and locked, until it is started again. Whoever else is connected to it loses it.")
                         .arg(feed::counted(open, tr("1 payment stays in doubt"), tr("%1 payments stay in doubt"))));
    dialog->setSafeButton(tr("Keep the cluster running"));
    dialog->setActButton(tr("Stop the cluster"), false);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog] {
        dialog->accept();
        closeNow();
    });
    dialog->open();
}

void MainWindow::closeEvent(QCloseEvent* event) {
    if (m_closing) {
        event->ignore();
        return;
    }
    if (!m_closeSure && m_parts->file.busy()) {
        event->ignore();
        askToLeaveFile();
        return;
    }
    if (!m_closeSure && m_parts->executor.ordersToGo() > 0) {
        event->ignore();
        askToLeaveOrders();
        return;
    }
    if (!m_closeSure && leavesInDoubt()) {
        event->ignore();
        askToClose();
        return;
    }
    saveLayout();
    m_places->bringAllBack();
    m_closing = true;
    // The nodes make durable what they hold; the window says so instead of freezing, and goes when they are done.
    if (m_options.connectTarget.isEmpty()) m_startPage->showStarting(tr("Stopping the cluster"), tr("The nodes end in order; everything acknowledged is on disk."));
    else m_startPage->showStarting(tr("Closing"), tr("The cluster at %1 runs on.").arg(m_options.connectTarget));
    showStartPage();
    m_traffic->setClient(nullptr);
    m_parts->feed.detach();
    m_parts->executor.setClient(nullptr);
    if (m_host->busy()) {
        // Still starting: stop as soon as that is over.
        connect(m_host, &ClusterHost::started, m_host, &ClusterHost::stop);
        connect(m_host, &ClusterHost::failed, this, [] { QCoreApplication::exit(0); });
    } else {
        m_host->stop();
    }
    event->ignore();
}

}  // namespace indoubt::console::shell
