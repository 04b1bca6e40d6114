// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/seed_cards.h"

#include "payments/types/file.h"
#include "payments/types/fill.h"
#include "verify/simulation/scheduler.h"
#include "view/queries/own_accounts.h"

namespace indoubt::simulation {

namespace {

using base::Currency;

constexpr std::uint64_t one_life_in = 3;
constexpr std::int64_t card_balance = 200'000;

// What the service would report now: every payment that has begun, and its outcome.
std::vector<types::FollowUp> known_payments(const World& world) {
    std::vector<types::FollowUp> known;
    for (const Event& event : world.trace()) {
        const events::Note* note = event.note();
        if (!note) continue;
        if (event.kind == events::EventKind::submit && note->payment && !note->payment->type.empty())
            known.push_back({event.xid, note->payment});
        if (event.kind != events::EventKind::answer) continue;  // once it is on disk
        for (types::FollowUp& one : known)
            if (one.xid == event.xid) one.outcome = note->outcome;
    }
    return known;
}

// The scheme's fees go to C, which small clusters lack.
types::Book types_for(NodeId scheme) {
    std::string text(types::built_in_text());
    for (std::size_t at = 0; (at = text.find(" C/fees", at)) != text.npos; ++at) text.replace(at + 1, 1, scheme.name());
    return types::read_types(text).value();
}

class Clerks {
  public:
    Clerks(World& world, Coverage& coverage, std::uint64_t seed, Numbers numbers)
        : m_world(&world),
          m_coverage(&coverage),
          m_prng(base::mix64(seed ^ 0xca4d)),
          m_numbers(numbers),
          m_types(types_for(world.participants().back())) {}

    void authorise() {
        const auto anybody = [this] { return m_world->participants()[m_prng.below(m_world->participants().size())]; };
        const NodeId payer = anybody(), shop = anybody();
        types::Asked asked;
        asked.payment.idempotency_key = "card-" + std::to_string(++m_count);
        asked.payment.refs.reference = asked.payment.idempotency_key;
        asked.payment.amount = {m_prng.between(1'000, 20'000), Currency::of("EUR")};
        asked.payer = types::Account{payer, {"Mara", payer.name() + "-CARD", ""}, ""};
        asked.payee = types::Account{shop, {"Velo", shop.name() + "-SHOP", ""}, ""};
        submit("card-authorise", std::move(asked));
    }

    // Submits a follow-up of some payment, and sometimes a concurrent second one that is based on the same information.
    void go_on() {
        const auto known = known_payments(*m_world);
        std::vector<const types::FollowUp*> paid;
        for (const auto& one : known)
            if (one.outcome == events::Outcome::commit) paid.push_back(&one);
        if (paid.empty()) return;
        const types::FollowUp& before = *paid[m_prng.below(paid.size())];
        for (int clerks = m_prng.chance(400) ? 2 : 1; clerks > 0; --clerks) {
            types::Asked asked;
            asked.left = types::remainder_of(before.payment, known);
            std::vector<const types::Type*> fit;
            for (const types::Type& type : m_types.types)
                if (types::continues(type, *before.payment)) fit.push_back(&type);
            if (fit.empty() || asked.left->left_minor <= 0) return;
            const types::Type& type = *fit[m_prng.below(fit.size())];
            asked.payment.idempotency_key = m_numbers == Numbers::kept ? asked.left->next_key() : "mine-" + std::to_string(++m_count);
            asked.payment.amount = {type.asks_amount() && m_prng.chance(600) ? m_prng.between(1, asked.left->left_minor) : 0,
                                    Currency::of("EUR")};
            asked.payer = account_of(before.payment->debtor);
            asked.payee = account_of(before.payment->creditor);
            submit(type.name, std::move(asked));
        }
    }

  private:
    static types::Account account_of(const events::Party& party) {
        return {NodeId::of(party.account.substr(0, party.account.find('-'))), party, ""};
    }
    // A follow-up is never resubmitted, because the remaining amount may have changed by then.
    void submit(std::string_view type, types::Asked asked) {
        auto payment = types::fill(*m_types.find(type), std::move(asked));
        if (!payment) return;
        if (m_world->submit(std::make_shared<const events::Payment>(std::move(payment).value()), std::nullopt, nullptr))
            ++m_coverage->faults[std::string(type)];
    }

    World* m_world;
    Coverage* m_coverage;
    base::Prng m_prng;
    Numbers m_numbers;
    const types::Book m_types;
    int m_count = 0;
};

}  // namespace

bool has_cards(std::uint64_t seed) { return base::Prng(base::mix64(seed ^ 0xca4d5)).below(one_life_in) == 0; }

std::vector<events::AccountLine> card_accounts(NodeId participant) {
    const Currency eur = Currency::of("EUR");
    const std::string name = participant.name();
    std::vector<events::AccountLine> lines{{name + "-CARD", "Mara", eur, card_balance, -1},
                                           {name + "-SHOP", "Velo", eur, card_balance, -1}};
    for (const char* own : {"reserved", "fees"}) lines.push_back(view::own_line(participant, own, eur));
    return lines;
}

void plan_cards(World& world, Coverage& coverage, std::uint64_t seed, Trouble trouble, Numbers numbers) {
    base::Prng prng(base::mix64(seed ^ 0xca4d7));
    const auto clerks = std::make_shared<Clerks>(world, coverage, seed, numbers);
    for (std::uint64_t i = 0, count = 3 + prng.below(4); i < count; ++i)
        world.scheduler().at(prng.between(trouble.from_ns, trouble.from_ns + 800 * ms), [clerks] { clerks->authorise(); });
    for (std::uint64_t i = 0, count = 8 + prng.below(10); i < count; ++i)
        world.scheduler().at(prng.between(trouble.from_ns + 100 * ms, trouble.until_ns), [clerks] { clerks->go_on(); });
}

}  // namespace indoubt::simulation
