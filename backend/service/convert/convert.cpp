// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/convert/convert.h"

#include "base/account_number.h"
#include "view/export/fields.h"
#include "wire/by_fields.h"
#include "wire/codec.h"
#include "base/instrument.h"

namespace indoubt::operators {

void to_message(const events::Amount& amount, v1::Amount& out) {
    out.set_minor(amount.minor);
    if (amount.currency.is_instrument())
        out.set_instrument(base::instrument_id(amount.currency));
    else
        out.set_currency(amount.currency.code());
}

void to_message(const Xid& xid, v1::Xid& out) {
    out.set_coordinator(xid.coordinator.name());
    out.set_incarnation(xid.incarnation);
    out.set_counter(xid.counter);
    out.set_cluster(xid.cluster);
}

Result<Xid> from_message(const v1::Xid& xid) {
    auto node = base::NodeId::parse(xid.coordinator());
    if (!node) return in_field("xid.coordinator", node.error());
    if (xid.counter() == 0 || xid.counter() > base::xid_counter_max) return base::invalid_argument(msg("xid.counter: out of range"));
    return Xid{*node, xid.incarnation(), xid.counter(), xid.cluster()};
}

Result<Xid> own_xid(const Host& host, const v1::Xid& message) {
    auto xid = from_message(message);
    if (xid && xid->cluster != host.facts().shape.tag()) return of_another_cluster(*xid, host.facts().shape);
    return xid;
}

// Both ends cast from one to the other.
static_assert(static_cast<int>(events::OrderKind::abort) == v1::ORDER_ACTION_ABORT && static_cast<int>(events::OrderKind::force_commit) == v1::ORDER_ACTION_RESOLVE_COMMIT &&
              static_cast<int>(events::OrderKind::force_rollback) == v1::ORDER_ACTION_RESOLVE_ROLLBACK && static_cast<int>(events::OrderKind::forget) == v1::ORDER_ACTION_FORGET &&
              static_cast<int>(events::OrderKind::retry) == v1::ORDER_ACTION_RETRY && static_cast<int>(events::OrderKind::refuse) == v1::ORDER_ACTION_REFUSE &&
              static_cast<int>(events::OrderKind::deliver) == v1::ORDER_ACTION_DELIVER && static_cast<int>(events::OrderKind::note) == v1::ORDER_ACTION_NOTE &&
              static_cast<int>(events::OrderKind::claim) == v1::ORDER_ACTION_CLAIM && static_cast<int>(events::OrderKind::unmask) == v1::ORDER_ACTION_UNMASK &&
              static_cast<int>(events::OrderKind::release_claim) == v1::ORDER_ACTION_RELEASE && static_cast<int>(events::OrderKind::approve_request) == v1::ORDER_ACTION_APPROVE &&
              static_cast<int>(events::OrderKind::decline_request) == v1::ORDER_ACTION_DECLINE && static_cast<int>(events::OrderKind::compensate) == v1::ORDER_ACTION_COMPENSATE &&
              v1::OrderAction_MAX == v1::ORDER_ACTION_COMPENSATE);
static_assert(static_cast<int>(NodeAction::start) == v1::NODE_ACTION_START && static_cast<int>(NodeAction::stop) == v1::NODE_ACTION_STOP &&
              static_cast<int>(NodeAction::crash) == v1::NODE_ACTION_CRASH && static_cast<int>(NodeAction::restart) == v1::NODE_ACTION_RESTART &&
              static_cast<int>(NodeAction::pause) == v1::NODE_ACTION_PAUSE && static_cast<int>(NodeAction::resume) == v1::NODE_ACTION_RESUME &&
              static_cast<int>(NodeAction::accept_loss) == v1::NODE_ACTION_ACCEPT_LOSS && static_cast<int>(NodeAction::kill_host) == v1::NODE_ACTION_KILL_HOST &&
              static_cast<int>(NodeAction::drain) == v1::NODE_ACTION_DRAIN);

void to_message(const view::Transaction& transaction, v1::Transaction& out) { wire::to_generated(transaction, out); }
void to_message(const NodeFacts& facts, v1::NodeStatus& out) { wire::to_generated(facts, out); }
void to_message(const HostFacts& facts, v1::HostStatus& out) { wire::to_generated(facts, out); }
void to_message(const ClusterFacts& facts, v1::ClusterInfo& out) { wire::to_generated(facts, out); }
void to_message(const FaultFacts& facts, v1::Fault& out) { wire::to_generated(facts, out); }
void to_message(const view::Posting& posting, v1::Posting& out) { wire::to_generated(posting, out); }
void to_message(const view::ParkedPayment& payment, v1::ParkedPayment& out) { wire::to_generated(payment, out); }
void to_message(const view::GivenOrder& order, v1::GivenOrder& out) { wire::to_generated(order, out); }
void to_message(const view::Users& people, v1::ListPeopleReply& out) { wire::to_generated(people, out); }

void to_message(const view::Person& person, v1::Person& out) { wire::to_generated(person, out); }

view::Person from_message(const v1::Person& message) {
    view::Person person;
    wire::Failure none;  // it has passed the generated class
    wire::from_generated(message, person, none);
    return person;
}

void to_message(const view::CompleteUntil& bound, v1::CompleteUntil& out) {
    out.set_hlc(bound.hlc);
    out.set_reason(static_cast<v1::CompleteUntil::Reason>(bound.reason));
    out.set_percent(bound.percent);
    to_fields(bound.detail, out.mutable_detail(), out.mutable_detail_ids());
}

void to_message(const view::AccountRow& row, v1::AccountRow& out) {
    wire::to_generated(row, out);
    out.set_account(base::parts_of(row.account).number);
    if (row.currency.is_instrument()) out.set_currency("XXX");  // Every account has a currency code in the API.
}

RequestedAccount from_message(const v1::AccountLine& message) {
    events::AccountLine line{message.account(), message.holder(), {}, message.posted_minor(), message.limit_minor(), message.bank()};
    line.alone = message.alone();
    line.kind = static_cast<events::AccountKind>(message.kind());
    line.floor_minor = message.floor_minor();
    line.ceiling_minor = message.ceiling_minor();
    line.day_limit_minor = message.day_limit_minor();
    line.aliases = message.aliases();
    return {std::move(line), message.currency(), v1::AccountKind_IsValid(message.kind()), message.instrument()};
}

void to_message(const rpcs::Application& application, v1::Application& out) { wire::to_generated(application, out); }

Result<rpcs::Application> from_message(const v1::Application& message) {
    const std::string bytes = message.SerializeAsString();
    rpcs::Application application;
    wire::Failure failure;
    if (wire::Decoder(bytes, failure, false).body(application)) return application;
    failure.inside("application");
    return in_field(failure.path, base::invalid_argument(failure.what));
}

}  // namespace indoubt::operators
