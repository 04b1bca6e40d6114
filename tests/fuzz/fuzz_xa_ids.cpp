// SPDX-License-Identifier: GPL-3.0-or-later
// Any bytes as a PostgreSQL gid, as a row of XA RECOVER, and as the parts of an XA id. Every spelling of an id gives the same transaction.
#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>

#include "xa/databases/judge.h"

using namespace indoubt::databases;

namespace {

void must(bool good) {
    if (!good) std::abort();
}

void check_maker(const Maker& maker, std::string_view typed) {
    must(is_readable(maker.global) && is_readable(maker.instance));
    must(is_named(maker, maker.global));
    static_cast<void>(is_named(maker, typed));
    must(!judge(maker, {}).resolution);
}

void check_id(const XaId& id, std::string_view typed) {
    const Maker maker = maker_of(id);
    check_maker(maker, typed);
    must(xa_of_gid(gid_of(id)) == id);
    if (id.format >= INT32_MIN) must(maker_of(xa_of_sql(sql_of(id)).value()).group == maker.group);
    if (maker.alone) return;
    // Only an id of an unknown manager can be taken for a plain name, and only if it needs no padding.
    if (maker.manager != Manager::unknown || id.global.size() % 3 != 0 || id.branch.size() % 3 != 0)
        must(maker_of_gid(gid_of(id)).group == maker.group);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    constexpr std::size_t gid_bytes_max = 199, part_bytes_max = 64;
    constexpr std::int64_t formats[] = {0, 1, -5, 201, 202, 9752, narayana_format, bitronix_format, 1096044365};
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    check_maker(maker_of_gid(text.substr(0, gid_bytes_max)), text);
    if (const auto id = xa_of_gid(text)) check_id(*id, text);
    if (const auto id = xa_of_sql(text)) check_id(*id, text);
    if (size < 3) return 0;
    const std::string global(text.substr(2, 1 + data[1] % part_bytes_max));
    check_id({formats[data[0] % std::size(formats)], global, std::string(text.substr(2 + global.size(), part_bytes_max))}, text);
    return 0;
}
