// Describes what a simulated process does, as data: its stages, its end and its reaction to SIGTERM.
// Its state at any time follows from the time since its start, so a running container costs no events.
import type { Micros } from '../../../base/sim/sim.ts';
import type { PortSource, Unsimulated } from '../../../unix/unsimulated.ts';
import type { FileState } from '../images/image-definition.ts';
import type { ComponentSocket } from './component-types.ts';

export interface Stage {
  /** The program accepts connections only while `serving`. */
  readonly doing: 'starting' | 'serving' | 'working';
  /** Duration. Absent in the last stage of a program that runs until it is stopped. */
  readonly ms?: number;
}

/** One line that a program prints, once or repeatedly. */
export interface Print {
  /** Time after the start. */
  readonly atMs: number;
  /** May contain `{pod}` and the time, which `container-output.ts` replaces. */
  readonly text: string;
  readonly everyMs?: number;
  /** Only a process can check this. Without one, all lines of the list apply. */
  readonly when?: FileState;
  /** The line is about the set-up of a new data folder. */
  readonly isSetUp?: true;
}

export interface Program {
  readonly stages: readonly Stage[];
  /** It stands for an unknown program. */
  readonly isPlaceholder?: true;
  /** Exit code after the last stage. */
  readonly exitCode: number;
  readonly ports: readonly number[];
  /** The `ports` that only the pod itself reaches. */
  readonly loopbackPorts?: readonly number[];
  /** Why a placeholder listens on `ports`. Absent if it only runs to its end. */
  readonly portSource?: PortSource;
  /** Nothing says where the real program listens, so the placeholder also listens where its Services send. */
  readonly followsServices?: true;
  /** Where a component listens, if its flags decide that. */
  readonly sockets?: readonly ComponentSocket[];
  /** Ports that do not speak TLS, and ports that require it. All others accept both. */
  readonly plainPorts?: readonly number[];
  readonly tlsPorts?: readonly number[];
  /**
   * The response to `GET /`, with `{pod}`, `{path}` and `{ip}` as placeholders. Absent: the program does not speak
   * HTTP.
   */
  readonly page?: string;
  /** The reaction to SIGTERM. Absent: the program ignores it until SIGKILL, as a shell with process id 1 does. */
  readonly onTerm?: {
    readonly afterMs: number;
    readonly exitCode: number;
    /** The last lines of the log. */
    readonly prints?: readonly string[];
  };
  /** The lines that the program prints while it runs. */
  readonly prints?: readonly Print[];
  /** Replaces the reason that follows from the exit code. */
  readonly exitReason?: 'OOMKilled';
  /** The last line of the log, unless the container is stopped before. */
  readonly exitMessage?: string;
}

/** The record of a placeholder that starts. */
export function placeholderFact({ ports, portSource, followsServices }: Program): Unsimulated {
  return { type: 'placeholder', ...(portSource && { listens: { ports, source: portSource, followsServices } }) };
}

/** How long the program runs, or undefined if it runs until it is stopped. */
export function lifetimeUs(program: Program): Micros | undefined {
  let totalMs = 0;
  for (const stage of program.stages) {
    if (stage.ms === undefined) return undefined;
    totalMs += stage.ms;
  }
  return Math.round(totalMs * 1000);
}

/** The stage of the program `sinceUs` after its start, or undefined if it has ended. */
export function stageAt(program: Program, sinceUs: Micros): Stage | undefined {
  let untilUs = 0;
  for (const stage of program.stages) {
    if (stage.ms === undefined) return stage;
    untilUs += stage.ms * 1000;
    if (sinceUs < untilUs) return stage;
  }
  return undefined;
}
