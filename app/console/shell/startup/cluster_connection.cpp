// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/cluster_connection.h"

#include <QCoreApplication>
#include <QDir>
#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/time_zone.h"
#include "client/api/sharing.h"
#include "engine/commit/machine.h"
#include "events/event.h"
#include "feed/queries/vote_time.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/startup/background.h"
#include "shell/startup/start_page.h"
#include "view/fold/xa.h"

namespace indoubt::console::shell {

ClusterConnection::ClusterConnection(Options options, Parts& parts, QObject* parent)
    : QObject(parent), m_options(std::move(options)), m_parts(parts), m_host(new ClusterHost(this)) {
    const auto environment = environmentOf(m_options.environment.toStdString());
    parts.session.setCluster(environment, m_options.clusterName.isEmpty() ? tr("Local sandbox") : m_options.clusterName,
                             environment == theme::Environment::Sandbox || environment == theme::Environment::Drill);
    connect(m_host, &ClusterHost::started, this, &ClusterConnection::attach);
    connect(m_host, &ClusterHost::failed, this, [this](const base::Error& error) {
        if (m_fallback && !m_closing) {
            m_options = *std::exchange(m_fallback, std::nullopt);
            emit restartFailed(error);
            return start();
        }
        m_failure = error;
        showProgress();
    });
    connect(m_host, &ClusterHost::handedOver, this, &ClusterConnection::endHandOver);
    connect(&parts.feed, &feed::Feed::secondPassed, this, [this] { m_sharingPoller.poll(); });
    // quit() would ask the window again, which refuses while it is closing.
    connect(m_host, &ClusterHost::stopped, this, [this] { m_closing ? QCoreApplication::exit(0) : offerOrStart(); });
}

void ClusterConnection::setStartPage(StartPage* page) {
    m_page = page;
    connect(page, &StartPage::retryRequested, this, &ClusterConnection::start);
    connect(page, &StartPage::elsewhereRequested, this, &ClusterConnection::openElsewhere);
    connect(page, &StartPage::oneMoreRequested, this, &ClusterConnection::start);
    const auto open = [this](const client::SavedContext& saved) {
        m_options = shell::optionsFor(saved, m_options);
        start();
    };
    connect(page, &StartPage::chosen, this, open);
    connect(page, &StartPage::watchRequested, this, [this, open] { open({{}, {}, m_host->dataDirectory().toStdString()}); });
    connect(page, &StartPage::forgetRequested, this, &ClusterConnection::forget);
    connect(page, &StartPage::commandRequested, &m_parts.navigator, &feed::Navigator::run);
}

// Running clusters are offered first, because a second one would hide them from tools that look for the only cluster.
void ClusterConnection::offerOrStart() {
    const bool afterFailure = std::exchange(m_failure, std::nullopt).has_value();  // The user is then looking for another cluster.
    const QString background = backgroundDirectory();
    const QString own = m_options.dataDirectory.isEmpty() ? defaultDataDirectory() : m_options.dataDirectory;
    const bool meansBackground =
        !afterFailure && !m_options.choose && bundled() && (!m_options.ownCluster || QDir(own) == QDir(background));
    if (meansBackground && daemonOn(background) != 0) m_options = shell::optionsFor({{}, {}, background.toStdString()}, m_options);
    if (m_options.choose || (bundled() && !m_options.ownCluster)) m_choices = knownClusters();
    m_options.choose || (m_choices && (!m_choices->list.empty() || !m_choices->problem.empty())) ? showProgress() : start();
}

void ClusterConnection::start() {
    m_failure.reset();
    m_choices.reset();
    showProgress();
    m_host->start(m_options);
}

void ClusterConnection::openElsewhere() {
    if (bundled()) return m_parts.navigator.run(QStringLiteral("cluster.directory"));
    m_options = optionsToChoose(m_options);
    m_options.choose = m_options.ownCluster = false;
    offerOrStart();
}

void ClusterConnection::forget(const std::string& name) {
    m_parts.executor.background(
        this, {}, [name] { return client::remove_context(name); },
        [this](const base::Result<>& removed) {
            if (!removed) m_parts.navigator.say(feed::errorText(removed.error()), true);
            emit savedChanged();
            if (!choosing()) return;
            m_choices = knownClusters();
            showProgress();
        });
}

void ClusterConnection::remember() {
    client::SavedContext saved = m_options.saved.value_or(bundled() ? client::SavedContext{{}, {}, m_host->dataDirectory().toStdString()}
                                                                    : client::SavedContext{{}, m_host->connection()});
    if (saved.name.empty()) saved.name = m_host->info().shape.name;
    saved.environment = m_host->info().shape.environment;
    m_parts.executor.background(
        this, {}, [saved] { return client::remember_context(saved); },
        [this](const base::Result<>& remembered) {
            if (!remembered && m_options.saved) m_parts.navigator.say(feed::errorText(remembered.error()), true);
            emit savedChanged();
        });
}

void ClusterConnection::showProgress() {
    const auto usesOurData = [](const KnownCluster& cluster) {
        std::error_code error;
        return std::filesystem::equivalent(cluster.directory, defaultDataDirectory().toStdString(), error) && !error;
    };
    const QString target = m_options.remote();
    if (m_failure)
        m_page->showFailure(*m_failure, target, m_host->dataDirectory(), m_host->heldBy().has_value(), m_host->findings());
    else if (choosing())
        m_page->showChoices(*m_choices, std::ranges::any_of(m_choices->list, usesOurData));
    else if (m_afterHandOver)
        m_page->showStarting(tr("Moving the cluster to the background"), tr("It restarts from its logs, which takes a moment."));
    else if (m_closing && bundled())
        m_page->showStarting(tr("Stopping the cluster"), tr("The nodes are shutting down. All acknowledged data is on disk."));
    else if (m_closing)
        m_page->showStarting(tr("Closing"), tr("The cluster at %1 keeps running.").arg(target));
    else if (bundled())
        m_page->showStarting(tr("Starting the cluster"), tr("The coordinator and the participants are reading their logs."));
    else
        m_page->showStarting(tr("Connecting to %1").arg(target), tr("Waiting for the cluster to respond."));
    emit progressShown();
}

void ClusterConnection::nameCluster() {
    const auto& info = m_host->info();
    m_parts.session.setEndsWithWindow(bundled());
    feed::setVoteTime(m_parts.session, info.prepare_timeout_ms);
    m_parts.session.setCluster(environmentOf(info.shape.environment), feed::localized(events::stored_name(info.shape.name)),
                               info.faults_allowed);
}

void ClusterConnection::attach() {
    m_fallback.reset();
    if (view::has_databases(m_host->info().shape)) {
        Options options = m_options;
        options.environment = feed::exact(m_host->info().shape.environment);
        options.environmentGiven = true;
        return emit databasesReached(options);
    }
    const auto zone = base::set_business_zone(m_host->info().time_zone);
    nameCluster();
    m_parts.executor.setClient(m_host->client());
    m_parts.feed.attach(m_host->client());
    emit clientChanged(m_host->client());
    m_parts.people.read();
    readSharing();
    m_parts.file.ask();  // another cluster may know other payments of the open file
    m_live = true;
    emit started();
    if (!zone) m_parts.navigator.say(feed::errorText(zone.error()), true);
    if (!m_original) remember();
}

void ClusterConnection::readSharing() {
    m_sharingPoller.restart();
    if (!m_parts.executor.hasClient()) return;
    m_parts.executor.run(this, {}, &client::get_sharing, m_sharingPoller.call([this](const base::Result<rpcs::Sharing>& sharing) {
        if (!sharing || (sharing->address == m_sharing.address && sharing->problem.english() == m_sharing.problem.english())) return;
        m_sharing = *sharing;
        emit sharingChanged();
    }));
}

void ClusterConnection::handOver(std::function<void()> then) {
    if (!m_live || !bundled()) return;
    if (const auto program = daemonProgram(); !program) return m_parts.navigator.say(feed::errorText(program.error()), true);
    m_afterHandOver = std::move(then);
    m_live = false;
    detach();
    m_host->handOver(m_options.memoryMb);
}

void ClusterConnection::endHandOver(const QString& problem) {
    const auto then = std::exchange(m_afterHandOver, nullptr);
    if (problem.isEmpty()) {
        m_options = shell::optionsFor({{}, {}, m_host->dataDirectory().toStdString()}, m_options);
        return then();
    }
    const auto report = [this, problem] {
        m_parts.navigator.say(tr("The cluster could not move to the background, and still runs in this window. %1").arg(problem), true);
    };
    connect(this, &ClusterConnection::started, this, report, Qt::SingleShotConnection);
    start();
}

void ClusterConnection::detach() {
    m_sharingPoller.restart();
    m_sharing = {};
    m_failure.reset();
    showProgress();
    emit clientChanged(nullptr);
    m_parts.feed.detach();
    m_parts.executor.setClient(nullptr);
}

void ClusterConnection::restart() {
    m_live = false;
    detach();
    m_host->stop();
}

Options ClusterConnection::originalOptions() const {
    if (m_original) return *m_original;
    Options options = m_options;
    options.dataDirectory = m_host->dataDirectory();
    options.protocol = m_host->info().shape.protocol.name;
    options.freshStory = options.choose = false;
    options.ownCluster = true;
    options.saved.reset();
    return options;
}

Options ClusterConnection::optionsFor(const std::string& protocol) const {
    Options options = originalOptions();
    if (protocol == options.protocol) return options;
    const auto found = commit::find_protocol(protocol);
    options.dataDirectory += QStringLiteral("/protocols/") + QString::fromStdString(protocol);
    options.protocol = protocol;
    options.faults = found.ok() && (*found)->declared.keepers == commit::Keepers::managers ? 1 : 0;
    options.protocolGiven = options.faultsGiven = true;
    options.participantsGiven = false;
    return options;
}

void ClusterConnection::restartWith(const std::string& protocol) {
    m_original = originalOptions();
    m_fallback = optionsFor(m_host->info().shape.protocol.name);
    m_options = optionsFor(protocol);
    restart();
}

void ClusterConnection::switchTo(Options options) {
    m_original.reset();
    m_fallback.reset();
    m_choices.reset();
    m_options = std::move(options);
    restart();
    m_parts.session.leaveCluster();
    while (m_parts.file.stage() != imports::Stage::None && !m_parts.file.busy()) m_parts.file.close();
}

void ClusterConnection::shutDown() {
    if (m_afterHandOver) {  // If the hand-over fails, the window must stay and say so.
        m_afterHandOver = [this] { shutDown(); };
        return;
    }
    m_closing = true;
    detach();
    if (!m_host->busy()) return m_host->stop();
    // The cluster is still starting, and can only be stopped afterwards.
    connect(m_host, &ClusterHost::started, m_host, &ClusterHost::stop);
    connect(m_host, &ClusterHost::failed, this, [] { QCoreApplication::exit(0); });
}

}  // namespace indoubt::console::shell
