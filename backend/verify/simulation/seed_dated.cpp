// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/seed_dated.h"

#include "events/likeness.h"
#include "verify/simulation/seed_payments.h"

namespace indoubt::simulation {

std::optional<std::int64_t> midnight_of(std::uint64_t seed, Trouble trouble) {
    constexpr std::uint64_t one_life_in = 4;
    base::Prng prng(base::mix64(seed ^ 0xda7ed));
    if (prng.below(one_life_in) != 0) return std::nullopt;
    return prng.between(trouble.from_ns + 300 * ms, trouble.until_ns);
}

void plan_dated(World& world, Clients& clients, Coverage& coverage, std::uint64_t seed, Trouble trouble, std::int64_t midnight_ns) {
    constexpr std::uint64_t numbers_from = 1000;
    base::Prng prng(base::mix64(seed ^ 0xda7e));
    const std::string tomorrow = events::date_text(NodeClock::first_day + 1);
    for (std::uint64_t i = 0, count = 2 + prng.below(5); i < count; ++i) {
        auto payment = std::make_shared<events::Payment>(seed_payment(prng, world.participants(), numbers_from + i));
        payment->execution_date = tomorrow;
        const std::string key = payment->idempotency_key;
        clients.plan(prng.between(trouble.from_ns, midnight_ns), payment);
        if (!prng.chance(200)) continue;
        world.scheduler().at(prng.between(trouble.from_ns, midnight_ns + 200 * ms), [&world, &coverage, key] {
            world.withdraw_scheduled(key, [&coverage](const runtime::OutAnswer& answer) {
                if (answer.code == base::ErrorCode::ok) ++coverage.faults["withdrawn before its day"];
            });
        });
    }
}

}  // namespace indoubt::simulation
