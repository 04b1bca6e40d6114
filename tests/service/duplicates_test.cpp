// SPDX-License-Identifier: GPL-3.0-or-later
// The rule for repeated payments, clause by clause. Today is the 20th of December 2026.
#include "service/payments/duplicates.h"

#include <QElapsedTimer>

#include "events/record.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::operators;

namespace {

const events::Day today = *events::day_of("2026-12-20");

struct Said {
    std::string id = "E-1", instruction, date = "2026-12-18", reference = "Invoice 17", message = "M-1", key;
    std::string payee = "LU479990000000990002", payee_bic;
    std::int64_t minor = 10000;
};

events::Payment payment(const Said& said) {
    events::Payment payment;
    payment.idempotency_key = said.key.empty() ? "key " + said.id + said.instruction + said.date + said.reference + said.message : said.key;
    payment.refs.end_to_end_id = said.id;
    payment.refs.instruction_id = said.instruction;
    payment.refs.reference = said.reference;
    payment.refs.message_id = said.message;
    payment.refs.file = "batch.csv";
    payment.debtor = {"Werft", "DE24900000010000990001", ""};
    payment.creditor = {"Velo", said.payee, said.payee_bic};
    payment.amount = {said.minor, base::Currency::of("EUR")};
    payment.execution_date = said.date;
    return payment;
}

events::Likeness row(const Said& said) { return events::likeness_of(payment(said)); }

events::EarlierPayment paid(const Said& said, const char* on = "2026-12-18") {
    events::EarlierPayment paid;
    paid.like = events::likeness_of(payment(said));
    paid.paid = *events::day_of(on);
    return paid;
}

// A payment as stored by a version that did not record execution dates.
events::EarlierPayment paid_by_older(Said said, const char* on, const char* key = "import-00000000000000000000000000000001") {
    said.date.clear();
    said.key = key;
    return paid(said, on);
}

// A scheduled payment that never began.
events::EarlierPayment in_vain(const Said& said, events::ParkedEnd end, std::string_view text = "") {
    events::EarlierPayment waited = paid(said, said.date.c_str());
    auto over = std::make_shared<events::Record>();
    over->kind = events::RecordKind::scheduled_over;
    over->text = base::verbatim(text);
    if (end == events::ParkedEnd::refused) over->outcome = events::Outcome::abort;
    over->parking = std::make_shared<const events::Parking>(events::Parking{"dated", said.date, end, {}});
    waited.over = std::move(over);
    return waited;
}

// One letter a row: Paid before, Suspected, Tried before, New.
QString judged(const std::vector<events::Likeness>& rows, const std::vector<events::EarlierPayment>& made) {
    RepeatedFiles repeats;
    QString text;
    std::vector<std::size_t> used;
    for (const Verdict& verdict : find_duplicates(rows, made, today, repeats)) {
        text += verdict.cancelled != Verdict().cancelled        ? 'C'
                : verdict.repeat == DuplicateKind::paid_before  ? 'P'
                : verdict.repeat == DuplicateKind::suspected    ? 'S'
                : verdict.repeat == DuplicateKind::tried_before ? 'T'
                                                                : 'N';
        if (verdict.repeat == DuplicateKind::none) continue;
        if (std::find(used.begin(), used.end(), verdict.earlier) != used.end()) return "one payment answers for two rows";
        used.push_back(verdict.earlier);
    }
    return text;
}

}  // namespace

class DuplicatesTest : public QObject {
    Q_OBJECT
  private slots:
    void one_row_is_compared_with_one_payment_data() {
        QTest::addColumn<QString>("expected");
        QTest::addColumn<int>("at");
        const auto add = [](const char* name, const char* expected, const Said& row, events::EarlierPayment made) {
            QTest::newRow(name) << expected << static_cast<int>(s_rows.size());
            s_rows.push_back({events::likeness_of(payment(row)), std::move(made)});
        };
        const Said said;
        const auto but = [&](auto change) {
            Said other = said;
            change(other);
            return other;
        };
        const auto dated = [&](const char* date) { return but([&](Said& s) { s.date = date, s.message = "M-2"; }); };
        add("the same again, in another file", "P", but([](Said& s) { s.message = "M-2"; }), paid(said));
        add("the same, its reference corrected", "P", but([](Said& s) { s.reference = "Invoice 71", s.message = "M-2"; }), paid(said));
        add("the same after a year", "P", dated("2025-12-18"), paid(dated("2025-12-18"), "2025-12-18"));
        add("another amount", "N", but([](Said& s) { s.minor = 10001; }), paid(said));
        add("another account", "N", but([](Said& s) { s.payee = "LU289990000000471200"; }), paid(said));
        add("the account in groups", "P", but([](Said& s) { s.payee = "LU47 9990 0000 0099 0002"; }), paid(said));
        add("the account copied from a banking app", "P", but([](Said& s) { s.payee = "lu47\u00a09990\u00a00000\u00a00099\u00a00002"; }),
            paid(said));

        add("a date five days later", "S", dated("2026-12-23"), paid(said));
        add("a date six days later: the next one", "N", dated("2026-12-24"), paid(said));
        add("a date five days earlier", "S", dated("2026-12-13"), paid(said));
        add("a date six days earlier", "N", dated("2026-12-12"), paid(said));
        add("next month's wages", "N", dated("2026-12-18"), paid(dated("2026-11-18"), "2026-11-18"));
        add("next month's wages, both paid today", "N", dated("2026-12-18"), paid(dated("2026-11-18"), "2026-12-20"));

        add("no date now, paid five days ago", "P", dated(""), paid(dated("2026-12-15"), "2026-12-15"));
        add("no date now, paid six days ago", "S", dated(""), paid(dated("2026-12-14"), "2026-12-14"));
        add("no date then, paid five days ago", "P", dated("2026-12-20"), paid(dated(""), "2026-12-15"));
        add("no date then, paid last month", "S", dated("2026-12-20"), paid(dated(""), "2026-11-20"));
        add("no dates, paid today", "P", dated(""), paid(dated(""), "2026-12-20"));
        const Said undated = but([](Said& s) { s.date.clear(); });
        add("no dates, paid last year", "S", dated(""), paid(undated, "2025-12-20"));
        add("no dates, paid last year: the same file", "P", undated, paid(undated, "2025-12-20"));

        const auto instructed = [&](const char* instruction) {
            return but([&](Said& s) { s.instruction = instruction, s.message = "M-2"; });
        };
        add("written anew with another instruction id", "S", instructed("I-2"), paid(but([](Said& s) { s.instruction = "I-1"; })));
        add("the same, six days apart", "N", but([](Said& s) { s.instruction = "I-2", s.message = "M-2", s.date = "2026-12-24"; }),
            paid(instructed("I-1")));
        const auto other = [&](const char* reference, const char* message) {
            return but([&](Said& s) { s.id = "E-2", s.reference = reference, s.message = message; });
        };
        add("other ids, the same reference", "S", other("Invoice 17", "M-2"), paid(said));
        add("other ids, another reference", "N", other("Invoice 18", "M-2"), paid(said));
        add("other ids, another reference, the same message id", "S", other("Invoice 18", "M-1"), paid(said));
        add("other ids, no references", "N", other("", "M-2"), paid(but([](Said& s) { s.reference.clear(); })));
        add("another instruction id, no references", "S",
            but([](Said& s) { s.instruction = "I-2", s.reference.clear(), s.message = "M-2"; }),
            paid(but([](Said& s) { s.instruction = "I-1", s.reference.clear(); })));
        add("another instruction id, the reference was not read then", "S", instructed("I-2"),
            paid(but([](Said& s) { s.instruction = "I-1", s.reference.clear(); })));

        const auto nameless = [&](const char* reference) {
            return but([&](Said& s) { s.id = "NOTPROVIDED", s.reference = reference, s.message = "M-2"; });
        };
        const auto nameless_then = but([](Said& s) { s.id = "NOTPROVIDED"; });
        add("NOTPROVIDED is no id: another invoice", "N", nameless("Invoice 18"), paid(nameless_then));
        add("NOTPROVIDED is no id: the same invoice", "S", nameless("Invoice 17"), paid(nameless_then));
        add("neither ids nor references", "S", nameless(""), paid(but([](Said& s) { s.id = "NOTPROVIDED", s.reference.clear(); })));
        add("NOTPROVIDED and none are the same beside an instruction id", "P",
            but([](Said& s) { s.id = "NOTPROVIDED", s.instruction = "I-1"; }),
            paid(but([](Said& s) { s.id.clear(), s.instruction = "I-1"; })));

        add("before dates were stored: dated on that day", "P", dated("2026-12-18"), paid_by_older(said, "2026-12-18"));
        add("before dates were stored: dated earlier", "S", dated("2026-12-18"), paid_by_older(said, "2026-12-20"));
        add("before dates were stored: dated a year earlier", "S", dated("2025-12-18"), paid_by_older(said, "2026-12-20"));
        add("before dates were stored: next month", "N", dated("2026-12-18"), paid_by_older(said, "2026-11-18"));
        add("before dates were stored: no date now", "P", dated(""), paid_by_older(said, "2026-12-18"));
        add("before dates were stored: no date now, paid long ago", "S", dated(""), paid_by_older(said, "2026-11-18"));
        const auto same_row = [&](const char* date) {
            return but([&](Said& s) { s.date = date, s.key = events::dated_key("import-00000000000000000000000000000001", date); });
        };
        add("before dates were stored: the same file again", "P", same_row("2026-12-10"), paid_by_older(said, "2026-12-20"));
        add("before dates were stored: the same file without dates again", "P", same_row(""), paid_by_older(said, "2026-01-20"));
        add("before dates were stored: next month's file with the same message id", "N", same_row("2026-12-20"),
            paid_by_older(said, "2026-11-20"));

        const auto nameless_row = [&](const char* reference) {
            Said row = same_row("2026-12-18");
            row.id = "NOTPROVIDED", row.reference = reference;
            return row;
        };
        const Said nameless_before = but([](Said&s) { s.id = "NOTPROVIDED"; }),
                   unread = but([](Said&s) { s.id = "NOTPROVIDED", s.reference.clear(); });
        add("before dates were stored: the same file without ids again", "P", nameless_row("Invoice 17"),
            paid_by_older(nameless_before, "2026-12-20"));
        add("before dates were stored: its reference was not read then", "P", nameless_row("Invoice 17"),
            paid_by_older(unread, "2026-12-20"));
        add("before dates were stored: its reference was read in part", "P", nameless_row("Invoice 17, customer 4711"),
            paid_by_older(nameless_before, "2026-12-20"));
        add("before dates were stored: an invoice whose number begins alike", "S", nameless_row("Invoice 171"),
            paid_by_older(nameless_before, "2026-12-20"));
        add("before dates were stored: another invoice at its place", "S", nameless_row("Invoice 18"),
            paid_by_older(nameless_before, "2026-12-20"));

        const auto undated_row = [&](const char* reference) {
            Said row = same_row("");
            row.id = "NOTPROVIDED", row.reference = reference;
            return row;
        };
        add("before apostrophes of spreadsheets were taken off", "P", undated_row("+1 for Ana"),
            paid_by_older(undated_row("'+1 for Ana"), "2026-01-20"));
        add("an apostrophe that belongs to a name", "N", undated_row("t Hoen"), paid_by_older(undated_row("'t Hoen"), "2026-01-20"));

        const auto of_digest = [&](const char* date, const char* message) {
            Said row = same_row(date);
            row.id = "NOTPROVIDED", row.message = message;
            return row;
        };
        add("the same file, its dates read the other way", "S", of_digest("2027-03-04", "csv-1"),
            paid(of_digest("2027-04-03", "csv-1"), "2027-04-03"));
        add("next month's file with a message id of its own", "N", of_digest("2027-03-04", "M-1"),
            paid(of_digest("2027-04-03", "M-1"), "2027-04-03"));

        const auto at_bank = [&](const char* bic) {
            return but([&](Said& s) { s.payee = "6222020200", s.payee_bic = bic, s.message = "M-2"; });
        };
        add("a number without its bank, then with it", "P", at_bank("BANKCNBJ"), paid(at_bank("")));
        add("one number at two banks", "N", at_bank("BANKCNBJ"), paid(at_bank("OTHRCNBJXXX")));
        add("one bank in two spellings", "P", at_bank("BANKCNBJ"), paid(at_bank("BANKCNBJXXX")));

        using events::ParkedEnd;
        add("withdrawn before its day", "C", said, in_vain(said, ParkedEnd::withdrawn));
        add("withdrawn, then in another file", "C", dated("2026-12-18"), in_vain(said, ParkedEnd::withdrawn));
        add("withdrawn, now with a date five days later", "C", dated("2026-12-23"), in_vain(said, ParkedEnd::withdrawn));
        add("withdrawn last month", "N", said, in_vain(dated("2026-11-18"), ParkedEnd::withdrawn));
        add("withdrawn, now with another amount", "N", but([](Said& s) { s.minor = 10001; }), in_vain(said, ParkedEnd::withdrawn));
        auto lost = in_vain(said, ParkedEnd::none);
        lost.over = events::end_after_loss(*lost.over, {});
        add("its withdrawal may be lost", "S", said, lost);
        add("refused on its day", "T", said, in_vain(said, ParkedEnd::refused, "insufficient funds"));
        add("it could not begin for ten days", "T", said, in_vain(said, ParkedEnd::expired));
        add("refused on its day, and now another date", "N", dated("2026-12-23"), in_vain(said, ParkedEnd::refused, "insufficient funds"));
    }
    void one_row_is_compared_with_one_payment() {
        QFETCH(QString, expected);
        QFETCH(int, at);
        const auto& [row, made] = s_rows[static_cast<std::size_t>(at)];
        QCOMPARE(judged({row}, {made}), expected);
        QCOMPARE(judged({row}, {}), QString("N"));
    }

    void a_payment_matches_only_one_row() {
        const Said one;
        QCOMPARE(judged({row(one), row(one)}, {paid(one)}), QString("PN"));
        QCOMPARE(judged({row(one), row(one), row(one)}, {paid(one), paid(one)}), QString("PPN"));
    }

    void a_withdrawn_payment_matches_only_rows_that_were_not_paid() {
        const Said one;
        QCOMPARE(judged({row(one)}, {in_vain(one, events::ParkedEnd::withdrawn), paid(one)}), QString("P"));
        QCOMPARE(judged({row(one), row(one)}, {in_vain(one, events::ParkedEnd::withdrawn), paid(one)}), QString("PC"));
        QCOMPARE(judged({row(one)}, {in_vain(one, events::ParkedEnd::refused), in_vain(one, events::ParkedEnd::withdrawn)}), QString("C"));
    }

    void exact_matches_come_first() {
        Said first, second;
        second.id = "E-2";
        // The first row would be suspected for its reference; the payment is the second row's.
        QCOMPARE(judged({row(first), row(second)}, {paid(second)}), QString("NP"));
        Said later = first;
        later.date = "2026-12-20";
        QCOMPARE(judged({row(later), row(first)}, {paid(first)}), QString("NP"));
    }

    void a_payment_that_names_no_bank_may_be_that_of_either() {
        const auto at_bank = [](const char* id, const char* bic) {
            Said said;
            said.id = id, said.payee = "0001234567", said.payee_bic = bic, said.message = "M " + said.id + bic, said.reference = id;
            return said;
        };
        const auto ann = at_bank("E-1", "CHASUS33"), bob = at_bank("E-2", "BOFAUS3N"), nobody = at_bank("E-1", "");
        QCOMPARE(judged({row(ann), row(bob)}, {paid(nobody)}), QString("SN"));
        QCOMPARE(judged({row(nobody)}, {paid(ann), paid(bob)}), QString("S"));
        QCOMPARE(judged({row(at_bank("E-1", "BOFAUS3N"))}, {paid(ann)}), QString("N"));
    }

    void the_same_row_of_the_same_file_comes_first_of_all() {
        Said first, second;
        first.key = "import-row-1", second.key = "import-row-2";
        RepeatedFiles repeats;
        const std::vector<events::EarlierPayment> made{paid(second), paid(first)};
        const auto verdicts = find_duplicates(std::vector{row(first), row(second)}, made, today, repeats);
        QCOMPARE(verdicts[0].earlier, std::size_t{1});
        QCOMPARE(verdicts[1].earlier, std::size_t{0});
    }

    void a_row_that_was_paid_before_makes_its_file_a_repeated_one() {
        Said known, other, earlier;
        known.minor = 500;
        other.id = "E-2", other.reference = "Invoice 18", other.message = "M-9";
        earlier.id = "E-3", earlier.reference = "Invoice 3";
        QCOMPARE(judged({row(other)}, {paid(earlier), paid(known)}), QString("N"));
        QCOMPARE(judged({row(other), row(known)}, {paid(earlier), paid(known)}), QString("SP"));
        // When rows arrive one by one, earlier findings about the file are kept.
        RepeatedFiles repeats;
        const std::vector<events::EarlierPayment> made{paid(earlier), paid(known)};
        QVERIFY(find_duplicates(std::vector{row(known)}, made, today, repeats)[0].repeat == DuplicateKind::paid_before);
        QVERIFY(repeats == RepeatedFiles{"M-1"});
        QVERIFY(find_duplicates(std::vector{row(other)}, made, today, repeats)[0].repeat == DuplicateKind::suspected);
    }

    void unpaid_rows_of_a_file_imported_again_are_not_duplicates_of_another_file() {
        const auto said = [](const char* id, const char* message, std::int64_t minor) {
            Said one;
            one.id = one.reference = id, one.message = message, one.minor = minor;
            return one;
        };
        const Said monday = said("MON-1", "MONDAY", 10000), done = said("TUE-1", "TUESDAY", 500), failed = said("TUE-2", "TUESDAY", 10000);
        QCOMPARE(judged({row(done), row(failed)}, {paid(monday)}), QString("NN"));
        QCOMPARE(judged({row(done), row(failed)}, {paid(monday), paid(done)}), QString("PN"));
    }

    void a_suspicion_alone_makes_no_repeated_file() {
        Said suspect, other, earlier, then;
        suspect.date = "2026-12-20", suspect.minor = then.minor = 500, suspect.message = other.message = "M-9";
        other.id = "E-2", other.reference = "Invoice 18";
        earlier.id = "E-3", earlier.reference = "Invoice 3";
        QCOMPARE(judged({row(other), row(suspect)}, {paid(earlier), paid(then)}), QString("NS"));
    }

    void every_suspicion_says_why() {
        Said later;
        later.date = "2026-12-20";
        RepeatedFiles repeats;
        const auto verdict = find_duplicates(std::vector{row(later)}, std::vector{paid(Said{})}, today, repeats).front();
        QVERIFY(verdict.repeat == DuplicateKind::suspected &&
                std::string_view(verdict.why).find("execution date") != std::string_view::npos);
    }

    // Many payments of one amount between the same accounts, as in a test or a wallet. Comparing all pairs would take ten billion steps.
    void a_hundred_thousand_equal_rows_are_judged_at_once() {
        constexpr std::size_t count = 100'000;
        Said late;
        late.date = "2026-12-16";
        const std::vector<events::Likeness> rows(count, row(Said{}));
        std::vector<events::EarlierPayment> made(count / 2, paid(Said{}));
        made.resize(count - 1, paid(late));
        const QElapsedTimer timer = [] {
            QElapsedTimer started;
            started.start();
            return started;
        }();
        RepeatedFiles repeats;
        const auto verdicts = find_duplicates(rows, made, today, repeats);
        qInfo("%lld ms for %zu equal rows", static_cast<long long>(timer.elapsed()), count);
        const auto of = [&](DuplicateKind repeat) {
            return std::count_if(verdicts.begin(), verdicts.end(), [&](const Verdict& v) { return v.repeat == repeat; });
        };
        QCOMPARE(of(DuplicateKind::paid_before), std::ptrdiff_t{count / 2});
        QCOMPARE(of(DuplicateKind::suspected), std::ptrdiff_t{count / 2 - 1});
        QCOMPARE(of(DuplicateKind::none), std::ptrdiff_t{1});
    }

    void an_older_importer_sent_the_date_in_its_own_format() {
        events::Payment old = payment({});
        old.execution_date.clear();
        old.idempotency_key = "import-0123456789abcdef0123456789abcdef";
        QVERIFY(events::comes_from_file(old) && events::made_before_dates(old.idempotency_key));
        QCOMPARE(events::with_date(old).idempotency_key, old.idempotency_key + "-undated");
        old.remark = "execution date 2010-11-25 is past: paid today";
        QCOMPARE(events::with_date(old).execution_date, std::string("2010-11-25"));
        QCOMPARE(events::with_date(old).idempotency_key, old.idempotency_key + "-2010-11-25");
        old.remark.clear();
        old.due_at_ns = std::int64_t{today} * 86'400 * 1'000'000'000 + std::int64_t{11} * 3600 * 1'000'000'000;
        QCOMPARE(events::with_date(old).execution_date, std::string("2026-12-20"));
        const events::Payment dated = events::with_date(old);
        QVERIFY(events::with_date(dated) == dated && !events::made_before_dates(dated.idempotency_key));
        QCOMPARE(std::string(events::row_of(dated.idempotency_key)), old.idempotency_key);
        events::Payment nameless = old, other = old;
        nameless.refs.end_to_end_id = other.refs.end_to_end_id = "NOTPROVIDED";
        other.refs.reference = "Invoice 18";
        QVERIFY(events::with_date(nameless).idempotency_key != events::with_date(other).idempotency_key);
        old.idempotency_key = "INV-2050", old.refs.file.clear();
        QVERIFY(!events::comes_from_file(old) && events::with_date(old) == old);
    }

  private:
    static inline std::vector<std::pair<events::Likeness, events::EarlierPayment>> s_rows;
};

INDOUBT_TEST(DuplicatesTest);
#include "duplicates_test.moc"
