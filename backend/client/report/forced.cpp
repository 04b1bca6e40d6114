// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/forced.h"

#include <algorithm>
#include <map>

#include "view/fold/cause_text.h"

namespace indoubt::report {

namespace {

using Kind = view::Cause::Kind;

constexpr std::size_t forced_most = 100;

bool is_forced(const view::Cause& cause) { return cause.kind == Kind::heuristic || cause.kind == Kind::damage; }

// By place: a payment may be forced at several nodes.
std::map<std::string, PastCause> forced_of(client::OperatorClient& client, const view::Transaction& payment, std::int64_t now_hlc) {
    std::map<std::string, PastCause> all;
    auto events = client.timeline(payment.xid);
    if (!events) return all;
    std::stable_sort(events->begin(), events->end(),
                     [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    view::View view;
    const auto look = [&](std::int64_t hlc) {
        const std::vector<view::Cause> causes = view.causes(hlc);
        for (const view::Cause& cause : causes)
            if (is_forced(cause)) all.try_emplace(cause.place(), PastCause{cause, {}, cause.since_hlc, 0, {payment.xid}});
        for (auto& [place, one] : all) {
            const bool stands = std::any_of(causes.begin(), causes.end(), [&](const auto& cause) { return cause.place() == place; });
            if (stands)
                one.until_hlc = 0;
            else if (one.until_hlc == 0)
                one.until_hlc = hlc;
        }
    };
    for (const auto& event : *events) {
        view.fold(event);
        look(event.hlc);
    }
    look(std::max(now_hlc, view.last_hlc()));
    return all;
}

}  // namespace

bool was_forced(const view::Transaction& payment) { return payment.heuristic != events::Heuristic::none || payment.damage; }

std::vector<PastCause> forced_among(client::OperatorClient& client, const std::vector<view::TransactionPtr>& payments,
                                    const view::View& nodes, std::int64_t now_hlc) {
    std::map<std::string, std::vector<PastCause>> places;
    std::size_t looked_up = 0;
    for (const auto& payment : payments) {
        if (!was_forced(*payment)) continue;
        if (++looked_up > forced_most) break;
        for (auto& [place, one] : forced_of(client, *payment, now_hlc)) places[place].push_back(std::move(one));
    }
    std::vector<PastCause> whole;
    for (auto& [place, all] : places) {
        std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.since_hlc < b.since_hlc; });
        const std::size_t first = whole.size();
        for (PastCause& one : all) {
            one.text = view::text(nodes, one.cause);
            if (whole.size() == first || !whole.back().meets(one.since_hlc, one.since_hlc)) {
                whole.push_back(std::move(one));
                continue;
            }
            PastCause& before = whole.back();
            before.payments.push_back(one.payments.front());
            before.until_hlc = before.until_hlc == 0 || one.until_hlc == 0 ? 0 : std::max(before.until_hlc, one.until_hlc);
        }
    }
    return whole;
}

}  // namespace indoubt::report
