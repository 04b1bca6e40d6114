// SPDX-License-Identifier: GPL-3.0-or-later
// A user who may not cancel a payment or send its money back asks for that, and an approver carries it out under their own name. The
// request and its answer are notes in the audit log. A request fixes the amount and the idempotency key, so it pays at most once.
// These calls block. Only one of request() and answer() may run at a time.
#pragma once
#include <string>

#include "service/actions/action_pipeline.h"
#include "service/payments/admission.h"
#include "view/queries/payment_story.h"

namespace indoubt::operators {

Result<view::OpenRequests> list_support_requests(Host& host);

class SupportRequests {
  public:
    SupportRequests(Host& host, const Users& users, ActionPipeline& actions, PaymentAdmission& admission)
        : m_host(host), m_users(users), m_actions(actions), m_admission(admission) {}

    Result<view::RequestReply> request(const Caller& caller, const Requester& by, events::SupportRequest asked);
    Result<view::RequestReply> answer(const Caller& caller, const Requester& by, const std::string& id, bool approves);

  private:
    Result<> complete_cancellation(events::SupportRequest& asked);
    Result<> complete_follow_up(events::SupportRequest& asked);
    Result<view::RequestReply> cancel(const Caller& caller, const Requester& by, const events::SupportRequest& asked);
    Result<view::RequestReply> pay(const Caller& caller, const Requester& by, const events::SupportRequest& asked);
    Result<> log(const Caller& caller, const Requester& by, const events::SupportRequest& request);

    Host& m_host;
    const Users& m_users;
    ActionPipeline& m_actions;
    PaymentAdmission& m_admission;
};

}  // namespace indoubt::operators
