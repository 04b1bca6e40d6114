// SPDX-License-Identifier: GPL-3.0-or-later
// Brings the read model up to date with the logs of all nodes and with the journal, one transaction at a time. One thread.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "service/history/payment_rows.h"
#include "storage/read_model/writer.h"
#include "view/queries/complete_until.h"

namespace indoubt::operators {

// The progress of the file. It is valid for every snapshot that is opened later in the same generation.
struct FollowerStatus {
    std::uint64_t generation = 0;  // changes whenever the file is replaced
    bool usable = false;           // the file exists and belongs to these logs
    bool rebuilding = false;
    std::int64_t watermark_hlc = 0;  // the file has every readable record up to this time, and no such record will reach a disk later
    std::int64_t read_hlc = 0;       // the file has every readable record that was on disk at this time
    std::uint64_t records_read = 0, records_written = 0;
    Text unwritable = {};                 // why the last commit failed
    view::CompleteUntil unreadable = {};  // the earliest record that cannot be read
    std::set<NodeId> unreadable_logs = {};
};

class RowFollower {
  public:
    RowFollower(Host& host, std::string path) : m_host(host), m_path(std::move(path)) {}

    enum class Step : std::uint8_t {
        done,
        more,    // further records are waiting
        stale,   // the file is damaged or does not match the logs: call reset()
        failed,  // status().unwritable says why
    };
    // Commits about `most` records. `yields`: it lets other threads run in between.
    Step follow(std::uint64_t most, bool yields = false);
    void reset() { m_reset = true; }  // the next follow() starts an empty file
    const FollowerStatus& status() const { return m_status; }

  private:
    // Records that were skipped. The file is rebuilt once they can be read.
    struct Gap {
        NodeId node;
        std::uint64_t lsn = 0;
        std::int64_t after_hlc = 0;
    };
    // What a transaction changes beside the rows. After a failed commit it is loaded again.
    struct State {
        std::map<NodeId, read_model::LogPosition> positions;
        RowContext context;
        std::vector<Gap> gaps;
        std::int64_t faulted_sequence = 0, lost_sequence = 0;  // in the journal
        bool built = false;                                    // the file has reached the end of the logs once
        std::int64_t complete_hlc = 0;                         // every log has been read up to this time; 0: one is unavailable
    };
    struct Cached {
        PaymentRecords records;
        bool frozen = false;  // its old row stays, because one of its records cannot be read
        bool changed = false;
    };

    Result<> open();
    Result<> load();
    std::string saved_state() const;
    Result<bool> advance(std::uint64_t most);  // true: nothing is left to read
    Result<bool> rebuild_parts(std::uint64_t most);
    Result<> check_logs();
    std::int64_t look(std::int64_t appended_hlc);
    Result<bool> read_journal(std::int64_t until_hlc, std::uint64_t most);
    Result<Cached*> change(const Xid& xid);
    void skip(const Gap& gap);
    Result<> change_undecided();
    Result<> commit(std::int64_t watermark_hlc);
    view::CompleteUntil unreadable() const;

    Host& m_host;
    const std::string m_path;
    std::optional<read_model::Writer> m_writer;
    bool m_reset = false;
    std::optional<State> m_state;
    std::optional<LogCursor> m_cursor;
    std::unordered_map<Xid, Cached, base::IdHash> m_cache;  // the payments of this transaction and of the previous one
    std::vector<events::Event> m_actions, m_requests, m_cancellations;
    bool m_uncommitted = false, m_yields = false, m_all_reachable = false;
    std::int64_t m_mirrored_hlc = 0;  // the logs that are read have every durable record up to this time
    FollowerStatus m_status;
};

}  // namespace indoubt::operators
