// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/cause_steps.h"

#include <QPushButton>
#include <algorithm>

#include "feed/actions/may_order.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/rest_focus.h"

namespace indoubt::console::feed {

namespace {

struct PlacedStep {
    SafeStep step;
    bool over = false;  // a placeholder that keeps the later buttons in position
};

// Whether the step only navigates and performs no action.
bool looks(const SafeStep& step) { return step.command.isEmpty() || step.command == QLatin1String(settle_at_desk); }

// Keeps existing buttons in position and appends new ones, so that a click does not hit another button. Only a harmless step (navigation or
// a retry) may replace a completed one. While `aimed`, no button is added, because it might not fit, and labels stay unchanged, because
// they determine the widths.
QList<PlacedStep> placed(const QStringList& before, QList<SafeStep> steps, bool aimed) {
    QList<PlacedStep> all;
    for (const QString& line : before) {
        const QString command = line.section(u'\t', 0, 0);
        const auto same = std::find_if(steps.begin(), steps.end(), [&](const SafeStep& step) { return step.command == command; });
        all << PlacedStep{{same == steps.end() || aimed ? line.section(u'\t', 1) : same->label, command}, same == steps.end()};
        if (same != steps.end()) steps.erase(same);
    }
    if (aimed && !all.isEmpty()) return all;
    for (const auto& step : steps) {
        const auto free = std::find_if(all.begin(), all.end(), [](const PlacedStep& one) { return one.over; });
        if (free != all.end() && (looks(step) || step.command == QLatin1String("cause.retry")))
            *free = {step};
        else
            all << PlacedStep{step};
    }
    while (!all.isEmpty() && all.last().over) all.removeLast();
    constexpr qsizetype room = 3;  // beyond this, placeholders would waste another line of the card
    if (all.size() > room) all.removeIf([](const PlacedStep& one) { return one.over; });
    return all;
}

}  // namespace

void showSteps(const Context& context, widgets::CauseCard* card, const CauseWords& words, const StepsShown& shown) {
    constexpr const char* kept = "steps";
    QList<SafeStep> steps = words.steps;
    if (!shown.openPayments) steps.removeIf([](const SafeStep& step) { return step.command.isEmpty(); });
    const QStringList before = card->property(kept).toStringList();
    const bool aimed = widgets::isAimedAt(card);
    const QList<PlacedStep> all = placed(before, steps, aimed);
    QStringList places;
    for (const auto& one : all) places << one.step.command + u'\t' + one.step.label;
    if (places != before) {
        card->setProperty(kept, places);
        card->clearActions();
        for (const auto& [step, over] : all) {
            auto* button = card->addAction(step.label, shown.primary && !over && step.command == steps.first().command);
            button->setObjectName(shown.prefix + (step.command.isEmpty() ? QStringLiteral("filter") : step.command));
            QObject::connect(button, &QPushButton::clicked, card, [context, step = step, key = words.key, open = shown.openPayments] {
                if (step.command.isEmpty())
                    open();
                else if (step.command == QLatin1String(settle_at_desk))
                    context.navigator->openCause(key);
                else
                    context.navigator->runFor(step.command, key);
            });
        }
    }
    const QList<QPushButton*> buttons = card->actions();
    for (qsizetype i = 0; i < buttons.size(); ++i) {
        const auto& [step, over] = all[i];
        allow(buttons[i], looks(step) ? QString() : whyNotRun(context, step.command));
        if (!over) continue;
        widgets::restFocus(buttons[i]);
        buttons[i]->setEnabled(false);
    }
}

}  // namespace indoubt::console::feed
