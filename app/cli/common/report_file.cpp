// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/report_file.h"

#include <cstdio>
#include <filesystem>
#include <utility>

#include "base/spelling.h"
#include "cli/common/say.h"

namespace indoubt::cli {

namespace {

struct FormatNames {
    std::string_view title, extensions;  // Each extension is followed by a space.
};

FormatNames output_format_names(OutputFormat format) {
    switch (format) {
        case OutputFormat::csv:
            return {"CSV", ".csv "};
        case OutputFormat::html:
            return {"HTML", ".htm .html "};
        case OutputFormat::json:
            return {"JSON lines", ".json .jsonl .ndjson "};
        case OutputFormat::xml:
            return {"XML", ".xml "};
        case OutputFormat::text:
        case OutputFormat::token:
            break;
    }
    return {"plain text", ""};
}

// Other extensions, such as .txt, .tmp or a date, promise no format.
constexpr std::string_view format_extensions =
    ".csv .tsv .htm .html .json .jsonl .ndjson .xml .yaml .yml .toml .md .pdf .ps .rtf .doc .docx .odt .xls .xlsx .xlsm .ods .ppt .pptx "
    ".odp .epub .png .jpg .jpeg .gif .svg .webp .zip .gz .tgz .bz2 .xz .zst .7z .tar .gpg .pgp .parquet .sqlite .sta .mt940 .ofx .qif ";

void warn_about_extension(const std::string& name, const std::string& option, OutputFormat format) {
    const std::string extension = base::spelled(std::filesystem::path(name).extension().string());
    const auto listed_in = [&](std::string_view list) { return list.find(extension + ' ') != std::string_view::npos; };
    if (const FormatNames written = output_format_names(format);
        !extension.empty() && listed_in(format_extensions) && !listed_in(written.extensions))
        tell("warning: {} writes {} to {}, although the name ends in {}\n", option, written.title, name, extension);
}

}  // namespace

base::Result<ReportFile> ReportFile::open(const std::string& name, std::string option, OutputFormat format, bool is_public) {
    ReportFile file(name, std::move(option));
    if (name.empty()) return file;
    auto opened = base::OutputFile::open(name, {.secret = format == OutputFormat::token, .is_public = is_public});
    if (!opened) return file.failed(opened.error());
    file.m_file = std::move(*opened);
    warn_about_extension(name, file.m_option, format);
    return file;
}

void ReportFile::append(std::string_view text) {
    std::fflush(stdout);  // The file may be standard output.
    if (wanted()) m_file->append(text);
}

base::Result<> ReportFile::write(std::string_view text) {
    if (!wanted()) return base::Ok{};
    append(text);
    if (const auto written = m_file->commit(); !written) return failed(written.error());
    return base::Ok{};
}

base::Error ReportFile::failed(const base::Error& cause) const {
    return {cause.code, "cannot write " + m_name + ": " + cause.message.english() + "; choose another path with " + m_option};
}

}  // namespace indoubt::cli
