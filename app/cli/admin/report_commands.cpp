// SPDX-License-Identifier: GPL-3.0-or-later
// report: writes the report of a payment, an incident, a shift or a day.
#include "base/duration_text.h"
#include "base/shell_command.h"
#include "base/time_zone.h"
#include "cli/admin/day_list.h"
#include "cli/common/render.h"
#include "client/report/confirmation.h"
#include "client/report/day_document.h"
#include "client/report/incident.h"
#include "client/report/payment.h"
#include "view/fold/text_match.h"

#include <limits>

#include "cli/admin/summary_json.h"
#include "cli/common/completeness.h"
#include "cli/common/find_payment.h"
#include "cli/common/json.h"
#include "cli/common/report_file.h"
#include "cli/common/table_options.h"
#include "cli/common/time_given.h"
#include "view/fold/written_time.h"
#include "view/summary/incident_text.h"

namespace indoubt::cli {

namespace {

struct ReportOptions {
    std::string payment, recipient, output, since, until, list, day = "today", zone = "local";
    double hours = 8;
    bool html = false, csv = false;

    bool output_is(std::string_view extension) const { return view::lower(output).ends_with(extension); }
    OutputFormat format() const { return html || output_is(".html") || output_is(".htm") ? OutputFormat::html : OutputFormat::text; }
};

Json report_json(const report::Report& report) {
    Json facts = Json::array(), plots = Json::array(), tables = Json::array();
    for (const auto& fact : report.facts) {
        if (fact.text.empty()) continue;
        if (!fact.name.empty())
            facts.push_back({{"name", fact.name}, {"text", fact.text}});
        else if (!facts.empty())
            facts.back()["text"] = facts.back()["text"].get<std::string>() + " " + fact.text;
    }
    for (const auto& table : report.tables) {
        const Json columns = list_of(table.columns, [](const report::Column& column) { return column.title; });
        tables.push_back({{"title", table.title}, {"columns", columns}, {"rows", table.rows}, {"remark", join(table.remarks, " ")}});
    }
    for (const auto& plot : report.plots) {
        Json series = Json::array();
        for (const auto& one : plot.series) {
            const Json values = list_of(one.values, [](double value) { return value < 0 ? Json() : Json(value); });  // null: there is none
            series.push_back({{"name", one.name}, {"values", values}});
        }
        plots.push_back({{"title", plot.title},
                         {"caption", join(plot.caption, " ")},
                         {"from_s", plot.from_s},
                         {"bucket_s", plot.bucket_s},
                         {"unit", plot.durations ? "ms" : "payments"},
                         {"series", series}});
    }
    Json all{{"title", report.title}, {"subject", report.subject}, {"summary", report.summary}, {"facts", facts},
             {"plots", plots},        {"tables", tables}};
    if (report.figures) all.update(summary_json(report.figures->span, report.figures->range));
    if (report.figures && !report.figures->range.databases) all["impact"] = impact_json(report.figures->range.impact);
    return all;
}

report::Reader reader_of(const Context& context, client::OperatorClient& client) {
    return {now_ns_of(client), view::local_zone, context.actor};
}

base::Result<ReportFile> open_report_file(const ReportOptions& options, OutputFormat format) {
    if (options.output_is(".pdf"))
        return base::invalid_argument("--output: PDF is not supported here; write HTML and print it, or save the PDF from the console");
    return ReportFile::open(options.output, "--output", format);
}

std::string rendered_report(const report::Report& report, const ReportOptions& options) {
    return options.format() == OutputFormat::html ? report::html(report) : report::plain_text(report);
}

void save_report(Context& context, ReportFile& file, const std::string& text, const view::CompleteUntil* complete_until) {
    if (const auto written = file.write(text); !written) return context.fail(written.error());
    Json saved{{"file", file.name()}};
    if (complete_until) {
        warn_if_incomplete(context, *complete_until);
        saved["complete_until"] = to_json(*complete_until);
    }
    if (context.json) return context.print(saved);
    say("report: {}\n", file.name());
}

template <class Make>
void write_report(Context& context, const ReportOptions& options, Make&& make) {
    auto file = open_report_file(options, options.format());
    if (!context.take(file)) return;
    auto* client = context.client();
    if (!client) return;
    auto report = make(*client);
    if (!context.take(report)) return;
    const std::string text = rendered_report(*report, options);
    if (!file->wanted()) return context.json ? context.print(report_json(*report)) : say("{}", Document{text});
    save_report(context, *file, text, report->figures ? &report->figures->range.complete_until : nullptr);
}

void report_day(Context& context, const ReportOptions& options) {
    const bool csv = options.csv || (!options.html && options.output_is(".csv"));
    auto file = open_report_file(options, csv ? OutputFormat::csv : options.format());
    if (!context.take(file)) return;
    auto* client = context.client();
    if (!client) return;
    report::Reader reader = reader_of(context, *client);
    if (options.zone == "cluster") {
        if (!context.use_cluster_time_zone()) return;
        reader.zone = base::business_offset;
    }
    auto day = report::read_day(*client, options.day, reader);
    if (!context.take(day)) return;
    if (!options.list.empty()) return list_day_row(context, *client, *day, options.list);
    const std::string text =
        csv ? report::day_csv(*day, context.csv_style_for(file->wanted())) : rendered_report(report::day_document(*day), options);
    if (csv && !day->complete_until.exact()) context.fail_expectation();
    if (file->wanted()) return save_report(context, *file, text, &day->complete_until);
    if (context.json) return context.print(day_json(*day));
    if (csv) warn_if_incomplete(context, day->complete_until);
    say("{}", Document{text});
}

void add_form(CLI::App* command, const std::shared_ptr<ReportOptions>& options) {
    command->add_flag("--html", options->html, "write a self-contained HTML page instead of plain text");
    command->add_option("--output", options->output, "the file to write; a name ending in .html selects HTML")->type_name("FILE");
}

// Without --until, the report extends to the current time.
void report_incident(Context& context, const ReportOptions& options) {
    auto from = time_given("--since", options.since, Meant::begin), until = time_given("--until", options.until);
    if (!context.take(from) || !context.take(until)) return;
    if (*until != 0 && *until <= *from) return context.fail(base::invalid_argument("--since must be earlier than --until"));
    write_report(context, options, [&](client::OperatorClient& client) {
        const report::Reader reader = reader_of(context, client);
        return report::of_incident(client, {*from, *until == 0 ? reader.now_hlc : *until}, reader);
    });
}

// The impacts of the newest incidents, newest first. Each takes a query of its own.
std::vector<summary::RangeSummary> read_impacts(client::OperatorClient& client, const std::vector<summary::Incident>& incidents) {
    constexpr std::size_t read_most = 20;
    const std::int64_t now = now_ns_of(client);
    std::vector<summary::RangeSummary> ranges;
    for (auto one = incidents.rbegin(); one != incidents.rend() && ranges.size() < read_most; ++one) {
        auto range = client.summarise({summary::span_of(*one, now)}, {});
        if (!range) break;
        ranges.push_back(std::move(*range));
    }
    return ranges;
}

Text impact_cell(const std::vector<summary::RangeSummary>& impacts, std::size_t row) {
    if (row >= impacts.size()) return msg("see its report");
    const bool exact = impacts[row].complete_until.exact();
    const Text text = summary::impact_text(impacts[row].impact, exact);
    return !text.empty() ? text : exact ? msg("none stuck, failed or over 2 s") : msg("unknown");
}

void print_incidents(const summary::RangeSummary& found, const std::vector<summary::RangeSummary>& impacts) {
    Table table({{"SINCE"}, {"DURATION", Align::right}, {"IMPACT", Align::left, 0}, {"INCIDENT", Align::left, 0}});
    for (auto one = found.incidents.rbegin(); one != found.incidents.rend(); ++one) {
        const bool lasts = one->until_hlc == 0;
        table.row({local_time(one->from_hlc),
                   lasts ? std::string("ongoing") : base::duration_text(one->until_hlc - one->from_hlc).english(),
                   impact_cell(impacts, static_cast<std::size_t>(one - found.incidents.rbegin())), summary::title_of(*one)});
    }
    if (table.empty()) return say("No incidents.\n");
    table.print();
    if (found.incident_count > found.incidents.size())
        say("Showing the newest {} of {}. Use --until for older ones.\n", count_text(found.incidents.size()),
            count_text(found.incident_count));
    const summary::Span newest = summary::span_of(found.incidents.back(), std::numeric_limits<std::int64_t>::max());
    base::ShellCommand report("indoubtctl report incident --since {}", view::utc_text(newest.from_hlc));
    if (found.incidents.back().until_hlc != 0) report.add(" --until {}", view::utc_text(newest.until_hlc));
    say("\nThe report on the newest: {}\n", report.text());
}

void list_past_incidents(Context& context, const ReportOptions& options) {
    auto from = time_given("--since", options.since, Meant::begin), until = time_given("--until", options.until);
    if (!context.take(from) || !context.take(until)) return;
    if (*until != 0 && *until <= *from) return context.fail(base::invalid_argument("--since must be earlier than --until"));
    auto* client = context.client();
    if (!client) return;
    auto found = client->summarise({{*from, *until == 0 ? std::numeric_limits<std::int64_t>::max() : *until}, true}, {});
    if (!context.take(found)) return;
    warn_if_incomplete(context, found->complete_until);
    const auto impacts = read_impacts(*context.client(), found->incidents);
    if (context.json) return context.print(incidents_json(*found, impacts));
    print_incidents(*found, impacts);
}

}  // namespace

void add_report_commands(CLI::App& app, Context& context) {
    auto* report = add_group(app, "report", "write a report or a payment confirmation as text or HTML");
    auto options = std::make_shared<ReportOptions>();
    auto* payment = report->add_subcommand(
        "payment", "report on one payment: parties, state, advice, customer message, history, evidence and operator actions");
    payment->add_option("payment", options->payment, "the payment's XID (full or short) or any of its references")
        ->required()
        ->type_name("XID");
    add_form(payment, options);
    payment->callback([&context, options] {
        write_report(context, *options, [&](client::OperatorClient& client) -> base::Result<report::Report> {
            const auto xid = find_payment_or_request(context, client, options->payment, For::looking);
            if (!xid) return xid.error();
            return report::of_payment(client, *xid, reader_of(context, client));
        });
    });

    auto* confirmation =
        report->add_subcommand("confirmation", "confirm a paid payment on one page, which can be sent to its payer or payee");
    confirmation->add_option("payment", options->payment, "the payment's XID (full or short), its key or one of its whole references")
        ->required()
        ->type_name("NAME");
    confirmation->add_option("--for", options->recipient, "the recipient, who sees only their own amount and fees")
        ->required()
        ->type_name("PARTY")
        ->check(CLI::IsMember({"payer", "payee"}));
    add_form(confirmation, options);
    confirmation->callback([&context, options] {
        write_report(context, *options, [&](client::OperatorClient& client) -> base::Result<report::Report> {
            const auto xid = find_payment(context, client, options->payment, For::continuing);
            if (!xid) return xid.error();
            const auto recipient = options->recipient == "payer" ? report::Recipient::payer : report::Recipient::payee;
            return report::confirmation_of(client, *xid, recipient, reader_of(context, client));
        });
    });

    auto* incident =
        report->add_subcommand("incident", "report on a time range: causes, affected payments and their outcomes, and operator actions");
    incident->add_option("--since", options->since, "the start of the time range: 09:15 or 2026-11-20T09:15")
        ->required()
        ->type_name("TIME");
    incident->add_option("--until", options->until, "the end of the time range (default: now)")->type_name("TIME");
    add_form(incident, options);
    incident->callback([&context, options] { report_incident(context, *options); });

    auto* list =
        report->add_subcommand("list", "list past incidents, newest first; outages and faults close in time count as one incident");
    list->add_option("--since", options->since, "only incidents that ended after this time")->type_name("TIME");
    list->add_option("--until", options->until, "only incidents that began before this time")->type_name("TIME");
    list->callback([&context, options] { list_past_incidents(context, *options); });

    auto* day =
        report->add_subcommand("day", "report on a day against last week: volume, value, failures, latency, settlement and risk rules");
    day->add_option("--day", options->day, "today, yesterday or a date such as 2026-11-20")->capture_default_str()->type_name("DAY");
    day->add_option("--zone", options->zone, "whose time zone defines the day: yours or the cluster's")
        ->type_name("ZONE")
        ->capture_default_str()
        ->check(CLI::IsMember({"local", "cluster"}));
    add_form(day, options);
    day->add_flag("--csv", options->csv, "write CSV; an --output name ending in .csv also selects it")->excludes("--html");
    day->add_option("--list", options->list, "list the payments of one row on risk, such as rejected or large-amount/released")
        ->type_name("ROW")
        ->excludes("--html", "--csv", "--output");
    add_spreadsheet_options(*day, context, &options->csv);
    day->callback([&context, options] { report_day(context, *options); });

    auto* shift =
        report->add_subcommand("shift", "report on the last hours: incidents, operator actions, and committed and aborted totals");
    shift->add_option("--hours", options->hours, "the length of the shift in hours")
        ->check(CLI::Range(0.01, 10'000.0))
        ->capture_default_str();
    add_form(shift, options);
    shift->callback([&context, options] {
        write_report(context, *options, [&](client::OperatorClient& client) {
            const report::Reader reader = reader_of(context, client);
            return report::of_shift(client, {reader.now_hlc - static_cast<std::int64_t>(options->hours * 3600e9), reader.now_hlc}, reader);
        });
    });
}

}  // namespace indoubt::cli
