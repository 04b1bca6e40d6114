// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the nodes' logs behind the commits and writes down, every so many records, the state as it was then
// (storage/history/history_file.h). With that any moment of months is a fold over a few hundred thousand records at most. One thread of its
// own, which takes little of a processor while the cluster is busy. The rest from any thread.
//
// A node that is down is not read. The others go on without it; when it is back and tells records of before, the keyframes since then
// are made anew.
#pragma once
#include <atomic>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "service/history/log_cursor.h"
#include "storage/history/history_file.h"

namespace indoubt::operators {

struct KeyframeSettings {
    std::uint64_t every_records = 50'000;    // at least so many from one to the next...
    std::uint64_t records_max = 400'000;     // ...and at most, where the state is large...
    std::uint64_t bytes_per_record = 4;      // ...for it takes no more than this
    std::int64_t behind_ns = 2'000'000'000;  // so long a record may take from its time to the disk
};

class Keyframes {
  public:
    // `path`: of its file. Nothing but making the thread happens before it returns.
    Keyframes(Host& host, std::string path, KeyframeSettings settings = {});
    ~Keyframes();  // the nodes may have ended since stop(): that is written down too
    Keyframes(const Keyframes&) = delete;
    Keyframes& operator=(const Keyframes&) = delete;
    void stop();

    // marks() has all that is known of nodes when it returns, or `false`: it has nothing, or not yet after so long.
    bool wait_for_marks(std::int64_t most_ms) const;
    // The latest one before `hlc` that holds nothing of what is behind these places; none: the fold begins with the first record.
    std::optional<storage::Keyframe> before(std::int64_t hlc, const LogPlaces& places) const;
    // What happened to nodes, and INCARNATION records, of which a file that was made anew knows only these.
    std::vector<events::Event> marks(std::int64_t from_hlc, std::int64_t until_hlc) const;

    struct Known {
        std::int64_t hlc = 0;  // everything up to here; 0: nothing yet
        storage::HistoryFile::Minutes minutes = {};
    };
    Known known() const;
    bool catch_up(std::int64_t most_ms);  // what is on disk now is known when it returns, or `false` after so long

  private:
    class Follower;
    void run();

    Host& m_host;
    const std::string m_path;
    const KeyframeSettings m_settings;
    std::unique_ptr<storage::HistoryFile> m_file;                          // set once, then m_ready
    std::atomic<bool> m_ready{false}, m_stopping{false}, m_broken{false};  // broken: there is no file
    mutable std::mutex m_mutex;
    mutable std::condition_variable m_changed;
    bool m_hurried = false;  // m_mutex: somebody is in catch_up()
    Known m_known;           // m_mutex: `minutes` of what no keyframe holds yet
    std::thread m_thread;
};

}  // namespace indoubt::operators
