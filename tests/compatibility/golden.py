# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the output of the release into a pattern, and compares later output with that pattern.

A pattern is JSON. "<number>" matches any number. Within a string, "<text>" matches any text and "<xid>" matches any XID.
Everything else must be equal, except that an object may have more keys than its pattern.
"""
import json
import re

# Text for people, which may be reworded.
PROSE_KEYS = {"text", "message", "why", "cause", "reason", "remark", "remarks", "last_event", "problem", "missing", "title", "caption",
              "result", "says", "tell_customer", "assumptions", "what_to_do", "summary", "next"}
# Values that depend on the clock, on thread timing or on the machine.
VARYING_KEYS = {"age_ms", "as_of", "asks", "decided_us", "applied_us", "events", "messages", "repeats", "forced_writes", "syncs", "checkpoint_syncs",
                "last_lsn", "synced_lsn", "last_hlc", "blocked_hlc", "address", "uri", "database", "token_file", "data", "pid", "seconds",
                "bytes", "lag_ns", "records_behind", "free_bytes", "size_bytes", "reserve_bytes", "lasts_s", "sync_ns", "vote_ns"}
# Values that are fixed in a stored directory, but differ between runs in a new cluster.
NEW_CLUSTER_KEYS = {"lsn", "prepared_lsn", "decided_lsn", "previous", "identity", "xids_begin_with", "in_doubt", "instances",
                    "paid_on", "window"}
# The stored directories end before the first of these times. The second precedes their reminders and execution dates.
RUN_TIME_NS = range(1_738_368_000 * 10**9, 4_039_372_800 * 10**9)  # 2025-02-01 to 2098-01-01
WILDCARDS = {"<text>": ".*", "<xid>": "[0-9a-f]{40}"}


def is_number(value):
    return isinstance(value, (int, float)) and not isinstance(value, bool)


def is_stored_text(parent, key, new_cluster):
    """Whether the value is the sentence of an operator note, or words that an operator typed. Neither may change."""
    if key != "reason" or not {"actor", "asked_by"} & parent.keys():
        return False
    # The reason of a new rejection is the error message.
    return not (new_cluster and parent.get("action", "").startswith("refused: "))


def is_end_of_last_downtime(parent, key):
    """The daemon of a stored directory was stopped, and that downtime ends when the test starts it again."""
    return key == "until" and parent.get("kind") == "daemon-stopped"


def pattern_of(value, new_cluster, key="", parent=None):
    if isinstance(value, dict):
        return {name: pattern_of(member, new_cluster, name, value) for name, member in value.items()}
    if isinstance(value, list):
        return [pattern_of(member, new_cluster, key, parent) for member in value]
    varies = key in VARYING_KEYS or (new_cluster and key in NEW_CLUSTER_KEYS) or is_end_of_last_downtime(parent, key)
    if is_number(value):
        return "<number>" if varies or int(value) in RUN_TIME_NS else value
    if not isinstance(value, str):
        return value
    if key == "reason" and parent.get("code", value) != value:
        return value  # An error has a specific reason code. A generic one repeats the status code, and may become specific.
    if varies or (key in PROSE_KEYS and not is_stored_text(parent, key, new_cluster)):
        return "<text>"
    if new_cluster:
        value = re.sub(r"\b[0-9a-f]{40}\b", "<xid>", value)
        value = re.sub(r"\b[0-9a-f]{32}\b|\b\d{19}\b", "<text>", value)  # generated keys and times
    return value


def differences(pattern, value, path=""):
    """Yields a line for each place where the value does not match the pattern."""
    if isinstance(pattern, dict) and isinstance(value, dict):
        for key, member in pattern.items():
            if key in value:
                yield from differences(member, value[key], f"{path}.{key}")
            else:
                yield f"{path}.{key} is missing"
    elif isinstance(pattern, list) and isinstance(value, list):
        if len(pattern) != len(value):
            yield f"{path} has {len(value)} elements, expected {len(pattern)}"
        for index, (expected, found) in enumerate(zip(pattern, value)):
            yield from differences(expected, found, f"{path}[{index}]")
    elif not matches(pattern, value):
        yield f"{path} is {json.dumps(value)[:300]}, expected {json.dumps(pattern)[:300]}"


def matches(pattern, value):
    if pattern == "<number>":
        return is_number(value)
    if isinstance(pattern, str) and isinstance(value, str):
        expression = "".join(WILDCARDS.get(part, re.escape(part)) for part in re.split("(<text>|<xid>)", pattern))
        return re.fullmatch(expression, value, re.DOTALL) is not None
    return type(pattern) is type(value) and pattern == value


def dump(value, indent=""):
    """Formats JSON with one line for each small object, which keeps the files short and their diffs readable."""
    line = json.dumps(value, ensure_ascii=False)
    if len(line) <= 400 or not isinstance(value, (dict, list)):
        return line
    inner = indent + " "
    if isinstance(value, list):
        return "[\n" + ",\n".join(inner + dump(member, inner) for member in value) + f"\n{indent}]"
    lines = []
    for key, member in value.items():
        text = f"{json.dumps(key, ensure_ascii=False)}: {dump(member, inner)}"
        if lines and not isinstance(member, dict) and "\n" not in lines[-1] + text and len(lines[-1] + text) <= 200:
            lines[-1] += ", " + text
        else:
            lines.append(text)
    return "{\n" + ",\n".join(inner + text for text in lines) + f"\n{indent}}}"
