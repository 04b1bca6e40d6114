// SPDX-License-Identifier: GPL-3.0-or-later
// The words and icons for XA transactions, so that every page of the window uses the same ones. Any thread.
#pragma once
#include <QString>

#include "feed/session/session.h"
#include "ui/theme/glyphs.h"
#include "xa/recovery/transaction.h"

namespace indoubt::console::xa {

// A state is always shown as an icon with a word.
struct Status {
    theme::Glyph glyph = theme::Glyph::None;
    QString text;
};

Status statusOf(const recovery::Transaction& transaction);  // its advice while it is open, and its outcome afterwards
Status statusOf(const recovery::Branch& branch);
Status statusOf(const recovery::ServerStatus& server);
Status statusOf(const recovery::Entry& entry);
theme::Glyph glyphOf(recovery::Resolution resolution);

QString resolutionText(recovery::Resolution resolution);  // the SQL keyword
QString managerText(const databases::Maker& maker);
QString globalIdText(const recovery::Transaction& transaction);
QString namesText(const std::vector<std::string>& names);
QString serversText(const recovery::Transaction& transaction);
QString ageText(const recovery::Transaction& transaction, std::int64_t nowMs);
QString durationText(std::int64_t ms);
QString clockText(std::int64_t ms, feed::Zone zone);  // with its date, unless that is today
QString sentence(const Text& text);                   // with a capital letter and a full stop
QString actorText(const recovery::Entry& entry);      // empty for what a server reports about itself
QString reasonText(const recovery::Author& author);   // with the ticket

}  // namespace indoubt::console::xa
