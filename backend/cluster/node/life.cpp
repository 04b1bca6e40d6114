// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/life.h"

#include <pthread.h>

#include <algorithm>
#include <chrono>

#include "base/overloaded.h"
#include "base/text.h"
#include "base/turn.h"
#include "cluster/node/guarded_accounts.h"
#include "engine/commit/etcd/store.h"
#include "engine/commit/machine.h"
#include "events/fetch_ahead.h"
#include "engine/runtime/repair_records.h"
#include "engine/runtime/paid_reader.h"
#include "events/skipped_records.h"
#include "net/security/token.h"
#include "storage/disk/directory_files.h"
#include "storage/log/log_copy.h"

namespace indoubt::cluster {
namespace {
using namespace std::chrono_literals;
constexpr auto idle_most = 3600s;
constexpr int stop_streams_ms = 200, stop_streams_most_ms = 5000;
}  // namespace

Life::Life(LifeSettings settings, Sampler& sampler) : m_settings(std::move(settings)), m_sampler(sampler), m_name(m_settings.core.self.name()) {}

base::Result<std::shared_ptr<Life>> Life::open(LifeSettings settings, Sampler& sampler) {
    std::shared_ptr<Life> self(new Life(std::move(settings), sampler));
    Life* life = self.get();
    const auto random = security::make_identity();
    if (!random) return random.error();
    life->m_skip_random = *random;
    storage::LogOptions options;
    options.node = life->m_name;
    options.vfs = life->m_settings.disk;
    options.accept_loss = life->m_settings.accept_loss;
    options.foreign_after_hlc = life->m_settings.foreign_after_hlc;
    options.paid_reader = [core = life->m_settings.core] { return runtime::read_paid(core); };
    storage::LogCallbacks callbacks;
    callbacks.synced = [life](const storage::SyncDone& done) {
        life->m_mailbox.push_unbounded(Input(runtime::DriverInput(runtime::Synced{done.lsn, done.duration_ns, done.records})));
    };
    callbacks.answered = [life](const ports::PaidAnswer& answer) { life->m_mailbox.push_unbounded(Input(runtime::DriverInput(answer))); };
    callbacks.kept = [life](const ports::PaidList& list) { life->m_mailbox.push_unbounded(Input(runtime::DriverInput(runtime::Kept{list}))); };
    callbacks.warn = [log_line = life->m_settings.log_line](const Text& what) { log_line(what.english()); };
    if (life->m_settings.unattended) callbacks.skipped = [life] { life->log_skipped_records(); };
    callbacks.failed = [life](const base::Error& error) {
        {
            std::lock_guard lock(life->m_state_mutex);
            life->m_broken = error.message;
            life->m_broken_code = error.code;
            life->m_ending = true;
        }
        life->m_state_changed.notify_all();
        life->m_mailbox.close();
    };
    auto opened = storage::SqliteLog::open(life->m_settings.database, std::move(options), std::move(callbacks));
    if (!opened) return opened.error();
    life->m_log = std::move(opened->log);
    life->m_opened = std::move(*opened);
    life->begin_after(life->last_begun());
    const auto first = life->m_log->read(1, 1);
    life->m_shape = LogShape::of(first && !first->empty() ? &first->front() : nullptr, life->m_opened.recovered);
    if (auto own = life->m_shape.is_of(life->m_settings.core.self, life->m_settings.database); !own) return own.error();
    return self;
}

// The node's state is complete, so this is no LOST record. The indexes that detect duplicates may lack payments, however.
void Life::log_skipped_records() {
    if (m_logged_skipped_records.exchange(true)) return;
    const std::int64_t now_ns = m_settings.clock.host_ns();
    const events::Safeguard loss{.kind = events::Safeguard::Kind::loss,
                                 .name = events::skipped_records_name,
                                 .at_ns = now_ns,
                                 .found_ns = now_ns,
                                 .unattended = true};
    (void)request(runtime::RepairRecords{0, {events::safeguard_record(loss)}}, [](const runtime::OutAnswer&) {});
}

LogRecords Life::records() const {
    return {m_log->stats().synced_lsn, [this](std::uint64_t from_lsn, std::size_t most) { return read(from_lsn, most); }};
}

base::Result<> Life::start(std::shared_ptr<const events::ClusterShape> shape) {
    if (identity() && *identity() != shape->identity)
        return of_another_cluster(m_settings.database);
    if (auto fits = m_shape.fits(*shape, m_settings.database, m_settings.moved); !fits) return fits;
    m_settings.core.shape = std::move(shape);
    m_settings.core.restored_ns = storage::restored_ns(std::filesystem::path(m_settings.database).parent_path());
    skip_incarnations_if_copied();
    if (auto distinct = avoid_xids_of_original(); !distinct) return distinct;
    if (auto connected = connect_accounts(); !connected) return connected;
    // A short XID of four and four digits does not show its coordinator. Active coordinators therefore take turns with incarnation
    // numbers, or their payments with equal counters would look alike.
    if (m_settings.remote && m_settings.remote->open_store && m_settings.core.manages()) {
        const auto managers = m_settings.core.shape->managers();
        begin_after(runtime::last_life_in(m_opened.recovered));
        while (managers[(m_settings.core.least_incarnation - 1) % managers.size()] != m_settings.core.self) ++m_settings.core.least_incarnation;
    }
    m_settings.clock.start_after(m_opened.recovered.last_hlc);
    m_sampler.hub().busy();  // until its events are published, which is once its incarnation is durable
    runtime::Ports ports{*m_log, *this, m_settings.clock, m_sampler, m_settings.faults,
                         [this](const runtime::OutAnswer& answer) { m_requests.answer(answer); },
                         [this](const Text& why) {
                             std::lock_guard lock(m_state_mutex);
                             m_why = why;
                             m_crashed = true;
                         }};
    ports.accounts = m_accounts.get();
    if (m_settings.screening)
        ports.screen = [this](runtime::Submit due) {
            m_settings.screening->add(due.payment, [self = weak_from_this(), due](runtime::Screening result) mutable {
                due.screening = result;
                if (const auto life = self.lock()) life->post(std::move(due));
            });
        };
    auto driver = runtime::Driver::start(m_settings.core, m_opened.recovered, std::move(ports));
    if (!driver) {
        m_sampler.hub().idle();
        return driver.error();
    }
    m_driver = std::move(driver).value();
    m_started_hlc = m_settings.clock.host_ns();
    m_incarnation = m_driver->core().incarnation();
    m_losses = m_driver->core().losses();
    publish_figures();
    m_whole_until = runtime::whole_until(m_opened.recovered);
    for (const auto& lost : m_losses.records())
        if (!lost->spans.empty()) m_whole_until = std::min(m_whole_until, lost->at_ns);
    if (auto begun = m_log->begin_incarnation(m_incarnation); !begun) {  // its events wait: nobody has heard of it
        m_sampler.hub().idle();
        m_driver.reset();
        return begun;
    }

    if (m_settings.remote)
        if (auto connected = connect_hosts(*m_settings.remote); !connected) return connected;
    m_settings.local.join(m_settings.core.self, m_incarnation, *this);
    return base::Ok{};
}

base::Result<> Life::connect_hosts(const RemotePeers& remote) {
    const runtime::CoreConfig& core = m_settings.core;
    if (remote.open_store && core.manages()) m_store = remote.open_store(core.self, [this](events::Envelope answer) { post(std::move(answer)); });
    auto network = transport::PeerNetwork::start({core.self, m_incarnation, core.shape->name, m_settings.listen, remote.tls, remote.host_names}, *this);
    if (!network) {
        finish(msg("it cannot listen: %1", network.error().message), false);
        return network.error();
    }
    m_network = std::move(network).value();
    // Participants connect to each other only with their first message.
    for (const auto& [node, address] : remote.addresses) m_network->connect(node, address, core.manages() || core.shape->manages(node));
    return base::Ok{};
}

// External accounts remember the XIDs that the original of a copied coordinator has used, and would take a new payment for a repeated one.
base::Result<> Life::avoid_xids_of_original() {
    const runtime::CoreConfig& core = m_settings.core;
    if (!core.manages() || std::ranges::all_of(core.shape->members, [](const auto& member) { return member.accounts.empty(); })) return base::Ok{};
    const Attachment attachment(m_settings.database);
    const auto original = attachment.check(!identity());
    if (!original) return original.error();
    if (*original) return base::Ok{};
    if (auto stored = m_log->begin_incarnation(skip_incarnations_if_copied(true)); !stored) return stored;
    return core.shape->has_external_accounts(core.self) ? base::Ok{} : attachment.attach();
}

base::Result<> Life::connect_accounts() {
    const runtime::CoreConfig& core = m_settings.core;
    if (!core.shape->has_external_accounts(core.self)) return base::Ok{};
    const auto original = Attachment(m_settings.database).check(!identity());
    if (!original) return original.error();
    if (*original && !identity() && !core.lost)
        if (auto noted = StoreCheck::expect_new_store(m_settings.database); !noted) return noted;
    adapter::Settings settings;
    settings.address = std::ranges::find(core.shape->members, core.self, &events::ClusterShape::Member::node)->accounts;
    settings.ids = {core.shape->tag(), core.self};
    settings.lock_timeout_ms = core.lock_timeout_ms;
    settings.answered = [this](ports::AccountsAnswer answer) {  // It ignores the mailbox's bound.
        if (m_mailbox.push_quietly(Input(runtime::DriverInput(std::move(answer))))) base::Turn::at_end(this, [this] { m_mailbox.wake(); });
    };
    settings.waiting = [this](ports::AccountsWait wait) { post(std::move(wait)); };
    using Access = GuardedAccounts::Access;
    const Access access = *original ? Access::full : m_settings.attach_accounts ? Access::attaching : Access::none;
    auto accounts = GuardedAccounts::open(std::move(settings), access, *m_log, m_store_status, m_settings.log_line, [this] { return m_settings.clock.host_ns(); });
    if (!accounts) return accounts.error();
    m_accounts = std::move(accounts).value();
    return base::Ok{};
}

void Life::begin_after(base::Incarnation incarnation) { m_settings.core.least_incarnation = std::max(m_settings.core.least_incarnation, incarnation + 1); }

base::Incarnation Life::skip_incarnations_if_copied(bool known_copy) {
    if ((known_copy || m_opened.relocated) && !std::exchange(m_skipped, true))
        begin_after(storage::copied_life(std::max(m_settings.core.least_incarnation, runtime::last_life_in(m_opened.recovered)), m_skip_random));
    return m_settings.core.least_incarnation - 1;
}

Life::~Life() { finish(msg("the process is exiting"), false); }

void Life::go() {
    m_snapshot_lsn = m_opened.recovered.snapshot_lsn;
    m_opened.recovered = {};
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), ("node " + m_name).substr(0, 15).c_str());
        run();
    });
}

void Life::wait_until_published() {
    auto promise = std::make_shared<std::promise<void>>();
    const auto published = promise->get_future();
    if (after([done = std::move(promise)] { done->set_value(); })) published.wait_for(std::chrono::seconds(2));
}

// ---- the loop ----

// Another thread has made the messages, usually on another core.
void Life::fetch_messages_ahead(std::span<const Input> rest) {
    const auto message = [rest](std::size_t steps) {
        const auto* envelope = steps < rest.size() ? std::get_if<events::Envelope>(std::get_if<runtime::DriverInput>(&rest[steps])) : nullptr;
        return envelope ? envelope->message.get() : nullptr;
    };
    events::fetching::object(message(2));
    events::fetching::parts(message(1));
}

void Life::run() {
    std::vector<Input> batch;
    std::vector<std::function<void()>> after_batch;
    bool lives = true;
    while (lives && !m_ending.load()) {
        m_driver->forget_cancelled_timers();
        const auto next = m_driver->next_timer_ns();
        const auto deadline = next ? HostClock::at_cluster_ns(*next) : std::chrono::steady_clock::now() + idle_most;
        if (!m_mailbox.take(batch, deadline)) break;
        if (m_driver->announced()) m_sampler.hub().busy();
        base::Turn turn;
        for (auto& input : batch) {
            fetch_messages_ahead(std::span(&input, batch.data() + batch.size()));
            if (m_pause_wanted.load(std::memory_order_relaxed)) stand_still(turn);
            if (m_ending.load(std::memory_order_relaxed)) break;
            lives = std::visit(base::Overloaded{
                                   [&](runtime::DriverInput& driven) { return process(std::move(driven)); },
                                   [&](Wake& wake) {
                                       if (wake.after_batch) after_batch.push_back(std::move(wake.after_batch));
                                       return true;
                                   },
                               },
                               input);
            if (!lives) break;
        }
        if (lives && !m_ending.load()) {
            const auto due = m_driver->next_timer_ns();
            if (due && *due <= m_settings.clock.cluster_ns()) lives = m_driver->fire_timers();
            (void)m_sampler.take_submitted();  // of a payment whose day has come: nobody waits for its XID
        }
        // What a step released before a fault struck has left the node; what an order or the disk cut off has not.
        if (!m_ending.load()) flush_messages();
        turn.end();  // other nodes are at work while this one answers its clients
        m_sampler.flush();
        if (m_driver->announced()) m_sampler.hub().idle();
        publish_figures();
        for (const auto& done : after_batch) done();
        after_batch.clear();
        if (m_store && m_driver->core().fenced()) break;
    }
    Text why, broken;
    {
        std::lock_guard lock(m_state_mutex);
        why = m_why;
        broken = m_broken;
    }
    const bool by_itself = !broken.empty() || m_driver->crashed();
    const bool fenced = !by_itself && !m_ending.load();
    if (fenced) why = m_driver->core().leadership().problem;
    tell_crash(broken.empty() ? why : msg("its log failed: %1", broken), broken.empty() ? m_end_topic.load() : events::NoteTopic::none);
    {
        std::lock_guard lock(m_state_mutex);
        m_loop_over = true;
    }
    m_state_changed.notify_all();
    if (fenced) m_settings.remote->fenced(m_settings.core.self);
    if (by_itself) m_settings.ended(m_incarnation, broken.empty() ? why : broken, !broken.empty());
}

void Life::tell_crash(const Text& why, events::NoteTopic topic) {
    if (!m_driver->crashed()) {
        if (m_driver->announced()) m_sampler.hub().busy();
        m_driver->crash_now(why, topic);
        m_sampler.flush();
    }
    m_sampler.hub().idle();
}

bool Life::process(runtime::DriverInput&& input) {
    const auto* submit = std::get_if<runtime::Submit>(&input);
    const auto* answer = std::get_if<ports::PaidAnswer>(&input);  // for which a payment may have waited
    if (submit || answer) {
        const std::uint64_t request = submit ? submit->request : m_driver->request_of(*answer);
        const bool lives = m_driver->handle(std::move(input));
        if (auto xid = m_sampler.take_submitted()) m_requests.accepted(request, *xid);
        return lives;
    }
    if (const auto* envelope = std::get_if<events::Envelope>(&input); envelope && envelope->keep_trace)
        m_sampler.keep(envelope->message->xid);
    else if (const auto* kept = std::get_if<runtime::KeepTrace>(&input))
        m_sampler.keep(kept->xid);
    const bool synced = std::holds_alternative<runtime::Synced>(input);
    const bool lives = m_driver->handle(std::move(input));
    if (lives && synced) snapshot_if_due();
    return lives;
}

// Driver::maybe_snapshot() with this node's shorter interval. It runs at the same point, right after a sync.
void Life::snapshot_if_due() {
    const runtime::Core& core = m_driver->core();
    const std::uint64_t lsn = core.next_lsn() - 1, records = lsn - m_snapshot_lsn;
    if (core.keys().has_older() || records < std::max<std::uint64_t>(m_settings.snapshot_records, core.snapshot_entries())) return;
    if (records < base::limits::snapshot_records) m_driver->take_snapshot();  // otherwise the driver has just taken one
    m_snapshot_lsn = lsn;
}

void Life::stand_still(base::Turn& turn) {
    Text suspended, resumed;
    {
        std::lock_guard lock(m_state_mutex);
        suspended = m_suspend_why;
    }
    m_driver->handle(runtime::Suspension{true, std::move(suspended)});
    turn.end();
    flush_messages();
    m_sampler.flush();
    m_sampler.hub().idle();
    {
        std::unique_lock lock(m_state_mutex);
        m_paused = true;
        m_state_changed.notify_all();
        m_state_changed.wait(lock, [this] { return !m_pause_wanted.load() || m_ending.load(); });
        m_paused = false;
        resumed = m_resume_why;
        m_state_changed.notify_all();
    }
    m_sampler.hub().busy();
    if (!m_ending.load()) m_driver->handle(runtime::Suspension{false, std::move(resumed)});
}

void Life::publish_figures() {
    if (m_settings.safeguards) m_settings.safeguards->publish(m_driver->core(), m_driver->core().next_lsn() - 1);
    const std::pair work(m_driver->core().next_lsn(), m_driver->core().instances());
    if (std::exchange(m_work, work) != work) m_worked = std::chrono::steady_clock::now();
    const auto& stats = m_driver->stats();
    m_forced.store(stats.forced_writes, std::memory_order_relaxed);
    m_messages.store(stats.messages_sent, std::memory_order_relaxed);
    const bool group = m_driver->core().instance(base::Xid{}, true) != nullptr;  // of the node itself, and always there
    m_unbooked.store(m_driver->core().unbooked(), std::memory_order_relaxed);
    m_instances.store(m_driver->core().instances() - (group ? 1 : 0), std::memory_order_relaxed);
}

// ---- what comes in ----

void Life::received(std::vector<events::Envelope>&& envelopes) {
    // The sender's clock may be ahead, and this host's barriers must cover the events that its messages cause.
    if (m_settings.remote && !envelopes.empty()) m_settings.clock.start_after(std::ranges::max(envelopes, {}, &events::Envelope::hlc).hlc);
    m_mailbox.push_all(std::move(envelopes));  // what does not fit is lost, as on any network
}

void Life::connected(base::NodeId node, base::Incarnation incarnation) {
    m_mailbox.push_unbounded(Input(runtime::DriverInput(runtime::PeerUp{node, incarnation})));
    if (m_settings.core.shape->manages(node)) m_mailbox.push_unbounded(Input(runtime::DriverInput(runtime::AskNow{node})));
    const std::lock_guard lock(m_state_mutex);
    m_links[node] = incarnation;
}

std::map<base::NodeId, base::Incarnation> Life::links() const {
    const std::lock_guard lock(m_state_mutex);
    return m_links;
}

std::optional<OpenWork> Life::open_work() {
    const auto promise = std::make_shared<std::promise<OpenWork>>();
    auto answer = promise->get_future();
    const auto look = [this, promise] {
        const runtime::Core& core = m_driver->core();
        OpenWork work{.changed = m_worked};
        for (const base::Xid& xid : core.open()) {
            const commit::Machine* branch = core.instance(xid, false);
            if (branch && branch->phase() != commit::Phase::heuristic) work.branches.push_back(xid);
            if (core.instance(xid, true)) ++work.coordinated;
        }
        if (const auto* external = core.books().external()) {
            for (const auto& [xid, branch] : external->branches()) work.branches.push_back(xid);
            work.accounts_problem = external->outage();
        }
        std::ranges::sort(work.branches);
        work.branches.erase(std::ranges::unique(work.branches).begin(), work.branches.end());
        promise->set_value(std::move(work));
    };
    if (m_paused || m_crashed || !after(look) || answer.wait_for(1s) != std::future_status::ready) return std::nullopt;
    return answer.get();
}

void Life::rejected(const std::string& why) { m_settings.log_line("node " + m_name + ": " + why); }

void Life::send(const events::Envelope& envelope) {
    if (envelope.keep_trace) m_sampler.keep(envelope.message->xid);
    if (m_store && envelope.message->to == commit::etcd::store_node()) m_store->send(envelope);
    else if (!m_settings.remote || !m_settings.remote->addresses.contains(envelope.message->to)) m_outbox.send(envelope);
    else if (m_network) m_network->send(envelope);
}

void Life::flush_messages() {
    m_outbox.flush();
    if (m_network) m_network->flush();
}

std::optional<base::Error> Life::broken() const {
    std::lock_guard lock(m_state_mutex);
    return m_broken.empty() ? std::nullopt : std::optional(base::Error{m_broken_code, msg("node %1: %2", m_name, m_broken)});
}

base::Error Life::gone() const {
    const auto why = broken();
    return base::unavailable(why ? why->message : msg("node %1 is down; start it first", m_name));
}

bool Life::post(runtime::DriverInput input) { return m_mailbox.push_unbounded(Input(std::move(input))); }

bool Life::after(std::function<void()> done) { return m_mailbox.push_unbounded(Input(Wake{std::move(done)})); }

// It passes through the loop, which ends before m_accounts does.
bool Life::review_store(events::StoreRequest request) {
    return after([this, request = std::move(request)] {
        const auto done = [this, number = request.request](base::Result<events::StoreReport> report) {
            runtime::OutAnswer answer;
            answer.request = number;
            report ? void(answer.store = std::make_shared<const events::StoreReport>(std::move(*report))) : answer.reject(report.error());
            after([this, answer] { m_requests.answer(answer); });
        };
        if (!m_accounts || !m_accounts->serve(request, done)) done(base::failed_precondition(msg("node %1 has no external accounts", m_name)));
    });
}

base::Result<> Life::request(NodeRequest input, operators::AnswerCallback answer) {
    const std::uint64_t number = m_requests.add(std::move(answer));
    const base::Overloaded send{[&](events::StoreRequest& one) { return one.request = number, review_store(std::move(one)); },
                                [&](auto& one) { return one.request = number, post(std::move(one)); }};
    if (std::visit(send, input)) return base::Ok{};
    m_requests.remove(number);
    return gone();
}

base::Result<> Life::submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, operators::ProgressCallback progress,
                            std::optional<ports::Paid> paid) {
    if (m_mailbox.full())
        return base::Error{base::ErrorCode::resource_exhausted, msg("node %1 is overloaded (%2 inputs queued); try again in a second", m_name, base::limits::mailbox_inputs_max)};
    const std::uint64_t request = m_requests.add(std::move(progress));
    runtime::Submit submit;
    submit.request = request;
    submit.payment = std::move(payment);
    submit.protocol = std::move(protocol);
    submit.paid = paid;
    if (m_settings.remote && !submit.payment->follows.empty()) submit.start_by_ns = m_settings.clock.host_ns() + operators::call_age_max_ns;
    if (m_mailbox.push_quietly(Input(runtime::DriverInput(std::move(submit))))) {
        base::Turn::at_end(this, [self = shared_from_this()] { self->m_mailbox.wake(); });  // payments that came together begin together
        return base::Ok{};
    }
    m_requests.remove(request);
    return gone();
}

// ---- orders of the shell ----

bool Life::pause(const Text& why) {
    std::unique_lock lock(m_state_mutex);
    if (m_ending.load()) return false;
    m_suspend_why = why;
    m_pause_wanted = true;
    m_mailbox.push_unbounded(Input(Wake{{}}));
    // A fault may end the loop at any moment, and whoever orders a pause holds up those who clean up after it.
    m_state_changed.wait(lock, [this] { return m_paused.load() || m_ending.load() || m_loop_over; });
    return m_paused.load();
}

bool Life::resume(const Text& why) {
    std::unique_lock lock(m_state_mutex);
    m_resume_why = why;
    m_pause_wanted = false;
    m_state_changed.notify_all();
    m_state_changed.wait(lock, [this] { return !m_paused.load() || m_ending.load() || m_loop_over; });
    return !m_ending.load() && !m_loop_over;
}

LifeFigures Life::figures() const {
    return {m_incarnation, m_forced.load(std::memory_order_relaxed), m_messages.load(std::memory_order_relaxed), m_instances.load(std::memory_order_relaxed), m_unbooked.load(std::memory_order_relaxed), m_log->stats()};
}

void Life::finish(const Text& why, bool gently, events::NoteTopic topic) {
    if (m_finished) return;
    m_finished = true;
    {
        std::lock_guard lock(m_state_mutex);
        if (m_why.empty()) {
            m_why = why;
            m_end_topic = topic;
        }
        m_ending = true;
    }
    m_state_changed.notify_all();
    m_mailbox.close();
    if (m_driver) m_settings.local.leave(m_settings.core.self);
    if (m_thread.joinable()) m_thread.join();
    else if (m_driver) tell_crash(why, topic);  // it started and never ran: its restart must not stand alone
    m_store.reset();
    m_accounts.reset();
    if (m_network && !m_network->stop(stop_streams_ms)) {  // under load
        m_settings.log_line("node " + m_name + ": its connections are slow to close");
        m_network->stop(stop_streams_most_ms);
    }
    if (m_log && gently) m_log->close();
    else if (m_log) m_log->abandon();
    m_requests.fail_all(msg("node %1 went down before it responded; the result is unknown until it is up again", m_name));
}

}  // namespace indoubt::cluster
