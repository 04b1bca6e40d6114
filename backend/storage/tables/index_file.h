// SPDX-License-Identifier: GPL-3.0-or-later
// The indexes of a log, in a file beside it that can be rebuilt from the records. They hold positions only.
//
//   places     For a run of consecutive XIDs, where one batch has their records. New rows come last, because XIDs rise.
//   terms      A contentless FTS5 table, which is a log-structured merge tree: a term is a hashed account or likeness, and a rowid is an
//              LSN. A B-tree would rewrite a page for each entry.
//   undecided  The PREPARED records that have no outcome yet.
//   reversed   The PREPARED records whose forced commit was contradicted, because terms are never removed.
//
// A power failure may lose the last batches, which are then indexed again. Thread-safe; internal to storage/.
#pragma once
#include <atomic>
#include <cstdint>
#include <limits>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "base/ids.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

// An XID as a key: big-endian, so that it sorts as the XID does within a cluster.
std::string xid_key(const base::Xid& xid);
base::Xid xid_of(std::string_view key);

std::string term_of(std::string_view text);  // Terms can collide, so each record that is found must be checked.

using Lsns = std::vector<std::uint64_t>;

struct IndexPosition {
    std::uint64_t lsn = 0;  // the last record that is indexed
    std::int64_t hlc = 0;   // its time, which detects a replaced log; 0 if it could not be read
    bool broken = false;    // the next record could not be read
};

struct UndecidedBranch {
    base::Xid xid;
    std::uint64_t lsn = 0;
    bool debits = false;
};

struct IndexBatch {
    std::vector<std::pair<base::Xid, std::uint64_t>> places;  // in the order of the log
    std::map<std::uint64_t, std::string> terms;               // by LSN, each followed by a blank
    std::vector<base::Xid> decided;                           // These leave `undecided` first.
    std::vector<UndecidedBranch> undecided;
    Lsns reversed;
    IndexPosition position;
};

class IndexFile {
  public:
    static std::string path_for(const std::string& log_path) { return log_path + "-index"; }
    explicit IndexFile(const std::string& log_path) : m_path(path_for(log_path)) {}
    ~IndexFile() { close(false); }

    // Replaces a file that is damaged or of another version, and any file if `anew` is set.
    base::Result<IndexPosition> open(bool anew);
    void close(bool checkpoint);
    bool damaged() const { return m_damaged; }                   // a call has found it so since open()
    bool take_replaced() { return m_replaced.exchange(false); }  // open() has replaced a damaged file since the last call
    base::Result<> add(const IndexBatch& batch);

    base::Result<Lsns> places_of(const base::Xid& xid);  // in the order of the log
    struct Range {
        std::uint64_t after = 0, before = std::numeric_limits<std::int64_t>::max();
        std::size_t most = std::numeric_limits<std::int64_t>::max();
        bool newest_first = false;
    };
    base::Result<Lsns> find(const std::string& query, const Range& range);  // `query` is a term, or several with OR or NOT
    base::Result<std::vector<UndecidedBranch>> undecided();
    base::Result<Lsns> reversed();  // in the order of the log

  private:
    struct Statements {
        Statement put_places, put_terms, put_undecided, drop_undecided, put_reversed, put_position, places, oldest, newest, undecided,
            reversed;
    };
    base::Result<IndexPosition> connect();
    bool write(const IndexBatch& batch);
    bool write_places(const IndexBatch& batch);
    template <class Take>
    base::Result<> each_row(Statement& select, const Take& take);
    base::Error error();
    base::Error closed() const;

    const std::string m_path;
    std::atomic<bool> m_damaged = false, m_replaced = false;
    std::mutex m_mutex;
    Connection m_connection;
    Statements m_statements;
};

}  // namespace indoubt::storage
