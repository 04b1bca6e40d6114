// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/http/connect.h"

#include <absl/strings/ascii.h>
#include <absl/strings/escaping.h>
#include <google/protobuf/unknown_field_set.h>
#include <google/protobuf/util/json_util.h>
#include <grpcpp/generic/generic_stub.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <nlohmann/json.hpp>
#include <set>

#include "base/reason_code.h"
#include "base/utf8.h"
#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/transport/channel.h"
#include "net/transport/status.h"

namespace indoubt::http {
namespace {

using base::ErrorCode;
using google::protobuf::Message;
using Stub = grpc::TemplatedGenericStub<Message, Message>;

constexpr std::string_view json_type = "application/json", binary_type = "application/proto";
constexpr int json_depth_max = 32;
constexpr std::int64_t default_timeout_ms = 60'000;

struct Code {
    const char* name;
    int status;
};
// In the order of gRPC's status codes.
constexpr std::array<Code, 17> codes{{{"unknown", 500},
                                      {"canceled", 499},
                                      {"unknown", 500},
                                      {"invalid_argument", 400},
                                      {"deadline_exceeded", 504},
                                      {"not_found", 404},
                                      {"already_exists", 409},
                                      {"permission_denied", 403},
                                      {"resource_exhausted", 429},
                                      {"failed_precondition", 400},
                                      {"aborted", 409},
                                      {"out_of_range", 400},
                                      {"unimplemented", 501},
                                      {"internal", 500},
                                      {"unavailable", 503},
                                      {"data_loss", 500},
                                      {"unauthenticated", 401}}};

Response error_response(const base::Error& error, int status = 0) {
    const Code& code = codes.at(static_cast<std::size_t>(error.code) % codes.size());
    google::protobuf::UnknownFieldSet fields;  // Debian has no C++ class for google.rpc.ErrorInfo.
    fields.AddLengthDelimited(1, std::string(base::reason_name(error)));
    fields.AddLengthDelimited(2, "indoubt");
    std::string info;
    fields.SerializeToString(&info);
    info = absl::Base64Escape(info);
    std::erase(info, '=');
    const nlohmann::ordered_json detail{
        {"type", "google.rpc.ErrorInfo"}, {"value", info}, {"debug", {{"reason", base::reason_name(error)}, {"domain", "indoubt"}}}};
    const nlohmann::ordered_json body{
        {"code", code.name}, {"message", error.message.english()}, {"details", nlohmann::ordered_json::array({detail})}};
    return {status == 0 ? code.status : status, std::string(json_type),
            body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n"};
}

// Protobuf's parser accepts sloppy JSON, and lets the second of two equal keys win.
class StrictJson final : public nlohmann::json_sax<nlohmann::json> {
  public:
    const Text& problem() const { return m_problem; }

    bool start_object(std::size_t) override {
        m_keys.emplace_back();
        m_in_map = m_last_key == "metadata";
        return m_keys.size() <= json_depth_max || fail(msg("the request is nested more than %1 levels deep", json_depth_max));
    }
    bool end_object() override {
        m_keys.pop_back();
        m_in_map = false;
        return true;
    }
    bool start_array(std::size_t size) override { return start_object(size); }
    bool end_array() override { return end_object(); }
    // A field has two names, such as idempotency_key and idempotencyKey. The keys of a map are compared as they are.
    bool key(std::string& name) override {
        m_last_key = m_in_map ? name : absl::AsciiStrToLower(name);
        if (!m_in_map) std::erase(m_last_key, '_');
        return m_keys.back().insert(m_last_key).second || fail(msg("the field \"%1\" is given twice", base::beginning(name, 100)));
    }
    bool parse_error(std::size_t position, const std::string&, const nlohmann::json::exception&) override {
        return fail(msg("the request is not valid JSON at byte %1", position));
    }
    bool null() override { return true; }
    bool boolean(bool) override { return true; }
    bool number_integer(number_integer_t) override { return true; }
    bool number_unsigned(number_unsigned_t) override { return true; }
    bool number_float(number_float_t, const std::string&) override { return true; }
    bool string(std::string&) override { return true; }
    bool binary(binary_t&) override { return true; }

  private:
    bool fail(Text problem) {
        m_problem = std::move(problem);
        return false;
    }

    std::vector<std::set<std::string>> m_keys;
    std::string m_last_key;
    bool m_in_map = false;
    Text m_problem;
};

base::Result<> parse_body(std::string_view body, bool json, Message& request) {
    if (!json) {
        if (request.ParseFromArray(body.data(), static_cast<int>(body.size()))) return base::Ok{};
        return base::invalid_argument(msg("the body is not a valid %1", request.GetTypeName()));
    }
    if (body.starts_with("\xEF\xBB\xBF")) body.remove_prefix(3);
    if (body.empty()) return base::Ok{};
    if (StrictJson strict; !nlohmann::json::sax_parse(body, &strict)) return base::invalid_argument(strict.problem());
    const auto parsed = google::protobuf::util::JsonStringToMessage({body.data(), body.size()}, &request);
    if (parsed.ok()) return base::Ok{};
    return base::invalid_argument(
        msg("the body is not a valid %1: %2", request.GetTypeName(), base::beginning(parsed.message().as_string(), 300)));
}

base::Result<> copy_headers(const Request& request, grpc::ClientContext& context) {
    if (const std::string version = request.header("Connect-Protocol-Version"); !version.empty() && version != "1")
        return base::invalid_argument(msg("Connect-Protocol-Version must be 1"));
    std::int64_t timeout_ms = default_timeout_ms;
    if (const std::string timeout = request.header("Connect-Timeout-Ms"); !timeout.empty()) {
        if (timeout.size() > 10 || !std::ranges::all_of(timeout, absl::ascii_isdigit))
            return base::invalid_argument(msg("Connect-Timeout-Ms must be a number of at most ten digits"));
        std::from_chars(timeout.data(), timeout.data() + timeout.size(), timeout_ms);
    }
    context.set_deadline(std::chrono::system_clock::now() + std::chrono::milliseconds(timeout_ms));
    const std::string authorization = request.header("Authorization");
    if (authorization.empty() || !std::ranges::all_of(authorization, absl::ascii_isprint))
        return base::Error{ErrorCode::unauthenticated, msg("the request has no token; send the header Authorization: Bearer TOKEN")};
    context.AddMetadata("authorization", authorization);
    // The service ignores an invalid trace context, but gRPC cannot carry every character.
    if (const std::string trace = request.header("traceparent"); !trace.empty() && std::ranges::all_of(trace, absl::ascii_isprint))
        context.AddMetadata("traceparent", trace);
    return base::Ok{};
}

// Null if the path names no method.
const google::protobuf::MethodDescriptor* method_of(std::string_view path) {
    static const auto* service =
        google::protobuf::DescriptorPool::generated_pool()->FindServiceByName(v1::OperatorService::service_full_name());
    const std::string prefix = "/" + service->full_name() + "/";
    return path.starts_with(prefix) ? service->FindMethodByName(std::string(path.substr(prefix.size()))) : nullptr;
}

std::unique_ptr<Message> new_message(const google::protobuf::Descriptor* type) {
    return std::unique_ptr<Message>(google::protobuf::MessageFactory::generated_factory()->GetPrototype(type)->New());
}

grpc::Status call(Stub& stub, grpc::ClientContext& context, const Request& request, const Message& message, Message& reply) {
    grpc::CompletionQueue queue;
    grpc::Status status;
    const auto reader = stub.PrepareUnaryCall(&context, request.path, message, &queue);
    reader->StartCall();
    reader->Finish(&reply, &status, &status);
    void* tag = nullptr;
    bool delivered = false;
    // A call that nobody waits for would otherwise occupy one of the connections until its timeout.
    while (queue.AsyncNext(&tag, &delivered, std::chrono::system_clock::now() + std::chrono::milliseconds(200)) ==
           grpc::CompletionQueue::TIMEOUT)
        if (request.abandoned()) context.TryCancel();
    return status;
}

Response serve(Stub& stub, const Request& request) {
    const auto* method = method_of(request.path);
    if (!method)
        return error_response({ErrorCode::unimplemented, msg("there is no such method; the path is /indoubt.v1.OperatorService/METHOD")},
                              404);
    if (method->client_streaming() || method->server_streaming())
        return error_response({ErrorCode::unimplemented, msg("%1 is a stream, which only gRPC serves", method->name())});
    if (request.method != "POST") return error_response({ErrorCode::unimplemented, msg("use POST")}, 405);
    const std::string content_type = absl::AsciiStrToLower(request.header("Content-Type"));
    const std::string type(absl::StripAsciiWhitespace(content_type.substr(0, content_type.find(';'))));
    if (type != json_type && type != binary_type)
        return error_response({ErrorCode::unimplemented, msg("send the header Content-Type: application/json")}, 415);

    grpc::ClientContext context;
    const auto message = new_message(method->input_type()), reply = new_message(method->output_type());
    if (const auto copied = copy_headers(request, context); !copied) return error_response(copied.error());
    if (const auto parsed = parse_body(request.body, type == json_type, *message); !parsed) return error_response(parsed.error());
    if (const grpc::Status status = call(stub, context, request, *message, *reply); !status.ok())
        return error_response(transport::to_error(status));
    if (type == binary_type) return {200, type, reply->SerializeAsString()};
    std::string json;
    if (const auto printed = google::protobuf::util::MessageToJsonString(*reply, &json); !printed.ok())
        return error_response({ErrorCode::internal, base::verbatim(printed.message().as_string())});
    return {200, type, json + "\n"};
}

Response refuse(int status, const Text& why) {
    const ErrorCode code = status == 408   ? ErrorCode::deadline_exceeded
                           : status == 415 ? ErrorCode::unimplemented
                           : status == 503 ? ErrorCode::unavailable
                                           : ErrorCode::resource_exhausted;
    return error_response({code, why}, status == 415 ? 0 : status);
}

}  // namespace

Handlers connect_handlers(const std::string& service_address, const std::optional<security::TlsTarget>& tls) {
    const auto stub = std::make_shared<Stub>(tls ? transport::open_channel(service_address, transport::Use::calls, *tls)
                                                 : transport::open_channel(service_address, transport::Use::calls));
    return {[stub](const Request& request) { return serve(*stub, request); }, refuse};
}

}  // namespace indoubt::http
