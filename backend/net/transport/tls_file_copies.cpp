// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/transport/tls_file_copies.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <map>
#include <mutex>
#include <utility>

#include "base/bounded_read.h"
#include "base/periodic_task.h"

namespace indoubt::transport {
namespace {

constexpr std::size_t pem_bytes_max = 16 << 20;

class Copies {
  public:
    Copies() { m_refresh.start(); }

    std::string path_of(const std::string& path) {
        const std::lock_guard lock(m_mutex);
        Copy& copy = m_copies[path];
        refresh(path, copy);
        return "/proc/self/fd/" + std::to_string(copy.descriptor);  // Without a descriptor, gRPC finds no such file.
    }

  private:
    struct Copy {
        int descriptor = -1;
        std::string content;
    };

    // dup3() replaces the whole copy at once. After a failure, the next call tries again.
    static void refresh(const std::string& path, Copy& copy) {
        const auto read = base::read_file(path, pem_bytes_max);
        std::string content = (read ? *read : std::string()) + "\n";
        if (content == copy.content) return;
        const int draft = ::memfd_create("tls", MFD_CLOEXEC);
        if (draft < 0) return;
        const bool written = std::cmp_equal(::write(draft, content.data(), content.size()), content.size());
        if (written && copy.descriptor < 0) {
            copy = {draft, std::move(content)};
            return;
        }
        if (written && ::dup3(draft, copy.descriptor, O_CLOEXEC) >= 0) copy.content = std::move(content);
        ::close(draft);
    }

    std::mutex m_mutex;
    std::map<std::string, Copy> m_copies;
    base::PeriodicTask m_refresh{base::real_clock(), "tls-files", std::chrono::seconds(tls_reload_seconds), [this] {
                                     const std::lock_guard lock(m_mutex);
                                     for (auto& [path, copy] : m_copies) refresh(path, copy);
                                 }};
};

}  // namespace

std::string followed_copy(const std::string& path) {
    if (path.empty()) return {};
    static Copies copies;
    return copies.path_of(path);
}

}  // namespace indoubt::transport
