// SPDX-License-Identifier: GPL-3.0-or-later
// The symmetric signatures of the Standard Webhooks specification.
#pragma once
#include <string>
#include <vector>

#include "base/result.h"

namespace indoubt::security {

class WebhookSigner {
  public:
    // Reads one or two secrets, separated by white space. An error does not quote them.
    static base::Result<WebhookSigner> parse(const std::string& secrets);
    // The value of the header webhook-signature. The id must have no full stop, which separates the signed parts.
    std::string sign(const std::string& id, const std::string& timestamp, const std::string& body) const;

  private:
    std::vector<std::vector<unsigned char>> m_keys;
};

}  // namespace indoubt::security
