// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/participant/probe.h"

#include <algorithm>
#include <cstdlib>
#include <thread>

#include "accounts/factory/factory.h"
#include "net/security/token.h"

namespace indoubt::cli::contract {

using events::Outcome;
using events::Refusal;
using ports::AccountsMethod;

base::Result<> Probe::open() {
    // With an identity of its own, the adapter hides the branches of clusters and of other checks.
    const auto identity = security::make_identity();
    if (!identity) return identity.error();
    m_ids = {base::cluster_tag(*identity), base::NodeId::of("CHECK")};
    const auto answered = [this](ports::AccountsAnswer answer) {
        const std::lock_guard lock(m_mutex);
        m_answer.set_value(std::move(answer));
    };
    auto accounts = factory::open({.address = m_target.address,
                                   .ids = m_ids,
                                   .call_timeout_ms = m_target.timeout_s * 1000,
                                   .answered = answered,
                                   .waiting = [](const ports::AccountsWait&) {},
                                   .strict = true});
    if (!accounts) return accounts.error();
    m_accounts = std::move(*accounts);
    return base::Ok{};
}

ports::AccountsAnswer Probe::call(ports::AccountsCall call) {
    std::unique_lock lock(m_mutex);
    m_answer = {};
    auto future = m_answer.get_future();
    lock.unlock();
    m_accounts->call(std::move(call));
    ports::AccountsAnswer answer = future.get();
    if (answer.failed) throw Violation(answer.text.english());
    return answer;
}

void Probe::wait_until_available() {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(m_target.timeout_s);
    for (;; std::this_thread::sleep_for(std::chrono::milliseconds(100))) {
        try {
            recover();
            return;
        } catch (const Violation&) {
            if (std::chrono::steady_clock::now() > deadline) throw;
        }
    }
}

base::Xid Probe::new_branch() { return {m_ids.node, 1, ++m_counter, m_ids.cluster}; }

events::Leg Probe::debit(const std::string& account, std::int64_t minor) const {
    return {m_ids.node, minor > 0 ? events::LegKind::debit : events::LegKind::credit, account, {std::abs(minor), m_target.currency}};
}

ports::AccountsAnswer Probe::prepare(const base::Xid& xid, std::vector<events::Leg> legs) {
    const auto payment = std::make_shared<events::Payment>();
    payment->idempotency_key = m_ids.id(xid);
    payment->refs.reference = "indoubtctl participant check";
    payment->type = "transfer";
    payment->amount = legs.front().amount;
    payment->legs = std::move(legs);
    m_open.emplace(xid, 0);  // It is aborted even after a NO, because faulty accounts may hold something.
    return call({AccountsMethod::prepare, xid, payment});
}

ports::AccountsAnswer Probe::prepare_transfer(const base::Xid& xid, std::int64_t minor) {
    m_open[xid] = minor;
    return prepare(xid, {debit(m_target.from, minor), debit(m_target.to, -minor)});
}

Outcome Probe::end(const base::Xid& xid, Outcome wanted) {
    const Outcome outcome = call({wanted == Outcome::commit ? AccountsMethod::commit : AccountsMethod::abort, xid}).outcome;
    if (const auto branch = m_open.extract(xid); branch && outcome == Outcome::commit) m_moved_minor += branch.mapped();
    return outcome;
}

std::map<base::Xid, Outcome> Probe::recover(std::vector<base::Xid> expected) {
    std::map<base::Xid, Outcome> listed;
    for (const auto& [xid, outcome] : call({.expected = std::move(expected)}).branches) {
        listed[xid] = outcome;
        if (outcome == Outcome::none) m_open.emplace(xid, 0);
    }
    return listed;
}

void Probe::abort_all() {
    std::optional<std::string> problem;
    for (const auto& branch : std::map(m_open)) {
        try {
            end(branch.first, Outcome::abort);
        } catch (const Violation& violation) {
            problem = violation.what();
        }
    }
    if (problem) throw Violation(*problem);
    if (!recover().empty()) throw Violation("Recover still lists a branch after its Abort");
}

Refusal Probe::try_debit(const std::string& account, std::int64_t minor) {
    const base::Xid xid = new_branch();
    const Refusal refusal = prepare(xid, {debit(account, minor)}).refusal;
    if (end(xid, Outcome::abort) != Outcome::abort) throw Violation("Abort answered COMMITTED for a branch that was never committed");
    return refusal;
}

std::optional<std::int64_t> Probe::measure_funds(const std::string& account, std::int64_t guess) {
    constexpr std::int64_t unlimited = std::int64_t{1} << 62;
    std::int64_t accepted = 0, refused = unlimited;
    Refusal limit = Refusal::none;
    for (std::int64_t next = std::max<std::int64_t>(guess, 1); accepted + 1 < refused;) {
        const Refusal refusal = try_debit(account, next);
        (refusal == Refusal::none ? accepted : refused) = next;
        if (refusal != Refusal::none) limit = refusal;
        // The steps away from the guess double until a debit is refused, and then the interval is halved.
        const std::int64_t half = (refused - accepted) / 2;
        next = accepted + (refused == unlimited ? std::min(half, accepted - guess + 1) : half);
    }
    return limit == Refusal::insufficient_funds ? std::optional(accepted) : std::nullopt;
}

std::vector<std::string> Probe::open_branches() const {
    std::vector<std::string> ids;
    for (const auto& branch : m_open) ids.push_back(m_ids.id(branch.first));
    return ids;
}

}  // namespace indoubt::cli::contract
