// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/clusters/cluster_switcher.h"

#include <QFileDialog>

#include "feed/actions/may_order.h"
#include "feed/text/wording.h"
#include "net/hosts/configuration.h"
#include "shell/clusters/add_bank_dialog.h"
#include "shell/clusters/backup_dialogs.h"
#include "shell/clusters/connect_dialog.h"
#include "shell/clusters/new_cluster_dialog.h"
#include "ui/widgets/environment_band.h"

namespace indoubt::console::shell {

ClusterSwitcher::ClusterSwitcher(const feed::Context& context, ClusterConnection& cluster, QWidget* window)
    : QObject(window), m_context(context), m_cluster(cluster), m_window(window) {
    const auto add = [this](const char* id, const QString& text, const std::function<void()>& run,
                            const std::function<QString()>& blocked) {
        m_context.commands->add(this, {QLatin1String(id), text, {}, {}, theme::Glyph::None, run, blocked});
    };
    const auto idle = [this] { return whyNot(); };
    const auto live = [this] { return m_cluster.live() ? QString() : tr("not connected"); };
    const auto create = [this] {
        auto* dialog = new NewClusterDialog(m_context, m_window);
        connect(dialog, &NewClusterDialog::created, this, &ClusterSwitcher::choose);
        dialog->open();
    };
    add(
        "cluster.background", tr("Move the cluster to the background"), [this] { emit backgroundWanted(); },
        [this, live] { return m_cluster.bundled() ? live() : tr("the cluster does not run in this window"); });
    add("cluster.new", tr("New cluster..."), create, idle);
    add(
        "cluster.connect", tr("Connect to a cluster..."), [this] { connectTo({}); }, idle);
    add(
        "cluster.directory", tr("Open a data directory..."), [this] { chooseDirectory(); }, idle);
    add(
        "cluster.close", tr("Close the cluster"), [this] { emit chosen(optionsToChoose(m_cluster.options())); },
        [this] { return m_cluster.choosing() ? tr("no cluster is open") : whyNot(); });
    add(
        "cluster.bank", tr("Add a bank..."), [this] { addBank(); }, [this] { return whyNoBank(); });
    add(
        "backup.make", tr("Back up the cluster..."),
        [this] { (new BackupDialog(m_context, m_cluster.host()->connection(), m_window))->open(); }, live);
    add(
        "backup.restore", tr("Restore a backup as a new cluster..."), [this] { restore({}); }, idle);
    connect(&cluster, &ClusterConnection::savedChanged, this, &ClusterSwitcher::listRecent);
    listRecent();
}

QString ClusterSwitcher::whyNot() const {
    return m_cluster.host()->busy() || m_cluster.closing() ? tr("a cluster is starting or stopping") : QString();
}

base::NodeId ClusterSwitcher::nextBank() const {
    for (const base::NodeId node : hosts::Configuration{.participants = base::limits::participants_max}.participant_ids())
        if (!m_cluster.host()->info().shape.participates(node)) return node;
    return {};
}

QString ClusterSwitcher::whyNoBank() const {
    if (!m_cluster.live()) return tr("not connected");
    if (!m_cluster.bundled()) return tr("the cluster does not run in this window; use indoubtctl cluster apply");
    if (nextBank().empty()) return tr("a cluster has at most %1 banks").arg(base::limits::participants_max);
    return feed::insideSentence(m_context.session->whyNot(&view::Person::administer));
}

void ClusterSwitcher::addBank() {
    auto* dialog = new AddBankDialog(m_context, feed::exact(m_cluster.host()->info().data_directory), nextBank(), m_window);
    connect(dialog, &AddBankDialog::added, this, [this] {
        Options options = m_cluster.options();
        options.participantsGiven = false;
        emit chosen(options);
    });
    dialog->open();
}

bool ClusterSwitcher::isOpen(const client::SavedContext& cluster) const {
    if (!m_cluster.live()) return false;
    const auto running = client::connection_of(cluster);
    const client::Connection& own = m_cluster.host()->connection();
    if (!running || running->target != own.target || running->cluster_file != own.cluster_file) return false;
    return m_cluster.bundled() || running->token_file == own.token_file;
}

void ClusterSwitcher::choose(const client::SavedContext& cluster) {
    if (isOpen(cluster)) return m_context.navigator->say(tr("This cluster is already open in this window."));
    const Options options = optionsFor(cluster, m_cluster.options());
    if (options.remote().isEmpty())
        if (const auto found = checkHoldsCluster(options.dataDirectory); !found)
            return m_context.navigator->say(feed::errorText(found.error()), true);
    emit chosen(options);
}

void ClusterSwitcher::listRecent() {
    delete m_recent;
    m_recent = new QObject(this);
    const KnownClusters clusters = knownClusters();
    for (int number = 0; const KnownCluster& known : clusters.list) {
        const client::SavedContext& cluster = known.context;
        const QString environment =
            cluster.environment.empty() ? QString() : widgets::EnvironmentBand::environmentWord(environmentOf(cluster.environment));
        m_context.commands->add(m_recent, {QStringLiteral("cluster.open.%1").arg(++number),
                                           tr("Switch to %1").arg(feed::qs(cluster.name)),
                                           known.restoredCopy ? tr("restored copy") : environment,
                                           {},
                                           theme::Glyph::None,
                                           [this, cluster] { choose(cluster); },
                                           [this] { return whyNot(); }});
    }
}

void ClusterSwitcher::connectTo(const QString& target) {
    auto* dialog = new ConnectDialog(m_context, target, m_window);
    connect(dialog, &ConnectDialog::reached, this, &ClusterSwitcher::choose);
    dialog->open();
}

void ClusterSwitcher::restore(const QString& backup) {
    auto* dialog = new RestoreDialog(m_context, backup, m_window);
    connect(dialog, &RestoreDialog::restored, this, &ClusterSwitcher::choose);
    connect(dialog, &QDialog::rejected, this, &ClusterSwitcher::listRecent);
    dialog->open();
}

void ClusterSwitcher::openDirectory(const QString& directory) { choose({{}, {}, directory.toStdString()}); }

void ClusterSwitcher::chooseDirectory() {
    auto* dialog = new QFileDialog(m_window, tr("Select the cluster's data directory"), QFileInfo(defaultDataDirectory()).path());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    connect(dialog, &QFileDialog::fileSelected, this, &ClusterSwitcher::openDirectory);
    dialog->open();
}

}  // namespace indoubt::console::shell
