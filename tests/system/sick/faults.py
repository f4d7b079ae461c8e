"""Makes the server that the clients use sick, by a seed, and judges what the users and the administrator then see. It runs on the laptop."""

import argparse
import itertools
import json
import operator
import random
import re
import socket
import sys
import time
from collections.abc import Callable
from datetime import datetime
from pathlib import Path
from statistics import mean
from typing import Any

from network import SERVERS, Network, within
from workload import ECHO_BYTES, WAYS, Workload, connect, exchange, run, ssh

# What a sick server may cost a user once a leader exists. That includes the CPU time of a cold server, so only a benchmark can ask for it.
COST = 3
# On any machine, a use that takes longer has waited for a timeout instead of turning to another server.
HELD_UP = 10
# From the table of when access ends. A connection's peer may notice the close a moment later.
CONNECTION_ENDS, COMMAND_ENDS = 1 + 1, 5
GRANT_SECONDS = 15
# The first dial to a host also carries the certificates with which the ends prove themselves.
PROOF_BYTES = 3000
FAULTS: dict[str, Callable[[Network, int], None]] = {
    "freeze": Network.freeze,
    "cut": Network.cut,
    "deafen": Network.deafen,
    "kill": Network.kill,
    "restart": Network.stop,
    "wait": Network.keep_waiting,
    "fill": Network.fill,
}
# Firewalls of the router in the actor cluster, and its new address.
MEMBER_FAULTS = ("input", "output", "move")
MEMBERS = 7
RESTARTS = ("kill", "restart", "wait")
# By how much a server's memory may rise from the third quarter of a long run to the fourth.
GROWTH_MIB = 10


class Trial:
    def __init__(self, network: Network, spared: int | None, cost: int) -> None:
        """The spared server is never restarted, so that its memory shows a leak."""
        self.network = network
        self.chance = random.Random(0)
        self.spared = spared
        self.cost = cost
        self.slowest: dict[str, float] = {}
        # When each fault of a server was being injected.
        self.injections: list[tuple[float, float]] = []
        self.memory: list[int] = []
        self.workload = Workload()
        self.findings: list[str] = []
        self.fault = "start"
        self.freezes = 0
        self.names = {server: network.name(server) for server in SERVERS}
        self.person = network.call(1, "people")[0]["id"]
        self.services = {service["name"]: service["id"] for service in network.call(1, "services?limit=100")}
        # The last event that each grant must have, and how long each connection under a grant lasted.
        self.last_events: dict[str, str] = {}
        self.lasted: dict[str, float] = {}

    def require(self, holds: object, finding: str) -> None:
        if not holds:
            self.findings.append(f"{self.fault}: {finding}")
            print(time.strftime("%X"), "FAULT", self.findings[-1])

    def in_time(self, what: str, limit: float, holds: Callable[[], object]) -> bool:
        took = within(limit + 20, holds)
        self.require(took is not None and took <= limit, f"{what} takes {f'{took:.1f} s' if took else 'for ever'} (expected: up to {limit:.1f} s)")
        return took is not None

    def took(self, what: str, seconds: float) -> None:
        self.slowest[what] = max(seconds, self.slowest.get(what, 0))
        self.require(seconds <= self.cost, f"{what} takes {seconds:.1f} s (expected: up to {self.cost} s)")

    def works(self, what: str, use: Callable[[], object]) -> bool:
        seconds = within(self.cost + 20, use)
        self.require(seconds is not None, f"{what} does not work")
        self.took(what, seconds or 0)
        return seconds is not None

    def inject(self, fault: str, victim: int) -> None:
        began = time.time()
        FAULTS[fault](self.network, victim)
        self.injections.append((began, time.time()))

    def grant(self, server: int, service: str, seconds: int) -> tuple[str, float]:
        body = {"personId": self.person, "serviceId": self.services[service], "reason": self.fault, "durationSeconds": seconds}
        grant = self.network.call(server, "grants", body)["id"]
        self.last_events[grant] = "expired"
        return grant, datetime.fromisoformat(self.network.call(server, f"grants/{grant}")["expiresAt"]).timestamp()

    def command_runs(self) -> bool:
        return self.network.on("db1", "pgrep -fx 'sleep 4242'", check=False).returncode == 0

    def grant_and_end(self, server: int, meanwhile: Callable[[], None] | None = None) -> None:
        """Grants a service and a shell. Without another fault meanwhile, they may also be ended early."""
        early = meanwhile is None and self.chance.random() < 0.5
        grants = [self.grant(server, service, GRANT_SECONDS * (20 if early else 1)) for service in ("secret", "db1-root")]
        peers: list[socket.socket] = []

        def connects() -> bool:
            peers.append(connect("secret"))
            return True

        if not self.works("a new grant", connects):
            return
        began = time.time()
        self.works("a granted SSH login", lambda: ssh("root", "nohup sleep 4242 >/dev/null 2>&1 & echo started"))
        # The login may end before its shell has started the command.
        self.require(within(HELD_UP, self.command_runs) is not None, "a granted command does not run")
        if meanwhile:
            meanwhile()
        for grant, _ in grants if early else []:
            self.network.call(server, f"grants/{grant}", method="DELETE")
            self.last_events[grant] = "ended"
        end, end_of_shell = (time.time() if early else expiry for _, expiry in grants)
        self.require(early or self.command_runs() or time.time() > end_of_shell - 1, "a command is stopped while its grant lasts")
        # A slow machine may come here after the grant's end, and must then find the connection closed.
        watched = time.time()
        with peers[0] as peer:
            try:
                while time.time() < end + 20:
                    exchange(peer)
                    time.sleep(0.2)
            except OSError:
                self.lasted[grants[0][0]] = time.time() - began
        self.require(end - 1 < time.time() <= max(end, watched) + CONNECTION_ENDS, f"a connection ends {time.time() - end:.1f} s after its grant")
        if not self.in_time("the end of a command", end_of_shell + COMMAND_ENDS - time.time(), lambda: not self.command_runs()):
            self.network.on("db1", "pkill -fx 'sleep 4242'")

    def problems(self, server: int) -> dict[str, str]:
        return {each["name"]: each["text"] for each in self.network.call(server, "diagnosis/status")["controllers"]["problems"]}

    def has_leader(self, servers: list[int]) -> bool:
        leaders = {each["id"] for server in servers for each in self.network.call(server, "/fabric/v1/cluster/list-members") if each["leader"]}
        return len(leaders) == 1 and leaders <= {self.names[server] for server in servers}

    def judge_uses(self, start: float, gateways_lost: float = 0) -> None:
        """Each use since then has worked. One that was under way then may have failed, but has not held up the next."""
        for way in WAYS:
            # A web request ends with the gateway that is serving it. The other connections resume.
            since = max(start, gateways_lost) if way == "a web request" else start
            uses = [use for use in self.workload.uses if use.way == way and use.began + use.seconds > since]
            failed = [use.failure for use in uses if use.failure and use.began > since]
            self.require(uses and not failed, f"{way} fails {len(failed)} of {len(uses)} times: {failed[:1]}")
            slowest = max((use.began + use.seconds - max(use.began, since) for use in uses), default=0)
            print(f"  {way}: {slowest:.1f} s at most")
            self.took(way, slowest)

    def judge_public_name(self, victim: int, others: list[int]) -> None:
        addresses = ",".join(f"10.0.{server}.2" for server in [victim, *others])
        for path in ("portal/", "install.sh"):
            get = ("curl", "-fsS", "--resolve", f"net.example.com:443:{addresses}", f"https://net.example.com/{path}")
            self.works(path, lambda: run(*get))  # noqa: B023

    def judge_command(self, victim: int, others: list[int]) -> None:
        """A command at the sick server has what the others have just stored."""
        name = f"marker{len(self.last_events)}"
        self.network.call(others[0], "services", {"name": name, "encryptionRequired": True})
        listed = self.network.on(f"net{victim}", f"ziti-pekko edge list services 'name=\"{name}\"'", check=False)
        self.require(f" {name} " in listed.stdout, f"a command at the sick server says: {listed.stdout}{listed.stderr}")

    def one_fault(self, fault: str) -> None:
        network = self.network
        victim = network.busiest([server for server in SERVERS if server != self.spared or fault not in RESTARTS])
        others = [server for server in SERVERS if server != victim]
        self.fault = f"{fault} of net{victim}"
        print(time.strftime("%X"), self.fault)
        self.inject(fault, victim)
        self.freezes += fault == "freeze"
        if fault != "fill":
            self.in_time("the election", 10, lambda: self.has_leader(others))
        since = time.time()
        self.grant_and_end(self.chance.choice(others))
        if fault != "freeze":
            self.judge_public_name(victim, others)
        for server in SERVERS if fault == "fill" else others:
            self.in_time(f"the verdict of net{server}", 10, lambda: list(self.problems(server)) == [self.names[victim]])  # noqa: B023
        self.require(fault == "fill" or not network.is_ready(victim), "a load balancer takes the sick server for ready")
        self.judge_uses(since)
        if fault in ("cut", "deafen"):
            self.judge_command(victim, others)
        self.heal([victim])

    def lose_quorum(self) -> None:
        fault = self.chance.choice(("cut", "kill"))
        self.fault = f"no quorum, by {fault}"
        print(time.strftime("%X"), self.fault)
        survivor = self.spared if fault == "kill" and self.spared else self.chance.choice(SERVERS)
        victims = [server for server in SERVERS if server != survivor]
        since = lost = time.time()

        def lose_two() -> None:
            nonlocal lost
            for victim in victims:
                self.inject(fault, victim)
            lost = time.time()

        self.grant_and_end(survivor, lose_two)
        self.judge_uses(since, lost)
        listed = self.network.on(f"net{survivor}", "ziti-pekko edge list services", check=False)
        self.require(listed.returncode != 0 and "quorum" in listed.stderr, f"a command does not fail for the quorum: {listed.stderr}")
        status = self.network.on(f"net{survivor}", "ziti-pekko status", check=False)
        self.require(status.returncode != 0 and "no Raft leader" in status.stdout, f"status says: {status.stdout}{status.stderr}")
        self.heal(victims)

    def members(self) -> set[str]:
        return {each["address"] for each in self.network.call(1, "/fabric/v1/actor-cluster") if each["isReachable"]}

    def trouble_member(self, fault: str) -> None:
        """A fault of the router in the actor cluster costs no other member its place."""
        network = self.network
        self.fault = f"{fault} of the member"
        print(time.strftime("%X"), self.fault)
        self.in_time("a whole actor cluster", 120, lambda: len(self.members()) == MEMBERS)

        def removed_servers() -> int:
            logs = "".join((network.work / f"net{server}.log").read_text() for server in SERVERS)
            return len(re.findall(r"@net\d\S+ was unreachable for too long", logs))

        def names_the_port() -> bool:
            problems = network.call(2, "diagnosis/status")["routers"]["problems"]
            return len(problems) == 1 and "cannot reach net2.example.com:6263" in problems[0]["text"]

        before, since = removed_servers(), time.time()
        if fault == "move":
            network.move_member()
            self.in_time("its removal", 20, lambda: len(self.members()) < MEMBERS)
        else:
            network.wall_in_member(fault)
            self.in_time("the verdict of status", 40, names_the_port)
            network.on("member", "nft delete table inet sick")
            self.judge_uses(since)
        self.in_time("its return", 120, lambda: len(self.members()) == MEMBERS)
        self.require(removed_servers() == before, "a healthy member was removed")
        self.heal([])

    def heal(self, victims: list[int]) -> None:
        for victim in victims:
            self.network.heal(victim)

        def is_healthy(server: int) -> bool:
            status = self.network.call(server, "diagnosis/status")
            return all(status[section]["unhealthy"] == 0 for section in ("controllers", "routers"))

        self.in_time("the recovery", 120, lambda: all(self.network.is_ready(server) and is_healthy(server) for server in SERVERS))
        print("  MiB:", *(self.network.memory_mib(server) for server in SERVERS))
        if self.spared:
            self.memory.append(self.network.memory_mib(self.spared))

    def upgrade(self) -> None:
        """Restarts each server with the new release. Those of the old one keep serving meanwhile."""
        for server in SERVERS:
            self.fault = f"upgrade of net{server}"
            print(time.strftime("%X"), self.fault)
            others = [other for other in SERVERS if other != server]
            self.inject("restart", server)
            self.in_time("the election", 10, lambda: self.has_leader(others))  # noqa: B023
            since = time.time()
            self.grant_and_end(others[0])
            self.heal([server])
            self.judge_uses(since)

    def judge_memory(self) -> None:
        self.fault = "memory"
        quarter = len(self.memory) // 4
        third, fourth = mean(self.memory[-2 * quarter : -quarter]), mean(self.memory[-quarter:])
        print(f"  net{self.spared} has {third:.0f} MiB in the third quarter, and {fourth:.0f} MiB in the fourth")
        self.require(fourth <= third + GROWTH_MIB, "it has not leveled off")

    def history(self, query: str) -> tuple[list[dict[str, Any]], list[dict[str, Any]]]:
        records, gaps, cursor = [], [], ""
        while cursor is not None:
            page = self.network.call(1, f"history?kind=connection&result=ok&limit=500&{query}" + (f"&cursor={cursor}" if cursor else ""))
            records += page["records"]
            gaps += [gap for controller in page["controllers"] for gap in controller["gaps"]]
            cursor = page["next"]
        return records, gaps

    def dials_recorded(self) -> tuple[int, int]:
        """How many the history has, and how many it must have."""
        records, gaps = self.history("service=echo")
        periods = [(datetime.fromisoformat(gap["from"]).timestamp(), datetime.fromisoformat(gap["to"]).timestamp()) for gap in gaps]
        dials = [use for use in self.workload.uses if use.way == "a dial" and not use.failure]
        certain = sum(not any(begin - 1 <= use.began <= end + 1 for begin, end in periods) for use in dials)
        return sum(record["count"] for record in records), certain

    def judge_history(self) -> None:
        self.fault = "history"
        dials = [use for use in self.workload.uses if use.way == "a dial"]
        # The last record is stored a moment after its dial.
        within(HELD_UP, lambda: operator.ge(*self.dials_recorded()))
        records = self.history("service=echo")[0]
        longest = max(use.seconds for use in dials)
        for record in (each for each in records if each["count"] == 1):
            self.require((record["durationMillis"] or 0) / 1000 <= longest + COST, f"a brief dial has lasted {record['durationMillis']} ms")
            self.require((record["bytesSent"] or 0) <= ECHO_BYTES + PROOF_BYTES, f"a brief dial has sent {record['bytesSent']} bytes")
        recorded, certain = self.dials_recorded()
        print(f"  {recorded} dials are recorded, of {len(dials)}")
        # A server that thaws may still carry out the dial that its client has repeated elsewhere.
        # A client also repeats a dial whose server has failed between the record and the answer.
        interrupted = sum(any(use.began <= end and begin <= use.began + use.seconds for use in dials) for begin, end in self.injections)
        most = len(dials) + self.freezes + interrupted
        self.require(certain <= recorded <= most, f"{recorded} dials are recorded (expected: {certain} to {most})")
        for record in self.history("service=secret")[0]:
            lasted = self.lasted.get(record["allowedBy"][0]["id"]) if record["allowedBy"] else None
            if lasted is not None and record["durationMillis"] is not None:
                self.require(record["durationMillis"] / 1000 <= lasted + COST, f"a connection of {lasted:.0f} s has {record['durationMillis']} ms")

    def judge_webhooks(self) -> None:
        self.fault = "webhooks"

        def told(grant: str) -> set[str]:
            return {event["data"]["event_type"] for event in self.workload.events if grant in json.dumps(event)}

        # The last grants have expired without a quorum, so their events follow the recovery.
        within(HELD_UP, lambda: all(last in told(grant) for grant, last in self.last_events.items()))
        for grant, last in self.last_events.items():
            self.require(told(grant) == {"created", last}, f"the webhook has got {sorted(told(grant))} for a grant that has {last}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--work", type=Path, required=True)
    parser.add_argument("--machines", required=True, help="NAME=PID,...")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--faults", help=f"those to inject, in place of the seed's: {','.join([*FAULTS, *MEMBER_FAULTS])}")
    parser.add_argument("--minutes", type=int, default=0, help="goes on with the next seeds for so long, and never restarts the first server")
    parser.add_argument("--upgrade", action="store_true", help="the servers run an older release, and are upgraded first")
    parser.add_argument("--bench", action="store_true", help=f"the machine is idle, so a use may take only {COST} s")
    options = parser.parse_args()
    network = Network(options.work, dict(each.split("=") for each in options.machines.split(",")))
    trial = Trial(network, 1 if options.minutes else None, COST if options.bench else HELD_UP)
    if options.upgrade:
        trial.upgrade()
    end = time.monotonic() + 60 * options.minutes
    for seed in itertools.count(options.seed):
        print(time.strftime("%X"), "seed", seed)
        trial.chance.seed(seed)
        faults = [*FAULTS, trial.chance.choice(MEMBER_FAULTS)]
        for fault in options.faults.split(",") if options.faults else trial.chance.sample(faults, len(faults)):
            (trial.one_fault if fault in FAULTS else trial.trouble_member)(fault)
        trial.lose_quorum()
        if time.monotonic() >= end:
            break
    trial.workload.end()
    trial.judge_history()
    trial.judge_webhooks()
    if options.minutes >= 60:
        trial.judge_memory()
    for what, seconds in trial.slowest.items():
        print(f"slowest: {what}: {seconds:.1f} s")
    if trial.findings:
        sys.exit(f"the run from seed {options.seed} has {len(trial.findings)} faults")


main()
