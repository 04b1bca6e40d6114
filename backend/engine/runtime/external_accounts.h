// SPDX-License-Identifier: GPL-3.0-or-later
// Tracks a participant's calls to its external accounts (engine/ports/accounts.h). This is a value without I/O, and a crash discards it.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "base/result.h"
#include "engine/ports/accounts.h"

namespace indoubt::runtime {

// Rejects the protocols that cannot work with the external accounts of `node`, and says why.
base::Result<> check_external_protocol(std::string_view protocol, base::NodeId node);
// The error for a feature that needs the built-in ledger.
base::Error needs_ledger(base::NodeId node);

class ExternalAccounts {
  public:
    enum class Step : std::uint8_t {
        preparing,  // Prepare is under way.
        abandoned,  // Prepare is under way, but the branch has aborted.
        prepared,   // This incarnation has prepared it, and has not asked to end it.
        booking,    // Commit or Abort is under way, and the branch waits for the answer.
        failed,     // That call has failed, and is repeated with the next Recover.
        releasing,  // Abort is under way for a branch that never voted YES. If it fails, Recover finds the branch.
        orphaned,   // Commit or Abort is under way for a branch that Recover has found.
    };
    struct Branch {
        Step step = Step::preparing;
        events::Outcome outcome = events::Outcome::none;  // what the accounts were asked to book
        // These only serve events, and are not part of the value.
        events::PaymentPtr payment = nullptr;
        std::uint64_t token = 0;
        bool reported = false;  // a failure of this booking has been published
        friend bool operator==(const Branch& a, const Branch& b) { return a.step == b.step && a.outcome == b.outcome; }
    };

    Branch* find(const base::Xid& xid);
    void forget(const base::Xid& xid);
    const std::map<base::Xid, Branch>& branches() const { return m_branches; }

    // These return the calls to make.
    ports::AccountsCall prepare(const base::Xid& xid, const events::PaymentPtr& payment, std::uint64_t token);
    ports::AccountsCall end(const base::Xid& xid, events::Outcome outcome, Step step, std::uint64_t token);
    std::vector<ports::AccountsCall> recover();  // with the bookings that have failed

    // Returns the listed branches, except those with a call that overlapped the Recover: their entries may be out of date.
    std::vector<ports::AccountsBranch> recovered(const ports::AccountsAnswer& answer);
    const std::optional<Text>& outage() const { return m_outage; }  // why the last Recover failed
    void call_failed() { m_needs_recovery = true; }
    bool needs_recovery() const { return m_needs_recovery; }  // a call has failed since the last Recover began
    // Returns true once for an orphan, for as long as Recover keeps listing it.
    bool first_report(const base::Xid& orphan) { return m_reported.insert(orphan).second; }

    friend bool operator==(const ExternalAccounts& a, const ExternalAccounts& b) {
        return a.m_branches == b.m_branches && a.m_recovering == b.m_recovering && a.m_overlapped == b.m_overlapped &&
               a.m_outage.has_value() == b.m_outage.has_value();
    }
    std::uint64_t hash() const;

  private:
    std::map<base::Xid, Branch> m_branches;
    bool m_recovering = false, m_needs_recovery = false;
    std::set<base::Xid> m_overlapped;  // forgotten while Recover is under way
    std::optional<Text> m_outage;
    std::set<base::Xid> m_reported;  // not part of the value
};

}  // namespace indoubt::runtime
