// SPDX-License-Identifier: GPL-3.0-or-later
#include "formats/log_listing.h"

#include <algorithm>

#include <QCryptographicHash>
#include <sstream>
#include <utility>

#include "engine/runtime/core.h"
#include "storage/log/sqlite_log.h"
#include "storage/tables/log_reader.h"
#include "wire/codec_parts.h"

namespace indoubt::tests {
namespace {

std::string fingerprint(const std::string& bytes) {
    const QByteArray hash =
        QCryptographicHash::hash(QByteArray::fromRawData(bytes.data(), static_cast<qsizetype>(bytes.size())), QCryptographicHash::Sha256);
    return std::to_string(bytes.size()) + " bytes " + hash.toHex().left(16).toStdString();
}

void list(std::ostream& out, const events::Record& record) {
    out << events::word(record);
    if (!record.xid.empty()) out << " " << record.xid.text();
    out << ", hash " << std::hex << events::hash_value(record) << std::dec;
    if (record.order) out << " after " << std::hex << record.order->previous << std::dec << ": " << record.order->action;
    out << "\n";
}

// Lists the stored bytes of each record, because decoding alone would hide what the program does not know.
base::Result<> list_records(const std::string& database, std::ostream& out) {
    auto log = storage::LogReader::open(database, storage::LogReader::Beside::the_node);
    if (!log) return log.error();
    base::Result<> done = base::Ok{};
    const auto read = log->each(1, [&](const storage::StoredRecord& stored) {
        const std::string lsn = std::to_string(stored.lsn), bytes(stored.event);
        const auto event = wire::decode_event(bytes, wire::Origin::own);
        if (!event.ok())
            done = base::data_loss("record " + lsn + ": " + event.error().message);
        else if (wire::encode_event(*event) != bytes)
            done = base::data_loss("record " + lsn + " is written otherwise today");
        else
            list(out << lsn << " " << fingerprint(bytes) << " ", *event->record());
        return done.ok();
    });
    return read.ok() ? done : read;
}

base::Result<> list_state(const ports::Recovered& recovered, std::ostream& out) {
    runtime::CoreConfig config;
    const auto look = [&](const events::Record& record) {
        if (record.shape) config.shape = record.shape;
    };
    for (const auto& record : recovered.snapshot) look(*record);
    for (const auto& event : recovered.tail) look(*event->record());
    if (!recovered.tail.empty()) config.self = recovered.tail.back()->node;
    runtime::Outputs outputs;
    const auto core = runtime::Core::recover(config, recovered, 1, outputs);
    if (!core) return core.error();
    for (const auto& line : core->books().lines())
        out << "account " << line.account << " " << line.currency.code() << " " << line.posted_minor << ", limit " << line.limit_minor
            << ", " << line.holder << "\n";
    for (const auto& xid : core->open()) out << "open " << xid.text() << "\n";
    return base::Ok{};
}

}  // namespace

base::Result<std::string> list_log(const std::string& database) {
    auto opened = storage::SqliteLog::open(database, {}, {});
    if (!opened) return opened.error();
    std::ostringstream out;
    if (auto listed = list_records(database, out); !listed) return listed.error();
    if (std::cmp_not_equal(std::ranges::count(out.view(), '\n'), opened->recovered.last_lsn))
        return base::data_loss(database + " has records that are not listed");
    if (opened->recovered.snapshot_lsn > 0) out << "snapshot of " << opened->recovered.snapshot_lsn << "\n";
    for (const auto& record : opened->recovered.snapshot) list(out << fingerprint(wire::encode_part(*record)) << " ", *record);
    if (auto listed = list_state(opened->recovered, out); !listed) return listed.error();
    return out.str();
}

}  // namespace indoubt::tests
