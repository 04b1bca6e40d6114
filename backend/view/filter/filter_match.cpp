// SPDX-License-Identifier: GPL-3.0-or-later
// A parsed filter against a payment.
#include <algorithm>
#include <chrono>

#include "events/clearing_leg.h"
#include "events/display_text.h"
#include "events/likeness.h"
#include "events/references.h"
#include "view/filter/near_names.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/outcomes/damage.h"
#include "view/filter/filter_node.h"
#include "view/queries/iso_status.h"
#include "view/queries/party_nodes.h"
#include "view/fold/causes/why.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/view.h"
#include "view/queries/payment_status.h"

namespace indoubt::view {

namespace {

__extension__ typedef __int128 Wide;

Wide power_of_ten(int exponent) {
    Wide value = 1;
    while (exponent-- > 0) value *= 10;
    return value;
}

// -1, 0, 1: `minor` of `currency` against a decimal, without rounding either.
int compare_amount(std::int64_t minor, Currency currency, const FilterDecimal& decimal) {
    const Wide left = static_cast<Wide>(minor) * power_of_ten(decimal.scale);
    const Wide right = static_cast<Wide>(decimal.digits) * power_of_ten(currency.minor_digits());
    return left < right ? -1 : left > right ? 1 : 0;
}

bool within(const FilterNode& term, std::int64_t number) {
    return std::any_of(term.values.begin(), term.values.end(), [&](const FilterValue& value) { return (!value.low || number >= *value.low) && (!value.high || number <= *value.high); });
}

template <class... Texts>
bool any_text(const FilterNode& term, const Texts&... texts) {
    return std::any_of(term.values.begin(), term.values.end(), [&](const FilterValue& value) { return (filter_text_matches(value, texts) || ...); });
}

// The displayed wording counts only as a whole, so that existing filters match no more than before.
bool names_displayed_refusal(const FilterNode& term, Refusal refusal) {
    const auto shown = events::display_pattern(base::message_id(events::word(refusal)));
    return shown && std::ranges::any_of(term.values, [&](const FilterValue& value) { return value.needle.equals(*shown); });
}

// A name without a star must match in full, because one rule's name is often part of another's.
bool names_rule_hit(const FilterNode& term, const events::Assessment& assessment) {
    return std::ranges::any_of(assessment.hits, [&](const events::RuleHit& hit) {
        return std::ranges::any_of(term.values, [&](const FilterValue& value) {
            return value.text.find('*') == std::string::npos ? value.needle.equals(hit.rule) : filter_text_matches(value, hit.rule);
        });
    });
}

// NUMBER@BANK also finds an account whose name does not contain its bank.
bool is_at_bank(const base::AccountName& wanted, const events::Leg& leg, const View* view) {
    if (wanted.bank.empty() || (!same_but_for_case(leg.account, wanted.number) && account_key(leg.account) != wanted.number)) return false;
    if (!leg.bank.empty()) return base::bank_code(leg.bank) == wanted.bank;
    if (!view || !view->shape()) return false;
    return std::ranges::any_of(names_of(*view, *view->shape(), identity_of(leg)), [&](const base::AccountName& name) { return name.bank == wanted.bank; });
}

bool account_matches(const FilterValue& value, const Transaction& tx, const View* view) {
    const std::string& key = value.account;
    const auto one = [&](std::string_view account) {
        if (key.empty()) return !value.needle.empty() && filter_text_matches(value, account);  // a name such as j.doe
        if (value.from_start && value.to_end) return account_key(account) == key;
        if (value.to_end) return account_ends_with(account, key);
        return value.from_start ? account_key(account).starts_with(key) : account_holds(account, key);
    };
    if (!tx.payment) return false;
    if (one(tx.payment->debtor.account) || one(tx.payment->creditor.account)) return true;
    return std::any_of(tx.payment->legs.begin(), tx.payment->legs.end(), [&](const events::Leg& leg) { return one(leg.name()) || one(leg.account) || is_at_bank(value.name, leg, view); });
}

bool xid_matches(const FilterValue& value, const std::string& full) {
    const std::string& wanted = value.needle.text();
    if (const auto dots = wanted.find(".."); dots != std::string::npos)
        return full.compare(0, dots, wanted, 0, dots) == 0 && full.ends_with(std::string_view(wanted).substr(dots + 2));
    return full.starts_with(wanted);
}

// "ben" is Ben Roth, and not Ruben: people are called by the beginning of one of their names.
bool begins_a_word(const Needle& needle, std::string_view name) {
    for (std::size_t at = 0; at < name.size(); ++at)
        if ((at == 0 || name[at - 1] == ' ' || name[at - 1] == '-' || name[at - 1] == '.') && needle.begins(name.substr(at))) return true;
    return false;
}

// A name in quotes is that of one person; with * it is any part of one.
bool claimed_matches(const FilterValue& value, std::string_view by, std::string_view actor) {
    if (value.needle.equals("none")) return by.empty();
    if (by.empty()) return false;
    if (value.needle.equals("me") && !actor.empty()) return by == actor;
    if (value.text.find('*') != std::string::npos) return filter_text_matches(value, by);
    return value.quoted ? value.needle.equals(by) : begins_a_word(value.needle, by);
}

// "free text": whatever a person would quote.
bool words_match(const FilterValue& value, const Transaction& tx) {
    const Needle& needle = value.needle;
    if (value.search && value.search->fits(tx)) return true;
    if (needle.within(tx.reason.english())) return true;
    for (const Branch& branch : tx.branches)
        if (needle.within(branch.reason.english())) return true;
    return needle.within(state_word(tx)) || needle.within(tx.last_event.english());
}

bool status_matches(const FilterNode& term, const Transaction& tx, const FilterContext& context) {
    const PaymentStatus status = status_of(tx, context.now_hlc);
    const bool request = is_request(tx.xid);
    const std::size_t first = payment_statuses + filter_choices(FilterField::state).size();
    const auto names = [&](RequestState state, bool holds) { return holds && names_choice(term, first + static_cast<std::size_t>(state)); };
    return names_choice(term, static_cast<std::size_t>(status) - 1) ||
           (!request && names_choice(term, payment_statuses + static_cast<std::size_t>(tx.state))) ||
           names(RequestState::waiting, is_waiting(status)) || names(RequestState::started, !request || is_paid(status)) ||
           names(RequestState::in_review, status == PaymentStatus::held) || names(RequestState::refused, status == PaymentStatus::rejected) ||
           names(RequestState::withdrawn, status == PaymentStatus::cancelled) ||
           names(RequestState::was_rejected, status == PaymentStatus::rejected);
}

// A request without a deadline is due on its execution date.
std::int64_t due_ns(const Transaction& tx) {
    if (!tx.stored) return tx.next_due_ns();
    if (tx.payment->due_at_ns != 0) return tx.payment->due_at_ns;
    return std::chrono::nanoseconds(std::chrono::days(events::day_of(tx.stored->due).value_or(0))).count();
}

bool is_matches(FilterIs fact, const Transaction& tx, const FilterContext& context) {
    switch (fact) {
        case FilterIs::stuck: return tx.stuck(context.now_hlc);
        case FilterIs::blocked: return tx.state == PaymentState::blocked;
        case FilterIs::heuristic: return tx.heuristic != Heuristic::none;
        case FilterIs::damaged: return tx.damage || damage_known(tx);
        case FilterIs::compensated: return compensated(tx);
        case FilterIs::kept_commit: return was_kept(tx) && is_paid(tx);
        case FilterIs::kept_rollback: return was_kept(tx) && !is_paid(tx);
        case FilterIs::waiting: return tx.waiting();
        case FilterIs::open: return tx.open() || (is_request(tx.xid) && is_waiting(status_of(tx, 0)));
        case FilterIs::finished: return !is_matches(FilterIs::open, tx, context);
        case FilterIs::overdue: return past_due(tx, context.now_hlc);
        case FilterIs::undelivered: return tx.decision == events::Outcome::commit && undelivered(tx, context.now_hlc);
        case FilterIs::unheard: return undelivered(tx, context.now_hlc);
        case FilterIs::uncompared: return tx.forced_open() && !damage_known(tx);  // each payment once: the graver fact counts
        case FilterIs::uncorrected: return damage_known(tx);
        case FilterIs::to_approve: return tx.to_approve();
        case FilterIs::to_tell: return tx.to_tell();
        case FilterIs::look_again: return tx.look_again_ns != 0 && tx.look_again_ns <= context.now_hlc;
        case FilterIs::reminder: return tx.look_again_ns != 0 || tx.to_tell();
        case FilterIs::reminder_due: return tx.to_tell() || is_matches(FilterIs::look_again, tx, context);
        case FilterIs::refused: return is_request(tx.xid) ? status_of(tx, 0) == PaymentStatus::rejected : ended_unpaid(tx) && !tx.duplicates_another();
        case FilterIs::faulted: return tx.faulted;
        case FilterIs::clearing: return tx.payment && events::is_of_clearing(*tx.payment);
        case FilterIs::drill: return context.view && context.view->shape() && context.view->shape()->environment == "drill";
        case FilterIs::watched: return context.watched && context.watched->contains(tx.xid);
        case FilterIs::mine: return tx.order && !context.actor.empty() && tx.order->actor == context.actor;
    }
    return false;
}

}  // namespace

bool filter_amount_matches(const FilterNode& term, std::int64_t minor, Currency currency) {
    if (currency.is_instrument()) return false;
    for (const FilterValue& value : term.values) {
        if (!value.currency.empty() && value.currency != currency) continue;
        bool good = true;
        if (value.low_decimal) {
            const int order = compare_amount(minor, currency, *value.low_decimal);
            good = order > 0 || (order == 0 && term.compare != Compare::more);
        }
        if (good && value.high_decimal) {
            const int order = compare_amount(minor, currency, *value.high_decimal);
            good = order < 0 || (order == 0 && term.compare != Compare::less);
        }
        if (good) return true;
    }
    return false;
}

bool filter_text_matches(const FilterValue& value, std::string_view text) {
    if (text.empty() && !value.needle.empty()) return false;
    if (value.from_start) return value.to_end ? value.needle.equals(text) : value.needle.begins(text);
    if (value.to_end) return value.needle.ends(text);
    if (value.needle.text() == "*") return true;
    return value.needle.within(text);
}

// Metadata holds identifiers, so a value without `*` must be the whole entry or the whole key.
static bool metadata_matches(const FilterNode& term, const events::MetadataEntry& entry) {
    return std::ranges::any_of(term.values, [&entry, text = entry.text()](const FilterValue& value) {
        const bool pattern = value.text.starts_with('*') || value.text.ends_with('*');
        return pattern ? filter_text_matches(value, text) : value.needle.equals(text) || value.needle.equals(entry.key);
    });
}

bool term_matches(const FilterNode& term, const Transaction& tx, const FilterContext& context) {
    const events::Payment* payment = tx.payment.get();
    switch (term.field) {
        case FilterField::state: return names_choice(term, tx.state);
        case FilterField::status: return status_matches(term, tx, context);
        case FilterField::age: return within(term, tx.age_ns(context.now_hlc));
        case FilterField::took: return !tx.open() && within(term, tx.age_ns(context.now_hlc));
        case FilterField::node:
            return std::any_of(term.values.begin(), term.values.end(), [&](const FilterValue& value) { return (tx.stored ? tx.stored->node : tx.xid.coordinator) == value.node || tx.branch(value.node) != nullptr; });
        case FilterField::payer_node: return payment && std::ranges::count(term.values, payer_node(*payment), &FilterValue::node) > 0;
        case FilterField::payee_node: return payment && std::ranges::count(term.values, payee_node(*payment), &FilterValue::node) > 0;
        case FilterField::refusal:
            return names_displayed_refusal(term, tx.refusal) ||
                   std::ranges::any_of(term.values, [&](const FilterValue& value) { return value.needle.equals(events::word(tx.refusal)); });
        case FilterField::rule: return payment && payment->assessment && names_rule_hit(term, *payment->assessment);
        case FilterField::verdict: return payment && payment->assessment && names_choice(term, payment->assessment->verdict);
        case FilterField::score: return payment && payment->assessment && within(term, payment->assessment->score);
        case FilterField::result: return names_choice(term, result_of(tx));
        case FilterField::label: return names_choice(term, tx.label);
        case FilterField::vote:
            return std::any_of(tx.branches.begin(), tx.branches.end(), [&](const Branch& branch) { return names_choice(term, branch.vote); });
        case FilterField::branch_vote: {
            const Branch* branch = tx.branch(term.branch);
            return branch && names_choice(term, branch->vote);
        }
        case FilterField::amount: return payment && filter_amount_matches(term, payment->amount.minor, payment->amount.currency);
        case FilterField::currency:
            return payment && std::any_of(term.values.begin(), term.values.end(), [&](const FilterValue& value) { return value.currency == payment->amount.currency; });
        case FilterField::held: {
            if (!payment) return false;
            const auto held = tx.held();
            if (held.empty()) return filter_amount_matches(term, 0, payment->amount.currency);
            return std::any_of(held.begin(), held.end(), [&](const auto& one) { return filter_amount_matches(term, one.second, one.first); });
        }
        case FilterField::due: return due_ns(tx) != 0 && within(term, due_ns(tx) - context.now_hlc);
        case FilterField::ref:
            return payment && (any_text(term, payment->idempotency_key) ||
                               std::any_of(events::reference_kinds.begin(), events::reference_kinds.end(), [&](const events::ReferenceKind& kind) {
                                   return kind.text != &events::References::file && any_text(term, payment->refs.*kind.text);  // `file:` asks for files
                               }));
        case FilterField::e2e: return payment && any_text(term, payment->refs.end_to_end_id);
        case FilterField::uetr: return payment && any_text(term, payment->refs.uetr);
        case FilterField::file: return payment && any_text(term, payment->refs.file);
        case FilterField::account: return std::any_of(term.values.begin(), term.values.end(), [&](const FilterValue& value) { return account_matches(value, tx, context.view); });
        case FilterField::party: return payment && any_text(term, payment->debtor.name, payment->creditor.name);
        case FilterField::near:
            return payment && std::ranges::any_of(term.values, [&](const FilterValue& value) {
                       const NearName heard(value.text);
                       return heard.matches_name(payment->debtor.name) || heard.matches_name(payment->creditor.name);
                   });
        case FilterField::bic: return payment && any_text(term, payment->debtor.bic, payment->creditor.bic);
        case FilterField::reason:
            if (names_displayed_refusal(term, tx.refusal)) return true;
            if (any_text(term, tx.reason.english(), tx.refusal == Refusal::none ? std::string_view() : events::word(tx.refusal), tx.decision == Outcome::abort ? iso_reason(tx) : std::string_view()))
                return true;
            return std::any_of(tx.branches.begin(), tx.branches.end(), [&](const Branch& branch) {
                return any_text(term, branch.reason.english(), branch.refusal == Refusal::none ? std::string_view() : events::word(branch.refusal));
            });
        case FilterField::is: {
            for (std::size_t i = 0; i <= static_cast<std::size_t>(FilterIs::mine); ++i)
                if (names_choice(term, i) && is_matches(static_cast<FilterIs>(i), tx, context)) return true;
            return false;
        }
        case FilterField::waiting: return within(term, context.view ? static_cast<std::int64_t>(context.view->waiting_count(tx.xid)) : 0);
        case FilterField::by: return (tx.order && any_text(term, tx.order->actor)) || (tx.stored && any_text(term, payment->by));
        case FilterField::batch:
            return tx.request && std::ranges::any_of(term.values, [&](const FilterValue& value) { return value.needle.equals(tx.request->facts.batch); });
        case FilterField::claimed:
            return std::any_of(term.values.begin(), term.values.end(), [&](const FilterValue& value) { return claimed_matches(value, tx.claimed_by, context.actor); });
        case FilterField::at: return time_matches(term, tx.begun_hlc, context);
        case FilterField::since: return since_matches(term, tx.begun_hlc, context);
        case FilterField::ended: return !tx.open() && tx.ended_hlc != 0 && time_matches(term, tx.ended_hlc, context);
        case FilterField::cause:
            return std::any_of(term.values.begin(), term.values.end(), [&](const FilterValue& value) {
                if (value.ended) return waited_for(tx, value.ended->cause, value.ended->until_hlc, context.now_hlc, false);
                return context.view && context.view->waits_for(tx, value.text, context.now_hlc);
            });
        case FilterField::xid: return std::ranges::any_of(term.values, [full = tx.xid.text()](const FilterValue& value) { return xid_matches(value, full); });
        case FilterField::protocol: return any_text(term, tx.protocol.name);
        // That of a database's transaction says its whole name where others have the payer's: a node's has 8 letters.
        case FilterField::manager: return any_text(term, tx.xid.coordinator.name()) || (payment && payment->legs.empty() && any_text(term, payment->debtor.name));
        case FilterField::type: return payment && any_text(term, payment->type.empty() ? std::string_view("transfer") : std::string_view(payment->type));
        case FilterField::follows: return payment && !payment->follows.empty() && any_text(term, payment->follows);
        case FilterField::meta:
            return payment && std::ranges::any_of(payment->metadata, [&](const events::MetadataEntry& entry) { return metadata_matches(term, entry); });
        case FilterField::words: return words_match(term.values.front(), tx);
        case FilterField::kind:
        case FilterField::message:
        case FilterField::record: return false;
    }
    return false;
}

bool Filter::matches(const Transaction& tx, const FilterContext& context) const {
    return !m_root || tree_holds(*m_root, [&](const FilterNode& term) { return term_matches(term, tx, context); });
}

}  // namespace indoubt::view
