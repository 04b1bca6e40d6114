// SPDX-License-Identifier: GPL-3.0-or-later
// The only interface between a node's core and its accounts. It checks whether a branch can make its payment, posts the outcome, and
// rebuilds the accounts from the log after a restart. The accounts are either a ledger in memory, which answers at once, or external
// accounts, which answer later. In that case the ledger stays empty.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "engine/ledger/ledger.h"
#include "engine/ports/ports.h"
#include "engine/runtime/external_accounts.h"

namespace indoubt::runtime {

using base::NodeId;
using base::Xid;

// The source of a branch's vote.
enum class Voter : std::uint8_t {
    ledger,   // the built-in ledger
    outside,  // the caller that steps the core, with an ExternalVote, so that the explorer can try every vote
    external_accounts,
};

class Books {
  public:
    using Granted = std::vector<ledger::Granted>;  // waiting branches that an operation has unblocked

    explicit Books(Voter voter = Voter::ledger) : m_voter(voter) {}

    // Null for the built-in ledger.
    ExternalAccounts* external() { return m_voter == Voter::external_accounts ? &m_external : nullptr; }
    const ExternalAccounts* external() const { return m_voter == Voter::external_accounts ? &m_external : nullptr; }

    // ---- the lifecycle of a branch ----
    //
    // Takes the locks and holds that the branch needs. `touched` gets one entry for each lock. Returns nothing if the vote comes later from
    // outside.
    std::optional<ledger::Verdict> prepare(const Xid& xid, const events::PaymentPtr& branch, std::vector<ledger::Touch>& touched);
    // For a vote that the stepper triggers: the accounts answer as in prepare(), and they may refuse or make it wait.
    ledger::Verdict hold(const Xid& xid, const events::PaymentPtr& branch, std::vector<ledger::Touch>& touched);
    // Ends the branch's wait after a lock timeout, and returns its vote.
    ledger::Verdict give_up(const Xid& xid, std::int64_t waited_ms, Granted& granted);
    // begin_day() sets the day on which payments count towards daily limits. counts_on() returns that day for a branch's PREPARED record,
    // or an empty string if the branch counts on no day.
    void begin_day(events::Day day) { m_ledger.begin_day(day); }
    std::string counts_on(const Xid& xid) const;
    bool holds(const Xid& xid) const { return m_ledger.holds(xid); }  // also true while it waits for a lock
    // COMMIT posts what is on hold, ABORT releases it. An XID that holds nothing changes nothing.
    std::vector<ledger::Touch> settle(const Xid& xid, events::Outcome outcome, Granted& granted);
    // Takes the holds needed to post the decision for a branch that was forced against it (events/compensation.h). It succeeds or fails
    // immediately, without queueing, and ignores the account's limit, which applies only to the holder's own payments. A crash loses the
    // hold together with the operator action, but once the branch's record is on disk it is posted in either case. `records` are those of
    // the branch. Errors: UNAVAILABLE if another payment has locked an account; FAILED_PRECONDITION if funds are insufficient.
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
    // Reopens an account whose opening record was lost. The opening balance that the operator supplies is added to the recovered postings.
    void open_again(const events::AccountLine& line);
    // Returns the first leg whose account here has a different currency, or null.
    const events::Leg* in_other_currency(const events::Payment& payment) const;

    // ---- recovery from the log ----
    //
    // Restores the balances of a snapshot. A balance may be negative until the records after the snapshot are replayed.
    void restore(const std::vector<events::AccountLine>& balances) { m_ledger.restore_accounts(balances); }
    // Returns the payment's first account that no record has opened, or an empty string.
    std::string unknown_account(const events::Payment& payment) const;
    void hold_again(const events::Record& prepared);
    // For a branch whose records were lost: holds the legs on known accounts. Later calls add the accounts that have become known since.
    void hold_known_part(const Xid& xid, const events::PaymentPtr& branch);
    // Posts legs that have no hold, regardless of the balance. They count towards the daily limits of `day`, unless that is 0.
    void post(const Xid& xid, const events::PaymentPtr& legs, Granted& granted, events::Day day = 0);
    // Returns the accounts and their settings as snapshot records. `posted_again` lists the PREPARED records of branches that the balances
    // already include, and that replaying their own records in the snapshot will post again.
    ports::Snapshot snapshot(std::vector<events::RecordPtr> posted_again) const;

    const ledger::Ledger& ledger() const { return m_ledger; }  // for tests only
    friend bool operator==(const Books& a, const Books& b) { return a.m_ledger == b.m_ledger && a.m_external == b.m_external; }
    std::uint64_t hash() const { return external() ? m_external.hash() : m_ledger.hash(); }

  private:
    Voter m_voter;
    ledger::Ledger m_ledger;
    ExternalAccounts m_external;
};

}  // namespace indoubt::runtime
