// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/xa/databases_window.h"

#include <QActionGroup>
#include <QApplication>
#include <QMenu>
#include <QMenuBar>
#include <QProcess>
#include <QScreen>
#include <QSettings>
#include <QShortcut>
#include <QStandardPaths>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "client/report/own_decisions.h"
#include "cluster/xa/xid.h"
#include "feed/text/wording.h"
#include "places/xa/attach_dialog.h"
#include "places/xa/pages.h"
#include "shell/help/manual_window.h"
#include "shell/help/preferences_dialog.h"
#include "shell/startup/appearance.h"
#include "shell/startup/cluster_host.h"
#include "shell/startup/zoom.h"
#include "shell/xa/database_reports.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/environment_band.h"
#include "xa/drill/stuck.h"
#include "xa/takeover/takeover.h"

namespace indoubt::console::shell {

namespace {

std::vector<databases::AttachedServer> attachedServers() {
    const auto attached = databases::Attached::read(databases::Attached::file());
    return attached ? attached->servers() : std::vector<databases::AttachedServer>();
}

bool hasServers(const QString& environment) {
    return std::ranges::count(attachedServers(), environment.toStdString(), &databases::AttachedServer::environment) > 0;
}

// The one that was asked for, or production, or else the first that has a server.
QString initialEnvironment(const Options& options) {
    if (options.environmentGiven) return options.environment;
    const auto servers = attachedServers();
    const QString production = QStringLiteral("production");
    return servers.empty() || hasServers(production) ? production : QString::fromStdString(servers.front().environment);
}

}  // namespace

DatabasesWindow::DatabasesWindow(Options options, QWidget* parent) : QMainWindow(parent), m_options(std::move(options)) {
    applyTheme(m_options);
    if (!m_options.languageGiven) m_options.language = rememberedLanguage();
    speak(m_options.language);
    setMinimumSize(900, 520);
    resize(QSize(1440, 900).boundedTo(screen()->availableSize() - QSize(8, 40)).expandedTo(minimumSize()));
    restoreGeometry(QSettings().value(QStringLiteral("databases/geometry")).toByteArray());

    const auto key = [this](const char* sequence, const auto& action) {
        connect(new QShortcut(QKeySequence(QLatin1String(sequence)), this), &QShortcut::activated, this, action);
    };
    key("Ctrl+Q", [this] { close(); });
    const auto showManual = [this] { ManualWindow::open(this, QStringLiteral("databases")); };
    key("F1", showManual);
    menuBar()->addMenu(tr("&File"))->addAction(tr("Quit") + QStringLiteral("\tCtrl+Q"), this, &QWidget::close);
    QMenu* help = menuBar()->addMenu(tr("&Help"));
    help->addAction(tr("Manual") + QStringLiteral("\tF1"), this, showManual);
    help->addAction(tr("Keyboard shortcuts"), this, &DatabasesWindow::showShortcuts);
    help->addAction(tr("About Indoubt"), this, [this] { showAbout(this); });
    key("F11", [this] { setWindowState(windowState() ^ Qt::WindowFullScreen); });
    for (const auto& [sequence, direction] : {std::pair{"Ctrl++", 1}, {"Ctrl+=", 1}, {"Ctrl+-", -1}, {"Ctrl+0", 0}})
        key(sequence, [step = direction] { changeZoom(step); });
    connect(&m_permissionTimer, &QTimer::timeout, this, &DatabasesWindow::readPermissions);

    showEnvironment(initialEnvironment(m_options));
    if (!hasServers(m_environment) && m_monitor->whyNotConfigure().isEmpty()) QTimer::singleShot(0, this, &DatabasesWindow::attach);
}

DatabasesWindow::~DatabasesWindow() {
    QSettings().setValue(QStringLiteral("databases/geometry"), saveGeometry());
    delete takeCentralWidget();
}

QString DatabasesWindow::dataDirectory() const {
    if (!m_options.dataDirectory.isEmpty()) return m_options.dataDirectory;
    if (m_practice && m_environment == QLatin1String("drill"))
        return QString::fromStdString((m_practice->logs().parent_path() / "indoubt").string());  // it is removed with the servers
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/indoubt/databases-") + m_environment;
}

void DatabasesWindow::showEnvironment(const QString& environment) {
    delete takeCentralWidget();
    m_pages = nullptr;
    m_service.reset();
    m_serviceError.reset();
    m_environment = environment;
    m_session.setCluster(environmentOf(environment.toStdString()), {}, false);
    const bool connects = !m_options.connectTarget.isEmpty();
    if (connects || m_options.role == QLatin1String("viewer")) setReadOnly();  // a daemon has yet to confirm the token's permissions

    const auto open = [name = environment.toStdString(), directory = std::filesystem::path(dataDirectory().toStdString())] {
        return recovery::open_with_takeover({.environment = name, .ask_clusters = report::own_decisions()}, {directory});
    };
    m_monitor = std::make_unique<xa::Monitor>(m_session, open);
    m_service = std::make_unique<ClusterHost>();
    connect(m_service.get(), &ClusterHost::failed, this, [this](const base::Error& error) {
        m_serviceError = error;
        showServiceProblem();
    });
    if (connects) {
        connect(m_service.get(), &ClusterHost::started, this, &DatabasesWindow::readPermissions);
        const auto recordOpened = [this] {
            if (m_service->client()) readPermissions();
        };
        connect(m_monitor.get(), &xa::Monitor::changed, this, recordOpened, Qt::SingleShotConnection);
        m_permissionTimer.start(5000);
        m_service->start(m_options);
    } else {
        connect(m_monitor.get(), &xa::Monitor::changed, this, &DatabasesWindow::startService);
    }
    build();
}

// An environment without servers gets no service, so that looking at an empty window creates no data directory.
void DatabasesWindow::startService() {
    if (!m_monitor->snapshot() || m_monitor->snapshot()->servers.empty()) return;
    disconnect(m_monitor.get(), &xa::Monitor::changed, this, &DatabasesWindow::startService);
    Options options = m_options;
    options.environment = m_environment;
    options.dataDirectory = dataDirectory();
    m_service->start(options, m_monitor->recovery());
}

void DatabasesWindow::setReadOnly() {
    view::Users users;
    users.you.name = m_session.actor();
    m_session.setUsers(users);
}

// Without an answer, the token may have been revoked, so the window is read-only until the daemon answers again. It also stays read-only
// if the daemon has another decision record, because the window could then contradict that daemon's decisions.
void DatabasesWindow::readPermissions() {
    if (!m_service->client()) return m_service->start(m_options);
    if (!m_monitor->recovery() || std::exchange(m_readingPermissions, true)) return;
    const std::string mark = cluster::service_mark(m_service->info().shape.identity);
    m_calls.start([this, client = m_service->client(), record = m_monitor->recovery(), mark] {
        const auto marked = record->position(mark);
        const auto take = [this, users = client->people(), shared = marked && !marked->empty()] {
            m_readingPermissions = false;
            m_otherRecord = !shared;
            m_serviceError = users ? std::nullopt : std::optional(users.error());
            if (users) m_session.setUsers(*users);
            if (m_serviceError || m_otherRecord || m_options.role == QLatin1String("viewer")) setReadOnly();
            showServiceProblem();
        };
        QMetaObject::invokeMethod(this, take, Qt::QueuedConnection);
    });
}

void DatabasesWindow::showServiceProblem() {
    if (!m_serviceError && m_otherRecord)
        return m_pages->setServiceProblem(
            tr("The daemon at %1 keeps its own decision record, so this window is read-only and shows only the servers that you have "
               "attached. To resolve a transaction through that daemon, use indoubtctl tx resolve.")
                .arg(m_options.connectTarget));
    if (!m_serviceError) return m_pages->setServiceProblem({});
    const QString consequence =
        m_options.connectTarget.isEmpty()
            ? tr("The background service did not start, so this window sends no alerts and saves no reports. You can still resolve "
                 "transactions.")
            : tr("The daemon at %1 has not confirmed your permissions, so this window is read-only.").arg(m_options.connectTarget);
    m_pages->setServiceProblem(consequence + u' ' + feed::errorText(*m_serviceError));
}

// Texts are translated when widgets are built, so a change of language calls this again.
void DatabasesWindow::build() {
    const QString page = m_pages ? m_pages->current() : QStringLiteral("transactions");
    delete takeCentralWidget();
    const view::Users users = m_session.people();
    m_session.setCluster(m_session.environment(), tr("Databases"), false);
    m_session.setUsers(users);
    setWindowTitle(widgets::titleText(widgets::EnvironmentBand::environmentWord(m_session.environment()) + u' ' + m_session.cluster()));
    m_pages = new xa::Pages(*m_monitor, this);
    setCentralWidget(m_pages);
    m_pages->band()->setPersonMenu(makeMenu());
    m_pages->open(page);
    new DatabaseReports(*m_service, m_session, m_pages);
    connect(m_pages, &xa::Pages::attachRequested, this, &DatabasesWindow::attach);
    connect(m_pages->notice(), &widgets::Notice::actionTriggered, this, [this] { openDatabases(m_otherEnvironment); });
    showServiceProblem();
}

QMenu* DatabasesWindow::makeMenu() {
    auto* menu = new QMenu(m_pages);
    QActionGroup* group = nullptr;
    const auto beginGroup = [&] {
        menu->addSeparator();
        group = new QActionGroup(menu);
    };
    const auto add = [&](const QString& label, bool checked, const auto& action) {
        QAction* item = group->addAction(menu->addAction(label, this, action));
        item->setCheckable(true);
        item->setChecked(checked);
    };
    beginGroup();
    for (const auto& [choice, label] : {std::pair{theme::ThemeChoice::System, tr("Theme: system")},
                                        {theme::ThemeChoice::Light, tr("Theme: light")},
                                        {theme::ThemeChoice::Dark, tr("Theme: dark")}})
        add(label, theme::Theme::installed()->choice() == choice, [chosen = choice] { chooseTheme(chosen); });
    beginGroup();
    for (const auto& [language, label] : {std::pair{Language::System, tr("Language: system")},
                                          {Language::English, QStringLiteral("English")},
                                          {Language::Chinese, QStringLiteral("简体中文")}})
        add(label, m_options.language == language, [this, chosen = language] {
            rememberLanguage(m_options.language = chosen);
            speak(chosen);
            QTimer::singleShot(0, this, &DatabasesWindow::build);  // which deletes this menu
        });
    beginGroup();
    for (const auto& [zone, label] : {std::pair{feed::Zone::Local, tr("Time zone: local")}, {feed::Zone::Utc, tr("Time zone: UTC")}})
        add(label, m_session.zone() == zone, [this, chosen = zone] { m_session.setZone(chosen); });
    menu->addSeparator();
    menu->addAction(tr("Keyboard shortcuts"), this, &DatabasesWindow::showShortcuts);
    menu->addAction(tr("Quit"), this, &QWidget::close);
    return menu;
}

void DatabasesWindow::showShortcuts() {
    auto* dialog = new widgets::DialogFrame(tr("Keyboard shortcuts"), this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    auto* list = new xa::FactList("xa.shortcuts", dialog);
    list->layout()->setContentsMargins({});
    list->setLines(xa::Pages::shortcuts());
    dialog->body()->addWidget(list);
    dialog->setSafeButton(tr("Close"));
    dialog->open();
}

void DatabasesWindow::attach() {
    auto* dialog = new xa::AttachDialog(m_environment, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        if (dialog->practice()) m_practice = dialog->practice();
        if (dialog->environment() == m_environment) return m_monitor->refresh();
        if (!hasServers(m_environment) && m_options.connectTarget.isEmpty()) return showEnvironment(dialog->environment());
        m_otherEnvironment = dialog->environment();
        m_pages->notice()->keep(tr("That server belongs to another environment, which opens in a separate window."), theme::Glyph::InDoubt,
                                tr("Open window"));
    });
    dialog->open();
}

void openDatabases(const QString& environment, const client::Connection& daemon) {
    QStringList arguments{daemon.target.empty() ? QStringLiteral("--databases") : QString::fromStdString("--connect=" + daemon.target)};
    if (!daemon.token_file.empty()) arguments << QString::fromStdString("--token-file=" + daemon.token_file);
    if (!environment.isEmpty()) arguments << QStringLiteral("--environment") << environment;
    QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
    variables.remove(QStringLiteral("INDOUBT_CONNECT"));  // it names the cluster of this window
    QProcess process;
    process.setProgram(QCoreApplication::applicationFilePath());
    process.setArguments(arguments);
    process.setProcessEnvironment(variables);
    process.startDetached();
}

}  // namespace indoubt::console::shell
