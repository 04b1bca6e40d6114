// SPDX-License-Identifier: GPL-3.0-or-later
// Takes each submission through the table of stages, and gives its caller exactly one final answer. It runs on the caller's thread until
// a stage waits, and afterwards on the thread of that queue. Thread-safe.
#pragma once
#include <functional>
#include <memory>
#include <mutex>

#include "service/payments/submission.h"

namespace indoubt::operators {

struct AdmissionParts;

class Runner {
  public:
    // It is called before each wait, on the thread that has run the stage.
    using WaitObserver = std::function<void(const Submission&, Awaited)>;

    Runner(AdmissionParts& parts, WaitObserver observer);
    // Answers that arrive afterwards cannot be reviewed any more. Call it once the queues have stopped.
    void stop();

    void run(const SubmissionPtr& submission);
    // These two are for Submission.
    void resume(const SubmissionPtr& submission, StageResult step);
    ProgressCallback begin(SubmissionPtr submission);

  private:
    // A coordinator may answer after the runner is gone, because a gateway restarts its service while the nodes keep running.
    struct Lifetime {
        std::mutex mutex;
        Runner* runner = nullptr;
    };

    bool follow(const SubmissionPtr& submission, StageResult step);  // false: the submission has left this thread, or has ended
    void wait(const SubmissionPtr& submission, SubmissionQueue& queue);
    void answer(const SubmissionPtr& submission, Progress progress);
    void expand_again(const SubmissionPtr& submission, const Progress& dropped);
    static void on_host_answer(Lifetime& lifetime, const SubmissionPtr& submission, std::uint8_t attempt, const Progress& progress);

    AdmissionParts& m_parts;
    const WaitObserver m_observer;
    const std::shared_ptr<Lifetime> m_lifetime = std::make_shared<Lifetime>();
};

}  // namespace indoubt::operators
