// SPDX-License-Identifier: GPL-3.0-or-later
// Recommends how to resolve a global transaction with prepared branches, and says how certain that is. Pure functions; any thread.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "xa/databases/decisions.h"
#include "xa/databases/global.h"

namespace indoubt::databases {

// Describes where a transaction manager logs its decision.
struct Keeping {
    Text where;           // "in its object store, as the file ..."
    Text absent;          // what a missing record means
    Text by_itself = {};  // when the manager resolves the branch by itself; empty: it does not
};
Keeping keeping(const Maker& maker);
// "ana with payroll from 10.0.0.7". Indoubt cannot know whether a manager is still running, but a connected session suggests it.
std::string session_text(const Held::Session& session);

struct Judgement {
    enum class Sure : std::uint8_t {
        certain,     // the decision is on disk
        likely,      // no decision was found, which means ROLLBACK unless the manager is still working on it
        unknown,     // the owner of the transaction must be asked
        leave_alone  // another system resolves it automatically
    } sure = Sure::unknown;
    std::optional<Resolution> resolution = {};
    Text why;
    bool conflict = false;   // decisions are known, and they contradict each other
    std::string place = {};  // the log that a certain or likely judgement rests on

    // Whether the statement that resolves a branch this way may be shown.
    bool offers(Resolution wanted) const {
        return sure != Sure::leave_alone && !conflict && (sure != Sure::certain || resolution == wanted);
    }
};
std::string_view word(Judgement::Sure sure);

// Asks Indoubt's own clusters about their payments. It takes and returns Maker::global, and omits those whose cluster cannot be asked.
using AskClusters = std::function<std::map<std::string, Judgement>(const std::vector<std::string>&)>;

// `prepared_by_ms`: a time at which all known branches had been prepared, so the latest of their times or bounds; 0: unknown.
// It shows whether a copy of a log is recent enough for a missing record to mean anything.
Judgement judge(const Maker& maker, std::int64_t prepared_by_ms, const std::vector<Decisions>& decisions);
inline Judgement judge(const Maker& maker, const std::vector<Decisions>& decisions) { return judge(maker, 0, decisions); }
bool has_log_reader(Manager manager);  // whether Decisions can read this manager's log

}  // namespace indoubt::databases
