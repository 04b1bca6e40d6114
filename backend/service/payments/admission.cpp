// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/admission.h"

#include <condition_variable>
#include <mutex>
#include <utility>

#include "base/text.h"
#include "events/clearing_leg.h"
#include "events/likeness.h"
#include "service/history/payment_history.h"
#include "service/payments/application_grant.h"
#include "service/payments/expansion.h"

namespace indoubt::operators {

static Progress await_first(const std::function<void(ProgressCallback)>& submit, bool (*is_awaited)(const Progress&),
                            std::optional<std::chrono::nanoseconds> timeout) {
    struct Shared {
        std::mutex mutex;
        std::condition_variable changed;
        Progress last;
        bool over = false;
    };
    const auto shared = std::make_shared<Shared>();
    submit([shared, is_awaited](const Progress& progress) {
        const std::lock_guard lock(shared->mutex);
        if (shared->over) return;
        shared->last = progress;
        shared->over = is_awaited(progress);
        shared->changed.notify_all();
    });
    std::unique_lock lock(shared->mutex);
    const auto is_over = [&] { return shared->over; };
    timeout ? void(shared->changed.wait_for(lock, *timeout, is_over)) : shared->changed.wait(lock, is_over);
    return shared->last;
}

Progress await_payment(const std::function<void(ProgressCallback)>& submit, std::chrono::nanoseconds timeout) {
    return await_first(submit, is_final, timeout);
}

PaymentAdmission::PaymentAdmission(Host& host, const Users* users, TestHooks hooks)
    : m_runner(m_parts, std::move(hooks.on_wait)),
      m_parts(
          host, users, hooks.overloaded ? std::move(hooks.overloaded) : [&host] { return host.history().overloaded(); },
          std::bind_front(&PaymentAdmission::release_and_wait, this)) {
    const auto wake = [this] { m_screener.run([this] { screen_due_payments(); }); };
    host.screening().set_listener(wake);
    wake();
}

void PaymentAdmission::stop() {
    if (std::exchange(m_stopped, true)) return;
    m_parts.host.screening().set_listener({});
    m_screener.stop();
    m_parts.stop();
    m_runner.stop();
}

bool PaymentAdmission::is_reserved(const std::string& key) const { return m_parts.users && is_reserved_key(*m_parts.users, key); }

SubmissionPtr PaymentAdmission::submission_of(Origin origin, PaymentRequest&& request, ProgressCallback progress) {
    return std::make_shared<Submission>(m_runner, origin, std::move(request), std::move(progress));
}

void PaymentAdmission::submit_internal(events::PaymentPtr payment, ProgressCallback progress) {
    const Origin origin = payment->type == events::correction_type ? Origin::correction : Origin::service;
    const SubmissionPtr submission = submission_of(origin, {}, std::move(progress));
    submission->expanded = std::move(payment);
    m_runner.run(submission);
}

void PaymentAdmission::release(const ChainLink& authorisation, ProgressCallback progress) {
    const events::Payment& original = *authorisation.transaction->payment;
    const auto types = m_parts.types.book();
    const types::Type* type = types ? release_type(*types, original.type) : nullptr;
    if (!type) return progress(rejected_with(types ? base::failed_precondition({}) : types.error()));
    PaymentRequest request{};
    request.payment.type = type->name;
    request.payment.follows = original.idempotency_key;
    request.payment.idempotency_key = authorisation.left.next_key();
    request.payment.remark = msg("the authorisation expired");
    m_runner.run(submission_of(Origin::expiry, std::move(request), std::move(progress)));
}

// One release runs at a time, so that operators' follow-ups do not queue behind many of them.
void PaymentAdmission::release_and_wait(const ChainLink& authorisation) {
    await_first(
        std::bind_front(&PaymentAdmission::release, this, std::cref(authorisation)), [](const Progress&) { return true; },
        first_answer_timeout);
}

// The coordinators start their payments in order, so each verdict is awaited before the next payment is screened.
void PaymentAdmission::screen_due_payments() {
    for (const ScreeningRequest& request : m_parts.host.screening().waiting_after(0)) {
        runtime::Screening verdict{.forced = runtime::ForcedOutcomes::unknown};
        const auto screen = [&](ProgressCallback progress) {
            const SubmissionPtr submission = submission_of(Origin::due, {}, std::move(progress));
            submission->expanded = request.payment;
            submission->due = &verdict;
            m_runner.run(submission);
        };
        if (await_first(screen, is_final, std::nullopt).stage == Progress::Stage::failed) verdict.postponed = true;
        m_parts.host.screening().answer({request.number, std::move(verdict)});
    }
}

void PaymentAdmission::Session::submit(PaymentRequest&& request, ProgressCallback progress) {
    const Origin origin = request.by_application                     ? Origin::application
                          : request.queued                           ? Origin::queue
                          : events::comes_from_file(request.payment) ? Origin::file_row
                                                                     : Origin::user;
    const SubmissionPtr submission = m_admission.submission_of(origin, std::move(request), std::move(progress));
    if (origin == Origin::file_row) {
        submission->import = DuplicateDetector::queue_of(import());
        submission->row_order = m_row_order;
    }
    m_admission.m_runner.run(submission);
}

void PaymentAdmission::Session::flush() {
    if (m_import) m_admission.m_parts.duplicates.flush(m_import);
}

void PaymentAdmission::Session::preview(PaymentRequest&& request, ProgressCallback progress) {
    SubmissionPtr row = m_admission.submission_of(Origin::file_row, std::move(request), std::move(progress));
    if (const auto valid = validate_and_sign(row->request, m_admission.m_parts.users); !valid) return row->resume(fail(valid.error()));
    m_previewed.push_back(std::move(row));
}

void PaymentAdmission::Session::end_preview() { m_admission.m_parts.duplicates.compare(import(), std::exchange(m_previewed, {})); }

void PaymentAdmission::Session::cancel() {
    if (m_import) m_admission.m_parts.duplicates.leave(m_import);
}

const std::shared_ptr<DuplicateDetector::Import>& PaymentAdmission::Session::import() {
    if (m_import) return m_import;
    m_row_order = std::make_shared<RowOrder>(m_admission.m_parts.rows);
    return m_import = m_admission.m_parts.duplicates.begin();
}

}  // namespace indoubt::operators
