# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step results, and the summary table printed at the end of every tier."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

#: The subdirectory of a step's reports with the hosts' journals.
JOURNALS = "journals"


@dataclass(frozen=True)
class Result:
    """The outcome of one step. `failed` and `skipped` hold one reason for each test."""

    name: str
    passed: int = 0
    failed: Sequence[str] = ()
    skipped: Sequence[str] = ()
    seconds: float = 0
    note: str = ""


def read(name: str, directory: Path, status: int, seconds: float) -> Result:
    """Collect the results from a step's report directory.

    Reads JUnit XML files, `failed.txt` and `skipped.txt` with one paragraph for each reason, and pytest-cov's
    `coverage.cobertura`. A step without test cases counts as one test. A non-zero exit status is always a failure.
    """
    passed, failed, skipped = 0, _paragraphs(directory / "failed.txt"), []
    for file in sorted(directory.glob("*.xml")):
        try:
            cases = list(ElementTree.parse(file).iter("testcase"))  # noqa: S314 - written by our own pytest
        except ElementTree.ParseError as error:
            failed.append(f"{file.name} is unreadable: {error}")
            continue
        for case in cases:
            if problems := [*case.iter("failure"), *case.iter("error")]:
                message = problems[0].get("message", "").partition("\n")[0]
                failed.append(f"{case.get('classname')}.{case.get('name')}: {message[:200]}")
            elif (skip := case.find("skipped")) is not None:
                skipped.append(skip.get("message", ""))
            else:
                passed += 1
    if status and not failed:
        failed.append(f"exit status {status}; see the output above")
    if not (passed or failed or skipped):
        passed = 1
    skipped += _paragraphs(directory / "skipped.txt")
    journals = directory / JOURNALS
    note = (
        f"the hosts' journals are in {journals}" if journals.is_dir() else _coverage(directory / "coverage.cobertura")
    )
    return Result(name, passed, failed, skipped, seconds, note)


def _coverage(file: Path) -> str:
    if not file.is_file():
        return ""
    rate = ElementTree.parse(file).getroot().attrib["line-rate"]  # noqa: S314 - written by our own pytest
    return f"{float(rate):.0%} of the lines of plugins/ covered"


def _paragraphs(file: Path) -> list[str]:
    text = file.read_text(encoding="utf-8") if file.is_file() else ""
    return [paragraph.strip() for paragraph in text.split("\n\n") if paragraph.strip()]


def duration(seconds: float) -> str:
    """Format seconds as minutes:seconds."""
    return "{}:{:02}".format(*divmod(round(seconds), 60))


def table(results: Sequence[Result], seconds: float) -> Iterator[str]:
    """Yield a row for each step with the reasons below it, then the totals."""
    row = f"{{:<{max(len(name) for name in ('total', *(result.name for result in results)))}}}" + "{:>9}" * 4
    yield row.format("step", "passed", "failed", "skipped", "time")
    for result in results:
        counts = (result.passed, len(result.failed), len(result.skipped))
        yield f"{row.format(result.name, *counts, duration(result.seconds))}  {result.note}".rstrip()
        for reason in result.failed:
            yield "  FAILED " + reason.replace("\n", "\n  ")
        for reason, count in Counter(result.skipped).items():
            yield f"  SKIPPED {count}: {reason}"
    totals = (
        sum(result.passed for result in results),
        sum(len(result.failed) for result in results),
        sum(len(result.skipped) for result in results),
    )
    yield row.format("total", *totals, duration(seconds))
    yield "{} passed, {} failed, {} skipped".format(*totals)
