// Takes the causes out of the Architecture picture. It looks the same whether or not the components run.
import type {
  Architecture,
  Component,
  Process,
  ShownMachine,
  ShownPod,
} from '../../pictures/architecture/architecture-types.ts';
import type { Flow } from '../../pictures/flow-types.ts';
import type { DrawnRows } from '../view-model/architecture/drawn-rows.ts';
import type { PodChoice } from '../view-model/architecture/shown-pods.ts';
import { isOwn } from '../view-model/own-rows.ts';
import type { ComponentRow } from '../view-model/picture-types.ts';

/** The caller passes `architectureOf`, so that a page can load that code later than these filters. */
type Draw = (rows: DrawnRows, choice: PodChoice) => Architecture;
export type ArchitectureFilter = (draw: Draw, rows: DrawnRows, choice: PodChoice) => Architecture;

/** Leaves out the scheduler's queue and the countdowns. */
export function architectureWithoutFuture(draw: Draw, rows: DrawnRows, choice: PodChoice): Architecture {
  return { ...draw(rows, choice), waiting: [], countdowns: [] };
}

export function componentWithoutState({ problem: _problem, ...row }: ComponentRow): ComponentRow {
  return { ...row, up: true };
}

export function architectureWithoutCauses(draw: Draw, rows: DrawnRows, choice: PodChoice): Architecture {
  const shown = draw({ ...rows, components: rows.components.map(componentWithoutState), faults: [] }, choice);
  const running = new Set(rows.components.flatMap(({ name, up }) => (up ? [name] : [])));
  const systemPods = [...rows.podsByNode.values()].flat().filter((row) => !isOwn(row) && !choice.showsSystemPods);
  const hidden = new Set(systemPods.map(({ namespace, name }) => `pods/${namespace}/${name}`));
  const hasNodes = rows.nodes.length > 0;

  // It has no version either, because the process without one would be the one that is down.
  const process = ({ key, machine }: Process, { isExpected = hasNodes } = {}): Process => ({
    key,
    machine,
    state: isExpected || running.has(key) ? 'up' : 'absent',
    trouble: '',
    detail: '',
  });
  const component = (all: Component): Component => {
    const instances = all.instances.map((each) => process(each));
    const first = instances.find(({ state }) => state === 'up') ?? instances[0] ?? process(all);
    return { ...first, key: all.key, instances, summary: [] };
  };
  // A system pod is usually drawn as soon as it fails.
  const pod = (each: ShownPod): ShownPod => (hidden.has(each.key) ? { ...each, isHidden: true } : each);
  const machine = (each: ShownMachine): ShownMachine => ({
    ...each,
    kubelet: process(each.kubelet, { isExpected: each.isNode }),
    runtime: process(each.runtime, { isExpected: each.isNode }),
    proxy: process(each.proxy, { isExpected: each.isNode }),
    pods: each.pods.map(pod),
    free: [],
  });
  return {
    ...shown,
    planes: shown.planes.map(machine),
    workers: shown.workers.map(machine),
    api: component(shown.api),
    etcd: component(shown.etcd),
    controllers: component(shown.controllers),
    scheduler: component(shown.scheduler),
    cloud: shown.cloud && component(shown.cloud),
    apiBalancer: shown.apiBalancer && process(shown.apiBalancer),
    waiting: shown.waiting.map(pod),
    remark: ['faults are hidden in this task', 'faults are hidden'],
  };
}

/** The arrows and the numbers of the steps stay. */
export function flowWithoutWords(flow: Flow): Flow {
  const steps = flow.steps.map(({ caveat: _caveat, ...step }) => ({
    ...step,
    sentence: [],
    messages: step.messages.map((message) => ({ ...message, labels: [] })),
  }));
  return { ...flow, steps };
}
