// Runs the phases of init, join, reset and upgrade: all of them, or one as `kubeadm init phase NAME`. Models
// cmd/phases/workflow.
import type { Task } from '../../base/sim/sim.ts';
import { CommandError } from '../../base/text/commands/command-error.ts';
import { ignoredChecks } from './steps/preflight.ts';
import { type ByRelease, type Call, fail, type Subcommand } from './subcommand.ts';

export interface Phase<Data> extends ByRelease {
  /** `certs/ca` is a part of the phase `certs`. */
  readonly name: string;
  readonly summary: string;
  readonly run: (data: Data) => Task<void>;
}

export interface Workflow<Data extends { readonly call: Call }> extends Omit<Subcommand, 'run' | 'subcommands'> {
  readonly phases: readonly Phase<Data>[];
  /** Reads the flags and the configuration. `isWhole`: false for a single phase. */
  readonly prepare: (call: Call, run: { readonly isWhole: boolean }) => Task<Data>;
  /** Phases that the configuration skips. */
  readonly skipped?: (data: Data) => readonly string[];
  readonly finish?: (data: Data) => Task<void>;
}

export function workflowCommand<Data extends { readonly call: Call }>(workflow: Workflow<Data>): Subcommand {
  const { phases, prepare, skipped, finish, ...command } = workflow;
  const partsOf = (name: string): readonly Phase<Data>[] =>
    phases.filter((phase) => phase.name === name || phase.name.startsWith(`${name}/`));
  const single = (name: string, summary: string, chosen: readonly Phase<Data>[]): Subcommand => ({
    name,
    summary,
    isIn: (release) => phasesIn(release, chosen).length > 0,
    ...(command.operands !== undefined && { operands: command.operands }),
    *run(call) {
      yield* runPhases(chosen, yield* prepare(call, { isWhole: false }));
    },
  });
  const subcommands = [...new Set(phases.map(({ name }) => name.replace(/\/.*/, '')))].map((name): Subcommand => {
    const parts = partsOf(name);
    if (parts[0]?.name === name) return single(name, parts[0].summary, parts);
    const each = parts.map((part) => single(part.name.slice(name.length + 1), part.summary, [part]));
    return {
      name,
      summary: parts.some(({ isIn }) => isIn !== undefined)
        ? 'Has parts, which its own --help lists'
        : `Has the parts ${each.map((part) => part.name).join(', ')}`,
      subcommands: [single('all', 'Runs all parts', parts), ...each],
    };
  });
  return {
    ...command,
    flags: { ...command.flags, 'skip-phases': { type: 'strings', help: 'The phases to leave out.' } },
    subcommands: [{ name: 'phase', summary: 'Runs a single phase', subcommands }],
    *run(call) {
      ignoredChecks(call);
      const data = yield* prepare(call, { isWhole: true });
      const names = call.isGiven('skip-phases') ? call.list('skip-phases') : (skipped?.(data) ?? []);
      const left = names.flatMap((name) =>
        phasesIn(call.release, partsOf(name)).length === 0 ? fail(`invalid phase name: ${name}`) : partsOf(name),
      );
      yield* runPhases(
        phases.filter((phase) => !left.includes(phase)),
        data,
      );
      if (finish !== undefined) yield* finish(data);
    },
  };
}

function phasesIn<Data>(release: Call['release'], phases: readonly Phase<Data>[]): readonly Phase<Data>[] {
  return phases.filter(({ isIn }) => isIn?.(release) ?? true);
}

function* runPhases<Data extends { readonly call: Call }>(phases: readonly Phase<Data>[], data: Data): Task<void> {
  for (const { name, run } of phasesIn(data.call.release, phases)) {
    try {
      yield* run(data);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      fail(`error execution phase ${name}: ${error.message}`, error.exitCode);
    }
  }
}
