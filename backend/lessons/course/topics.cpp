// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/topics.h"

#include <algorithm>
#include <cstddef>

namespace indoubt::lessons {

namespace {

struct TopicPlan {
    Text title;
    std::vector<std::string_view> names;
};

// A lesson follows those that its captions refer to, and a challenge ends its topic.
std::vector<TopicPlan> topic_plans() {
    return {{msg("Two-phase commit: the basics"), {"commit", "no-vote", "coordinator-crash", "cooperative-termination", "block-2pc"}},
            {msg("Timeouts and recovery"), {"vote-timeout", "participant-crash", "restart-without-record", "presumed-abort-and-commit"}},
            {msg("Three-phase commit"), {"3pc-survives", "3pc-splits", "quorum-3pc", "lose-money-in-3pc"}},
            {msg("Consensus: Paxos and Raft"), {"paxos-commit", "raft-failover", "majority-voting", "raft-minority", "raft-figure-8"}},
            {msg("Locks, leases and fencing"), {"deadlock", "fencing", "etcd-takeover"}},
            {msg("Isolation"), {"fractured-read", "locking-read", "fool-the-auditor"}},
            {msg("Heuristic decisions"), {"heuristic-decision", "resolve-without-damage"}},
            {msg("Sagas and separate transfers"), {"saga", "saga-retry", "principal-risk", "break-the-saga"}}};
}

bool is_whole_course(const std::vector<const Lesson*>& lessons) {
    for (std::size_t i = 0; i < lessons.size(); ++i)
        if (lessons[i]->number != i + 1) return false;
    return lessons.size() == suggested_path().size();
}

}  // namespace

std::vector<Topic> by_topic(const std::vector<const Lesson*>& lessons) {
    std::vector<Topic> topics;
    if (is_whole_course(lessons)) {
        for (const TopicPlan& plan : topic_plans()) {
            topics.push_back({plan.title, 0, {}});
            for (const std::string_view name : plan.names)
                if (const auto found = std::ranges::find(lessons, name, &Lesson::name); found != lessons.end())
                    topics.back().lessons.push_back(*found);
        }
    } else {
        topics.push_back({{}, 0, lessons});
    }
    for (Topic& topic : topics)
        for (const Lesson* lesson : topic.lessons) topic.minutes += lesson->minutes;
    return topics;
}

std::vector<Topic> by_topic(const std::vector<Lesson>& lessons) {
    std::vector<const Lesson*> all;
    all.reserve(lessons.size());
    for (const Lesson& lesson : lessons) all.push_back(&lesson);
    return by_topic(all);
}

std::vector<std::string_view> suggested_path() {
    std::vector<std::string_view> names;
    for (const TopicPlan& plan : topic_plans()) names.insert(names.end(), plan.names.begin(), plan.names.end());
    return names;
}

Text path_advice() {
    return msg("Start with lesson 1, and take the topics in this order. If you have only one hour, take lessons 1, 2, 3, 6, 7, 8 and 9.");
}

}  // namespace indoubt::lessons
