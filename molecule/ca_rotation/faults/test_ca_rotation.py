# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CA rotation test of the `logs` scenario, run on the site `full`."""

from __future__ import annotations

from molecule.logs.faults.test_delivery import test_logs_arrive_after_a_ca_rotation

__all__ = ["test_logs_arrive_after_a_ca_rotation"]
