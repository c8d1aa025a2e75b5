// Reads the errors about a command line: the program is missing or cannot be executed, or it rejects an option.
import { commandCauses } from '../wording/read-errors.ts';
import { type Failure, hasKnownFiles, mountedAt, pathsIn, type Reading } from './failure.ts';

/** The forms of the container runtime, and of shells. */
const NOT_FOUND = [
  /exec:? "([^"]+)": (?:executable file not found|stat .*no such file)/,
  /([^\s:]+): (?:command )?not found$/,
];

export function missingProgram(line: string, failure: Failure): Reading | undefined {
  const program = NOT_FOUND.map((form) => form.exec(line)?.[1]).find((name) => name !== undefined);
  if (program === undefined || mountedAt(program, failure) !== undefined) return undefined;
  const { container } = failure;
  // No image has a program whose name is an option or a whole command line. The model names these mistakes.
  if (/^-|\s/.test(program) || hasKnownFiles(failure)) return commandCauses.noProgram({ container, program });
  return { ...commandCauses.unknownImage({ container, program }), isAssumed: true };
}

export function unexecutable(line: string, failure: Failure): Reading | undefined {
  const path = pathsIn(line).at(-1);
  if (/(?:\^M|\\r|\r)['"]?: (?:bad interpreter|no such file|(?:command )?not found)/i.test(line))
    return commandCauses.windowsLineEnds();
  if (path === undefined) return undefined;
  if (/exec format error/i.test(line)) return commandCauses.unknownFormat({ path });
  const volume = mountedAt(path, failure)?.volume;
  const files = volume?.configMap ?? volume?.secret;
  const isDenied = [path, `${path}"`].some((end) =>
    line.toLowerCase().endsWith(`${end.toLowerCase()}: permission denied`),
  );
  if (volume === undefined || files === undefined || !isDenied) return undefined;
  return ((files.defaultMode ?? 0o644) & 0o111) === 0 ? commandCauses.notExecutable({ volume }) : undefined;
}

const UNKNOWN_OPTION =
  /(?:unknown|unrecogni[sz]ed|invalid|illegal|bad) (?:shorthand )?(?:flag|option|variable|argument)s?:? ['"\u2018]?-*([\w.-]+)|flag provided but not defined: -+([\w.-]+)/i;

export function unknownOption(line: string, { container }: Failure): Reading | undefined {
  const found = UNKNOWN_OPTION.exec(line);
  const name = found?.[1] ?? found?.[2];
  for (const field of ['args', 'command'] as const) {
    const words = container[field] ?? [];
    const at = words.findIndex((word) => word.startsWith('-') && word.replace(/^-+/, '').split(/[= ]/)[0] === name);
    if (name !== undefined && at >= 0) return commandCauses.rejectedOption({ container, field, at, name });
  }
  return undefined;
}
