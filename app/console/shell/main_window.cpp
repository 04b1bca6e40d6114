// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/main_window.h"

#include <QApplication>
#include <QCloseEvent>
#include <QPointer>
#include <QScreen>
#include <QThread>
#include <QTimer>

#include "cluster/config/options.h"
#include "feed/text/wording.h"
#include "shell/cluster_commands.h"
#include "shell/clusters/cluster_switcher.h"
#include "shell/dialogs/close_guard.h"
#include "shell/dialogs/payment_entry.h"
#include "shell/dialogs/user_menu.h"
#include "shell/file_opener.h"
#include "shell/frame/menu_bar.h"
#include "shell/frame/place_stack.h"
#include "shell/reports/report_commands.h"
#include "shell/sandbox_restart.h"
#include "shell/startup/appearance.h"
#include "shell/startup/gui_stats.h"
#include "shell/startup/stored_filters.h"
#include "shell/tour/drill.h"
#include "shell/tour/first_steps.h"
#include "shell/view_snapshot.h"
#include "shell/window_commands.h"
#include "shell/xa/databases_window.h"
#include "ui/widgets/environment_band.h"
#include "view/queries/demo_accounts.h"

namespace indoubt::console::shell {

MainWindow::MainWindow(const Options& options, QWidget* parent)
    : QMainWindow(parent), m_language(options.languageGiven ? options.language : rememberedLanguage()), m_parts(std::make_unique<Parts>()) {
    m_parts->feed.setMemory(static_cast<std::size_t>(options.memoryMb) * 1'000'000);
    applyTheme(options);
    migratePinnedFilters();
    shell::speak(m_language);
    m_stats = new GuiStats(this);
    for (const auto& [name, role] : {std::pair{"operator", feed::Role::Operator}, {"support", feed::Role::Support}, {"trainer", feed::Role::Trainer}})
        if (options.role == QLatin1String(name)) m_parts->session.setRole(role);
    m_cluster = new ClusterConnection(options, *m_parts, this);
    const auto showDatabases = [this](const Options& chosen) {
        if (!chosen.saved) return emit databasesReached(chosen);
        // It was chosen in this window, which stays so that the user can switch back.
        openDatabases({}, host()->connection());
        switchTo(optionsToChoose(chosen));
    };
    connect(m_cluster, &ClusterConnection::databasesReached, this, showDatabases, Qt::QueuedConnection);
    connect(m_cluster, &ClusterConnection::started, this, &MainWindow::onStarted);
    connect(m_cluster, &ClusterConnection::clientChanged, &m_parts->traffic, &feed::Traffic::setClient);
    m_closeGuard = new CloseGuard(*m_parts, *m_cluster, this);
    m_lasting = children();
    build({});
    setMinimumSize(640, 400);
    // The design's size where the screen has it: a window taller than its screen would hide the time bar.
    resize(QSize(1440, 900).boundedTo(screen()->availableSize() - QSize(8, 40)).expandedTo(minimumSize()));
    m_workspace->restoreLayout();
    m_cluster->offerOrStart();
    if (!options.invitation.isEmpty()) QTimer::singleShot(0, this, [this, file = options.invitation] { findChild<ClusterSwitcher*>()->connectTo(file); });
}

MainWindow::~MainWindow() {
    m_workspace.reset();
    m_parts->feed.detach();
    m_parts->traffic.setClient(nullptr);
    // Places look at the parts until their very end.
    delete takeCentralWidget();
    m_parts->executor.setClient(nullptr);
}

// The palette lists commands in the order in which they are registered here.
void MainWindow::build(const NewPaymentDialog::Accounts& lastPaid) {
    m_workspace = std::make_unique<Workspace>(*m_parts, *m_cluster, this);
    Workspace& workspace = *m_workspace;
    m_parts->traffic.addCommands(&workspace);
    new ClusterCommands(context(), this);
    new Drill(context(), this);
    // The restart waits until the dialog has returned, because it deletes the dialog.
    connect(new SandboxRestart(*m_parts, *m_cluster, this), &SandboxRestart::confirmed, this,
            [this](const std::string& protocol) { QTimer::singleShot(0, this, [this, protocol] { restartSandbox(protocol); }); });
    new ReportCommands(context(), workspace.timeLink(), this);

    auto* clusters = new ClusterSwitcher(context(), *m_cluster, this);
    connect(clusters, &ClusterSwitcher::chosen, this, [this](const Options& options) {
        // The switch waits until the dialog or menu has returned, because it deletes them.
        m_closeGuard->leave([this, options] { QTimer::singleShot(0, this, [this, options] { switchTo(options); }); });
    });
    connect(clusters, &ClusterSwitcher::backgroundWanted, this, [this] {
        if (m_parts->file.busy() || m_parts->executor.ordersToGo() > 0) return m_parts->navigator.say(tr("Wait until the import or the bulk action has finished."), true);
        m_cluster->handOver([this] { switchTo(Options(m_cluster->options())); });
    });
    auto* files = new FileOpener(*m_parts, *m_cluster, *clusters, workspace);
    m_paymentEntry = new PaymentEntry(context(), workspace.notice(), places(), lastPaid, &workspace);
    connect(m_paymentEntry, &PaymentEntry::fileWanted, files, &FileOpener::chooseFile);
    connect(workspace.firstSteps(), &FirstSteps::paymentWanted, this, [this](bool deposit) { m_paymentEntry->open(host()->info().shape.protocol)->shorten(deposit); });
    auto* commands = new WindowCommands(context(), *m_cluster, workspace);
    commands->addCommands(m_paymentEntry, files, m_language);
    commands->addShortcuts();
    connect(commands, &WindowCommands::languageChosen, this, &MainWindow::chooseLanguage);
    workspace.band()->setPersonMenu(new UserMenu(context(), this));
    auto* menus = new MenuBar(context(), this);
    connect(menus, &MenuBar::aboutToListClusters, clusters, &ClusterSwitcher::listRecent);
    setMenuBar(menus);
}

void MainWindow::removeWorkspace(bool sameLanguage) {
    m_parts->navigator.disconnect();
    m_workspace.reset();
    delete takeCentralWidget();
    QList<QPointer<QObject>> old;
    for (QObject* child : children())
        if (!m_lasting.contains(child) && !(sameLanguage && child->property("needsNoCluster").toBool())) old << child;
    for (const auto& child : old) delete child.data();
}

void MainWindow::onStarted() {
    m_workspace->showCluster();
    m_workspace->openStartPlace();
    if (!std::exchange(m_tornOffRestored, true)) m_workspace->restoreTornOff();
    if (context().session->environment() == theme::Environment::Production)
        connect(&m_parts->feed, &feed::Feed::secondPassed, m_workspace.get(), [this, warned = false]() mutable {
            if (warned || !view::has_demo_accounts(m_parts->feed.newest())) return;  // The accounts may arrive after many seconds.
            warned = true;
            m_parts->navigator.say(feed::errorText(base::failed_precondition(cluster::demo_accounts_warning())), true);
        });
    emit becameLive();
}

// Another cluster has other nodes, accounts and payments, so the workspace is built again.
void MainWindow::replaceCluster(const std::function<void()>& replace) {
    m_workspace->saveLayout();
    places()->bringAllBack();
    m_tornOffRestored = false;
    m_parts->traffic.setClient(nullptr);
    m_parts->selection.clear();
    m_parts->selection.selectAccount({}, {});
    m_parts->selection.setStory(nullptr, false);
    replace();
    removeWorkspace(true);
    m_parts->feed.forget();
    build({});
    if (!isFullScreen()) m_workspace->restoreLayout();  // which would leave full screen
    m_cluster->showProgress();
}

void MainWindow::switchTo(const Options& options) {
    if (!m_cluster->closing() && !host()->busy()) replaceCluster([&] { m_cluster->switchTo(options); });
}

void MainWindow::restartSandbox(const std::string& protocol) {
    if (m_cluster->closing() || !m_cluster->live()) return;
    replaceCluster([&] { m_cluster->restartWith(protocol); });
    const auto problem = std::make_shared<QString>();
    connect(m_cluster, &ClusterConnection::restartFailed, m_workspace.get(), [problem](const base::Error& error) { *problem = feed::errorText(error); });
    connect(this, &MainWindow::becameLive, m_workspace.get(), [this, problem] {
        m_parts->navigator.open(QStringLiteral("watch"));
        const QString running = tr("The sandbox runs %1.").arg(feed::qs(host()->info().shape.protocol.name));
        m_parts->navigator.say(problem->isEmpty() ? running : *problem + u' ' + running, !problem->isEmpty());
    }, Qt::SingleShotConnection);
}

// The change waits until the menu or palette that asked for it has returned, because it deletes them.
void MainWindow::chooseLanguage(Language language) {
    if (m_parts->executor.ordersToGo() > 0) return m_parts->navigator.say(tr("Cannot change the language while a bulk action is running."), true);
    rememberLanguage(language);
    if (QThread::currentThread()->loopLevel() > 1) QTimer::singleShot(10, this, [this, language] { chooseLanguage(language); });
    else QTimer::singleShot(0, this, [this, language] { speak(language); });
}

void MainWindow::speak(Language language) {
    if (m_cluster->closing()) return;
    m_language = language;
    shell::speak(language);
    const ViewSnapshot snapshot(*m_workspace);
    const auto lastPaid = m_paymentEntry->lastAccounts();

    removeWorkspace(false);
    build(lastPaid);
    snapshot.restore(*m_workspace, *m_cluster, context());
}

void MainWindow::closeNow() { m_closeGuard->closeWithoutAsking(); }

// The window stays open while the nodes make their state durable; the application exits when they have stopped.
void MainWindow::closeEvent(QCloseEvent* event) {
    event->ignore();
    if (m_cluster->closing() || !m_closeGuard->mayClose()) return;
    m_workspace->saveLayout();
    places()->bringAllBack();
    m_cluster->shutDown();
}

}  // namespace indoubt::console::shell
