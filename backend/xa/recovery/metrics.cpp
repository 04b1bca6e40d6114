// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/metrics.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string_view>

namespace indoubt::recovery {

namespace {

std::string metric_label(std::string_view name, std::string_view value) {
    std::string text = std::string(name) + "=\"";
    for (const char letter : value) {
        if (letter == '\\' || letter == '"' || letter == '\n') text += '\\';
        text += letter == '\n' ? 'n' : letter;
    }
    return text + '"';
}

class GaugeText {
  public:
    GaugeText(std::string_view name, std::string_view help)
        : m_name("indoubt_xa_" + std::string(name)),
          m_text("# HELP " + m_name + " " + std::string(help) + "\n# TYPE " + m_name + " gauge\n") {}
    void add(const std::string& labels, std::int64_t value) {
        m_text += m_name + (labels.empty() ? "" : "{" + labels + "}") + " " + std::to_string(value) + "\n";
    }
    const std::string& text() const { return m_text; }

  private:
    std::string m_name, m_text;
};

}  // namespace

std::string prometheus_text(const Snapshot& snapshot) {
    struct AtServer {
        std::int64_t branches = 0, oldest_ms = 0;
    };
    std::map<std::string, AtServer> at;
    std::int64_t open = 0, mixed = 0;
    for (const Transaction& transaction : snapshot.transactions) {
        open += transaction.open() ? 1 : 0;
        mixed += !transaction.repaired && !transaction.against().empty() ? 1 : 0;
        for (const Branch& branch : transaction.branches) {
            if (branch.state != BranchState::prepared && branch.state != BranchState::hidden) continue;
            AtServer& server = at[branch.server];
            ++server.branches;
            server.oldest_ms = std::max(server.oldest_ms, snapshot.at_ms - transaction.since_ms);
        }
    }
    GaugeText up("server_up", "Whether the prepared transactions of the server are known (1) or not (0).");
    GaugeText branches("prepared_branches", "Branches that are prepared at the server.");
    GaugeText oldest("oldest_prepared_age_seconds", "Age of the oldest transaction prepared at the server, or a lower bound for it.");
    for (const ServerStatus& server : snapshot.servers) {
        const std::string labels =
            metric_label("server", server.attached.name) + "," + metric_label("environment", server.attached.environment);
        up.add(labels, server.checked ? 1 : 0);
        if (!server.checked) continue;  // zero would wrongly report that nothing is prepared
        branches.add(labels, at[server.attached.name].branches);
        oldest.add(labels, at[server.attached.name].oldest_ms / 1000);
    }
    GaugeText transactions("open_transactions", "Transactions with a branch that is prepared or whose outcome is unknown.");
    transactions.add({}, open);
    GaugeText outcomes("mixed_outcomes", "Transactions with a branch that ended against the decision and is not marked as repaired.");
    outcomes.add({}, mixed);
    return up.text() + branches.text() + oldest.text() + transactions.text() + outcomes.text();
}

}  // namespace indoubt::recovery
