// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/mapping.h"

#include <sstream>

#include "base/bounded_read.h"
#include "base/charset.h"
#include "base/hash.h"
#include "payments/files/text.h"

namespace indoubt::workload {

Mapping::Mapping(const events::ClusterShape& shape) : m_shape(shape) {
    for (const auto& member : shape.members) {
        if (!shape.participates(member.node)) continue;  // managers keep no accounts
        m_participants.push_back(member.node);
        if (member.accounts.empty()) m_ledgers.push_back(member.node);
        else m_external.insert(member.node);
        if (!member.bic.empty()) m_banks.emplace(bank_code(member.bic), member.node);
    }
}

base::Result<base::NodeId> Mapping::participant(std::string_view name) const {
    std::vector<Text> known;
    for (base::NodeId node : m_participants) {
        if (node.name() == name) return node;
        known.push_back(base::verbatim(node.name()));
    }
    return base::invalid_argument(msg("unknown participant \"%1\"; the participants are %2", name.substr(0, 16), base::join(known)));
}

base::Result<> Mapping::read(std::string_view text) {
    auto decoded = base::decode_unicode(text);
    if (!decoded) return decoded.error();
    std::string& lines = *decoded;
    for (std::size_t at = 0; at < lines.size(); ++at)
        if (lines[at] == '\r' && lines[at + 1] != '\n') lines[at] = '\n';
    std::istringstream in{lines};
    std::string line;
    for (int number = 1; std::getline(in, line); ++number) {
        const auto rejected = [number](const Text& why) { return base::invalid_argument(msg("mapping, line %1: %2", number, why)); };
        const std::string rule = collapse(std::string_view(line).substr(0, line.find('#')));
        if (rule.empty()) continue;
        const std::size_t equals = rule.find('=');
        if (equals == rule.npos)
            return rejected(msg("\"%1\" is not a rule; write BIC=NODE, or default=hash, default=NODE or default=refuse", rule.substr(0, 40)));
        const std::string key = collapse(rule.substr(0, equals)), value = collapse(rule.substr(equals + 1));
        if (key == "default" && (value == "hash" || value == "refuse")) {
            m_default = value == "hash" ? Default::hash : Default::refuse;
            continue;
        }
        const auto node = participant(value);
        if (!node) return rejected(node.error().message);
        if (key == "default") {
            m_default = Default::node;
            m_default_node = *node;
        } else if (base::looks_like_bank(key)) {
            m_banks[bank_code(key)] = *node;
        } else {
            return rejected(msg("\"%1\" is not a valid BIC (8 or 11 characters)", key.substr(0, 40)));
        }
    }
    return base::Ok{};
}

base::Result<> Mapping::read_file(const std::string& path) {
    constexpr std::size_t mapping_bytes_max = std::size_t{4} << 20;
    const auto text = base::read_file(path, mapping_bytes_max);
    if (!text) return text.error();
    return read(*text);
}

Mapping::Key Mapping::key_of(const events::Party& party) { return {party.account, bank_code(party.bic)}; }

const Mapping::Place* Mapping::placed(const events::Party& party) const {
    const auto found = m_placed.find(key_of(party));
    return found == m_placed.end() ? nullptr : &found->second;
}

bool Mapping::maps_bank_to(const std::string& bank, base::NodeId node) const {
    const auto found = m_banks.find(bank);
    return found != m_banks.end() && found->second == node;
}

bool Mapping::has_external_bank(const events::Party& party) const {
    const auto found = m_banks.find(bank_code(party.bic));
    return found != m_banks.end() && is_external(found->second);
}

base::NodeId Mapping::possible_external(const events::Party& party) const {
    constexpr std::size_t without_branch = 8;
    const std::string bank = bank_code(party.bic);
    if (m_external.empty() || m_default != Default::hash || m_banks.contains(bank)) return {};
    // A national bank code cannot be compared with the participants' BICs.
    if (!base::looks_like_bic(bank)) return *m_external.begin();
    const auto head_office = m_banks.find(bank.substr(0, without_branch));
    return head_office != m_banks.end() && is_external(head_office->second) ? head_office->second : base::NodeId();
}

std::optional<base::NodeId> Mapping::node_of(const events::Party& party) const {
    const std::string bank = bank_code(party.bic);
    const auto found = bank.empty() ? m_banks.end() : m_banks.find(bank);
    if ((found == m_banks.end() && m_default == Default::refuse) || m_participants.empty()) return std::nullopt;
    if (const Place* known = placed(party); known && !known->node.empty()) return known->node;
    if (found != m_banks.end()) return found->second;
    if (m_default == Default::node) return m_default_node;
    if (m_ledgers.empty()) return std::nullopt;
    const std::uint64_t hash = base::Hasher().add(bank.empty() ? std::string_view(party.account) : std::string_view(bank)).value();
    return m_ledgers[hash % m_ledgers.size()];
}

}  // namespace indoubt::workload
