// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/settings_page.h"

#include <QCheckBox>
#include <QCoreApplication>
#include <QFormLayout>
#include <QLineEdit>
#include <QSettings>
#include <QSysInfo>

#include "client/api/sharing.h"
#include "client/api/type_calls.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/admin/load_types_dialog.h"
#include "shell/admin/user_dialog.h"
#include "shell/startup/background.h"
#include "ui/theme/metrics.h"

namespace indoubt::console::shell {

namespace {

bool isShared(const ClusterConnection& cluster) { return !cluster.sharing().address.empty() || !cluster.sharing().problem.empty(); }

// In QSettings, for the address that colleagues have saved.
QString sharedAddressKey(const ClusterConnection& cluster) { return QStringLiteral("shared/%1").arg(cluster.host()->info().shape.tag()); }

// Starts sharing the cluster, or stops it.
class SharingDialog : public feed::JobDialog {
    Q_DECLARE_TR_FUNCTIONS(SharingDialog)
  public:
    SharingDialog(const feed::Context& context, ClusterConnection& cluster, const QString& action, QWidget* parent)
        : JobDialog(context, "settings", action, Scope::OpenCluster, parent) {
        QLineEdit* address = nullptr;
        if (isShared(cluster)) {
            addWords(tr("This disconnects all colleagues. They can connect again if you share the same address later."));
        } else {
            form()->addRow(
                addWords(tr("Invited users can then connect from other machines. A host name is served on all network interfaces.")));
            address = addLine("address", tr("Shared address"), tr("this machine's name or IP address, and a port"));
            const QString proposed = QStringLiteral("%1:%2").arg(QSysInfo::machineHostName()).arg(rpcs::default_shared_port);
            address->setText(QSettings().value(sharedAddressKey(cluster), proposed).toString());
        }
        setActButton(action);
        connect(this, &DialogFrame::acted, this, [this, address, &cluster] {
            const rpcs::SharingChange change{address ? typed(address) : std::string(), this->context().session->actor()};
            if (address && change.address.empty())
                return showResult(tr("Enter the address at which colleagues reach this machine."), true, address);
            const auto save = [change](client::OperatorClient& client) { return client::set_sharing(client, change); };
            call(tr("Saving..."), save, [this, &cluster](const rpcs::Sharing&) {
                cluster.readSharing();
                accept();
            });
        });
    }
};

class StopDaemonDialog : public feed::JobDialog {
    Q_DECLARE_TR_FUNCTIONS(StopDaemonDialog)
  public:
    StopDaemonDialog(const feed::Context& context, const QString& directory, QWidget* parent)
        : JobDialog(context, "stopDialog", tr("Stop the cluster"), Scope::OpenCluster, parent) {
        addWords(tr("This stops the cluster and disconnects its other clients. It makes no scheduled payments until it starts again."));
        setActButton(tr("Stop the cluster"));
        connect(this, &DialogFrame::acted, this, [this, directory] {
            const auto stop = [directory](feed::Job& job) { return stopDaemon(daemonOn(directory), job.stop.get_token()); };
            start(tr("Stopping the cluster"), stop, [this](base::Ok) {
                accept();
                this->context().navigator->run(QStringLiteral("cluster.close"));
            });
        });
    }
};

}  // namespace

SettingsPage::SettingsPage(const feed::Context& context, ClusterConnection& cluster, QWidget* parent)
    : AdminPage(context, "settingsPage", parent), m_cluster(cluster) {
    addCluster();
    addSharing();
    addTypes();
    connect(&cluster, &ClusterConnection::sharingChanged, this, &SettingsPage::showSharing);
    connect(&cluster, &ClusterConnection::started, this, &SettingsPage::showCluster);
    if (cluster.live()) showCluster();
}

void SettingsPage::addCluster() {
    m_clusterHead = addHead(tr("Cluster"));
    const auto always = [] { return QString(); };
    const auto handOver = [this] { context().navigator->run(QStringLiteral("cluster.background")); };
    const auto stop = [this] { (new StopDaemonDialog(context(), directory(), window()))->open(); };
    m_background = addButton(QStringLiteral("settings.background"), tr("Move to the background"), handOver, always);
    m_stop = addButton(QStringLiteral("settings.stop"), tr("Stop the cluster..."), stop, always);
    m_facts = theme::padded<QFormLayout>(new QWidget(this), {theme::grid::pad, 8, theme::grid::pad, 8}, 8);
    const auto addFact = [this](const char* name, const QString& label) {
        auto* field = new QLineEdit;
        field->setObjectName(QLatin1String(name));
        field->setAccessibleName(label);
        field->setReadOnly(true);
        field->setFrame(false);
        m_facts->addRow(label, field);
        return field;
    };
    m_directory = addFact("settings.directory", tr("Data directory"));
    m_address = addFact("settings.local", tr("Address"));
    m_facts->addRow(QString(), m_login = new QCheckBox(tr("Start the cluster when I log in")));
    m_login->setObjectName(QStringLiteral("settings.login"));
    connect(m_login, &QCheckBox::clicked, this, [this](bool starts) {
        if (const auto saved = setStartsAtLogin(directory(), starts); !saved)
            context().navigator->say(feed::errorText(saved.error()), true);
        m_login->setChecked(startsAtLogin(directory()));
    });
    addPart(m_facts->parentWidget());
}

void SettingsPage::addSharing() {
    addHead(tr("Sharing"));
    const auto invite = [this] { (new UserDialog(context(), UserDialog::Change::add, {}, window()))->open(); };
    addButton(QStringLiteral("settings.invite"), tr("Invite a colleague..."), invite, [this] {
        return isShared(m_cluster) && m_cluster.sharing().problem.empty() ? whyNotAdminister() : tr("An invitation needs a shared cluster");
    });
    const auto share = [this] {
        (new SharingDialog(context(), m_cluster, isShared(m_cluster) ? tr("Stop sharing") : tr("Share over TLS"), window()))->open();
    };
    m_share = addButton(QStringLiteral("settings.share"), tr("Share over TLS..."), share, [this] {
        if (!m_cluster.host()->info().hosts.empty()) return m_sharing->text();
        return context().session->people().owner ? QString() : tr("Only the cluster owner can start or stop sharing.");
    });
    m_sharing = addWords("settings.sharing");
}

void SettingsPage::addTypes() {
    m_typesHead = addHead(tr("Payment types"));
    const auto load = [this] {
        auto* dialog = new LoadTypesDialog(context(), window());
        connect(dialog, &QDialog::accepted, this, [this] { m_poller.replace(); });
        dialog->open();
    };
    addButton(QStringLiteral("types.load"), tr("Load payment types..."), load, [this] { return whyNotAdminister(); });
    m_types =
        addList("paymentTypes", tr("Payment types"), {{"name", tr("type"), 160}, {"source", tr("source"), 90}, {"legs", tr("legs"), -1}});
}

QString SettingsPage::directory() const { return feed::exact(m_cluster.host()->info().data_directory); }

void SettingsPage::refresh() {
    const bool local = m_cluster.host()->info().hosts.empty() && m_cluster.host()->connection().ca_file.empty();
    const bool ownsDaemon = !m_cluster.bundled() && local && context().session->people().owner && daemonOn(directory()) != 0;
    m_clusterHead->setRemark(m_cluster.bundled() ? tr("runs in this window") : ownsDaemon ? tr("runs in the background") : QString());
    m_background->setVisible(m_cluster.bundled());
    m_stop->setVisible(ownsDaemon);
    m_facts->setRowVisible(m_login, m_cluster.bundled() || ownsDaemon);
    m_poller.poll();
}

void SettingsPage::showCluster() {
    m_directory->setText(directory());
    m_address->setText(feed::exact(m_cluster.host()->info().address));
    m_login->setChecked(startsAtLogin(directory()));
    showSharing();
}

void SettingsPage::showSharing() {
    const rpcs::Sharing& sharing = m_cluster.sharing();
    if (!sharing.address.empty()) QSettings().setValue(sharedAddressKey(m_cluster), feed::exact(sharing.address));
    m_sharing->setText(!m_cluster.host()->info().hosts.empty()
                           ? tr("The gateways already use TLS. Give each user cluster.json, ca.pem and a token.")
                       : !sharing.problem.empty() ? tr("Colleagues cannot connect: %1.").arg(feed::localized(sharing.problem))
                       : isShared(m_cluster)      ? tr("Sharing is on. Users can connect to %1 over TLS.").arg(feed::qs(sharing.address))
                                                  : tr("Sharing is off. Turn it on to invite colleagues on other machines."));
    m_share->setText(isShared(m_cluster) ? tr("Stop sharing...") : tr("Share over TLS..."));
    showButtons();
}

void SettingsPage::readTypes() {
    const auto ask = [](client::OperatorClient& client) { return client::list_types(client); };
    context().executor->run(this, {}, ask, m_poller.call([this](const base::Result<std::vector<client::PaymentType>>& types) {
        m_typesHead->setRemark(types ? QString() : feed::errorText(types.error()));
        if (!types) return;
        QList<widgets::CellRow> rows;
        for (const client::PaymentType& type : *types)
            rows << widgets::CellRow{
                {{feed::qs(type.name)}, {type.loaded ? tr("loaded") : tr("built in")}, {legsText(type.line)}}, {}, feed::exact(type.name)};
        m_types.rows->setRows(rows);
    }));
}

}  // namespace indoubt::console::shell
