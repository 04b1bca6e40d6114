// SPDX-License-Identifier: GPL-3.0-or-later
// import FILE --dry-run: previews the import of each payment. If no cluster answers, only the file is checked.
#include <fmt/format.h>

#include <unistd.h>

#include <array>

#include "cli/common/doubts.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/payments/import_command.h"
#include "cli/payments/import_questions.h"
#include "client/import/account_places.h"
#include "client/import/preview.h"

namespace indoubt::cli {

namespace {

using workload::Fate;

constexpr std::size_t ordinary_most = 20;  // payments without remarks that are listed on a terminal

// A stable name for scripts. Users see workload::word().
const char* name_of(Fate fate) {
    constexpr std::array words{"refused", "unknown", "suspected", "review", "paid_before", "ahead", "now"};
    return words.at(static_cast<std::size_t>(fate));
}

Json sums_json(const events::Sums& sums) {
    Json json = Json::object();
    for (const auto& [currency, minor] : sums) json[currency.code()] = total_json(minor);
    return json;
}

Json preview_json(const workload::PaymentFile& file, const workload::Preview& preview) {
    Json totals = Json::object(), rows = Json::array(), too_little = Json::array();
    for (std::size_t i = 0; i < workload::fate_kinds; ++i)
        totals[name_of(static_cast<Fate>(i))] = {{"payments", preview.totals[i].payments},
                                                 {"sums_minor", sums_json(preview.totals[i].sums)}};
    for (const auto& one : preview.short_of_money)
        too_little.push_back({{"account", one.account},
                              {"takes_minor", one.takes.minor},
                              {"available_minor", one.available.minor},
                              {"currency", one.takes.currency.code()}});
    for (std::size_t i = 0; i < preview.rows.size(); ++i) {
        const workload::PaymentOrder& order = file.orders[i];
        const workload::PreviewRow& row = preview.rows[i];
        rows.push_back({{"id", order.refs.end_to_end_id},
                        {"position", row.position},
                        {"fate", name_of(row.fate)},
                        {"reason", row.reason},
                        {"code", row.code},
                        {"remark", row.remark},
                        {"paid_on", row.paid_on},
                        {"doubt", doubt_name(row.doubt)},
                        {"name_check", word(row.name_check)},
                        {"debtor_account", order.debtor.account},
                        {"creditor_account", order.creditor.account},
                        {"amount_minor", order.amount.minor},
                        {"currency", order.amount.currency.code()},
                        {"earlier", earlier_json(row.earlier)}});
    }
    return {{"totals", totals}, {"short_of_money", too_little}, {"accounts_to_open", preview.accounts_to_open}, {"rows", rows}};
}

std::string why(const workload::PreviewRow& row) {
    std::string text = events::display_text(row.reason.empty() ? row.remark : row.reason);
    if (row.fate == Fate::paid_before && row.earlier) text = row.earlier->xid.short_text() + " " + paid_then(*row.earlier);
    if (row.fate == Fate::ahead && row.reason.empty()) text = "on " + row.paid_on + (text.empty() ? "" : "; " + text);
    return row.code.empty() ? text : row.code + " " + text;
}

void print_totals(const workload::Preview& preview) {
    for (std::size_t i = 0; i < workload::fate_kinds; ++i)
        if (const workload::FateTotal& total = preview.totals[i]; total.payments > 0)
            say("{:>9}  {:<19}  {}\n", count_text(total.payments), workload::word(static_cast<Fate>(i)), amounts(total.sums));
}

void print_findings(const workload::Preview& preview, const ImportWords& words) {
    for (const auto& one : preview.short_of_money)
        say("{} has {} available, but today's payments from it total {}; some will be rejected unless it receives funds\n", one.account,
            money(one.available.minor, one.available.currency), money(one.takes.minor, one.takes.currency));
    std::map<base::DoubtKind, std::size_t> doubts;
    for (const workload::PreviewRow& row : preview.rows)
        if (row.doubt) ++doubts[*row.doubt];
    say_doubt_counts(doubts);
    say_contradictions(static_cast<std::size_t>(std::ranges::count_if(preview.rows, &workload::PreviewRow::contradicts_file)));
    if (preview.strangers > 0)
        say("{} rejected because of an unknown account; use --open-accounts 0 to open unknown accounts and pay them\n",
            count_text(preview.strangers));
    if (preview.accounts_to_open > 0)
        say("{} would be opened with {} each\n", counted(preview.accounts_to_open, "account"), words.open_accounts);
}

void print_rows(const workload::PaymentFile& file, const workload::Preview& preview) {
    Table table({{"ROW", Align::right},
                 {"RESULT"},
                 {"AMOUNT", Align::right},
                 {"END-TO-END ID", Align::left, 35},
                 {"TO", Align::left, 40},
                 {"NAME CHECK"},
                 {"DETAILS", Align::left, 0}});
    const bool all = ::isatty(STDOUT_FILENO) != 1;
    std::size_t ordinary = 0;
    for (const std::size_t i : preview.exceptions_first()) {
        const workload::PreviewRow& row = preview.rows[i];
        const workload::PaymentOrder& order = file.orders[i];
        if (!all && row.fate >= Fate::ahead && !row.contradicts_file && row.name_check < statements::NameCheck::close_match &&
            ++ordinary > ordinary_most)
            continue;
        table.row({std::to_string(row.position), std::string(workload::word(row.fate)), money(order.amount.minor, order.amount.currency),
                   known_as(order), order.creditor.name.empty() ? order.creditor.account : order.creditor.name,
                   std::string(word(row.name_check)), why(row)});
    }
    table.print_section();
    if (ordinary > ordinary_most)
        say("and {} more to be paid; redirect the output or use --json to list all\n", count_text(ordinary - ordinary_most));
}

base::Result<workload::Preview> ask(Context& context, const ImportWords& words, const workload::PaymentFile& file) {
    auto client = context.client_if_any();
    if (!client) return client.error();
    auto mapping = mapping_for(**client, words);
    if (!mapping) return mapping.error();
    return workload::preview_file(**client, file, *mapping, words.options(context));
}

}  // namespace

void check_file(Context& context, const ImportWords& words) {
    auto report_file = ReportFile::open(words.report, "--output", OutputFormat::xml);
    if (!context.take(report_file)) return;
    const auto file = read_file(context, words, *report_file);
    if (!file) return;
    const auto doubts = workload::doubtful_accounts(*file);
    const auto preview = ask(context, words, *file);
    // Invalid arguments are not a failure of the cluster.
    if (!preview && preview.error().code == base::ErrorCode::invalid_argument) return context.fail(preview.error());
    if (context.json) {
        Json document{
            {"file", file->name},          {"version", file->version}, {"message_id", file->message_id}, {"payments", file->orders.size()},
            {"doubtful_accounts", doubts}, {"compared", preview.ok()}};
        document["remarks"] = file->remarks;
        document["ignored"] = ignored_json(file->ignored);
        if (preview)
            document.update(preview_json(*file, *preview));
        else
            document["not_compared"] = preview.error().message;
        return context.print(document);
    }
    const std::string head = fmt::format("{}: {}, message {}, {}", file->name,
                                         !file->sheet.empty()    ? "workbook"
                                         : file->version.empty() ? "CSV"
                                                                 : file->version,
                                         file->message_id, counted(file->orders.size(), "payment"));
    if (preview) {
        say("{}; nothing was paid\n", head);
        print_totals(*preview);
        print_findings(*preview, words);
        return print_rows(*file, *preview);
    }
    say("{}; {}\n", head, doubts.empty() ? "the file is valid" : "these will be rejected unless the account already exists:");
    for (const auto& doubt : doubts) say("{}\n", doubt);
    say("Only the file was checked. Checking for duplicates and unknown accounts requires a cluster: {}\n", preview.error().message);
}

}  // namespace indoubt::cli
