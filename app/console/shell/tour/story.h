// SPDX-License-Identifier: GPL-3.0-or-later
// The story of the first run as data: who pays whom, which step says what. Pure; the texts are translated when asked for.
#pragma once
#include <QString>
#include <QStringList>
#include <optional>

#include "view/fold/rows.h"

namespace indoubt::console::shell {

// The accounts of the story, found in the cluster by their numbers; none: the cluster has fewer than three participants.
struct StoryAccounts {
    view::AccountRow mara, velo, fees;
};
std::optional<StoryAccounts> storyAccounts(const view::View& view);

// 120.00 = 119.40 to the shop + 0.60 fee.
events::Payment storyPayment(const StoryAccounts& accounts, const view::View& view, const QString& reference, const std::string& key);

// Every step tells of two-phase commit: in a cluster that commits by another protocol, its payments ask for this one. None: as the cluster.
std::optional<events::ProtocolChoice> storyProtocol(const view::View& view);
QString storyProtocolRemark(const view::View& view);   // says so; empty: nothing to say

inline constexpr int storySteps = 5;
struct StoryStep {
    QString title, words;
    QString button;        // primary
};
StoryStep storyStep(int number);   // 1..5; 6 is the result
// To Mara, the right one last: what the Desk says of the same payment (feed::customerWords).
QStringList storyAnswers(const QString& customerWords);
inline constexpr int storyRightAnswer = 2;
QString storyVerdict(int answer, bool decided);   // decided: T's COMMIT is known to be on its disk

}  // namespace indoubt::console::shell
