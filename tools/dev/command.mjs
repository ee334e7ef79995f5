// Runs the programs of the development build.
import { spawn } from "node:child_process";

/**
 * Resolves with the program's standard output. If the program fails, the error's message is its standard error.
 * @param {string} cwd
 * @param {string[]} command
 * @param {(text: string) => void} [onStderr] Called as the standard error arrives.
 * @returns {Promise<string>}
 */
export function run(cwd, [program, ...args], onStderr) {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, { cwd, stdio: ["ignore", "pipe", "pipe"] });
    const kill = () => child.kill();
    process.on("exit", kill);
    let stdout = "";
    let stderr = "";
    child.stdout.setEncoding("utf8").on("data", (text) => (stdout += text));
    child.stderr.setEncoding("utf8").on("data", (text) => {
      stderr += text;
      onStderr?.(text);
    });
    child.on("error", reject);
    child.on("close", (code, signal) => {
      process.off("exit", kill);
      if (code === 0) resolve(stdout);
      else reject(new Error(stderr.trimEnd() || `${program} exited with ${code ?? signal}`));
    });
  });
}
