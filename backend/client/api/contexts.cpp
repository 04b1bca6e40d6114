// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/contexts.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "base/shell_command.h"
#include "base/utf8.h"
#include "client/api/running.h"
#include "net/security/files.h"
#include "net/security/token.h"

namespace indoubt::client {
namespace {

using Json = nlohmann::ordered_json;

constexpr int contexts_version = 1;
constexpr std::size_t contexts_max = 200, context_name_bytes_max = 200, contexts_bytes_max = 4 << 20;

std::string encode_contexts(const Contexts& contexts) {
    Json list = Json::array();
    for (const SavedContext& one : contexts.saved)
        list.push_back({{"name", one.name},
                        {"address", one.connection.target},
                        {"cluster_file", one.connection.cluster_file},
                        {"ca_file", one.connection.ca_file},
                        {"token_file", one.connection.token_file},
                        {"data_directory", one.data_directory},
                        {"environment", one.environment}});
    return Json{{"version", contexts_version}, {"current", contexts.current}, {"contexts", list}}.dump(2) + "\n";
}

template <class Change>
Result<> change_contexts(const Change& change) {
    const std::filesystem::path file = contexts_file();
    std::error_code error;
    std::filesystem::create_directories(file.parent_path(), error);
    const int folder = ::open(file.parent_path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder < 0) return base::failed_precondition(msg("cannot open the directory %1", file.parent_path().string()));
    ::flock(folder, LOCK_EX);
    auto contexts = read_contexts();
    Result<> done = contexts ? change(*contexts) : contexts.error();
    if (done) done = security::write_private_file(file, encode_contexts(*contexts));
    ::close(folder);
    return done;
}

// A saved path must mean the same in every working directory.
void make_absolute(SavedContext& context) {
    std::error_code error;
    const auto absolute = [&](const std::string& path) {
        return (std::filesystem::absolute(path, error) / "").lexically_normal().parent_path().string();
    };
    for (std::string* path : {&context.data_directory, &context.connection.cluster_file, &context.connection.token_file})
        if (!path->empty()) *path = absolute(*path);
    constexpr std::string_view scheme = "unix:";
    if (std::string& target = context.connection.target;
        target.starts_with(scheme) && target.size() > scheme.size() && target[scheme.size()] != '/')
        target = std::string(scheme) + absolute(target.substr(scheme.size()));
}

Result<> insert_context(Contexts& contexts, SavedContext context) {
    if (context.name.empty() || context.name.size() > context_name_bytes_max || !base::valid_utf8(context.name))
        return base::invalid_argument(msg("name: must be 1 to %1 bytes of UTF-8", context_name_bytes_max));
    if (!base::valid_utf8(context.location() + context.connection.token_file))
        return base::invalid_argument(msg("the path is not valid UTF-8"));
    if (contexts.find(context.name))
        return base::Error{base::ErrorCode::already_exists, msg("a context is already named %1", context.name)};
    if (contexts.saved.size() >= contexts_max)
        return base::failed_precondition(msg("at most %1 connections can be saved; remove one first", contexts_max));
    contexts.saved.insert(contexts.saved.begin(), std::move(context));
    return base::Ok{};
}

}  // namespace

std::string SavedContext::location() const {
    return !data_directory.empty() ? data_directory : !connection.cluster_file.empty() ? connection.cluster_file : connection.target;
}

const SavedContext* Contexts::find(const std::string& name) const {
    const auto found = std::ranges::find(saved, name, &SavedContext::name);
    return found == saved.end() ? nullptr : &*found;
}

std::filesystem::path contexts_file() {
    const char *config = std::getenv("XDG_CONFIG_HOME"), *home = std::getenv("HOME");
    const std::filesystem::path base =
        config && *config == '/' ? config : std::string(home && *home == '/' ? home : "/nonexistent") + "/.config";
    return base / "indoubt" / "contexts.json";
}

std::filesystem::path token_folder() { return contexts_file().parent_path() / "tokens"; }

Result<Contexts> read_contexts() {
    const std::filesystem::path file = contexts_file();
    if (std::error_code error; !std::filesystem::exists(file, error)) return Contexts{};
    const auto content = security::read_private_file(file, contexts_bytes_max, security::Holds::settings);
    if (!content) return content.error();
    try {
        const Json document = Json::parse(*content);
        if (document.at("version") != contexts_version)
            return base::failed_precondition(msg("%1 was written by a newer version of Indoubt", file.string()));
        Contexts contexts{{}, document.value("current", "")};
        for (const Json& one : document.at("contexts"))
            contexts.saved.push_back(
                {one.at("name").get<std::string>(),
                 {one.value("address", ""), one.value("token_file", ""), one.value("cluster_file", ""), one.value("ca_file", "")},
                 one.value("data_directory", ""),
                 one.value("environment", "")});
        return contexts;
    } catch (const Json::exception&) {
        return base::data_loss(msg("the saved connections in %1 cannot be read; correct or delete the file", file.string()));
    }
}

Result<> add_context(SavedContext context) {
    make_absolute(context);
    return change_contexts([&](Contexts& contexts) { return insert_context(contexts, context); });
}

Result<> remember_context(SavedContext context, bool keep_name) {
    make_absolute(context);
    // Without a token of its own, an address would reach any cluster of this user that listens there later.
    if (context.connection.token_file.empty() && context.connection.cluster_file.empty())
        for (const Running& one : running())
            if (one.connection.target == context.connection.target) context = {context.name, {}, one.data_directory, context.environment};
    make_absolute(context);
    return change_contexts([&](Contexts& contexts) -> Result<> {
        const auto same = std::ranges::find_if(contexts.saved, [&](const SavedContext& one) {
            return (!keep_name || one.name == context.name) && one.location() == context.location() &&
                   one.connection.target == context.connection.target && one.connection.token_file == context.connection.token_file;
        });
        if (same != contexts.saved.end()) {
            if (!context.environment.empty()) same->environment = context.environment;
            std::rotate(contexts.saved.begin(), same, same + 1);
            return base::Ok{};
        }
        const std::string name(base::beginning(context.name, context_name_bytes_max / 2));
        context.name = name;
        for (int number = 2; contexts.find(context.name); ++number) context.name = name + " " + std::to_string(number);
        return insert_context(contexts, context);
    });
}

Result<> remove_context(const std::string& name) {
    std::string token;
    auto removed = change_contexts([&](Contexts& contexts) -> Result<> {
        const SavedContext* found = contexts.find(name);
        if (!found) return base::not_found(msg("no context is named %1; `indoubtctl context list` shows them", name));
        token = found->connection.token_file;
        std::erase_if(contexts.saved, [&](const SavedContext& one) { return one.name == name; });
        if (contexts.current == name) contexts.current.clear();
        return base::Ok{};
    });
    drop_unused_token(token);
    return removed;
}

void drop_unused_token(const std::string& file) {
    const auto contexts = read_contexts();
    const auto uses_it = [&](const SavedContext& one) { return one.connection.token_file == file; };
    std::error_code ignored;
    if (contexts && std::filesystem::path(file).parent_path() == token_folder() && std::ranges::none_of(contexts->saved, uses_it)) {
        std::filesystem::remove(file, ignored);
        std::filesystem::remove(std::filesystem::path(file).replace_extension(".pem"), ignored);
    }
}

Result<> use_context(const std::string& name) {
    return change_contexts([&](Contexts& contexts) -> Result<> {
        if (!name.empty() && !contexts.find(name))
            return base::not_found(msg("no context is named %1; `indoubtctl context list` shows them", name));
        contexts.current = name;
        return base::Ok{};
    });
}

Result<std::string> save_token(const std::string& token) {
    if (auto made = security::make_private_directory(token_folder()); !made) return made.error();
    constexpr std::size_t name_digits = 16;
    const std::filesystem::path file = token_folder() / (security::hash_of_token(token).substr(0, name_digits) + ".token");
    if (auto written = security::write_token_file(file, token); !written) return written.error();
    return file.string();
}

Result<Connection> connection_of(const SavedContext& context) {
    if (context.data_directory.empty()) return context.connection;
    auto running = running_on(context.data_directory);
    if (!running)
        return base::unavailable(msg("the cluster %1 is not running; open it in the console, or run %2", context.name,
                                     base::command_text("indoubtd --data {}", context.data_directory)));
    if (!context.connection.token_file.empty()) running->token_file = context.connection.token_file;
    return *running;
}

}  // namespace indoubt::client
