// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/corrected_rows.h"
#include "view/fold/outcomes/result.h"

#include <string_view>
#include <unordered_map>
#include <unordered_set>

namespace indoubt::operators {

namespace {

using events::Likeness;

const std::string& name_of(const Likeness& like) { return like.reference.empty() ? like.end_to_end_id : like.reference; }

// Identifies the payer, the payee and the reference.
std::string purpose_of(const Likeness& like) {
    return like.money.substr(0, like.money.rfind(' ') + 1) + like.payer.node.name() + ' ' + like.payee.node.name() + ' ' + name_of(like);
}

}  // namespace

std::vector<Text> perhaps_replaced(const Hub& hub, const std::vector<Likeness>& file, const std::vector<Judged>& judged,
                                   events::Day today) {
    std::vector<Text> words(file.size());
    std::unordered_multimap<std::string, std::size_t> rows;  // the new rows, by purpose
    std::unordered_set<std::string_view> names;              // these rule out most payments without a copy
    std::unordered_set<std::string> repeated;                // by key
    for (std::size_t i = 0; i < file.size(); ++i) {
        if (judged[i].earlier) repeated.insert(judged[i].earlier->like.key);
        if (judged[i].repeat != DuplicateKind::none || file[i].money.empty() || name_of(file[i]).empty()) continue;
        rows.emplace(purpose_of(file[i]), i);
        names.insert(name_of(file[i]));
    }
    if (rows.empty()) return words;
    const auto tell = [&](const events::Payment& payment, const Text& what_became) {
        const auto& refs = payment.refs;
        if (!names.contains(refs.reference.empty() ? refs.end_to_end_id : refs.reference) || repeated.contains(payment.idempotency_key))
            return;
        const auto [from, to] = rows.equal_range(purpose_of(events::likeness_of(payment)));
        for (auto row = from; row != to; ++row)
            words[row->second] = msg("in addition to %1 for the same account and reference, %2", base::text(payment.amount), what_became);
        rows.erase(from, to);  // one match is enough; this keeps many equal rows cheap
    };
    const view::View now = hub.snapshot();
    for (const view::ScheduledRow& row : now.scheduled())
        if (!row.over) tell(*row.payment(), msg("scheduled for %1. Cancel that payment if this one replaces it", row.due()));
    for (std::size_t i = now.size(); i-- > 0 && !rows.empty();) {
        const view::Transaction& one = now.at(i);
        if (!one.payment || !view::is_paid(one)) continue;
        const events::Day paid = events::day_of_ns(one.decided_hlc);
        if (paid >= today - events::repeat_days) tell(*one.payment, msg("paid on %1", events::date_text(paid)));
    }
    return words;
}

}  // namespace indoubt::operators
