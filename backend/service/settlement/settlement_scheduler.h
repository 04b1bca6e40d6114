// SPDX-License-Identifier: GPL-3.0-or-later
// Clearing and settlement as people order them, and as they happen by themselves: windows close at 10:00, 14:00 and 18:00, and what is due
// is paid then; where a bank cannot, every five minutes again. All of it is ordinary payments (payments/clearing/payments.h), so nothing
// here has to outlast a restart. Calls wait for payments: on a worker.
#pragma once
#include <grpcpp/support/status.h>

#include <condition_variable>
#include <mutex>
#include <optional>
#include <set>
#include <thread>

#include "indoubt/v1/settlement.pb.h"
#include "payments/clearing/guarantee.h"
#include "payments/clearing/windows.h"
#include "service/payments/account_resolver.h"

namespace indoubt::operators {

class SettlementScheduler {
  public:
    SettlementScheduler(Host& host, AccountResolver& accounts);
    ~SettlementScheduler();
    SettlementScheduler(const SettlementScheduler&) = delete;
    SettlementScheduler& operator=(const SettlementScheduler&) = delete;
    void stop();

    grpc::Status positions(const v1::GetPositionsRequest& request, v1::GetPositionsReply& reply);
    grpc::Status order(const v1::SettleRequest& request, v1::SettleReply& reply);

  private:
    using Currency = base::Currency;
    enum class Step : std::uint8_t { close, settle };

    static base::Error not_set_up();

    void run();
    void by_itself();
    void open_missing();
    grpc::Status make_agent(NodeId agent, const events::OperatorNote& by);
    Result<> open_accounts(NodeId agent, const events::OperatorNote& by);
    grpc::Status fund(NodeId bank, const v1::SettleRequest& request, v1::SettleReply& reply);
    grpc::Status set_bound(NodeId bank, const v1::SettleRequest& request, events::OperatorNote by);        // its cap, or its credit line
    grpc::Status pay_to_guarantee(NodeId bank, const v1::SettleRequest& request, v1::SettleReply& reply);  // no bank: from outside
    Result<clearing::Guarantee> guarantee(NodeId agent, Currency currency, const std::vector<NodeId>& banks);  // opens what is missing
    // False: the fund has not paid, and the reply says why.
    Result<bool> cover_lack(const clearing::Standing& standing, const v1::SettleRequest& request, v1::SettleReply& reply);
    // Of every currency that has something to be done. What goes wrong in one holds up no other; the first error is told.
    grpc::Status carry_out(Step step, const v1::SettleRequest& request, v1::SettleReply& reply);
    Result<view::View> view_to_act_on();
    Result<> carry_out_in(const view::View& view, Currency currency, Step step, const v1::SettleRequest& request, v1::SettleReply& reply);
    void close_by_itself(bool first_try);
    Result<> close(const clearing::Standing& standing, const std::string& actor, v1::SettleReply& reply);
    Result<> settle(const clearing::Standing& standing, const std::string& actor, v1::SettleReply& reply);
    Progress pay(events::Payment payment, const std::string& actor);
    std::vector<clearing::Window> windows(NodeId agent, Currency currency);  // the last ones, oldest first

    Host& m_host;
    AccountResolver& m_accounts;
    std::mutex m_turn;   // one payment of clearing at a time: each rests on what the one before has left
    std::mutex m_mutex;  // what follows
    std::condition_variable m_changed;
    bool m_stopping = false;
    std::thread m_thread;
    std::int64_t m_minute = 0;  // of the day, when m_thread looked last; its own
    // The currencies whose window is still to be closed by itself, and when that is tried again. m_turn
    std::set<Currency> m_unclosed;
    std::int64_t m_close_at_ns = 0;
    std::int64_t m_again_at_ns;  // what may still be due is tried again, also after a start; 0: nothing is. m_turn
};

}  // namespace indoubt::operators
