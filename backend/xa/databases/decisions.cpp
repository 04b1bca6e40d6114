// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/decisions.h"

#include <sys/stat.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <fstream>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <system_error>
#include <utility>

#include "base/text.h"
#include "xa/databases/bitronix_journal.h"
#include "xa/databases/log_records.h"

namespace indoubt::databases {

namespace {

namespace files = std::filesystem;

constexpr std::size_t sniffed_bytes = 512, narayana_record_bytes_max = std::size_t{16} << 20U, atomikos_line_bytes_max = 1U << 20U;
constexpr std::chrono::milliseconds atomikos_purge_delay = std::chrono::hours(24);  // its default forget_orphaned_log_entries_delay
constexpr std::size_t log_mebibytes_max = 256, log_bytes_max = log_mebibytes_max << 20U, scanned_entries_max = 200'000;
// Allows for the difference between the clocks of two machines, and for the time that a manager takes from prepare to its decision.
constexpr std::int64_t copy_margin_ms = 60'000;

bool has_atomikos_name(const files::path& file) {
    const std::string name = file.filename().string();
    return name.starts_with("tmlog") && name.ends_with(".log");
}

bool has_bitronix_name(const files::path& file) { return file.filename() == "btm1.tlog" || file.filename() == "btm2.tlog"; }

// The time and the counter that end an Atomikos id.
std::string atomikos_number(const Maker& maker) {
    constexpr std::size_t digits = 18;
    return maker.global.substr(maker.global.size() - std::min(digits, maker.global.size()));
}

bool has_store_name(const files::path& directory) {
    const files::path name = directory.filename();
    return name == "ObjectStore" || name == "tx-object-store" || name == "defaultStore" || name == "StateManager" || name == "AtomicAction";
}

// Narayana keeps transaction records, and no other files, below these directories.
bool is_among_records(const files::path& place) {
    return std::any_of(place.begin(), place.end(),
                       [](const files::path& part) { return part == "StateManager" || part == "AtomicAction"; });
}

std::optional<std::string> first_bytes(const files::path& file, std::size_t most) {
    std::error_code error;
    const std::uintmax_t size = files::file_size(file, error);  // fails for anything but a regular file
    if (error) return std::nullopt;
    std::string bytes(std::min<std::uintmax_t>(size, most), '\0');
    std::ifstream input(file, std::ios::binary);
    if (!input.read(bytes.data(), static_cast<std::streamsize>(bytes.size()))) return std::nullopt;
    return bytes;
}

// Many installations share Narayana's default node name, so a Narayana is identified by the host, process and start time in its Uids.
std::string writer_of(const Maker& maker) {
    return maker.manager == Manager::narayana ? maker.global.substr(0, maker.global.rfind('_')) : maker.instance;
}

}  // namespace

struct Decisions::Contents {
    struct Entry {
        Recorded outcome = Recorded::no_decision;
        std::string place;
    };
    void add(const std::string& id, Recorded outcome, const files::path& file);
    void mark_unread(const files::path& path);
    void note_written(const files::path& path);
    void read_narayana(const files::path& file);
    void read_atomikos(const files::path& file);
    void read_bitronix(const files::path& file);
    void add_bitronix(const BitronixRecord& record, const files::path& file);
    void require_journal_pairs();
    Decided meaning_for_bitronix(const Maker& maker, bool current) const;
    Decided meaning_of_absence(const Maker& maker, std::int64_t prepared_by_ms) const;

    Manager manager = Manager::unknown;
    std::string place = {};   // empty: no log of this manager was found
    std::string unread = {};  // the first file or directory that could not be read or parsed
    std::int64_t read_ms = 0, copied_ms = 0, written_ms = 0;
    std::int64_t newest_id_ms = 0;
    std::map<std::string, Entry> known = {};  // by Maker::global
    std::set<std::string> writers = {};       // the managers that have a record here
    // Atomikos drops terminated transactions whenever it rewrites its log. This has the start time of the oldest one left, by manager.
    std::map<std::string, std::int64_t> history_from_ms = {};
    std::set<std::string> numbers = {};  // of the Atomikos ids; they find a record in which the manager's name is damaged

    struct JournalFile {
        std::size_t size = 0, hash = 0;
    };
    std::map<files::path, std::vector<JournalFile>> journals = {};  // of Bitronix, by directory
    std::map<std::string, bool> undecided = {};  // Bitronix transactions with records before a decision; true: their prepare has begun
};

class Decisions::Scan {
  public:
    std::error_code directory(const files::path& path) {
        std::error_code error;
        const files::path real = files::canonical(path, error);
        if (error || !m_visited.insert(real).second) return error;
        if (has_store_name(path) && m_narayana.place.empty()) m_narayana.place = path;
        for (files::directory_iterator entry(path, error), end; !error && !m_refusal && entry != end; entry.increment(error)) visit(*entry);
        return error;
    }

    const std::optional<Text>& refusal() const { return m_refusal; }

    std::vector<Decisions> found(std::int64_t copied_ms) && {
        m_bitronix.require_journal_pairs();
        const auto now = std::chrono::system_clock::now().time_since_epoch();
        std::vector<Decisions> all;
        for (Contents* log : {&m_narayana, &m_atomikos, &m_bitronix}) {
            if (log->place.empty()) continue;
            log->read_ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
            log->copied_ms = copied_ms;
            all.push_back(Decisions(std::move(*log)));
        }
        return all;
    }

  private:
    void visit(const files::directory_entry& entry) {
        const files::path& path = entry.path();
        if (++m_entries > scanned_entries_max) {
            m_refusal = msg("it contains more than %1 files; specify the directory of the log itself", std::to_string(scanned_entries_max));
            return;
        }
        std::error_code ignored;
        const bool in_store = is_among_records(path) || has_store_name(path);
        if (entry.is_directory(ignored)) {
            if ((in_store || !entry.is_symlink(ignored)) && directory(path)) unread(path);
            return;
        }
        const auto head = first_bytes(path, sniffed_bytes);
        const bool atomikos = has_atomikos_name(path) || (head && starts_like_atomikos_log(*head));
        const bool bitronix = has_bitronix_name(path) || (head && starts_like_bitronix_journal(*head));
        if ((atomikos || bitronix) && head && files::file_size(path, ignored) > log_bytes_max && !ignored)
            m_refusal = msg("%1 is larger than %2 MiB, the limit for a transaction manager's log", path.string(),
                            std::to_string(log_mebibytes_max));
        else if (atomikos)
            m_atomikos.read_atomikos(path);
        else if (bitronix)
            m_bitronix.read_bitronix(path);
        else if (in_store || (head && starts_like_narayana_record(*head)))
            m_narayana.read_narayana(path);
        else if (!head && files::is_regular_file(path, ignored))
            unread(path);
    }
    void unread(const files::path& path) {
        m_narayana.mark_unread(path);
        m_atomikos.mark_unread(path);
        m_bitronix.mark_unread(path);
    }

    Contents m_narayana{Manager::narayana}, m_atomikos{Manager::atomikos}, m_bitronix{Manager::bitronix};
    std::size_t m_entries = 0;
    std::optional<Text> m_refusal;
    std::set<files::path> m_visited;
};

void Decisions::Contents::add(const std::string& id, Recorded outcome, const files::path& file) {
    Entry& entry = known[id];
    if (entry.outcome == Recorded::no_decision) entry.place = file;
    entry.outcome = combined(entry.outcome, outcome);
}

void Decisions::Contents::mark_unread(const files::path& path) {
    if (unread.empty()) unread = path;
}

void Decisions::Contents::note_written(const files::path& path) {
    struct stat status {};
    if (::stat(path.c_str(), &status) == 0) written_ms = std::max(written_ms, std::int64_t{status.st_mtim.tv_sec} * 1000);
}

void Decisions::Contents::read_narayana(const files::path& file) {
    if (place.empty()) place = file.parent_path();
    note_written(file);
    note_written(file.parent_path());  // every committed transaction creates and deletes a file there
    // Narayana appends '!' to the name of a record that it is writing, and '#' to one that it has hidden.
    const std::string name = file.filename();
    if (const std::size_t mark = name.find_first_of("#!"); mark != std::string::npos)
        return add(name.substr(0, mark), Recorded::no_decision, file);
    const auto bytes = first_bytes(file, narayana_record_bytes_max);
    std::error_code ignored;
    if (!bytes && files::symlink_status(file, ignored).type() == files::file_type::not_found) return;  // its transaction has just ended
    const auto record = bytes ? parse_narayana_record(*bytes) : std::nullopt;
    if (!record) return mark_unread(file);
    const Maker own = maker_of({narayana_format, record->uid, {}});
    // A record has no checksum, but the name of its file repeats its Uid.
    if (const std::string named = maker_of_name(Manager::narayana, name).record; !named.empty() && named != own.record)
        return mark_unread(file);
    writers.insert(writer_of(own));
    add(own.global, record->outcome, file);
    // The branches of a subordinate transaction carry the id of its superior, which alone decides.
    for (const XaId& branch : record->branches) add(maker_of(branch).global, Recorded::no_decision, file);
}

void Decisions::Contents::read_atomikos(const files::path& file) {
    if (place.empty()) place = file.parent_path();
    note_written(file);
    std::error_code ignored;
    if (!files::is_regular_file(file, ignored)) return mark_unread(file);
    std::ifstream input(file);
    std::string line(atomikos_line_bytes_max, '\0');
    while (input.getline(line.data(), static_cast<std::streamsize>(line.size()))) {
        const auto size = static_cast<std::size_t>(input.gcount()) - (input.eof() ? 0 : 1);
        const auto record = parse_atomikos_record(std::string_view(line).substr(0, size));
        if (!record) {
            mark_unread(file);
            continue;
        }
        const Maker maker = maker_of_name(Manager::atomikos, record->id);
        add(maker.global, record->outcome, file);
        if (maker.made_ms == 0 || !is_readable(record->id)) {
            mark_unread(file);  // Atomikos does not generate such an id, so it may be the damaged id of any transaction
            continue;
        }
        numbers.insert(atomikos_number(maker));
        writers.insert(writer_of(maker));
        newest_id_ms = std::max(newest_id_ms, maker.made_ms);
        if (!record->terminated) continue;
        std::int64_t& from_ms = history_from_ms.try_emplace(writer_of(maker), maker.made_ms).first->second;
        from_ms = std::min(from_ms, maker.made_ms);
    }
    if (!input.eof()) mark_unread(file);
}

void Decisions::Contents::read_bitronix(const files::path& file) {
    if (place.empty()) place = file.parent_path();
    note_written(file);
    const auto bytes = first_bytes(file, log_bytes_max);
    if (!bytes) return mark_unread(file);
    const BitronixJournal journal = parse_bitronix_journal(*bytes);
    if (!journal.complete) mark_unread(file);
    journals[file.parent_path()].push_back({bytes->size(), std::hash<std::string>()(*bytes)});
    for (const BitronixRecord& record : journal.records) add_bitronix(record, file);
}

void Decisions::Contents::add_bitronix(const BitronixRecord& record, const files::path& file) {
    using enum BitronixRecord::Status;
    const bool commits = record.status == committing || record.status == committed;
    const bool rolls_back = record.status == rolling_back || record.status == rolled_back;
    const bool ends = commits || rolls_back || record.status == unknown;
    if (record.beyond_end && !ends) return;
    const Maker maker = maker_of({bitronix_format, std::string(record.global), {}});
    writers.insert(writer_of(maker));
    if (!ends)
        undecided[maker.global] |= record.status == preparing || record.status == prepared;
    else if (record.beyond_end || record.status == unknown)
        add(maker.global, Recorded::no_decision, file);
    else
        add(maker.global, commits ? Recorded::commit : Recorded::rollback, file);
}

// Bitronix alternates between two files of the same size, and the decision may be in either. Their timestamps cannot tell
// them apart, because version 2.1.4 writes a file position there at a rollover.
void Decisions::Contents::require_journal_pairs() {
    for (const auto& [directory, pair] : journals)
        if (pair.size() != 2 || pair[0].size != pair[1].size || pair[0].hash == pair[1].hash) mark_unread(directory);
}

base::Result<std::vector<Decisions>> Decisions::read(const files::path& directory, std::int64_t copied_ms) {
    std::error_code error;
    if (!files::is_directory(directory, error)) return base::not_found(msg("%1 is not a readable directory", directory.string()));
    Scan scan;
    const files::path root = files::canonical(directory, error);
    if (!error) error = scan.directory(root);
    if (error) return base::unavailable(msg("cannot read %1: %2", directory.string(), error.message()));
    if (scan.refusal()) return base::invalid_argument(msg("cannot read %1: %2", directory.string(), *scan.refusal()));
    auto found = std::move(scan).found(copied_ms);
    if (found.empty())
        return base::not_found(msg("%1 contains no Narayana object store, Atomikos log or Bitronix journal", directory.string()));
    return found;
}

Decisions::Decisions(Contents contents) : m_contents(std::make_shared<const Contents>(std::move(contents))) {}

Decisions Decisions::unreadable(const std::string& directory) { return Decisions(Contents{.unread = directory}); }

Manager Decisions::manager() const { return m_contents->manager; }

// A rollover keeps only the commits that Bitronix considers unfinished, and it can be wrong about that. A missing decision therefore counts
// only while the earlier records of the same transaction are still there.
Decided Decisions::Contents::meaning_for_bitronix(const Maker& maker, bool current) const {
    const auto found = undecided.find(maker.global);
    if (found == undecided.end()) return current ? Decided::purged : Decided::outdated;
    const bool prepare_began = found->second;
    return prepare_began && (current || copied_ms == 0) ? Decided::nothing : Decided::outdated;
}

Decided Decisions::Contents::meaning_of_absence(const Maker& maker, std::int64_t prepared_by_ms) const {
    const bool atomikos = manager == Manager::atomikos;
    if (atomikos && numbers.contains(atomikos_number(maker))) return Decided::unclear;
    // A copy that was replaced without a new time contains ids that are younger than its stated time.
    const std::int64_t purged_until_ms = (copied_ms == 0 ? read_ms : std::max(copied_ms, newest_id_ms)) - atomikos_purge_delay.count();
    if (atomikos && maker.made_ms <= purged_until_ms) return Decided::purged;
    if (!writers.contains(writer_of(maker))) return Decided::unrelated;
    const auto history = history_from_ms.find(writer_of(maker));
    if (atomikos && (history == history_from_ms.end() || history->second > maker.made_ms)) return Decided::purged;
    // A log without a stated time may be a copy too. Its modification time is then that of the copy (scp), or that of the manager's last
    // write (tar, rsync -a).
    const bool current = copied_ms != 0 ? prepared_by_ms != 0 && prepared_by_ms <= copied_ms - copy_margin_ms
                                        : prepared_by_ms - copy_margin_ms <= written_ms;
    if (manager == Manager::bitronix) return meaning_for_bitronix(maker, current);
    return current ? Decided::nothing : Decided::outdated;
}

Decisions::Finding Decisions::of(const Maker& maker, std::int64_t prepared_by_ms) const {
    const Contents& log = *m_contents;
    if (const auto found = log.known.find(maker.global); found != log.known.end()) {
        const auto& [outcome, place] = found->second;
        if (outcome == Recorded::commit) return {Decided::commit, place};
        if (outcome == Recorded::rollback) return {Decided::rollback, place};
        return {outcome == Recorded::conflict ? Decided::conflict : Decided::unclear, place};
    }
    if (!log.unread.empty()) return {Decided::unread, log.unread};
    return {log.meaning_of_absence(maker, prepared_by_ms), log.place, log.copied_ms, log.written_ms};
}

}  // namespace indoubt::databases
