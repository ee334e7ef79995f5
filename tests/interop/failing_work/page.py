"""Follows the steps for billing on the page "Write a client". Only the ports are changed."""

import os
import re
import shutil
import subprocess
import time
import tomllib
from contextlib import ExitStack
from pathlib import Path

from clusters import default_lab
from trial import CLIENTS, PATIENCE_S, Failed, kill

STEPS = tomllib.loads((CLIENTS / "billing.toml").read_text())["step"]
# Billing has to run on the client that the page installs.
ENVIRONMENT = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"}


def install(language: str, folder: Path) -> None:
    shutil.copytree(CLIENTS / language.lower(), folder)
    subprocess.run(["bash", "-e", "install.sh"], cwd=folder, env=ENVIRONMENT, stdout=subprocess.DEVNULL, check=True)


def follow(language: str, folder: Path, logs: Path) -> None:
    """`folder` has the installed client. Everything that the programs and commands print goes to one file."""
    output = logs / "terminals.log"
    with default_lab() as lab, output.open("a") as terminal, ExitStack() as running:
        variables = {"KAFKA_SERVERS": lab.servers, "API_PORT": "0", "PYTHONUNBUFFERED": "1", "no_proxy": "127.0.0.1"}
        shell = {"shell": True, "cwd": folder, "env": ENVIRONMENT | variables, "stdout": terminal}
        for step in STEPS:
            start = len(output.read_text())
            if "file" in step:
                shutil.copy(CLIENTS / step["file"][language], folder)
            for command in step.get("commands", []):
                command = command.replace("127.0.0.1:8092", lab.http)
                command = command.replace("127.0.0.1:8099", shell["env"]["API_ADDRESS"])
                subprocess.run(command, **shell, stderr=subprocess.DEVNULL, check=True)
            if "run" in step:
                process = subprocess.Popen(f"exec {step['run'][language]}", **shell, stderr=terminal, process_group=0)
                running.callback(kill, process)
                if "API_ADDRESS" not in shell["env"]:
                    address = wait_for(output, start, r"The card API is at ([\d.]+:\d+)")
                    shell["env"]["API_ADDRESS"] = address[1]
            # Other lines can come in between.
            wait_for(output, start, ".*".join(re.escape(line) for line in step.get("output", "").splitlines()))
            print(f"  {step['title']}", flush=True)
        check(output.read_text())


def wait_for(output: Path, start: int, pattern: str) -> re.Match:
    deadline = time.monotonic() + PATIENCE_S
    while not (found := re.search(pattern, output.read_text()[start:], re.DOTALL)):
        if time.monotonic() > deadline:
            raise Failed(f"the page promises {pattern}, but the output is:\n{output.read_text()[start:]}")
        time.sleep(0.1)
    return found


def check(printed: str) -> None:
    if '"error"' in printed or '"warnings"' in printed:
        raise Failed(f"the lab didn't take a command:\n{printed}")
    charges = re.findall(r"^order-.*", printed, re.MULTILINE)
    if charges != STEPS[-1]["output"].splitlines():
        raise Failed(f"the charges are {charges}")
