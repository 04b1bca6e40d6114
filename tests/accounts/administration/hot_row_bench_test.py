# SPDX-License-Identifier: GPL-3.0-or-later
"""The rate of payments between two databases: without contention, and with one hot row in each. Every payment must commit."""
import statistics
import sys
from contextlib import ExitStack
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from banks import Banks, Database, start_server
from support.cases import argument_parser
from support.checks import equal, eventually

ACCOUNTS, BALANCE = 10_000, 10**10


def measure(site, stores, clients, seconds):
    external = [f"--external={node}={store.address()}" for node, store in stores.items()]
    result = site.do("bench", "commit", "--json", "--participants", "2", "--accounts", ACCOUNTS, "--clients", clients, "--seconds", seconds,
                     "--warm-up", "1", "--dir", site.directory, *external).json
    return result["committed_per_s"], result["aborted"]


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--server", default="postgresql", choices=["postgresql", "postgresql-18", "mariadb", "mysql-8", "mysql-9"])
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=int, default=4)
    arguments = parser.parse_args()
    with ExitStack() as stack:
        stores = {node: Database(start_server(stack, arguments.server)) for node in "AB"}
        site = Banks(stack, arguments.bin, arguments.server, None)
        site.start(*(f"--accounts={node}={store.address()}" for node, store in stores.items()))
        eventually(lambda: all("indoubt_accounts" in store.tables() for store in stores.values()))
        for node, store in stores.items():
            store.sql("INSERT INTO indoubt_accounts VALUES " + ", ".join(f"('{node}-{number + 1:06}', 'EUR', {BALANCE})" for number in range(ACCOUNTS)))
        site.stop()
        site.environment.pop("INDOUBT_CONNECT")
        aborted = 0
        for title in "no contention", "a nostro account in each database":
            if "nostro" in title:
                for store in stores.values():
                    store.book_twice()
            rounds = [{clients: measure(site, stores, clients, arguments.seconds) for clients in (1, 8, 32)} for _ in range(arguments.rounds)]
            for clients in rounds[0]:
                rates, aborts = zip(*(one[clients] for one in rounds))
                print(f"{title}, {clients} clients: {statistics.median(rates):.0f} payments/s ({min(rates):.0f} to {max(rates):.0f}), {sum(aborts)} aborted", flush=True)
                aborted += sum(aborts)
        equal(aborted, 0)


if __name__ == "__main__":
    main()
