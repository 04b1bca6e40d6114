// SPDX-License-Identifier: GPL-3.0-or-later
// The file that an output option names.
#pragma once
#include <memory>
#include <string>

#include "base/output_file.h"

namespace indoubt::cli {

enum class OutputFormat { text, csv, html, json, xml, token };

// Open it before the command changes anything: afterwards it would be too late to choose another path.
class ReportFile {
  public:
    // An empty name means that no file is wanted. Warns if the name has the extension of another format.
    static base::Result<ReportFile> open(const std::string& name, std::string option, OutputFormat format, bool is_public = false);

    bool wanted() const { return !m_name.empty(); }
    const std::string& name() const { return m_name; }
    void append(std::string_view text);
    base::Result<> write(std::string_view text);  // Appends the text and completes the file.

  private:
    ReportFile(std::string name, std::string option) : m_name(std::move(name)), m_option(std::move(option)) {}
    base::Error failed(const base::Error& cause) const;
    std::string m_name, m_option;
    std::unique_ptr<base::OutputFile> m_file;
};

}  // namespace indoubt::cli
