// SPDX-License-Identifier: GPL-3.0-or-later
// type list|load: what kinds of payments there are, as lines of legs.
#include "cli/common/context.h"
#include "client/api/type_calls.h"
#include "client/import/type_file.h"

namespace indoubt::cli {

namespace {

void print_types(Context& context, const std::vector<client::PaymentType>& types) {
    if (context.json) {
        Json all = Json::array();
        for (const auto& type : types)
            all.push_back({{"name", type.name},
                           {"line", type.line},
                           {"after", type.after},
                           {"asks_payer", type.asks_payer},
                           {"asks_payee", type.asks_payee},
                           {"asks_amount", type.asks_amount},
                           {"loaded", type.loaded}});
        return context.print({{"types", all}});
    }
    for (const auto& type : types) say("{}\n", type.line);  // as `type load` reads it
}

void list_types(Context& context, client::OperatorClient& client, const std::string& filter) {
    auto types = client::list_types(client, filter);
    if (context.take(types)) print_types(context, *types);
}

void load_types(Context& context, const std::string& path, const std::string& reason) {
    const auto text = workload::read_type_file(path);
    if (!context.take(text)) return;
    auto* client = context.client();
    if (!client) return;
    auto types = client::load_types(*client, *text, {context.actor, reason, Context::new_key()});
    if (!types) return context.fail({types.error().code, path + ": " + types.error().message});
    print_types(context, *types);
}

}  // namespace

void add_type_commands(CLI::App& app, Context& context) {
    auto* type = add_group(app, "type", "list and load payment types");
    auto* list = type->add_subcommand("list", "list the payment types in the format that `type load` reads");
    auto filter = std::make_shared<std::string>();
    list->add_option("--filter", *filter, "a filter such as type:card-*, follows:card-authorise or account:fees")->type_name("EXPR");
    list->callback([&context, filter] { context.connected(list_types, *filter); });
    auto* load =
        type->add_subcommand("load", "load additional payment types from a file; each replaces any existing type of the same name");
    auto path = std::make_shared<std::string>(), reason = std::make_shared<std::string>();
    load->add_option("file", *path, "a text file with one type per line; it replaces the previously loaded file")
        ->required()
        ->type_name("FILE");
    load->add_option("--reason", *reason, "the reason to record in the audit log")->required();
    load->callback([&context, path, reason] { load_types(context, *path, *reason); });
}

}  // namespace indoubt::cli
