# SPDX-License-Identifier: GPL-3.0-or-later
"""A model of one idempotency key whose first attempt is forced. It knows only the operator's commands and the decision."""
from dataclasses import dataclass, field


@dataclass
class Key:
    legs: dict  # The bank of each account, and the amount that the payment books on it.
    decision: bool | None = None  # True is COMMIT.
    forced: dict = field(default_factory=dict)  # The forced outcome of each bank.
    unclosed: set = field(default_factory=set)
    booked: set = field(default_factory=set)  # The banks at which the first attempt stands.
    paid_again: bool = False

    @property
    def banks(self):
        return {bank for bank, _ in self.legs.values()}

    def force(self, bank, commit):
        self.forced[bank] = commit
        self.unclosed.add(bank)
        self.booked |= {bank} if commit else set()

    def decide(self, commit):
        self.decision = commit
        self.booked |= self.banks - self.forced.keys() if commit else set()

    def damaged(self):
        return sorted(bank for bank in self.unclosed if (bank in self.booked) != self.decision)

    def compensate(self, bank):
        self.booked ^= {bank}
        self.unclosed.remove(bank)

    def forget(self, bank):
        self.unclosed.remove(bank)

    def may_close(self, paid):
        return paid == self.decision or self.forced == dict.fromkeys(self.banks, paid)

    def close(self, paid):
        self.booked, self.unclosed = self.banks if paid else set(), set()

    def result(self):
        """One of pending, paid, free (a retry pays), unpaid and dismissed."""
        if self.decision is None or self.damaged():
            return "pending"
        if self.booked == self.banks or self.paid_again:
            return "paid"
        if self.booked:
            return "dismissed"
        return "unpaid" if self.decision else "free"

    def changes(self):
        """The change of each balance. The invariant is that no account is booked twice."""
        times = {account: (bank in self.booked) + self.paid_again for account, (bank, _) in self.legs.items()}
        assert max(times.values()) <= 1
        return {account: times[account] * minor for account, (_, minor) in self.legs.items()}
