// SPDX-License-Identifier: GPL-3.0-or-later
// An XA transaction of another program: its branches at the attached servers, its recorded decision and the advice for it.
// All times are milliseconds since 1970.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "base/text.h"
#include "xa/databases/attached.h"
#include "xa/databases/judge.h"

namespace indoubt::recovery {

using databases::Resolution;

enum class BranchState : std::uint8_t {
    prepared,
    unchecked,  // it was prepared when its server last answered
    committed,
    rolled_back,
    vanished,  // the server no longer lists it and cannot tell how it ended
    hidden,    // the server reported success but kept the locks; it lists the branch again after a restart
};

struct Branch {
    std::string server;  // the name under which it is attached
    databases::Engine engine = databases::Engine::postgresql;
    std::string identity;  // of the server that held it (databases::About)
    databases::Branch listed;
    BranchState state = BranchState::prepared;
    std::int64_t first_seen_ms = 0, ended_ms = 0;
};

// Who did something, and why.
struct Author {
    std::string actor;
    Text reason = {};
    std::string ticket = {};
};

struct Decision {
    enum class Source : std::uint8_t {
        person,
        manager_log,
        server,  // a branch was found to have ended this way
    };
    Resolution resolution = Resolution::rollback;
    Source source = Source::person;
    Author by;
    std::int64_t at_ms = 0;
    std::string log = {};  // for manager_log: the file that holds the decision
};

// A transaction at another server with the same plain name. It may or may not be part of the same work.
struct Namesake {
    std::string id, server;
    std::optional<Resolution> resolution = {};  // its decision or its outcome, if one is known
};

struct Transaction {
    std::string id;         // ten hexadecimal digits, derived from the XA id
    std::uint32_t use = 1;  // a manager can reuse an XA id; `id` and `use` together are unique in the decision record
    std::string environment;
    databases::Maker maker;
    std::vector<Branch> branches;  // ordered by server; never empty
    std::int64_t since_ms = 0;     // when the first branch was prepared
    bool since_is_bound = false;   // no server reports that time, so `since_ms` is an upper bound
    std::optional<Decision> decision = {};
    databases::Judgement advice = {};  // from the recorded decision and the manager's log together
    std::vector<Namesake> namesakes = {};
    std::string claimed_by = {};
    bool repaired = false;  // an operator has confirmed that the data of a mixed outcome is corrected

    bool open() const;                         // a branch is still prepared, or its outcome is unknown
    std::vector<std::string> against() const;  // the servers at which a branch ended against the decision
};

struct ServerStatus {
    databases::AttachedServer attached;
    std::optional<databases::About> about = {};  // empty until the server has answered once
    std::optional<base::Error> error = {};       // why it did not answer
    bool replica = false;
    bool checked = false;  // its branches are known: it answered as a primary, or is a replica of an attached primary
    std::size_t prepared = 0;
};

struct Snapshot {
    std::int64_t at_ms = 0;
    std::vector<ServerStatus> servers;      // ordered by name
    std::vector<Transaction> transactions;  // those that are open or have an unrepaired mixed outcome, oldest first
    std::vector<Text> warnings;             // for example, a manager's log that cannot be read
};

// One line of the decision record's history, which is never rewritten.
struct Entry {
    enum class Kind : std::uint8_t {
        found,    // a branch stayed prepared for longer than a working manager needs, or an operator acted on it
        advised,  // the manager's log holds no decision; `by.reason` explains what that means
        decided,
        ended,    // a branch ended; without `resolution`, its outcome is unknown
        refused,  // a request to resolve it was rejected or failed
        note,
        claimed,
        released,
        repaired,
    };
    std::int64_t sequence = 0, at_ms = 0;
    Kind kind = Kind::note;
    std::string id;  // with `use`, the transaction
    std::uint32_t use = 1;
    std::string server = {};  // empty: it concerns the whole transaction
    std::optional<Resolution> resolution = {};
    Author by = {};
    bool stated = false;   // for ended: the server could not report the outcome, so `by` has stated it
    std::string key = {};  // where an imported or copied entry came from; an entry with a known key is not added again
    Decision::Source source = Decision::Source::person;  // for decided and ended: whether `by` is a person, a manager or a server
    std::string log = {};                                // for decided and advised: the manager's log that it is based on
};

}  // namespace indoubt::recovery
