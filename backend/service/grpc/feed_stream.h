// SPDX-License-Identifier: GPL-3.0-or-later
// Serves ReadFeed and ListEvents. Each call has a thread, which reads the logs no faster than its client takes the events.
#pragma once
#include <grpcpp/server_context.h>
#include <grpcpp/support/server_callback.h>

#include <atomic>

#include "indoubt/v1/feed.pb.h"
#include "service/feed/feed_reader.h"
#include "service/host/worker.h"

namespace indoubt::operators {

class FeedStreams {
  public:
    explicit FeedStreams(Host& host) : m_host(host) {}

    grpc::ServerWriteReactor<v1::ReadFeedReply>* open(grpc::CallbackServerContext& context, const v1::ReadFeedRequest& request,
                                                      OpenSubscription open_subscription);
    void stop() { m_worker.stop(); }  // Call it after the server has cancelled its calls.

  private:
    static constexpr int streams_max = 64;  // of each kind, so that other readers cannot lock out the publishers

    Host& m_host;
    std::atomic<int> m_subscribed{0}, m_unsubscribed{0};
    Worker m_worker{"operator-feed", 2 * streams_max + 1};  // The additional thread rejects the streams beyond the limit.
};

class FeedPages {
  public:
    explicit FeedPages(Host& host) : m_host(host) {}
    Worker& worker() { return m_worker; }  // for list()
    Result<> list(const v1::ListEventsRequest& request, v1::ListEventsReply& reply, const std::function<bool()>& cancelled,
                  const std::string& application_prefix = {});

  private:
    static constexpr int calls_max = 32;
    Host& m_host;
    std::atomic<int> m_calls{0};
    Worker m_worker{"operator-events", calls_max + 1};
};

}  // namespace indoubt::operators
