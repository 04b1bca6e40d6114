// SPDX-License-Identifier: GPL-3.0-or-later
// Asks the kernel to back the heap with transparent huge pages. Payments touch accounts all over the heap, and with small pages most of
// those accesses also miss the processor's address cache.
#pragma once

namespace indoubt::daemon {

void use_huge_pages();  // It has no effect in a sanitizer build, or if the kernel has them disabled.

}  // namespace indoubt::daemon
