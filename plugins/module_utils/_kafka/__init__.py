# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apache Kafka: its admin protocol, the guard, storage, and topics, users, ACLs and quotas."""

from __future__ import annotations
