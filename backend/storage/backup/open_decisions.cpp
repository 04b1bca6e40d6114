// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/backup/open_decisions.h"

#include <map>

#include "storage/tables/log_reader.h"

namespace indoubt::backup {
namespace {

base::Result<> visit_records(const LogFile& log, const std::function<void(const events::Record&)>& visit) {
    constexpr std::size_t page_records = 4096;
    if (log.path.empty()) return base::Ok{};
    auto reader = storage::LogReader::open(log.path, storage::LogReader::Beside::nobody);
    if (!reader) return reader.error();
    for (std::uint64_t from = 1;;) {
        const auto page = reader->read(from, page_records);
        if (!page) return page.error();
        if (page->empty()) return base::Ok{};
        for (const events::Event& event : *page) visit(*event.record());
        from = page->back().lsn + 1;
    }
}

}  // namespace

base::Result<OpenDecisions> open_decisions(const std::vector<LogFile>& logs, std::string_view protocol) {
    using Kind = events::RecordKind;
    OpenDecisions found;
    std::map<Xid, events::LogEntry> open;
    for (const LogFile& log : logs) {
        std::map<Xid, events::LogEntry> waiting, attempts;
        const auto read = visit_records(log, [&](const events::Record& record) {
            if (record.kind == Kind::raft_entries && record.protocol.name == protocol)
                for (const events::LogEntry& attempt : record.agreement->entries) {
                    if (attempt.end)
                        attempts.erase(attempt.xid);
                    else if (!attempt.xid.empty())
                        attempts[attempt.xid] = {0, attempt.xid, events::Outcome::none, false, attempt.enrolled, {}};
                }
            if (record.kind == Kind::decision || record.kind == Kind::end) waiting.erase(record.xid);
            if ((record.kind != Kind::begin && record.kind != Kind::prepared) || record.protocol.name != protocol) return;
            found.incarnations.emplace(record.xid.coordinator, record.xid.incarnation);
            events::LogEntry& entry = waiting[record.xid];
            entry.xid = record.xid;
            for (const events::Enrolled& branch : record.enrolled)
                if (branch.updater) entry.enrolled.push_back(branch);
        });
        if (!read) return read.error();
        open.merge(waiting);
        open.merge(attempts);
    }
    found.payments = open.size();
    if (open.empty()) return found;
    for (const LogFile& log : logs) {
        const auto read = visit_records(log, [&](const events::Record& record) {
            const auto known = open.find(record.xid);
            if (known == open.end()) return;
            events::LogEntry& entry = known->second;
            if ((record.kind == Kind::decision || record.kind == Kind::damage) && record.outcome == events::Outcome::commit)
                entry.outcome = record.outcome;
        });
        if (!read) return read.error();
    }
    for (auto& [xid, entry] : open)
        if (entry.outcome == events::Outcome::commit) found.commits.push_back(std::move(entry));
    return found;
}

}  // namespace indoubt::backup
