// SPDX-License-Identifier: GPL-3.0-or-later
// Decides whether a participant may use its store, and repairs the store for an operator. Its functions block; one thread.
//
// A store belongs to the participant if it has committed the id BranchIds::store(). A file beside the log says whether that id has yet to
// be written. Without the file, as after an upgrade or a restore, the store must show a branch of this participant first.
#pragma once
#include <chrono>
#include <filesystem>

#include "cluster/node/store_comparison.h"

namespace indoubt::cluster {

class StoreCheck {
  public:
    using Ask = std::function<ports::AccountsAnswer(ports::AccountsCall)>;
    StoreCheck(const storage::SqliteLog& log, adapter::BranchIds ids, Ask ask) : m_log(log), m_ids(ids), m_ask(std::move(ask)) {}

    static base::Result<> expect_new_store(const std::filesystem::path& log);  // for a new log; it does nothing if the file exists
    static bool expects_new_store(const std::filesystem::path& log);

    // `is_copy`: the store may also be ahead. Unless `now` is set, a long comparison is not repeated for some time.
    void compare(bool is_copy, bool now = false);
    base::Result<> repair(const events::StoreRequest& request);
    base::Result<events::StoreReport> report(std::uint64_t offset) const;
    // Books `id` without legs.
    base::Result<> record(const std::string& id, StoreIds required);

    events::StoreState state() const { return m_state; }
    std::size_t total() const;  // of the entries of a report
    const Text& text() const { return m_text; }
    const StoreIds& identity() const { return m_identity; }  // empty: the store cannot be recognised
    const StoreIds& newest() const { return m_found.newest; }

  private:
    using Clock = std::chrono::steady_clock;

    base::Result<events::StoreState> judge(bool is_copy);
    base::Result<> claim();
    base::Result<> accept();
    base::Result<> book(const events::StoreEntry& entry, StoreIds required);
    Text describe() const;

    const storage::SqliteLog& m_log;
    const adapter::BranchIds m_ids;
    const Ask m_ask;
    events::StoreState m_state = events::StoreState::unknown;
    Text m_text;
    StoreIds m_identity;
    LostCommits m_found;
    std::vector<base::Xid> m_unknown;
    bool m_ahead_accepted = false;
    Clock::time_point m_next_comparison;
};

}  // namespace indoubt::cluster
