# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""DHCPv6, MLD and IGMP traffic through a host's firewall. The lab has no IPv6, so two network namespaces are used."""

from __future__ import annotations

import subprocess
from pathlib import Path

from tests.integration.conftest import RunningLab

LINK = """
set -e
ip link set lo up
unshare -n sleep 60 & router=$!
until [ "$(readlink /proc/$router/ns/net)" != "$(readlink /proc/self/ns/net)" ]; do sleep 0.1; done
ip link add host type veth peer name router netns $router
ip addr add 192.0.2.1/24 dev host; ip link set host up
nsenter -t $router -n sh -c 'ip addr add 192.0.2.2/24 dev router; ip link set router up'
until ip -6 addr show dev host scope link -tentative | grep -q fe80; do sleep 0.1; done
until nsenter -t $router -n ip -6 addr show dev router scope link -tentative | grep -q fe80; do sleep 0.1; done
nft -f "$1/rules"
nsenter -t $router -n python3 "$1/router.py" &
python3 "$1/host.py"
kill $! $router
"""
ROUTER = """
import socket as s, struct
link = s.if_nametoindex("router")
dhcp = s.socket(s.AF_INET6, s.SOCK_DGRAM)
dhcp.bind(("::", 547))
dhcp.setsockopt(s.IPPROTO_IPV6, s.IPV6_JOIN_GROUP, s.inet_pton(s.AF_INET6, "ff02::1:2") + struct.pack("@I", link))
mld, igmp = s.socket(s.AF_INET6, s.SOCK_RAW, s.IPPROTO_ICMPV6), s.socket(s.AF_INET, s.SOCK_RAW, s.IPPROTO_IGMP)
igmp.setsockopt(s.IPPROTO_IP, s.IP_MULTICAST_IF, s.inet_aton("192.0.2.2"))
while True:
    _, host = dhcp.recvfrom(100)
    dhcp.sendto(b"HELLO", host)
    mld.sendto(bytes([130]) + bytes(23) + b"HELLO", ("ff02::1", 0, 0, link))
    igmp.sendto(bytes([0x11]) + bytes(7) + b"HELLO", ("224.0.0.1", 0))
"""
HOST = """
import select, socket as s
link = s.if_nametoindex("host")
dhcp = s.socket(s.AF_INET6, s.SOCK_DGRAM)
dhcp.bind(("::", 546, 0, link))
mld, igmp = s.socket(s.AF_INET6, s.SOCK_RAW, s.IPPROTO_ICMPV6), s.socket(s.AF_INET, s.SOCK_RAW, s.IPPROTO_IGMP)
names, heard = {dhcp: "DHCPv6", mld: "MLD", igmp: "IGMP"}, set()
for _ in range(10):
    dhcp.sendto(b"SOLICIT", ("ff02::1:2", 547, 0, link))
    while ready := select.select([*names], [], [], 0.5)[0]:
        heard |= {names[one] for one in ready if b"HELLO" in one.recv(100)}
    if len(heard) == len(names):
        break
print(*sorted(heard))
"""


def test_firewall_accepts_dhcpv6_mld_and_igmp(lab: RunningLab, tmp_path: Path) -> None:
    rules = lab.run("app-c1", "cat /etc/nftables.d/holdfast.nft")
    for name, text in {"rules": rules, "router.py": ROUTER, "host.py": HOST}.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    argv = ["unshare", "-n", "bash", "-c", LINK, "link", str(tmp_path)]
    result = subprocess.run(argv, capture_output=True, text=True, check=False, timeout=60)
    assert result.stdout.split() == ["DHCPv6", "IGMP", "MLD"], result.stderr
