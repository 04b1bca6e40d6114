// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/shape.h"

#include "base/check.h"
#include "engine/commit/declared.h"
#include "engine/commit/etcd/store.h"

namespace indoubt::simulation {

events::ClusterShape make_shape(const ShapeSetup& setup) {
    using Shape = events::ClusterShape;
    const std::uint32_t managers = 2 * setup.faults + 1;
    INDOUBT_CHECK(setup.participants >= 1 && setup.participants <= 19, "participants are A to S");
    INDOUBT_CHECK(!setup.colocated || setup.participants >= setup.faults + 1, "every active manager is a participant's node");
    Shape shape;
    shape.name = "Simulation";
    shape.protocol = setup.protocol;
    const auto add = [&](const std::string& name, Shape::Role role) { shape.members.push_back({base::NodeId::of(name), name, "", role}); };
    if (!setup.colocated) add("T", setup.faults == 0 ? Shape::by_place : Shape::manager);
    for (std::uint32_t i = 0; i < setup.participants; ++i)
        add(std::string(1, static_cast<char>('A' + i)), setup.colocated ? (i < managers ? Shape::both : Shape::participant) : setup.faults == 0 ? Shape::by_place : Shape::participant);
    for (std::uint32_t i = setup.colocated ? setup.participants : 1; i < managers; ++i) add("T" + std::to_string(i + 1), Shape::manager);
    shape.coordinator = shape.members.front().node;
    add_store(shape);
    return shape;
}

void add_store(events::ClusterShape& shape) {
    const base::NodeId store = commit::etcd::store_node();
    if (commit::declared_of(shape.protocol.name).uses_store && shape.members.back().node != store)
        shape.members.push_back({store, "Decision store", "", events::ClusterShape::store});
}

}  // namespace indoubt::simulation
