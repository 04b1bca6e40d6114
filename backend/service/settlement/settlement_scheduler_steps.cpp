// SPDX-License-Identifier: GPL-3.0-or-later
// When windows are closed and settled: on an order, at their hours, and again where that did not get through.

#include <algorithm>
#include <chrono>
#include <ctime>
#include <utility>

#include "base/limits.h"
#include "base/utf8.h"
#include "payments/clearing/standing.h"
#include "service/host/operator_notes.h"
#include "service/settlement/settlement_scheduler.h"

namespace indoubt::operators {
namespace {

constexpr int closes_at[] = {10 * 60, 14 * 60, 18 * 60};  // minutes of the day, as clocks say here
constexpr auto looks_for_due_every = std::chrono::seconds(5);
constexpr std::int64_t again_after_ns = 5 * 60'000'000'000;

int minute_of_day(std::int64_t now_ns) {
    const auto at = static_cast<std::time_t>(now_ns / 1'000'000'000);
    std::tm local{};
    return ::localtime_r(&at, &local) ? local.tm_hour * 60 + local.tm_min : 0;
}

// The result of the first payment that was aborted or is undecided, or null if all are committed.
const Progress* first_unpaid(const SettlementPayments& made) {
    for (const auto& payment : made)
        if (payment.result.outcome != events::Outcome::commit) return &payment.result;
    return nullptr;
}

}  // namespace

base::Error SettlementScheduler::not_set_up() {
    return base::failed_precondition("nobody has set up settlement; `settle agent` names the bank where the others keep money for it");
}

SettlementScheduler::SettlementScheduler(Host& host, PaymentAdmission& admission)
    : m_host(host),
      m_admission(admission),
      m_minute(minute_of_day(host.now_ns())),
      m_again_at_ns(host.now_ns() + again_after_ns),
      m_task(host.clock(), "settlement", looks_for_due_every, [this] { by_itself(); }) {
    m_task.start();
}

// A window that nobody closed while this program was away is closed with the next one.
void SettlementScheduler::by_itself() {
    const std::int64_t now = m_host.now_ns();
    const int minute = minute_of_day(now), before = static_cast<int>(std::exchange(m_minute, minute));
    if (m_host.hub().with_view(clearing::agent_of).empty()) return;
    open_missing();
    const bool its_hour = std::any_of(std::begin(closes_at), std::end(closes_at), [&](int at) { return before < at && at <= minute; });
    {
        std::lock_guard turn(m_turn);
        if (its_hour) m_unclosed = m_host.hub().with_view(clearing::cleared);
        if (its_hour || (!m_unclosed.empty() && now >= m_close_at_ns))
            close_by_itself(its_hour);
        else if (m_again_at_ns == 0 || now < m_again_at_ns)
            return;
    }
    SettlementPayments ignored;  // What is not paid stays due, and the positions show it.
    (void)carry_out(Step::settle, {}, ignored);
}

// Nobody waits for the answer, so the audit is told where it fails. m_turn
void SettlementScheduler::close_by_itself(bool first_try) {
    m_close_at_ns = m_host.now_ns() + again_after_ns;
    const auto view = view_to_act_on();
    std::erase_if(m_unclosed, [&](Currency currency) {
        SettlementPayments made;
        const auto done = view ? carry_out_in(*view, currency, Step::close, {}, made) : Result<>(view.error());
        const auto* unpaid = first_unpaid(made);
        if (done && !unpaid) return true;
        if (!first_try) return false;
        events::OperatorNote note;
        note.actor = "indoubtd";
        note.action = "put off closing the window in " + currency.code();
        note.reason = base::beginning(done ? unpaid->text : done.error().message, base::limits::reason_bytes_max);
        (void)write_down(m_host, {}, nullptr, std::move(note));  // where no node is up, no log takes it
        return false;
    });
}

Result<view::View> SettlementScheduler::view_to_act_on() {
    if (!m_host.hub().catch_up()) return base::unavailable("the cluster is busy, and what is owed is not known up to now; try again");
    auto view = m_host.hub().with_view([](const view::View& now) { return now; });
    if (clearing::agent_of(view).empty()) return not_set_up();
    return view;
}

Result<> SettlementScheduler::carry_out_in(const view::View& view, Currency currency, Step step, const SettlementOrder& order,
                                           SettlementPayments& made) {
    const auto standing = clearing::standing_of(view, currency);
    if (!standing) return base::Ok{};
    if (standing->closing)
        return base::unavailable("a window or a settlement in " + currency.code() +
                                 " is under way, and nobody has decided it yet; try again");
    if (standing->apart)
        return base::failed_precondition("what the banks owe in " + currency.code() + " does not sum to zero: records of a bank were lost");
    if (step == Step::close) return close(*standing, order.actor, made);
    const auto covered = cover_lack(*standing, order, made);
    if (!covered) return covered.error();
    return *covered ? settle(*standing, order.actor, made) : Result<>(base::Ok{});
}

Result<> SettlementScheduler::carry_out(Step step, const SettlementOrder& order, SettlementPayments& made) {
    std::lock_guard turn(m_turn);
    // Until all is known to be paid. Without the fund: only a person has that pay.
    if (step == Step::settle) m_again_at_ns = m_host.now_ns() + again_after_ns;
    const auto view = view_to_act_on();
    if (!view) return view.error();
    std::optional<base::Error> failed;
    for (const Currency currency : clearing::cleared(*view))
        if (auto done = carry_out_in(*view, currency, step, order, made); !done && !failed) failed = done.error();
    m_host.hub().catch_up();
    if (step == Step::close && !failed && !first_unpaid(made)) m_unclosed.clear();  // a person has done what was put off
    if (failed && !made.empty())
        return base::Error{failed->code, failed->message + ". That has not held up the rest: look at the positions"};
    if (failed) return *failed;
    if (step == Step::settle && !first_unpaid(made)) m_again_at_ns = 0;
    return base::Ok{};
}

}  // namespace indoubt::operators
