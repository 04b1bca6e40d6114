// SPDX-License-Identifier: GPL-3.0-or-later
// The options of a webhook that `subscription` and `publish` share.
#pragma once
#include <array>
#include <string>

#include "cli/feed/feed_commands.h"
#include "messaging/outbox/subscription.h"
#include "messaging/outbox/webhook_options.h"

namespace indoubt::cli {

// `defaults` describes the number of parallel requests without the option.
inline std::array<CLI::Option*, 2> add_webhook_flags(CLI::App& command, outbox::Webhook& webhook, const std::string& defaults) {
    return {
        command
            .add_option("--parallel", webhook.parallel, "post up to N events at once, each payment's in order (default: " + defaults + ")")
            ->type_name("N")
            ->check(CLI::Range(1U, outbox::parallel_max)),
        command
            .add_option("--content-type", webhook.content_type, "application/json, or application/cloudevents+json for a CloudEvents SDK")
            ->type_name("TYPE")};
}

}  // namespace indoubt::cli
