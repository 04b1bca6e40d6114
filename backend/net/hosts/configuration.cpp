// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/hosts/configuration.h"

#include <algorithm>
#include <array>
#include <set>

#include "base/account_number.h"
#include "base/plain_text.h"
#include "base/strings.h"
#include "base/time_zone.h"
#include "base/utf8.h"
#include "engine/commit/machine.h"

namespace indoubt::hosts {
namespace {

using base::limits::participants_max, base::limits::text_bytes_max;

constexpr std::size_t bank_name_bytes_max = 140;
// A call to external accounts has 5 s, in which it may wait for a queue and then for a lock.
constexpr std::int64_t external_lock_timeout_ms_max = 2000;

constexpr std::array<std::pair<const char*, const char*>, participants_max> demo_banks{{
    {"HAFBDEH0XXX", "Hafenbank"},
    {"BLACLUL0XXX", "Banque du Lac"},
    {"KSTLNLA0XXX", "Kestrel Pay"},
    {"FJRDNOO0XXX", "Fjordbanken"},
    {"BTEJPTP0XXX", "Banco Tejo"},
    {"ALPKATW0XXX", "Alpenkasse"},
    {"CLIGITG0XXX", "Cassa Ligure"},
    {"ISLCESM0XXX", "Isla Credit"},
    {"BLTTEEH0XXX", "Baltic Trust"},
    {"WISLPLP0XXX", "Wisla Bank"},
    {"MORACZB0XXX", "Moravska"},
    {"DUNAHUB0XXX", "Duna Bank"},
    {"AEGPGRA0XXX", "Aegean Pay"},
    {"SHANIED0XXX", "Shannon Union"},
    {"HELZCHZ0XXX", "Helvetia Zahl"},
    {"SAIMFIH0XXX", "Saimaa"},
}};

// The position of a participant's letter, or -1.
int participant_index(base::NodeId node) {
    const std::string name = node.name();
    return name.size() == 1 && name[0] >= 'A' && name[0] < 'A' + participants_max ? name[0] - 'A' : -1;
}

Text settings_problem(const Configuration& cluster) {
    if (cluster.name.empty() || cluster.name.size() > text_bytes_max || !base::valid_utf8(cluster.name))
        return msg("name: must be 1 to %1 bytes of UTF-8", text_bytes_max);
    if (!std::set<std::string>{"sandbox", "drill", "test", "production"}.contains(cluster.environment))
        return msg("environment: '%1' is not sandbox, drill, test or production", cluster.environment);
    if (cluster.participants < 1 || cluster.participants > participants_max)
        return msg("participants: must be from 1 to %1", participants_max);
    if (cluster.faults < 0 || cluster.faults > faults_max) return msg("faults: must be from 0 to %1", faults_max);
    if (cluster.colocated && cluster.faults == 0) return msg("colocated: requires a fault-tolerant cluster; set faults to 1 or 2");
    if (cluster.colocated && cluster.participants < 2 * cluster.faults)
        return msg("colocated: each of the %1 additional acceptors or replicas needs a participant node", 2 * cluster.faults);
    if (cluster.prepare_timeout_ms < 1) return msg("prepare timeout: must be at least 1 ms");
    if (cluster.lock_timeout_ms < 1) return msg("lock timeout: must be at least 1 ms");
    if (!cluster.accounts.empty() && cluster.lock_timeout_ms > external_lock_timeout_ms_max)
        return msg("lock timeout: must be at most %1 ms with external accounts", external_lock_timeout_ms_max);
    if (const auto zone = base::check_time_zone(cluster.time_zone); !zone && !cluster.time_zone.empty()) return zone.error().message;
    const auto protocol = commit::find_protocol(cluster.protocol);
    if (!protocol) return msg("protocol: %1", protocol.error().message);
    if (!(*protocol)->payments)
        return msg("protocol: '%1' is a deliberately incorrect protocol for teaching and cannot process payments", cluster.protocol);
    return {};
}

Text banks_problem(const Configuration& cluster) {
    const auto participants = cluster.participant_ids();
    for (const auto& [node, bank] : cluster.banks) {
        if (std::ranges::count(participants, node) == 0)
            return msg("bank %1: there is no such participant; the participants are A to %2", node.name(), participants.back().name());
        if (bank.name.empty() || bank.name.size() > bank_name_bytes_max || !base::valid_utf8(bank.name))
            return msg("bank %1: the name must be 1 to %2 bytes of UTF-8", node.name(), bank_name_bytes_max);
        if (!base::looks_like_bic(bank.bic))
            return msg("bank %1: '%2' is not a BIC, which has 8 or 11 characters, such as COBADEFFXXX", node.name(), bank.bic);
    }
    std::map<std::string, base::NodeId> owners;
    for (const base::NodeId node : participants)
        if (const auto [owner, added] = owners.emplace(base::bank_code(cluster.bank(node).bic), node); !added)
            return msg("banks %1 and %2 have the same BIC, %3", owner->second.name(), node.name(), cluster.bank(node).bic);
    return {};
}

}  // namespace

base::Result<> Configuration::validate() const {
    for (const auto rule : {settings_problem, banks_problem})
        if (Text problem = rule(*this); !problem.empty()) return base::invalid_argument(std::move(problem));
    return base::Ok{};
}

std::vector<base::NodeId> Configuration::participant_ids() const {
    std::vector<base::NodeId> ids;
    ids.reserve(participants_max);
    for (int index = 0; index < participants; ++index) ids.push_back(base::NodeId::of(std::string(1, static_cast<char>('A' + index))));
    return ids;
}

Bank Configuration::bank(base::NodeId participant) const {
    const auto found = banks.find(participant);
    return found == banks.end() ? demo_bank(participant) : found->second;
}

Bank demo_bank(base::NodeId participant) {
    const auto& [bic, name] = demo_banks.at(static_cast<std::size_t>(participant_index(participant)));
    return {bic, name};
}

Bank typed_bank(std::string_view bic, std::string_view name) {
    Bank bank{base::upper(base::plain_text(bic)), base::valid_utf8(name) ? base::plain_text(name) : std::string(name)};
    std::erase(bank.bic, ' ');
    if (bank.bic.size() == 8 && base::looks_like_bic(bank.bic)) bank.bic += "XXX";
    return bank;
}

base::Result<Banks> parse_banks(const std::vector<std::string>& options) {
    Banks banks;
    for (const std::string_view option : options) {
        const std::size_t equals = option.find('='), colon = option.find(':');
        const auto node = base::NodeId::parse(base::plain_text(option.substr(0, equals)));
        if (!node || colon == option.npos || equals > colon)
            return base::invalid_argument(msg("bank: expected NODE=BIC:NAME, such as B=COBADEFFXXX:Commerzbank"));
        if (!banks.emplace(*node, typed_bank(option.substr(equals + 1, colon - equals - 1), option.substr(colon + 1))).second)
            return base::invalid_argument(msg("bank: node %1 is given twice", node->name()));
    }
    return banks;
}

int participants_for(const Banks& banks) {
    int count = Configuration().participants;
    for (const auto& [node, bank] : banks) count = std::max(count, participant_index(node) + 1);
    return count;
}

}  // namespace indoubt::hosts
