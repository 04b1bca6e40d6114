// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/ledger/opening_check.h"

#include <algorithm>
#include <utility>

#include "base/wide_sum.h"
#include "events/account_settings.h"
#include "events/compensation.h"

namespace indoubt::ledger {

void OpeningCheck::hear(const events::Event& event) {
    using events::RecordKind;
    const events::Record& record = *event.record();
    if (record.coordinator || record.xid.empty()) return;
    if (record.kind == RecordKind::prepared) m_prepared[record.xid] = record.payment;
    if (record.kind != RecordKind::decision && record.kind != RecordKind::heuristic) return;
    const auto prepared = m_prepared.extract(record.xid);
    const events::PaymentPtr branch = record.payment || !prepared ? record.payment : prepared.mapped();
    if (!branch || (record.outcome != events::Outcome::commit && !events::compensates(record))) return;
    // A branch that is booked again has the time of its decision. A forced commit may have been restored too, but its time is lost.
    post(*branch, event.node, events::books_again(record) ? record.at_ns : record.kind == RecordKind::heuristic ? 0 : event.at_ns);
}

// A posting without a time is placed where it asks least of the opening balance: a credit first, and a debit last.
void OpeningCheck::post(const events::Payment& branch, base::NodeId bank, std::int64_t at_ns) {
    std::map<std::string, base::WideSum> changes;
    for (const events::Leg& leg : branch.legs)
        if (leg.node == bank && tracks(leg.name())) changes[leg.name()] += leg.signed_minor();
    for (const auto& [account, change] : changes)
        m_accounts.at(account).postings.push_back({at_ns == 0 && change < 0 ? INT64_MAX : at_ns, base::saturated(change)});
}

void OpeningCheck::add_rejection(const std::string& account, const Rejection& rejection) {
    if (const auto known = m_accounts.find(account); known != m_accounts.end()) known->second.rejections.push_back(rejection);
}

Text OpeningCheck::contradiction(const events::AccountLine& line) const {
    const auto known = m_accounts.find(line.name());
    const Text why = known == m_accounts.end() ? Text() : judge(line, known->second);
    if (why.empty()) return {};
    return msg("the opening balance of %1 contradicts the surviving records of account %2: %3",
               base::text({line.posted_minor, line.currency}), line.name(), why);
}

// A debit was checked against the credits that had been decided before it, so the order of the decisions never overdraws an account.
Text OpeningCheck::judge(const events::AccountLine& line, Evidence evidence) {
    constexpr std::int64_t posted_within_ns = 60'000'000'000;  // A credit reaches the bank some time after its decision.
    const auto text = [&line](base::WideSum minor) { return base::wide_sum_text(minor, line.currency); };
    auto& postings = evidence.postings;
    std::ranges::sort(postings, {}, [](const Posting& posting) { return std::pair(posting.at_ns, posting.minor < 0); });
    base::WideSum balance = line.posted_minor, lowest = 0;
    std::vector<base::WideSum> credits{0}, debits{0};  // the totals of the first postings
    for (const Posting& posting : postings) {
        balance += posting.minor;
        if (posting.minor < 0) lowest = std::min(lowest, balance);
        credits.push_back(credits.back() + std::max<std::int64_t>(posting.minor, 0));
        debits.push_back(debits.back() + std::min<std::int64_t>(posting.minor, 0));
    }
    if (line.state == events::AccountState::closed && balance != 0) return msg("it would have been closed with %1", text(balance));
    if (!events::has_floor(line.kind)) return {};
    if (lowest < std::min<std::int64_t>(line.floor_minor, 0))
        return msg("its payments would have overdrawn it to %1, which its present settings do not permit", text(lowest));
    if (line.ceiling_minor != 0 && balance > line.ceiling_minor && balance - line.posted_minor <= line.ceiling_minor)
        return msg("it would hold %1, which is above its maximum balance", text(balance));

    const auto count_until = [&postings](std::int64_t ns) {
        return static_cast<std::size_t>(std::ranges::upper_bound(postings, ns, {}, &Posting::at_ns) - postings.begin());
    };
    const base::WideSum undated_debits = debits.back() - debits[count_until(INT64_MAX - 1)];
    for (const Rejection& rejection : evidence.rejections) {
        const base::WideSum available = line.posted_minor + credits[count_until(rejection.begun_ns - posted_within_ns)] +
                                        debits[count_until(rejection.decided_ns)] + undated_debits -
                                        std::max<std::int64_t>(line.floor_minor, 0);
        if (available >= rejection.debit_minor)
            return msg("a payment of %1 was rejected for insufficient funds when it would have had %2", text(rejection.debit_minor),
                       text(available));
    }
    return {};
}

}  // namespace indoubt::ledger
