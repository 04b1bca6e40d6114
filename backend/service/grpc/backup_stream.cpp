// SPDX-License-Identifier: GPL-3.0-or-later
// DownloadBackup: makes an ordinary backup of a gateway's mirrors in its data directory, sends the files and removes them.
#include <filesystem>
#include <fstream>

#include "service/grpc/handlers.h"
#include "service/grpc/paced_stream.h"
#include "service/history/journal.h"
#include "storage/backup/backup.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {
namespace {

using BackupStream = PacedStream<v1::DownloadBackupReply>;
constexpr std::size_t backup_part_bytes = 1u << 20;
constexpr std::uintmax_t backup_reserve_mb = 128;

// The host's nodes write to the same disk, and stop if it fills up.
Result<> check_backup_space(const backup::Source& source) {
    std::error_code code;
    std::uintmax_t bytes = 0;
    for (const auto& log : source.logs)
        for (const char* ending : {"", "-wal"})
            if (const auto size = std::filesystem::file_size(log.path + ending, code); !code) bytes += size;
    const std::uintmax_t needed_mb = (bytes >> 20) + backup_reserve_mb;
    const auto space = std::filesystem::space(source.data_directory, code);
    if (code || (space.available >> 20) >= needed_mb) return base::Ok{};
    return base::Error{base::ErrorCode::resource_exhausted,
                       msg("the gateway needs %1 MB of free space in %2 to prepare a backup", needed_mb, source.data_directory.string())};
}

Result<> send_backup_file(const std::filesystem::path& path, const BackupStream::Send& send) {
    std::ifstream file(path, std::ios::binary);
    v1::DownloadBackupReply part;
    part.set_file(path.filename().string());
    std::string& content = *part.mutable_content();
    while (!file.eof()) {
        content.resize(backup_part_bytes);
        if (!file.read(content.data(), static_cast<std::streamsize>(content.size())) && !file.eof())
            return base::data_loss(msg("the gateway cannot read %1", path.string()));
        content.resize(static_cast<std::size_t>(file.gcount()));
        if (!send(part)) return base::unavailable(msg("the download was interrupted"));
    }
    return base::Ok{};
}

Result<backup::Source> cut_mirrors(Host& host) {
    const auto cut = host.cut_logs();
    if (!cut) return cut.error();
    host.journal().sync();
    const ClusterFacts& facts = host.facts();
    backup::Source source{facts.data_directory, {}, *cut, facts.shape.identity, facts.shape.name};
    for (const NodeFacts& node : host.nodes()) source.logs.push_back({node.node, host.data_file(node.node.name() + ".db")});
    if (auto fits = check_backup_space(source); !fits) return fits.error();
    return source;
}

Result<> send_backup(Host& host, const std::filesystem::path& directory, const BackupStream::Send& send) {
    if (const auto made = backup::back_up([&host] { return cut_mirrors(host); }, directory, {}); !made) return made.error();
    std::error_code ignored;  // The client checks the files against the manifest.
    for (const auto& entry : std::filesystem::directory_iterator(directory, ignored))
        if (entry.path().filename() != storage::manifest_file)
            if (auto sent = send_backup_file(entry.path(), send); !sent) return sent;
    return send_backup_file(directory / storage::manifest_file, send);
}

}  // namespace

grpc::ServerWriteReactor<v1::DownloadBackupReply>* make_backup_stream(Host& host, Worker& worker, grpc::CallbackServerContext& context) {
    return new BackupStream(worker, context, [&host, &context](const BackupStream::Send& send) -> Result<> {
        if (context.IsCancelled()) return base::unavailable(msg("the download was interrupted"));
        const std::filesystem::path directory = host.data_file("outgoing-backup");
        std::error_code ignored;
        std::filesystem::remove_all(directory, ignored);  // left behind by a crash
        auto sent = send_backup(host, directory, send);
        std::filesystem::remove_all(directory, ignored);
        return sent;
    });
}

}  // namespace indoubt::operators
