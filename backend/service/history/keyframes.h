// SPDX-License-Identifier: GPL-3.0-or-later
// Stores the cluster's state at intervals of records (storage/history/history_file.h), so that any past point in time is a fold over at
// most a few hundred thousand records. The follower's thread calls follow(); the rest may be called from any thread.
//
// While the hub's view has everything that the logs have, a keyframe is a copy of that view. Otherwise the logs are folded: after a start,
// around a node's failure, and on a gateway.
//
// The log of a node that is down is skipped. If it has earlier records when the node returns, the keyframes since then are rebuilt.
#pragma once
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "service/history/log_cursor.h"
#include "storage/history/history_file.h"

namespace indoubt::operators {

struct KeyframeSettings {
    std::uint64_t every_records = 50'000;    // the minimum number of records between keyframes
    std::uint64_t records_max = 400'000;     // the maximum, which applies when the state is large
    std::uint64_t bytes_per_record = 4;      // the space that keyframes may use, within those limits
    std::int64_t behind_ns = 2'000'000'000;  // how long a record may take to reach the disk
};

class Keyframes {
  public:
    Keyframes(Host& host, std::string path, KeyframeSettings settings = {});  // the file is opened on first use
    ~Keyframes();
    Keyframes(const Keyframes&) = delete;
    Keyframes& operator=(const Keyframes&) = delete;

    // Folds about `most` records, and writes a keyframe if one is due. True: nothing is left to read for now.
    bool follow(std::uint64_t most, bool yields);  // `yields`: lets other threads run in between

    // The latest keyframe before `hlc` that includes no record beyond these positions. If there is none, the fold starts at the first
    // record.
    std::optional<storage::Keyframe> before(std::int64_t hlc, const LogPlaces& places) const;

    struct Known {
        std::int64_t hlc = 0;  // complete up to this time; 0: nothing yet
        storage::HistoryFile::Minutes minutes = {};
    };
    Known known() const;
    Text unwritable() const;  // why the file could not be opened or written when that was last tried; quick

  private:
    class Builder;
    storage::HistoryFile* file() const;  // null: it cannot be opened, so every fold starts at the first record
    void open() const;
    void set_unwritable(Text why) const;

    Host& m_host;
    const std::string m_path;
    const KeyframeSettings m_settings;
    mutable std::once_flag m_opened;
    mutable std::mutex m_file_mutex;                       // guards the next two members, and is never held during I/O
    mutable std::unique_ptr<storage::HistoryFile> m_file;  // never replaced once it is set
    mutable Text m_unwritable;
    std::unique_ptr<Builder> m_builder;  // used only by follow()
    mutable std::mutex m_mutex;
    Known m_known;  // guarded by m_mutex; `minutes` covers the time after the last keyframe
};

}  // namespace indoubt::operators
