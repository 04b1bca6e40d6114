// SPDX-License-Identifier: GPL-3.0-or-later
// The stage of payment admission that checks a bank which a payment names for an account without one. Such an account belongs to its
// participant, or to the bank that its committed payments have named, which the participant's log shows. A payment that names any other
// bank means another account with the same number, and is refused. No payment changes an account. Thread-safe.
#pragma once
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "service/payments/waiting.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::operators {

// The accounts of a request without legs that it gives with a bank. Its legs will name them without that.
std::vector<events::Party> parties_with_banks(const events::Payment& request);

class AccountBanks {
  public:
    explicit AccountBanks(Host& host);
    void stop() { m_queue.stop(); }

    StageResult check(Submission& submission);
    std::optional<Progress> preview(const std::vector<ForeignBank>& named);  // the refusal, if there is one; it blocks

  private:
    bool knows(const ForeignBank& named);
    Result<> read_logs(const std::vector<ForeignBank>& named);
    std::optional<Progress> refusal_of(const std::vector<ForeignBank>& named);

    Host& m_host;
    std::mutex m_mutex;
    std::map<view::AccountId, std::vector<std::string>> m_named_earlier;  // Each log is searched once for an account.
    FetchQueue m_queue;
};

}  // namespace indoubt::operators
