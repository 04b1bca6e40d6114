#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# make.sh PROGRAMS DIR: lets the indoubtd and indoubtctl in PROGRAMS write a few small clusters that together hold every kind of record,
# and packs each into DIR, with what those programs say of its payments and accounts. format-fixtures.md says when.
set -Eeuo pipefail
programs=$(realpath "$1") out=$(realpath "$2") here=$(realpath "$(dirname "$0")")
work=$(mktemp -d); export XDG_RUNTIME_DIR=$work USER=ana TZ=UTC LC_ALL=C.UTF-8
pid=; trap 'if [ -n "$pid" ]; then kill -9 "$pid" 2>/dev/null || true; fi; rm -rf "$work"' EXIT

trap 'echo "line $LINENO: $BASH_COMMAND" >&2; tail -5 "$work/said" >&2' ERR

cluster() {  # NAME OPTION...: starts it
  data=$work/$1; shift
  rm -f "$data.ready"  # of its last start
  "$programs/indoubtd" --data "$data" --hidden --log-level warn "$@" >"$data.ready" & pid=$!
  within "its start" grep -qs ready "$data.ready"
}
ctl() { "$programs/indoubtctl" --connect "unix:$data/run/operator.sock" --token-file "$data/token" "$@" >>"$work/said" 2>&1; }
within() { local what=$1 i; shift; for ((i = 0; i < 200; i++)); do if "$@"; then return 0; fi; sleep 0.1; done; echo "never came: $what" >&2; tail -20 "$work/said" >&2; exit 1; }
answers() { "$programs/indoubtctl" --connect "unix:$data/run/operator.sock" --token-file "$data/token" "$@" --json 2>>"$work/said"; }
stands() { answers tx show "$1" | grep -Eq "\"state\": \"($2)\""; }
down() { answers node list | tr -d ' \n' | grep -q "\"node\":\"$1\"[^}]*\"state\":\"down\""; }
damaged() { answers tx show "$1" | grep -q '"damage": true'; }
paid() { pay "$1"; stands "$1" committed; }
pay() { ctl submit --demo --reference "$1" --key "key-$1" --wait applied "${@:2}" || true; }
pay_many() {  # NAME COUNT: in one file
  { echo "end_to_end_id,debtor_account,creditor_account,amount,currency"
    for ((i = 1; i <= $2; i++)); do echo "$1-$i,DE37900000010000471108,LU289990000000471200,$i.25,EUR"; done; } >"$work/$1.csv"
  ctl import "$work/$1.csv" --open-accounts 5000
}
meanwhile() { pay "$@" & }
stop() { kill -"$1" "$pid"; wait "$pid" 2>/dev/null || true; pid=; }
order() { local what=$1 of=$2; shift 2; ctl tx "$what" "$of" --reason "for the record" --ticket CASE-7 "$@"; }

# What the directory holds, and then what its own programs make of a copy: the answers of today's are held to theirs.
keep() {
  rm -rf "$data/run" "$data/token" "$data/cluster.lock" "$data"/*.db-shm
  tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner -cf - "$(basename "$data")" | gzip -9n >"$out/$(basename "$data").tar.gz"
  cluster "$(basename "$data")"
  within "an end of all payments" settled
  answers tx list --limit 100000 >"$out/$(basename "$data").payments.json"
  answers account list --limit 100000 >"$out/$(basename "$data").accounts.json"
  stop TERM
}
settled() { ! answers tx list --filter 'state:active,preparing,in-doubt,blocked,committing,aborting' | grep -q '"xid"'; }

# One coordinator: every protocol that it can run alone, every order, forced outcomes with and without damage.
cluster one-coordinator --prepare-timeout-ms 60000
for protocol in 2pc 2pc-pa 2pc-pc 3pc 3pc-quorum 3pc-e3pc; do pay "PLAIN-$protocol" --protocol "$protocol"; done
pay COOPERATIVE --cooperative
ctl import "$here/../payments/files/samples/two-payments.pain.001.001.03.xml" --open-accounts 5000
ctl submit --from NL36KSTL0000471300 --to DE37900000010000471108 --amount 99999.00 --reference TOO-MUCH --key key-TOO-MUCH || true

ctl fault add hold YES from C to T
meanwhile ABORTED; within "a vote that is held" stands ABORTED "preparing|in-doubt"
order abort ABORTED
ctl fault clear
ctl fault add drop PREPARE to C
meanwhile REFUSED; within "a payment under way" stands REFUSED "preparing|in-doubt"
order refuse REFUSED --branch C
ctl fault clear

ctl fault add crash before force COMMIT at T
meanwhile UNHARMED; within "the end of T" down T
for branch in A B C; do order resolve UNHARMED --rollback --branch "$branch"; done
ctl node restart T; within "its end" stands UNHARMED aborted
for branch in A B C; do within "the decision at $branch" order forget UNHARMED --branch "$branch"; done

ctl fault add crash before force COMMIT at T
meanwhile FORCED-COMMIT; within "the end of T" down T
order resolve FORCED-COMMIT --commit --branch A
ctl node restart T; within "its damage" damaged FORCED-COMMIT

for reference in COMPENSATED FORGOTTEN DAMAGED; do
  ctl fault add crash after force COMMIT at T
  meanwhile "$reference"; within "the end of T" down T
  order resolve "$reference" --rollback --branch A
  ctl node restart T; within "its damage" damaged "$reference"
done
order compensate COMPENSATED
order forget FORGOTTEN --branch A
ctl tx note DAMAGED "called the customer back" --ticket CASE-8
ctl tx claim DAMAGED
ctl node crash B; ctl node start B

# E3PC's branches end without the coordinator, for and against; then it stays away, and the power goes.
ctl fault add crash before send PRE-COMMIT at T
meanwhile TERMINATED --protocol 3pc-e3pc; within "an end without T" stands TERMINATED aborted
ctl node restart T
ctl fault add crash after send PRE-COMMIT 3 at T
meanwhile CARRIED-ON --protocol 3pc-e3pc; within "an end without T" stands CARRIED-ON committed
ctl node restart T
ctl fault add crash after force COMMIT at T
meanwhile IN-DOUBT; within "the end of T" down T
stop KILL; keep

# Three managers whose decisions are a Raft log; one of them misses more than its leader keeps entry by entry.
cluster three-managers --protocol raft-2pc --faults 1
pay FIRST; within "a leader" paid FIRST
pay_many TOGETHER 12
ctl node stop T3
pay_many AWAY 30
ctl node start T3
pay_many BACK 12
pay BESIDE --protocol paxos-commit
stop TERM; keep

# Acceptors, one coordinator that is lost in the middle, and branches that guard keys.
cluster acceptors --protocol paxos-commit --faults 1
pay_many PLAIN 5
ctl fault add crash before send COMMIT at T
pay TAKEN-OVER
within "an end without T" stands TAKEN-OVER committed
ctl node restart T
pay FAST --protocol paxos-commit-fast
stop TERM; keep

# What came with version 4: payments that wait for their day, accounts that are set, and a log that has lost its records.
cluster waiting
pay FIRST
for later in LATER NEVER; do ctl submit --demo --reference "$later" --key "key-$later" --execution-date 2099-12-31; done
ctl scheduled cancel NEVER --reason "for the record"
for alone in on off; do ctl account set DE37900000010000471108 --serial-debits "$alone" --reason "for the record"; done
stop TERM
rm "$data/B.db"
cluster waiting --accept-loss B --reason "for the record"
within "what the other logs tell" paid SECOND
stop TERM; keep

# What came with version 5: people, rules, hand-over, and a forced outcome that takes two.
cluster people
as() { "$programs/indoubtctl" --connect "unix:$data/run/operator.sock" --token-file "$work/$1.token" "${@:2}" >>"$work/said" 2>&1; }
pay FIRST
ctl user add 'Ana Ruiz' --permissions act --token-file "$work/ana.token"
ctl user add 'Ben Roth' --permissions act,approve --token-file "$work/ben.token"
ctl user approval-threshold 100EUR
ctl alert-rule add 'many refusals' --when 'refused>20%'
ctl fault add crash before force COMMIT at T
meanwhile TWO-PEOPLE; within "the end of T" down T
as ana tx claim TWO-PEOPLE
as ana tx note TWO-PEOPLE --customer-informed "we are looking into it"
as ana tx resolve TWO-PEOPLE --rollback --branch A --reason "for the record" || true  # it waits for Ben
as ben tx approve TWO-PEOPLE
ctl node restart T; within "its end" stands TWO-PEOPLE aborted
stop TERM; keep
