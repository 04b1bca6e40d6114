// SPDX-License-Identifier: GPL-3.0-or-later
// What the parts of the page Rules share: a rule in words. GUI thread.
#pragma once
#include <QString>

#include "alerts/rules/rule.h"
#include "feed/stream/place.h"

namespace indoubt::console::watch {

QString spanText(std::int64_t seconds);           // "5 min", "1 h"
QString limitText(const rules::Rule& rule);       // "over 20% refused within 5 min"
QString channelName(rules::ChannelKind channel);  // "Webhook"
QString severityName(rules::Severity severity);
QString whoWatches(const feed::Context& context);  // and for how long: the console's own cluster ends with its window

}  // namespace indoubt::console::watch
