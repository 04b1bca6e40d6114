// SPDX-License-Identifier: GPL-3.0-or-later
// Shared by `import` and `import --dry-run`: the options, and the reporting of a rejected file.
#pragma once
#include "cli/common/context.h"
#include "cli/common/report_file.h"
#include "client/import/importer.h"

namespace indoubt::cli {

struct ImportWords {
    std::string file, open_accounts, mapping, report, from;
    workload::Readings::Dates dates = workload::Readings::Dates::unsaid;
    workload::Readings::Decimal decimal = workload::Readings::Decimal::unsaid;
    std::string map, map_file, save_map, sheet, currency, encoding;
    std::optional<std::size_t> header_line;
    bool check_only = false, minor_units = false, strict = false, ask_again = false;
    std::vector<std::string> ignore, pay_if, skip_if;
    std::size_t in_flight = 64;
    std::int64_t patience_s = 30;

    base::Result<workload::Readings> readings() const;  // the options override a saved mapping
    workload::ImportOptions options(const Context& context) const;
};

// Returns nothing on failure, after printing the reason and writing it to the report.
std::optional<workload::PaymentFile> read_file(Context& context, const ImportWords& words, ReportFile& report);
// Maps accounts to their nodes, using the rules of --mapping.
base::Result<workload::Mapping> mapping_for(client::OperatorClient& client, const ImportWords& words);

// A payment's label in a list: its end-to-end id, or its purpose if the file has no ids.
std::string known_as(const workload::PaymentOrder& order);
Json earlier_json(const std::optional<client::EarlierPayment>& earlier);  // null: none
std::string paid_then(const client::EarlierPayment& earlier);             // "paid on 2026-12-18, Invoice 17, first.csv"

void say_contradictions(std::size_t rows);

// --dry-run: previews the import without changing anything.
void check_file(Context& context, const ImportWords& words);

}  // namespace indoubt::cli
