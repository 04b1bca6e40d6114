// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/legend.h"

#include <QCoreApplication>
#include <QGridLayout>
#include <QPainter>
#include <QWidgetAction>
#include <utility>
#include <vector>

#include "ui/theme/fonts.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/strokes.h"
#include "ui/theme/theme.h"
#include "ui/theme/vote_marks.h"
#include "ui/widgets/controls.h"

namespace indoubt::console::timeline {
namespace {

class LegendSample : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(Timeline)

  public:
    enum class Kind {
        Message,
        Inferred,
        Late,
        ReadOnly,
        Retry,
        Lost,
        Forced,
        Lazy,
        Lock,
        InDoubt,
        Blocked,
        Heuristic,
        Damage,
        Crash,
        Suspended,
        Action,
        Fold
    };

    LegendSample(Kind kind, QWidget* parent) : QWidget(parent), m_kind(kind) { setFixedSize(64, 30); }

    static std::vector<std::pair<Kind, QString>> entries() {
        return {{Kind::Message, tr("Message")},
                {Kind::Inferred, tr("Message that log records prove; its times are unknown")},
                {Kind::Retry, tr("Retry; ×3 means sent three times")},
                {Kind::Lost, tr("Lost message")},
                {Kind::Forced, tr("Forced write, from its start until it is on disk")},
                {Kind::Lazy, tr("Lazy write (not forced)")},
                {Kind::Lock, tr("Lock held")},
                {Kind::Fold, tr("Fold: a long wait, not to scale")},
                {Kind::Late, tr("Vote that has not reached the coordinator in time")},
                {Kind::ReadOnly, tr("Read-only vote: the bank changes nothing")},
                {Kind::InDoubt, tr("In doubt: voted YES, awaiting the decision")},
                {Kind::Blocked, tr("Blocked: no reachable node knows the decision")},
                {Kind::Heuristic, tr("Heuristic outcome")},
                {Kind::Damage, tr("Heuristic damage: contradicts the decision")},
                {Kind::Crash, tr("Crash and restart")},
                {Kind::Suspended, tr("Node suspended")},
                {Kind::Action, tr("Operator action")}};
    }

  protected:
    void paintEvent(QPaintEvent* /*event*/) override {
        QPainter p(this);
        const theme::Tokens& t = theme::tokensOf(this);
        constexpr double left = 8, middle = 32, right = 56, y = 15;
        switch (m_kind) {
            case Kind::Message:
            case Kind::Retry:
                return theme::drawMessage(p, t, theme::MessageKind::Prepare, {left, 6}, {right, 24}, m_kind == Kind::Retry);
            case Kind::Inferred:
                return theme::drawInferredMessage(p, t, theme::MessageKind::Prepare, {left, 6}, {right, 24});
            case Kind::Late:
            case Kind::ReadOnly:
                return theme::paintVoteMark(p, m_kind == Kind::Late ? theme::VoteMark::Late : theme::VoteMark::ReadOnly, {middle, y}, t);
            case Kind::Lost:
                return theme::drawLostMessage(p, t, theme::MessageKind::Prepare, {left + 12, 3}, {right + 24, 57}, 57);
            case Kind::Forced:
                theme::drawSyncSpan(p, t, left, right, y);
                theme::drawForcedWrite(p, t, left, y, false);
                return theme::drawForcedWrite(p, t, right, y, true);
            case Kind::Lazy:
                theme::drawLaneLine(p, t, left, right, y);
                return theme::drawLazyWrite(p, t, middle, y);
            case Kind::Lock:
                return theme::drawLockRail(p, t, left, right, y - 20, true);
            case Kind::InDoubt:
                return theme::drawInDoubtBand(p, t, left, right, y);
            case Kind::Blocked:
                return theme::drawBlockedBand(p, t, left, right, y);
            case Kind::Heuristic:
                return theme::drawHeuristicBar(p, t, left, right, y);
            case Kind::Damage:
                return theme::drawDamageBar(p, t, left, right, y);
            case Kind::Crash:
                theme::drawCrash(p, t, {left + 6, y});
                return theme::drawRestart(p, t, {right - 6, y});
            case Kind::Suspended:
                return theme::drawSuspended(p, t, left, right, y);
            case Kind::Action:
                return theme::paintGlyph(p, theme::Glyph::Person, QRectF(middle - 8, y - 8, 16, 16), t);
            case Kind::Fold:
                return theme::drawFold(p, t, middle, 3, 27);
        }
    }

  private:
    Kind m_kind;
};

}  // namespace

void showLegend(QWidget* button) {
    auto* popup = widgets::popupMenu("timelineLegendPopup", button);
    popup->setAccessibleName(button->accessibleName());
    auto* sheet = new QWidget(popup);
    auto* grid = new QGridLayout(sheet);
    grid->setContentsMargins(8, 8, 16, 8);
    grid->setHorizontalSpacing(8);
    grid->setVerticalSpacing(2);
    constexpr int rows = 9;
    int index = 0;
    for (const auto& [kind, text] : LegendSample::entries()) {
        const int row = index % rows, column = index / rows * 2;
        grid->addWidget(new LegendSample(kind, sheet), row, column);
        grid->addWidget(new widgets::TextLabel(text, theme::TextRole::Small, widgets::Ink::Text, sheet), row, column + 1);
        ++index;
    }
    auto* action = new QWidgetAction(popup);
    action->setDefaultWidget(sheet);
    popup->addAction(action);
    popup->popup(button->mapToGlobal(QPoint(button->width() - popup->sizeHint().width(), button->height())));
}

}  // namespace indoubt::console::timeline
