// SPDX-License-Identifier: GPL-3.0-or-later
// Four-eyes approval. Above a threshold, forcing, keeping or dismissing an outcome is logged as a request, which another user approves or
// declines. The request expires when one of the facts that it rests on changes (view/fold/outcomes/force_request.h).
#pragma once
#include "base/text.h"
#include "events/notes.h"
#include "service/access/users.h"
#include "service/actions/action_serializer.h"
#include "service/actions/execution.h"

namespace indoubt::operators {

// Serves one action on one payment. Everything that it refers to must outlive it.
class Approvals {
  public:
    // `note` says who acts now, and why.
    Approvals(Host& host, const Users& users, ActionSerializer& serializer, const Caller& caller, const view::Transaction& payment,
              const events::OperatorNote& note)
        : m_host(host), m_users(users), m_serializer(serializer), m_caller(caller), m_payment(payment), m_note(note) {}

    // Logs the request. The answer is always an error, because nothing was forced; it names the users who may approve.
    base::Error request(const events::ApprovalRequest& asked, const events::Amount& above, const std::string& batch = {}) const;
    // Answers a retry of the call that made a request with what has become of the request.
    Result<ActionReply> replay_request(const events::ApprovalRequest& asked) const;

    // The payment must have a request. `asked_hlc` identifies the one that the caller saw, so that a newer one is not answered by mistake;
    // 0 means any.
    Result<ActionReply> approve(std::int64_t asked_hlc) const;  // also executes the forced outcome
    Result<ActionReply> decline(std::int64_t asked_hlc) const;  // withdraws the request if it is the caller's own
    // Answers a retry of an approve() or decline() that was logged.
    Result<ActionReply> replay_answer(Action answer, std::int64_t asked_hlc) const;

  private:
    Result<ActionReply> approve_whole() const;
    Result<> check_open(std::int64_t asked_hlc) const;
    Result<> check_same_request(std::int64_t asked_hlc) const;
    Result<ActionReply> current_state() const;
    ActionReply cluster_wide_reply(Text text) const;
    Text declined_text() const;
    Result<NodeId> write(events::NoteFacts facts, events::Evidence evidence) const;
    bool is_own_request() const;
    events::Evidence evidence() const;  // the facts that a request would rest on now
    Text approvers() const;
    Text how_to_approve() const;

    Host& m_host;
    const Users& m_users;
    ActionSerializer& m_serializer;
    const Caller& m_caller;
    const view::Transaction& m_payment;
    const events::OperatorNote& m_note;
};

}  // namespace indoubt::operators
