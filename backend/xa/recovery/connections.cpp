// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/connections.h"

#include <algorithm>
#include <utility>

namespace indoubt::recovery {

namespace {

constexpr std::chrono::milliseconds server_timeout(5'000), server_deadline = server_timeout + std::chrono::milliseconds(500);
constexpr std::chrono::milliseconds slow_failure(1'000), hanging_server_wait(100), ends_budget(2'000);

bool has_answered(const std::future<Listing>& pending) { return pending.wait_for(std::chrono::seconds(0)) == std::future_status::ready; }

std::vector<databases::Branch> as_listed(const std::vector<Branch>& branches) {
    std::vector<databases::Branch> listed;
    for (const Branch& branch : branches) listed.push_back(branch.listed);
    return listed;
}

}  // namespace

Listing Connections::look(const databases::AttachedServer& attached, Link& link) {
    const std::lock_guard in_use(link.in_use);
    if (!link.server) {
        databases::Password password;
        if (m_options.password)
            password = [this](const std::string& whose) {
                ++m_prompts;
                const std::lock_guard one_at_a_time(m_prompting);
                auto typed = m_options.password(whose);
                m_prompted = Clock::now();
                --m_prompts;
                return typed;
            };
        auto opened = m_options.open({attached.uri, static_cast<int>(server_timeout.count()), password});
        if (!opened) return {.attached = attached, .error = opened.error()};
        const std::lock_guard lock(m_mutex);
        link.server = std::move(*opened);
    }
    auto answer = link.server->look();
    if (!answer) return {.attached = attached, .about = link.server->about(), .error = answer.error()};
    return {.attached = attached, .about = link.server->about(), .look = std::move(*answer), .at_ms = m_options.now_ms()};
}

void Connections::start(Watch& watch) {
    if (watch.pending.valid()) watch.hanging = watch.pending.get().error;  // the listing itself is too old to use
    watch.pending = std::async(std::launch::async, [this, attached = watch.attached, link = watch.link] { return look(attached, *link); });
}

Listings Connections::list(const std::vector<databases::AttachedServer>& servers) {
    std::erase_if(m_abandoned, has_answered);
    for (auto watch = m_watches.begin(); watch != m_watches.end();) {
        const bool attached = std::ranges::find(servers, watch->second.attached) != servers.end();
        if (!attached && watch->second.pending.valid()) m_abandoned.push_back(std::move(watch->second.pending));
        watch = attached ? std::next(watch) : m_watches.erase(watch);
    }
    std::map<std::string, std::shared_ptr<Link>> links;
    for (const auto& server : servers) links[server.name] = m_watches.try_emplace(server.name, Watch{server}).first->second.link;
    {
        const std::lock_guard lock(m_mutex);
        m_links.swap(links);
    }
    const auto started = Clock::now();
    std::vector<bool> busy;  // with an attempt of an earlier call
    for (auto& [name, watch] : m_watches) {
        busy.push_back(watch.pending.valid() && !has_answered(watch.pending));
        if (!busy.back()) start(watch);
    }
    Listings listings;
    for (auto& [name, watch] : m_watches)
        listings.push_back(busy[listings.size()] ? Listing{watch.attached, watch.about, watch.hanging} : await(watch, started));
    return listings;
}

Listing Connections::await(Watch& watch, Clock::time_point started) {
    const auto patience = watch.hanging ? hanging_server_wait : server_deadline;
    // The time that a person takes to type a password does not count.
    const auto deadline = [&] {
        return (m_prompts > 0 && !watch.hanging ? Clock::now() : std::max(started, m_prompted.load())) + patience;
    };
    while (watch.pending.wait_until(deadline()) != std::future_status::ready) {
        if (Clock::now() < deadline()) continue;
        if (!watch.hanging) watch.hanging = base::unavailable(msg("no response within %1 seconds", server_timeout.count() / 1000));
        return {watch.attached, watch.about, watch.hanging};
    }
    Listing listing = watch.pending.get();
    const bool slow = Clock::now() - std::max(started, m_prompted.load()) >= slow_failure;
    watch.hanging = slow ? listing.error : std::nullopt;
    if (listing.about) watch.about = listing.about;
    return listing;
}

// A refresh in another thread may have connected to a different server since the branches were listed.
template <class Call>
base::Result<> Connections::use(const std::string& server, const std::vector<Branch>& branches, const Call& call) {
    std::shared_ptr<Link> link;
    {
        const std::lock_guard lock(m_mutex);
        if (const auto found = m_links.find(server); found != m_links.end()) link = found->second;
        if (!link) return base::not_found(msg("no server named %1 is attached", server));
        if (!link->server) return base::unavailable(msg("%1 is not responding", server));
    }
    const std::lock_guard in_use(link->in_use);
    if (std::ranges::any_of(branches, [&](const Branch& branch) { return is_other_server(branch, link->server->about()); }))
        return base::failed_precondition(msg("a different server now responds at this address"));
    call(*link->server);
    return base::Ok{};
}

void Connections::ask_ends(Listings& listings, const std::map<std::string, std::vector<Branch>>& gone) {
    const auto deadline = Clock::now() + ends_budget;
    const auto ask = [&](Listing& listing, const std::vector<Branch>& all) {
        constexpr std::ptrdiff_t batch_size = 500;
        for (auto next = all.begin(); next != all.end() && Clock::now() < deadline;) {
            const auto last = next + std::min(batch_size, all.end() - next);
            const std::vector<Branch> batch(std::exchange(next, last), last);
            static_cast<void>(use(listing.attached.name, batch, [&](databases::Server& server) {
                const auto ends = server.ended_each(as_listed(batch));
                for (std::size_t at = 0; at < batch.size(); ++at) listing.ends[branch_key(batch[at].listed)] = ends[at];
            }));
        }
    };
    std::vector<std::future<void>> asking;
    for (Listing& listing : listings)
        if (const auto branches = gone.find(listing.attached.name); branches != gone.end())
            asking.push_back(std::async(std::launch::async, ask, std::ref(listing), std::cref(branches->second)));
}

std::vector<std::optional<Text>> Connections::refuses(const std::string& server, const std::vector<Branch>& branches) {
    std::vector<std::optional<Text>> answers;
    const auto used = use(server, branches, [&](databases::Server& one) { answers = one.refuses_each(as_listed(branches)); });
    if (!used) answers.assign(branches.size(), used.error().message);
    return answers;
}

std::vector<databases::Settled> Connections::settle(const std::string& server, const std::vector<Branch>& branches,
                                                    const std::vector<Resolution>& resolutions) {
    std::vector<databases::Order> orders;
    for (std::size_t at = 0; at < branches.size(); ++at) orders.push_back({branches[at].listed, resolutions[at]});
    std::vector<databases::Settled> answers;
    const auto used = use(server, branches, [&](databases::Server& one) { answers = one.settle_each(orders); });
    if (!used) answers.assign(branches.size(), {databases::Settled::End::refused, {}, used.error().message});
    return answers;
}

base::Result<databases::Held> Connections::held(const Branch& branch) {
    std::optional<base::Result<databases::Held>> answer;
    const auto used = use(branch.server, {branch}, [&](databases::Server& server) { answer = server.held(branch.listed); });
    if (!used) return used.error();
    return std::move(*answer);
}

std::string Connections::command(const Branch& branch, Resolution resolution) const {
    const std::lock_guard lock(m_mutex);
    const auto link = m_links.find(branch.server);
    return link == m_links.end() || !link->second->server ? std::string() : link->second->server->command(branch.listed, resolution);
}

}  // namespace indoubt::recovery
