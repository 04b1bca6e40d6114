// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/disk/file_lock.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string_view>
#include <utility>

#include "base/hash.h"
#include "base/disk_limits.h"
#include "base/reason_code.h"
#include "base/text.h"
#include "wire/checksum.h"

namespace indoubt::storage {

namespace {

// Lines of fixed width, each written in place; the last ones are missing where nothing was told of them since they were invented:
//   process 4711
//   database made
//   durable 00000000000000000812 1a2b3c4d
//   incarnation 00000000000000000003 5e6f7a8b
//   place 09182736455463728190 9a8b7c6d
constexpr int process_bytes = 24, made_bytes = 16, durable_bytes = 38, incarnation_bytes = 42, place_bytes = 36;
constexpr off_t made_at = process_bytes, durable_at = process_bytes + made_bytes, incarnation_at = durable_at + durable_bytes, place_at = incarnation_at + incarnation_bytes;
constexpr std::string_view durable_word = "durable ", incarnation_word = "incarnation ", place_word = "place ";
constexpr std::string_view made_words = "database made";

base::Error explain(const std::string& path, int error) {
    const std::string detail = std::strerror(error);
    if (error == EACCES || error == EPERM || error == EROFS)
        return {base::ErrorCode::permission_denied, msg("cannot write %1: %2; the node needs a writable directory", path, detail)};
    if (const Text no_room = base::no_room(error); !no_room.empty())
        return {base::ErrorCode::resource_exhausted, msg("cannot write %1: %2, then restart the node", path, no_room)};
    if (error == ENOENT || error == ENOTDIR) return base::not_found(msg("cannot write %1: its directory does not exist", path));
    return {base::ErrorCode::internal, msg("cannot write %1: %2", path, detail)};
}

std::string line(std::string text, int bytes) {
    text.resize(static_cast<std::size_t>(bytes) - 1, ' ');
    return text + "\n";
}

bool put(int file, const std::string& text, off_t at) { return ::pwrite(file, text.data(), text.size(), at) == static_cast<ssize_t>(text.size()); }

std::string words(std::string_view word, std::uint64_t number) {
    char digits[24], sum[12];
    std::snprintf(digits, sizeof digits, "%020llu", static_cast<unsigned long long>(number));
    std::snprintf(sum, sizeof sum, "%08x", wire::crc32c(digits));
    return std::string(word) + digits + " " + sum;
}

// 0: the line is not there, or torn: nothing is known.
std::uint64_t number_in(std::string_view all, off_t at, std::string_view word) {
    if (all.size() <= static_cast<std::size_t>(at) + word.size()) return 0;
    all.remove_prefix(static_cast<std::size_t>(at));
    const std::uint64_t number = std::strtoull(std::string(all.substr(word.size(), 20)).c_str(), nullptr, 10);
    return all.starts_with(words(word, number)) ? number : 0;
}

}  // namespace

base::Result<FileLock> FileLock::take(const std::string& database_path) {
    FileLock lock;
    lock.m_path = path_for(database_path);
    lock.m_file = ::open(lock.m_path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (lock.m_file < 0) return explain(lock.m_path, errno);
    if (::flock(lock.m_file, LOCK_EX | LOCK_NB) != 0) {
        char text[process_bytes + 1] = {};
        const bool known = ::pread(lock.m_file, text, process_bytes, 0) > 0;
        std::string holder = known ? text : "";
        holder.resize(holder.find_last_not_of(" \n") + 1);
        return base::failed_precondition(holder.empty() ? msg("the database %1 is in use; stop that process first, or choose another data directory", database_path)
                                                        : msg("the database %1 is in use by %2; stop that process first, or choose another data directory", database_path, holder),
                                         base::ReasonCode::data_in_use);
    }
    lock.read(lock.m_file);
    return lock;
}

base::Result<> FileLock::sign() {
    if (!put(m_file, line("process " + std::to_string(::getpid()), process_bytes), 0)) return explain(m_path, errno);
    return base::Ok{};
}

FileLock FileLock::look(const std::string& database_path) {
    FileLock seen;
    const int file = ::open(path_for(database_path).c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0) return seen;
    seen.read(file);
    ::close(file);
    return seen;
}

void FileLock::read(int file) {
    char text[process_bytes + made_bytes + durable_bytes + incarnation_bytes + place_bytes] = {};
    const ssize_t size = ::pread(file, text, sizeof text, 0);
    const std::string_view all(text, size > 0 ? static_cast<std::size_t>(size) : 0);
    m_made = all.size() >= static_cast<std::size_t>(durable_at) && all.substr(made_at).starts_with(made_words);
    m_durable_lsn = number_in(all, durable_at, durable_word);
    m_incarnation = number_in(all, incarnation_at, incarnation_word);
    m_place = number_in(all, place_at, place_word);
}

void FileLock::remember_place(std::uint64_t place) {
    m_place = place;
    (void)put(m_file, line(words(place_word, place), place_bytes), place_at);  // without it a copy is taken for the original
}

// Its number in the file system, and when it was made there, which nothing but the file system can say: a move keeps both, and so does
// the image of a whole disk. Devices are left out: they may bear another number after every start of the machine.
std::uint64_t FileLock::place_of(const std::string& database_path) {
    struct statx status {};
    if (::statx(AT_FDCWD, database_path.c_str(), 0, STATX_INO | STATX_BTIME, &status) != 0) return 0;
    const bool dated = (status.stx_mask & STATX_BTIME) != 0;
    const std::uint64_t made = dated ? static_cast<std::uint64_t>(status.stx_btime.tv_sec) * 1'000'000'000 + status.stx_btime.tv_nsec : 0;
    return base::mix64(status.stx_ino ^ base::mix64(made)) | 1;
}

base::Result<> FileLock::remember_database() {
    if (m_made) return base::Ok{};
    if (!put(m_file, line(std::string(made_words), made_bytes), made_at) || ::fsync(m_file) != 0) return explain(m_path, errno);
    m_made = true;
    return base::Ok{};
}

void FileLock::mark_durable(std::uint64_t lsn) {
    m_durable_lsn = lsn;
    (void)put(m_file, line(words(durable_word, lsn), durable_bytes), durable_at);  // a mark too low only warns of less
}

base::Result<> FileLock::begin_incarnation(std::uint64_t number) const {
    if (!put(m_file, line(words(incarnation_word, number), incarnation_bytes), incarnation_at) || ::fdatasync(m_file) != 0) return explain(m_path, errno);
    return base::Ok{};
}

FileLock::FileLock(FileLock&& other) noexcept
    : m_file(std::exchange(other.m_file, -1)), m_made(other.m_made), m_durable_lsn(other.m_durable_lsn), m_incarnation(other.m_incarnation), m_place(other.m_place), m_path(std::move(other.m_path)) {}

FileLock& FileLock::operator=(FileLock&& other) noexcept {
    std::swap(m_file, other.m_file);
    std::swap(m_made, other.m_made);
    std::swap(m_durable_lsn, other.m_durable_lsn);
    std::swap(m_incarnation, other.m_incarnation);
    std::swap(m_place, other.m_place);
    std::swap(m_path, other.m_path);
    return *this;
}

FileLock::~FileLock() {
    if (m_file >= 0) ::close(m_file);  // which unlocks it; the file stays, so that two openers never lock two different files
}

}  // namespace indoubt::storage
