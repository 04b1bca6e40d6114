// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/hub/failed_keys.h"

#include <functional>
#include <string>
#include <utility>

#include "engine/runtime/digest.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {

static constexpr std::hash<std::string> hash_of_name;

void FailedKeys::add(const view::Transaction& attempt) {
    if (!attempt.payment || !attempt.whole_payment || view::may_have_paid(attempt)) return;
    const events::Payment& payment = *attempt.payment;
    const std::size_t key = hash_of_name(payment.idempotency_key);
    const std::lock_guard lock(m_mutex);
    ByKeyHash& generation = m_older.contains(key) ? m_older : m_newer;
    const auto [known, is_new] = generation.try_emplace(key);
    if (is_new || attempt.begun_hlc < known->second.begun_hlc)
        known->second = {attempt.xid, attempt.begun_hlc, hash_of_name(payment.by), runtime::payment_digest(payment)};
    if (m_newer.size() >= remembered_min) m_older = std::exchange(m_newer, {});
}

std::optional<base::Xid> FailedKeys::attempt_of_another_user(const events::Payment& payment) const {
    const std::size_t key = hash_of_name(payment.idempotency_key);
    const std::lock_guard lock(m_mutex);
    const ByKeyHash& generation = m_older.contains(key) ? m_older : m_newer;
    const auto found = generation.find(key);
    if (found == generation.end() || found->second.user_hash == hash_of_name(payment.by)) return std::nullopt;
    const Attempt& first = found->second;
    return runtime::is_payment(first.payment_digest, payment, first.begun_hlc / 1'000'000'000) ? std::nullopt : std::optional(first.xid);
}

}  // namespace indoubt::operators
