// SPDX-License-Identifier: GPL-3.0-or-later
// Scheduled payments, for the duplicate check of payment files. A payment that is still scheduled is not accepted twice, and one that an
// operator has withdrawn is not accepted without a warning. Internal to operator.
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
    std::unordered_map<std::string, std::vector<events::EarlierPayment>> m_by_money;
};

}  // namespace indoubt::operators
