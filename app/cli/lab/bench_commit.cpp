// SPDX-License-Identifier: GPL-3.0-or-later
// bench commit: closed-loop clients against a live cluster in a process of its own, over real gRPC and fdatasync.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <limits>
#include <thread>

#include "accounts/factory/factory.h"
#include "cli/lab/bench.h"
#include "cli/lab/closed_loop.h"
#include "cli/lab/daemon_meter.h"
#include "engine/commit/cost.h"
#include "cli/lab/own_cluster.h"
#include "cli/common/render.h"
#include "client/api/risk_calls.h"

namespace indoubt::cli {

namespace {

struct BenchOptions {
    int clients = 32, participants = 3, faults = 0;
    double seconds = 10, warm_up = 2;
    std::uint32_t accounts = 100'000, payers = 0;
    std::string protocol = "2pc-pa", trace = "sampled", directory;
    std::uint64_t seed = 1;
    std::vector<std::string> external;  // NODE=URI
    bool risk = false;
};

// The one subscriber that a console would be.
class Counter : public client::EventSink {
  public:
    struct Heard {
        std::uint64_t events = 0, gaps = 0;
    };
    void events(std::vector<events::Event>&& batch) override {
        m_events += batch.size();
        // A gap in one payment's trace comes of sampling. The others say that the hub or this subscriber fell behind.
        for (const auto& event : batch) m_gaps += event.kind == events::EventKind::gap && event.xid.empty() ? 1 : 0;
    }
    void connection(const Text&) override {}
    Heard since(const Heard& before) const { return {m_events - before.events, m_gaps - before.gaps}; }

  private:
    std::atomic<std::uint64_t> m_events{0}, m_gaps{0};
};

struct Counts {
    std::uint64_t forced_writes = 0, syncs = 0, checkpoint_syncs = 0, messages = 0;
    Counts operator-(const Counts& b) const {
        return {forced_writes - b.forced_writes, syncs - b.syncs, checkpoint_syncs - b.checkpoint_syncs, messages - b.messages};
    }
    bool operator==(const Counts&) const = default;
};

base::Result<Counts> counts_of(client::OperatorClient& client) {
    auto info = client.info();
    if (!info) return info.error();
    Counts sum;
    for (const auto& node : info->nodes) {
        sum.forced_writes += node.forced_writes;
        sum.syncs += node.syncs;
        sum.checkpoint_syncs += node.checkpoint_syncs;
        sum.messages += node.messages;
    }
    return sum;
}

// Twice the same: nothing is on its way any more.
base::Result<Counts> settled_counts(client::OperatorClient& client) {
    auto last = counts_of(client);
    for (int i = 0; i < 50 && last; ++i) {
        std::this_thread::sleep_for(std::chrono::milliseconds(150));
        auto now = counts_of(client);
        if (!now) return now;
        if (*now == *last) return now;
        last = now;
    }
    return last;
}

base::Result<> open_accounts(client::OperatorClient& client, const workload::BenchTransfers& transfers,
                             const std::vector<base::NodeId>& participants) {
    constexpr std::uint32_t batch = 5000;
    for (const auto node : participants)
        for (std::uint32_t first = 0; first < transfers.accounts_each(); first += batch) {
            auto opened = client.open_accounts(node, transfers.accounts(node, first, std::min(batch, transfers.accounts_each() - first)), "bench");
            if (!opened) return opened.error();
        }
    return base::Ok{};
}

struct AccountTotals {
    std::uint64_t accounts = 0;
    std::int64_t posted = 0, held = 0;
};

base::Result<AccountTotals> account_totals(client::OperatorClient& client, const std::vector<base::NodeId>& participants) {
    AccountTotals totals;
    auto found = client.accounts("", std::numeric_limits<std::size_t>::max());
    if (!found) return found.error();
    for (const auto& row : found->accounts) {
        const bool ours = std::find(participants.begin(), participants.end(), row.node) != participants.end() && row.account.starts_with(row.node.name() + "-");
        if (!ours) continue;
        totals.posted += row.posted_minor;
        totals.held += row.held_minor;
        ++totals.accounts;
    }
    return totals;
}

// Every account read back: what was opened is what is there, however it moved, and nothing is on hold. Empty: it agrees.
std::string check_sums(const AccountTotals& expected, const base::Result<AccountTotals>& found) {
    if (!found) return found.error().message;
    const auto eur = base::Currency::of("EUR");
    if (found->accounts != expected.accounts) return fmt::format("only {} accounts were found", count_text(found->accounts));
    if (found->held != 0) return money(found->held, eur) + " is still on hold";
    const std::int64_t difference = found->posted - expected.posted;
    return difference == 0
               ? ""
               : fmt::format("the account total is {} too {}", money(std::abs(difference), eur), difference > 0 ? "high" : "low");
}

// What the daemon did during the measurement. Its use of the machine is known only if the benchmark has started it.
struct DaemonFigures {
    std::optional<std::int64_t> history_lag_ns;
    std::optional<ProcessUse> each_payment;
};

Json json_of(const DaemonFigures& daemon) {
    const auto& use = daemon.each_payment;
    return {{"history_lag_s", daemon.history_lag_ns ? Json(static_cast<double>(*daemon.history_lag_ns) / 1e9) : Json()},
            {"processor_us_per_payment", use ? Json(use->processor_seconds * 1e6) : Json()},
            {"bytes_written_per_payment", use ? Json(use->bytes_written) : Json()},
            {"peak_memory_bytes", use ? Json(use->peak_memory_bytes) : Json()}};
}

void print(const DaemonFigures& daemon) {
    if (daemon.history_lag_ns) say("the payment history was at most {:.1f} s behind\n", static_cast<double>(*daemon.history_lag_ns) / 1e9);
    if (const auto& use = daemon.each_payment)
        say("per payment, the daemon used {:.0f} us of processor time and wrote {:.1f} kB; its peak memory was {} MB\n",
            use->processor_seconds * 1e6, use->bytes_written / 1e3, use->peak_memory_bytes / 1'000'000);
}

void report(Context& context, const BenchOptions& options, LoadResult& load, const Counts& counts, const Counter::Heard& heard,
            const std::string& sums, const Machine& here, const DaemonFigures& daemon) {
    const Percentiles decided = percentiles(load.decided_us), applied = percentiles(load.applied_us);
    const double per_second = static_cast<double>(load.committed_in_time) / load.seconds;
    const auto expected = commit::cost_seen(options.protocol, static_cast<std::uint32_t>(options.participants), static_cast<std::size_t>(2 * options.faults + 1), 0, 0);
    const bool fault_free = load.aborted == 0 && load.failed == 0;
    const bool equal = !expected || (counts.forced_writes == expected->forced_writes * load.committed && counts.messages == expected->messages * load.committed);
    const auto each = [&](std::uint64_t count) {
        return load.committed == 0 ? 0.0 : static_cast<double>(count) / static_cast<double>(load.committed);
    };
    if (!sums.empty() || load.failed > 0 || (fault_free && !equal) || load.committed == 0) context.fail_expectation();
    if (context.json) {
        return context.print(
            {{"clients", options.clients},
             {"participants", options.participants},
             {"protocol", options.protocol},
             {"faults", options.faults},
             {"trace", options.trace},
             {"seconds", load.seconds},
             {"accounts_each", options.accounts},
             {"payers", options.payers},
             {"risk", options.risk},
             {"committed", load.committed},
             {"aborted", load.aborted},
             {"failed", load.failed},
             {"committed_per_s", per_second},
             {"decided", to_json(decided, "us")},
             {"applied", to_json(applied, "us")},
             {"forced_writes", counts.forced_writes},
             {"syncs", counts.syncs},
             {"checkpoint_syncs", counts.checkpoint_syncs},
             {"messages", counts.messages},
             {"per_payment",
              {{"forced_writes", each(counts.forced_writes)}, {"syncs", each(counts.syncs)}, {"messages", each(counts.messages)}}},
             {"oracle",
              {{"forced_writes", expected ? Json(expected->forced_writes) : Json()},
               {"messages", expected ? Json(expected->messages) : Json()},
               {"equal", fault_free && expected ? Json(equal) : Json()}}},
             {"sums_agree", options.external.empty() ? Json(sums.empty()) : Json()},
             {"problem", sums.empty() ? load.problem : sums},
             {"events_seen", heard.events},
             {"gaps_seen", heard.gaps},
             {"daemon", json_of(daemon)},
             {"conditions",
              {{"cores", here.cores}, {"processor", here.processor}, {"file_system", here.file_system}, {"subscribers", 1}}}});
    }
    say("{} client{}, {} participants, {}, trace {}, {:g} s, {}; {} cores, {}, {}, one event subscriber\n",
               options.clients, options.clients == 1 ? "" : "s", options.participants, options.protocol, options.trace, load.seconds,
               count_text(options.accounts) + " accounts each" + (options.payers == 0 ? std::string() : fmt::format(", {} of them debited", options.payers)), here.cores, here.processor, here.file_system);
    say("{:.0f} commits/s ({} committed, {} aborted, {} failed)\n", per_second, count_text(load.committed),
               count_text(load.aborted), count_text(load.failed));
    const auto ms = [](std::int64_t us) { return fmt::format("{:.2f} ms", static_cast<double>(us) / 1000.0); };
    Table latency({{"LATENCY"}, {"P50", Align::right}, {"P99", Align::right}, {"P99.9", Align::right}, {"MAX", Align::right}});
    latency.row({"to the decision on disk", ms(decided.p50), ms(decided.p99), ms(decided.p999), ms(decided.worst)});
    latency.row({"to the last ACK", ms(applied.p50), ms(applied.p99), ms(applied.p999), ms(applied.worst)});
    latency.print();
    Table costs({{"COST"}, {"TOTAL", Align::right}, {"PER PAYMENT", Align::right}, {"EXPECTED", Align::right}});
    costs.row({"forced writes", count_text(counts.forced_writes), fmt::format("{:.3f}", each(counts.forced_writes)),
               expected ? std::to_string(expected->forced_writes) : "-"});
    costs.row({"messages", count_text(counts.messages), fmt::format("{:.3f}", each(counts.messages)), expected ? std::to_string(expected->messages) : "-"});
    costs.row({"syncs (grouped)", count_text(counts.syncs), fmt::format("{:.3f}", each(counts.syncs)), ""});
    costs.print();
    print(daemon);
    say("{}; {}; {} events received by the subscriber{}\n",
               !fault_free ? "counts not checked: some payments did not commit"
               : !expected ? "no expected counts: this protocol batches the decisions of many payments"
               : equal     ? "counts as expected"
                           : "COUNTS DIFFER FROM THE EXPECTED VALUES",
               !options.external.empty() ? "external balances not checked" : sums.empty() ? "balanced" : "NOT BALANCED: " + sums, count_text(heard.events),
               heard.gaps == 0 ? "" : ", which FELL BEHIND and missed events");
    if (!load.problem.empty()) context.message(load.problem);
}

void measure_commits(Context& context, client::OperatorClient& client, const BenchOptions& options, const std::string& run,
                     std::optional<pid_t> process) {
    const Machine here = machine(options.directory.empty() ? std::filesystem::temp_directory_path().string()
                                                           : std::filesystem::absolute(options.directory).string());
    std::vector<base::NodeId> participants;
    auto info = client.info();
    if (!context.take(info)) return;
    for (const auto& member : info->shape.members)
        if (info->shape.participates(member.node)) participants.push_back(member.node);
    workload::BenchTransfers accounts(participants, options.accounts, options.seed, "accounts");
    context.message(fmt::format("opening {} accounts per participant ...", count_text(options.accounts)));
    std::vector<base::NodeId> ledgers = participants;
    std::erase_if(ledgers, [&](base::NodeId node) { return info->shape.has_external_accounts(node); });
    auto opened = open_accounts(client, accounts, ledgers);
    if (!context.take(opened)) return;
    const std::string rules = "shadow\n" + std::string(risk::default_rules());
    if (options.risk && !context.take(client.risk().load(rules, {"bench", "benchmark", {}}, std::nullopt, false))) return;
    const std::uint64_t count = std::uint64_t{options.accounts} * participants.size();
    base::Result<AccountTotals> expected = AccountTotals{count, static_cast<std::int64_t>(count) * accounts.opening_minor()};
    if (!info->hosts.empty()) expected = account_totals(client, participants);  // The accounts may have existed, with other balances.
    if (!context.take(expected)) return;

    Counter counter;
    const auto subscription = client.watch(counter, 1);
    ClosedLoop loop(client, participants, options.accounts, options.clients, options.seed, run, options.payers);
    context.message(fmt::format("warming up for {:g} s, measuring for {:g} s ...", options.warm_up, options.seconds));
    if (options.warm_up > 0) {
        const LoadResult warm = loop.run(options.warm_up);
        if (warm.failed > 0) return context.fail(base::unavailable(warm.problem));
    }
    const auto before = settled_counts(client);
    if (!before) return context.fail(before.error());
    const Counter::Heard heard_before = counter.since({});
    const auto use = [&] { return process ? use_of_process(*process) : std::nullopt; };
    const auto use_before = use();
    const HistoryLagMeter lag(client);
    LoadResult load = loop.run(options.seconds);
    DaemonFigures daemon{lag.longest_ns(), {}};
    if (const auto use_after = use(); use_before && use_after && load.committed > 0) {
        const auto payments = static_cast<double>(load.committed);
        daemon.each_payment = {(use_after->processor_seconds - use_before->processor_seconds) / payments,
                               (use_after->bytes_written - use_before->bytes_written) / payments, use_after->peak_memory_bytes};
    }
    const auto after = settled_counts(client);
    if (!after) return context.fail(after.error());
    const std::string sums = options.external.empty() ? check_sums(*expected, account_totals(client, participants)) : "";
    if (load.committed == 0 && load.problem.empty() && !options.external.empty())
        load.problem = "no payment committed; check that the external accounts are reachable, and contain the accounts that --help describes";
    report(context, options, load, *after - *before, counter.since(heard_before), sums, here, daemon);
}

void bench_own_cluster(Context& context, const BenchOptions& options) {
    context.message(fmt::format("starting a cluster of {} participants ...", options.participants));
    if (const auto addresses = factory::parse_options(options.external); !context.take(addresses)) return;
    std::vector<std::string> arguments{"--participants", std::to_string(options.participants), "--protocol", options.protocol,
                                       "--faults", std::to_string(options.faults), "--trace", options.trace};
    for (const std::string& accounts : options.external) arguments.push_back("--accounts=" + accounts);
    auto own = OwnCluster::start(options.directory, arguments);
    if (context.take(own)) measure_commits(context, (*own)->client(), options, std::to_string(getpid()), (*own)->process());
}

void bench_running_cluster(Context& context, client::OperatorClient& client, const CLI::App& command, BenchOptions options) {
    for (const std::string name : {"--participants", "--protocol", "--faults", "--trace", "--dir", "--external", "--risk"})
        if (command.count(name) > 0)
            return context.fail(base::invalid_argument(name + " cannot be used with --cluster: a running cluster has its own settings"));
    const auto info = client.info();
    if (!context.take(info)) return;
    if (info->shape.environment == "production")
        return context.fail(base::failed_precondition("the benchmark opens accounts and makes payments, so it does not run in production"));
    const auto participates = [&](const auto& member) { return info->shape.participates(member.node); };
    options.participants = static_cast<int>(std::ranges::count_if(info->shape.members, participates));
    options.faults = static_cast<int>(std::ranges::count(info->nodes, true, &client::NodeStatus::coordinator)) / 2;
    options.protocol = info->shape.protocol.name;
    options.trace = info->trace;
    for (const auto& member : info->shape.members)
        if (!member.accounts.empty()) options.external.push_back(member.node.name() + "=" + member.accounts);
    measure_commits(context, client, options, std::to_string(now_ns() / 1000), std::nullopt);
}

}  // namespace

void add_bench_commit(CLI::App& bench, Context& context) {
    auto* command = bench.add_subcommand("commit", "measure throughput, latency, forced writes and messages on a live cluster");
    auto options = std::make_shared<BenchOptions>();
    command->add_option("--clients", options->clients, "the number of concurrent payments")->capture_default_str()->check(CLI::Range(1, 10'000));
    command->add_option("--seconds", options->seconds, "the duration of the measurement")->capture_default_str()->check(CLI::Range(0.1, 86400.0));
    command->add_option("--participants", options->participants, "the number of participants, 1 to 16; every payment involves all of "
                                                                 "them")
        ->capture_default_str()
        ->check(CLI::Range(1, 16));
    command->add_option("--protocol", options->protocol, "the commit protocol")->capture_default_str();
    command->add_option("--faults", options->faults, "the number of failures to tolerate, F, with 2F+1 acceptors or replicas")->check(CLI::Range(0, 2))->capture_default_str();
    command->add_option("--trace", options->trace, "the trace level")
        ->capture_default_str()
        ->check(CLI::IsMember({"off", "sampled", "all"}));
    command->add_option("--accounts", options->accounts, "the number of accounts per participant")
        ->capture_default_str()
        ->check(CLI::Range(2, 999'999));
    command->add_option("--external", options->external, "give a participant external accounts, which must already contain funded EUR "
                                                         "accounts named NODE-000001 and so on; repeat it for each participant")
        ->type_name("NODE=URI");
    command->add_option("--payers", options->payers, "debit only this many accounts; 1 models a payroll (default: all accounts)")
        ->type_name("N")
        ->check(CLI::Range(1, 999'999));
    command->add_flag("--risk", options->risk, "assess every payment with the default risk rules, in shadow mode");
    command->add_option("--warm-up", options->warm_up, "the warm-up time in seconds")->capture_default_str()->check(CLI::Range(0.0, 3600.0));
    command
        ->add_option("--dir", options->directory, "the directory for the databases, on the file system to measure (default: the "
                                                  "temporary directory)")
        ->type_name("DIR");
    command->add_option("--seed", options->seed, "the random seed")->capture_default_str();
    command->footer(
        "Each payment debits one account and credits one at every other participant. Exit code 1: a total or count is wrong.\n"
        "The rate omits the payments that finish after the end. A few seconds show a peak; for the sustained rate, use --warm-up 50 --seconds 40.\n"
        "The daemon's figures (`daemon` in JSON) are the longest lag of its history, its processor time, the bytes of its write calls and its peak memory.\n"
        "With --cluster, it measures that running cluster and leaves its accounts and payments there.");
    command->callback([&context, command, options] {
        if (!context.saved_name.empty()) return context.fail(base::invalid_argument("--context: to measure a running cluster, use --cluster"));
        if (context.cluster_file.empty()) return bench_own_cluster(context, *options);
        context.connected(bench_running_cluster, *command, *options);
    });
}

}  // namespace indoubt::cli
