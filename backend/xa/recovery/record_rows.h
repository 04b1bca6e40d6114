// SPDX-License-Identifier: GPL-3.0-or-later
// The columns of the decision record's tables. One list per table yields its definition, its statements, and the code that writes and reads
// a row. Changing a list, or the numbers of a stored enumeration, changes the file format (Record::version). Internal to xa/recovery.
#pragma once
#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>

#include "storage/tables/sqlite.h"
#include "xa/recovery/tracked.h"

namespace indoubt::recovery::rows {

template <class Row, class Type>
concept RowOf = std::same_as<std::remove_const_t<Row>, Type>;

template <RowOf<Tracked> Row, class Visit>
void columns(Row& row, Visit& visit) {
    visit("id", row.id);
    visit("use", row.use);
    visit("environment", row.environment);
    visit("decision", row.decision);
    visit("disputed", row.disputed);
    visit("earlier", row.earlier);
    visit("may_be_late", row.may_be_late);
    visit("advised", row.advised);
    visit("claimed_by", row.claimed_by);
    visit("repaired", row.repaired);
    visit("revision", row.revision);
}

template <RowOf<TrackedBranch> Row, class Visit>
void columns(Row& row, Visit& visit) {
    visit("server", row.server);
    visit("engine", row.engine);
    visit("identity", row.identity);
    visit("uri", row.uri);
    visit("running", row.running);
    visit("listed", row.listed.listed);
    visit("database_name", row.listed.database);
    visit("owner", row.listed.owner);
    visit("number", row.listed.transaction);
    visit("prepared_ms", row.listed.prepared_ms);
    visit("prepared_by_ms", row.listed.prepared_by_ms);
    visit("first_seen_ms", row.first_seen_ms);
    visit("ended_ms", row.ended_ms);
    visit("state", row.state);
    visit("sent", row.sent);
    visit("asked", row.asked);
    visit("aged", row.aged);
}

template <RowOf<Author> Row, class Visit>
void columns(Row& row, Visit& visit) {
    visit("actor", row.actor);
    visit("reason", row.reason);
    visit("ticket", row.ticket);
}

template <RowOf<Decision> Row, class Visit>
void columns(Row& row, Visit& visit) {
    visit("resolution", row.resolution);
    visit("source", row.source);
    visit("at_ms", row.at_ms);
    visit("log", row.log);
    columns(row.by, visit);
}

template <RowOf<Entry> Row, class Visit>
void columns(Row& row, Visit& visit) {
    visit("at_ms", row.at_ms);
    visit("kind", row.kind);
    visit("id", row.id);
    visit("use", row.use);
    visit("server", row.server);
    visit("resolution", row.resolution);
    visit("stated", row.stated);
    visit("origin", row.key);
    visit("source", row.source);
    visit("log", row.log);
    columns(row.by, visit);
}

template <class Value>
concept Number = std::integral<Value> || std::is_enum_v<Value>;

// Collects the names of a row's columns and a parameter for each.
struct Names {
    std::string names = {}, parameters = {}, prefix = {};

    void add(const std::string& name, const char* parameter) {
        names += ", " + prefix + name;
        parameters += std::string(", ") + parameter;
    }
    void operator()(const std::string& name, const Number auto& /*value*/) { add(name, "?"); }
    void operator()(const std::string& name, const std::optional<Resolution>& /*value*/) { add(name, "?"); }
    void operator()(const std::string& name, const std::string& /*value*/) { add(name, "CAST(? AS TEXT)"); }
    void operator()(const std::string& name, const Text& value) {
        (*this)(name, value.english());
        add(name + "_ids", "?");
    }
    void operator()(const std::string& name, const std::optional<Decision>& /*value*/) {
        add("has_" + name, "?");
        prefix = name + "_";
        const Decision any;
        columns(any, *this);
        prefix.clear();
    }
};

// Both lists begin with a comma.
template <class Row>
const Names& names_of() {
    static const Names all = [] {
        Names collected;
        const Row any{};
        columns(any, collected);
        return collected;
    }();
    return all;
}

// Binds values to consecutive parameters. They must outlive the statement's execution.
struct Writer {
    storage::Statement& statement;
    int next = 1;

    void put(const Number auto& value) { statement.bind(next++, static_cast<std::int64_t>(value)); }
    void put(const std::string& value) { statement.bind(next++, value); }
    void put(const std::optional<Resolution>& value) { put(value ? static_cast<int>(*value) : -1); }
    void put(const Text& value) {
        put(value.english());
        put(value.ids());
    }
    void put(const std::optional<Decision>& value) {
        static const Decision none;
        put(value.has_value());
        columns(value ? *value : none, *this);
    }
    void operator()(const char* /*name*/, const auto& value) { put(value); }
};

// Reads consecutive columns.
struct Reader {
    const storage::Statement& statement;
    int next = 0;

    template <Number Value>
    void get(Value& value) {
        value = static_cast<Value>(statement.number(next++));
    }
    void get(std::string& value) { value = statement.bytes(next++); }
    void get(std::optional<Resolution>& value) {
        const std::int64_t number = statement.number(next++);
        value = number < 0 ? std::nullopt : std::optional(static_cast<Resolution>(number));
    }
    void get(Text& value) {
        value = Text::decoded(std::string(statement.bytes(next)), std::string(statement.bytes(next + 1)));
        next += 2;
    }
    void get(std::optional<Decision>& value) {
        const bool present = statement.number(next++) != 0;
        columns(value.emplace(), *this);
        if (!present) value.reset();
    }
    void operator()(const char* /*name*/, auto& value) { get(value); }
};

}  // namespace indoubt::recovery::rows
