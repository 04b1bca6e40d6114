// SPDX-License-Identifier: GPL-3.0-or-later
// The OpenAPI description of the calls that HTTP serves. It is generated from the descriptors, the RPC table and proto/openapi_base.json.
#pragma once
#include <string>

namespace indoubt::http {

const std::string& openapi_description();

// The build embeds these. In the base, `paths` has only the examples of the calls that come first.
std::string_view descriptors_with_comments();  // a serialized FileDescriptorSet
std::string_view openapi_base();

}  // namespace indoubt::http
