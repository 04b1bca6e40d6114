// SPDX-License-Identifier: GPL-3.0-or-later
// The only door between a node's core and money. A branch asks here whether its payment can be made, what it decided is booked here, and a
// restart rebuilds the accounts here from the log. The accounts are either a ledger in memory, which answers at once, or external
// accounts, which answer later. In that case the ledger stays empty.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "engine/ledger/ledger.h"
#include "engine/runtime/external_accounts.h"

namespace indoubt::runtime {

using base::NodeId;
using base::Xid;

// Who says whether a branch can do its part of a payment.
enum class Voter : std::uint8_t {
    ledger,   // these accounts
    outside,  // whoever steps the core, with an ExternalVote: a search tries every answer
    external_accounts,
};

class Books {
  public:
    using Granted = std::vector<ledger::Granted>;  // whoever need not wait any more because of what was done

    explicit Books(Voter voter = Voter::ledger) : m_voter(voter) {}

    // Null for the built-in ledger.
    ExternalAccounts* external() { return m_voter == Voter::external_accounts ? &m_external : nullptr; }
    const ExternalAccounts* external() const { return m_voter == Voter::external_accounts ? &m_external : nullptr; }

    // ---- the life of a branch ----
    // Locks and holds what the branch needs. `touched` gets one entry for each lock. Nothing: somebody outside is asked, and answers later.
    std::optional<ledger::Verdict> prepare(const Xid& xid, const events::PaymentPtr& branch, std::vector<ledger::Touch>& touched);
    // For a vote that the stepper triggers: the accounts answer as in prepare(), and they may refuse or make it wait.
    ledger::Verdict hold(const Xid& xid, const events::PaymentPtr& branch, std::vector<ledger::Touch>& touched);
    // It has waited too long for others: its vote.
    ledger::Verdict give_up(const Xid& xid, std::int64_t waited_ms, Granted& granted);
    // The day on which payments count towards the limits of accounts; and on which this branch does, for its PREPARED record. Empty: on
    // none.
    void begin_day(events::Day day) { m_ledger.begin_day(day); }
    std::string counts_on(const Xid& xid) const;
    bool holds(const Xid& xid) const { return m_ledger.holds(xid); }  // or waits for others to release what it needs
    // COMMIT posts what is on hold, ABORT releases it. An XID that holds nothing changes nothing.
    std::vector<ledger::Touch> settle(const Xid& xid, events::Outcome outcome, Granted& granted);
    // A branch that was forced against the decision is to book what was decided (events/compensation.h): holds what that needs, at once or
    // not at all. Nobody queues for it, and an account's limit, which is for what its holder pays, does not count. The hold is gone with a
    // crash, as the order is; the branch's record, once on disk, posts either way. `records`: of the branch.
    // Errors: UNAVAILABLE, an account is locked by another payment; FAILED_PRECONDITION, the money is not there.
    base::Result<> hold_compensation(const Xid& xid, const std::vector<events::RecordPtr>& records, NodeId self);

    // ---- accounts ----
    bool knows(const std::string& account) const { return m_ledger.find(account); }  // by events::account_name
    std::optional<events::AccountLine> line(const std::string& account) const { return m_ledger.line(account); }
    std::vector<events::AccountLine> lines() const { return m_ledger.lines(); }  // of all accounts, by name
    std::size_t accounts() const { return m_ledger.accounts().size(); }
    // As in engine/ledger/ledger.h: which of these are new, and opening them.
    base::Result<std::vector<events::AccountLine>> unopened(const std::vector<events::AccountLine>& lines) const {
        return m_ledger.unopened(lines);
    }
    base::Result<std::size_t> open(const std::vector<events::AccountLine>& lines) { return m_ledger.open(lines); }
    base::Result<> may_set(const std::string& account, const events::AccountLine& line) const { return m_ledger.may_set(account, line); }
    void set(const std::string& account, const events::AccountLine& line, Granted& granted) { m_ledger.set(account, line, granted); }
    // Its opening was lost, and somebody says what it was: that is added to what payments have proved since.
    void open_again(const events::AccountLine& line);
    // The first leg on an account that is kept here in another currency; null: there is none.
    const events::Leg* in_other_currency(const events::Payment& payment) const;

    // ---- a restart: what the log says was done ----
    // The balances of a snapshot. One may be below zero until the records behind the snapshot are replayed.
    void restore(const std::vector<events::AccountLine>& balances) { m_ledger.restore_accounts(balances); }
    // The first account that it names and no record has opened; empty: there is none.
    std::string unknown_account(const events::Payment& payment) const;
    void hold_again(const events::Record& prepared);
    // Of a branch whose records were lost: what is on accounts that are known here. Later calls take what has become known since.
    void hold_known_part(const Xid& xid, const events::PaymentPtr& branch);
    // Legs that nobody has on hold are posted as they are, whatever the balance.
    void post(const Xid& xid, const events::PaymentPtr& legs, Granted& granted);
    // Accounts and their settings as records of a snapshot. `posted_again`: PREPARED records of branches that are in the balances and that
    // their own records, which are in the snapshot too, will post once more.
    std::vector<events::RecordPtr> records(const std::vector<events::RecordPtr>& posted_again) const;

    const ledger::Ledger& ledger() const { return m_ledger; }  // for tests: everybody else asks the functions above
    friend bool operator==(const Books& a, const Books& b) { return a.m_ledger == b.m_ledger && a.m_external == b.m_external; }
    std::uint64_t hash() const { return external() ? m_external.hash() : m_ledger.hash(); }

  private:
    Voter m_voter;
    ledger::Ledger m_ledger;
    ExternalAccounts m_external;
};

}  // namespace indoubt::runtime
