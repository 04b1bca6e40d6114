// SPDX-License-Identifier: GPL-3.0-or-later
// indoubtctl consume
#include <csignal>

#include "base/limits.h"
#include "cli/common/confirm.h"
#include "cli/feed/broker_options.h"
#include "cli/feed/dead_letters.h"
#include "cli/feed/feed_commands.h"
#include "cli/feed/intake.h"

namespace indoubt::cli {
namespace {

struct ConsumeArguments {
    std::string address, dead_letters;
    brokers::CredentialFiles files;
};

void run_consume(Context& context, const ConsumeArguments& arguments) {
    const auto address = brokers::parse_address(arguments.address);
    if (!context.take(address)) return;
    if (address->kind != brokers::Kind::amqp || address->queue.empty() || !address->exchange.empty())
        return context.fail(base::invalid_argument(msg("--from must name a RabbitMQ queue, such as amqp://app@host?queue=requests")));
    const auto credentials = brokers::load_credentials(*address, arguments.files);
    if (!context.take(credentials)) return;
    auto* cluster = context.client();
    // An empty batch checks the cluster and the user's permission before any message is taken from the queue.
    if (!cluster || !context.take(cluster->enqueue({}, {}))) return;

    std::signal(SIGPIPE, SIG_IGN);
    stop_on_signal();
    // The extra byte lets the service see that a truncated message was too large.
    const brokers::ConsumerLimits limits{base::limits::queue_batch_messages_max, base::limits::queue_message_bytes_max + 1};
    Intake intake(*cluster, arguments.dead_letters.empty() ? default_dead_letter_file().string() : arguments.dead_letters);
    const auto result = intake.run([&] { return brokers::open_amqp_consumer(*address, *credentials, limits); });
    const auto& [stored, duplicates, dead_letters] = intake.totals();
    if (!result)
        context.fail(base::invalid_argument(result.error().message));
    else if (context.json)
        context.print({{"stored", stored}, {"duplicates", duplicates}, {"dead_letters", dead_letters}});
    else
        say("Requests stored: {}, duplicates: {}, dead letters: {}\n", stored, duplicates, dead_letters);
}

}  // namespace

void add_consume_command(CLI::App& app, Context& context) {
    auto arguments = std::make_shared<ConsumeArguments>();
    auto* command = app.add_subcommand("consume", "take payment requests from a RabbitMQ queue until stopped");
    command->add_option("--from", arguments->address, "the address of the queue")->required()->type_name("ADDRESS");
    add_broker_options(*command, arguments->files);
    command
        ->add_option("--dead-letters", arguments->dead_letters,
                     "append unreadable requests to this file (default: ~/.local/state/indoubt/dead-letters.jsonl)")
        ->type_name("FILE");
    command->footer(
        "Address (amqps:// uses TLS): amqp://[USER@]HOST[:PORT][,HOST...][/VHOST]?queue=NAME\n"
        "Each request is answered by a payment.committed or request.refused event. A rejection is final.\n"
        "Unreadable requests are recorded, and then go to the queue's dead-letter exchange, if it has one.");
    command->callback([&context, arguments] { run_consume(context, *arguments); });
}

}  // namespace indoubt::cli
