// SPDX-License-Identifier: GPL-3.0-or-later
// indoubtctl publish
#include <unistd.h>

#include <csignal>

#include "cli/feed/broker_options.h"
#include "cli/feed/feed_commands.h"
#include "cli/feed/webhook_flags.h"
#include "client/api/feed_calls.h"
#include "messaging/brokers/sink.h"
#include "messaging/delivery/publisher.h"
#include "messaging/delivery/webhook_sink.h"

namespace indoubt::cli {
namespace {

struct PublishArguments {
    std::string subscription, address, secret_file;
    brokers::CredentialFiles files;
    outbox::Webhook webhook;  // only its options
    bool once = false;
};

// Escapes the characters that a terminal would obey.
class TerminalSink final : public brokers::Sink {
  public:
    base::Result<> send(std::span<const outbox::Event>& events, const brokers::WhileWaiting&) override {
        try {
            for (; !events.empty(); events = events.subspan(1)) say_json(events.front().json);
        } catch (const std::system_error& error) {
            return base::failed_precondition(msg("cannot write to standard output: %1", error.code().message()));
        }
        return base::Ok{};
    }
};

constexpr unsigned publisher_stop_timeout_s = 10;
std::atomic<int> publisher_stop_signal{0};

// The first signal lets the current batch finish. It is raised again if a library call blocks, and then ends the process.
void install_publisher_signals() {
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGALRM, [](int) { std::raise(publisher_stop_signal); });
    for (const int number : {SIGINT, SIGTERM}) {
        std::signal(number, [](int received) {
            publisher_stop_signal = received;
            std::signal(received, SIG_DFL);
            ::alarm(publisher_stop_timeout_s);
        });
    }
}

struct Destination {
    std::function<delivery::OpenedSink()> open;
    bool is_remote = true;
    std::size_t batch_events = outbox::batch_events_max;
};

base::Result<Destination> broker_destination(const PublishArguments& arguments) {
    const auto address = brokers::parse_address(arguments.address);
    if (!address) return address.error();
    if (!arguments.secret_file.empty()) return base::invalid_argument(msg("--secret-file applies only to a webhook"));
    if (arguments.webhook != outbox::Webhook()) return base::invalid_argument(msg("--parallel and --content-type apply only to a webhook"));
    if (address->kind == brokers::Kind::amqp && address->exchange.empty() == address->queue.empty())
        return base::invalid_argument(msg("the broker address needs either ?exchange=NAME or ?queue=NAME"));
    const auto credentials = brokers::load_credentials(*address, arguments.files);
    if (!credentials) return credentials.error();
    const bool is_remote = address->kind != brokers::Kind::json_lines;
    const auto open = [=]() -> brokers::OpenedSink {
        if (!is_remote && is_terminal(stdout)) return {std::make_unique<TerminalSink>()};
        return brokers::open_sink(*address, *credentials);
    };
    return Destination{open, is_remote};
}

base::Result<Destination> webhook_destination(const PublishArguments& arguments) {
    const brokers::CredentialFiles& files = arguments.files;
    if (arguments.secret_file.empty() || !files.password.empty())
        return base::invalid_argument(msg("a webhook needs --secret-file, and takes no --password-file"));
    const auto secret = delivery::read_webhook_secret(arguments.secret_file);
    if (!secret) return secret.error();
    const outbox::Webhook webhook{arguments.address, *secret, arguments.webhook.parallel, arguments.webhook.content_type};
    if (const auto valid = delivery::check_webhook(webhook); !valid) return valid.error();
    if (const auto usable = brokers::check_certificate_files(files, delivery::webhook_origin(webhook.url).starts_with("https")); !usable)
        return usable.error();
    const auto open = [webhook, files] { return delivery::open_webhook_sink(webhook, {files.ca, files.certificate, files.key}); };
    return Destination{open, true, delivery::webhook_batch_events(webhook)};
}

void run_publish(Context& context, const PublishArguments& arguments) {
    if (arguments.subscription.empty()) return context.fail(base::invalid_argument(msg("the name of a subscription is required")));
    if (arguments.address == "-") context.json = false;  // Standard output carries only events.
    const auto destination = delivery::is_webhook_url(arguments.address) ? webhook_destination(arguments) : broker_destination(arguments);
    if (!context.take(destination)) return;
    const bool is_remote = destination->is_remote;
    context.json = context.json && is_remote;
    auto* cluster = context.client();
    if (!cluster) return;

    const client::FeedRequest request{
        .subscription = arguments.subscription, .follow = !arguments.once, .limit = destination->batch_events};
    const auto log = [](const Text& text) { tell("indoubtctl: {}\n", text); };
    install_publisher_signals();
    delivery::Publisher publisher({arguments.subscription, arguments.once, is_remote, destination->open, log,
                                   std::bind_front(&client::FeedCalls::read, &cluster->feed(), request),
                                   std::bind_front(&client::FeedCalls::acknowledge, &cluster->feed()), destination->batch_events},
                                  publisher_stop_signal);
    const auto result = publisher.run();
    if (arguments.once) context.ended_by = publisher_stop_signal;

    if (!result && publisher.sink_failed()) {  // Context::fail would add advice about the cluster's address or token.
        log(result.error().message);
        if (context.json) context.print({{"error", error_json(result.error())}});
        context.exit_code = is_remote && result.error().code != base::ErrorCode::unavailable ? exit_bad_input : exit_failed;
    } else if (!result) {
        context.fail(result.error());
    } else if (context.json) {
        context.print({{"subscription", arguments.subscription}, {"published", publisher.published()}});
    } else if (is_remote) {
        say("Published {} {}.\n", publisher.published(), publisher.published() == 1 ? "event" : "events");
    }
}

}  // namespace

void add_publish_command(CLI::App& app, Context& context) {
    auto arguments = std::make_shared<PublishArguments>();
    auto* command = app.add_subcommand("publish", "send a subscription's events to a webhook, Kafka, RabbitMQ, Redis or standard output");
    command->add_option("subscription", arguments->subscription, "the name of the subscription")->required()->type_name("NAME");
    command->add_option("--to", arguments->address, "a webhook's URL, a broker's address, or - for JSON lines on standard output")
        ->required()
        ->type_name("ADDRESS");
    command->add_flag("--once", arguments->once, "exit after the existing events, or at the first error (default: follow and retry)");
    command->add_option("--secret-file", arguments->secret_file, "a file with the secret that signs a webhook's requests")
        ->type_name("FILE");
    add_webhook_flags(*command, arguments->webhook, "1");
    add_broker_options(*command, arguments->files);
    command->footer(
        "Addresses (kafkas:// and amqps:// use TLS):\n"
        "  https://HOST[:PORT]/PATH, or http:// on this machine\n"
        "  kafka://[USER@]HOST[:PORT][,HOST...]/TOPIC[?sasl=plain|scram-sha-256|scram-sha-512]\n"
        "  amqp://[USER@]HOST[:PORT][,HOST...][/VHOST]?exchange=NAME, or ?queue=NAME\n"
        "  redis://[USER@]HOST[:PORT]/STREAM[?db=NUMBER][&replicas=NUMBER]\n"
        "An event can be delivered more than once, always with the same id.\n"
        "Exit codes: 0 finished or stopped, 1 delivery failed, 2 invalid input or credentials.");
    command->callback([&context, arguments] { run_publish(context, *arguments); });
}

}  // namespace indoubt::cli
