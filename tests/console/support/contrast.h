// SPDX-License-Identifier: GPL-3.0-or-later
// Contrast ratios as WCAG 2 defines them, for two colours and for every text that a window paints.
#pragma once
#include <QHash>
#include <QImage>
#include <QPainter>
#include <QStringList>
#include <QWidget>
#include <algorithm>
#include <cmath>

#include "ui/theme/tokens.h"
#include "ui/widgets/text_recorder.h"

namespace indoubt::tests {

inline constexpr double text_contrast_least = 4.5;

inline double contrastRatio(const QColor& one, const QColor& other) {
    const auto luminance = [](const QColor& colour) {
        const auto linear = [](double c) { return c <= 0.04045 ? c / 12.92 : std::pow((c + 0.055) / 1.055, 2.4); };
        return 0.2126 * linear(colour.red() / 255.0) + 0.7152 * linear(colour.green() / 255.0) + 0.0722 * linear(colour.blue() / 255.0);
    };
    const double a = luminance(one), b = luminance(other);
    return (std::max(a, b) + 0.05) / (std::min(a, b) + 0.05);
}

// Texts with too little contrast against the most frequent colour behind them. WCAG exempts the text of disabled controls.
inline QStringList faintTexts(QWidget& window, const console::theme::Tokens& tokens) {
    const QImage image = window.grab().toImage();
    QStringList faint;
    const auto check = [&](const QPaintEngine& engine, const QPointF& at, const QTextItem& item) {
        const QColor ink = engine.painter()->pen().color();
        const QRectF line(at.x(), at.y() - item.ascent(), item.width(), item.ascent() + item.descent());
        QRect box = engine.painter()->deviceTransform().mapRect(line).toRect() & image.rect();
        if (!engine.systemClip().isEmpty()) box &= engine.systemClip().boundingRect();
        if (ink == tokens.onDisabled || box.width() < 6 || box.height() < 6) return;
        QHash<QRgb, int> areas;
        for (int y = box.top(); y <= box.bottom(); ++y)
            for (int x = box.left(); x <= box.right(); ++x) ++areas[image.pixel(x, y)];
        const QColor ground(std::max_element(areas.cbegin(), areas.cend()).key());
        if (const double ratio = contrastRatio(ink, ground); ratio < text_contrast_least)
            faint << QStringLiteral("'%1': %2 on %3 has %4").arg(item.text(), ink.name(), ground.name()).arg(ratio, 0, 'f', 2);
    };
    console::widgets::recordText(
        window.size(), [&](QPainter& painter) { window.render(&painter); }, check);
    faint.removeDuplicates();
    return faint;
}

}  // namespace indoubt::tests
