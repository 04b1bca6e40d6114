// SPDX-License-Identifier: GPL-3.0-or-later
// A branch of etcd-2pc: a presumed-abort participant that asks every coordinator. If its own coordinator is reported down or the decision
// is overdue, its inquiries also request a takeover. A needless request costs the coordinator a restart, but is safe.
#pragma once
#include "engine/commit/two_phase/participant.h"

namespace indoubt::commit::etcd {

inline bool requests_takeover(const Message& inquiry) { return inquiry.agreement && inquiry.agreement->granted; }

class Participant final : public two_phase::Participant {
  public:
    using two_phase::Participant::Participant;

    void step(const Input& input, Effects& effects) override;
    std::unique_ptr<Machine> clone() const override { return std::make_unique<Participant>(*this); }
    bool equals(const Machine& other) const override;
    std::uint64_t hash() const override { return two_phase::Participant::hash() + (m_suspects ? 1 : 0); }

  private:
    void ask(Effects& effects) override;

    bool m_suspects = false;
};

}  // namespace indoubt::commit::etcd
