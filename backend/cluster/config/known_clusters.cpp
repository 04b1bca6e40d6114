// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/config/known_clusters.h"

#include <cstdlib>

#include "base/hash.h"
#include "base/text.h"
#include "net/security/files.h"
#include "net/security/registry.h"
#include "storage/disk/directory_files.h"

namespace indoubt::cluster {

static std::filesystem::path note_about(const std::filesystem::path& data) {
    std::error_code code;
    const std::string path = (std::filesystem::absolute(data, code).lexically_normal() / "").string();
    const char* state = std::getenv("XDG_STATE_HOME");
    const auto directory = state && *state == '/' ? std::filesystem::path(state) / "indoubt" : security::home_directory();
    return directory / "clusters" / std::to_string(base::digest128(path).low);
}

base::Result<> remember_cluster(const std::filesystem::path& data, const events::ClusterShape& shape) {
    const auto note = note_about(data);
    if (shape.environment != "production") {
        std::error_code ignored;
        std::filesystem::remove(note, ignored);
        return base::Ok{};
    }
    if (storage::first_line(note) == shape.name) return base::Ok{};
    for (const auto& directory : {note.parent_path().parent_path(), note.parent_path()})
        if (auto made = security::make_private_directory(directory); !made) return made;
    return security::write_private_file(note, shape.name + "\n" + data.string() + "\n");
}

base::Result<> check_no_known_cluster_is_missing(const std::filesystem::path& data) {
    const auto note = note_about(data);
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

}  // namespace indoubt::cluster
