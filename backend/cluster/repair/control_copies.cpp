// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/repair/control_copies.h"

#include <algorithm>
#include <chrono>
#include <span>
#include <thread>

#include "cluster/repair/log_reading.h"
#include "view/fold/accounts/account_line.h"

namespace indoubt::cluster {
namespace {

using events::AccountLine;
using events::Safeguard;

constexpr std::size_t copy_lines_per_record = 500, copy_records_per_call = 20, copy_page_records = 2000;
constexpr std::uint64_t changes_read_max = 200'000;  // records; a complete copy is quicker than reading more
constexpr std::int64_t copy_clock_margin_ns = 60'000'000'000;

struct KnownCopies {
    std::optional<Safeguard> newest;
    std::int64_t lost_ns = 0;  // when another node last lost records
    base::NodeId lossy;
};

KnownCopies known_copies(const Roster& members, base::NodeId node) {
    KnownCopies known;
    for (const Member* other : members) {
        const auto table = other->safeguards().get().table;
        if (!table || other->id() == node) continue;
        if (const Safeguard* copy = table->find(Safeguard::Kind::copy, node.name());
            copy && (!known.newest || copy->at_ns > known.newest->at_ns))
            known.newest = *copy;
        if (const Safeguard* loss = table->find(Safeguard::Kind::loss); loss && loss->found_ns > known.lost_ns) {
            known.lost_ns = loss->found_ns;
            known.lossy = other->id();
        }
    }
    return known;
}

AccountLine copy_of(AccountLine line, std::string name) {
    line.account = std::move(name);
    line.posted_minor = line.spent_minor = 0;
    line.spent_day.clear();
    return line;
}

base::Result<std::vector<AccountLine>> changed_accounts(Member& bank, std::uint64_t first_lsn, std::uint64_t last_lsn) {
    std::vector<AccountLine> accounts;
    for (std::uint64_t lsn = first_lsn; lsn <= last_lsn;) {
        const auto page = bank.read_log(lsn, std::min<std::uint64_t>(copy_page_records, last_lsn + 1 - lsn));
        if (!page) return page.error();
        if (page->events.empty()) return base::unavailable(msg("the log of node %1 changed while it was read", bank.id().name()));
        for (const events::Event& event : page->events) {
            const events::Record& record = *event.record();
            if (record.kind != events::RecordKind::account && record.kind != events::RecordKind::account_set) continue;
            for (const AccountLine& line : record.accounts)
                accounts.push_back(copy_of(line, record.kind == events::RecordKind::account ? line.name() : record.text.english()));
        }
        lsn += page->events.size();
    }
    return accounts;
}

bool is_on_disk(const Member& node, std::uint64_t lsn, bool wait) {
    constexpr int looks_max = 5000;
    for (int looks = wait ? looks_max : 0; node.facts().synced_lsn < lsn; --looks) {
        if (looks == 0) return false;
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    return true;
}

// Without `patience`, it does not wait for the holder's confirmations.
bool send_copies(const Member& holder, std::span<const events::RecordPtr> rest, std::optional<std::chrono::seconds> patience) {
    for (const auto life = holder.reach(); life && !rest.empty();) {
        const auto part = rest.first(std::min(rest.size(), copy_records_per_call));
        auto answer = (*life)->ask(runtime::RepairRecords{0, {part.begin(), part.end()}});
        if (!answer) break;
        if (patience && (answer->wait_for(*patience) != std::future_status::ready || answer->get().code != base::ErrorCode::ok)) break;
        rest = rest.subspan(part.size());
    }
    return rest.empty();
}

struct FoundCopies {
    struct Account {
        std::int64_t made_ns = 0, logged_ns = 0;  // A slow holder can log an older copy after another has logged a newer one.
        AccountLine line;
    };
    std::map<std::string, Account> accounts;  // by name
    std::int64_t newest_ns = 0;
};

base::Result<> find_copies(Member& holder, base::NodeId bank, std::int64_t from_ns, FoundCopies& found,
                           const std::function<bool()>& stopping) {
    for (std::uint64_t lsn = first_record_from(holder, from_ns), read = copy_page_records; read == copy_page_records; lsn += read) {
        const auto page = holder.read_log(lsn, copy_page_records);
        if (!page) return page.error();
        if (stopping()) return base::unavailable({});
        for (const events::Event& event : page->events) {
            const Safeguard* copy = event.record()->safeguard.get();
            if (!copy || copy->kind != Safeguard::Kind::copy || copy->name != bank.name()) continue;
            const std::int64_t made_ns = std::max(copy->at_ns, copy->since_ns);  // A part has its time in `since_ns`.
            found.newest_ns = std::max(found.newest_ns, copy->at_ns);
            for (const AccountLine& line : event.record()->accounts)
                if (auto& known = found.accounts[line.account]; made_ns >= known.made_ns) known = {made_ns, event.hlc, line};
        }
        read = page->events.size();
    }
    return base::Ok{};
}

}  // namespace

std::vector<std::shared_ptr<events::Record>> copy_records(base::NodeId bank, const std::vector<AccountLine>& accounts) {
    std::vector<std::shared_ptr<events::Record>> records;
    for (std::span rest(accounts); !rest.empty() || records.empty();) {
        const auto part = rest.first(std::min(rest.size(), copy_lines_per_record));
        auto& record = records.emplace_back(events::safeguard_record({.kind = Safeguard::Kind::copy, .name = bank.name()}));
        record->accounts.assign(part.begin(), part.end());
        record->forced = records.size() % copy_records_per_call == 0;
        rest = rest.subspan(part.size());
    }
    return records;
}

base::Result<> ControlCopier::copy(base::NodeId node, bool wait) {
    const auto source = m_members.known(node);
    if (!source) return source.error();
    if (wait && (*source)->mirror() && !m_hub.catch_up())
        return base::unavailable(msg("the gateway's mirrors are not up to date; try again"));
    const std::lock_guard lock(m_mutex);
    const PublishedSafeguards::State own = (*source)->safeguards().get();
    const bool has_ledger = m_members.has_ledger(node);
    if (!own.table || own.table->loss_state() == Safeguard::State::restoring || (!has_ledger && own.table->changed_lsn() == 0))
        return base::Ok{};

    const auto [newest, others_lost_ns, lossy] = known_copies(m_members, node);
    const Safeguard* loss = own.table->find(Safeguard::Kind::loss);
    const std::int64_t lost_ns = std::max(others_lost_ns, loss ? loss->found_ns : 0);
    Safeguard next{.kind = Safeguard::Kind::copy,
                   .name = node.name(),
                   .at_ns = std::max({m_clock.host_ns(), lost_ns + 1, newest ? newest->at_ns + 1 : 0}),
                   .state = has_ledger ? own.table->loss_state() : Safeguard::State::settled,
                   .incarnation = own.incarnation,
                   .lsn = own.table->changed_lsn()};
    const bool continues = newest && newest->since_ns > lost_ns && newest->state == next.state;
    PublishedSafeguards::State& copied = m_last_copied[node];
    if (continues && next.lsn <= newest->lsn) {
        copied = own;
        return base::Ok{};
    }
    if (const auto life = (*source)->reach(); !life) return life.error();
    if (!is_on_disk(**source, std::max(next.lsn, own.started_lsn), wait))
        return base::unavailable(msg("node %1 has not written its last change yet", node.name()));

    const std::uint64_t first_lsn = continues ? std::max(newest->lsn, copied.incarnation == own.incarnation ? copied.last_lsn : 0) + 1 : 0;
    const bool is_complete = !continues || first_lsn + changes_read_max < next.lsn;
    next.since_ns = is_complete ? next.at_ns : newest->since_ns;
    base::Result<std::vector<AccountLine>> accounts = std::vector<AccountLine>();
    if (has_ledger) accounts = is_complete ? all_accounts(node) : changed_accounts(**source, first_lsn, next.lsn);
    if (!accounts) return accounts.error();
    const auto records = copy_records(node, *accounts);
    const auto part = std::make_shared<const Safeguard>(Safeguard{.kind = next.kind, .name = next.name, .since_ns = next.at_ns});
    for (const auto& record : records) record->safeguard = part;
    records.back()->safeguard = std::make_shared<const Safeguard>(std::move(next));
    records.back()->forced = wait || has_ledger;
    return write(**source, {records.begin(), records.end()});
}

base::Result<std::vector<AccountLine>> ControlCopier::all_accounts(base::NodeId bank) {
    if (!m_hub.catch_up()) return base::unavailable(msg("node %1 has not written its last change yet", bank.name()));
    std::vector<AccountLine> accounts;
    m_hub.snapshot().visit_accounts(bank, {}, [&](const view::AccountRow& row) {
        if (row.node != bank) return false;
        accounts.push_back(copy_of(view::line_of(row), row.account));
        accounts.back().bank = row.bank;
        return true;
    });
    return accounts;
}

// A node on the same host would share the disk. Once one holder has confirmed the records, the next one gets them too, without a wait. That
// copy proves nothing, but usually keeps the controls if two logs are lost together.
base::Result<> ControlCopier::write(const Member& source, const std::vector<events::RecordPtr>& records) {
    std::vector<Member*> holders = m_members.all();
    const auto is_elsewhere = [host = source.facts().host](const Member* other) { return other->facts().host != host; };
    const bool needs_other_host = std::ranges::any_of(holders, is_elsewhere);
    if (holders.size() == 1) return base::Ok{};
    std::erase_if(holders,
                  [&](const Member* other) { return other == &source || (needs_other_host && !is_elsewhere(other)) || !other->reach(); });
    std::ranges::stable_sort(holders, {}, [this](const Member* other) { return other->id() == m_slow; });
    for (const Member* holder : holders) {
        if (send_copies(*holder, records, std::chrono::seconds(holder == holders.back() ? 10 : 2))) {
            if (holder != holders.back()) send_copies(**std::next(std::ranges::find(holders, holder)), records, std::nullopt);
            return base::Ok{};
        }
        m_slow = holder->id();
    }
    return base::unavailable(msg("no other node has confirmed it"));
}

std::optional<CopiedControls> read_copies(const Roster& members, const Member& bank, const Safeguard& loss,
                                          const std::function<bool()>& stopping) {
    const KnownCopies known = known_copies(members, bank.id());
    const std::int64_t from_ns = std::max(loss.since_ns, known.newest ? known.newest->since_ns : 0);
    const auto witnesses = members.witnesses_of(bank.id());
    CopiedControls controls;
    FoundCopies found;
    for (Member* other : members) {
        if (other == &bank) continue;
        const auto table = other->safeguards().get().table;
        if (table && !table->find(Safeguard::Kind::copy, bank.id().name())) continue;
        if (const auto life = other->reach(); life && !await_synced((*life)->log())) return std::nullopt;
        const auto read = table ? find_copies(*other, bank.id(), from_ns - copy_clock_margin_ns, found, stopping) : base::data_loss({});
        if (read) continue;
        // The bank cannot take payments before such a witness is back anyway.
        const bool may_return = !other->endpoint() && std::ranges::count(witnesses, other->id()) > 0;
        if (may_return || read.error().code == base::ErrorCode::unavailable) return std::nullopt;
        controls.unproved = msg("the log of %1 cannot be read", other->id().name());
    }
    for (auto& [name, copy] : found.accounts)
        if (copy.logged_ns > loss.since_ns) controls.accounts.push_back(std::move(copy.line));
    if (!controls.unproved.empty()) return controls;
    if (known.lost_ns > from_ns)
        controls.unproved = msg("%1 has lost records too", known.lossy.name());
    else if (!known.newest || (known.newest->at_ns > loss.since_ns && found.newest_ns < known.newest->at_ns))
        controls.unproved = msg("no other log has the last copy of them");
    else if (known.newest->state == Safeguard::State::open)
        controls.unproved = msg("they were already unproved after an earlier loss");
    return controls;
}

}  // namespace indoubt::cluster
