// SPDX-License-Identifier: GPL-3.0-or-later
// Where a report is written: whole or not at all.
#pragma once
#include <string>

#include "base/result.h"

namespace indoubt::cli {

// Written beside its place and renamed, so that it is whole or not there. The place is tried before anything is paid: afterwards it would
// be too late to choose another.
class ReportFile {
  public:
    // An empty name: no report is wanted. `option` is the one that named it, for errors.
    static base::Result<ReportFile> open(const std::string& name, std::string option = "--report");
    ReportFile(ReportFile&& other) noexcept;
    ReportFile& operator=(ReportFile&&) = delete;
    ~ReportFile();

    bool wanted() const { return !m_name.empty(); }
    const std::string& name() const { return m_name; }
    base::Result<> write(const std::string& text);

  private:
    ReportFile(std::string name, std::string option) : m_name(std::move(name)), m_option(std::move(option)) {}
    std::string part() const { return m_name + ".part"; }
    base::Error failed(const std::string& why) const;
    std::string m_name, m_option;
};

}  // namespace indoubt::cli
