// Paints the kubelet, the runtime and kube-proxy of a node as one strip, so that a subject has room. A click unfolds
// it.
import { longestThatFits } from '../paint/marks.ts';
import { placeOf } from '../paint/pen.ts';
import { PARTS } from '../part-table.ts';
import type { ShownMachine } from './architecture-types.ts';
import { type Area, areaAt, at } from './area.ts';
import { addBox, addComponent, JOB } from './component-box.ts';
import type { NodePlan } from './node-plan.ts';
import type { Sheet } from './sheet.ts';

const KINDS = ['kubelet', 'runtime', 'proxy'] as const;
const NAMES = { kubelet: 'kubelet', runtime: 'runtime', proxy: 'kube-proxy' };
const ICON_WIDTH = 18;
const TOGGLE_WIDTH = 18;
const NAMED_WIDTHS = { kubelet: 76, runtime: 78, proxy: 98 };
const ALL_NAMED_WIDTH = NAMED_WIDTHS.kubelet + NAMED_WIDTHS.runtime + NAMED_WIDTHS.proxy;

type Kind = (typeof KINDS)[number];

export function addStrip(sheet: Sheet, machine: ShownMachine, node: NodePlan): void {
  const strip = node.kubelet;
  const toggle = areaAt(strip.right - TOGGLE_WIDTH, strip.y, TOGGLE_WIDTH, strip.height);
  const left = areaAt(strip.x, strip.y, strip.width - TOGGLE_WIDTH, strip.height);
  if (sheet.scene.isUnfolded) {
    for (const kind of KINDS) addBar(sheet, machine, kind, kind === 'kubelet' ? left : node[kind]);
    addToggle(sheet, machine, toggle, []);
    return;
  }
  sheet.add('frames', { key: `strip ${machine.name}`, role: 'decoration', box: strip }, (pen) =>
    pen.group({ data: ['action', 'fold'] }, () => pen.rect(strip, 6, { fill: 'run', opacity: 0.07 })),
  );
  const failing = KINDS.filter((kind) => machine[kind].trouble !== '');
  const concerned = [...failing, ...KINDS.filter((kind) => sheet.actingAs(kind, machine.name))];
  const namesAll = left.width >= ALL_NAMED_WIDTH;
  const widthOf = (kind: Kind): number => {
    if (namesAll) return NAMED_WIDTHS[kind] + (kind === failing[0] ? left.width - ALL_NAMED_WIDTH : 0);
    return kind === concerned[0] ? left.width - 2 * ICON_WIDTH : ICON_WIDTH;
  };
  let { x } = strip;
  for (const kind of KINDS) {
    const box = areaAt(x, strip.y, widthOf(kind), strip.height);
    x = box.right;
    if (box.width > ICON_WIDTH && concerned.includes(kind))
      addBar(sheet, machine, kind, areaAt(box.x, box.y, box.width - 2, box.height));
    else addFoldedPart(sheet, machine, kind, box);
  }
  const words = namesAll || concerned.length > 0 ? [] : ['kubelet +2'];
  addToggle(sheet, machine, areaAt(x, strip.y, strip.right - x, strip.height), words);
}

function addBar(sheet: Sheet, machine: ShownMachine, kind: Kind, box: Area): void {
  // The box of kube-proxy also stands for the rest of the node's network, such as its NetworkPolicies.
  const other = kind === 'proxy' ? sheet.actingAs(kind, machine.name)?.name : undefined;
  const names = other ? [other, 'Network'] : PARTS[kind].names;
  addBox(sheet, { kind, process: machine[kind], box, machine: machine.name, names, ...(other && { jobs: [] }) });
}

function addFoldedPart(sheet: Sheet, machine: ShownMachine, kind: Kind, box: Area): void {
  addComponent(sheet, { kind, process: machine[kind], box, machine: machine.name }, (pen, look) => {
    pen.raw(`<rect ${placeOf(box)} fill="none" pointer-events="all"/>`);
    look.paintIcon(at(box.x + 10, box.midY), 14);
    pen.text(longestThatFits(pen.measure, [NAMES[kind]], box.width - 22, JOB), box.x + 21, box.midY);
  });
}

function addToggle(sheet: Sheet, { name }: ShownMachine, box: Area, words: readonly string[]): void {
  const { isUnfolded } = sheet.scene;
  // Someone who uses speech input says the words that they see, so the label contains them.
  const label = [`${isUnfolded ? 'Fold' : 'Unfold'} the parts of ${name}`, ...words].join(': ');
  sheet.add('bodies', { key: `fold ${name}`, role: 'button', box, label }, (pen) =>
    pen.group({ data: ['action', 'fold'] }, () => {
      pen.solids.push(box);
      pen.hitArea(box);
      pen.text(longestThatFits(pen.measure, words, box.width - TOGGLE_WIDTH - 4, JOB), box.x + 4, box.midY);
      pen.icon(isUnfolded ? 'up' : 'down', at(box.right - 9, box.midY), 'job', { size: 13 });
    }),
  );
}
