// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include <QString>

namespace indoubt::console::feed {

// Sentences are joined with a space, which does not belong after a Chinese full stop.
inline QString withSentenceSpacing(QString text) { return text.replace(QStringLiteral("。 "), QStringLiteral("。")); }

inline QString capitalized(const QString& text) { return text.left(1).toUpper() + text.mid(1); }

}  // namespace indoubt::console::feed
