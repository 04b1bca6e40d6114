// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/seed_account_lifecycles.h"

#include <memory>

#include "verify/simulation/seed_payments.h"

namespace indoubt::simulation {

namespace {

using events::AccountSettings;
using events::AccountState;

class AccountLifecycles : public std::enable_shared_from_this<AccountLifecycles> {
  public:
    AccountLifecycles(World& world, Coverage& coverage, std::uint64_t seed)
        : m_world(world), m_coverage(coverage), m_prng(base::mix64(seed ^ 0xacc0)) {}

    bool any() { return m_prng.below(3) == 0; }

    // Sets limits that will be reached: they are close to the account balances, or a part of what a run pays.
    void bound(NodeId node) {
        for (const auto& line : seed_accounts(node)) {
            AccountSettings settings;
            if (m_prng.chance(400)) settings.floor_minor = -line.posted_minor * m_prng.between(1, 100) / 100;
            if (m_prng.chance(300)) settings.ceiling_minor = line.posted_minor + m_prng.between(100, 20'000);
            if (m_prng.chance(300)) settings.day_limit_minor = m_prng.between(1'000, 30'000);
            if (settings != AccountSettings{}) set(node, line.name(), settings, "account bounded");
        }
    }

    void change_something() {
        const NodeId node = m_world.participants()[m_prng.below(m_world.participants().size())];
        const auto lines = seed_accounts(node);
        const auto& line = lines[m_prng.below(lines.size())];
        switch (m_prng.below(5)) {
            case 0:
                return set(node, line.name(), {.state = AccountState::frozen}, "account frozen");
            case 1:
                return set(node, line.name(), {.state = AccountState::no_payments_out}, "account frozen");
            case 2:  // possibly less than the overdraft in use
                return set(node, line.name(), {.floor_minor = -m_prng.between(0, 5'000)}, "account bounded");
            case 3:
                return close(node, line);
            default:
                for (const auto& any : lines) set(node, any.name(), {.state = AccountState::open}, "account reopened");
        }
    }

  private:
    void set(NodeId node, const std::string& account, const AccountSettings& settings, const char* counted) {
        if (m_world.set_account(node, account, settings)) ++m_coverage.faults[counted];
    }

    // Follows account_closing.h, but without checking whether each step succeeded: the ledger must enforce that.
    void close(NodeId node, const events::AccountLine& line) {
        set(node, line.name(), {.state = AccountState::closing}, "account closing");
        const std::int64_t now = m_world.now_ns();
        m_world.scheduler().at(now + m_prng.between(1, 400) * ms, [self = shared_from_this(), node, line] { self->pay_out(node, line); });
        for (int i = 0; i < 2; ++i)
            m_world.scheduler().at(now + m_prng.between(200, 1500) * ms, [self = shared_from_this(), node, line] {
                self->set(node, line.name(), {.state = AccountState::closed}, "account closed");
            });
    }

    void pay_out(NodeId node, const events::AccountLine& line) {
        const runtime::Core* core = m_world.core(node);
        const auto now = core ? core->books().line(line.name()) : std::nullopt;
        if (!now || now->posted_minor <= 0) return;
        const NodeId to = m_world.participants().front() == node ? m_world.participants().back() : m_world.participants().front();
        auto payment = std::make_shared<events::Payment>();
        payment->idempotency_key = payment->refs.reference = "rest-" + std::to_string(++m_rests);
        payment->amount = {now->posted_minor, now->currency};
        payment->legs = {{node, events::LegKind::debit, line.account, payment->amount},
                         {to, events::LegKind::credit, to.name() + line.account.substr(line.account.find('-')), payment->amount}};
        m_world.submit(payment, std::nullopt, nullptr);
    }

    World& m_world;
    Coverage& m_coverage;
    base::Prng m_prng;
    int m_rests = 0;
};

}  // namespace

void plan_account_lifecycles(World& world, Coverage& coverage, std::uint64_t seed, Trouble trouble) {
    const auto lives = std::make_shared<AccountLifecycles>(world, coverage, seed);
    if (!lives->any()) return;
    for (const NodeId node : world.participants()) lives->bound(node);
    base::Prng when(base::mix64(seed ^ 0xacc1));
    for (std::uint64_t i = 2 + when.below(6); i > 0; --i)
        world.scheduler().at(when.between(trouble.from_ns / ms, trouble.until_ns / ms) * ms, [lives] { lives->change_something(); });
}

}  // namespace indoubt::simulation
