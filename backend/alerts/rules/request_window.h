// SPDX-License-Identifier: GPL-3.0-or-later
// The answers to the payment requests of the last minute, by second and by reason. One thread at a time.
#pragma once
#include <array>
#include <compare>
#include <map>
#include <string>
#include <vector>

#include "base/result.h"
#include "events/record.h"
#include "rpcs/request_health.h"

namespace indoubt::rules {

// Why a request failed.
struct RequestFailure {
    enum class Kind : std::uint8_t {
        aborted,      // the answer was ABORT, for `refusal`
        error,        // the answer was `error`, or the client's deadline passed
        interrupted,  // the payment had begun, and its outcome was unknown
    };
    Kind kind = Kind::aborted;
    events::Refusal refusal = events::Refusal::none;
    base::ErrorCode error = base::ErrorCode::ok;
    base::NodeId node = {};  // of a timeout: the first bank whose vote was missing

    std::string code() const;  // part of the API and of the metrics
    friend auto operator<=>(const RequestFailure&, const RequestFailure&) = default;
};
std::vector<std::string> request_failure_codes();

struct FailedRequest {
    RequestFailure why = {};
    base::Amount amount = {};
    std::int64_t waited_ns = 0;  // from its arrival to its answer
    bool has_row = false;        // the list of payments has it
    base::Xid xid = {};
};

class RequestWindow {
  public:
    static constexpr std::int64_t length_s = 60;
    struct Counts {
        std::uint64_t answered = 0, failed = 0, lacked_funds = 0;  // Each includes the next.
    };
    struct Reading {
        rpcs::RequestHealth health = {};
        std::array<Counts, length_s> seconds = {};  // oldest first; the last is the current second
    };

    void add_success(std::int64_t now_ns) { ++second_at(now_ns).succeeded; }
    void add_failure(const FailedRequest& request, std::int64_t now_ns);
    void add_refused_connections(std::uint64_t count, std::int64_t now_ns) { second_at(now_ns).connections_refused += count; }
    Reading read(std::int64_t now_ns, std::uint32_t threshold_percent, const events::ClusterShape& shape) const;

  private:
    // The requests that failed for one reason, and what a filter needs to find their payments.
    struct Group {
        std::uint64_t requests = 0, rows = 0;
        std::int64_t from_ns = INT64_MAX, until_ns = 0, shortest_wait_ns = INT64_MAX;
        std::vector<base::Xid> xids = {};  // of the first interrupted ones
        void add(const Group& other);
        std::string filter(const RequestFailure& why) const;
    };
    struct Second {
        std::int64_t number = 0;
        std::uint64_t succeeded = 0, connections_refused = 0;
        std::map<RequestFailure, Group> failed = {};
        std::map<base::Currency, std::int64_t> failed_minor = {};
    };
    Second& second_at(std::int64_t now_ns);

    std::array<Second, length_s> m_seconds;  // by their number modulo the length
};

Text failed_share_text(const rpcs::RequestHealth& health);  // "22 of 100 requests (22 %) failed in the last minute"

}  // namespace indoubt::rules
