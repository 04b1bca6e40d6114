// SPDX-License-Identifier: GPL-3.0-or-later
// A user corrects a row of a paid payment file and imports the file again. Whichever field was added, corrected or removed, and with or
// without ids, the row is not paid again without confirmation. Today is 20 December 2026.
#include "base/hash.h"
#include "service/payments/duplicates.h"
#include "support/test_main.h"

using namespace indoubt;
using events::Payment;

namespace {

using Change = void (*)(Payment&);
struct Correction {
    const char* name;
    Change before;           // applied to the row in the first file only
    Change after;            // applied to the row in the second file only
    char with_ids, without;  // Paid before, Suspected, New
};
constexpr Change no_change = [](Payment&) {};

const std::vector<Correction>& corrections() {
    static const std::vector<Correction> all = {
        {"nothing, saved anew", no_change, no_change, 'P', 'S'},
        {"the name mended", [](Payment& p) { p.creditor.name = "An Able"; }, no_change, 'P', 'S'},
        {"the account in groups", [](Payment& p) { p.creditor.account = "0001 2345-67"; }, no_change, 'P', 'S'},
        {"the bank added", [](Payment& p) { p.creditor.bic.clear(); }, no_change, 'S', 'S'},
        {"the bank left out", no_change, [](Payment& p) { p.creditor.bic.clear(); }, 'S', 'S'},
        {"the bank with its branch", no_change, [](Payment& p) { p.creditor.bic = "CHASUS33XXX"; }, 'P', 'S'},
        {"the reference added", [](Payment& p) { p.refs.reference.clear(); }, no_change, 'P', 'S'},
        {"the reference left out", no_change, [](Payment& p) { p.refs.reference.clear(); }, 'P', 'S'},
        {"the date mended", [](Payment& p) { p.execution_date = "2026-12-16"; }, no_change, 'S', 'S'},
        {"the date added", [](Payment& p) { p.execution_date.clear(); }, no_change, 'P', 'S'},
        {"the date left out", no_change, [](Payment& p) { p.execution_date.clear(); }, 'P', 'S'},
    };
    return all;
}

// As an importer sends it: the key names the row by its message id and its accounts as they are written.
Payment corrected_row(bool ids, const char* message, Change first, Change second) {
    Payment payment;
    payment.refs.end_to_end_id = ids ? "E-1" : "NOTPROVIDED";
    payment.refs.reference = "Invoice 17";
    payment.refs.file = "wages.csv";
    payment.refs.message_id = message;
    payment.debtor = {"Werft", "DE24900000010000990001", ""};
    payment.creditor = {"Ann Able", "0001234567", "CHASUS33"};
    payment.amount = {10000, base::Currency::of("EUR")};
    payment.execution_date = "2026-12-18";
    first(payment);
    second(payment);
    const base::Digest128 digest = base::digest128(message + payment.creditor.account);
    char key[48];
    std::snprintf(key, sizeof key, "import-%016llx%016llx", static_cast<unsigned long long>(digest.high),
                  static_cast<unsigned long long>(digest.low));
    payment.idempotency_key = key;
    return events::with_date(payment);
}

events::EarlierPayment was_paid(const Payment& payment, const char* on = "2026-12-18") {
    events::EarlierPayment earlier;
    earlier.like = events::likeness_of(payment);
    earlier.paid = *events::day_of(on);
    earlier.file = payment.refs.file;
    return earlier;
}

// The same number at another bank is a different account.
events::EarlierPayment of_the_namesake() {
    Payment payment = corrected_row(true, "M-0", no_change, [](Payment& p) { p.creditor.bic = "BOFAUS3N", p.refs.reference = "Rent"; });
    payment.refs.end_to_end_id = "E-0";
    payment.execution_date = "2026-11-01";
    return was_paid(payment, "2026-11-01");
}

QString letters_of(const std::vector<Payment>& file, std::vector<events::EarlierPayment> made) {
    std::vector<events::Likeness> rows;
    for (const Payment& one : file) rows.push_back(events::likeness_of(one));
    operators::RepeatedFiles repeats;
    QString text;
    for (const auto& verdict : operators::find_duplicates(rows, made, *events::day_of("2026-12-20"), repeats))
        text += verdict.repeat == operators::DuplicateKind::paid_before ? 'P'
                : verdict.repeat == operators::DuplicateKind::suspected ? 'S'
                                                                        : 'N';
    return text;
}

}  // namespace

class CorrectionsTest : public QObject {
    Q_OBJECT
  private slots:
    void a_corrected_row_is_recognised_data() {
        QTest::addColumn<int>("at");
        for (std::size_t i = 0; i < corrections().size(); ++i) QTest::newRow(corrections()[i].name) << static_cast<int>(i);
    }
    void a_corrected_row_is_recognised() {
        QFETCH(int, at);
        const Correction& one = corrections()[static_cast<std::size_t>(at)];
        for (const bool ids : {true, false}) {
            const std::vector made{of_the_namesake(), was_paid(corrected_row(ids, "M-1", one.before, no_change))};
            QCOMPARE(letters_of({corrected_row(ids, "M-2", one.after, no_change)}, made), QString(QChar(ids ? one.with_ids : one.without)));
        }
    }

    void two_corrections_at_once_are_no_new_payment_either() {
        for (const Correction& one : corrections())
            for (const Correction& other : corrections())
                for (const bool ids : {true, false})
                    for (const char* message : {"M-1", "M-2"}) {
                        const std::vector made{of_the_namesake(), was_paid(corrected_row(ids, "M-1", one.before, other.before))};
                        const QString said = letters_of({corrected_row(ids, message, one.after, other.after)}, made);
                        QVERIFY2(said != "N",
                                 qPrintable(QString("%1; %2; %3 ids; %4").arg(one.name, other.name, ids ? "with" : "without", message)));
                    }
    }

    void a_bank_or_a_date_that_is_added_a_month_later_changes_nothing() {
        const Change no_date = [](Payment&p) { p.execution_date.clear(); }, no_bank = [](Payment&p) { p.creditor.bic.clear(); };
        for (const bool ids : {true, false}) {
            const std::vector made{of_the_namesake(), was_paid(corrected_row(ids, "M-1", no_date, no_bank), "2026-11-18")};
            QCOMPARE(letters_of({corrected_row(ids, "M-1", no_date, no_change)}, made), QString("S"));
            QCOMPARE(letters_of({corrected_row(ids, "M-1", no_change, no_bank)}, made), QString("S"));
            QCOMPARE(letters_of({corrected_row(ids, "M-1", no_change, no_change)}, made), QString("S"));
        }
    }

    void ids_that_are_added_to_a_row_without_any_change_nothing() {
        QCOMPARE(
            letters_of({corrected_row(true, "M-2", no_change, no_change)}, {was_paid(corrected_row(false, "M-1", no_change, no_change))}),
            QString("S"));
        const Change no_reference = [](Payment& p) { p.refs.reference.clear(); };
        QCOMPARE(letters_of({corrected_row(true, "M-2", no_reference, no_change)},
                            {was_paid(corrected_row(false, "M-1", no_reference, no_change))}),
                 QString("S"));
    }

    void a_manual_payment_without_a_reference_matches_no_row_of_a_file() {
        Payment by_hand = corrected_row(
            false, "", [](Payment& p) { p.refs.reference.clear(); }, no_change);
        by_hand.refs.file.clear();
        by_hand.idempotency_key = "ctl-1";
        QCOMPARE(letters_of({corrected_row(true, "M-1", no_change, no_change)}, {was_paid(by_hand)}), QString("N"));
    }

    // Without ids, only the reference identifies an invoice. The other rows of the file show that it was corrected.
    void a_reference_that_was_repaired_without_ids_is_known_by_the_other_rows() {
        const Change typo = [](Payment& p) { p.refs.reference = "Invioce 17"; };
        const Change other = [](Payment& p) { p.refs.reference = "Invoice 3", p.amount.minor = 500; };
        const std::vector made{was_paid(corrected_row(false, "M-1", typo, no_change)),
                               was_paid(corrected_row(false, "M-1", other, no_change))};
        QCOMPARE(letters_of({corrected_row(false, "M-2", no_change, no_change), corrected_row(false, "M-2", other, no_change)}, made),
                 QString("SS"));
        QCOMPARE(letters_of({corrected_row(false, "M-2", no_change, no_change)}, made),
                 QString("N"));  // a different invoice, as far as is known
        QCOMPARE(letters_of({corrected_row(false, "M-1", no_change, no_change)}, made), QString("S"));
        QCOMPARE(letters_of({corrected_row(true, "M-2", no_change, no_change)}, {was_paid(corrected_row(true, "M-1", typo, no_change))}),
                 QString("P"));
    }
};

INDOUBT_TEST(CorrectionsTest);
#include "corrections_test.moc"
