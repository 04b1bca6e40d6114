// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/settlement/uncleared_search.h"

#include <algorithm>
#include <chrono>
#include <ranges>
#include <set>
#include <string>
#include <utility>

#include "events/clearing_leg.h"
#include "events/likeness.h"
#include "payments/clearing/standing.h"
#include "service/history/past.h"
#include "storage/read_model/actions.h"

namespace indoubt::operators {

namespace {

constexpr std::uint64_t uncleared_page_payments = 50'000;
constexpr auto uncleared_page_pause = std::chrono::milliseconds(100);

Result<HistoryReading> complete_history(Host& host, PaymentHistory::Needs needs) {
    auto reading = host.history().read(needs);
    if (!reading) return reading.error();
    const auto banks = clearing::banks_of(reading->view());
    if (reading->caught_up() && (reading->has_every_payment() || reading->has_payments_at({banks.begin(), banks.end()}))) return reading;
    return base::unavailable(view::cause_text(reading->complete_until()));
}

// The agent exists only as accounts, so it was named when the first of them was opened. Every bank's log has such a record.
Result<std::int64_t> agent_named_hlc(Host& host) {
    auto reading = complete_history(host, PaymentHistory::Needs::actions);
    if (!reading) return reading.error();
    if (!reading->file()) return base::unavailable(msg("the payment history cannot be read"));
    std::int64_t first_hlc = reading->now_hlc();
    auto scanned = read_model::scan_actions(*reading->file(), {.submissions = false}, [&](const events::Event& event) {
        const auto is_clearing_account = [&](const events::AccountLine& line) {
            return line.kind == events::AccountKind::mirror && line.account == events::clearing_account(event.node, line.currency);
        };
        if (event.record()->kind == events::RecordKind::account && std::ranges::any_of(event.record()->accounts, is_clearing_account))
            first_hlc = std::min(first_hlc, event.hlc);
        return true;
    });
    if (const auto checked = reading->checked(scanned); !checked) return checked.error();
    return first_hlc;
}

Result<std::vector<view::TransactionPtr>> uncleared_answers(Host& host) {
    const auto banks = host.hub().with_view(clearing::banks_of);
    const auto filter = view::Filter::parse("ref:" + std::string(clearing::uncleared_key_prefix) + "*").value();
    std::vector<view::TransactionPtr> answers;
    const auto take = [&](view::TransactionPtr payment) {
        answers.push_back(std::move(payment));
        return true;
    };
    if (auto searched = search_history(host, filter, {}, take, {banks.begin(), banks.end()}); !searched) return searched.error();
    return answers;
}

}  // namespace

UnclearedSearch::UnclearedSearch(Host& host)
    : m_host(host), m_task(host.clock(), "uncleared", base::PeriodicTask::on_request, [this] {
          const std::lock_guard lock(m_mutex);
          if (!m_complete) (void)search_next_page();  // After a failure, the next caller continues the search and gets the error.
      }) {}

void UnclearedSearch::remember(const view::Transaction& tx) {
    if (auto parts = clearing::uncleared_parts(tx); parts.empty())
        m_found.erase(tx.xid);
    else
        m_found[tx.xid] = std::move(parts);
}

Result<> UnclearedSearch::search_next_page() {
    if (!m_since_hlc) {
        const auto named = agent_named_hlc(m_host);
        if (!named) return named.error();
        m_since_hlc = *named;
    }
    auto reading = complete_history(m_host, PaymentHistory::Needs::payments);
    if (!reading) return reading.error();
    const view::PaymentQuery newest_first{.filter = {}, .context = filter_context(&reading->view(), reading->now_hlc()), .after = m_after};
    std::uint64_t read = 0;
    auto scanned = reading->scan(newest_first, uncleared_page_payments, [&](const view::TransactionPtr& tx) {
        if (tx->begun_hlc < *m_since_hlc) return false;
        remember(*tx);
        m_after = view::key_of(*tx, newest_first.order.field, newest_first.context);
        ++read;
        return true;
    });
    if (!scanned) return scanned;
    m_complete = read < uncleared_page_payments;
    if (!m_complete) m_task.wake(uncleared_page_pause);
    return base::Ok{};
}

Result<> UnclearedSearch::reread_unresolved() {
    std::vector<Xid> unresolved;
    for (const auto& [xid, parts] : m_found)
        if (parts.front().may_change) unresolved.push_back(xid);
    if (unresolved.empty()) return base::Ok{};
    auto reading = complete_history(m_host, PaymentHistory::Needs::payments);
    if (!reading) return reading.error();
    for (const Xid& xid : unresolved) {
        const auto tx = reading->find(xid);
        if (!tx) return tx.error();
        if (*tx)
            remember(**tx);
        else  // A crash has lost its records before any bank had prepared it.
            m_found.erase(xid);
    }
    return base::Ok{};
}

Result<std::vector<clearing::Backlog>> UnclearedSearch::backlogs() {
    if (m_host.hub().with_view(clearing::agent_of).empty()) return std::vector<clearing::Backlog>();
    const auto unknown = [](const Text& why) {
        return base::unavailable(msg("it is unknown whether every payment between banks was cleared: %1", why));
    };
    std::unique_lock lock(m_mutex);
    if (const Result<> read = m_complete ? reread_unresolved() : search_next_page(); !read) return unknown(read.error().message);
    if (!m_complete) return unknown(msg("the payment history is still being searched"));
    auto uncleared = m_found | std::views::values | std::views::join | std::ranges::to<std::vector>();
    lock.unlock();
    if (uncleared.empty()) return std::vector<clearing::Backlog>();
    const auto answers = uncleared_answers(m_host);
    if (!answers) return unknown(answers.error().message);
    return clearing::backlogs(std::move(uncleared), *answers);
}

rpcs::RecoveryItem review_item(const clearing::Backlog& backlog, std::size_t payments_max) {
    rpcs::RecoveryItem item{
        .id = std::string(uncleared_item_prefix) + backlog.currency.code(),
        .kind = rpcs::RecoveryItem::Kind::uncleared,
        .evidence = msg("payments of %1 between banks were made after the settlement agent was named, but are in no position",
                        base::text({backlog.total_minor, backlog.currency}, true)),
        .waits = msg("nothing"),
        .advice = msg("ask the banks whether they have settled these payments outside Indoubt. If not, book them, and the next window "
                      "settles them. No customer's balance changes"),
        .payment_count = backlog.paid.size(),
        .sums = {{backlog.total_minor, backlog.currency}}};
    if (!backlog.unresolved.empty())
        item.advice = msg("resolve the payment %1, which is not cleared either and has no result yet; then %2",
                          backlog.unresolved.front().short_text(), item.advice);
    for (const clearing::UnclearedPayment& payment : backlog.paid | std::views::take(payments_max))
        item.payments.push_back({payment.key, payment.reference, events::date_text(events::day_of_ns(payment.begun_hlc)),
                                 clearing::to_pay(payment.positions), backlog.currency});
    for (const auto& [bank, owes] : backlog.positions) item.debts.push_back({bank, {owes, backlog.currency}});
    return item;
}

}  // namespace indoubt::operators
