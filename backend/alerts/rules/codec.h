// SPDX-License-Identifier: GPL-3.0-or-later
// Converts alert rules to and from API messages. Decoding does not validate a rule; call valid() for that.
#pragma once
#include "alerts/rules/rule.h"
#include "alerts/rules/silence.h"
#include "indoubt/v1/rules.pb.h"

namespace indoubt::rules {

void to_message(const Rule& rule, v1::AlertRule& out);
base::Result<Rule> from_message(const v1::AlertRule& message);  // fails on an unknown channel
void to_message(const ChannelSettings& channels, v1::AlertWays& out);
ChannelSettings from_message(const v1::AlertWays& message);
void to_message(const ChannelsChange& change, v1::SetRuleRequest& out);
base::Result<ChannelsChange> channels_change(const v1::SetRuleRequest& request);
void to_message(const Silence& silence, v1::AlertSilence& out);
Silence from_message(const v1::AlertSilence& message);
void to_message(const Acknowledgement& acknowledgement, v1::AlertAcknowledgement& out);
Acknowledgement from_message(const v1::AlertAcknowledgement& message);

}  // namespace indoubt::rules
