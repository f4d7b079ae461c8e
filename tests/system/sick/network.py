"""The machines of sick.sh, and the faults that its servers can have."""

import json
import os
import signal
import ssl
import subprocess
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

SERVERS = (1, 2, 3)
# The laptop and the host.
CLIENTS = "{ 10.0.4.2, 10.0.8.2 }"


def within(seconds: float, holds: Callable[[], object]) -> float | None:
    """How long it took until something held, or None if it did not in time."""
    began = time.monotonic()
    while time.monotonic() - began < seconds:
        try:
            if holds():
                return time.monotonic() - began
        except OSError:
            # A refusal or a timeout means "not yet".
            pass
        time.sleep(0.1)
    return None


class Network:
    def __init__(self, work: Path, machines: dict[str, str]) -> None:
        self.work = work
        self.machines = machines
        self.tls = ssl.create_default_context(cadata=self.on("net1", "cat disk/net/pki/root-ca/certs/root-ca.cert").stdout)
        self.session = ""
        password = (work / "admin-password").read_text().strip()
        self.session = self.call(1, "authenticate?method=password", {"username": "admin", "password": password})["token"]

    def command(self, machine: str, script: str) -> list[str]:
        if machine == "db1":
            return ["nsenter", "--all", "--target", self.machines[machine], "bash", "-ec", script]
        home = self.work / machine
        enter = ["nsenter", "--net", "--mount", "--target", self.machines[machine]]
        return [*enter, "env", "-C", str(home), f"HOME={home}", f"TMPDIR={home}/tmp", "bash", "-ec", script]

    def on(self, machine: str, script: str, check: bool = True) -> subprocess.CompletedProcess[str]:
        return subprocess.run(self.command(machine, script), capture_output=True, text=True, check=check, stdin=subprocess.DEVNULL)

    def call(self, server: int, path: str, body: object = None, method: str | None = None) -> Any:
        url = f"https://net{server}.example.com" + (path if path.startswith("/") else f"/edge/management/v1/{path}")
        headers = {"Content-Type": "application/json", "zt-session": self.session}
        request = urllib.request.Request(url, None if body is None else json.dumps(body).encode(), headers, method=method)
        with urllib.request.urlopen(request, timeout=20, context=self.tls) as response:
            return json.load(response)["data"]

    def is_ready(self, server: int) -> bool:
        """What a load balancer sees."""
        try:
            with urllib.request.urlopen(f"https://net{server}.example.com/health-checks/ready", timeout=2, context=self.tls):
                return True
        except OSError:
            return False

    def name(self, server: int) -> str:
        return self.on(f"net{server}", "basename disk/net/*-data -data").stdout.strip()

    def pid(self, server: int) -> int:
        return int((self.work / f"net{server}/pid").read_text())

    def memory_mib(self, server: int) -> int:
        return int(Path(f"/proc/{self.pid(server)}/statm").read_text().split()[1]) * os.sysconf("SC_PAGESIZE") >> 20

    def busiest(self, among: list[int]) -> int:
        """The server that the clients use."""
        rules = "; ".join(f"ip saddr {CLIENTS} ip daddr 10.0.{n}.2 counter" for n in SERVERS)
        self.on("firewall", f"nft 'table inet use {{ chain pass {{ type filter hook forward priority 0; {rules}; }}; }}'")
        time.sleep(3)
        listed = json.loads(self.on("firewall", "nft -j list table inet use; nft delete table inet use").stdout)["nftables"]
        counts = [each["rule"]["expr"][-1]["counter"]["bytes"] for each in listed if "rule" in each]
        return max(among, key=lambda server: counts[SERVERS.index(server)])

    def drop(self, server: int, rules: str) -> None:
        self.on(f"net{server}", f"nft 'table inet sick {{ chain in {{ type filter hook input priority 0; {rules}; }}; }}'")

    def cut(self, server: int) -> None:
        self.drop(server, "tcp dport 6262 drop; tcp sport 6262 drop")

    def deafen(self, server: int) -> None:
        self.drop(server, "tcp dport 6262 drop")

    def fill(self, server: int) -> None:
        self.on(f"net{server}", "fallocate -l $(($(df --output=avail -B1 disk | tail -n 1) - (100 << 20))) disk/filler")

    def freeze(self, server: int) -> None:
        os.kill(self.pid(server), signal.SIGSTOP)

    def runs(self, server: int) -> bool:
        state = subprocess.run(["ps", "-o", "stat=", "-p", str(self.pid(server))], capture_output=True, text=True, check=False).stdout
        return bool(state) and not state.startswith("Z")

    def kill(self, server: int, how: signal.Signals = signal.SIGKILL) -> None:
        os.kill(self.pid(server), how)
        if within(60, lambda: not self.runs(server)) is None:
            raise TimeoutError(f"net{server} does not end")

    def stop(self, server: int) -> None:
        self.kill(server, signal.SIGTERM)

    def start(self, server: int) -> None:
        with open(self.work / f"net{server}.log", "a") as log:
            started = subprocess.Popen(self.command(f"net{server}", "exec ziti-pekko server --home disk/net"), stdout=log, stderr=log)
        (self.work / f"net{server}/pid").write_text(str(started.pid))

    def keep_waiting(self, server: int) -> None:
        """Restarts a server that then finds no quorum."""
        log = self.work / f"net{server}.log"
        before = log.read_text().count("waiting for quorum")
        self.stop(server)
        self.cut(server)
        self.start(server)
        if within(120, lambda: log.read_text().count("waiting for quorum") > before) is None:
            raise TimeoutError(f"net{server} does not wait for a quorum")

    def wall_in_member(self, hook: str) -> None:
        """The router's firewall lets it exchange heartbeats with the first server alone."""
        peer = "daddr" if hook == "output" else "saddr"
        rule = f"ip {peer} != 10.0.1.2 tcp dport {{ 6263, 6264 }} drop"
        self.on("member", f"nft 'table inet sick {{ chain wall {{ type filter hook {hook} priority 0; {rule}; }}; }}'")

    def move_member(self) -> None:
        """The router gets its other address, and its name follows."""
        old, new = ("10.0.7.2", "10.0.7.3") if "10.0.7.2/" in self.on("member", "ip address").stdout else ("10.0.7.3", "10.0.7.2")
        for hosts in self.work.glob("*/etc/hosts"):
            hosts.write_text(hosts.read_text().replace(old, new))
        self.on("member", f"ip address flush dev eth0; ip address add {new}/24 dev eth0; ip route add default via 10.0.7.1")

    def heal(self, server: int) -> None:
        self.on(f"net{server}", "nft add table inet sick; nft delete table inet sick; rm -f disk/filler")
        if self.runs(server):
            os.kill(self.pid(server), signal.SIGCONT)
        else:
            self.start(server)
