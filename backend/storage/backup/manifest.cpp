// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/backup/manifest.h"

#include <algorithm>
#include <fstream>
#include <sstream>
#include <utility>

#include "base/encoding.h"
#include "base/reason_code.h"
#include "base/text.h"
#include "storage/disk/directory_files.h"
#include "wire/checksum.h"

namespace indoubt::backup {

namespace {

constexpr int version = 1;
constexpr std::size_t read_bytes = 1u << 20;

base::Error damaged(const std::string& why) {
    return base::data_loss(base::verbatim(std::string("the file ") + storage::manifest_file + " is damaged: " + why));
}

std::string on_one_line(std::string words) {
    std::replace(words.begin(), words.end(), '\n', ' ');
    return words;
}

}  // namespace

std::vector<base::NodeId> Manifest::damaged() const {
    std::vector<base::NodeId> nodes;
    for (const SavedLog& log : logs)
        if (!log.damage.empty()) nodes.push_back(log.node);
    return nodes;
}

// The last line is the checksum of those before it.
std::string text(const Manifest& manifest) {
    std::ostringstream out;
    out << "indoubt-backup " << version << "\n";
    out << "cut " << manifest.hlc << "\n";
    out << "identity " << base::hex_number(manifest.identity, 16) << "\n";
    out << "name " << on_one_line(manifest.name) << "\n";
    out << "protocol " << manifest.protocol << "\n";
    for (const SavedLog& log : manifest.logs) {
        out << "log " << log.node.name() << " " << log.last_lsn << " " << log.last_life << " " << log.bytes << " "
            << base::hex_number(log.checksum, 8) << "\n";
        if (!log.damage.empty()) out << "damaged " << log.written_lsn << " " << on_one_line(log.damage) << "\n";
    }
    for (const auto& [name, sum] :
         {std::pair("people ", manifest.people), std::pair("rules ", manifest.rules), std::pair("types ", manifest.types),
          std::pair("journal ", manifest.journal), std::pair("subscriptions ", manifest.subscriptions), std::pair("risk ", manifest.risk),
          std::pair("configuration ", manifest.configuration), std::pair("feed-key ", manifest.feed_key)})
        if (sum) out << name << sum->bytes << " " << base::hex_number(sum->checksum, 8) << "\n";
    if (!manifest.journal_damage.empty()) out << "journal-damaged " << on_one_line(manifest.journal_damage) << "\n";
    const std::string lines = out.str();
    return lines + "end " + base::hex_number(wire::crc32c(lines), 8) + "\n";
}

base::Result<Manifest> parse_manifest(const std::string& text) {
    const std::size_t end = text.rfind("end ");
    if (end == std::string::npos) return damaged("its end is missing");
    std::istringstream lines(text);
    std::string line, word;
    Manifest manifest;
    int found_version = 0;
    std::getline(lines, line);
    std::istringstream first(line);
    if (!(first >> word >> found_version) || word != "indoubt-backup") return damaged("its header is missing");
    if (found_version > version)
        return base::failed_precondition(base::verbatim("the backup was written by a newer version; restore it with that version"),
                                         base::ReasonCode::data_too_new);
    if (text.substr(end) != "end " + base::hex_number(wire::crc32c(text.substr(0, end)), 8) + "\n") return damaged("its checksum is wrong");
    while (std::getline(lines, line)) {
        std::istringstream words(line);
        words >> word;
        if (word == "cut")
            words >> manifest.hlc;
        else if (word == "identity")
            words >> std::hex >> manifest.identity;
        else if (word == "name")
            manifest.name = line.substr(5);
        else if (word == "protocol")
            manifest.protocol = line.substr(9);
        else if (word == "people" || word == "rules" || word == "types") {
            FileSum& sum = (word == "people" ? manifest.people : word == "rules" ? manifest.rules : manifest.types).emplace();
            words >> sum.bytes >> std::hex >> sum.checksum;
        } else if (word == "journal" || word == "subscriptions" || word == "risk") {
            FileSum& sum = (word == "journal" ? manifest.journal : word == "risk" ? manifest.risk : manifest.subscriptions).emplace();
            words >> sum.bytes >> std::hex >> sum.checksum;
        } else if (word == "configuration" || word == "feed-key") {
            FileSum& sum = (word == "feed-key" ? manifest.feed_key : manifest.configuration).emplace();
            words >> sum.bytes >> std::hex >> sum.checksum;
        } else if (word == "journal-damaged") {
            std::getline(words >> std::ws, manifest.journal_damage);
        } else if (word == "log") {
            SavedLog log;
            std::string name;
            words >> name >> log.last_lsn >> log.last_life >> log.bytes >> std::hex >> log.checksum;
            const auto node = base::NodeId::parse(name);
            if (!words || !node) return damaged("the line \"" + line + "\" is invalid");
            log.node = *node;
            manifest.logs.push_back(log);
        } else if (word == "damaged" && !manifest.logs.empty()) {  // refers to the preceding log
            words >> manifest.logs.back().written_lsn >> std::ws;
            std::getline(words, manifest.logs.back().damage);
        }
    }
    if (manifest.logs.empty()) return damaged("it lists no logs");
    return manifest;
}

base::Result<FileSum> sum_of(const std::filesystem::path& file) {
    std::ifstream in(file, std::ios::binary);
    if (!in) return base::not_found(base::verbatim("no such file: " + file.string()));
    FileSum sum;
    std::string bytes(read_bytes, '\0');
    while (in) {
        in.read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
        const auto got = static_cast<std::size_t>(in.gcount());
        sum.checksum = wire::crc32c(std::string_view(bytes).substr(0, got), sum.checksum);
        sum.bytes += got;
    }
    if (in.bad()) return base::data_loss(base::verbatim("an I/O error occurred while reading " + file.string()));
    return sum;
}

}  // namespace indoubt::backup
