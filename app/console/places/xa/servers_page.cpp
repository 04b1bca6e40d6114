// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/servers_page.h"

#include <QScrollArea>
#include <QSplitter>
#include <QVBoxLayout>

#include "feed/text/wording.h"
#include "places/xa/fact_list.h"
#include "places/xa/log_dialog.h"
#include "places/xa/password_prompt.h"
#include "places/xa/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/questions.h"
#include "xa/databases/typed_passwords.h"

namespace indoubt::console::xa {

using databases::Attached;
using feed::qs;
using theme::Glyph;

ServersPage::ServersPage(Monitor& monitor, QWidget* parent)
    : QWidget(parent),
      m_monitor(monitor),
      m_prompt(new PasswordPrompt(monitor, this)),
      m_servers(new widgets::CellsModel({{"name", tr("name"), 180},
                                         {"status", tr("status"), 190},
                                         {"version", tr("version"), 170},
                                         {"tls", tr("TLS"), 90},
                                         {"prepared", tr("prepared branches"), 130, Qt::AlignRight},
                                         {"address", tr("address"), -1}},
                                        this)),
      m_logs(new widgets::CellsModel({{"directory", tr("directory"), -1}, {"copied", tr("copied at"), 220}}, this)),
      m_serverTable(new widgets::DataTable("xa.servers", tr("Servers"), m_servers, this)),
      m_logTable(new widgets::DataTable("xa.logs", tr("Transaction manager logs"), m_logs, this)),
      m_warnings(new FactList("xa.warnings", this)) {
    auto* servers = new widgets::Pane(tr("Servers"), m_serverTable, this);
    auto* warnings = new widgets::Pane(tr("Problems and warnings"), m_warnings->scrolled(tr("Problems and warnings")), this);
    auto* logs = new widgets::Pane(tr("Transaction manager logs"), m_logTable, this);
    logs->head()->setRemark(tr("their decisions make the advice certain"));
    const auto add = [this](widgets::Pane* pane, const char* name, const QString& text, const auto& action) {
        auto* button = widgets::withAction(widgets::secondaryButton(text, pane, true), name, this, action);
        pane->head()->addRight(button);
        return button;
    };
    m_password = add(servers, "xa.password", tr("Enter password..."), [this] { m_prompt->askAgain(selectedServer()->attached.uri); });
    m_detach = add(servers, "xa.detach", tr("Detach..."), [this] { confirmDetach(); });
    m_attach = add(servers, "xa.attach", tr("Attach a server..."), [this] { emit attachRequested(); });
    m_removeLog = add(logs, "xa.removeLog", tr("Stop reading"), [this] {
        m_logTable->setFocus();
        change([directory = m_logs->keyAt(m_logTable->currentIndex().row()).toStdString()](Attached& attached) {
            return attached.remove_decisions(directory);
        });
    });
    m_addLog = add(logs, "xa.addLog", tr("Add a log..."), [this] { (new LogDialog(m_monitor, this))->open(); });
    for (auto* table : {m_serverTable, m_logTable}) {
        table->sortByHead();
        connect(table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ServersPage::showActions);
    }
    auto* splitter = widgets::splitter(Qt::Vertical, "xa.servers.split", {servers, warnings, logs}, {300, 260, 220}, this);
    splitter->setChildrenCollapsible(false);
    theme::tight<QVBoxLayout>(this)->addWidget(splitter);
    connect(&monitor, &Monitor::changed, this, &ServersPage::reload);
}

void ServersPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    reload();
}

void ServersPage::reload() {
    if (!isVisible()) return;
    if (m_monitor.snapshot()) {
        showServers(*m_monitor.snapshot());
        m_monitor.run(
            Monitor::Queue::Lists, this, [](recovery::Recovery&) { return Attached::read(Attached::file()); },
            [this](const base::Result<Attached>& attached) {
                if (attached) showLogs(*attached);  // otherwise the refresh fails too, and says why
            });
    } else if (m_monitor.error()) {
        m_warnings->setLines({Line::sentence(feed::errorText(*m_monitor.error()), Glyph::Blocked)});
    }
    showActions();
}

void ServersPage::showServers(const recovery::Snapshot& snapshot) {
    QList<widgets::CellRow> rows;
    QList<Line> lines;
    if (m_monitor.error()) lines << Line::sentence(feed::errorText(*m_monitor.error()), Glyph::Blocked);
    for (const recovery::ServerStatus& server : snapshot.servers) {
        const Status status = m_monitor.outdated() ? Status{Glyph::Undetermined, tr("unknown")} : statusOf(server);
        const QString name = qs(server.attached.name);
        const auto& about = server.about;
        rows << widgets::CellRow{.cells = {{name, widgets::Tone::Reference},
                                           {status.text, widgets::Tone::Text, status.glyph},
                                           {about ? qs(databases::name(about->engine)) + u' ' + qs(about->version) : QString()},
                                           {!about               ? QString()
                                            : about->tls.empty() ? tr("not used")
                                                                 : qs(about->tls)},
                                           {server.checked && !m_monitor.outdated() ? feed::countText(server.prepared) : tr("unknown")},
                                           {qs(server.attached.uri), widgets::Tone::MonoMuted}},
                                 .key = feed::exact(server.attached.name)};
        const auto addLine = [&](const QString& text, Glyph glyph) { lines << Line::sentence(tr("%1: %2").arg(name, text), glyph); };
        if (server.error)
            addLine(sentence(server.error->message), Glyph::Blocked);
        else if (server.replica && !server.checked)
            addLine(tr("This is a replica. Attach its primary, where prepared transactions are listed and resolved."), Glyph::Blocked);
        if (about)
            for (const Text& warning : about->warnings) addLine(sentence(warning), Glyph::InDoubt);
    }
    for (const Text& warning : snapshot.warnings) lines << Line::sentence(sentence(warning), Glyph::Undetermined);
    m_servers->setRows(rows);
    if (!m_serverTable->currentIndex().isValid()) m_serverTable->selectRow(0);
    m_warnings->setLines(lines.isEmpty() ? QList<Line>{Line::remark(tr("There are no warnings."))} : lines);
}

void ServersPage::showLogs(const Attached& attached) {
    QList<widgets::CellRow> rows;
    for (const std::string& directory : attached.decisions()) {
        const std::int64_t copied = attached.copied_ms(directory);
        rows << widgets::CellRow{
            .cells = {{qs(directory)}, {copied == 0 ? tr("not a copy") : clockText(copied, m_monitor.session().zone())}},
            .key = feed::exact(directory)};
    }
    m_logs->setRows(rows);
    if (!m_logTable->currentIndex().isValid()) m_logTable->selectRow(0);
    showActions();
}

const recovery::ServerStatus* ServersPage::selectedServer() const {
    if (!m_monitor.snapshot()) return nullptr;
    const std::string name = m_servers->keyAt(m_serverTable->currentIndex().row()).toStdString();
    for (const auto& server : m_monitor.snapshot()->servers)
        if (server.attached.name == name) return &server;
    return nullptr;
}

void ServersPage::showActions() {
    const QString readOnly = m_monitor.whyNotConfigure();
    const auto* server = selectedServer();
    const auto allow = [&](QPushButton* button, bool possible) {
        button->setEnabled(readOnly.isEmpty() && possible);
        button->setToolTip(readOnly);
    };
    allow(m_attach, true);
    allow(m_detach, server != nullptr);
    allow(m_addLog, m_monitor.recovery() != nullptr);
    allow(m_removeLog, m_logTable->currentIndex().isValid());
    m_password->setVisible(server && server->error && server->error->code == base::ErrorCode::unauthenticated);
}

void ServersPage::confirmDetach() {
    const recovery::ServerStatus& status = *selectedServer();
    const feed::Session& session = m_monitor.session();
    widgets::Markup words = tr("The server is not modified, and the recorded decisions are kept.");
    if (status.prepared > 0 || !status.checked)
        words.add(tr("Its prepared branches keep their locks, and cannot be resolved here until you attach it again."));
    const widgets::Question question{
        "xa.detachDialog", tr("Detach %1").arg(qs(status.attached.name)), words, tr("Detach"), false, session.environment(),
        session.cluster()};
    widgets::confirm(this, question, [this, server = status.attached] {
        change([server](Attached& attached) { return attached.remove(server.name); },
               [server] { databases::TypedPasswords::here().forget(server.uri); });
    });
}

void ServersPage::change(const std::function<base::Result<>(Attached&)>& edit, const std::function<void()>& done) {
    const auto job = [edit](recovery::Recovery&) -> base::Result<> {
        auto attached = Attached::read(Attached::file());
        if (!attached) return attached.error();
        if (auto edited = edit(*attached); !edited) return edited;
        return attached->write();
    };
    m_monitor.run(Monitor::Queue::Actions, this, job, [this, done](const base::Result<>& changed) {
        if (!changed) return emit failed(feed::errorText(changed.error()));
        if (done) done();
        m_monitor.refresh();
    });
}

}  // namespace indoubt::console::xa
