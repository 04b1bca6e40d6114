// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/security/files.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "base/bounded_read.h"
#include "base/disk_limits.h"
#include "base/text.h"
#include "net/security/directory_check.h"

namespace indoubt::security {
namespace {

class Descriptor {
  public:
    explicit Descriptor(int fd) : m_fd(fd) {}
    ~Descriptor() { close(); }
    Descriptor(const Descriptor&) = delete;
    Descriptor& operator=(const Descriptor&) = delete;
    int get() const { return m_fd; }
    bool valid() const { return m_fd >= 0; }
    void close() {
        if (m_fd >= 0) ::close(m_fd);
        m_fd = -1;
    }

  private:
    int m_fd;
};

base::Error system_error(const Text& what, int code) {
    if (const Text no_room = base::no_room(code); !no_room.empty()) return {base::ErrorCode::resource_exhausted, msg("%1: %2", what, no_room)};
    const Text message = msg("%1: %2", what, std::strerror(code));
    switch (code) {
        case ENOENT: return base::not_found(message);
        case EACCES:
        case EPERM:
        case EROFS: return {base::ErrorCode::permission_denied, message};
        default: return {base::ErrorCode::internal, message};
    }
}

base::Error open_to_others(const std::filesystem::path& path) {
    return base::Error{base::ErrorCode::permission_denied, msg("the directory %1 is accessible to other users and contains other files; "
                                                               "specify a new directory, or run chmod 700 on it if only you use it", path.string())};
}

}  // namespace

base::Result<> write_private_file(const std::filesystem::path& path, std::string_view content) {
    const std::string fresh = path.string() + ".new" + std::to_string(::getpid());
    Descriptor file(::open(fresh.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600));
    if (!file.valid()) return system_error(msg("cannot write %1", path.string()), errno);
    ::fchmod(file.get(), 0600);
    std::string_view rest = content;
    while (!rest.empty()) {
        const ssize_t written = ::write(file.get(), rest.data(), rest.size());
        if (written < 0 && errno == EINTR) continue;
        if (written <= 0) {
            const int code = errno;
            ::unlink(fresh.c_str());
            return system_error(msg("cannot write %1", path.string()), code);
        }
        rest.remove_prefix(static_cast<std::size_t>(written));
    }
    const bool synced = ::fsync(file.get()) == 0;
    const int sync_code = errno;
    file.close();
    if (!synced || ::rename(fresh.c_str(), path.c_str()) != 0) {
        const int code = synced ? errno : sync_code;
        ::unlink(fresh.c_str());
        return system_error(msg("cannot write %1", path.string()), code);
    }
    // Until the directory is on disk, too, a power cut may bring back the file before. Some file systems cannot sync one.
    const std::string directory = path.has_parent_path() ? path.parent_path().string() : ".";
    const Descriptor names(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (names.valid() && ::fsync(names.get()) != 0 && errno != EINVAL && errno != ENOTSUP)
        return system_error(msg("cannot sync %1 to disk", path.string()), errno);
    return base::Ok{};
}

base::Result<std::string> read_private_file(const std::filesystem::path& path, std::size_t most, Holds holds) {
    Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!file.valid()) return system_error(msg("cannot read %1", path.string()), errno);
    struct stat info {};
    if (::fstat(file.get(), &info) != 0) return system_error(msg("cannot read %1", path.string()), errno);
    if (!S_ISREG(info.st_mode) && !S_ISFIFO(info.st_mode)) return base::invalid_argument(msg("%1 is not a regular file", path.string()));
    if (info.st_uid != ::geteuid() && info.st_uid != 0)
        return base::Error{base::ErrorCode::permission_denied, msg("%1 belongs to another user", path.string())};
    if ((info.st_mode & 077) != 0 && holds == Holds::settings)
        return base::Error{base::ErrorCode::permission_denied, msg("%1 is readable or writable by other users; check that it was not "
                                                                   "modified, then run chmod 600 on it", path.string())};
    if ((info.st_mode & 077) != 0)
        return base::Error{base::ErrorCode::permission_denied,
                           msg("%1 is readable or writable by other users and may be compromised; remove it and restart the cluster "
                               "(use chmod 600 only if no other user has read it)", path.string())};
    auto content = base::read_to_end(file.get(), path.string(), most);
    if (!content) return base::data_loss(content.error().message);
    return content;
}

bool is_unused_directory(const std::filesystem::path& path) {
    std::error_code code;
    for (const auto& entry : std::filesystem::directory_iterator(path, code))
        if (entry.path().filename() != lost_and_found) return false;
    return !code;
}

base::Result<> make_private_directory(const std::filesystem::path& path, std::string_view mark) {
    std::error_code code;
    if (path.has_parent_path()) std::filesystem::create_directories(path.parent_path(), code);
    if (::mkdir(path.c_str(), 0700) != 0 && errno != EEXIST) return system_error(msg("cannot create the directory %1", path.string()), errno);
    const auto is_open = check_private_directory(path, mark);
    if (!is_open) return is_open.error();
    if (*is_open && ::chmod(path.c_str(), 0700) != 0) return open_to_others(path);
    return base::Ok{};
}

base::Result<bool> check_private_directory(const std::filesystem::path& path, std::string_view mark) {
    std::error_code code;
    struct stat info {};
    if (::stat(path.c_str(), &info) != 0) return system_error(msg("cannot use %1", path.string()), errno);
    if (!S_ISDIR(info.st_mode)) return base::failed_precondition(msg("%1 is not a directory", path.string()));
    if (info.st_uid != ::geteuid()) return base::Error{base::ErrorCode::permission_denied, msg("%1 belongs to another user", path.string())};
    if ((info.st_mode & 077) == 0) return false;
    const bool marked = !mark.empty() && std::filesystem::exists(path / mark, code);
    const bool ours = (info.st_mode & S_ISVTX) == 0 && (marked || is_unused_directory(path));
    if (ours && !code) return true;
    return open_to_others(path);
}

}  // namespace indoubt::security
