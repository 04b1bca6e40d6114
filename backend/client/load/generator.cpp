// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/load/generator.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <string_view>

#include "base/hash.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

using events::Amount;
using events::Currency;
using events::LegKind;
using events::Payment;

constexpr std::array kCustomers{
    "Mila Brandt",   "Jonas Keller", "Aylin Demir", "Noah Fischer", "Clara Weiss",   "Emil Sommer", "Ines Duarte",  "Luc Moreau",
    "Chloe Lambert", "Hugo Schmit",  "Zoe Klein",   "Marc Weber",   "Sanne de Boer", "Daan Visser", "Lotte Bakker", "Bram Jansen",
    "Fatima Haddad", "Omar Saleh",   "Yuki Tanaka", "Haruto Mori",  "Greta Holm",    "Oskar Lind",  "Paula Novak",  "Ivo Horvat",
    "Nina Petrov",   "Tomas Varga",  "Elif Kaya",   "Leo Ricci",    "Giulia Conti",  "Aoife Byrne", "Sean Murphy",  "Rosa Ibarra"};
constexpr std::array kShops{"Hafen Apotheke",  "Backhaus Nord",         "Librairie du Pont", "Fietsen Zuid",
                            "Stadtwerke West", "Alster Hausverwaltung", "Moulin Bio",        "Kade Koffie",
                            "Werft Logistik",  "Atelier Rive",          "Noord Energie",     "Musikschule Linde"};

struct Purpose {
    const char* word;
    std::int64_t low_minor, high_minor;  // euro cents
    std::uint32_t weight;
    bool to_customer = false;  // of a shop
};
// Both ways carry about the same money.
constexpr std::array<Purpose, 7> kPurposes{{{"POS", 180, 9000, 48},
                                            {"INV", 4000, 90000, 24},
                                            {"RENT", 62000, 140000, 8},
                                            {"SUB", 499, 2999, 10},
                                            {"WAGE", 180000, 390000, 4, true},
                                            {"REFUND", 180, 12000, 4, true},
                                            {"DEPOSIT", 200000, 900000, 2, true}}};
constexpr std::int64_t kForeignLow = 900, kForeignHigh = 60'000;  // yen, and thousandths of a dinar

constexpr std::size_t kArriving = 512;              // so many credits may still be on their way: nobody spends them yet
constexpr std::uint32_t kRefused = 20;              // of a thousand payments
constexpr std::uint32_t kFromFees = 25;             // of a thousand, while there is enough of them
constexpr std::int64_t kFeesToSpend = 100'000;
constexpr std::uint32_t kWithMule = 25;             // of a thousand payments
constexpr std::uint64_t kMuleInUse = 400;           // payments, before the fraudsters move to the next account
constexpr std::array kMules{"Nordlicht Trading", "Brightway Services", "Vela Imports", "Quickline Media", "Orbis Consulting", "Lumen Outlet"};

std::string digits(std::uint64_t value, std::size_t size) {
    std::string text = std::to_string(value);
    return text.size() >= size ? text.substr(text.size() - size) : std::string(size - text.size(), '0') + text;
}

// At least so many digits: a long run needs more, and a number that is cut comes again.
std::string numbered(std::uint64_t value, std::size_t least) { return digits(value, std::max(least, std::to_string(value).size())); }

// Three letters or digits that stand for a run: people quote references, and those of yesterday's traffic are in the same cluster.
std::string mark_of(const std::string& run) {
    static constexpr std::string_view signs = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";  // none that is taken for another
    const std::uint64_t hash = base::Hasher().add(run).value();
    std::string mark;
    for (int i = 0; i < 3; ++i) mark += signs[hash >> 5 * i & 31];
    return mark;
}

// An account number in the form of the bank's country.
std::string account_of(const std::string& bic, std::uint64_t number) {
    const std::string bank = looks_like_bic(bic) && base::iban_length(bic.substr(4, 2)) > 0 ? bic : std::string("INDBDE00");
    const std::string country = bank.substr(4, 2);
    if (country == "DE") return make_iban(country, "90000001" + digits(number, 10));
    if (country == "LU") return make_iban(country, "999" + digits(number, 13));
    return base::made_up_iban(bank, number);
}

}  // namespace

MorningTraffic::MorningTraffic(const events::ClusterShape& shape, std::uint64_t seed, std::string run)
    : m_prng(seed), m_run(std::move(run)), m_mark(mark_of(m_run)) {
    for (const auto& member : shape.members)
        if (shape.participates(member.node)) m_members.push_back(member);
    INDOUBT_CHECK(!m_members.empty(), "traffic needs a participant");
    for (std::size_t i = 0; i < kCustomers.size(); ++i) {
        // Every eighth customer is short of money, every ninth has a limit.
        const bool poor = i % 8 == 7;
        const std::int64_t opening = poor ? 2500 : m_prng.between(150'000, 2'500'000);
        add_actor(i % m_members.size(), kCustomers[i], "EUR", opening, Part::customer, i % 9 == 8 ? 50'000 : -1, poor);
    }
    for (std::size_t i = 0; i < kShops.size(); ++i) add_actor((i + 1) % m_members.size(), kShops[i], "EUR", 500'000, Part::shop);
    for (std::size_t i = 0; i < 2; ++i) {
        add_actor(i % m_members.size(), i == 0 ? "Kyoto Ceramics Europe" : "Hanami Travel", "JPY", 4'000'000, Part::customer);
        add_actor((i + 1) % m_members.size(), i == 0 ? "Sakura Retail" : "Osaka Tools", "JPY", 900'000, Part::shop);
        add_actor(i % m_members.size(), i == 0 ? "Gulf Pearl Trading" : "Salmiya Foods", "KWD", 9'000'000, Part::customer);
        add_actor((i + 1) % m_members.size(), i == 0 ? "Dasman Spices" : "Failaka Boats", "KWD", 700'000, Part::shop);
    }
    for (std::size_t i = 0; i < m_members.size(); ++i) {
        const auto& member = m_members[i];
        add_actor(i, "Fees " + (member.title.empty() ? member.node.name() : member.title), "EUR", 0, Part::fee_taker);
        m_actors.back().account = account_of(member.bic, 990'000 + i);
    }
}

void MorningTraffic::add_actor(std::size_t member, const std::string& name, const char* currency, std::int64_t opening_minor, Part part,
                               std::int64_t limit_minor, bool short_of_money) {
    const auto& at = m_members[member];
    m_actors.push_back({at.node, name, account_of(at.bic, 500'000 + 37 * (m_actors.size() + 1)), at.bic, Currency::of(currency), opening_minor,
                        limit_minor, part, short_of_money, opening_minor});
}

std::vector<AccountsAt> MorningTraffic::accounts() const {
    std::vector<AccountsAt> all;
    for (const auto& member : m_members) {
        std::vector<events::AccountLine> lines;
        for (const Actor& actor : m_actors)
            if (actor.node == member.node)
                lines.push_back({actor.account, actor.name, actor.currency, actor.opening_minor, actor.limit_minor});
        all.emplace_back(member.node, std::move(lines));
    }
    return all;
}

void MorningTraffic::found(base::NodeId node, const std::string& account, std::int64_t available_minor) {
    for (Actor& actor : m_actors)
        if (actor.node == node && actor.account == account) actor.has_minor = available_minor;
}

// One of those that fit, each as likely as any other.
template <class Fits>
std::optional<std::size_t> MorningTraffic::choose(const Fits& fits) {
    std::size_t count = 0;
    for (const Actor& actor : m_actors) count += fits(actor) ? 1 : 0;
    if (count == 0) return std::nullopt;
    std::size_t nth = m_prng.below(count);
    for (std::size_t i = 0;; ++i)
        if (fits(m_actors[i]) && nth-- == 0) return i;
}

// Money crosses banks wherever there is more than one: that is what this product is about.
std::optional<std::size_t> MorningTraffic::payee_of(std::size_t payer, Part part) {
    const Actor& from = m_actors[payer];
    return choose([&](const Actor& actor) {
        return actor.part == part && actor.currency == from.currency && !actor.short_of_money && &actor != &from &&
               (m_members.size() == 1 || actor.node != from.node);
    });
}

std::optional<MorningTraffic::Plan> MorningTraffic::plan_in_means(Currency currency) {
    const bool euro = currency == Currency::of("EUR");
    const auto can_pay = [&](const Actor& actor, Part part, std::int64_t minor) {
        return actor.part == part && actor.currency == currency && !actor.short_of_money && actor.has_minor - actor.arriving_minor >= minor &&
               (actor.limit_minor < 0 || minor <= actor.limit_minor);
    };
    if (euro && m_prng.chance(kFromFees)) {
        if (const auto payer = choose([&](const Actor& actor) { return can_pay(actor, Part::fee_taker, kFeesToSpend); }))
            if (const auto payee = payee_of(*payer, Part::shop)) return Plan{"INV", *payer, *payee, m_prng.between(kFeesToSpend / 5, kFeesToSpend)};
    }
    std::uint64_t draw = m_prng.below(100);
    std::size_t drawn = 0;
    while (draw >= kPurposes[drawn].weight) draw -= kPurposes[drawn++].weight;
    // Where nobody can pay that, it is something else: there is always somebody with enough for one of them.
    for (std::size_t i = 0; i < kPurposes.size(); ++i) {
        const Purpose& purpose = kPurposes[(drawn + i) % kPurposes.size()];
        const std::int64_t minor = euro ? m_prng.between(purpose.low_minor, purpose.high_minor) : m_prng.between(kForeignLow, kForeignHigh);
        const auto payer = choose([&](const Actor& actor) { return can_pay(actor, purpose.to_customer ? Part::shop : Part::customer, minor); });
        if (!payer) continue;
        if (const auto payee = payee_of(*payer, purpose.to_customer ? Part::customer : Part::shop)) return Plan{purpose.word, *payer, *payee, minor};
    }
    return std::nullopt;
}

// Somebody who has not enough, or passes the limit.
std::optional<MorningTraffic::Plan> MorningTraffic::plan_refused() {
    const auto payer = choose([](const Actor& actor) { return actor.short_of_money || actor.limit_minor >= 0; });
    if (!payer) return std::nullopt;
    const auto payee = payee_of(*payer, Part::shop);
    if (!payee) return std::nullopt;
    const Actor& from = m_actors[*payer];
    const std::int64_t least = from.short_of_money ? std::max<std::int64_t>(from.has_minor, 0) : from.limit_minor;
    return Plan{"INV", *payer, *payee, least + m_prng.between(500, 40'000)};
}

void MorningTraffic::plant_fraud() {
    for (std::size_t i = 0; i < kMules.size(); ++i) add_actor(i % m_members.size(), kMules[i], "EUR", 0, Part::mule);
}

// A victim pays the current mule, often far more than usual. Now and then a mule spends the money, so that it keeps circulating.
std::optional<MorningTraffic::Plan> MorningTraffic::plan_with_mule() {
    if (m_actors.back().part != Part::mule || !m_prng.chance(kWithMule)) return std::nullopt;
    const auto spendable = [](const Actor& actor) { return actor.has_minor - actor.arriving_minor; };
    if (m_prng.chance(200))
        if (const auto mule = choose([&](const Actor& actor) { return actor.part == Part::mule && spendable(actor) >= 1000; }))
            if (const auto shop = payee_of(*mule, Part::shop)) return Plan{"INV", *mule, *shop, spendable(m_actors[*mule])};
    const std::size_t mule = m_actors.size() - 1 - m_count / kMuleInUse % kMules.size();
    const std::int64_t minor = m_prng.chance(600) ? m_prng.between(80'000, 300'000) : m_prng.between(2000, 15'000);
    const auto victim = choose([&](const Actor& actor) {
        return actor.part == Part::customer && actor.currency == m_actors[mule].currency && actor.limit_minor < 0 && !actor.short_of_money &&
               spendable(actor) >= minor;
    });
    return victim ? std::optional(Plan{"INV", *victim, mule, minor}) : std::nullopt;
}

// Whoever else has moved the money of these accounts: it goes on with what is left.
MorningTraffic::Plan MorningTraffic::plan_of_the_richest() {
    const Currency euro = Currency::of("EUR");
    std::size_t payer = 0;
    for (std::size_t i = 0; i < m_actors.size(); ++i)
        if (m_actors[i].currency == euro && m_actors[i].limit_minor < 0 && m_actors[i].has_minor > m_actors[payer].has_minor) payer = i;
    const Part part = m_actors[payer].part == Part::shop ? Part::customer : Part::shop;
    const auto payee = payee_of(payer, part);
    INDOUBT_CHECK(payee.has_value(), "there are customers and shops at two banks");
    return {part == Part::shop ? "POS" : "REFUND", payer, *payee, std::max<std::int64_t>(m_actors[payer].has_minor / 10, 100)};
}

void MorningTraffic::move(std::size_t actor, std::int64_t minor) {
    m_actors[actor].has_minor += minor;
    if (minor < 0) return;
    m_actors[actor].arriving_minor += minor;
    m_arriving.push_back({actor, minor});
    if (m_arriving.size() <= kArriving) return;
    m_actors[m_arriving.front().actor].arriving_minor -= m_arriving.front().minor;
    m_arriving.pop_front();
}

std::string MorningTraffic::uetr() {
    const std::uint64_t a = m_prng.next(), b = m_prng.next();
    char text[40];
    std::snprintf(text, sizeof text, "%08x-%04x-4%03x-%04x-%012llx", static_cast<unsigned>(a >> 32),
                  static_cast<unsigned>(a >> 16 & 0xffff), static_cast<unsigned>(a & 0xfff),
                  static_cast<unsigned>(0x8000 | (b >> 48 & 0x3fff)), static_cast<unsigned long long>(b & 0xffffffffffffULL));
    return text;
}

Payment MorningTraffic::next(std::int64_t now_ns) {
    ++m_count;
    const std::uint64_t foreign = m_prng.below(100);
    const Currency currency = Currency::of(foreign < 4 ? "JPY" : foreign < 7 ? "KWD" : "EUR");
    const auto refused = m_prng.chance(kRefused) ? plan_refused() : std::nullopt;
    auto plan = refused ? refused : plan_with_mule();
    if (!plan) plan = plan_in_means(currency);
    if (!plan) plan = plan_of_the_richest();
    const Actor &payer = m_actors[plan->payer], &payee = m_actors[plan->payee];
    m_last_was_fraud = payee.part == Part::mule;

    Payment payment;
    payment.amount = {plan->minor, payer.currency};
    payment.debtor = {payer.name, payer.account, payer.bic};
    payment.creditor = {payee.name, payee.account, payee.bic};
    const std::string number = numbered(m_count, 5);
    payment.refs.reference = std::string(plan->word) + "-" + numbered(m_count, 4) + "-" + m_mark;  // the number first: a narrow list cuts the end
    payment.refs.end_to_end_id = "E2E-" + m_run + "-" + number;
    payment.refs.instruction_id = "INS-" + m_run + "-" + number;
    payment.refs.uetr = uetr();
    payment.refs.message_id = "MORNING-" + m_run;
    payment.idempotency_key = "traffic-" + m_run + "-" + number;
    payment.due_at_ns = now_ns + m_prng.between(300, 5400) * 1'000'000'000;

    payment.legs.push_back({payer.node, LegKind::debit, payer.account, payment.amount});
    // The fee goes to a participant that has no other part in it, a half per cent, at least one cent.
    const auto third = std::find_if(m_actors.begin(), m_actors.end(), [&](const Actor& one) {
        return one.part == Part::fee_taker && one.node != payer.node && one.node != payee.node && one.currency == payer.currency;
    });
    const std::int64_t fee = third != m_actors.end() ? std::max<std::int64_t>(1, plan->minor / 200) : 0;
    payment.legs.push_back({payee.node, LegKind::credit, payee.account, {plan->minor - fee, payer.currency}});
    if (fee > 0) payment.legs.push_back({third->node, LegKind::fee, third->account, {fee, payer.currency}});
    if (refused) return payment;  // it moves nothing
    if (fee > 0) move(static_cast<std::size_t>(third - m_actors.begin()), fee);
    move(plan->payee, plan->minor - fee);
    move(plan->payer, -plan->minor);
    return payment;
}

BenchTransfers::BenchTransfers(std::vector<base::NodeId> participants, std::uint32_t accounts_each, std::uint64_t seed, std::string run, std::uint32_t payers)
    : m_participants(std::move(participants)), m_accounts_each(accounts_each), m_payers(payers), m_prng(seed), m_run(std::move(run)) {
    INDOUBT_CHECK(!m_participants.empty() && accounts_each >= 2, "a transfer needs two accounts");
}

std::int64_t BenchTransfers::opening_minor() const { return 100'000'000'000; }  // 1,000,000,000.00: no run of a benchmark empties an account, one payer's neither

// As a cluster names the accounts it opens for load: A-000001 ... so that one with such accounts needs no others.
std::string BenchTransfers::account(base::NodeId node, std::uint32_t number) const {
    return node.name() + "-" + digits(number + 1, std::max<std::size_t>(6, std::to_string(number + 1).size()));
}

std::vector<events::AccountLine> BenchTransfers::accounts(base::NodeId node, std::uint32_t first, std::uint32_t count) const {
    std::vector<events::AccountLine> lines;
    lines.reserve(count);
    for (std::uint32_t i = first; i < first + count; ++i) lines.push_back({account(node, i), "", Currency::of("EUR"), opening_minor(), -1});
    return lines;
}

Payment BenchTransfers::next() {
    Payment payment;
    const std::size_t n = m_participants.size();
    const std::uint64_t chosen = m_prng.below(m_payers > 0 ? m_payers : std::uint64_t{m_accounts_each} * n);
    const std::size_t payer = chosen % n;  // by turns at each participant
    const auto from = static_cast<std::uint32_t>(chosen / n % m_accounts_each);
    const Currency eur = Currency::of("EUR");
    const std::int64_t share = m_prng.between(1, 900), others = static_cast<std::int64_t>(std::max<std::size_t>(n - 1, 1));
    payment.idempotency_key = "bench-" + m_run + "-" + std::to_string(++m_count);
    payment.refs.end_to_end_id = payment.idempotency_key;
    payment.amount = {share * others, eur};
    payment.debtor.account = account(m_participants[payer], from);
    payment.legs.push_back({m_participants[payer], LegKind::debit, payment.debtor.account, payment.amount});
    for (std::size_t i = 0; i < n; ++i) {
        if (n > 1 && i == payer) continue;
        std::uint32_t to = static_cast<std::uint32_t>(m_prng.below(m_accounts_each));
        if (n == 1 && to == from) to = (to + 1) % m_accounts_each;
        payment.legs.push_back({m_participants[i], LegKind::credit, account(m_participants[i], to), {share, eur}});
    }
    payment.creditor.account = payment.legs.back().account;
    return payment;
}

}  // namespace indoubt::workload
