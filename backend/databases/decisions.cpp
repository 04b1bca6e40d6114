// SPDX-License-Identifier: GPL-3.0-or-later
#include "databases/decisions.h"

#include <algorithm>
#include <fstream>
#include <vector>

namespace indoubt::databases {

namespace {

namespace files = std::filesystem;
using Known = std::map<std::string, Decided, std::less<>>;

bool is_atomikos_log(const files::path& file) {
    const std::string name = file.filename().string();
    return name.starts_with("tmlog") && name.ends_with(".log");
}

// Lines "id|COMMITTING|time limit|domain|"; a later line of the same transaction counts. The last line may be half written.
// False: it could not be read to its end.
bool read_atomikos(const files::path& file, Known& known) {
    std::ifstream input(file);
    if (!input) return false;
    for (std::string line; std::getline(input, line) && !input.eof();) {
        const std::size_t first = line.find('|');
        if (first == std::string::npos) continue;
        const std::string_view rest = std::string_view(line).substr(first + 1), state = rest.substr(0, rest.find('|'));
        const std::string id = line.substr(0, first);
        if (state == "COMMITTING")
            known[id] = Decided::commit;
        else if (state == "TERMINATED")
            known.erase(id);
        else
            known[id] = Decided::unclear;
    }
    return !input.bad();
}

// A file for each decision, named by the transaction. Behind '#' and '!' stand records that are being written or were hidden.
bool read_narayana(const files::path& directory, Known& known) {
    std::error_code error;
    for (files::directory_iterator entry(directory, error), end; !error && entry != end; entry.increment(error)) {
        const std::string name = entry->path().filename().string();
        const std::size_t mark = name.find_first_of("#!");
        if (mark == std::string::npos)
            known[name] = Decided::commit;
        else
            known.try_emplace(name.substr(0, mark), Decided::unclear);
    }
    return !error;
}

}  // namespace

base::Result<std::vector<Decisions>> Decisions::read(const files::path& directory) {
    std::error_code error;
    if (!files::is_directory(directory, error)) return base::not_found(directory.string() + " is no directory that can be read");
    std::vector<Decisions> found;
    std::map<files::path, std::vector<files::path>> atomikos;  // a manager writes one log after the other into its directory
    const auto look_at = [&](const files::directory_entry& entry) {
        std::error_code ignored;
        const std::string name = entry.path().filename();
        if (is_atomikos_log(entry.path())) atomikos[entry.path().parent_path()].push_back(entry.path());
        // Narayana makes the directory for decisions with the first of them.
        if (name != "ObjectStore" || !entry.is_directory(ignored)) return;
        Decisions& store = found.emplace_back(Decisions(Manager::narayana, entry.path()));
        files::path at = entry.path();
        std::error_code failed;
        for (files::recursive_directory_iterator inner(entry, failed), end; !failed && inner != end; inner.increment(failed)) {
            at = inner->path();
            if (at.filename() == "AtomicAction" && !read_narayana(at, store.m_known) && store.m_unread.empty()) store.m_unread = at;
        }
        if (failed && store.m_unread.empty()) store.m_unread = at;
    };
    look_at(files::directory_entry(files::weakly_canonical(directory, error)));
    for (files::recursive_directory_iterator entry(directory, files::directory_options::skip_permission_denied, error), end;
         !error && entry != end; entry.increment(error))
        look_at(*entry);
    if (error) return base::unavailable(directory.string() + " cannot be read: " + error.message());
    for (auto& [place, logs] : atomikos) {
        // tmlog9.log before tmlog10.log
        std::sort(logs.begin(), logs.end(), [](const files::path& a, const files::path& b) {
            return std::pair(a.string().size(), a) < std::pair(b.string().size(), b);
        });
        Decisions& log = found.emplace_back(Decisions(Manager::atomikos, place));
        for (const files::path& file : logs)
            if (!read_atomikos(file, log.m_known) && log.m_unread.empty()) log.m_unread = file;
    }
    if (found.empty())
        return base::not_found("there is neither an ObjectStore of Narayana nor a tmlog*.log of Atomikos in " + directory.string());
    return found;
}

Decided Decisions::of(const Maker& maker) const {
    const auto found = m_known.find(m_manager == Manager::narayana ? maker.record : maker.global);
    if (found != m_known.end()) return found->second;
    return m_unread.empty() ? Decided::nothing : Decided::unread;
}

}  // namespace indoubt::databases
