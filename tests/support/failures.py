# SPDX-License-Identifier: GPL-3.0-or-later
"""Records the failed requests that change state, so that a polling loop repeats one only if the test has named its error.

    eventually(lambda: daemon.json("submit", "--demo", "--key", "rent"), retrying=TRANSIENT)

reply_of(), the gRPC client and the HTTP clients record a failure whether or not their caller checks the result. An aborted payment counts
as a failure, and a request that is not listed here as a read counts as changing state.
The named errors are regular expressions. Most of them need --json, because indoubtctl prints a status code only there.
"""
import re
import threading
from pathlib import Path

# A node, the primary gateway or etcd is down, or has not answered in time. gRPC reports a broken connection as CANCELLED or UNKNOWN.
UNAVAILABLE = r"\b(UNAVAILABLE|DEADLINE_EXCEEDED)\b|^(CANCELLED|UNKNOWN):|try again in a second"
# A timeout, a restart or a failover has aborted a payment or left it undecided. The schedule retries the same kinds (engine/runtime/scheduled.cpp).
INTERRUPTED = "|".join([
    r"\bREFUSAL_(NONE|TIMEOUT|LOCK_TIMEOUT|TOO_MANY_WAITERS|WRONG_INCARNATION|ALREADY_FINISHED|ASKED_TO_REFUSE|COORDINATOR_RESTART|NOT_LEADER"
    r"|DEPOSED|TERMINATED|PAID_BEFORE)\b",
    r'"refusal": "(none|timeout|lock timeout|too many waiters|restarted since|already finished|asked to refuse|coordinator restart|not the leader'
    r'|deposed|terminated|paid before)"',
    r"no vote from|rejected PREPARE|lock not acquired|presumed abort|was fenced"])  # `settle` and `account close` print only the text.
TRANSIENT = f"{UNAVAILABLE}|{INTERRUPTED}"
# A call to a participant's database or service has failed, or the participant is still checking its store.
STORE_ERROR = r'REFUSAL_ACCOUNTS_ERROR|"refusal": "external accounts error"'
# A row of an import is undecided or was interrupted. AB06 is a timeout, and MS03 is the code of the other interruptions and of store errors.
ROW_INTERRUPTED = r'"unknown": [1-9]|"code": "(AB06|MS03)"'
# Some payments of `traffic` or `bench` got no reply.
UNANSWERED = r'"failed": [1-9]'
# The gateway has not yet received the records of an earlier request.
STALE_VIEW = r"\bNOT_FOUND\b|the original payment is not decided yet|requires the demo accounts"
# A standby gateway learns of a new user with a delay.
UNKNOWN_TOKEN = r"\bUNAUTHENTICATED\b"
# A forced branch has not learnt the decision yet. With a null refusal, `tx close` was accepted but has not finished.
DECISION_PENDING = r"""has not received the (coordinator's )?decision yet|the decision is still unknown|no (known )?heuristic damage|"refusal": null"""
# A scheduled payment cannot be cancelled during one of its attempts.
ATTEMPT_RUNNING = r"is (already )?being executed"
# A coordinator that has lost its lease restarts by itself.
NODE_RESTARTING = r"node \w+ is already down"
# `publish --to -` could not read or acknowledge all events. It prints no status code, even with --json.
FEED_INTERRUPTED = (r"some events may be missing|already has a reader|was rewound or reopened|the log of node \w+ (changed|cannot be read)"
                    r"|cannot be stored now|primary gateway|the gateway failed|cannot connect to|connection to .* was lost|timed out|try again"
                    r"|etcd (has no majority|is unreachable)")

GLOBAL_OPTIONS = re.compile(r"(--json |--(connect|cluster|context|token-file|as|actor) \S* )*")
READ_COMMANDS = re.compile(r"(status|audit|doctor|events|report|payment|log verify|alerts(?!.* --acknowledge)|(cluster|branches) check"
                           r"|(?!import |reconcile )\S+ (list|show|timeline|advise|history|locks|statement|positions|try|suggest|compare)"
                           r"|tx compensate(?!.* --reason)|.* --dry-run)( |$)")
READ_METHODS = re.compile(r"Get|List|Read|Try|Export|Watch|CompareStore|ResolveReference")


class Recorded(threading.local):
    def __init__(self):
        self.failures = []  # pairs of a request and its error


recorded = Recorded()


def record_command(command, reply):
    """Ignores other programs than indoubtctl."""
    words = ["_".join(str(word).split()) for word in command]
    start = next((index + 1 for index, word in enumerate(words) if Path(word).name.startswith("indoubtctl")), None)
    if reply.exit_code == 0 or start is None:
        return
    line = " ".join(words[start:])
    line = line[GLOBAL_OPTIONS.match(line).end():]
    if not READ_COMMANDS.match(line):
        recorded.failures.append((f"`indoubtctl {line}` (exit code {reply.exit_code})", reply.text))


def record_call(method, code, message):
    """`code` is the name of a gRPC status code or of a Refusal."""
    if not READ_METHODS.match(method):
        recorded.failures.append((f"the call {method}", f"{code}: {message}"))


def is_named(error, retrying):
    return bool(re.search(retrying, error)) if isinstance(retrying, str) else any(is_named(error, each) for each in retrying)


def allow_retry(start, retrying):
    """Removes this thread's failures from that index on. It raises instead if `retrying` does not name all of them."""
    for request, error in recorded.failures[start:]:
        assert is_named(error, retrying), f"{request} failed with an error that `retrying` does not name: {error[:3000]}"
    del recorded.failures[start:]
