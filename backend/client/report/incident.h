// SPDX-License-Identifier: GPL-3.0-or-later
// What happened to the cluster in a stretch of time: crashes, cuts and faults in their order, what was wrong and for how long, which
// payments had to wait and how they ended, and who did what, with charts of what was paid. Of a shift also why the rest was not. Asks the
// cluster; not for a GUI's thread.
#pragma once
#include "client/report/reading.h"
#include "client/report/words.h"

namespace indoubt::report {

base::Result<Report> of_incident(client::OperatorClient& client, Span span, const Reader& reader, const Reading& reading = {});
base::Result<Report> of_shift(client::OperatorClient& client, Span span, const Reader& reader, const Reading& reading = {});

}  // namespace indoubt::report
