// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include <QString>

namespace indoubt::console::feed {

// Sentences are joined with a space, which does not belong after a Chinese full stop.
inline QString withSentenceSpacing(QString text) { return text.replace(QStringLiteral("。 "), QStringLiteral("。")); }

}  // namespace indoubt::console::feed
