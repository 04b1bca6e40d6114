// SPDX-License-Identifier: GPL-3.0-or-later
// From the card of a cause to its payments. Both look at the moment shown when they are asked, for a cause gains and loses payments
// while its card stands. GUI thread.
#pragma once
#include <QString>

#include "feed/stream/place.h"

namespace indoubt::console::feed {

// Oldest due first; empty: nothing waits for it, or it is over.
std::vector<base::Xid> paymentsOf(const Context& context, const QString& causeKey);
// "cause:node-down.T": finds just the payments that the card counts, and those that join them.
QString filterOf(const Context& context, const QString& causeKey);
// "09:15:30..09:16:04", for a term of the filter. Both ends belong to it, to the second; with a date where it is not of today.
QString timeRangeText(std::int64_t fromHlc, std::int64_t toHlc, std::int64_t nowHlc, Zone zone);
bool asksForCause(const QString& filter);  // one that lasts, or may
// "182 wait for it, too, ..." where none is listed under the cause that the filter names; empty: none does.
QString listedElsewhere(const Context& context, const QString& filter);
// What a filter asks for that names one cause and nothing else, at the moment shown. A cause of a node that the cluster does not have never was.
enum class CauseAsked { None, NotBegun, Lasts, Over, NeverWas };
CauseAsked askedCause(const Context& context, const QString& filter);

}  // namespace indoubt::console::feed
