// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/cluster_host.h"

#include "cluster/cluster.h"
#include "cluster/examine/stopped_cluster.h"
#include "feed/text/wording.h"
#include "shell/startup/background.h"
#include "shell/startup/known_clusters.h"

#include <sys/resource.h>
#include <unistd.h>

namespace indoubt::console::shell {

namespace {

// At full load the cluster's threads would take the window's processor for whole time slices. On Linux a nice value is a thread's own,
// and those that it starts inherit it: the cluster gets what the window leaves, which is nearly everything.
void yieldToTheWindow() {
    constexpr int behind = 10;
    ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), behind);
}

}  // namespace

ClusterHost::ClusterHost(QObject* parent) : QObject(parent) {}

ClusterHost::~ClusterHost() { m_pool.waitForDone(); }

base::Result<std::shared_ptr<ClusterHost::Up>> ClusterHost::bring(const Options& options, const QString& dataDirectory, const std::shared_ptr<recovery::Recovery>& xa) {
    auto up = std::make_shared<Up>();
    client::Connection& connection = up->connection;
    if (options.remote().isEmpty()) {
        // Otherwise a new cluster would silently take the place of a saved one.
        if (options.saved)
            if (auto found = checkHoldsCluster(dataDirectory); !found) return found.error();
        cluster::ClusterOptions wanted;
        wanted.data_directory = dataDirectory.toStdString();
        if (options.participantsGiven) wanted.participants = options.participants;
        if (options.protocolGiven) wanted.protocol = {options.protocol, options.cooperative};
        wanted.cooperative = options.cooperative;
        if (options.faultsGiven) wanted.faults = options.faults;
        wanted.memory_mb = options.memoryMb;  // beside the console's own share
        if (options.environmentGiven || options.environment != QLatin1String("sandbox")) wanted.environment = options.environment.toStdString();
        wanted.name = options.clusterName.toStdString();
        if (xa) wanted.name = "Databases";
        wanted.xa = xa;
        yieldToTheWindow();
        auto cluster = cluster::Cluster::start(std::move(wanted));
        if (!cluster.ok()) return cluster.error();
        up->cluster = std::move(cluster.value());
        connection = {up->cluster->address(), up->cluster->token_file().string()};
    } else {
        connection = {options.connectTarget.toStdString(), options.tokenFile.toStdString(), options.clusterFile.toStdString(), options.saved ? options.saved->connection.ca_file : ""};
    }
    auto client = client::connect({connection});
    if (!client.ok()) return client.error();
    up->client = std::move(client.value());
    auto info = up->client->info();
    if (!info.ok()) return info.error();
    up->info = std::move(info.value());
    return up;
}

void ClusterHost::start(const Options& options, const std::shared_ptr<recovery::Recovery>& xa) {
    if (m_busy) return;
    m_busy = true;
    m_dataDirectory = options.dataDirectory.isEmpty() ? defaultDataDirectory() : options.dataDirectory;
    m_pool.start([this, options, xa, dataDirectory = m_dataDirectory] {
        auto up = std::make_shared<base::Result<std::shared_ptr<Up>>>(bring(options, dataDirectory, xa));
        const auto heldBy = up->ok() || !options.remote().isEmpty() ? std::nullopt : client::running_on(dataDirectory.toStdString());
        const bool examines = !up->ok() && options.remote().isEmpty() && !heldBy && !xa;
        const auto findings = examines ? cluster::examine_directory(dataDirectory.toStdString()).findings : rpcs::Findings();
        QMetaObject::invokeMethod(this, [this, up, heldBy, findings] {
            m_busy = false;
            m_heldBy = heldBy;
            m_findings = findings;
            if (!up->ok()) {
                emit failed(up->error());
                return;
            }
            m_up = std::move(*up->value());
            emit started();
        }, Qt::QueuedConnection);
    });
}

void ClusterHost::stop() {
    stopThen([this] {
        m_busy = false;
        emit stopped();
    });
}

void ClusterHost::handOver(int memoryMb) {
    stopThen([this, memoryMb] {
        m_pool.start([this, directory = m_dataDirectory, process = launchDaemon(m_dataDirectory, memoryMb)] {
            const base::Result<> serving = process ? awaitDaemon(directory, *process) : process.error();
            QMetaObject::invokeMethod(this, [this, serving] {
                m_busy = false;
                emit handedOver(serving ? QString() : feed::errorText(serving.error()));
            }, Qt::QueuedConnection);
        });
    });
}

void ClusterHost::stopThen(const std::function<void()>& then) {
    if (m_busy) return;
    m_busy = true;
    // The pool's job owns both; the client goes first, so that the cluster's streams end from the other side.
    auto client = std::make_shared<std::shared_ptr<client::OperatorClient>>(std::move(m_up.client));
    auto cluster = std::make_shared<std::unique_ptr<cluster::Cluster>>(std::move(m_up.cluster));
    m_pool.start([this, client, cluster, then] {
        client->reset();
        if (*cluster) (*cluster)->stop();
        cluster->reset();
        QMetaObject::invokeMethod(this, then, Qt::QueuedConnection);
    });
}

}  // namespace indoubt::console::shell
