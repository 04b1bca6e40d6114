// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/message_names.h"
#include "payments/files/pain001_sample.h"

using namespace indoubt;
using namespace indoubt::tests;

class Pain001VersionsTest : public QObject {
    Q_OBJECT
  private slots:
    void the_german_and_swiss_versions_are_read_like_the_third_data() {
        QTest::addColumn<QString>("uri");
        QTest::addColumn<QString>("name");
        QTest::newRow("German") << "urn:iso:std:iso:20022:tech:xsd:pain.001.003.03"
                                << "pain.001.003.03";
        QTest::newRow("German, older") << "urn:iso:std:iso:20022:tech:xsd:pain.001.002.03"
                                       << "pain.001.002.03";
        QTest::newRow("Swiss") << "http://www.six-interbank-clearing.com/de/pain.001.001.03.ch.02.xsd"
                               << "pain.001.001.03.ch.02";
        QTest::newRow("Austrian") << "ISO:pain.001.001.03:APC:STUZZA:payments:003"
                                  << "pain.001.001.03";
        QTest::newRow("newest") << "urn:iso:std:iso:20022:tech:xsd:pain.001.001.12"
                                << "pain.001.001.12";
    }
    void the_german_and_swiss_versions_are_read_like_the_third() {
        QFETCH(QString, uri);
        QFETCH(QString, name);
        for (const char* prefix : {"", "doc:"}) {
            Pain001Style style;
            style.uri = uri.toStdString();
            style.prefix = prefix;
            const std::string location =
                " xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:schemaLocation=\"" + style.uri + " payments.xsd\"";
            const auto file = workload::read_pain001(
                replaced_in(sample_pain001(style), "\"" + style.uri + "\"", "\"" + style.uri + "\"" + location), "a.xml");
            QVERIFY2(file.ok(), file.ok() ? "" : file.error().message.c_str());
            QCOMPARE(file->version, name.toStdString());
            QCOMPARE(file->orders.at(0).refs.end_to_end_id, std::string("E2E-1"));
            QCOMPARE(file->orders.at(0).execution_date, std::string("2026-11-20"));
        }
    }

    // German banks accept several documents in one container, and other banks add a header.
    void a_document_is_found_in_its_envelope() {
        std::string document = sample_pain001();
        document.erase(0, document.find("<Document"));
        const std::string open = "<conxml xmlns=\"urn:conxml:xsd:container.nnn.003.02\"><ContainerId>1</ContainerId>", close = "</conxml>",
                          message = "<MsgPain001><HashAlgorithm>SHA256</HashAlgorithm>" + document + "</MsgPain001>";
        const auto file = workload::read_pain001(open + message + close, "a.xml");
        QVERIFY2(file.ok() && file->orders.size() == 1, file.ok() ? "" : file.error().message.c_str());
        QVERIFY(pain001_refusal(open + message + message + close).find("the file contains 2 Documents; import each as a separate file") !=
                std::string::npos);
        QVERIFY(pain001_refusal(open + close).find("is <conxml>, not an ISO 20022 Document") != std::string::npos);
    }

    void each_version_is_answered_by_the_matching_report_version() {
        for (const auto& [message, report] : {std::pair("pain.001.001.03", "pain.002.001.03"),
                                              {"", "pain.002.001.03"},
                                              {"pain.001.003.03", "pain.002.001.03"},
                                              {"pain.001.001.03.ch.02", "pain.002.001.03"},
                                              {"pain.001.001.04", "pain.002.001.10"},
                                              {"pain.001.001.09", "pain.002.001.10"},
                                              {"pain.001.001.10", "pain.002.001.12"},
                                              {"pain.001.001.12", "pain.002.001.12"}})
            QCOMPARE(std::string(workload::report_on(message)), std::string(report));
    }

    void a_day_is_read_however_its_version_writes_it() {
        const std::string sample = sample_pain001();
        for (const char* written : {"2026-11-20", "2026-11-20+01:00", "<Dt>2026-11-20</Dt>", "<DtTm>2026-11-20T09:30:00.000+01:00</DtTm>",
                                    "\n  <Dt>2026-11-20Z</Dt>\n"}) {
            const auto file =
                workload::read_pain001(replaced_in(sample, "2026-11-20</ReqdExctnDt>", std::string(written) + "</ReqdExctnDt>"), "a");
            QVERIFY2(file.ok() && file->orders[0].execution_date == "2026-11-20", written);
        }
    }

    void a_payee_may_be_named_by_the_account_alone() {
        const auto file = workload::read_pain001(replaced_in(sample_pain001(), "<Cdtr><Nm>Velo</Nm></Cdtr>", ""), "a.xml");
        QVERIFY2(file.ok(), file.ok() ? "" : file.error().message.c_str());
        QVERIFY(file->orders[0].creditor.name.empty() && !file->orders[0].creditor.account.empty());
        QVERIFY(pain001_refusal(replaced_in(sample_pain001(), "<Dbtr><Nm>Werft GmbH</Nm></Dbtr>", "")).find("Dbtr is missing") !=
                std::string::npos);
    }

    void a_proxy_beside_the_account_is_left_alone() {
        const auto file = workload::read_pain001(
            replaced_in(sample_pain001(), "</CdtrAcct>", "<Prxy><Tp><Cd>EMAL</Cd></Tp><Id>velo@example.com</Id></Prxy></CdtrAcct>"),
            "a.xml");
        QVERIFY2(file.ok(), file.ok() ? "" : file.error().message.c_str());
    }

    // Programs write this placeholder into a required field whose value they do not know.
    void a_bank_that_is_not_provided_is_none() {
        const std::string sample = sample_pain001(), bic = "<BIC>BLACLUL0</BIC>";
        for (const char* written : {"<BIC>NOTPROVIDED</BIC>", "<BIC/>", "<Othr><Id>NOTPROVIDED</Id></Othr>",
                                    "<ClrSysMmbId><MmbId>NOTPROVIDED</MmbId></ClrSysMmbId>", ""}) {
            const auto file = workload::read_pain001(replaced_in(sample, bic, written), "a.xml");
            QVERIFY2(file.ok() && file->orders[0].creditor.bic.empty(), written);
        }
        const auto member = "<BIC>NOTPROVIDED</BIC><ClrSysMmbId><ClrSysId><Cd>USABA</Cd></ClrSysId><MmbId>990000013</MmbId></ClrSysMmbId>";
        QCOMPARE(workload::read_pain001(replaced_in(sample, bic, member), "a.xml")->orders[0].creditor.bic, std::string("USABA990000013"));
        QCOMPARE(workload::read_pain001(replaced_in(sample, "Ccy=\"EUR\"", "Ccy=\"eur\""), "a.xml")->orders[0].amount.currency.code(),
                 std::string("EUR"));
    }

    void amounts_and_sums_are_decimals_as_xml_has_them() {
        const std::string sample = sample_pain001();
        const std::size_t from = sample.find("<InstdAmt"), to = sample.find("</InstdAmt>");
        for (const auto& [written, minor] :
             {std::pair(".50", 50), {"100.", 10000}, {"+1.00", 100}, {"\n 0000000000000000000012.5 ", 1250}}) {
            std::string text = sample;
            text.replace(from, to - from, "<InstdAmt Ccy=\"EUR\">" + std::string(written));
            for (std::size_t at = text.find("<CtrlSum>"); at != text.npos; at = text.find("<CtrlSum>", at + 1))
                text.replace(at + 9, text.find('<', at + 9) - at - 9, written);
            const auto file = workload::read_pain001(text, "a.xml");
            QVERIFY2(file.ok(), file.ok() ? "" : file.error().message.c_str());
            QCOMPARE(file->orders[0].amount.minor, std::int64_t{minor});
        }
    }
};

INDOUBT_TEST(Pain001VersionsTest);
#include "pain001_versions_test.moc"
