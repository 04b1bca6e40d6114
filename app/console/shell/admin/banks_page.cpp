// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/banks_page.h"

#include <algorithm>

#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::shell {

widgets::Cell BanksPage::storeCell(const std::string& accounts) {
    if (accounts.empty()) return {tr("built-in ledger")};
    const char* kind = accounts.starts_with("postgres")  ? "PostgreSQL"
                       : accounts.starts_with("mysql")   ? "MySQL"
                       : accounts.starts_with("mariadb") ? "MariaDB"
                                                         : "gRPC";
    return {.text = QLatin1String(kind), .tail = feed::qs(accounts.substr(0, accounts.find('?')))};
}

widgets::Cell BanksPage::stateCell(const view::NodeRow* node) {
    const view::NodeState state = node ? node->state : view::NodeState::unknown;
    const bool up = state == view::NodeState::up;
    const QString problem = node ? feed::localized(up ? node->accounts_problem : node->why_not_started) : QString();
    if (up && !problem.isEmpty()) return {.text = tr("store unavailable"), .glyph = theme::Glyph::Partition, .tail = problem};
    const theme::Glyph glyph = up                                    ? theme::Glyph::Check
                               : state == view::NodeState::down      ? theme::Glyph::Crash
                               : state == view::NodeState::suspended ? theme::Glyph::Suspended
                                                                     : theme::Glyph::Undetermined;
    return {.text = feed::localized(base::term(view::word(state))), .glyph = glyph, .tail = problem};
}

BanksPage::BanksPage(const feed::Context& context, const ClusterConnection& cluster, QWidget* parent)
    : AdminPage(context, "banksPage", parent), m_cluster(cluster) {
    addHead(tr("Banks"));
    addCommandButton("cluster.bank", tr("Add a bank..."));
    addStoreButton(QStringLiteral("node.store."), tr("Compare the store..."));
    addStoreButton(QStringLiteral("node.postings."), tr("Show postings..."));
    m_banks = addList("banksTable", tr("Banks"),
                      {{"node", tr("node"), 60},
                       {"name", tr("name"), 180},
                       {"bic", QStringLiteral("BIC"), 120},
                       {"store", tr("store"), 300},
                       {"host", tr("host"), 120},
                       {"state", tr("state"), -1}});
    m_banks.table->setGivingWay({m_banks.table->columnOf("bic")});
}

// Only a bank with external accounts has these commands.
void BanksPage::addStoreButton(const QString& command, const QString& text) {
    const auto run = [this, command] { context().navigator->run(command + m_banks.selected()); };
    addButton(QStringLiteral("admin.") + command.chopped(1), text, run, [this, command] {
        return context().commands->find(command + m_banks.selected()) ? QString() : tr("Select a bank with external accounts first");
    });
}

void BanksPage::refresh() {
    const client::ClusterInfo& info = m_cluster.host()->info();
    const view::View& view = context().feed->newest();
    const events::ClusterShape& shape = view.shape() ? *view.shape() : info.shape;
    QList<widgets::CellRow> rows;
    for (const auto& bank : shape.members) {
        if (!shape.participates(bank.node)) continue;
        const auto status = std::ranges::find(info.nodes, bank.node, &client::NodeStatus::node);
        const QString host = info.hosts.empty() ? tr("single host") : status == info.nodes.end() ? tr("unknown") : feed::qs(status->host);
        const QString id = feed::qs(bank.node.name());
        const view::NodeRow* node = context().feed->outOfTouch() ? nullptr : view.node(bank.node);
        rows << widgets::CellRow{
            {{id}, {feed::qs(bank.title)}, {feed::qs(bank.bic)}, storeCell(bank.accounts), {host}, stateCell(node)}, {}, id};
    }
    m_banks.rows->setRows(rows);
}

}  // namespace indoubt::console::shell
