// SPDX-License-Identifier: GPL-3.0-or-later
// A webhook receiver on loopback, for tests. It accepts or rejects alerts and records the requests.
#pragma once
#include <memory>
#include <string>
#include <vector>

namespace indoubt::tests {

class AlertServer {
  public:
    AlertServer();
    ~AlertServer();
    std::string address() const;
    std::vector<std::string> bodies() const;
    void refuse();  // with 503, from now on

  private:
    struct Inside;
    std::unique_ptr<Inside> m_inside;
};

}  // namespace indoubt::tests
