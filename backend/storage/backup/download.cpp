// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/backup/download.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <cstring>

#include "base/text.h"
#include "net/security/files.h"
#include "storage/backup/backup.h"
#include "storage/disk/directory_files.h"

namespace indoubt::backup {
namespace {

bool is_plain_file_name(const std::string& name) {
    return !name.empty() && name.front() != '.' &&
           std::ranges::all_of(name, [](unsigned char c) { return std::isalnum(c) != 0 || c == '.' || c == '-' || c == '_'; });
}

base::Result<> append_durably(const std::filesystem::path& path, std::string_view content) {
    const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_DSYNC | O_CLOEXEC, 0600);
    int error = file < 0 ? errno : 0;
    while (error == 0 && !content.empty()) {
        if (const ssize_t written = ::write(file, content.data(), content.size()); written >= 0)
            content.remove_prefix(static_cast<std::size_t>(written));
        else if (errno != EINTR)
            error = errno;
    }
    if (file >= 0) ::close(file);
    if (error == 0) return base::Ok{};
    return base::Error{base::ErrorCode::resource_exhausted, base::verbatim("cannot write " + path.string() + ": " + std::strerror(error))};
}

}  // namespace

base::Result<Manifest> download(const std::filesystem::path& directory, const std::function<base::Result<>(const TakePart&)>& fetch) {
    if (auto made = make_empty(directory); !made) return made.error();
    std::string manifest;
    auto stored = fetch([&](const std::string& file, std::string_view content) -> base::Result<> {
        if (!is_plain_file_name(file)) return base::data_loss(base::verbatim("the gateway sent a file with an invalid name"));
        if (file != storage::manifest_file) return append_durably(directory / file, content);
        manifest += content;
        return base::Ok{};
    });
    if (stored) stored = security::write_private_file(directory / storage::manifest_file, manifest);  // This also syncs the directory.
    auto checked = stored ? check_backup(directory) : base::Result<Manifest>(stored.error());
    if (!checked) clear(directory);
    return checked;
}

}  // namespace indoubt::backup
