// SPDX-License-Identifier: GPL-3.0-or-later
// The members of a cluster, and the accounts that a new participant opens.

#include "base/account_number.h"
#include "base/demo_accounts.h"
#include "cluster/config/options.h"

namespace indoubt::cluster {
namespace {

constexpr std::int64_t bench_balance_minor = 100'000'000;


}  // namespace

events::ClusterShape make_shape(const ClusterOptions& options, int participants, int faults) {
    const hosts::Configuration configuration = overridden({.name = "Local sandbox", .environment = "sandbox"}, options);
    events::ClusterShape shape;
    shape.name = configuration.name;
    shape.environment = configuration.environment;
    shape.coordinator = base::NodeId::of("T");
    shape.protocol = {configuration.protocol, configuration.cooperative};
    using Shape = events::ClusterShape;
    shape.members.push_back({shape.coordinator, "Coordinator", ""});
    for (int i = 0; i < participants; ++i) {
        const hosts::Bank bank = configuration.bank(participant_id(i));
        shape.members.push_back({participant_id(i), bank.name, bank.bic, options.colocated && i < 2 * faults ? Shape::both : Shape::by_place});
    }
    for (int i = 2; i <= 2 * faults + 1 && !options.colocated; ++i)
        shape.members.push_back({manager_id(i), "Manager " + std::to_string(i), "", events::ClusterShape::manager});
    for (auto& member : shape.members)
        for (const auto* addresses : {&options.logged_accounts, &options.accounts})
            if (const auto address = addresses->find(member.node); address != addresses->end()) member.accounts = address->second;
    return shape;
}

std::vector<events::AccountLine> first_accounts(const ClusterOptions& options, base::NodeId participant) {
    std::vector<events::AccountLine> lines;
    const std::string name = participant.name();
    const int index = name[0] - 'A';
    if (options.story_accounts.value_or(hosts::opens_demo_accounts_by_default(options.environment))) {
        for (const auto& entry : base::demo_accounts)
            if (name == entry.node) lines.push_back({entry.account, entry.holder, base::Currency::of(entry.currency), entry.posted_minor, -1});
        if (index >= 3) {
            const hosts::Bank bank = hosts::demo_bank(participant);
            lines.push_back({base::made_up_iban(bank.bic, 471500 + static_cast<std::uint64_t>(index) * 100), (options.banks.contains(participant) ? options.banks.at(participant) : bank).name + " customers", base::Currency::of("EUR"), 500000, -1});
        }
    }
    lines.reserve(lines.size() + options.bench_accounts);
    for (std::size_t i = 1; i <= options.bench_accounts; ++i) {
        std::string number = std::to_string(i);
        if (number.size() < 6) number.insert(0, 6 - number.size(), '0');
        lines.push_back({name + "-" + number, "Load " + number, base::Currency::of("EUR"), bench_balance_minor, -1});
    }
    return lines;
}

}  // namespace indoubt::cluster
