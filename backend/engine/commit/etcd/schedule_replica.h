// SPDX-License-Identifier: GPL-3.0-or-later
// An etcd-2pc coordinator that is one of several. It combines the node's DecisionLog with a replica of the schedule, which is a Raft log of
// the PARKED and PARKED-OVER records. The leader of that log is the schedule's owner, and only it stores, starts and ends such payments.
//
// etcd decides who can be the owner. Only a coordinator whose incarnation is open there stands for election, and the owner steps down when
// it loses etcd. The majority's vote ensures that the owner has the whole schedule, which etcd cannot know.
//
// Before the owner sends the COMMIT of a scheduled payment to etcd, it replicates the attempt. A successor fences the incarnation of each
// open attempt in etcd, and reads its outcome, before it serves the schedule. The COMMIT stays in etcd until the attempt is closed, which
// happens after the payment has left the schedule. A payment is therefore never both cancelled and paid.
//
// The replica starts when the schedule is first used. Until then this machine behaves like its DecisionLog alone.
#pragma once
#include "engine/commit/etcd/decision_log.h"
#include "engine/commit/raft/group.h"

namespace indoubt::commit::etcd {

class ScheduleReplica final : public Machine {
  public:
    ScheduleReplica(const Context& context, const ProtocolChoice& protocol)
        : m_self{context.self, context.incarnation}, m_decisions(context, protocol), m_schedule(context, protocol) {}

    void step(const Input& input, Effects& effects) override;
    base::Result<> permits(const Order& order) const override { return m_decisions.permits(order); }
    Phase phase() const override { return Phase::active; }
    std::unique_ptr<Machine> clone() const override { return std::make_unique<ScheduleReplica>(*this); }
    bool equals(const Machine& other) const override;
    std::uint64_t hash() const override;
    std::string describe() const override;

    const DecisionLog& decisions() const { return m_decisions; }
    Leadership ownership() const { return m_schedule.leadership(); }
    // Whether an attempt to pay this idempotency key may have committed. Only the owner knows.
    bool may_be_paid(const base::Digest128& key) const;

  private:
    void on_restart(const Restart& restart, Effects& effects);
    void on_notice(const commit::Told& notice, Effects& effects);
    void on_message(const Message& message, Effects& effects);
    void on_fenced(const Reply& reply, Effects& effects);
    void step_schedule(const Input& input, Effects& effects);
    void translate(Effects&& of_schedule, Effects& effects);
    bool intercept(const Tell& tell, Effects& effects);
    void adopt(const events::LogEntry& attempt, Effects& effects);
    void close_attempt(const Xid& xid, Effects& effects);
    void send_fences(Effects& effects) const;
    void follow_decisions(Effects& effects);

    HeadId m_self;
    DecisionLog m_decisions;
    raft::Group m_schedule;
    bool m_started = false;                      // the replica of the schedule
    std::map<Xid, events::LogEntry> m_proposed;  // Own attempts that are not on a majority yet.
    std::map<Xid, events::LogEntry> m_attempts;  // At the owner: the replicated attempts that are not closed.
    std::set<HeadId> m_unfenced;                 // At a new owner: the incarnations whose outcomes it has yet to read.
    std::map<Xid, bool> m_kept;                  // Open attempts that this node has sent to etcd or adopted, and whether they have ended.
};

}  // namespace indoubt::commit::etcd
