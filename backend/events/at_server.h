// SPDX-License-Identifier: GPL-3.0-or-later
// What a database server reports about another program's prepared transaction: its database, its locks, the sessions that wait for it, and
// the commands that resolve it. An event carries the report in Note::at_server and, for released clients, as text: a title, then a line per
// fact.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"

namespace indoubt::events {

// One branch; an application may have several at a server.
struct AtServer {
    struct Table {
        std::string name;
        std::optional<std::uint64_t> rows;  // locked; nothing: not known
        friend bool operator==(const Table&, const Table&) = default;
    };
    struct Waiter {
        std::string session, user, query;
        std::optional<std::int64_t> waits_ms;  // nothing: not known
        friend bool operator==(const Waiter&, const Waiter&) = default;
    };
    std::string database, owner;         // empty: the server keeps none with it
    std::optional<std::int64_t> age_ms;  // since it was prepared, by the server's clock
    std::uint64_t dead_rows_of = 0;      // transactions since, whose dead rows VACUUM keeps
    bool keeps_undo = false;             // of every change since
    bool looked = true;                  // false: what it has locked, and who waits, is not known
    std::vector<Table> tables;
    std::vector<Waiter> waiters;         // an event names the first of them
    std::uint64_t more_wait = 0;         // besides those
    std::vector<std::string> connected;  // sessions of its owner: its application may still be at it
    std::vector<Text> missing;           // in words: what the server did not tell, and what would help
    std::string commit, rollback;        // what settles it in the server's own client; empty: it is to be left alone
    friend bool operator==(const AtServer&, const AtServer&) = default;
};

struct ServerReport {
    std::vector<AtServer> branches;
    bool inferred = false;  // it was read from the text of an older event, and is never encoded
    friend bool operator==(const ServerReport&, const ServerReport&) = default;
};
// Names the first waiting sessions of each branch, and counts the others.
ServerReport report_of(std::vector<AtServer> branches);

Text text(const std::vector<AtServer>& branches);

// The text without what changes by itself while time passes.
std::string without_ages(const std::vector<AtServer>& branches);

}  // namespace indoubt::events
