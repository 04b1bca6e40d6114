// SPDX-License-Identifier: GPL-3.0-or-later
// Result<T>: a value or an Error a person can act on. Codes are gRPC's canonical ones, so that an error crosses the wire unchanged.
#pragma once
#include <new>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>

#include "base/check.h"
#include "base/text.h"

namespace indoubt::base {

enum class ErrorCode : unsigned char {
    ok = 0,
    invalid_argument = 3,
    deadline_exceeded = 4,
    not_found = 5,
    already_exists = 6,
    permission_denied = 7,
    resource_exhausted = 8,
    failed_precondition = 9,
    aborted = 10,
    out_of_range = 11,
    unimplemented = 12,
    internal = 13,
    unavailable = 14,
    data_loss = 15,
    unauthenticated = 16,
};

enum class ReasonCode : unsigned char;  // listed in reason_code.h, so that a new code does not recompile every file

// `message` says what is wrong and what to do about it; it starts in lower case and has no full stop.
struct Error {
    ErrorCode code = ErrorCode::internal;
    Text message;
    ReasonCode reason{};  // for programs, which never parse `message`; general by default
    bool provisional = false;  // a retry may get a different answer, so this one must not be cached; it does not cross the wire
    friend bool operator==(const Error&, const Error&) = default;
};

struct Ok {
    friend bool operator==(Ok, Ok) = default;
};

template <class T = Ok>
class [[nodiscard]] Result {
  public:
    Result(T value) : m_value(std::move(value)), m_ok(true) {}
    Result(Error error) : m_error(std::move(error)), m_ok(false) {}
    Result(const Result& other)
        requires std::is_copy_constructible_v<T>
        : m_ok(other.m_ok) {
        if (m_ok) ::new (&m_value) T(other.m_value);
        else ::new (&m_error) Error(other.m_error);
    }
    Result(Result&& other) noexcept : m_ok(other.m_ok) {
        if (m_ok) ::new (&m_value) T(std::move(other.m_value));
        else ::new (&m_error) Error(std::move(other.m_error));
    }
    Result& operator=(Result other) noexcept {
        this->~Result();
        return *::new (this) Result(std::move(other));
    }
    ~Result() { m_ok ? m_value.~T() : m_error.~Error(); }

    bool ok() const { return m_ok; }
    explicit operator bool() const { return ok(); }

    const T& value() const& {
        INDOUBT_CHECK(ok(), "value() of a failed result");
        return m_value;
    }
    T& value() & {
        INDOUBT_CHECK(ok(), "value() of a failed result");
        return m_value;
    }
    T&& value() && {
        INDOUBT_CHECK(ok(), "value() of a failed result");
        return std::move(m_value);
    }
    const T& operator*() const& { return value(); }
    T& operator*() & { return value(); }
    const T* operator->() const { return &value(); }
    T* operator->() { return &value(); }

    const Error& error() const {
        INDOUBT_CHECK(!ok(), "error() of a good result");
        return m_error;
    }

  private:
    union {  // Hundreds of types are results, and std::variant takes much longer to compile for each.
        T m_value;
        Error m_error;
    };
    bool m_ok;
};

inline Error invalid_argument(Text message, ReasonCode reason = {}) { return {ErrorCode::invalid_argument, std::move(message), reason}; }
inline Error failed_precondition(Text message, ReasonCode reason = {}) { return {ErrorCode::failed_precondition, std::move(message), reason}; }
inline Error not_found(Text message, ReasonCode reason = {}) { return {ErrorCode::not_found, std::move(message), reason}; }
inline Error unavailable(Text message, ReasonCode reason = {}) { return {ErrorCode::unavailable, std::move(message), reason}; }
inline Error data_loss(Text message, ReasonCode reason = {}) { return {ErrorCode::data_loss, std::move(message), reason}; }

}  // namespace indoubt::base
