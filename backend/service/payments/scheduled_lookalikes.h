// SPDX-License-Identifier: GPL-3.0-or-later
// Scheduled payments, for the duplicate check of payment files. A payment that is still scheduled is not accepted twice, and one that an
// operator has withdrawn is a suspected duplicate. Internal to operator.
#pragma once
#include <mutex>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "events/likeness.h"
#include "service/hub/hub.h"

namespace indoubt::operators {

// Thread-safe. It reads the view again only when a scheduled payment has changed.
class ScheduledLookalikes {
  public:
    std::vector<events::EarlierPayment> like(const Hub& hub, std::span<const events::Likeness> rows);  // includes those that have ended
    // The waiting payments that were read from the same table with another column mapping.
    std::vector<events::EarlierPayment> remapped_by(const Hub& hub, const events::SourceRow& source);

  private:
    void refresh(const Hub& hub);

    std::mutex m_mutex;
    std::uint64_t m_version = 0;
    std::vector<events::EarlierPayment> m_payments;
    std::unordered_map<std::string, std::vector<std::size_t>> m_by_key;  // by Likeness::money, and by events::CorrectionKeys
};

}  // namespace indoubt::operators
