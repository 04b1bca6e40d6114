// SPDX-License-Identifier: GPL-3.0-or-later
// ISO 20022 CustomerPaymentStatusReport: pain.002.001.03 in answer to pain.001.001.03 and to CSV, later ones to later versions
// (message_names.h). Valid against its schema whatever the file and the reasons hold.
// Pure: text in, text out.
#pragma once
#include <string>

#include "client/import/importer.h"

namespace indoubt::workload {

// One TxInfAndSts per order: ACSC booked at every branch, RJCT with its reason, PDNG while that or the decision is not known. One without an
// end-to-end id repeats what the file said of it: amount, date, reference, parties and accounts.
std::string status_report(const PaymentFile& file, const ImportReport& report, std::int64_t now_ns);
// A file that was refused whole: GrpSts RJCT.
std::string status_report(const FileRefusal& refusal, const std::string& reason, std::int64_t now_ns);

}  // namespace indoubt::workload
