// SPDX-License-Identifier: GPL-3.0-or-later
// The space-time diagram's strokes: lines, heads, bands and marks as the visual language gives them. The timeline decides
// where, these decide how. All positions in logical pixels; `laneY` is the y of the lane's line. No state is kept.
#pragma once
#include <QPointF>
#include <QRectF>
#include <QString>

#include "ui/theme/tokens.h"

class QPainter;

namespace indoubt::console::theme {

enum class MessageKind { Prepare, VoteYes, VoteReadOnly, VoteNo, Commit, Abort, Ack, Inquiry, Other };

// A delivered (or still travelling) message, sender to receiver; the head touches `to`. A repeat is dashed, whatever its kind.
void drawMessage(QPainter& painter, const Tokens& tokens, MessageKind kind, QPointF from, QPointF to, bool repeat);
// One that log records prove: faint, with a ring where it begins.
void drawInferredMessage(QPainter& painter, const Tokens& tokens, MessageKind kind, QPointF from, QPointF to);
// A lost one: ends a third into the first gap between lanes with a T-bar. `firstGapEndY` is the y of the next lane on its way.
void drawLostMessage(QPainter& painter, const Tokens& tokens, MessageKind kind, QPointF from, QPointF to, qreal firstGapEndY);
// Where a lost message's T-bar stands (for hit tests and tags).
QPointF lostEnd(QPointF from, QPointF to, qreal firstGapEndY);

void drawLaneLine(QPainter& painter, const Tokens& tokens, qreal x0, qreal x1, qreal laneY);  // not while the node is down

// Bands on the lane, 16 high about laneY.
void drawInDoubtBand(QPainter& painter, const Tokens& tokens, qreal x0, qreal x1, qreal laneY);
void drawBlockedBand(QPainter& painter, const Tokens& tokens, qreal x0, qreal x1, qreal laneY);
// Full lane height (28).
void drawHeuristicBar(QPainter& painter, const Tokens& tokens, qreal x0, qreal x1, qreal laneY);
void drawDamageBar(QPainter& painter, const Tokens& tokens, qreal x0, qreal x1, qreal laneY);

// Forced write: bar 4 x 22, hollow while syncing, solid when durable; the dotted frame joins the two.
void drawForcedWrite(QPainter& painter, const Tokens& tokens, qreal x, qreal laneY, bool durable);
void drawSyncSpan(QPainter& painter, const Tokens& tokens, qreal x0, qreal x1, qreal laneY);
void drawLazyWrite(QPainter& painter, const Tokens& tokens, qreal x, qreal laneY);

// Lock rail: 4 px at laneY + 20, lock head at both ends (at the right only when `released`).
void drawLockRail(QPainter& painter, const Tokens& tokens, qreal x0, qreal x1, qreal laneY, bool released);

void drawCrash(QPainter& painter, const Tokens& tokens, QPointF at);
void drawRestart(QPainter& painter, const Tokens& tokens, QPointF at);
void drawSuspended(QPainter& painter, const Tokens& tokens, qreal x0, qreal x1, qreal laneY);
void drawHeldBack(QPainter& painter, const Tokens& tokens, QPointF at);
void drawEndTick(QPainter& painter, const Tokens& tokens, qreal x, qreal laneY);

// Folded time: two dotted verticals 14 apart about x.
void drawFold(QPainter& painter, const Tokens& tokens, qreal x, qreal top, qreal bottom);
// FAULT, inverse, with its description in a dashed frame. Top left at `at`; returns the box. An empty text draws the tag alone.
QRectF drawFaultTag(QPainter& painter, const Tokens& tokens, QPointF at, const QString& text);
QSizeF faultTagSize(const QString& text);
// "PAST 12:04:31.221, read only", inverse.
void drawPastStrip(QPainter& painter, const Tokens& tokens, const QRectF& box, const QString& text);

}  // namespace indoubt::console::theme
