// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/risk/history.h"

#include <algorithm>
#include <bit>

namespace indoubt::risk {

void History::add(const Observation& payment, std::int64_t known_ns) {
    const bool committed = payment.committed_ns && *payment.committed_ns <= known_ns;
    const auto add_to = [&](Sides& sides, const Account& account, const Account& other, const base::Amount& amount) {
        if (account.id == 0) return;
        Side& side = sides[account.id];
        if (!payment.label_only) add_entry(side, {payment.at_ns, payment.key, other.id, amount.minor, amount.currency, committed});
        if (payment.label != events::FraudLabel::none && payment.labelled_ns <= known_ns) add_label(side, payment);
    };
    add_to(m_sent, payment.payer, payment.payee, payment.amount);
    add_to(m_received, payment.payee, payment.payer, payment.amount);
    for (const CurrencyPart& part : payment.other_currencies) {
        add_to(m_sent, part.payer, part.payee, part.amount);
        add_to(m_received, part.payee, part.payer, part.amount);
    }
    if (m_entries > m_entries_max + m_entries_max / 4) drop_oldest();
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
    side.dropped_ns = std::max(side.dropped_ns, entries.front().at_ns);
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
        for (const auto& account : *sides)
            for (const Entry& entry : account.second.entries) times.push_back(entry.at_ns);
    const auto last = times.end() - static_cast<std::ptrdiff_t>(m_entries_max) - 1;
    std::ranges::nth_element(times, last);
    m_dropped_ns = std::max(m_dropped_ns, *last);
    for (Sides* sides : {&m_sent, &m_received}) {
        for (auto& account : *sides) {
            Side& side = account.second;
            m_entries -= std::erase_if(side.entries, [this](const Entry& entry) { return entry.at_ns <= m_dropped_ns; });
            std::erase_if(side.labels, [this](const Label& label) { return label.at_ns <= m_dropped_ns - history_ns; });
            if (side.entries.capacity() > 2 * side.entries.size()) side.entries.shrink_to_fit();
        }
        std::erase_if(*sides, [](const auto& account) { return account.second.entries.empty() && account.second.labels.empty(); });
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

Measure History::idle(const Side& sent, const Observation& payment) const {
    Measure since;
    const bool complete = scan(sent, payment, history_ns, [&](const Entry& entry) {
        if (entry.committed) since = {Measure::Kind::exact, std::max<std::int64_t>(payment.at_ns - entry.at_ns, 0)};
        return !entry.committed;
    });
    return complete ? since : Measure{Measure::Kind::unknown};
}

Measure History::pass_through(const Side& sent, const Observation& payment) const {
    base::WideSum out = payment.amount.minor, in = 0;
    const auto sum = [&](const Side& side, base::WideSum& total) {
        return scan(side, payment, day_ns, [&](const Entry& entry) {
            if (entry.committed && entry.currency == payment.amount.currency) total += entry.minor;
            return true;
        });
    };
    if (!sum(side_of(m_received, payment.payer), in)) return {Measure::Kind::unknown};
    if (in == 0) return {};
    const bool complete = sum(sent, out);
    return {complete ? Measure::Kind::exact : Measure::Kind::at_least, 100 * out, in};
}

// The ids are hashes, so they index an open-addressing table directly. Sorting them would dominate the cost for a busy shop.
Measure History::distinct_payers(const Side& received, const Observation& payment) const {
    std::vector<std::uint64_t> seen(std::bit_ceil(2 * received.entries.size()));
    const std::size_t mask = seen.size() - 1;
    return count(received, payment, 7 * day_ns, [&](const Entry& entry) {
        if (!entry.committed || entry.other == 0) return false;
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
    const bool of_payee = feature == Feature::payers_7d || feature == Feature::payee_frauds;
    const Account& account = of_payee ? payment.payee : payment.payer;
    if (account.id == 0) return {};
    const Side& side = side_of(of_payee ? m_received : m_sent, account);
    switch (feature) {
        case Feature::attempts_1h:
        case Feature::attempts_24h:
            return count(side, payment, feature == Feature::attempts_1h ? hour_ns : day_ns, [](const Entry&) { return true; });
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
    }
    return {};
}

}  // namespace indoubt::risk
