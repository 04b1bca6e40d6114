// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/participant/rules.h"

#include <fmt/core.h>

#include <cstdlib>

namespace indoubt::cli::contract {
namespace {

using base::Xid;
using events::Outcome;
using events::Refusal;

struct NotChecked : std::runtime_error {
    using runtime_error::runtime_error;
};

void require(bool condition, const std::string& problem) {
    if (!condition) throw Violation(problem);
}

class Rules {
  public:
    Rules(Probe& probe, const Hooks& hooks) : m_probe(probe), m_target(probe.target()), m_hooks(hooks) {}

    base::Result<> run() {
        check("valid-replies", "Recover, Prepare and Abort return valid replies", &Rules::valid_replies);
        check("recover-lists", "Recover lists a branch exactly while it is prepared", &Rules::recover_lists);
        check("repeated-abort", "a repeated Abort answers ABORTED", &Rules::repeated_abort);
        check("unknown-branch", "an unknown branch counts as aborted", &Rules::unknown_branch);
        check("late-prepare", "a Prepare after its Abort votes NO, or can be aborted again", &Rules::late_prepare);
        check("abort-releases", "Abort releases the funds, once", &Rules::abort_releases);
        check("no-leaves-nothing", "a NO vote leaves no branch and no hold", &Rules::no_leaves_nothing);
        check("yes-holds-funds", "no other branch can spend the funds of a YES vote", &Rules::yes_holds_funds);
        check("commit-books", "Commit books every leg", &Rules::commit_books);
        check("repeated-commit", "a repeated Commit answers COMMITTED and books nothing", &Rules::repeated_commit);
        check("true-outcome", "an ended branch keeps and reports its outcome", &Rules::true_outcome);
        check("durable-prepare", "a prepared branch and its hold survive a restart", &Rules::durable_prepare);
        check("durable-commit", "a committed branch survives a restart", &Rules::durable_commit);
        execute("cleanup", "the money is back, and nothing is left prepared", &Rules::cleanup);
        return m_setup;
    }

  private:
    struct Funds {
        std::int64_t from = 0, to = 0;
    };

    void check(const char* rule, const char* summary, void (Rules::*test)()) {
        if (m_failed || !m_setup || m_hooks.interrupted()) return m_hooks.report({rule, Verdict::not_checked, "the check has stopped"});
        execute(rule, summary, test);
    }

    void execute(const char* rule, const char* summary, void (Rules::*test)()) {
        RuleResult result{rule, Verdict::passed, summary};
        try {
            (this->*test)();
        } catch (const Violation& violation) {
            result = {rule, Verdict::failed, violation.what()};
            m_failed = true;
        } catch (const NotChecked& reason) {
            result = {rule, Verdict::not_checked, reason.what()};
        }
        m_hooks.report(result);
    }

    void valid_replies() {
        m_probe.recover();
        m_reached = true;
        m_aborted = m_probe.new_branch();
        require_suitable(m_probe.prepare_transfer(m_aborted, 1));
        expect_end(m_aborted, Outcome::abort, Outcome::abort, "Abort of a prepared branch");
        // Nothing is committed unless the way back is open too.
        const Xid back = m_probe.new_branch();
        require_suitable(m_probe.prepare_transfer(back, -1));
        expect_end(back, Outcome::abort, Outcome::abort, "Abort of a prepared branch");
    }

    void recover_lists() {
        const Xid xid = prepared_transfer(1);
        require(is_listed(xid, {xid}), "Recover does not list a prepared branch");
        require(is_listed(xid), "Recover lists a prepared branch only if the request expects it");
        expect_end(xid, Outcome::abort, Outcome::abort, "Abort of a prepared branch");
    }

    void repeated_abort() { expect_end(m_aborted, Outcome::abort, Outcome::abort, "the second Abort"); }

    void unknown_branch() {
        expect_end(m_probe.new_branch(), Outcome::abort, Outcome::abort, "Abort of an unknown branch");
        expect_end(m_probe.new_branch(), Outcome::commit, Outcome::abort, "Commit of an unknown branch");
    }

    void late_prepare() {
        const Xid xid = m_probe.new_branch();
        m_probe.end(xid, Outcome::abort);
        const bool yes = m_probe.prepare_transfer(xid, 1).refusal == Refusal::none;
        require(is_listed(xid) == yes, yes ? "a Prepare after its Abort voted YES, but Recover does not list the branch"
                                           : "a Prepare after its Abort voted NO, but Recover lists the branch");
        expect_end(xid, Outcome::abort, Outcome::abort, "Abort of a branch that was prepared late");
    }

    void abort_releases() {
        const auto from = m_probe.measure_funds(m_target.from), to = m_probe.measure_funds(m_target.to);
        if (from && to) m_initial = {*from, *to};
        expect_funds("preparing and aborting debits");
        const Xid xid = prepared_transfer(1);
        m_probe.end(xid, Outcome::abort);
        m_probe.end(xid, Outcome::abort);
        expect_funds("a repeated Abort");
    }

    void no_leaves_nothing() {
        const Xid xid = m_probe.new_branch();
        // The valid leg comes first, also for accounts that sort the legs by name.
        const auto vote = m_probe.prepare(xid, {m_probe.debit(m_target.from, 1), m_probe.debit("zz-no-such-account", 1)});
        if (vote.refusal == Refusal::none) {
            m_probe.end(xid, Outcome::abort);
            throw NotChecked("even a debit of an unknown account got a YES");
        }
        require(!is_listed(xid), "Recover lists a branch that voted NO");
        expect_funds("a NO vote on a branch with one valid leg");
        m_probe.end(xid, Outcome::abort);
    }

    void yes_holds_funds() {
        const std::int64_t funds = expected_funds().from;
        const Xid xid = prepared_transfer(1);
        expect_hold(m_target.from, funds);
        m_probe.end(xid, Outcome::abort);
    }

    void commit_books() {
        m_committed = prepared_transfer(1);
        expect_end(m_committed, Outcome::commit, Outcome::commit, "Commit of a prepared branch");
        expect_funds("Commit");
    }

    void repeated_commit() {
        expect_end(m_committed, Outcome::commit, Outcome::commit, "the second Commit");
        expect_funds("the second Commit");
    }

    void true_outcome() {
        expect_end(m_committed, Outcome::abort, Outcome::commit, "Abort of a committed branch");
        expect_end(m_aborted, Outcome::commit, Outcome::abort, "Commit of an aborted branch");
        for (const auto& [xid, outcome] : m_probe.recover({m_committed, m_aborted}))
            require(outcome == (xid == m_committed ? Outcome::commit : Outcome::abort), "Recover reports the wrong outcome for a branch");
        expect_funds("asking for the opposite outcomes");
    }

    void durable_prepare() {
        require_restart();
        const Xid xid = prepared_transfer(-1);
        m_setup = m_hooks.restart();
        if (!m_setup) throw NotChecked("the restart did not complete");
        m_probe.wait_until_available();
        require(is_listed(xid), "after the restart, Recover does not list the prepared branch");
        if (m_initial) expect_hold(m_target.to, expected_funds().to);
        expect_end(xid, Outcome::commit, Outcome::commit, "Commit of a branch that was prepared before the restart");
        require_measured();
    }

    void durable_commit() {
        require_restart();
        require(!is_listed(m_committed), "after the restart, Recover lists a committed branch as prepared");
        expect_end(m_committed, Outcome::commit, Outcome::commit, "Commit of a branch that was committed before the restart");
        expect_funds("the restart");
    }

    void cleanup() {
        if (!m_reached) throw NotChecked("nothing was prepared or moved");
        m_probe.wait_until_available();
        m_probe.abort_all();
        if (m_committed.empty() && !m_initial) throw NotChecked("nothing was committed, and nothing is left prepared");
        if (const std::int64_t moved = really_moved(); moved != 0)
            expect_end(prepared_transfer(-moved), Outcome::commit, Outcome::commit, "Commit of the transfer that returns the money");
        if (!m_initial) throw NotChecked("the money was moved back and nothing is left prepared, but the funds cannot be measured");
        expect_funds("the check", *m_initial);
    }

    // Faulty accounts may have booked a transfer twice or not at all. A larger or one-sided difference is only reported.
    std::int64_t really_moved() {
        if (!m_failed || !m_initial || m_committed.empty()) return m_probe.moved_minor();
        const auto from = m_probe.measure_funds(m_target.from), to = m_probe.measure_funds(m_target.to);
        const bool explained = from && to && m_initial->from - *from == *to - m_initial->to && std::abs(*to - m_initial->to) <= 2;
        return explained ? *to - m_initial->to : m_probe.moved_minor();
    }

    void require_suitable(const ports::AccountsAnswer& vote) {
        if (vote.refusal == Refusal::none) return;
        require(vote.refusal != Refusal::accounts_error, "Prepare failed: " + vote.text.english());
        m_setup = base::invalid_argument(
            fmt::format("{} and {} cannot pay each other {}: {}. Name two test accounts with --from, --to and --currency", m_target.from,
                        m_target.to, m_probe.amount_text(1), vote.text.english()));
        throw NotChecked("the test transfer got a NO");
    }

    void require_restart() const {
        if (!m_hooks.restart) throw NotChecked("pass --restart or --restart-prompt");
    }

    void require_measured() const {
        if (!m_initial)
            throw NotChecked("the replies are correct, but the funds cannot be measured; use accounts limited only by their balance");
    }

    Xid prepared_transfer(std::int64_t minor) {
        const Xid xid = m_probe.new_branch();
        const auto vote = m_probe.prepare_transfer(xid, minor);
        require(vote.refusal == Refusal::none, "the test transfer no longer gets a YES: " + vote.text.english());
        return xid;
    }

    bool is_listed(const Xid& xid, std::vector<Xid> expected = {}) {
        const auto listed = m_probe.recover(std::move(expected));
        return listed.contains(xid) && listed.at(xid) == Outcome::none;
    }

    void expect_end(const Xid& xid, Outcome wanted, Outcome expected, const std::string& call) {
        require(m_probe.end(xid, wanted) == expected,
                call + (expected == Outcome::commit ? " answered ABORTED instead of COMMITTED" : " answered COMMITTED instead of ABORTED"));
        require(!is_listed(xid), "Recover still lists the branch after " + call);
    }

    void expect_hold(const std::string& account, std::int64_t funds) {
        require(m_probe.try_debit(account, funds) != Refusal::none,
                fmt::format("a debit of all {} of {} got a YES while another debit was prepared", m_probe.amount_text(funds), account));
    }

    Funds expected_funds() const {
        require_measured();
        return {m_initial->from - m_probe.moved_minor(), m_initial->to + m_probe.moved_minor()};
    }

    void expect_funds(const char* after) { expect_funds(after, expected_funds()); }

    void expect_funds(const char* after, const Funds& funds) {
        for (const auto& [account, expected] : {std::pair(m_target.from, funds.from), std::pair(m_target.to, funds.to)}) {
            const auto found = m_probe.measure_funds(account, expected);
            require(found.has_value(),
                    fmt::format("after {}, the debits of {} are no longer limited by its funds; is it locked?", after, account));
            require(*found == expected, fmt::format("after {}, {} can pay {} instead of {}", after, account, m_probe.amount_text(*found),
                                                    m_probe.amount_text(expected)));
        }
    }

    Probe& m_probe;
    const Target& m_target;
    const Hooks& m_hooks;
    base::Result<> m_setup = base::Ok{};
    bool m_reached = false, m_failed = false;
    std::optional<Funds> m_initial;
    Xid m_aborted, m_committed;
};

}  // namespace

base::Result<> check_rules(Probe& probe, const Hooks& hooks) { return Rules(probe, hooks).run(); }

}  // namespace indoubt::cli::contract
