# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Published container ports behind a host's firewall. Network namespaces simulate a client, the host and a pod."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

from tests.integration.conftest import RunningLab

LINK = """
set -e; trap 'kill $(jobs -p)' EXIT
for peer in caller pod; do
    unshare -n sleep 60 & pid=$!
    until [ "$(readlink /proc/$pid/ns/net)" != "$(readlink /proc/self/ns/net)" ]; do sleep 0.1; done
    ip link add $peer type veth peer name host netns $pid; ip link set $peer up
    nsenter -t $pid -n ip link set host up
    eval "$peer='nsenter -t $pid -n'"
done
ip addr add 192.0.2.1/32 dev caller; ip route add $2 dev caller
$caller ip addr add $2/32 dev host; $caller ip route add 192.0.2.1 dev host
ip addr add 198.51.100.1/24 dev pod
$pod ip addr add 198.51.100.2/24 dev host; $pod ip route add default via 198.51.100.1
echo 1 > /proc/sys/net/ipv4/ip_forward
nft -f "$1/rules"
nft add table ip published
nft 'add chain ip published ports { type nat hook prerouting priority dstnat; }'
nft 'add rule ip published ports fib daddr type local tcp dport { 22, 8022 } dnat to 198.51.100.2:8080'
$pod python3 -c 'import socket, time; server = socket.create_server(("", 8080)); time.sleep(60)' &
until $pod ss -Hltn | grep -q 8080; do sleep 0.1; done
for port in 22 8022; do
    ! $caller python3 -c "import socket; socket.create_connection(('192.0.2.1', $port), 2)" 2>/dev/null || echo $port
done
"""


def test_published_port_is_open_only_if_a_flow_allows_it(lab: RunningLab, tmp_path: Path) -> None:
    rules = lab.run("app-c1", "cat /etc/nftables.d/holdfast.nft")
    allowed = re.search(r"ip saddr { ([0-9.]+).* tcp dport 22 accept", rules)
    assert allowed
    (tmp_path / "rules").write_text(rules, encoding="utf-8")
    argv = ["unshare", "-n", "bash", "-c", LINK, "link", str(tmp_path), allowed[1]]
    result = subprocess.run(argv, capture_output=True, text=True, check=False, timeout=60)
    assert result.stdout.split() == ["22"], result.stderr
