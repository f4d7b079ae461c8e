#!/usr/bin/env python3
"""Judges PIT's reports: judge-mutants.py HARMLESS AREA-MODULE/mutations.xml...

Enough mutants must die, and the file HARMLESS must explain each survivor. Harmless survivors lower the score too.
"""
import re
import sys
from collections import Counter, defaultdict
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

LEAST_PERCENT = 90


class Place(NamedTuple):
    """Has no line number, so that it outlasts other edits of the file."""

    method: str
    mutator: str


class Mutant(NamedTuple):
    area: str
    place: Place
    status: str
    description: str

    def died(self) -> bool:
        return self.status in ("KILLED", "TIMED_OUT", "MEMORY_ERROR")


def mutants_in(report: Path) -> list[Mutant]:
    mutants = []
    for element in ElementTree.parse(report).getroot():
        field = {child.tag: child.text or "" for child in element}
        # A lambda counts as the method around it.
        method = re.sub(r"lambda\$(\w+)\$\d+", r"\1", field["mutatedMethod"])
        mutator = re.sub(r".*\.|(ReturnVals|ReturnValues)?Mutator.*", "", field["mutator"])
        place = Place(f"{field['sourceFile'].removesuffix('.java')}.{method}", mutator)
        description = f"line {field['lineNumber']}: {field['description']}"
        mutants.append(Mutant(report.parent.name.split("-")[0], place, element.attrib["status"], description))
    return mutants


def harmless_in(path: Path) -> Counter[Place]:
    harmless: Counter[Place] = Counter()
    for line in path.read_text(encoding="utf-8").splitlines():
        if line and not line.startswith("#"):
            method, mutator, count, reason = (part.strip() for part in line.split("|", 3))
            if not reason:
                sys.exit(f"{path}: '{line}' gives no reason")
            harmless[Place(method, mutator)] += int(count)
    return harmless


def print_score(name: str, mutants: list[Mutant]) -> float:
    died = sum(mutant.died() for mutant in mutants)
    late = sum(mutant.status == "TIMED_OUT" for mutant in mutants)
    percent = 100 * died / len(mutants)
    print(f"{name:<13}{died:>5} of {len(mutants):>4} mutants died {percent:5.1f} %" + (f" ({late} by a timeout)" if late else ""))
    return percent


def main() -> int:
    listed = Path(sys.argv[1])
    harmless = harmless_in(listed)
    mutants = [mutant for report in sys.argv[2:] for mutant in mutants_in(Path(report))]
    survivors: dict[Place, list[Mutant]] = defaultdict(list)
    for mutant in mutants:
        if not mutant.died():
            survivors[mutant.place].append(mutant)

    unexplained = sorted(place for place in survivors if len(survivors[place]) > harmless[place])
    for place in unexplained:
        print(f"FAILED: {place.method} | {place.mutator} | {len(survivors[place])} survived, {harmless[place]} explained")
        for mutant in survivors[place]:
            print(f"  {mutant.status} {mutant.description}")
    if unexplained:
        print(f"For each survivor, write the missing test, delete the dead code, or give a reason in {listed}.")
    # This fails nothing, because on a busy machine a harmless mutant may die of a timeout.
    classes = {mutant.place.method.split(".")[0] for mutant in mutants}
    for place, count in harmless.items():
        if place.method.split(".")[0] in classes and len(survivors[place]) < count:
            print(f"{listed} explains too many: {place.method} | {place.mutator} | {len(survivors[place])} survived")

    for area in sorted({mutant.area for mutant in mutants}):
        print_score(area, [mutant for mutant in mutants if mutant.area == area])
    enough = print_score("total", mutants) >= LEAST_PERCENT
    if not enough:
        print(f"FAILED: fewer than {LEAST_PERCENT} % of the mutants died")
    return 0 if enough and not unexplained else 1


sys.exit(main())
