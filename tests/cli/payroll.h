// SPDX-License-Identifier: GPL-3.0-or-later
// A pain.001 file in which one account pays many, for tests that need a large number of payments.
#pragma once
#include "payments/files/pain001_text.h"

namespace indoubt::tests {

inline std::string payroll_of(int rows) {
    base::Prng prng(4711);
    std::vector<workload::PaymentOrder> orders;
    for (int i = 1; i <= rows; ++i) {
        orders.push_back(some_order(prng, i));
        orders.back().debtor = orders.front().debtor;
        orders.back().creditor.name = "Velo";
        orders.back().execution_date = "2024-02-29";
    }
    return pain001_text({orders}, {});
}

}  // namespace indoubt::tests
