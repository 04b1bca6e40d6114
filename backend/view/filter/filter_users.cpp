// SPDX-License-Identifier: GPL-3.0-or-later
// Who "me" is, for those who are asked and do not know who asks.
#include "view/filter/filter_node.h"

namespace indoubt::view {

std::string filter_naming(std::string_view written, std::string_view actor) {
    if (actor.empty() || actor.find('"') != actor.npos || !Filter::parse(written)) return std::string(written);  // an error is at its place
    const FilterText plain = plain_filter(written);
    const std::string_view text = plain.text;
    std::string out;
    std::size_t reported = 0;
    for (const FilterToken& token : tokenize_filter(text)) {
        if (!token.field || token.field->field != FilterField::claimed || !token.closed) continue;
        for (const FilterPiece& piece : filter_pieces(text, token)) {
            if (lower(piece.text) != "me") continue;
            out += std::string(text.substr(reported, piece.from - reported)) + '"' + std::string(actor) + '"';
            reported = piece.to;
        }
    }
    return reported == 0 ? std::string(written) : out + std::string(text.substr(reported));
}

}  // namespace indoubt::view
