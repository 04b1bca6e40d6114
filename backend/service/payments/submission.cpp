// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/submission.h"

#include "base/reason_code.h"
#include "base/text.h"
#include "service/payments/runner.h"
#include "service/payments/waiting.h"
#include "view/queries/payment_status.h"

namespace indoubt::operators {

// With NO_PRIMARY, the next service can take over a call that has not started.
Submission::~Submission() {
    if (m_ended) return;
    Progress answer =
        m_started
            ? failed_with(cluster_stopping())
            : rejected_with(base::unavailable(msg("the service is stopping, so this call was not executed; repeat it with the same key"),
                                              base::ReasonCode::no_primary));
    answer.xid = m_xid;
    answer.outcome = m_outcome;
    deliver(std::move(answer));
}

void Submission::resume(StageResult step) { m_runner.resume(shared_from_this(), std::move(step)); }

ProgressCallback Submission::begin() { return m_runner.begin(shared_from_this()); }

void Submission::end_row_turn() {
    if (std::exchange(has_row_turn, false)) row_order->leave();
}

void Submission::release_reservations(const Progress& answer) {
    for (const ProgressCallback& reservation : std::exchange(reservations, {})) reservation(answer);
}

// The reservations are released first, so that the caller's next payment does not count an aborted one.
void Submission::deliver(Progress answer) {
    const bool ends = is_final(answer);
    if (ends ? m_ended.exchange(true) : m_ended.load()) return;
    m_xid = answer.xid;
    m_outcome = answer.outcome;
    if (!m_started) answer.unsent = answer.stage == Progress::Stage::failed;
    if (payment) answer.once_committed = view::status_of_committed(*payment);
    if (!repeats.empty() && answer.xid == repeats) answer.duplicate = true;
    if (answer.stage == Progress::Stage::accepted) {
        for (const ProgressCallback& reservation : reservations) reservation(answer);
        if (watcher) watcher(answer);
    } else if (!std::exchange(m_has_outcome, true)) {
        release_reservations(answer);
        if (watcher) watcher(answer);
    }
    if (ends) bank_place.reset();
    m_progress(answer);
    end_row_turn();
}

}  // namespace indoubt::operators
