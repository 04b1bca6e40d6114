// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/maker.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <limits>
#include <regex>

#include "base/encoding.h"
#include "base/strings.h"

namespace indoubt::databases {

namespace {

struct ManagerRow {
    Manager manager;
    std::string_view word, name;
    std::string_view node = word;  // of at most 8 letters
};
constexpr std::array managers{
    ManagerRow{Manager::unknown, "unknown", "", "app"},
    ManagerRow{Manager::narayana, "narayana", "Narayana (WildFly, Quarkus)"},
    ManagerRow{Manager::atomikos, "atomikos", "Atomikos"},
    ManagerRow{Manager::bitronix, "bitronix", "Bitronix"},
    ManagerRow{Manager::seata, "seata", "Seata"},
    ManagerRow{Manager::sqlalchemy, "sqlalchemy", "SQLAlchemy", "sqla"},
    ManagerRow{Manager::npgsql, "npgsql", "Npgsql (.NET)"},
    ManagerRow{Manager::citus, "citus", "Citus"},
    ManagerRow{Manager::postgres_fdw_plus, "postgres-fdw-plus", "postgres_fdw_plus", "fdw-plus"},
    ManagerRow{Manager::subscription, "subscription", "PostgreSQL subscription", "pg-subs"},
    ManagerRow{Manager::websphere, "websphere", "WebSphere or Open Liberty", "liberty"},
    ManagerRow{Manager::msdtc, "msdtc", "MSDTC (Windows)"},
    ManagerRow{Manager::weblogic, "weblogic", "WebLogic"},
    ManagerRow{Manager::pgdog, "pgdog", "PgDog"},
    ManagerRow{Manager::flink, "flink", "Apache Flink"},
    ManagerRow{Manager::seatunnel, "seatunnel", "Apache SeaTunnel", "seatunl"},
    ManagerRow{Manager::indoubt, "indoubt", "Indoubt", "idt-node"},  // A cluster may well have a coordinator named "indoubt".
    ManagerRow{Manager::dtm, "dtm", "dtm"},
};

const ManagerRow& row(Manager manager) { return managers.at(static_cast<std::size_t>(manager)); }

std::uint64_t big_endian(std::string_view bytes) {
    std::uint64_t value = 0;
    for (const unsigned char byte : bytes) value = value << 8 | byte;
    return value;
}

std::string signed_hex(std::int64_t value) {
    std::array<char, 17> digits{};
    const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), value, 16).ptr;
    return {digits.data(), end};
}

// Narayana's Uid: two numbers of 8 bytes and three of 4. Its log names files by them, in signed hexadecimal without leading zeros.
constexpr std::array<std::size_t, 5> uid_fields{8, 8, 4, 4, 4};
std::string uid_name(std::string_view uid) {
    std::string name;
    for (const std::size_t size : uid_fields) {
        const std::uint64_t field = big_endian(uid.substr(0, size));
        name += (name.empty() ? "" : "_") + signed_hex(size == 4 ? static_cast<std::int32_t>(field) : static_cast<std::int64_t>(field));
        uid.remove_prefix(size);
    }
    return name;
}

// Also accepts unsigned fields, which the logs of earlier Indoubt versions contain. Empty if the name is not that of a Uid.
std::string uid_of_name(std::string_view name) {
    std::string uid;
    for (const std::size_t size : uid_fields) {
        const bool negative = name.starts_with('-');
        const std::string_view digits = name.substr(0, name.find('_')).substr(negative ? 1 : 0);
        std::uint64_t field = 0;
        const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), field, 16);
        if (error != std::errc() || end != digits.data() + digits.size()) return {};
        if (negative) field = ~field + 1;
        for (std::size_t at = size; at-- > 0;) uid += static_cast<char>(field >> (8 * at));
        name.remove_prefix(std::min(name.size(), digits.size() + (negative ? 2 : 1)));
    }
    return name.empty() ? uid : std::string();
}

void narayana(const XaId& id, Maker& maker) {
    if (id.global.size() < narayana_uid_bytes) return;
    maker.record = uid_name(std::string_view(id.global).substr(0, narayana_uid_bytes));
    maker.instance = readable(std::string_view(id.global).substr(narayana_uid_bytes));
    maker.global = maker.record;
    if (id.branch.size() >= narayana_uid_bytes) maker.branch_uid = uid_name(id.branch);
}

// A name, then the time in ms (13 digits), then a counter (5 digits).
void atomikos(const XaId& id, Maker& maker) {
    constexpr std::size_t time_digits = 13, counter_digits = 5;
    if (id.global.size() <= time_digits + counter_digits) return;
    const std::size_t name_size = id.global.size() - time_digits - counter_digits;
    const std::string_view digits = std::string_view(id.global).substr(name_size);
    if (digits.find_first_not_of("0123456789") != std::string_view::npos) return;
    maker.instance = readable(std::string_view(id.global).substr(0, name_size));
    const std::string_view time = digits.substr(0, time_digits);
    std::from_chars(time.data(), time.data() + time.size(), maker.made_ms);
}

// The server's id, 8 bytes of time and 4 of a number. The time is not the wall clock's.
void bitronix(const XaId& id, Maker& maker) {
    constexpr std::size_t behind_name = 12;
    if (id.global.size() <= behind_name) return;
    const std::size_t name_size = id.global.size() - behind_name;
    maker.instance = readable(std::string_view(id.global).substr(0, name_size));
    maker.global = maker.instance + " " + readable(std::string_view(id.global).substr(name_size));
}

// The coordinator's address and port, and a number.
void seata(const XaId& id, Maker& maker) {
    const std::size_t at = id.global.rfind(':');
    if (at != std::string::npos) maker.instance = readable(std::string_view(id.global).substr(0, at));
}

std::uint64_t little_endian(std::string_view bytes) { return big_endian(std::string(bytes.rbegin(), bytes.rend())); }

// The JDBC sinks of Flink and SeaTunnel prepare one transaction for each subtask and checkpoint. Their format ids are small numbers that
// any program might choose, and they share 201, so the sizes must fit too.
void streaming_job(const XaId& id, Maker& maker) {
    constexpr std::int64_t generator_format = 201, flink_sink_v2_format = 202;
    constexpr std::size_t flink_job_bytes = 16, seatunnel_job_bytes = 32, numbers_bytes = 12;
    const std::string_view global = id.global, branch = id.branch;
    const bool generated = id.format == generator_format && branch.size() == 4;
    const auto describe = [&](Manager manager, const std::string& job, std::uint64_t subtask, const std::string& rest) {
        maker.manager = manager;
        maker.instance = job;
        maker.global = job + " subtask " + std::to_string(subtask) + rest;
        maker.branch_uid = std::to_string(id.format) + ":" + base::hex_of(global) + ":" + base::hex_of(branch);
    };
    if (generated && global.size() == flink_job_bytes + numbers_bytes) {
        const std::uint64_t checkpoint = little_endian(global.substr(flink_job_bytes + 4));
        describe(Manager::flink, base::hex_of(global.substr(0, flink_job_bytes)), little_endian(global.substr(flink_job_bytes, 4)),
                 " checkpoint " + std::to_string(checkpoint));
        maker.alone = checkpoint == 0;  // every restart of the job begins with this number
    } else if (generated && global.size() == seatunnel_job_bytes + numbers_bytes) {
        // The job id is text, padded with zeros. The field for the checkpoint holds the time.
        const std::uint64_t began_ms = little_endian(global.substr(seatunnel_job_bytes + 4));
        describe(Manager::seatunnel, readable(global.substr(0, std::min(global.find('\0'), seatunnel_job_bytes))),
                 little_endian(global.substr(seatunnel_job_bytes, 4)), " at " + std::to_string(began_ms));
        constexpr std::uint64_t earliest_ms = 1'000'000'000'000, latest_ms = 9'000'000'000'000;
        if (began_ms >= earliest_ms && began_ms < latest_ms) maker.made_ms = static_cast<std::int64_t>(began_ms);
    } else if (id.format == flink_sink_v2_format && (global.size() == 20 || global.size() == 34) &&
               (branch.size() == 12 || branch.size() == 13)) {
        // Flink passes the unused ends of its buffers too, which explains the larger sizes.
        describe(Manager::flink, base::hex_of(global.substr(0, flink_job_bytes)), big_endian(global.substr(flink_job_bytes, 4)),
                 " checkpoint " + std::to_string(big_endian(branch.substr(4, 8))));
        maker.alone = true;  // all checkpoints of a subtask have the same global id, but each has its own outcome
    }
}

constexpr std::int32_t atomikos_format = 1096044365;  // "ATOM"

// The JDBC drivers of MySQL and MariaDB send a negative format id as an unsigned number, and PostgreSQL's driver keeps its sign.
std::int64_t signed_format(std::int64_t format) {
    return format > 0 && format <= std::numeric_limits<std::uint32_t>::max() ? static_cast<std::int32_t>(format) : format;
}

Manager by_format(std::int64_t format) {
    using enum Manager;
    // 1463898948 spells "WASD"; 1463898970 is the same on z/OS.
    constexpr std::pair<std::int32_t, Manager> formats[] = {{131072, narayana},
                                                            {narayana_format, narayana},
                                                            {131080, narayana},
                                                            {131081, narayana},
                                                            {atomikos_format, atomikos},
                                                            {bitronix_format, bitronix},
                                                            {9752, seata},
                                                            {1463898948, websphere},
                                                            {1463898970, websphere},
                                                            {4478019, msdtc},
                                                            {48801, weblogic}};
    const auto* found = std::ranges::find(formats, format, [](const auto& one) { return one.first; });
    return found == std::end(formats) ? unknown : found->second;
}

bool from_sqlalchemy(std::string_view id) {
    constexpr std::string_view begins = "_sa_";
    constexpr std::size_t digits = 32;
    return id.starts_with(begins) && id.size() == begins.size() + digits &&
           id.find_first_not_of("0123456789abcdef", begins.size()) == std::string_view::npos;
}

// Programs that write a plain gid instead of an XA id each have their own pattern.
struct Pattern {
    Manager manager;
    std::regex text;
};
const std::vector<Pattern>& patterns() {
    static const std::vector<Pattern> all{
        {Manager::subscription, std::regex("pg_gid_(\\d+)_(\\d+)")},
        // An id of the distributed transaction, and the process of the server that has the branch.
        {Manager::npgsql, std::regex("([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})[/:]\\d+")},
        // Group, process and transaction; then the connection, which differs between the branches.
        {Manager::citus, std::regex("(citus_\\d+_\\d+_\\d+)_\\d+")},
        // The local transaction, the user mapping that differs between the branches, the process, and the cluster's name.
        {Manager::postgres_fdw_plus, std::regex("pgfdw_(\\d+)_\\d+_(\\d+)_(.+)")},
        // The deployment and the instance (both optional), a random number, and the shard that differs between the branches.
        {Manager::pgdog, std::regex("(__pgdog_2pc_(?:(.+)_)?\\d+)_\\d+")},
        // The participant and the payment's XID (adapter::BranchIds).
        {Manager::indoubt, std::regex("indoubt-[A-Za-z0-9-]{1,8}-((?:[0-9a-f]{8})?[0-9a-f]{32})")},
        // The global id, and two digits for each level of branches. Applications may choose the id, but only one that looks generated
        // is safe to group by: dtm's own 22 characters, a UUID, or at least 16 hexadecimal digits.
        {Manager::dtm, std::regex("((?=[a-z0-9]*[A-Z])(?=[A-Z0-9]*[a-z])[2-9A-HJ-NP-Za-km-z]{22}|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{"
                                  "12}|[0-9a-f]{16,})-(?:0[1-9]|[1-9][0-9]){1,11}")},
    };
    return all;
}

void by_pattern(const std::string& gid, Maker& maker) {
    for (const Pattern& pattern : patterns()) {
        std::smatch found;
        if (!std::regex_match(gid, found, pattern.text)) continue;
        maker.manager = pattern.manager;
        if (pattern.manager == Manager::subscription) {
            maker.alone = maker.leave_alone = true;
        } else if (pattern.manager == Manager::postgres_fdw_plus) {
            maker.instance = found[3] == "null" ? "" : readable(found[3].str());
            maker.global = "pgfdw " + found[1].str() + " " + found[2].str() + " " + readable(found[3].str());
        } else {
            maker.global = readable(found[1].str());
            if (pattern.manager == Manager::pgdog) maker.instance = readable(found[2].str());
            // Npgsql: the transaction was not a distributed one yet when the branch got its name.
            maker.alone = maker.global == "00000000-0000-0000-0000-000000000000";
        }
        return;
    }
}

// Whether a valid base64 text is more likely a number or a word: digits with letters of one case, or camel case. "AAA" encodes zero bytes.
bool reads_as_word(std::string_view text) {
    if (text.find_first_of("+/=") != std::string_view::npos || text.find("AAA") != std::string_view::npos) return false;
    const auto lower = [](char letter) { return letter >= 'a' && letter <= 'z'; };
    if (std::ranges::none_of(text, lower)) return true;
    for (std::size_t at = 0; at < text.size(); ++at)
        if (text[at] >= 'A' && text[at] <= 'Z' && (at + 2 >= text.size() || !lower(text[at + 1]) || !lower(text[at + 2]))) return false;
    return true;
}

// A plain name can have the form of an encoded XA id by accident: 7_2026_0001 and 7_2026_0002 are not branches of one transaction.
bool is_encoded(const XaId& id, std::string_view gid) {
    if (maker_of(id).manager != Manager::unknown || (is_readable(id.global) && is_readable(id.branch))) return true;
    const std::size_t first = gid.find('_');
    const std::size_t second = gid.rfind('_');
    return gid_of(id) == gid && !(reads_as_word(gid.substr(first + 1, second - first - 1)) && reads_as_word(gid.substr(second + 1)));
}

// Narayana prints a Uid with ':' between its fields, and with '_' in file names.
bool mentions_uid(std::string_view text, const Maker& maker) {
    std::string words(text);
    std::ranges::replace(words, ':', '_');
    const auto in_uid = [](unsigned char letter) { return std::isalnum(letter) != 0 || letter == '_' || letter == '-'; };
    for (auto begin = words.begin(); begin != words.end();) {
        const auto end = std::find_if_not(begin, words.end(), in_uid);
        std::string_view token(begin, end);
        while (token.ends_with('_')) token.remove_suffix(1);
        // The Uid is the last five fields, because a label can precede it: "BasicAction:0:ffff...".
        while (std::ranges::count(token, '_') >= std::ssize(uid_fields)) token.remove_prefix(token.find('_') + 1);
        if (const std::string uid = uid_of_name(token); !uid.empty())
            if (const std::string found = uid_name(uid); found == maker.record || found == maker.branch_uid) return true;
        begin = std::find_if(end, words.end(), in_uid);
    }
    return false;
}

}  // namespace

std::string_view name(Manager manager) { return row(manager).name; }
std::string_view word(Manager manager) { return row(manager).word; }
std::string_view node_name(Manager manager) { return row(manager).node; }
Manager manager_of_node(std::string_view name) {
    const auto found = std::ranges::find(managers, name, &ManagerRow::node);
    return found == managers.end() ? Manager::unknown : found->manager;
}

Maker maker_of(const XaId& id) {
    if (id.format == 1 && id.branch.empty() && id.global.find('-') != std::string::npos)
        if (Maker named = maker_of_gid(id.global); named.manager == Manager::indoubt || named.manager == Manager::dtm) return named;
    Maker maker{.manager = by_format(id.format)};
    if (maker.manager == Manager::narayana)
        narayana(id, maker);
    else if (maker.manager == Manager::atomikos)
        atomikos(id, maker);
    else if (maker.manager == Manager::bitronix)
        bitronix(id, maker);
    else if (maker.manager == Manager::seata)
        seata(id, maker);
    else if (from_sqlalchemy(id.global))  // Each of its connections makes an id for itself.
        maker.manager = Manager::sqlalchemy, maker.alone = true;
    else
        streaming_job(id, maker);
    if (maker.global.empty()) maker.global = readable(id.global);
    maker.group = std::to_string(signed_format(id.format)) + ":" + id.global + (maker.alone ? ":" + id.branch : "");
    return maker;
}

Maker maker_of_name(Manager manager, const std::string& global) {
    if (manager == Manager::atomikos) return maker_of({atomikos_format, global, {}});
    const std::string uid = manager == Manager::narayana ? uid_of_name(global) : std::string();
    return uid.empty() ? Maker{.manager = manager, .global = global} : maker_of({narayana_format, uid, {}});
}

bool is_named(const Maker& maker, std::string_view typed) {
    if (typed == maker.global) return true;
    if (maker.manager == Manager::narayana && mentions_uid(typed, maker)) return true;
    constexpr std::string_view padding = " \t\r\n\"'";
    typed = base::trimmed(typed, padding);
    if (typed.empty()) return false;
    if (typed == maker.global || typed == maker.branch_uid) return true;
    // Bitronix and MySQL print the bytes of the global id in uppercase hexadecimal.
    const std::string_view format = std::string_view(maker.group).substr(0, maker.group.find(':'));
    if (maker.alone || format.size() == maker.group.size() || format == word(maker.manager)) return false;
    if (typed.starts_with("0x")) typed.remove_prefix(2);
    const std::string_view bytes = std::string_view(maker.group).substr(format.size() + 1);
    return base::lower(typed) == base::hex_of(bytes);
}

std::string_view plain_name(const Maker& maker) {
    return maker.manager == Manager::unknown || maker.manager == Manager::sqlalchemy ? std::string_view(maker.global) : std::string_view();
}

bool has_unique_ids(Manager manager) {
    using enum Manager;
    constexpr std::array unique{narayana, atomikos, bitronix, seata, sqlalchemy, websphere, msdtc, weblogic, pgdog, seatunnel, indoubt};
    return std::find(unique.begin(), unique.end(), manager) != unique.end();
}

Maker maker_of_gid(std::string_view gid) {
    if (const auto id = xa_of_gid(gid); id && is_encoded(*id, gid)) {
        Maker decoded = maker_of(*id);
        if (decoded.manager == Manager::flink && decoded.alone) decoded.group = gid;  // keeps the id that earlier versions printed
        return decoded;
    }
    Maker maker;
    const std::string text(gid);
    if (from_sqlalchemy(gid))
        maker.manager = Manager::sqlalchemy, maker.alone = true;
    else
        by_pattern(text, maker);
    if (maker.manager == Manager::unknown) maker.alone = true;
    if (maker.global.empty()) maker.global = readable(gid);
    maker.group = maker.alone ? text : std::string(word(maker.manager)) + ":" + maker.global;
    return maker;
}

}  // namespace indoubt::databases
