// SPDX-License-Identifier: GPL-3.0-or-later
// The JSON encoding of the configuration and of the cluster file.
#include "net/hosts/cluster_json.h"

#include <algorithm>
#include <array>
#include <functional>
#include <limits>
#include <nlohmann/json.hpp>
#include <set>

#include "base/bounded_read.h"
#include "base/nearest.h"
#include "base/utf8.h"
#include "net/hosts/cluster_file.h"
#include "net/hosts/file_names.h"

namespace indoubt::hosts {
namespace {

using Json = nlohmann::ordered_json;

constexpr int format_version = 1;
constexpr std::size_t file_bytes_max = 1 << 20;
constexpr int depth_max = 8;
constexpr std::array<std::string_view, 3> etcd_security_names{"cluster", "external", "none"};

// Ends decoding at the first problem. It never leaves this file.
struct Malformed {
    Text problem;
};

// A JSON value and its path, such as "hosts[1].port", for error messages.
struct Field {
    const Json& value;
    std::string path;

    void require(bool condition, const Text& problem) const {
        if (!condition) throw Malformed{path.empty() ? problem : msg("%1: %2", path, problem)};
    }
    void allow_keys(const std::vector<std::string>& keys) const {
        require(value.is_object(), msg("expected an object in braces"));
        for (const auto& item : value.items()) {
            if (std::ranges::count(keys, item.key()) > 0) continue;
            const std::string near = base::nearest(item.key(), keys);
            require(false,
                    near.empty() ? msg("unknown key '%1'", item.key()) : msg("unknown key '%1'; did you mean '%2'?", item.key(), near));
        }
    }
    bool has(const char* key) const { return value.contains(key); }
    Field operator[](const char* key) const {
        require(has(key), msg("the key '%1' is missing", key));
        return {value.at(key), path.empty() ? key : path + "." + key};
    }
    std::vector<Field> items() const {
        require(value.is_array(), msg("expected a list in square brackets"));
        std::vector<Field> fields;
        for (const Json& item : value) fields.push_back({item, path + "[" + std::to_string(fields.size()) + "]"});
        return fields;
    }
    std::string text() const {
        require(value.is_string(), msg("expected a string in double quotes"));
        return value.get<std::string>();
    }
    int number() const {
        constexpr int most = std::numeric_limits<int>::max();
        const double given = value.is_number() ? value.get<double>() : -1;
        require(given >= 0 && given <= most && given == static_cast<int>(given),
                msg("expected a whole number from 0 to %1, without quotes", most));
        return static_cast<int>(given);
    }
    bool flag() const {
        require(value.is_boolean(), msg("expected true or false, without quotes"));
        return value.get<bool>();
    }
};

Json parse_document(const std::string& content) {
    if (!base::valid_utf8(content) || content.find('\0') != std::string::npos) throw Malformed{msg("the file must be saved as UTF-8")};
    std::vector<std::set<std::string>> keys;  // of each open object; the parser would silently keep the last duplicate
    const auto check = [&](int depth, Json::parse_event_t event, const Json& parsed) {
        if (depth > depth_max) throw Malformed{msg("the values are nested too deeply")};
        if (event == Json::parse_event_t::object_start) keys.emplace_back();
        if (event == Json::parse_event_t::object_end) keys.pop_back();
        if (event == Json::parse_event_t::key && !keys.back().insert(parsed.get<std::string>()).second)
            throw Malformed{msg("the key '%1' appears twice", parsed.get<std::string>())};
        return true;
    };
    try {
        return Json::parse(content, check, /*allow_exceptions=*/true, /*ignore_comments=*/true);
    } catch (const Json::exception& error) {
        // The parser's message starts with an error number, and may end with an excerpt that is cut within a character.
        std::string_view detail = error.what();
        detail.remove_prefix(detail.find(' ') + 1);
        throw Malformed{msg("the file is not valid JSON: %1", detail.substr(0, detail.find("; last read")))};
    }
}

HostEntry decode_host(const Field& field) {
    field.allow_keys({"name", "address", "port", "gateway", "nodes"});
    HostEntry host;
    host.name = field["name"].text();
    host.address = field["address"].text();
    if (field.has("port")) host.port = field["port"].number();
    if (field.has("gateway")) host.gateway = field["gateway"].flag();
    for (const Field& item : field["nodes"].items()) {
        const auto node = base::NodeId::parse(item.text());
        if (!node) item.require(false, node.error().message);
        host.nodes.push_back(*node);
    }
    return host;
}

void decode_etcd(const Field& field, ClusterFile& cluster) {
    field.allow_keys({"endpoints", "tls"});
    for (const Field& item : field["endpoints"].items()) cluster.etcd_endpoints.push_back(item.text());
    const Field tls = field["tls"];
    const auto found = std::ranges::find(etcd_security_names, tls.text());
    tls.require(found != etcd_security_names.end(), msg("'%1' is not cluster, external or none", tls.text()));
    cluster.etcd_security = static_cast<EtcdSecurity>(found - etcd_security_names.begin());
}

template <class Decode>
auto decode_participants(const Field& field, const Decode& decode) {
    field.require(field.value.is_object(), msg("expected an object in braces"));
    std::map<base::NodeId, decltype(decode(field))> values;
    for (const auto& item : field.value.items()) {
        const auto node = base::NodeId::parse(item.key());
        field.require(node.ok(), msg("each key must be the name of a participant"));
        values[*node] = decode(field[item.key().c_str()]);
    }
    return values;
}

Bank decode_bank(const Field& field) {
    field.allow_keys({"bic", "name"});
    return typed_bank(field["bic"].text(), field["name"].text());
}

// `keys` are those that the document may have besides the configuration.
void decode_configuration(const Field& root, std::vector<std::string> keys, Configuration& cluster) {
    if (root.has("version"))
        root["version"].require(root["version"].number() == format_version,
                                msg("this release of Indoubt reads only version %1", format_version));
    keys.insert(keys.end(), {"version", "name", "environment", "time_zone", "protocol", "cooperative", "participants", "faults",
                             "colocated", "prepare_timeout_ms", "lock_timeout_ms", "demo_accounts", "banks", "accounts"});
    root.allow_keys(keys);
    cluster.name = root["name"].text();
    cluster.environment = root["environment"].text();
    cluster.protocol = root["protocol"].text();
    cluster.participants = root["participants"].number();
    cluster.faults = root["faults"].number();
    if (root.has("time_zone")) cluster.time_zone = root["time_zone"].text();
    if (root.has("cooperative")) cluster.cooperative = root["cooperative"].flag();
    if (root.has("colocated")) cluster.colocated = root["colocated"].flag();
    if (root.has("prepare_timeout_ms")) cluster.prepare_timeout_ms = root["prepare_timeout_ms"].number();
    if (root.has("lock_timeout_ms")) cluster.lock_timeout_ms = root["lock_timeout_ms"].number();
    cluster.demo_accounts = root.has("demo_accounts") ? root["demo_accounts"].flag() : opens_demo_accounts_by_default(cluster.environment);
    if (root.has("banks")) cluster.banks = decode_participants(root["banks"], decode_bank);
    if (root.has("accounts")) cluster.accounts = decode_participants(root["accounts"], std::mem_fn(&Field::text));
}

Json encode_configuration(const Configuration& cluster) {
    Json document{{"version", format_version},
                  {"name", cluster.name},
                  {"environment", cluster.environment},
                  {"protocol", cluster.protocol},
                  {"participants", cluster.participants},
                  {"faults", cluster.faults},
                  {"prepare_timeout_ms", cluster.prepare_timeout_ms}};
    if (cluster.lock_timeout_ms != Configuration().lock_timeout_ms) document["lock_timeout_ms"] = cluster.lock_timeout_ms;
    if (!cluster.time_zone.empty()) document["time_zone"] = cluster.time_zone;
    if (cluster.cooperative) document["cooperative"] = true;
    if (cluster.colocated) document["colocated"] = true;
    if (!cluster.demo_accounts || !opens_demo_accounts_by_default(cluster.environment)) document["demo_accounts"] = cluster.demo_accounts;
    for (const auto& [node, bank] : cluster.banks) document["banks"][node.name()] = {{"bic", bank.bic}, {"name", bank.name}};
    for (const auto& [node, address] : cluster.accounts) document["accounts"][node.name()] = address;
    return document;
}

ClusterFile decode_cluster(const Field& root) {
    ClusterFile cluster;
    decode_configuration(root, {"identity", "owner_token_hash", "etcd", "hosts"}, cluster);
    const auto identity = parse_identity(root["identity"].text());
    if (!identity) throw Malformed{identity.error().message};
    cluster.identity = *identity;
    cluster.owner_token_hash = root["owner_token_hash"].text();
    if (root.has("etcd")) decode_etcd(root["etcd"], cluster);
    for (const Field& item : root["hosts"].items()) cluster.hosts.push_back(decode_host(item));
    if (const auto valid = cluster.validate(); !valid) throw Malformed{valid.error().message};
    return cluster;
}

template <class Document, class Decode>
base::Result<Document> read_document(const std::filesystem::path& file, const Decode& decode) {
    const auto content = base::read_file(file, file_bytes_max);
    if (!content) return content.error();
    try {
        const Json document = parse_document(*content);
        return decode(Field{document, {}});
    } catch (const Malformed& malformed) {
        return base::invalid_argument(msg("%1: %2", file.string(), malformed.problem));
    }
}

}  // namespace

base::Result<Configuration> Configuration::read(const std::filesystem::path& file) {
    return read_document<Configuration>(file, [](const Field& root) {
        Configuration cluster;
        decode_configuration(root, {}, cluster);
        if (const auto valid = cluster.validate(); !valid) throw Malformed{valid.error().message};
        return cluster;
    });
}

std::string Configuration::json() const { return encode_configuration(*this).dump(2) + "\n"; }

base::Result<ClusterFile> ClusterFile::read(const std::filesystem::path& path) {
    std::error_code error;
    const auto file = std::filesystem::is_directory(path, error) ? path / file_names::cluster : path;
    auto cluster = read_document<ClusterFile>(file, decode_cluster);
    if (cluster) cluster->directory = std::filesystem::canonical(std::filesystem::absolute(file, error).parent_path(), error);
    return cluster;
}

base::Result<ClusterFile> ClusterFile::parse(const std::string& text) {
    try {
        if (text.size() > file_bytes_max) throw Malformed{msg("it is too large")};
        const Json document = parse_document(text);
        return decode_cluster(Field{document, {}});
    } catch (const Malformed& malformed) {
        return base::invalid_argument(msg("%1: %2", "cluster.json", malformed.problem));
    }
}

std::string ClusterFile::json() const {
    Json document = encode_configuration(*this);
    document["identity"] = identity_text();
    document["owner_token_hash"] = owner_token_hash;
    if (!etcd_endpoints.empty())
        document["etcd"] = {{"endpoints", etcd_endpoints}, {"tls", etcd_security_names.at(static_cast<std::size_t>(etcd_security))}};
    for (const HostEntry& host : hosts) {
        std::vector<std::string> nodes;
        for (const base::NodeId node : host.nodes) nodes.push_back(node.name());
        document["hosts"].push_back(
            {{"name", host.name}, {"address", host.address}, {"port", host.port}, {"gateway", host.gateway}, {"nodes", nodes}});
    }
    return document.dump(2) + "\n";
}

std::map<std::string, std::string> top_level_values(const std::string& json) {
    std::map<std::string, std::string> values;
    const Json document = Json::parse(json);
    for (const auto& item : document.items()) values[item.key()] = item.value().dump();
    return values;
}

bool has_comments(const std::string& valid_file) { return !Json::accept(valid_file); }

}  // namespace indoubt::hosts
