// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/report_file.h"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>

namespace indoubt::cli {

base::Result<ReportFile> ReportFile::open(const std::string& name, std::string option) {
    ReportFile file(name, std::move(option));
    if (name.empty()) return file;
    std::error_code error;
    if (std::filesystem::is_directory(name, error)) return file.failed("is a directory");
    {
        std::ofstream out(file.part(), std::ios::binary | std::ios::trunc);
        if (!out) return file.failed(std::strerror(errno));
    }
    std::filesystem::remove(file.part(), error);  // whatever ends the import before the report leaves nothing behind
    return file;
}

ReportFile::ReportFile(ReportFile&& other) noexcept : m_name(std::exchange(other.m_name, {})), m_option(std::move(other.m_option)) {}

ReportFile::~ReportFile() {
    std::error_code ignored;
    if (!m_name.empty()) std::filesystem::remove(part(), ignored);  // if it was not renamed
}

base::Result<> ReportFile::write(const std::string& text) {
    if (!wanted()) return base::Ok{};
    {
        std::ofstream out(part(), std::ios::binary | std::ios::trunc);
        out << text;
        out.flush();
        if (!out) return failed(std::strerror(errno));
    }
    std::error_code error;
    std::filesystem::rename(part(), m_name, error);
    if (error) return failed(error.message());
    return base::Ok{};
}

base::Error ReportFile::failed(const std::string& why) const {
    return base::invalid_argument("cannot write the report " + m_name + ": " + why + "; choose another path with " + m_option);
}

}  // namespace indoubt::cli
