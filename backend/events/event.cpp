// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/event.h"

#include "base/account_number.h"
#include "events/clearing_leg.h"
#include "events/pointees.h"

namespace indoubt::events {

namespace {

std::uint64_t hash_value(const Note& note) {
    base::Hasher hasher;
    hasher.add(note.text.english()).add(note.account).add(static_cast<std::uint64_t>(note.amount.minor)).add(note.amount.currency.packed());
    hasher.add(static_cast<std::uint64_t>(note.balance_minor)).add(static_cast<std::uint64_t>(note.held_minor));
    hasher.add(static_cast<std::uint64_t>(note.vote) << 32 | static_cast<std::uint64_t>(note.outcome) << 24 |
               static_cast<std::uint64_t>(note.refusal) << 16 | static_cast<std::uint64_t>(note.heuristic) << 8 | static_cast<std::uint64_t>(note.leg));
    hasher.add(base::hash_value(note.other)).add(note.count).add(static_cast<std::uint64_t>(note.duration_ns));
    hasher.add(pointee_hash(note.payment)).add(note.protocol.name).add(note.protocol.cooperative ? 1u : 0u);
    for (const Enrolled& enrolled : note.enrolled)
        hasher.add(enrolled.node.packed()).add(std::uint64_t{enrolled.incarnation} << 1 | (enrolled.updater ? 1 : 0));
    hasher.add(note.enrolled.size());
    if (note.order) {
        hasher.add(note.order->actor).add(note.order->reason.english()).add(note.order->ticket).add(note.order->action.english());
        hasher.add(note.order->idempotency_key).add(note.order->previous);
    }
    for (const Xid& one : note.others) hasher.add(base::hash_value(one));
    return hasher.value();
}

std::uint64_t payload_hash(const Event& event) {
    if (const Message* message = event.message()) return hash_value(*message);
    if (const Record* record = event.record()) return hash_value(*record);
    return event.note() ? hash_value(*event.note()) : 0;
}

}  // namespace

std::uint64_t hash_value(const Event& event) {
    base::Hasher hasher;
    hasher.add(event.node.packed()).add(std::uint64_t{event.incarnation} << 8 | static_cast<std::uint64_t>(event.kind) << 1 | (event.durable ? 1 : 0));
    hasher.add(event.seq).add(event.lsn).add(static_cast<std::uint64_t>(event.at_ns)).add(static_cast<std::uint64_t>(event.hlc));
    hasher.add(base::hash_value(event.xid)).add(event.peer.packed()).add(event.fault);
    for (const EventRef& cause : event.causes) hasher.add(cause.node.packed()).add(std::uint64_t{cause.incarnation} << 40 ^ cause.seq);
    return hasher.add(event.causes.size()).add(event.payload.index()).add(payload_hash(event)).value();
}

bool is_trace(const Event& event) {
    switch (event.kind) {
        case EventKind::send:
        case EventKind::receive:
        case EventKind::durable:
        case EventKind::lock:
        case EventKind::unlock:
        case EventKind::apply:
        case EventKind::undo:
        case EventKind::timer:
        case EventKind::submit:
        case EventKind::answer: return true;
        case EventKind::decide: return event.note() && event.note()->outcome == Outcome::commit;
        case EventKind::vote: return event.note() && event.note()->vote == Vote::yes;
        default: return false;
    }
}

std::string mask_account(std::string_view account) {
    if (const auto [number, bank] = base::parts_of(account); !bank.empty()) return mask_account(number) + "@" + bank;  // a bank is no secret
    std::string plain;
    for (char c : account)
        if (c != ' ') plain += c;
    if (plain.size() > 4 && plain.size() <= 8 && plain.find_first_not_of("0123456789") == plain.npos) return ".. " + plain.substr(plain.size() - 4);
    if (plain.size() <= 8) return plain;  // nothing would be hidden
    if (is_own_name(plain)) return plain;
    auto boundary = [&](std::size_t at) {  // never cuts a UTF-8 character
        while (at > 0 && (static_cast<unsigned char>(plain[at]) & 0xc0) == 0x80) --at;
        return at;
    };
    return plain.substr(0, boundary(4)) + " .. " + plain.substr(boundary(plain.size() - 4));
}

}  // namespace indoubt::events
