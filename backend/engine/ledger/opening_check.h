// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the restored opening balance of an account with the records that have survived the loss of its bank's log. No record has
// the amount itself, but each payment bounds it. The service uses this when the amount is entered, and so does the verification of a log.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/text.h"
#include "events/event.h"

namespace indoubt::ledger {

class OpeningCheck {
  public:
    // Accounts are named by events::account_name. Only the postings of a tracked account are kept.
    void track(const std::string& account) { m_accounts.try_emplace(account); }
    void forget(const std::string& account) { m_accounts.erase(account); }
    bool tracks(const std::string& account) const { return m_accounts.contains(account); }

    // A record of the bank's log. Those of one payment must come in their order.
    void hear(const events::Event& event);
    // A payment that was rejected because the account lacked the funds for this debit.
    struct Rejection {
        std::int64_t begun_ns = 0, decided_ns = 0, debit_minor = 0;
    };
    void add_rejection(const std::string& account, const Rejection& rejection);

    // Why the account cannot have been opened with `line.posted_minor`; empty if it can. `line` has its present settings.
    Text contradiction(const events::AccountLine& line) const;

  private:
    struct Posting {
        std::int64_t at_ns = 0, minor = 0;
    };
    struct Evidence {
        std::vector<Posting> postings;
        std::vector<Rejection> rejections;
    };
    void post(const events::Payment& branch, base::NodeId bank, std::int64_t at_ns);
    static Text judge(const events::AccountLine& line, Evidence evidence);

    std::map<std::string, Evidence> m_accounts;
    std::map<base::Xid, events::PaymentPtr> m_prepared;  // until the branch has an outcome
};

// The item of the recovery review for a bank with such a contradiction.
inline std::string openings_item_id(base::NodeId bank) { return "openings-" + bank.name(); }

}  // namespace indoubt::ledger
