// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/other_readings.h"

#include <algorithm>

#include "payments/files/letters.h"

namespace indoubt::workload {
namespace {

constexpr std::size_t sample_rows = 100;

// The first rows, which even an interrupted import has paid, and others from the whole file.
std::vector<std::size_t> sample_of(const PaymentFile& file, const std::vector<std::size_t>& rows) {
    std::vector<std::size_t> sample;
    std::size_t affected = 0;
    for (std::size_t k = 0; k < rows.size(); ++k)
        if (k < sample_rows || k % (rows.size() / sample_rows) == 0 || (file.orders[rows[k]].written_refs && ++affected <= sample_rows))
            sample.push_back(rows[k]);
    return sample;
}

// Returns the rows that match an earlier payment only because of the misreading.
base::Result<std::map<std::size_t, OrderResult>> compare_misread(client::OperatorClient& client, const PaymentFile& file,
                                                                 const Misreading& misreading, const std::vector<std::size_t>& rows,
                                                                 const Mapping& mapping, std::int64_t now_ns) {
    std::map<std::size_t, OrderResult> found;
    std::vector<events::Payment> payments;
    for (const std::size_t row : rows) {
        PaymentOrder order = file.orders[row];
        events::References written = order.written_refs ? *order.written_refs : order.refs;
        if (is_ascii(order.refs.end_to_end_id)) written.end_to_end_id = order.refs.end_to_end_id;
        if (written.message_id.empty()) written.message_id = order.refs.message_id;
        auto refs = misreading.references(std::move(written));
        if (!refs) return found;
        order.refs = std::move(*refs);
        OrderResult unused;
        payments.push_back(payment_of(order, mapping, now_ns, unused).value_or(events::Payment()));
    }
    const auto answers = client.submit_session()->compare(payments);
    if (!answers)
        return base::Error{answers.error().code,
                           msg("cannot check whether the file was already paid, so nothing was paid: %1", answers.error().message)};
    for (std::size_t k = 0; k < rows.size(); ++k) {
        const PaymentOrder& order = file.orders[rows[k]];
        OrderResult result = result_of(payments[k], order.position, (*answers)[k]);
        const events::References& stored = payments[k].refs;
        const bool has_misread_text =
            result.earlier && ((stored.reference != order.refs.reference && result.earlier->reference == stored.reference) ||
                               (stored.end_to_end_id != order.refs.end_to_end_id && result.earlier->end_to_end_id == stored.end_to_end_id));
        if (result.duplicate || has_misread_text) found.emplace(order.line, std::move(result));
    }
    return found;
}

}  // namespace

base::Result<> find_paid_misread(client::OperatorClient& client, const PaymentFile& file, const std::vector<std::size_t>& unpaid,
                                 std::int64_t now_ns, Plan& plan) {
    if (unpaid.empty() || file.misreadings.empty()) return base::Ok{};
    std::vector<std::size_t> rows;
    for (std::size_t i = 0; i < plan.payments.size(); ++i)
        if (plan.payments[i]) rows.push_back(i);
    const std::vector<std::size_t> sample = sample_of(file, unpaid);
    for (const Misreading& misreading : file.misreadings) {
        auto found = compare_misread(client, file, misreading, sample, plan.mapping, now_ns);
        if (found && !found->empty() && sample.size() < rows.size())
            found = compare_misread(client, file, misreading, rows, plan.mapping, now_ns);
        if (!found) return found.error();
        for (auto& [line, result] : *found)
            if (result.duplicate || !plan.read_otherwise.contains(line)) plan.read_otherwise.insert_or_assign(line, std::move(result));
    }
    return base::Ok{};
}

}  // namespace indoubt::workload
