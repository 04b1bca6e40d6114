// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/stored_filters.h"

#include <QSettings>

#include "view/filter/filter.h"

namespace indoubt::console::shell {

void migratePinnedFilters() {
    constexpr int version = 2;
    const QString versionKey = QStringLiteral("filters/version"), watchKey = QStringLiteral("watch/pinned"),
                  logKey = QStringLiteral("log/pins");
    QSettings settings;
    if (settings.value(versionKey).toInt() >= version) return;
    const auto migrated = [](const QString& filter) { return QString::fromStdString(view::migrated_filter(filter.toStdString())); };
    QStringList lines = settings.value(watchKey).toStringList();
    for (QString& line : lines) line = line.section(u'\t', 0, 0) + u'\t' + migrated(line.section(u'\t', 1));
    QVariantMap pins = settings.value(logKey).toMap();
    for (QVariant& filter : pins) filter = migrated(filter.toString());
    if (!lines.isEmpty()) settings.setValue(watchKey, lines);
    if (!pins.isEmpty()) settings.setValue(logKey, pins);
    settings.setValue(versionKey, version);
}

}  // namespace indoubt::console::shell
