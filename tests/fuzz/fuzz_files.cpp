// SPDX-License-Identifier: GPL-3.0-or-later
// Any bytes as a file of payments: it is refused whole, with a reason that a person can read, or every order in it can be paid.
#include <cstdlib>

#include "payments/files/payment_file.h"

using namespace indoubt;

namespace {

void must(bool good) {
    if (!good) std::abort();
}

void judge(const base::Result<workload::PaymentFile>& file, const workload::FileRefusal& refusal) {
    if (!file.ok()) return must(!file.error().message.empty() && !refusal.code.empty());
    must(!file->batches.empty());
    std::uint32_t position = 0;
    for (const auto& order : file->orders) {
        must(order.position == ++position && order.batch < file->batches.size());
        must(order.amount.minor > 0 && !order.amount.currency.empty());
        must(!order.debtor.account.empty() && !order.creditor.account.empty());
    }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view bytes(reinterpret_cast<const char*>(data), size);
    workload::FileRefusal xml, csv;
    const auto from_xml = workload::read_pain001(bytes, "fuzz.xml", &xml);
    judge(from_xml, xml);
    const auto from_csv = workload::read_csv(bytes, "fuzz.csv", &csv);
    judge(from_csv, csv);
    return 0;
}
