// SPDX-License-Identifier: GPL-3.0-or-later
// The pipeline that every operator action on a payment passes through:
//
//   authorise   the caller must have the permission (service/access/permissions.h)
//   validate    the fields must be well formed and fit the action
//   serialise   wait for other actions on the payment, then load its current state (action_serializer.h)
//   cancel      a rollback that cancels its payment logs that first (service/host/cancellation_logs.h)
//   replay      a retry receives the answer of the first attempt, and nothing is done twice (earlier_actions.h)
//   plan        decide which node receives which step, or why the action is rejected (orders.h)
//   approve     a large departure from the decision becomes a request for another user (approvals.h)
//   execute     send the steps and wait for the answers (execution.h)
//   record      remember the action for the next one on this payment
//
// An outcome for all branches, or the closing of a forced payment, is planned as a whole, and logged as an intent before its first step
// (intents.h). Notes and claims involve no state machine: after the replay stage they are checked (remarks.h) and written to a log.
#pragma once
#include <cstdint>
#include <map>
#include <string>

#include "service/access/users.h"
#include "service/actions/action_serializer.h"
#include "service/actions/execution.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {

struct ActionRequest {
    Action action{};
    Result<Xid> xid = Xid();  // an error if it is malformed, which matters only if the action concerns a payment
    Requester by = {};
    std::string branch = {};          // empty means every branch to which the action applies
    std::int64_t asked_hlc = 0;       // the approval request that the caller answers; 0 means the open one
    std::int64_t look_again_ns = 0;   // the reminder to set with a note, claim or release (events::OperatorNote)
    bool pays_file = false;           // the note concerns no payment: it records the import of the file named in the reason
    std::vector<Text> informed = {};  // the sentences given to the customer (events::NoteFacts)
    // Whether a forced outcome is meant for all branches, and how far it may go.
    enum class Whole : std::uint8_t { no, preview, safe_only, may_force } whole = Whole::no;
    bool closes = false;         // with `whole`: it closes a forced payment instead, as paid if the action is force_commit
    std::string batch_key = {};  // with `whole`: the same in each call of a bulk action
    events::AfterRollback after_rollback = {};
};

class ActionPipeline {
  public:
    ActionPipeline(Host& host, const Users& users) : m_host(host), m_users(users), m_started_ns(host.now_ns()) {}

    // Thread-safe. It blocks while it waits for nodes and disks.
    Result<ActionReply> run(const Caller& caller, const ActionRequest& request);
    // Takes the steps that pending intents (intents.h) still need, for example after a crash or when a bank is back. One thread at a time.
    void resume_intents();
    // The same for one payment, whose result an operator awaits. Thread-safe.
    void finish_intent(const Xid& xid);

  private:
    class Job;

    Host& m_host;
    const Users& m_users;
    const std::int64_t m_started_ns;
    ActionSerializer m_serializer;
    std::map<Xid, base::Clock::Time> m_failed_intents;  // when each may be tried again
};

}  // namespace indoubt::operators
