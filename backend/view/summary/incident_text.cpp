// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/incident_text.h"

#include <algorithm>

#include "base/money.h"
#include "view/fold/causes/causes.h"
#include "view/fold/causes/rejections.h"
#include "view/summary/incidents.h"

namespace indoubt::summary {

namespace {

std::string grouped_count(std::uint64_t count) { return base::decimal_text(static_cast<std::int64_t>(count), 0, true); }

Text alert_title(const std::string& alert) {
    const auto dot = alert.find('.');
    if (view::cause_kind(alert.substr(0, dot)) == view::Cause::Kind::no_answer) return msg("%1 slow or silent", alert.substr(dot + 1));
    if (view::cause_kind(alert.substr(0, dot)) == view::Cause::Kind::not_known) return msg("payments stuck or slow");
    if (alert.starts_with("failing-commits.")) return msg("requests failing");
    return base::verbatim(alert.ends_with(".cluster") ? alert.substr(0, dot) : alert);
}

Text outage_title(const CauseTotal& cause, const Incident& incident) {
    if (cause.kind == daemon_stopped) return msg("daemon stopped");
    if (cause.kind == daemon_failed) return msg("daemon failed");
    const auto kind = view::cause_kind(cause.kind);
    const std::string node = cause.node.name();
    if (kind == view::Cause::Kind::cut_link) return msg("link between %1 and %2 cut", node, cause.peer.name());
    if (kind == view::Cause::Kind::external_accounts) return msg("accounts of %1 unavailable", node);
    const auto is_alike = [&](const CauseTotal& other) { return other.kind == cause.kind && other.node == cause.node; };
    if (static_cast<std::size_t>(std::ranges::count_if(incident.causes, is_alike)) >= flapping_outages) return msg("%1 flapping", node);
    if (kind == view::Cause::Kind::node_suspended) return msg("%1 suspended", node);
    return kind == view::Cause::Kind::node_unreachable ? msg("%1 unreachable", node) : msg("%1 down", node);
}

}  // namespace

// The margins cover the payments that were under way at its start, and those that were retried after the repair. Together they
// are no longer than the gap between two incidents, so that no payment begins in both.
Span span_of(const Incident& incident, std::int64_t now_hlc) {
    constexpr std::int64_t before_ns = 10'000'000'000, after_ns = incident_gap_ns - before_ns;
    return {incident.from_hlc - before_ns, incident.until_hlc == 0 ? now_hlc : std::min(now_hlc, incident.until_hlc + after_ns)};
}

// Outages explain alerts, and both say more than the fault that was injected to cause them.
Text title_of(const Incident& incident) {
    constexpr std::size_t named_most = 2;
    std::vector<Text> outages, alerts;
    for (const CauseTotal& cause : incident.causes) {
        if (cause.kind == injected_fault) continue;
        const bool is_alert = view::cause_kind(cause.kind) == view::Cause::Kind::rule;
        const Text title = !is_alert ? outage_title(cause, incident) : cause.alert.empty() ? msg("alert") : alert_title(cause.alert);
        if (auto& titles = is_alert ? alerts : outages; std::ranges::count(titles, title) == 0) titles.push_back(title);
    }
    std::vector<Text> titles = outages.empty() ? alerts : outages;
    if (titles.empty()) return msg("injected fault");
    const std::size_t more = titles.size() - std::min(titles.size(), named_most);
    titles.resize(titles.size() - more);
    return more == 0 ? base::join(titles) : msg("%1 and %2 more", base::join(titles), more);
}

bool is_declined(const Total& total) { return total.outcome == events::Outcome::abort && !view::is_failure(total.refusal); }

Figure declined_in(const RangeSummary& range) {
    Figure declined;
    for (const Total& total : range.totals)
        if (is_declined(total)) declined.add(total.figure);
    return declined;
}

Text requests_text(const RequestTotals& requests) {
    std::vector<Text> parts;
    if (requests.failed > 0)
        parts.push_back(msg("%1 of %2 requests failed", grouped_count(requests.failed), grouped_count(requests.answered)));
    if (requests.connections_refused > 0) parts.push_back(msg("%1 connections refused", grouped_count(requests.connections_refused)));
    return requests.complete || parts.empty() ? base::join(parts) : msg("at least %1", base::join(parts));
}

Text impact_text(const Impact& impact, bool exact) {
    std::vector<Text> parts;
    const auto add = [&parts](const Figure& figure, const Text& counted) {
        if (figure.count > 0) parts.push_back(figure.money.empty() ? counted : msg("%1 (%2)", counted, sums_text(figure.money)));
    };
    add(impact.stuck, msg("%1 stuck", grouped_count(impact.stuck.count)));
    add(impact.aborted, msg("%1 failed", grouped_count(impact.aborted.count)));
    add(impact.rejected, msg("%1 rejected", grouped_count(impact.rejected.count)));
    add(impact.delayed, msg("%1 paid late", grouped_count(impact.delayed.count)));
    Text payments = exact || parts.empty() ? base::join(parts) : msg("at least %1", base::join(parts));
    Text requests = requests_text(impact.requests);
    if (requests.empty()) return payments;
    return payments.empty() ? requests : msg("%1; payments: %2", requests, payments);
}

}  // namespace indoubt::summary
