// SPDX-License-Identifier: GPL-3.0-or-later
// What an application may send and receive. Fields are permitted one by one, so a new field of the API stays closed to applications until
// it is listed.
#pragma once
#include <google/protobuf/message.h>

#include "base/result.h"
#include "base/text.h"
#include "events/message.h"

namespace indoubt::operators {

// PERMISSION_DENIED names the first field that is set but not permitted.
base::Result<> check_application_fields(const google::protobuf::Message& request);
// Clears every field that is not permitted.
void keep_application_fields(google::protobuf::Message& reply);

// These have one fixed sentence for each reason, because the original texts may name other customers, their balances, or users.
base::Error error_for_application(const base::Error& error);
Text refusal_for_application(events::Refusal refusal);

}  // namespace indoubt::operators
