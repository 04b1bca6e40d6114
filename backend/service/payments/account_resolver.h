// SPDX-License-Identifier: GPL-3.0-or-later
// Which account each leg of a payment means, found out before the payment begins: its legs then name accounts as the participants' books
// do, and everybody who sees the payment sees the same names.
//
// An account that was opened without a bank belongs to the bank that its payments have named. That is read from its participant's log
// when a payment first names a bank for it, written down there as a setting of the account, and never asked again.
#pragma once
#include "engine/ledger/ledger.h"
#include "service/accounts/clearing_currencies.h"
#include "service/host/host.h"
#include "service/host/worker.h"
#include "view/fold/account_choice.h"

namespace indoubt::operators {

class AccountResolver {
  public:
    explicit AccountResolver(Host& host) : m_host(host), m_cleared(host) {}
    // Who has made the legs. A client's are judged (client_legs.h), once it is known which accounts they mean.
    enum class LegsBy : std::uint8_t { client, service };
    // As Host::submit. Any thread; never waits.
    Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress,
                    LegsBy by = LegsBy::client);
    void stop() { m_worker.stop(); }
    Cleared& cleared() { return m_cleared; }

  private:
    Result<> pass_on(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress);
    Host& m_host;
    Cleared m_cleared;
    Worker m_worker{"operator-bank"};
};

struct NamedPayment {
    events::PaymentPtr payment;
    std::vector<std::pair<view::AccountRow, std::string>> unowned;  // accounts that nobody knows the bank of, and the one that is named now
};
// Errors: a number that is several accounts', and no bank is named; or an account would pay itself.
Result<NamedPayment> name_accounts(const view::View& view, const events::ClusterShape& shape, events::PaymentPtr payment);

// What the participants would say to a payment that they are asked for only on its day: whether they have the accounts. Funds may still
// come. Errors: a participant is not up, and nobody knows its accounts.
Result<ledger::Verdict> foresee(const view::View& view, const events::Payment& payment);

// Finds out whose account it is, from the log, or else by `named`, and writes that down at its participant. Waits for both.
Result<> settle_bank(Host& host, const view::AccountRow& account, const std::string& named);

}  // namespace indoubt::operators
