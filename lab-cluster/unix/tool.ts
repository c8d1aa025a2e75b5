// Defines a command of a container's base system. Its file in `tools/` stands in `tools/registry.ts`.
import type { Bytes, Program, Toolkit } from './program.ts';

export interface Tool {
  /** The names under which it is found: `grep`, `egrep`, `fgrep`. */
  readonly names: readonly string[];
  /** What its program files contain, if another program has the same name. */
  readonly program?: string;
  /**
   * Whether it understands a command line. Without it, all. Only scripting languages have it, because the lab knows
   * little of them.
   */
  readonly understands?: (argv: readonly Bytes[]) => boolean;
  /** Its folder. Without it, /bin. */
  readonly folder?: '/bin' | '/sbin' | '/usr/bin' | '/usr/sbin' | '/usr/local/bin';
  /** Files that come with it, by path: its configuration and pages. */
  readonly files?: Readonly<Record<string, Bytes>>;
  readonly run: Program;
}

/** The programs by what program files contain. */
export function programsOf(tools: readonly Tool[]): ReadonlyMap<Bytes, Program> {
  return new Map(
    tools.flatMap(({ names, program, run }) => (program === undefined ? names : [program]).map((name) => [name, run])),
  );
}

/** For tools that have little in common in busybox and in the GNU system. */
export function byToolkit(programs: Readonly<Record<Toolkit, Program>>): Program {
  return (process) => programs[process.toolkit](process);
}

export function defineTool(tool: Tool): Tool {
  return tool;
}

/** Defines the program of a server, which only some images have. Its file stands in `servers/registry.ts`. */
export function defineServer(server: Tool): Tool {
  return server;
}
