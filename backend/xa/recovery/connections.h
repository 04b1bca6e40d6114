// SPDX-License-Identifier: GPL-3.0-or-later
// The connections to the attached servers, which are kept between refreshes. Any thread, but one list() at a time.
// Internal to xa/recovery.
#pragma once
#include <atomic>
#include <chrono>
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "xa/recovery/listing.h"
#include "xa/recovery/recovery.h"

namespace indoubt::recovery {

class Connections {
  public:
    explicit Connections(const Options& options) : m_options(options) {}

    // Asks all servers at once. A server that was hanging the last time is asked again, but hardly waited for.
    Listings list(const std::vector<databases::AttachedServer>& servers);
    // Fills in Listing::ends for the given branches, by server name. Those for which there is no time are left out.
    void ask_ends(Listings& listings, const std::map<std::string, std::vector<Branch>>& gone);

    // All branches of one call are at `server`.
    std::vector<std::optional<Text>> refuses(const std::string& server, const std::vector<Branch>& branches);
    std::vector<databases::Settled> settle(const std::string& server, const std::vector<Branch>& branches,
                                           const std::vector<Resolution>& resolutions);
    base::Result<databases::Held> held(const Branch& branch);
    std::string command(const Branch& branch, Resolution resolution) const;

  private:
    using Clock = std::chrono::steady_clock;
    struct Link {
        std::mutex in_use;                          // during every call to the server
        std::shared_ptr<databases::Server> server;  // null until it has connected; written under both `in_use` and m_mutex
    };
    struct Watch {
        databases::AttachedServer attached;
        std::shared_ptr<Link> link = std::make_shared<Link>();
        std::future<Listing> pending = {};
        std::optional<databases::About> about = {};
        std::optional<base::Error> hanging = {};  // its last attempt failed slowly, with this error
    };

    Listing look(const databases::AttachedServer& attached, Link& link);
    Listing await(Watch& watch, Clock::time_point started);
    void start(Watch& watch);
    template <class Call>
    base::Result<> use(const std::string& server, const std::vector<Branch>& branches, const Call& call);

    const Options& m_options;
    mutable std::mutex m_mutex;
    std::map<std::string, std::shared_ptr<Link>> m_links;  // by name
    std::mutex m_prompting;                                // passwords are asked for one at a time
    std::atomic<int> m_prompts = 0;                        // that are open or waiting
    std::atomic<Clock::time_point> m_prompted = Clock::time_point();
    // These come last, because their destructors wait for threads that use the members above.
    std::vector<std::future<Listing>> m_abandoned;  // of servers that were removed
    std::map<std::string, Watch> m_watches;
};

}  // namespace indoubt::recovery
