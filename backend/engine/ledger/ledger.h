// SPDX-License-Identifier: GPL-3.0-or-later
// One participant's money: accounts, holds, locks and who waits. A value, event-sourced: its durable part is the replay of
// account, prepared, decision and heuristic records; what belongs to branches that have not voted is volatile.
//
// Who waits (escrow locking: O'Neil, The Escrow Transactional Method, 1986). Available = posted - held - floor. A debit gets
//   YES at once if it is available: that is enough whatever becomes of the undecided payments, for each of them has its part on hold;
//   NO at once if it is more than posted - floor: not enough even if all of them are undone;
//   else its answer hangs on theirs, and it queues.
// An undecided credit is nobody's money yet and counts on neither side: a debit that waited for one could wait in a ring. A credit or a
// check never waits, and nobody waits for it. A limit is asked of each payment by itself, so no undecided payment matters to it.
// A ceiling and the limit of a day count what is undecided as if it were committed, and say NO at once: so no outcome of any payment
// passes them, and nobody waits for money to come or to stay. Whoever was refused only for that may try again.
//
// The floor of a loan's account is for its payout and for compensations. Any other debit can take only an overpayment. An instalment is
// outside the borrower's payment limit and daily limit, and is refused once the loan is repaid.
//
// Bounds and states are asked at the vote, once. A branch that is prepared ends as decided, whatever became of its accounts since. Whoever
// queues has no vote yet: if its account is frozen, it has its NO at once.
//
// Who may pass a queue: a debit that is available, and whose amount is there beside that of the first in the queue. So those who need
// not wait do not, and the first, once those whom it found are decided, waits at most for the few that have passed it by then: nobody
// passes any more until it has its answer. Everybody in a queue is its first in the end, so no large debit starves behind small ones.
//
// An account that is set to `alone` has one debit at a time: a debit excludes debits and checks until it is decided, and all are served in
// the order they came.
//
// Double entry: every posting has a counter-posting in the payment (legs sum to zero), so sums per currency over all
// participants change only by accounts opened, and by the legs of a branch that was forced against the decision (damage).
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "base/text.h"
#include "events/record.h"
#include "engine/ledger/account_table.h"

namespace indoubt::ledger {

using base::Currency;
using base::Xid;
using events::AccountLine;
using events::Leg;
using events::Payment;
using events::PaymentPtr;
using events::Refusal;
using events::Vote;

struct Verdict {
    Vote vote = Vote::none;  // none: it waits for a lock
    Refusal refusal = Refusal::none;
    Text text;
    std::string account;       // waiting: the account, and whose decision it waits for
    std::vector<Xid> blockers;  // at most blockers_max of them
    std::size_t blocking = 0;   // how many there are
    friend bool operator==(const Verdict&, const Verdict&) = default;
};
inline constexpr std::size_t blockers_max = 128;  // a payroll can have thousands under way, and each that waits would name them all

// What changed at one account through one leg, for events; in the order of the legs. A check leg is touched too (it has a
// lock to free, its amount is what it checked); a waived fee of 0.00 locks nothing and is not.
struct Touch {
    std::string account;
    events::LegKind leg = events::LegKind::debit;
    events::Amount amount;  // as in the leg when locked or undone, signed when posted; of a check 0 when it ends
    std::int64_t balance_minor = 0, held_minor = 0;  // after it
    friend bool operator==(const Touch&, const Touch&) = default;
};

// A waiter that need not wait any more, with its verdict. Vote none: another account of its legs keeps it; it now waits there.
struct Granted {
    Xid xid;
    Verdict verdict;
    std::vector<Touch> locked;
};

class Ledger {
  public:
    // Opens accounts; an account that exists keeps its balance and is reported. Returns how many were new.
    base::Result<std::size_t> open(const std::vector<AccountLine>& lines);
    // Which of these are to be opened: each once, and not those that exist. Errors: an account that exists in another currency,
    // or is named twice with different words.
    base::Result<std::vector<AccountLine>> unopened(const std::vector<AccountLine>& lines) const;
    // Whether an account may be changed so: a closed one never opens again, and closed is only what is empty and has nothing under way.
    base::Result<> may_set(const std::string& account, const AccountLine& line) const;
    // New settings of an account that exists; its balance stays. Whoever waited because of the old ones goes on.
    void set(const std::string& account, const AccountLine& line, std::vector<Granted>& granted);
    // Accounts as a snapshot has them, whatever their balance: it can be below zero until the records behind it are replayed.
    void restore_accounts(const std::vector<AccountLine>& lines);

    // The day has begun on which payments count from now on. No part of the value.
    void begin_day(events::Day day) { m_today.day = day; }
    // On which day the branch counts towards the limits of its accounts; 0: none of them has one. PREPARED keeps that (Core::release).
    events::Day counts_on(const Xid& xid) const;

    // Tries to lock and hold all legs of the branch (all or none). Verdict YES/READ-ONLY/NO, or none = queued behind a lock.
    // `touched` gets one entry per lock taken.
    Verdict prepare(const Xid& xid, const PaymentPtr& branch, std::vector<Touch>& touched);
    // The same for what makes good a damaged branch: it never queues (none: nothing was held), and no limit binds it.
    Verdict hold_owed(const Xid& xid, const PaymentPtr& branch);
    // What a waiter says that has had no answer for so long: NO, lock timeout, and what it waited for.
    Verdict waited(const Xid& xid, std::int64_t ms) const;
    // The waiter gives up. Who stood behind it may go on.
    void cancel_wait(const Xid& xid, std::vector<Granted>& granted);
    // Rebuilds the holds and locks of a prepared branch from its record, unconditionally and in any order (recovery). `day`: as it counted.
    void restore(const Xid& xid, const PaymentPtr& branch, events::Day day = 0);

    // Posts all legs / releases all holds; both free the locks and may grant waiters. No effect for an unknown XID.
    std::vector<Touch> apply(const Xid& xid, std::vector<Granted>& granted);
    std::vector<Touch> undo(const Xid& xid, std::vector<Granted>& granted);

    const Account* find(const std::string& name) const;  // events::account_name
    const AccountTable& accounts() const { return m_accounts; }
    bool holds(const Xid& xid) const { return m_branches.contains(xid); }  // locks, or a place in a queue
    std::size_t waiting(const std::string& account) const;
    std::optional<AccountLine> line(const std::string& name) const;
    std::vector<AccountLine> lines() const;  // sorted by account
    std::map<Currency, std::int64_t> sums() const;

    friend bool operator==(const Ledger&, const Ledger&) = default;
    std::uint64_t hash() const;

  private:
    struct Branch {
        PaymentPtr payment;
        std::string waits_at;  // the account whose queue it stands in; empty: it holds its locks
        events::Day day = 0;   // counts_on()
        friend bool operator==(const Branch& a, const Branch& b) { return a.waits_at == b.waits_at && a.day == b.day && *a.payment == *b.payment; }
    };
    struct Waiter {
        Xid xid;
        std::int64_t asked_minor = 0;  // its debits here together; 0: it only checks
        std::int64_t withheld_minor = 0;  // as in Want
        friend bool operator==(const Waiter&, const Waiter&) = default;
    };
    // Who has an account or waits for it. There is one while somebody does: thousands of payments may have one account on hold, and
    // most accounts have none. Sets, for the order in which a log is replayed says nothing.
    struct Locks {
        std::set<Xid> debits, checks;
        std::vector<Waiter> waiters;         // first come, first served
        std::map<Xid, std::int64_t> passed;  // of `debits`: those that have passed the first waiter, and what they hold
        std::int64_t passed_minor = 0;       // all of them
        bool idle() const { return debits.empty() && checks.empty() && waiters.empty(); }
        void leave(const Xid& xid);
        void forget_passed();
        friend bool operator==(const Locks&, const Locks&) = default;
    };
    // What one branch wants of one account, all its legs there together.
    struct Want {
        std::string name;
        std::int64_t debit_minor = 0, credit_minor = 0;
        std::int64_t limited_debit_minor = 0, limited_credit_minor = 0;  // the same without exempt legs
        bool checks = false;
        bool position = false;       // what the bank owes the others (events/clearing_leg.h)
        std::int64_t paid_minor = 0;  // of that, what it is paid at the agent: no cap is in the way of it
        std::int64_t withheld_minor = 0;  // the part of the account's available funds that this branch may not use
    };
    enum class Answer : std::uint8_t { yes, no, waits };
    struct Today {
        events::Day day = 0;
        friend bool operator==(const Today&, const Today&) { return true; }
    };

    std::vector<Want> wants(const Payment& branch, bool limited) const;
    static Answer answer(const Account& account, const Locks& locks, std::int64_t debit_minor, std::int64_t withheld_minor, bool checks);
    static void name_blockers(const Account& account, const Locks& locks, std::int64_t debit_minor, Verdict& verdict);
    Verdict refusal(const Payment& branch, const std::vector<Want>& wants, bool limited) const;
    Verdict judge(const std::vector<Want>& wants, bool limited) const;
    events::Day day_of(const Payment& branch) const;
    std::int64_t spent_today(const std::string& name, const Account& account) const;
    Verdict decide(const Xid& xid, const PaymentPtr& branch, std::vector<Touch>& touched);
    void enqueue(const Xid& xid, const Payment& branch, Verdict& verdict);
    void take(const Xid& xid, const Payment& branch, std::vector<Touch>& touched);
    std::vector<Touch> release(const Xid& xid, bool post, std::vector<Granted>& granted);
    void grant_waiters(const std::string& account, std::vector<Granted>& granted);
    const Locks& locks_of(const std::string& account) const;

    AccountTable m_accounts;
    std::unordered_map<std::string, Locks> m_locks;
    std::unordered_map<Xid, Branch, base::IdHash> m_branches;
    Today m_today;
};

}  // namespace indoubt::ledger
