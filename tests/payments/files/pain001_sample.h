// SPDX-License-Identifier: GPL-3.0-or-later
// One payment as a pain.001 file, with parts that a test can replace.
#pragma once
#include "payments/files/pain001_text.h"
#include "support/test_main.h"

namespace indoubt::tests {

inline std::string replaced_in(std::string text, const std::string& from, const std::string& to) {
    const std::size_t at = text.find(from);
    return at == text.npos ? "the sample has no " + from : text.replace(at, from.size(), to);
}

inline std::string sample_pain001(const Pain001Style& style = {}) {
    base::Prng prng(1);
    workload::PaymentOrder order = some_order(prng, 1);
    order.refs.instruction_id = "INS-1";
    order.creditor.name = "Velo";
    return pain001_text({{order}}, style);
}

// Inserts it after the creditor's account, where every version has it.
inline std::string with_remittance(const std::string& sample, const std::string& content) {
    return replaced_in(sample, "</CdtrAcct>", "</CdtrAcct><RmtInf>" + content + "</RmtInf>");
}

inline std::string pain001_refusal(const std::string& text) {
    const auto file = workload::read_pain001(text, "test.xml");
    return file ? "" : file.error().message;
}

}  // namespace indoubt::tests
