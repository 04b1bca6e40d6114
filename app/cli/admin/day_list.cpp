// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/admin/day_list.h"

#include <vector>

#include "cli/common/completeness.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "client/report/day_assessed.h"

namespace indoubt::cli {
namespace {

base::Result<summary::RiskSelection> day_row_selection(const report::DayReport& day, const std::string& key) {
    std::vector<std::string> keys;
    for (const report::DaySection& section : day.sections)
        for (const report::DayRow& row : section.rows) {
            if (!row.risk) continue;
            if (row.key == key) return *row.risk;
            keys.push_back(row.key);
        }
    return base::invalid_argument(fmt::format("--list: the report of {} has no row \"{}\" on risk; it has {}", day.day.date(), key,
                                              keys.empty() ? "none" : join(keys, ", ")));
}

Json assessed_payment_json(const summary::AssessedPayment& payment) {
    const auto rule_json = [](const events::RuleHit& hit) -> Json {
        return {{"rule", hit.rule}, {"points", hit.points}, {"shadow", hit.shadow}};
    };
    const auto party_json = [](const events::Party& party) -> Json {
        return {{"name", nullable(party.name)}, {"account", nullable(party.account)}};
    };
    return {{"at", view::utc_text(payment.hlc)},
            {"xid", payment.xid.empty() ? Json() : Json(payment.xid.text())},
            {"reference", payment.reference},
            {"debtor", party_json(payment.debtor)},
            {"creditor", party_json(payment.creditor)},
            {"amount_minor", payment.amount.minor},
            {"currency", payment.amount.currency.code()},
            {"score", payment.assessment.score},
            {"rules", list_of(payment.assessment.hits, rule_json)},
            {"unknown", list_of(payment.assessment.unknown, rule_json)}};
}

void print_assessed(const report::AssessedList& list, const report::Reader& reader) {
    if (list.payments.empty()) return say("No payments.\n");
    Table table({{"TIME"},
                 {"PAYMENT"},
                 {"AMOUNT", Align::right},
                 {"FROM", Align::left, 24},
                 {"TO", Align::left, 24},
                 {"SCORE", Align::right},
                 {"RULES", Align::left, 0}});
    for (const summary::AssessedPayment& payment : list.payments) {
        table.row({report::time_beside(payment.hlc, payment.hlc, reader.zone), payment.reference,
                   money(payment.amount.minor, payment.amount.currency), report::party_name(payment.debtor, reader),
                   report::party_name(payment.creditor, reader), std::to_string(payment.assessment.score),
                   join(report::rule_texts(payment.assessment), ", ")});
    }
    table.print();
    if (list.matched > list.payments.size())
        say("These are the newest {} of {}.\n", count_text(list.payments.size()), count_text(list.matched));
}

}  // namespace

void list_day_row(Context& context, client::OperatorClient& client, const report::DayReport& day, const std::string& key) {
    const auto selection = day_row_selection(day, key);
    if (!selection) warn_if_incomplete(context, day.complete_until);
    if (!context.take(selection)) return;
    const auto list = report::read_assessed(client, day.day, *selection);
    if (!context.take(list)) return;
    warn_if_incomplete(context, list->complete_until);
    if (!context.json) return print_assessed(*list, day.reader);
    context.print({{"payments", list_of(list->payments, assessed_payment_json)},
                   {"matched", list->matched},
                   {"complete_until", to_json(list->complete_until)}});
}

}  // namespace indoubt::cli
