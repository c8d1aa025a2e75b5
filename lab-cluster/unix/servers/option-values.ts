// Reads options in the form of Go's flag packages: `--port=80`, `-port 80`, `--port 80`.
import type { Bytes } from '../program.ts';

/** The last value of the option with one of these names. */
export function optionValue(argv: readonly Bytes[], ...names: readonly Bytes[]): Bytes | undefined {
  let found: Bytes | undefined;
  for (const [index, word] of argv.entries()) {
    const [, name = '', value] = /^--?([\w-]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (names.includes(name)) found = value ?? argv[index + 1];
  }
  return found;
}

/**
 * The port of `:8080`, `0.0.0.0:8080` or `8080`. Not that of `tcp://10.96.0.9:80`, which a Service puts into variables
 * such as PODINFO_PORT.
 */
export function portNumber(text: Bytes | undefined, unset: number): number {
  const port = Number(/^(?:[^/]*:)?(\d+)$/.exec(text ?? '')?.[1] ?? unset);
  return port > 0 && port < 65_536 ? port : unset;
}
