// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/examine/running_cluster.h"

#include <unistd.h>

#include <algorithm>

#include "alerts/rules/book.h"
#include "alerts/rules/built_in.h"
#include "alerts/rules/findings.h"
#include "base/shell_command.h"
#include "cluster/examine/inspected_log.h"
#include "cluster/examine/setting_findings.h"
#include "cluster/examine/stopped_cluster.h"
#include "net/security/files.h"
#include "service/actions/recovery_items.h"
#include "service/host/clock_review.h"
#include "service/host/safeguard_logs.h"
#include "storage/log/salvage.h"
#include "view/fold/view.h"
#include "view/queries/demo_accounts.h"

namespace indoubt::cluster {
namespace {

void add_idle_node(const view::NodeFacts& node, rpcs::Findings& findings) {
    if (node.state != "down" && node.state != "suspended") return;
    const std::string name = node.node.name();
    const bool is_down = node.state == "down";
    const Text state = is_down ? msg("node %1 is down", name) : msg("node %1 is suspended", name);
    backup::add_finding(findings, FindingKind::node_down, name, node.problem.empty() ? state : msg("%1: %2", state, node.problem),
                        {{"start",
                          node.problem.empty() ? msg("Start the node.") : msg("Correct the cause, and start the node."),
                          {(is_down ? "indoubtctl node start " : "indoubtctl node resume ") + name}}});
}

void examine_closed_log(const view::NodeFacts& node, const events::ClusterShape& shape, const LostRecords& lost_records,
                        LogProblems& problems) {
    const auto log = InspectedLog::read(node.node, node.database);
    if (!log) return problems.add(node.node, log.error());
    if (!*log) return;
    const FoundLog found = (*log)->found();
    if (found.identity().value_or(shape.identity) != shape.identity) return problems.add(node.node, of_another_cluster(node.database));
    if (const auto state = (*log)->replay(shape); !state) return problems.add(node.node, state.error());
    // Such a log opens, but stops its node at the first write to the damaged page.
    if (node.lacks_records && storage::is_damaged_beside_its_records(node.database))
        return problems.add(node.node, base::data_loss(node.problem));
    problems.add_outdated(node.node, lost_records.what_is_missing(found));
}

void add_review_findings(operators::Host& host, const Site& site, rpcs::Findings& findings) {
    using Kind = rpcs::RecoveryItem::Kind;
    for (const operators::OpenItem& open : operators::recovery_items(host, 0)) {
        const rpcs::RecoveryItem& item = open.shown;
        if (item.kind == Kind::setting && (item.id == operators::time_zone_setting || item.id == operators::environment_setting))
            if (const auto logged = operators::newest_safeguard(host, events::Safeguard::Kind::setting, item.id))
                add_value_finding(site, *logged, item.evidence, findings);
        if (item.kind == Kind::setting || item.kind == Kind::clock) continue;  // They have findings of their own.
        rpcs::Remedy accept{"accept", msg("Before you accept this item, %1.", item.advice), {}, msg("the changes that you do not repeat")};
        if (item.payment_count > 0 && item.kind != Kind::bank) {
            accept.advice = msg("%1 Cancel each listed payment that must not be paid by its KEY.", accept.advice);
            accept.commands = {"indoubtctl recovery show", "indoubtctl scheduled cancel KEY --reason TEXT"};
        }
        accept.commands.push_back(base::command_text("indoubtctl recovery accept {} --reason TEXT", item.id));
        backup::add_finding(findings, FindingKind::review, item.id, msg("%1. Waiting: %2", item.evidence, item.waits), {accept});
    }
}

void add_lost_openings(const view::View& view, base::NodeId node, rpcs::Findings& findings) {
    constexpr std::size_t commands_max = 20;
    std::size_t count = 0;
    rpcs::Remedy open{"open",
                      msg("Enter the amount that each account was opened with, not its last balance. That is 0 for loans and for the "
                          "bank's own accounts. Only a payment can correct a wrong amount.")};
    view.visit_accounts(node, {}, [&](const view::AccountRow& row) {
        if (row.node == node && row.unopened && ++count <= commands_max)
            open.commands.push_back(base::command_text("indoubtctl account open {} --node {} --balance AMOUNT", row.account, node.name()));
        return row.node == node;
    });
    if (count > 0)
        backup::add_finding(findings, FindingKind::opening_balance, node.name(),
                            msg("accounts at %1 have lost their opening balance (accounts: %2)", node.name(), count), {open});
}

void add_recovery_findings(const operators::Host& host, const view::View& view, const view::NodeFacts& node, rpcs::Findings& findings) {
    const auto table = host.safeguards(node.node);
    if (!table) return;
    const std::string name = node.node.name();
    if (view.is_repairing(node.node) || table->loss_state() == events::Safeguard::State::restoring)
        backup::add_finding(findings, FindingKind::repair, name, msg("%1 is still rebuilding its lost records from the other logs", name),
                            {{"wait", msg("Keep all nodes running until it has finished."), {"sleep 1"}}});
    else
        add_lost_openings(view, node.node, findings);
    if (table->unacknowledged_loss())
        backup::add_finding(findings, FindingKind::accepted_loss, name,
                            msg("the option --accept-loss has accepted a loss of records at %1", name),
                            {{"accept",
                              msg("Keep your applications stopped until you have repeated any lost freezes, closures and limits, and have "
                                  "checked the balances. Then acknowledge the alert."),
                              {"indoubtctl alerts --acknowledge accepted-loss." + name + " --reason TEXT"}}});
}

bool is_lead_acknowledged(const operators::Host& host, const view::View& view) {
    const auto text = security::read_private_file(host.data_file(rules::book_file), rules::book_bytes_max, security::Holds::settings);
    const auto book = text ? rules::read_book(*text) : base::Result<rules::Book>(text.error());
    if (!book) return false;
    const std::string alert = std::string(rules::checks::logs_ahead) + "." + rules::whole_cluster;
    return std::ranges::any_of(view.causes(view.last_hlc()), [&](const view::Cause& cause) {
        const auto covers = [&cause](const rules::Acknowledgement& one) {
            return one.cause == cause.place() && one.at_ns >= cause.since_hlc;
        };
        return cause.rule == alert && !cause.over() && std::ranges::any_of(book->acknowledgements, covers);
    });
}

// `site` is where the service runs.
void examine_service(operators::Host& host, const Site& site, const std::vector<view::NodeFacts>& nodes, rpcs::Findings& findings) {
    host.hub().refresh();
    const view::View view = host.hub().snapshot();
    add_disk_findings(nodes, findings);
    events::ClockCheck clock = operators::check_clock(host);
    if (clock.lead_ns != 0 && is_lead_acknowledged(host, view)) clock.lead_ns = 0;
    add_clock_findings(site, clock, findings);
    for (const view::NodeFacts& node : nodes) {
        add_idle_node(node, findings);
        add_recovery_findings(host, view, node, findings);
    }
    examine_setting_files(
        site, host.facts().data_directory,
        {[&host](const std::string& name) { return operators::newest_safeguard(host, events::Safeguard::Kind::setting, name); },
         [&host](const std::string& name) { return !host.settings().check(name); }},
        findings);
    add_review_findings(host, site, findings);
    if (view::has_demo_accounts(view)) add_demo_accounts_finding(host.facts().shape, findings);
}

}  // namespace

void examine_one_process(operators::Host& host, const Members& members, const LostRecords& lost_records, rpcs::Findings& findings) {
    const Site site{host.facts().data_directory, {}, true, ::getpid()};
    examine_permissions(site, findings);
    LogProblems problems;
    for (const auto& node : members) {
        const bool is_closed = node->while_closed([&] { examine_closed_log(node->facts(), members.shape(), lost_records, problems); });
        if (!is_closed && node->life()) examine_open_log(site, node->id(), true, findings);
    }
    problems.report(site, members.shape(), findings);
    examine_service(host, site, host.nodes(), findings);
}

void examine_at_gateway(operators::Host& host, const std::vector<view::NodeFacts>& nodes, rpcs::Findings& findings) {
    for (const rules::Finding& found : rules::findings_of_hosts(host.hosts(), nodes, host.now_ns()))
        backup::add_finding(findings, FindingKind::host, found.name(), found.text,
                            {{"check",
                              msg("Check the hosts. If one is stopped, run `indoubtctl doctor DIRECTORY` there, and then start it."),
                              {"indoubtctl cluster check"}}});
    for (const view::HostFacts& own : host.hosts()) {
        LogProblems problems;
        std::filesystem::path data;
        for (const view::NodeFacts& node : nodes) {
            if (node.host != own.name || !node.lacks_records || node.state != "down") continue;
            problems.add(node.node, base::data_loss(msg("on host %1, %2", own.name, node.problem)));
            data = std::filesystem::path(node.database).parent_path();
        }
        problems.report(Site::of_host(data, true), host.facts().shape, findings, operators::has_restored_file(host));
    }
    examine_service(host, Site::of_host(std::filesystem::path(host.facts().data_directory).parent_path(), true), nodes, findings);
}

}  // namespace indoubt::cluster
