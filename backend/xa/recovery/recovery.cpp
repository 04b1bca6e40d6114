// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/recovery.h"

#include <algorithm>
#include <mutex>
#include <tuple>
#include <utility>

#include "xa/recovery/merge.h"
#include "xa/recovery/resolver.h"
#include "xa/recovery/surveyor.h"
#include "xa/recovery/tracker.h"

namespace indoubt::recovery {

namespace {

class SharedRecovery final : public Recovery {
  public:
    explicit SharedRecovery(Options options) : m_options(std::move(options)), m_surveyor(m_options) {
        static_cast<void>(m_surveyor.read([](Record& /*record*/) {}));  // creates the decision record
    }

    std::vector<base::Error> take_over_old_data() { return m_options.take_over ? m_options.take_over(*this) : std::vector<base::Error>(); }

    base::Result<std::shared_ptr<const Snapshot>> refresh(std::chrono::milliseconds max_age) override {
        const auto oldest = std::chrono::steady_clock::now() - max_age;
        const auto shared = [&] {
            const std::lock_guard lock(m_mutex);
            return m_snapshot && m_survey->started > std::max(oldest, m_changed) ? m_snapshot : nullptr;
        };
        if (auto snapshot = shared()) return snapshot;
        const std::vector<base::Error> unread = take_over_old_data();
        const std::lock_guard one_at_a_time(m_refreshing);
        if (auto snapshot = shared()) return snapshot;
        auto surveyed = m_surveyor.survey({});
        if (!surveyed) return surveyed.error();
        auto survey = std::make_shared<const Survey>(std::move(*surveyed));
        auto snapshot = std::make_shared<const Snapshot>(snapshot_of(*survey, unread));
        const std::lock_guard lock(m_mutex);
        m_survey = std::move(survey);
        return m_snapshot = std::move(snapshot);
    }

    base::Result<databases::Held> held(const Branch& branch) override { return m_surveyor.connections().held(branch); }
    std::string command(const Branch& branch, Resolution resolution) const override {
        return m_surveyor.connections().command(branch, resolution);
    }

    base::Result<std::vector<Outcome>> preview(const Request& request) override {
        return Resolver(m_surveyor, request, Resolver::Mode::preview, take_over_old_data()).run({});
    }

    base::Result<std::vector<Outcome>> resolve(const Request& request, const std::function<bool(std::size_t)>& progress) override {
        auto outcomes = Resolver(m_surveyor, request, Resolver::Mode::resolve, take_over_old_data()).run(progress);
        outdate_snapshot();
        return outcomes;
    }

    base::Result<> add(const Entry& entry) override {
        using Kind = Entry::Kind;
        if (entry.kind != Kind::note && entry.kind != Kind::claimed && entry.kind != Kind::released && entry.kind != Kind::repaired)
            return base::invalid_argument(msg("only a note, a claim, a release or a repair can be added to the history"));
        auto added = store(entry);
        if (!added && added.error().code == base::ErrorCode::not_found && young(entry.id, entry.use)) {
            if (const auto surveyed = m_surveyor.survey({.wanted = entry.id}); !surveyed) return surveyed.error();
            added = store(entry);
        }
        return added;
    }

    base::Result<> take_over(const Transaction& transaction, const std::vector<Entry>& history) override {
        if (transaction.branches.empty()) return base::invalid_argument(msg("a transaction needs at least one branch"));
        outdate_snapshot();
        return m_surveyor.write([&](Record& record) { merge(record, transaction, history, m_options.now_ms()); });
    }

    base::Result<std::string> position(const std::string& source) override {
        return fetch([&](Record& record) { return record.position(source); });
    }
    base::Result<> set_position(const std::string& source, const std::string& position) override {
        return m_surveyor.write([&](Record& record) { record.set_position(source, position); });
    }

    base::Result<Transaction> find(const std::string& id, std::uint32_t use) override {
        const auto survey = last_survey();
        std::optional<Tracked> tracked = young(id, use);
        std::optional<Transaction> found;
        const auto read = m_surveyor.read([&](Record& record) {
            for (Tracked& stored : record.uses(id))
                if (m_surveyor.covers(stored.environment) && (use == 0 || stored.use == use) && (!tracked || tracked->use <= stored.use))
                    tracked = std::move(stored);
            if (!tracked) return;
            const auto seen = survey->transactions.find(tracked->key());
            if (seen != survey->transactions.end() && seen->second.lasting) {
                tracked = seen->second;
                survey->catch_up(*tracked, record);
            }
            found = survey->describe(*tracked, record);
        });
        if (!read) return read.error();
        if (!found) return unknown_id(id);
        return std::move(*found);
    }

    base::Result<std::vector<Entry>> history(const std::string& id) override {
        return fetch([&](Record& record) { return record.history(m_options.environment, id); });
    }
    base::Result<std::vector<Entry>> entries_after(std::int64_t sequence, std::size_t limit) override {
        return fetch([&](Record& record) { return record.entries_after(m_options.environment, sequence, limit); });
    }
    base::Result<std::vector<Entry>> latest_entries(std::size_t limit) override {
        return fetch([&](Record& record) { return record.latest_entries(m_options.environment, limit); });
    }

  private:
    static base::Error unknown_id(const std::string& id) { return base::not_found(msg("no transaction has the id %1", id)); }

    template <class Read>
    base::Result<std::invoke_result_t<Read, Record&>> fetch(const Read& read) {
        std::invoke_result_t<Read, Record&> value;
        if (const auto done = m_surveyor.read([&](Record& record) { value = read(record); }); !done) return done.error();
        return value;
    }

    void outdate_snapshot() {
        const std::lock_guard lock(m_mutex);
        m_changed = std::chrono::steady_clock::now();
    }

    // Before the first refresh, the survey contains only the managers' logs.
    std::shared_ptr<const Survey> last_survey() {
        const std::lock_guard lock(m_mutex);
        if (!m_survey) {
            const auto attached = databases::Attached::read(m_options.attached);
            m_survey = std::make_shared<const Survey>(
                Survey{.started = {}, .logs = m_surveyor.read_logs(attached ? *attached : databases::Attached())});
        }
        return m_survey;
    }

    // The latest matching transaction of the last refresh that is not in the record, because it is too recent or could not be written.
    std::optional<Tracked> young(const std::string& id, std::uint32_t use) {
        const auto survey = last_survey();
        std::optional<Tracked> found;
        for (auto one = survey->transactions.lower_bound({id, use}); one != survey->transactions.end() && one->first.first == id; ++one)
            if ((!one->second.lasting || survey->unsaved) && (use == 0 || one->second.use == use)) found = one->second;
        return found;
    }

    base::Result<> store(Entry entry) {
        std::optional<base::Error> rejected = unknown_id(entry.id);
        const auto written = m_surveyor.write([&](Record& record) {
            if (record.entry(entry.key)) return rejected.reset();
            for (Tracked& tracked : record.uses(entry.id)) {
                if (tracked.use != entry.use || !m_surveyor.covers(tracked.environment)) continue;
                rejected.reset();
                if (entry.kind == Entry::Kind::repaired && !tracked.mixed()) {
                    rejected = base::failed_precondition(msg("transaction %1 has no mixed outcome to repair", entry.id));
                    return;
                }
                if (entry.kind == Entry::Kind::claimed) tracked.claimed_by = entry.by.actor;
                if (entry.kind == Entry::Kind::released) tracked.claimed_by.clear();
                if (entry.kind == Entry::Kind::repaired) tracked.repaired = true;
                tracked.changed = entry.kind != Entry::Kind::note;
                if (entry.at_ms == 0) entry.at_ms = m_options.now_ms();
                tracked.unsaved.push_back(entry);
                record.save(tracked);
                outdate_snapshot();
            }
        });
        return written && rejected ? *rejected : written;
    }

    bool is_shown(const Tracked& tracked, const Listings& listings) const {
        if (!m_surveyor.covers(tracked.environment)) return false;
        if (tracked.mixed() && !tracked.repaired) return !is_of_past_drill(listings, tracked);
        return std::ranges::any_of(tracked.branches, [](const TrackedBranch& branch) { return !branch.ended() && branch.attached; });
    }

    Snapshot snapshot_of(const Survey& survey, const std::vector<base::Error>& unread) {
        Snapshot snapshot{survey.at_ms, statuses(survey.listings), {}, survey.logs->read.warnings};
        if (survey.unsaved) snapshot.warnings.push_back(msg("no transaction can be resolved: %1", survey.unsaved->message));
        for (const base::Error& error : unread) snapshot.warnings.push_back(error.message);
        std::vector<Transaction> shown;
        shown.reserve(survey.transactions.size());
        static_cast<void>(m_surveyor.read([&](Record& record) {
            for (const auto& [key, tracked] : survey.transactions)
                if (is_shown(tracked, survey.listings)) shown.push_back(survey.describe(tracked, record));
        }));
        std::vector<std::pair<std::int64_t, std::size_t>> order;
        for (const Transaction& transaction : shown) order.emplace_back(transaction.since_ms, order.size());
        std::ranges::sort(order);
        snapshot.transactions.reserve(shown.size());
        for (const auto& [since_ms, at] : order) snapshot.transactions.push_back(std::move(shown[at]));
        return snapshot;
    }

    const Options m_options;
    Surveyor m_surveyor;
    std::mutex m_refreshing;
    std::mutex m_mutex;  // guards the members below
    std::shared_ptr<const Survey> m_survey;
    std::shared_ptr<const Snapshot> m_snapshot;
    std::chrono::steady_clock::time_point m_changed;  // when this object last changed the record
};

}  // namespace

std::filesystem::path record_file(const std::filesystem::path& attached) { return attached.parent_path() / "xa-decisions.sqlite"; }

base::Result<std::shared_ptr<Recovery>> Recovery::open(Options options) {
    if (!options.now_ms)
        options.now_ms = [] {
            return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
        };
    auto recovery = std::make_shared<SharedRecovery>(std::move(options));
    recovery->take_over_old_data();  // each refresh reports what cannot be read
    return std::shared_ptr<Recovery>(std::move(recovery));
}

}  // namespace indoubt::recovery
