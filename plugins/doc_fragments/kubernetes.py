# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """Options for connecting to the API of the cluster that the host belongs to."""

    DOCUMENTATION = r"""
options:
  kubeconfig:
    description: Path of the kubeconfig file with the API server's address and the credentials.
    type: path
    default: /etc/kubernetes/admin.conf
"""
