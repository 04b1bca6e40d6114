// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/status_report.h"

#include "client/import/report_rules.h"
#include "events/xid_reference.h"
#include "payments/files/pain001_sample.h"

using namespace indoubt;
using namespace indoubt::tests;
using namespace indoubt::workload;

namespace {

constexpr std::int64_t kReportNow = 1'795'167'047'000'000'000;  // 2026-11-20T09:30:47Z

struct Kind {
    const char* name;
    OrderResult result;
    const char* status;
};

std::vector<Kind> kinds() {
    const base::Xid xid{base::NodeId::of("T"), 3, 4711, 0x9f3b11c2};
    std::vector<Kind> all;
    const auto add = [&](const char* name, const char* status, OrderOutcome outcome) -> OrderResult& {
        all.push_back({name, {}, status});
        all.back().result.xid = xid;
        all.back().result.outcome = outcome;
        return all.back().result;
    };
    OrderResult& paid = add("paid", "ACSC", OrderOutcome::committed);
    paid.booked = true;
    paid.decided_ns = kReportNow - 90'000'000'000;
    OrderResult& before = add("paid before", "ACSC", OrderOutcome::committed);
    before.booked = before.duplicate = true;
    before.reason = "paid before";
    before.decided_ns = kReportNow - 86'400'000'000'000;
    add("decided", "PDNG", OrderOutcome::committed).decided_ns = kReportNow;
    OrderResult& refused = add("refused", "RJCT", OrderOutcome::rejected);
    refused.xid = {};
    refused.code = "AC01";
    refused.reason = "no account \x01 of \"M\xc3";  // a quoted name, truncated inside a character
    OrderResult& suspected = add("suspected", "RJCT", OrderOutcome::rejected);
    suspected.code = "AM05";
    suspected.suspected = true;
    for (int i = 0; i < 60; ++i) suspected.reason += "suspected duplicate ";
    add("unknown", "PDNG", OrderOutcome::unknown).reason = "no answer";
    OrderResult& scheduled = add("kept for its day", "PDNG", OrderOutcome::scheduled);
    scheduled.parked_until = "2027-01-03";
    scheduled.xid = {};
    return all;
}

PaymentFile file_like(std::size_t count, const std::string& version) {
    base::Prng prng(3);
    PaymentFile file;
    file.version = version;
    file.message_id = "MSG-4711";
    file.control_sum = version.empty() ? "" : ".50";
    file.batches.push_back({"PMT-1", static_cast<std::uint32_t>(count), ""});
    for (std::size_t i = 1; i <= count; ++i) {
        file.orders.push_back(some_order(prng, static_cast<int>(i)));
        file.orders.back().position = static_cast<std::uint32_t>(i);
    }
    return file;
}

std::string group_status_of(const std::vector<OrderResult>& results) {
    ImportReport report;
    report.results = results;
    pugi::xml_document document;
    document.load_string(status_report(file_like(results.size(), ""), report, kReportNow).c_str());
    const auto body = document.child("Document").child("CstmrPmtStsRpt");
    const std::string group = body.child("OrgnlGrpInfAndSts").child_value("GrpSts");
    return group == body.child("OrgnlPmtInfAndSts").child_value("PmtInfSts") ? group : "group and batch differ";
}

std::string value_of(const std::string& report, const char* name) {
    const std::size_t at = report.find("<" + std::string(name) + ">");
    return at == report.npos ? ""
                             : report.substr(at + std::string(name).size() + 2, report.find("</", at) - at - std::string(name).size() - 2);
}

}  // namespace

class StatusReportTest : public QObject {
    Q_OBJECT
  private slots:
    void a_report_of_every_kind_and_version_is_valid() {
        for (const char* version :
             {"", "pain.001.001.03", "pain.001.003.03", "pain.001.001.03.ch.02", "pain.001.001.09", "pain.001.001.12"}) {
            const auto all = kinds();
            PaymentFile file = file_like(all.size(), version);
            file.orders[0].refs.uetr = "EB6305C9-1F7F-49DE-AED0-16487C27B42D";
            file.orders[1].refs.uetr = "eb6305c9-1f7f-19de-aed0-16487c27b42d";  // of RFC 4122's version 1
            file.orders[2].refs.end_to_end_id = "\xe9\x93\xb6 & \x02 <7>";
            file.orders[3].refs.payment_information_id = "";
            ImportReport report;
            for (const Kind& kind : all) report.results.push_back(kind.result);
            const std::string text = status_report(file, report, kReportNow);
            QVERIFY2(broken_rule(text).empty(), (broken_rule(text) + "\n" + text).c_str());
            QCOMPARE(value_of(text, "OrgnlUETR"), std::string(version).ends_with(".09") || std::string(version).ends_with(".12")
                                                      ? "eb6305c9-1f7f-49de-aed0-16487c27b42d"
                                                      : "");
            pugi::xml_document document;
            document.load_string(text.c_str());
            auto node = document.child("Document").child("CstmrPmtStsRpt").child("OrgnlPmtInfAndSts").child("TxInfAndSts");
            for (const Kind& kind : all) {
                QVERIFY2(std::string(node.child_value("TxSts")) == kind.status, kind.name);
                node = node.next_sibling();
            }
        }
    }

    void a_payment_without_an_id_repeats_its_details_from_the_file() {
        const auto csv = read_csv(
            "debtor_name,debtor_account,creditor_name,creditor_account,creditor_bic,amount,currency,reference,execution_date\n"
            "Werft,DE24900000010000990001,\"Velo & Co\",4711-0815,KSTLNLA0XXX,12.50,EUR,Invoice 17,2027-01-03\n"
            "Werft,DE24900000010000990001,,LU479990000000990002,,700,JPY,,\n",
            "bills.csv");
        QVERIFY2(csv.ok(), csv.ok() ? "" : csv.error().message.c_str());
        ImportReport report;
        report.results = {kinds()[3].result, kinds()[0].result};
        for (const char* version : {"", "pain.001.001.09", "pain.001.001.12"}) {
            PaymentFile file = *csv;
            file.version = version;
            const std::string text = status_report(file, report, kReportNow);
            QVERIFY2(broken_rule(text).empty(), (broken_rule(text) + "\n" + text).c_str());
            pugi::xml_document document;
            document.load_string(text.c_str());
            const auto batch = document.child("Document").child("CstmrPmtStsRpt").child("OrgnlPmtInfAndSts");
            const auto first = batch.child("TxInfAndSts").child("OrgnlTxRef");
            const auto second = batch.child("TxInfAndSts").next_sibling("TxInfAndSts").child("OrgnlTxRef");
            const auto said = [&](const pugi::xml_node& one, const char* path) {
                return std::string(one.first_element_by_path(path).child_value());
            };
            const bool oldest = *version == '\0';
            QCOMPARE(said(first, "Amt/InstdAmt"), std::string("12.50"));
            QCOMPARE(said(first, oldest ? "ReqdExctnDt" : "ReqdExctnDt/Dt"), std::string("2027-01-03"));
            QCOMPARE(said(first, "RmtInf/Ustrd"), std::string("Invoice 17"));
            QCOMPARE(said(first, "DbtrAcct/Id/IBAN"), std::string("DE24900000010000990001"));
            QCOMPARE(said(first, oldest ? "Cdtr/Nm" : "Cdtr/Pty/Nm"), std::string("Velo & Co"));
            QCOMPARE(said(first, "CdtrAcct/Id/Othr/Id"), std::string("4711-0815"));
            QCOMPARE(said(first, oldest ? "CdtrAgt/FinInstnId/BIC" : "CdtrAgt/FinInstnId/BICFI"), std::string("KSTLNLA0XXX"));
            QCOMPARE(said(second, "Amt/InstdAmt"), std::string("700"));
            QCOMPARE(std::string(second.child("Amt").child("InstdAmt").attribute("Ccy").value()), std::string("JPY"));
            QVERIFY(!second.child("ReqdExctnDt") && !second.child("RmtInf") && !second.child("Cdtr") && !second.child("CdtrAgt"));
        }
        // A row can hold text that is too long, truncated or invalid.
        PaymentFile odd = *csv;
        odd.orders[0].creditor = {std::string(300, 'x') + "\xc3", std::string(40, '7'), "USABA021000021"};
        odd.orders[0].refs.reference = "\x01";
        odd.orders[1].refs.end_to_end_id = "E-2";
        const std::string text = status_report(odd, report, kReportNow);
        QVERIFY2(broken_rule(text).empty(), (broken_rule(text) + "\n" + text).c_str());
        QVERIFY(text.find("CdtrAcct") == text.npos);
        QCOMPARE(text.find("OrgnlTxRef"), text.rfind("<OrgnlTxRef") + 1);  // omitted for a payment that has an id
    }

    void user_text_is_reported_verbatim() {
        PaymentFile file = file_like(1, "pain.001.001.11");
        file.message_id = "<h1>M</h1> & \"co\" ]]>";
        file.orders[0].end_to_end_written = "<!--E--> &amp; 'x' =1+1";
        ImportReport report;
        report.results = {kinds()[3].result};
        report.results[0].reason = "no account of <b>Ana</b> \xe7\x8e\x8b & Co";
        const std::string text = status_report(file, report, kReportNow);
        pugi::xml_document document;
        QVERIFY(document.load_string(text.c_str()));
        const auto body = document.child("Document").child("CstmrPmtStsRpt");
        const auto payment = body.child("OrgnlPmtInfAndSts").child("TxInfAndSts");
        QCOMPARE(std::string(body.child("OrgnlGrpInfAndSts").child_value("OrgnlMsgId")), file.message_id);
        QCOMPARE(std::string(payment.child_value("OrgnlEndToEndId")), file.orders[0].end_to_end_written);
        QCOMPARE(std::string(payment.child("StsRsnInf").child_value("AddtlInf")), std::string("an account is unknown"));
    }

    void the_report_of_a_rejected_file_is_valid() {
        for (const FileRefusal& refusal :
             {FileRefusal{"AM18", "MSG  1", "pain.001.001.03"}, FileRefusal{"FF01", "", ""}, FileRefusal{"DT01", "M", "pain.001.001.11"}}) {
            const std::string text = status_report(refusal, std::string(300, 'x') + " line 3: \x07", kReportNow);
            QVERIFY2(broken_rule(text).empty(), (broken_rule(text) + "\n" + text).c_str());
            QCOMPARE(value_of(text, "OrgnlMsgId"), refusal.message_id.empty() ? std::string("NOTPROVIDED") : refusal.message_id);
            QCOMPARE(value_of(text, "GrpSts"), std::string("RJCT"));
        }
    }

    void the_rules_detect_invalid_reports() {
        const auto all = kinds();
        ImportReport report;
        report.results = {all[0].result};
        const std::string good = status_report(file_like(1, "pain.001.001.03"), report, kReportNow);
        QCOMPARE(broken_rule(good), std::string());
        const std::string reference = value_of(good, "AcctSvcrRef");
        QVERIFY(broken_rule(replaced_in(good, reference, all[0].result.xid.text())).find("AcctSvcrRef is too long") != std::string::npos);
        QVERIFY(broken_rule(replaced_in(good, "<StsId>1</StsId>", "")).empty());
        QVERIFY(broken_rule(replaced_in(good, "<TxSts>ACSC</TxSts>", "<TxSts>PART</TxSts>")).find("may not be") != std::string::npos);
        QVERIFY(broken_rule(replaced_in(good, "<GrpSts>", "<StsId>1</StsId><GrpSts>")).find("may not stand there") != std::string::npos);
        QVERIFY(broken_rule(replaced_in(good, "<OrgnlMsgId>MSG-4711</OrgnlMsgId>", "")).find("OrgnlMsgId is missing") != std::string::npos);
        QVERIFY(broken_rule(replaced_in(good, "MSG-4711", "MSG&#1;")).find("character") != std::string::npos);
    }

    void identifiers_are_returned_verbatim() {
        const auto file = read_pain001(
            replaced_in(
                replaced_in(replaced_in(replaced_in(sample_pain001(), "MSG-4711<", "M  1 <"), "PMT-1<", "P  1<"), "INS-1<", "I\t1<"),
                "E2E-1<", " A  7<"),
            "a.xml");
        QVERIFY2(file.ok(), file.ok() ? "" : file.error().message.c_str());
        ImportReport report;
        report.results = {kinds()[0].result};
        const std::string text = status_report(*file, report, kReportNow);
        QVERIFY2(broken_rule(text).empty(), broken_rule(text).c_str());
        for (const auto& [name, value] :
             {std::pair("OrgnlMsgId", "M  1 "), {"OrgnlPmtInfId", "P  1"}, {"OrgnlInstrId", "I\t1"}, {"OrgnlEndToEndId", " A  7"}})
            QCOMPARE(value_of(text, name), std::string(value));
    }

    void a_group_has_a_common_status_or_is_partially_accepted() {
        const auto all = kinds();
        const OrderResult &paid = all[0].result, &refused = all[3].result, &unknown = all[5].result, &scheduled = all[6].result;
        QCOMPARE(group_status_of({paid, paid}), std::string("ACSC"));
        QCOMPARE(group_status_of({refused, refused}), std::string("RJCT"));
        QCOMPARE(group_status_of({unknown, scheduled}), std::string("PDNG"));
        QCOMPARE(group_status_of({paid, refused}), std::string("PART"));
        QCOMPARE(group_status_of({paid, unknown}), std::string("PART"));
        QCOMPARE(group_status_of({refused, unknown}), std::string("PDNG"));  // nothing is accepted yet
    }

    void a_payment_has_the_time_of_its_decision_and_a_reference_that_leads_to_it() {
        ImportReport report;
        report.results = {kinds()[0].result, kinds()[6].result};
        const std::string text = status_report(file_like(2, "pain.001.001.03"), report, kReportNow);
        QCOMPARE(value_of(text, "CreDtTm"), std::string("2026-11-20T09:30:47Z"));
        QCOMPARE(value_of(text, "AccptncDtTm"), std::string("2026-11-20T09:29:17Z"));
        QCOMPARE(value_of(text, "AddtlInf"), std::string("accepted, scheduled for 2027-01-03"));
        const std::string reference = value_of(text, "AcctSvcrRef");
        QCOMPARE(reference.size(), std::size_t{35});
        QVERIFY(reference == events::xid_reference(report.results[0].xid));
    }

    void a_long_reason_is_written_in_full_in_several_lines() {
        std::string reason, all;
        for (int i = 0; i < 60; ++i) reason += "line 3 has no amount ";
        pugi::xml_document document;
        document.load_string(status_report(FileRefusal{"FF01", "M", ""}, reason, kReportNow).c_str(),
                             pugi::parse_default | pugi::parse_ws_pcdata);
        for (const auto& line : document.select_nodes("//AddtlInf")) all += line.node().child_value();
        QCOMPARE(all, reason);
    }
};

INDOUBT_TEST(StatusReportTest);
#include "status_report_test.moc"
