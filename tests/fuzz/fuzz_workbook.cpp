// SPDX-License-Identifier: GPL-3.0-or-later
// Any bytes as a workbook are rejected with a readable message, or give valid payments. Checksums stop most mutations of a zip file, so
// any other input is split at form feeds into the XML parts of a valid archive.
#include <zip.h>

#include <algorithm>
#include <cstdlib>

#include "base/utf8.h"
#include "payments/files/xlsx.h"

using namespace indoubt;

namespace {

void require(bool condition) {
    if (!condition) std::abort();
}

std::string packed(std::string_view parts) {
    zip_source_t* const memory = zip_source_buffer_create(nullptr, 0, 0, nullptr);
    zip_t* const archive = zip_open_from_source(memory, ZIP_TRUNCATE, nullptr);
    zip_source_keep(memory);
    const auto add = [archive](const char* name, std::string_view xml) {
        const zip_int64_t index = zip_file_add(archive, name, zip_source_buffer(archive, xml.data(), xml.size(), 0), 0);
        require(zip_set_file_compression(archive, static_cast<zip_uint64_t>(index), ZIP_CM_STORE, 0) == 0);
    };
    add("_rels/.rels", "<a><b Type='officeDocument' Target='book'/></a>");
    for (const char* name : {"_rels/book.rels", "book", "styles", "strings", "one", "two"}) {
        const std::string_view xml = parts.substr(0, parts.find('\f'));
        add(name, xml);
        parts.remove_prefix(std::min(xml.size() + 1, parts.size()));
    }
    zip_stat_t written;
    require(zip_close(archive) == 0 && zip_source_stat(memory, &written) == 0 && zip_source_open(memory) == 0);
    std::string bytes(written.size, '\0');
    require(zip_source_read(memory, bytes.data(), bytes.size()) > 0);
    zip_source_free(memory);
    return bytes;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view input(reinterpret_cast<const char*>(data), size);
    workload::Readings readings;
    readings.from = "DE89370400440532013000";
    if (size % 4 == 0) readings.columns = {{1, "", "creditor_account"}, {2, "", "amount"}};
    const auto file = workload::read_xlsx(input.starts_with("PK") ? std::string(input) : packed(input), "fuzz.xlsx", nullptr, readings);
    if (!file) {
        require(!file.error().message.empty() && base::valid_utf8(file.error().message.english()));
        return 0;
    }
    require(!file->orders.empty() && !file->sheet.empty());
    std::size_t line = 0;
    for (const auto& order : file->orders) {
        require(order.line > line && order.amount.minor > 0 && !order.amount.currency.empty() && !order.creditor.account.empty());
        require(base::valid_utf8(order.creditor.name) && base::valid_utf8(order.refs.reference));
        line = order.line;
    }
    return 0;
}
