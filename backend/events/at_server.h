// SPDX-License-Identifier: GPL-3.0-or-later
// What a database server tells of another program's transaction that is prepared there, for whoever reads of it: in which database, what it
// has locked, who waits for it, and the commands that settle it. An event carries it as the text of a note. Its first line is the event's
// title; then comes a line for each fact.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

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
    std::vector<std::string> missing;    // in words: what the server did not tell, and what would help
    std::string commit, rollback;        // what settles it in the server's own client; empty: it is to be left alone
    friend bool operator==(const AtServer&, const AtServer&) = default;
};

std::string text(const std::vector<AtServer>& branches);
std::vector<AtServer> at_server_of(std::string_view text);  // empty: the note says something else

// The text without what changes by itself while time passes.
std::string without_ages(const std::vector<AtServer>& branches);

// How a transaction ended is what a person has said, with this reason: the server itself does not remember. It stands in the decision's
// reason, for whoever explains it.
std::string by_word(const std::string& reason, const std::string& server);
struct ByWord {
    std::string reason, server;  // server empty: they all know how it ended
};
ByWord by_word_of(const std::string& reason);

}  // namespace indoubt::events
