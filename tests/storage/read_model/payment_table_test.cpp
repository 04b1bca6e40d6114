// SPDX-License-Identifier: GPL-3.0-or-later
// The read model gives the same answers as Filter::matches and view::select give for a plain list of the same payments.
#include <QTemporaryDir>
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <random>
#include <string>
#include <unordered_set>
#include <vector>

#include "storage/read_model/outdated_parts.h"
#include "storage/read_model/schema.h"
#include "storage/read_model/snapshot.h"
#include "storage/read_model/writer.h"
#include "storage/tables/page_checksums.h"
#include "support/test_main.h"
#include "view/filter/filter_node.h"
#include "view/filter/search.h"
#include "view/fold/view.h"

using namespace indoubt;
using base::ErrorCode;
using base::NodeId;
using base::Xid;
using read_model::Snapshot;
using read_model::Writer;
using view::TransactionPtr;

namespace {

using Words = std::vector<std::string>;

constexpr std::int64_t second_ns = 1'000'000'000;
constexpr std::int64_t start_ns = 1'792'886'400 * second_ns;  // 2026-10-25 00:00 UTC, an hour before Europe's clocks go back
constexpr std::int64_t now_ns = start_ns + 7'300 * second_ns;
constexpr std::uint64_t our_cluster = 0xf000'0000'0000'0007;

std::int64_t berlin(std::int64_t utc_s) { return utc_s >= 1'774'746'000 && utc_s < 1'792'890'000 ? 7200 : 3600; }

const Words party_names{"Jürgen Müller", "MULLER  GmbH", "张伟", "上海伟业贸易", "Straße & Söhne", "O’Brien", "Łódź Trading", "Al", ""};
const Words operator_names{"Ana Lee", "Ben Roth", "Ruben", "李娜"};

class Generator {
  public:
    explicit Generator(std::uint64_t seed) : m_random(seed) {}

    std::int64_t below(std::size_t bound) { return static_cast<std::int64_t>(m_random() % bound); }
    bool one_in(std::size_t count) { return below(count) == 0; }
    template <class T>
    T pick(const std::vector<T>& values) {
        return values[m_random() % values.size()];
    }
    std::string word(const Words& words) { return pick(words); }

    Xid xid(std::uint64_t counter) {
        return {NodeId::of(word({"T", "T", "T2"})), static_cast<base::Incarnation>(1 + below(2) * 299), counter,
                one_in(9) ? 0 : 0x8f3a'11c2U};
    }

    TransactionPtr payment(const Xid& id) {
        view::Transaction tx;
        tx.xid = id;
        tx.state = one_in(3) ? static_cast<view::PaymentState>(below(8)) : view::PaymentState::committed;
        tx.protocol.name = word({"2pc-pa", "2pc-pa", "paxos"});
        tx.begun_hlc = one_in(40) ? 0 : start_ns + below(720) * 10 * second_ns;
        tx.last_hlc = tx.begun_hlc + (one_in(6) ? below(90) * second_ns : below(900) * 1'000'000);
        tx.ended_hlc = tx.open() || one_in(30) ? 0 : tx.last_hlc;
        tx.last_event = base::verbatim(word({"END written", "COMMIT sent, 1 ACK", ""}));
        tx.faulted = one_in(15);
        if (tx.state == view::PaymentState::aborted) {
            tx.decision = view::Outcome::abort;
            tx.refusal = pick<view::Refusal>({view::Refusal::none, view::Refusal::insufficient_funds, view::Refusal::paid_before});
            tx.reason = base::verbatim(word({"insufficient funds at A", "timeout", ""}));
        } else if (!one_in(4)) {
            tx.decision = view::Outcome::commit;
            tx.decision_durable = true;
            tx.decided_hlc = tx.last_hlc;
        }
        if (tx.open() && one_in(2)) tx.in_doubt_hlc = now_ns - below(9) * second_ns;
        for (const char* node : {"A", "B", "C"})
            if (!one_in(4)) tx.branches.push_back(branch(NodeId::of(node), tx));
        if (!one_in(25)) tx.payment = content(id.counter);
        if (one_in(10)) tx.claimed_by = word(operator_names);
        if (one_in(12)) tx.informed_hlc = tx.begun_hlc + below(2) * 100 * second_ns;
        if (one_in(12)) tx.look_again_ns = now_ns + (below(5) - 2) * 600 * second_ns;
        if (one_in(12)) tx.order = std::make_shared<const events::OperatorNote>(events::OperatorNote{word(operator_names), {}, {}, {}, {}});
        if (one_in(12)) tx.label = events::FraudLabel::fraud;
        if (one_in(40)) tx.request = std::make_shared<const view::ForceRequest>();
        return std::make_shared<const view::Transaction>(std::move(tx));
    }

    std::string filter(const std::vector<TransactionPtr>& payments, int depth) {
        if (depth == 0 || one_in(3)) return term(*pick(payments));
        const std::string left = filter(payments, depth - 1);
        return one_in(3) ? "not (" + left + ")" : "(" + left + ")" + word({" and ", " or "}) + "(" + filter(payments, depth - 1) + ")";
    }

  private:
    view::Branch branch(NodeId node, view::Transaction& tx) {
        view::Branch part;
        part.node = node;
        part.vote = one_in(5) ? static_cast<view::Vote>(below(4)) : view::Vote::yes;
        part.phase = static_cast<view::BranchPhase>(below(7));
        if (one_in(40)) part.reason = base::verbatim("Konto gesperrt");
        if (one_in(40)) part.refusal = view::Refusal::lock_timeout;
        part.locked = one_in(20);
        part.held_minor = part.locked ? below(500) : 0;
        part.waiting = one_in(40);
        part.waits_at = part.waiting ? account() : "";
        if (one_in(30)) {
            tx.heuristic = part.heuristic = view::Heuristic::commit;
            tx.damage = part.damage = one_in(2);
        }
        return part;
    }

    std::string account() { return word({"DE89 3704 0044 ", "de89-3704-", "ＬＵ２８ ", "A/fees#"}) + std::to_string(1000 + below(60)); }

    events::PaymentPtr content(std::uint64_t counter) {
        events::Payment made;
        const std::string number = std::to_string(counter);
        made.idempotency_key = "key-" + number;
        made.refs.reference = word({"INV-2026-", "INV-2026-", "发票 ", "Réf. "}) + number;
        made.refs.end_to_end_id = one_in(3) ? "" : "E2E/" + number;
        made.refs.uetr = one_in(3) ? "" : std::to_string(m_random());
        made.refs.message_id = word({"", "MSG-1", "msg-2"});
        made.refs.file = word({"", "salaries.xml", "工资.csv"});
        for (events::Party* party : {&made.debtor, &made.creditor})
            *party = {word(party_names), account(), word({"", "HAFEDEHH", "BKCHCNBJ"})};
        made.amount = {pick<std::int64_t>({0, 50, 120, 12'000, 12'001, 120'000, 1'250'000, std::int64_t{1} << 62}),
                       base::Currency::of(word({"EUR", "EUR", "JPY", "KWD"}))};
        if (!one_in(15)) {
            made.legs.push_back({NodeId::of("A"), events::LegKind::debit, made.debtor.account, made.amount});
            made.legs.push_back(
                {NodeId::of("B"), events::LegKind::fee, account(), {below(3) * 75, made.amount.currency}, word({"", "HAFEDEHH"})});
        }
        if (one_in(8)) made.due_at_ns = now_ns + (below(9) - 4) * 1'800 * second_ns;
        if (one_in(8)) made.remark = base::verbatim("paid today");
        if (one_in(8)) made.follows = "key-" + std::to_string(below(200));
        made.type = word({"", "", "refund", "settlement"});
        if (!made.legs.empty() && one_in(2))
            made.legs.push_back({NodeId::of(word({"B", "C"})), events::LegKind::credit, made.creditor.account, made.amount});
        events::Assessment assessment{.score = below(3) * 30};
        if (assessment.score > 0) assessment.hits.push_back({word({"large", "large-at-night"}), assessment.score});
        if (assessment.score > 50) assessment.verdict = events::RiskVerdict::review;
        if (one_in(2)) made.assessment = std::make_shared<const events::Assessment>(assessment);
        return std::make_shared<const events::Payment>(std::move(made));
    }

    // Some whole characters of the text, sometimes anchored.
    std::string part_of(const std::string& text, bool anchors) {
        if (text.empty()) return "\"absent\"";
        std::size_t from = one_in(2) ? 0 : m_random() % text.size();
        std::size_t to = one_in(2) ? text.size() : from + 1 + m_random() % (text.size() - from);
        const auto inside = [&](std::size_t at) { return at < text.size() && (static_cast<unsigned char>(text[at]) & 0xc0) == 0x80; };
        while (inside(from)) --from;
        while (inside(to)) ++to;
        const std::string part = text.substr(from, to - from);
        return '"' + (anchors && one_in(4) ? word({'*' + part, part + '*'}) : part) + '"';
    }

    std::string choice(view::FilterField field) {
        const std::string first(pick(view::filter_choices(field)).text);
        return one_in(3) ? first + ',' + std::string(pick(view::filter_choices(field)).text) : first;
    }

    std::string term(const view::Transaction& tx) {
        using F = view::FilterField;
        const events::Payment like = tx.payment ? *tx.payment : events::Payment{};
        const std::string compare = word({":", "<", ">", "<=", ">="}), full = tx.xid.text();
        const std::string xid_part =
            word({full, tx.xid.short_text(), full.substr(0, 4 + m_random() % 28), full.substr(0, 4) + ".." + full.substr(full.size() - 2)});
        const std::string amount = word({"0", "0.5", "0.75", "120", "120.00", "120.005", "1.250", "12000"}) + word({"", "", "EUR", "JPY"});
        const std::string time =
            word({"02:10", "02:30:10", "00:40Z", "2026-10-25T02:20", "2026-10-25", "2026-03-29T02:30", "2026-10-25T01:00Z"});
        const std::string text = word({like.refs.reference, like.refs.uetr, like.refs.file, like.idempotency_key, like.debtor.name,
                                       like.creditor.account, like.debtor.bic, like.remark.english(), tx.reason.english(),
                                       tx.last_event.english(), "muller", "strasse", "o'brien", "gesperrt", "1017@hafedehh"});
        const std::string since = std::to_string(start_ns + 1'000 * second_ns), until = std::to_string(start_ns + 3'000 * second_ns);
        return word(
            {"state:" + choice(F::state),
             "is:" + choice(F::is),
             "is:" + choice(F::is),
             "is:" + choice(F::is),
             word({"vote:", "B.vote:"}) + choice(F::vote),
             "node:" + word({"A", "C,T2", "D"}),
             word({"age", "took", "due", "since"}) + compare + word({"0s", "300ms", "2s", "30s", "30m", "1h"}),
             word({"amount", "amount", "held"}) + compare + amount,
             "amount:" + word({"100..200", "0.05..120EUR", "1.20,120JPY"}),
             "currency:" + word({"EUR", "JPY,KWD", "USD"}),
             word({"at", "ended"}) + compare + time,
             word({"at:", "ended:"}) + word({"02:10..02:40", "00:10Z..00:20Z,01:30Z..01:40Z"}),
             "since:02:30",
             word({"ref:", "e2e:", "follows:"}) + part_of(word({like.refs.reference, like.refs.end_to_end_id, like.follows}), true),
             "uetr:" + part_of(like.refs.uetr, true),
             "file:" + word({part_of(like.refs.file, true), "*"}),
             "party:" + part_of(like.creditor.name, true) + word({"", ",lodz", ",伟"}),
             "bic:" + part_of(like.debtor.bic, true),
             "account:" + part_of(word({like.debtor.account, like.legs.empty() ? "" : like.legs.back().name()}), true),
             "reason:" + word({"funds", "AM04", "gesperrt", "lock", "*"}),
             word({"by:", "claimed:"}) + word({"me", "none", "ben", "\"Ben Roth\"", "李", "*"}),
             "waiting" + compare + word({"0", "1"}),
             "cause:" + word({"node-down.T", "node-down.B." + since + '.' + until}),
             "xid:" + xid_part,
             word({"payer-node:A", "payee-node:B", "payer-node:B,C", "refusal:none", "refusal:timeout", "is:clearing"}),
             word({"rule:large", "rule:large*", "rule:*", "score>30", "score:0", "verdict:accept", "verdict:review", "label:fraud"}),
             word({"protocol:paxos", "manager:T2", "manager:muller", "type:refund", "type:transfer", "kind:vote"}),
             part_of(text, false),
             part_of(text, false),
             part_of(text, false),
             '"' + word({xid_part, amount, "eur", "commit", "in-doubt", "inv-2026", "12", "a"}) + '"',
             view::SearchQuery::as_filter(word({"müller", "张伟", "1017"}) + ' ' + amount)});
    }

    std::mt19937_64 m_random;
};

QStringList xids_of(const std::vector<TransactionPtr>& payments) {
    QStringList xids;
    for (const TransactionPtr& payment : payments) xids << QString::fromStdString(payment->xid.text());
    return xids;
}

std::vector<TransactionPtr> page_of(Snapshot& snapshot, const view::PaymentQuery& query, std::uint64_t limit) {
    std::vector<TransactionPtr> page;
    const auto scanned = snapshot.scan(query, limit, [&](TransactionPtr payment) {
        page.push_back(std::move(payment));
        return true;
    });
    if (!scanned) QTest::qFail(scanned.error().message.english().c_str(), __FILE__, __LINE__);
    return page;
}

// The content of each part, without the ids of the routes. A row that the part does not derive from the payments counts too.
std::map<std::string, Words> content_of_parts(const std::string& path) {
    auto connection = storage::open_with_checksums(path, storage::Connection::Mode::existing).value();
    (void)connection.execute("CREATE VIRTUAL TABLE temp.tokens USING fts5vocab(main, grams, instance)");
    std::map<std::string, Words> content;
    for (const auto& [part, sql] :
         {std::pair("rows",
                    "SELECT printf('%d %s %d %d %d %d %d %d %d %d %s', payment.id, hex(xid), begun, ended, age, due, amount, "
                    "currency, state, flags, hex(data)) FROM payment JOIN route ON route.id = route ORDER BY payment.id"),
          std::pair("text", "SELECT term || ' ' || doc FROM tokens UNION ALL SELECT word FROM name"),
          std::pair("totals", "SELECT minute || hex(tally) FROM minute")}) {
        auto rows = read_model::prepare_sql(connection, sql).value();
        while (rows.step() == storage::Statement::Step::row) content[part].emplace_back(rows.bytes(0));
    }
    return content;
}

// A file and the list of what it should hold.
struct FilledTable {
    explicit FilledTable(std::size_t count) {
        for (std::size_t i = 0; i < count; ++i) payments.push_back(random.payment(random.xid(i)));
        store(payments);
    }
    void store(const std::vector<TransactionPtr>& rows) {
        read_model::Batch batch;
        batch.progress = {{{NodeId::of("T"), 17, now_ns}, {NodeId::of("A"), 4, start_ns}}, now_ns, std::string("a\0b", 3)};
        for (const TransactionPtr& row : rows) batch.payments.push_back({row, "at " + row->xid.text()});
        QVERIFY(writer->commit(batch).ok());
    }
    void reopen(std::uint64_t cluster) {
        writer = base::unavailable({});
        writer = Writer::open(path, cluster);
    }
    std::uint64_t total() const { return Snapshot::open(path, {})->count({}, {}).value(); }

    QTemporaryDir directory;
    std::string path = directory.filePath(read_model::file_name).toStdString();
    base::Result<Writer> writer = Writer::open(path, our_cluster);
    Generator random{40};
    std::vector<TransactionPtr> payments;
};

}  // namespace

class PaymentTableTest : public QObject {
    Q_OBJECT
  private slots:
    void random_filters_equal_the_list_data() {
        QTest::addColumn<int>("payments");
        QTest::addColumn<int>("filters");
        QTest::newRow("candidates are looked up") << 500 << 2500;
        QTest::newRow("candidates are scanned") << 18'000 << 80;  // two blocks of the index of amounts
    }
    void random_filters_equal_the_list() {
        QFETCH(int, payments);
        QFETCH(int, filters);
        FilledTable table(static_cast<std::size_t>(payments));
        Generator& random = table.random;
        std::vector<TransactionPtr> replaced, listed;
        for (TransactionPtr& payment : table.payments)
            for (int again = 0; again < 2 && random.one_in(5); ++again) replaced.push_back(payment = random.payment(payment->xid));
        table.store(replaced);

        std::vector<Xid> excluded{random.xid(999'999)};
        std::unordered_set<Xid, base::IdHash> watched;
        for (const TransactionPtr& payment : table.payments) {
            if (random.one_in(20)) watched.insert(payment->xid);
            if (random.one_in(20))
                excluded.push_back(payment->xid);
            else
                listed.push_back(payment);
        }
        auto snapshot = Snapshot::open(table.path, {});
        QVERIFY(snapshot->exclude(excluded).ok());
        QCOMPARE(snapshot->count({}, {}).value(), listed.size());

        const view::View empty_view;
        int selective = 0;
        for (int round = 0; round < filters; ++round) {
            const std::string text = round == 0 ? "key- de89" : random.filter(table.payments, round % 4);
            const auto filter = view::Filter::parse(text);
            if (!filter) continue;
            const view::FilterContext context{&empty_view, now_ns, random.one_in(3) ? nullptr : berlin, "Ana Lee", &watched};
            const auto field = random.one_in(2) ? view::SortField::begun : static_cast<view::SortField>(random.below(24));
            view::PaymentQuery query{*filter, context, {field, random.one_in(2)}};
            const std::vector<TransactionPtr> expected = view::select(listed, query);
            selective += !expected.empty() && expected.size() < listed.size() ? 1 : 0;

            const auto total = snapshot->count(*filter, context);
            if (!total) QFAIL((text + ": " + total.error().message.english()).c_str());
            QVERIFY2(*total == expected.size(), text.c_str());
            std::vector<TransactionPtr> found = page_of(*snapshot, query, 7);
            if (!found.empty()) query.after = view::key_of(*found.back(), field, context);
            std::ranges::copy(page_of(*snapshot, query, read_model::no_limit), std::back_inserter(found));
            QVERIFY2(xids_of(found) == xids_of(expected), (text + ", by " + std::string(view::word(field))).c_str());
        }
        QVERIFY2(selective > filters / 2, qPrintable(QString::number(selective)));
    }

    void pages_have_each_payment_once_in_every_order() {
        const FilledTable table(200);
        auto snapshot = Snapshot::open(table.path, {});
        for (int field = 0; field <= static_cast<int>(view::SortField::file); ++field)
            for (const bool descending : {true, false}) {
                view::PaymentQuery query{{}, {nullptr, now_ns, nullptr, {}, nullptr}, {static_cast<view::SortField>(field), descending}};
                const QStringList expected = xids_of(view::select(table.payments, query));
                QStringList found;
                for (auto page = page_of(*snapshot, query, 9); !page.empty() && found.size() <= 200; page = page_of(*snapshot, query, 9)) {
                    found << xids_of(page);
                    query.after = view::key_of_token(view::page_token(view::key_of(*page.back(), query.order.field, query.context)));
                }
                QVERIFY2(found == expected, std::string(view::word(query.order.field)).c_str());
            }
    }

    void filters_too_large_for_sql_are_still_exact() {
        const FilledTable table(200);
        auto snapshot = Snapshot::open(table.path, {});
        std::string deep = "amount:1,120", wide = "ref:key-7";
        for (int i = 0; i < 25; ++i) deep = "not (ref:key-" + std::to_string(i) + (i % 2 == 0 ? " or " : " ") + deep + ")";
        for (int i = 100; i < 190; ++i) wide += " or key-" + std::to_string(i);
        for (const std::string& text : {deep, wide}) {
            const view::PaymentQuery query{view::Filter::parse(text).value(), {}};
            QCOMPARE(xids_of(page_of(*snapshot, query, read_model::no_limit)), xids_of(view::select(table.payments, query)));
        }
    }

    void rows_and_progress_survive_a_restart() {
        FilledTable table(60);
        table.reopen(our_cluster);
        const read_model::Progress& progress = table.writer->progress();
        QCOMPARE(progress.watermark_hlc, now_ns);
        QCOMPARE(progress.follower_state, std::string("a\0b", 3));
        QCOMPARE(progress.logs.size(), 2U);
        QVERIFY(progress.logs[1].node == NodeId::of("A") && progress.logs[1].lsn == 4 && progress.logs[1].hlc == start_ns);
        std::vector<TransactionPtr> open, stored_open;
        for (const TransactionPtr& payment : table.payments) {
            const read_model::PaymentRow row = table.writer->find(payment->xid)->value();
            QCOMPARE(row.sources, "at " + payment->xid.text());
            QVERIFY(!payment->payment || *row.payment->payment == *payment->payment);
            if (payment->open()) open.push_back(payment);
        }
        const auto rows = table.writer->open_payments();
        for (const read_model::PaymentRow& row : *rows) stored_open.push_back(row.payment);
        QCOMPARE(xids_of(stored_open), xids_of(open));
        QVERIFY(!table.writer->find(table.random.xid(999))->has_value());
    }

    void only_the_owner_can_read_the_files() {
        using std::filesystem::perms;
        const FilledTable table(1);
        for (const char* suffix : {"", "-wal", "-shm"})
            QVERIFY2(std::filesystem::status(table.path + suffix).permissions() == (perms::owner_read | perms::owner_write), suffix);
    }

    void a_snapshot_keeps_its_state_through_commits_and_a_reset() {
        FilledTable table(60);
        {
            auto snapshot = Snapshot::open(table.path, {});
            const TransactionPtr later = table.random.payment(table.random.xid(999));
            table.store({later});
            QCOMPARE(table.total(), 61U);
            QVERIFY(table.writer->reset().ok());
            QCOMPARE(table.total(), 0U);
            table.store({later});
            QVERIFY(!snapshot->find(later->xid).value());
            QCOMPARE(page_of(*snapshot, {}, read_model::no_limit).size(), 60U);
        }
        QCOMPARE(table.total(), 1U);
    }

    void only_the_outdated_parts_are_rebuilt() {
        const std::map<std::string, std::string> spoil{{"rows", "UPDATE payment SET amount = 7"},
                                                       {"text", "INSERT INTO grams(rowid, text) VALUES(3, 'x'); DELETE FROM name"},
                                                       {"totals", "UPDATE minute SET tally = x'00'"}};
        for (const Words& outdated : {Words{}, Words{"rows"}, Words{"text"}, Words{"totals"}, Words{"rows", "text", "totals"}}) {
            FilledTable table(300);
            table.store({});  // computes the totals
            auto expected = content_of_parts(table.path);
            table.writer = base::unavailable({});
            for (const auto& [part, sql] : spoil)
                QVERIFY(storage::open_with_checksums(table.path, storage::Connection::Mode::existing)->execute(sql.c_str()).ok());
            for (const auto& [part, spoiled] : content_of_parts(table.path)) {
                QVERIFY(spoiled != expected.at(part));
                if (std::ranges::count(outdated, part) == 0)
                    expected[part] = spoiled;
                else
                    QVERIFY(tests::outdate_part(table.path, part));
            }
            int steps = 0;  // with a restart after each
            for (table.reopen(our_cluster); table.writer->rebuilding_parts(); table.reopen(our_cluster), ++steps)
                QVERIFY(table.writer->rebuild_parts(70).ok());
            QCOMPARE(steps, outdated.empty() ? 0 : outdated.front() == "totals" ? 1 : 5);
            QVERIFY(!table.writer->replaced_file());
            QCOMPARE(table.writer->progress().watermark_hlc, now_ns);
            table.store({});
            QVERIFY(content_of_parts(table.path) == expected);
        }
    }

    void an_unusable_file_is_replaced_data() {
        QTest::addColumn<QString>("cause");
        for (const char* cause : {"cluster", "version", "tables", "garbage", "truncated"}) QTest::newRow(cause) << cause;
    }
    void an_unusable_file_is_replaced() {
        QFETCH(QString, cause);
        FilledTable table(60);
        table.writer = base::unavailable({});
        if (cause == "version" || cause == "tables") {
            auto connection = storage::open_with_checksums(table.path, storage::Connection::Mode::existing);
            QVERIFY(connection->execute(cause == "version" ? "PRAGMA user_version=1" : "DROP TABLE progress").ok());
        }
        if (cause == "garbage") std::ofstream(table.path) << std::string(9000, 'x');
        if (cause == "truncated") std::filesystem::resize_file(table.path, 5000);
        table.reopen(cause == "cluster" ? 8 : our_cluster);
        QVERIFY(table.writer.ok());
        QCOMPARE(table.writer->progress().watermark_hlc, 0);
        QCOMPARE(table.total(), 0U);
        table.store(table.payments);
        QCOMPARE(table.total(), 60U);
    }

    void a_changed_byte_and_a_deleted_file_are_data_loss() {
        FilledTable table(60);
        table.writer = base::unavailable({});
        {
            auto connection = storage::open_with_checksums(table.path, storage::Connection::Mode::existing);
            QVERIFY(connection->execute("UPDATE body SET data = CAST(substr(data, 1, 9) || x'7e' || substr(data, 11) AS BLOB) WHERE id = 1")
                        .ok());
        }
        table.reopen(our_cluster);
        const TransactionPtr damaged = table.payments.front();
        QCOMPARE(table.writer->find(damaged->xid).error().code, ErrorCode::data_loss);
        QCOMPARE(Snapshot::open(table.path, {})->count(view::Filter::parse("zq").value(), {}).error().code, ErrorCode::data_loss);
        const read_model::Batch batch{{{table.random.payment(table.random.xid(999)), {}}, {damaged, {}}}, {}, {}};
        QCOMPARE(table.writer->commit(batch).error().code, ErrorCode::data_loss);
        QCOMPARE(table.total(), 60U);
        QCOMPARE(table.writer->progress().watermark_hlc, now_ns);

        std::filesystem::remove(table.path);
        QCOMPARE(Snapshot::open(table.path, {}).error().code, ErrorCode::data_loss);
        QCOMPARE(table.writer->commit({}).error().code, ErrorCode::data_loss);
        QVERIFY(table.writer->reset().ok());
        QCOMPARE(table.total(), 0U);
    }

    void a_zeroed_sector_never_changes_the_result_of_a_search() {
        constexpr std::uintmax_t sector = 512;
        FilledTable table(600);
        table.writer = base::unavailable({});
        const std::string whole = table.path + ".whole";
        std::filesystem::copy_file(table.path, whole);
        const auto search = [&]() -> base::Result<std::uint64_t> {
            auto snapshot = Snapshot::open(table.path, {});
            return snapshot ? snapshot->count(view::Filter::parse("ref:INV").value(), {}) : snapshot.error();
        };
        const std::uint64_t expected = search().value();
        QVERIFY(expected > 0);
        int detected = 0;
        for (std::uintmax_t at = sector; at < std::filesystem::file_size(whole); at += 3 * sector) {
            std::filesystem::copy_file(whole, table.path, std::filesystem::copy_options::overwrite_existing);
            std::fstream(table.path, std::ios::in | std::ios::out).seekp(static_cast<std::streamoff>(at)) << std::string(sector, '\0');
            const auto found = search();
            QVERIFY(found ? *found == expected : found.error().code == ErrorCode::data_loss);
            detected += found ? 0 : 1;
        }
        QVERIFY(detected > 0);
    }

    void a_running_query_can_be_cancelled() {
        const FilledTable table(4000);
        std::size_t seen = 0;
        auto snapshot = Snapshot::open(table.path, [&] { return seen > 0; });
        const auto scanned = snapshot->scan({}, read_model::no_limit, [&](const TransactionPtr&) { return ++seen > 0; });
        QCOMPARE(scanned.error().code, ErrorCode::aborted);
        QVERIFY(seen > 0 && seen < 4000);
        QCOMPARE(snapshot->count({}, {}).error().code, ErrorCode::aborted);
    }
};

INDOUBT_TEST(PaymentTableTest);
#include "payment_table_test.moc"
