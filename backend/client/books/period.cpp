// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/books/period.h"

#include <algorithm>
#include <limits>
#include <numeric>
#include <ranges>
#include <set>
#include <unordered_map>

#include "base/spelling.h"
#include "base/time_zone.h"
#include "client/api/operator_client.h"
#include "client/api/statement_calls.h"
#include "events/likeness.h"
#include "view/export/csv_tables.h"
#include "view/fold/accounts/account_choice.h"

namespace indoubt::books {
namespace {

// The entry of an opening balance has no XID and no time.
using TakePosting = std::function<base::Result<>(const view::AccountRow&, const statements::Entry&)>;

base::Result<std::string> date_named(const std::string& day, events::Day today) {
    const std::string word = base::spelled(day);
    const auto wanted = word == "today" ? today : word == "yesterday" ? today - 1 : events::day_of(word);
    if (!wanted) return base::invalid_argument(msg("day: \"%1\" is not today, yesterday or a date such as 2026-11-20", day));
    std::string date = events::date_text(*wanted);
    if (*wanted > today) return base::invalid_argument(msg("day: %1 is in the future", date));
    return date;
}

bool is_explained(const TrialBalance& trial) {
    auto rest = trial.totals;
    for (const TrialBalance::PartlyPosted& payment : trial.partly_posted) rest[payment.currency].credit -= payment.minor;
    return std::ranges::all_of(rest, [](const auto& total) { return total.second.difference() == 0; });
}

void add_line(const view::AccountRow& account, std::int64_t balance, TrialBalance& trial) {
    trial.lines.push_back({account, balance});
    TrialBalance::Total& total = trial.totals[account.currency];
    (balance < 0 ? total.debit : total.credit) += std::abs(balance);
    total.opening += account.opening_minor;
}

// Reads the books of the listed accounts. Without `take`, it reads no postings.
class BooksReader {
  public:
    BooksReader(client::OperatorClient& client, const std::vector<view::AccountRow>& accounts, std::int64_t until_hlc)
        : m_client(client), m_until_hlc(until_hlc) {
        for (const view::AccountRow& account : accounts) m_accounts[account.node].emplace(account.account, &account);
    }
    std::int64_t until_hlc() const { return m_until_hlc; }

    base::Result<> read(const Period& days, std::int64_t from_hlc, const TakePosting& take, TrialBalance* trial) {
        const statements::BooksQuery query{days.first, days.last, from_hlc, m_until_hlc, take != nullptr};
        return m_client.statement_calls().read_books(query, [&](const statements::BooksPart& part) -> base::Result<> {
            for (const statements::BookedAccount& booked : part.postings)
                if (const view::AccountRow* account = take ? find(booked) : nullptr)
                    for (const statements::Entry& entry : booked.entries)
                        if (auto taken = take(*account, entry); !taken) return taken;
            for (const statements::BookedAccount& booked : part.balances) {
                const view::AccountRow* account = trial ? find(booked) : nullptr;
                if (!account) continue;
                add_line(*account, booked.closing_minor, *trial);
                if (!take || booked.opening_minor == 0) continue;
                if (auto taken = take(*account, {booked.opened_on, booked.opening_minor}); !taken) return taken;
            }
            return base::Ok{};
        });
    }

  private:
    const view::AccountRow* find(const statements::BookedAccount& booked) {
        const auto& of_bank = m_accounts[booked.node];
        const auto found = of_bank.find(booked.account);
        return found == of_bank.end() ? nullptr : found->second;
    }

    client::OperatorClient& m_client;
    std::int64_t m_until_hlc;
    std::map<base::NodeId, std::unordered_map<std::string_view, const view::AccountRow*>> m_accounts;
};

// A time in which to look for the causes of a difference: the last day and so many before it, from `from_hlc` on.
struct LookBack {
    int days = 0;
    std::int64_t from_hlc = 0;
};

// The payments whose postings in that time do not add up to zero. One that has postings only at its beginning, which is the first of
// several days or the first half of a shorter time, is left out, because it has probably completed an earlier payment.
base::Result<std::vector<TrialBalance::PartlyPosted>> unbalanced_payments(BooksReader& books, const std::string& last, LookBack back) {
    const std::string first = events::date_text(events::day_of(last).value_or(0) - back.days);
    const std::int64_t middle_hlc = back.from_hlc == 0 ? 0 : std::midpoint(back.from_hlc, books.until_hlc());
    std::map<std::pair<base::Xid, base::Currency>, TrialBalance::PartlyPosted> sums;
    std::set<base::Xid> posted_later;
    const auto add = [&](const view::AccountRow& account, const statements::Entry& entry) -> base::Result<> {
        const auto sum = sums.try_emplace({entry.xid, account.currency}, entry.xid, entry.reference, account.currency).first;
        if (back.days == 0 ? entry.hlc >= middle_hlc : entry.day != first) posted_later.insert(entry.xid);
        if ((sum->second.minor += entry.minor) == 0) sums.erase(sum);
        return base::Ok{};
    };
    if (const auto read = books.read({first, last}, back.from_hlc, add, nullptr); !read) return read.error();
    std::vector<TrialBalance::PartlyPosted> found;
    for (auto& [key, payment] : sums)
        if (posted_later.contains(payment.xid)) found.push_back(std::move(payment));
    return found;
}

// The last seconds explain payments that are in progress. The last day is enough unless a payment has straddled its beginning too, or the
// difference is older.
base::Result<> find_partly_posted(BooksReader& books, TrialBalance& trial) {
    constexpr std::int64_t in_progress_ns = 2'000'000'000;
    for (const LookBack back : {LookBack{.from_hlc = books.until_hlc() - in_progress_ns}, LookBack{}, LookBack{.days = 8}}) {
        if (back.from_hlc != 0 && !trial.provisional) continue;
        auto found = unbalanced_payments(books, trial.period.last, back);
        if (!found) return found.error();
        trial.partly_posted = std::move(found).value();
        if (is_explained(trial)) return base::Ok{};
    }
    trial.partly_posted.clear();  // One of them may only complete an older payment.
    return base::Ok{};
}

base::Result<TrialBalance> read_period(client::OperatorClient& client, const Period& period, const TakePosting& take) {
    const auto info = client.info();
    if (!info) return info.error();
    const auto calendar = client.scheduled("", 1);
    if (!calendar) return calendar.error();
    const auto days = with_dates(period, calendar->today);
    if (!days) return days.error();
    const auto clock = client.clock();
    if (!clock) return clock.error();
    auto accounts = client.accounts("", std::numeric_limits<std::size_t>::max());
    if (!accounts) return accounts.error();
    std::erase_if(accounts->accounts, [](const view::AccountRow& row) { return row.currency.is_instrument(); });
    for (const client::Coverage& one : accounts->coverage)
        if (!one.reached && info->shape.participates(one.node) && !info->shape.has_external_accounts(one.node))
            return base::unavailable(msg("the books would be incomplete, because %1 is down or unreachable", one.node.name()));
    const bool external = std::ranges::any_of(info->shape.members, [](const auto& member) { return !member.accounts.empty(); });
    TrialBalance trial{*days, info->time_zone, days->last >= calendar->today, external};
    BooksReader books(client, accounts->accounts, std::max(clock->now_hlc, clock->newest_hlc));
    trial.lines.reserve(accounts->accounts.size());
    if (auto read = books.read(*days, 0, take, &trial); !read) return read.error();
    if (!external && !trial.balances())
        if (auto found = find_partly_posted(books, trial); !found) return found.error();
    return trial;
}

}  // namespace

base::Result<Period> with_dates(const Period& period, const std::string& today) {
    const events::Day now = events::day_of(today).value_or(0);
    const auto first = date_named(period.first, now), last = date_named(period.last, now);
    if (!first || !last) return first ? last.error() : first.error();
    if (*first > *last) return base::invalid_argument(msg("the first day, %1, is after the last day, %2", *first, *last));
    return Period{*first, *last};
}

bool TrialBalance::balances() const {
    return std::ranges::all_of(totals, [](const auto& total) { return total.second.difference() == 0; });
}

std::vector<Text> TrialBalance::remarks() const {
    std::vector<Text> sentences;
    for (const auto& [currency, total] : totals) {
        if (total.difference() == 0) continue;
        const std::string amount = base::wide_sum_text(std::max(total.difference(), -total.difference()), currency);
        sentences.push_back(total.difference() > 0 ? msg("Credits exceed debits by %1.", amount)
                                                   : msg("Debits exceed credits by %1.", amount));
    }
    constexpr std::size_t named_max = 3;
    for (const PartlyPosted& payment : partly_posted | std::views::take(named_max)) {
        const Text xid = base::verbatim(payment.xid.short_text());
        sentences.push_back(msg("Payment %1 had been posted by only some of its banks, or had heuristic damage.",
                                payment.reference.empty() ? xid : msg("%1 (%2)", xid, payment.reference)));
    }
    if (partly_posted.size() > named_max) sentences.push_back(msg("Further such payments: %1.", partly_posted.size() - named_max));
    if (balances())
        sentences.push_back(msg("Debits equal credits."));
    else if (!external && partly_posted.empty())
        sentences.push_back(msg("A payment had not been posted by all of its banks, or had heuristic damage."));
    if (external) sentences.push_back(msg("External accounts are not included."));
    if (provisional) sentences.push_back(msg("The day is not over."));
    sentences.push_back(zone.empty() ? msg("Days follow the daemon's local time.") : msg("The time zone is %1.", zone));
    return sentences;
}

base::Result<TrialBalance> trial_balance(client::OperatorClient& client, const std::string& day) {
    return read_period(client, {day, day}, {});
}

// Adds the cells of the debit and the credit. A negative amount is a debit.
static void add_sides(base::CsvCells& cells, base::WideSum minor, base::Currency currency) {
    std::string decimal = base::wide_sum_text(minor < 0 ? -minor : minor, currency);
    decimal.resize(decimal.find(' '));
    std::erase(decimal, ',');
    cells.insert(cells.end(), {base::csv_number(minor < 0 ? decimal : ""), base::csv_number(minor < 0 ? "" : decimal)});
}

std::string trial_balance_csv(const TrialBalance& trial, const base::CsvStyle& style) {
    std::string csv = style.header({"day", "node", "account", "holder", "currency", "debit", "credit"});
    const auto add = [&](const std::string& node, const std::string& account, const std::string& holder, base::WideSum minor,
                         base::Currency currency) {
        base::CsvCells cells{base::csv_time(trial.period.last), node, account, holder, currency.code()};
        add_sides(cells, minor, currency);
        csv += style.line(cells);
    };
    for (const auto& [account, minor] : trial.lines)
        add(account.node.name(), view::full_name(account), account.holder, minor, account.currency);
    for (const auto& [currency, total] : trial.totals) add("", "", "Opening balances", -total.opening, currency);
    return csv;
}

base::Result<Journal> journal(client::OperatorClient& client, const Period& period, const base::CsvStyle& style) {
    std::vector<std::tuple<events::Day, std::int64_t, std::string>> rows;
    const auto add = [&](const view::AccountRow& account, const statements::Entry& entry) {
        base::CsvCells cells{base::csv_time(entry.day),
                             base::csv_time(view::iso_time(entry.hlc, base::business_offset)),
                             account.node.name(),
                             view::full_name(account),
                             account.holder,
                             account.currency.code()};
        add_sides(cells, entry.minor, account.currency);
        cells.insert(cells.end(), {entry.party, entry.party_account, entry.xid.empty() ? "Opening balance" : entry.reference,
                                   entry.end_to_end_id, entry.xid.empty() ? "" : entry.xid.text()});
        rows.emplace_back(events::day_of(entry.day).value_or(0), entry.hlc, style.line(cells));
    };
    auto closing = read_period(client, period, [&](const view::AccountRow& account, const statements::Entry& entry) -> base::Result<> {
        add(account, entry);
        if (entry.xid.empty())
            add({.node = {}, .account = {}, .holder = "Opening balances", .currency = account.currency}, {entry.day, -entry.minor});
        if (rows.size() <= journal_rows_max) return base::Ok{};
        return base::failed_precondition(
            msg("the journal would have more than %1 rows; choose a shorter period", base::decimal_text(journal_rows_max, 0, true)));
    });
    if (!closing) return closing.error();
    std::ranges::stable_sort(rows, {}, [](const auto& row) { return std::pair(std::get<0>(row), std::get<1>(row)); });
    Journal made{std::move(*closing), rows.size(),
                 style.header({"day", "time", "node", "account", "holder", "currency", "debit", "credit", "counterparty",
                               "counterparty_account", "reference", "end_to_end_id", "xid"})};
    for (const auto& row : rows) made.csv += std::get<std::string>(row);
    return made;
}

}  // namespace indoubt::books
