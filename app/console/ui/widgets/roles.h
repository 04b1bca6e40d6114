// SPDX-License-Identifier: GPL-3.0-or-later
// What a model answers so that the delegates can paint a cell. DisplayRole always carries the plain text as well (copying,
// accessibility, tests).
#pragma once
#include <QList>
#include <QMetaType>
#include <QStringList>
#include <Qt>

#include "ui/theme/glyphs.h"
#include "ui/theme/vote_marks.h"

namespace indoubt::console::widgets {

enum CellRole : int {
    ToneRole = Qt::UserRole + 200,  // int(Tone): type and ink of the text
    GlyphRole,                      // int(theme::Glyph): a sign before the text (TextDelegate, StateDelegate)
    StateRole,                      // int(theme::PaymentState) (StateDelegate)
    AmountRole,                     // widgets::Amount (AmountDelegate)
    VotesRole,                      // widgets::Votes (VotesDelegate)
    PlateRole,                      // QString: the node's letter as a plate (PlateDelegate)
    TailRole,                       // QString: muted words after the text ("Hafenbank" after "Mara Lindholm")
    FaultRole,                      // QString: paint a FAULT tag before the text
    GroupRole,                      // QString in column 0: this row is a group head over all columns; TailRole is its muted tail,
                                    // GlyphRole its sign, GroupOpenRole its chevron
    GroupOpenRole,                  // bool
    RowTintRole,                    // int(RowTint) in column 0
    CopyRole                        // QStringList in column 0: cells appended when the row is copied, such as its full XID
};

enum class Tone { Text, Muted, Reference, Strong, Mono, MonoMuted, Small, SmallMuted };
enum class RowTint { None, Blocked, Sum };  //  Sum: panel fill, 500

struct Votes {
    QList<theme::VoteMark> votes;  // one per participant column, in lane order
    QString summary = {};          // shown instead if there are too many participants for a column each
};

}  // namespace indoubt::console::widgets

Q_DECLARE_METATYPE(indoubt::console::widgets::Votes)
