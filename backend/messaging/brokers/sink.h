// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the sinks of message brokers.
#pragma once
#include "messaging/brokers/address.h"
#include "messaging/delivery/sink.h"

namespace indoubt::brokers {

using delivery::OpenedSink;
using delivery::Sink;
using delivery::WhileWaiting;

OpenedSink open_amqp_sink(const Address& address, const Credentials& credentials);
OpenedSink open_kafka_sink(const Address& address, const Credentials& credentials);
OpenedSink open_redis_sink(const Address& address, const Credentials& credentials);
OpenedSink open_lines_sink();  // on standard output

inline OpenedSink open_sink(const Address& address, const Credentials& credentials) {
    switch (address.kind) {
        case Kind::amqp:
            return open_amqp_sink(address, credentials);
        case Kind::kafka:
            return open_kafka_sink(address, credentials);
        case Kind::redis:
            return open_redis_sink(address, credentials);
        case Kind::json_lines:
            break;
    }
    return open_lines_sink();
}

}  // namespace indoubt::brokers
