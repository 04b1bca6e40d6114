// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/reply_statuses.h"

#include <algorithm>
#include <utility>

#include "service/history/past.h"
#include "view/queries/payment_rows.h"
#include "view/queries/payment_status.h"

namespace indoubt::operators {
namespace {

// Different payments can have used one key, and an answer without an XID must not be taken for another one's.
bool is_answered_by(const view::PaymentGroup& payment, const Progress& answer) {
    if (!answer.xid.empty()) return std::ranges::count(payment.rows, answer.xid, &view::Transaction::xid) > 0;
    if (answer.outcome == events::Outcome::abort) return payment.lead->stored && view::is_unpaid(view::status_of(*payment.lead, 0));
    return std::ranges::any_of(payment.rows, [](const view::TransactionPtr& row) { return row->stored && !row->stored->outage; });
}

ReplyStatus status_in(const view::Rows& rows, std::int64_t now_hlc, const std::string& key, const Progress& answer) {
    ReplyStatus found = status_by_itself(answer);
    if (answer.outcome == events::Outcome::abort && answer.xid.empty()) found.status = view::PaymentStatus::rejected;
    bool key_may_pay = false, is_finishing = false;
    for (const view::PaymentGroup& payment : view::payments_with_key(rows, key)) {
        const view::PaymentStatus status = view::status_of(*payment.lead, now_hlc);
        if (is_answered_by(payment, answer)) {
            found = {status, payment.lead->xid};
            // Its age does not count, because a payment that has timed out is always old enough to be stuck.
            is_finishing = view::status_of(*payment.lead, 0) == view::PaymentStatus::in_progress;
        } else {
            key_may_pay = key_may_pay || !view::is_unpaid(status);
        }
    }
    // A presumed outcome is not acknowledged, so the answer can be a moment ahead of the banks.
    const bool is_ahead = found.id == answer.xid && is_finishing && answer.stage == Progress::Stage::applied;
    if (is_ahead) found.status = answer.outcome == events::Outcome::commit ? answer.once_committed : view::PaymentStatus::failed;
    return key_may_pay && view::is_unpaid(found.status) ? ReplyStatus() : found;
}

}  // namespace

ReplyStatus status_by_itself(const Progress& answer) {
    using enum view::PaymentStatus;
    if (answer.stage == Progress::Stage::failed) return {none, answer.xid};
    if (answer.stage != Progress::Stage::applied) return {answer.duplicate ? none : in_progress, answer.xid};
    if (!answer.parked_until.empty()) return {answer.held ? held : scheduled};
    if (answer.outcome == events::Outcome::commit && !answer.duplicate) return {answer.once_committed, answer.xid};
    // Otherwise, it may have been refunded since, or another attempt may still commit.
    return {none, answer.xid};
}

bool needs_history(const Progress& answer) {
    if (answer.stage == Progress::Stage::failed) return !answer.xid.empty();
    return answer.duplicate || (answer.stage == Progress::Stage::applied && answer.outcome != events::Outcome::commit);
}

void ReplyStatuses::look_up(const std::string& key, const Progress& answer, const Done& done) {
    if (const std::lock_guard lock(m_mutex); !m_waiting.empty() || m_worker.run([this] { answer_waiting(); }))
        return m_waiting.push_back({key, answer, done});
    done(status_by_itself(answer));
}

void ReplyStatuses::answer_waiting() {
    std::unique_lock lock(m_mutex);
    std::vector<Waiting> batch = std::exchange(m_waiting, {});
    lock.unlock();
    if (auto keys = m_host.history().read_keys())
        std::erase_if(batch, [&](const Waiting& one) {
            const auto rows = keys->related(one.key);
            if (rows) one.done(status_in(*rows, keys->now_hlc(), one.key, one.answer));
            return rows.ok();
        });
    if (batch.empty()) return;
    auto reading = m_host.history().read(PaymentHistory::Needs::actions, {}, std::chrono::seconds(2));
    const bool complete = reading && reading->has_every_payment() && reading->group();
    for (const auto& [key, answer, done] : batch) {
        const auto rows = complete ? reading->related(key) : base::unavailable({});
        done(rows ? status_in(*rows, reading->now_hlc(), key, answer) : status_by_itself(answer));
    }
}

}  // namespace indoubt::operators
