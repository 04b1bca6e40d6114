// SPDX-License-Identifier: GPL-3.0-or-later
// One payment on its way through the stages of admission (stages.h), and what a stage can do with it.
//
// Until it starts, a submission belongs to one thread at a time: that of the runner, or that of the queue in which it waits.
#pragma once
#include <atomic>
#include <bitset>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "service/accounts/openings.h"
#include "service/payments/account_resolver.h"
#include "service/payments/payment_request.h"

namespace indoubt::operators {

enum class Origin : std::uint8_t {
    user,         // a call or a stream of a user or the owner
    file_row,     // a row of a payment file
    queue,        // a request from a message queue
    application,  // a call of an application
    service,      // settlement or the payoff of a loan, whose legs the service has made
    expiry,       // the release of an expired authorisation
    correction,   // the correction of a recovery item
    due,          // a stored payment that has fallen due or was released
    count
};

// What a submission can wait for. Each has one kind of queue.
enum class Awaited : std::uint8_t {
    earlier_key,
    duplicates,
    expansion,
    earlier_rows,
    bank,
    overload,
    account_bank,
    clearing_accounts,
    key,
    risk_history,
    daily_total,
    openings,
    count
};

class Runner;
class Submission;
using SubmissionPtr = std::shared_ptr<Submission>;

// A queue owns the submissions that wait in it, fetches what they need, and resumes them. One that has stopped drops them.
class SubmissionQueue {
  public:
    explicit SubmissionQueue(Awaited what) : awaited(what) {}
    SubmissionQueue(const SubmissionQueue&) = delete;
    SubmissionQueue& operator=(const SubmissionQueue&) = delete;
    virtual ~SubmissionQueue() = default;
    virtual void add(SubmissionPtr submission) = 0;

    const Awaited awaited;
};

// The results of a stage.
struct Continue {};
struct Wait {
    SubmissionQueue* queue;
};
struct Answer {  // the final answer, whatever became of the key
    Progress progress;
};
// The final answer, unless the key proves a retry, which must get its first result. A due payment is postponed instead.
struct Refuse {
    Progress progress;
};
struct Started {};  // The host has it, and will answer.
using StageResult = std::variant<Continue, Wait, Answer, Refuse, Started>;

inline bool continues(const StageResult& step) { return std::holds_alternative<Continue>(step); }
inline StageResult fail(const base::Error& error) { return Answer{rejected_with(error)}; }
inline StageResult refuse(const base::Error& error) { return Refuse{rejected_with(error)}; }
inline StageResult continue_if(const Result<>& checked) { return checked ? StageResult() : fail(checked.error()); }

class RowOrder;

class Submission : public std::enable_shared_from_this<Submission> {
  public:
    Submission(Runner& runner, Origin from, PaymentRequest&& asked, ProgressCallback progress)
        : origin(from), request(std::move(asked)), m_runner(runner), m_progress(std::move(progress)) {}
    ~Submission();  // It answers UNAVAILABLE if there has been no final answer.
    Submission(const Submission&) = delete;
    Submission& operator=(const Submission&) = delete;

    // Ends a wait, and runs the stages on this thread. The queue must not read the submission afterwards.
    void resume(StageResult step = Continue{});
    bool has_waited_for(Awaited what) const { return m_waited.test(std::to_underlying(what)); }
    const std::string& key() const { return (expanded ? *expanded : request.payment).idempotency_key; }

    // For the last stage: the callback through which the host answers.
    ProgressCallback begin();
    void end_row_turn();  // lets the next row of its import continue

    const Origin origin;
    PaymentRequest request;  // Its payment is moved from once `expanded` is set, unless `presumes_new_key`.

    // The stages up to Expand set these, and are not repeated.
    events::PaymentPtr expanded;                  // the payment with its legs
    bool has_client_legs = false;                 // No type has made them.
    std::vector<events::Party> parties_at_banks;  // the accounts that the request gives with a bank, if its legs were made from them
    Openings openings;                            // the accounts of its legs that do not exist yet
    Xid repeats;                                  // the follow-up of which it is a retry
    // Nobody was asked whether its key is new. If the first answer might be wrong for a retry, it is dropped, and Expand is repeated.
    bool presumes_new_key = false;
    ProgressCallback watcher;                 // It gets `accepted` and the next answer, before the caller does.
    std::shared_ptr<SubmissionQueue> import;  // of a row of a file, until it has been compared
    std::shared_ptr<RowOrder> row_order;      // of a row of a file
    bool has_row_turn = false;                // Later rows of its import wait for it.
    runtime::Screening* due = nullptr;        // set exactly if the origin is `due`; it receives the verdict

    // The later stages set these again after every wait.
    events::PaymentPtr payment;  // `expanded`, as the stages so far have completed it
    std::vector<ForeignBank> foreign_banks;
    ApplicationPtr application;
    std::vector<ProgressCallback> reservations;  // They are called like `watcher`, and with a rejection before any wait.

    // These survive a wait.
    std::optional<Progress> refusal;              // A stage has refused it, so it continues only as a proven retry.
    bool key_is_checked = false;                  // Its latest wait was the lookup of its key, with the resolved legs.
    std::optional<base::Clock::Time> first_wait;  // after Expand; the limit of every later wait counts from this time
    std::shared_ptr<void> bank_place;             // among the calls that may wait for a bank, until the final answer
    NodeId absent_bank;                           // the bank that this place is for; empty: it is for a drain
    bool passes_bank_gate = false;                // Its key may have been used, so the gate must not reject it.

  private:
    friend class Runner;
    void deliver(Progress answer);  // It ignores everything after the final answer.
    void release_reservations(const Progress& answer);

    Runner& m_runner;  // It may be gone once the submission has started.
    const ProgressCallback m_progress;
    std::size_t m_stage = 0;
    std::bitset<std::to_underlying(Awaited::count)> m_waited;
    bool m_started = false;
    bool m_has_outcome = false;  // An answer other than `accepted` has been delivered.
    std::atomic<bool> m_ended = false;
    Xid m_xid;                                          // of the latest answer
    events::Outcome m_outcome = events::Outcome::none;  // likewise
    // Guarded by the runner's lifetime.
    std::uint8_t m_attempt = 0;  // Answers to an earlier start are dropped.
    bool m_in_review = false;    // An answer has taken the key guard's worker, so the later ones must too.
};

// The final answer for a request that could not be processed.
inline Progress failed_with(const base::Error& error) {
    return {.stage = Progress::Stage::failed, .xid = {}, .code = error.code, .text = error.message, .reason = error.reason};
}

// The final answer for a valid payment that is aborted before it reaches a coordinator.
inline Progress aborted_with(events::Refusal refusal, Text why) {
    return {.stage = Progress::Stage::applied, .xid = {}, .outcome = events::Outcome::abort, .refusal = refusal, .text = std::move(why)};
}

inline bool is_final(const Progress& answer) { return answer.stage == Progress::Stage::applied || answer.stage == Progress::Stage::failed; }

}  // namespace indoubt::operators
