// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/salvage.h"

#include <filesystem>

#include "base/text.h"
#include "storage/log/record_copy.h"

namespace indoubt::storage {

base::Result<std::string> salvage(const std::string& path, std::optional<std::int64_t> until_hlc) {
    const std::string fresh = path + ".readable";
    std::error_code code;
    const auto part = copy_readable(path, Connection::Mode::untouched, until_hlc.value_or(ReadablePart::all), fresh);
    if (auto kept = part.ok() ? sync_log(fresh) : base::Result<>(part.error()); !kept.ok()) {
        std::filesystem::remove(fresh, code);
        return kept.error();
    }
    const std::uint64_t last = part->last_lsn;
    const std::string first_name = path + (until_hlc ? ".rehearsed" : ".damaged");
    std::string aside = first_name;
    for (int i = 2; std::filesystem::exists(aside, code); ++i) aside = first_name + "-" + std::to_string(i);
    if (std::filesystem::exists(path, code)) std::filesystem::rename(path, aside, code);
    if (code) return base::Error{base::ErrorCode::permission_denied, msg("cannot rename %1: %2", path, code.message())};
    std::error_code ignored;  // there may be none
    std::filesystem::rename(path + "-wal", aside + "-wal", ignored);
    std::filesystem::remove(path + "-shm", ignored);
    if (last > 0)
        std::filesystem::rename(fresh, path, code);
    else
        std::filesystem::remove(fresh, ignored);
    if (code) return base::Error{base::ErrorCode::permission_denied, msg("cannot rename %1: %2", fresh, code.message())};
    if (until_hlc) return "the records after " + std::to_string(last) + " were dropped; the whole file is kept as " + aside;
    return (last > 0 ? "records 1 to " + std::to_string(last) + " could be read" : "no record could be read") +
           std::string("; the damaged file is kept as ") + aside;
}

}  // namespace indoubt::storage
