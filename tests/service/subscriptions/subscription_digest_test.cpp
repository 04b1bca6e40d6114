// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/subscriptions/file.h"
#include "service/host/setting_check.h"
#include "support/test_main.h"

using namespace indoubt;

class SubscriptionDigestTest : public QObject {
    Q_OBJECT

  private slots:
    // The digests are those that 0.6.0 wrote into its logs. With any other digest, a stored directory would count as tampered with.
    void a_file_keeps_the_digest_that_the_release_logged() {
        const std::string webhook = R"(false,"webhook":{"url":"http://127.0.0.1:9/x","secret":"whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA",)"
                                    R"("incarnation":1,"directory":2)";
        const std::pair<std::string, QString> cases[] = {
            {"false", "9d3759fb8cd5894c"},
            {webhook + "}", "f975af7983ad85bd"},
            {webhook + R"(,"parallel":4})", "8403d243700394b5"},
            {webhook + R"(,"content_type":"application/cloudevents+json"})", "eef3639d69c81186"},
            {R"(true,"application":{"name":"shop","added_ns":5,"gone":false})", "20bbdb70ce3f4ccf"}};
        for (const auto& [members, digest] : cases) {
            const std::string file =
                R"({"format":3,"subscriptions":{"s":{"types":[],"full":false,"paused":true,"position":"T:1:11:e972d13a",)"
                R"("acknowledged_ns":7,"last_error":"","partition_by_payment":)" +
                members + "}}}";
            QCOMPARE(QString::fromStdString(operators::setting_digest(subscriptions::file_name, file)), digest);
        }
    }
};

INDOUBT_TEST(SubscriptionDigestTest);
#include "subscription_digest_test.moc"
