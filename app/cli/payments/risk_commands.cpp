// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/payments/risk_commands.h"

#include "base/reason_code.h"
#include "cli/common/doubts.h"
#include "cli/common/find_payment.h"
#include "cli/common/render.h"
#include "cli/common/table_options.h"
#include "cli/common/time_given.h"
#include "client/api/risk_calls.h"
#include "client/import/risk_files.h"
#include "events/references.h"
#include "view/filter/filter_node.h"

namespace indoubt::cli {
namespace {

struct RiskOptions {
    workload::TableFile csv;
    std::string file, reason, from, label_delay = "7d", reference, label;
    bool use_default = false;
    std::optional<std::int64_t> review, reject;
};

Json risk_text_json(const Text& text) { return text.empty() ? Json() : Json(text); }
Json risk_share_json(std::optional<double> share) { return share ? Json(*share) : Json(); }
std::string risk_share_text(std::optional<double> share) { return share ? fmt::format("{:.1f} %", 100 * *share) : "-"; }

// The rules that the options name, or else those in force. Returns nothing after it has reported an error.
std::optional<client::RiskRules> chosen_risk_rules(Context& context, const RiskOptions& options) {
    if (options.use_default) return client::RiskRules{std::string(risk::default_rules()), {}};
    if (!options.file.empty()) {
        const auto text = workload::read_rule_file(options.file);
        return context.take(text) ? std::optional(client::RiskRules{*text, {}}) : std::nullopt;
    }
    auto* client = context.client();
    if (!client) return std::nullopt;
    const auto loaded = client->risk().rules();
    return context.take(loaded) ? std::optional(*loaded) : std::nullopt;
}

void print_risk_rules(Context& context, const client::RiskRules& loaded, bool whole_file) {
    const auto set = risk::read_rules(loaded.text);
    if (!context.take(set)) return;
    if (!loaded.incomplete.empty()) context.message("The history of the rules is incomplete: " + loaded.incomplete.english() + ".");
    for (const Text& warning : loaded.warnings) context.message("Note: " + warning.english() + ".");
    if (context.json) {
        Json rules = Json::array();
        for (const risk::Rule& rule : set->rules)
            rules.push_back({{"name", rule.hit.rule},
                             {"points", rule.hit.points},
                             {"shadow", rule.hit.shadow},
                             {"filter", rule.filter},
                             {"blocked_accounts", rule.accounts}});
        return context.print({{"review", set->thresholds.review},
                              {"reject", set->thresholds.reject},
                              {"rules", rules},
                              {"text", loaded.text},
                              {"warnings", loaded.warnings},
                              {"incomplete", risk_text_json(loaded.incomplete)}});
    }
    if (set->rules.empty())
        return context.message(!loaded.warnings.empty() ? "No risk rules are loaded."
                                                        : "No risk rules are loaded, so payments are not assessed.");
    if (whole_file) return say("{}", Document{risk::with_thresholds(loaded.text, set->thresholds)});
    const auto shadow = std::ranges::count_if(set->rules, [](const risk::Rule& rule) { return rule.hit.shadow; });
    say("Loaded {}{}. Payments are reviewed from {} points and rejected from {}.\n", counted(set->rules.size(), "rule"),
        shadow == 0 ? "" : fmt::format(" ({} in shadow mode)", shadow), set->thresholds.review, set->thresholds.reject);
}

void load_risk_rules(Context& context, const RiskOptions& options) {
    if (options.file.empty() && !options.use_default) return context.fail(base::invalid_argument("name a rule file, or use --default"));
    const auto chosen = chosen_risk_rules(context, options);
    auto* client = chosen ? context.client() : nullptr;
    if (!client) return;
    const auto load = [&](bool allow_weaker) {
        return client->risk().load(chosen->text, {context.actor, options.reason, Context::new_key()}, std::nullopt, allow_weaker);
    };
    auto loaded = load(false);
    if (!loaded && loaded.error().reason == base::ReasonCode::weaker_rules) {
        if (!is_answered(context, {base::DoubtKind::weaker_rules, loaded.error().message})) return;
        loaded = load(true);
    }
    if (context.take(loaded)) print_risk_rules(context, *loaded, false);
}

Json risk_tally_json(const risk::Tally& tally, Json json = Json::object()) {
    json.update({{"payments", tally.payments}, {"fraud", tally.fraud}, {"good", tally.good}, {"unlabelled", tally.unlabelled()}});
    return json;
}

Json backtest_json(const risk::Backtest& result) {
    const risk::Tally alerts = result.from_score(result.thresholds.review);
    Json by_amount = Json::object(), rules = Json::array(), scores = Json::array();
    for (const auto& [currency, share] : result.recall_by_amount(alerts)) by_amount[currency.code()] = share;
    for (const risk::RuleResult& one : result.rules)
        rules.push_back(risk_tally_json(one.hits, {{"name", one.rule.rule},
                                                   {"points", one.rule.points},
                                                   {"shadow", one.rule.shadow},
                                                   {"needed_for", one.needed_for},
                                                   {"unknown", one.unknown}}));
    for (const auto& [score, tally] : result.scores) scores.push_back(risk_tally_json(tally, {{"score", score}}));
    return {{"from", result.from_ns},
            {"until", result.until_ns},
            {"review", result.thresholds.review},
            {"reject", result.thresholds.reject},
            {"all", risk_tally_json(result.from_score(0))},
            {"alerts", risk_tally_json(alerts)},
            {"rejected", risk_tally_json(result.from_score(result.thresholds.reject))},
            {"alerts_per_day", result.per_day(alerts.payments)},
            {"precision", risk_share_json(alerts.precision())},
            {"recall", risk_share_json(result.recall(alerts))},
            {"recall_by_amount", by_amount},
            {"rules", rules},
            {"scores", scores},
            {"incomplete", risk_text_json(result.incomplete)}};
}

void print_backtest(Context& context, const risk::Backtest& result) {
    if (!result.incomplete.empty()) context.message("The result is incomplete: " + result.incomplete.english() + ".");
    if (context.json) return context.print(backtest_json(result));
    const risk::Tally all = result.from_score(0), alerts = result.from_score(result.thresholds.review);
    if (all.payments == 0) return say("There are no payments to test the rules on.\n");
    const std::uint64_t rejected = result.from_score(result.thresholds.reject).payments;
    std::vector<std::string> by_amount;
    for (const auto& [currency, share] : result.recall_by_amount(alerts))
        by_amount.push_back(risk_share_text(share) + " of " + currency.code());
    const auto labels = [](const risk::Tally& tally) {
        return fmt::format("{} fraud, {} good, {} unlabelled", count_text(tally.fraud), count_text(tally.good),
                           count_text(tally.unlabelled()));
    };
    say("Payments   {} ({})\n", count_text(all.payments), labels(all));
    say("Alerts     {} ({} to review, {} rejected), {:.1f} a day\n", count_text(alerts.payments), count_text(alerts.payments - rejected),
        count_text(rejected), result.per_day(alerts.payments));
    say("Precision  {}{} ({})\n", alerts.unlabelled() == 0 ? "" : "at least ", risk_share_text(alerts.precision()), labels(alerts));
    if (all.fraud == 0)
        say("Recall     unknown, because no payment is labelled as fraud\n");
    else
        say("Recall     {} by count; by amount {}\n", risk_share_text(result.recall(alerts)), join(by_amount, ", "));
    Table table({{"RULE"},
                 {"POINTS", Align::right},
                 {"HITS", Align::right},
                 {"FRAUD", Align::right},
                 {"GOOD", Align::right},
                 {"MISSED WITHOUT IT", Align::right},
                 {"UNKNOWN", Align::right}});
    for (const risk::RuleResult& one : result.rules)
        table.row({one.rule.rule + (one.rule.shadow ? " (shadow)" : ""), std::to_string(one.rule.points), count_text(one.hits.payments),
                   count_text(one.hits.fraud), count_text(one.hits.good), count_text(one.needed_for), count_text(one.unknown)});
    table.print_section();
    if (alerts.unlabelled() > 0) say("\nIf some of the unlabelled alerts are fraud, precision and recall are higher.\n");
}

void try_risk_rules(Context& context, const RiskOptions& options) {
    const auto from_ns = time_given("--since", options.from, Meant::begin);
    if (!context.take(from_ns)) return;
    const auto delay_ns = options.label_delay == "0" ? 0 : view::read_filter_duration(options.label_delay);
    if (!delay_ns) return context.fail(base::invalid_argument("--label-delay: write a number with a unit, such as 12h or 7d"));
    const auto chosen = chosen_risk_rules(context, options);
    if (!chosen) return;
    auto set = risk::read_rules(chosen->text);
    if (!context.take(set)) return;
    if (set->rules.empty()) return context.fail(base::invalid_argument("there are no rules to test; name a rule file, or use --default"));
    set->thresholds = {options.review.value_or(set->thresholds.review), options.reject.value_or(set->thresholds.reject)};
    if (!context.take(risk::validate(set->thresholds))) return;
    if (workload::TableFile file = options.csv; !file.path.empty()) {
        auto payments = read_tables(context, {&file}, [&] { return workload::read_labelled_csv(file, *delay_ns); });
        if (!payments) return;
        for (const Text& note : file.notes) context.message("note: " + note.english());
        print_backtest(context, risk::backtest(*set, std::move(payments).value(), *from_ns));
    } else if (auto* client = context.client()) {
        const auto result = client->risk().backtest(risk::with_thresholds(chosen->text, set->thresholds), *from_ns);
        if (context.take(result)) print_backtest(context, *result);
    }
}

base::Result<std::string> key_of_unstarted(client::OperatorClient& client, const std::string& name, const base::Error& if_none) {
    const auto stored = client.scheduled("", std::numeric_limits<std::size_t>::max());
    if (!stored) return stored.error();
    std::vector<std::string> keys;
    for (const auto& one : stored->payments) {
        if (one.payment->idempotency_key == name) return name;
        if (events::is_named(one.payment->refs, name)) keys.push_back(one.payment->idempotency_key);
    }
    if (keys.empty()) return if_none;
    if (keys.size() == 1) return keys.front();
    return base::failed_precondition(
        fmt::format("\"{}\" matches {} payments; select one by its key, shown by `indoubtctl scheduled list --json`", name, keys.size()));
}

void mark_payment(Context& context, client::OperatorClient& client, const RiskOptions& options) {
    const auto xid = find_payment(context, client, options.reference, For::continuing);
    std::variant<base::Xid, std::string> payment;
    if (xid) {
        payment = *xid;
    } else {
        const auto key =
            xid.error().code == base::ErrorCode::not_found ? key_of_unstarted(client, options.reference, xid.error()) : xid.error();
        if (!context.take(key)) return;
        payment = *key;
    }
    const auto label = options.label == "fraud" ? events::FraudLabel::fraud : events::FraudLabel::good;
    if (!context.take(client.risk().mark(payment, label, {context.actor, options.reason, Context::new_key()}))) return;
    if (context.json) return context.print({{"xid", xid ? Json(xid->text()) : Json()}, {"label", options.label}});
    say("Marked {} as {}.\n", options.reference, options.label);
}

}  // namespace

std::string risk_summary(const events::Assessment& assessment) {
    std::vector<std::string> rules;
    for (const auto& hit : assessment.hits) rules.push_back(fmt::format("{} +{}{}", hit.rule, hit.points, hit.shadow ? " (shadow)" : ""));
    for (const auto& hit : assessment.unknown) rules.push_back(hit.rule + " unknown");
    const std::string shadow =
        assessment.shadow_verdict == assessment.verdict ? "" : fmt::format(" ({} with the shadow rules)", word(assessment.shadow_verdict));
    return fmt::format("score {}, {}{}{}{}", assessment.score,
                       assessment.awaits_history ? "held for missing history" : word(assessment.verdict), shadow, rules.empty() ? "" : ": ",
                       join(rules, ", "));
}

void add_risk_commands(CLI::App& app, Context& context) {
    const auto options = std::make_shared<RiskOptions>();
    const auto add_default = [&](CLI::App* command) {
        return command->add_flag("--default", options->use_default, "use the default rules that come with Indoubt");
    };
    auto* group = add_group(app, "risk", "load, list and test the rules that score payments for fraud");

    auto* load = group->add_subcommand("load", "replace the risk rules; a file without rules turns risk control off");
    load->add_option("file", options->file, "the rule file")->type_name("FILE")->excludes(add_default(load));
    load->add_option("--reason", options->reason, "the reason to record in the audit log")->required();
    add_doubt_options(*load, context, {base::DoubtKind::weaker_rules});
    load->callback([&context, options] { load_risk_rules(context, *options); });

    auto* list = group->add_subcommand("list", "print the rules in force in the format that `risk load` reads");
    add_default(list);
    list->callback([&context, options] {
        if (const auto chosen = chosen_risk_rules(context, *options)) print_risk_rules(context, *chosen, true);
    });

    auto* test = group->add_subcommand("try", "test rules on the cluster's past payments or on a labelled CSV file; nothing is changed");
    test->add_option("file", options->file, "the rule file (default: the rules in force)")->type_name("FILE")->excludes(add_default(test));
    auto* csv =
        test->add_option("--csv", options->csv.path, "a file with the columns time, payer, payee, amount and fraud")->type_name("FILE");
    test->add_option("--label-delay", options->label_delay, "how long after a payment in the CSV file its label becomes known")
        ->type_name("SPAN")
        ->capture_default_str()
        ->needs(csv);
    test->add_option("--since", options->from, "count the payments from this time on; earlier ones serve as history")->type_name("TIME");
    test->add_option("--review", options->review, "use this threshold for a review instead of the file's")->type_name("POINTS");
    test->add_option("--reject", options->reject, "use this threshold for a rejection instead of the file's")->type_name("POINTS");
    add_table_options(*test, context, options->csv.answers, true);
    test->callback([&context, options] { try_risk_rules(context, *options); });

    auto* mark = app.get_subcommand("tx")->add_subcommand("mark", "label a payment as fraud or as good, for the risk rules and backtests");
    mark->add_option("payment", options->reference, "its XID, key or reference")->required();
    mark->add_option("label", options->label, "the label, which replaces an earlier one")
        ->required()
        ->check(CLI::IsMember({"fraud", "good"}));
    mark->add_option("--reason", options->reason, "the reason to record in the audit log");
    mark->callback([&context, options] { context.connected(mark_payment, *options); });
}

}  // namespace indoubt::cli
