// SPDX-License-Identifier: GPL-3.0-or-later
// The OpenAPI description of the calls that HTTP serves. It is generated from the descriptors, the RPC table,
// proto/openapi_base.json and the schema of the event feed.
#pragma once
#include <string>

namespace indoubt::http {

const std::string& openapi_description();

// The build embeds these. In the base, `paths` has only the examples of the calls that come first, and the schema of a
// request has only what the descriptors cannot say, such as its required fields.
std::string_view descriptors_with_comments();  // a serialized FileDescriptorSet
std::string_view openapi_base();
std::string_view feed_schema();

}  // namespace indoubt::http
