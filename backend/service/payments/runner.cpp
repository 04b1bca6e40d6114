// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/runner.h"

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "service/payments/admission_parts.h"
#include "service/payments/stages.h"

namespace indoubt::operators {
namespace {

// Whether the first answer to a payment whose key was presumed new might be wrong for a retry. Such a payment has started no attempt.
bool might_mislead_a_retry(const Progress& answer) {
    if (answer.stage != Progress::Stage::failed) return answer.duplicate && answer.outcome == events::Outcome::commit;
    return answer.code != base::ErrorCode::unavailable && answer.code != base::ErrorCode::resource_exhausted;
}

}  // namespace

Runner::Runner(AdmissionParts& parts, WaitObserver observer) : m_parts(parts), m_observer(std::move(observer)) {
    m_lifetime->runner = this;
}

void Runner::stop() {
    const std::lock_guard lock(m_lifetime->mutex);
    m_lifetime->runner = nullptr;
}

void Runner::run(const SubmissionPtr& submission) {
    for (std::size_t& index = submission->m_stage; index < stages.size(); ++index) {
        if (index == first_repeated_stage) submission->payment = submission->expanded;
        if (!stages[index].applies_to(submission->origin)) continue;
        StageResult step = stages[index].run(m_parts, *submission);
        if (!continues(step) && !follow(submission, std::move(step))) return;
    }
    INDOUBT_CHECK(submission->due, "only a due payment passes the last stage, because its coordinator starts it");
    submission->deliver({.stage = Progress::Stage::applied, .xid = {}, .text = {}});
}

// During the wait, aliases, grants, drains, the settlement agent and forced outcomes may have changed.
void Runner::resume(const SubmissionPtr& submission, StageResult step) {
    if (!continues(step) && !follow(submission, std::move(step))) return;
    submission->m_stage = std::min(submission->m_stage, first_repeated_stage);
    run(submission);
}

bool Runner::follow(const SubmissionPtr& submission, StageResult step) {
    if (const auto* waiting = std::get_if<Wait>(&step)) {
        wait(submission, *waiting->queue);
    } else if (auto* answered = std::get_if<Answer>(&step)) {
        answer(submission, std::move(answered->progress));
    } else if (auto* refused = std::get_if<Refuse>(&step)) {
        if (submission->due) submission->due->postponed = true;
        if (submission->due || submission->refusal) return true;
        submission->refusal = std::move(refused->progress);
        wait(submission, m_parts.keys.queue());
    }
    return false;
}

void Runner::wait(const SubmissionPtr& submission, SubmissionQueue& queue) {
    if (!submission->reservations.empty()) submission->release_reservations(rejected_with(cluster_stopping()));
    submission->key_is_checked = false;
    submission->m_waited.set(std::to_underlying(queue.awaited));
    if (submission->m_stage >= first_repeated_stage && !submission->first_wait) submission->first_wait = m_parts.host.clock().now();
    if (m_observer) m_observer(*submission, queue.awaited);
    queue.add(submission);
}

// The host has not taken the submission, so this answer is the only one.
void Runner::answer(const SubmissionPtr& submission, Progress progress) {
    INDOUBT_CHECK(is_final(progress), "a stage gives only final answers");
    submission->m_started = false;
    if (!submission->presumes_new_key || !might_mislead_a_retry(progress)) return submission->deliver(std::move(progress));
    progress.unsent = true;
    expand_again(submission, progress);
}

// Almost every key is new, and the coordinator starts no second payment under one that is not. But a retry must get its first answer
// even if it expands differently today, or not at all.
void Runner::expand_again(const SubmissionPtr& submission, const Progress& dropped) {
    submission->release_reservations(dropped);
    submission->presumes_new_key = submission->m_started = false;
    submission->expanded = submission->payment = nullptr;
    submission->openings.clear();
    submission->m_waited.reset(std::to_underlying(Awaited::openings));
    submission->refusal.reset();
    submission->m_stage = expand_stage;
    wait(submission, m_parts.originals);
}

ProgressCallback Runner::begin(SubmissionPtr submission) {
    submission->m_started = true;
    const std::uint8_t attempt = submission->m_attempt;
    return [lifetime = m_lifetime, submission = std::move(submission), attempt](const Progress& progress) {
        on_host_answer(*lifetime, submission, attempt, progress);
    };
}

void Runner::on_host_answer(Lifetime& lifetime, const SubmissionPtr& submission, std::uint8_t attempt, const Progress& progress) {
    std::unique_lock lock(lifetime.mutex);
    if (attempt != submission->m_attempt) return;
    Runner* const runner = lifetime.runner;
    const bool misleads = std::exchange(submission->presumes_new_key, false) && might_mislead_a_retry(progress);
    if (misleads && runner) {
        ++submission->m_attempt;
        return runner->expand_again(submission, progress);
    }
    bool& in_review = submission->m_in_review;
    in_review = in_review || misleads || (runner ? runner->m_parts.keys.needs_review(*submission->payment, progress) : progress.duplicate);
    if (!in_review) {
        lock.unlock();
        return submission->deliver(progress);
    }
    // One job at a time keeps the answers in order.
    const auto review = [runner, submission, progress] {
        if (!submission->m_ended) submission->deliver(runner->m_parts.keys.reviewed(*submission->payment, progress));
    };
    if (runner && runner->m_parts.keys.queue().run(review)) return;
    lock.unlock();
    if (is_final(progress)) submission->deliver(failed_with(cluster_stopping()));
}

}  // namespace indoubt::operators
