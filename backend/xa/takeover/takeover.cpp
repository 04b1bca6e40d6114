// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/takeover/takeover.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <string>
#include <system_error>
#include <utility>

#include "base/text.h"
#include "storage/disk/file_lock.h"
#include "storage/tables/log_reader.h"
#include "xa/takeover/earlier_store.h"

namespace indoubt::recovery {

namespace {

namespace files = std::filesystem;

constexpr const char* own_log = "INDOUBT.db";

std::vector<files::path> default_directories() {
    const char* data = std::getenv("XDG_DATA_HOME");
    const char* home = std::getenv("HOME");
    files::path root;
    if (data && *data == '/')
        root = data;
    else if (home && *home == '/')
        root = files::path(home) / ".local/share";
    else
        return {};
    std::vector<files::path> directories;
    for (const std::string program : {"databases-", "daemon-databases-"})
        for (const char* environment : {"production", "test", "drill", "sandbox"})
            directories.push_back(root / "indoubt" / (program + environment));
    return directories;
}

// The names of the logs that the directory has or had, the one with the decisions first. None if it is not a store of XA decisions.
base::Result<std::vector<std::string>> log_names(const files::path& directory) {
    std::set<std::string> names;
    std::error_code error;
    for (files::directory_iterator at(directory, error); !error && at != files::directory_iterator(); at.increment(error)) {
        const files::path name = at->path().extension() == ".lock" ? at->path().stem() : at->path().filename();
        if (name.extension() == ".db") names.insert(name.string());
    }
    if (error && error != std::errc::no_such_file_or_directory && error != std::errc::not_a_directory)
        return base::unavailable(base::verbatim(error.message()));
    if (names.erase(own_log) == 0) return std::vector<std::string>();
    std::vector<std::string> ordered{own_log};
    ordered.insert(ordered.end(), names.begin(), names.end());
    return ordered;
}

// Imports one data directory. Whatever is readable is imported even if other parts are not.
class Takeover {
  public:
    // `own`: this program continues to use the directory. Only then are transactions imported that have nothing but PREPARED records.
    Takeover(Recovery& recovery, files::path directory, bool own) : m_recovery(recovery), m_directory(std::move(directory)), m_own(own) {}

    std::optional<base::Error> run() {
        const auto names = log_names(m_directory);
        if (!names) return names.error();
        for (const std::string& name : *names) open(name);
        if (m_logs.empty()) return m_problem;
        const auto first = m_logs.front().reader.read(1, 1);
        if (!first) return first.error();
        const auto shape = first->empty() ? nullptr : first->front().record()->shape;
        if (!shape) return base::data_loss(msg("%1 does not start with a description of its cluster", m_logs.front().reader.path()));

        const std::string source = m_directory.string() + ":" + std::to_string(shape->identity) + (m_own ? ":own" : "");
        const auto position = m_recovery.position(source);
        const std::string before = position ? *position : std::string();
        if (before == end_position()) return m_problem;
        if (const auto changed = changed_since(before); !changed.empty()) take_over(*shape, changed);
        // The position is stored last. If the process is killed first or the write fails, the next process repeats the import.
        if (!m_problem) static_cast<void>(m_recovery.set_position(source, end_position()));
        return m_problem;
    }

  private:
    struct Log {
        std::string name;
        storage::LogReader reader;
        std::uint64_t last = 0;  // when it was opened; a running program may add more
    };

    void fail(const base::Error& error) {
        if (!m_problem) m_problem = error;
    }

    void open(const std::string& name) {
        using enum storage::LogReader::Beside;
        const std::string path = (m_directory / name).string();
        const storage::FileLock remembered = storage::FileLock::look(path);
        std::error_code ignored;
        // An open log has a write-ahead log file. A closed log is read in a mode that creates no file.
        auto reader = storage::LogReader::open(path, files::exists(path + "-wal", ignored) ? the_node : nobody);
        const auto last = reader ? reader->last_lsn() : reader.error();
        if (!last) {
            constexpr std::uintmax_t one_page = 4096;
            const bool has_content = files::exists(path, ignored) && files::file_size(path, ignored) > one_page;
            const bool being_created =
                !remembered.database_was_made() && !has_content && last.error().code != base::ErrorCode::permission_denied;
            if (!being_created) fail(last.error());
            return;
        }
        if (*last < remembered.durable_lsn())
            fail(base::data_loss(msg("%1 ends at record %2, but it had %3 records", path, *last, remembered.durable_lsn())));
        if (*last > 0) m_logs.push_back({name, std::move(*reader), *last});
    }

    std::string end_position() const {
        std::string position;
        for (const Log& log : m_logs) position += log.name + " " + std::to_string(log.last) + "\n";
        return position;
    }

    // Reads in small steps, so that a damaged record does not cause the loss of the records before it.
    void read(Log& log, std::uint64_t after, std::vector<events::Event>& into) {
        for (std::size_t step = 1024; after < log.last;) {
            auto batch = log.reader.read(after + 1, std::min<std::uint64_t>(step, log.last - after));
            if (!batch && std::exchange(step, 1) > 1) continue;
            if (!batch) return fail(batch.error());
            if (batch->empty()) return;
            after = batch->back().lsn;
            std::ranges::move(*batch, std::back_inserter(into));
        }
    }

    std::set<base::Xid> changed_since(const std::string& position) {
        std::map<std::string, std::uint64_t> taken;
        std::istringstream lines(position);
        for (std::string name; lines >> name;) lines >> taken[name];
        std::vector<events::Event> added;
        for (Log& log : m_logs) read(log, taken[log.name] <= log.last ? taken[log.name] : 0, added);  // a backup may have been restored
        std::set<base::Xid> changed;
        for (const events::Event& event : added)
            if (is_original(event) && (m_own || event.record()->kind != events::RecordKind::prepared)) changed.insert(event.xid);
        return changed;
    }

    void take_over(const events::ClusterShape& shape, const std::set<base::Xid>& changed) {
        std::vector<events::Event> logged;
        for (Log& log : m_logs) read(log, 0, logged);
        std::erase_if(logged, [&](const events::Event& event) { return !changed.contains(event.xid); });
        std::ranges::stable_sort(logged, {}, &events::Event::hlc);
        for (const auto& [xid, earlier] : earlier_transactions(shape, logged)) {
            if (earlier.transaction.branches.empty()) {
                if (earlier.transaction.decision) fail(base::data_loss(msg("no server's log has the branches of %1", xid.text())));
            } else if (const auto stored = m_recovery.take_over(earlier.transaction, earlier.history); !stored) {
                return fail(stored.error());
            }
        }
    }

    Recovery& m_recovery;
    const files::path m_directory;
    const bool m_own;
    std::vector<Log> m_logs;
    std::optional<base::Error> m_problem;  // the first one
};

}  // namespace

base::Result<std::shared_ptr<Recovery>> open_with_takeover(Options options, const std::vector<std::filesystem::path>& directories) {
    std::map<files::path, bool> all;
    for (const bool own : {false, true})
        for (const files::path& directory : own ? directories : default_directories()) {
            std::error_code error;
            const files::path resolved = files::weakly_canonical(files::absolute(directory, error), error);
            if (!directory.empty()) all[error ? directory : resolved] = own;
        }
    options.take_over = [all](Recovery& recovery) {
        std::vector<base::Error> unreadable;
        for (const auto& [directory, own] : all)
            if (const auto problem = Takeover(recovery, directory, own).run())
                unreadable.push_back(base::failed_precondition(
                    msg("the data directory %1 may hold XA decisions of an earlier version, but they cannot be taken over: %2. Repair the "
                        "directory, or move it away if it holds no unfinished transaction",
                        directory.string(), problem->message)));
        return unreadable;
    };
    return Recovery::open(std::move(options));
}

}  // namespace indoubt::recovery
