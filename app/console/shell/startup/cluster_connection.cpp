// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/cluster_connection.h"

#include <QCoreApplication>
#include <QFileDialog>
#include <algorithm>
#include <filesystem>
#include <utility>

#include "engine/commit/machine.h"
#include "events/event.h"
#include "feed/queries/vote_time.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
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
    // quit() would ask the window again, which refuses while it is closing.
    connect(m_host, &ClusterHost::stopped, this, [this] { m_closing ? QCoreApplication::exit(0) : start(); });
}

void ClusterConnection::setStartPage(StartPage* page) {
    m_page = page;
    connect(page, &StartPage::retryRequested, this, &ClusterConnection::start);
    connect(page, &StartPage::elsewhereRequested, this, &ClusterConnection::openElsewhere);
    connect(page, &StartPage::oneMoreRequested, this, &ClusterConnection::start);
    connect(page, &StartPage::chosen, this, &ClusterConnection::connectTo);
    connect(page, &StartPage::watchRequested, this, [this] {
        if (const auto running = m_host->heldBy()) connectTo(*running);
    });
}

// Running clusters are offered first, because a second one would hide them from tools that look for the only cluster.
void ClusterConnection::offerOrStart() {
    m_failure.reset();
    if (bundled() && !m_options.ownCluster) m_running = client::running();
    m_running.empty() ? start() : showProgress();
}

void ClusterConnection::start() {
    m_failure.reset();
    m_running.clear();
    showProgress();
    m_host->start(m_options);
}

void ClusterConnection::connectTo(const client::Connection& running) {
    m_options.connectTarget = feed::exact(running.target);
    m_options.tokenFile = feed::exact(running.token_file);
    start();
}

void ClusterConnection::openElsewhere() {
    if (!bundled()) {
        m_options.connectTarget.clear();
        m_options.clusterFile.clear();
        m_options.tokenFile.clear();
        return offerOrStart();
    }
    const QString directory =
        QFileDialog::getExistingDirectory(m_page->window(), tr("Select the cluster's data directory"), m_host->dataDirectory());
    if (directory.isEmpty()) return;
    m_options.dataDirectory = directory;
    start();
}

void ClusterConnection::showProgress() {
    const auto usesOurData = [](const client::Running& cluster) {
        std::error_code error;
        return std::filesystem::equivalent(cluster.data_directory, defaultDataDirectory().toStdString(), error) && !error;
    };
    const QString target = m_options.remote();
    if (m_failure)
        m_page->showFailure(*m_failure, target, m_host->dataDirectory(), m_host->heldBy().has_value());
    else if (choosing())
        m_page->showRunning(m_running, std::ranges::any_of(m_running, usesOurData));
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
    nameCluster();
    m_parts.executor.setClient(m_host->client());
    m_parts.feed.attach(m_host->client());
    emit clientChanged(m_host->client());
    m_parts.people.read();
    m_parts.file.ask();  // another cluster may know other payments of the open file
    m_live = true;
    emit started();
}

void ClusterConnection::detach() {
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
    options.freshStory = false;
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

void ClusterConnection::shutDown() {
    m_closing = true;
    detach();
    if (!m_host->busy()) return m_host->stop();
    // The cluster is still starting, and can only be stopped afterwards.
    connect(m_host, &ClusterHost::started, m_host, &ClusterHost::stop);
    connect(m_host, &ClusterHost::failed, this, [] { QCoreApplication::exit(0); });
}

}  // namespace indoubt::console::shell
