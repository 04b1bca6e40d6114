// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/promises.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <atomic>
#include <chrono>
#include <thread>

#include "base/reason_code.h"

namespace indoubt::tests {
namespace {

using base::NodeId;
constexpr std::int64_t opening_each = 100'000'000;

std::string account_of(char node, int index) {
    const std::string number = std::to_string(index + 1);
    return std::string(1, node) + "-" + std::string(6 - number.size(), '0') + number;
}

events::Payment transfer(base::Prng& prng, const std::string& key) {
    using namespace events;
    const Currency eur = Currency::of("EUR");
    Payment payment;
    payment.idempotency_key = payment.refs.reference = key;
    const std::int64_t minor = prng.between(2, 500), fee = prng.between(1, minor - 1);
    const std::string from = account_of('A', static_cast<int>(prng.below(load_accounts))), to = account_of('B', static_cast<int>(prng.below(load_accounts))),
                      fees = account_of('C', static_cast<int>(prng.below(load_accounts)));
    payment.debtor = {"Debtor", from, "HAFBDEH0XXX"};
    payment.creditor = {"Creditor", to, "BLACLUL0XXX"};
    payment.amount = {minor, eur};
    payment.legs = {{NodeId::of("A"), LegKind::debit, from, {minor, eur}}, {NodeId::of("B"), LegKind::credit, to, {minor - fee, eur}}, {NodeId::of("C"), LegKind::fee, fees, {fee, eur}}};
    return payment;
}

// Submits everything again that its client does not know to be aborted, and waits until it is applied.
std::map<std::string, base::Result<client::SubmitReply>> ask_again(client::OperatorClient& client, const Promises& promises) {
    std::vector<std::string> keys;
    for (const auto& [key, told] : promises.told)
        if (told != events::Outcome::abort) keys.push_back(key);
    std::map<std::string, base::Result<client::SubmitReply>> answers;
    std::mutex mutex;
    std::atomic<std::size_t> next{0};
    // A bank whose controls are unproved may wait for an operator, so all keys share one time limit for that answer.
    const QDeadlineTimer recovery(10'000);
    const auto ask = [&] {
        for (std::size_t i = next++; i < keys.size(); i = next++) {
            const auto submit = [&] { return client.submit(promises.payments.at(keys[i]), std::nullopt, client::Wait::applied); };
            auto again = submit();
            // A node that has lost records reads the others' logs first, and asks for patience; a busy machine may take longer than a
            // client waits.
            const auto later = [&] {
                if (!again && again.error().reason == base::ReasonCode::recovery_pending) return !recovery.hasExpired();
                return !again &&
                       (again.error().code == base::ErrorCode::unavailable || again.error().code == base::ErrorCode::deadline_exceeded);
            };
            for (int tries = 0; later() && tries < 200; ++tries) {
                std::this_thread::sleep_for(std::chrono::milliseconds(50));
                again = submit();
            }
            std::lock_guard lock(mutex);
            answers.emplace(keys[i], std::move(again));
        }
    };
    std::vector<std::thread> askers;
    for (int i = 0; i < 16; ++i) askers.emplace_back(ask);
    for (auto& asker : askers) asker.join();
    return answers;
}

}  // namespace

void run_load(client::OperatorClient& client, const Load& load, base::Prng& prng, Promises& promises, const std::function<void()>& strike) {
    auto session = client.submit_session();
    std::mutex mutex;
    std::atomic<int> open{0};
    for (int count = 0; load.goes_on(count);) {
        if (open.load() >= load.in_flight) {
            std::this_thread::sleep_for(std::chrono::microseconds(100));
            continue;
        }
        const std::string key = load.prefix + "-" + std::to_string(count++);
        const auto payment = transfer(prng, key);
        {
            std::lock_guard lock(mutex);
            promises.told[key] = events::Outcome::none;
            promises.payments[key] = payment;
        }
        ++open;
        session->submit(payment, client::Wait::decided, [&, key](const base::Result<client::SubmitReply>& reply) {
            if (reply) {
                std::lock_guard lock(mutex);
                promises.told[key] = reply->outcome;
                if (load.heard) load.heard(key, reply->outcome);
            }
            --open;
        });
    }
    strike();
    session.reset();
}

Books::Books(int patience_ms) : m_patience_ms(patience_ms) {
    for (char node : {'A', 'B', 'C'})
        for (int i = 0; i < load_accounts; ++i) m_expected[account_of(node, i)] = opening_each;
}

// Until nothing is left to do, or for the longest that may take; empty: nothing is.
std::string Books::settle(client::OperatorClient& client, int faults) {
    QElapsedTimer timer;
    timer.start();
    std::uint64_t open = 1;
    while (open > 0 && timer.elapsed() < m_patience_ms) {
        auto info = client.info();
        if (!info) return info.error().message;
        open = 0;
        // Acceptors and replicas keep what others have ended until something tells them.
        for (const auto& node : info->nodes) open += node.in_doubt + (faults == 0 ? node.instances : 0);
        if (open > 0) std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    m_in_doubt = open > 0;
    return m_in_doubt ? std::to_string(open) + " instances did not settle" : std::string();
}

std::string Books::check(client::OperatorClient& client, const Promises& promises, int faults, Counts& counts) {
    if (auto trouble = settle(client, faults); !trouble.empty()) return trouble;
    // Every key again: an acknowledged commit must be known as such, and an unknown one is now paid once or was already.
    std::map<std::string, base::Result<client::SubmitReply>> answers = ask_again(client, promises);
    for (const auto& [key, told] : promises.told) {
        (told == events::Outcome::none ? counts.unknown : counts.acknowledged)++;
        if (told == events::Outcome::abort) continue;
        const auto& again = answers.at(key);
        if (!again && again.error().reason == base::ReasonCode::recovery_pending) {  // A bank refuses it as a new payment.
            if (told != events::Outcome::commit) continue;
            return key + " was acknowledged as committed and is not known any more: " + again.error().message;
        }
        if (!again) return key + " again: " + again.error().message;
        if (told == events::Outcome::commit && !again->duplicate) return key + " was acknowledged as committed and is not known any more; the answer is \"" + std::string(events::word(again->outcome)) + "\": " + again->text;
        if (again->outcome != events::Outcome::commit) continue;
        if (told == events::Outcome::none && again->duplicate) ++counts.committed_after;
        if (!m_paid.insert(key).second) return key + " was paid twice";
        for (const auto& leg : promises.payments.at(key).legs) m_expected[leg.account] += leg.signed_minor();
    }
    // Under presumed commit nobody acknowledges: the last answers may come before the last branch has booked.
    if (auto trouble = settle(client, faults); !trouble.empty()) return trouble;
    QElapsedTimer timer;
    timer.start();
    std::string wrong = count_money(client);
    for (; !wrong.empty() && timer.elapsed() < m_patience_ms; wrong = count_money(client))
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    return wrong;
}

std::string Books::count_money(client::OperatorClient& client) const {
    std::int64_t held = 0;
    for (const std::string node : {"A", "B", "C"}) {
        auto list = client.accounts(node + "-", 1000);
        if (!list) return list.error().message;
        if (list->accounts.size() != load_accounts) return std::to_string(list->accounts.size()) + " accounts at " + node;
        for (const auto& row : list->accounts) {
            held += row.held_minor;
            if (const std::int64_t must = m_expected.at(row.account); row.posted_minor != must)
                return row.account + " has " + std::to_string(row.posted_minor) + " and must have " + std::to_string(must);
        }
    }
    return held == 0 ? std::string() : std::to_string(held) + " is still on hold";
}

}  // namespace indoubt::tests
