// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/clusters/cluster_settings_dialog.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QSettings>
#include <QSysInfo>

#include "client/api/sharing.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/dialogs/user_dialog.h"
#include "shell/startup/background.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

ClusterSettingsDialog::ClusterSettingsDialog(const feed::Context& context, ClusterConnection& cluster, QWidget* parent)
    : JobDialog(context, "settings", tr("Cluster settings"), Scope::OpenCluster, parent), m_cluster(cluster) {
    setMinimumWidth(760);
    setSafeButton(tr("Close"));
    const client::ClusterInfo& info = cluster.host()->info();
    const auto addFact = [this](const char* name, const QString& label, const std::string& value) {
        auto* field = addLine(name, label);
        field->setText(feed::exact(value));
        field->setReadOnly(true);
    };
    addFact("directory", tr("Data directory"), info.data_directory);
    addFact("local", info.hosts.empty() ? tr("Local address") : tr("Gateway"), info.address);
    if (!info.hosts.empty()) {
        addWords(tr("The gateways already use TLS. Give each user cluster.json, ca.pem and a token."));
        return;
    }
    const QString directory = feed::exact(info.data_directory);
    const bool ownsDaemon = context.session->people().owner && cluster.host()->connection().ca_file.empty() && daemonOn(directory) != 0;
    if (cluster.bundled() || ownsDaemon) addRunning(directory);
    m_address = addLine("address", tr("Shared address"), tr("this machine's name or IP address, and a port"));
    const QString proposed = QStringLiteral("%1:%2").arg(QSysInfo::machineHostName()).arg(rpcs::default_shared_port);
    m_address->setText(QSettings().value(addressKey(), proposed).toString());
    m_state = widgets::wrappedLabel("settings.sharing", theme::TextRole::Body, widgets::Ink::Text, this);
    form()->addRow(QString(), m_state);
    m_invite = widgets::primaryButton(tr("Invite a colleague..."), this);
    m_invite->setObjectName(QStringLiteral("settings.invite"));
    m_invite->setAutoDefault(false);
    addButton(m_invite);
    connect(m_invite, &QPushButton::clicked, this,
            [this] { (new UserDialog(this->context(), UserDialog::Change::add, {}, this))->open(); });
    connect(&cluster, &ClusterConnection::sharingChanged, this, &ClusterSettingsDialog::showSharing);
    connect(this, &DialogFrame::acted, this, &ClusterSettingsDialog::toggleSharing);
    showSharing();
}

void ClusterSettingsDialog::addRunning(const QString& directory) {
    const bool bundled = m_cluster.bundled();
    auto* row = theme::tight<QHBoxLayout>(addRow("runs", tr("Runs"), new QWidget), 8);
    row->addWidget(new widgets::TextLabel(bundled ? tr("In this window") : tr("In the background")), 1);
    auto* button = widgets::secondaryButton(bundled ? tr("Move to the background") : tr("Stop the cluster..."));
    button->setObjectName(QLatin1String(bundled ? "settings.background" : "settings.stop"));
    button->setAutoDefault(false);
    row->addWidget(button);
    connect(button, &QPushButton::clicked, this, [this, bundled, directory] {
        if (!bundled) return confirmStop(directory);
        accept();
        emit backgroundWanted();
    });
    auto* login = addRow("login", {}, new QCheckBox(tr("Start the cluster when I log in")));
    login->setAccessibleName(login->text());
    login->setChecked(startsAtLogin(directory));
    connect(login, &QCheckBox::clicked, this, [this, login, directory](bool starts) {
        const auto saved = setStartsAtLogin(directory, starts);
        login->setChecked(startsAtLogin(directory));
        showResult(saved ? QString() : feed::errorText(saved.error()), true);
    });
}

void ClusterSettingsDialog::confirm(const QString& action, const QString& effect, const std::function<void()>& then) {
    auto* question = new DialogFrame(context().session->environment(), context().session->cluster(), action, this);
    question->setObjectName(QStringLiteral("stopDialog"));
    question->setAttribute(Qt::WA_DeleteOnClose);
    question->addWords(effect);
    question->setActButton(action);
    connect(question, &DialogFrame::acted, question, &QDialog::accept);
    connect(question, &QDialog::accepted, this, then);
    question->open();
}

void ClusterSettingsDialog::confirmStop(const QString& directory) {
    const QString effect =
        tr("This stops the cluster and disconnects its other clients. It makes no scheduled payments until it starts again.");
    confirm(tr("Stop the cluster"), effect, [this, directory] {
        const auto stop = [directory](feed::Job& job) { return stopDaemon(daemonOn(directory), job.stop.get_token()); };
        start(tr("Stopping the cluster"), stop, [this](base::Ok) {
            accept();
            emit daemonStopped();
        });
    });
}

QString ClusterSettingsDialog::addressKey() const { return QStringLiteral("shared/%1").arg(m_cluster.host()->info().shape.tag()); }

bool ClusterSettingsDialog::isShared() const { return !m_cluster.sharing().address.empty() || !m_cluster.sharing().problem.empty(); }

void ClusterSettingsDialog::showSharing() {
    const rpcs::Sharing& sharing = m_cluster.sharing();
    const bool owner = context().session->people().owner;
    if (isShared() || !owner) m_address->setText(feed::exact(sharing.address));
    if (!sharing.address.empty()) QSettings().setValue(addressKey(), feed::exact(sharing.address));
    m_address->setReadOnly(isShared() || !owner);
    m_state->setText(
        !sharing.problem.empty() ? tr("Colleagues cannot connect: %1.").arg(feed::localized(sharing.problem))
        : isShared()
            ? tr("Sharing is on. Users can connect to this address over TLS.")
            : tr("Sharing is off. Turn it on to invite colleagues on other machines. A host name is served on all network interfaces."));
    m_invite->setVisible(isShared() && sharing.problem.empty());
    feed::allow(m_invite, feed::whyNoOrder(context(), &view::Person::administer));
    setActButton(isShared() ? tr("Stop sharing") : tr("Share over TLS"));
    setBlockedWhy(owner ? QString() : tr("Only the cluster owner can start or stop sharing."));
    fitHeight();
}

void ClusterSettingsDialog::toggleSharing() {
    if (!isShared() && typed(m_address).empty()) return showResult(tr("Enter the address at which colleagues reach this machine."), true);
    const rpcs::SharingChange change{isShared() ? std::string() : typed(m_address), context().session->actor()};
    const auto save = [this, change] {
        call(
            tr("Saving..."), [change](client::OperatorClient& client) { return client::set_sharing(client, change); },
            [this](const rpcs::Sharing&) { m_cluster.readSharing(); });
    };
    if (!isShared()) return save();
    confirm(tr("Stop sharing"), tr("This disconnects all colleagues. They can connect again if you share the same address later."), save);
}

}  // namespace indoubt::console::shell
