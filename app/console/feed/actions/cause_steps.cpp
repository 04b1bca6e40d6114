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
    bool over = false;  // it only keeps the place of those behind it
};

// It only shows something, and orders nothing yet.
bool looks(const SafeStep& step) { return step.command.isEmpty() || step.command == QLatin1String(settle_at_desk); }

// A click is aimed before the buttons change: each stays where it was, and a new one comes behind. Only a step that harms nobody, to look
// or to try again, takes the place of what has been done. While somebody is aiming nothing new comes, for it might not fit beside the
// others, and each keeps its words, which give it its width.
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
    constexpr qsizetype room = 3;  // more would take another line of the card for nothing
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
