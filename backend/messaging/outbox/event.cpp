// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/outbox/event.h"

#include <array>

#include "base/utf8.h"

namespace indoubt::outbox {
namespace {

constexpr std::array<std::string_view, 10> type_names = {"payment.committed", "payment.aborted", "branch.booked",   "branch.forced",
                                                         "branch.damaged",    "request.refused", "account.changed", "log.lost",
                                                         "log.restored",      "payment.closed"};

base::Result<Type> parse_type(const std::string& name) {
    std::string known;
    for (std::size_t i = 0; i < type_names.size(); ++i) {
        const auto type = static_cast<Type>(i);
        if (name == short_name(type) || name == full_name(type)) return type;
        known.append(known.empty() ? "" : ", ").append(short_name(type));
    }
    return base::invalid_argument(msg("unknown event type \"%1\"; the types are %2", base::beginning(name, 60), known));
}

}  // namespace

std::string_view short_name(Type type) { return type_names.at(static_cast<std::size_t>(type)); }

std::string full_name(Type type) { return std::string("indoubt.").append(short_name(type)).append(".v1"); }

base::Result<Types> parse_types(const std::vector<std::string>& names) {
    Types types;
    for (const std::string& name : names) {
        const auto type = parse_type(name);
        if (!type) return type.error();
        types.insert(*type);
    }
    return types;
}

std::vector<std::string> short_names(const Types& types) {
    std::vector<std::string> names;
    names.reserve(types.size());
    for (const Type type : types) names.emplace_back(short_name(type));
    return names;
}

bool is_application_type(Type type) {
    using enum Type;
    return type == payment_committed || type == payment_aborted || type == payment_closed || type == request_refused || type == log_lost ||
           type == log_restored;
}

base::Result<> check_application_types(const Types& types) {
    for (const Type type : types)
        if (!is_application_type(type))
            return base::invalid_argument(msg("an application receives no events of type %1", std::string(short_name(type))));
    return base::Ok{};
}

}  // namespace indoubt::outbox
