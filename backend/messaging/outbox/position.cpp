// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/outbox/position.h"

#include <fmt/format.h>

#include <charconv>
#include <vector>

#include "base/strings.h"
#include "base/utf8.h"

namespace indoubt::outbox {
namespace {

constexpr std::size_t position_bytes_max = 8192;

std::vector<std::string_view> split_at(char separator, std::string_view text) {
    auto parts = base::split_at(text, separator);
    for (std::string_view& part : parts) part = base::trimmed(part);
    return parts;
}

template <class Number>
bool read_number(std::string_view text, Number& number, int radix = 10) {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, radix);
    return error == std::errc() && end == text.data() + text.size();
}

bool read_record_id(const std::vector<std::string_view>& fields, RecordId& id) {
    if (fields.size() != 3 && fields.size() != 4) return false;
    if (fields.size() == 4 && (fields[3].size() != 8 || !read_number(fields[3], id.checksum, 16))) return false;
    return read_number(fields[1], id.incarnation) && read_number(fields[2], id.lsn) && id.lsn > 0 && id.lsn < INT64_MAX;
}

}  // namespace

std::string position_text(const Position& position) {
    std::string text;
    for (const auto& [node, id] : position) {
        text += fmt::format("{}{}:{}:{}", text.empty() ? "" : ",", node.name(), id.incarnation, id.lsn);
        if (id.checksum != 0) text += fmt::format(":{:08x}", id.checksum);
    }
    return text.empty() ? "start" : text;
}

base::Result<Position> parse_position(std::string_view text) {
    if (text.size() > position_bytes_max) return base::invalid_argument(msg("a position has at most %1 bytes", position_bytes_max));
    if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
    text = base::trimmed(text);
    Position position;
    if (text.empty() || text == "start") return position;
    for (const std::string_view part : split_at(',', text)) {
        const auto fields = split_at(':', part);
        const auto node = base::NodeId::parse(fields.front());
        RecordId id;
        if (!node || !read_record_id(fields, id))
            return base::invalid_argument(
                msg("\"%1\" is not a position; expected NODE:INCARNATION:LSN for each node, such as A:1:812,T:2:1544",
                    base::beginning(part, 60)));
        if (!position.emplace(*node, id).second) return base::invalid_argument(msg("the position names node %1 twice", node->name()));
    }
    return position;
}

}  // namespace indoubt::outbox
