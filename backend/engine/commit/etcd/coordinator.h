// SPDX-License-Identifier: GPL-3.0-or-later
// The coordinator of one etcd-2pc transaction. Like that of raft-2pc, it proposes COMMIT and sends nothing until the proposal is stored.
// Unlike that one, it resumes after a restart, so its log ends up with the outcome of every transaction that it began.
#pragma once
#include "engine/commit/raft/coordinator.h"

namespace indoubt::commit::etcd {

class Coordinator final : public raft::Coordinator {
  public:
    using raft::Coordinator::Coordinator;

    void step(const Input& input, Effects& effects) override;
    base::Result<> permits(const Order& order) const override;
    std::unique_ptr<Machine> clone() const override { return std::make_unique<Coordinator>(*this); }
    std::string describe() const override;

  private:
    void on_notice(const commit::Told& notice, Effects& effects);
    void on_restart(const Restart& restart, Effects& effects) override;
    void finish(Effects& effects) override;
    void outfit(Message&) const override {}
    void notify(commit::ToldKind kind, Effects& effects) const;
};

}  // namespace indoubt::commit::etcd
