// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/arrears_alert.h"

#include <algorithm>
#include <chrono>
#include <vector>

#include "events/alert_names.h"
#include "view/fold/view.h"
#include "view/queries/loans.h"

namespace indoubt::operators {
namespace {

constexpr std::chrono::seconds arrears_check_every{2};

Text arrears_text(const std::vector<view::Loan>& overdue) {
    if (overdue.empty()) return msg("no instalment is overdue");
    const view::Loan& oldest = overdue.front();
    const std::string amount = base::text({oldest.arrears_minor, oldest.currency()}, true);
    if (overdue.size() == 1) return msg("%1 has %2 overdue since %3", oldest.name(), amount, oldest.overdue_since());
    return msg("%1 loans are affected; the oldest case is %2, with %3 overdue since %4", overdue.size(), oldest.name(), amount,
               oldest.overdue_since());
}

}  // namespace

std::optional<events::Alert> ArrearsAlert::update(const view::View& view, const Missed& missed, events::Day today, base::Clock::Time now,
                                                  std::int64_t now_ns) {
    const std::pair current(view.scheduled_version(), today);
    m_next_check = now + arrears_check_every;
    if (current == m_checked && !m_pending && !firing() && (!missed || missed->empty())) return std::nullopt;
    m_checked = current;
    const auto overdue = view::overdue_loans(view, missed ? *missed : std::vector<view::TransactionPtr>(), events::date_text(today));
    const bool fires = !overdue.empty();
    // Without a coordinator, the view may lack the schedule.
    const auto keeps_schedule = [](const view::NodeRow& row) { return row.coordinator && row.state == view::NodeState::up; };
    const auto lacks_balance = [&](const view::TransactionPtr& one) {
        return !view.account(one->payment->legs.front().node, one->payment->creditor.account);
    };
    const bool incomplete = !missed || std::ranges::any_of(*missed, lacks_balance) || std::ranges::none_of(view.nodes(), keeps_schedule);
    if (!fires && firing() && incomplete) return std::nullopt;

    // A change must last for two checks, because a cluster that was stopped first collects the instalments that fell due meanwhile.
    m_pending = fires != firing() && !m_pending;
    if (m_pending || (!fires && !firing())) return std::nullopt;
    const Text text = arrears_text(overdue);
    if (m_last && m_last->text == text) return std::nullopt;
    const std::int64_t last_ns = m_last ? m_last->since_ns : 0;
    m_last = events::Alert{events::arrears_alert_rule, firing() ? last_ns : std::max(now_ns, last_ns + 1), fires, text,
                           "type:loan-repay is:refused,uncorrected"};
    return m_last;
}

}  // namespace indoubt::operators
