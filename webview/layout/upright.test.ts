// Tests the upright picture at many sizes: nothing overlaps, and important pods keep their names.
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Box, overlaps } from './boxes.ts';
import type { PodWish } from './pod-plan.ts';
import type { UprightGeometry, UprightInput } from './upright-types.ts';
import { layoutUpright } from './upright.ts';

const plain: PodWish = { required: false, words: false, nameWidth: 114, wordsWidth: 0 };
const failing: PodWish = { required: true, words: true, nameWidth: 114, wordsWidth: 100 };
const column = (...pods: readonly PodWish[]) => ({ pods, agent: false, service: false });
const repeat = (pod: PodWish, amount: number) => Array.from({ length: amount }, () => pod);

function input(part: Partial<UprightInput>): UprightInput {
  return {
    width: 510,
    height: 388,
    columns: [column(plain), column(plain), column(plain)],
    clients: 4,
    packet: false,
    waiting: [],
    ...part,
  };
}

/** All parts that must not overlap. The parts of a node are in another list. */
function partsOf(geometry: UprightGeometry): readonly (readonly [string, Box])[] {
  const optional = (name: string, box: Box | undefined) => (box === undefined ? [] : [[name, box] as const]);
  return [
    ['bar', geometry.bar],
    ['etcd', geometry.etcd],
    ...geometry.clients.map((box, index) => [`client ${index}`, box] as const),
    ...optional('others', geometry.others),
    ...(geometry.strip?.members ?? []).map((box, index) => [`member ${index}`, box] as const),
    ...optional('tray', geometry.tray),
    ...geometry.nodes.flatMap((node, index) => [
      [`header ${index}`, node.header] as const,
      ...optional(`agent ${index}`, node.agent),
      ...optional(`service ${index}`, node.service),
      ...node.plan.lines.map((line) => [`pod ${index}/${line.pod}`, line] as const),
      ...optional(`cells ${index}`, node.plan.cells),
    ]),
  ];
}

function faultsOf(geometry: UprightGeometry): readonly string[] {
  const parts = partsOf(geometry);
  const outside = parts.filter(([, { x, y, w, h }]) => x < 0 || y < 0 || x + w > geometry.width || y + h > geometry.height);
  const crossing = parts.flatMap(([name, box], index) =>
    parts.slice(index + 1).flatMap(([other, otherBox]) => (overlaps(box, otherBox) ? [`${name} over ${other}`] : [])),
  );
  const spilled = geometry.nodes.flatMap((node, index) =>
    [...node.plan.lines, ...(node.plan.cells === undefined ? [] : [node.plan.cells])]
      .filter((part) => part.y + part.h > node.y + node.h + 1)
      .map(() => `a pod leaves node ${index}`),
  );
  return [...outside.map(([name]) => `${name} outside`), ...crossing, ...spilled];
}

const wishes = fc.record({
  required: fc.boolean(),
  words: fc.boolean(),
  nameWidth: fc.integer({ min: 50, max: 400 }),
  wordsWidth: fc.integer({ min: 0, max: 200 }),
  system: fc.boolean(),
});
const waiting = fc.oneof(
  fc.array(wishes, { maxLength: 5 }),
  fc.nat(1000).map((amount) => repeat(failing, amount)),
);
const columns = fc.array(fc.record({ pods: fc.array(wishes, { maxLength: 60 }), agent: fc.boolean(), service: fc.boolean() }), {
  minLength: 1,
  maxLength: 3,
});

describe('the upright picture', () => {
  it('has no overlapping parts at any size and number of pods', () => {
    const anything = fc.record({
      width: fc.integer({ min: 300, max: 1400 }),
      height: fc.integer({ min: 240, max: 900 }),
      columns,
      packet: fc.boolean(),
      waiting,
      members: fc.integer({ min: 1, max: 7 }),
      hasInstances: fc.boolean(),
    });
    fc.assert(
      fc.property(anything, (part) => {
        expect(faultsOf(layoutUpright(input(part)))).toEqual([]);
      }),
      { numRuns: 500 },
    );
  });

  it('keeps the members of etcd below a strip of faults, unless the clients show their instances', () => {
    const forms = [false, true].map((hasInstances) => layoutUpright(input({ width: 570, height: 184, members: 3, hasInstances })));
    expect(forms.map(({ strip, folded }) => [strip?.members.length, folded])).toEqual([
      [3, true],
      [undefined, false],
    ]);
  });

  it('shows the way of a packet in a panel above an open terminal, without overlaps', () => {
    const short = { width: 460, height: 165, packet: true };
    const nodes = [column(plain), { ...column(plain), service: true }, column(plain)];
    for (const fromOutside of [true, false]) {
      const geometry = layoutUpright(input({ ...short, columns: nodes, fromOutside }));
      expect(faultsOf(geometry)).toEqual([]);
      expect(geometry.nodes.map(({ plan }) => plan.lines.length)).toEqual([1, 1, 1]);
      expect([geometry.hasControlPlane, geometry.outsideY]).toEqual([false, undefined]);
    }
    const higher = layoutUpright(input({ ...short, height: 280, columns: nodes }));
    expect([higher.hasControlPlane, higher.outsideY === undefined]).toEqual([true, false]);
  });

  it('has whole names in stacked nodes, first of pods that take part or fail', () => {
    // The room for the picture in panels of 300×498 and 340×560, also beside an open explanation.
    const sizes = fc.constantFrom(
      { width: 300, height: 200 },
      { width: 300, height: 224 },
      { width: 340, height: 247 },
      { width: 300, height: 344 },
      { width: 340, height: 362 },
      { width: 300, height: 498 },
      { width: 340, height: 560 },
    );
    const three = fc.array(fc.record({ pods: fc.array(wishes, { maxLength: 30 }), agent: fc.boolean(), service: fc.constant(false) }), {
      minLength: 3,
      maxLength: 3,
    });
    fc.assert(
      fc.property(sizes, three, waiting, (size, some, pending) => {
        const geometry = layoutUpright(input({ ...size, columns: some, waiting: pending }));
        expect(geometry.stacked).toBe(true);
        expect(faultsOf(geometry)).toEqual([]);
        geometry.nodes.forEach(({ plan, w }, index) => {
          const pods = some[index]?.pods ?? [];
          const drawn = [...plan.lines.map((line) => line.pod), ...(plan.cells?.pods ?? [])].sort((a, b) => a - b);
          expect(drawn).toEqual(pods.map((_, pod) => pod));
          expect(plan.lines.filter((line) => line.w < Math.min(w - 8, pods[line.pod]?.nameWidth ?? 0))).toEqual([]);
          const isTiled = plan.cells?.pods.some((pod) => pods[pod]?.required) ?? false;
          expect(isTiled && plan.lines.some((line) => pods[line.pod]?.required === false)).toBe(false);
        });
      }),
    );
  });

  it('stacks nodes only if the usual name of a pod has no room otherwise', () => {
    const forms = [300, 340, 426, 427, 430, 510].map((width) => layoutUpright(input({ width })).stacked);
    expect(forms).toEqual([true, true, true, false, false, false]);
  });

  it('shows each pod once, by name or as a tile', () => {
    fc.assert(
      fc.property(columns, fc.integer({ min: 268, max: 700 }), (some, height) => {
        const { nodes } = layoutUpright(input({ columns: some, height }));
        nodes.forEach(({ plan }, index) => {
          const drawn = [...plan.lines.map((line) => line.pod), ...(plan.cells?.pods ?? [])].sort((a, b) => a - b);
          expect(drawn).toEqual(some[index]?.pods.map((_, pod) => pod));
        });
      }),
    );
  });

  it('has clickable parts of at least 24 px height', () => {
    for (const height of [240, 268, 302, 388, 600]) {
      const geometry = layoutUpright(
        input({ height, waiting: [plain], columns: repeat(plain, 3).map((pod) => column(pod, pod, failing, pod)) }),
      );
      const low = partsOf(geometry).filter(([, box]) => box.h < 24);
      expect(low).toEqual([]);
    }
  });

  it('shrinks the rows of pods to tiles and then to cells, and keeps the clients', () => {
    const system = { ...plain, system: true };
    const forms = [4, 5, 6, 9, 60].map((pods) => {
      const { nodes, clients } = layoutUpright(
        input({ width: 530, height: 268, columns: [column(...repeat(plain, pods), system), column(), column()] }),
      );
      return [clients.length, nodes[0]?.plan.lines.map(({ lines }) => lines).join(''), nodes[0]?.plan.cells?.pods.length];
    });
    expect(forms).toEqual([
      [4, '11111', undefined],
      [4, '111110', undefined],
      [4, '1111000', undefined],
      [4, '0000000001', undefined],
      [4, '', 61],
    ]);
  });

  it('has a cell for each of 900 pods without a node, also at 530 × 400', () => {
    const cells = layoutUpright(input({ width: 530, height: 268, waiting: repeat(failing, 900) })).tray?.plan.cells;
    expect(cells && (cells.across * cells.cellsHeight) / cells.pitch).toBeGreaterThanOrEqual(900);
  });

  it('shows the name and reason of a failing pod among tiles', () => {
    const crowded = column(...repeat(plain, 20), failing, ...repeat(plain, 20));
    const [node] = layoutUpright(input({ height: 268, columns: [crowded, column(), column()] })).nodes;
    expect(node?.plan.lines.map(({ pod, lines }) => [pod, lines])).toEqual([[20, 2]]);
    expect(node?.plan.cells?.pods).toHaveLength(40);
  });

  it('keeps clients, API server and etcd in their places, whatever the pods and steps are', () => {
    const size = fc.record({
      width: fc.integer({ min: 300, max: 1400 }),
      height: fc.integer({ min: 140, max: 900 }),
      members: fc.integer({ min: 1, max: 5 }),
    });
    const node = fc.record({ pods: fc.array(wishes, { maxLength: 60 }), agent: fc.boolean(), service: fc.constant(false) });
    const content = fc.record({ columns: fc.array(node, { minLength: 3, maxLength: 3 }), waiting });
    const actors = ({ clients, others, bar, etcd, strip }: UprightGeometry) => ({ clients, others, bar, etcd, strip });
    fc.assert(
      fc.property(size, content, (room, part) => {
        const geometry = layoutUpright(input({ ...room, ...part }));
        expect(actors(geometry)).toEqual(actors(layoutUpright(input(room))));
        expect(geometry.folded && room.height >= 240).toBe(false);
      }),
      { numRuns: 300 },
    );
  });
});
