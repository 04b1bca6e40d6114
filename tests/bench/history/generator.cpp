// SPDX-License-Identifier: GPL-3.0-or-later
// history_generator DIRECTORY PAYMENTS [PER_SECOND]: writes a data directory with payments shaped like those of `indoubtctl traffic`, dated
// by default at 100 a second up to now. It prints, as JSON, what the benchmark needs to ask for them.
// history_generator --outdate FILE PART: makes the next start rebuild that part of the payment history.
#include <array>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <iomanip>
#include <iostream>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include "base/account_number.h"
#include "base/prng.h"
#include "cluster/config/memory.h"
#include "cluster/config/options.h"
#include "storage/read_model/outdated_parts.h"
#include "support/log_builder.h"

using namespace indoubt;

namespace {

constexpr std::uint64_t parties = 100'000, banks = 3;
constexpr std::int64_t second_ns = 1'000'000'000;

struct Holder {
    events::Party party;
    base::NodeId node;
    base::Currency currency;
    bool funded = true;
};

std::string name_of(std::uint64_t number) {
    constexpr std::array first{"Mila", "Jonas", "Aylin", "Noah",  "Clara", "Emil",  "Ines", "Luc",    "Chloe",
                               "Hugo", "Zoe",   "Marc",  "Sanne", "Daan",  "Lotte", "Bram", "Fatima", "Omar",
                               "Yuki", "Greta", "Oskar", "Paula", "Ivo",   "Nina",  "Tomas"};
    constexpr std::array head{"Bran", "Kel", "De", "Fi", "Wei", "Som", "Du", "Mo", "Lam", "Schmi", "Vis", "Bak", "Had", "Ta", "No", "Ric"};
    constexpr std::array tail{"ler", "mir", "sch", "mer", "ar", "reau", "bert", "ser", "ker", "dad", "na", "vak", "ci", "holm", "ga", "ro"};
    const std::uint64_t family = number / first.size();
    return std::string(first[number % first.size()]) + " " + head[family % 16] + tail[family / 16 % 16] + tail[family / 256 % 16];
}

// The customers, then each bank's fee account. Of a hundred customers, four have yen, three have dinars and two have no money.
std::vector<Holder> make_holders(const events::ClusterShape& shape) {
    std::vector<Holder> holders;
    for (std::uint64_t i = 0; i < parties + banks; ++i) {
        const auto& bank = shape.members[1 + i % banks];
        const bool customer = i < parties;
        const std::uint64_t group = customer ? i % 100 : 99;
        const char* foreign = group < 4 ? "JPY" : "KWD";
        holders.push_back({{customer ? name_of(i) : "Fees " + bank.title, base::made_up_iban(bank.bic, 9'500'000 + 37 * i), bank.bic},
                           bank.node,
                           base::Currency::of(group < 7 ? foreign : "EUR"),
                           group != 7 && group != 8});
    }
    return holders;
}

std::string make_uetr(base::Prng& random) {
    std::ostringstream out;
    const auto digits = [&](const char* before, int count) {
        out << before << std::hex << std::setfill('0') << std::setw(count) << random.below(std::uint64_t{1} << (4 * count));
    };
    digits("", 8);
    digits("-", 4);
    digits("-4", 3);
    digits("-8", 3);
    digits("-", 12);
    return out.str();
}

struct Generated {
    events::Payment payment;
    Text refusal;
};

// A function of the number alone, so that each node's log can be written independently.
Generated make_payment(const std::vector<Holder>& holders, std::uint64_t number, std::int64_t begun_ns) {
    base::Prng random(number);
    const Holder& payer = holders[random.below(parties)];
    const Holder* payee = &payer;
    while (payee->node == payer.node || payee->currency != payer.currency || !payee->funded) payee = &holders[random.below(parties)];
    const bool invoice = random.chance(400);
    const std::int64_t minor = invoice ? random.between(4000, 140'000) : random.between(180, 9000);
    const std::string suffix = "-1798000000-" + std::to_string(number);

    Generated made;
    events::Payment& payment = made.payment;
    payment.amount = {minor, payer.currency};
    payment.debtor = payer.party;
    payment.creditor = payee->party;
    payment.refs.reference = (invoice ? "INV-" : "POS-") + std::to_string(number) + "-7KQ";
    payment.refs.end_to_end_id = "E2E" + suffix;
    payment.refs.instruction_id = "INS" + suffix;
    payment.refs.uetr = make_uetr(random);
    payment.refs.message_id = "MORNING-1798000000";
    payment.idempotency_key = "traffic" + suffix;
    payment.due_at_ns = begun_ns + random.between(300, 5400) * second_ns;
    const Holder* third = &holders[parties];
    while (third->node == payer.node || third->node == payee->node) ++third;
    const std::int64_t fee = third->currency == payer.currency ? std::max<std::int64_t>(1, minor / 200) : 0;
    payment.legs = {{payer.node, events::LegKind::debit, payer.party.account, payment.amount},
                    {payee->node, events::LegKind::credit, payee->party.account, {minor - fee, payer.currency}}};
    if (fee > 0) payment.legs.push_back({third->node, events::LegKind::fee, third->party.account, {fee, payer.currency}});
    if (!payer.funded) made.refusal = base::verbatim("the account has 0.00 EUR available, " + base::text(payment.amount) + " is asked");
    return made;
}

}  // namespace

int main(int argc, char** argv) {
    const std::vector<std::string> arguments(argv, argv + argc);
    if (arguments.size() == 4 && arguments[1] == "--outdate") return tests::outdate_part(arguments[2], arguments[3]) ? 0 : 1;
    const std::uint64_t payments = arguments.size() == 3 || arguments.size() == 4 ? std::strtoull(arguments[2].c_str(), nullptr, 10) : 0;
    const std::int64_t per_second = arguments.size() == 4 ? std::strtoll(arguments[3].c_str(), nullptr, 10) : 100;
    std::error_code failure;
    if (payments == 0 || per_second <= 0 || !std::filesystem::create_directory(arguments[1], failure)) {
        std::cerr << "usage: history_generator NEW_DIRECTORY PAYMENTS [PER_SECOND]\n";
        return 2;
    }
    const std::filesystem::path directory = arguments[1];
    std::filesystem::permissions(directory, std::filesystem::perms::owner_all, failure);
    events::ClusterShape shape = cluster::make_shape({}, static_cast<int>(banks));
    shape.identity = 0x1d0b7;
    const std::vector<Holder> holders = make_holders(shape);
    const auto now = std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now()).time_since_epoch().count();
    const std::int64_t interval_ns = second_ns / per_second;
    const std::int64_t first_ns = now * second_ns - static_cast<std::int64_t>(payments) * interval_ns;
    const auto begun_ns = [=](std::uint64_t number) { return first_ns + static_cast<std::int64_t>(number - 1) * interval_ns; };

    const std::size_t snapshot_records = cluster::share_out(cluster::ClusterOptions().memory_mb, shape.members.size()).snapshot_records;
    std::vector<std::thread> nodes;
    for (const auto& member : shape.members)
        nodes.emplace_back([&, self = member.node] {
            std::vector<events::AccountLine> accounts;
            for (const Holder& one : holders)
                if (one.node == self)
                    accounts.push_back({one.party.account, one.party.name, one.currency, one.funded ? 1'000'000'000 : 0, -1});
            tests::LogBuilder log(directory, shape, self, first_ns - second_ns, accounts, snapshot_records);
            for (std::uint64_t number = 1; number <= payments; ++number) {
                const Generated made = make_payment(holders, number, begun_ns(number));
                log.pay(number, made.payment, begun_ns(number), made.refusal);
            }
            log.close(true);
        });
    for (auto& node : nodes) node.join();

    // An old payment is the worst case for a list that starts with the newest.
    const std::uint64_t old = payments / 100 + 1;
    const events::Payment sample = make_payment(holders, old, begun_ns(old)).payment;
    std::cout << R"({"payments": )" << payments << R"(, "parties": )" << parties << R"(, "first_ns": )" << first_ns << R"(, "reference": ")"
              << sample.refs.reference << R"(", "iban": ")" << sample.debtor.account << R"(", "name": ")" << sample.debtor.name
              << R"(", "amount": ")" << base::text(sample.amount) << "\"}\n";
    return 0;
}
