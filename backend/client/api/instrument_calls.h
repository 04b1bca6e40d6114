// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and extends the register of instruments (view/queries/instruments.h). The functions block.
#pragma once
#include "client/api/replies.h"

namespace indoubt::client {

struct Instrument {
    std::string code, name;
    base::Currency unit;
};

Result<std::vector<Instrument>> list_instruments(OperatorClient& client);
// Returns false if it was already registered with this name and these decimals.
Result<bool> add_instrument(OperatorClient& client, const std::string& code, const std::string& name, int decimals,
                            const std::string& actor);
// A currency, or a registered instrument.
Result<base::Currency> unit_named(OperatorClient& client, const std::string& code);

}  // namespace indoubt::client
