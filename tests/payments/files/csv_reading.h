// SPDX-License-Identifier: GPL-3.0-or-later
// Reads CSV text for a test and summarises the result in one line.
#pragma once
#include <string>

#include "payments/files/payment_file.h"

namespace indoubt::tests {

inline const std::string from_iban = "DE24900000010000990001", to_iban = "LU479990000000990002";

inline std::string joined(const std::vector<Text>& lines) {
    std::string all;
    for (const Text& line : lines) all += (all.empty() ? "" : " | ") + line.english();
    return all;
}

// "DE24... > LU47... 1234.56 EUR 2026-12-18 Velo Atelier: Rechnung 17; ...", or why the file was refused.
inline std::string said(const std::string& text, const workload::Readings& readings = {}, workload::FileRefusal* refusal = nullptr) {
    const auto file = workload::read_csv(text, "test.csv", refusal, readings);
    if (!file) return file.error().message;
    std::string all;
    for (const workload::PaymentOrder& order : file->orders) {
        if (!all.empty()) all += "; ";
        all += order.debtor.account + " > " + order.creditor.account + " " + base::text(order.amount);
        for (const std::string* part : {&order.execution_date, &order.creditor.name})
            if (!part->empty()) all += " " + *part;
        if (!order.refs.reference.empty()) all += ": " + order.refs.reference;
    }
    return all;
}

inline std::string remarks_of(const std::string& text, const workload::Readings& readings = {}) {
    const auto file = workload::read_csv(text, "test.csv", nullptr, readings);
    return file ? joined(file->remarks) : file.error().message.english();
}

}  // namespace indoubt::tests
