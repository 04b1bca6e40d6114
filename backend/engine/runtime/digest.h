// SPDX-License-Identifier: GPL-3.0-or-later
// Digests that decide whether money moves: SHA-256, cut to 128 bits. Keys and payments come from foreign files and clients, so a
// mixer that anybody can collide would let one payment swallow another.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "events/payment.h"
#include "events/record.h"

namespace indoubt::runtime {

base::Digest128 key_digest(std::string_view idempotency_key);

// What makes a payment this one and no other: the money, the accounts, the execution date, and the references that a customer quotes.
// Not what may differ when it is sent again: the remark, the due time, the file's name and ids, a UETR made anew, the spelling of a name.
// The order of the legs does not count, so a branch computes the same digest from `legs` and `elsewhere` as the coordinator does.
base::Digest128 payment_digest(const events::Payment& payment);

// The digest of the whole payment from a branch's PREPARED record. Zero if the record may lack legs: older versions did not log those
// of the other branches, and a record that was restored after a loss has only the legs that move money.
base::Digest128 prepared_digest(const events::Record& prepared);

// Whether `payment` is what was paid under its key, by the digest kept then. Empty: nobody kept one. A reference may have been added
// since: earlier versions did not read the payer's own words in a file, and its payments are still those.
// Digests of earlier versions do not cover the execution date, and still match.
// `paid_s` is when it was paid, in UTC seconds, or 0 if that is not known. A payment that a person makes for the same day is recorded
// without a date (Core::on_submit), so a retry of it may name any date up to that day, and no later one.
bool is_payment(const base::Digest128& paid, const events::Payment& payment, std::int64_t paid_s = 0);

// The error for a submission whose key belongs to the different payment `other`.
base::Error key_used_by(const std::string& idempotency_key, const base::Xid& other);
// The same where the other payment is scheduled for the day `due`.
base::Error key_stored_for(const events::Record& scheduled);

// 32 hexadecimal digits, and back; none: not of that form.
std::string digest_text(const base::Digest128& digest);
std::optional<base::Digest128> digest_from(std::string_view text);

// The value of QueuedRequest::digest for a payment as its sender wrote it.
std::string request_digest(const events::Payment& sent);
// Whether `asked` repeats a payment that is stored in a PARKED record.
bool repeats_stored(const events::Payment& stored, const events::Payment& asked);

}  // namespace indoubt::runtime
