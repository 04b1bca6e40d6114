// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/waiting.h"

#include <utility>

namespace indoubt::operators {

void FetchQueue::add(SubmissionPtr submission) {
    run([this, submission = std::move(submission)] { submission->resume(m_fetch(*submission)); });
}

bool FetchQueue::run(std::function<void()> job) {
    ++m_size;
    const bool queued = m_worker.run([this, job = std::move(job)] {
        job();
        --m_size;
    });
    if (!queued) --m_size;
    return queued;
}

bool RowOrder::try_enter(Submission& row) {
    if (row.has_row_turn) return true;
    const std::lock_guard lock(m_mutex);
    row.has_row_turn = !std::exchange(m_taken, true);
    return row.has_row_turn;
}

void RowOrder::add(SubmissionPtr row) {
    std::unique_lock lock(m_mutex);
    m_waiting.push_back(std::move(row));
    const bool has_just_left = !std::exchange(m_taken, true);
    lock.unlock();
    if (has_just_left) leave();
}

// A dropped row answers its caller, so none may be destroyed under the lock.
void RowOrder::leave() {
    std::unique_lock lock(m_mutex);
    m_taken = !m_waiting.empty();
    if (!m_taken) return;
    SubmissionPtr next = std::move(m_waiting.front());
    m_waiting.pop_front();
    lock.unlock();
    const bool queued = m_worker.run([next = std::move(next)] {
        next->has_row_turn = true;
        next->resume();
    });
    if (queued) return;
    lock.lock();
    const std::deque<SubmissionPtr> dropped = std::exchange(m_waiting, {});
    m_taken = false;
    lock.unlock();
}

}  // namespace indoubt::operators
