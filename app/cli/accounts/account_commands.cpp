// SPDX-License-Identifier: GPL-3.0-or-later
// account list|show|history, now or as it stood at an earlier time.
#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <limits>
#include <map>
#include <optional>

#include "base/shell_command.h"
#include "cli/accounts/account_bookings.h"
#include "cli/accounts/account_overview.h"
#include "cli/accounts/accounts.h"
#include "cli/accounts/external_history.h"
#include "cli/accounts/statement_commands.h"
#include "cli/common/csv_lists.h"
#include "cli/common/json.h"
#include "base/account_number.h"
#include "base/wide_sum.h"
#include "cli/common/payments_at.h"
#include "cli/common/render.h"
#include "cli/common/table_options.h"
#include "cli/common/time_given.h"
#include "view/fold/accounts/account_choice.h"
#include "view/fold/tables/balance_at.h"
#include "view/fold/accounts/external.h"
#include "view/fold/written_time.h"

namespace indoubt::cli {

namespace {

struct AccountOptions {
    std::string filter, account, at;
    std::size_t limit = 100;
    std::size_t bookings = AccountBookings::everything;  // of a history
    std::size_t activity = 10;                           // the rows of `account show`
    bool csv = false;
};

// Why there is no balance at a time, in words; empty: there is one.
std::string why_not_known(const view::AccountRow& row, const std::optional<std::int64_t>& at_minor) {
    if (at_minor) return "";
    if (row.known_hlc == 0) return row.opened ? "not open yet" : "unknown: the history in memory does not reach back that far";
    return (row.opened ? "not open yet: opened at " : "unknown before ") + local_time(row.known_hlc);
}

Json at_json(const view::AccountRow& row, std::int64_t at, const std::optional<std::int64_t>& at_minor) {
    Json json{{"at", at}, {"posted_minor_at", at_minor ? Json(*at_minor) : Json()}};
    if (!at_minor) json["why"] = why_not_known(row, at_minor);
    return json;
}

// Payments have named several banks for it: until somebody says whose it is, those that name one of them are refused.
std::string unclear_bank(const view::AccountRow& row) {
    const auto banks = view::banks_of(row);
    if (banks.size() < 2) return "";
    return "the bank is ambiguous: payments have named " + join(banks, " and ") + "; to set it: " + base::command_text("indoubtctl account set {} --bank {}", row.account, banks.front());
}

// All accounts together, per currency. Legs of a payment sum to zero: what is posted is what was opened, unless a payment is applied
// at one bank and not yet at another, or an operator forced a branch against the decision.
struct Sum {
    base::WideSum posted = 0, held = 0, opened = 0;
    bool known = true;  // false: what one of the accounts was opened with is lost, or money also moves to external accounts
};
using Sums = std::map<base::Currency, Sum>;

// Nothing where the list does not hold every account with a known balance: half the accounts agree with nothing.
std::optional<Sums> sums_of(const client::AccountList& found, const AccountOptions& options, bool earlier, bool external) {
    const bool all = options.filter.empty() && found.matched == found.accounts.size();
    const bool now = std::all_of(found.coverage.begin(), found.coverage.end(), [](const auto& one) { return one.reached; });
    if (!all || !now) return std::nullopt;
    Sums sums;
    for (std::size_t i = 0; i < found.accounts.size(); ++i) {
        const auto& row = found.accounts[i];
        const std::optional<std::int64_t> posted = earlier ? found.at_minor[i] : row.posted_minor;
        if (!posted && !row.opened) return std::nullopt;
        if (!posted) continue;  // It was not open yet.
        Sum& sum = sums[row.currency];
        sum.posted += *posted;
        sum.held += earlier ? 0 : row.held_minor;
        sum.opened += row.opening_minor;
        sum.known = sum.known && !row.unopened && !external;
    }
    return sums;
}

// The holds at an earlier time are not known.
Json sums_json(const Sums& sums, bool earlier) {
    Json list = Json::array();
    for (const auto& [currency, sum] : sums)
        list.push_back({{"currency", currency.code()},
                        {"posted_minor", wide_sum_json(sum.posted)},
                        {"held_minor", earlier ? Json() : Json(wide_sum_json(sum.held))},
                        {"opening_minor", wide_sum_json(sum.opened)},
                        {"known", sum.known},
                        {"agrees", sum.known && sum.posted == sum.opened}});
    return list;
}

Json external_json(const events::ClusterShape& shape) {
    Json list = Json::array();
    for (const auto& member : shape.members)
        if (!member.accounts.empty()) list.push_back({{"node", member.node.name()}, {"address", member.accounts}});
    return list;
}

void print_sums(const Sums& sums, bool external) {
    for (const auto& [currency, sum] : sums) {
        const std::string posted = base::wide_sum_text(sum.posted, currency);
        const std::string held = sum.held ? ", " + base::wide_sum_text(sum.held, currency) + " of it on hold" : "";
        if (external) {
            say("Total {}{}: covers only the built-in ledger, so it is not compared with the opening balances\n", posted, held);
        } else if (!sum.known) {
            say("Total {}{}: cannot be checked, because some opening balances are lost\n", posted, held);
        } else if (sum.posted == sum.opened) {
            say("Total {}{}: matches the opening balances\n", posted, held);
        } else {
            const base::WideSum off = sum.posted - sum.opened;
            say("Total {}{}: {} {} than the opening balances; a payment is partly applied or has heuristic damage\n",
                       posted, held, base::wide_sum_text(off < 0 ? -off : off, currency), off < 0 ? "less" : "more");
        }
    }
}

// A date alone is easily mistaken for the end of that day.
bool is_whole_day(const std::string& at) {
    constexpr std::int64_t day_ns = 86'400'000'000'000;
    const auto time = view::read_time(at);
    return time && time->covers.to - time->covers.from == day_ns - 1;
}

void list(Context& context, const AccountOptions& options) {
    auto at = time_given("--at", options.at);
    if (!context.take(at)) return;
    auto* client = context.client();
    if (!client) return;
    const auto info = client->info();  // first, so that an application's token is refused as such, and not for a default option
    if (!info) return context.fail(info.error());
    auto found = client->accounts(options.filter, options.limit, *at);
    if (!context.take(found)) return;
    const std::string unreadable = *at != 0 ? balances_at(*client, *at, *found) : "";
    context.message(unreadable);
    if (is_whole_day(options.at))
        context.message("These are the balances at the start of that day in your time zone. For its end, use `indoubtctl books trial-balance --day`.");
    const std::vector<Text> locations = view::external_locations(info->shape);
    const auto sums = unreadable.empty() ? sums_of(*found, options, *at != 0, !locations.empty()) : std::nullopt;
    if (*at != 0 && !sums) context.message("Banks post a payment at different times, so these balances may include it at only some of them.");
    if (options.csv) {
        print_accounts_csv(context, found->accounts);
        for (const Text& location : locations) context.message(location);
        return context.note_gap(missing_coverage(found->coverage));
    }
    if (context.json) {
        Json rows = Json::array();
        for (std::size_t i = 0; i < found->accounts.size(); ++i) {
            rows.push_back(to_json(found->accounts[i]));
            if (*at != 0) rows.back().update(at_json(found->accounts[i], *at, found->at_minor[i]));
        }
        return context.print({{"accounts", rows}, {"matched", found->matched}, {"sums", sums ? sums_json(*sums, *at != 0) : Json()},
                              {"external", external_json(info->shape)}, {"coverage", to_json(found->coverage)}});
    }
    const bool special = *at == 0 && std::any_of(found->accounts.begin(), found->accounts.end(), [](const auto& row) { return !settings_text(row).empty(); });
    std::vector<Table::Column> columns{{"NODE"}, {"ACCOUNT"}, {"HOLDER"}};
    if (*at != 0) {
        columns.push_back({(is_whole_day(options.at) ? "BALANCE AT THE START OF " : "BALANCE AT ") + options.at, Align::right});
    } else {
        for (const char* title : {"BALANCE", "ON HOLD", "AVAILABLE"}) columns.push_back({title, Align::right});
    }
    if (special) columns.push_back({"SETTINGS"});
    Table table(columns);
    for (std::size_t i = 0; i < found->accounts.size(); ++i) {
        const auto& row = found->accounts[i];
        std::vector<Coloured> cells{row.node.name(), view::full_name(row), row.holder};
        if (*at != 0) {
            const auto& then = found->at_minor[i];
            cells.push_back(then ? money(*then, row.currency) : row.opened ? "not open yet" : "unknown");
        } else {
            cells.push_back(money(row.posted_minor, row.currency));
            cells.push_back(row.held_minor ? money(row.held_minor, row.currency) : "-");
            cells.push_back(available_text(row));
        }
        if (special) cells.push_back(settings_text(row));
        table.row(std::move(cells));
    }
    if (table.empty())
        say("No account matches.\n");
    else
        table.print();
    if (found->matched > found->accounts.size())
        say("{} of {}; --limit shows more\n", count_text(found->accounts.size()), count_text(found->matched));
    if (sums) print_sums(*sums, !locations.empty());
    for (const Text& location : locations) say("{}\n", location);
    tell_unopened(context, found->accounts);
    context.message(missing_coverage(found->coverage));
}

using Bookings = std::function<void(const std::function<void(const view::Posting&)>&)>;  // hands over each, oldest first

void print_history(Context& context, const AccountOptions& options, const client::AccountHistory& found, std::int64_t at,
                   const std::optional<std::int64_t>& at_minor, bool only_head, bool cut, const Bookings& each, const std::vector<view::GivenOrder>& changes) {
    const auto& row = found.account;
    say("{}  {}  at {}\n", view::full_name(row), row.holder, row.node.name());
    if (const std::string unclear = unclear_bank(row); !unclear.empty()) say("{}\n", unclear);
    if (at == 0)
        say("balance {}, on hold {}, available {}{}\n", money(row.posted_minor, row.currency), money(row.held_minor, row.currency),
                   available_text(row),
                   settings_text(row).empty() ? "" : "; " + settings_text(row));
    else
        say("balance at {}{}: {}\n", is_whole_day(options.at) ? "the start of " : "", options.at, at_minor ? money(*at_minor, row.currency) : why_not_known(row, at_minor));
    if (only_head) return;
    Table table({{"TIME"}, {"PAYMENT"}, {"AMOUNT", Align::right}, {"BALANCE", Align::right}});
    const auto cells = [&](const view::Posting& posting) -> std::vector<Coloured> {
        return {local_time(posting.hlc), posting.xid.empty() ? "opened" : posting.xid.short_text(), money(posting.amount_minor, row.currency),
                money(posting.balance_minor, row.currency)};
    };
    bool any = false;
    each([&](const view::Posting& posting) {
        table.measure(cells(posting));
        any = true;
    });
    if (any) {
        table.print_head();
        auto change = changes.begin();
        const auto tell_until = [&](std::int64_t hlc) {
            for (; change != changes.end() && change->hlc < hlc; ++change) say("{}  {}\n", local_time(change->hlc), change_text(*change));
        };
        each([&](const view::Posting& posting) {
            tell_until(posting.hlc);
            table.print_row(cells(posting));
        });
        tell_until(std::numeric_limits<std::int64_t>::max());
    } else {
        for (const auto& change : changes) say("{}  {}\n", local_time(change.hlc), change_text(change));
        say("{}\n", found.complete ? "No postings yet." : "No postings are in memory.");
    }
    if (cut)
        context.message(fmt::format("Showing the newest {}; --limit shows more.", counted(options.bookings, "posting")));
    else if (!found.complete)
        context.message("The history is incomplete: older postings are not available.");
}

// A number may be other accounts' too: whoever gave it alone is told.
void name_others(Context& context, client::OperatorClient& client, const view::AccountRow& shown) {
    const auto all = client.accounts_of({base::parts_of(shown.account).number});
    if (!all || all->accounts.size() < 2) return;
    std::string others;
    for (const auto& row : all->accounts)
        if (row.node != shown.node || row.account != shown.account) others += (others.empty() ? "" : ", ") + view::full_name(row) + " at " + row.node.name();
    context.message("Other accounts with that number: " + others);
}

void history(Context& context, const AccountOptions& options, bool only_head) {
    auto at = time_given("--at", options.at);
    if (!context.take(at)) return;
    auto* client = context.client();
    if (!client) return;
    if (!only_head && *at == 0) {
        const auto external = client::external_history(*client, options.account, options.bookings);
        if (!context.take(external)) return;
        if (*external) return print_external_history(context, **external);
    }
    const std::size_t shown = only_head ? options.activity : options.bookings;
    const bool needs_all = *at != 0 || shown == AccountBookings::everything;
    auto found = client->history(base::account_number(options.account), needs_all ? 0 : shown + 1);
    if (!context.take(found)) return;
    name_others(context, *client, found->account);
    auto at_minor = *at == 0 ? std::nullopt : view::balance_at(found->account, found->postings, *at);
    if (*at != 0 && !at_minor && !found->account.opened) {  // the logs know
        client::AccountList then;
        then.accounts = {found->account};
        then.at_minor = {std::nullopt};
        const std::string missing = balances_at(*client, *at, then);
        context.message(missing);
        at_minor = then.at_minor.front();
        if (!at_minor && missing.empty()) {  // there was no such account
            found->account.opened = true;
            found->account.known_hlc = 0;
        }
    }
    if (*at != 0) {
        std::erase_if(found->postings, [&](const view::Posting& posting) { return posting.hlc > *at; });
        if (!at_minor && !found->account.opened) context.fail_expectation();  // asked for, and not known
    }
    bool cut = !only_head && found->postings.size() > options.bookings;
    if (cut) found->postings.erase(found->postings.begin(), found->postings.end() - static_cast<std::ptrdiff_t>(options.bookings));
    AccountBookings older;
    if (!only_head && !cut && !found->complete && (*at == 0 || at_minor)) {
        const auto& newer = found->postings;
        const std::int64_t before = !newer.empty() ? newer.front().hlc : *at != 0 ? *at + 1 : std::numeric_limits<std::int64_t>::max();
        older.read(*client, found->account, before, !newer.empty() ? newer.front().balance_minor - newer.front().amount_minor : at_minor.value_or(found->account.posted_minor),
                   options.bookings - newer.size(), [&] {
                       if (is_terminal(stderr) && options.bookings == AccountBookings::everything)
                           context.message("Reading the full history, which may take a while. Use --limit 100 to show only the newest "
                                           "postings.");
                   });
        cut = older.more();
        found->complete = older.whole();
        if (older.whole()) {
            found->account.opening_minor = found->account.known_minor = older.before_minor();
            found->account.opened = true;
            if (older.first_hlc() != 0) found->account.known_hlc = older.first_hlc();
        }
        if (!older.trouble().empty()) context.message("Cannot read older postings: " + older.trouble());
    }
    found->complete = found->complete && !cut;
    const Bookings each = [&](const std::function<void(const view::Posting&)>& take) {
        if (!older.each(take)) context.fail(base::data_loss("cannot read the temporary file with older postings"));
        std::for_each(found->postings.begin(), found->postings.end(), take);
    };
    std::vector<view::GivenOrder> changes;
    if (!only_head) changes = account_changes(context, *client, found->account);
    if (*at != 0) std::erase_if(changes, [&](const view::GivenOrder& change) { return change.hlc > *at; });
    if (cut && !found->postings.empty()) std::erase_if(changes, [&](const view::GivenOrder& change) { return change.hlc < found->postings.front().hlc; });
    const auto overview = only_head && *at == 0 ? std::optional(read_overview(*client, *found, options.activity)) : std::nullopt;
    if (!context.json) {
        print_history(context, options, *found, *at, at_minor, only_head, cut, each, changes);
        if (overview) print_overview(context, *overview);
        return context.message(missing_coverage(found->coverage));
    }
    Json json = to_json(found->account);
    if (overview) json.update(overview_json(*overview));
    if (*at != 0) json.update(at_json(found->account, *at, at_minor));
    if (!only_head) {
        json["postings"] = Json::array();
        json["complete"] = found->complete;
        json["changes"] = changes_json(changes);
    }
    json["coverage"] = to_json(found->coverage);
    if (only_head || older.size() + found->postings.size() == 0) return context.print(json);
    context.print_long(json, "postings", [&](const std::function<void(const Json&)>& take) {
        each([&](const view::Posting& posting) {
            take({{"at", posting.hlc},
                  {"xid", posting.xid.text()},
                  {"amount_minor", posting.amount_minor},
                  {"balance_minor", posting.balance_minor}});
        });
        return true;
    });
}

}  // namespace

void add_account_commands(CLI::App& app, Context& context) {
    auto* account = add_group(app, "account", "show and manage accounts");
    auto options = std::make_shared<AccountOptions>();

    auto* all = account->add_subcommand("list", "list accounts with their balances and holds; a complete list also shows the totals");
    all->add_option("--filter", options->filter, "text to find in the number, holder, node or currency, or a filter such as "
                                                 "'state:frozen kind:wallet node:B amount>100'")->type_name("TEXT");
    all->add_option("--limit", options->limit, "the maximum number of rows")->capture_default_str()->check(CLI::Range(1, 100'000));
    auto* csv = all->add_flag("--csv", options->csv, "print CSV; exports all matches unless --limit is given");
    all->callback([&context, options, all] {
        constexpr std::size_t everything = 100'000'000;
        if (options->csv && all->count("--limit") == 0) options->limit = everything;
        list(context, *options);
    });

    auto* show = account->add_subcommand("show", "show an account's balance, holds, card reservations and recent activity");
    show->add_option("account", options->account, "the account number; use NUMBER@BANK if several banks have this number")->required();
    show->add_option("--limit", options->activity, "the number of rows of activity")->capture_default_str()->check(CLI::Range(1, 10'000));
    show->callback([&context, options] { history(context, *options, true); });

    auto* past = account->add_subcommand("history", "list an account's postings and their payments");
    past->add_option("account", options->account, "the account number; use NUMBER@BANK if several banks have this number")->required();
    past->add_option("--limit", options->bookings, "show only this many of the newest postings (default: all)")->check(CLI::Range(1, 1'000'000'000));
    past->callback([&context, options] { history(context, *options, false); });

    add_account_locks(*account, context);
    add_account_statement(*account, context);
    add_open_account(*account, context);
    add_account_import(*account, context);
    add_account_changes(*account, context);

    for (auto* command : {all, show, past})
        command->add_option("--at", options->at, "show the state at this time: 09:15, 09:15:30 or 2026-11-20T09:15:30Z")->type_name("TIME");
    csv->excludes(all->get_option("--at"));
    add_spreadsheet_options(*all, context, &options->csv);
}

}  // namespace indoubt::cli
