// SPDX-License-Identifier: GPL-3.0-or-later
// The descriptions of alert rules that the parts of the Alerts tab share. GUI thread.
#pragma once
#include <QString>

#include "alerts/rules/rule.h"
#include "feed/stream/place.h"
#include "ui/widgets/cells_model.h"

namespace indoubt::console::watch {

QString spanText(std::int64_t seconds);           // "5 min", "1 h"
QString limitText(const rules::Rule& rule);       // "over 20% refused within 5 min"
QString channelName(rules::ChannelKind channel);  // "Webhook"
QString severityName(rules::Severity severity);
widgets::Cell severityCell(rules::Severity severity);
QString alertTitle(const std::string& name);  // "A node is down: B" for "node-down.B"; a user's rule keeps its name
// says what evaluates the rules and for how long; a bundled cluster stops with its window
QString whoWatches(const feed::Context& context);

}  // namespace indoubt::console::watch
