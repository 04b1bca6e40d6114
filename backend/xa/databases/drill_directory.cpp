// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/drill_directory.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <vector>

#include "base/percent.h"
#include "base/text.h"
#include "xa/databases/address.h"

namespace indoubt::databases {

namespace {

namespace files = std::filesystem;
constexpr std::string_view drill_begins = "indoubt-drill-";
constexpr const char* lock_name = "in-use";

enum class Use { none, locked, unknown };

Use use_of(const files::path& directory) {
    const int file = ::open((directory / lock_name).c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
    if (file < 0) return errno == ENOENT ? Use::none : Use::unknown;
    const bool free = ::flock(file, LOCK_SH | LOCK_NB) == 0;
    ::close(file);
    return free ? Use::none : Use::locked;
}

}  // namespace

base::Result<DrillDirectory> DrillDirectory::make() {
    // Uses the system's temporary directory, because a server that must not run as root cannot access a directory below root's own.
    std::string name = files::temp_directory_path() / (std::string(drill_begins) + "XXXXXX");
    if (!::mkdtemp(name.data())) return base::unavailable(msg("cannot create a directory in %1", files::temp_directory_path().string()));
    // The lock file gets its final name only once it is locked. Otherwise another process could treat the directory as abandoned.
    const files::path lock = files::path(name) / lock_name, young = lock.string() + ".new";
    const int file = ::open(young.c_str(), O_RDONLY | O_CREAT | O_CLOEXEC, 0600);
    if (file < 0 || ::flock(file, LOCK_EX | LOCK_NB) != 0 || ::rename(young.c_str(), lock.c_str()) != 0)
        return base::unavailable(msg("cannot lock %1", name));
    return DrillDirectory(name, file);
}

DrillDirectory::~DrillDirectory() {
    if (m_path.empty()) return;
    std::error_code error;
    files::remove_all(m_path, error);
    ::close(m_lock);
}

bool DrillDirectory::is_over(const std::string& place) {
    const std::size_t name = place.find("/" + std::string(drill_begins));
    if (name == std::string::npos) return false;
    const std::size_t equals = place.rfind('=', name);  // an address names the file of its password there
    const std::size_t from = equals == std::string::npos ? 0 : equals + 1;
    std::string directory = place.substr(from, place.find_first_of("/&", name + 1) - from);
    if (equals != std::string::npos) directory = base::percent_decoded(directory);
    return use_of(directory) == Use::none;
}

void DrillDirectory::remove_left_over() {
    std::error_code error;
    std::vector<files::path> left;
    for (const auto& entry : files::directory_iterator(files::temp_directory_path(error), error))
        if (entry.path().filename().string().starts_with(drill_begins) && files::exists(entry.path() / lock_name, error) &&
            use_of(entry.path()) == Use::none)
            left.push_back(entry.path());
    for (const auto& directory : left) files::remove_all(directory, error);
}

}  // namespace indoubt::databases
