// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/ledger/ledger.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "base/limits.h"
#include "base/shell_command.h"
#include "base/text.h"
#include "events/clearing_leg.h"
#include "events/closing_transfer.h"
#include "events/loan.h"
#include "events/series.h"
#include "engine/ledger/wording.h"

namespace indoubt::ledger {

using base::add_minor;
using events::AccountState;
using events::LegKind;

namespace {

bool debits(const Leg& leg) { return events::takes(leg.kind) && leg.amount.minor != 0; }
bool credits(const Leg& leg) { return events::gives(leg.kind) && leg.amount.minor != 0; }
bool checks(const Leg& leg) { return leg.kind == LegKind::check; }
bool spends(const Leg& leg) { return debits(leg) && !leg.exempt; }  // counts towards the payment limit and the daily limit
bool takes_lock(const Leg& leg) { return debits(leg) || credits(leg) || checks(leg); }

// Of an account without a bank in its name: payments have named this bank for it, perhaps among others.
bool may_be_at(const Account& account, const std::string& bank) { return (" " + account.bank + " ").find(" " + bank + " ") != std::string::npos; }

// `limited`: not for what makes good a damaged branch. Only the last state is in the way of that.
Verdict state_refusal(const std::string& name, const Account& account, std::int64_t debit_minor, std::int64_t credit_minor, bool limited) {
    if (account.state == AccountState::closed) return wording::account_closed(name, false);
    if (!limited) return {};
    if (account.state == AccountState::frozen) return wording::account_frozen(name, false);
    if (account.state == AccountState::no_payments_out && debit_minor != 0) return wording::account_frozen(name, true);
    if (account.state != AccountState::closing) return {};
    const bool takes_all = debit_minor != 0 && debit_minor == account.posted_minor && credit_minor == 0 && account.held_minor == 0 && account.expected_minor == 0;
    return takes_all ? Verdict{} : wording::account_closed(name, true);
}

// The principal of a loan is paid out once, so what has been repaid is not available again.
std::int64_t withheld_from(const Payment& branch, const Leg& debit, const Account* account) {
    if (!account || !events::is_loan_account(debit.node, debit.account, account->kind) || events::is_of_loan(branch)) return 0;
    return std::max<std::int64_t>(-account->least_minor(), 0);
}

// A payout that is not posted yet is still on hold.
bool collects_repaid_loan(const Payment& branch, const Leg& leg, const Account& account) {
    return events::is_instalment(branch) && events::is_loan_account(leg.node, leg.account, account.kind) && account.posted_minor >= account.held_minor;
}

// A payoff must repay exactly what is owed, so it and an instalment must not both be prepared.
bool conflicts_with_payoff(const Payment& branch, const Leg& leg, const Account& account) {
    if (!events::is_loan_account(leg.node, leg.account, account.kind)) return false;
    if (events::is_payoff(branch)) return account.held_minor != 0 || account.expected_minor != 0 || leg.amount.minor != -account.posted_minor;
    return events::is_instalment(branch) && account.posted_minor + account.expected_minor >= account.held_minor;
}

std::int64_t usable_minor(const Account& account, std::int64_t withheld_minor) {
    return withheld_minor == 0 ? account.available_minor() : std::max<std::int64_t>(account.available_minor() - withheld_minor, 0);
}

// Capped, so that a hostile sum cannot wrap.
void add_capped(std::int64_t& sum, std::int64_t minor) {
    if (!add_minor(sum, minor)) sum = std::numeric_limits<std::int64_t>::max();
}

// What an operator can do when the money that a compensation must debit has been spent. Only current accounts can have an overdraft.
Text funds_for_compensation(const std::string& name, const Account& account, std::int64_t debit_minor) {
    const std::string lacking = base::text({debit_minor - account.available_minor(), account.currency});
    if (account.kind != events::AccountKind::current) return msg("account %1 is short by %2; fund it, then compensate again", wording::tail(name), lacking);
    const std::int64_t overdraft = std::max<std::int64_t>(debit_minor - (account.posted_minor - account.held_minor), 0);
    return msg("account %1 is short by %2; grant an overdraft, then compensate again: %3",
               wording::tail(name), lacking, base::command_text("indoubtctl account set {} --overdraft {} --reason TEXT", name, base::decimal_text(overdraft, account.currency.minor_digits())));
}

}  // namespace

base::Result<std::size_t> Ledger::open(const std::vector<AccountLine>& lines) {
    for (const AccountLine& line : lines) {
        if (line.name().empty()) return base::invalid_argument(msg("an account name is required"));
        if (line.name().size() > base::limits::text_bytes_max) return base::invalid_argument(msg("the account name \"%1\" is too long", line.name().substr(0, 40)));
        if (line.currency.empty()) return base::invalid_argument(msg("account %1 has no currency", line.name()));
        if (line.posted_minor < 0 || line.posted_minor > balance_most) {
            return base::invalid_argument(msg("invalid opening balance for account %1: %2", line.name(), base::text({line.posted_minor, line.currency})));
        }
    }
    std::size_t opened = 0;
    for (const AccountLine& line : lines) {
        if (find(line.name())) continue;
        m_accounts.edit(line.name()).restore(line);
        ++opened;
    }
    return opened;
}

base::Result<std::vector<AccountLine>> Ledger::unopened(const std::vector<AccountLine>& lines) const {
    std::vector<AccountLine> fresh;
    std::unordered_map<std::string, const AccountLine*> named;
    for (const AccountLine& line : lines) {
        const auto [seen, first] = named.try_emplace(line.name(), &line);
        if (!first && !(*seen->second == line)) return base::invalid_argument(msg("account %1 is listed twice with different values", line.name()));
        if (!first) continue;
        const Account* account = find(line.name());
        if (const Account* alone = line.bank.empty() ? nullptr : find(line.account); !account && alone && may_be_at(*alone, line.bank)) account = alone;
        if (account && account->currency != line.currency) {
            return base::failed_precondition(msg("account %1 already exists in %2 and cannot be opened in %3; choose another name", line.name(), account->currency.code(), line.currency.code()));
        }
        if (!account) fresh.push_back(line);
    }
    return fresh;
}

void Ledger::restore_accounts(const std::vector<AccountLine>& lines) {
    for (const AccountLine& line : lines) m_accounts.edit(line.name()).restore(line);
}

base::Result<> Ledger::may_set(const std::string& name, const AccountLine& line) const {
    const Account* account = find(name);
    if (!account || account->state == line.state) return base::Ok{};
    const std::string who = wording::tail(name);
    if (account->state == AccountState::closed) return base::failed_precondition(msg("account %1 is permanently closed; open a new "
                                                                                     "account", who));
    if (line.state != AccountState::closed && line.state != AccountState::closing) return base::Ok{};
    // Closing pays out the balance, which is exactly what a freeze forbids.
    if (account->state == AccountState::frozen || account->state == AccountState::no_payments_out)
        return base::failed_precondition(msg("account %1 is frozen and cannot be closed; unfreeze it first", who));
    if (account->posted_minor < 0)
        return base::failed_precondition(msg("account %1 is overdrawn by %2; repay the overdraft before closing it", who, base::text({-account->posted_minor, account->currency})));
    if (line.state == AccountState::closing) return base::Ok{};
    if (account->held_minor != 0 || account->expected_minor != 0 || !locks_of(name).idle())
        return base::failed_precondition(msg("account %1 has payments in progress; close it after they have finished", who));
    if (account->posted_minor != 0) return base::failed_precondition(msg("account %1 still has a balance of %2; pay it out first", who, base::text({account->posted_minor, account->currency})));
    return base::Ok{};
}

void Ledger::set(const std::string& name, const AccountLine& line, std::vector<Granted>& granted) {
    if (!find(name)) return;
    Account& account = m_accounts.edit(name);
    account.set(line);
    if (!names_bank(name, account)) account.bank = line.bank;
    grant_waiters(name, granted);
}

void Ledger::Locks::leave(const Xid& xid) {
    debits.erase(xid);
    checks.erase(xid);
    if (const auto it = passed.find(xid); it != passed.end()) {
        passed_minor -= it->second;
        passed.erase(it);
    }
}

void Ledger::Locks::forget_passed() {
    passed.clear();
    passed_minor = 0;
}

std::vector<Ledger::Want> Ledger::wants(const Payment& branch, bool limited) const {
    std::vector<Want> list;
    std::int64_t paid_minor = 0;
    for (const Leg& leg : branch.legs) {
        std::string name = leg.name();
        auto want = std::find_if(list.begin(), list.end(), [&](const Want& known) { return known.name == name; });
        if (want == list.end()) want = list.insert(list.end(), Want{std::move(name)});
        if (debits(leg)) add_capped(want->debit_minor, leg.amount.minor);
        if (credits(leg)) add_capped(want->credit_minor, leg.amount.minor);
        if (limited && debits(leg)) want->withheld_minor = withheld_from(branch, leg, find(want->name));
        if (spends(leg) && !events::is_instalment(branch)) add_capped(want->limited_debit_minor, leg.amount.minor);
        if (credits(leg) && !leg.exempt) add_capped(want->limited_credit_minor, leg.amount.minor);
        want->checks = want->checks || checks(leg);
        want->position = want->position || events::keeps_position(leg);
        if (debits(leg) && events::is_at_agent(leg)) add_capped(paid_minor, leg.amount.minor);
    }
    for (Want& want : list)
        if (want.position) want.paid_minor = paid_minor;  // else a bank that has spent since what it is owed could not be paid
    return list;
}

// The rules at the head of ledger.h. Whoever is in `waiters` came before.
Ledger::Answer Ledger::answer(const Account& account, const Locks& locks, std::int64_t debit_minor, std::int64_t withheld_minor, bool checks) {
    if (debit_minor == 0 && !(checks && account.alone)) return Answer::yes;
    if (account.alone && (!locks.debits.empty() || !locks.waiters.empty() || (debit_minor != 0 && !locks.checks.empty()))) return Answer::waits;
    add_capped(debit_minor, withheld_minor);
    if (debit_minor > account.reachable_minor()) return Answer::no;
    if (debit_minor > account.available_minor()) return Answer::waits;
    if (!locks.waiters.empty() && debit_minor > account.reachable_minor() - locks.passed_minor - locks.waiters.front().asked_minor) return Answer::waits;
    return Answer::yes;
}

// Whose decision the answer waits for: those who have the account; else, where it is free for whoever came first, the one in front.
void Ledger::name_blockers(const Account& account, const Locks& locks, std::int64_t debit_minor, Verdict& verdict) {
    const std::set<Xid>* holders = &locks.debits;
    if (account.alone && locks.debits.empty()) holders = debit_minor == 0 ? nullptr : &locks.checks;
    if (!account.alone && debit_minor <= account.available_minor()) holders = nullptr;
    if (holders && !holders->empty()) {
        verdict.blocking = holders->size();
        for (auto it = holders->begin(); it != holders->end() && verdict.blockers.size() < blockers_max; ++it) verdict.blockers.push_back(*it);
    } else {
        verdict.blocking = 1;
        verdict.blockers = {account.alone ? locks.waiters.back().xid : locks.waiters.front().xid};
    }
}

// What no other payment can change: such a branch says NO at once.
Verdict Ledger::refusal(const Payment& branch, const std::vector<Want>& wants, bool limited) const {
    for (const Leg& leg : branch.legs) {
        const std::string name = leg.name();
        const Account* account = find(name);
        if (!account) {
            const Account* alone = leg.bank.empty() ? nullptr : find(leg.account);
            return alone && may_be_at(*alone, leg.bank) ? wording::bank_unclear(leg.account, alone->bank) : wording::unknown_account(name);
        }
        if (account->currency != leg.amount.currency) return wording::wrong_currency(name, account->currency, leg.amount.currency);
        if (limited && collects_repaid_loan(branch, leg, *account)) return wording::loan_repaid(name);
        if (limited && conflicts_with_payoff(branch, leg, *account)) return wording::loan_changing(name);
        if (limited && account->state == AccountState::open && events::is_closing_debit(branch, leg)) return wording::closing_abandoned(name);
        const auto want = std::find_if(wants.begin(), wants.end(), [&](const Want& one) { return one.name == name; });
        const bool restricted = limited && !(leg.exempt && credits(leg));
        if (account->state != AccountState::open && takes_lock(leg))
            if (Verdict barred = state_refusal(name, *account, want->debit_minor, want->credit_minor, restricted); barred.vote != Vote::none) return barred;
        if (account->limit_minor < 0 || !limited || account->state == AccountState::closing) continue;  // one that closes gives all at once
        const std::int64_t asked = checks(leg) ? leg.amount.minor : want->limited_debit_minor;
        if (asked > account->limit_minor) return wording::over_limit(name, account->limit_minor, asked, account->currency);
    }
    return {};
}

// NO, or the account that keeps it waiting; neither: nothing is in its way. One NO is enough, whatever it would wait for elsewhere.
Verdict Ledger::judge(const std::vector<Want>& wants, bool limited) const {
    const Want* waits = nullptr;
    for (const Want& want : wants) {
        const Account& account = m_accounts.at(want.name);
        const Answer found = answer(account, locks_of(want.name), want.debit_minor, want.withheld_minor, want.checks);
        if (found == Answer::no) {
            Verdict verdict = wording::insufficient_funds(want.name, usable_minor(account, want.withheld_minor), want.debit_minor, account.currency);
            if (want.withheld_minor != 0) verdict.text = msg("%1; only an overpayment can be transferred from the account of a loan", verdict.text);
            if (!limited) verdict.text = funds_for_compensation(want.name, account, want.debit_minor);
            return verdict;
        }
        if (limited && account.day_limit_minor != 0 && want.limited_debit_minor != 0 && account.state != AccountState::closing) {
            const std::int64_t spent = spent_today(want.name, account);
            if (want.limited_debit_minor > account.day_limit_minor - spent)
                return wording::over_day_limit(want.name, account.day_limit_minor, spent, want.limited_debit_minor, account.currency);
        }
        if (found == Answer::waits && !waits) waits = &want;
        std::int64_t balance = account.posted_minor;
        const bool fits = add_minor(balance, account.expected_minor) && add_minor(balance, want.credit_minor);
        if (want.credit_minor != 0 && (!fits || balance > balance_most)) return wording::balance_overflow(want.name);
        if (limited && want.limited_credit_minor > want.paid_minor && account.ceiling_minor != 0 && balance > account.ceiling_minor)
            return (want.position ? wording::over_cap : wording::over_ceiling)(want.name, account.ceiling_minor, balance - want.credit_minor, want.credit_minor, account.currency);
    }
    Verdict verdict;
    if (!waits) return verdict;
    verdict.account = waits->name;
    name_blockers(m_accounts.at(waits->name), locks_of(waits->name), waits->debit_minor + waits->withheld_minor, verdict);
    return verdict;
}

// Whoever has some of it on hold has perhaps spent it.
std::int64_t Ledger::spent_today(const std::string& name, const Account& account) const {
    std::int64_t spent = account.spent_on(m_today.day);
    for (const Xid& xid : locks_of(name).debits) {
        const Branch& branch = m_branches.at(xid);
        if (branch.day != m_today.day) continue;
        for (const Leg& leg : branch.payment->legs)
            if (spends(leg) && leg.name() == name) add_capped(spent, leg.amount.minor);
    }
    return spent;
}

events::Day Ledger::counts_on(const Xid& xid) const {
    const auto it = m_branches.find(xid);
    return it == m_branches.end() ? 0 : it->second.day;
}

events::Day Ledger::day_of(const Payment& branch) const {
    // Earlier versions counted instalments. Their PREPARED records name a day, so a replay still counts those.
    if (events::is_instalment(branch)) return 0;
    const bool counts = std::any_of(branch.legs.begin(), branch.legs.end(), [this](const Leg& leg) { return spends(leg) && find(leg.name())->day_limit_minor != 0; });
    return counts ? m_today.day : 0;
}

Verdict Ledger::decide(const Xid& xid, const PaymentPtr& branch, std::vector<Touch>& touched) {
    const std::vector<Want> all = wants(*branch, true);
    if (Verdict verdict = refusal(*branch, all, true); verdict.vote != Vote::none) return verdict;
    Verdict verdict = judge(all, true);
    if (verdict.vote == Vote::no || !verdict.account.empty()) return verdict;
    take(xid, *branch, touched);
    const bool changes = std::any_of(branch->legs.begin(), branch->legs.end(), [](const Leg& leg) { return leg.moves_money(); });
    // A margin payment of zero records that a debt is cancelled, so it must be on disk before it is acknowledged.
    verdict.vote = changes || branch->type == events::margin_type ? Vote::yes : Vote::read_only;
    return verdict;
}

Verdict Ledger::prepare(const Xid& xid, const PaymentPtr& branch, std::vector<Touch>& touched) {
    INDOUBT_CHECK(branch && !m_branches.contains(xid), "a branch asks for its locks once");
    Verdict verdict = decide(xid, branch, touched);
    if (verdict.vote == Vote::none) enqueue(xid, *branch, verdict);
    if (verdict.vote != Vote::no) m_branches[xid] = {branch, verdict.account, verdict.account.empty() ? day_of(*branch) : 0};
    return verdict;
}

Verdict Ledger::hold_owed(const Xid& xid, const PaymentPtr& branch) {
    INDOUBT_CHECK(branch && !m_branches.contains(xid), "a damaged branch holds nothing any more");
    const std::vector<Want> all = wants(*branch, false);
    if (Verdict verdict = refusal(*branch, all, false); verdict.vote != Vote::none) return verdict;
    Verdict verdict = judge(all, false);
    if (verdict.vote == Vote::no || !verdict.account.empty()) return verdict;
    restore(xid, branch);
    verdict.vote = Vote::yes;
    return verdict;
}

// Behind those who wait at that account; NO where the queue is full.
void Ledger::enqueue(const Xid& xid, const Payment& branch, Verdict& verdict) {
    std::vector<Waiter>& waiters = m_locks[verdict.account].waiters;
    if (waiters.size() >= base::limits::lock_waiters_max) {
        verdict = wording::too_many_waiters(verdict.account, waiters.size());
        return;
    }
    for (const Want& want : wants(branch, true))
        if (want.name == verdict.account) waiters.push_back({xid, want.debit_minor, want.withheld_minor});
}

Verdict Ledger::waited(const Xid& xid, std::int64_t ms) const {
    const auto branch = m_branches.find(xid);
    const std::string name = branch == m_branches.end() ? std::string() : branch->second.waits_at;
    if (name.empty() || m_accounts.at(name).alone) return wording::no_lock(ms);
    const Account& account = m_accounts.at(name);
    const std::vector<Waiter>& waiters = locks_of(name).waiters;
    const auto own = std::find_if(waiters.begin(), waiters.end(), [&](const Waiter& waiter) { return waiter.xid == xid; });
    const std::int64_t available = usable_minor(account, own->withheld_minor);
    if (own->asked_minor <= available) return wording::not_its_turn(name, ms);
    return wording::money_on_hold(name, available, own->asked_minor, account.held_minor, account.currency, ms);
}

void Ledger::cancel_wait(const Xid& xid, std::vector<Granted>& granted) {
    const auto it = m_branches.find(xid);
    if (it == m_branches.end() || it->second.waits_at.empty()) return;
    const std::string account = it->second.waits_at;
    m_branches.erase(it);
    Locks& locks = m_locks.at(account);
    const auto place = std::find_if(locks.waiters.begin(), locks.waiters.end(), [&](const Waiter& waiter) { return waiter.xid == xid; });
    if (place == locks.waiters.begin()) locks.forget_passed();
    locks.waiters.erase(place);
    grant_waiters(account, granted);  // who stood behind it may have waited for nothing else
}

void Ledger::restore(const Xid& xid, const PaymentPtr& branch, events::Day day) {
    INDOUBT_CHECK(branch, "a prepared branch has legs");
    for (const Leg& leg : branch->legs) INDOUBT_CHECK(find(leg.name()), "a prepared record names an account that the log never opened");
    std::vector<Touch> touched;
    Branch& held = m_branches[xid];
    if (!held.payment) {
        take(xid, *branch, touched);
    } else {  // not all of its accounts were known before (engine/runtime/lost_branch.h): it takes what it has not got yet
        Payment missing = *branch;
        for (const Leg& leg : held.payment->legs) {
            const auto has = std::find(missing.legs.begin(), missing.legs.end(), leg);
            INDOUBT_CHECK(has != missing.legs.end(), "a prepared branch is restored once");
            missing.legs.erase(has);
        }
        take(xid, missing, touched);
    }
    held = {branch, {}, day};
    m_today.day = std::max(m_today.day, day);  // until somebody says which day it is
}

void Ledger::take(const Xid& xid, const Payment& branch, std::vector<Touch>& touched) {
    for (const Leg& leg : branch.legs) {
        if (!takes_lock(leg)) continue;
        std::string name = leg.name();
        Account& account = m_accounts.edit(name);
        bool sums_hold = true;
        if (credits(leg)) {
            sums_hold = add_minor(account.expected_minor, leg.amount.minor);
        } else if (checks(leg)) {
            m_locks[name].checks.insert(xid);
        } else {
            Locks& locks = m_locks[name];
            sums_hold = add_minor(account.held_minor, leg.amount.minor);
            locks.debits.insert(xid);
            if (!locks.waiters.empty()) {
                locks.passed[xid] += leg.amount.minor;
                locks.passed_minor += leg.amount.minor;
            }
        }
        INDOUBT_CHECK(sums_hold, "holds of an account overflow although every one was checked");
        touched.push_back({std::move(name), leg.kind, leg.amount, account.posted_minor, account.held_minor});
    }
}

std::vector<Touch> Ledger::apply(const Xid& xid, std::vector<Granted>& granted) { return release(xid, true, granted); }
std::vector<Touch> Ledger::undo(const Xid& xid, std::vector<Granted>& granted) { return release(xid, false, granted); }

std::vector<Touch> Ledger::release(const Xid& xid, bool post, std::vector<Granted>& granted) {
    std::vector<Touch> touched;
    const auto it = m_branches.find(xid);
    if (it == m_branches.end()) return touched;
    if (!it->second.waits_at.empty()) {  // it has no locks yet, so there is nothing to post or to free
        cancel_wait(xid, granted);
        return touched;
    }
    const PaymentPtr payment = it->second.payment;
    const events::Day day = it->second.day;
    m_branches.erase(it);
    for (const Leg& leg : payment->legs) {
        if (!takes_lock(leg)) continue;
        std::string name = leg.name();
        Account& account = m_accounts.edit(name);
        if (debits(leg)) account.held_minor -= leg.amount.minor;
        if (credits(leg)) account.expected_minor -= leg.amount.minor;
        else m_locks.at(name).leave(xid);
        events::Amount amount = leg.amount;
        if (checks(leg)) amount.minor = 0;  // it had a lock and no money
        if (post) {
            amount.minor = leg.signed_minor();
            INDOUBT_CHECK(add_minor(account.posted_minor, amount.minor), "a posting overflows although its prepare was checked");
            if (day != 0 && spends(leg)) account.spend(leg.amount.minor, day);
        }
        touched.push_back({std::move(name), leg.kind, amount, account.posted_minor, account.held_minor});
    }
    for (const Touch& touch : touched) grant_waiters(touch.account, granted);
    return touched;
}

// In the order they came: whoever need not wait any more goes on, or stands aside into the queue of another account it needs.
void Ledger::grant_waiters(const std::string& name, std::vector<Granted>& granted) {
    const auto found = m_locks.find(name);
    if (found == m_locks.end()) return;
    Locks& locks = found->second;
    if (!locks.waiters.empty()) {
        const std::vector<Waiter> queue = std::exchange(locks.waiters, {});  // those who stay are put back: each has before it who came before
        for (auto waiter = queue.begin(); waiter != queue.end(); ++waiter) {
            const Account& account = m_accounts.at(name);  // decide() below may move it
            if (locks.waiters.empty() && waiter != queue.begin()) locks.forget_passed();  // another is the first now
            if (account.state == AccountState::open && answer(account, locks, waiter->asked_minor, waiter->withheld_minor, waiter->asked_minor == 0) == Answer::waits) {
                if (account.alone) {  // and so does everybody behind it
                    locks.waiters.assign(waiter, queue.end());
                    break;
                }
                locks.waiters.push_back(*waiter);
                continue;
            }
            Branch& branch = m_branches.at(waiter->xid);
            Granted grant{waiter->xid, {}, {}};
            grant.verdict = decide(waiter->xid, branch.payment, grant.locked);
            if (grant.verdict.vote == Vote::none) enqueue(waiter->xid, *branch.payment, grant.verdict);
            if (grant.verdict.vote == Vote::no) m_branches.erase(waiter->xid);
            else branch.waits_at = grant.verdict.account, branch.day = branch.waits_at.empty() ? day_of(*branch.payment) : 0;
            granted.push_back(std::move(grant));
        }
        if (locks.waiters.empty()) locks.forget_passed();
    }
    if (locks.idle()) m_locks.erase(found);
}

const Ledger::Locks& Ledger::locks_of(const std::string& account) const {
    static const Locks nobody;
    const auto found = m_locks.find(account);
    return found == m_locks.end() ? nobody : found->second;
}

const Account* Ledger::find(const std::string& account) const { return m_accounts.find(account); }

std::size_t Ledger::waiting(const std::string& account) const { return locks_of(account).waiters.size(); }

std::optional<AccountLine> Ledger::line(const std::string& name) const {
    const Account* account = find(name);
    if (!account) return std::nullopt;
    return line_of(name, *account);
}

std::vector<AccountLine> Ledger::lines() const {
    std::vector<AccountLine> lines;
    lines.reserve(m_accounts.size());
    for (const auto* entry : m_accounts.snapshot().by_name()) lines.push_back(opening_line(*entry));
    return lines;
}

std::map<Currency, std::int64_t> Ledger::sums() const {
    std::map<Currency, std::int64_t> sums;
    m_accounts.each([&](const std::string&, const Account& account) {
        std::int64_t& sum = sums[account.currency];
        // Each balance fits, a hostile set of openings may not: the sum then stands at its limit instead of wrapping.
        if (!add_minor(sum, account.posted_minor)) sum = std::numeric_limits<std::int64_t>::max();
    });
    return sums;
}

std::uint64_t Ledger::hash() const {
    // Sums of element hashes: equal ledgers may keep their maps in different orders.
    std::uint64_t accounts = 0, locks = 0, branches = 0;
    m_accounts.each([&](const std::string& name, const Account& account) { accounts += base::Hasher().add(name).add(account.hash()).value(); });
    for (const auto& [name, who] : m_locks) {
        base::Hasher hasher;
        hasher.add(name);
        for (const auto* list : {&who.debits, &who.checks}) {
            for (const Xid& xid : *list) hasher.add(base::hash_value(xid));
            hasher.add(list->size());
        }
        for (const Waiter& waiter : who.waiters) hasher.add(base::hash_value(waiter.xid));
        locks += hasher.add(static_cast<std::uint64_t>(who.passed_minor)).value();
    }
    for (const auto& [xid, branch] : m_branches)
        branches += base::Hasher().add(base::hash_value(xid)).add(events::hash_value(*branch.payment)).add(branch.waits_at).add(static_cast<std::uint64_t>(branch.day)).value();
    return base::Hasher().add(accounts).add(locks).add(branches).add(m_accounts.size()).add(m_branches.size()).value();
}

}  // namespace indoubt::ledger
