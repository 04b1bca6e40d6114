// SPDX-License-Identifier: GPL-3.0-or-later
// A coordinator's use of etcd. This is the machine of the node itself, so its XID is empty.
//
// At a start it opens the head of the new incarnation, and closes and reads those of earlier ones. Payments begin only after that.
// One append is in flight at a time, and it is repeated unchanged until etcd answers. Proposals that arrive meanwhile form the next batch.
//
// Only the coordinator that wrote a batch deletes it, after every branch has acknowledged and a forced checkpoint has put its own COMMIT
// records on disk. A transaction that has a COMMIT neither in that log nor under its closed head has therefore aborted.
#pragma once
#include <set>

#include "engine/commit/etcd/inquiries.h"

namespace indoubt::commit::etcd {

class DecisionLog final : public Machine {
  public:
    DecisionLog(Context context, ProtocolChoice protocol) : m_id{std::move(context), Xid{}, std::move(protocol), true} {}

    void step(const Input& input, Effects& effects) override;
    base::Result<> permits(const Order&) const override { return base::failed_precondition(msg("unknown action")); }
    Phase phase() const override { return Phase::active; }
    std::unique_ptr<Machine> clone() const override { return std::make_unique<DecisionLog>(*this); }
    bool equals(const Machine& other) const override;
    std::uint64_t hash() const override;
    std::string describe() const override;

    Leadership leadership() const;

  private:
    enum class Stage : std::uint8_t { opening, open, fenced };
    using BatchId = std::pair<Incarnation, std::uint64_t>;

    void on_restart(const Restart& restart, Effects& effects);
    void on_notice(const commit::Told& notice, Effects& effects);
    void on_message(const Message& message, Effects& effects);
    void on_opened(const Reply& reply, Effects& effects);
    void on_appended(const Reply& reply, Effects& effects);
    void on_recovered(const Reply& reply, Effects& effects);
    void on_retry(Effects& effects);
    void on_cleanup(Effects& effects);

    void send(const Request& request, Effects& effects) const;
    void send_outstanding(Effects& effects) const;
    void append(Effects& effects);
    void remove_batches(Effects& effects) const;
    void checkpoint(Effects& effects) const;
    void track(const events::LogEntry& commit);
    void schedule_cleanup(Effects& effects);
    void fence(const Text& why, Effects& effects);
    void set_problem(const Text& problem, Effects& effects);

    HeadId own_head() const { return {m_id.context.self, m_id.context.incarnation}; }
    bool ready() const { return m_stage == Stage::open && m_recovering.empty() && m_problem.empty(); }
    bool outstanding() const { return m_stage == Stage::opening || !m_recovering.empty() || m_append; }
    std::uint64_t mark() const;

    Identity m_id;
    Stage m_stage = Stage::opening;
    std::set<Incarnation> m_recovering;  // Earlier incarnations that have not been closed and read yet.
    Head m_head;                         // As etcd last confirmed it.
    std::uint64_t m_next_counter = 0;
    std::set<Xid> m_undecided;  // Neither finished nor part of an append.
    std::vector<events::LogEntry> m_proposed;
    std::optional<Request> m_append;
    std::map<Xid, std::uint64_t> m_unfinished;  // Stored commits that lack an ACK, with their batch numbers.
    std::map<BatchId, std::size_t> m_batches;   // How many of those each batch holds.
    std::set<BatchId> m_removable;              // Finished before the last checkpoint.
    bool m_cleanup_scheduled = false;
    Inquiries m_inquiries;
    // These only decide whether new payments are accepted, so they are not compared or hashed.
    Text m_problem;
    int m_timeouts = 0;
};

}  // namespace indoubt::commit::etcd
