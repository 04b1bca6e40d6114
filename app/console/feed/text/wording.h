// SPDX-License-Identifier: GPL-3.0-or-later
// The console's words for the backend's values: times, ages, amounts, states, parties. One place, so that a thing is called the
// same in every pane. GUI thread (translations).
#pragma once
#include <QString>

#include "feed/session/session.h"
#include "ui/theme/glyphs.h"
#include "ui/widgets/amount.h"
#include "view/fold/rows.h"
#include "view/fold/written_time.h"

namespace indoubt::console::feed {

// Any text of the backend as a screen shows it: every character as typed, those that would steer the screen as signs (base/shown_text.h).
// What is written from right to left keeps that to itself, or the payee would stand where the payer is expected.
QString qs(std::string_view text);
// To the letter, for what is looked up or sent back.
QString exact(std::string_view text);
// A term of the filter language: ref:"Bill 17". Whatever `value` holds, it is the value.
QString filterTerm(const char* field, std::string_view value, QChar sign = u':');

// "12:04:31", "12:04:31.221"; offset "+01:00"; with the date when it is not today. Times are UTC ns.
enum class Precision { Minutes, Seconds, Milliseconds };
QString timeText(std::int64_t utcNs, Zone zone, Precision precision = Precision::Milliseconds);
QString momentText(std::int64_t utcNs, std::int64_t nowNs, Zone zone, Precision precision = Precision::Seconds);  // with its day, if that is not today's
QString datedText(std::int64_t utcNs, Zone zone, Precision precision = Precision::Seconds);   // with its day in any case: "2026-11-21 12:04:31"
QString offsetText(std::int64_t utcNs, Zone zone);        // "+01:00"
QString zoneText(std::int64_t utcNs, Zone zone);          // "+01:00 local", "+00:00 UTC"
int offsetMinutes(std::int64_t utcNs, Zone zone);
inline view::Zone clockOf(Zone zone) { return zone == Zone::Utc ? nullptr : view::local_zone; }  // for filters
QString dueShort(std::int64_t dueNs, std::int64_t nowNs, Zone zone); // for a narrow column: "00:41" within half a day or today, else "2026-11-21"
QString dueText(std::int64_t dueNs, std::int64_t nowNs, Zone zone);  // "12:15, in 10 min", "16:00", "2026-11-21", "past 12:15"
QString hourText(std::int64_t dueNs, std::int64_t nowNs, Zone zone); // the same with the hour of another day: what somebody was promised

// A length of time: "3 ms", "5.8 ms", "41 s", "2 min 5 s", "1 h 12 min". Never negative.
QString ageText(std::int64_t ns);
QString exactDurationText(std::int64_t ns);  // A configured time: "90 s", "5 min", "24 h".
// Beside the state of a payment that is over: "after 34 s" (Transaction::age_ns). Of a contradictory one: what each branch says.
QString endText(const view::Transaction& transaction, std::int64_t nowHlc);
QString countText(std::uint64_t count);                   // "50,662"
// "1 payment", "312 payments": `one` as it stands, `many` with %1 for the number.
QString counted(std::uint64_t count, const QString& one, const QString& many);

QString amountText(std::int64_t minor, base::Currency currency, bool sign = false);   // "120.00 EUR"; sign: "−120.00 EUR"
widgets::Amount amountOf(const events::Amount& amount);                               // for cells and labels that paint it
// Of several currencies, EUR first: "41,200.00 EUR, 184,000 JPY".
QList<widgets::Amount> amountsOf(const std::map<base::Currency, std::int64_t>& minor);
QString amountsText(const std::map<base::Currency, std::int64_t>& minor);

// The view::PaymentStatus of a row, as every list and heading shows it: its word ("stuck", "paid"), its colour and its sign. Nothing else
// in the console names it (tests/architecture/one_status_test.cpp). An open payment needs `nowHlc`, or it is not stuck until it is blocked.
QString statusWord(const view::Transaction& row, std::int64_t nowHlc);
theme::PaymentState stateOf(const view::Transaction& row, std::int64_t nowHlc = 0);
theme::Glyph statusGlyph(const view::Transaction& row, std::int64_t nowHlc = 0);
// A text about branches, in the words of the timeline's lanes: a branch that has logged PREPARED is "in doubt".
QString branchesText(const Text& text);
// When it next needs attention. A finished payment is not due, but may have a reminder. 0: never.
std::int64_t shownDue(const view::Transaction& row);

QString accountText(std::string_view account, const Session& session);            // masked unless unmasked
QString partiesText(const view::Transaction& transaction);                        // "Mara Lindholm → Velo Atelier"
QString withOtherAmounts(const events::Payment& payment, QString text);           // "100 SAP · " before the text, for a trade or an exchange
QString partiesText(const events::Party& debtor, const events::Party& creditor);
QString referenceText(const view::Transaction& transaction);                      // best reference, or the short xid
QString referenceText(const events::References& references);                      // what the parties quote, else the end-to-end id
QString nodeTitle(const view::View& view, base::NodeId node);                     // "Hafenbank"; the id when unnamed
QString otherProtocol(const view::View& view);                                    // what a lesson in two-phase commit says of its cluster: its protocol's title; empty where it is one of them
QString errorText(const base::Error& error);                                      // "Not possible: ..." as a sentence
QString ended(const QString& sentence);                                           // with a full stop, unless it has one

bool isGeneratedKey(std::string_view key);  // by indoubtctl or by the console

// What identifies a payment on screen: its best reference, or its short XID if it has only a generated idempotency key.
QString shownReference(const events::Payment& payment, const base::Xid& xid);

}  // namespace indoubt::console::feed
