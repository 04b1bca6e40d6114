// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/findings.h"

#include <algorithm>
#include <cstdlib>

#include "base/duration_text.h"
#include "events/alert_names.h"
#include "net/hosts/cluster_file.h"
#include "view/fold/causes/cause_order.h"
#include "view/fold/causes/causes.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/view.h"
#include "view/fold/xa.h"

namespace indoubt::rules {
namespace {

Text unreachable_host_text(const view::HostFacts& host, const std::vector<view::NodeFacts>& nodes) {
    if (host.unreachable_since_ns == 0) return msg("%1 has not been reached yet", host.name);
    std::vector<Text> names;
    for (const auto& node : nodes)
        if (node.host == host.name) names.push_back(base::verbatim(node.node.name()));
    if (names.empty()) return msg("%1 is unreachable", host.name);
    return msg("%1 is unreachable, so the state of %2 is unknown", host.name, base::join_and(names));
}

Text certificate_warning(const view::HostFacts& host, std::int64_t now_ns) {
    const std::int64_t left_ns = host.certificate_expires_ns - now_ns;
    if (host.certificate_expires_ns == 0 || left_ns > hosts::certificate_warning_ns) return {};
    if (left_ns <= 0) return msg("%1 has an expired certificate; run `indoubtctl cluster renew`", host.name);
    if (left_ns < hosts::day_ns) return msg("%1 has a certificate that expires within a day; run `indoubtctl cluster renew`", host.name);
    return msg("%1 has a certificate that expires within %2 days; run `indoubtctl cluster renew`", host.name, left_ns / hosts::day_ns + 1);
}

void add_primary(Findings& found, const std::vector<view::HostFacts>& all) {
    const auto primary = std::ranges::find_if(all, &view::HostFacts::primary);
    if (all.empty() || (primary != all.end() && primary->reachable)) return;
    if (primary == all.end())
        found.push_back({checks::no_primary, whole_cluster, msg("no gateway is the primary, so all payments are rejected"), 0, {}, true});
    else
        found.push_back({checks::no_primary,
                         whole_cluster,
                         msg("the primary gateway %1 is unreachable, so all payments are rejected", primary->name),
                         primary->unreachable_since_ns,
                         {},
                         true});
}

// A failure of etcd itself is one finding, and not one for each host.
void add_etcd(Findings& found, const std::vector<view::HostFacts>& all) {
    Findings failing;
    std::size_t reachable = 0;
    Text members;
    for (const auto& host : all) {
        if (!host.reachable) continue;  // Its last report is out of date.
        ++reachable;
        if (members.empty()) members = host.etcd_members_problem;
        if (!host.etcd_problem.empty())
            failing.push_back({checks::etcd, host.name, msg("%1 cannot use etcd: %2", host.name, host.etcd_problem), 0, host.name, true});
    }
    if (failing.empty() && !members.empty())
        found.push_back({checks::etcd_member, whole_cluster, msg("an etcd member is unhealthy: %1", members)});
    if (failing.size() < 2 || failing.size() < reachable) return void(found.insert(found.end(), failing.begin(), failing.end()));
    found.push_back({checks::etcd,
                     whole_cluster,
                     msg("no host can use etcd: %1", std::ranges::find_if(all, &view::HostFacts::reachable)->etcd_problem),
                     0,
                     {},
                     true});
}

void add_host(Findings& found, const view::HostFacts& host, const std::vector<view::NodeFacts>& nodes, std::int64_t now_ns) {
    constexpr std::uint64_t mirror_lag_max = 10'000;
    const auto add = [&](std::string_view rule, Text text, bool blocks = false) {
        if (!text.empty()) found.push_back({rule, host.name, std::move(text), 0, host.name, blocks});
    };
    add(checks::certificate, certificate_warning(host, now_ns), host.certificate_expires_ns <= now_ns);
    if (!host.reachable) return;
    if (const std::int64_t offset = std::abs(host.clock_offset_ns); offset > hosts::clock_offset_max_ns / 2)
        add(checks::clock, msg("%1 has a clock that differs from the gateway's by %2 ms", host.name, offset / 1'000'000),
            offset > hosts::clock_offset_max_ns);
    if (!host.problem.empty()) add(checks::host, msg("%1: %2", host.name, host.problem), true);
    if (!host.change.empty()) add(checks::cluster_change, msg("%1: %2", host.name, host.change));
    if (host.mirror_lag_records > mirror_lag_max)
        add(checks::mirror_lag, msg("the gateway has not copied %1 records of %2 yet", host.mirror_lag_records, host.name));
    for (const auto& link : host.broken_links) {
        const auto peer = std::ranges::find(nodes, link.to, &view::NodeFacts::node);
        if (peer != nodes.end() && peer->state != "up") continue;  // The state of that node explains it.
        found.push_back({checks::link, link.from.name() + "." + link.to.name(),
                         msg("%1 has no link to %2: %3", link.from.name(), link.to.name(), link.why), link.since_ns, host.name, true});
    }
}

Text with_impact(const view::View& view, const view::Cause& cause) {
    const Text text = view::text_at_the_door(view, cause);
    return cause.payments.empty() ? text : msg("%1 (stuck payments: %2)", text, cause.payments.size());
}

std::string size_text(std::uint64_t bytes) {
    constexpr std::uint64_t megabyte = 1'000'000, gigabyte = 1000 * megabyte;
    const bool large = bytes >= gigabyte;
    return base::decimal_text(static_cast<std::int64_t>(bytes / (large ? gigabyte / 10 : megabyte / 10)), 1) + (large ? " GB" : " MB");
}

}  // namespace

Findings findings_of_drain(const view::NodeFacts& node, std::int64_t rejected_ns) {
    const std::string name = node.node.name();
    // Lost commits and a log that cannot be opened are never a part of the maintenance.
    const bool cannot_start = node.lacks_records || (node.drain == view::Drain::requested && node.state == "down" && !node.problem.empty());
    if (node.drain == view::Drain::none || node.store_differs || cannot_start) return {};
    if (node.drain == view::Drain::restarting)
        return {{checks::drain, name, msg("node %1 is restarting, and its payments are held", name)}};
    if (node.drain == view::Drain::joining) return {{checks::drain, name, msg("bank %1 has been added, and has not started yet", name)}};
    if (rejected_ns > node.drain_since_ns)
        return {{checks::drain_overdue, name, msg("bank %1 is still drained, and its payments are rejected", name), node.drain_since_ns}};
    return {{checks::drain, name, msg("bank %1 is drained, and its payments are held", name), node.drain_since_ns}};
}

Findings findings_of_causes(const view::View& view, std::int64_t now_hlc, const Findings& drains) {
    Findings found;
    for (const view::Cause& cause : view.causes(now_hlc)) {
        const BuiltInName name = built_in_name(cause.place());
        if (name.subject.empty() || cause.repaired_hlc != 0 || view::settles_itself(cause.node)) continue;
        if (view::is_expected_while_drained(cause) && std::ranges::count(drains, "drain." + name.subject, &Finding::name) > 0) continue;
        found.push_back({name.rule->word,
                         name.subject,
                         with_impact(view, cause),
                         view::is_a_time(cause.since_hlc) ? cause.since_hlc : 0,
                         {},
                         severity_of(cause) == Severity::critical,
                         events::cause_alert_filter(cause.place())});
    }
    return found;
}

Findings findings_of_hosts(const std::vector<view::HostFacts>& all, const std::vector<view::NodeFacts>& nodes, std::int64_t now_ns) {
    Findings found;
    add_primary(found, all);
    for (const auto& host : all) {
        if (host.reachable) continue;
        const Text text = unreachable_host_text(host, nodes);
        found.push_back({checks::host, host.name, host.problem.empty() ? text : msg("%1: %2", text, host.problem),
                         host.unreachable_since_ns, host.name, true});
    }
    add_etcd(found, all);
    for (const auto& host : all) add_host(found, host, nodes, now_ns);
    static const Text stall = built_in_name("disk-stall.cluster").rule->condition();
    if (std::ranges::count(nodes, stall, &view::NodeFacts::problem) > 0) found.push_back({checks::disk_stall, whole_cluster, stall});
    return found;
}

Text disk_text(const view::DiskFacts& disk) {
    constexpr std::int64_t hour_s = 3600, day_s = 24 * hour_s;
    if (disk.size_bytes == 0) return msg("unknown");
    const std::string free = size_text(disk.free_bytes);
    if (disk.lasts_s == 0) return msg("%1 free", free);
    if (disk.lasts_s < 2 * hour_s) return msg("%1 free, enough for less than 2 hours", free);
    if (disk.lasts_s < 2 * day_s) return msg("%1 free, enough for about %2 hours", free, disk.lasts_s / hour_s);
    return msg("%1 free, enough for about %2 days", free, disk.lasts_s / day_s);
}

Findings findings_of_disks(const std::vector<view::NodeFacts>& nodes) {
    constexpr std::int64_t soon_s = std::int64_t{24} * 3600;
    Findings found;
    for (const view::NodeFacts& node : nodes) {
        const view::DiskFacts& disk = node.disk;
        const bool low = disk.free_bytes < 2 * disk.reserve_bytes || (disk.lasts_s != 0 && disk.lasts_s < soon_s);
        if (!low || node.unreachable_since_ns != 0 || std::ranges::count(found, node.host, &Finding::host) > 0) continue;
        const Text where = node.host.empty() ? msg("the disk") : msg("the disk of %1", node.host);
        const std::string reserve = size_text(disk.reserve_bytes);
        found.push_back({disk.below_reserve() ? checks::disk_full : checks::disk_space, node.host.empty() ? whole_cluster : node.host,
                         disk.below_reserve() ? msg("%1 has less than its reserve of %2 free, so new payments are rejected", where, reserve)
                                              : msg("%1 has %2; below %3, new payments will be rejected", where, disk_text(disk), reserve),
                         0, node.host});
    }
    return found;
}

void add_unlogged_causes(const view::View& view, std::vector<view::Cause>& causes, const Findings& of_hosts) {
    for (const Finding& finding : of_hosts) {
        if (finding.rule != checks::no_primary && finding.rule != checks::etcd && finding.rule != checks::disk_stall) continue;
        if (std::ranges::count(causes, finding.name(), &view::Cause::rule) > 0) continue;
        view::Cause cause;
        cause.kind = view::Cause::Kind::rule;
        cause.rule = finding.name();
        cause.said = finding.text;
        cause.since_hlc = finding.since_ns;
        causes.push_back(std::move(cause));
        view::sort_causes(view, causes);
    }
}

}  // namespace indoubt::rules
