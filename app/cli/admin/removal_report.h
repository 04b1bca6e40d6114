// SPDX-License-Identifier: GPL-3.0-or-later
// The output of `user remove` and `application remove`, which lists the payments that are left scheduled or held.
#pragma once
#include <string>

#include "cli/common/context.h"
#include "cli/common/json.h"
#include "client/api/left_payments.h"

namespace indoubt::cli {

class RemovalReport {
  public:
    // Create it before the removal, because users who remove themselves cannot read anything afterwards.
    RemovalReport(client::OperatorClient& client, client::Submitter removed);
    // After the removal, it prints either `document` or `sentence`, together with the payments.
    void print(Context& context, Json document, const std::string& sentence);

  private:
    client::OperatorClient& m_client;
    const client::Submitter m_removed;
    base::Result<client::ScheduledList> m_left;
};

}  // namespace indoubt::cli
