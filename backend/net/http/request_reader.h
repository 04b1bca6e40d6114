// SPDX-License-Identifier: GPL-3.0-or-later
// Feeds the bytes of a connection to Beast's parser, and applies the limits on size. Internal to this library.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "net/http/server.h"

namespace indoubt::http {

struct Refusal {
    int status = 0;
    Text why;
};

class RequestReader {
  public:
    // What the current request asks of its response.
    struct Wishes {
        bool keep_alive = false, only_head = false, has_token = false;
    };

    explicit RequestReader(std::size_t body_limit);
    ~RequestReader();
    RequestReader(const RequestReader&) = delete;
    RequestReader& operator=(const RequestReader&) = delete;

    void begin();
    // Removes the bytes of the current request from `input`, as far as it can use them.
    std::optional<Refusal> consume(std::string& input);
    bool is_complete() const;
    Request take();

    bool take_continue();  // true once, if the client waits for "100 Continue"
    std::size_t body_bytes() const;
    const Wishes& wishes() const { return m_wishes; }

  private:
    struct Parser;
    std::optional<Refusal> consume_head(std::string& input);
    std::optional<Refusal> consume_body(std::string& input);
    Refusal body_too_large() const;

    const std::size_t m_body_limit;
    std::unique_ptr<Parser> m_parser;
    Request m_request;
    Wishes m_wishes;
    bool m_awaits_continue = false;
    std::size_t m_encoded_bytes = 0;  // of the body, with the headers of its chunks
};

}  // namespace indoubt::http
