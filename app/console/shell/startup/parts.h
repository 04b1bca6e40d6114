// SPDX-License-Identifier: GPL-3.0-or-later
// What all places share, made once, in an order in which it can also go.
#pragma once
#include "feed/actions/traffic.h"
#include "feed/queries/users_reader.h"
#include "feed/stream/place.h"
#include "places/imports/file_run.h"

namespace indoubt::console::shell {

struct Parts {
    feed::Session session;
    feed::Selection selection;
    feed::CommandRegistry commands;
    feed::Navigator navigator;
    feed::Feed feed;
    feed::Executor executor;
    feed::Context context{&feed, &selection, &executor, &commands, &session, &navigator, &traffic};
    feed::Traffic traffic{context};
    feed::UsersReader people{context};
    imports::FileRun file{context};
};

}  // namespace indoubt::console::shell
