// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/type_registry.h"

#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <filesystem>
#include <unordered_set>

#include "base/account_number.h"
#include "base/nearest.h"
#include "base/reason_code.h"
#include "base/text.h"
#include "engine/runtime/digest.h"
#include "events/application_key.h"
#include "events/likeness.h"
#include "events/loan.h"
#include "events/references.h"
#include "net/security/files.h"
#include "payments/types/bank_books.h"
#include "payments/types/request_limits.h"
#include "service/accounts/client_legs.h"
#include "service/accounts/own_accounts.h"
#include "service/host/act_parts.h"
#include "service/host/barrier.h"
#include "service/host/clock_review.h"
#include "service/host/operator_notes.h"
#include "storage/disk/directory_files.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/causes/reachability.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {

namespace {

constexpr auto taken_most = std::chrono::seconds(5);

Result<types::Account> account_at(const view::View& view, const events::Party& party, const char* field) {
    const auto chosen = view::find_party(view, party);
    const std::string& number = chosen.name.number;
    if (chosen.external) return types::Account{chosen.external->node, {party.name, number, chosen.external->bic}, {}};
    if (!chosen.unclear.empty()) return base::invalid_argument(std::string(field) + ": " + chosen.unclear);
    if (!chosen.row) {
        const Text unknown = msg("no participant has the account %1", party.account);
        return base::not_found(view.shape() ? view::with_external_hint(*view.shape(), number, unknown) : unknown);
    }
    const auto name = base::parts_of(chosen.row->account);
    const view::NodeRow* keeper = view.node(chosen.row->node);
    events::Party whole{party.name.empty() ? chosen.row->holder : party.name, name.number, party.bic};
    if (whole.bic.empty()) whole.bic = !name.bank.empty() || !keeper ? name.bank : keeper->bic;
    return types::Account{chosen.row->node, std::move(whole), name.bank};
}

// A party of the payment keeps the account that the payment used.
Result<types::Account> account_of(const view::View& view, const events::Payment& payment, const events::Party& party) {
    if (auto known = types::account_in(payment, party)) return std::move(*known);
    return account_at(view, party, "follows");
}

// Whether the request is a retry of the payment with the same key, whose legs stay unchanged. If the type adds a fee to the amount and that
// fee has changed since, the requested amount is not recognised.
bool is_repeated(const types::Type& type, const events::Payment& asked, const view::Transaction& made,
                 const std::optional<types::Remainder>& then) {
    const events::Payment& known = *made.payment;
    const auto day = events::day_of(asked.execution_date);  // a user's payment that is made on its execution date stores no date
    const bool same_day =
        asked.execution_date == known.execution_date || (known.execution_date.empty() && day && *day <= events::day_of_ns(made.begun_hlc));
    const bool same_references = std::all_of(events::reference_kinds.begin(), events::reference_kinds.end(), [&](const auto& kind) {
        return !kind.identifies || (asked.refs.*kind.text).empty() || asked.refs.*kind.text == known.refs.*kind.text;
    });
    return asked.type == known.type && asked.follows == known.follows && same_day && asked.reason_code == known.reason_code &&
           same_references && types::was_asked_with(type, asked.amount, known, then);
}

// Accepts any name of the account.
bool is_party_of(const view::View& view, const events::Party& asked, const events::Payment& known, const events::Party& party) {
    const auto account = account_at(view, asked, "");
    if (!account) return asked.account == party.account;  // its bank is unavailable
    const auto then = types::account_in(known, party);
    return account->party.account == party.account && (!then || (then->node == account->node && then->bank == account->bank));
}

// A retry that gives its expiry as a duration arrives with a later time than the first call did.
bool has_same_expiry(const events::Payment& asked, const view::Transaction& made, std::int64_t now_ns) {
    constexpr std::int64_t tolerance_ns = 30'000'000'000;
    const std::int64_t known = made.payment->expires_at_ns;
    if (asked.expires_at_ns == 0 || known == 0 || asked.expires_at_ns == known) return asked.expires_at_ns == known;
    return std::abs((asked.expires_at_ns - now_ns) - (known - made.begun_hlc)) <= tolerance_ns;
}

// The amount that remained before that follow-up began.
types::Remainder left_before(const view::TransactionPtr& continued, std::vector<view::TransactionPtr> follow_ups,
                             const view::Transaction& follow_up) {
    std::erase_if(follow_ups, [&](const auto& one) { return one->begun_hlc >= follow_up.begun_hlc; });
    return with_rest(continued, follow_ups).left;
}

// A stored request has no attempt yet, or has ended without one.
Result<> require_started(Host& host, const std::string& key) {
    const auto stored = host.hub().with_view([&](const view::View& view) { return view.scheduled(key); });
    if (!stored || stored->end() == events::ParkedEnd::started) return base::Ok{};
    if (stored->held())
        return base::failed_precondition(msg("the original payment is held for review; try again after it has been released"),
                                         base::ReasonCode::held_for_review);
    return base::failed_precondition(stored->over ? msg("the original payment was not committed")
                                                  : msg("the original payment is scheduled, and has not started yet"));
}

// The type that releases authorisations of the given type, or null.
const types::Type* release_type(const types::Book& book, std::string_view authorisation) {
    const auto found = std::ranges::find_if(book.types, [&](const types::Type& type) {
        return type.releases() && std::find(type.after.begin(), type.after.end(), authorisation) != type.after.end();
    });
    return found == book.types.end() ? nullptr : &*found;
}

// Rejects fields of the request that the type would otherwise ignore.
Result<> uses_all_fields(const types::Book& book, const types::Type& type, const events::Payment& payment) {
    if (type.begins() && !type.asks_payer() && !payment.debtor.account.empty())
        return base::invalid_argument(msg("payment.debtor.account: must be omitted, because the type %1 has no debtor", type.name));
    if (type.begins() && !type.asks_payee() && !payment.creditor.account.empty())
        return base::invalid_argument(msg("payment.creditor.account: must be omitted, because the type %1 has no creditor", type.name));
    if (payment.expires_at_ns == 0) return base::Ok{};
    if (!type.begins() || !type.reserves() || !release_type(book, type.name))
        return base::invalid_argument(msg("payment.expires_at_ns: only an authorisation that can be released may have an expiry"));
    if (!payment.execution_date.empty())
        return base::invalid_argument(msg("payment.expires_at_ns: an authorisation cannot have both an execution date and an expiry"));
    return base::Ok{};
}

// Why the type is not allowed on these accounts; empty: it is.
Text wants_a_wallet(const view::View& view, const types::Type& type, const types::Asked& asked) {
    const auto is_none = [&](const std::optional<types::Account>& account) {
        const auto row = account ? view.account(account->node, events::account_name(account->party.account, account->bank)) : std::nullopt;
        return row && row->kind != events::AccountKind::wallet;
    };
    if (types::pays_a_wallet(type.name) && is_none(asked.payee))
        return msg("a top-up must credit a wallet, and account %1 is not a wallet; use a transfer", asked.payee->party.account);
    if (types::takes_from_a_wallet(type.name) && is_none(asked.payer))
        return msg("a withdrawal must debit a wallet, and account %1 is not a wallet; use a transfer", asked.payer->party.account);
    return {};
}

// The built-in types give the card scheme's fee to C. Where there is no such participant, the last one stands for the scheme.
void name_the_scheme(types::Type& type, const events::ClusterShape& shape) {
    for (types::LegRule& rule : type.legs) {
        if (rule.place.of != types::Place::Of::named || shape.participates(rule.place.node)) continue;
        for (const auto& member : shape.members)
            if (shape.participates(member.node)) rule.place.node = member.node;
    }
}

bool all_nodes_are_up(const view::View& view) {
    return !view.nodes().empty() &&
           std::ranges::all_of(view.nodes(), [](const view::NodeRow& row) { return row.state == view::NodeState::up; });
}

// Whether submitting the payment leaves nothing behind in the service, so that it can be submitted again.
bool is_immediate(const types::Type& type, const events::Payment& payment) {
    return type.begins() && !type.reserves() && payment.execution_date.empty() && !payment.recurrence && !payment.queued;
}

// Whether the first answer to a payment whose key was presumed unused might be wrong for a retry. Such a payment has started no attempt.
bool needs_key_look_up(const Progress& answer) {
    if (answer.stage != Progress::Stage::failed) return answer.duplicate && answer.outcome == events::Outcome::commit;
    return answer.code != base::ErrorCode::unavailable && answer.code != base::ErrorCode::resource_exhausted;
}

// A future that becomes ready at the first answer, and the callback that passes every answer on to `progress`.
std::pair<std::future<void>, ProgressCallback> first_progress(ProgressCallback progress) {
    auto answered = std::make_shared<std::promise<void>>();
    auto future = answered->get_future();
    auto first = std::make_shared<std::atomic<bool>>(true);
    return {std::move(future), [answered, first, progress = std::move(progress)](const Progress& one) {
                if (progress) progress(one);
                if (first->exchange(false)) answered->set_value();
            }};
}

}  // namespace

TypeRegistry::TypeRegistry(Host& host, NextStep next, std::function<bool(const std::string&)> is_held)
    : m_host(host),
      m_usual_submitter{std::move(next)},
      m_is_held(std::move(is_held)),
      m_path(host.data_file(storage::types_file)),
      m_started_ns(host.now_ns()) {
    m_lifetime->registry = this;
    reload();  // now, because the file was compared with the logs just before
}

void TypeRegistry::reload() {
    std::lock_guard lock(m_mutex);
    m_loaded.reset();
    m_all.reset();
    (void)read();
}

void TypeRegistry::stop() {
    m_expiry.stop();
    m_worker.stop();
    m_follow_ups.stop();
    const std::lock_guard lock(m_lifetime->mutex);
    m_lifetime->registry = nullptr;
}

Result<types::Book> TypeRegistry::read() {
    if (m_loaded) return *m_loaded;
    std::error_code code;
    if (m_path.empty() || !std::filesystem::exists(m_path, code)) return *(m_loaded = types::Book());
    const auto text = security::read_private_file(m_path, types::file_bytes_max, security::Holds::settings);
    auto loaded = text ? types::read_types(*text, types::built_in()) : Result<types::Book>(text.error());
    if (!loaded)
        return base::data_loss(msg("the payment types in %1 cannot be read: %2; load a valid file with `indoubtctl type load`", m_path,
                                   loaded.error().message));
    return *(m_loaded = std::move(loaded).value());
}

Result<types::Book> TypeRegistry::book() {
    const auto all = shared_book();
    return all ? Result<types::Book>(**all) : all.error();
}

Result<std::shared_ptr<const types::Book>> TypeRegistry::shared_book(bool may_wait) {
    const auto lock = may_wait ? std::unique_lock(m_mutex) : std::unique_lock(m_mutex, std::try_to_lock);
    if (!lock) return std::shared_ptr<const types::Book>();
    if (m_all) return m_all;
    const auto loaded = read();
    if (!loaded) return loaded.error();
    types::Book all = types::with_built_in(*loaded);
    for (types::Type& type : all.types)
        if (!loaded->find(type.name)) name_the_scheme(type, m_host.facts().shape);
    return m_all = std::make_shared<const types::Book>(std::move(all));
}

bool TypeRegistry::is_loaded(std::string_view type) {
    std::lock_guard lock(m_mutex);
    return m_loaded && m_loaded->find(type);
}

Result<> TypeRegistry::load(const std::string& text, events::OperatorNote by) {
    auto loaded = types::read_types(text, types::built_in());
    if (!loaded) return loaded.error();
    std::string names;
    for (const types::Type& type : loaded->types) names += (names.empty() ? "" : ", ") + type.name;
    by.action = msg("load types: %1", base::beginning(names, base::limits::text_bytes_max));
    if (auto possible = m_host.check_settings(); !possible) return possible;
    if (const auto written = write_down(m_host, {}, nullptr, std::move(by)); !written) return written.error();
    std::lock_guard lock(m_mutex);
    if (auto kept = m_host.save_setting(storage::types_file, text); !kept) return kept;
    m_loaded = std::move(loaded).value();
    m_all.reset();
    return base::Ok{};
}

void TypeRegistry::expand(events::Payment payment, std::optional<events::ProtocolChoice> protocol, const ProgressCallback& progress,
                          const Submitter* submitter, bool may_overtake) {
    if (!submitter) submitter = &m_usual_submitter;
    const auto valid = m_host.settings().check(storage::types_file);
    const auto current = shared_book(!may_overtake);
    if (!current) return progress(failed_with(current.error()));
    const auto& types = *current;
    if (!types) {
        if (!m_worker.run([=, this] { expand(payment, protocol, progress, submitter); })) progress(failed_with(cluster_stopping()));
        return;
    }
    if (!valid) return progress(rejected_with(valid.error()));
    const types::Type* type = types->find(payment.type);
    if (!type) {
        std::vector<std::string> names;
        for (const auto& one : types->types) names.push_back(one.name);
        const std::string near = base::nearest(payment.type, names);
        return progress(failed_with(base::invalid_argument(
            near.empty() ? msg("there is no payment type \"%1\"; `indoubtctl type list` shows all types", payment.type)
                         : msg("there is no payment type \"%1\"; did you mean %2?", payment.type, near))));
    }
    if (!types::is_reason_code(payment.reason_code))
        return progress(failed_with(base::invalid_argument(msg("reason_code: must be four letters or digits, such as AC04"))));
    payment.type = type->name;
    if (type->begins() != payment.follows.empty())
        return progress(
            failed_with(base::invalid_argument(type->begins() ? msg("%1 is not a follow-up type", type->name)
                                                              : msg("%1 is a follow-up type: specify the original payment", type->name))));
    if (const auto used = uses_all_fields(*types, *type, payment); !used) return progress(failed_with(used.error()));
    Waiting request{std::move(payment), std::move(protocol), progress, submitter};
    if (may_overtake && is_immediate(*type, request.payment) && !m_host.hub().forced_keys().contains(request.payment.idempotency_key) &&
        view_is_current())
        return begin_at_once(*types, std::move(request));
    const bool queued = type->begins() ? enqueue(request) : m_follow_ups.run([this, request = std::move(request)]() mutable {
        const auto done = go_on(std::move(request.payment), std::move(request.protocol), request.progress, request.submitter->next);
        if (!done) request.progress(failed_with(done.error()));
    });
    if (!queued) progress(failed_with(cluster_stopping()));
}

// A new key needs only the accounts, and the service catches up before it confirms a change to one. Nodes that start add accounts too.
// On several hosts, only a barrier shows that the view is current.
bool TypeRegistry::view_is_current() {
    constexpr std::int64_t age_max_ns = 100'000'000;
    Hub& hub = m_host.hub();
    return m_host.hosts().empty() && (m_host.now_ns() - hub.watermark() < age_max_ns || hub.backlog() == 0) &&
           hub.with_view(all_nodes_are_up);
}

// Almost every key is new, and the coordinator starts no second payment under one that is not. But a retry must get its first answer even
// if it expands differently or not at all today. So in that case the answer is dropped, and the request continues in begin_waiting().
void TypeRegistry::begin_at_once(const types::Book& types, Waiting request) {
    enum class Answers : std::uint8_t { none, passed_on, dropped };
    struct FirstTry {
        Waiting request;
        Answers answers = Answers::none;  // The answers of one submission never overlap.
    };
    const auto attempt = std::make_shared<FirstTry>(FirstTry{std::move(request)});
    const ProgressCallback judge = [attempt, lifetime = m_lifetime](const Progress& answer) {
        if (attempt->answers == Answers::dropped) return;
        attempt->answers = attempt->answers == Answers::none && needs_key_look_up(answer) ? Answers::dropped : Answers::passed_on;
        if (attempt->answers == Answers::passed_on) return attempt->request.progress(answer);
        if (const std::lock_guard lock(lifetime->mutex); lifetime->registry && lifetime->registry->enqueue(attempt->request)) return;
        attempt->request.progress(failed_with(cluster_stopping()));
    };
    const Waiting& asked = attempt->request;
    if (const auto sent = begin(types, asked.payment, Key::presumed_unused, asked.protocol, judge, *asked.submitter); !sent)
        judge(failed_with(sent.error()));
}

bool TypeRegistry::enqueue(const Waiting& request) {
    const std::lock_guard lock(m_waiting_mutex);
    if (m_waiting.empty() && !m_worker.run([this] { begin_waiting(); })) return false;
    m_waiting.push_back(request);
    return true;
}

// Catching up and asking about keys each wait for the nodes, so the requests that have arrived meanwhile share one such wait.
void TypeRegistry::begin_waiting() {
    std::vector<Waiting> batch;
    {
        const std::lock_guard lock(m_waiting_mutex);
        batch.swap(m_waiting);
    }
    std::vector<std::string> keys;
    keys.reserve(batch.size());
    for (const Waiting& request : batch) keys.push_back(request.payment.idempotency_key);
    const std::vector<bool> unused = m_host.keys_are_unused(keys);
    if (std::ranges::count(unused, false) > 0 || !view_is_current()) m_host.hub().refresh();
    const auto types = shared_book();
    std::unordered_set<std::string_view> seen;
    for (std::size_t i = 0; i < batch.size(); ++i) {
        auto& [payment, protocol, progress, submitter] = batch[i];
        const bool repeated = !seen.insert(keys[i]).second;
        if (repeated) m_host.hub().refresh();
        const Key key = unused[i] && !repeated ? Key::unused : Key::maybe_used;
        const auto done = types ? begin(**types, std::move(payment), key, std::move(protocol), progress, *submitter) : types.error();
        if (!done) progress(failed_with(done.error()));
    }
}

Result<> TypeRegistry::begin(const types::Book& types, events::Payment payment, Key key, std::optional<events::ProtocolChoice> protocol,
                             const ProgressCallback& progress, const Submitter& submitter) {
    const types::Type* type = types.find(payment.type);
    if (!type) return base::failed_precondition(msg("the payment types have just changed; try again"));
    const bool expires_by_default =
        payment.expires_at_ns == 0 && submitter.default_expiry.count() != 0 && type->reserves() && release_type(types, type->name);
    // If the history is incomplete, the coordinator still rejects a used key.
    const auto known =
        key == Key::maybe_used ? payment_with_key(m_host, payment.idempotency_key) : Result<view::TransactionPtr>(view::TransactionPtr());
    if (known && *known && (*known)->whole_payment && view::may_have_paid(**known)) {
        const events::Payment& made = *(*known)->payment;
        const bool same_parties = m_host.hub().with_view([&](const view::View& view) {
            return (!type->asks_payer() || is_party_of(view, payment.debtor, made, made.debtor)) &&
                   (!type->asks_payee() || is_party_of(view, payment.creditor, made, made.creditor));
        });
        if (same_parties && is_repeated(*type, payment, **known, std::nullopt) &&
            (expires_by_default || has_same_expiry(payment, **known, m_host.now_ns()))) {
            auto again = std::make_shared<events::Payment>(made);
            again->queued = payment.queued;
            again->recurrence = payment.recurrence;
            return submitter.next(std::move(again), std::move(protocol), progress);
        }
        return runtime::key_used_by(payment.idempotency_key, (*known)->xid);
    }
    if (submitter.check_new && known && (!*known || !view::may_have_paid(**known)))
        if (auto allowed = submitter.check_new(payment); !allowed) return allowed;
    if (expires_by_default) payment.expires_at_ns = m_host.machine_ns() + submitter.default_expiry.count();
    if (payment.expires_at_ns != 0 && payment.expires_at_ns <= expiry_time_ns(m_host))
        return base::invalid_argument(msg("payment.expires_at_ns: the expiry is in the past"));
    types::Asked asked;
    const auto person = [&](bool wanted, const events::Party& party, const char* field, std::optional<types::Account>& into) -> Result<> {
        if (!wanted) return base::Ok{};
        if (party.account.empty()) return base::invalid_argument(msg("%1: required for the type %2", field, type->name));
        auto account = m_host.hub().with_view([&](const view::View& view) { return account_at(view, party, field); });
        if (!account) return account.error();
        const auto kind = &party == &payment.debtor ? events::LegKind::debit : events::LegKind::credit;
        if (auto may = client_may_book(m_host, {account->node, kind, account->party.account, {}, account->bank}); !may) return may;
        into = std::move(account).value();
        return base::Ok{};
    };
    if (auto payer = person(type->asks_payer(), payment.debtor, "payment.debtor.account", asked.payer); !payer) return payer;
    if (auto payee = person(type->asks_payee(), payment.creditor, "payment.creditor.account", asked.payee); !payee) return payee;
    if (Text why = m_host.hub().with_view([&](const view::View& view) { return wants_a_wallet(view, *type, asked); }); !why.empty()) {
        if (key == Key::presumed_unused) return base::failed_precondition(why);
        progress(aborted_with(events::Refusal::type_not_allowed, std::move(why)));
        return base::Ok{};
    }
    asked.payment = std::move(payment);
    const auto filled = types::fill(*type, asked);
    if (!filled) return filled.error();
    auto sent = pay(*filled, *type, std::move(asked), std::move(protocol), progress, submitter.next, key != Key::presumed_unused);
    if (sent && filled->expires_at_ns != 0) m_expiry.add(*filled);
    return sent;
}

void TypeRegistry::release_expired(const ChainLink& authorisation) {
    const auto types = book();
    const types::Type* type = types ? release_type(*types, authorisation.transaction->payment->type) : nullptr;
    if (!type) return;
    events::Payment release;
    release.type = type->name;
    release.follows = authorisation.transaction->payment->idempotency_key;
    release.idempotency_key = authorisation.left.next_key();
    release.remark = msg("the authorisation expired");
    auto [answered, notify] = first_progress({});
    expand(std::move(release), std::nullopt, notify);
    answered.wait_for(taken_most);  // one at a time, so that operators' follow-ups do not queue behind many releases
}

Result<> TypeRegistry::start_follow_up(const std::string& follows, const std::string& key, Number number, const ProgressCallback& progress,
                                       const std::function<Result<>(const ProgressCallback&)>& start) {
    using State = Unanswered::State;
    const auto state = std::make_shared<std::atomic<State>>(State::running);
    auto [answered, notify] = first_progress([state, progress](const Progress& step) {
        const bool unknown = step.code == base::ErrorCode::unavailable && step.refusal != events::Refusal::not_leader && !step.unsent;
        if (step.stage != Progress::Stage::accepted && *state == State::running) *state = unknown ? State::interrupted : State::decided;
        progress(step);
    });
    std::set<Outage> outages;
    m_host.hub().with_view([&](const view::View& view) {
        for (const view::NodeRow& row : view.nodes())
            if (row.state == view::NodeState::unreachable) outages.emplace(row.node, row.reachable_hlc);
    });
    if (auto sent = start(notify); !sent) return sent;
    if (!m_host.hosts().empty()) m_unanswered.emplace(follows, Unanswered{number, state, std::move(outages)});
    // The follow-ups of other banks must not queue behind one that is held.
    const auto patience = m_is_held && m_is_held(key) ? std::chrono::milliseconds(20) : taken_most;
    if (answered.wait_for(patience) != std::future_status::ready) m_unaccepted[follows] = std::move(answered);
    return base::Ok{};
}

// A follow-up is in the logs of its banks once they have voted. Before that, only its coordinator knows it. The banks reject a second
// follow-up with the same number, so repeating that one is safe.
Result<> TypeRegistry::require_follow_ups_known(const view::Transaction& original, Number number) {
    if (m_host.hosts().empty()) return base::Ok{};
    const std::set<NodeId> banks = chain_banks(*original.payment);
    using State = Unanswered::State;
    const bool interrupted = std::ranges::any_of(m_unanswered, [](const auto& one) { return *one.second.state == State::interrupted; });
    if (interrupted && require_reachable(m_host, &view::NodeRow::coordinator)) m_unanswered.clear();  // The view has them all now.
    std::erase_if(m_unanswered, [](const auto& one) { return *one.second.state == State::decided; });
    const auto earlier = m_unanswered.equal_range(original.payment->idempotency_key);
    const auto may_have_received_one = [&](const view::NodeRow& coordinator) {
        return std::any_of(earlier.first, earlier.second, [&](const auto& one) {
            return (!number || one.second.number != number) && !one.second.outages.contains({coordinator.node, coordinator.reachable_hlc});
        });
    };
    const auto may_run_one = [&](const view::NodeRow& coordinator) {
        if (may_have_received_one(coordinator)) return true;
        if (original.begun_hlc >= m_started_ns || coordinator.since_hlc >= m_started_ns) return false;
        // An earlier primary may have sent it one. That is rejected if it begins late, and aborts at the prepare timeout unless its banks
        // have voted. A numbered one usually has the same key as this one, which the banks refuse, so it waits less.
        const std::int64_t begun_hlc = coordinator.since_hlc + (number ? 0 : 2 * call_age_max_ns);
        return m_host.now_ns() < begun_hlc + m_host.facts().prepare_timeout_ms * 1'000'000;
    };
    if (auto heard = require_reachable(m_host, [&](const view::NodeRow& row) { return banks.contains(row.node); }); !heard) return heard;
    return m_host.hub().with_view([&](const view::View& view) -> Result<> {
        for (const view::NodeRow& row : view.nodes()) {
            if (!row.coordinator || row.state != view::NodeState::unreachable || !may_run_one(row)) continue;
            const Text remedy = may_have_received_one(row) ? msg("try again when it is reachable") : msg("try again in a few seconds");
            return base::unavailable(
                msg("%1, and may be running another follow-up of this payment; %2", view::unreachable_text(row), remedy));
        }
        return base::Ok{};
    });
}

Result<> TypeRegistry::go_on(events::Payment payment, std::optional<events::ProtocolChoice> protocol, const ProgressCallback& progress,
                             const NextStep& next) {
    // A scheduled follow-up would not be counted until it starts, so the remaining amount could be used twice.
    if (const auto day = events::day_of(payment.execution_date); day && *day > m_host.today())
        return base::invalid_argument(msg("execution_date: a follow-up is executed immediately; omit the date"));
    // What is left can be counted only from a view that shows every follow-up that was started.
    std::erase_if(m_unaccepted, [](const auto& one) { return one.second.wait_for(std::chrono::seconds(0)) == std::future_status::ready; });
    if (m_unaccepted.contains(payment.follows))
        return base::unavailable(msg("an earlier follow-up of this payment is still waiting for the coordinator; try again"));
    const auto number = types::follow_up_number(payment.idempotency_key, payment.follows);
    if (!m_host.hub().catch_up() && !number) return base::unavailable(msg("the service is behind in processing events; try again"));
    const auto before = payment_with_key(m_host, payment.follows);
    if (!before) return before.error();
    if (!*before || !view::may_have_paid(**before))
        if (auto started = require_started(m_host, payment.follows); !started) return started;
    if (!*before) return base::not_found(msg("follows: no payment has the idempotency key \"%1\"", payment.follows));
    if (const auto& original = (*before)->payment; original && (events::is_of_loan(*original) || events::is_payoff(*original)))
        return base::failed_precondition(
            msg("a payment of a loan cannot have a follow-up, because the schedule would no longer repay the loan"));
    if (auto known = require_follow_ups_known(**before, number); !known) return known;
    const auto follow_ups = follow_ups_of(m_host, **before, m_started_ns);
    if (!follow_ups) return follow_ups.error();
    const auto types = book();
    if (!types) return types.error();
    const types::Type* type = types->find(payment.type);
    if (!type) return base::failed_precondition(msg("the payment types have just changed; try again"));
    const std::string follows = payment.follows;
    for (const auto& one : *follow_ups) {
        if (one->payment->idempotency_key != payment.idempotency_key || !view::may_have_paid(*one)) continue;
        if (!is_repeated(*type, payment, *one, left_before(*before, *follow_ups, *one)))
            return number ? base::failed_precondition(msg(
                                "another follow-up of this payment was submitted concurrently; check the remaining amount, then try again"))
                          : runtime::key_used_by(payment.idempotency_key, one->xid);
        const auto as_duplicate = [progress, xid = one->xid](Progress answer) {
            answer.duplicate = answer.duplicate || answer.xid == xid;
            progress(answer);
        };
        return start_follow_up(follows, one->payment->idempotency_key, number, as_duplicate,
                               [&](const ProgressCallback& on_progress) { return next(one->payment, protocol, on_progress); });
    }
    ChainLink link = with_rest(*before, *follow_ups);
    if (types::is_numbered_key(payment.idempotency_key) && (!number || *number > link.left.next))
        if (auto skipped = skip_foreign_keys(m_host, link.left); !skipped) return skipped;
    if (types::is_numbered_key(payment.idempotency_key) && (!number || *number > link.left.next))
        return base::invalid_argument(
            msg("payment.idempotency_key: the next follow-up of this payment must use the key \"%1\"", link.left.next_key()));
    if (!number && !m_host.key_is_unused(payment.idempotency_key)) {
        const auto other = payment_with_key(m_host, payment.idempotency_key);
        if (!other) return other.error();
        if (*other && view::may_have_paid(**other)) return runtime::key_used_by(payment.idempotency_key, (*other)->xid);
    }
    if (auto may = may_continue(m_host, *type, **before); !may) return may;
    const events::Payment& continued = *(*before)->payment;
    const bool back = type->goes_back();
    for (const auto& [given, known] : {std::pair(&payment.debtor, back ? &continued.creditor : &continued.debtor),
                                       std::pair(&payment.creditor, back ? &continued.debtor : &continued.creditor)})
        if (!given->account.empty() && given->account != known->account)
            return base::invalid_argument(
                msg("payment.follows: a follow-up uses the accounts of the original payment, not %1", given->account));
    if (payment.amount.currency.empty()) payment.amount.currency = continued.amount.currency;
    // An application can read its own follow-up, which therefore inherits nothing that an operator has written.
    if (number || events::application_of_key(follows).empty() || !types::is_numbered_key(follows)) {
        if (payment.refs.reference.empty()) payment.refs.reference = continued.refs.reference;
        if (payment.metadata.empty()) payment.metadata = continued.metadata;
    }
    if (!continued.follows.empty()) payment.chain_key = events::first_key_of_chain(continued);
    types::Asked asked;
    for (const auto& [party, into] : {std::pair(&continued.debtor, &asked.payer), std::pair(&continued.creditor, &asked.payee)}) {
        auto account = m_host.hub().with_view([&, whose = party](const view::View& view) { return account_of(view, continued, *whose); });
        if (!account) return account.error();
        *into = std::move(account).value();
    }
    asked.payment = std::move(payment);
    asked.left = link.left;
    const auto filled = types::fill(*type, asked);
    if (!filled && filled.error().code == base::ErrorCode::failed_precondition) {
        progress(aborted_with(events::Refusal::beyond_rest, filled.error().message));
        return base::Ok{};
    }
    if (!filled) return filled.error();
    return start_follow_up(follows, filled->idempotency_key, number, progress,
                           [&](const ProgressCallback& on_progress) { return pay(*filled, *type, asked, protocol, on_progress, next); });
}

Result<> TypeRegistry::pay(const events::Payment& payment, types::Type type, types::Asked asked,
                           std::optional<events::ProtocolChoice> protocol, const ProgressCallback& progress, const NextStep& next,
                           bool may_wait) {
    using Of = types::Place::Of;
    bool renamed = false;
    for (types::LegRule& rule : type.legs) {
        types::Place& place = rule.place;
        if (place.own.empty()) {  // the original payment may name any account as its payer or payee
            const types::Account& named = *(place.of == Of::payer ? asked.payer : asked.payee);
            if (auto may = client_may_book(m_host, {named.node, rule.kind, named.party.account, {}, named.bank}); !may) return may;
            continue;
        }
        const NodeId bank = place.of == Of::named ? place.node : (place.of == Of::payer_bank ? asked.payer : asked.payee)->node;
        const std::string name = types::own_account(bank, place.own);
        if (std::ranges::none_of(payment.legs, [&](const events::Leg& leg) { return leg.account == name; })) continue;
        const auto is_open = [&](const view::View& view) {
            return !view::own_account(view, bank, place.own, payment.amount.currency).empty();
        };
        if (!may_wait && !m_host.hub().with_view(is_open)) return base::failed_precondition({});
        const auto own = own_account(m_host, bank, place.own, payment.amount.currency);
        if (!own) return own.error();
        renamed = renamed || *own != name;
        place.own = types::purpose_of(bank, *own);
        // A follow-up may debit only the money that its original payment has reserved there. The rest belongs to other customers.
        if (!events::takes(rule.kind) || !types::is_for_authorisations(place.own)) continue;
        const auto reserves = [&](const events::Leg& leg) { return events::gives(leg.kind) && leg.node == bank && leg.account == *own; };
        if (!asked.left || std::ranges::none_of(asked.left->payment->legs, reserves))
            return base::failed_precondition(msg("%1 debits %2, but does not follow a payment that reserved funds there", type.name, *own));
    }
    auto filled = renamed ? types::fill(type, std::move(asked)) : payment;
    if (!filled) return filled.error();
    return next(std::make_shared<const events::Payment>(std::move(filled).value()), std::move(protocol), progress);
}

}  // namespace indoubt::operators
