// SPDX-License-Identifier: GPL-3.0-or-later
// Makes JSON of any struct that has a list of fields (events/fields.h, view/export/fields.h): each field under its name, so none can be
// forgotten. For .cpp files only, as those lists are.
#pragma once
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

#include "base/encoding.h"
#include "cli/common/context.h"
#include "events/fields.h"

namespace indoubt::cli {

// With `all`, empty and zero fields are included. Otherwise they are omitted.
template <class T>
Json fields_of(const T& value, bool all = false);

// Amounts have two keys, "amount_minor" and "currency". Bytes are hexadecimal digits.
struct JsonFields : events::ByType<JsonFields> {
    Json json = Json::object();
    bool all = false;

    void optional_kind(int number, const char* name, const auto& x, int, const auto& always) {
        if (always()) field(number, name, x);
    }
    template <class T>
    void part(int number, const char* name, const T& x) {
        if (all || x != T{}) field(number, name, x);
    }
    template <class T>
    void part(int number, const char* name, const T& x, const auto& always) {
        if (all || always() || x != T{}) field(number, name, x);
    }
    template <class T>
    void payload(int number, const char* name, const events::Payload& x) {
        if (const auto* held = std::get_if<std::shared_ptr<const T>>(&x)) field(number, name, *held);
    }
    void bytes(int, const char* name, const std::string& x) {
        if (all || !x.empty()) json[name] = base::hex_of(x);
    }

    template <class T>
    void field(int, const char* name, const T& x) {
        if constexpr (std::is_enum_v<T>) {
            if constexpr (requires { word(x); })  // found in the enum's namespace; other enums have no display names
                if (x != T{}) json[name] = std::string(word(x));
        } else if constexpr (std::is_arithmetic_v<T>) {
            if (all || x != T{}) json[name] = x;
        } else {
            json[name] = json_of(x);
        }
    }
    void field(int, const char* name, const std::string& x) {
        if (all || !x.empty()) json[name] = x;
    }
    void field(int number, const char* name, const Text& x) { field(number, name, x.english()); }
    // The JSON output has these as sentences, under the keys that scripts already read.
    void field(int, const char*, const events::NoteFacts&) {}
    void field(int, const char* name, const base::NodeId& x) {
        if (!x.empty()) json[name] = x.name();
    }
    void field(int, const char* name, const base::Currency& x) {
        if (!x.empty()) json[name] = x.code();
    }
    void field(int, const char* name, const base::Xid& x) {
        if (!x.empty()) json[name] = x.text();
    }
    void field(int, const char* name, const events::LockBlockers& x) {
        for (const auto& xid : x.xids) json[name].push_back(xid.text());
    }
    void field(int, const char* name, const events::Metadata& x) {
        if (all) json[name] = Json::object();
        for (const auto& [key, value] : x) json[name][key] = value;
    }
    void field(int, const char* name, const base::Amount& x) {
        if (!x.currency.empty()) json[std::string(name) + "_minor"] = x.minor, json["currency"] = x.currency.code();
    }
    template <class T>
    void field(int, const char* name, const std::shared_ptr<const T>& x) {
        if (x) json[name] = json_of(*x);
    }
    template <class T>
    void field(int, const char* name, const std::optional<T>& x) {
        if (x) json[name] = *x;
    }
    template <class T>
    void field(int, const char* name, const std::vector<T>& x) {
        if (x.empty() && !all) return;
        json[name] = Json::array();
        for (const T& one : x) json[name].push_back(json_of(one));
    }

  private:
    template <class T>
    Json json_of(const T& x) const {
        return fields_of(x, all);
    }
    Json json_of(const base::Xid& x) const { return x.text(); }
    Json json_of(const std::string& x) const { return x; }
    Json json_of(const Text& x) const { return x.english(); }
    // Scripts read who ordered what, and why, from these keys, also where nothing was typed.
    Json json_of(const events::OperatorNote& x) const { return fields_of(x, true); }
    Json json_of(const events::Leg& x) const {
        Json leg = fields_of(x, all);
        if (all && x.bank.empty()) leg["bank"] = nullptr;
        return leg;
    }
    Json json_of(const events::Assessment& x) const {
        Json assessment = fields_of(x, true);
        assessment["verdict"] = events::word(x.verdict);
        assessment["shadow_verdict"] = events::word(x.shadow_verdict);
        return assessment;
    }
    // "COMMIT" says more than "DECISION".
    Json json_of(const events::Record& x) const {
        Json record = fields_of(x, all);
        record["kind"] = events::word(x);
        record["forced"] = x.forced;
        return record;
    }
};

template <class T>
Json fields_of(const T& value, bool all) {
    JsonFields fields;
    fields.all = all;
    visit_fields(fields, value);
    return std::move(fields.json);
}

// Adds the fields of `value` that `json` lacks. `elsewhere` lists those that it has under another name.
template <class T>
void add_fields(Json& json, const T& value, bool all = false, std::initializer_list<const char*> elsewhere = {}) {
    Json rest = fields_of(value, all);
    for (const char* name : elsewhere) rest.erase(name);
    json.insert(rest.begin(), rest.end());
}

}  // namespace indoubt::cli
