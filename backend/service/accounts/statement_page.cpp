// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/accounts/statement_page.h"

#include <algorithm>
#include <set>

#include "base/utf8.h"
#include "service/accounts/account_settings.h"
#include "service/history/past.h"
#include "service/host/barrier.h"
#include "service/host/page_token.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t statement_page_payments = 2000, statement_reference_bytes = 560;  // a page stays below page_bytes_max

struct StatementCursor {
    std::int64_t before_hlc = 0, balance_minor = 0;  // the balance includes the postings before that time, except those of unsynced_total()
    std::uint64_t below_lsn = 0, synced_lsn = 0;
};

Result<StatementCursor> statement_cursor(Host& host, const view::AccountRow& row, const std::string& page_token) {
    if (!page_token.empty()) {
        PageToken token(page_token);
        const auto hlc = token.number<std::int64_t>(), balance = token.number<std::int64_t>();
        const auto lsn = token.number<std::uint64_t>(), synced = token.number<std::uint64_t>();
        if (!hlc || !balance || !lsn || !synced) return bad_page_token();
        return StatementCursor{*hlc, *balance, *lsn, *synced};
    }
    if (auto reachable = require_reachable(host, row.node); !reachable) return reachable.error();
    if (const auto up = host.records(row.node, 1, 0); !up) return up.error();
    if (row.unopened)
        return base::failed_precondition(msg("the opening balance of account %1 was lost; open the account again first", row.account));
    const StatementCursor cursor = host.hub().with_view([&](const view::View& view) {
        const view::NodeRow* node = view.node(row.node);
        return StatementCursor{view.last_hlc() + 1, view.account(row.node, row.account).value_or(row).posted_minor, 0,
                               node ? node->synced_lsn : 0};
    });
    // The view also has records that are not on disk yet. A gateway waits for them in past_account(), which needs no other host.
    if (!host.hosts().empty()) return cursor;
    if (const auto flushed = host.cut_logs(); !flushed) return flushed.error();
    return cursor;
}

// The view applies a forced record only when it is on disk. This is what such records of one page had not yet added to the cursor's
// balance.
std::int64_t unsynced_total(const StatementCursor& cursor, const Host::Past& past, const std::vector<view::Posting>& postings) {
    std::set<std::pair<std::int64_t, Xid>> unsynced;
    for (const events::Event& event : past.events)
        if (event.lsn > cursor.synced_lsn && event.hlc >= past.older_hlc && event.hlc < cursor.before_hlc && event.record()->forced)
            unsynced.emplace(event.hlc, event.xid);
    std::int64_t total = 0;
    for (const view::Posting& posting : postings)
        if (unsynced.contains({posting.hlc, posting.xid})) total += posting.amount_minor;
    return total;
}

// The only leg that can belong to the counterparty, if there is one.
const events::Leg* counterparty_leg(const events::Payment& payment, const events::Party& party, events::LegKind kind) {
    const events::Leg* found = nullptr;
    for (const auto* legs : {&payment.legs, &payment.elsewhere})
        for (const events::Leg& leg : *legs) {
            if (leg.kind != kind || (!party.account.empty() && leg.account != party.account)) continue;
            if (found && view::identity_of(*found) != view::identity_of(leg)) return nullptr;
            found = &leg;
        }
    return found;
}

// Adds the other names by which a bank may know the counterparty's account.
void add_party_names(Host& host, const events::Leg& leg, statements::Entry& entry) {
    const auto& shape = host.facts().shape;
    std::set<std::string> seen{leg.account};
    const auto add = [&](std::string& lines, const std::string& name) {
        if (seen.insert(name).second && lines.size() + name.size() < base::limits::text_bytes_max) lines += name + "\n";
    };
    entry.party_account = leg.account;
    for (const auto& name :
         host.hub().with_view([&](const view::View& view) { return view::names_of(view, shape, view::identity_of(leg)); })) {
        add(entry.party_aliases, name.number);
        if (base::looks_like_bic(name.bank)) add(entry.party_banks, name.bank);
    }
}

statements::Entry statement_entry(Host& host, const view::Posting& posting, const view::TransactionPtr& transaction,
                                  const view::AccountId& account) {
    statements::Entry entry{events::date_text(events::day_of_ns(posting.hlc)), posting.amount_minor, posting.xid, posting.hlc};
    if (!transaction || !transaction->payment) return entry;
    const events::Payment& payment = *transaction->payment;
    // The sign does not tell, because a compensation reverses it.
    const bool pays = std::ranges::any_of(
        payment.legs, [&](const events::Leg& leg) { return events::takes(leg.kind) && view::identity_of(leg) == account; });
    // Reserved money that comes back has this account as its debtor.
    const bool released = payment.debtor.account == base::parts_of(account.name).number &&
                          !counterparty_leg(payment, payment.debtor, events::LegKind::debit) && !payment.follows.empty();
    const events::Party& other = pays || released ? payment.creditor : payment.debtor;
    entry.uetr = payment.refs.uetr;
    entry.end_to_end_id = payment.refs.end_to_end_id;
    entry.reference = base::beginning(payment.refs.reference, statement_reference_bytes);
    entry.batch = payment.refs.payment_information_id;
    entry.party = other.name;
    entry.party_account = other.account;
    if (const auto* leg = counterparty_leg(payment, other, pays ? events::LegKind::credit : events::LegKind::debit))
        add_party_names(host, *leg, entry);
    return entry;
}

statements::LedgerStatement statement_head(const Host& host, const view::AccountRow& row) {
    statements::LedgerStatement head{{.account = row.account, .holder = row.holder, .bank = row.bank, .currency = row.currency}, row.node};
    head.mirror = mirrors_another_account(row.kind);
    head.today = events::date_text(host.today());
    for (const auto& member : host.facts().shape.members)
        if (head.bank.empty() && member.node == row.node) head.bank = member.bic;
    return head;
}

// Adds the postings of the requested days, and moves the balance back.
Result<> add_statement_entries(Host& host, statements::LedgerStatement& page, const view::View& folded,
                               const statements::StatementQuery& query, std::int64_t from_hlc, std::int64_t before_hlc) {
    auto postings = folded.postings(page.node, page.account);
    std::ranges::reverse(postings);
    for (const view::Posting& posting : postings) {
        if (posting.hlc < from_hlc || posting.hlc >= before_hlc) continue;
        const std::string day = events::date_text(events::day_of_ns(posting.hlc));
        if (day < query.first_day) continue;
        if (!base::add_minor(page.opening_minor, -posting.amount_minor)) return bad_page_token();
        if (day <= query.last_day) add_statement_entry(host, folded, {page.node, page.account}, posting, page.entries);
    }
    return base::Ok{};
}

}  // namespace

void add_statement_entry(Host& host, const view::View& folded, const view::AccountId& account, const view::Posting& posting,
                         std::vector<statements::Entry>& entries) {
    if (!entries.empty() && entries.back().xid == posting.xid && entries.back().hlc == posting.hlc)
        entries.back().minor += posting.amount_minor;
    else
        entries.push_back(statement_entry(host, posting, folded.find(posting.xid), account));
}

Result<statements::LedgerStatement> statement_page(Host& host, const statements::StatementQuery& query) {
    const auto first = events::day_of(query.first_day), last = events::day_of(query.last_day);
    if (!first || !last || *first > *last)
        return base::invalid_argument(msg("the days must have the form YYYY-MM-DD, and the first must not be after the last"));
    if (query.page_token.empty() && !host.hub().catch_up())
        return base::unavailable(msg("the service is behind in processing events; try again"));
    const auto row = host.hub().with_view([&](const view::View& view) { return account_named(view, query.account, query.node); });
    if (!row) return row.error();
    if (row->currency.is_instrument())
        return base::failed_precondition(
            msg("account %1 holds securities, and a statement covers only money; see the account's history", row->account));
    const auto cursor = statement_cursor(host, *row, query.page_token);
    if (!cursor) return cursor.error();
    const auto past = host.past_account(row->node, row->account, statement_page_payments, cursor->below_lsn);
    if (!past.missing.empty() || past.indexed_hlc != 0)
        return base::unavailable(
            msg("the log of node %1 cannot be searched now; if it is still being indexed, try again in a few seconds", row->node.name()));

    const view::View folded = fold_account(*row, past);
    statements::LedgerStatement page = statement_head(host, *row);
    page.opening_minor = cursor->balance_minor;
    if (!base::add_minor(page.opening_minor, unsynced_total(*cursor, past, folded.postings(row->node, row->account))))
        return bad_page_token();
    if (auto added = add_statement_entries(host, page, folded, query, past.older_hlc, cursor->before_hlc); !added) return added.error();
    if (const auto oldest = std::ranges::find(past.events, past.older_hlc, &events::Event::hlc);
        oldest != past.events.end() && events::day_of_ns(past.older_hlc) >= *first)
        page.next_page_token = std::to_string(std::min(past.older_hlc, cursor->before_hlc)) + " " + std::to_string(page.opening_minor) +
                               " " + std::to_string(oldest->lsn) + " " + std::to_string(cursor->synced_lsn);
    if (const auto known = folded.account(row->node, row->account); known && known->opened) {
        page.opened_on = events::date_text(events::day_of_ns(known->known_hlc));
        if (page.opened_on >= query.first_day && known->opening_minor != page.opening_minor)
            return base::data_loss(
                msg("the postings in the log of node %1 do not add up to the balance of account %2", row->node.name(), row->account));
    }
    return page;
}

}  // namespace indoubt::operators
