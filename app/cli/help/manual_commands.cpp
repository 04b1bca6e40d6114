// SPDX-License-Identifier: GPL-3.0-or-later
// help, version, manual, completion: what the programs say about themselves.
#include <unistd.h>

#include "base/bounded_read.h"
#include "base/version.h"
#include "cli/common/context.h"
#include "cli/common/say.h"
#include "cli/help/completion.h"
#include "cli/help/man_page.h"

namespace indoubt::cli {

namespace {

struct ManualOptions {
    std::string page = "indoubtctl", shell, program;
    std::vector<std::string> command;
};

void collect(const CLI::App& app, const std::string& path, std::vector<HelpText>& helps) {
    // App::help() would describe the selected subcommand, which is this one.
    helps.push_back(read_help(app.get_formatter()->make_help(&app, "indoubtctl" + path, CLI::AppFormatMode::Normal)));
    helps.back().path = path;
    for (const CLI::App* one : app.get_subcommands([](const CLI::App*) { return true; }))
        collect(*one, path + " " + one->get_name(), helps);
}

// This program's help comes from its registered commands. Another program's help is read from stdin.
base::Result<std::vector<HelpText>> helps_of(const CLI::App& program, const std::string& name) {
    constexpr std::size_t help_bytes_max = std::size_t{1} << 20;
    std::vector<HelpText> helps;
    if (name == "indoubtctl") {
        collect(program, "", helps);
    } else if (name != "indoubt-filter") {
        const auto help = base::read_to_end(STDIN_FILENO, "standard input", help_bytes_max);
        if (!help) return help.error();
        helps.push_back(read_help(*help));
    }
    return helps;
}

std::vector<std::string> others_of(const std::string& page) {
    std::vector<std::string> others;
    for (const char* one : {"indoubt(1)", "indoubtctl(1)", "indoubtd(1)", "indoubt-filter(7)"})
        if (!std::string(one).starts_with(page + "(")) others.emplace_back(one);
    return others;
}

void print_help(const CLI::App& program, Context& context, const std::vector<std::string>& words) {
    const CLI::App* command = &program;
    std::string path = program.get_name();
    for (const std::string& word : words) {
        const auto found = command->get_subcommands([&](const CLI::App* one) { return one->get_name() == word; });
        if (found.empty())
            return context.fail(base::invalid_argument(path + " has no command \"" + word + "\"; run `" + path + " --help`"));
        command = found.front();
        path += " " + word;
    }
    const std::string text = command->get_formatter()->make_help(command, path, CLI::AppFormatMode::Normal);
    if (context.json) return context.print({{"command", path}, {"text", text}});
    say("{}", Document{text});
}

}  // namespace

void add_manual_commands(CLI::App& program, Context& context) {
    auto options = std::make_shared<ManualOptions>();
    const CLI::IsMember programs({"indoubtctl", "indoubtd", "indoubt"});

    auto* help = program.add_subcommand("help", "show the help of a command, or list all commands");
    help->add_option("command", options->command, "the words of a command, such as tx resolve")->type_name("WORD");
    help->callback([&program, &context, options] { print_help(program, context, options->command); });
    program.add_subcommand("version", "print the version")->callback([&context] {
        if (context.json) return context.print({{"version", base::version_text()}});
        say("{} {}\n", "indoubtctl", base::version_text());
    });

    auto* manual = program.add_subcommand("manual", "print a man page in roff format");
    manual->add_option("page", options->page, "the page; for indoubtd and indoubt, pipe their --help output to stdin")
        ->type_name("PAGE")
        ->check(CLI::IsMember({"indoubtctl", "indoubtd", "indoubt", "indoubt-filter"}))
        ->capture_default_str();
    manual->callback([&program, &context, options] {
        const auto helps = helps_of(program, options->page);
        if (!context.take(helps)) return;
        const std::string text =
            options->page == "indoubt-filter" ? filter_man_page() : man_page(options->page, *helps, others_of(options->page));
        if (context.json) return context.print({{"page", options->page}, {"text", text}});
        say("{}", Document{text});
    });

    auto* complete = program.add_subcommand("completion", "print a shell completion script");
    complete->add_option("shell", options->shell, "bash, zsh or fish")
        ->type_name("SHELL")
        ->required()
        ->check(CLI::IsMember({"bash", "zsh", "fish"}));
    options->program = "indoubtctl";
    complete->add_option("--program", options->program, "the program; for indoubtd and indoubt, pipe their --help output to stdin")
        ->type_name("NAME")
        ->check(programs)
        ->capture_default_str();
    complete->callback([&program, &context, options] {
        const auto helps = helps_of(program, options->program);
        if (!context.take(helps)) return;
        const std::string text = completion(options->shell, options->program, *helps);
        if (context.json) return context.print({{"shell", options->shell}, {"text", text}});
        say("{}", Document{text});
    });
}

}  // namespace indoubt::cli
