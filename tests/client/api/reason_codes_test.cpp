// SPDX-License-Identifier: GPL-3.0-or-later
// Reason codes in gRPC status details, and the codes that the client gives to the errors of a daemon that sends none.
#include <grpcpp/support/status.h>

#include <set>

#include "base/reason_code.h"
#include "client/api/convert.h"
#include "net/transport/status.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace std::string_literals;

class ReasonCodesTest : public QObject {
    Q_OBJECT

    static std::string reason_of(const base::Error& error) { return std::string(base::reason_name(error)); }
    static base::Error received(const grpc::Status& status) { return client::from_status(status, "bank:7300"); }

  private slots:
    void every_code_has_its_own_name_and_survives_the_wire() {
        std::set<std::string> names;
        for (int number = 0; number <= static_cast<int>(base::ReasonCode::adoption_required); ++number) {
            if (number == static_cast<int>(base::ReasonCode::key_reused)) continue;  // a cause has the name of its status
            const auto error = base::failed_precondition("it is not possible", static_cast<base::ReasonCode>(number));
            QVERIFY2(names.insert(reason_of(error)).second, reason_of(error).c_str());
            QVERIFY2(received(transport::to_status(error)) == error, reason_of(error).c_str());
        }
    }

    void a_general_reason_is_named_after_the_status() {
        QCOMPARE(reason_of(base::not_found("no such payment")), "NOT_FOUND"s);
        QCOMPARE(reason_of({base::ErrorCode::unauthenticated, "no token"}), "UNAUTHENTICATED"s);
    }

    void the_details_are_a_google_rpc_status_with_an_error_info() {
        const auto status = transport::to_status(base::failed_precondition("wait", base::ReasonCode::approval_pending));
        const std::string info = "\x0a\x10"s + "APPROVAL_PENDING" + "\x12\x07" + "indoubt";
        const std::string any = "\x0a\x28"s + "type.googleapis.com/google.rpc.ErrorInfo" + "\x12\x1b" + info;
        QCOMPARE(status.error_details(), "\x08\x09\x12\x04"s + "wait" + "\x1a\x47" + any);
        QCOMPARE(status.error_message(), "wait"s);
    }

    void a_long_message_is_not_sent_twice() {
        const auto error = base::failed_precondition(std::string(5000, 'x'), base::ReasonCode::request_declined);
        const auto status = transport::to_status(error);
        QVERIFY(status.error_details().size() < 100);
        QVERIFY(received(status) == error);
    }

    void unknown_or_damaged_details_give_a_general_reason() {
        const std::string details = transport::to_status(base::failed_precondition("wait", base::ReasonCode::port_in_use)).error_details();
        const auto replaced = [&](const std::string& from, const char* to) {
            return std::string(details).replace(details.find(from), from.size(), to);
        };
        for (const std::string& odd : {replaced("PORT_IN_USE", "FROM_FUTURE"), replaced("indoubt", "example"), details.substr(0, 20)})
            QVERIFY(received({grpc::StatusCode::FAILED_PRECONDITION, "wait", odd}) == base::failed_precondition("wait"));
    }

    void the_message_of_a_daemon_with_codes_is_not_interpreted() {
        for (const auto& error : {base::failed_precondition("the request is made"), base::not_found("no account is named CANCELLED")})
            QVERIFY(received(transport::to_status(error)) == error);
    }
};

INDOUBT_TEST(ReasonCodesTest);
#include "reason_codes_test.moc"
