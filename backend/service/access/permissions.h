// SPDX-License-Identifier: GPL-3.0-or-later
// What a caller must be allowed to do for each method of OperatorService. One table: a method that is missing there needs the right to
// administer. Internal to operator.
#pragma once
#include <google/protobuf/message.h>

#include "service/access/users.h"

namespace indoubt::operators {

// Rights of which one is enough; by the request, for each method has a kind of its own. Some depend on what it asks for.
unsigned right_for(const google::protobuf::Message& request);
// In the words of an order, for who is refused: "force ROLLBACK", "restart node T", "Submit".
std::string what_is_asked(const google::protobuf::Message& request);
// Which payment it is about; empty: none.
base::Xid payment_of(const google::protobuf::Message& request);
// Whether the table names the method that takes such requests.
bool has_right(const google::protobuf::Descriptor& request);

}  // namespace indoubt::operators
