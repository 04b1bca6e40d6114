// SPDX-License-Identifier: GPL-3.0-or-later
// The state and the background work of one OperatorService, as its handlers see them.
#pragma once
#include <chrono>
#include <optional>

#include "base/periodic_task.h"
#include "service/actions/action_pipeline.h"
#include "service/actions/cancelled_schedule.h"
#include "service/actions/recovery_review.h"
#include "service/alerts/alert_evaluator.h"
#include "service/feed/lag_monitor.h"
#include "service/feed/subscription_store.h"
#include "service/feed/webhook_publishers.h"
#include "service/grpc/access.h"
#include "service/grpc/feed_stream.h"
#include "service/grpc/service.h"
#include "service/grpc/shared_endpoint.h"
#include "service/history/last_fold.h"
#include "service/history/payment_history.h"
#include "service/history/reply_statuses.h"
#include "service/host/worker.h"
#include "service/payments/admission.h"
#include "service/settlement/settlement_scheduler.h"

namespace indoubt::operators {

struct Components {
    Components(Host& cluster, const std::string& token, const std::optional<OperatorServer::Gateway>& as_gateway);
    void stop();
    Result<> load_users();
    void reload(const std::string& file);
    Result<std::int64_t> application_added_ns(const std::string& name) const;

    Host& host;
    const std::optional<OperatorServer::Gateway> gateway;
    Users users;
    Refusals refusals{host};
    CallLimits call_limits{host.clock()};
    const Gate gate;
    LastingCalls lasting{users};
    SharedEndpoint sharing{host};
    ActionPipeline actions{host, users};
    std::optional<PaymentHistory::Running> following;
    const std::shared_ptr<ReplyStatuses> statuses = std::make_shared<ReplyStatuses>(host);  // A node may answer after the service is gone.
    LastFold last_fold;                                                                     // used only by jobs of `past`

    // A standby has no admission, settlement, lag, webhooks, alerts or intents, so it writes nothing in the background. It forwards the
    // calls that need them.
    std::optional<PaymentAdmission> admission;
    std::optional<SettlementScheduler> settlement;
    SubscriptionStore subscriptions{host, [this](const std::string& name) { return application_added_ns(name); }};
    std::optional<LagMonitor> lag;
    std::optional<WebhookPublishers> webhooks;
    FeedPages feed_pages{host};

    // Each kind of call has its own queue, so that a blocked node or a long scan does not delay unrelated calls.
    Worker clock{"operator-clock"};                // never queues behind another kind of call
    Worker queries{"operator-query"};              // answers from memory
    Worker payments{"operator-payment", 2};        // waits for the indexes of the logs
    Worker queued{"operator-queue", 2};            // waits until queued requests are stored
    Worker searches{"operator-search", 4};         // may scan the read model for seconds
    Worker exports{"operator-export", 4};          // waits for clients to read
    Worker records{"operator-log"};                // waits for every node's disk to cut the logs
    Worker past{"operator-past"};                  // replays the logs; one job at a time, which owns last_fold
    Worker causes{"operator-why"};                 // waits for late events, and scans the whole view
    Worker reports{"operator-report", 2};          // reads the history for seconds
    Worker trials{"operator-trial"};               // replays the logs, perhaps for minutes
    Worker rule_calls{"operator-rule"};            // waits for a webhook; one job at a time orders the changes
    Worker subscription_calls{"operator-ack", 4};  // waits for the settings file or etcd, and searches the logs
    Worker settling{"operator-settle"};            // waits for payments to be decided
    Worker audit{"operator-audit"};                // waits for the index of operator actions
    Worker differences{"operator-diff"};           // likewise; one job at a time orders the changes
    Worker accounts{"operator-open"};              // waits for a node to open a whole file of accounts
    Worker orders{"operator-order", 4};            // waits for the answers of nodes
    Worker answers{"operator-answer"};             // waits for a refund or a cancellation; one job at a time orders the support requests
    Worker control{"operator-node"};               // restarts the nodes that the others may be waiting for
    Worker backups{"operator-backup"};             // copies all logs, and waits for the client to read them

    std::optional<AlertEvaluator> alerts;
    std::optional<RecoveryReview> recovery;
    ScheduleSweeper sweeper{host};
    base::PeriodicTask intents{host.clock(), "operator-intent", std::chrono::seconds(1), [this] {
                                   actions.resume_intents();
                                   sweeper.run();
                               }};
};

}  // namespace indoubt::operators
