// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/http/connect.h"

#include <absl/strings/ascii.h>
#include <absl/strings/escaping.h>
#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <charconv>
#include <nlohmann/json.hpp>

#include "base/reason_code.h"
#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/http/json_request.h"
#include "net/http/openapi.h"
#include "net/http/plain_json.h"
#include "net/transport/status.h"
#include "net/transport/unary_call.h"

namespace indoubt::http {
namespace {

using base::ErrorCode;
using google::protobuf::Message;

constexpr std::string_view json_type = "application/json", binary_type = "application/proto";
constexpr std::size_t loop_message_bytes_max = 8 << 10;  // Converting a larger message would delay the other connections.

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

base::Result<std::chrono::milliseconds> timeout_of(const Request& request) {
    const std::string timeout = request.header("Connect-Timeout-Ms");
    if (timeout.empty()) return {default_timeout};
    if (timeout.size() > 10 || !std::ranges::all_of(timeout, absl::ascii_isdigit))
        return base::invalid_argument(msg("Connect-Timeout-Ms must be a number of at most ten digits"));
    std::int64_t timeout_ms = 0;
    std::from_chars(timeout.data(), timeout.data() + timeout.size(), timeout_ms);
    if (timeout_ms == 0) return base::Error{ErrorCode::deadline_exceeded, msg("Connect-Timeout-Ms is 0, so the request was not executed")};
    return std::chrono::milliseconds(timeout_ms);
}

base::Result<transport::CallHeaders> headers_of(const Request& request) {
    if (const std::string version = request.header("Connect-Protocol-Version"); !version.empty() && version != "1")
        return base::invalid_argument(msg("Connect-Protocol-Version must be 1"));
    std::string authorization = request.header("Authorization");
    if (authorization.empty())
        return base::Error{ErrorCode::unauthenticated, msg("the request has no token; send the header Authorization: Bearer TOKEN")};
    if (!std::ranges::all_of(authorization, absl::ascii_isprint))
        return base::Error{ErrorCode::unauthenticated, msg("the token contains a character that is not ASCII, such as a byte order mark")};
    return transport::CallHeaders{std::move(authorization), request.header("traceparent")};
}

// Null if the path names no method.
const google::protobuf::MethodDescriptor* method_of(std::string_view path) {
    static const auto* service =
        google::protobuf::DescriptorPool::generated_pool()->FindServiceByName(v1::OperatorService::service_full_name());
    const std::string prefix = "/" + service->full_name() + "/";
    return path.starts_with(prefix) ? service->FindMethodByName(std::string(path.substr(prefix.size()))) : nullptr;
}

Exchange::On thread_for(std::size_t message_bytes) {
    return message_bytes <= loop_message_bytes_max ? Exchange::On::loop : Exchange::On::worker;
}

class HttpCall final : public transport::UnaryCall, public std::enable_shared_from_this<HttpCall> {
  public:
    HttpCall(const google::protobuf::MethodDescriptor& method, transport::CallHeaders headers, std::chrono::milliseconds timeout,
             ExchangePtr exchange, bool json)
        : UnaryCall(method, std::move(headers), std::chrono::system_clock::now() + timeout),
          m_exchange(std::move(exchange)),
          m_json(json) {}

    std::size_t unconverted_bytes() const override { return m_is_converted ? 0 : m_exchange->request().body.size(); }
    grpc::Status convert() override {
        m_is_converted = true;
        const auto parsed = parse_body(m_exchange->request().body, m_json, request());
        return parsed ? grpc::Status::OK : transport::to_status(parsed.error());
    }

  private:
    void answer(const grpc::Status& status) override {
        m_exchange->run(thread_for(reply().ByteSizeLong()),
                        [self = shared_from_this(), status] { self->m_exchange->respond(self->response(status)); });
    }

    Response response(const grpc::Status& status) {
        // If the client still waits, it was the service that cancelled the call, and its answer may be partial.
        if (cancelled())
            return error_response(base::unavailable(msg("the service has stopped, so it is unknown whether the request took effect")));
        if (!status.ok()) return error_response(transport::to_error(status));
        if (!m_json) return {200, std::string(binary_type), reply().SerializeAsString()};
        if (std::string plain; print_plain_json(reply(), plain)) return {200, std::string(json_type), plain + "\n"};
        std::string json;
        if (const auto printed = google::protobuf::util::MessageToJsonString(reply(), &json); !printed.ok())
            return error_response({ErrorCode::internal, base::verbatim(printed.message().as_string())});
        return {200, std::string(json_type), json + "\n"};
    }

    const ExchangePtr m_exchange;
    const bool m_json;
    bool m_is_converted = false;
};

// Returns the response if the request is rejected.
std::optional<Response> start_call(transport::UnaryEntry& entry, const ExchangePtr& exchange) {
    const Request& request = exchange->request();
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
    const auto timeout = timeout_of(request);
    if (!timeout) return error_response(timeout.error());
    auto headers = headers_of(request);
    if (!headers) return error_response(headers.error());

    const auto call = std::make_shared<HttpCall>(*method, std::move(headers).value(), *timeout, exchange, type == json_type);
    exchange->set_timeout(*timeout, [call] { call->cancel(); });
    exchange->run(thread_for(request.body.size()), [call, &entry] { entry.enter(call); });
    return std::nullopt;
}

void serve(transport::UnaryEntry& entry, const ExchangePtr& exchange) {
    const Request& request = exchange->request();
    if (request.path == "/openapi.json" && (request.method == "GET" || request.method == "HEAD"))
        exchange->run(Exchange::On::worker, [exchange] { exchange->respond({200, std::string(json_type), openapi_description()}); });
    else if (auto rejection = start_call(entry, exchange))
        exchange->respond(std::move(*rejection));
}

std::atomic<std::uint64_t> refused_api_connections = 0;

Response refuse(int status, const Text& why) {
    if (status == 503) ++refused_api_connections;
    const ErrorCode code = status == 400                    ? ErrorCode::invalid_argument
                           : status == 408 || status == 504 ? ErrorCode::deadline_exceeded
                           : status == 415                  ? ErrorCode::unimplemented
                           : status == 500                  ? ErrorCode::internal
                           : status == 503                  ? ErrorCode::unavailable
                                                            : ErrorCode::resource_exhausted;
    return error_response({code, why}, status == 415 ? 0 : status);
}

}  // namespace

std::uint64_t api_connections_refused() { return refused_api_connections; }

ConnectApi make_connect_api() {
    const auto entry = std::make_shared<transport::UnaryEntry>();
    return {{[entry](const ExchangePtr& exchange) { serve(*entry, exchange); }, refuse}, entry};
}

}  // namespace indoubt::http
