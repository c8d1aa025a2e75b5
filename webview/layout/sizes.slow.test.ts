// Tests at which sizes the panel and both pictures change their form, and where their parts are at those sizes.
import { expect, test } from 'vitest';
import { Story } from '../testing/outline.ts';
import { boxText, evenFont as font, flags, px, sweep } from '../testing/sweep.ts';
import { chooseLevel, type Level } from './level.ts';
import { memberStrip } from './member-strip.ts';
import { answerShapeOf, layoutPanel, type PanelInput } from './panel.ts';
import { layoutStage, type StageInput, stageFits } from './stage.ts';
import { layoutTiles, nodeCorner, tileAt } from './tiles.ts';
import { planPods, type PodPlan, type PodWish } from './pod-plan.ts';
import type { UprightColumn, UprightInput } from './upright-types.ts';
import { layoutUpright } from './upright.ts';

async function tell(name: string, parts: Readonly<Record<string, readonly string[]>>): Promise<void> {
  const story = new Story();
  for (const [title, lines] of Object.entries(parts)) story.add(title, lines);
  await story.matches(import.meta.dirname, name);
}

test('the panel gives its height to answer, picture, workloads, trace and explanation', async () => {
  const describe = (part: Partial<PanelInput>) => {
    const usual = { width: 0, height: 0, lanes: 7, running: true, hasFacts: false, isExplained: false, isTraceOpen: false };
    const layout = layoutPanel({ ...usual, ...part });
    const { form, side, showsFacts: facts, showsRest: explanation, answerLines, columns, rows } = layout;
    const {
      answerHeight: answer,
      stageHeight: picture,
      loopsHeight: workloads,
      traceHeight: trace,
      lineHeight: line,
      belowHeight: below,
    } = layout;
    const decision = `${form}, ${answerLines} lines: ${flags({ answer, facts, explanation, side, picture, workloads, trace, line, below })}`;
    return [decision, `${columns} / ${rows}`.replaceAll('px', '')] as const;
  };
  const heights = (part: Partial<PanelInput>) => sweep(240, 1200, (height) => describe({ ...part, height }));
  const facts = { hasFacts: true, answerLines: 4, extraLines: 2, hasRepair: true };
  await tell('panel', {
    'widths at 800 px height': sweep(400, 1300, (width) => {
      const [decision, details] = describe({ width, height: 800 });
      return [`${answerShapeOf(width, 800)} ${width >= 1200 ? details.split(' ')[1] : ''} ${decision}`, details];
    }),
    'widths at 599 px height': sweep(400, 1300, (width) => `${answerShapeOf(width, 599)} ${describe({ width, height: 599 })[0]}`),
    'no cluster at 700 px': heights({ width: 700, running: false }),
    'no cluster at 1200 px': heights({ width: 1200, running: false }),
    '479 px with facts': heights({ width: 479, ...facts }),
    '480 px, explained': heights({ width: 480, hasFacts: true, isExplained: true }),
    '480 px, with an open trace of two lanes': heights({ width: 480, isTraceOpen: true, lanes: 2 }),
    '480 px, with an open trace of twelve lanes': heights({ width: 480, isTraceOpen: true, lanes: 12 }),
    '859 px': heights({ width: 859, lanes: 2 }),
    '860 px with facts and an open trace': heights({ width: 860, ...facts, isTraceOpen: true, lanes: 12 }),
    '700 px, explained': heights({ width: 700, hasFacts: true, isExplained: true }),
    '700 px, explained, with a high picture': heights({ width: 700, isExplained: true, stageLeast: 700 }),
    '1200 px': heights({ width: 1200, lanes: 2 }),
    '1200 px with twelve lanes': [879, 880].map((height) => describe({ width: 1200, height, lanes: 12 })[1]),
    '1200 px with an open trace and a high picture': heights({ width: 1200, isTraceOpen: true, stageLeast: 520 }),
  });
});

const nodesWith = (...pods: readonly number[]) => pods.map((amount, index) => ({ name: `node-${index}`, pods: amount }));

test('the sideways picture has narrower columns, lower nodes and then no names of agents as it shrinks', async () => {
  const usual = { width: 800, height: 600, nodes: ['a', 'b', 'c'], etcdMembers: 1, controllers: ['a', 'more'], font };
  const heights = (part: Partial<StageInput>) =>
    sweep(260, 700, (height) => {
      const geometry = layoutStage({ ...usual, ...part, height });
      const { nodes, leftRow, trayY, trayHeight, compact, hub, etcd, strip, podX } = geometry;
      const left = leftRow === 24 ? 'lowest' : leftRow === 30 ? 'highest' : 'medium';
      const boxes = nodes.map(({ y, h }) => `${y}+${h}`).join(' ');
      const decision = `nodes of ${Math.floor(((nodes[0]?.h ?? 30) - 30) / 24)} rows, ${left} rows ${flags({ compact, fits: stageFits(geometry) })}`;
      return [
        decision,
        `nodes ${boxes}, tray ${trayY}+${trayHeight}, hub ${hub.h}, etcd ${boxText(etcd)}, agents ${strip}, pods at ${podX}`,
      ];
    });
  await tell('sideways', {
    widths: sweep(400, 1000, (width) => {
      const { wide, slim, hub, nodesX, nodesWidth, outside, etcdCells, strip } = layoutStage({ ...usual, width });
      const decision = `${flags({ wide, slim, minNodes: nodesWidth === 96 })} hub ${hub.x}+${hub.w}, ${etcdCells} cells, agents ${strip}`;
      return [decision, `nodes ${nodesX}+${nodesWidth}, outside ${Object.values(outside).join(' ')}`];
    }),
    'heights with names': heights({}),
    'heights of a slim picture with three members': heights({ width: 600, etcdMembers: 3 }),
    'heights without nodes': heights({ nodes: [], etcdMembers: 0 }),
  });
});

test('a finer level of detail needs room to spare', async () => {
  const level = (pods: readonly number[], before?: Level, width = 800, height = 1500) =>
    chooseLevel({ width, height, nodes: nodesWith(...pods), waiting: 0, etcdMembers: 1, font, before });
  const befores = [undefined, 'names', 'tiles'] as const;
  await tell('levels', {
    ...Object.fromEntries(
      befores.map((before) => [`pods, after ${before ?? 'nothing'}`, sweep(0, 40, (pods) => level([1, pods], before))]),
    ),
    ...Object.fromEntries(
      befores.slice(1).map((before) => [`heights, after ${before}`, sweep(100, 500, (height) => level([5, 5], before, 560, height))]),
    ),
    nodes: sweep(1, 20, (nodes) => level(Array<number>(nodes).fill(7))),
    widths: sweep(400, 700, (width) => level([1], undefined, width)),
  });
});

/** One letter for each pod: `p` is plain, `w` has words about its state, and capitals are required. */
function pods(letters: string): readonly PodWish[] {
  return letters.split('').map((letter) => ({ required: /[A-Z]/.test(letter), words: /w/i.test(letter), nameWidth: 100, wordsWidth: 200 }));
}

/** The named pods by index, with `w` for a second line and `t` for a tile alone, and the cells. */
function planText({ lines, cells: tiles }: PodPlan): string {
  const names = lines.map((line) => `${line.pod}${['t', '', 'w'][line.lines]}`).join(' ');
  return [names, tiles && `${tiles.pods.length} cells`].filter(Boolean).join(' + ') || 'nothing';
}

function planBoxes({ lines, cells: tiles }: PodPlan): string {
  return [
    lines.at(-1) && `last name ${boxText(lines.at(-1))}`,
    tiles && `tiles ${boxText(tiles)}, ${tiles.across} of ${tiles.pitch} across, ${tiles.cellsHeight} high`,
  ]
    .filter(Boolean)
    .join(', ');
}

test('a node of the upright picture loses the states of its pods first, then their names', async () => {
  const heights = (letters: string, w: number) => [
    ...sweep(0, 240, (h) => {
      const plan = planPods(pods(letters), { x: 10, y: 50, w, h });
      // Only so many tiles need the smaller sizes for long.
      return [`${planText(plan)}${letters.length > 50 ? ` of ${plan.cells?.pitch ?? 0}` : ''}`, planBoxes(plan)];
    }),
  ];
  await tell('upright-pods', {
    'six pods': heights('pwpWpp', 297),
    'seven pods': heights('pwpWppP', 297),
    'twelve pods in two columns': heights('pwpWpppppppp', 298),
    'fourteen required pods in two columns': heights('P'.repeat(14), 298),
    'sixty pods': heights(`${'p'.repeat(59)}W`, 128),
    'one pod': heights('w', 128),
  });
});

test('the upright picture lowers its control plane, shortens its rows and stacks its nodes as it shrinks', async () => {
  const column = (letters: string, part: Partial<UprightColumn> = {}) => ({ pods: pods(letters), agent: false, service: false, ...part });
  const columns = [column('pw'), column('p')];
  const usual = { width: 600, height: 400, columns, clients: 4, packet: false, waiting: [] };
  const describe = (part: Partial<UprightInput>) => {
    const geometry = layoutUpright({ ...usual, ...part });
    const { folded, stacked, tight, hasControlPlane, hasPortText: ports, strip, tray, outsideY, bar, nodes, others } = geometry;
    const [first] = nodes;
    const shown = flags({ folded, stacked, tight, noBar: !hasControlPlane, ports, strip, tray, outside: outsideY });
    const plans = nodes.map(({ plan }) => planText(plan)).join(' / ');
    const decision = `${shown}, rows of ${nodes.flatMap(({ plan }) => plan.lines)[0]?.h ?? 0}, ${plans}`;
    const boxes = { bar, strip, others, node: nodes.at(-1), agent: first?.agent, rules: first?.service, tiles: first?.plan.cells, tray };
    const details = Object.entries(boxes).flatMap(([name, box]) => (box === undefined ? [] : [`${name} ${boxText(box)}`]));
    return [
      decision,
      [
        ...details,
        ...nodes.flatMap(({ plan }) => (plan.cells ? [`${plan.cells.across} of ${plan.cells.pitch}, ${plan.cells.cellsHeight} high`] : [])),
        ...(outsideY === undefined ? [] : [`outside ${outsideY}`]),
      ].join(', '),
    ] as const;
  };
  const heights = (part: Partial<UprightInput>, from = 130) => sweep(from, 800, (height) => describe({ ...part, height }));
  const narrow = (part: Partial<UprightInput>) => sweep(140, 480, (height) => describe({ width: 320, ...part, height }));
  const rules = [column('p', { service: true }), column('P')];
  const three = [column('pw'), column('p'), column('')];
  await tell('upright', {
    widths: sweep(300, 500, (width) => describe({ width, columns: three })),
    'widths with one node': sweep(120, 500, (width) => describe({ width, columns: [column('p')] })),
    heights: heights({}),
    'heights of a tight picture with pods that wait': heights({ width: 400, waiting: pods('ww') }),
    'heights during a step, with an agent': heights({
      columns: [column('P', { agent: true }), column('')],
    }),
    'heights with three members and pods that wait': heights({ members: 3, waiting: pods('ww') }, 200),
    'heights with a packet from outside': heights({ packet: true, columns: rules, members: 3, waiting: pods('ww') }),
    'heights with a packet from a pod': heights({ packet: true, columns: rules, fromOutside: false, width: 250 }),
    'heights of stacked nodes': narrow({ columns: [column('pwpWp', { agent: true }), column('pp'), column('')] }),
    'heights of stacked nodes with many pods, and pods that wait': narrow({
      columns: [column(`${'p'.repeat(100)}P`), column('p'.repeat(12)), column('p'.repeat(13))],
      waiting: pods('ww'),
    }),
    'heights of stacked nodes with three members': narrow({ columns: three, members: 3 }),
  });
});

test('the members of etcd need more lines and rows in a narrower strip', async () => {
  const widths = (count: number) =>
    sweep(100, 720, (width) => {
      const strip = memberStrip(count, width);
      return [`${strip?.lines} lines, ${strip?.h} high`, `last ${boxText(strip?.members.at(-1))}`];
    });
  await tell('members', { two: widths(2), five: widths(5) });
  expect([memberStrip(1, 600), memberStrip(2, 600)?.h]).toEqual([undefined, 40]);
});

test('tiles get the largest cells that fit, preferably in full rows', async () => {
  const grid = (width: number, height: number, nodeCount: number, maxPods: number) => {
    const { columns, rows, across, down, cell, gapX, gapY, gridX, hubHeight, hiddenNodes, wide } = layoutTiles({
      width,
      height,
      nodeCount,
      maxPods,
    });
    const nodes = `${columns}x${rows} nodes of ${across}x${down} cells of ${cell}, gaps ${gapX} ${gapY}`;
    return `${nodeCount} nodes with ${maxPods} pods in ${width}x${height}: ${nodes}, from ${gridX}, hub ${hubHeight}, ${hiddenNodes} hidden ${flags({ wide })}`;
  };
  const sizes = [
    [639, 400],
    [640, 400],
    [899, 600],
    [900, 300],
    [250, 60],
  ] as const;
  const clusters = [
    [0, 0],
    [3, 40],
    [7, 110],
    [20, 56],
    [23, 8],
    [50, 40],
    [100, 110],
    [500, 8],
  ] as const;
  await tell('tiles', { grids: sizes.flatMap(([width, height]) => clusters.map(([nodes, most]) => grid(width, height, nodes, most))) });
});

test('cells of exactly 4 px still fit, and one more pod needs a square grid', () => {
  expect([224, 225].map((maxPods) => layoutTiles({ width: 250, height: 60, nodeCount: 1, maxPods }).across)).toEqual([16, 15]);
});

test('a point belongs to the label or a cell of a node, up to the edges of the node', () => {
  const geometry = layoutTiles({ width: 640, height: 400, nodeCount: 20, maxPods: 56 });
  const { columns, rows, nodeWidth, nodeHeight, gapX, gapY, cell, across, gridX } = geometry;
  const node = columns + 1;
  const corner = nodeCorner(geometry, node);
  const at = (x: number, y: number) => tileAt(geometry, corner.x + x, corner.y + y);
  expect([at(0, 0), at(nodeWidth, 23), at(0, 24), at(cell, 24 + cell)]).toEqual([-1, -1, 0, across + 1].map((pod) => ({ node, pod })));
  expect([at(0, nodeHeight)?.node, at(nodeWidth + 1, 0), at(0, nodeHeight + 1)]).toEqual([node, undefined, undefined]);
  const outside = [
    [gridX - gapX - 1, 0],
    [gridX, -gapY - 1],
    [gridX + columns * (nodeWidth + gapX), 0],
    [gridX, rows * (nodeHeight + gapY)],
  ] as const;
  expect(outside.map(([x, y]) => tileAt(geometry, x, y))).toEqual([undefined, undefined, undefined, undefined]);
  expect([tileAt(geometry, gridX, 0), px(corner.x - gridX)]).toEqual([{ node: 0, pod: -1 }, px(nodeWidth + gapX)]);
});
