// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/control/drain.h"

#include <algorithm>
#include <span>
#include <thread>

namespace indoubt::cluster {
namespace {

using DrainClock = std::chrono::steady_clock;
constexpr std::chrono::seconds operator_wait_max{10};
constexpr std::chrono::milliseconds drain_poll_interval{10};

std::optional<OpenWork> open_work_of(const Node& node) {
    const auto life = node.life();
    return life ? life->open_work() : std::nullopt;
}

base::Error still_open(const Node& bank, const std::vector<base::Xid>& branches) {
    constexpr std::size_t listed_max = 10;
    std::vector<Text> names;
    for (const base::Xid& xid : std::span(branches).first(std::min(branches.size(), listed_max)))
        names.push_back(base::verbatim(xid.short_text()));
    return base::failed_precondition(
        msg("bank %1 has not finished its branches (%2 open: %3), and it keeps draining. Resolve them and drain it again, or resume it",
            bank.id().name(), branches.size(), base::join(names)));
}

}  // namespace

base::Result<> await_drained(const Node& bank) {
    const auto began = DrainClock::now();
    for (;; std::this_thread::sleep_for(drain_poll_interval)) {
        const auto work = open_work_of(bank);
        const auto now = DrainClock::now();
        if (work && work->branches.empty() && now - std::max(began, work->changed) >= drain_notice_time) return base::Ok{};
        if (const auto running = bank.reach(); !running) return running.error();
        if (now - began < operator_wait_max) continue;
        if (work && !work->branches.empty()) return still_open(bank, work->branches);
        return base::failed_precondition(
            msg("bank %1 is still busy, and it keeps draining. Drain it again, or resume it", bank.id().name()));
    }
}

void drain_before_stop(const std::vector<Node*>& nodes, std::chrono::milliseconds quiet, DrainClock::time_point deadline) {
    constexpr std::chrono::seconds stuck_after{1};
    const auto began = DrainClock::now();
    const auto is_busy = [&](const Node* node) {
        const auto work = DrainClock::now() < deadline ? open_work_of(*node) : std::nullopt;
        if (!work) return false;
        const bool is_open = !work->branches.empty() || work->coordinated > 0;
        return DrainClock::now() - work->changed < (is_open ? stuck_after : quiet);
    };
    std::this_thread::sleep_until(began + quiet);
    while (std::ranges::any_of(nodes, is_busy)) std::this_thread::sleep_for(drain_poll_interval);
}

base::Result<> await_accounts(const Node& bank) {
    const auto life = bank.life();
    if (!life || !life->has_external_accounts()) return base::Ok{};
    const auto deadline = DrainClock::now() + operator_wait_max;
    const StoreStatus& status = life->store_status();
    for (const std::uint64_t earlier = status.recoveries;;) {
        const bool has_succeeded = status.last_good_recovery > earlier;  // The node has then received that answer.
        const auto work = life->open_work();
        if (has_succeeded && work && !work->accounts_problem) return base::Ok{};
        if (!work || DrainClock::now() > deadline)
            return base::failed_precondition(msg("bank %1 stays drained, because it cannot use its external accounts: %2", bank.id().name(),
                                                 work && work->accounts_problem ? *work->accounts_problem : msg("they have not answered")));
        life->post(runtime::RecoverAccounts{});
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
    }
}

}  // namespace indoubt::cluster
