// SPDX-License-Identifier: GPL-3.0-or-later
// Stores the cluster's alert rules and evaluates them in a periodic task that follows the hub. Alerts are written to a node's log
// (events/notes.h) and sent to the channels that their rule names. Calls that change something wait for a disk, so make them on a worker.
#pragma once
#include <atomic>
#include <chrono>
#include <deque>
#include <future>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>

#include "alerts/channels/notifier.h"
#include "alerts/rules/book.h"
#include "alerts/rules/built_in_alerts.h"
#include "alerts/rules/flapping.h"
#include "alerts/rules/gauge.h"
#include "alerts/rules/notified_channels.h"
#include "alerts/rules/payments.h"
#include "alerts/rules/request_alerts.h"
#include "alerts/rules/totals.h"
#include "base/periodic_task.h"
#include "base/text.h"
#include "service/actions/approval_expirer.h"
#include "service/alerts/approval_alert.h"
#include "service/alerts/arrears_alert.h"
#include "service/alerts/schedule_alert.h"
#include "service/alerts/subscription_alerts.h"
#include "service/host/host.h"
#include "service/host/worker.h"

namespace indoubt::operators {

class RiskControl;
class BankGate;
class SettlementScheduler;

class AlertEvaluator {
  public:
    // Rules are stored in the host's data directory. Without one, they are kept only in memory.
    explicit AlertEvaluator(Host& host, const LagMonitor* lag = nullptr, RiskControl* risk = nullptr,
                            const SettlementScheduler* settlement = nullptr, const BankGate* bank_gate = nullptr);
    ~AlertEvaluator();
    AlertEvaluator(const AlertEvaluator&) = delete;
    AlertEvaluator& operator=(const AlertEvaluator&) = delete;
    void stop();

    struct Standing {
        rules::Rule rule;
        std::int64_t since_ns = 0;  // when it began to fire; 0: it is not firing
        Text reading;
    };
    struct List {
        std::vector<Standing> rules;  // by name
        rules::ChannelSettings channels;
        Text trouble;  // the last notification that failed
        std::vector<Standing> built_in = {};
        std::vector<rules::Silence> silences = {};  // those that have not ended
        std::vector<rules::Acknowledgement> acknowledgements = {};
    };
    // All calls return DATA_LOSS while the file cannot be read. Each call retries it, so repairing the file is enough.
    Result<List> list();
    Result<rules::Rule> set(rules::Rule rule, const events::OperatorNote& by);
    Result<rules::ChannelSettings> set(const rules::ChannelsChange& change, const events::OperatorNote& by);
    Result<> set_threshold(std::uint32_t percent, const events::OperatorNote& by);  // for the share of failed requests
    // Removing events::schedule_alert_rule, which is built in, acknowledges its alert.
    Result<> remove(const std::string& name, const events::OperatorNote& by);
    Result<Text> test(rules::ChannelKind channel, const std::string& actor);
    Result<rules::Silence> add_silence(const std::string& alert, std::int64_t duration_s, const events::OperatorNote& by);
    Result<> remove_silence(const std::string& alert, const events::OperatorNote& by);
    Result<rules::Acknowledgement> acknowledge(const std::string& alert, const events::OperatorNote& by);
    void reload();      // reads the file again
    Text unreadable();  // why the file cannot be read; empty if it can

    rules::Totals totals() const;                         // since this process began
    rules::RequestWindow::Reading read_requests() const;  // never waits for a disk
    // Unknown before the first evaluation, and if the evaluation has stalled. It does not depend on the rule file.
    std::optional<std::set<std::string>> firing_built_in_rules() const;

  private:
    struct Kept {
        rules::Rule rule;
        rules::Gauge gauge;
    };
    struct Turn {
        events::Alert alert;
        std::vector<rules::ChannelKind> notify_via;
        bool dispatched = false, traffic_stopped = false;
    };
    struct Firing {
        channels::Message message;
        std::vector<rules::ChannelKind> notify_via;
        bool silenced = false;
        base::Clock::Time sent = {};
        bool due_again = false;  // it has escalated, or needs a reminder
    };
    struct KnownImpact {
        summary::Impact figures;
        bool exact = false;
    };
    enum class Repeat : std::uint8_t { no, yes };
    using Record = std::shared_ptr<const events::OperatorNote>;

    void run();
    void judge();
    void judge_health();
    rules::Findings find_problems();
    void escalate(const events::Alert& alert);  // requires m_mutex
    void judge_schedule();
    void judge_arrears();
    void judge_subscriptions();
    Result<> acknowledge_schedule(const events::OperatorNote& by);
    void resume_firing(std::chrono::milliseconds patience);  // resumes the alerts that were firing when the last process ended
    void take_up();                                          // requires m_mutex; does the same once the rules are loaded
    void notify_transitions();
    std::map<std::string, KnownImpact> impacts_if_quick(std::vector<events::Alert> alerts);
    std::map<std::string, KnownImpact> read_impacts(const std::vector<events::Alert>& alerts);
    void write_turns();
    void arrived(const events::Alert& alert, rules::ChannelKind channel);
    // Writes to the log of a running node. If its disk is stalled, a record that may be repeated is also written to the next node.
    bool write(const Record& note, Repeat repeat);
    Result<> load();                                                                  // requires m_mutex
    Result<> keep(rules::Book book);                                                  // requires m_mutex; saves to disk first
    void add_gauge(const rules::Rule& rule, std::int64_t since_ns);                   // requires m_mutex
    void end_alert(const std::string& rule, std::int64_t since_ns, const Text& why);  // requires m_mutex
    Result<> record(const events::OperatorNote& by, Text action);
    Result<> record_change(const events::OperatorNote& by, Text action);  // only if the settings can be saved

    // These require m_mutex.
    Result<> check_silence_target(const std::string& alert) const;
    std::vector<rules::Silence> active_silences() const;
    channels::Message message_of(const events::Alert& alert) const;
    void notify(const events::Alert& alert, std::vector<rules::ChannelKind> notify_via, bool traffic_stopped = false);
    void send_firing(Firing& firing);
    void review_firing();
    void mark_reminders();
    void save_notified();
    std::vector<rules::ChannelKind> configured_channels() const { return rules::configured_channels(m_book.channels); }

    Host& m_host;
    const LagMonitor* const m_lag;
    RiskControl* const m_risk;
    const SettlementScheduler* const m_settlement;
    const BankGate* const m_bank_gate;
    std::map<std::string, bool> m_lacks_tls_mode;  // by address, because finding that out reads files; only for find_problems()
    const std::string m_path, m_notified_path;     // empty: no file
    const std::int64_t m_started_ns;
    bool m_first_run = true, m_resumed = false;  // used only by the task
    std::set<std::string> m_changed_early;       // used only by the task: rules that fired or resolved before their history was read
    std::atomic<std::uint32_t> m_threshold_percent = rules::default_failed_requests_percent;  // a copy of the one in m_book
    mutable std::mutex m_mutex;                                                               // guards the members below
    base::Clock::Time m_next_reload;                                                          // of a rule file that is unreadable
    base::Error m_unreadable{base::ErrorCode::ok, {}};
    rules::Book m_book;
    std::map<std::string, Kept> m_gauges;
    rules::PaymentEnds m_ends;
    ApprovalExpirer m_expirer{m_host};        // runs here because the hub reports changes to only one reader
    std::optional<ScheduleAlert> m_schedule;  // empty until the logs have shown whether it was firing
    ArrearsAlert m_arrears;
    SubscriptionAlerts m_subscription_alerts;
    rules::BuiltInAlerts m_built_in;
    std::optional<base::Clock::Time> m_evaluated_at;  // of m_built_in
    rules::RequestAlerts m_request_alerts;
    rules::Flapping m_flapping;
    ApprovalAlert m_approvals;
    std::map<std::string, KnownImpact> m_impacts;  // of the alerts that are being notified
    std::map<std::string, Firing> m_firing;        // by name
    rules::Totals m_totals;
    std::set<Xid> m_uncounted;                       // These payments have ended, but their result is pending.
    std::deque<events::Event> m_rejections;          // events about rejected payments, kept as long as a rule may need them
    std::deque<view::TransactionPtr> m_at_the_door;  // the latest rejected payments, for filtered rules that are added later
    std::int64_t m_watermark_ns = 0;
    std::deque<Turn> m_turns;                     // transitions that are not logged yet
    std::map<std::string, events::Alert> m_last;  // each rule's last alert before this process, until take_up()
    rules::NotifiedChannels m_notified;
    std::int64_t m_test_since = 0, m_test_until = 0;  // the time range of the test alert
    Worker m_keeper{"rules-notified"};                // so that a stalled disk delays no alert
    channels::Notifier m_alert_notifier;
    base::PeriodicTask m_task;
    std::future<std::map<std::string, KnownImpact>> m_impact_reading;
};

}  // namespace indoubt::operators
