// SPDX-License-Identifier: GPL-3.0-or-later
// A node as the operator service's host uses it. It runs in this process (Node and Life), or on another host (RemoteNode). Any thread.
#pragma once
#include <future>
#include <memory>
#include <optional>
#include <variant>

#include "cluster/node/published_safeguards.h"
#include "engine/runtime/driver.h"
#include "service/host/host.h"
#include "storage/log/sqlite_log.h"

namespace indoubt::cluster {

using NodeRequest = std::variant<runtime::OperatorOrder, runtime::OpenAccounts, runtime::SetAccount, runtime::AuditOrder,
                                 runtime::RepairRecords, runtime::WithdrawParked, events::StoreRequest>;

// A running node. Calls do not block, and after an error no callback follows.
class Endpoint {
  public:
    virtual ~Endpoint() = default;

    // `paid` is what another node knows to be paid under the payment's key.
    virtual base::Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                                  operators::ProgressCallback progress, std::optional<ports::Paid> paid = {}) = 0;
    // There is exactly one answer, also if the node goes down.
    virtual base::Result<> request(NodeRequest input, operators::AnswerCallback answer) = 0;
    base::Result<std::future<runtime::OutAnswer>> ask(NodeRequest input) {
        auto promise = std::make_shared<std::promise<runtime::OutAnswer>>();
        auto answer = promise->get_future();
        if (auto sent = request(std::move(input), [promise](const runtime::OutAnswer& given) { promise->set_value(given); }); !sent)
            return sent.error();
        return answer;
    }
    // False: the node has ended. A remote node takes only KeyQuery and AccountChanged.
    virtual bool post(runtime::DriverInput input) = 0;

    virtual base::Incarnation incarnation() const = 0;
    virtual const storage::SqliteLog& log() const = 0;
    base::Result<std::vector<events::Event>> read(std::uint64_t from_lsn, std::size_t most) const { return log().read(from_lsn, most); }

    // For the repair of lost records (engine/runtime/repair_records.h).
    virtual events::Losses losses() const = 0;
    virtual std::int64_t whole_until() const = 0;
    virtual std::uint64_t unbooked() const = 0;
};

// A log and its state as they were found at startup. recovered() and core() are valid until new records are appended.
class RecoveredLog {
  public:
    virtual ~RecoveredLog() = default;
    virtual const storage::SqliteLog& log() const = 0;
    virtual const ports::Recovered& recovered() const = 0;
    virtual const runtime::Core& core() const = 0;
};

// A gateway's copy of a log. It may be stale, so what it lacks proves nothing.
class MirroredLog : public RecoveredLog {
  public:
    virtual std::optional<std::vector<base::Digest128>> keys(std::optional<base::Digest128> after) = 0;  // as runtime::KeyScan; blocks
    virtual bool schedules_alone(const base::Digest128& key) const = 0;  // No other coordinator has that entry yet.
};

class Member {
  public:
    virtual ~Member() = default;
    virtual base::NodeId id() const = 0;
    virtual operators::NodeFacts facts() const = 0;
    virtual view::Drain drain() const = 0;                                  // as in facts(), but quicker
    virtual base::Result<std::shared_ptr<Endpoint>> reach() const = 0;      // UNAVAILABLE unless it is up; the message says what to do
    virtual std::shared_ptr<Endpoint> endpoint() const = 0;                 // null unless it is up or suspended
    virtual std::shared_ptr<const RecoveredLog> recovered_log() const = 0;  // null if it did not start
    virtual MirroredLog* mirror() const { return nullptr; }
    virtual const PublishedSafeguards& safeguards() const = 0;
    // Reads the durable log in any state of the node.
    virtual base::Result<operators::Host::Records> read_log(std::uint64_t from_lsn, std::size_t most) = 0;
};

base::Error not_running(const operators::NodeFacts& node);  // for a node that is down or suspended

}  // namespace indoubt::cluster
