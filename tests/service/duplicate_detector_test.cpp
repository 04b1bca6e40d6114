// SPDX-License-Identifier: GPL-3.0-or-later
// The result of each row with concurrent imports, older clients and unavailable logs. The host only simulates payments.
#include <future>

#include "service/fake_host.h"
#include "service/payments/admission.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::operators;
using events::Outcome;

namespace {

// Its payments are decided when the test says so.
class Bank : public tests::FakeHost {
  public:
    Bank() { feed({tests::opened("A", "DE24900000010000990001"), tests::opened("C", "LU479990000000990002")}); }
    Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice>, ProgressCallback progress) override {
        std::lock_guard lock(m_mutex);
        Progress accepted;
        accepted.xid = {NodeId::of("T"), 1, ++m_count};
        progress(accepted);
        m_open.push_back({accepted.xid, std::move(payment), std::move(progress)});
        return base::Ok{};
    }
    Result<std::vector<events::EarlierPayment>> paid_like(NodeId payer, std::span<const events::Likeness>) override {
        std::lock_guard lock(m_mutex);
        if (payer == down) return base::unavailable("node B is down");
        return in_the_log;
    }
    // Decides in the order of submission. The log shows a payment once the branch has logged it, which may be later.
    void decide(Outcome outcome) {
        std::vector<Open> open;
        {
            std::lock_guard lock(m_mutex);
            open.swap(m_open);
        }
        for (auto& one : open) {
            Progress decided;
            decided.stage = Progress::Stage::applied;
            decided.xid = one.xid;
            decided.outcome = outcome;
            one.progress(decided);
        }
    }
    QString open() {
        std::lock_guard lock(m_mutex);
        QStringList ids;
        for (const auto& one : m_open) ids << QString::fromStdString(one.payment->refs.end_to_end_id);
        return ids.join(' ');
    }
    std::vector<events::EarlierPayment> in_the_log;
    NodeId down;

  private:
    struct Open {
        base::Xid xid;
        events::PaymentPtr payment;
        ProgressCallback progress;
    };
    std::mutex m_mutex;
    std::uint64_t m_count = 0;
    std::vector<Open> m_open;
};

events::PaymentPtr invoice(const std::string& id, const std::string& file = "first.csv", const char* payer = "A") {
    const base::Currency euro = base::Currency::of("EUR");
    auto payment = std::make_shared<events::Payment>();
    payment->refs.end_to_end_id = id;
    payment->refs.reference = "Invoice 17";
    payment->refs.file = payment->refs.message_id = file;
    payment->idempotency_key = file + id;
    payment->execution_date = "2023-11-14";  // the host's current date
    payment->debtor.account = "DE24900000010000990001";
    payment->creditor.account = "LU479990000000990002";
    payment->amount = {10000, euro};
    payment->legs = {{base::NodeId::of(payer), events::LegKind::debit, payment->debtor.account, payment->amount},
                     {base::NodeId::of("C"), events::LegKind::credit, payment->creditor.account, payment->amount}};
    return payment;
}

// A payment that waits for no invoice. The rows of one call are taken in order, so its submission proves that those before it were judged.
events::PaymentPtr barrier_payment() {
    auto payment = std::make_shared<events::Payment>(*invoice("BARRIER", "barrier.csv"));
    payment->amount.minor = 1;
    for (auto& leg : payment->legs) leg.amount = payment->amount;
    return payment;
}

events::EarlierPayment earlier(const events::PaymentPtr& payment, const Bank& bank, std::uint64_t counter, bool decided = true) {
    return {
        {base::NodeId::of("T"), 1, counter}, events::likeness_of(*payment), payment->refs.file, events::day_of_ns(bank.now_ns()), decided};
}

// The record with which a node logs that a payment is scheduled, or is no longer scheduled.
events::Event scheduled(const events::PaymentPtr& payment, events::ParkedEnd end = events::ParkedEnd::none) {
    auto record = std::make_shared<events::Record>();
    record->kind = end == events::ParkedEnd::none ? events::RecordKind::scheduled : events::RecordKind::scheduled_over;
    record->idempotency_key = payment->idempotency_key;
    if (end == events::ParkedEnd::none) record->payment = payment;
    record->low_water = 7;
    record->parking = std::make_shared<const events::Parking>(events::Parking{"dated", payment->execution_date, end, {}});
    if (end == events::ParkedEnd::withdrawn) {
        record->order = std::make_shared<const events::OperatorNote>(events::OperatorNote{"ana", "paid in cash", "", "", "", 0});
        record->text = record->order->reason;
        record->at_ns = std::int64_t{1'699'963'200} * 1'000'000'000;  // 2023-11-14, at noon
    }
    events::Event event;
    event.node = base::NodeId::of("T");
    event.lsn = end == events::ParkedEnd::none ? 7 : 8;
    event.kind = events::EventKind::append;
    event.payload = events::RecordPtr(std::move(record));
    return event;
}

// The records with which the payer's bank and the coordinator log the commit.
std::vector<events::Event> committed(const events::PaymentPtr& payment) {
    std::vector<events::Event> written;
    for (const bool coordinator : {false, true}) {
        auto record = std::make_shared<events::Record>();
        record->kind = coordinator ? events::RecordKind::decision : events::RecordKind::prepared;
        record->coordinator = coordinator;
        record->xid = {base::NodeId::of("T"), 1, 700};
        if (coordinator) record->outcome = Outcome::commit;
        if (!coordinator) record->payment = payment;
        events::Event event;
        event.node = base::NodeId::of(coordinator ? "T" : "A");
        event.xid = record->xid;
        event.lsn = 20;
        event.kind = events::EventKind::append;
        event.payload = events::RecordPtr(std::move(record));
        written.push_back(std::move(event));
    }
    return written;
}

struct FileRow {
    PaymentRequest request;
    ProgressCallback progress;
};
using Rows = std::vector<FileRow>;  // in braces, for arguments are evaluated in any order

// The result of each row, in order, as one word each.
class ProgressLog {
  public:
    FileRow row(const events::PaymentPtr& payment, bool allow = false) {
        const std::lock_guard adding(m_shared->mutex);
        const qsizetype place = m_shared->words.size();
        m_shared->words.push_back("-");
        return {{.payment = *payment, .allow_duplicate = allow}, [shared = m_shared, place](const Progress& progress) {
                    std::lock_guard lock(shared->mutex);
                    if (progress.stage == Progress::Stage::accepted) return;
                    shared->text = QString::fromStdString(progress.text);
                    shared->words[place] = progress.stage == Progress::Stage::failed                  ? "failed"
                                           : progress.duplicate                                       ? "before"
                                           : progress.refusal == events::Refusal::suspected_duplicate ? "suspected"
                                           : progress.outcome == Outcome::commit                      ? "paid"
                                           : progress.outcome == Outcome::abort                       ? "aborted"
                                                                                                      : "new";
                }};
    }
    QString words() {
        std::lock_guard lock(m_shared->mutex);
        return m_shared->words.join(' ');
    }
    QString text() {  // of the newest answer
        std::lock_guard lock(m_shared->mutex);
        return m_shared->text;
    }

  private:
    struct Shared {  // An undecided row is answered when its host is destroyed.
        std::mutex mutex;
        QStringList words;
        QString text;
    };
    const std::shared_ptr<Shared> m_shared = std::make_shared<Shared>();
};

// Each import is a session of payment admission.
class Imports {
  public:
    using Import = std::shared_ptr<PaymentAdmission::Session>;
    explicit Imports(Bank& bank) : m_admission(bank) {}

    Import begin() { return std::make_shared<PaymentAdmission::Session>(m_admission); }
    void compare(const Import& import, Rows file) {
        for (FileRow& row : file) import->preview(std::move(row.request), std::move(row.progress));
        import->end_preview();
    }
    void pay(const Import& import, Rows rows) {
        for (FileRow& row : rows) import->submit(std::move(row.request), std::move(row.progress));
        import->flush();
    }
    void stop() { m_admission.stop(); }

  private:
    PaymentAdmission m_admission;
};

}  // namespace

class DuplicateDetectorTest : public QObject {
    Q_OBJECT
  private slots:
    void a_whole_file_is_checked_before_any_of_it_is_paid() {
        Bank bank;
        Imports imports(bank);
        bank.in_the_log = {earlier(invoice("E-2"), bank, 900)};
        const auto import = imports.begin();
        ProgressLog compared, paid;
        imports.compare(import, Rows{compared.row(invoice("E-1", "second.csv")), compared.row(invoice("E-2", "second.csv"))});
        QTRY_COMPARE(compared.words(), QString("new before"));
        QCOMPARE(bank.open(), QString());
        imports.pay(import, Rows{paid.row(invoice("E-1", "second.csv")), paid.row(invoice("E-2", "second.csv"))});
        QTRY_COMPARE(bank.open(), QString("E-1"));  // although the other was submitted too
        bank.decide(Outcome::commit);
        QTRY_COMPARE(paid.words(), QString("paid before"));
        imports.stop();
    }

    void a_scheduled_payment_is_not_accepted_twice() {
        Bank bank;
        Imports imports(bank);
        const auto due_soon = [](const std::string& id, const std::string& file) {
            auto payment = std::make_shared<events::Payment>(*invoice(id, file));
            payment->execution_date = "2023-11-17";
            return events::PaymentPtr(std::move(payment));
        };
        bank.feed({scheduled(due_soon("E-1", "first.csv")), scheduled(due_soon("E-2", "first.csv"))});
        ProgressLog delivered;
        imports.compare(imports.begin(),
                        Rows{delivered.row(due_soon("E-1", "corrected.csv")), delivered.row(due_soon("E-9", "corrected.csv"))});
        QTRY_COMPARE(delivered.words(), QString("before suspected"));
        QCOMPARE(bank.open(), QString());
        imports.stop();
    }

    void allowing_duplicates_does_not_pay_a_cancelled_row() {
        Bank bank;
        Imports imports(bank);
        const auto rent = [](const std::string& file) {
            auto payment = std::make_shared<events::Payment>(*invoice("E-1", file));
            payment->execution_date = "2023-11-17";
            return events::PaymentPtr(std::move(payment));
        };
        bank.feed({scheduled(rent("first.csv")), scheduled(rent("first.csv"), events::ParkedEnd::withdrawn)});
        for (const char* file : {"first.csv", "corrected.csv"}) {
            ProgressLog compared, paid;
            const auto import = imports.begin();
            imports.compare(import, Rows{compared.row(rent(file))});
            QTRY_COMPARE(compared.words(), QString("aborted"));
            QVERIFY2(compared.text().contains("cancelled by ana on 2023-11-14: paid in cash"), qPrintable(compared.text()));
            imports.pay(import, Rows{paid.row(rent(file))});
            QTRY_COMPARE(paid.words(), QString("aborted"));
            ProgressLog older;  // a client that sends no file to compare
            imports.pay(imports.begin(), Rows{older.row(rent(file))});
            QTRY_COMPARE(older.words(), QString("aborted"));
            QCOMPARE(bank.open(), QString());
        }
        ProgressLog delivered;  // today, three days before the execution date of the withdrawn payment
        imports.pay(imports.begin(), Rows{delivered.row(invoice("E-1"))});
        QTRY_COMPARE(delivered.words(), QString("aborted"));
        imports.pay(imports.begin(), Rows{delivered.row(invoice("E-1"), true)});
        QTRY_COMPARE(delivered.words(), QString("aborted aborted"));
        QCOMPARE(bank.open(), QString());
        imports.stop();
    }

    // A corrected list is imported again. The row is paid, although the payment that it corrects was paid too.
    void a_corrected_amount_reports_the_earlier_payment() {
        Bank bank;
        Imports imports(bank);
        const auto of = [](const char* reference, std::int64_t minor, const char* day, const char* file) {
            auto payment = std::make_shared<events::Payment>(*invoice(std::string(reference) + std::to_string(minor), file));
            payment->refs.reference = reference;
            payment->amount.minor = payment->legs[0].amount.minor = payment->legs[1].amount.minor = minor;
            payment->execution_date = day;
            return events::PaymentPtr(std::move(payment));
        };
        const auto invoice_then = of("Invoice 17", 7500, "2023-11-14", "first.csv"),
                   rent_then = of("Rent", 20000, "2023-11-28", "first.csv");
        bank.feed(committed(invoice_then));
        bank.feed({scheduled(rent_then)});
        bank.in_the_log = {earlier(invoice_then, bank, 700)};
        const auto delivered = [&](const std::vector<events::PaymentPtr>& file) {
            ProgressLog answers;
            Rows rows;
            for (auto& payment : file) rows.push_back(answers.row(payment));
            imports.compare(imports.begin(), std::move(rows));
            while (answers.words().contains('-')) QTest::qWait(1);
            return answers.words() + ": " + answers.text();
        };
        for (const auto& row : {of("Invoice 17", 5700, "2023-11-14", "corrected.csv"), of("Rent", 21000, "2023-11-28", "corrected.csv")}) {
            const QString answer = delivered({row});
            QVERIFY2(answer.startsWith("suspected: ") && answer.contains("from first.csv") && answer.endsWith("with another amount"),
                     qPrintable(answer));
        }
        QCOMPARE(delivered({of("Invoice 18", 5700, "2023-11-14", "corrected.csv")}), QString("new: "));
        // The earlier payment belongs to another row, so it is not replaced.
        QCOMPARE(delivered({of("Invoice 17", 7500, "2023-11-14", "longer.csv"), of("Invoice 17", 5700, "2023-11-14", "longer.csv")}),
                 QString("before new: "));
        imports.stop();
    }

    void rows_of_an_older_client_are_judged_as_they_come() {
        Bank bank;
        Imports imports(bank);
        bank.in_the_log = {earlier(invoice("E-1"), bank, 900)};
        const auto import = imports.begin();
        ProgressLog delivered;
        imports.pay(import, Rows{delivered.row(invoice("E-1", "second.csv"))});
        QTRY_COMPARE(delivered.words(), QString("before"));
        imports.pay(import, Rows{delivered.row(invoice("E-2", "second.csv"))});  // the earlier payment has already matched a row
        QTRY_COMPARE(bank.open(), QString("E-2"));
        // the import's own payments do not count as duplicates
        imports.pay(import, Rows{delivered.row(invoice("E-3", "second.csv"))});
        QTRY_COMPARE(bank.open(), QString("E-2 E-3"));
        bank.decide(Outcome::commit);
        QTRY_COMPARE(delivered.words(), QString("before paid paid"));
        imports.stop();
    }

    // Guarantee: A suspected duplicate is paid only if you confirm it.
    void a_suspected_duplicate_is_paid_only_where_it_is_allowed() {
        Bank bank;
        Imports imports(bank);
        bank.in_the_log = {earlier(invoice("E-1"), bank, 900)};
        ProgressLog delivered;
        imports.pay(imports.begin(), Rows{delivered.row(invoice("E-9", "second.csv"))});
        QTRY_COMPARE(delivered.words(), QString("suspected"));
        imports.pay(imports.begin(), Rows{delivered.row(invoice("E-9", "second.csv"), true)});
        QTRY_COMPARE(bank.open(), QString("E-9"));
        imports.pay(imports.begin(), Rows{delivered.row(invoice("E-1", "third.csv"),
                                                        true)});  // it waits for the payment in progress, and is then not suspected
        bank.decide(Outcome::commit);
        QTRY_COMPARE(delivered.words(), QString("suspected paid before"));
        imports.stop();
    }

    // Both imports are checked before either has paid anything.
    void of_two_imports_of_the_same_at_once_one_pays_data() {
        QTest::addColumn<bool>("commits");
        QTest::addColumn<QString>("second");
        QTest::newRow("the first is paid") << true << "before";
        QTest::newRow("the first is refused") << false << "paid";
    }
    void of_two_imports_of_the_same_at_once_one_pays() {
        QFETCH(bool, commits);
        QFETCH(QString, second);
        Bank bank;
        Imports imports(bank);
        const auto one = imports.begin(), other = imports.begin();
        ProgressLog compared, first, then, barrier;
        imports.compare(one, Rows{compared.row(invoice("E-1"))});
        imports.compare(other, Rows{compared.row(invoice("E-1", "corrected.csv"))});
        QTRY_COMPARE(compared.words(), QString("new new"));
        imports.pay(one, Rows{first.row(invoice("E-1"))});
        QTRY_COMPARE(bank.open(), QString("E-1"));
        imports.pay(other, Rows{then.row(invoice("E-1", "corrected.csv")), barrier.row(barrier_payment())});
        QTRY_COMPARE(bank.open(), QString("E-1 BARRIER"));
        bank.decide(commits ? Outcome::commit : Outcome::abort);
        if (!commits) QTRY_COMPARE(bank.open(), QString("E-1"));
        bank.decide(Outcome::commit);
        QTRY_COMPARE(first.words() + ' ' + then.words(), QString(commits ? "paid " : "aborted ") + second);
        imports.stop();
    }

    void two_imports_with_equal_rows_pay_each_its_own() {
        Bank bank;
        Imports imports(bank);
        const auto one = imports.begin(), other = imports.begin();
        ProgressLog first, then;
        std::vector<FileRow> rows;
        for (int i = 0; i < 100; ++i) rows.push_back(first.row(invoice("E-" + std::to_string(i))));
        imports.pay(one, std::exchange(rows, {}));
        for (int i = 0; i < 100; ++i) rows.push_back(then.row(invoice("E-" + std::to_string(i + 50), "corrected.csv")));
        QTRY_COMPARE(bank.open().split(' ').size(), 100);
        imports.pay(other, std::move(rows));
        bank.decide(Outcome::commit);
        // Half of the rows belong to the first import. The others have the same reference, in a file that repeats it.
        QTRY_COMPARE(then.words().count("before") + then.words().count("suspected"), 100);
        QCOMPARE(then.words().count("before"), 50);
        imports.stop();
    }

    void nothing_is_paid_from_accounts_whose_log_is_unavailable() {
        Bank bank;
        Imports imports(bank);
        bank.down = base::NodeId::of("B");
        const auto import = imports.begin();
        ProgressLog compared, paid;
        imports.compare(import, Rows{compared.row(invoice("E-1")), compared.row(invoice("E-2", "first.csv", "B"))});
        QTRY_COMPARE(compared.words(), QString("new failed"));
        imports.pay(import, Rows{paid.row(invoice("E-1")), paid.row(invoice("E-2", "first.csv", "B"))});
        QTRY_COMPARE(paid.words(), QString("- failed"));
        QCOMPARE(bank.open(), QString("E-1"));
        imports.stop();
    }

    void an_undecided_payment_is_neither_repeated_nor_reported_as_paid() {
        Bank bank;
        Imports imports(bank);
        bank.in_the_log = {earlier(invoice("E-1"), bank, 900, false)};
        ProgressLog delivered;
        imports.pay(imports.begin(), Rows{delivered.row(invoice("E-1", "second.csv"), true)});
        QTRY_COMPARE_WITH_TIMEOUT(delivered.words(), QString("failed"), 10'000);
        QCOMPARE(bank.open(), QString());
        imports.stop();
    }

    void nothing_more_is_paid_after_the_client_has_left() {
        Bank bank;
        Imports imports(bank);
        const auto one = imports.begin(), other = imports.begin();
        ProgressLog first, then;
        imports.pay(one, Rows{first.row(invoice("E-1"))});
        QTRY_COMPARE(bank.open(), QString("E-1"));
        imports.pay(other, Rows{then.row(invoice("E-2", "second.csv"), true), then.row(barrier_payment())});
        QTRY_COMPARE(bank.open(), QString("E-1 BARRIER"));  // E-2 waits for its turn.
        other->cancel();
        bank.decide(Outcome::abort);
        imports.stop();  // Runs the job that the decision has queued.
        QCOMPARE(bank.open(), QString());
    }
};

INDOUBT_TEST(DuplicateDetectorTest);
#include "duplicate_detector_test.moc"
