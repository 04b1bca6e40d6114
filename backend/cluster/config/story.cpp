// SPDX-License-Identifier: GPL-3.0-or-later
// Who is in the sandbox. A, B and C have a story (the console's first run tells it); the others have plausible names.
#include <algorithm>
#include <array>

#include "base/account_number.h"
#include "base/demo_accounts.h"
#include "base/text.h"
#include "base/utf8.h"
#include "cluster/config/memory.h"
#include "cluster/config/options.h"
#include "engine/commit/machine.h"

namespace indoubt::cluster {
namespace {

struct Bank {
    const char* title;
    const char* bic;
};
constexpr std::array<Bank, base::limits::participants_max> banks{{
    {"Hafenbank", "HAFBDEH0XXX"},     {"Banque du Lac", "BLACLUL0XXX"},  {"Kestrel Pay", "KSTLNLA0XXX"},   {"Fjordbanken", "FJRDNOO0XXX"},
    {"Banco Tejo", "BTEJPTP0XXX"},    {"Alpenkasse", "ALPKATW0XXX"},     {"Cassa Ligure", "CLIGITG0XXX"},  {"Isla Credit", "ISLCESM0XXX"},
    {"Baltic Trust", "BLTTEEH0XXX"},  {"Wisla Bank", "WISLPLP0XXX"},     {"Moravska", "MORACZB0XXX"},      {"Duna Bank", "DUNAHUB0XXX"},
    {"Aegean Pay", "AEGPGRA0XXX"},    {"Shannon Union", "SHANIED0XXX"},  {"Helvetia Zahl", "HELZCHZ0XXX"}, {"Saimaa", "SAIMFIH0XXX"},
}};

constexpr std::int64_t bench_balance_minor = 100'000'000;


}  // namespace

base::Result<> validate(const ClusterOptions& options) {
    if (options.data_directory.empty()) return base::invalid_argument(msg("data: a data directory is required"));
    if (options.participants && (*options.participants < 1 || *options.participants > base::limits::participants_max))
        return base::invalid_argument(msg("participants: must be from 1 to %1", base::limits::participants_max));
    if (options.name.empty() || options.name.size() > base::limits::text_bytes_max || !base::valid_utf8(options.name))
        return base::invalid_argument(msg("name: must be 1 to %1 bytes of UTF-8", base::limits::text_bytes_max));
    const std::array<std::string_view, 4> environments{"sandbox", "drill", "test", "production"};
    if (std::find(environments.begin(), environments.end(), options.environment) == environments.end())
        return base::invalid_argument(msg("environment: '%1' is not sandbox, drill, test or production", options.environment));
    const std::string name = options.protocol.value_or(events::ProtocolChoice{}).name;
    auto protocol = commit::find_protocol(name);
    if (!protocol) return base::invalid_argument(msg("protocol: %1", protocol.error().message));
    if (!(*protocol)->payments) return base::invalid_argument(msg("protocol: '%1' is a deliberately incorrect protocol for teaching and "
                                                                  "cannot process payments", name));
    if (options.faults && (*options.faults < 0 || *options.faults > faults_max))
        return base::invalid_argument(msg("faults: must be from 0 to %1", faults_max));
    if (options.colocated && options.faults.value_or(0) == 0) return base::invalid_argument(msg("colocated: requires a fault-tolerant cluster; set faults to 1 or 2"));
    if (!options.accept_loss.empty() && options.accept_note.reason.empty())
        return base::invalid_argument(msg("reason: required, because %1 cannot recover the lost records afterwards", options.accept_loss.front().name()));
    if (options.memory_mb < memory_mb_min) return base::invalid_argument(msg("memory: must be at least %1 MB", memory_mb_min));
    if (options.prepare_timeout_ms < 1) return base::invalid_argument(msg("prepare timeout: must be at least 1 ms"));
    if (options.bench_accounts > 10'000'000) return base::invalid_argument(msg("bench accounts: at most 10,000,000 per participant"));
    return base::Ok{};
}

events::ClusterShape make_shape(const ClusterOptions& options, int participants, int faults) {
    events::ClusterShape shape;
    shape.name = options.name;
    shape.environment = options.environment;
    shape.coordinator = base::NodeId::of("T");
    shape.protocol = options.protocol.value_or(events::ProtocolChoice{});
    using Shape = events::ClusterShape;
    shape.members.push_back({shape.coordinator, "Coordinator", ""});
    for (int i = 0; i < participants; ++i) {
        const Bank& bank = banks[static_cast<std::size_t>(i)];
        shape.members.push_back({participant_id(i), bank.title, bank.bic, options.colocated && i < 2 * faults ? Shape::both : Shape::by_place});
    }
    for (int i = 2; i <= 2 * faults + 1 && !options.colocated; ++i)
        shape.members.push_back({manager_id(i), "Manager " + std::to_string(i), "", events::ClusterShape::manager});
    for (auto& member : shape.members)
        if (const auto address = options.accounts.find(member.node); address != options.accounts.end()) member.accounts = address->second;
    return shape;
}

std::vector<events::AccountLine> first_accounts(const ClusterOptions& options, base::NodeId participant) {
    std::vector<events::AccountLine> lines;
    const std::string name = participant.name();
    const int index = name[0] - 'A';
    if (options.story_accounts) {
        for (const auto& entry : base::demo_accounts)
            if (name == entry.node) lines.push_back({entry.account, entry.holder, base::Currency::of(entry.currency), entry.posted_minor, -1});
        if (index >= 3) {
            const Bank& bank = banks[static_cast<std::size_t>(index)];
            lines.push_back({base::made_up_iban(bank.bic, 471500 + static_cast<std::uint64_t>(index) * 100), std::string(bank.title) + " customers", base::Currency::of("EUR"), 500000, -1});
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
