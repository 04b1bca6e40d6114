// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/output_file.h"

#include <fcntl.h>
#include <linux/limits.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <csignal>
#include <filesystem>
#include <random>
#include <system_error>
#include <utility>

namespace indoubt::base {

namespace {

Error output_error(int cause) { return invalid_argument(verbatim(std::generic_category().message(cause))); }

struct LinkTarget {
    std::filesystem::path path;  // It need not exist.
    int descriptor = -1;         // Set if the links lead to a descriptor of this process, as /dev/stdout does.
};

LinkTarget follow_links(const std::string& name) {
    constexpr int links_max = 40;  // the kernel's limit
    std::error_code error;
    LinkTarget target{std::filesystem::path(".") / name};
    for (int links = 0; links < links_max; ++links) {
        const auto next = std::filesystem::read_symlink(target.path, error);
        if (error) break;
        if (std::filesystem::equivalent(target.path.parent_path(), "/proc/self/fd", error)) {
            const std::string number = target.path.filename().string();
            std::from_chars(number.data(), number.data() + number.size(), target.descriptor);
            break;
        }
        target.path = target.path.parent_path() / next;
    }
    return target;
}

bool copy_permissions(const std::string& path, const struct stat& old, int to) {
    if (::fchown(to, old.st_uid, old.st_gid) != 0 || ::fchmod(to, old.st_mode & ACCESSPERMS) != 0) return false;
    constexpr const char* attribute = "system.posix_acl_access";
    std::string acl(XATTR_SIZE_MAX, '\0');
    const ssize_t size = ::getxattr(path.c_str(), attribute, acl.data(), acl.size());
    if (size > 0) return ::fsetxattr(to, attribute, acl.data(), static_cast<std::size_t>(size), 0) == 0;
    ::fremovexattr(to, attribute);  // The draft may have inherited one from its directory.
    return true;
}

int write_fully(int descriptor, std::string_view bytes, int timeout_ms) {
    while (!bytes.empty()) {
        if (const ssize_t written = ::write(descriptor, bytes.data(), bytes.size()); written >= 0)
            bytes.remove_prefix(static_cast<std::size_t>(written));
        else if (errno != EAGAIN && errno != EINTR)
            return errno;
        else if (pollfd writable{descriptor, POLLOUT, 0}; ::poll(&writable, 1, timeout_ms) == 0)
            return ETIMEDOUT;
    }
    return 0;
}

// A reader that has exited must not end the program, which may still have results to show.
int write_without_sigpipe(int descriptor, std::string_view bytes, int timeout_ms) {
    sigset_t blocked, before;
    sigemptyset(&blocked);
    sigaddset(&blocked, SIGPIPE);
    ::pthread_sigmask(SIG_BLOCK, &blocked, &before);
    const int cause = write_fully(descriptor, bytes, timeout_ms);
    if (const timespec no_wait{}; cause == EPIPE) ::sigtimedwait(&blocked, nullptr, &no_wait);
    ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
    return cause;
}

}  // namespace

Result<std::unique_ptr<OutputFile>> OutputFile::open(const std::string& path, OutputOptions options) {
    std::unique_ptr<OutputFile> file(new OutputFile(options));
    const int cause = path.empty() ? ENOENT : file->prepare(path);
    if (cause == 0) return file;
    if (cause == EEXIST) return failed_precondition(msg("the file already exists"));
    if (std::error_code ignored; cause == ENXIO && std::filesystem::is_fifo(path, ignored))
        return unavailable(msg("no program is reading from this pipe"));
    return output_error(cause);
}

OutputFile::~OutputFile() { discard(); }

int OutputFile::prepare(const std::string& path) {
    const LinkTarget target = follow_links(path);
    // The kernel follows the links too, so that it reports loops and applies its restrictions on links in shared directories.
    struct stat info {};
    const bool exists = ::stat(path.c_str(), &info) == 0;
    if (!exists && errno != ENOENT) return errno;
    if (target.descriptor >= 0) {
        if ((::fcntl(target.descriptor, F_GETFL) & O_ACCMODE) == O_RDONLY) return EBADF;
        m_descriptor = ::fcntl(target.descriptor, F_DUPFD_CLOEXEC, 0);
        return m_descriptor < 0 ? errno : 0;
    }
    const bool foreign = info.st_uid != ::geteuid() && info.st_uid != 0;
    if (exists && m_options.secret && (S_ISREG(info.st_mode) || S_ISDIR(info.st_mode) || foreign)) return EEXIST;
    if (!exists || S_ISREG(info.st_mode)) {
        if (exists && ::access(path.c_str(), W_OK) != 0) return errno;
        m_target = target.path.string();
        const int cause = create_draft();
        discard();  // A program that is killed before it writes leaves nothing behind.
        if (!exists || cause == 0 || cause == ENOSPC || cause == EDQUOT) return cause;
        m_must_truncate = true;
    }
    m_descriptor = ::open(path.c_str(), O_WRONLY | O_CLOEXEC | O_NOCTTY | (m_options.interactive ? O_NONBLOCK : 0));
    return m_descriptor < 0 ? errno : 0;
}

int OutputFile::create_draft() {
    struct stat old {};
    const bool replaces = ::lstat(m_target.c_str(), &old) == 0;
    if (replaces && (m_options.secret || !S_ISREG(old.st_mode))) return EEXIST;  // It appeared after open().
    const auto draft = std::filesystem::path(m_target).replace_filename(".indoubt-" + std::to_string(std::random_device()()) + ".part");
    m_descriptor = ::open(draft.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, m_options.is_public && !replaces ? 0666 : 0600);
    if (m_descriptor < 0) return errno;
    m_draft = draft.string();
    return !replaces || copy_permissions(m_target, old, m_descriptor) ? 0 : EPERM;
}

int OutputFile::write(std::string_view bytes) {
    constexpr int stalled_ms = 5000;
    if (const int cause = m_descriptor < 0 ? create_draft() : 0) return cause;
    if (std::exchange(m_must_truncate, false) && ::ftruncate(m_descriptor, 0) != 0) return errno;
    return write_without_sigpipe(m_descriptor, bytes, m_options.interactive ? stalled_ms : -1);
}

bool OutputFile::append(std::string_view bytes) {
    constexpr std::size_t buffer_bytes = 65536;
    if (m_buffer.size() + bytes.size() <= buffer_bytes) {
        m_buffer += bytes;
    } else {
        if (m_error == 0) m_error = write(m_buffer);
        if (m_error == 0) m_error = write(bytes);
        m_buffer.clear();
    }
    return m_error == 0;
}

int OutputFile::replace_target() {
    if (::fsync(m_descriptor) != 0 && errno != EINVAL) return errno;
    std::error_code error;
    std::filesystem::rename(m_draft, m_target, error);
    if (error.value() == EBUSY)  // The file is a mount point, as is common in containers.
        std::filesystem::copy_file(m_draft, m_target, std::filesystem::copy_options::overwrite_existing, error);
    if (const int directory = ::open(std::filesystem::path(m_target).parent_path().c_str(), O_RDONLY | O_CLOEXEC); directory >= 0) {
        ::fsync(directory);  // Some file systems cannot sync a directory.
        ::close(directory);
    }
    return error.value();
}

Result<> OutputFile::commit() {
    if (m_error == 0) m_error = write(m_buffer);
    if (m_error == 0 && !m_draft.empty()) m_error = replace_target();
    discard();
    if (const int cause = std::exchange(m_error, EBADF)) return output_error(cause);
    return Ok{};
}

void OutputFile::discard() {
    if (m_descriptor >= 0) ::close(std::exchange(m_descriptor, -1));
    if (!m_draft.empty()) ::unlink(std::exchange(m_draft, {}).c_str());
}

Result<> write_output(const std::string& path, std::string_view content, OutputOptions options) {
    const auto file = OutputFile::open(path, options);
    if (!file) return file.error();
    (*file)->append(content);
    return (*file)->commit();
}

}  // namespace indoubt::base
