// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/preview.h"

#include <algorithm>
#include <array>
#include <limits>
#include <map>
#include <numeric>

#include "client/import/forecast.h"
#include "client/import/import_plan.h"
#include "events/iso_status.h"
#include "payments/files/text.h"
#include "view/fold/view.h"

namespace indoubt::workload {

namespace {

Fate fate_of(const OrderResult& result) {
    if (result.outcome == OrderOutcome::scheduled) return Fate::ahead;
    if (result.duplicate) return Fate::paid_before;
    if (result.suspected) return Fate::suspected;
    return result.outcome == OrderOutcome::rejected ? Fate::refused : Fate::unknown;
}

// Describes a row that is not paid now, in the same words as the import.
PreviewRow row_of(OrderResult result) {
    const bool waits = result.outcome == OrderOutcome::scheduled;
    return {result.position,
            fate_of(result),
            std::move(result.code),
            std::move(result.reason),
            {},
            std::move(result.parked_until),
            std::move(result.earlier),
            waits,
            false,
            result.held,
            {},
            result.doubt,
            result.contradicts_file};
}

PreviewRow row_to_pay(const Plan& plan, const PaymentFile& file, std::size_t i, const std::string& today, const Forecast& forecast) {
    PreviewRow row;
    row.reason = forecast.reason;
    if (forecast.result == Forecast::Result::rejected) {
        row.fate = Fate::refused;
        row.code = events::iso_reason(forecast.refusal);
    } else if (forecast.result == Forecast::Result::unknown) {
        row.fate = Fate::unknown;
        row.attempted = true;
    } else if (forecast.result == Forecast::Result::held) {
        row.fate = Fate::review;
    } else if (const std::string& date = plan.payments[i]->execution_date; date > today) {
        row.fate = Fate::ahead;
        row.paid_on = date;
    }
    row.position = file.orders[i].position;
    row.remark = plan.payments[i]->remark;
    if (const auto allowed = plan.allowed.find(i); allowed != plan.allowed.end()) row.earlier = allowed->second.earlier;
    add_remarks(row.remark, plan, i);
    return row;
}

// Finds payers whose payments today exceed their funds.
class Funds {
  public:
    void take(const Plan& plan, const events::Payment& payment, bool lacks_funds) {
        for (const events::Leg& leg : payment.legs) {
            if (leg.kind != events::LegKind::debit) continue;
            Account& account = m_accounts[{leg.node, leg.name()}];
            if (account.takes.currency.empty()) account = {{0, leg.amount.currency}, available(plan, leg)};
            account.lacks_funds = account.lacks_funds || lacks_funds;
            // A sum that overflows exceeds any balance.
            if (!base::add_minor(account.takes.minor, leg.amount.minor)) account.takes.minor = std::numeric_limits<std::int64_t>::max();
        }
    }
    std::vector<ShortOfMoney> too_little() const {
        std::vector<ShortOfMoney> found;
        for (const auto& [name, account] : m_accounts)
            if (account.lacks_funds) found.push_back({name.second, account.takes, {account.available_minor, account.takes.currency}});
        return found;
    }

  private:
    struct Account {
        events::Amount takes;
        std::int64_t available_minor = 0;
        bool lacks_funds = false;
    };
    static std::int64_t available(const Plan& plan, const events::Leg& leg) {
        const view::AccountRow* account = plan.account_of(leg);
        const events::AccountLine* opening = plan.opening_of(leg);
        return (account ? account->available_minor() : 0) + (opening ? opening->posted_minor : 0);
    }
    std::map<std::pair<base::NodeId, std::string>, Account> m_accounts;
};

// Whether the row is rejected only because an account does not exist.
bool names_stranger(const Plan& plan, const PaymentOrder& order, const PreviewRow& row) {
    if (row.fate != Fate::refused || row.code != events::iso_reason(events::Refusal::unknown_account)) return false;
    const auto can_be_opened = [&](const events::Party& party) {
        const Mapping::Place* place = plan.mapping.placed(party);
        return place && place->refusal.empty();
    };
    return can_be_opened(order.debtor) && can_be_opened(order.creditor);
}

}  // namespace

std::string_view word(Fate fate) {
    constexpr std::array words{"rejected", "uncertain", "suspected duplicate", "needs review", "already paid", "scheduled", "pay now"};
    return words.at(static_cast<std::size_t>(fate));
}

std::vector<std::size_t> Preview::exceptions_first() const {
    std::vector<std::size_t> places(rows.size());
    std::iota(places.begin(), places.end(), std::size_t{0});
    std::stable_sort(places.begin(), places.end(), [this](std::size_t a, std::size_t b) { return rows[a].fate < rows[b].fate; });
    return places;
}

base::Result<Preview> preview_file(client::OperatorClient& client, const PaymentFile& file, const Mapping& mapping,
                                   const ImportOptions& options) {
    auto plan = plan_of(client, file, mapping, options);
    if (!plan) return plan.error();
    Preview preview;
    for (const auto& [node, lines] : accounts_of_new_payees(file, *plan)) preview.new_payees.push_back({node, lines.size()});
    const auto session = client.submit_session();
    if (const auto compared = compare_with_paid(client, *session, file, options, *plan); !compared) return compared.error();
    const std::string today = date_of_ns(options.now_ns);
    const std::vector<Forecast> forecasts = forecast_rows(client, *plan, today);
    Funds funds;
    for (std::size_t i = 0; i < file.orders.size(); ++i) {
        const auto& payment = plan->payments[i];
        preview.rows.push_back(payment ? row_to_pay(*plan, file, i, today, forecasts[i]) : row_of(std::move(plan->results[i])));
        PreviewRow& row = preview.rows.back();
        row.name_check = plan->names[i];
        const bool lacks_funds = forecasts[i].refusal == events::Refusal::insufficient_funds;
        if (row.fate == Fate::now || row.attempted || lacks_funds) funds.take(*plan, *payment, lacks_funds);
        preview.strangers += names_stranger(*plan, file.orders[i], row);
        FateTotal& total = preview.totals[static_cast<std::size_t>(row.fate)];
        ++total.payments;
        events::add(total.sums, file.orders[i].amount);
    }
    preview.doubts = plan->doubt_counts;
    preview.short_of_money = funds.too_little();
    for (const auto& [node, lines] : plan->to_open) preview.accounts_to_open += lines.size();
    return preview;
}

}  // namespace indoubt::workload
