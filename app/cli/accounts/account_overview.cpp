// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/accounts/account_overview.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "cli/accounts/account_bookings.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "client/api/operator_client.h"
#include "client/api/payment_lists.h"
#include "view/fold/written_time.h"
#include "view/queries/payment_status.h"

namespace indoubt::cli {
namespace {

// At least the newest `rows` postings, oldest first. Returns whether there are no older ones.
bool read_newest_postings(client::OperatorClient& client, const client::AccountHistory& history, std::size_t rows,
                          std::vector<view::Posting>& postings, std::string& trouble) {
    const auto& newer = history.postings;
    AccountBookings older;
    if (!history.complete && newer.size() < rows) {
        older.read(client, history.account, newer.empty() ? std::numeric_limits<std::int64_t>::max() : newer.front().hlc,
                   newer.empty() ? history.account.posted_minor : newer.front().balance_minor - newer.front().amount_minor,
                   rows - newer.size());
        if (!older.trouble().empty()) trouble = older.trouble();
        if (!older.each([&](const view::Posting& posting) { postings.push_back(posting); })) {
            trouble = "cannot read the temporary file with older postings";
            postings = newer;
            return false;
        }
    }
    postings.insert(postings.end(), newer.begin(), newer.end());
    return history.complete || older.whole();
}

std::string reference_of_row(const advice::ActivityRow& row) {
    return row.payment && row.payment->payment ? events::best_reference(*row.payment->payment) : row.xid.short_text();
}

std::string status_of_row(const advice::ActivityRow& row, std::int64_t now_hlc) {
    return row.listed ? std::string(view::word(view::status_of(*row.payment, now_hlc))) : "";
}

// A follow-up has the reference of its original, so only the type tells them apart.
std::string status_with_type(const advice::ActivityRow& row, std::int64_t now_hlc) {
    std::string status = status_of_row(row, now_hlc);
    if (!row.payment || !row.payment->payment || row.payment->payment->follows.empty()) return status;
    return status + (status.empty() ? "(" : " (") + row.payment->payment->type + ")";
}

Json activity_row_json(const advice::ActivityRow& row, std::int64_t now_hlc) {
    const bool known = row.payment && row.payment->payment;
    return {{"at", view::utc_text(row.hlc)},
            {"id", row.xid.text()},
            {"key", known ? Json(row.payment->payment->idempotency_key) : Json()},
            {"reference", reference_of_row(row)},
            {"counterparty", party_name(row.counterparty)},
            {"state", row.listed ? Json(status_of_row(row, now_hlc)) : Json()},
            {"amount_minor", row.amount ? Json(row.amount->minor) : Json()},
            {"balance_minor", row.balance_minor ? Json(*row.balance_minor) : Json()},
            {"reversal", row.reversal}};
}

Json account_hold_json(const advice::AccountHold& hold) {
    return {{"xid", hold.payment->xid.text()},
            {"key", hold.payment->payment->idempotency_key},
            {"reference", events::best_reference(*hold.payment->payment)},
            {"amount_minor", hold.amount.minor},
            {"reservation", hold.reservation},
            {"expires_at", hold.expires_at_ns == 0 ? Json() : Json(view::utc_text(hold.expires_at_ns))}};
}

void print_account_holds(const std::vector<advice::AccountHold>& holds) {
    Table table({{"HELD FOR", Align::left, 24}, {"AMOUNT", Align::right}, {"UNTIL"}});
    base::Amount reserved;
    for (const advice::AccountHold& hold : holds) {
        if (hold.reservation) reserved = {reserved.minor + hold.amount.minor, hold.amount.currency};
        table.row({events::best_reference(*hold.payment->payment), money(hold.amount.minor, hold.amount.currency),
                   !hold.reservation         ? "the payment is decided"
                   : hold.expires_at_ns == 0 ? "it is captured or released"
                                             : view::time_text(hold.expires_at_ns, view::local_zone)});
    }
    if (reserved.minor != 0)
        say("{} is reserved for card payments, and was already deducted from the balance\n", money(reserved.minor, reserved.currency));
    table.print_section();
}

}  // namespace

AccountOverview read_overview(client::OperatorClient& client, const client::AccountHistory& history, std::size_t rows) {
    AccountOverview overview;
    const view::AccountId account{history.account.node, history.account.account};
    const auto list = [&](const char* terms, std::size_t limit) -> std::optional<std::vector<view::TransactionPtr>> {
        std::vector<view::TransactionPtr> found;
        const auto keep = [&found](const std::vector<view::TransactionPtr>& page) {
            found.insert(found.end(), page.begin(), page.end());
            return true;
        };
        const auto answer = client::export_by_pages(
            client, {.filter = advice::payments_filter(account) + terms, .limit = limit, .scope = view::Scope::payments}, keep, {});
        if (!answer) {
            overview.trouble = answer.error().message;
            return std::nullopt;
        }
        if (!answer->complete_until.exact()) overview.trouble = "the list of payments is not current";
        overview.now_hlc = answer->now_hlc;
        return found;
    };
    if (const auto holding = list(" (is:open or state:authorised)", 0)) overview.holds = advice::account_holds(account, *holding);
    const auto payments = list(" -state:waiting", rows + 1).value_or(std::vector<view::TransactionPtr>());
    std::vector<view::Posting> postings;
    const bool all_postings = read_newest_postings(client, history, rows + 1, postings, overview.trouble);
    std::size_t lookups = 0;
    const auto find = [&](const base::Xid& xid) -> view::TransactionPtr {
        if (++lookups > rows) return nullptr;  // Older rows are not shown.
        const auto shown = client.show(xid);
        return shown ? *shown : nullptr;
    };
    overview.activity = advice::account_activity(account, {history.account.currency, postings, all_postings, payments, find});
    overview.more = overview.activity.size() > rows || !all_postings || payments.size() > rows;
    if (overview.activity.size() > rows) overview.activity.resize(rows);
    return overview;
}

void print_overview(Context& context, const AccountOverview& overview) {
    if (overview.holds) print_account_holds(*overview.holds);
    Table table({{"TIME"},
                 {"REFERENCE", Align::left, 24},
                 {"COUNTERPARTY", Align::left, 24},
                 {"STATE"},
                 {"AMOUNT", Align::right},
                 {"BALANCE", Align::right}});
    for (const advice::ActivityRow& row : overview.activity)
        table.row({local_time(row.hlc), reference_of_row(row), party_name(row.counterparty),
                   row.reversal ? "reversal" : status_with_type(row, overview.now_hlc),
                   row.amount ? money(row.amount->minor, row.amount->currency) : "-",
                   row.balance_minor && row.amount ? money(*row.balance_minor, row.amount->currency) : "-"});
    table.print_section();
    if (!overview.trouble.empty())
        context.message("The holds and the activity may be incomplete: " + overview.trouble);
    else if (overview.more)
        say("--limit shows older activity\n");
}

Json overview_json(const AccountOverview& overview) {
    return {{"holds", overview.holds ? list_of(*overview.holds, account_hold_json) : Json()},
            {"activity", list_of(overview.activity, [&](const auto& row) { return activity_row_json(row, overview.now_hlc); })},
            {"older_activity", overview.more},
            {"incomplete", overview.trouble.empty() ? Json() : Json(overview.trouble)}};
}

}  // namespace indoubt::cli
