// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/range_summary.h"

#include <algorithm>
#include <utility>

#include "base/strings.h"

namespace indoubt::summary {

void add(Sums& sums, base::Currency currency, base::WideSum minor) {
    if (currency.is_instrument()) return;
    auto place = std::ranges::find_if(sums, [&](const Sum& sum) { return !(sum.currency < currency); });
    if (place == sums.end() || place->currency != currency) place = sums.insert(place, Sum{currency, 0});
    place->minor += minor;
}

std::string sums_text(const Sums& sums) {
    return base::join(sums, " + ", [](const Sum& sum) { return base::wide_sum_text(sum.minor, sum.currency); });
}

std::string plain_decimal(const Sum& sum) {
    std::string digits = base::wide_sum_text(sum.minor, sum.currency);
    digits.resize(digits.find(' '));
    std::erase(digits, ',');
    return digits;
}

void Figure::add(const view::Transaction& payment) {
    ++count;
    if (payment.payment && !payment.payment->amount.currency.empty())
        summary::add(money, payment.payment->amount.currency, payment.payment->amount.minor);
}

void Figure::add(const Figure& other) {
    count += other.count;
    for (const Sum& sum : other.money) summary::add(money, sum.currency, sum.minor);
}

std::vector<CauseTotal> weightiest(std::vector<CauseTotal> causes, std::size_t most) {
    if (causes.size() > most) {
        const auto weight = [](const CauseTotal& cause) {
            return std::pair(cause.kind == daemon_stopped || cause.kind == daemon_failed, cause.waited.count);
        };
        std::ranges::stable_sort(causes, [&](const CauseTotal& a, const CauseTotal& b) { return weight(a) > weight(b); });
        causes.resize(most);
    }
    std::ranges::stable_sort(causes, {}, &CauseTotal::since_hlc);
    return causes;
}

}  // namespace indoubt::summary
