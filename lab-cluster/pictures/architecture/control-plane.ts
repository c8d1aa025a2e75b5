// Paints the control plane: merged into one set of components, or with a frame for each of its nodes.
import { boxAt } from '../paint/geometry.ts';
import { longestThatFits } from '../paint/marks.ts';
import { type Run, widthOf } from '../paint/words.ts';
import { PARTS } from '../part-table.ts';
import { addApiServer } from './api-server.ts';
import type { Component, Process, ShownMachine } from './architecture-types.ts';
import { type Area, areaAt, at } from './area.ts';
import { addBox, BAD, JOB, paintSign, type TextLook } from './component-box.ts';
import { addEtcd } from './etcd-drum.ts';
import type { PlanePlan } from './floor-plan.ts';
import { addInstanceMarks, MARKS_WIDTH } from './instance-marks.ts';
import {
  frameStyle,
  machineFacts,
  machineNames,
  paintFrame,
  paintHeader,
  podCount,
  STATUS_LOOKS,
} from './machine-frame.ts';
import { addQueue, queueWidth } from './pod-queue.ts';
import { isFailing } from './seating.ts';
import type { Sheet } from './sheet.ts';
import { roomForNumbers } from './step-numbers.ts';

export function addControlPlane(sheet: Sheet): void {
  const { plan, cluster } = sheet;
  const chips = plan.isSplit ? [] : chipsOf(sheet);
  addFrame(sheet, chips[0]?.box.x ?? plan.control.right);
  if (plan.isSplit) return addSplitPlanes(sheet);
  const [plane] = plan.planes;
  const corner = (box: Area): Area =>
    areaAt(
      box.right - MARKS_WIDTH - 3,
      cluster.cloud ? box.y - 1 : box.midY - (box.height < 40 ? 0 : 8),
      MARKS_WIDTH,
      0,
    );
  addApiServer(sheet);
  addInstanceMarks(
    sheet,
    cluster.api.instances,
    'store',
    areaAt(plane.api.right - MARKS_WIDTH - 6 - roomForNumbers(sheet), plane.api.y + 15, MARKS_WIDTH, 0),
  );
  addEtcd(sheet, plane.etcd);
  for (const kind of ['controllers', 'scheduler', 'cloud'] as const) {
    const [component, box] = [cluster[kind], plane[kind]];
    if (component === undefined || box === undefined) continue;
    addDecider(sheet, kind, box, component);
    addInstanceMarks(sheet, component.instances, 'decide', corner(box));
  }
  for (const { machine, box, runs } of chips) {
    sheet.add('bodies', { key: `plane ${machine.name}`, box, ...machineFacts(sheet, machine) }, (pen) => {
      pen.solids.push(box);
      pen.rect(box, 7.5, frameStyle(sheet, machine, 'paper'));
      const centre = at(box.x + 9, box.midY);
      if (isFailing(machine)) paintSign(pen, machine.outage === 'off' ? 'power' : 'cross', centre, 'bad', 5);
      else if (machine.tone === 'warn') paintSign(pen, 'bolt', centre, 'warn', 5);
      else pen.disc(centre, 3, machine.tone === 'ok' ? { fill: 'ok' } : { stroke: 'edge' });
      pen.text(runs, box.x + 17, box.midY);
    });
  }
}

export function instanceOn({ key, instances }: Component, machine: string): Process {
  return (
    instances.find((each) => each.machine === machine) ?? { key, machine, state: 'absent', trouble: '', detail: '' }
  );
}

function titleY({ plan }: Sheet): number {
  return plan.control.y + (plan.hasTitleRow ? 12.5 : 0);
}

function addFrame(sheet: Sheet, right: number): void {
  const { control, hasTitleRow } = sheet.plan;
  sheet.add('frames', { key: 'control plane', role: 'frame', box: control }, (pen) => {
    const title: Run = { text: 'Control plane', ink: 'storeText', face: 'strong', size: hasTitleRow ? 12 : 11 };
    const [x, y] = [control.x + (hasTitleRow ? 12 : 17), titleY(sheet)];
    const next = x + widthOf(pen.measure, [title]) + 8;
    const [wordings, look] = remarkOf(sheet);
    const remark = hasTitleRow || look !== JOB ? longestThatFits(pen.measure, wordings, right - next - 12, look) : [];
    const tab = boxAt(x - 7, y - 7.5, next - x + 6 + (remark.length > 0 ? widthOf(pen.measure, remark) + 8 : 0), 15);
    pen.rect(control, 13, { fill: 'plane', stroke: 'storeRim' });
    if (!hasTitleRow) pen.rect(tab, 7.5, { fill: 'plane', stroke: 'storeRim' });
    pen.solids.push(tab);
    pen.text([title], x, y);
    pen.text(remark, next, y + (hasTitleRow ? 0.4 : 0));
  });
}

function remarkOf(sheet: Sheet): readonly [readonly string[], TextLook] {
  const { cluster, plan } = sheet;
  if (cluster.remark) return [cluster.remark, { ink: 'text' }];
  if (plan.isSplit && cluster.etcd.state === 'down')
    return [[`etcd: ${cluster.etcd.trouble}, so nothing can change`], BAD];
  if (cluster.api.state === 'absent') return [['not started yet'], JOB];
  if (plan.isSplit)
    return [
      [`on ${cluster.planes.length} nodes${cluster.isEtcdExternal ? ', with etcd on separate machines' : ''}`],
      JOB,
    ];
  return [['decides what runs where'], JOB];
}

/** The machines of a merged control plane stand in its title. Those of a provider appear only with a fault. */
function chipsOf(sheet: Sheet) {
  const { control } = sheet.plan;
  const machines = sheet.cluster.planes.filter(
    ({ hasKubelet, tone }) => hasKubelet || tone === 'bad' || tone === 'warn',
  );
  const runsAt = (level: number, { name, tone, status, pods, isNode, kubelet }: ShownMachine): readonly Run[] => {
    const names = [
      isNode ? `Node ${name}` : name,
      name,
      ...Array<string | undefined>(2).fill(machineNames(name)[1]),
      '',
    ];
    const count = pods.filter(({ isHidden }) => !isHidden).length;
    const state =
      tone === 'absent' ? '' : tone !== 'ok' ? (status[1] ?? status[0]) : count > 0 ? `(${podCount(count)})` : '';
    const own: Run = { text: names[level] ?? '', size: 11 };
    if (state && level < 3) return [own, { text: `\u00a0${state}`, size: 11, ...STATUS_LOOKS[tone] }];
    if (kubelet.version === undefined || level > 2) return [own];
    const look: TextLook = kubelet.version.isNewest ? { ink: 'okText', face: 'strong' } : JOB;
    return [own, { text: `\u00a0${kubelet.version.names[level < 2 ? 0 : 1]}`, size: 11, ...look }];
  };
  const widthAt = (level: number, machine: ShownMachine): number =>
    widthOf(sheet.scene.measure, runsAt(level, machine)) + 24;
  const totalAt = (level: number): number => machines.reduce((sum, machine) => sum + widthAt(level, machine) + 4, 0);
  const level = [0, 1, 2, 3].find((each) => totalAt(each) <= control.width - (each === 0 ? 255 : 125)) ?? 4;
  let x = control.right - 6 - totalAt(level);
  return machines.map((machine) => {
    const box = areaAt(x, titleY(sheet) - 8.5, widthAt(level, machine), 16);
    x = box.right + 4;
    return { machine, box, runs: runsAt(level, machine) };
  });
}

function addDecider(
  sheet: Sheet,
  kind: 'controllers' | 'scheduler' | 'cloud',
  box: Area,
  component: Component,
  machine?: string,
): void {
  const process = machine === undefined ? component : instanceOn(component, machine);
  const name = sheet.actingAs(kind, machine)?.name;
  const acting = name === undefined || PARTS[kind].names.includes(name) ? [] : [name, name.replace(/ controller$/, '')];
  const standing = machine === undefined ? component.summary : process.standing === 'leader' ? ['leader'] : [];
  const reserved = kind === 'scheduler' && process.machine === component.machine ? queueWidth(sheet, box) : 0;
  const { length } = sheet.cluster.waiting.filter(({ isHidden }) => !isHidden);
  const waiting =
    reserved > 0 && length > 0 ? [`${podCount(length)} waiting`, `${length} waiting`, 'waiting', 'next'] : [];
  const hasTwoLines = box.height >= 32;
  addBox(sheet, {
    kind,
    process,
    box,
    machine,
    reserved: reserved && reserved + 2,
    besideName: machine === undefined && component.instances.length > 1 && !sheet.cluster.cloud ? MARKS_WIDTH : 0,
    names: hasTwoLines ? PARTS[kind].names : [...acting, ...PARTS[kind].names],
    news: [...(sheet.subject?.newsOf(kind) ?? []), ...(hasTwoLines ? acting : []), ...waiting, ...standing],
    jobs: process.standing === 'standby' ? ['standby'] : PARTS[kind].jobs,
  });
  if (reserved > 0) addQueue(sheet, box);
}

function addSplitPlanes(sheet: Sheet): void {
  const { plan, cluster } = sheet;
  if (cluster.apiBalancer) {
    const strength = sheet.strengthOf('api');
    addBox(sheet, {
      kind: 'balancer',
      role: 'store',
      strength: strength === 'acting' ? 'normal' : strength,
      process: cluster.apiBalancer,
      box: plan.hub,
      names: ['API load balancer'],
      jobs: ['one address for kubectl and for every worker'],
    });
  }
  for (const [index, machine] of cluster.planes.entries())
    addPlane(sheet, machine, plan.planes[index] ?? plan.planes[0]);
  if (cluster.isEtcdExternal) addEtcd(sheet, plan.planes[0].etcd);
}

function addPlane(sheet: Sheet, machine: ShownMachine, plane: PlanePlan): void {
  const { cluster } = sheet;
  const { frame } = plane;
  const { name } = machine;
  sheet.add('frames', { key: `plane ${name}`, box: frame, ...machineFacts(sheet, machine) }, (pen) => {
    paintFrame(sheet, pen, machine, frame, 'runCalm');
    const centre = at(frame.x + 17, frame.y + 13);
    if (isFailing(machine)) paintSign(pen, machine.outage === 'off' ? 'power' : 'cross', centre, 'bad');
    else pen.icon('node', centre, 'text', { size: 13, width: 1.4 });
    const count = machine.pods.filter(({ isHidden }) => !isHidden).length;
    const facts =
      machine.kubelet.version?.names.map((version) => `kubelet ${version}`) ?? (count === 0 ? [] : [podCount(count)]);
    const status = [...facts.map((fact) => `${machine.status[0]}, ${fact}`), ...machine.status];
    paintHeader(
      pen,
      machineNames(name),
      { ...machine, status },
      areaAt(frame.x + 29, frame.y + 12, frame.width - 39, 0),
    );
  });
  const process = instanceOn(cluster.api, name);
  const jobs =
    process.standing === 'not ready' ? ['not ready'] : process.standing ? ['answers requests', 'active'] : [];
  addBox(sheet, { kind: 'api', process, box: plane.api, machine: name, jobs, reserved: roomForNumbers(sheet) + 4 });
  if (!cluster.isEtcdExternal) addEtcd(sheet, plane.etcd, instanceOn(cluster.etcd, name));
  addDecider(sheet, 'controllers', plane.controllers, cluster.controllers, name);
  addDecider(sheet, 'scheduler', plane.scheduler, cluster.scheduler, name);
}
