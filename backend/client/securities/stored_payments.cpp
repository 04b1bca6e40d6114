// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/securities/stored_payments.h"

#include <limits>
#include <thread>

#include "client/api/named_account.h"
#include "client/api/operator_client.h"

namespace indoubt::securities {

view::FindAccount account_finder(client::OperatorClient& client) {
    return [&client, known = std::map<std::string, Result<view::AccountRow>>()](const events::Party& party) mutable {
        const std::string name = events::account_name(party.account, party.bic);
        if (!known.contains(name)) known.emplace(name, client::one_account(client, name, {}));
        return known.at(name);
    };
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
