// SPDX-License-Identifier: GPL-3.0-or-later
// Any text where a person writes in words: filters, fault rules, XIDs, amounts. What is taken says the same when it is written again.
#include <cstdlib>

#include "base/ids.h"
#include "base/money.h"
#include "engine/runtime/faults.h"
#include "view/filter/filter.h"

using namespace indoubt;

namespace {

void must(bool good) {
    if (!good) std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    view::Filter filter;
    view::FilterError error;
    if (view::Filter::parse(text, filter, error)) {
        const auto again = view::Filter::parse(filter.to_text());
        must(again.ok() && *again == filter);
    } else {
        must(!error.message.empty() && error.at <= size);
    }
    if (const auto rule = runtime::parse_fault(text); rule.ok()) {
        const auto again = runtime::parse_fault(rule->text);
        must(again.ok() && again->act == rule->act && again->what == rule->what && again->times == rule->times);
    } else {
        must(!rule.error().message.empty());
    }
    if (const auto xid = base::Xid::parse(text); xid.ok()) must(base::Xid::parse(xid->text()).ok());
    const auto eur = base::Currency::of("EUR");
    if (const auto amount = base::parse_amount(text, eur); amount.ok()) {
        const auto again = base::parse_amount(base::decimal_text(amount->minor, eur.minor_digits(), false), eur);
        must(again.ok() && again->minor == amount->minor);
    }
    return 0;
}
