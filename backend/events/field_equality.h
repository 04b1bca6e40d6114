// SPDX-License-Identifier: GPL-3.0-or-later
// Compares two structs through their field list. Shared pointers are compared by their targets, and other members with their own operator.
#pragma once
#include "events/fields.h"
#include "events/pointees.h"

namespace indoubt::events {

class Same : public ByType<Same> {
  public:
    // `beside`: up to two members of `a` that may differ.
    Same(const void* a, const void* b, const void* beside = nullptr, const void* beside_too = nullptr)
        : m_a(static_cast<const char*>(a)), m_b(static_cast<const char*>(b)), m_beside{beside, beside_too} {}
    bool holds() const { return m_holds; }

    template <class T>
    void field(int, const char*, const T& x) {
        if (&x == m_beside[0] || &x == m_beside[1]) return;
        // The member of `b` at the same offset as x in `a`.
        if (m_holds) m_holds = equal(x, *reinterpret_cast<const T*>(m_b + (reinterpret_cast<const char*>(&x) - m_a)));
    }

  private:
    template <class T>
    static bool equal(const T& x, const T& y) {
        return x == y;
    }
    template <class T>
    static bool equal(const std::shared_ptr<const T>& x, const std::shared_ptr<const T>& y) {
        return same_pointee(x, y);
    }
    static bool equal(const Payload& x, const Payload& y) {
        return x.index() == y.index() &&
               std::visit([&](const auto& one) { return equal(one, *std::get_if<std::decay_t<decltype(one)>>(&y)); }, x);
    }

    const char* m_a;
    const char* m_b;
    const void* m_beside[2];
    bool m_holds = true;
};

template <class T, class... Beside>
[[gnu::flatten]] bool same(const T& a, const T& b, const Beside&... beside) {
    Same same(&a, &b, &beside...);
    visit_fields(same, a);
    return same.holds();
}

}  // namespace indoubt::events
