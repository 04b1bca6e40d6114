// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/examine.h"

#include <sys/stat.h>

#include <cstring>
#include <filesystem>
#include <fstream>

#include "storage/tables/record_reader.h"
#include "storage/tables/recovery.h"
#include "storage/tables/schema.h"

namespace indoubt::storage {

namespace {

bool holds_something(const std::string& path) {
    struct stat status {};
    return ::stat(path.c_str(), &status) == 0 && status.st_size > 0;
}

base::Error strangers(const std::string& path, const std::string& why) {
    return base::data_loss("the database " + path + " and the write-ahead log " + path + "-wal beside it do not belong together: " + why +
                           "; " + put_back(path));
}

std::int64_t size_of(const std::string& path) {
    struct stat status {};
    return ::stat(path.c_str(), &status) == 0 ? static_cast<std::int64_t>(status.st_size) : 0;
}

// Behind the frames of today the file may hold some of before it was last begun anew: they bear another salt, and nobody reads them.
std::int64_t frames_of(const std::string& path, std::int64_t page) {
    constexpr std::size_t header = 32, frame_header = 24, salt = 8;
    constexpr std::streamoff salt_in_header = 16, salt_in_frame = 8;
    std::ifstream log(path + "-wal", std::ios::binary);
    char wanted[salt] = {}, found[salt] = {};
    if (!log.seekg(salt_in_header).read(wanted, salt)) return 0;
    const auto size = static_cast<std::streamoff>(frame_header) + page;
    for (std::int64_t frames = 0;; ++frames)
        if (!log.seekg(static_cast<std::streamoff>(header) + frames * size + salt_in_frame).read(found, salt) ||
            std::memcmp(found, wanted, salt) != 0)
            return frames;
}

// Each page that the log speaks of stands in the database or in a frame of its write-ahead log. SQLite finds out only when it folds them.
base::Result<> check_pages(const std::string& path, Connection& together) {
    const auto pages = together.number("PRAGMA page_count"), page = together.number("PRAGMA page_size");
    if (!pages.ok() || !page.ok() || *page <= 0) return base::Ok{};
    const std::int64_t there = size_of(path) / *page, frames = frames_of(path, *page);
    if (*pages <= there + frames) return base::Ok{};
    return strangers(path, std::to_string(*pages - there) + " pages are missing in the database, and the write-ahead log has at most " +
                               std::to_string(frames));
}

// What the database holds alone is a beginning of what it holds together with its own write-ahead log, which adds records without a gap. A
// power cut in the midst of folding leaves a database that says nothing alone; then the records themselves have to show it.
base::Result<> check_pair(const std::string& path, Connection& together) {
    if (auto complete = check_pages(path, together); !complete.ok()) return complete;
    auto alone = Connection::open(path, Connection::Mode::alone, nullptr);
    if (!alone.ok()) return base::Ok{};
    const auto before = alone->number("SELECT max(lsn) FROM records");
    if (!before.ok()) return base::Ok{};
    const auto after = together.number("SELECT max(lsn) FROM records");
    if (!after.ok()) return strangers(path, "with it nothing can be read, without it " + std::to_string(*before) + " records");
    if (*before > *after) {
        const auto newest = read_records(*alone, static_cast<std::uint64_t>(*before), 1);
        if (!newest.ok() || newest->empty()) return base::Ok{};
        return strangers(path,
                         "it would take the database from record " + std::to_string(*before) + " back to record " + std::to_string(*after));
    }
    const auto added = records_after(together, static_cast<std::uint64_t>(*before));
    if (added.ok() && *added == static_cast<std::uint64_t>(*after - *before)) return base::Ok{};
    return strangers(path, "between record " + std::to_string(*before) + ", where the database ends, and record " + std::to_string(*after) +
                               ", where the log ends, some are missing");
}

// Records can be whole while other pages are of another day. SQLite finds out when it folds the log, and that changes files: so it is tried
// on copies first. Where the file beside the log remembers the database, they are most likely a pair, and only a small one is worth the
// time: that file can have been put back, too.
constexpr std::int64_t small_enough_to_try = 64 << 20;
base::Result<> fold(const std::string& path) {
    auto log = Connection::open(path, Connection::Mode::existing, nullptr);
    if (!log.ok()) return log.error();
    auto schema = prepare_schema(*log);
    if (!schema.ok()) return schema.error();
    for (const char* step : {"PRAGMA wal_checkpoint(RESTART)", "SELECT count(*) FROM records", "SELECT count(*) FROM blocks"})
        if (auto done = log->number(step); !done.ok()) return done.error();
    log->close(false);
    return base::Ok{};
}
base::Result<> check_folding(const std::string& path, bool remembered) {
    namespace fs = std::filesystem;
    const std::string trial = path + ".trial";
    const auto remove_trial = [&trial] {
        std::error_code ignored;
        for (const char* end : {"", "-wal", "-shm"}) fs::remove(trial + end, ignored);
    };
    remove_trial();
    std::error_code error;
    if (fs::copy_file(path, trial, error)) fs::copy_file(path + "-wal", trial + "-wal", error);
    base::Result<> folded = error ? base::Result<>(base::unavailable(error.message())) : fold(trial);
    remove_trial();
    if (folded.ok()) return folded;
    if (folded.error().code == base::ErrorCode::data_loss) return strangers(path, "its pages do not fit those of the database");
    if (remembered) return base::Ok{};  // a full disk, say, tells nothing of these files
    return base::unavailable("cannot try on a copy whether " + path +
                             " and its write-ahead log belong together: " + folded.error().message);
}

}  // namespace

std::string put_back(const std::string& path) {
    const std::string name = std::filesystem::path(path).filename().string();
    return "nothing was changed. " + name + ", " + name + "-wal and " + name +
           ".lock belong together: move those that are here aside, and put back from one copy all that it has of them";
}

std::string what_is_lost(const std::string& path, bool was_made) {
    if (!was_made) return {};
    struct stat status {};
    const bool there = ::stat(path.c_str(), &status) == 0;
    return there && status.st_size > 0
               ? ""
               : std::string("the database ") + path + (there ? " is empty" : " is missing") + ", but this node has written records";
}

std::string what_is_older(const std::string& path, std::uint64_t last, std::uint64_t durable) {
    if (last >= durable) return {};
    return "the database " + path + " ends at record " + std::to_string(last) + ", but record " + std::to_string(durable) +
           " was durable: its write-ahead log " + path + "-wal was removed, cut or damaged, or an old copy was put back";
}

std::string what_is_copied(const std::string& path, std::uint64_t last, std::uint64_t durable) {
    if (last >= durable) return {};
    return "the files of " + path + " are a copy that was made while the node wrote them: its log ends at record " + std::to_string(last) +
           ", and record " + std::to_string(durable) +
           " was written before the copy was done. What the logs of such a copy say of each other does not fit: a payment can be booked at "
           "one node and unknown at another. `indoubtctl backup` "
           "makes copies that fit";
}

base::Result<Examined> examine(const std::string& path, bool remembered) {
    Examined found;
    const bool logged = found.logged = holds_something(path + "-wal");
    if (!holds_something(path)) {
        if (!logged) return found;
        return base::data_loss("the database " + path + " is missing or empty, and the write-ahead log " + path +
                               "-wal is there, with records that belong to it; " + put_back(path));
    }
    if (holds_something(path + "-journal")) return found;  // it was being made when its node ended: SQLite takes that back by itself
    auto connection = Connection::open(path, Connection::Mode::untouched, nullptr);
    if (!connection.ok()) return connection.error();
    const auto version = connection->number("PRAGMA user_version");
    if (!version.ok()) return version.error();
    if (*version == 0) return found;  // new, of another program, or without checksums: whoever prepares the schema tells them apart
    if (auto known = check_schema(*connection); !known.ok()) return known.error();
    if (logged)
        if (auto fits = check_pair(path, *connection); !fits.ok()) return fits.error();
    auto recovered = recover(*connection, found.remarks);
    if (!recovered.ok()) return recovered.error();
    if (logged && (!remembered || size_of(path) + size_of(path + "-wal") <= small_enough_to_try))
        if (auto whole = check_folding(path, remembered); !whole.ok()) return whole.error();
    found.recovered = std::move(*recovered);
    found.read = true;
    return found;
}

}  // namespace indoubt::storage
