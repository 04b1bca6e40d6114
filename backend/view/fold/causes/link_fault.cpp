// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/link_fault.h"

#include <algorithm>
#include <sstream>

#include "base/strings.h"

namespace indoubt::view {

bool LinkFault::covers(NodeId sender, NodeId recipient) const {
    const auto fits = [](const std::vector<NodeId>& named, NodeId node) { return named.empty() || std::ranges::count(named, node) > 0; };
    return (fits(from, sender) && fits(to, recipient)) || (bidirectional && fits(from, recipient) && fits(to, sender));
}

std::optional<NodeFault> node_fault_of(const std::string& rule) {
    std::istringstream words(rule);
    std::string act, word;
    words >> act;
    if (act != "crash" && act != "slow" && act != "full") return std::nullopt;
    NodeFault fault;
    fault.act = act == "crash" ? NodeFault::Act::crash : act == "slow" ? NodeFault::Act::slow_disk : NodeFault::Act::full_disk;
    fault.once = act == "crash";
    if (act == "slow" && words >> word >> fault.delay_ms >> word && word == "s") fault.delay_ms *= 1000;
    while (words >> word) {
        if (word == "at" && words >> word)
            fault.at = NodeId::of(word);
        else if (word == "always" || (word == "times" && words >> word && word != "1"))
            fault.once = false;
    }
    return fault;
}

std::optional<LinkFault> link_fault_of(const std::string& rule) {
    std::string spaced = rule, act, word;
    std::ranges::replace(spaced, ',', ' ');
    std::istringstream words(spaced);
    words >> act;
    LinkFault fault;
    const bool partition = act == "partition";
    if (partition || act == "cut") {
        fault.bidirectional = partition;
    } else if (act == "delay") {
        fault.act = LinkFault::Act::delay;
        if (words >> fault.delay_ms >> word && word == "s") fault.delay_ms *= 1000;
    } else if (act == "drop" || act == "hold" || act == "duplicate") {
        fault.act = act == "drop" ? LinkFault::Act::drop : act == "hold" ? LinkFault::Act::hold : LinkFault::Act::duplicate;
        fault.times = 1;
    } else {
        return std::nullopt;
    }
    if (fault.act != LinkFault::Act::cut) words >> fault.kind;
    fault.kind = base::upper(fault.kind);
    std::vector<NodeId>* side = &fault.from;
    while (words >> word) {
        if (word == "from" || word == "to" || word == "and") {
            side = word == "from" && !partition ? &fault.from : &fault.to;
            fault.bidirectional = fault.bidirectional || word == "and";
        } else if (word == "for") {
            words >> fault.xid;
        } else if (word == "times") {
            words >> fault.times;
        } else if (word == "once" || word == "always") {
            fault.times = word == "once" ? 1 : 0;
        } else if (const auto node = NodeId::parse(word)) {
            side->push_back(*node);
        }
    }
    return fault;
}

std::vector<CutLink> links_cut_by(const std::string& rule) {
    std::vector<CutLink> links;
    if (const auto fault = link_fault_of(rule); fault && fault->act == LinkFault::Act::cut)
        for (const NodeId from : fault->from)
            for (const NodeId to : fault->to) links.push_back({from, to, fault->bidirectional, 0, fault->xid});
    return links;
}

}  // namespace indoubt::view
