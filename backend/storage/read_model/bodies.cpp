// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/read_model/bodies.h"

#include <zstd.h>

#include <utility>

#include "base/check.h"
#include "storage/read_model/schema.h"

namespace indoubt::read_model {
namespace {

constexpr std::size_t dictionary_bytes = std::size_t{16} << 10;
constexpr std::size_t largest_body_bytes = std::size_t{64} << 20;  // A larger size in a frame's header is damage.
constexpr int body_compression_level = -1;                         // Negative levels skip the entropy coding of literals.

}  // namespace

Result<Bodies> Bodies::load(storage::Connection& connection) {
    auto rows = prepare_sql(connection, "SELECT data FROM dictionary");
    if (!rows) return rows.error();
    Bodies bodies;
    const auto read = for_each_row(connection, *rows, [&] {
        bodies.m_dictionary = rows->bytes(0);
        return Result<bool>(false);
    });
    if (!read) return read.error();
    return bodies;
}

Result<std::string> Bodies::encode(storage::Connection& connection, const view::Transaction& payment) {
    thread_local const std::unique_ptr<ZSTD_CCtx, std::size_t (*)(ZSTD_CCtx*)> context(ZSTD_createCCtx(), ZSTD_freeCCtx);
    const std::string plain = encode_payment(payment);
    if (m_dictionary.empty()) m_sample += std::string_view(plain).substr(0, dictionary_bytes / 4);
    if (m_sample.size() >= dictionary_bytes) {
        auto insert = prepare_sql(connection, "INSERT INTO dictionary VALUES(?)");
        if (!insert) return insert.error();
        insert->bind(1, m_sample);
        if (!insert->run()) return file_error(connection);
        m_dictionary = std::exchange(m_sample, {});
        m_prepared.reset();
    }
    if (!m_prepared) m_prepared.reset(ZSTD_createCDict(m_dictionary.data(), m_dictionary.size(), body_compression_level), ZSTD_freeCDict);
    std::string data(ZSTD_compressBound(plain.size()), '\0');
    const std::size_t size =
        ZSTD_compress_usingCDict(context.get(), data.data(), data.size(), plain.data(), plain.size(), m_prepared.get());
    INDOUBT_CHECK(ZSTD_isError(size) == 0, "a body fits into the bound of its size");
    data.resize(size);
    return data;
}

Result<view::TransactionPtr> Bodies::decode(std::string_view data) const {
    thread_local const std::unique_ptr<ZSTD_DCtx, std::size_t (*)(ZSTD_DCtx*)> context(ZSTD_createDCtx(), ZSTD_freeDCtx);
    const auto size = ZSTD_getFrameContentSize(data.data(), data.size());
    std::string plain(size <= largest_body_bytes ? size : 0, '\0');
    // If this fails, the checksum in the payment does not match either.
    ZSTD_decompress_usingDict(context.get(), plain.data(), plain.size(), data.data(), data.size(), m_dictionary.data(),
                              m_dictionary.size());
    return decode_payment(plain);
}

}  // namespace indoubt::read_model
