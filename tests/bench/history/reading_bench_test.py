# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints what each command and call that reads the history or handles many payments costs, among two numbers of payments.

The cost is the processor time of the daemon and the client, as the median of three runs if the work can be repeated. A row is marked if
its cost grows although its answer does not. INDOUBT_PAYMENTS sets the larger size (default 100000); the smaller one is a tenth of it.
"""
import datetime
import http.client
import itertools
import json
import os
import random
import re
import subprocess
import sys
import time
from dataclasses import dataclass
from operator import itemgetter
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.cases import argument_parser
from support.checks import equal, eventually
from support.daemon import Daemon

CUSTOMERS, BULK_ROWS, BULK_ACTIONS, CALLS = 2000, 1000, 100, 30
SUSPICIOUS_GROWTH = 2.5
PAYMENT_COLUMNS = "debtor_account,creditor_account,amount,currency,end_to_end_id,reference"


@dataclass
class Cost:
    ms: float
    client_mb: float
    daemon_mb: float  # above its size at the start


class Site(Daemon):
    fixed_options = "--no-demo-accounts", "--http", "127.0.0.1:0", "--listen", "127.0.0.1:0"
    timeout_s = 1800

    def write(self, name, header, rows):
        with open(self.directory / name, "w") as file:
            file.writelines(f"{line}\n" for line in itertools.chain([header], rows))
        return name

    def processor_s(self):
        return time.clock_gettime(~self.process.pid << 3 | 2)  # the kernel's clock of that process

    def memory_mb(self, field):
        return int(re.search(rf"{field}:\s*(\d+)", Path(f"/proc/{self.process.pid}/status").read_text())[1]) / 1024

    def await_rest(self):
        for _ in range(600):
            before = self.processor_s()
            time.sleep(0.05)
            if self.processor_s() - before < 0.002:
                return

    def measure(self, work):
        """`work` returns the client's seconds and megabytes, and how many things it has done."""
        self.await_rest()
        Path(f"/proc/{self.process.pid}/clear_refs").write_text("5")  # This resets the peak.
        size, before = self.memory_mb("VmRSS"), self.processor_s()
        client_s, client_mb, count = work()
        return Cost((self.processor_s() - before + client_s) * 1000 / count, client_mb, self.memory_mb("VmHWM") - size)

    def command(self, *words, count=1):
        def work():
            with open(self.directory / "output", "w") as output:
                client = subprocess.Popen([self.ctl_program, *map(str, words)], cwd=self.directory, env=self.environment,
                                          stdin=subprocess.DEVNULL, stdout=output, stderr=output)
            _, status, usage = os.wait4(client.pid, 0)
            client.returncode = os.waitstatus_to_exitcode(status)
            assert client.returncode == 0, (words, client.returncode, (self.directory / "output").read_text()[-2000:])
            return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, count  # The peak is at least this script's size.
        return self.measure(work)

    def calls(self, method, request_of, expected):
        """The cost of one call over HTTP, without the client's."""
        def work():
            connection = http.client.HTTPConnection(self.ready["http"].removeprefix("http://"))
            for _ in range(CALLS):
                connection.request("POST", f"/indoubt.v1.OperatorService/{method}", json.dumps(request_of()),
                                   {"Authorization": f"Bearer {self.owner_token}", "Content-Type": "application/json"})
                reply = connection.getresponse().read().decode()
                assert expected in reply, (method, reply[:2000])
            connection.close()
            return 0, 0, CALLS
        return self.measure(work)


def customer(number):
    return f"CUST{number % CUSTOMERS:05}"


def transfer(key, minor=100, payer=1):
    return {"wait": "WAIT_APPLIED", "payment": {"idempotencyKey": key, "debtor": {"account": customer(payer)}, "creditor": {"account": "SHOP"},
                                                "amount": {"minor": minor, "currency": "EUR"}}}


def payment_rows(name, count, rng):
    """Every second one goes to the shop, so its account grows with the history."""
    for number in range(count):
        payer = rng.randrange(CUSTOMERS)
        payee = "SHOP" if number % 2 else customer(payer + rng.randrange(1, CUSTOMERS))
        yield f"{customer(payer)},{payee},{rng.randrange(100, 9999) / 100:.2f},EUR,{name}-{number},Invoice {name}-{number}"


def fill(site, payments):
    site.ctl("instrument", "add", "SAP", "--name", "SAP SE")
    accounts = [f"{customer(n)},Customer {n},{'AB'[n % 2]},EUR,1000000" for n in range(CUSTOMERS)]
    accounts += [f"{customer(n)}-SAP,Customer {n},C,SAP,100000" for n in range(BULK_ROWS)] + ["SHOP,Shop,C,EUR,0", "CCP,House,C,EUR,0"]
    site.ctl("account", "import", site.write("accounts.csv", "account,holder,bank,currency,balance", accounts), "--yes")
    numbers = itertools.count()
    site.calls("Submit", lambda: transfer(f"early-{next(numbers)}", 100_000), "PAYMENT_STATUS_PAID")
    site.calls("Submit", lambda: transfer("declined", 10**12), "PAYMENT_STATUS_FAILED")
    alike = (f"{customer(9)},SHOP,1.00,EUR,ALIKE-{number},Ticket {number}" for number in range(payments // 10))
    site.command("import", site.write("history.csv", PAYMENT_COLUMNS, itertools.chain(alike, payment_rows("OLD", payments * 9 // 10, random.Random(1)))))
    site.ctl("account", "freeze", customer(9), "--reason", "to decline its next payment")
    site.calls("Submit", lambda: transfer("alike", payer=9), "PAYMENT_STATUS_FAILED")
    site.ctl("account", "unfreeze", customer(9), "--reason", "done")
    equal(site.json("tx", "list", "--filter", "state:committed", "--limit", 1)["matched"], payments + CALLS)


def readings(site):
    """Yields the name of each case, whether its answer grows with the history, and a function that measures it."""
    numbers = itertools.count(time.time_ns())
    xid, started = itemgetter("id", "submitted_at")(site.json("payment", "show", "early-0"))

    def refund():
        number = next(numbers)
        return {"wait": "WAIT_APPLIED", "payment": {"idempotencyKey": f"back-{number}", "type": "return", "follows": f"early-{number % CALLS}",
                                                    "amount": {"minor": 1, "currency": "EUR"}}}
    for name, method, request_of, expected in (
            ("Submit, new", "Submit", lambda: transfer(f"new-{next(numbers)}", payer=2), "STATUS_PAID"),
            ("Submit, repeated", "Submit", lambda: transfer("early-0", 100_000), '"duplicate"'),
            ("Submit, declined", "Submit", lambda: transfer(f"new-{next(numbers)}", 10**12 + next(numbers) % 10**6), "STATUS_FAILED"),
            ("Submit, a return", "Submit", refund, "STATUS_PAID"),
            ("GetPayment, status_only", "GetPayment", lambda: {"idempotencyKey": "early-0", "statusOnly": True}, "PAYMENT_STATUS_"),
            ("GetPayment, unknown key", "GetPayment", lambda: {"idempotencyKey": "unknown", "statusOnly": True}, "not_found"),
            ("GetPayment, paid", "GetPayment", lambda: {"idempotencyKey": "early-0"}, "customer"),
            ("GetPayment, declined", "GetPayment", lambda: {"idempotencyKey": "declined"}, "STATUS_FAILED"),
            ("GetPayment, one of many alike", "GetPayment", lambda: {"idempotencyKey": "alike"}, "STATUS_FAILED"),
            ("ListEvents, first page", "ListEvents", lambda: {"position": "start", "limit": 100}, "events")):
        yield name, False, lambda: site.calls(method, request_of, expected)
    for line in ("status", "alerts", "payment show OLD-7", "payment list --limit 10 --filter ref=OLD-7", "payment list --filter state:failed",
                 "payment requests", "tx list --filter is:open", f"tx show {xid}", f"tx timeline {xid}", f"tx advise {xid}",
                 f"report payment {xid}", "report confirmation early-0 --for payer", "report list",
                 "audit --limit 10", "account list", "account show SHOP", "account history SHOP --limit 10",
                 "account locks", "account close CUST00005 --dry-run --to SHOP", "books trial-balance", "books trial-balance --day yesterday",
                 "scheduled list", "review list", "loan list", "difference list", "settle positions", "recovery show", "doctor",
                 "submit --from CUST00003 --to SHOP --amount 1 --pay-again"):
        yield line.replace(xid, "XID"), "yesterday" in line, lambda: site.command(*line.split())
    # The lists count all payments. A report reads those of each minute that it covers only in part, and all were made in a minute or two.
    for line in "payment list --limit 10", "tx list --limit 10", "report day", "report shift", f"report incident --since {started}":
        yield line.replace(started, "START"), True, lambda: site.command(*line.split())
    for line in ("payment list --csv", "account history SHOP", "account statement SHOP --output shop.xml", "reconcile shop.xml --account SHOP --dry-run",
                 "books journal --output journal.csv", "audit --csv", "risk try --default", "alert-rule try --when refused>20%", "alert-rule suggest", "log verify"):
        yield line, True, lambda: site.command(*line.split())


def bulk_work(site, today, name):
    """As readings(), but each case can run only once. The cost is that of one payment."""
    rng, later = random.Random(name), datetime.date.fromisoformat(today) + datetime.timedelta(9)
    site.write(f"{name}.csv", PAYMENT_COLUMNS, payment_rows(name, BULK_ROWS, rng))
    yield "import, a row", lambda: site.command("import", f"{name}.csv", count=BULK_ROWS)
    yield "import again, a row", lambda: site.command("import", f"{name}.csv", count=BULK_ROWS)
    parties = [rng.sample(range(BULK_ROWS // 10), 2) for _ in range(BULK_ROWS)]
    site.write("trades.csv", "id,date,instrument,quantity,price,buyer,buyer_securities,seller,seller_securities",
               (f"{name}{n},{today},SAP,2,12.50,{customer(a)},{customer(a)}-SAP,{customer(b)},{customer(b)}-SAP" for n, (a, b) in enumerate(parties)))
    yield "trade import, a trade", lambda: site.command("trade", "import", "trades.csv", "--yes", count=BULK_ROWS)
    site.write("positions.csv", "member,contract,quantity,trade_price", (f"{customer(n)},F,{1 - n % 2 * 2}," for n in range(BULK_ROWS)))
    site.write("prices.csv", "date,contract,currency,multiplier,previous_price,price", [f"{today},F,EUR,1,100,{100 + len(name)}"])
    yield "margin run, a payment", lambda: site.command("margin", "run", "--house", "CCP", "--positions", "positions.csv", "--prices", "prices.csv",
                                                        "--yes", "--correct", count=BULK_ROWS)
    site.write("list.txt", f"{name}-0", (f"{name}-{number}" for number in range(1, BULK_ACTIONS)))
    yield "tx note, a payment", lambda: site.command("tx", "note", "--list", "list.txt", "--yes", "checked", count=BULK_ACTIONS)
    site.write(f"{name}-later.csv", PAYMENT_COLUMNS + ",execution_date", (f"{row},{later}" for row in payment_rows(f"{name}L", BULK_ACTIONS, rng)))
    site.ctl("import", f"{name}-later.csv")
    yield "payment cancel, a payment", lambda: site.command("payment", "cancel", "--filter", f"file:{name}-later.csv", "--reason", "wrong file", "--yes",
                                                            count=BULK_ACTIONS)


def costs_among(programs, payments, only):
    """Returns whether each case may grow, and its cost: first with all payments in memory, and then with none, after a restart."""
    costs = {}
    with Site(programs) as site:
        fill(site, payments)
        today = site.json("books", "trial-balance")["day"]
        for place, name in ("in memory", "NEW"), ("restarted", "NEWER"):
            for case, grows, measure in readings(site):
                if re.search(only, case):
                    runs = sorted((measure() for _ in range(1 if grows else 3)), key=lambda cost: cost.ms)
                    costs[place, case] = grows, runs[len(runs) // 2]
            for case, measure in bulk_work(site, today, name):
                if re.search(only, case):
                    costs[place, case] = False, measure()
            site.stop()
            site.start()
            eventually(lambda: site.json("tx", "list", "--limit", 1)["complete"])
            time.sleep(4)  # The daemon resumes its keyframes after three seconds.
    return costs


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--cases", default="", help="a regular expression that selects cases by name")
    arguments = parser.parse_args()
    large = int(os.environ.get("INDOUBT_PAYMENTS", "100000"))
    few, many = (costs_among(arguments.bin, payments, arguments.cases) for payments in (large // 10, large))
    print(f"{'':60}{f'ms at {large // 10:,}':>14}{f'at {large:,}':>12}{'growth':>8}{'client MB':>11}{'daemon +MB':>12}")
    for (place, case), (may_grow, cost) in many.items():
        growth = cost.ms / few[place, case][1].ms
        print(f"{place:11}{case[:48]:49}{few[place, case][1].ms:14.2f}{cost.ms:12.2f}{growth:8.1f}{cost.client_mb:11.0f}{cost.daemon_mb:12.0f}"
              + ("  <- grows" if growth > SUSPICIOUS_GROWTH and not may_grow else ""))


if __name__ == "__main__":
    main()
