// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/search/lost_begins.h"

#include <algorithm>

#include "storage/search/search_part.h"

namespace indoubt::storage {

namespace {

// Below all keys of payments that a manager has begun in this life.
std::string key_of_life(base::NodeId manager, base::Incarnation life) {
    constexpr std::size_t manager_and_life = 12;
    return xid_key({manager, life, 0}).substr(0, manager_and_life);
}

}  // namespace

base::Result<std::vector<base::Xid>> named_behind(Connection& connection, base::NodeId manager, base::Incarnation life,
                                                  std::span<const base::Xid> last_begun, std::size_t most) {
    auto next = Statement::prepare(connection, "SELECT xid FROM by_xid WHERE xid < ?1 ORDER BY xid DESC LIMIT 1");
    if (!next.ok()) return next.error();
    // As long as this one stands on its row all others read in its transaction: after many restarts there are thousands.
    auto transaction = Statement::prepare(connection, "SELECT lsn FROM indexed");
    if (!transaction.ok()) return transaction.error();
    (void)transaction->step();
    std::vector<base::Xid> found;
    auto begun = last_begun.begin();
    for (std::string below = key_of_life(manager, life); found.size() < most;) {
        next->bind(1, below);
        const auto step = next->step();
        const base::Xid xid = step == Statement::Step::row ? xid_of(next->bytes(0)) : base::Xid();
        next->reset();
        if (step == Statement::Step::error) return connection.error(Operation::search);
        if (xid.coordinator != manager) break;
        while (begun != last_begun.end() && begun->incarnation > xid.incarnation) ++begun;
        if (begun != last_begun.end() && begun->incarnation == xid.incarnation && !(*begun < xid)) {
            below = key_of_life(manager, xid.incarnation);  // all older ones of that life were begun on disk
            continue;
        }
        found.push_back(xid);
        below = xid_key(xid);
    }
    return found;
}

void LostBegins::add(const base::Xid& xid, std::span<const events::Event> records) {
    Payment& known = m_payments[xid];
    for (const events::Event& event : records) {
        const events::Record* record = event.record();
        if (!record) continue;
        if (known.begun_ns == 0 || event.hlc < known.begun_ns) known.begun_ns = event.hlc;
        if (record->payment) {
            events::Payment whole = *record->payment;
            whole.legs.insert(whole.legs.end(), whole.elsewhere.begin(), whole.elsewhere.end());
            known.searched += searched_in(whole);
        } else if (record->refusal != events::Refusal::none) {
            known.searched += searched_in_reason(*record);
        }
    }
}

FoundPayments LostBegins::search(const events::SearchTerms& terms, const base::Xid& before, std::size_t most) const {
    FoundPayments found;
    for (auto at = before.empty() ? m_payments.begin() : m_payments.upper_bound(before); at != m_payments.end(); ++at) {
        const auto& [xid, payment] = *at;
        // Whether one was aborted nobody has noted: that is looked up where the payment is.
        if (payment.searched.empty() || !holds(terms, {xid, payment.searched, true, false, payment.begun_ns})) continue;
        found.xids.push_back(xid);
        if (found.xids.size() < most) continue;
        found.more_below = xid;
        break;
    }
    return found;
}

}  // namespace indoubt::storage
