// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/scheduled_filter.h"

#include <algorithm>
#include <chrono>
#include <vector>

#include "events/likeness.h"
#include "view/filter/filter_node.h"

namespace indoubt::view {
namespace {

// The first five are in the order of events::ParkedEnd. The last four are other names: two that were released, and two that the console
// shows.
constexpr FilterChoice scheduled_states[] = {{"waiting", {}}, {"started", {}}, {"rejected", {}},  {"cancelled", {}}, {"expired", {}},
                                             {"held", {}},    {"refused", {}}, {"withdrawn", {}}, {"scheduled", {}}, {"in-review", {}}};
enum class OtherScheduledState : std::uint8_t { held = events::scheduled_ends + 1, refused, withdrawn, scheduled, in_review };

OwnFields scheduled_fields() {
    static const std::vector<FilterFieldInfo> fields = [] {
        std::vector<FilterFieldInfo> all = filter_fields();
        std::ranges::find(all, FilterField::state, &FilterFieldInfo::field)->own_choices = scheduled_states;
        return all;
    }();
    return fields;
}

bool has_scheduled_state(const FilterNode& term, const ScheduledRow& row) {
    const events::ParkedEnd end = row.end();
    return names_choice(term, end) ||
           (row.held() && (names_choice(term, OtherScheduledState::held) || names_choice(term, OtherScheduledState::in_review))) ||
           (!row.over && !row.held() && names_choice(term, OtherScheduledState::scheduled)) ||
           (end == events::ParkedEnd::refused && names_choice(term, OtherScheduledState::refused)) ||
           (end == events::ParkedEnd::withdrawn && names_choice(term, OtherScheduledState::withdrawn));
}

// `payment` has no branches and no operator actions yet, so the row answers the fields that ask for those.
bool scheduled_term_matches(const FilterNode& term, const ScheduledRow& row, const Transaction& payment, const FilterContext& context) {
    const auto any_value = [&term](const auto& holds) { return std::ranges::any_of(term.values, holds); };
    switch (term.field) {
        case FilterField::state:
            return has_scheduled_state(term, row);
        case FilterField::node:
            return any_value([&](const FilterValue& value) {
                return value.node == row.node || std::ranges::count(row.payment()->legs, value.node, &events::Leg::node) > 0;
            });
        case FilterField::by:
            return any_value([&](const FilterValue& value) {
                return filter_text_matches(value, row.payment()->by) || filter_text_matches(value, row.actor());
            });
        case FilterField::due:
            if (const auto day = events::day_of(row.due()); day && payment.next_due_ns() == 0) {
                const std::int64_t left_ns = std::chrono::nanoseconds(std::chrono::days(*day)).count() - context.now_hlc;
                return any_value([&](const FilterValue& value) {
                    return left_ns >= value.low.value_or(left_ns) && left_ns <= value.high.value_or(left_ns);
                });
            }
            break;
        default:
            break;
    }
    return term_matches(term, payment, context);
}

}  // namespace

base::Result<ScheduledFilter> ScheduledFilter::parse(std::string_view text) {
    auto filter = parse_filter(text, scheduled_fields());
    if (!filter) return filter.error();
    ScheduledFilter parsed;
    parsed.m_filter = std::move(*filter);
    return parsed;
}

bool ScheduledFilter::matches(const ScheduledRow& row, const FilterContext& context) const {
    if (m_filter.empty()) return true;
    Transaction payment;
    payment.xid = row.xid();
    payment.payment = row.payment();
    payment.whole_payment = true;
    payment.begun_hlc = payment.last_hlc = row.scheduled_hlc;
    payment.reason = row.reason();
    return tree_holds(*m_filter.root(), [&](const FilterNode& term) { return scheduled_term_matches(term, row, payment, context); });
}

}  // namespace indoubt::view
