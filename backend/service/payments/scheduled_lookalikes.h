// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that wait for their day, as rows of files are compared with them: what is kept is not taken a second time, and what a person has
// withdrawn not without a word. Internal to operator.
#pragma once
#include <mutex>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "events/likeness.h"
#include "service/hub/hub.h"

namespace indoubt::operators {

// Any thread. It reads the view anew only when something of them has changed.
class ScheduledLookalikes {
  public:
    std::vector<events::EarlierPayment> like(const Hub& hub, std::span<const events::Likeness> rows);  // also those that wait no more
    // The waiting payments that were read from the same table with another column mapping.
    std::vector<events::EarlierPayment> remapped_by(const Hub& hub, const events::SourceRow& source);

  private:
    void refresh(const Hub& hub);

    std::mutex m_mutex;
    std::uint64_t m_version = 0;
    std::unordered_map<std::string, std::vector<events::EarlierPayment>> m_by_money;
};

}  // namespace indoubt::operators
