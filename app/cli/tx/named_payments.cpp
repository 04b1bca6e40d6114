// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tx/named_payments.h"

#include <set>

#include "base/bounded_read.h"
#include "base/charset.h"
#include "base/plain_text.h"
#include "base/strings.h"
#include "cli/common/find_payment.h"

namespace indoubt::cli {
namespace {

constexpr std::size_t listed_names_max = 1000, name_list_bytes_max = 1 << 20;

// A spreadsheet quotes a cell that contains a separator or a quotation mark.
std::string name_on_line(std::string_view line) {
    std::string name = base::plain_text(line);
    if (name.size() < 2 || !name.starts_with('"') || !name.ends_with('"')) return name;
    name = name.substr(1, name.size() - 2);
    for (std::size_t at = name.find("\"\""); at != std::string::npos; at = name.find("\"\"", at + 1)) name.erase(at, 1);
    return name;
}

base::Result<> add_listed_names(const std::string& list, std::vector<std::string>& names) {
    const auto bytes = base::read_file(list == "-" ? "/dev/stdin" : list, name_list_bytes_max);
    const auto text = bytes ? base::decode_unicode(*bytes) : bytes.error();
    if (!text) return base::invalid_argument("--list: " + text.error().message);
    std::string lines = *text;
    std::ranges::replace(lines, '\r', '\n');
    for (const std::string_view line : base::split_terminated(lines, '\n'))
        if (std::string name = name_on_line(line); !name.empty()) names.push_back(std::move(name));
    return base::Ok{};
}

}  // namespace

base::Result<std::vector<std::string>> with_listed_names(std::vector<std::string> names, const std::string& list) {
    if (const auto read = list.empty() ? base::Ok{} : add_listed_names(list, names); !read) return read.error();
    if (names.empty()) return base::invalid_argument("--list: the list names no payment");
    if (names.size() > listed_names_max)
        return base::invalid_argument("at most " + std::to_string(listed_names_max) + " payments can be named; select more with --filter");
    return names;
}

base::Result<std::string> filter_of_named(const Context& context, client::OperatorClient& client, std::vector<std::string> names,
                                          const std::string& list, const std::string& key) {
    const auto all = with_listed_names(std::move(names), list);
    if (!all) return all.error();
    std::set<std::string> xids;
    for (const std::string& name : *all) {
        const auto xid = find_payment(context, client, name, For::acting, key);
        if (!xid) return base::Error{xid.error().code, xid.error().message + ". Nothing was done", xid.error().reason};
        xids.insert(xid->text());
    }
    return "xid:" + base::join(xids, ",");
}

}  // namespace indoubt::cli
