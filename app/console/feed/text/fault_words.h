// SPDX-License-Identifier: GPL-3.0-or-later
// What a fault does, in a sentence. Its rule ("drop COMMIT from T to B always") is a language of its own that people type, read by
// engine/runtime/faults.h; screens get its description from here, through localized(). Safe to call from any thread.
#pragma once
#include <QString>

namespace indoubt::console::feed {

// Empty if it is not a rule.
QString faultText(const QString& rule);

}  // namespace indoubt::console::feed
