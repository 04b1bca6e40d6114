// SPDX-License-Identifier: GPL-3.0-or-later
// A transaction of etcd, in plain values. A key that is empty or ends with a slash stands for all keys that begin with it.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace indoubt::etcd {

// The revision of a key is that of its last change, or 0 if the key is absent.
using Revision = std::int64_t;
using LeaseId = std::int64_t;

struct Condition {
    enum class Kind : std::uint8_t { revision_is, revision_above, value_is };
    Kind kind = Kind::revision_is;
    std::string key = {};
    Revision revision = 0;
    std::string value = {};
};
inline Condition revision_is(std::string key, Revision revision) { return {Condition::Kind::revision_is, std::move(key), revision}; }
inline Condition revision_above(std::string key, Revision revision) { return {Condition::Kind::revision_above, std::move(key), revision}; }
inline Condition value_is(std::string key, std::string value) { return {Condition::Kind::value_is, std::move(key), 0, std::move(value)}; }
inline Condition absent(std::string key) { return revision_is(std::move(key), 0); }

struct Operation {
    enum class Kind : std::uint8_t { get, list, put, erase };
    Kind kind = Kind::get;
    std::string key = {}, value = {};
    LeaseId lease = 0;
};
inline Operation get(std::string key) { return {Operation::Kind::get, std::move(key)}; }
inline Operation list(std::string key) { return {Operation::Kind::list, std::move(key)}; }  // omits the values
inline Operation put(std::string key, std::string value, LeaseId lease = 0) {
    return {Operation::Kind::put, std::move(key), std::move(value), lease};
}
inline Operation erase(std::string key) { return {Operation::Kind::erase, std::move(key)}; }

// By default, etcd accepts 128 operations in a branch and 1.5 MiB in a request.
struct Transaction {
    std::vector<Condition> conditions = {};
    std::vector<Operation> then = {}, otherwise = {};
    bool patient = false;  // The reply may be so large that it needs a long deadline.
};

struct Entry {
    std::string value = {};
    Revision revision = 0;
};

struct Reply {
    bool succeeded = false;                     // the conditions held
    Revision revision = 0;                      // of the whole store, after the transaction
    std::map<std::string, Entry> entries = {};  // everything that it read

    Entry operator[](const std::string& key) const {
        const auto found = entries.find(key);
        return found == entries.end() ? Entry{} : found->second;
    }
    // The entries whose keys begin with `folder`, by the rest of their keys.
    std::map<std::string, Entry> below(const std::string& folder) const {
        std::map<std::string, Entry> found;
        for (auto at = entries.lower_bound(folder); at != entries.end() && at->first.starts_with(folder); ++at)
            found.emplace(at->first.substr(folder.size()), at->second);
        return found;
    }
};

}  // namespace indoubt::etcd
