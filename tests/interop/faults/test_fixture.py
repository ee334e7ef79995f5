"""The fixture itself, and the manual's quotations from the examples."""

import re
import shutil
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).parent
TESTS = """
def test_passes(lab):
    lab.settle()

def test_fails(lab):
    lab.run("crash 1", "crash 2", "crash 3")
    lab.settle(timeout_ms=0)
"""


def test_only_a_failed_test_keeps_its_recording(tmp_path):
    shutil.copy(HERE / "conftest.py", tmp_path)
    (tmp_path / "test_own.py").write_text(TESTS)
    result = subprocess.run([sys.executable, "-m", "pytest"], cwd=tmp_path, capture_output=True, text=True)
    assert "1 failed, 1 passed" in result.stdout and "kafka-lab: timed out after 0 ms" in result.stdout
    [recording] = (tmp_path / "kafka-lab-recordings").iterdir()
    assert recording.name == "test_own.py_test_fails.kafka-recording" and recording.stat().st_size > 0


def test_the_manual_quotes_these_files():
    def lines(text):
        return "\n".join(line.strip() for line in text.strip().splitlines())

    sources = lines((HERE / "test_examples.py").read_text() + (HERE / "FaultExamplesTest.java").read_text())
    blocks = re.findall(r"```(?:python|java)\n(.*?)```", (HERE.parents[2] / "docs/faults.md").read_text(), re.DOTALL)
    assert blocks and [block for block in blocks if lines(block) not in sources] == []
