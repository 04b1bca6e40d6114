// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/page_checksums.h"

#include <sqlite3.h>

#include <array>
#include <cstdint>
#include <cstring>
#include <mutex>

#include "wire/checksum.h"

namespace indoubt::storage {
namespace {

constexpr int file_header_bytes = 100, checked_page_bytes = 4096, page_content_bytes = checked_page_bytes - sizeof(std::uint32_t);

// The methods of a database file in SQLite's default VFS, and the same with checksums. Set when the first file is opened.
sqlite3_io_methods plain_methods, checking_methods;

// It includes the page's number, which detects a page that was written to the wrong place.
std::uint32_t page_checksum(const char* page, sqlite3_int64 offset) {
    return wire::crc32c({page, page_content_bytes}, static_cast<std::uint32_t>(offset / checked_page_bytes));
}

int read_checked(sqlite3_file* file, void* buffer, int bytes, sqlite3_int64 offset) {
    const int result = plain_methods.xRead(file, buffer, bytes, offset);
    if (result != SQLITE_OK || bytes <= file_header_bytes) return result;
    if (bytes != checked_page_bytes) return SQLITE_CORRUPT;
    const auto* page = static_cast<const char*>(buffer);
    const std::uint32_t checksum = page_checksum(page, offset);
    return std::memcmp(page + page_content_bytes, &checksum, sizeof checksum) == 0 ? SQLITE_OK : SQLITE_CORRUPT;
}

int write_checked(sqlite3_file* file, const void* buffer, int bytes, sqlite3_int64 offset) {
    if (bytes != checked_page_bytes) return SQLITE_CORRUPT;
    std::array<char, checked_page_bytes> page{};
    std::memcpy(page.data(), buffer, page_content_bytes);
    const std::uint32_t checksum = page_checksum(page.data(), offset);
    std::memcpy(page.data() + page_content_bytes, &checksum, sizeof checksum);
    return plain_methods.xWrite(file, page.data(), bytes, offset);
}

int open_checked(sqlite3_vfs* /*own*/, const char* name, sqlite3_file* file, int flags, int* granted_flags) {
    static sqlite3_vfs* const plain = sqlite3_vfs_find(nullptr);
    const int result = plain->xOpen(plain, name, file, flags, granted_flags);
    if (result != SQLITE_OK || (flags & SQLITE_OPEN_MAIN_DB) == 0) return result;
    static std::once_flag once;
    std::call_once(once, [file] {
        checking_methods = plain_methods = *file->pMethods;
        checking_methods.iVersion = 2;  // Version 3 can map the file into memory, which would bypass the check.
        checking_methods.xRead = read_checked;
        checking_methods.xWrite = write_checked;
    });
    file->pMethods = &checking_methods;
    return SQLITE_OK;
}

const char* checking_vfs() {
    static sqlite3_vfs vfs;
    static std::once_flag once;
    std::call_once(once, [] {
        vfs = *sqlite3_vfs_find(nullptr);
        vfs.zName = "indoubt-checksums";
        vfs.xOpen = open_checked;
        sqlite3_vfs_register(&vfs, 0);
    });
    return vfs.zName;
}

}  // namespace

base::Result<Connection> open_with_checksums(const std::string& path, Connection::Mode mode) {
    auto connection = Connection::open(path, mode, checking_vfs());
    if (!connection) return connection;
    // These settings apply only to a file that is still empty.
    if (auto sized = connection->execute(("PRAGMA page_size=" + std::to_string(checked_page_bytes)).c_str()); !sized) return sized.error();
    int reserved = checked_page_bytes - page_content_bytes;
    sqlite3_file_control(connection->get(), "main", SQLITE_FCNTL_RESERVE_BYTES, &reserved);
    return connection;
}

}  // namespace indoubt::storage
