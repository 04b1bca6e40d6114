// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/day_sections.h"

#include <algorithm>
#include <array>
#include <functional>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "base/duration_text.h"
#include "client/report/rejections.h"
#include "events/clearing_leg.h"
#include "payments/types/words.h"
#include "view/fold/causes/why.h"
#include "view/fold/text_match.h"
#include "view/queries/payment_status.h"

namespace indoubt::report {

namespace {

using summary::Group;
using summary::RiskResult;

DayRow& row_like(DaySection& section, const DayRow& row) {
    const auto found = std::ranges::find(section.rows, row.key, &DayRow::key);
    return found != section.rows.end() ? *found : section.rows.emplace_back(row);
}

// `state` is the protocol state, which remains the key of the row.
Text stuck_label(const std::string& state) {
    if (state == "active" || state == "preparing")
        return state == "active" ? msg("stuck before the vote") : msg("stuck, waiting for votes");
    if (state == "in-doubt") return msg("stuck, waiting for the decision");
    if (state == "blocked") return msg("stuck, decision unavailable");
    return msg("stuck, delivering %1", state == "committing" ? "COMMIT" : "ABORT");
}

DaySection largest_first(DaySection section, const Text& if_empty = msg("No attempt was successful.")) {
    std::ranges::sort(section.rows, {}, &DayRow::key);
    std::ranges::stable_sort(section.rows, std::greater(), [](const DayRow& row) { return summary::figure_of(row.volumes).count; });
    if (section.rows.empty()) section.remarks.push_back(if_empty);
    return section;
}

// Whether the result of any payment of the day can differ from its state.
bool has_forced_results(const DayReport& report) {
    const summary::Forced& forced = report.range.forced;
    return forced.kept.count + forced.damaged.count + forced.undecided.count > 0;
}

DayRow currency_row(const DayRow& all, base::Currency currency) {
    if (currency.empty()) return {{}, msg("unknown"), all.filter_in(currency)};
    return {currency.code(), verbatim(currency.code()), all.filter_in(currency)};
}

// Only payments that have started have a filter. That of the released ones lacks those that started on a later day.
DayRow risk_row(RiskResult result, const std::string& filter) {
    switch (result) {
        case RiskResult::accepted:
            return {"accepted", msg("accepted by the rules"), filter + " verdict:accept"};
        case RiskResult::rejected:
            return {"rejected", msg("rejected by the rules"), {}};
        case RiskResult::in_review:
            return {"in-review", msg("held, awaiting review"), {}};
        case RiskResult::released:
            return {"released", msg("held, then released"), filter + " verdict:review"};
        case RiskResult::rejected_in_review:
            return {"rejected-in-review", msg("held, then rejected"), {}};
        case RiskResult::expired:
            return {"expired", msg("held, then expired"), {}};
        case RiskResult::cancelled:
            return {"cancelled", msg("held, then cancelled"), {}};
        case RiskResult::marked_fraud:
            return {"marked-fraud", msg("passed, then marked as fraud"), filter + " verdict:accept,review label:fraud"};
        case RiskResult::shadow_review:
            return {"shadow-review", msg("shadow rules would hold"), {}};
        case RiskResult::shadow_reject:
            return {"shadow-reject", msg("shadow rules would reject"), {}};
        case RiskResult::not_evaluated:
            return {"not-evaluated", msg("history was unavailable"), {}};
    }
    return {"unknown", msg("unknown"), {}};
}

// Such payments move the banks' own money, but `is:clearing` does not select them.
bool funds_settlement(const Group& group) {
    return group.clearing() && group.type != events::window_type && group.type != events::settlement_type;
}

std::string without_settlement(const std::vector<Group>& groups) {
    std::set<std::string> terms;
    for (const Group& group : groups)
        if (group.clearing()) terms.insert(funds_settlement(group) ? day_term("-type", group.type) : " -is:clearing");
    return std::accumulate(terms.begin(), terms.end(), std::string());
}

class DaySections {
  public:
    explicit DaySections(const DayReport& report)
        : m_report(report),
          m_no_clearing(without_settlement(report.figures.groups)),
          m_all(report.day.filter() + m_no_clearing),
          m_committed(m_all + outcome_terms(report, events::Outcome::commit)) {
        for (const Group& group : report.figures.groups) m_types.insert(group.type);
    }

    std::vector<DaySection> all() const {
        return {payments(),
                value(),
                outcomes(),
                currencies(),
                types(),
                banks({"payer_banks", msg("Successful, by payer's bank"), msg("Bank")}, &Group::payer_node, "payer-node"),
                banks({"payee_banks", msg("Successful, by payee's bank"), msg("Bank")}, &Group::payee_node, "payee-node"),
                failures(),
                stuck(),
                settlement(),
                differences(),
                risk(),
                rules(),
                hours()};
    }

  private:
    using RowOf = std::function<std::optional<DayRow>(const Group&)>;

    // The figures of each day, and where a row keeps them.
    std::array<std::pair<const summary::DaySummary*, summary::Volumes DayRow::*>, 2> days() const {
        return {{{&m_report.figures, &DayRow::volumes}, {&m_report.last_week, &DayRow::last_week}}};
    }

    DaySection grouped(DaySection section, const RowOf& row_of) const {
        section.counted = msg("Attempts");
        for (const auto& [figures, volumes] : days())
            for (const Group& group : figures->groups)
                if (const auto row = row_of(group)) summary::add(row_like(section, *row).*volumes, group.volumes);
        return section;
    }

    DaySection grouped(DaySection section, events::Outcome outcome, const RowOf& row_of) const {
        return grouped(std::move(section),
                       [&](const Group& group) { return group.outcome == outcome && !group.clearing() ? row_of(group) : std::nullopt; });
    }

    DaySection payments() const {
        DaySection section{"payments", msg("Payments by state"), msg("State")};
        section.scope = view::Scope::payments;
        for (const auto& [figures, volumes] : days())
            for (const summary::StatusVolumes& total : figures->payments) {
                const std::string key(view::word(total.status));
                const std::string states = total.status == view::PaymentStatus::in_progress ? key + ",stuck" : key;
                summary::add(row_like(section, {key, view::label(total.status), m_all + " state:" + states}).*volumes, total.volumes);
            }
        return largest_first(std::move(section), msg("There were no payments."));
    }

    DaySection value() const {
        DaySection section{"value", msg("Value paid"), msg("Currency")};
        section.scope = view::Scope::payments;
        const DayRow paid{{}, {}, m_all + " state:paid,partly-refunded,refunded"};
        for (const auto& [figures, volumes] : days())
            for (const summary::StatusVolumes& total : figures->payments)
                for (const summary::Volume& one : view::is_paid(total.status) ? total.volumes : summary::Volumes())
                    summary::add(row_like(section, currency_row(paid, one.sum.currency)).*volumes, one);
        return largest_first(std::move(section), msg("Nothing was paid."));
    }

    DayRow outcome_row(events::Outcome outcome, const std::string& filter, bool dismissed = false) const {
        if (dismissed) return {"dismissed", view::label(view::PaymentStatus::dismissed), filter + " result:dismissed"};
        const std::string selected = filter + outcome_terms(m_report, outcome);
        if (outcome == events::Outcome::commit) return {"committed", msg("successful"), selected};
        if (outcome == events::Outcome::abort) return {"aborted", msg("failed"), selected};
        return {"open", msg("in progress"), selected};
    }

    DaySection outcomes() const {
        DaySection section{"outcomes", msg("Attempts by outcome"), msg("Outcome")};
        section.remarks = {msg("Every retry, authorisation and release counts here, and in the tables of successful and failed attempts.")};
        for (const auto outcome : {events::Outcome::commit, events::Outcome::abort, events::Outcome::none})
            section.rows.push_back(outcome_row(outcome, m_all));
        return grouped(std::move(section), [&](const Group& group) {
            return group.clearing() ? std::nullopt : std::optional(outcome_row(group.outcome, m_all, group.dismissed));
        });
    }

    DaySection currencies() const {
        DaySection section{"currencies", msg("Successful, by currency"), msg("Currency")};
        const DayRow committed = outcomes().rows.front();
        for (const auto& [figures, volumes] : days())
            for (const summary::Volume& one : committed.*volumes)
                summary::add(row_like(section, currency_row(committed, one.sum.currency)).*volumes, one);
        return largest_first(std::move(section));
    }

    // The filter field matches any part of a name, so the day's other types that contain this one are excluded.
    std::string type_terms(const std::string& type) const {
        const view::Needle needle(type);
        std::string terms = day_term("type", type);
        for (const std::string& other : m_types)
            if (needle.within(other) && !needle.equals(other)) terms += day_term("-type", other);
        return terms;
    }

    DaySection types() const {
        const auto row_of = [&](const Group& group) -> DayRow {
            if (group.type.empty()) return {{}, msg("unknown"), {}};
            return {group.type, verbatim(group.type), m_committed + type_terms(group.type)};
        };
        return largest_first(grouped({"types", msg("Successful, by type"), msg("Type")}, events::Outcome::commit, row_of));
    }

    DaySection banks(DaySection section, base::NodeId Group::*side, const std::string& field) const {
        const auto row_of = [&](const Group& group) -> DayRow {
            const base::NodeId node = group.*side;
            if (node.empty()) return {{}, msg("unknown"), {}};
            return {node.name(), name_in(m_report.nodes, node), m_committed + " " + field + ":" + node.name()};
        };
        return largest_first(grouped(std::move(section), events::Outcome::commit, row_of));
    }

    DaySection failures() const {
        const Text no_reason = m_report.range.forced.kept.count > 0 ? msg("closed as unpaid, or reason unknown") : msg("reason unknown");
        const auto row_of = [&](const Group& group) -> DayRow {
            const std::string word(events::word(group.refusal));
            return {word, group.refusal == events::Refusal::none ? no_reason : view::refusal_text(group.refusal),
                    outcome_row(events::Outcome::abort, m_all).filter + day_term("refusal", word)};
        };
        DaySection section = largest_first(grouped({"failures", msg("Failed, by reason"), msg("Reason")}, events::Outcome::abort, row_of),
                                           msg("No attempt failed."));
        for (const summary::Count& rejected : m_report.range.rejected) section.remarks.push_back(rejected_sentence(rejected));
        return section;
    }

    DaySection stuck() const {
        const summary::DaySummary& figures = m_report.figures;
        DaySection section{"stuck", msg("Stuck now"), msg("State"), false};
        for (const summary::Stuck& one : figures.stuck)
            section.rows.push_back({one.state, stuck_label(one.state), "state:" + one.state + " age>2s", one.volumes});
        if (!figures.damaged.empty())
            section.rows.push_back({"damaged", msg("uncorrected heuristic damage"), "is:uncorrected", figures.damaged});
        section.remarks.push_back(figures.stuck.empty()
                                      ? msg("No payment has been open for more than two seconds.")
                                      : msg("The oldest began at %1.", time_text(figures.oldest_stuck_hlc, m_report.reader.zone)));
        if (!figures.on_hold.empty()) section.remarks.push_back(msg("%1 is on hold.", summary::sums_text(figures.on_hold)));
        return section;
    }

    DaySection settlement() const {
        const auto row_of = [&](const Group& group) -> std::optional<DayRow> {
            if (!group.clearing()) return std::nullopt;
            const DayRow row = outcome_row(
                group.outcome, m_report.day.filter() + (funds_settlement(group) ? "" : " is:clearing") + day_term("type", group.type),
                group.dismissed);
            const Text label = funds_settlement(group)             ? msg("%1: %2", types::title(group.type), row.label)
                               : group.type == events::window_type ? msg("closing of a window: %1", row.label)
                                                                   : msg("settlement: %1", row.label);
            return DayRow{group.type + "/" + row.key, label, row.filter};
        };
        DaySection section =
            largest_first(grouped({"settlement", msg("Settlement"), msg("Payment")}, row_of), msg("No window was closed or settled."));
        if (!m_report.positions_unknown.empty())
            section.remarks.push_back(msg("The current positions are unknown: %1.", m_report.positions_unknown));
        else if (m_report.positions.agent.empty() && section.rows.empty())
            section.remarks = {msg("Settlement is not set up.")};
        for (const client::CurrencyPositions& positions : m_report.positions.currencies) add_positions(section.remarks, positions);
        return section;
    }

    void add_positions(std::vector<Text>& remarks, const client::CurrencyPositions& positions) const {
        const auto amount = [&](base::WideSum minor) { return base::wide_sum_text(minor, positions.currency); };
        base::WideSum due = 0, open = 0;
        for (const client::BankPosition& bank : positions.banks) {
            due += std::max<std::int64_t>(bank.due_minor, 0);
            open += std::max<base::WideSum>(base::WideSum{bank.owes_minor} - bank.due_minor, 0);
        }
        remarks.push_back(due == 0 && open == 0 ? msg("%1 is fully settled now.", positions.currency.code())
                                                : msg("%1 is due now, and %2 is owed in the open window.", amount(due), amount(open)));
        for (const client::BankPosition& bank : positions.banks)
            if (bank.lacks_minor > 0)
                remarks.push_back(msg("%1 is short of %2.", name_in(m_report.nodes, bank.bank), amount(bank.lacks_minor)));
    }

    // Amounts are added without their signs, so that two differences cannot hide each other.
    DaySection differences() const {
        constexpr std::int64_t day_ns = 86'400'000'000'000;
        DaySection section{"differences", msg("Statement differences open now"), msg("Open for"), false};
        section.counted = msg("Differences");
        section.complete = m_report.differences.incomplete.empty();
        section.rows = {
            {"under-1d", msg("less than a day"), {}}, {"1d-7d", msg("1 to 7 days"), {}}, {"over-7d", msg("more than 7 days"), {}}};
        for (const statements::DifferenceRow& row : m_report.differences.rows) {
            const std::int64_t age_ns = m_report.reader.now_hlc - row.opened_hlc;
            const base::WideSum minor = base::WideSum{row.difference.statement_minor} - row.difference.ledger_minor;
            const std::size_t step = (age_ns >= day_ns ? 1U : 0U) + (age_ns > 7 * day_ns ? 1U : 0U);
            summary::add(section.rows[step].volumes, summary::Volume{{row.currency, std::max(minor, -minor)}, 1});
        }
        std::erase_if(section.rows, [](const DayRow& row) { return row.volumes.empty(); });
        if (!section.complete)
            section.remarks.push_back(msg("Differences may be missing: %1.", m_report.differences.incomplete));
        else if (section.rows.empty())
            section.remarks.push_back(msg("No difference is open."));
        return section;
    }

    DaySection risk() const {
        DaySection section{"risk", msg("Risk control"), msg("Result")};
        for (const auto& [figures, volumes] : days())
            for (const summary::RiskTotal& total : figures->risk) {
                if (!total.rule.empty()) continue;
                DayRow row = risk_row(total.result, m_report.day.filter());
                row.risk = summary::RiskSelection{{}, total.result};
                summary::add(row_like(section, row).*volumes, total.volumes);
            }
        std::ranges::sort(section.rows, {}, [](const DayRow& row) { return row.risk ? row.risk->result : RiskResult::accepted; });
        if (section.rows.empty()) section.remarks.push_back(msg("No payment was assessed by risk rules."));
        if (m_report.figures.review_longest_ns > 0)
            section.remarks.push_back(msg("Time until a reviewer decided: median %1, longest %2.",
                                          base::duration_text(m_report.figures.review_median_ns),
                                          base::duration_text(m_report.figures.review_longest_ns)));
        return section;
    }

    DaySection rules() const {
        DaySection section{"rules", msg("Matches by risk rule"), msg("Rule and result")};
        for (const auto& [figures, volumes] : days())
            for (const summary::RiskTotal& total : figures->risk) {
                if (total.rule.empty()) continue;
                const DayRow row = risk_row(total.result, m_report.day.filter() + day_term("rule", total.rule));
                const Text label = total.shadow ? msg("%1 (shadow): %2", total.rule, row.label) : msg("%1: %2", total.rule, row.label);
                summary::add(
                    row_like(section,
                             {total.rule + "/" + row.key, label, row.filter, {}, {}, summary::RiskSelection{total.rule, total.result}}).*
                        volumes,
                    total.volumes);
            }
        std::ranges::sort(section.rows, {}, &DayRow::key);
        if (!section.rows.empty()) section.remarks.push_back(msg("A payment is counted for each rule that it matched."));
        return section;
    }

    DaySection hours() const {
        DaySection section{"hours", msg("Successful, by hour"), msg("Hour")};
        section.counted = msg("Attempts");
        for (std::size_t hour = 0; hour < CalendarDay::hours; ++hour)
            section.rows.push_back({hour_text(hour), verbatim(hour_text(hour)),
                                    outcome_row(events::Outcome::commit, m_report.day.filter(hour) + m_no_clearing).filter,
                                    m_report.figures.hours[hour].committed, m_report.last_week.hours[hour].committed});
        return section;
    }

    const DayReport& m_report;
    const std::string m_no_clearing, m_all, m_committed;  // filters
    std::set<std::string> m_types;
};

}  // namespace

std::string day_term(const std::string& field, const std::string& value) {
    if (value.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos) return " " + field + ":" + value;
    std::string term = " " + field + ":\"";
    for (const char c : value) {
        if (c == '"' || c == '\\') term += '\\';
        term += c;
    }
    return term + '"';
}

// The shorter `state:` is used wherever it selects the same payments.
std::string outcome_terms(const DayReport& report, events::Outcome outcome) {
    const bool by_result = has_forced_results(report);
    if (outcome == events::Outcome::commit) return by_result ? " result:paid is:finished" : " state:committed";
    if (outcome == events::Outcome::abort) return by_result ? " result:unpaid is:finished" : " state:aborted";
    return by_result ? " (is:open or result:pending)" : " is:open";
}

std::vector<DaySection> day_sections(const DayReport& report) { return DaySections(report).all(); }

}  // namespace indoubt::report
