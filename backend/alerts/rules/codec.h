// SPDX-License-Identifier: GPL-3.0-or-later
// Rules as the service and its clients send them. What comes is read as it is: valid() judges it.
#pragma once
#include "alerts/rules/rule.h"
#include "alerts/rules/silence.h"
#include "indoubt/v1/rules.pb.h"

namespace indoubt::rules {

void to_message(const Rule& rule, v1::AlertRule& out);
base::Result<Rule> from_message(const v1::AlertRule& message);  // an error: a channel that this program does not know
void to_message(const ChannelSettings& channels, v1::AlertWays& out);
ChannelSettings from_message(const v1::AlertWays& message);
void to_message(const ChannelsChange& change, v1::SetRuleRequest& out);
base::Result<ChannelsChange> channels_change(const v1::SetRuleRequest& request);
void to_message(const Silence& silence, v1::AlertSilence& out);
Silence from_message(const v1::AlertSilence& message);
void to_message(const Acknowledgement& acknowledgement, v1::AlertAcknowledgement& out);
Acknowledgement from_message(const v1::AlertAcknowledgement& message);

}  // namespace indoubt::rules
