# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures how many payments a second the cluster posts from a backlog to a receiver that takes 100 ms for each request."""
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from http_test import HttpDaemon
from support.cases import argument_parser, report
from support.checks import equal
from webhook_delivery_test import Application, Recorder
from webhook_test import secret_file

RECEIVER_S = 0.1


def slowly(event):
    time.sleep(RECEIVER_S)
    return 204


def measure(daemon, title, start, payments, events_per_payment, *options):
    receiver, count = Recorder(slowly), payments * events_per_payment
    daemon.ctl("subscription", "add", "measured", "--since", start, "--webhook", receiver.url, *secret_file(daemon), *options)
    while len(receiver.accepted) < count:
        time.sleep(0.005)
    seconds = time.monotonic() - receiver.requests[0]
    daemon.ctl("subscription", "remove", "measured")
    report(f"{title}: {payments / seconds:.1f} payments/s, {count / seconds:.0f} events/s, at most {receiver.most_open} requests at once")


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--payments", type=int, default=600)
    arguments = parser.parse_args()
    with HttpDaemon(arguments.bin) as daemon:
        shop, payments = Application(daemon, "shop"), arguments.payments
        start = daemon.ok("ListEvents", position="now")["position"]
        with ThreadPoolExecutor(8) as pool:
            replies = pool.map(lambda number: shop.pay(f"order-{number}", amount={"minor": 1, "currency": "EUR"}), range(payments))
            equal({reply["outcome"] for reply in replies}, {"OUTCOME_COMMIT"})
        measure(daemon, "All events, one at a time", start, min(payments, 10), 3)
        measure(daemon, "All events, --parallel 32", start, payments, 3, "--parallel", "32")
        measure(daemon, "--type payment.committed --parallel 8", start, payments, 1, "--type", "payment.committed", "--parallel", "8")
        measure(daemon, "--application, with its default of 8", start, payments, 1, "--application", "shop")


if __name__ == "__main__":
    main()
