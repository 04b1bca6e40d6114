// SPDX-License-Identifier: GPL-3.0-or-later
// Blocking calls to external accounts for `participant check`. It tracks its branches, so that they can be undone. One thread.
#pragma once
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <stdexcept>

#include "accounts/adapter/adapter.h"

namespace indoubt::cli::contract {

// The accounts have broken a rule, or a call has failed.
struct Violation : std::runtime_error {
    using runtime_error::runtime_error;
};

struct Target {
    std::string address, from = "alice", to = "bob";
    base::Currency currency;
    int timeout_s = 30;
};

// Except for open(), each method that makes a call can throw Violation.
class Probe {
  public:
    explicit Probe(Target target) : m_target(std::move(target)) {}
    base::Result<> open();
    void wait_until_available();

    base::Xid new_branch();
    events::Leg debit(const std::string& account, std::int64_t minor) const;
    ports::AccountsAnswer prepare(const base::Xid& xid, std::vector<events::Leg> legs);
    // A negative amount moves money back to the first account.
    ports::AccountsAnswer prepare_transfer(const base::Xid& xid, std::int64_t minor);
    events::Outcome end(const base::Xid& xid, events::Outcome wanted);
    // What Recover lists of this check's branches. Outcome::none means prepared.
    std::map<base::Xid, events::Outcome> recover(std::vector<base::Xid> expected = {});
    void abort_all();

    // Prepares and aborts a debit.
    events::Refusal try_debit(const std::string& account, std::int64_t minor);
    // The contract has no call for balances, so this searches for the largest debit that gets a YES. It returns nothing unless a lack of
    // funds is what limits that debit.
    std::optional<std::int64_t> measure_funds(const std::string& account, std::int64_t guess = 1);

    const Target& target() const { return m_target; }
    std::string amount_text(std::int64_t minor) const { return base::text({minor, m_target.currency}); }
    std::int64_t moved_minor() const { return m_moved_minor; }  // the sum of the transfers that were reported as committed
    std::vector<std::string> open_branches() const;

  private:
    ports::AccountsAnswer call(ports::AccountsCall call);

    const Target m_target;
    adapter::BranchIds m_ids;
    std::uint64_t m_counter = 0;
    std::map<base::Xid, std::int64_t> m_open;  // the branches that may be prepared, with the amounts that they transfer
    std::int64_t m_moved_minor = 0;
    std::mutex m_mutex;  // guards m_answer
    std::promise<ports::AccountsAnswer> m_answer;
    std::unique_ptr<ports::Accounts> m_accounts;
};

}  // namespace indoubt::cli::contract
