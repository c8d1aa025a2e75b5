// Paints the row of nodes: the open ones with their parts, and the folded ones as cells.
import { around, boxAt } from '../paint/geometry.ts';
import { longestThatFits } from '../paint/marks.ts';
import type { Pen } from '../paint/pen.ts';
import type { ShownMachine, Status } from './architecture-types.ts';
import { type Area, areaAt, at } from './area.ts';
import { addBox, JOB, nameThatFits, paintSign, STRONG } from './component-box.ts';
import {
  frameStyle,
  machineFacts,
  machineNames,
  paintFrame,
  paintHeader,
  paintStatus,
  statusOf,
} from './machine-frame.ts';
import type { NodePlan } from './node-plan.ts';
import { addPods, paintCells, shownPods } from './node-pods.ts';
import { addStrip } from './node-strip.ts';
import { isFailing, isOnNode } from './seating.ts';
import { actorsIn, type Sheet } from './sheet.ts';
import type { ShownSubject } from './subjects/shown-subject.ts';
import { paintVersion } from './version-tag.ts';

export function addNodes(sheet: Sheet, shown: ShownSubject | undefined): void {
  const { nodes, fold, cells, row } = sheet.plan;
  for (const [index, machine] of sheet.open.entries()) {
    if (shown) addNodeOfSubject(sheet, shown, machine, nodes[index] as NodePlan);
    else addNode(sheet, machine, nodes[index] as NodePlan);
  }
  if (fold) addFold(sheet, fold, shown?.painter.foldNoteOf?.(shown.subject, sheet.folded));
  const acting = new Set(
    (sheet.current ? actorsIn(sheet.current) : []).flatMap(({ part, machine }) => (isOnNode(part) ? [machine] : [])),
  );
  for (const [index, machine] of sheet.folded.entries()) {
    const pods = shown?.painter.podsInCell?.(shown.subject, machine) ?? shownPods(sheet, machine.pods);
    addCell(sheet, machine, pods, cells[index] as Area, acting);
  }
  if (nodes.length > 0) return;
  const label = 'This cluster has no nodes, so no pod can run.';
  sheet.add('frames', { key: 'no nodes', role: 'frame', box: row, label }, (pen) => {
    pen.solids.push(row);
    pen.rect(row, 11, { fill: 'frame', stroke: 'quiet', dashes: '4 4' });
    pen.text([{ text: label, ...JOB }], row.midX, row.midY, 'middle');
  });
}

function addNodeOfSubject(
  sheet: Sheet,
  { subject, painter }: ShownSubject,
  machine: ShownMachine,
  node: NodePlan,
): void {
  const { frame, kubelet, pods } = node;
  sheet.add('frames', { key: `node ${machine.name}`, box: frame, ...machineFacts(sheet, machine) }, (pen) => {
    const line = areaAt(frame.x + 10, (frame.y + kubelet.y) / 2 + 1, frame.width - 19, 0);
    paintFrame(sheet, pen, machine, frame, 'machine');
    paintHeader(pen, machineNames(machine.name), statusOf(sheet, machine), line);
  });
  if (sheet.subject?.room.hasStrip !== false) addStrip(sheet, machine, node);
  painter.paintBody?.(sheet, subject, machine, pods);
}

function addNode(sheet: Sheet, machine: ShownMachine, node: NodePlan): void {
  const { frame, dropX, meters } = node;
  const { name, outage, requestedPercent: requested } = machine;
  const y = frame.y + (sheet.plan.isTall ? 13 : 11);
  const facts = machineFacts(sheet, machine);
  const [cpu, memory] = meters;
  const { version } = machine.kubelet;
  const label = cpu
    ? `${facts.label}. Pods request ${requested.cpu}% of its CPU and ${requested.memory}% of its memory.`
    : facts.label;
  sheet.add('frames', { key: `node ${name}`, box: frame, ...facts, label }, (pen) => {
    paintFrame(sheet, pen, machine, frame, 'machine');
    const line = areaAt(dropX + 13, y, frame.right - dropX - (cpu ? 40 : 21), 0);
    const status = statusOf(sheet, machine);
    if (cpu && memory && !sheet.plan.isTall) {
      pen.solids.push(boxAt(line.x, y - 6, line.width, 12));
      pen.text(nameThatFits(pen, machineNames(name), cpu.x - line.x - 4, { ...STRONG, size: 12 }), line.x, y);
      paintStatus(pen, status, at(line.right, y), line.right - memory.right - 6);
    } else if (version && status.tone === 'ok' && !sheet.plan.isTall && node.kubelet.height < 32) {
      // The kubelet's box has no room for its version.
      paintHeader(pen, machineNames(name), { tone: 'absent', status: [] }, line);
      paintVersion(pen, version, at(line.right + 2, y), line.width - pen.measure(name, 12, 'strong') - 4, 'end');
    } else paintHeader(pen, machineNames(name), status, line);
    if (cpu) pen.rect(node.pods, 8, { fill: 'paper', stroke: 'runLow' });
    if (cpu) paintMeter(pen, cpu, ['CPU requested', 'CPU'], requested.cpu);
    if (memory) paintMeter(pen, memory, ['Memory requested', 'Memory', 'Mem'], requested.memory);
  });
  if (cpu) addCloseButton(sheet, name, areaAt(frame.right - 22, y - 8, 16, 16));
  if (outage) {
    sheet.add('marks', { key: `outage ${name}`, role: 'decoration' }, (pen) => {
      pen.solids.push(around(at(dropX, y), 8));
      paintSign(
        pen,
        ({ off: 'power', cut: 'cross', weak: 'bolt' } as const)[outage],
        at(dropX, y),
        outage === 'weak' ? 'warn' : 'bad',
      );
    });
  }
  addBox(sheet, { kind: 'kubelet', process: machine.kubelet, box: node.kubelet, machine: name });
  addBox(sheet, {
    kind: 'runtime',
    process: machine.runtime,
    box: node.runtime,
    machine: name,
    jobs: machine.runtime.key.split('/', 1),
  });
  addPods(sheet, machine, node.pods);
  // This box also stands for the rest of the node's network, such as its NetworkPolicies.
  const actor = sheet.actingAs('proxy', name);
  const standIn = actor?.name;
  const words = standIn ? { names: [standIn, 'Network'], jobs: [] } : { news: actor ? ['rules'] : [] };
  addBox(sheet, { kind: 'proxy', process: machine.proxy, box: node.proxy, machine: name, ...words });
}

function addCloseButton(sheet: Sheet, name: string, box: Area): void {
  sheet.add('marks', { key: 'close', role: 'button', box, label: `Close ${name}` }, (pen) =>
    pen.group({ data: ['action', 'close'] }, () => {
      pen.hitArea(box);
      pen.icon('cross', at(box.midX, box.midY), 'text');
    }),
  );
}

function paintMeter(pen: Pen, box: Area, names: readonly string[], percent: number): void {
  pen.solids.push(box);
  const used = pen.text([{ text: `${percent}%`, size: 11, ...STRONG }], box.right, box.y + 7, 'end');
  pen.text(longestThatFits(pen.measure, names, box.width - used - 3, JOB), box.x, box.y + 7);
  pen.rect(boxAt(box.x, box.bottom - 3, box.width, 3), 1.5, { fill: 'greyTile' });
  pen.rect(boxAt(box.x, box.bottom - 3, (box.width * Math.min(100, percent)) / 100, 3), 1.5, {
    fill: percent >= 90 ? 'warn' : 'run',
  });
}

function addFold(sheet: Sheet, fold: Area, note: Status | undefined): void {
  const { length } = sheet.folded;
  const names = [`${length} more ${length === 1 ? 'node' : 'nodes'}`, `${length} more`];
  const own = foldStatus(sheet.folded);
  const status = own.tone === 'bad' ? own : (note ?? own);
  sheet.add('frames', { key: 'fold', role: 'frame', box: fold, label: `${names[0]}: ${status.status[0]}` }, (pen) => {
    const line = areaAt(fold.x + 10, fold.y + (sheet.plan.isTall ? 13 : 11), fold.width - 19, 0);
    pen.rect(fold, 11, { fill: 'machine', stroke: 'runRim' });
    paintHeader(pen, names, status, line);
    const x = line.x + pen.measure(names[0] ?? '', 12, 'strong') + 8;
    const room = line.right - x - pen.measure(status.status[0] ?? '', 11, 'strong') - 20;
    pen.text(
      longestThatFits(
        pen.measure,
        ['with the same parts. Select one to open it.', 'Select one to open it.'],
        room,
        JOB,
      ),
      x,
      line.y + 0.4,
    );
  });
}

function foldStatus(machines: readonly ShownMachine[]): Status {
  for (const tone of ['bad', 'warn', 'absent'] as const) {
    const found = machines.filter((each) => each.tone === tone).map(({ status }) => status[1]);
    const [shared = 'troubled'] = new Set(found).size === 1 ? found : [];
    const words = shared.length > 10 ? [shared, 'troubled'] : [shared];
    if (found.length > 0) return { tone, status: words.map((word) => `${found.length} ${word}`) };
  }
  if (machines.some(({ kubelet }) => kubelet.version)) {
    const { length } = machines.filter(({ kubelet }) => kubelet.version?.isNewest);
    return { tone: 'ok', status: [`Ready, ${length} upgraded`, `${length} upgraded`, 'Ready'] };
  }
  return { tone: 'ok', status: machines.length > 2 ? ['All ready', 'Ready'] : ['Ready'] };
}

function addCell(
  sheet: Sheet,
  machine: ShownMachine,
  pods: ShownMachine['pods'],
  box: Area,
  acting: ReadonlySet<string | undefined>,
): void {
  sheet.add('bodies', { key: `node ${machine.name}`, box, ...machineFacts(sheet, machine) }, (pen) => {
    const radius = Math.min(6, box.height / 4);
    const fails = isFailing(machine);
    const style = frameStyle(sheet, machine, fails ? 'badLabel' : 'runCalm');
    pen.solids.push(box);
    pen.rect(box, radius, acting.has(machine.name) ? { fill: 'litBright', stroke: 'litActive', width: 1.3 } : style);
    const names = machineNames(machine.name);
    if (box.height >= 27 && box.width >= 40) {
      const used = pen.text(nameThatFits(pen, names, box.width - 8, {}), box.x + 5, box.y + 9);
      const status = statusOf(sheet, machine);
      if (status.tone !== 'ok') paintStatus(pen, status, at(box.right - 4, box.y + 9), box.width - used - 13);
      else if (machine.kubelet.version)
        paintVersion(pen, machine.kubelet.version, at(box.right - 3, box.y + 9), box.width - used - 11, 'end');
      return paintCells(pen, pods, areaAt(box.x + 5, box.y + 16.5, box.width - 9, box.height - 18.5));
    }
    if (sheet.subject?.choosesPods && pods.length > 0 && box.height >= 10)
      return paintChosenPods(pen, names, pods, box);
    if (fails)
      return pen.icon('cross', at(box.midX, box.midY), 'bad', { size: Math.min(14, box.height + 2), width: 2.4 });
    const name =
      box.height >= 13 ? longestThatFits(pen.measure, names.slice(box.width < 56 ? -1 : 0), box.width - 2) : [];
    const hasBar = name.length === 0 || box.height >= 17;
    pen.text(name, box.midX, box.midY - (hasBar ? 1.5 : 0), 'middle');
    // The bar is the share of its pods that are ready and up to date.
    const done = pods.filter(({ tile }) => tile.state === 'ready' && !tile.isOld);
    const bar = boxAt(
      box.x + 2.5,
      name.length > 0 ? box.bottom - 4.5 : box.midY - 1.25,
      ((box.width - 5) * done.length) / pods.length,
      2.5,
    );
    if (hasBar && done.length > 0) pen.rect(bar, 1, { fill: `fill${done[0]?.tile.look?.colour ?? 0}` });
  });
}

/** In a small cell, the pods of the subject matter more than the name of the node. */
function paintChosenPods(pen: Pen, names: readonly string[], pods: ShownMachine['pods'], box: Area): void {
  const name = box.height >= 13 ? longestThatFits(pen.measure, names.slice(-1), box.width - 14) : [];
  const used = pen.text(name, box.x + 2.5, box.midY);
  paintCells(pen, pods, areaAt(box.x + used + 4, box.midY - 4, box.width - used - 5, 8));
}
