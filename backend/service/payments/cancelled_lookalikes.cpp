// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/cancelled_lookalikes.h"

#include "service/history/payment_history.h"
#include "service/host/cancellation_logs.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/payment_rows.h"

namespace indoubt::operators {

Result<> CancelledLookalikes::refresh(Host& host) {
    const std::uint64_t version = cancellations_version(host);
    if (version == m_version) return base::Ok{};
    auto reading = host.history().read(PaymentHistory::Needs::actions);
    if (const auto grouped = reading ? reading->group() : reading.error(); !grouped) return grouped;
    if (!reading->caught_up())
        return base::unavailable(msg("the cancelled payments are unknown, because %1", view::cause_text(reading->complete_until())));
    for (const events::SafeguardPtr& batch : all_cancellations(host)) {
        const events::RecordPtr over = withdrawal_by(batch->cancellation);
        for (const std::string& key : batch->keys) {
            if (m_keys.contains(key)) continue;
            const auto rows = reading->related(key);
            if (!rows) return rows.error();
            m_keys.insert(key);
            for (const view::PaymentGroup& payment : view::payments_with_key(*rows, key)) {
                if (view::is_paid(*payment.lead)) continue;
                const events::Payment& content = *payment.lead->payment;
                const events::Likeness like = events::likeness_of(content);
                const events::Day day = like.date.value_or(events::day_of_ns(payment.lead->begun_hlc));
                m_by_money.emplace(like.money, events::EarlierPayment{{}, like, content.refs.file, day, true, false, over});
            }
        }
    }
    m_version = version;
    return base::Ok{};
}

Result<std::vector<events::EarlierPayment>> CancelledLookalikes::like(Host& host, std::span<const events::Likeness> rows) {
    const std::lock_guard lock(m_mutex);
    if (const auto known = refresh(host); !known) return known.error();
    std::vector<events::EarlierPayment> found;
    std::unordered_set<std::string_view> asked;
    for (const events::Likeness& row : rows) {
        const auto [first, end] = m_by_money.equal_range(row.money);
        if (first == end || !asked.insert(row.money).second) continue;
        for (auto one = first; one != end; ++one) found.push_back(one->second);
    }
    return found;
}

}  // namespace indoubt::operators
