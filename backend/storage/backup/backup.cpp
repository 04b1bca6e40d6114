// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/backup/backup.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "alerts/rules/book.h"
#include "base/bounded_read.h"
#include "base/disk_limits.h"
#include "base/strings.h"
#include "base/text.h"
#include "messaging/subscriptions/file.h"
#include "net/security/files.h"
#include "net/security/token.h"
#include "storage/disk/directory_files.h"
#include "storage/history/journal_file.h"
#include "storage/log/log_copy.h"

namespace indoubt::backup {

namespace {

constexpr std::size_t beside_bytes_max = 1u << 20;
constexpr int backup_cuts_max = 10;  // A backup that lacks a snapshot is still better than none.

// Copies a settings file, such as the users or the alert rules. Users' tokens remain valid in the copy. The contents are validated only
// when a cluster starts with them. Returns nothing if the file does not exist.
base::Result<std::optional<FileSum>> copy_beside(std::string_view name, const std::filesystem::path& from,
                                                 const std::filesystem::path& to) {
    std::error_code code;
    if (!std::filesystem::exists(from / name, code)) return std::optional<FileSum>();
    const auto content = security::read_private_file(from / name, beside_bytes_max, security::Holds::settings);
    if (!content) return content.error();
    if (auto written = security::write_private_file(to / name, *content); !written) return written.error();
    const auto sum = sum_of(to / name);
    if (!sum) return sum.error();
    return std::optional(*sum);
}

// The restored cluster may run beside the original, so it must neither alert its operators nor publish to its consumers.
base::Result<> copy_disabled(std::string_view name, std::string (*disabled)(const std::string&), const std::filesystem::path& from,
                             const std::filesystem::path& to) {
    std::error_code code;
    if (!std::filesystem::exists(from / name, code)) return base::Ok{};
    const auto content = security::read_private_file(from / name, beside_bytes_max, security::Holds::settings);
    if (!content) return content.error();
    return security::write_private_file(to / name, disabled(*content));
}

// A damaged journal does not prevent the logs from being saved. The manifest names the damage.
base::Result<> save_journal(const Source& source, const std::filesystem::path& directory, Manifest& manifest) {
    const auto from = source.data_directory / storage::journal_file, to = directory / storage::journal_file;
    std::error_code code;
    if (!std::filesystem::exists(from, code)) return base::Ok{};
    if (auto copied = storage::JournalFile::copy(from.string(), to.string(), source.hlc); !copied) {
        if (copied.error().code == base::ErrorCode::resource_exhausted) return copied;
        manifest.journal_damage = copied.error().message.english();
        std::filesystem::remove(to, code);
        return base::Ok{};
    }
    const auto sum = sum_of(to);
    if (!sum) return sum.error();
    manifest.journal = *sum;
    return base::Ok{};
}

// A backup has no journal if that was damaged, or if a released version made it. The next start then records the loss.
base::Result<> put_journal(const Manifest& manifest, const std::filesystem::path& from, const std::filesystem::path& data) {
    if (!manifest.journal) return base::Ok{};
    return storage::JournalFile::copy((from / storage::journal_file).string(), (data / storage::journal_file).string(), manifest.hlc);
}

base::Result<Manifest> save_settings(const Source& source, const std::filesystem::path& directory) {
    Manifest manifest{source.hlc, source.identity, source.name, storage::first_line(source.data_directory / storage::protocol_file), {}};
    for (const auto& [name, sum] :
         {std::pair(std::string_view(storage::users_file), &manifest.people), std::pair(rules::book_file, &manifest.rules),
          std::pair(std::string_view(storage::types_file), &manifest.types),
          std::pair(std::string_view(storage::risk_file), &manifest.risk), std::pair(subscriptions::file_name, &manifest.subscriptions),
          std::pair(std::string_view(storage::configuration_file), &manifest.configuration),
          std::pair(std::string_view(storage::feed_key_file), &manifest.feed_key)}) {
        const auto copied = copy_beside(name, source.data_directory, directory);
        if (!copied) return copied.error();
        *sum = *copied;
    }
    return manifest;
}

std::string snapshot_file_of(const LogFile& log, const std::filesystem::path& directory) {
    return (directory / (log.node.name() + ".snapshot")).string();
}

base::Error error_at_log(const LogFile& log, const base::Error& error) {
    return base::Error{error.code, "node " + log.node.name() + ": " + error.message, error.reason};
}

base::Result<storage::SnapshotState> set_snapshots_aside(const Source& source, const std::filesystem::path& directory) {
    auto all = storage::SnapshotState::current;
    for (const LogFile& log : source.logs) {
        const auto state = storage::set_snapshot_aside(log.path, source.hlc, snapshot_file_of(log, directory));
        if (!state) return error_at_log(log, state.error());
        if (*state == storage::SnapshotState::replaced) all = *state;
    }
    return all;
}

base::Result<Manifest> save_logs(const Source& source, Manifest manifest, const std::filesystem::path& directory,
                                 const Progress& progress) {
    std::error_code ignored;
    std::uint64_t before = 0;
    for (const LogFile& log : source.logs) {
        SavedLog saved;
        saved.node = log.node;
        const auto on_progress = [&](std::uint64_t records) { return !progress || progress(before + records); };
        const std::string snapshot_file = snapshot_file_of(log, directory);
        const auto copy = storage::copy_log(log.path, source.hlc, (directory / saved.file()).string(), on_progress, snapshot_file);
        if (!copy) return error_at_log(log, copy.error());
        std::filesystem::remove(snapshot_file, ignored);
        before += copy->last_lsn;
        saved.last_lsn = copy->last_lsn;
        saved.last_life = copy->last_life;
        saved.damage = copy->damage;
        saved.written_lsn = copy->written_lsn;
        if (saved.damage.empty() || saved.last_lsn > 0) {
            const auto sum = sum_of(directory / saved.file());
            if (!sum) return sum.error();
            saved.bytes = sum->bytes;
            saved.checksum = sum->checksum;
        } else {
            std::filesystem::remove(directory / saved.file(), ignored);
        }
        manifest.logs.push_back(saved);
    }
    if (std::none_of(manifest.logs.begin(), manifest.logs.end(), [](const SavedLog& log) { return log.saved(); }))
        return base::data_loss(base::verbatim("no log can be read: " + base::join(manifest.logs, ". ", &SavedLog::damage)));
    if (auto saved = save_journal(source, directory, manifest); !saved) return saved.error();
    if (auto written = security::write_private_file(directory / storage::manifest_file, text(manifest)); !written) return written.error();
    return manifest;
}

base::Result<Manifest> copy_all(Source source, const Cut& cut, const std::filesystem::path& directory, const Progress& progress) {
    for (int cuts = 1;; ++cuts) {
        // The settings come first, because they must match the digests in the logs at the time of the cut.
        auto manifest = save_settings(source, directory);
        if (!manifest) return manifest;
        const auto snapshots = set_snapshots_aside(source, directory);
        if (!snapshots) return snapshots.error();
        if (*snapshots == storage::SnapshotState::current || cuts == backup_cuts_max)
            return save_logs(source, std::move(*manifest), directory, progress);
        clear(directory);
        auto later = cut();
        if (!later) return later.error();
        source = std::move(*later);
    }
}

// Copies one saved log into the data directory, verifies the copy and prepares it for a start.
base::Result<> put_log(const std::filesystem::path& from, const SavedLog& log, const std::filesystem::path& data, std::uint64_t random) {
    const std::filesystem::path database = data / (log.node.name() + ".db");
    const auto adopt = [&] {
        const std::uint64_t written = log.damage.empty() ? log.last_lsn : log.written_lsn;
        return storage::adopt_log(database.string(), written, storage::copied_life(log.last_life, random));
    };
    if (!log.saved()) return adopt();
    std::error_code code;
    std::filesystem::copy_file(from / log.file(), database, code);
    if (code) {
        const Text no_room = base::no_room(code.value());
        return base::Error{base::ErrorCode::resource_exhausted,
                           "cannot write " + database.string() + ": " + (no_room.empty() ? base::verbatim(code.message()) : no_room)};
    }
    std::filesystem::permissions(database, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write, code);
    const auto sum = sum_of(database);
    if (!sum) return sum.error();
    if (sum->bytes != log.bytes || sum->checksum != log.checksum)
        return base::data_loss(base::verbatim(database.string() + " does not match what was written; the disk may be faulty"));
    return adopt();
}

base::Result<> put_service_files(const Manifest& manifest, const std::filesystem::path& directory, const std::filesystem::path& data,
                                 bool replaces) {
    if (auto made = security::make_private_directory(data); !made) return made;
    if (auto put = put_journal(manifest, directory, data); !put) return put;
    for (const auto& [name, saved] :
         {std::pair(storage::users_file, manifest.people), std::pair(storage::configuration_file, manifest.configuration),
          std::pair(storage::risk_file, manifest.risk), std::pair(storage::types_file, manifest.types),
          std::pair(storage::feed_key_file, manifest.feed_key)})
        if (saved)
            if (auto copied = copy_beside(name, directory, data); !copied) return copied.error();
    const auto unchanged = +[](const std::string& content) { return content; };
    if (auto copied = copy_disabled(rules::book_file, replaces ? unchanged : rules::with_channels_off, directory, data); !copied)
        return copied;
    if (auto copied = copy_disabled(subscriptions::file_name, replaces ? unchanged : subscriptions::with_all_paused, directory, data);
        !copied)
        return copied;
    if (!manifest.protocol.empty())
        if (auto kept = security::write_private_file(data / storage::protocol_file, manifest.protocol + "\n"); !kept) return kept;
    return base::Ok{};
}

}  // namespace

base::Result<> make_empty(const std::filesystem::path& directory) {
    std::error_code code;
    if (std::filesystem::exists(directory, code) && !std::filesystem::is_directory(directory, code))
        return base::failed_precondition(msg("%1 is a file; specify a new or empty directory", directory.string()));
    if (std::filesystem::exists(directory, code) && !security::is_unused_directory(directory))
        return base::failed_precondition(
            msg("the directory %1 is not empty and will not be overwritten; specify a new or empty directory", directory.string()));
    return security::make_private_directory(directory);
}

void clear(const std::filesystem::path& directory) {
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator(directory, ignored))
        if (entry.path().filename() != security::lost_and_found) std::filesystem::remove_all(entry.path(), ignored);
}

base::Result<Manifest> back_up(const Cut& cut, const std::filesystem::path& directory, const Progress& progress) {
    auto source = cut();
    if (!source) return source.error();
    if (auto made = make_empty(directory); !made) return made.error();
    auto manifest = copy_all(std::move(*source), cut, directory, progress);
    if (!manifest) clear(directory);
    return manifest;
}

base::Result<Manifest> back_up(const Source& source, const std::filesystem::path& directory, const Progress& progress) {
    return back_up([&source]() -> base::Result<Source> { return source; }, directory, progress);
}

bool is_backup(const std::filesystem::path& directory) {
    std::error_code code;
    return std::filesystem::exists(directory / storage::manifest_file, code);
}

std::vector<LogFile> logs_of(const Manifest& manifest, const std::filesystem::path& directory) {
    std::vector<LogFile> files;
    for (const SavedLog& log : manifest.logs) files.push_back({log.node, log.saved() ? (directory / log.file()).string() : "", log.damage});
    return files;
}

base::Result<Manifest> check_backup(const std::filesystem::path& directory) {
    if (!is_backup(directory))
        return base::data_loss(
            msg("there is no backup in %1: the file %2 is missing; the backup did not finish, or this is the wrong directory",
                directory.string(), storage::manifest_file));
    constexpr std::size_t manifest_bytes_max = std::size_t{1} << 20;
    const auto text = base::read_file((directory / storage::manifest_file).string(), manifest_bytes_max);
    if (!text) return base::data_loss(text.error().message);
    auto manifest = parse_manifest(*text);
    if (!manifest) return base::Error{manifest.error().code, directory.string() + ": " + manifest.error().message, manifest.error().reason};
    for (const SavedLog& log : manifest->logs) {
        if (!log.saved()) continue;
        const auto file = directory / log.file();
        const auto sum = sum_of(file);
        if (!sum) return base::data_loss("the backup is incomplete: " + sum.error().message);
        if (sum->bytes != log.bytes || sum->checksum != log.checksum)
            return base::data_loss(msg("the backup is damaged: %1 has changed since it was written; use another backup", file.string()));
    }
    for (const auto& [name, written] :
         {std::pair(std::string_view(storage::users_file), manifest->people), std::pair(rules::book_file, manifest->rules),
          std::pair(std::string_view(storage::types_file), manifest->types),
          std::pair(std::string_view(storage::risk_file), manifest->risk), std::pair(subscriptions::file_name, manifest->subscriptions),
          std::pair(std::string_view(storage::journal_file), manifest->journal),
          std::pair(std::string_view(storage::configuration_file), manifest->configuration),
          std::pair(std::string_view(storage::feed_key_file), manifest->feed_key)}) {
        if (!written) continue;
        const auto file = directory / name;
        const auto sum = sum_of(file);
        if (!sum) return base::data_loss("the backup is incomplete: " + sum.error().message);
        if (*sum != *written)
            return base::data_loss(msg("the backup is damaged: %1 has changed since it was written; use another backup", file.string()));
    }
    return manifest;
}

base::Result<Manifest> restore(const std::filesystem::path& directory, const std::filesystem::path& data,
                               const std::optional<HostPart>& host, const Progress& progress) {
    auto manifest = check_backup(directory);
    if (!manifest) return manifest;
    const auto random = security::make_identity();
    if (!random) return random.error();
    if (auto made = make_empty(data); !made) return made.error();
    const auto fill = [&]() -> base::Result<> {
        if (auto begun = security::write_private_file(data / storage::restored_file, std::string(storage::restoring_word) + "\n"); !begun)
            return begun;
        std::uint64_t records = 0;
        for (const SavedLog& log : manifest->logs) {
            if (host && std::ranges::count(host->nodes, log.node) == 0) continue;
            if (auto put = put_log(directory, log, data, *random); !put) return put;
            if (progress && !progress(records += log.last_lsn)) return base::unavailable(msg("the request was cancelled"));
        }
        if (!host || host->gateway)
            if (auto put = put_service_files(*manifest, directory, host ? data / "gateway" : data, host && host->replaces); !put)
                return put;
        if (host)
            if (auto finished = host->finish(); !finished) return finished;
        if (std::error_code code; host && host->replaces && std::filesystem::remove(data / storage::restored_file, code)) return base::Ok{};
        // The second line lets the machine's note distinguish two restores of one backup.
        return security::write_private_file(
            data / storage::restored_file,
            std::to_string(manifest->hlc) + " " + manifest->name + "\n" + std::to_string(*random) + "\n" + storage::acceptance_word + "\n");
    };
    if (auto filled = fill(); !filled) {
        clear(data);
        return filled.error();
    }
    return manifest;
}

}  // namespace indoubt::backup
