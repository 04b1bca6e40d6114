// SPDX-License-Identifier: GPL-3.0-or-later
// Payments under load, what their clients were told, and whether a cluster that comes back keeps its word: nothing acknowledged is
// lost, nothing is paid twice, every account holds exactly what it must, and everything that was in doubt settles.
#pragma once
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <string>

#include "base/prng.h"
#include "client/api/operator_client.h"

namespace indoubt::tests {

inline constexpr int load_accounts = 40;  // of each participant: `--bench-accounts`

// What was asked of a cluster, by idempotency key, and what the client heard; none: nothing.
struct Promises {
    std::map<std::string, events::Outcome> told;
    std::map<std::string, events::Payment> payments;
};

struct Load {
    std::string prefix;                      // of the keys
    int in_flight = 24;
    std::function<bool(int begun)> goes_on;  // asked before each payment
    std::function<void(const std::string& key, events::Outcome outcome)> heard = {};  // one at a time, on a thread of the client's
};
// Random transfers, several at once. Those that are open when `goes_on` says no are given up once `strike` has returned.
void run_load(client::OperatorClient& client, const Load& load, base::Prng& prng, Promises& promises, const std::function<void()>& strike);

// What every account must hold.
class Books {
  public:
    explicit Books(int patience_ms = 20000);  // for what settles by itself
    struct Counts { int acknowledged = 0, unknown = 0, committed_after = 0; };
    // Waits until everything has settled by itself, asks for every payment again, and counts the money. Empty: all is as promised.
    std::string check(client::OperatorClient& client, const Promises& promises, int faults, Counts& counts);
    bool in_doubt() const { return m_in_doubt; }  // after a check: it waited in vain, and found nothing else

  private:
    std::string settle(client::OperatorClient& client, int faults);
    std::string count_money(client::OperatorClient& client) const;
    std::map<std::string, std::int64_t> m_expected;
    std::set<std::string> m_paid;  // keys known to be committed
    int m_patience_ms;
    bool m_in_doubt = false;
};

}  // namespace indoubt::tests
