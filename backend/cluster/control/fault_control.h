// SPDX-License-Identifier: GPL-3.0-or-later
// Adds and clears fault rules for operators. The rules are triggered in each node's driver (engine/runtime/faults.h).
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/control/audit.h"
#include "service/host/host.h"

namespace indoubt::cluster {

inline bool allows_faults(const ClusterOptions& options) { return options.environment == "sandbox" || options.environment == "drill"; }
// Parses a rule and checks that it fits the cluster. `full`: the limit of rules is reached.
base::Result<runtime::FaultRule> checked_fault(const std::string& text, const Roster& members, bool full);
void release_held(const Members& members, runtime::FaultBox& faults, std::uint64_t rule);
void apply_to_disk(const Members& members, const runtime::FaultRule& changed);  // after it was added or removed
operators::FaultFacts facts_of(const runtime::FaultRule& rule, const runtime::FaultBox& box);

class FaultControl {
  public:
    FaultControl(const Members& members, runtime::FaultBox& faults, const Audit& audit, operators::Host& host)
        : m_members(members), m_faults(faults), m_audit(audit), m_host(host) {}

    base::Result<operators::FaultFacts> add(const std::string& rule, const events::OperatorNote& note);
    std::vector<operators::FaultFacts> list() const;
    // Also releases the messages that the rule was holding. Errors: NOT_FOUND.
    base::Result<std::size_t> clear(std::optional<std::uint64_t> id, const events::OperatorNote& note);

  private:
    void tell(const runtime::FaultRule& rule, bool on, const events::OperatorNote& note) const;

    const Members& m_members;
    runtime::FaultBox& m_faults;
    const Audit& m_audit;
    operators::Host& m_host;
};

}  // namespace indoubt::cluster
