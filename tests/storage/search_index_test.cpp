// SPDX-License-Identifier: GPL-3.0-or-later
// Payments are found in a log by whatever people quote of them, the newest first, across restarts, crashes and exchanged files.
#include "storage/search/search_index.h"

#include <sqlite3.h>

#include <QTemporaryDir>
#include <filesystem>
#include <fstream>

#include "base/spelling.h"
#include "storage/log_support.h"
#include "storage/search/search_file.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;
using events::SearchTerms;
using Op = SearchTerms::Op;

namespace {

constexpr std::size_t payments_of_part = 100;
constexpr std::uint64_t payments = 450;  // four parts on disk, and one in memory
const char* const names[] = {"Mara Lindholm", "Jörg Müller", "李小明", "Ольга Иванова", "محمد علي", "Velo Atelier"};

base::Xid xid_of_payment(std::uint64_t number) { return {base::NodeId::of("T"), 1, number, 77}; }

events::Payment payment(std::uint64_t number) {
    const base::Currency euro = base::Currency::of("EUR");
    events::Payment payment;
    payment.idempotency_key = "key-" + std::to_string(number * 7919);
    payment.refs.reference = "INV-2026-" + std::to_string(10'000 + number);
    payment.debtor = {names[number % std::size(names)], "DE3790000001" + std::to_string(1'000'000'000 + number * 7), "INDODEFF"};
    payment.creditor = {"Hafenbank", "LU289990000000471200", "INDOLULL"};
    payment.amount = {static_cast<std::int64_t>(1000 + number * 50), euro};
    payment.legs = {{base::NodeId::of("A"), events::LegKind::debit, payment.debtor.account, payment.amount},
                    {base::NodeId::of("B"), events::LegKind::credit, payment.creditor.account, payment.amount}};
    return payment;
}

ports::AppendPtr record(std::uint64_t lsn, events::RecordKind kind, std::uint64_t number) {
    auto made = std::make_shared<events::Record>();
    made->kind = kind;
    made->coordinator = true;
    made->xid = xid_of_payment(number);
    if (kind == events::RecordKind::begin) made->payment = std::make_shared<const events::Payment>(payment(number));
    if (kind == events::RecordKind::decision) {
        const bool paid = number % 10 != 0;
        made->outcome = paid ? events::Outcome::commit : events::Outcome::abort;
        if (!paid) {
            made->refusal = events::Refusal::insufficient_funds;
            made->text = "4711 08 has 80.00 EUR available";
        }
    }
    auto event = std::make_shared<events::Event>();
    event->node = base::NodeId::of("T");
    event->incarnation = 1;
    event->seq = event->lsn = lsn;
    event->hlc = event->at_ns =
        1'790'000'000'000'000'000 + static_cast<std::int64_t>(lsn) * 1'000'000'000 + static_cast<std::int64_t>(number);
    event->kind = events::EventKind::append;
    event->durable = made->forced = true;
    event->xid = made->xid;
    event->payload = events::RecordPtr(std::move(made));
    return event;
}

// Each is decided when the next has begun.
std::uint64_t write(WaitedLog& log, std::uint64_t first, std::uint64_t last, std::uint64_t lsn) {
    for (std::uint64_t number = first; number <= last; ++number) {
        log.log().append(record(++lsn, events::RecordKind::begin, number), true);
        if (number > 1) log.log().append(record(++lsn, events::RecordKind::decision, number - 1), true);
    }
    return log.wait_synced(lsn) ? lsn : 0;
}

storage::LogOptions options() {
    storage::LogOptions options;
    options.node = "T";
    options.payments_of_search_part = payments_of_part;
    return options;
}

SearchTerms text(const std::string& typed, bool from_start = false, bool to_end = false) {
    return {.op = Op::text, .text = events::search_key(typed), .from_start = from_start, .to_end = to_end};
}

std::vector<std::uint64_t> numbers(const storage::FoundPayments& found) {
    std::vector<std::uint64_t> list;
    for (const auto& xid : found.xids) list.push_back(xid.counter);
    return list;
}

std::vector<std::uint64_t> found(const WaitedLog& log, const SearchTerms& terms) {
    const auto all = const_cast<WaitedLog&>(log).log().search(terms, {}, payments + 1);
    return all.ok() ? numbers(*all) : std::vector<std::uint64_t>{0};
}

template <class Fits>
std::vector<std::uint64_t> those(const Fits& fits) {
    std::vector<std::uint64_t> list;
    for (std::uint64_t number = payments; number > 0; --number)
        if (fits(number)) list.push_back(number);
    return list;
}

}  // namespace

class SearchIndexTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    std::string path(const char* name) const { return (m_directory.path() + "/" + name).toStdString(); }

    // All that fit, in their order; and hardly any others, which whoever asks sorts out.
    static bool finds(const WaitedLog& log, const SearchTerms& terms, const std::vector<std::uint64_t>& wanted) {
        std::vector<std::uint64_t> all = found(log, terms);
        const bool few = all.size() <= wanted.size() + 5;
        std::erase_if(all, [&](auto number) { return std::find(wanted.begin(), wanted.end(), number) == wanted.end(); });
        if (!few || all != wanted)
            qWarning("'%s': %zu of %zu, %s", terms.text.c_str(), all.size(), wanted.size(), few ? "" : "and many others");
        return few && all == wanted;
    }

    // What is asked for in every life of a log.
    static void ask(const WaitedLog& log) {
        QVERIFY(finds(log, text("INV-2026-10017"), {17}));
        QVERIFY(finds(log, text("inv 2026 10444"), {444}));
        for (std::size_t name = 0; name < std::size(names); ++name)
            QVERIFY(finds(log, text(names[name]), those([&](auto n) { return n % std::size(names) == name; })));
        for (const char* typed : {"MULLER", "Mu\u0308ller", "rgmul"}) QVERIFY(finds(log, text(typed), found(log, text("Jörg Müller"))));
        QVERIFY(finds(log, text("李"), found(log, text("李小明"))));
        QVERIFY(finds(log, text("ванов"), found(log, text("Ольга Иванова"))));
        QVERIFY(finds(log, {}, those([](auto) { return true; })));
        QVERIFY(found(log, text("nobody ever wrote this")).empty());
        const std::string account = payment(123).debtor.account;
        QVERIFY(finds(log, text(account.substr(account.size() - 4), false, true), {123}));

        const SearchTerms amount{.op = Op::amount, .text = events::amount_key("25.50")};  // 1000 + 31 * 50
        QVERIFY(finds(log, amount, {31}));
        SearchTerms both{.op = Op::all_of}, either{.op = Op::any_of};
        both.parts = {amount, text("muller")};
        QVERIFY(finds(log, both, {31}));
        either.parts = {text("INV-2026-10003"), text("INV-2026-10333")};
        QVERIFY(finds(log, either, {333, 3}));

        QVERIFY(finds(log, {.op = Op::aborted}, those([](auto n) { return n % 10 == 0 && n < payments; })));  // the last is not decided
        for (const char* typed : {"insufficient", "has 80.00"}) QVERIFY(finds(log, text(typed), found(log, {.op = Op::aborted})));
        const std::string whole = xid_of_payment(88).text();
        QVERIFY(finds(log, {.op = Op::xid, .text = whole.substr(0, 4), .tail = whole.substr(whole.size() - 8)}, {88}));
        QCOMPARE(found(log, {.op = Op::xid, .text = whole.substr(0, 6)}).size(), std::size_t{payments});
    }

    // The version before knew other spellings: whoever went on with its file would find nothing.
    static bool becomes_older(const std::string& index) {
        sqlite3* db = nullptr;
        bool good = sqlite3_open(index.c_str(), &db) == SQLITE_OK;
        const std::string version = std::to_string(1'000 + base::spelling_version - 1);
        const std::string change = "DELETE FROM part; DELETE FROM list; DELETE FROM text; PRAGMA user_version=" + version;
        good = good && sqlite3_exec(db, change.c_str(), nullptr, nullptr, nullptr) == SQLITE_OK;
        return sqlite3_close(db) == SQLITE_OK && good;
    }

    static bool spoil_newest_part(const std::string& index) {
        sqlite3* db = nullptr;
        // The index's own thread may be writing.
        const bool good = sqlite3_open(index.c_str(), &db) == SQLITE_OK && sqlite3_busy_timeout(db, 20'000) == SQLITE_OK &&
                          sqlite3_exec(db, "UPDATE part SET xids = x'00' WHERE number = (SELECT max(number) FROM part)", nullptr, nullptr,
                                       nullptr) == SQLITE_OK;
        return sqlite3_close(db) == SQLITE_OK && good;
    }

  private slots:
    void payments_are_found_in_every_life_of_the_log() {
        const std::string file = path("T.db");
        std::uint64_t lsn = 0;
        {
            WaitedLog log(file, options());
            QVERIFY(log.ok());
            log.log().index_payments();
            lsn = write(log, 1, payments, 0);
            QVERIFY(lsn != 0 && log.log().catch_up_search(20'000));
            ask(log);
            log.log().abandon();
        }
        for (const char* life :
             {"after a crash", "without its file", "with a damaged one", "with one of another log", "with one of an older spelling"}) {
            const std::string index = storage::search_file_of(file);
            QVERIFY(std::filesystem::exists(index));
            if (life == std::string("without its file")) std::filesystem::remove(index);
            if (life == std::string("with a damaged one")) std::ofstream(index, std::ios::trunc) << "this is no database";
            if (life == std::string("with one of another log")) {
                WaitedLog other(path("X.db"), options());
                other.log().index_payments();
                QVERIFY(write(other, 1001, 1250, 0) != 0 && other.log().catch_up_search(20'000));
                other.log().close();
                std::filesystem::copy_file(storage::search_file_of(path("X.db")), index, std::filesystem::copy_options::overwrite_existing);
            }
            if (life == std::string("with one of an older spelling")) QVERIFY(becomes_older(index));
            WaitedLog log(file, options());
            QVERIFY(log.ok());
            log.log().index_payments();
            QVERIFY2(log.log().catch_up_search(20'000), life);
            ask(log);
            if (QTest::currentTestFailed()) qWarning("%s", life);
        }
    }

    // And however often it stops, there is one unfinished part.
    void after_an_orderly_stop_nothing_is_read_again() {
        const std::string file = path("kept.db");
        std::uint64_t lsn = 0, first = 1;
        for (const std::uint64_t last : {payments / 3, payments / 2, payments}) {
            WaitedLog log(file, options());
            log.log().index_payments();
            lsn = write(log, first, last, lsn);
            QVERIFY(lsn != 0 && log.log().catch_up_search(20'000));
            log.log().close();
            const auto kept = storage::SearchFile::open(storage::search_file_of(file));
            QVERIFY(kept.ok());
            QCOMPARE(kept->indexed().lsn, lsn);
            QCOMPARE(kept->next_part(), static_cast<std::int64_t>((last + payments_of_part - 1) / payments_of_part));
            first = last + 1;
        }
        WaitedLog log(file, options());
        log.log().index_payments();
        QVERIFY(log.log().catch_up_search(20'000));
        ask(log);
    }

    // Of a part that is not full yet, a quarter at most is in memory alone.
    void after_a_crash_little_is_read_again() {
        const std::string file = path("killed.db");
        constexpr std::uint64_t records_of_payment = 2;
        std::uint64_t lsn = 0, first = 1;
        for (const std::uint64_t last : {payments_of_part - 10, payments_of_part + 70, payments}) {
            WaitedLog log(file, options());
            log.log().index_payments();
            for (; first <= last; first += 10) {
                lsn = write(log, first, std::min(first + 9, last), lsn);
                QVERIFY(lsn != 0 && log.log().catch_up_search(20'000));
            }
            log.log().abandon();
            const auto kept = storage::SearchFile::open(storage::search_file_of(file));
            QVERIFY(kept.ok());
            QVERIFY2(lsn - kept->indexed().lsn <= records_of_payment * (payments_of_part / 4 + 10),
                     qPrintable(QString::number(lsn - kept->indexed().lsn)));
        }
        WaitedLog log(file, options());
        log.log().index_payments();
        QVERIFY(log.log().catch_up_search(20'000));
        ask(log);
    }

    void a_file_that_is_damaged_in_its_middle_is_made_anew() {
        const std::string file = path("hurt.db"), index = storage::search_file_of(file);
        {
            WaitedLog log(file, options());
            log.log().index_payments();
            QVERIFY(write(log, 1, payments, 0) != 0 && log.log().catch_up_search(20'000));
            log.log().close();
        }
        const auto size = std::filesystem::file_size(index);
        QVERIFY(size > 40'000);
        std::fstream bytes(index, std::ios::in | std::ios::out | std::ios::binary);
        for (std::uintmax_t at = 20'480; at + 4096 <= size; at += 4096)
            bytes.seekp(static_cast<std::streamoff>(at)).write("\xff\xff\xff\xff\xff\xff\xff\xff", 8);
        bytes.close();
        WaitedLog log(file, options());
        log.log().index_payments();
        QTRY_VERIFY_WITH_TIMEOUT(log.log().catch_up_search(1000) && finds(log, text("INV-2026-10017"), {17}), 30'000);
        ask(log);
    }

    // The records stay, so whoever asks can look at those that may fit.
    void payments_that_are_too_old_for_the_index_may_all_fit() {
        const std::string file = path("old.db"), whole = xid_of_payment(17).text();
        const SearchTerms xid{.op = Op::xid, .text = whole.substr(0, 4), .tail = whole.substr(whole.size() - 8)};
        storage::LogOptions kept = options();
        kept.searched_for_ns = 390'000'000'000;  // a record a second, two records a payment
        const auto newest = [](const std::vector<std::uint64_t>& all) { return all.empty() ? 0 : all.front(); };
        for (const bool again : {false, true}) {
            WaitedLog log(file, kept);
            QVERIFY(log.ok());
            log.log().index_payments();
            if (!again) QVERIFY(write(log, 1, payments, 0) != 0);
            QVERIFY(log.log().catch_up_search(20'000));
            QVERIFY(finds(log, text("INV-2026-10444"), those([](auto n) { return n == 444 || n <= 200; })));
            QVERIFY(finds(log, xid, {17}));
            QVERIFY(finds(log, {}, those([](auto) { return true; })));
            QCOMPARE(newest(found(log, text("nobody ever wrote this"))), std::uint64_t{200});
            log.log().close();
        }
        // Whoever wants all of them indexed again takes the setting away.
        WaitedLog log(file, options());
        log.log().index_payments();
        QTRY_VERIFY_WITH_TIMEOUT(log.log().catch_up_search(1000) && finds(log, text("INV-2026-10017"), {17}), 30'000);
        ask(log);
    }

    void the_newest_come_first_page_by_page() {
        WaitedLog log(path("pages.db"), options());
        log.log().index_payments();
        QVERIFY(write(log, 1, payments, 0) != 0 && log.log().catch_up_search(20'000));
        std::vector<std::uint64_t> reported;
        base::Xid below;
        do {
            const auto page = log.log().search(text("hafenbank"), below, 70);
            QVERIFY(page.ok() && page->complete && page->xids.size() <= 70);
            for (const auto number : numbers(*page)) reported.push_back(number);
            below = page->more_below;
        } while (!below.empty());
        QCOMPARE(reported, those([](auto) { return true; }));
    }

    // Whoever has turned many pages: else each would cost more than the one before.
    void a_page_far_down_reads_no_newer_part_again() {
        WaitedLog log(path("deep.db"), options());
        log.log().index_payments();
        QVERIFY(write(log, 1, payments, 0) != 0 && log.log().catch_up_search(20'000));
        constexpr std::size_t page = 300;
        const auto first = log.log().search(text("hafenbank"), {}, page);
        QVERIFY(first.ok() && first->xids.size() == page);
        QVERIFY(spoil_newest_part(storage::search_file_of(path("deep.db"))));
        const auto next = log.log().search(text("hafenbank"), first->more_below, page);
        QVERIFY2(next.ok(), next.ok() ? "" : next.error().message.c_str());
        QCOMPARE(numbers(*next), those([](auto number) { return number <= payments - page; }));
    }

    void a_search_that_is_given_up_ends_at_once_and_can_go_on() {
        WaitedLog log(path("stop.db"), options());
        log.log().index_payments();
        QVERIFY(write(log, 1, payments, 0) != 0 && log.log().catch_up_search(20'000));
        const auto first = log.log().search(text("INV-2026-10003"), {}, 10, [] { return true; });
        QVERIFY(first.ok() && !first->more_below.empty() && first->more_below.counter > payments_of_part);
        const auto rest = log.log().search(text("INV-2026-10003"), first->more_below, 10);
        QVERIFY(rest.ok() && rest->xids.back().counter == 3);
    }

    void what_is_not_indexed_yet_is_said() {
        const std::string file = path("behind.db");
        {
            WaitedLog log(file, options());
            QVERIFY(write(log, 1, payments, 0) != 0);
        }
        WaitedLog log(file, options());
        log.log().index_payments();  // it waits until the cluster is up
        const auto early = log.log().search(text("INV-2026-10003"), {}, 10);
        QVERIFY(early.ok() && (early->complete || early->indexed_hlc != 0));
        QVERIFY(log.log().catch_up_search(20'000));  // unless somebody asks
        const auto late = log.log().search(text("INV-2026-10003"), {}, 10);
        QVERIFY(late->complete && late->indexed_hlc == 0);
        QVERIFY(late->xids.back().counter == 3);
    }

    void times_narrow_a_search() {
        WaitedLog log(path("times.db"), options());
        log.log().index_payments();
        QVERIFY(write(log, 1, payments, 0) != 0 && log.log().catch_up_search(20'000));
        const std::int64_t at = record(2 * 250 - 2, events::RecordKind::begin, 250)->hlc;
        const auto some = found(log, {.op = Op::begun, .from_ns = at, .until_ns = at});
        QVERIFY(std::find(some.begin(), some.end(), 250) != some.end() && some.size() <= payments_of_part);
        QVERIFY(found(log, {.op = Op::begun, .from_ns = 1, .until_ns = 2}).empty());
    }
};

INDOUBT_TEST(SearchIndexTest);
#include "search_index_test.moc"
