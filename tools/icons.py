"""Turns the Lucide icons that pictures use into path data. Run it by hand when the kit needs another.

    npm install --prefix /tmp/icons lucide-static@1.94.0
    pip install fonttools==4.68.0
    python tools/icons.py /tmp/icons/node_modules
"""

import shutil
import sys
from pathlib import Path

from fontTools.pens.recordingPen import RecordingPen
from fontTools.svgLib import SVGPath

OUT = Path(__file__).parent.parent / "web/crates/drawing/icons"
NAMES = [
    "brush-cleaning",
    "cloud",
    "cloud-off",
    "database",
    "inbox",
    "link",
    "network",
    "power-off",
    "puzzle",
    "send",
    "server",
    "snowflake",
    "users",
]
SCALE = 18 / 24
COMMANDS = {"moveTo": "m", "lineTo": "l", "curveTo": "c", "qCurveTo": "q"}


def relative_path(file: Path) -> str:
    """All commands are relative, so one leading move puts the icon anywhere."""
    pen = RecordingPen()
    SVGPath(file, transform=(SCALE, 0, 0, SCALE, 0, 0)).draw(pen)
    data, current, start = "", (0.0, 0.0), (0.0, 0.0)
    for name, exact in pen.value:
        points = [(round(x, 1), round(y, 1)) for x, y in exact]
        if name == "closePath":
            data, current = data + "z", start
        elif points:
            data += COMMANDS[name] + " ".join(f"{x - current[0]:.3g} {y - current[1]:.3g}" for x, y in points)
            current = points[-1]
            start = current if name == "moveTo" else start
    return data


def main() -> None:
    package = Path(sys.argv[1]) / "lucide-static"
    OUT.mkdir(exist_ok=True)
    for name in NAMES:
        (OUT / f"{name}.path").write_text(relative_path(package / f"icons/{name}.svg") + "\n")
    shutil.copyfile(package / "LICENSE", OUT / "LICENCE-lucide.txt")


if __name__ == "__main__":
    main()
