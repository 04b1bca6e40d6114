// SPDX-License-Identifier: GPL-3.0-or-later
// A daemon with thousands of stuck payments, for benchmarks of bulk actions. INDOUBT_PAYMENTS sets their number.
#pragma once
#include <atomic>

#include "cli/process.h"
#include "client/api/operator_client.h"
#include "support/live_cluster.h"

namespace indoubt::tests {

class StuckPayments {
  public:
    // HELD- and LATE-: B's vote is held back, and T is still collecting votes. T has decided the others but not delivered the decisions:
    // abort for NONE-, which lack funds, and commit for INV-.
    const int all = qEnvironmentVariableIsSet("INDOUBT_PAYMENTS") ? qEnvironmentVariableIntValue("INDOUBT_PAYMENTS") : 5000;
    static constexpr int patience_ms = 300'000;  // allows for a busy machine
    const int held = all / 25, late = all / 50, none = all / 10, committed = all - held - late - none;

    const Daemon daemon{{"--prepare-timeout-ms", "3600000"}};

    // Returns an error message, or nothing if all payments are stuck.
    QString make() {
        if (!daemon.up()) return daemon.problem();
        auto connected = client::connect({{daemon.address().toStdString(), daemon.token_file().toStdString()}});
        if (!connected) return QString::fromStdString(connected.error().message);
        m_client = std::move(connected).value();
        if (!lose("drop COMMIT from T always") || !lose("drop ABORT from T always")) return "no fault";
        std::atomic<int> decided = 0;
        const auto session = m_client->submit_session();
        const auto submit = [&](const char* name, int count, std::int64_t minor, client::Wait wait) {
            for (int i = 1; i <= count; ++i)
                session->submit(story_payment(name + std::to_string(i), minor, 10), wait,
                                [&](const auto& reply) { decided += reply.ok() ? 1 : 0; });
        };
        constexpr std::int64_t more_than_there_is = 1'000'000'000;
        submit("INV-", committed, 20, client::Wait::decided);
        submit("NONE-", none, more_than_there_is, client::Wait::decided);
        if (!QTest::qWaitFor([&] { return decided == committed + none; }, patience_ms)) return QString("%1 decided").arg(decided);
        if (!lose("drop YES from B to T always")) return "no fault";
        submit("HELD-", held, 20, client::Wait::none);
        submit("LATE-", late, 20, client::Wait::none);
        return QTest::qWaitFor([&] { return open() == all; }, patience_ms) ? QString() : QString("%1 of %2 are open").arg(open()).arg(all);
    }
    int open() const {
        const auto list = m_client->list("is:open", 1);
        return list ? static_cast<int>(list->matched.value()) : -1;
    }

  private:
    bool lose(const char* rule) { return m_client->add_fault(rule, "bench").ok(); }

    std::unique_ptr<client::OperatorClient> m_client;
};

}  // namespace indoubt::tests
