// SPDX-License-Identifier: GPL-3.0-or-later
// Saved connections, which the console and `indoubtctl context` share in one private file. They name token files, and never hold a token.
// The functions block, and several processes may call them at once.
#pragma once
#include <filesystem>
#include <string>
#include <vector>

#include "client/api/operator_client.h"

namespace indoubt::client {

struct SavedContext {
    std::string name;
    Connection connection = {};
    std::string data_directory = {};  // instead of a connection: the cluster on this directory, which the console can start
    std::string environment = {};     // when the console last opened it

    std::string location() const;  // the directory, the cluster file or the address
};

struct Contexts {
    std::vector<SavedContext> saved;  // the most recently opened first
    std::string current;              // the default of indoubtctl, which the console never changes; empty: none

    const SavedContext* find(const std::string& name) const;
};

std::filesystem::path contexts_file();  // $XDG_CONFIG_HOME/indoubt/contexts.json
std::filesystem::path token_folder();
Result<Contexts> read_contexts();

Result<> add_context(SavedContext context);
// Moves the context with the same location and token file to the front, or adds this one under a name that is free.
// With `keep_name`, the name must be the same too.
Result<> remember_context(SavedContext context, bool keep_name = false);
// Also deletes a token file that save_token() made for it.
Result<> remove_context(const std::string& name);
Result<> use_context(const std::string& name);  // empty: none

// Writes a token to a new private file beside the contexts, and returns its path.
Result<std::string> save_token(const std::string& token);
// Deletes such a file and the certificate of the same name, unless a context names it.
void drop_unused_token(const std::string& file);

// Fails for a data directory on which no cluster runs.
Result<Connection> connection_of(const SavedContext& context);

}  // namespace indoubt::client
