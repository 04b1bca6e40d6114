// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/clusters/new_cluster_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QSpinBox>
#include <QTimeZone>

#include "base/time_zone.h"
#include "engine/commit/machine.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/startup/options.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

NewClusterDialog::NewClusterDialog(const feed::Context& context, QWidget* parent)
    : JobDialog(context, "newCluster", tr("New cluster"), Scope::Application, parent) {
    setMinimumWidth(840);
    addSettings();
    addBanks();
    m_demo = addRow("demo", {}, new QCheckBox(tr("Open demo accounts with invented balances")));
    m_demo->setAccessibleName(m_demo->text());
    m_directory = addPath("directory", tr("Data directory"), Path::Directory);
    const auto propose = [this] { m_directory->setPlaceholderText(freeDataDirectory(m_name->text())); };
    connect(m_name, &QLineEdit::textChanged, this, propose);
    propose();
    const auto followEnvironment = [this] {
        const bool production = m_environment->currentData() == QStringLiteral("production");
        m_demo->setChecked(m_environment->currentData() == QStringLiteral("sandbox"));
        m_demo->setEnabled(!production);
    };
    connect(m_environment, &QComboBox::currentIndexChanged, this, followEnvironment);
    followEnvironment();
    setActButton(tr("Create and open"), false);
    connect(this, &DialogFrame::acted, this, &NewClusterDialog::createCluster);
}

void NewClusterDialog::addSettings() {
    m_name = addLine("name", tr("Name"));
    m_environment = addRow("environment", tr("Environment"), new QComboBox);
    for (const char* name : {"sandbox", "drill", "test", "production"})
        m_environment->addItem(widgets::EnvironmentBand::environmentWord(environmentOf(name)), QLatin1String(name));
    putSideBySide({m_name, m_environment});
    auto* meaning = widgets::wrappedLabel("newCluster.meaning", theme::TextRole::Small, widgets::Ink::Muted, this);
    form()->addRow(meaning);
    const auto explain = [this, meaning] {
        const QStringList meanings{tr("For trying things out. You can inject faults and act as any user."),
                                   tr("For training. It looks like production, but you can inject faults."),
                                   tr("For testing applications. Faults cannot be injected, as in production."),
                                   tr("For real money. There are no injected faults and no demo accounts.")};
        meaning->setText(tr("%1 This choice cannot be changed later.").arg(meanings.value(m_environment->currentIndex())));
    };
    connect(m_environment, &QComboBox::currentIndexChanged, this, explain);
    explain();
    m_zone = addRow("zone", tr("Time zone"), new QComboBox);
    m_zone->setEditable(true);
    m_zone->setInsertPolicy(QComboBox::NoInsert);
    for (const QByteArray& id : QTimeZone::availableTimeZoneIds())
        if (id.contains('/') || id == "UTC") m_zone->addItem(QString::fromLatin1(id));
    m_zone->completer()->setFilterMode(Qt::MatchContains);
    m_zone->completer()->setCompletionMode(QCompleter::PopupCompletion);
    const std::string zone = base::machine_time_zone();
    m_zone->setCurrentText(zone.empty() ? QStringLiteral("UTC") : feed::exact(zone));
    m_zone->setToolTip(tr("Execution dates, daily limits and statements follow this time zone"));
    m_protocol = addRow("protocol", tr("Commit protocol"), new QComboBox);
    for (const auto& one : commit::protocols())
        if (one.payments && !one.declared.uses_store)
            m_protocol->addItem(QStringLiteral("%1  (%2)").arg(feed::localized(base::term(one.title)), feed::qs(one.name)),
                                feed::exact(one.name));
    m_protocol->setCurrentIndex(m_protocol->findData(feed::exact(hosts::Configuration().protocol)));
    putSideBySide({m_zone, m_protocol});
}

void NewClusterDialog::addBanks() {
    auto* head = new QWidget;
    m_count = new QSpinBox(head);
    m_count->setObjectName("newCluster.count");
    m_count->setAccessibleName(tr("Number of banks"));
    m_count->setRange(1, base::limits::participants_max);
    m_count->setValue(2);
    auto* line = theme::tight<QHBoxLayout>(head, 12);
    line->addWidget(m_count);
    line->addWidget(new widgets::TextLabel(tr("For your own accounts, enter a postgresql://, mysql://, mariadb:// or grpc:// address."),
                                           theme::TextRole::Small, widgets::Ink::Muted),
                    1);
    auto* button = widgets::secondaryButton(tr("Test the connections"));
    button->setObjectName("newCluster.test");
    connect(button, &QPushButton::clicked, this, &NewClusterDialog::test);
    line->addWidget(button);
    form()->addRow(widgets::labelled(tr("Banks"), head));

    auto* room = new QScrollArea;
    room->setFrameShape(QFrame::NoFrame);
    room->setWidgetResizable(true);
    room->setFocusPolicy(Qt::NoFocus);
    auto* list = new QWidget;
    auto* grid = theme::tight<QGridLayout>(list, 6);
    const hosts::Configuration largest{.participants = base::limits::participants_max};
    for (const base::NodeId node : largest.participant_ids()) {
        const int row = static_cast<int>(m_banks.size());
        const QString id = feed::qs(node.name());
        const auto field = [&](int column, const char* name, const QString& label, const QString& hint) {
            auto* edit = new QLineEdit;
            edit->setObjectName(QStringLiteral("newCluster.%1.%2").arg(id, QLatin1String(name)));
            edit->setAccessibleName(label.arg(id));
            edit->setPlaceholderText(hint);
            grid->addWidget(edit, row, column);
            return edit;
        };
        m_banks.push_back({new widgets::TextLabel(id, theme::TextRole::Strong), field(1, "name", tr("Name of bank %1"), tr("name")),
                           field(2, "bic", tr("BIC of bank %1"), tr("BIC (optional)")),
                           field(3, "accounts", tr("Accounts of bank %1"), tr("built-in ledger")),
                           field(4, "password", tr("Database password of bank %1"), tr("password"))});
        m_banks.back().password->setEchoMode(QLineEdit::Password);
        m_banks.back().password->setToolTip(tr("The password is stored in a file that only you can read"));
        connect(m_banks.back().accounts, &QLineEdit::textChanged, this, &NewClusterDialog::showBanks);
        grid->addWidget(m_banks.back().node, row, 0);
    }
    for (const auto& [column, stretch] : {std::pair{1, 3}, {2, 2}, {3, 5}, {4, 2}}) grid->setColumnStretch(column, stretch);
    grid->setRowStretch(grid->rowCount(), 1);
    room->setWidget(list);
    list->setAutoFillBackground(false);
    room->viewport()->setAutoFillBackground(false);
    room->setFixedHeight(4 * (m_banks.front().name->sizeHint().height() + grid->spacing()) + 2);
    form()->addRow(room);
    connect(m_count, &QSpinBox::valueChanged, this, &NewClusterDialog::showBanks);
    showBanks();
}

void NewClusterDialog::showBanks() {
    for (int i = 0; const BankRow& row : m_banks) {
        for (QWidget* cell : std::initializer_list<QWidget*>{row.node, row.name, row.bic, row.accounts, row.password})
            cell->setVisible(i < m_count->value());
        row.password->setEnabled(!typed(row.accounts).empty());
        ++i;
    }
}

base::Result<hosts::Configuration> NewClusterDialog::configuration(QWidget*& wrong) const {
    hosts::Configuration wanted{.name = typed(m_name),
                                .environment = m_environment->currentData().toString().toStdString(),
                                .time_zone = m_zone->currentText().trimmed().toStdString(),
                                .protocol = m_protocol->currentData().toString().toStdString(),
                                .participants = m_count->value(),
                                .demo_accounts = m_demo->isChecked()};
    if (commit::declared_of(wanted.protocol).keepers == commit::Keepers::managers) wanted.faults = 1;
    wrong = wanted.name.empty() ? static_cast<QWidget*>(m_name) : m_zone;
    if (wanted.name.empty()) return base::invalid_argument(msg("enter a name for the cluster"));
    if (const auto zone = base::check_time_zone(wanted.time_zone); !zone) return zone.error();
    for (std::size_t i = 0; const base::NodeId node : wanted.participant_ids()) {
        const BankRow& row = m_banks[i++];
        wrong = row.name;
        hosts::Bank bank = hosts::typed_bank(typed(row.bic), typed(row.name));
        // ISO 3166 leaves the country code ZZ to its users, so no real bank has this BIC.
        if (!bank.name.empty() && bank.bic.empty()) bank.bic = "BNK" + node.name() + "ZZZ1XXX";
        if (bank != hosts::Bank{})
            wanted.banks[node] = bank;
        else if (!wanted.demo_accounts)
            return base::invalid_argument(msg("enter the name of bank %1", node.name()));
        if (!typed(row.accounts).empty()) wanted.accounts[node] = typed(row.accounts);
    }
    return wanted;
}

maintenance::Passwords NewClusterDialog::passwords() const {
    maintenance::Passwords found;
    for (std::size_t i = 0; const base::NodeId node : hosts::Configuration{.participants = m_count->value()}.participant_ids())
        if (const BankRow& row = m_banks[i++]; !typed(row.accounts).empty() && !row.password->text().isEmpty())
            found[node] = row.password->text().toStdString();
    return found;
}

void NewClusterDialog::test() {
    hosts::Configuration wanted{.protocol = m_protocol->currentData().toString().toStdString(), .participants = m_count->value()};
    for (std::size_t i = 0; const base::NodeId node : wanted.participant_ids())
        if (const std::string address = typed(m_banks[i++].accounts); !address.empty()) wanted.accounts[node] = address;
    if (wanted.accounts.empty()) return showResult(tr("All banks use the built-in ledger, so there is nothing to test."));
    start(
        tr("Connecting..."),
        [wanted, secrets = passwords()](feed::Job& job) { return maintenance::test_accounts(wanted, job.stop.get_token(), secrets); },
        [this](base::Ok) { showResult(tr("All connections work. Nothing was changed.")); });
}

void NewClusterDialog::createCluster() {
    QWidget* wrong = nullptr;
    const auto wanted = configuration(wrong);
    if (!wanted) return showResult(feed::errorText(wanted.error()), true, wrong);
    const std::string directory = typed(m_directory).empty() ? m_directory->placeholderText().toStdString() : typedPath(m_directory);
    start(
        tr("Creating the cluster..."),
        [wanted = *wanted, directory, secrets = passwords()](feed::Job& job) -> base::Result<client::SavedContext> {
            if (auto made = maintenance::create_cluster(wanted, directory, job.stop.get_token(), secrets); !made) return made.error();
            const client::SavedContext saved{wanted.name, {}, directory, wanted.environment};
            (void)client::remember_context(saved);  // Opening the cluster tries again, and reports a failure.
            return saved;
        },
        [this](const client::SavedContext& saved) {
            accept();
            emit created(saved);
        });
}

}  // namespace indoubt::console::shell
