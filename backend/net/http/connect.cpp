// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/http/connect.h"

#include <absl/strings/ascii.h>
#include <absl/strings/escaping.h>
#include <google/protobuf/util/json_util.h>
#include <grpcpp/generic/generic_stub.h>
#include <atomic>

#include <algorithm>
#include <array>
#include <charconv>
#include <nlohmann/json.hpp>

#include "base/reason_code.h"
#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/http/json_request.h"
#include "net/http/openapi.h"
#include "net/transport/channel.h"
#include "net/transport/status.h"

namespace indoubt::http {
namespace {

using base::ErrorCode;
using google::protobuf::Message;
using Stub = grpc::TemplatedGenericStub<Message, Message>;

constexpr std::string_view json_type = "application/json", binary_type = "application/proto";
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
    std::string info = absl::Base64Escape(transport::error_info(error));
    std::erase(info, '=');
    nlohmann::ordered_json detail{
        {"type", "google.rpc.ErrorInfo"}, {"value", info}, {"debug", {{"reason", base::reason_name(error)}, {"domain", "indoubt"}}}};
    if (!base::cause_name(error).empty()) detail["debug"]["metadata"]["cause"] = base::cause_name(error);
    const nlohmann::ordered_json body{
        {"code", code.name}, {"message", error.message.english()}, {"details", nlohmann::ordered_json::array({detail})}};
    return {status == 0 ? code.status : status, std::string(json_type),
            body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n", error.reason == base::ReasonCode::rate_limited};
}

base::Result<> parse_body(std::string_view body, bool json, Message& request) {
    if (json) return parse_json_request(body, request);
    if (request.ParseFromArray(body.data(), static_cast<int>(body.size()))) return base::Ok{};
    return base::invalid_argument(msg("the body is not a valid %1", request.GetTypeName()));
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
    if (request.path == "/openapi.json" && (request.method == "GET" || request.method == "HEAD"))
        return {200, std::string(json_type), openapi_description()};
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

std::atomic<std::uint64_t> refused_api_connections = 0;

Response refuse(int status, const Text& why) {
    if (status == 503) ++refused_api_connections;
    const ErrorCode code = status == 400   ? ErrorCode::invalid_argument
                           : status == 408 ? ErrorCode::deadline_exceeded
                           : status == 415 ? ErrorCode::unimplemented
                           : status == 503 ? ErrorCode::unavailable
                                           : ErrorCode::resource_exhausted;
    return error_response({code, why}, status == 415 ? 0 : status);
}

}  // namespace

std::uint64_t api_connections_refused() { return refused_api_connections; }

Handlers connect_handlers(const std::string& service_address, const std::optional<security::TlsTarget>& tls) {
    const auto stub = std::make_shared<Stub>(tls ? transport::open_channel(service_address, transport::Use::calls, *tls)
                                                 : transport::open_channel(service_address, transport::Use::calls));
    return {[stub](const Request& request) { return serve(*stub, request); }, refuse};
}

}  // namespace indoubt::http
