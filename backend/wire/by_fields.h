// SPDX-License-Identifier: GPL-3.0-or-later
// Converts a struct that has a field list (events/fields.h, view/export/fields.h) to and from the generated class of its message. Both
// directions go through the wire format, so a new field needs no change here. For .cpp files only, because it is instantiated for every
// struct.
#pragma once
#include <google/protobuf/descriptor.h>

#include <string>

#include "wire/decoder.h"
#include "wire/encoder.h"

namespace indoubt::wire {

template <class T, class Message>
void to_generated(const T& value, Message& out) {
    std::string bytes;
    {
        Encoder encoder(bytes);
        encoder.body(value);
    }
    if (out.ParseFromString(bytes)) return;
    // A string is not valid UTF-8. Make the message invalid so that its reader rejects it; otherwise a partial payment would look complete.
    const auto* type = Message::descriptor();
    for (int i = 0; i < type->field_count(); ++i)
        if (type->field(i)->type() == google::protobuf::FieldDescriptor::TYPE_STRING && !type->field(i)->is_repeated())
            return out.GetReflection()->SetString(&out, type->field(i), "\xff");
}

// False: `failure` says which field is wrong.
template <class T, class Message>
bool from_generated(const Message& message, T& value, Failure& failure) {
    const std::string bytes = message.SerializeAsString();
    Decoder decoder(bytes, failure, true);
    return decoder.body(value);
}

}  // namespace indoubt::wire
