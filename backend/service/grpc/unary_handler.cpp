// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/unary_handler.h"

#include <grpcpp/impl/codegen/proto_utils.h>
#include <grpcpp/impl/codegen/server_callback_handlers.h>
#include <grpcpp/server_context.h>

#include <memory>
#include <utility>

#include "base/turn.h"
#include "service/grpc/access.h"
#include "service/grpc/call_batcher.h"

namespace indoubt::operators {
namespace {

class GrpcCall final : public transport::UnaryCall, public grpc::ServerUnaryReactor {
  public:
    GrpcCall(const google::protobuf::MethodDescriptor& method, const grpc::CallbackServerContext& context, grpc::ByteBuffer& reply)
        : UnaryCall(method, headers_of(context), context.deadline()), m_reply_bytes(reply) {}

    // Without a `batcher`, it is served at once.
    static GrpcCall* start(const std::shared_ptr<GrpcCall>& call, grpc::ByteBuffer request, const transport::UnaryEntry::Serve& serve,
                           const std::shared_ptr<CallBatcher>& batcher) {
        call->m_self = call;
        if (!Codec::Deserialize(&request, &call->request()).ok()) {
            call->finish({grpc::StatusCode::UNIMPLEMENTED, ""});  // as gRPC's own handlers answer
        } else if (batcher) {
            call->m_batcher = batcher;
            batcher->add(call);
        } else {
            serve(call);
        }
        return call.get();
    }
    void OnCancel() override { cancel(); }
    void OnDone() override {
        if (m_batcher) m_batcher->call_ended(*this);
        m_self.reset();
    }

  private:
    using Codec = grpc::SerializationTraits<google::protobuf::Message>;

    void answer(const grpc::Status& status) override {
        bool owned = false;
        const grpc::Status encoded = status.ok() ? Codec::Serialize(reply(), &m_reply_bytes, &owned) : status;
        // Writing to the socket takes a while, so a node first finishes its turn.
        base::Turn::at_end(this, [self = m_self, encoded] { self->Finish(encoded); });
    }

    grpc::ByteBuffer& m_reply_bytes;
    std::shared_ptr<CallBatcher> m_batcher;
    std::shared_ptr<GrpcCall> m_self;  // until gRPC is done with the reactor
};

}  // namespace

// Generated code registers its raw callback methods in the same way, but needs a class for each.
grpc::internal::MethodHandler* make_unary_handler(const google::protobuf::MethodDescriptor& method, transport::UnaryEntry::Serve serve,
                                                  bool batches) {
    const auto batcher = batches ? std::make_shared<CallBatcher>(serve) : nullptr;
    return new grpc::internal::CallbackUnaryHandler<grpc::ByteBuffer, grpc::ByteBuffer>(
        [&method, serve = std::move(serve), batcher](grpc::CallbackServerContext* context, const grpc::ByteBuffer* request,
                                                     grpc::ByteBuffer* reply) {
            return GrpcCall::start(std::make_shared<GrpcCall>(method, *context, *reply), request->Valid() ? *request : grpc::ByteBuffer(),
                                   serve, batcher);
        });
}

}  // namespace indoubt::operators
