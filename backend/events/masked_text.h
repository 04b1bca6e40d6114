// SPDX-License-Identifier: GPL-3.0-or-later
// Masks every IBAN within a text, and the numbers of the payment's accounts. They keep their length, so the text can still be translated.
// Pure.
#pragma once
#include "events/event.h"

namespace indoubt::events {

Text mask_accounts_in(const Text& text, const Payment* payment);

}  // namespace indoubt::events
