// The only place that writes to the terminal of the `kubelab` command. No control sequence passes it.
import { printable } from '../../base/text/printable.ts';

/** Receives the printed lines. Tests collect them. */
export interface Output {
  out(line: string): void;
  err(line: string): void;
}

export const terminalOutput: Output = {
  out: (line) => void process.stdout.write(`${printable(line)}\n`),
  err: (line) => void process.stderr.write(`${printable(line)}\n`),
};
