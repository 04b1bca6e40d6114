// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/statements/difference_book.h"

#include <algorithm>
#include <iterator>
#include <limits>

#include "base/wide_sum.h"
#include "payments/statements/compare.h"
#include "payments/statements/matching.h"

namespace indoubt::statements {

const DifferenceRow* DifferenceBook::find(const std::string& id) const {
    const auto found = m_index.find(id);
    return found == m_index.end() ? nullptr : &m_rows[found->second];
}

// A resolved or offset entry is found again whenever its statement is reconciled. A matched one is found again only if it no longer
// matches.
bool DifferenceBook::may_open(const std::string& id) const {
    const DifferenceRow* row = find(id);
    return !row || row->state == DifferenceState::matched;
}

void DifferenceBook::apply(const events::Reconciliation& change, std::int64_t hlc, const std::string& actor, const std::string& reason) {
    for (const Difference& difference : change.opened) {
        if (!may_open(difference.id)) continue;
        const auto [place, added] = m_index.emplace(difference.id, m_rows.size());
        if (added) m_rows.emplace_back();
        m_rows[place->second] = {difference, change.node, change.account, change.currency, change.statement, hlc, actor};
        m_found_on[difference.id] = change.last_day;
    }
    for (const auto& [id, state] : change.closed) {
        const auto found = m_index.find(id);
        if (found == m_index.end() || m_rows[found->second].state != DifferenceState::open) continue;
        DifferenceRow& row = m_rows[found->second];
        row.state = state;
        row.closed_hlc = hlc;
        row.closed_by = actor;
        row.reason = state == DifferenceState::resolved ? reason : change.statement;
    }
    if (!change.last_day.empty()) m_closing_balances[{change.node, change.account}][change.last_day] = change.closing_minor;
}

std::vector<const DifferenceRow*> DifferenceBook::rows_of(const events::Reconciliation& account) const {
    std::vector<const DifferenceRow*> rows;
    for (const DifferenceRow& row : m_rows)
        if (row.node == account.node && row.account == account.account) rows.push_back(&row);
    return rows;
}

// Only the part that earlier differences do not explain is reported, so that one error does not reappear every day.
void DifferenceBook::check_balance(const Findings& findings, events::Reconciliation& change) const {
    const auto rows = rows_of(change);
    base::WideSum after_all = findings.ledger_opening_minor, after_unresolved = after_all;
    for (const DifferenceRow* row : rows) {
        if (row->difference.entry.day >= findings.first_day || row->state == DifferenceState::matched) continue;
        const base::WideSum effect = base::WideSum{row->difference.statement_minor} - row->difference.ledger_minor;
        after_all += effect;
        if (row->state != DifferenceState::resolved) after_unresolved += effect;
    }
    const std::int64_t stated = findings.statement_opening_minor;
    Difference found{.kind = DifferenceKind::balance, .entry = {.day = findings.first_day}, .statement_minor = stated};
    if (stated != findings.ledger_opening_minor && stated != after_all && stated != after_unresolved) {
        constexpr base::WideSum largest = std::numeric_limits<std::int64_t>::max();
        found.ledger_minor = static_cast<std::int64_t>(std::clamp(after_all, -largest, largest));
        found.id = difference_id(change, found);
        if (may_open(found.id)) change.opened.push_back(found);
    }
    for (const DifferenceRow* row : rows) {
        const Difference& earlier = row->difference;
        if (row->state == DifferenceState::open && earlier.kind == DifferenceKind::balance && earlier.entry.day == findings.first_day &&
            earlier.id != found.id)
            change.closed.push_back({earlier.id, DifferenceState::matched});
    }
}

// Pairs the open entries of different statements: one side has booked the payment on a later day than the other.
void DifferenceBook::close_offsetting(events::Reconciliation& change, bool mirror) const {
    struct Side {
        std::vector<Entry> entries;
        std::vector<std::string> ids;
    } statement, ledger;
    for (const DifferenceRow* row : rows_of(change)) {
        const DifferenceKind kind = row->difference.kind;
        if (row->state != DifferenceState::open || (kind != DifferenceKind::only_in_statement && kind != DifferenceKind::only_in_ledger))
            continue;
        Side& side = kind == DifferenceKind::only_in_statement ? statement : ledger;
        side.entries.push_back(row->difference.entry);
        side.ids.push_back(row->difference.id);
    }
    const auto were_compared = [&](std::size_t i, std::size_t k) {
        return m_found_on.at(statement.ids[i]) == m_found_on.at(ledger.ids[k]);
    };
    const Matching matching = match_entries(statement.entries, ledger.entries, {mirror, were_compared});
    for (const auto& [side, matched] : {std::pair(&statement, &matching.statement), std::pair(&ledger, &matching.ledger)})
        for (std::size_t i = 0; i < side->ids.size(); ++i)
            if ((*matched)[i]) change.closed.push_back({side->ids[i], DifferenceState::offset});
}

DifferenceBook::Update DifferenceBook::add(const Findings& findings, bool mirror) {
    Update update{findings.result, {}};
    events::Reconciliation& change = update.change;
    const auto is_open = [&](const auto& one) {
        const DifferenceRow* row = find(one.id);
        return row && row->state == DifferenceState::open && row->node == change.node && row->account == change.account;
    };
    for (Difference& difference : change.opened) difference.id = difference_id(change, difference);
    std::erase_if(change.opened, [&](const Difference& one) { return !may_open(one.id); });
    std::erase_if(change.closed,
                  [&](const events::ClosedDifference& one) { return one.state != DifferenceState::matched || !is_open(one); });
    check_balance(findings, change);

    const auto& balances = m_closing_balances[{change.node, change.account}];
    if (const auto next = balances.lower_bound(findings.first_day);
        next != balances.begin() && std::prev(next)->second != findings.statement_opening_minor)
        update.summary.gap_after = std::prev(next)->first;

    apply(change);
    close_offsetting(change, mirror);
    apply(change);
    update.summary.opened = static_cast<std::uint64_t>(std::ranges::count_if(change.opened, is_open));
    update.summary.closed = change.closed.size() - (change.opened.size() - update.summary.opened);
    return update;
}

}  // namespace indoubt::statements
