// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/help/examples.h"

#include <map>
#include <string>

namespace indoubt::cli {

namespace {

// By the command they belong to, without the program's name; tests/cli/help_test.cpp holds them to the commands there are.
const std::map<std::string, std::string>& examples() {
    static const std::map<std::string, std::string> lines{
        {"account", "account list --filter Velo"},
        {"account history", "account history DE37900000010000471108"},
        {"account list", "account list --filter EUR --at 00:00"},
        {"account locks", "account locks"},
        {"account open", "account open 0001234567 --bank CHASUS33 --currency USD --holder 'Ann Able' --node B"},
        {"account close", "account close W-1 --to NL36KSTL0000471300 --reason moved"},
        {"account freeze", "account freeze W-1 --reason 'court order 17'"},
        {"account set", "account set 0001234567 --bank CHASUS33 --reason 'confirmed with the debtor'"},
        {"account unfreeze", "account unfreeze W-1 --reason 'court order lifted'"},
        {"account show", "account show DE37900000010000471108"},
        {"alert-rule", "alert-rule list"},
        {"alert-rule add", "alert-rule add 'High abort rate' --when 'refused>20%' --within 5m --filter account:471108 --notify mail"},
        {"alert-rule list", "alert-rule list --json"},
        {"alert-rule remove", "alert-rule remove 'High abort rate'"},
        {"alert-rule suggest", "alert-rule suggest"},
        {"alert-rule try", "alert-rule try --when 'refused>20%' --within 5m --since 2026-11-20"},
        {"alerts", "alerts --json"},
        {"audit", "audit --filter 'by:ana at:09:00..09:15'"},
        {"backup", "backup /srv/backup/monday"},
        {"bench", "bench commit --clients 32 --seconds 10"},
        {"bench commit", "bench commit --clients 32 --seconds 10 --participants 3 --dir /var/tmp"},
        {"bench log", "bench log --events 1000000"},
        {"branches", "branches list"},
        {"branches check", "branches check --warn 1m --older 5m"},
        {"branches dismiss", "branches dismiss 4c1e --reason 'the order was entered again'"},
        {"branches history", "branches history 4c1e"},
        {"branches list", "branches list --decisions /srv/app/ObjectStore"},
        {"branches resolve", "branches resolve 4c1e --commit --reason 'the shop has the order'"},
        {"branches show", "branches show 4c1e"},
        {"channel", "channel list"},
        {"channel list", "channel list --json"},
        {"channel set", "channel set --mail ops@example.org"},
        {"channel test", "channel test mail"},
        {"cluster", "cluster demo"},
        {"cluster check", "cluster check --cluster pay/cluster.json"},
        {"cluster demo", "cluster demo"},
        {"cluster init", "cluster init pay --host h1=10.0.0.1 --host h2=10.0.0.2 --host h3=10.0.0.3 --etcd"},
        {"cluster renew", "cluster renew pay --days 90"},
        {"completion", "completion bash"},
        {"cost", "cost --protocol paxos-commit --participants 5 --faults 1"},
        {"database", "database add shop postgresql://ops@db1.example.org/shop"},
        {"database add", "database add pg-prod-01 'postgresql://ops@db1.example.org/shop?sslmode=verify-full'"},
        {"database decisions", "database decisions ./ObjectStore --copied-at 09:15"},
        {"database drill", "database drill"},
        {"database list", "database list --json"},
        {"database remove", "database remove shop"},
        {"events", "events --follow --filter 'node:T kind:decide'"},
        {"explore", "explore --protocol 2pc-pa --participants 2 --crashes 1 --restarts 1"},
        {"fault", "fault add crash after force COMMIT at T"},
        {"fault add", "fault add crash after force COMMIT at T"},
        {"fault clear", "fault clear 1"},
        {"fault list", "fault list --json"},
        {"import", "import payroll.csv --check"},
        {"lesson", "lesson list"},
        {"lesson export", "lesson export coordinator-crash --output homework.html --language zh_CN"},
        {"lesson list", "lesson list --json"},
        {"lesson run", "lesson run coordinator-crash"},
        {"log", "log verify"},
        {"log verify", "log verify --json"},
        {"manual", "manual indoubt-filter"},
        {"node", "node list"},
        {"node crash", "node crash B"},
        {"node kill-host", "node kill-host B"},
        {"node list", "node list --json"},
        {"node pause", "node pause B"},
        {"node restart", "node restart T"},
        {"node resume", "node resume B"},
        {"node start", "node start B"},
        {"node stop", "node stop B"},
        {"participant", "participant check grpc://127.0.0.1:50051"},
        {"participant check", "participant check grpc://127.0.0.1:50051 --from alice --to bob --restart-prompt"},
        {"publish", "publish books --to 'amqps://app@mq.example.com?exchange=payments' --password-file mq.password"},
        {"ready", "ready --participants 5 --ready 0.9"},
        {"report", "report payment INV-2042 --output INV-2042.html"},
        {"report incident", "report incident --since 00:00 --output incident.html"},
        {"report list", "report list --since 00:00"},
        {"report payment", "report payment INV-2042 --output INV-2042.html"},
        {"report shift", "report shift --hours 8"},
        {"restore", "restore /srv/backup/monday --data /srv/indoubt-copy"},
        {"scheduled", "scheduled list"},
        {"scheduled cancel", "scheduled cancel RENT-01 --reason 'the lease has ended'"},
        {"scheduled list", "scheduled list --filter 'due<2d'"},
        {"scheduled show", "scheduled show RENT-01"},
        {"settle", "settle positions"},
        {"settle agent", "settle agent C"},
        {"settle cap", "settle cap A 40000.00"},
        {"settle close", "settle close"},
        {"settle credit", "settle credit A 500.00 --reason 'pledged bonds'"},
        {"settle fund", "settle fund A 50000.00"},
        {"settle guarantee", "settle guarantee 40000.00"},
        {"settle positions", "settle positions --json"},
        {"settle repay", "settle repay A 120.00"},
        {"settle run", "settle run"},
        {"settle stop", "settle stop A"},
        {"simulate", "simulate --seed 17 --trace events.txt"},
        {"submit", "submit --from DE37900000010000471108 --to LU289990000000471200 --amount 120.00 --reference INV-2042"},
        {"traffic", "traffic --rate 50 --seconds 60"},
        {"type", "type list"},
        {"type list", "type list --json"},
        {"type load", "type load types.txt --reason 'add a payroll fee'"},
        {"tx", "tx list --filter is:stuck"},
        {"tx abort", "tx abort INV-2042 --reason 'the customer called' --ticket CASE-7"},
        {"tx approve", "tx approve INV-2042 --reason 'compared with the bank'"},
        {"tx claim", "tx claim INV-2042"},
        {"tx compensate", "tx compensate INV-2042 --reason 'T had decided COMMIT' --ticket CASE-8"},
        {"tx decline", "tx decline INV-2042 --reason 'T will be up in ten minutes'"},
        {"tx deliver", "tx deliver INV-2042 --reason 'T is down, A has logged COMMIT'"},
        {"tx forget", "tx forget INV-2042 --branch B --reason 'compared with T'"},
        {"tx list", "tx list --filter 'is:stuck age>30s node:B'"},
        {"tx note", "tx note INV-2042 'called the customer back' --ticket CASE-7"},
        {"tx refuse", "tx refuse INV-2042 --branch C --reason 'T is down, C has not voted'"},
        {"tx release", "tx release INV-2042 --reason 'end of shift'"},
        {"tx resolve", "tx resolve INV-2042 --rollback --branch B --reason 'T is lost' --ticket CASE-8"},
        {"tx retry", "tx retry INV-2042"},
        {"tx show", "tx show INV-2042"},
        {"tx advise", "tx advise INV-2042"},
        {"tx timeline", "tx timeline INV-2042"},
        {"user", "user add 'Ben Roth' --permissions act,approve --token-file ben.token"},
        {"user add", "user add 'Ben Roth' --permissions act,approve --token-file ben.token"},
        {"user approval-threshold", "user approval-threshold 1000EUR"},
        {"user list", "user list --json"},
        {"user remove", "user remove 'Ben Roth'"},
        {"user rotate-token", "user rotate-token 'Ben Roth' --token-file ben-2.token"},
        {"user set", "user set 'Ben Roth' --permissions approve"},
    };
    return lines;
}

void add_to(CLI::App& command, const std::string& path) {
    const auto found = examples().find(path);
    const std::string before = command.get_footer();
    if (found != examples().end()) command.footer("Example:\n  indoubtctl " + found->second + (before.empty() ? "" : "\n\n" + before));
    for (CLI::App* one : command.get_subcommands([](const CLI::App*) { return true; })) add_to(*one, path + " " + one->get_name());
}

}  // namespace

void add_examples(CLI::App& program) {
    for (CLI::App* one : program.get_subcommands([](const CLI::App*) { return true; })) add_to(*one, one->get_name());
}

}  // namespace indoubt::cli
