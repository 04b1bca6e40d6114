// SPDX-License-Identifier: GPL-3.0-or-later
// gRPC stops listening for good when accept4() fails, for example because the process has no file descriptor left. It has no option
// against that, so the programs replace that function. The replacement also keeps some descriptors free for the logs.
#pragma once

namespace indoubt::transport {

void guard_accepts();  // From now on. Until then, the replacement behaves like the original.

}  // namespace indoubt::transport
