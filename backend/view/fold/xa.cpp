// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/xa.h"

#include <algorithm>
#include <array>
#include <string>

#include "base/hash.h"

namespace indoubt::view {

namespace {

struct XaManager {
    NodeId node;  // databases::node_name; XIDs contain it, so it never changes
    std::string_view name;
};
constexpr NodeId subscription_manager = NodeId::of("pg-subs");
constexpr std::array xa_managers{
    XaManager{unknown_manager, translatable("an application")},
    XaManager{subscription_manager, translatable("PostgreSQL subscription")},
    XaManager{NodeId::of("narayana"), "Narayana"},
    XaManager{NodeId::of("atomikos"), "Atomikos"},
    XaManager{NodeId::of("bitronix"), "Bitronix"},
    XaManager{NodeId::of("seata"), "Seata"},
    XaManager{NodeId::of("sqla"), "SQLAlchemy"},
    XaManager{NodeId::of("npgsql"), "Npgsql"},
    XaManager{NodeId::of("citus"), "Citus"},
    XaManager{NodeId::of("fdw-plus"), "postgres_fdw_plus"},
    XaManager{NodeId::of("liberty"), "WebSphere or Open Liberty"},
    XaManager{NodeId::of("msdtc"), "MSDTC"},
    XaManager{NodeId::of("weblogic"), "WebLogic"},
    XaManager{NodeId::of("pgdog"), "PgDog"},
    XaManager{NodeId::of("flink"), "Apache Flink"},
    XaManager{NodeId::of("seatunl"), "Apache SeaTunnel"},
    XaManager{NodeId::of("idt-node"), "Indoubt"},
};

const XaManager* find_xa_manager(NodeId node) {
    const auto found = std::ranges::find(xa_managers, node, &XaManager::node);
    return found == xa_managers.end() ? nullptr : &*found;
}

constexpr std::string_view handle_digits = "0123456789abcdefghijklmnopqrstuvwxyz";
constexpr std::size_t handle_prefix_size = 2, handle_size = 8, server_name_size_max = 63;

bool is_letter_or_digit(char c) { return handle_digits.find(c) != std::string_view::npos || (c >= 'A' && c <= 'Z'); }

}  // namespace

// Simulated nodes may have any name, but their XIDs belong to no cluster.
TransactionKind kind_of(const Xid& xid) {
    return xid.cluster != 0 && find_xa_manager(xid.coordinator) ? TransactionKind::xa : TransactionKind::payment;
}

Text manager_name(NodeId manager) {
    const XaManager* found = find_xa_manager(manager);
    if (!found) return {};
    return manager == unknown_manager || manager == subscription_manager ? base::term(found->name) : base::verbatim(found->name);
}

bool settles_itself(NodeId manager) { return manager == subscription_manager; }

NodeId server_node(std::string_view name, int attempt) {
    if (const auto own = NodeId::parse(name); own && attempt == 0 && *own != xa_node && !find_xa_manager(*own)) return *own;
    std::string handle;
    for (std::size_t i = 0; i < handle_prefix_size; ++i) handle += i < name.size() && is_letter_or_digit(name[i]) ? name[i] : 'x';
    handle += '-';
    std::uint64_t rest = base::Hasher().add(name).add(static_cast<std::uint64_t>(attempt)).value();
    for (; handle.size() < handle_size; rest /= handle_digits.size()) handle += handle_digits[rest % handle_digits.size()];
    return NodeId::of(handle);
}

bool may_be_handle(NodeId node) {
    const std::string name = node.name();
    return name.size() == handle_size && name[handle_prefix_size] == '-';
}

base::Result<NodeId> parse_node_or_server(std::string_view name) {
    auto node = NodeId::parse(name);
    const bool is_server = !name.empty() && name.size() <= server_name_size_max &&
                           std::ranges::all_of(name, [](char c) { return is_letter_or_digit(c) || c == '-' || c == '_' || c == '.'; });
    if (node || !is_server) return node;
    return server_node(name);
}

}  // namespace indoubt::view
