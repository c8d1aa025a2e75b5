// The commands of crictl that list containers, pods, images and their use.
import type { Task } from '../../../../base/sim/sim.ts';
import { toBytes } from '../../../../unix/bytes.ts';
import { compileOrFail } from '../../../../unix/text/line-pattern.ts';
import { containerTable, imageStore } from '../../runtime/container-table.ts';
import type { CriImage } from '../../runtime/cri.ts';
import { WINDOW_US } from '../../../../unix/system/usage-meter.ts';
import type { Call } from '../node-tool.ts';
import { decimalSize, formatTable, humanAge } from '../table.ts';
import { ask, type CriCommand, Fatal, printData, SHORT_ID } from './cri-call.ts';
import { containerLabels, containerStatus, imageStatus, sandboxLabels, sandboxStatus } from './inspect.ts';

const LIST = 'id= label= name= namespace= s,state= q,quiet o,output= l,latest n,last= no-trunc';

export const ps: CriCommand = {
  options: `${LIST} a,all p,pod= image= r,resolve-image-path`,
  run(call) {
    const { containers, sandboxes } = containerTable(call.machine);
    const state =
      stateOf(call, ['created', 'running', 'exited', 'unknown']) ??
      (['all', 'latest', 'last'].some((name) => call.has(name)) ? undefined : 'running');
    const image = call.value('image');
    const wanted = [...containers.values()].filter(
      (container) =>
        (state === undefined || container.state === state) &&
        container.sandboxId.startsWith(call.value('pod') ?? '') &&
        (image === undefined || isImageNamed({ name: container.image, ref: container.imageRef }, image)) &&
        isWanted(call, container.id, container.name, containerLabels(call, container)),
    );
    const shown = newest(call, wanted);
    return printList(call, shown, {
      data: () => ({
        containers: shown.map((container) => ({
          ...containerStatus(call, container),
          podSandboxId: container.sandboxId,
        })),
      }),
      heading: ['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD', 'NAMESPACE'],
      row: ({ id, imageRef, image: path, createdAtUs, state: own, name, attempt, sandboxId }) => {
        const { podName = '', namespace = '' } = sandboxes.get(sandboxId)?.config ?? {};
        const picture = call.has('resolve-image-path') ? path : short(call, imageRef);
        const shownState = own.charAt(0).toUpperCase() + own.slice(1);
        return [
          short(call, id),
          picture,
          ageOf(call, createdAtUs),
          shownState,
          name,
          String(attempt),
          short(call, sandboxId),
          podName,
          namespace,
        ];
      },
    });
  },
};

export const pods: CriCommand = {
  options: LIST,
  run(call) {
    const state = stateOf(call, ['ready', 'notready']);
    const wanted = [...containerTable(call.machine).sandboxes.values()].filter(
      (sandbox) =>
        (state === undefined || sandbox.state === state) &&
        isWanted(call, sandbox.id, sandbox.config.podName, sandboxLabels(sandbox)),
    );
    const shown = newest(call, wanted);
    return printList(call, shown, {
      data: () => ({ items: shown.map((sandbox) => sandboxStatus(call, sandbox)) }),
      heading: ['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME'],
      row: ({ id, createdAtUs, state: own, config: { podName, namespace, attempt, handler } }) => [
        ...[short(call, id), ageOf(call, createdAtUs), own === 'ready' ? 'Ready' : 'NotReady'],
        ...[podName, namespace, String(attempt), handler || '(default)'],
      ],
    });
  },
};

export const images: CriCommand = {
  options: 'q,quiet o,output= no-trunc',
  run(call) {
    const [wanted] = call.operands;
    const shown = [...imageStore(call.machine).values()]
      .filter(
        (image) =>
          wanted === undefined ||
          isImageNamed(image, wanted) ||
          image.name.replace(/:[^:/]*$/, '').endsWith(`/${wanted}`),
      )
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map((image) => ({ ...image, id: imageStatus(image).id }));
    return printList(call, shown, {
      data: () => ({ images: shown.map(imageStatus) }),
      heading: ['IMAGE', 'TAG', 'IMAGE ID', 'SIZE'],
      row: ({ name, ref, sizeBytes }) => [
        name.slice(0, name.lastIndexOf(':')),
        name.slice(name.lastIndexOf(':') + 1),
        short(call, ref),
        decimalSize(sizeBytes),
      ],
    });
  },
};

export const stats: CriCommand = {
  options: 'a,all id= p,pod= o,output=',
  *run(call) {
    const { containers } = containerTable(call.machine);
    const shown = (yield* ask(call, 'ListContainerStats', {}))
      .map((use) => ({ ...use, id: use.containerId }))
      .filter(
        ({ id }) =>
          id.startsWith(call.value('id') ?? call.operands[0] ?? '') &&
          containers.get(id)?.sandboxId.startsWith(call.value('pod') ?? ''),
      );
    return yield* printList(call, shown, {
      data: () => ({
        stats: shown.map(({ id, name, cpuUs, memoryBytes }) => ({
          attributes: { id, metadata: { name } },
          cpu: { usageCoreNanoSeconds: { value: String(cpuUs * 1000) } },
          memory: { workingSetBytes: { value: String(memoryBytes) } },
        })),
      }),
      heading: ['CONTAINER', 'NAME', 'CPU %', 'MEM'],
      row: ({ id, name, lastWindowUs, memoryBytes }) => [
        short(call, id),
        name,
        ((lastWindowUs * 100) / WINDOW_US).toFixed(2),
        decimalSize(memoryBytes),
      ],
    });
  },
};

/** By its id, or by its name with or without registry and tag `latest`. */
export function isImageNamed({ name, ref }: Pick<CriImage, 'name' | 'ref'>, written: string): boolean {
  const id = written.replace(/^sha256:/, '');
  if (/^[\da-f]{3,}$/.test(id) && ref.replace(/^.*sha256:/, '').startsWith(id)) return true;
  const tagged = /:[^/]*$/.test(written) ? written : `${written}:latest`;
  return ['', 'docker.io/', 'docker.io/library/'].some((start) => name === start + tagged || start + name === tagged);
}

interface Listing<T> {
  data(): object;
  readonly heading: readonly string[];
  row(item: T): readonly string[];
}

function printList<T extends { readonly id: string }>(
  call: Call,
  items: readonly T[],
  listing: Listing<T>,
): Task<number> {
  if ((call.value('output') ?? 'table') !== 'table') return printData(call, listing.data());
  if (call.has('quiet')) return call.print(items.map(({ id }) => id));
  return call.print(formatTable([listing.heading, ...items.map((item) => listing.row(item))]).slice(0, -1));
}

function isWanted(call: Call, id: string, name: string, labels: Readonly<Record<string, string>>): boolean {
  const matches = (option: string, text = ''): boolean =>
    !call.has(option) || compileOrFail(toBytes(call.value(option) ?? ''), true, false).find(text, 0) !== undefined;
  const hasLabel = (pair: string): boolean => {
    const [key = '', value] = pair.split('=');
    if (!Object.hasOwn(labels, key))
      throw new Fatal(`kubelab knows only these labels: ${Object.keys(labels).join(', ')}`);
    return labels[key] === value;
  };
  return (
    id.startsWith(call.value('id') ?? '') &&
    matches('name', name) &&
    matches('namespace', labels['io.kubernetes.pod.namespace']) &&
    call.values('label').every(hasLabel)
  );
}

function stateOf(call: Call, states: readonly string[]): string | undefined {
  const state = call.value('state')?.toLowerCase();
  if (state !== undefined && !states.includes(state)) throw new Fatal(`--state should be one of ${states.join(', ')}`);
  return state;
}

function newest<T extends { readonly createdAtUs: number }>(call: Call, items: T[]): readonly T[] {
  const count = call.has('latest') ? 1 : Number(call.value('last')) || items.length;
  return items.sort((a, b) => b.createdAtUs - a.createdAtUs).slice(0, count);
}

function short(call: Call, id: string): string {
  return id.replace(/^.*sha256:/, '').slice(0, call.has('no-trunc') ? undefined : SHORT_ID);
}

function ageOf({ sim }: Call, atUs: number): string {
  return `${humanAge(sim.clock.nowUs - atUs)} ago`;
}
