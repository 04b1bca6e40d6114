// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/store_claim.h"

#include <algorithm>
#include <array>
#include <iomanip>
#include <sstream>

#include "base/bounded_read.h"
#include "net/security/files.h"

namespace indoubt::cluster {
namespace {

constexpr std::array<std::string_view, 4> claim_words{"none", "new", "claimed", "unchecked"};

std::filesystem::path claim_file(std::filesystem::path log) { return log.replace_extension(".store"); }

}  // namespace

StoreClaim StoreClaim::read(const std::filesystem::path& log) {
    constexpr std::size_t bytes_max = 1 << 16;
    const auto text = base::read_file(claim_file(log), bytes_max);
    std::istringstream in(text ? *text : "");
    std::string word;
    in >> word;
    const auto* const known = std::ranges::find(claim_words, word);
    if (known == claim_words.end()) return {};
    StoreClaim claim{static_cast<Kind>(known - claim_words.begin())};
    if ((in >> std::ws).eof()) return claim;  // Released versions wrote only the word.
    in >> std::quoted(claim.server) >> std::quoted(claim.run) >> std::quoted(claim.journal) >> claim.server_mark >> claim.pruned.lsn >>
        claim.pruned.hlc >> claim.in_step;
    // No server has this mark, so an operator must confirm the right one.
    if (!in) return {.kind = claim.kind, .server = "unknown", .run = "unknown", .server_mark = 1};
    std::size_t rows = 0;
    in >> claim.lineage.until.lsn >> claim.lineage.until.hlc >> rows;
    for (std::string id, version; in >> id >> std::quoted(version);) claim.lineage.versions[id] = version;
    if (claim.lineage.versions.size() != rows) claim.lineage = {};
    return claim;
}

base::Result<> StoreClaim::write(const std::filesystem::path& log) const {
    std::ostringstream out;
    out << claim_words.at(static_cast<std::size_t>(kind)) << '\n'
        << std::quoted(server) << ' ' << std::quoted(run) << ' ' << std::quoted(journal) << ' ' << server_mark << ' ' << pruned.lsn << ' '
        << pruned.hlc << ' ' << in_step << '\n';
    if (!lineage.versions.empty()) out << lineage.until.lsn << ' ' << lineage.until.hlc << ' ' << lineage.versions.size() << '\n';
    for (const auto& [id, version] : lineage.versions) out << id << ' ' << std::quoted(version) << '\n';
    return security::write_private_file(claim_file(log), out.str());
}

}  // namespace indoubt::cluster
