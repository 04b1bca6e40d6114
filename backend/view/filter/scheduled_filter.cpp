// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/scheduled_filter.h"
#include "base/text.h"
#include "view/fold/text_match.h"

#include <algorithm>

namespace indoubt::view {

base::Result<ScheduledFilter> ScheduledFilter::parse(std::string text) {
    ScheduledFilter filter;
    constexpr std::string_view field = "state:";
    for (std::size_t at = text.find(field); at != text.npos; at = text.find(field, at)) {
        const std::size_t end = std::min(text.find_first_of(" )", at), text.size());
        std::vector<events::ParkedEnd> named;
        filter.m_held = false;
        for (const std::string_view given : split_at(std::string_view(text).substr(0, end).substr(at + field.size()), ',')) {
            const std::string_view state = given == "cancelled" ? "withdrawn" : given == "rejected" ? "refused" : given;
            if (state == "held") filter.m_held = true;
            for (int i = 0; i <= events::scheduled_ends; ++i)
                if (events::word(static_cast<events::ParkedEnd>(i)) == state) named.push_back(static_cast<events::ParkedEnd>(i));
        }
        const bool alone = at == 0 || text[at - 1] == ' ';
        if ((named.empty() && !filter.m_held) || !alone)
            return base::invalid_argument(
                msg("filter: the state of a scheduled payment is waiting, started, rejected, cancelled or expired; state:held selects "
                    "those held for review"));
        filter.m_states = std::move(named);
        text.erase(at, end - at);
    }
    auto rest = Filter::parse(text);
    if (!rest) return rest.error();
    filter.m_rest = std::move(*rest);
    return filter;
}

bool ScheduledFilter::matches(const ScheduledRow& row, const FilterContext& context) const {
    const bool named = (m_held && row.held()) || std::ranges::find(m_states, row.end()) != m_states.end();
    if (!named && (m_held || !m_states.empty())) return false;
    if (m_rest.empty()) return true;
    Transaction payment;  // as what it will be
    payment.xid = row.xid();
    payment.payment = row.payment();
    payment.whole_payment = true;
    payment.begun_hlc = payment.last_hlc = row.scheduled_hlc;
    payment.reason = row.reason();
    return m_rest.matches(payment, context);
}

}  // namespace indoubt::view
