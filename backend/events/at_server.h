// SPDX-License-Identifier: GPL-3.0-or-later
// What a database server reports about another program's prepared transaction: its database, its locks, the sessions that wait for it, and
// the commands that resolve it. An event carries the report in Note::at_server, and its summary as text.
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
        std::optional<std::uint64_t> rows;  // number of locked rows, if known
        friend bool operator==(const Table&, const Table&) = default;
    };
    struct Waiter {
        std::string session, user, query;
        std::optional<std::int64_t> waits_ms;  // empty if unknown
        friend bool operator==(const Waiter&, const Waiter&) = default;
    };
    std::string database, owner;         // empty if the server does not record them
    std::optional<std::int64_t> age_ms;  // since it was prepared, by the server's clock
    std::uint64_t dead_rows_of = 0;      // number of later transactions whose dead rows VACUUM must keep
    bool keeps_undo = false;             // the server must keep the undo log of all later changes
    bool looked = true;                  // false: its locks and waiting sessions are unknown
    std::vector<Table> tables;
    std::vector<Waiter> waiters;         // an event lists only the first few
    std::uint64_t more_wait = 0;         // number of waiting sessions that are not listed
    std::vector<std::string> connected;  // its owner's sessions; the application may still be working on it
    std::vector<Text> missing;           // what the server did not report, and how to obtain it
    std::string commit, rollback;        // commands that resolve it in the server's client; empty: do not resolve it
    friend bool operator==(const AtServer&, const AtServer&) = default;
};

struct ServerReport {
    std::vector<AtServer> branches;
    bool inferred = false;  // it was read from the text of an older event, and is never encoded
    friend bool operator==(const ServerReport&, const ServerReport&) = default;
};
// Names the first waiting sessions of each branch, and counts the others.
ServerReport report_of(std::vector<AtServer> branches);

Text text(const std::vector<AtServer>& branches);  // a summary in one line

// Removes the values that change merely with time.
std::vector<AtServer> without_ages(std::vector<AtServer> branches);

}  // namespace indoubt::events
