// SPDX-License-Identifier: GPL-3.0-or-later
// The program's own log, as the parts of a cluster write to it: what a person who started it wants to know. Any thread.
#pragma once
#include <functional>
#include <string>
#include <utility>

#include "cluster/config/options.h"

namespace indoubt::cluster {

class ProgramLog {
  public:
    explicit ProgramLog(std::function<void(Remark, const std::string&)> line) : m_line(std::move(line)) {}  // may be empty
    void operator()(const std::string& line, Remark remark = Remark::progress) const {
        if (m_line) m_line(remark, line);
    }

  private:
    std::function<void(Remark, const std::string&)> m_line;
};

}  // namespace indoubt::cluster
