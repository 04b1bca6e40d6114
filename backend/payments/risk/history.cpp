// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/risk/history.h"

#include <algorithm>
#include <bit>

namespace indoubt::risk {
namespace {

template <class Visit>
void each_currency(const Observation& payment, const Visit& visit) {
    visit(payment.payer, payment.payee, payment.amount);
    for (const CurrencyPart& part : payment.other_currencies) visit(part.payer, part.payee, part.amount);
}

}  // namespace

void History::add(const Observation& payment, std::int64_t known_ns) {
    const bool committed = payment.committed_ns && *payment.committed_ns <= known_ns;
    // A released payment belongs to the time at which it moved the money, not to that of its submission.
    const std::int64_t at_ns = committed && !payment.started ? *payment.committed_ns : payment.at_ns;
    const auto add_to = [&](Sides& sides, const Account& account, const Account& other, const base::Amount& amount) {
        if (account.id == 0) return;
        Side& side = sides[account.id];
        if (!payment.label_only) add_entry(side, {at_ns, payment.key, other.id, amount.minor, amount.currency, committed});
        if (payment.label != events::FraudLabel::none && payment.labelled_ns <= known_ns) add_label(side, payment);
    };
    each_currency(payment, [&](const Account& payer, const Account& payee, const base::Amount& amount) {
        add_to(m_sent, payer, payee, amount);
        add_to(m_received, payee, payer, amount);
    });
    if (committed) finish(payment.key, before_all_ns, after_all_ns);
    if (m_entries > m_entries_max + m_entries_max / 4) drop_oldest();
}

void History::start(const Observation& payment) {
    const Side& side = payment.payer.id != 0 ? side_of(m_sent, payment.payer) : side_of(m_received, payment.payee);
    const auto known = std::ranges::find(side.entries.rbegin(), side.entries.rend(), payment.key, &Entry::key);
    if (known != side.entries.rend() && known->committed) return;
    std::vector<Observation>& flights = m_flights[payment.key];
    if (!flights.empty()) count_in_flight(flights.front(), false);
    flights.insert(std::ranges::find_if(flights, [&](const Observation& one) { return one.amount.minor < payment.amount.minor; }), payment);
    count_in_flight(flights.front(), true);
}

void History::finish(std::uint64_t key, std::int64_t from_ns, std::int64_t until_ns) {
    const auto found = m_flights.find(key);
    if (found == m_flights.end()) return;
    std::vector<Observation>& flights = found->second;
    count_in_flight(flights.front(), false);
    std::erase_if(flights, [&](const Observation& one) { return one.at_ns >= from_ns && one.at_ns <= until_ns; });
    if (flights.empty())
        m_flights.erase(found);
    else
        count_in_flight(flights.front(), true);
}

void History::count_in_flight(const Observation& payment, bool counts) {
    const auto change = [&](Sides& sides, const Account& account, const base::Amount& amount) {
        if (account.id == 0) return;
        Side& side = sides[account.id];
        Sums& all = payment.due == 0 ? side.in_flight : side.scheduled;
        WindowSums& sums = all[amount.currency];
        if (counts)
            sums.insert({payment.at_ns, payment.key}, amount.minor);
        else
            sums.erase({payment.at_ns, payment.key});
        if (sums.amounts().empty()) all.erase(amount.currency);
        if (payment.due == 0) return;
        const auto due = side.due.try_emplace({amount.currency, payment.due}).first;
        due->second += counts ? amount.minor : -amount.minor;
        if (due->second == 0) side.due.erase(due);
    };
    each_currency(payment, [&](const Account& payer, const Account& payee, const base::Amount& amount) {
        change(m_sent, payer, amount);
        change(m_received, payee, amount);
    });
}

History History::excerpt(std::span<const Observation> payments) const {
    History copy;
    copy.m_complete_after_ns = m_complete_after_ns;
    copy.m_dropped_ns = m_dropped_ns;
    copy.m_hidden_banks = m_hidden_banks;
    copy.m_entries_max = std::numeric_limits<std::size_t>::max() / 2;  // It is short-lived, so it drops nothing.
    copy.m_entries = m_entries;
    const auto take = [&](Sides History::*sides, const Account& account) {
        const auto found = (this->*sides).find(account.id);
        if (found == (this->*sides).end() || !(copy.*sides).try_emplace(account.id, found->second).second) return;
        for (const Sums* flights : {&found->second.in_flight, &found->second.scheduled})
            for (const auto& [currency, sums] : *flights)
                for (const auto& [place, minor] : sums.amounts()) copy.m_flights.try_emplace(place.second, m_flights.at(place.second));
    };
    for (const Observation& payment : payments)
        each_currency(payment, [&](const Account& payer, const Account& payee, const base::Amount&) {
            take(&History::m_sent, payer);
            take(&History::m_received, payer);
            take(&History::m_received, payee);
        });
    return copy;
}

// Of several attempts with one key, the list keeps the one that committed, or else the latest.
void History::add_entry(Side& side, Entry entry) {
    auto& entries = side.entries;
    const auto known = std::find_if(entries.rbegin(), entries.rend(), [&](const Entry& one) { return one.key == entry.key; });
    if (known != entries.rend()) {
        if (known->committed || (!entry.committed && entry.at_ns <= known->at_ns)) return;
        entries.erase(std::next(known).base());
        --m_entries;
    }
    entries.insert(std::ranges::upper_bound(entries, entry.at_ns, {}, &Entry::at_ns), entry);
    if (entries.size() <= account_payments_max) {
        ++m_entries;
        return;
    }
    const Entry& oldest = entries.front();
    side.dropped_ns = std::max(side.dropped_ns, oldest.at_ns);
    if (oldest.committed && side.displaced[oldest.currency].insert({oldest.at_ns, oldest.key}, oldest.minor)) ++m_entries;
    entries.erase(entries.begin());
}

void History::add_label(Side& side, const Observation& payment) {
    Label label{payment.at_ns, payment.key, payment.labelled_ns, payment.label == events::FraudLabel::fraud};
    if (payment.label_only)
        if (const auto original = std::ranges::find(side.entries, payment.key, &Entry::key); original != side.entries.end())
            label.at_ns = original->at_ns;
    auto& labels = side.labels;
    if (const auto known = std::ranges::find(labels, label.key, &Label::key); known != labels.end()) {
        if (known->labelled_ns >= label.labelled_ns) return;
        labels.erase(known);
    }
    labels.insert(std::ranges::upper_bound(labels, label.at_ns, {}, &Label::at_ns), label);
    if (labels.size() > account_labels_max) labels.erase(labels.begin());
}

void History::drop_oldest() {
    std::vector<std::int64_t> times;
    times.reserve(m_entries);
    for (const Sides* sides : {&m_sent, &m_received})
        for (const auto& account : *sides) {
            for (const Entry& entry : account.second.entries) times.push_back(entry.at_ns);
            for (const auto& [currency, sums] : account.second.displaced)
                for (const auto& [place, minor] : sums.amounts()) times.push_back(place.first);
        }
    const auto last = times.end() - static_cast<std::ptrdiff_t>(m_entries_max) - 1;
    std::ranges::nth_element(times, last);
    m_dropped_ns = std::max(m_dropped_ns, *last);
    for (Sides* sides : {&m_sent, &m_received}) {
        for (auto& account : *sides) {
            Side& side = account.second;
            m_entries -= std::erase_if(side.entries, [this](const Entry& entry) { return entry.at_ns <= m_dropped_ns; });
            for (auto& [currency, sums] : side.displaced) m_entries -= sums.erase_until(m_dropped_ns);
            std::erase_if(side.displaced, [](const auto& sums) { return sums.second.amounts().empty(); });
            std::erase_if(side.labels, [this](const Label& label) { return label.at_ns <= m_dropped_ns - history_ns; });
            if (side.entries.capacity() > 2 * side.entries.size()) side.entries.shrink_to_fit();
        }
        std::erase_if(*sides, [](const auto& account) {
            return account.second.entries.empty() && account.second.labels.empty() && account.second.in_flight.empty() &&
                   account.second.scheduled.empty() && account.second.displaced.empty();
        });
    }
}

const History::Side& History::side_of(const Sides& sides, const Account& account) {
    static const Side none;
    const auto found = sides.find(account.id);
    return found == sides.end() ? none : found->second;
}

template <class Visit>
bool History::scan(const Side& side, const Observation& payment, std::int64_t window_ns, const Visit& visit) const {
    const std::int64_t from_ns = payment.at_ns - window_ns, missing_ns = std::max(side.dropped_ns, complete_after());
    for (auto entry = side.entries.rbegin(); entry != side.entries.rend() && entry->at_ns > from_ns; ++entry)
        if (entry->key != payment.key && !visit(*entry)) return missing_ns <= entry->at_ns;
    return missing_ns <= from_ns;
}

template <class Counts>
Measure History::count(const Side& side, const Observation& payment, std::int64_t window_ns, const Counts& counts) const {
    std::int64_t found = 0;
    const bool complete = scan(side, payment, window_ns, [&](const Entry& entry) {
        found += counts(entry) ? 1 : 0;
        return true;
    });
    return {complete ? Measure::Kind::exact : Measure::Kind::at_least, found};
}

// The payments that the limits have left are a fair sample. Those of a history that is still being read are not.
Measure History::times_median(const Side& sent, const Observation& payment) const {
    if (m_complete_after_ns == after_all_ns) return {Measure::Kind::unknown};
    std::vector<std::int64_t> amounts;
    amounts.reserve(std::min(sent.entries.size(), median_payments_max));
    const bool complete = scan(sent, payment, history_ns, [&](const Entry& entry) {
        if (entry.committed && entry.currency == payment.amount.currency) amounts.push_back(entry.minor);
        return amounts.size() < median_payments_max;
    });
    if (amounts.size() < median_payments_min) return {complete ? Measure::Kind::undefined : Measure::Kind::unknown};
    const auto middle = amounts.begin() + std::ssize(amounts) / 2;
    std::ranges::nth_element(amounts, middle);
    const base::WideSum doubled = base::WideSum{*middle} + (amounts.size() % 2 == 1 ? *middle : *std::max_element(amounts.begin(), middle));
    return doubled == 0 ? Measure{} : Measure{Measure::Kind::exact, base::WideSum{payment.amount.minor} * 2, doubled};
}

// Unlike the other features, it has no window: an account does not stop being idle after 90 days.
Measure History::idle(const Side& sent, const Observation& payment) const {
    const auto latest = std::find_if(sent.entries.rbegin(), sent.entries.rend(),
                                     [&](const Entry& entry) { return entry.committed && entry.key != payment.key; });
    std::int64_t paid_ns = latest == sent.entries.rend() ? before_all_ns : latest->at_ns;
    for (const auto& [currency, sums] : sent.displaced) paid_ns = std::max(paid_ns, sums.amounts().rbegin()->first.first);
    if (paid_ns < complete_after()) return {Measure::Kind::unknown};
    return paid_ns == before_all_ns ? Measure{} : Measure{Measure::Kind::exact, std::max<std::int64_t>(payment.at_ns - paid_ns, 0)};
}

std::pair<const Observation*, std::int64_t> History::own_flight(const Sums& flights, const Observation& payment) const {
    const auto submissions = m_flights.find(payment.key);
    const auto sums = flights.find(payment.amount.currency);
    if (submissions == m_flights.end() || sums == flights.end()) return {};
    const Observation& own = submissions->second.front();
    const auto counted = sums->second.amounts().find({own.at_ns, own.key});
    if (counted == sums->second.amounts().end()) return {};
    return {&own, counted->second};
}

base::WideSum History::other_flights(const Sums& flights, const Observation& payment, std::int64_t window_ns) const {
    const auto sums = flights.find(payment.amount.currency);
    if (sums == flights.end()) return 0;
    const auto [own, minor] = own_flight(flights, payment);
    return sums->second.sum(payment.at_ns, window_ns) - (own && own->at_ns > payment.at_ns - window_ns ? minor : 0);
}

base::WideSum History::turnover(const Side& side, const Observation& payment, std::int64_t window_ns) const {
    const base::Currency currency = payment.amount.currency;
    base::WideSum total = other_flights(side.in_flight, payment, window_ns);
    scan(side, payment, window_ns, [&](const Entry& entry) {
        if (entry.committed && entry.currency == currency) total += entry.minor;
        return true;
    });
    if (const auto sums = side.displaced.find(currency); sums != side.displaced.end()) total += sums->second.sum(payment.at_ns, window_ns);
    return total;
}

// The largest sum, in minor units, of a window that contains the payment. Such a window ends with the payment itself, or on the
// execution date of a later one.
Measure History::sum(const Side& side, const Observation& payment, std::int64_t window_ns) const {
    const base::Currency currency = payment.amount.currency;
    const auto days = static_cast<events::Day>(std::max<std::int64_t>(window_ns / day_ns, 1));
    const events::Day today = events::day_of_ns(payment.at_ns), day = std::max(today, payment.due);
    const auto own = own_flight(side.scheduled, payment);
    // Otherwise, a few seconds would decide whether a daily order counts yesterday's payment. Whole hours keep the windows few.
    if (payment.repetition && window_ns >= day_ns)
        for (int hour = 1; hour < 24 && events::day_of_ns(payment.at_ns + hour * hour_ns) == today; ++hour) window_ns -= hour_ns;
    const auto past_ns = [&](events::Day last) { return window_ns - std::min(last - today, days) * day_ns; };
    const auto due_after = [&](events::Day after) { return side.due.upper_bound({currency, after}); };
    const auto sum_until = [&](events::Day last) {
        base::WideSum total = past_ns(last) > 0 ? turnover(side, payment, past_ns(last)) : 0;
        for (auto due = due_after(last - days), end = due_after(last); due != end; ++due)
            total += due->second - (own.first && own.first->due == due->first.second ? own.second : 0);
        return total;
    };
    base::WideSum most = sum_until(day);
    for (auto due = due_after(day), end = due_after(day + days - 1); due != end; ++due) most = std::max(most, sum_until(due->first.second));
    const bool complete = complete_after() <= payment.at_ns - std::max<std::int64_t>(past_ns(day), 0);
    return {complete ? Measure::Kind::exact : Measure::Kind::at_least, most + payment.amount.minor};
}

// A scheduled payment counts from its submission here, as the assessed payment itself does.
Measure History::pass_through(const Side& sent, const Observation& payment) const {
    if (complete_after() > payment.at_ns - day_ns) return {Measure::Kind::unknown};
    const auto moved = [&](const Side& side) { return turnover(side, payment, day_ns) + other_flights(side.scheduled, payment, day_ns); };
    const base::WideSum in = moved(side_of(m_received, payment.payer));
    return in == 0 ? Measure{} : Measure{Measure::Kind::exact, 100 * (moved(sent) + payment.amount.minor), in};
}

// The ids are hashes, so they index an open-addressing table directly. Sorting them would dominate the cost for a busy shop.
Measure History::distinct_payers(const Side& received, const Observation& payment) const {
    std::vector<std::uint64_t> seen(std::bit_ceil(2 * received.entries.size()));
    const std::size_t mask = seen.size() - 1;
    return count(received, payment, 7 * day_ns, [&](const Entry& entry) {
        if (entry.other == 0 || (!entry.committed && !is_in_flight(entry.key))) return false;
        std::size_t slot = entry.other & mask;
        while (seen[slot] != 0 && seen[slot] != entry.other) slot = (slot + 1) & mask;
        return std::exchange(seen[slot], entry.other) == 0;
    });
}

Measure History::latest_frauds(const Side& side, const Observation& payment) const {
    if (m_complete_after_ns == after_all_ns) return {Measure::Kind::unknown};
    const auto end = std::find_if(side.labels.rbegin(), side.labels.rend(),
                                  [&](const Label& label) { return !label.fraud || label.at_ns <= payment.at_ns - history_ns; });
    const auto frauds = static_cast<std::size_t>(end - side.labels.rbegin());
    return {frauds < account_labels_max ? Measure::Kind::exact : Measure::Kind::at_least, frauds};
}

Measure History::measure(Feature feature, const Observation& payment) const {
    const bool of_payee = feature == Feature::payers_7d || feature == Feature::payee_frauds || feature >= Feature::received_1h;
    const Account& account = of_payee ? payment.payee : payment.payer;
    if (account.id == 0) return {};
    Measure known = measure_known(feature, side_of(of_payee ? m_received : m_sent, account), payment);
    if (!hides(account) || (feature == Feature::paid_before && payment.payee.id == 0)) return known;
    const bool only_grows = feature != Feature::times_median && feature != Feature::idle && feature != Feature::pass_through &&
                            feature != Feature::payer_frauds && feature != Feature::payee_frauds;
    known.kind = only_grows ? Measure::Kind::at_least : Measure::Kind::unknown;
    known.hidden = true;
    return known;
}

Measure History::measure_known(Feature feature, const Side& side, const Observation& payment) const {
    switch (feature) {
        case Feature::attempts_1h:
        case Feature::attempts_24h:
            return count(side, payment, feature == Feature::attempts_1h ? hour_ns : day_ns,
                         [&](const Entry& entry) { return entry.at_ns <= payment.at_ns; });
        case Feature::payments_90d:
            return count(side, payment, history_ns, [](const Entry& entry) { return entry.committed; });
        case Feature::paid_before:
            if (payment.payee.id == 0) return {};
            return count(side, payment, history_ns, [&](const Entry& entry) { return entry.committed && entry.other == payment.payee.id; });
        case Feature::times_median:
            return times_median(side, payment);
        case Feature::idle:
            return idle(side, payment);
        case Feature::pass_through:
            return pass_through(side, payment);
        case Feature::payers_7d:
            return distinct_payers(side, payment);
        case Feature::payer_frauds:
        case Feature::payee_frauds:
            return latest_frauds(side, payment);
        case Feature::sent_1h:
        case Feature::received_1h:
            return sum(side, payment, hour_ns);
        case Feature::sent_24h:
        case Feature::received_24h:
            return sum(side, payment, day_ns);
        case Feature::sent_7d:
        case Feature::received_7d:
            return sum(side, payment, 7 * day_ns);
        case Feature::sent_30d:
        case Feature::received_30d:
            return sum(side, payment, 30 * day_ns);
    }
    return {};
}

}  // namespace indoubt::risk
