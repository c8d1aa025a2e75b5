// Gives wrong flags and files to the programs of the control plane, and compares their end with that of the real
// programs. The recording is of Kubernetes 1.34.3 and etcd 3.4.16, each with the command line of kubeadm and the
// changes of the case.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BASE_RELEASE } from '../../api/shared/releases/release.ts';
import type { Sim } from '../../base/sim/sim.ts';
import type { Server } from '../../components/apiserver/server-state.ts';
import { presetConfiguration } from '../../components/kubeadm/installed/cluster-configuration.ts';
import { controlPlaneComponents } from '../../components/kubeadm/installed/control-plane-pods.ts';
import { commandOf } from '../../components/kubeadm/installed/manifest-text.ts';
import { hostFiles } from '../../components/node/pod-volumes.ts';
import type { ComponentContainer } from '../../components/node/runtime/component-types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { filesOf } from '../../unix/files/volume-files.ts';
import { runStaticApiServer } from './static-api-server.ts';
import { readStart, STATIC_PROGRAMS } from './static-pod-start.ts';

interface Case {
  readonly program: string;
  readonly add?: readonly string[];
  /** Flags of kubeadm that are left out. */
  readonly drop?: readonly string[];
  /** The content of `GIVEN`. */
  readonly file?: string;
  /** Null: the program runs. */
  readonly code: number | null;
  readonly message: string;
  /** Why the message here is another one. */
  readonly differs?: string;
  /** Only if the outcome here is another one, too. */
  readonly codeHere?: number | null;
}

const GIVEN = '/etc/kubernetes/pki/given.yaml';
const cases = readFileSync(new URL('testdata/wrong-starts.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Case);
const { kernel, machines } = bootedCluster({ preset: 'kubeadm', workers: 1 }).parts;
const machine = machines.controlPlane;
const pods = controlPlaneComponents(
  presetConfiguration(BASE_RELEASE, undefined, []),
  machine,
  machines.etcd,
  BASE_RELEASE,
);

/** The whole disk is mounted, and timers fire at once. */
function endOf({ program, add = [], drop = [], file = '' }: Case): Pick<Case, 'code' | 'message'> {
  const files = filesOf(hostFiles(machine), { nowS: 0 });
  files.writeFile(GIVEN, file);
  const installed = pods.filter(({ name }) => name === program).flatMap(commandOf);
  const lines: string[] = [];
  let code: number | null = null;
  const container = {
    argv: [...installed.filter((word) => !drop.some((flag) => word.startsWith(`--${flag}=`))), ...add],
    imageTag: 'v1.34.3',
    mounted: (path: string) => ({ volume: hostFiles(machine), files, path, hostPath: path, isReadOnly: false }),
    listen: () => {},
    print: (line: string) => void lines.push(line),
    ended: (_: unknown, exitCode: number) => void (code = exitCode),
  } as Partial<ComponentContainer> as ComponentContainer;
  const clock = {
    calendar: kernel.calendar,
    nowUs: kernel.nowUs,
    after: (_us: number, _background: boolean, act: () => void) => act(),
  };
  const sim = { name: 'test', machine, clock, memory: new Map(), surroundings: new Map() } as unknown as Sim;
  const { etcd, controllerManager, scheduler } = STATIC_PROGRAMS;
  if (program === 'kube-apiserver') runStaticApiServer(sim, machines, container, () => ({}) as Server);
  else
    readStart<ReturnType<typeof etcd.installed | typeof scheduler.installed>>(
      sim,
      machines,
      container,
      program === 'etcd' ? etcd : program === 'kube-scheduler' ? scheduler : controllerManager,
    );
  const last = lines.at(-1) ?? '';
  const message = last.startsWith('{')
    ? (JSON.parse(last) as { readonly error: string }).error
    : last.replace(/^[EF]\d{4} [^\]]*\] /, '');
  return { code, message: code === null ? '' : message };
}

test.each(
  cases.map(
    (each, index) => [index, each.program, [...(each.add ?? []), ...(each.drop ?? [])].join(' '), each] as const,
  ),
)('case %i: %s ends as the real one with %s', (_index, _program, _flags, recorded) => {
  const { code, message } = endOf(recorded);
  expect({ code, isSame: message === recorded.message, message }).toEqual(
    recorded.differs === undefined
      ? { code: recorded.code, isSame: true, message: recorded.message }
      : { code: 'codeHere' in recorded ? recorded.codeHere : recorded.code, isSame: false, message },
  );
});
