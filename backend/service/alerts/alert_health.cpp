// SPDX-License-Identifier: GPL-3.0-or-later
// The part of AlertEvaluator that gathers the findings of the health model, and fires their alerts.
#include <algorithm>
#include <filesystem>

#include "alerts/channels/transfer.h"
#include "base/duration_text.h"
#include "service/actions/recovery_items.h"
#include "service/alerts/accepted_loss.h"
#include "service/alerts/alert_evaluator.h"
#include "service/history/journal.h"
#include "service/history/payment_history.h"
#include "service/host/clock_review.h"
#include "service/payments/bank_gate.h"
#include "service/payments/risk_control.h"
#include "service/settlement/settlement_scheduler.h"
#include "xa/databases/verified_tls.h"

namespace indoubt::operators {

rules::Findings AlertEvaluator::find_problems() {
    constexpr std::int64_t history_lag_max_ns = 10'000'000'000;
    const auto nodes = m_host.nodes();
    const auto hosts = m_host.hosts();
    rules::Findings found = rules::findings_of_hosts(hosts, nodes, m_host.now_ns());
    // The standby reports a missing primary (primary_watch.h), and an unreachable host with nodes has an alert for each of them.
    std::erase_if(found, [&](const rules::Finding& one) {
        const auto is_lost = [&](const NodeFacts& node) { return node.host == one.host && node.state == "unreachable"; };
        return one.rule == rules::checks::no_primary || (one.rule == rules::checks::host && std::ranges::any_of(nodes, is_lost));
    });
    std::ranges::move(rules::findings_of_disks(nodes), std::back_inserter(found));
    // A gateway without nodes still stores the mirrors and the history.
    if (const auto own = std::ranges::find_if(hosts, &HostFacts::serving);
        own != hosts.end() && std::ranges::count(nodes, own->name, &NodeFacts::host) == 0) {
        constexpr std::uint64_t free_bytes_min = 1'000'000'000;
        std::error_code error;
        if (const auto space = std::filesystem::space(m_host.facts().data_directory, error); !error && space.available < free_bytes_min)
            found.push_back({rules::checks::disk_space, own->name, msg("the disk of %1 has less than 1 GB free", own->name)});
    }
    if (Text summary = recovery_summary(m_host); !summary.empty())
        found.push_back({rules::checks::recovery, rules::whole_cluster, std::move(summary)});
    if (Text lead = check_clock(m_host).lead_problem(); !lead.empty())
        found.push_back({rules::checks::logs_ahead, rules::whole_cluster, std::move(lead)});
    for (auto& [currency, why] : m_settlement ? m_settlement->stops() : SettlementScheduler::Stops())
        found.push_back({rules::checks::settlement, currency, std::move(why)});
    if (const auto lag_ns = m_host.history().lag_ns(); lag_ns && *lag_ns > history_lag_max_ns)
        found.push_back({rules::checks::history_lag, rules::whole_cluster,
                         msg("the payment history is %1 behind, so searches and reports are incomplete", base::duration_text(*lag_ns))});
    for (const auto& [file, why] : m_host.history().unwritable())
        found.push_back({rules::checks::history_unwritable, file, msg("the history file %1 cannot be written: %2", file, why)});
    if (Text why = m_host.journal().unwritable(); !why.empty())
        found.push_back({rules::checks::history_unwritable, storage::journal_file, std::move(why)});
    std::ranges::move(findings_of_accepted_losses(m_host), std::back_inserter(found));
    for (const auto& member : m_host.facts().shape.members) {
        const auto [known, is_new] = m_lacks_tls_mode.try_emplace(member.accounts);
        if (is_new) known->second = databases::lacks_tls_mode(member.accounts);
        if (known->second)
            found.push_back(
                {rules::checks::unverified_tls, member.node.name(),
                 msg("%1 does not verify the certificate of its database; add sslmode=verify-full to the address, or state another mode",
                     member.node.name())});
    }
    if (const std::lock_guard lock(m_mutex); channels::exposes_login(m_book.channels.webhook))
        found.push_back(
            {rules::checks::unverified_tls, rules::whole_cluster,
             msg("the login of the alert webhook crosses the network unencrypted; use https://, or append #cleartext to the URL")});
    if (Text held = m_risk ? m_risk->holding() : Text(); !held.empty())
        found.push_back({rules::checks::risk_history, rules::whole_cluster, std::move(held)});
    if (Text failure = m_alert_notifier.failing(); !failure.empty())
        found.push_back({rules::checks::notifications, rules::whole_cluster, std::move(failure)});
    return found;
}

void AlertEvaluator::judge_health() {
    const std::int64_t watermark = m_host.hub().watermark();
    const view::View view = m_host.hub().snapshot();
    const std::int64_t now_hlc = std::max(watermark, view.last_hlc());
    const std::vector<NodeFacts> nodes = m_host.nodes();
    rules::Findings drains;
    for (const NodeFacts& node : nodes)
        std::ranges::move(rules::findings_of_drain(node, m_bank_gate ? m_bank_gate->last_rejection_ns(node.node) : 0),
                          std::back_inserter(drains));
    rules::Findings found = rules::findings_of_causes(view, now_hlc, drains);
    std::ranges::move(drains, std::back_inserter(found));
    for (const NodeFacts& node : nodes) {
        const auto down = std::ranges::find(found, "node-down." + node.node.name(), &rules::Finding::name);
        if (down != found.end() && !node.problem.empty()) down->text = msg("%1: %2", down->text, node.problem);
    }
    std::ranges::move(find_problems(), std::back_inserter(found));
    const rules::RequestWindow::Reading requests = read_requests();
    std::lock_guard lock(m_mutex);
    std::ranges::move(m_flapping.update(found, m_host.clock().now(), now_hlc), std::back_inserter(found));
    std::ranges::move(m_request_alerts.update(requests), std::back_inserter(found));
    // A rule may have had such a name before it was reserved.
    std::erase_if(found, [this](const rules::Finding& one) { return m_gauges.contains(one.name()); });
    m_evaluated_at = m_host.clock().now();
    using Kind = rules::BuiltInAlerts::Change::Kind;
    for (auto& [kind, alert] : m_built_in.update(found, view, m_host.clock().now(), now_hlc)) {
        if (kind == Kind::escalated) escalate(alert);
        if (kind == Kind::resumed) notify(alert, configured_channels());
        if (kind == Kind::escalated || kind == Kind::resumed) continue;
        const auto is_firing = [&view](const std::string& name) {
            return std::ranges::count(view.causes(view.last_hlc()), name, &view::Cause::rule) > 0;
        };
        if (rules::built_in_name(alert.rule).rule->word == rules::checks::no_primary && !is_firing(alert.rule)) continue;
        // Damage is dated by the forced outcome, so damage that is found later can be older than this alert's acknowledgement.
        if (kind == Kind::resolved && rules::built_in_name(alert.rule).rule->word == view::word(view::Cause::Kind::damage)) {
            rules::Book book = m_book;
            const auto is_its = [&name = alert.rule](const rules::Acknowledgement& one) { return one.cause == name; };
            if (std::erase_if(book.acknowledgements, is_its) > 0) (void)keep(std::move(book));
        }
        const auto ending =
            kind == Kind::resolved ? m_request_alerts.ending_of(*rules::built_in_name(alert.rule).rule, requests) : std::nullopt;
        if (ending) alert.text = ending->text;
        m_turns.push_back({std::move(alert), configured_channels(), false, ending && ending->traffic_stopped});
    }
}

std::optional<std::set<std::string>> AlertEvaluator::firing_built_in_rules() const {
    constexpr std::chrono::seconds evaluation_age_max{60};
    const std::lock_guard lock(m_mutex);
    if (!m_evaluated_at || m_host.clock().now() - *m_evaluated_at > evaluation_age_max) return std::nullopt;
    std::set<std::string> names;
    for (const rules::BuiltInRule& rule : rules::built_in_rules())
        if (m_built_in.firing_since_ns(rule) != 0) names.insert(rule.name());
    return names;
}

void AlertEvaluator::escalate(const events::Alert& alert) {
    const auto firing = m_firing.find(alert.rule);
    if (firing == m_firing.end()) return;
    firing->second.message = message_of(alert);
    firing->second.due_again = true;
}

}  // namespace indoubt::operators
