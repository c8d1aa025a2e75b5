// Splits a box into named parts, each of which becomes one line of a golden file.
import { boxOf } from '../../cluster/observe/observe-box.ts';
import type { Cluster } from '../../index.ts';
import type { BoxAddress, Point } from '../../pictures/inside/box-types.ts';
import type { Lanes } from '../../pictures/inside/lane-types.ts';
import type { LoopBox } from '../../pictures/inside/loop/loop-types.ts';
import type { NodeBox } from '../../pictures/inside/node/node-types.ts';
import type { PodHistory } from '../../pictures/inside/pod-history-types.ts';
import type { PodBox, PodContainer } from '../../pictures/inside/pod-types.ts';
import { phraseText } from '../fixtures/flow-text.ts';
import { secondsText } from './field-text.ts';

type Part = readonly [name: string, fields: object];

/** The card has its own parts, and the heading of a reading names the box and the moment. */
const COMMON_FIELDS = ['kind', 'address', 'atUs', 'title', 'parent', 'choices', 'point'];
const MAX_ITEMS = 4;

export function boxOutline(cluster: Cluster, address: BoxAddress, atUs?: number): readonly Part[] {
  const box = boxOf(cluster, address, atUs);
  switch (box?.kind) {
    case 'pod':
      return [...cardParts(box.point), ...podParts(box)];
    case 'node':
      return [...cardParts(box.point), ...nodeParts(box)];
    case 'controller':
    case 'scheduler':
      return [...cardParts(box.point), ...loopParts(box)];
    default:
      throw new Error(`there is no box for ${JSON.stringify(address)}`);
  }
}

function cardParts({ sentence, cardActions, ...rest }: Point): readonly Part[] {
  const buttons = cardActions.map(({ label, ...operation }, index): Part => {
    // The command of a fault repeats its fields, and a series of requests differs only in a counter.
    const shortened =
      'requests' in operation
        ? { ...operation, requests: operation.requests.slice(-2).map(({ method, body }) => ({ method, body })) }
        : operation;
    return [
      `card button ${label}`,
      { place: index + 1, ...('fault' in operation ? without(operation, ['effect']) : shortened) },
    ];
  });
  return [['card', { words: phraseText(sentence), ...rest }], ...buttons];
}

function podParts({ containers, volumes, sources, services, history, ...rest }: PodBox): readonly Part[] {
  return [
    [
      'pod',
      {
        ...without(rest, [...COMMON_FIELDS, 'subject', 'key', 'uid', 'namespace', 'name', 'look']),
        parent: rest.parent?.label,
      },
    ],
    ...containers.flatMap((container) => containerParts(container, rest.address)),
    ...named('volume', volumes),
    ...named('source', sources),
    ...named('service', services),
    ...historyParts(history),
  ];
}

function containerParts(
  { name, probes, variables, linux, ...rest }: PodContainer,
  { isLinux }: BoxAddress,
): readonly Part[] {
  return [
    [`container ${name}`, rest],
    ...probes.map(({ probe, ...fields }): Part => [`probe ${name} ${probe}`, fields]),
    ...named(`variable ${name}`, variables),
    [`linux ${name}`, isLinux && linux ? without(linux, ['cgroup']) : {}],
  ];
}

function historyParts({ containers, marks, requests, ...rest }: PodHistory): readonly Part[] {
  return [
    ['history', { ...without(rest, ['nowUs']), requests: ends(requests) }],
    ['history marks', { words: marks.map(({ atUs, label, tone }) => `${secondsText(atUs)} ${label} (${tone})`) }],
    ...containers.flatMap(({ name, runs, probes, ...waits }): readonly Part[] => [
      [
        `history ${name}`,
        { ...waits, probes: ends(probes), decisive: probes.filter(({ decides }) => decides).length || undefined },
      ],
      ...runs
        .slice(-2)
        .map(
          ({ attempt, memory, ...run }): Part => [`history ${name} run ${attempt}`, { ...run, memory: ends(memory) }],
        ),
    ]),
  ];
}

function nodeParts({ pods, capacity, lanes, steps, lit, ...rest }: NodeBox): readonly Part[] {
  return [
    ['node', without(rest, COMMON_FIELDS)],
    ['steps', { ...steps, lit }],
    ...capacity.map(({ resource, ...fields }): Part => [`capacity ${resource}`, fields]),
    ...pods.map((pod, index): Part => [`pod ${index + 1}`, without(pod, ['key', 'look'])]),
    ...laneParts(lanes),
  ];
}

function loopParts({ watch, cache, queue, compare, write, waiting, lanes, ...rest }: LoopBox): readonly Part[] {
  return [
    ['loop', without(rest, COMMON_FIELDS)],
    ...Object.entries({ watch, cache, queue, compare, write, waiting }),
    ...laneParts(lanes),
  ];
}

function laneParts({ lanes, ...scale }: Lanes): readonly Part[] {
  return [
    ['lanes', without(scale, ['atUs', 'nowUs'])],
    ...lanes.map(
      ({ id, bars = [], marks = [], ...lane }): Part => [
        `lane ${id}`,
        { ...lane, bars: ends(bars), marks: ends(marks) },
      ],
    ),
  ];
}

function named(kind: string, items: readonly { readonly name: string }[]): readonly Part[] {
  return items.map((item) => [`${kind} ${item.name}`, without(item, ['name', 'key'])]);
}

/** A long series keeps its first item and its last two. */
function ends(items: readonly object[]): readonly unknown[] {
  return items.length > MAX_ITEMS ? [items[0], `…${items.length - 3}…`, ...items.slice(-2)] : items;
}

function without(fields: object, names: readonly string[]): object {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));
}
