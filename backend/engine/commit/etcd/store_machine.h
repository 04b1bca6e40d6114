// SPDX-License-Identifier: GPL-3.0-or-later
// The node that stands for a whole etcd cluster in the simulator and the explorer. It replies once a change is on disk, so its crash is an
// outage without data loss.
#pragma once
#include "engine/commit/etcd/store.h"
#include "engine/commit/machine.h"

namespace indoubt::commit::etcd {

class StoreMachine final : public Machine {
  public:
    void step(const Input& input, Effects& effects) override;
    base::Result<> permits(const Order&) const override { return base::failed_precondition(msg("unknown action")); }
    Phase phase() const override { return Phase::active; }
    std::unique_ptr<Machine> clone() const override { return std::make_unique<StoreMachine>(*this); }
    bool equals(const Machine& other) const override;
    std::uint64_t hash() const override { return m_store.hash(); }
    std::string describe() const override { return "store, commits " + std::to_string(m_store.commits()); }

  private:
    Store m_store;
};

}  // namespace indoubt::commit::etcd
