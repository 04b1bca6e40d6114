// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/clearing/netting.h"

#include <algorithm>
#include <tuple>

#include "events/clearing_leg.h"

namespace indoubt::clearing {

namespace {

void drop_zeros(Positions& positions) {
    std::erase_if(positions, [](const auto& one) { return one.second == 0; });
}

}  // namespace

Positions positions_of(const events::Payment& payment, Currency currency) {
    Positions positions;
    for (const events::Leg& leg : payment.legs)
        if (leg.amount.currency == currency && !events::keeps_position(leg)) positions[leg.node] -= leg.signed_minor();
    drop_zeros(positions);
    return positions;
}

std::vector<Flow> flows_of(const events::Payment& payment, Currency currency) {
    Positions open = positions_of(payment, currency);
    std::vector<Flow> flows;
    auto payee = open.begin();
    for (auto& [payer, owes] : open) {
        while (owes > 0) {
            while (payee != open.end() && payee->second >= 0) ++payee;
            if (payee == open.end()) return flows;  // its legs do not sum to zero
            const std::int64_t minor = std::min(owes, -payee->second);
            flows.push_back({payer, payee->first, minor});
            owes -= minor;
            payee->second += minor;
        }
    }
    return flows;
}

void add(Positions& sum, const Positions& more) {
    for (const auto& [bank, minor] : more) sum[bank] += minor;
    drop_zeros(sum);
}

void add(std::vector<Flow>& sum, const std::vector<Flow>& more) {
    for (const Flow& flow : more) {
        const auto place = std::lower_bound(
            sum.begin(), sum.end(), flow, [](const Flow& a, const Flow& b) { return std::tuple(a.from, a.to) < std::tuple(b.from, b.to); });
        if (place != sum.end() && place->from == flow.from && place->to == flow.to)
            place->minor += flow.minor;
        else
            sum.insert(place, flow);
    }
}

Positions net(const std::vector<Flow>& flows) {
    Positions positions;
    for (const Flow& flow : flows) {
        positions[flow.from] += flow.minor;
        positions[flow.to] -= flow.minor;
    }
    drop_zeros(positions);
    return positions;
}

std::int64_t total(const std::vector<Flow>& flows) {
    std::int64_t sum = 0;
    for (const Flow& flow : flows) sum += flow.minor;
    return sum;
}

std::int64_t to_pay(const Positions& positions) {
    std::int64_t sum = 0;
    for (const auto& [bank, minor] : positions) sum += std::max<std::int64_t>(minor, 0);
    return sum;
}

}  // namespace indoubt::clearing
