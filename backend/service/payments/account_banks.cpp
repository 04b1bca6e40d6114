// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/account_banks.h"

#include <algorithm>
#include <utility>

#include "base/account_number.h"
#include "base/shell_command.h"
#include "base/strings.h"
#include "base/text.h"
#include "engine/ledger/wording.h"
#include "service/host/barrier.h"

namespace indoubt::operators {

std::vector<events::Party> parties_with_banks(const events::Payment& request) {
    std::vector<events::Party> parties;
    const auto add = [&](const events::Party& party) {
        if ((!party.bic.empty() || party.account.contains('@')) && !base::is_iban(party.account)) parties.push_back(party);
    };
    add(request.debtor);
    add(request.creditor);
    if (request.trade) {
        add({{}, request.trade->buyer_securities, {}});
        add({{}, request.trade->seller_securities, {}});
    }
    return parties;
}

static void add_foreign_banks(Host& host, const std::vector<events::Party>& parties, std::vector<ForeignBank>& named) {
    host.hub().with_view([&](const view::View& view) {
        for (const events::Party& party : parties) {
            const view::FoundAccount found = view::find_party(view, party);
            const std::string bank = found.name.bank.empty() ? base::bank_code(party.bic) : found.name.bank;
            if (!found.row || bank.empty() || base::is_iban(found.row->account) || !view::banks_of(*found.row).empty()) continue;
            if (bank != view::bic_of(host.facts().shape, found.row->node)) named.push_back({*found.row, bank});
        }
    });
}

AccountBanks::AccountBanks(Host& host)
    : m_host(host), m_queue(Awaited::account_bank, "operator-bank", [this](Submission& submission) {
          const auto read = read_logs(submission.foreign_banks);
          return read ? StageResult() : refuse(read.error());
      }) {}

StageResult AccountBanks::check(Submission& submission) {
    if (!submission.parties_at_banks.empty()) add_foreign_banks(m_host, submission.parties_at_banks, submission.foreign_banks);
    if (!std::ranges::all_of(submission.foreign_banks, std::bind_front(&AccountBanks::knows, this))) return Wait{&m_queue};
    auto refusal = refusal_of(submission.foreign_banks);
    return refusal ? StageResult(Refuse{std::move(*refusal)}) : StageResult();
}

std::optional<Progress> AccountBanks::preview(const std::vector<ForeignBank>& named) {
    const auto read = read_logs(named);
    return read ? refusal_of(named) : failed_with(read.error());
}

bool AccountBanks::knows(const ForeignBank& named) {
    const std::lock_guard lock(m_mutex);
    return m_named_earlier.contains({named.account.node, named.account.account});
}

Result<> AccountBanks::read_logs(const std::vector<ForeignBank>& named) {
    for (const ForeignBank& one : named) {
        if (knows(one)) continue;
        if (auto heard = require_reachable(m_host, one.account.node); !heard) return heard;
        auto banks = m_host.banks_named(one.account.node, one.account.account);
        if (!banks) return banks.error();
        std::erase(*banks, view::bic_of(m_host.facts().shape, one.account.node));  // Every payment may name that one.
        const std::lock_guard lock(m_mutex);
        m_named_earlier.try_emplace({one.account.node, one.account.account}, std::move(banks).value());
    }
    return base::Ok{};
}

std::optional<Progress> AccountBanks::refusal_of(const std::vector<ForeignBank>& named) {
    for (const auto& [account, bank] : named) {
        const std::lock_guard lock(m_mutex);
        const std::vector<std::string>& earlier = m_named_earlier.at({account.node, account.account});
        if (earlier == std::vector{bank}) continue;
        if (std::ranges::contains(earlier, bank)) {
            const ledger::Verdict unclear = ledger::wording::bank_unclear(account.account, base::join(earlier, " "));
            return aborted_with(unclear.refusal, unclear.text);
        }
        return aborted_with(
            earlier.empty() ? events::Refusal::bank_unclear : events::Refusal::unknown_account,
            msg("account %1 at %2 is not known to belong to the bank %3; if it does, set its bank: %4", account.account,
                account.node.name(), bank, base::command_text("indoubtctl account set {} --bank {}", account.account, bank)));
    }
    return std::nullopt;
}

}  // namespace indoubt::operators
