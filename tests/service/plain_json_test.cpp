// SPDX-License-Identifier: GPL-3.0-or-later
// For every request and reply of the API, the one-pass converter either declines or agrees with the strict reader and protobuf's converter.
#include "net/http/plain_json.h"

#include <google/protobuf/util/json_util.h>
#include <google/protobuf/util/message_differencer.h>

#include <random>

#include "indoubt/v1/operator.pb.h"
#include "net/http/json_request.h"
#include "service/grpc/methods.h"
#include "support/test_main.h"

using namespace indoubt;

#ifndef Q_MOC_RUN  // moc cannot read raw strings.
namespace {

using Message = google::protobuf::Message;
using Field = google::protobuf::FieldDescriptor;
using Type = google::protobuf::Descriptor;

const std::string usual_transfer =
    R"({"payment": {"idempotencyKey": "k", "debtor": {"account": "1", "name": "Jürgen"}, "creditor": {"account": "2"},
                                     "amount": {"minor": 1250, "currency": "EUR"}, "metadata": {"order": "7"}}, "wait": "WAIT_APPLIED"})";

struct RandomJson {
    std::mt19937 random{116};
    bool one_in(unsigned count) { return random() % count == 0; }
    std::string pick(const std::vector<std::string>& values) { return values[random() % values.size()]; }

    // Mostly what the field expects, and otherwise anything.
    std::string value_for(const Field& field, int depth) {
        if (one_in(15))
            return pick({"null",
                         "1.0",
                         "120.00",
                         R"("120.00")",
                         "[]",
                         "{}",
                         "[[]]",
                         "[1]",
                         "true",
                         R"("true")",
                         R"("")",
                         R"("07")",
                         R"("+7")",
                         R"(" 7")",
                         "-0",
                         "1e2",
                         R"("x")",
                         "18446744073709551615",
                         "9223372036854775808",
                         R"({"a":"b"})",
                         R"("\ud800")",
                         "3"});
        switch (field.cpp_type()) {
            case Field::CPPTYPE_MESSAGE:
                return object_of(*field.message_type(), depth + 1);
            case Field::CPPTYPE_STRING:
                return pick({R"("a")", R"("key 1")", R"("")", R"("1.00")", R"("<b>")", R"("张\u00fc\ud83d\ude00")", R"("\"\\\n\u0000")",
                             R"("YQ==")"});
            case Field::CPPTYPE_BOOL:
                return pick({"true", "false"});
            case Field::CPPTYPE_ENUM:
                return '"' + field.enum_type()->value(static_cast<int>(random() % field.enum_type()->value_count()))->name() + '"';
            default:
                return pick({"0", "1250", "-1", R"("1250")", R"("-5")", "2147483648", "4294967296", "9223372036854775807",
                             R"("-9223372036854775808")"});
        }
    }
    std::string object_of(const Type& type, int depth) {
        std::string members;
        for (auto count = depth > 3 || type.field_count() == 0 ? 0 : random() % 4; count > 0; --count) {
            const Field& field = *type.field(static_cast<int>(random() % type.field_count()));
            std::string value = value_for(field, depth);
            if (field.is_map())
                value = pick(
                    {"{}", R"({"a":"1","A":"","minor":"1.00"})", R"({"a":"1","a":"2"})", R"({"a":1})", R"({"a":{}})", R"([{"key":"a"}])"});
            else if (field.is_repeated() && !one_in(10))
                value = "[" + value.append(one_in(2) ? "," + value_for(field, depth) : "") + "]";
            const std::string name = one_in(40) ? pick({"Amount", "none", ""}) : pick({field.name(), field.json_name()});
            members.append(members.empty() ? "\"" : ", \"").append(name).append("\": ").append(value);
        }
        return "{" + members + "}";
    }
};

}  // namespace
#endif

class PlainJsonTest : public QObject {
    Q_OBJECT
    static std::unique_ptr<Message> empty(const Type& type) {
        return std::unique_ptr<Message>(google::protobuf::MessageFactory::generated_factory()->GetPrototype(&type)->New());
    }

  private slots:
    void both_converters_agree_on_every_message() {
        RandomJson random;
        int parsed = 0, printed = 0, tried = 0;
        const auto& service = operators::operator_service_descriptor();
        for (int method = 0; method < service.method_count(); ++method)
            for (const Type* type : {service.method(method)->input_type(), service.method(method)->output_type()})
                for (int round = service.method(method)->name() == "Submit" ? 3000 : 100; round > 0; --round, ++tried) {
                    const std::string json =
                        random.object_of(*type, 0) + (random.one_in(30) ? random.pick({"x", "{}", std::string("\0x", 2)}) : "");
                    const auto quick = empty(*type), usual = empty(*type);
                    // The leading space keeps it from the one-pass converter.
                    const bool accepted = http::parse_json_request(json, *quick).ok();
                    QVERIFY2(accepted == http::parse_json_request(" " + json, *usual).ok(), json.c_str());
                    if (!accepted) continue;
                    QVERIFY2(google::protobuf::util::MessageDifferencer::Equals(*quick, *usual), json.c_str());
                    parsed += http::parse_plain_json(json, *empty(*type)) ? 1 : 0;
                    std::string plain, expected;
                    if (!http::print_plain_json(*usual, plain)) continue;
                    ++printed;
                    QVERIFY(google::protobuf::util::MessageToJsonString(*usual, &expected).ok());
                    QCOMPARE(plain, expected);
                }
        QVERIFY2(parsed > tried / 4 && printed > tried / 4, qPrintable(QString("%1 and %2 of %3").arg(parsed).arg(printed).arg(tried)));
    }

    void a_usual_transfer_takes_one_pass() {
        v1::SubmitRequest request;
        QVERIFY(http::parse_plain_json(usual_transfer, request));
        QCOMPARE(request.payment().metadata().at("order"), std::string("7"));
        QVERIFY(!http::parse_plain_json(" " + usual_transfer, *empty(*v1::SubmitRequest::descriptor())));
    }
};

INDOUBT_TEST(PlainJsonTest);
#include "plain_json_test.moc"
