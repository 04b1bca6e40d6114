// SPDX-License-Identifier: GPL-3.0-or-later
// The remittance information and identifiers of a payment are kept as the file gives them.
#include "base/limits.h"
#include "client/import/importer.h"
#include "payments/files/pain001_sample.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

workload::PaymentOrder order_of(const std::string& text) {
    const auto file = workload::read_pain001(text, "test.xml");
    if (file) return file->orders.front();
    workload::PaymentOrder none;
    none.refs.reference = "refused: " + file.error().message;
    return none;
}

std::string reference_read(const std::string& content) { return order_of(with_remittance(sample_pain001(), content)).refs.reference; }

std::string invoice(const std::string& number, const std::string& behind = "") {
    return "<Strd><RfrdDocInf><Tp><CdOrPrtry><Cd>CINV</Cd></CdOrPrtry></Tp><Nb>" + number + "</Nb></RfrdDocInf>" + behind + "</Strd>";
}

}  // namespace

class Pain001ReferencesTest : public QObject {
    Q_OBJECT
  private slots:
    void a_reference_of_140_characters_is_complete_in_every_script() {
        for (const char* letter : {"x", "\xc3\xbc", "\xe9\x93\xb6", "\xf0\xa0\xae\xb7"}) {
            std::string line;
            for (int i = 0; i < 140; ++i) line += letter;
            QCOMPARE(reference_read("<Ustrd>" + line + "</Ustrd><Ustrd>" + line + "</Ustrd>"), line + " " + line);
        }
    }

    void every_reference_number_is_kept() {
        const std::string creditors = "<CdtrRefInf><Tp><CdOrPrtry><Cd>SCOR</Cd></CdOrPrtry></Tp><Ref>RF18539007547034</Ref></CdtrRefInf>";
        QCOMPARE(reference_read(invoice("INV-98761")), std::string("INV-98761"));
        QCOMPARE(reference_read(invoice("INV-1") + invoice("INV-2")), std::string("INV-1, INV-2"));
        QCOMPARE(reference_read("<Strd>" + creditors + "</Strd>"), std::string("RF18539007547034"));
        QCOMPARE(reference_read(invoice("INV-1", creditors)), std::string("RF18539007547034, INV-1"));
        QCOMPARE(reference_read("<Ustrd>December bell</Ustrd>" + invoice("INV-1", creditors)),
                 std::string("RF18539007547034, December bell, INV-1"));
        QCOMPARE(reference_read("<Strd><AddtlRmtInf>customer 4711</AddtlRmtInf></Strd>"), std::string("customer 4711"));
        QCOMPARE(reference_read("<Strd><RfrdDocInf><Nb>A</Nb></RfrdDocInf><RfrdDocInf><Nb>B</Nb></RfrdDocInf></Strd>"),
                 std::string("A, B"));
    }

    void a_number_that_the_text_has_too_appears_once() {
        QCOMPARE(reference_read("<Ustrd>Invoice INV-1, thanks</Ustrd>" + invoice("INV-1")), std::string("Invoice INV-1, thanks"));
        QCOMPARE(reference_read("<Ustrd>2026-101</Ustrd>" + invoice("101")), std::string("2026-101, 101"));
        QCOMPARE(reference_read("<Ustrd>same</Ustrd><Ustrd>same</Ustrd>"),
                 std::string("same same"));  // two lines, as older versions read them
    }

    void truncation_of_long_text_is_reported() {
        std::string numbers;
        for (int i = 0; i < 1000; ++i) numbers += invoice("INV-" + std::to_string(10000 + i));
        const auto order = order_of(with_remittance(sample_pain001(), numbers));
        QVERIFY(order.refs.reference.starts_with("INV-10000, INV-10001, ") &&
                order.refs.reference.size() <= base::limits::reference_bytes_max);
        QVERIFY2(order.remark.find("too long and was truncated to 2240 characters") != std::string::npos, order.remark.c_str());
        workload::OrderResult result;
        events::ClusterShape shape;
        shape.coordinator = base::NodeId::of("T");
        shape.members = {{shape.coordinator, "", ""}, {base::NodeId::of("A"), "", ""}};
        const auto payment = workload::payment_of(order, workload::Mapping(shape), 1'795'167'047'000'000'000, result);
        QVERIFY(payment && payment->remark == order.remark && events::validate(*payment).ok());
    }

    void truncation_of_a_name_is_reported() {
        std::string name;
        for (int i = 0; i < 80; ++i) name += "\xd0\xa9";  // Щ
        const auto order = order_of(replaced_in(sample_pain001(), "Velo", name));
        QCOMPARE(order.creditor.name, name.substr(0, 140));
        QCOMPARE(order.remark, std::string("the creditor's name is too long and was truncated to 70 characters"));
    }

    // The status report has the identifier verbatim. The payment's key collapses whitespace, for compatibility with all earlier versions.
    void an_identifier_is_kept_verbatim_and_its_key_is_unchanged() {
        const std::string sample = sample_pain001();
        const auto plain = order_of(replaced_in(sample, "E2E-1<", "A 7<"));
        for (const auto& [written, kept] : {std::pair("A  7", "A  7"),
                                            {"A 7 ", "A 7 "},
                                            {" A\t7", " A\t7"},
                                            {"\n      A 7\n    ", ""},
                                            {"A 7", ""},
                                            {"A<![CDATA[  ]]>7", "A  7"}}) {
            const auto order = order_of(replaced_in(sample, "E2E-1<", std::string(written) + "<"));
            QCOMPARE(order.refs.end_to_end_id, std::string("A 7"));
            QCOMPARE(order.end_to_end_written, std::string(kept));
            QCOMPARE(workload::idempotency_key_of(order), workload::idempotency_key_of(plain));
        }
        const auto file = workload::read_pain001(
            replaced_in(replaced_in(replaced_in(sample, "MSG-4711<", "M  1<"), "PMT-1<", "P  1<"), "INS-1<", "I  1<"), "test.xml");
        QVERIFY(file.ok());
        QCOMPARE(file->message_id_written, std::string("M  1"));
        QCOMPARE(file->batches[0].id_written, std::string("P  1"));
        QCOMPARE(file->orders[0].instruction_written, std::string("I  1"));
        QCOMPARE(file->message_id + file->batches[0].id + file->orders[0].refs.instruction_id, std::string("M 1P 1I 1"));
    }
};

INDOUBT_TEST(Pain001ReferencesTest);
#include "pain001_references_test.moc"
