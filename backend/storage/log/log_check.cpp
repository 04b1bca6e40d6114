// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/log_check.h"

#include <cstdlib>
#include <filesystem>

#include "storage/disk/file_lock.h"
#include "storage/log/salvage.h"
#include "storage/tables/examine.h"

namespace indoubt::storage {

base::Result<> check_no_loss(const Text& what, const std::string& path, const FileLock& lock, bool accept_loss, OpenedLog& found) {
    if (what.empty()) return base::Ok{};
    if (!accept_loss) return base::data_loss(msg("%1; %2", what, put_back(path)));
    if (!found.missing) found.missing = MissingRecords{what, lock.durable_lsn()};
    return base::Ok{};
}

base::Result<Examined> check_log(const std::string& path, const FileLock& lock, bool accept_loss, const std::string& trial,
                                 OpenedLog& found) {
    found.remembered = lock.database_was_made();
    if (auto there = check_no_loss(what_is_lost(path, found.remembered), path, lock, accept_loss, found); !there) return there.error();
    auto examined = examine(path, found.remembered, trial);
    if (!examined) return examined;
    const std::uint64_t place = FileLock::place_of(path);
    const bool is_another_file = lock.place() != 0 && lock.place() != place;
    found.copied = lock.place() == FileLock::unstarted_copy ||
                   (examined->logged && is_another_file && lock.place() != FileLock::unstarted_copy_at_rest);
    // Without its lock file, a log cannot show that it is the original.
    found.relocated = (is_another_file && place != 0) || (!found.remembered && examined->recovered.last_lsn > 0);
    if (!examined->read) return examined;
    const std::uint64_t last = examined->recovered.last_lsn;
    const Text what = found.copied ? what_is_copied(path, last, lock.durable_lsn()) : what_is_older(path, last, lock.durable_lsn());
    if (found.copied && !what.empty() && !accept_loss) return base::data_loss(msg("%1; nothing was changed", what));
    if (auto complete = check_no_loss(what, path, lock, accept_loss, found); !complete) return complete.error();
    return examined;
}

base::Result<std::optional<OpenedLog>> inspect_log(const std::string& path) {
    std::error_code code;
    std::string scratch = (std::filesystem::temp_directory_path(code) / "indoubt-doctor-XXXXXX").string();
    if (code || ::mkdtemp(scratch.data()) == nullptr) scratch.clear();
    const FileLock lock = FileLock::look(path);
    OpenedLog found;
    auto examined = check_log(path, lock, false, scratch.empty() ? "" : scratch + "/log", found);
    if (!scratch.empty()) std::filesystem::remove_all(scratch, code);
    if (!examined && examined.error().code == base::ErrorCode::data_loss) return examined.error();
    // A start meets this damage only when it writes.
    if (has_damaged_schema(path))
        return base::data_loss(msg("the header or the schema of the database %1 is damaged; %2", path, put_back(path)));
    if (!examined) return examined.error();
    if (const auto size = std::filesystem::file_size(path, code); !examined->read && !code && size > 0) return std::optional<OpenedLog>();
    found.recovered = std::move(examined->recovered);
    found.last_incarnation = lock.incarnation();
    return std::optional(std::move(found));
}

}  // namespace indoubt::storage
