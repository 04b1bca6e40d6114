// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/securities/stored_payments.h"

#include <algorithm>
#include <condition_variable>
#include <limits>
#include <mutex>
#include <ranges>
#include <thread>

#include "client/api/named_account.h"
#include "client/api/operator_client.h"
#include "client/api/retrying_session.h"

namespace indoubt::securities {

view::FindAccount account_finder(client::OperatorClient& client) {
    return [&client, info = client.info(), known = std::map<std::string, Result<view::AccountRow>>()](const events::Party& party) mutable {
        const std::string name = events::account_name(party.account, party.bic);
        if (!known.contains(name)) known.emplace(name, info ? client::one_account(client, info->shape, name, {}) : info.error());
        return known.at(name);
    };
}

std::vector<Result<client::SubmitReply>> submit_all(client::OperatorClient& client, const std::vector<events::Payment>& payments,
                                                    const std::vector<bool>& must_wait) {
    constexpr std::size_t in_flight_max = 64;
    constexpr std::chrono::seconds patience{90};  // It includes a gateway's failover.
    std::vector<Result<client::SubmitReply>> replies(payments.size(), base::unavailable(msg("no response")));
    std::mutex mutex;
    std::condition_variable answered;
    std::size_t in_flight = 0;
    const auto await_fewer_than = [&](std::size_t count) {
        std::unique_lock lock(mutex);
        for (std::size_t before = in_flight; in_flight >= count; before = in_flight)
            if (!answered.wait_for(lock, patience, [&] { return in_flight < before; })) return false;
        ++in_flight;
        return true;
    };
    auto session = client::patient(client.submit_session());
    std::size_t sent = 0;
    for (; sent < payments.size() && await_fewer_than(sent < must_wait.size() && must_wait[sent] ? 1 : in_flight_max); ++sent)
        session->submit(payments[sent], client::Wait::decided, [&, index = sent](const Result<client::SubmitReply>& reply) {
            const std::lock_guard lock(mutex);
            replies[index] = reply;
            --in_flight;
            answered.notify_one();
        });
    if (sent == payments.size()) (void)await_fewer_than(1);
    session.reset();  // No callback runs after this.
    std::ranges::fill(replies | std::views::drop(sent),
                      base::unavailable(msg("it was not sent, because earlier payments got no response; repeat the command")));
    return replies;
}

Result<Schedule> read_schedule(client::OperatorClient& client, const std::string& filter) {
    const auto listed = client.scheduled(filter, std::numeric_limits<std::size_t>::max());
    if (!listed) return listed.error();
    Schedule schedule{listed->today, {}};
    for (const client::ParkedPayment& row : listed->payments) schedule.by_key[row.payment->idempotency_key] = row;
    return schedule;
}

Result<> await_progress(const std::function<Result<std::size_t>()>& unfinished) {
    constexpr std::chrono::milliseconds first_pause{10}, longest_pause{500}, patience{6000};
    std::size_t least = std::numeric_limits<std::size_t>::max();
    std::chrono::milliseconds idle{0};
    for (auto pause = first_pause; idle < patience; pause = std::min(2 * pause, longest_pause)) {
        const auto count = unfinished();
        if (!count) return count.error();
        if (*count == 0) break;
        idle = *count < least ? pause : idle + pause;
        least = std::min(least, *count);
        std::this_thread::sleep_for(pause);
    }
    return base::Ok{};
}

}  // namespace indoubt::securities
