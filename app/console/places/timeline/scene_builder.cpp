// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/scene_builder.h"

#include <QCoreApplication>
#include <QMap>
#include <map>

#include "engine/commit/declared.h"
#include "events/clearing_leg.h"
#include "feed/text/localized.h"
#include "feed/text/vote_mark.h"
#include "feed/text/wording.h"
#include "places/log/facts.h"
#include "places/timeline/folding.h"
#include "places/timeline/lane_state.h"
#include "view/fold/view.h"

namespace indoubt::console::timeline {
namespace {

using events::EventKind;
using feed::qs;
using theme::Glyph;

struct Words {
    Q_DECLARE_TR_FUNCTIONS(Timeline)
};

theme::MessageKind strokeOf(events::MessageKind kind) {
    using From = events::MessageKind;
    using To = theme::MessageKind;
    static const QMap<From, To> strokes{{From::prepare, To::Prepare}, {From::vote_yes, To::VoteYes}, {From::vote_no, To::VoteNo},
                                        {From::vote_read_only, To::VoteReadOnly}, {From::commit, To::Commit}, {From::abort, To::Abort},
                                        {From::ack, To::Ack}, {From::pre_commit_ack, To::Ack}, {From::moved, To::Ack},
                                        {From::inquiry, To::Inquiry}, {From::peer_inquiry, To::Inquiry}, {From::state_request, To::Inquiry}};
    return strokes.value(kind, To::Other);  // its label says what it is
}

bool takesTime(EventKind kind) {
    return kind == EventKind::receive || kind == EventKind::durable || kind == EventKind::sync || kind == EventKind::timer ||
           kind == EventKind::restart || kind == EventKind::release || kind == EventKind::order || kind == EventKind::resume;
}

bool isDrawn(EventKind kind) {
    using enum EventKind;
    static const QList<EventKind> drawn{send, receive, durable, sync, append, crash, restart, decide, end, hold, suspend, resume, order};
    return drawn.contains(kind);
}

SceneLane laneOf(const view::TimelineLane& lane, const view::TimelineModel& model, const view::NodeRow* node) {
    SceneLane out;
    out.id = qs(lane.node.name());
    out.name = feed::localized(events::stored_name(lane.title));
    out.state = laneState(model, lane, node);
    out.muted = out.state.sign == Glyph::Crash;
    if (lane.role == view::LaneRole::coordinator) {
        // Beside "committed", the name of the default protocol would read like a second outcome.
        if (model.protocol.name != "2pc-pa") out.role = protocolWords(model.protocol, false);
        if (lane.outcome == events::Outcome::commit) {
            out.sign = Glyph::Committed;
            out.word = Words::tr("COMMIT");
        } else if (lane.outcome == events::Outcome::abort) {
            out.sign = Glyph::Aborted;
            out.word = Words::tr("ABORT");
        }
    } else if (lane.role == view::LaneRole::manager) {  // has no branch, casts no vote
        const bool accepts = commit::declared_of(model.protocol.name).acceptors;
        out.role = accepts ? Words::tr("acceptor") : feed::localized(base::term(view::word(lane.role)));
        if (commit::declared_of(model.protocol.name).uses_store) out.role = feed::localized(base::term(view::word(view::LaneRole::coordinator)));
    } else {
        out.role = feed::localized(base::term(view::word(lane.role)));
        const bool needsUnit = model.payment && lane.amount.currency != model.payment->amount.currency;
        if (!lane.amount.currency.empty())
            out.amount = needsUnit ? feed::amountText(lane.amount.minor, lane.amount.currency)
                                   : qs(base::decimal_text(lane.amount.minor, lane.amount.currency.minor_digits(), true));
        out.vote = feed::voteMark(lane.vote, lane.vote_stage, lane.vote_wait);
    }
    if (std::abs(lane.skew_ns) >= 1'000'000)
        out.behind = lane.skew_ns < 0 ? Words::tr("clock %1 behind").arg(feed::ageText(-lane.skew_ns))
                                      : Words::tr("clock %1 ahead").arg(feed::ageText(lane.skew_ns));
    return out;
}

void addInferred(const view::TimelineModel& model, Scene& scene) {
    for (const view::InferredMessage& message : model.inferred) {
        SceneMessage& out = scene.messages.emplace_back();
        out.send = message.after;
        out.arrive = message.before;
        out.from = message.from;
        out.to = message.to;
        out.kind = strokeOf(message.kind);
        out.inferred = true;
        out.text = out.seriesText = QStringLiteral("(%1)").arg(qs(events::word(message.kind)));
        AxisEvent& arrival = scene.events[static_cast<std::size_t>(message.before)];
        arrival.causes.push_back(message.after);
        arrival.step = true;
    }
}

void addSpans(const view::TimelineModel& model, Scene& scene) {
    for (const view::TimelineWrite& write : model.writes) {
        if (!write.forced) {
            if (write.append >= 0) scene.marks.push_back({SceneMark::Kind::Lazy, write.append, {}});
            continue;
        }
        if (write.append >= 0) {
            scene.marks.push_back({SceneMark::Kind::Syncing, write.append, {}});
            const events::Record* record = model.events[static_cast<std::size_t>(write.append)].record();
            const bool logsAction = record && record->kind == events::RecordKind::order;
            if (!write.lost || write.durable >= 0)
                scene.spans.push_back({SceneSpan::Kind::Sync, write.lane, write.append, write.durable, {}, logsAction});
        }
        if (write.durable >= 0) scene.marks.push_back({SceneMark::Kind::Durable, write.durable, {}});
        if (write.durable >= 0 && write.surplus) scene.marks.push_back({SceneMark::Kind::Note, write.durable, QLatin1Char('+') + feed::localized(write.label)});
    }
    for (const view::TimelineBand& band : model.bands) {
        if (band.begin < 0) continue;
        SceneSpan span{SceneSpan::Kind::InDoubt, band.lane, band.begin, band.end, {}};
        switch (band.kind) {
            case view::BandKind::in_doubt:
                break;
            case view::BandKind::blocked:
                span.kind = SceneSpan::Kind::Blocked;
                break;
            case view::BandKind::waiting:
                span.kind = SceneSpan::Kind::Waiting;
                if (const auto& wait = model.events[static_cast<std::size_t>(band.begin)]; wait.topic() == events::NoteTopic::accounts_waiting) {
                    constexpr qsizetype longest = 60;  // The table of events has the whole text.
                    const QString reason = feed::localized(wait.note()->text);
                    scene.marks.push_back({SceneMark::Kind::Note, band.begin, reason.size() > longest ? reason.left(longest) + u'…' : reason});
                }
                break;
            case view::BandKind::down:
                span.kind = SceneSpan::Kind::Down;
                span.text = scene.lanes[static_cast<std::size_t>(band.lane)].id;
                break;
            case view::BandKind::suspended:
                span.kind = SceneSpan::Kind::Suspended;
                break;
            case view::BandKind::heuristic:
            case view::BandKind::damage:
                span.kind = band.kind == view::BandKind::damage ? SceneSpan::Kind::Damage : SceneSpan::Kind::Heuristic;
                span.text = feed::localized(band.label);
                break;
        }
        scene.spans.push_back(std::move(span));
    }
    // Several accounts at one bank share the rail: their amounts stand together on it.
    std::vector<SceneSpan> rails;
    for (const view::TimelineLock& lock : model.locks) {
        // The leg that keeps a bank's position is the same money once more.
        const bool position = events::is_own_name(lock.account) && lock.account.find("/clearing") != std::string::npos;
        // So is the credit of a transfer within one bank.
        const bool moved = lock.leg == events::LegKind::credit &&
                           std::ranges::any_of(model.locks, [&](const view::TimelineLock& other) {
                               return other.lane == lock.lane && other.amount == lock.amount && other.leg == events::LegKind::debit;
                           });
        const QString amount = position || moved || lock.amount.currency.empty() || lock.amount.minor == 0
                                   ? QString()
                                   : feed::amountText(lock.amount.minor, lock.amount.currency);
        const auto same = std::find_if(rails.begin(), rails.end(), [&](const SceneSpan& rail) {
            return rail.lane == lock.lane && (rail.to < 0 || lock.begin <= rail.to);
        });
        if (same == rails.end()) {
            rails.push_back({SceneSpan::Kind::Lock, lock.lane, lock.begin, lock.end, amount});
            continue;
        }
        same->from = std::min(same->from, lock.begin);
        same->to = same->to < 0 || lock.end < 0 ? -1 : std::max(same->to, lock.end);
        if (!amount.isEmpty()) same->text += same->text.isEmpty() ? amount : QStringLiteral(" + ") + amount;
    }
    scene.spans.insert(scene.spans.end(), rails.begin(), rails.end());
}

void addMarks(const view::TimelineModel& model, Scene& scene) {
    const auto faults = faultMarks(model);
    const auto laneId = [&](int lane) { return lane >= 0 ? scene.lanes[static_cast<std::size_t>(lane)].id : QString(); };
    for (const view::TimelineMark& mark : model.marks) {
        if (mark.event < 0) continue;
        const QString text = feed::localized(mark.label);
        switch (mark.kind) {
            case view::MarkKind::decide:
                scene.marks.push_back({SceneMark::Kind::Decide, mark.event, laneId(mark.lane) + QLatin1Char(' ') + text});
                break;
            case view::MarkKind::close:  // Labels are placed in this order, and this one must find room.
                scene.marks.insert(scene.marks.begin(), {SceneMark::Kind::Decide, mark.event, text});
                break;
            case view::MarkKind::end:
                scene.marks.push_back({SceneMark::Kind::End, mark.event, text});
                break;
            case view::MarkKind::crash:
                scene.marks.push_back({SceneMark::Kind::Crash, mark.event, {}});
                break;
            case view::MarkKind::restart:
                scene.marks.push_back({SceneMark::Kind::Restart, mark.event, text});
                break;
            case view::MarkKind::fault:
                if (std::find(faults.begin(), faults.end(), &mark) == faults.end()) break;
                scene.marks.push_back({SceneMark::Kind::Fault, mark.event, text});
                break;
            case view::MarkKind::order:
                scene.marks.push_back({SceneMark::Kind::Order, mark.event, text});
                break;
            case view::MarkKind::forget:
            case view::MarkKind::refuse:
            case view::MarkKind::gap:
            case view::MarkKind::elect:
                scene.marks.push_back({SceneMark::Kind::Note, mark.event, text});
                break;
            case view::MarkKind::submit:
            case view::MarkKind::suspend:
            case view::MarkKind::resume:
            case view::MarkKind::ask:
            case view::MarkKind::timer:
            case view::MarkKind::answer:
            case view::MarkKind::vote:
            case view::MarkKind::wait:
                break;  // said by a band, a message or the head already
        }
    }
}

}  // namespace

std::vector<const view::TimelineMark*> faultMarks(const view::TimelineModel& model) {
    const auto strikes = [&](const view::TimelineMark& mark) {
        const EventKind kind = model.events[static_cast<std::size_t>(mark.event)].kind;
        return kind == EventKind::crash || kind == EventKind::drop || kind == EventKind::hold;
    };
    std::vector<const view::TimelineMark*> out;
    for (const view::TimelineMark& mark : model.marks) {
        if (mark.kind != view::MarkKind::fault || mark.event < 0) continue;
        const auto rule = model.events[static_cast<std::size_t>(mark.event)].fault;
        const bool told = !strikes(mark) && std::any_of(model.marks.begin(), model.marks.end(), [&](const view::TimelineMark& other) {
            return other.kind == view::MarkKind::fault && other.event >= 0 && strikes(other) &&
                   model.events[static_cast<std::size_t>(other.event)].fault == rule;
        });
        if (!told) out.push_back(&mark);
    }
    return out;
}

QString protocolWords(const events::ProtocolChoice& protocol, bool whole) {
    QString name = protocol.name == "2pc-pa"   ? Words::tr("presumed abort")
                   : protocol.name == "2pc-pc" ? Words::tr("presumed commit")
                   : protocol.name == "2pc"    ? Words::tr("two-phase commit")
                                               : qs(protocol.name);
    if (whole) name += protocol.cooperative ? Words::tr(", cooperative termination") : Words::tr(", cooperative termination off");
    return name;
}

std::shared_ptr<Scene> buildScene(const view::TimelineModel& model, const feed::Session* session, const view::View* cluster) {
    auto scene = std::make_shared<Scene>();
    if (model.events.empty() || model.lanes.empty()) return scene;
    const feed::Zone zone = session ? session->zone() : feed::Zone::Utc;
    scene->origin = Words::tr("from %1").arg(feed::timeText(model.begin_hlc, zone));
    scene->open = model.end_hlc > model.events.back().hlc;
    if (scene->open) scene->tail = feed::timeText(model.end_hlc, zone, feed::Precision::Seconds);

    for (const view::TimelineLane& lane : model.lanes) {
        const view::NodeRow* node = cluster ? cluster->node(lane.node) : nullptr;
        scene->lanes.push_back(laneOf(lane, model, node));
        if (node && node->title == lane.title) scene->lanes.back().name = feed::nodeTitle(*cluster, lane.node);
    }

    std::map<events::EventRef, int> index;
    for (std::size_t i = 0; i < model.events.size(); ++i) index.emplace(model.events[i].ref(), static_cast<int>(i));
    for (std::size_t i = 0; i < model.events.size(); ++i) {
        const events::Event& e = model.events[i];
        AxisEvent at;
        at.lane = i < model.lane_of.size() ? std::max(0, model.lane_of[i]) : 0;
        at.hlcNs = e.hlc;
        at.clockNs = e.at_ns;
        at.drawn = isDrawn(e.kind);
        at.step = takesTime(e.kind);
        at.fan = e.kind == EventKind::send && e.message() ? static_cast<int>(e.message()->kind) : 0;
        for (const events::EventRef& cause : e.causes)
            if (const auto found = index.find(cause); found != index.end() && found->second < static_cast<int>(i))
                at.causes.push_back(found->second);
        scene->events.push_back(std::move(at));
        scene->titles.push_back(log::titleText(e));
        const QString disk = log::onDiskText(e), detail = log::detailText(e, session);
        scene->details.push_back(disk.isEmpty() || detail.isEmpty() ? disk + detail : feed::listed({detail, disk}));
    }
    const Retries retries = findRetries(model);
    for (std::size_t i = 0; i < model.messages.size(); ++i) {
        const view::TimelineMessage& m = model.messages[i];
        if (m.sent < 0 || m.from < 0 || m.to < 0) continue;
        SceneMessage out;
        out.send = m.sent;
        out.from = m.from;
        out.to = m.to;
        out.kind = strokeOf(m.kind);
        out.text = feed::localized(m.label);
        out.folded = retries.count[i] == 0;
        out.seriesText = feed::localized(m.name);
        if (retries.count[i] > 1) out.seriesText += QStringLiteral(" ×%1").arg(retries.count[i]);
        out.repeat = m.repeat;
        out.lost = m.fate == view::MessageFate::lost && m.held < 0;  // what was held back got as far as its recipient
        out.arrive = out.lost ? m.dropped : m.received;
        out.held = m.held;
        scene->messages.push_back(out);
        for (const int arrives : m.again) {  // a copy, which may decide more than the first
            out.arrive = arrives;
            out.text = out.seriesText = Words::tr("%1 (repeat)").arg(feed::localized(m.name));
            out.repeat = true;
            out.lost = false;
            scene->messages.push_back(out);
        }
    }
    addInferred(model, *scene);
    scene->stretches = longWaits(model, retries);
    addSpans(model, *scene);
    addMarks(model, *scene);
    for (SceneMark& mark : scene->marks) mark.folded = retries.hidden[static_cast<std::size_t>(mark.event)];
    return scene;
}

Axis axisOf(const Scene& scene, AxisKind kind, qint64 nowNs, double foldPx) {
    if (scene.room.empty()) return {kind, scene.events, scene.stretches, nowNs, foldPx};
    Axis axis(kind, scene.room, scene.stretches, 0, foldPx);
    axis.stopBehind(scene.events.size(), nowNs);
    return axis;
}

void keepRoom(Scene& scene, const Scene& whole) {
    if (scene.events.empty() || scene.events.size() >= whole.events.size()) return;
    for (std::size_t i = 0; i < scene.events.size(); ++i)
        if (scene.events[i].hlcNs != whole.events[i].hlcNs || scene.events[i].lane != whole.events[i].lane) return;
    scene.room = whole.events;
    scene.stretches = whole.stretches;
}

}  // namespace indoubt::console::timeline
