// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/selection_facts.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/wide_sum.h"
#include "client/api/operator_client.h"
#include "events/references.h"
#include "feed/text/wording.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::desk {

std::optional<events::Sums> SelectionFacts::moneyWithout(const events::Sums& part) const {
    if (!money) return std::nullopt;
    events::Sums rest;
    for (const auto& [currency, total] : *money) {
        if (base::is_saturated(total)) return std::nullopt;
        std::int64_t left = total;
        for (const auto& [other, minor] : part) left -= other == currency ? minor : 0;
        if (left != 0) events::add(rest, currency, left);
    }
    return rest;
}

SelectionFacts readSelectionFacts(client::OperatorClient& client, const view::View& view, const feed::Awaited& awaited,
                                  const std::vector<base::Xid>& payments, const std::optional<feed::PaymentSource>& search,
                                  const std::stop_token& stop) {
    SelectionFacts facts;
    events::Sums money;
    const auto add = [&](const view::Transaction& t, bool listed) {
        if (!t.payment) return;
        events::add(money, t.payment->amount);
        if (listed) facts.members[t.xid] = {t.xid, widgets::withoutIsolates(feed::referenceText(t)).toStdString(), t.payment->amount};
    };
    std::vector<base::Xid> evicted;
    for (const auto& xid : payments) {
        if (const auto payment = feed::findPayment(view, awaited, xid); payment && payment->payment)
            add(*payment, true);
        else
            evicted.push_back(xid);
    }
    std::sort(evicted.begin(), evicted.end());
    std::vector<bool> read(evicted.size());
    std::size_t found = 0;
    // A few are looked up one by one. For many, one pass over the search is much quicker.
    const auto take = [&](const std::vector<view::TransactionPtr>& rows) {
        for (const auto& payment : rows) {
            const auto at = std::lower_bound(evicted.begin(), evicted.end(), payment->xid);
            const auto index = static_cast<std::size_t>(at - evicted.begin());
            if (at == evicted.end() || *at != payment->xid || read[index]) continue;
            read[index] = true;
            add(*payment, found++ < evicted_rows_listed);
        }
        return found < evicted.size();
    };
    if (search && evicted.size() > evicted_rows_listed) (void)search->all(&client, take, stop);  // `found` shows whether that was enough
    if (evicted.size() - found > evicted_rows_listed) return facts;
    for (std::size_t i = 0; i < evicted.size() && !stop.stop_requested(); ++i) {
        if (read[i]) continue;
        const auto shown = client.show(evicted[i]);
        if (!shown) return facts;
        take({*shown});
    }
    if (found == evicted.size()) facts.money = std::move(money);
    return facts;
}

}  // namespace indoubt::console::desk
