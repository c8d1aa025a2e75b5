// How the tools name processes, and find them by name.
import type { Bytes, ProcessFacts, System } from '../../program.ts';
import { baseName } from './paths.ts';

/** On one line, also if an argument has several. */
export function commandLine(process: ProcessFacts): Bytes {
  return process.state === 'zombie'
    ? `[${programName(process)}]`
    : (process.title ?? process.argv.join(' ')).replace(/[\0-\x1f]/g, ' ');
}

export function programName({ argv }: ProcessFacts): Bytes {
  return baseName(argv[0] ?? '');
}

/** The processes whose program has the name. A script also counts under its own name. */
export function processesNamed({ processes }: System, name: Bytes): readonly ProcessFacts[] {
  return processes.filter((process) => {
    const script = process.argv[1];
    return (
      programName(process) === baseName(name) ||
      (script !== undefined && script.includes('/') && baseName(script) === name)
    );
  });
}
