// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/scheduled_filter.h"

#include <algorithm>
#include <vector>

#include "view/filter/filter_node.h"

namespace indoubt::view {
namespace {

// The first five are in the order of events::ParkedEnd. The last two are the released names of rejected and cancelled.
constexpr FilterChoice scheduled_states[] = {{"waiting", {}}, {"started", {}}, {"rejected", {}}, {"cancelled", {}},
                                             {"expired", {}}, {"held", {}},    {"refused", {}},  {"withdrawn", {}}};
enum class OtherScheduledState : std::uint8_t { held = events::scheduled_ends + 1, refused, withdrawn };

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
    return names_choice(term, end) || (row.held() && names_choice(term, OtherScheduledState::held)) ||
           (end == events::ParkedEnd::refused && names_choice(term, OtherScheduledState::refused)) ||
           (end == events::ParkedEnd::withdrawn && names_choice(term, OtherScheduledState::withdrawn));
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
    return tree_holds(*m_filter.root(), [&](const FilterNode& term) {
        return term.field == FilterField::state ? has_scheduled_state(term, row) : term_matches(term, payment, context);
    });
}

}  // namespace indoubt::view
