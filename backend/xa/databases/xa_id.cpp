// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/xa_id.h"

#include <algorithm>
#include <charconv>

#include "base/encoding.h"
#include "base/utf8.h"

namespace indoubt::databases {

namespace {

constexpr std::size_t part_bytes_max = 64;  // of either id: XA's MAXGTRIDSIZE and MAXBQUALSIZE

std::optional<std::int64_t> number(std::string_view text) {
    std::int64_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
    return value;
}

// Reads 'text' or X'digits' from the start of `rest`, and removes it.
std::optional<std::string> quoted(std::string_view& rest) {
    const bool digits = rest.starts_with('X');
    if (digits) rest.remove_prefix(1);
    if (!rest.starts_with('\'')) return std::nullopt;
    const std::size_t end = rest.find('\'', 1);
    if (end == std::string_view::npos) return std::nullopt;
    const std::string_view inside = rest.substr(1, end - 1);
    rest.remove_prefix(end + 1);
    return digits ? base::from_hex(inside) : std::string(inside);
}

bool of_good_size(const XaId& id) { return !id.global.empty() && id.global.size() <= part_bytes_max && id.branch.size() <= part_bytes_max; }

}  // namespace

std::optional<XaId> xa_of_gid(std::string_view gid) {
    const std::size_t first = gid.find('_');
    if (first == std::string_view::npos) return std::nullopt;
    const std::size_t second = gid.find('_', first + 1);
    if (second == std::string_view::npos) return std::nullopt;
    const auto format = number(gid.substr(0, first));
    const auto global = base::from_base64(gid.substr(first + 1, second - first - 1)), branch = base::from_base64(gid.substr(second + 1));
    if (!format || !global || !branch) return std::nullopt;
    XaId id{*format, *global, *branch};
    if (!of_good_size(id)) return std::nullopt;
    return id;
}

std::string gid_of(const XaId& id) { return std::to_string(id.format) + "_" + base::base64(id.global) + "_" + base::base64(id.branch); }

std::optional<XaId> xa_of_sql(std::string_view data) {
    XaId id{1, {}, {}};  // the defaults that MariaDB omits: no branch id, and format 1
    const auto global = quoted(data);
    if (!global) return std::nullopt;
    id.global = *global;
    if (data.starts_with(',')) {
        data.remove_prefix(1);
        const auto branch = quoted(data);
        if (!branch) return std::nullopt;
        id.branch = *branch;
    }
    if (data.starts_with(',')) {
        const auto format = number(data.substr(1));
        if (!format) return std::nullopt;
        id.format = *format;
        data = {};
    }
    if (!data.empty() || !of_good_size(id)) return std::nullopt;
    return id;
}

std::string sql_of(const XaId& id) {
    // SQL has no negative format ids, so the JDBC drivers send the same 32 bits as an unsigned number.
    const std::int64_t format = id.format < 0 ? static_cast<std::uint32_t>(id.format) : id.format;
    return "X'" + base::hex_of(id.global) + "',X'" + base::hex_of(id.branch) + "'," + std::to_string(format);
}

bool is_readable(std::string_view bytes) {
    const auto seen = [](unsigned char letter) { return letter >= ' ' && letter != 0x7f; };
    return base::valid_utf8(bytes) && std::all_of(bytes.begin(), bytes.end(), seen);
}

std::string readable(std::string_view bytes) { return is_readable(bytes) ? std::string(bytes) : base::hex_of(bytes); }

}  // namespace indoubt::databases
