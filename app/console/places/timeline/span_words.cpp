// SPDX-License-Identifier: GPL-3.0-or-later
// What a band says of itself, and how long it lasted.
#include <QCoreApplication>
#include <algorithm>

#include "feed/text/wording.h"
#include "places/timeline/layout.h"

namespace indoubt::console::timeline {

namespace {

struct SpanWords {
    Q_DECLARE_TR_FUNCTIONS(Timeline)
};

QString lengthOf(const Scene& scene, const SceneSpan& span, qint64 nowNs) {
    const qint64 from = scene.events[static_cast<std::size_t>(span.from)].hlcNs;
    const qint64 to = span.to >= 0 ? scene.events[static_cast<std::size_t>(span.to)].hlcNs : std::max(nowNs, from);
    return feed::ageText(to - from);
}

}  // namespace

QString shortSpanWord(const Scene& scene, const SceneSpan& span, qint64 nowNs) {
    switch (span.kind) {
        case SceneSpan::Kind::Blocked: return lengthOf(scene, span, nowNs);
        case SceneSpan::Kind::InDoubt: return SpanWords::tr("in doubt");
        case SceneSpan::Kind::Waiting: return SpanWords::tr("waiting");
        default: return {};
    }
}

QString spanWord(const Scene& scene, const SceneSpan& span, qint64 nowNs) {
    const QString length = lengthOf(scene, span, nowNs);
    switch (span.kind) {
        case SceneSpan::Kind::InDoubt: {
            // What goes on as blocked carries its age there.
            const bool goesOn = span.to >= 0 && std::any_of(scene.spans.begin(), scene.spans.end(), [&](const SceneSpan& other) {
                                    return other.kind == SceneSpan::Kind::Blocked && other.lane == span.lane && other.from == span.to;
                                });
            return goesOn ? SpanWords::tr("in doubt") : SpanWords::tr("in doubt %1").arg(length);
        }
        case SceneSpan::Kind::Blocked:
            return SpanWords::tr("blocked %1").arg(length);
        case SceneSpan::Kind::Waiting:
            return SpanWords::tr("waiting %1").arg(length);
        case SceneSpan::Kind::Suspended:
            return SpanWords::tr("suspended %1").arg(length);
        case SceneSpan::Kind::Down:
            return span.text.isEmpty() ? QString() : SpanWords::tr("%1 down %2").arg(span.text, length);
        default:
            return span.text;
    }
}

}  // namespace indoubt::console::timeline
