// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/daily_totals.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <limits>
#include <set>
#include <vector>

#include "base/check.h"
#include "base/reason_code.h"
#include "base/text.h"
#include "engine/runtime/digest.h"
#include "service/host/authorisation_bounds.h"
#include "service/host/barrier.h"
#include "service/host/day_starts.h"
#include "service/payments/application_history.h"

namespace indoubt::operators {
namespace {

// A submission without an answer can still begin for this long, so the history does not yet prove that it is unpaid.
constexpr std::chrono::nanoseconds late_begin_max{2 * call_age_max_ns};
constexpr std::chrono::seconds total_reread_interval{10};
// The stored bound is ahead by one such part of the daily total, so that few authorisations wait for it. An outage withholds that much.
constexpr std::int64_t bound_steps_per_day = 20;

// The grant requires an expiry for every payment that reserves money.
bool authorises_money(const events::Payment& payment) { return payment.expires_at_ns != 0; }

std::int64_t saturated_sum(std::int64_t sum, std::int64_t added) {
    return base::add_minor(sum, added) ? sum : std::numeric_limits<std::int64_t>::max();
}

std::size_t count_nodes_up(Host& host) {
    return host.hub().with_view([](const view::View& view) {
        return static_cast<std::size_t>(std::ranges::count(view.nodes(), view::NodeState::up, &view::NodeRow::state));
    });
}

}  // namespace

// The total of one application in one currency. A coordinator may answer after the service is gone, so answers use no host.
class DailyTotals::Total : public std::enable_shared_from_this<Total> {
  public:
    enum class Fit : std::uint8_t { fits, exceeds_total, unknown, exceeds_bound };

    Total(Host& host, base::Currency currency) : m_clock(host.clock()), m_currency(currency), m_stores_bound(!host.hosts().empty()) {}
    base::Currency currency() const { return m_currency; }

    // Whether the history has been read for today. If it was incomplete, it is read again once it may have grown.
    bool is_current(Host& host) {
        const events::Day today = host.today();
        std::unique_lock lock(m_mutex);
        if (m_day != today || m_complete) return m_day == today;
        const bool is_recent = m_clock.now() < m_read_at + total_reread_interval;
        const std::size_t nodes_up = m_nodes_up;
        lock.unlock();
        return is_recent && count_nodes_up(host) <= nodes_up;
    }

    // On the worker. Payments that end meanwhile may be added twice, which has no effect.
    Result<> read(Host& host, const rpcs::Application& application) {
        const events::Day today = host.today();
        bool is_first = false;
        if (const std::lock_guard lock(m_mutex); m_day != today) {
            is_first = true;
            m_day.reset();
            m_paid.clear();
            m_paid_minor = m_authorised_minor = m_hidden_minor = m_bound_minor = 0;
        }
        if (is_first) {
            const auto start_hlc = begin_application_day(host, application.name, today);
            if (!start_hlc) return start_hlc.error();
            m_start_hlc = *start_hlc;
        }
        const std::size_t nodes_up = count_nodes_up(host);
        const auto found = payments_of_day(host, application, today, m_start_hlc);
        Result<std::int64_t> bound_minor = std::int64_t{0};
        if (is_first && found && !found->has_every_authorisation)
            bound_minor = read_authorisation_bound(host, application.name, today, m_currency);
        if (!bound_minor) return bound_minor.error();
        const std::lock_guard lock(m_mutex);
        if (!found && !m_day) return found.error();
        m_read_at = m_clock.now();
        m_nodes_up = nodes_up;
        if (!found) return base::Ok{};  // All payments since the earlier reading have passed through here.
        for (const CountedPayment& counted : found->payments) add(counted);
        // Undecided authorisations are not subtracted, because the earlier primary may have known that they were aborted.
        if (is_first || found->has_every_authorisation) m_hidden_minor = std::max<std::int64_t>(*bound_minor - m_authorised_minor, 0);
        m_day = today;
        m_complete = found->complete;
        return base::Ok{};
    }

    // On the worker. Looks up the payments whose result was unknown.
    void resolve_doubts(Host& host) {
        std::vector<std::pair<std::string, std::uint64_t>> due;
        std::unique_lock lock(m_mutex);
        for (const auto& [key, open] : m_open)
            if (open.doubtful_minor > 0 && open.look_up_at <= m_clock.now()) due.emplace_back(key, open.doubt);
        const std::optional<events::Day> day = m_day;
        lock.unlock();
        if (due.empty() || !day || !current_view(host)) return;
        for (const auto& [key, doubt] : due) {
            const auto counted = payment_of_day(host, key, *day, m_start_hlc);
            const std::lock_guard relock(m_mutex);
            const auto open = m_open.find(key);
            if (open == m_open.end() || open->second.doubt != doubt) continue;
            if (!counted) {
                open->second.look_up_at = m_clock.now() + total_reread_interval;
                return;
            }
            open->second.doubtful_minor = 0;
            if (open->second.submitted.empty()) m_open.erase(open);
            if (counted->payment) add(*counted);
        }
    }

    // On the worker. Stores a bound that has room for the payment.
    Result<> raise_bound(Host& host, const rpcs::Application& application, const events::Payment& payment) {
        std::unique_lock lock(m_mutex);
        const events::Day day = m_day.value_or(0);
        const std::int64_t bound_minor = saturated_sum(authorised_with(payment), application.daily.minor / bound_steps_per_day);
        if (bound_minor <= m_bound_minor) return base::Ok{};
        lock.unlock();
        if (auto saved = save_authorisation_bound(host, application.name, day, {bound_minor, m_currency}); !saved) return saved;
        lock.lock();
        m_bound_minor = bound_minor;
        return base::Ok{};
    }

    // Counts the payment if it fits. Its answers must then be passed to reservation_of().
    Fit reserve(const events::Payment& payment, std::int64_t daily_minor) {
        const std::string& key = payment.idempotency_key;
        const std::lock_guard lock(m_mutex);
        if (const Fit fit = judge(payment, daily_minor); fit != Fit::fits) return fit;
        Open& open = m_open[key];
        open.authorises = open.authorises || authorises_money(payment);
        open.is_paid = is_paid(key);
        open.submitted.insert(payment.amount.minor);
        return Fit::fits;
    }

    Fit fit_of(const events::Payment& payment, std::int64_t daily_minor) {
        const std::lock_guard lock(m_mutex);
        return judge(payment, daily_minor);
    }

    ProgressCallback reservation_of(const events::PaymentPtr& payment) {
        return [self = shared_from_this(), payment](const Progress& answer) {
            if (answer.stage != Progress::Stage::accepted) self->end(payment, answer);
        };
    }

  private:
    // A key can be submitted with several amounts at once, of which at most one is paid.
    struct Open {
        std::multiset<std::int64_t> submitted;  // the amounts that await their answer
        std::int64_t doubtful_minor = 0;        // It is held, or its result is unknown.
        std::uint64_t doubt = 0;                // identifies the latest reason for doubtful_minor
        base::Clock::Time look_up_at;
        bool is_paid = false;  // The key is in m_paid, so this adds nothing.
        bool authorises = false;
        std::int64_t counted_minor() const { return std::max(doubtful_minor, submitted.empty() ? 0 : *submitted.rbegin()); }
    };

    void end(const events::PaymentPtr& payment, const Progress& answer) {
        const std::lock_guard lock(m_mutex);
        const auto open = m_open.find(payment->idempotency_key);
        INDOUBT_CHECK(open != m_open.end() && open->second.submitted.contains(payment->amount.minor), "an answered payment was reserved");
        open->second.submitted.erase(open->second.submitted.find(payment->amount.minor));
        if (open->second.submitted.empty() && open->second.doubtful_minor == 0) m_open.erase(open);
        if (answer.stage == Progress::Stage::failed) {
            const bool is_rejected = answer.unsent || answer.code == base::ErrorCode::invalid_argument;
            if (!is_rejected) add({payment, false}, late_begin_max);
        } else if (answer.outcome != events::Outcome::abort) {
            // The payment that a retry repeats may be of an earlier day.
            add({payment, answer.outcome == events::Outcome::commit && !answer.duplicate});
        }
    }

    // These require m_mutex.
    Fit judge(const events::Payment& payment, std::int64_t daily_minor) const {
        INDOUBT_CHECK(payment.amount.currency == m_currency && payment.amount.minor > 0, "a counted payment is within the grant");
        const std::string& key = payment.idempotency_key;
        if (!m_day) return Fit::unknown;
        const auto earlier = m_open.find(key);
        const std::int64_t added_minor = payment.amount.minor - (earlier == m_open.end() ? 0 : earlier->second.counted_minor());
        if (added_minor > 0 && !is_paid(key)) {
            std::int64_t total_minor = m_paid_minor;
            for (const auto& [other, open] : m_open)
                if (!open.is_paid && !base::add_minor(total_minor, open.counted_minor())) return Fit::exceeds_total;
            if (!base::add_minor(total_minor, added_minor) || total_minor > daily_minor) return Fit::exceeds_total;
            if (m_hidden_minor > daily_minor - total_minor) return Fit::unknown;
        }
        if (m_stores_bound && authorises_money(payment) && !is_paid(key) && authorised_with(payment) > m_bound_minor)
            return Fit::exceeds_bound;
        return Fit::fits;
    }

    bool is_paid(const std::string& key) const { return m_paid.contains(runtime::key_digest(key)); }
    // The most that today's authorisations can amount to, with this one.
    std::int64_t authorised_with(const events::Payment& payment) const {
        std::int64_t others_minor = saturated_sum(m_authorised_minor, m_hidden_minor), own_minor = payment.amount.minor;
        for (const auto& [key, open] : m_open) {
            if (key == payment.idempotency_key)
                own_minor = std::max(own_minor, open.counted_minor());
            else if (open.authorises && !open.is_paid)
                others_minor = saturated_sum(others_minor, open.counted_minor());
        }
        return saturated_sum(others_minor, own_minor);
    }
    void add(const CountedPayment& counted, base::Clock::Duration look_up_after = {}) {
        const std::string& key = counted.payment->idempotency_key;
        const base::Amount amount = counted.payment->amount;
        if (amount.currency != m_currency || amount.minor <= 0 || is_paid(key)) return;
        Open& open = m_open[key];
        if (!counted.final) {
            open.authorises = open.authorises || authorises_money(*counted.payment);
            open.doubtful_minor = std::max(open.doubtful_minor, amount.minor);
            open.doubt = ++m_doubts;
            open.look_up_at = std::max(open.look_up_at, m_clock.now() + look_up_after);
            return;
        }
        m_paid.insert(runtime::key_digest(key));
        m_paid_minor = saturated_sum(m_paid_minor, amount.minor);
        if (authorises_money(*counted.payment)) m_authorised_minor = saturated_sum(m_authorised_minor, amount.minor);
        open.doubtful_minor = 0;
        open.is_paid = true;
        if (open.submitted.empty()) m_open.erase(key);
    }

    base::Clock& m_clock;
    const base::Currency m_currency;
    const bool m_stores_bound;
    std::int64_t m_start_hlc = 0;  // of m_day; only the worker uses it
    std::mutex m_mutex;
    std::optional<events::Day> m_day;  // empty until the history has been read
    bool m_complete = false;
    base::Clock::Time m_read_at;
    std::size_t m_nodes_up = 0;  // at that time
    std::set<base::Digest128> m_paid;
    std::int64_t m_paid_minor = 0;
    std::int64_t m_authorised_minor = 0;  // the part of it that authorisations have reserved
    std::int64_t m_hidden_minor = 0;      // the most that an earlier primary can have authorised beyond what the history shows
    std::int64_t m_bound_minor = 0;       // as this primary has stored it
    std::map<std::string, Open> m_open;   // by key
    std::uint64_t m_doubts = 0;
};

void DailyTotals::stop() {
    std::unique_lock lock(m_mutex);
    m_stopped = true;
    lock.unlock();
    for (auto& [name, queue] : m_queues) queue.stop();
}

std::shared_ptr<DailyTotals::Total> DailyTotals::total_of(const rpcs::Application& application) {
    const std::lock_guard lock(m_mutex);
    if (application.daily.currency.empty()) {
        m_totals.erase(application.name);  // If it gets a daily total again, that is read from the history.
        return nullptr;
    }
    std::shared_ptr<Total>& known = m_totals[application.name];
    if (!known || known->currency() != application.daily.currency) known = std::make_shared<Total>(m_host, application.daily.currency);
    return known;
}

StageResult DailyTotals::reserve(Submission& submission) {
    using Fit = Total::Fit;
    const rpcs::Application& application = *submission.application;
    const std::shared_ptr<Total> total = total_of(application);
    if (!total) return Continue{};
    if (total->is_current(m_host)) {
        const Fit fit = total->reserve(*submission.payment, application.daily.minor);
        if (fit == Fit::fits) {
            submission.reservations.push_back(total->reservation_of(submission.payment));
            return Continue{};
        }
        // Concurrent payments may use up the room of a new bound, but only until the daily total is reached.
        if (fit != Fit::exceeds_bound && submission.has_waited_for(Awaited::daily_total))
            return refuse(fit == Fit::unknown ? base::unavailable(msg("the daily total is unknown while a bank is unreachable; try again"))
                                              : base::Error{base::ErrorCode::permission_denied,
                                                            msg("the payment would exceed the application's daily total"),
                                                            base::ReasonCode::daily_total_exceeded});
    }
    const std::lock_guard lock(m_mutex);
    if (m_stopped) return fail(cluster_stopping());
    const auto read = std::bind_front(&DailyTotals::read_total, this);
    return Wait{&m_queues.try_emplace(application.name, Awaited::daily_total, "operator-daily", read).first->second};
}

// It reserves nothing, because the earlier stages run again first.
StageResult DailyTotals::read_total(const Submission& submission) {
    using Fit = Total::Fit;
    const rpcs::Application& application = *submission.application;
    const events::Payment& payment = *submission.payment;
    const std::shared_ptr<Total> total = total_of(application);
    Result<> done = total->is_current(m_host) ? base::Ok{} : total->read(m_host, application);
    const auto fit = [&] { return total->fit_of(payment, application.daily.minor); };
    if (const Fit first = fit(); done && (first == Fit::exceeds_total || first == Fit::unknown)) total->resolve_doubts(m_host);
    if (done && fit() == Fit::exceeds_bound) done = total->raise_bound(m_host, application, payment);
    return done ? StageResult() : refuse(base::unavailable(done.error().message));
}

}  // namespace indoubt::operators
