// SPDX-License-Identifier: GPL-3.0-or-later
// A forced outcome above a set amount is not carried out but written down as a request, and somebody else approves or declines it. What it
// rests on is read again then (view/fold/force_request.h). Every refusal is written down, too. Internal to operator.
#pragma once
#include <grpcpp/support/status.h>

#include "events/approval.h"
#include "indoubt/v1/operator.pb.h"
#include "service/actions/action_context.h"

namespace indoubt::operators {

// In the turn of an order for this payment; all that is named here outlives it.
class Approvals {
  public:
    // `note`: who orders now, and why.
    Approvals(const ActionContext& action_context, const Caller& caller, const view::Transaction& payment, const events::OperatorNote& note)
        : m_action_context(action_context), m_caller(caller), m_payment(payment), m_note(note) {}

    // Never OK: nothing was forced, and whoever asked is told who may approve it. `above`: the amount from which on that is so.
    grpc::Status ask(const events::Asked& asked, const events::Amount& above) const;
    // `asked_hlc`: when the request was made that was read. Another one that stands by now is neither carried out nor declined. 0: any.
    grpc::Status approve(std::int64_t asked_hlc, v1::OrderReply& reply) const;  // and carries it out
    grpc::Status decline(std::int64_t asked_hlc, v1::OrderReply& reply) const;  // or withdraws it
    // What became of the request since: for whoever repeats the call that made it.
    grpc::Status repeated(const events::Asked& asked, v1::OrderReply& reply) const;

  private:
    struct Beginning {
        grpc::Status status = {};  // not OK: there is nothing to answer, or somebody has
        bool repeated = false;     // this very call did, and its answer was lost
    };
    Beginning begin_answer(const std::string& action, std::int64_t asked_hlc) const;
    bool is_another(std::int64_t asked_hlc) const;
    base::Error another() const;
    grpc::Status as_it_stands(v1::OrderReply& reply) const;
    grpc::Status write(std::string action, const std::string& evidence, v1::OrderReply* reply) const;
    bool asked_myself() const;
    std::string evidence() const;  // what a request rests on now
    std::string who_else() const;
    std::string how_to_approve() const;

    const ActionContext& m_action_context;
    const Caller& m_caller;
    const view::Transaction& m_payment;
    const events::OperatorNote& m_note;
};

}  // namespace indoubt::operators
