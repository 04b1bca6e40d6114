// SPDX-License-Identifier: GPL-3.0-or-later
// What every command shares: where to connect, how to print, which exit code. One thread.
#pragma once
#include <CLI/CLI.hpp>
#include <functional>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "base/csv_writer.h"
#include "base/doubt.h"
#include "client/api/operator_client.h"
#include "cli/common/report_file.h"
#include "cli/common/say.h"

template <>
struct nlohmann::adl_serializer<indoubt::Text> {
    static void to_json(auto& json, const indoubt::Text& text) { json = text.english(); }
};

namespace indoubt::cli {

using Json = nlohmann::ordered_json;

enum ExitCode : int { exit_ok = 0, exit_failed = 1, exit_bad_input = 2 };

// The "error" object of a JSON document: status code, reason code and message.
Json error_json(const base::Error& error);

class Context {
  public:
    // Set by the global options.
    std::vector<std::string> connect;
    std::string cluster_file, token_file, actor, saved_name;
    bool json = false, accepts_invitation = false;
    std::vector<std::string> words;  // the whole command line, to be repeated in advice
    base::CsvStyle csv_style;        // set by --spreadsheet
    bool raw_csv = false;
    base::Answered answered;  // by the options of add_doubt_options()
    std::optional<ReportFile> list_file;  // of a list's --output; fail() discards it

    // A file is protected for spreadsheets, unless --raw is given. Standard output is plain, unless --spreadsheet is given.
    base::CsvStyle csv_style_for(bool is_file) const { return {csv_style.spreadsheet || (is_file && !raw_csv), csv_style.decimal_comma}; }

    int exit_code = exit_ok;
    int ended_by = 0;  // a signal that was heard and obeyed: the program still ends by it, so that a script around it ends too

    // Connects at the first call. Null: told the user why, and set the exit code.
    client::OperatorClient* client();

    // Connects, and then runs command(context, client, arguments...).
    template <class Command, class... Arguments>
    void connected(const Command& command, Arguments&&... arguments) {
        if (auto* found = client()) command(*this, *found, arguments...);
    }

    // As client(), for a command that can do without: an error instead of words.
    base::Result<client::OperatorClient*> client_if_any();

    // What the options name, else the environment, else the current context; empty: the cluster that runs here.
    base::Result<std::vector<client::Connection>> targets(bool with_current_context = true) const;
    // Makes business dates follow the cluster's time zone. `works_offline` accepts a cluster that does not answer. False after fail().
    bool use_cluster_time_zone(bool works_offline = false);

    // Tells the user (stderr; with --json also {"error": ...} on stdout) and sets the exit code: 1 where the cluster's state forbids
    // what was asked, 2 for anything the caller has to change.
    void fail(const base::Error& error, const Json& details = Json::object());  // `details` are added to the error object.
    void fail_expectation() { exit_code = exit_failed; }  // the answer is printed; it is not the one hoped for
    void note_gap(const std::string& text);               // The same as message(), for what an export lacks. It fails the command.
    void message(const std::string& text) const;          // stderr; an empty text is none

    // Whether it holds a value; false after fail().
    template <class T>
    bool take(const base::Result<T>& result) {
        if (!result) fail(result.error());
        return result.ok();
    }

    // Sets `node` if `name` is not empty. False after fail().
    bool take_node(const std::string& name, std::optional<base::NodeId>& node);

    // With --json the one document; the human form is printed by the command itself.
    void print(const Json& document) const;
    // The same with a list that is too long for memory: `list` names it, and it is empty in the document. `each` hands over one after another.
    // It may add members after the list to the document. If it returns false, the rest of the document is not printed.
    using Each = std::function<bool(const std::function<void(const Json&)>&)>;
    void print_long(const Json& document, const std::string& list, const Each& each) const;

    // Unless the caller named one: unique per intent.
    static std::string new_key();

  private:
    void tell_of_others() const;
    std::unique_ptr<client::OperatorClient> m_client;
    bool m_has_time_zone = false;
};

// The current UTC time.
std::int64_t now_ns();
// The cluster's, by which its events are dated: ahead of ours after a clock was set back.
std::int64_t now_ns_of(client::OperatorClient& client);

// A command that only holds others, one of which must be given.
CLI::App* add_group(CLI::App& parent, const std::string& name, const std::string& help);

// One function per group of commands; each adds its subcommands.
void add_payment_commands(CLI::App& app, Context& context);      // submit, import
void add_traffic(CLI::App& app, Context& context);               // traffic
void add_cancel_command(CLI::App& app, Context& context);        // payment cancel; after add_story_commands()
void add_transaction_commands(CLI::App& app, Context& context);  // tx ...
void add_type_commands(CLI::App& app, Context& context);         // type ...
void add_scheduled_commands(CLI::App& app, Context& context);       // scheduled ...
void add_node_commands(CLI::App& app, Context& context);         // node ..., fault ...
void add_context_commands(CLI::App& app, Context& context);      // context ...
void add_audit_command(CLI::App& app, Context& context);         // audit
void add_person_commands(CLI::App& app, Context& context);       // user ...
void add_status_command(CLI::App& app, Context& context);
void add_alerts_command(CLI::App& app, Context& context);        // alerts
void add_rule_commands(CLI::App& app, Context& context);         // alert-rule ..., channel ...
void add_report_commands(CLI::App& app, Context& context);       // report ...
void add_event_commands(CLI::App& app, Context& context);        // events
void add_log_commands(CLI::App& app, Context& context);          // log ...
void add_backup_commands(CLI::App& app, Context& context);       // backup, restore
void add_recovery_commands(CLI::App& app, Context& context);     // recovery ...
void add_account_commands(CLI::App& app, Context& context);      // account ...
void add_settle_commands(CLI::App& app, Context& context);       // settle ...
void add_database_commands(CLI::App& app, Context& context);     // database ...
void add_branch_commands(CLI::App& app, Context& context);       // branches ...
void add_simulate_command(CLI::App& app, Context& context);      // simulate
void add_lesson_commands(CLI::App& app, Context& context);       // lesson ...
void add_cost_command(CLI::App& app, Context& context);          // cost
void add_ready_command(CLI::App& app, Context& context);         // commit-probability
void add_explore_command(CLI::App& app, Context& context);       // explore
void add_bench_commands(CLI::App& app, Context& context);        // bench ...
void add_import(CLI::App& app, Context& context);                // import
void add_compensate(CLI::App* tx, Context& context);             // tx compensate
void add_account_locks(CLI::App& account, Context& context);     // account locks
void add_manual_commands(CLI::App& program, Context& context);   // help, version, manual, completion; after all others

}  // namespace indoubt::cli
