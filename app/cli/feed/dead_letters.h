// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a copy of each invalid request, because RabbitMQ drops a rejected message if its queue has no dead-letter exchange.
#pragma once
#include <filesystem>

#include "messaging/brokers/amqp_consumer.h"

namespace indoubt::cli {

std::filesystem::path default_dead_letter_file();
// Appends one line of JSON, and returns when it is on disk.
base::Result<> record_dead_letter(const std::filesystem::path& file, const brokers::Delivery& message, const Text& reason);

}  // namespace indoubt::cli
