// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/backup/verify.h"

#include <algorithm>
#include <map>
#include <memory>

#include "events/notes.h"
#include "storage/backup/replay_check.h"
#include "storage/backup/restored_openings.h"

namespace indoubt::backup {

namespace {

constexpr std::size_t batch_records = 2048, progress_records = 10'000;

// One node's log, from its first record to its last.
class Stream {
  public:
    Stream(const LogFile& log, const VerifyOptions& options) : m_until(options.until_hlc) {
        m_verdict.node = log.node;
        m_verdict.database = log.path;
        miss(log.problem);
        if (log.path.empty()) return;
        auto opened =
            storage::LogReader::open(log.path, m_until ? storage::LogReader::Beside::the_node : storage::LogReader::Beside::nobody);
        if (!opened) {
            fail(opened.error().message.english());
            return;
        }
        m_reader = std::make_unique<storage::LogReader>(std::move(*opened));
        if (const auto missing = m_reader->missing(); !m_until && missing.ok()) miss(*missing);
        if (const auto intact = m_reader->has_intact_paid_keys(); !intact)
            m_verdict.problems.push_back(intact.error().message.english());
        else if (!*intact)
            m_verdict.problems.emplace_back("its table of paid idempotency keys is damaged; restart the node to rebuild it from the log");
        auto snapshot = m_reader->snapshot();
        if (!snapshot) {
            fail(snapshot.error().message.english());
            return;
        }
        m_verdict.snapshot_lsn = snapshot->lsn;
        m_replay = std::make_unique<ReplayCheck>(log.node, std::move(*snapshot));
        fill();
    }

    const events::Event* next() const { return m_at < m_batch.size() ? &m_batch[m_at] : nullptr; }
    void take() {
        auto event = std::make_shared<const events::Event>(std::move(m_batch[m_at++]));
        check(*event);
        m_openings.hear(*event);
        m_verdict.records++;
        m_verdict.last_lsn = event->lsn;
        m_verdict.last_hlc = event->hlc;
        m_replay->hear(std::move(event));
        if (m_at == m_batch.size()) fill();
    }
    void finish() {
        if (!m_replay) return;
        m_replay->finish();
        for (const auto& problem : m_replay->problems()) m_verdict.problems.push_back(problem);
        if (!m_until && m_verdict.readable && m_verdict.snapshot_lsn > m_verdict.last_lsn)
            m_verdict.problems.push_back("it ends at record " + std::to_string(m_verdict.last_lsn) + ", but its snapshot is at record " +
                                         std::to_string(m_verdict.snapshot_lsn));
    }
    NodeVerdict& verdict() { return m_verdict; }
    const Balances* balances() const {
        return m_replay && m_replay->replayed() && m_verdict.readable && !m_short ? &m_replay->balances() : nullptr;
    }
    // Counts the accounts whose opening record is lost, per currency, and reports them as a problem.
    std::map<events::Currency, std::uint64_t> unopened() {
        std::map<events::Currency, std::uint64_t> counts;
        if (!m_replay || m_replay->unopened().empty()) return counts;
        const auto& accounts = m_replay->unopened();
        for (const auto& [name, line] : accounts) ++counts[line.currency];
        const std::string& first = accounts.begin()->first;
        const std::string more = accounts.size() > 1 ? " and " + std::to_string(accounts.size() - 1) + " more" : "";
        m_verdict.problems.push_back("the opening balance of account " + first + more +
                                     " is lost; restore it with: indoubtctl account open ACCOUNT --balance AMOUNT");
        return counts;
    }
    const RestoredOpenings& openings() const { return m_openings; }
    const std::shared_ptr<const events::ClusterShape>& shape() const { return m_shape; }

  private:
    void miss(const std::string& what) {
        if (what.empty()) return;
        m_short = true;
        m_verdict.problems.push_back(what);
    }
    void fail(std::string why) {
        m_verdict.problems.push_back(std::move(why));
        m_batch.clear();
        m_at = 0;
    }
    void fill() {
        m_at = 0;
        m_batch.clear();
        if (m_over) return;
        auto read = m_reader->read(m_verdict.last_lsn + 1, batch_records);
        if (!read) return fail(read.error().message.english());
        m_batch = std::move(*read);
        m_over = m_batch.size() < batch_records;
        if (m_until)
            while (!m_batch.empty() && m_batch.back().hlc > *m_until) m_batch.pop_back(), m_over = true;
        m_verdict.readable = m_over;
    }
    void check(const events::Event& event) {
        const events::Record& record = *event.record();
        if (event.node != m_verdict.node && !m_foreign) {
            m_foreign = true;
            m_verdict.problems.push_back("record " + std::to_string(event.lsn) + " was written by node " + event.node.name() +
                                         ": this is the log of another node");
        }
        if (record.shape) m_shape = record.shape;
        if (record.kind == events::RecordKind::lost && record.order) m_verdict.lost = record.text;
        // Account changes are part of the chain of operator actions too (Core::chain).
        const bool chained = record.kind == events::RecordKind::order || record.kind == events::RecordKind::account_set ||
                             record.kind == events::RecordKind::scheduled || record.kind == events::RecordKind::scheduled_over;
        if (!chained || !record.order) return;
        if (record.order->previous != m_last_order)
            m_verdict.problems.push_back("the hash chain of operator actions is broken at record " + std::to_string(event.lsn) +
                                         ": an earlier action was modified or is missing");
        // The hash omits the typed facts. If they contradict the sentences, the next link must not match either.
        m_last_order = events::facts_match_sentences(*record.order) ? events::hash_value(record) : ~events::hash_value(record);
    }

    std::optional<std::int64_t> m_until;
    NodeVerdict m_verdict;
    std::unique_ptr<storage::LogReader> m_reader;
    std::unique_ptr<ReplayCheck> m_replay;
    RestoredOpenings m_openings;
    std::vector<events::Event> m_batch;
    std::size_t m_at = 0;
    bool m_over = false, m_foreign = false;
    bool m_short = false;  // records are missing, so its balances are unreliable
    std::uint64_t m_last_order = 0;
    std::shared_ptr<const events::ClusterShape> m_shape;
};

using Streams = std::vector<std::unique_ptr<Stream>>;

Stream* earliest(const Streams& streams) {
    Stream* first = nullptr;
    for (const auto& stream : streams)
        if (stream->next() && (!first || events::position(*stream->next()) < events::position(*first->next()))) first = stream.get();
    return first;
}

// The nodes that the logs' SHAPE records name, but that have no log here. Banks that were added show only once the logs are read.
std::set<NodeId> missing_in(const Streams& streams) {
    std::set<NodeId> missing;
    for (const auto& stream : streams)
        if (const auto& shape = stream->next() ? stream->next()->record()->shape : stream->shape())
            for (const auto& member : shape->members) missing.insert(member.node);
    for (const auto& stream : streams) missing.erase(stream->verdict().node);
    return missing;
}

void compare_identities(const Streams& streams, std::vector<std::string>& problems) {
    const events::ClusterShape* first = nullptr;
    for (const auto& stream : streams) {
        const auto* shape = stream->shape().get();
        if (!first) first = shape;
        if (shape && shape->identity != first->identity)
            problems.push_back("node " + stream->verdict().node.name() + " belongs to a different cluster than the other nodes");
    }
}

}  // namespace

std::vector<LogFile> logs_in(const std::filesystem::path& directory) {
    std::vector<LogFile> logs;
    std::error_code code;
    for (const auto& entry : std::filesystem::directory_iterator(directory, code)) {
        const auto node = NodeId::parse(entry.path().stem().string());
        if (entry.path().extension() == ".db" && node) logs.push_back({*node, entry.path().string()});
    }
    std::sort(logs.begin(), logs.end(), [](const LogFile& a, const LogFile& b) { return a.node < b.node; });
    return logs;
}

bool Verdict::whole() const {
    const bool agree = std::all_of(sums.begin(), sums.end(), [](const SumVerdict& sum) { return sum.agrees(); });
    return agree && problems.empty() &&
           std::all_of(nodes.begin(), nodes.end(), [](const NodeVerdict& node) { return node.problems.empty(); });
}

Verdict verify(const std::vector<LogFile>& logs, const VerifyOptions& options) {
    Streams streams;
    for (const LogFile& log : logs) streams.push_back(std::make_unique<Stream>(log, options));
    CrossCheck together;
    std::uint64_t heard = 0;
    const auto end = [&](Stream& stream) { together.ended(stream.verdict().node, stream.verdict().last_lsn, stream.verdict().readable); };
    std::set<NodeId> missing = missing_in(streams);
    for (const NodeId node : missing) together.ended(node, 0, false);
    for (const auto& stream : streams)
        if (!stream->next()) end(*stream);
    while (Stream* stream = earliest(streams)) {
        together.hear(*stream->next());
        stream->take();
        if (!stream->next()) end(*stream);
        if (++heard % progress_records == 0 && options.progress && !options.progress(heard))
            return {{}, {}, {"the verification was cancelled"}};
    }
    for (const NodeId node : missing_in(streams))
        if (missing.insert(node).second) together.ended(node, 0, false);
    together.finish();

    Verdict verdict;
    for (const NodeId node : missing)
        verdict.problems.push_back("the log of node " + node.name() + " is missing: there is no " + node.name() + ".db");
    compare_identities(streams, verdict.problems);
    Balances posted;
    std::map<events::Currency, std::uint64_t> unopened, contradicted, accepted;
    bool known = verdict.problems.empty();
    for (const auto& stream : streams) {
        stream->finish();
        for (const auto& [currency, accounts] : stream->unopened()) unopened[currency] += accounts;
        for (const auto& [currency, accounts] : stream->openings().open()) contradicted[currency] += accounts;
        for (const auto& [currency, accounts] : stream->openings().accepted()) accepted[currency] += accounts;
        if (std::string problem = stream->openings().problem(); !problem.empty()) verdict.problems.push_back(std::move(problem));
        NodeVerdict& node = stream->verdict();
        for (auto& lack : together.lacks(node.node)) node.problems.push_back(std::move(lack));
        if (const Balances* balances = stream->balances())
            for (const auto& [currency, minor] : *balances) posted[currency] += minor;
        else
            known = false;
        verdict.nodes.push_back(std::move(node));
    }
    for (const auto& contradiction : together.contradictions()) verdict.problems.push_back(contradiction);
    if (!known) return verdict;
    for (const auto& [currency, money] : together.money())
        verdict.sums.push_back({currency, posted[currency], money, unopened[currency], contradicted[currency], accepted[currency]});
    return verdict;
}

}  // namespace indoubt::backup
