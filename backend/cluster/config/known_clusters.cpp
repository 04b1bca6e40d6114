// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/config/known_clusters.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <optional>
#include <sstream>

#include "base/hash.h"
#include "net/security/files.h"
#include "net/security/registry.h"
#include "storage/disk/directory_files.h"
#include "storage/disk/file_lock.h"
#include "storage/tables/log_reader.h"

namespace indoubt::cluster {
namespace {

std::optional<std::uint64_t> digest_of_restore(const std::filesystem::path& data) {
    std::ifstream file(data / storage::restored_file);
    std::string content;
    if (!std::getline(file, content, '\0')) return std::nullopt;
    return base::digest128(content).low;
}

Text lacks_noted_record(const NotedPosition& noted) {
    return msg("its log lacks record %1 of incarnation %2, which it has written on this machine", noted.lsn, noted.incarnation);
}

struct NotedLogState {
    Text missing;
    bool is_current = false;
    std::optional<std::uint64_t> identity;
};

NotedLogState compare_noted_log(const MachineNote& note, base::NodeId node, const std::string& database) {
    auto reader = storage::LogReader::open(database, storage::LogReader::Beside::nobody);
    const auto last = reader ? reader->last_lsn() : reader.error();
    NotedLogState state;
    if (!last) {  // It is missing, damaged or not yet migrated. Its lock file may still show that it is older.
        const NotedPosition& noted = note.logs.at(node);
        if (storage::FileLock::look(database).incarnation() < noted.incarnation) state.missing = lacks_noted_record(noted);
        return state;
    }
    state.missing = note.missing_from(node, {*last, [&reader](std::uint64_t lsn, std::size_t most) { return reader->read(lsn, most); }});
    state.is_current = state.missing.empty();
    if (const auto first = reader->read(1, 1); first && !first->empty() && first->front().record()->shape)
        state.identity = first->front().record()->shape->identity;
    return state;
}

}  // namespace

std::filesystem::path MachineNote::path_for(const std::filesystem::path& data) {
    std::error_code code;
    const std::string path = (std::filesystem::absolute(data, code).lexically_normal() / "").string();
    return security::state_directory() / "clusters" / std::to_string(base::digest128(path).low);
}

// Released versions wrote only the first two lines, with the cluster's name and the directory.
MachineNote MachineNote::read(const std::filesystem::path& data) {
    MachineNote note;
    std::ifstream file(path_for(data));
    std::string line;
    std::getline(std::getline(file, note.cluster), line);
    while (std::getline(file, line)) {
        std::istringstream words(line);
        std::string kind, name;
        words >> kind;
        if (kind == "identity") words >> note.identity;
        if (kind == "directory") words >> note.directory;
        if (std::uint64_t digest = 0; kind == "restore" && words >> digest) note.restores.insert(digest);
        if (NotedPosition position; kind == "log" && words >> name >> position.incarnation >> position.lsn)
            if (const auto node = base::NodeId::parse(name)) note.logs[*node] = position;
    }
    if (const auto restore = digest_of_restore(data); restore && note.restores.insert(*restore).second) note.logs.clear();
    return note;
}

base::Result<> MachineNote::write(const std::filesystem::path& data) const {
    const auto file = path_for(data);
    for (const auto& folder : {file.parent_path().parent_path(), file.parent_path()})
        if (auto made = security::make_private_directory(folder); !made) return made;
    std::string text = cluster + "\n" + data.string() + "\n";
    text += "identity " + std::to_string(identity) + "\ndirectory " + std::to_string(directory) + "\n";
    for (const std::uint64_t digest : restores) text += "restore " + std::to_string(digest) + "\n";
    for (const auto& [node, position] : logs)
        text += "log " + node.name() + " " + std::to_string(position.incarnation) + " " + std::to_string(position.lsn) + "\n";
    return security::write_private_file(file, text);
}

// A longer log may be of another copy, so the record's incarnation is compared too. A damaged record proves nothing.
Text MachineNote::missing_from(base::NodeId node, const LogRecords& log) const {
    const auto found = logs.find(node);
    if (found == logs.end()) return {};
    const NotedPosition& noted = found->second;
    if (log.last_lsn < noted.lsn) return lacks_noted_record(noted);
    const auto record = log.read(noted.lsn, 1);
    return record && !record->empty() && record->front().incarnation != noted.incarnation ? lacks_noted_record(noted) : Text();
}

base::Result<> check_no_known_cluster_is_missing(const std::filesystem::path& data) {
    const auto note = MachineNote::path_for(data);
    std::error_code code;
    if (!std::filesystem::exists(note, code)) return base::Ok{};
    for (const auto& entry : std::filesystem::directory_iterator(data, code))
        if (const std::string name = entry.path().filename().string(); name.ends_with(".db") || name.ends_with(".db.lock"))
            return base::Ok{};
    return base::failed_precondition(msg(
        "%1 has no logs, but this machine has run the production cluster \"%2\" there. Mount its volume, or restore a backup. To create "
        "a new cluster instead, delete %3",
        data.string(), storage::first_line(note), note.string()));
}

NoteComparison compare_with_note(const std::filesystem::path& data) {
    using Verdict = NoteComparison::Verdict;
    const MachineNote note = MachineNote::read(data);
    NoteComparison comparison{Verdict::current, {}, MachineNote::path_for(data), note.cluster};
    bool has_current = false, has_own = false, has_foreign = false;
    for (const auto& [node, position] : note.logs) {
        const NotedLogState log = compare_noted_log(note, node, (data / (node.name() + ".db")).string());
        const bool is_foreign = log.identity && *log.identity != note.identity;
        has_foreign = has_foreign || is_foreign;
        has_own = has_own || log.identity == note.identity;
        if (is_foreign) continue;  // The start rejects a single log of another cluster.
        has_current = has_current || log.is_current;
        if (!log.missing.empty()) comparison.outdated.push_back({node, log.missing});
    }
    std::error_code code;
    const bool is_host = std::filesystem::exists(data / storage::host_marker, code);  // Its cluster file says which cluster is meant.
    const bool is_replaced = !has_current || note.directory != storage::FileLock::place_of(data.string());
    if (has_foreign && !has_own) {
        comparison.outdated.clear();
        if (!is_host) comparison.verdict = Verdict::another_cluster;
    } else if (!comparison.outdated.empty()) {
        comparison.verdict = is_replaced && !is_host ? Verdict::outdated_directory : Verdict::outdated_logs;
    }
    return comparison;
}

base::Result<> check_not_outdated(const std::filesystem::path& data, const NoteComparison& comparison,
                                  const std::vector<base::NodeId>& accept_loss) {
    if (comparison.verdict == NoteComparison::Verdict::another_cluster)
        return base::failed_precondition(
            msg("%1 has the logs of another cluster than the production cluster \"%2\", which this machine has run there. Mount its "
                "volume. To use these logs instead, delete %3",
                data.string(), comparison.cluster, comparison.note.string()));
    const auto is_accepted = [&](const OutdatedLog& log) { return std::ranges::count(accept_loss, log.node) > 0; };
    if (comparison.verdict != NoteComparison::Verdict::outdated_directory || std::ranges::all_of(comparison.outdated, is_accepted))
        return base::Ok{};
    std::string options;
    for (const OutdatedLog& log : comparison.outdated) options += "--accept-loss " + log.node.name() + " ";
    return base::failed_precondition(
        msg("%1 has older files than the production cluster \"%2\" last used there, so payments and account changes may be missing. Mount "
            "its volume. If the current files are gone, restore a backup, or continue without the later records by adding: %3",
            data.string(), comparison.cluster, options + "--reason TEXT"));
}

}  // namespace indoubt::cluster
