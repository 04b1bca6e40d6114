// SPDX-License-Identifier: GPL-3.0-or-later
// The life cycle of the window's cluster: choosing one, starting or connecting to it, attaching the feed and the executor, and stopping it.
// It reports its progress on the start page and outlives a change of language.
#pragma once
#include "feed/session/poller.h"
#include "rpcs/sharing.h"
#include "shell/startup/cluster_host.h"
#include "shell/startup/known_clusters.h"
#include "shell/startup/parts.h"

namespace indoubt::console::shell {

class StartPage;

class ClusterConnection : public QObject {
    Q_OBJECT
  public:
    ClusterConnection(Options options, Parts& parts, QObject* parent);
    void setStartPage(StartPage* page);

    ClusterHost* host() const { return m_host; }
    const Options& options() const { return m_options; }
    bool bundled() const { return m_options.remote().isEmpty(); }  // the cluster runs in this process
    bool choosing() const { return m_choices && !m_closing; }      // the start page lists the clusters
    bool live() const { return m_live; }
    bool closing() const { return m_closing; }
    const rpcs::Sharing& sharing() const { return m_sharing; }
    void readSharing();

    void offerOrStart();
    // Each protocol of a sandbox has its own data directory, because the number of coordinator nodes is fixed when a directory is created.
    // The protocol that the console started with keeps the original directory, and the others use protocols/NAME inside it.
    Options optionsFor(const std::string& protocol) const;
    void restartWith(const std::string& protocol);  // if that sandbox cannot start, the current one starts again
    void switchTo(Options options);                 // not while the host is busy
    void shutDown();                                // exits the application once the cluster has stopped
    // Moves the bundled cluster to a daemon, and calls `then`. If the daemon cannot start, the cluster runs in this process again.
    void handOver(std::function<void()> then);
    void showProgress();
    void nameCluster();  // in the session, in the current language

  signals:
    void progressShown();  // the start page belongs in front
    void clientChanged(const std::shared_ptr<indoubt::client::OperatorClient>& client);
    // The cluster is a daemon for databases, which has its own window. `options` open that one, and this connection never becomes live.
    void databasesReached(const indoubt::console::shell::Options& options);
    void started();
    void sharingChanged();
    void savedChanged();                                    // the saved connections
    void restartFailed(const indoubt::base::Error& error);  // of restartWith()

  private:
    Options originalOptions() const;
    void start();
    void restart();
    void openElsewhere();
    void forget(const std::string& name);
    void remember();
    void attach();
    void detach();
    void endHandOver(const QString& problem);

    Options m_options;
    std::optional<Options> m_original, m_fallback;  // before the first restartWith(), and before the one under way
    Parts& m_parts;
    ClusterHost* m_host;
    StartPage* m_page = nullptr;
    std::optional<base::Error> m_failure;
    std::optional<KnownClusters> m_choices;
    std::function<void()> m_afterHandOver;
    rpcs::Sharing m_sharing;
    feed::Poller m_sharingPoller{feed::Poller::pauseMostMs, [this] { readSharing(); }};
    bool m_live = false, m_closing = false;
};

}  // namespace indoubt::console::shell
