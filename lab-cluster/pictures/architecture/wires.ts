// Paints the standing links between components, and the faults of links.
import type { Actor, PartKind } from '../flow-types.ts';
import { around, boxesAlong, lengthOf, type Path, pieceOf } from '../paint/geometry.ts';
import type { Role } from '../paint/inks.ts';
import { type ArrowStyle, paintArrow } from '../paint/marks.ts';
import type { Process, ShownMachine } from './architecture-types.ts';
import { at, walk } from './area.ts';
import { type Arrow, wayOf } from './arrows.ts';
import { paintSign } from './component-box.ts';
import { instanceOn } from './control-plane.ts';
import { routeOf, uplinkOf } from './routes.ts';
import type { Sheet } from './sheet.ts';

interface Wire extends Omit<ArrowStyle, 'ink'> {
  readonly path: Path;
  readonly role: Role;
  readonly works: boolean;
  /** The component whose data flow highlights it. */
  readonly edge?: string;
}

export function addWires(sheet: Sheet, arrows: readonly Arrow[]): void {
  const covered = new Set(arrows.map(({ path }) => wayOf(path)));
  const folded = sheet.folded.find(({ tone }) => tone === 'ok') ?? sheet.folded[0];
  const machines = folded ? [...sheet.open, folded] : sheet.open;
  const wires = [...controlWires(sheet), ...machines.flatMap((machine) => nodeWires(sheet, machine))];
  sheet.add('wires', { key: 'wires', role: 'line' }, (pen) => {
    // Wires share their trunk, so those that work lie on top.
    for (const { path, role, works, edge, ...style } of wires.sort((a, b) => Number(a.works) - Number(b.works))) {
      if (path.length === 0 || covered.has(wayOf(path)) || (!works && sheet.cluster.construction)) continue;
      pen.solids.push(...boxesAlong(path, 0.7));
      const idle: ArrowStyle = { ...style, ink: 'faintLine', width: 1.2, head: Math.min(5.5, style.head ?? 5.5) };
      const live: ArrowStyle = { width: 1.4, ...style, ink: sheet.current ? `${role}Low` : `${role}Line` };
      pen.group({ data: edge ? ['edge', edge] : undefined, className: sheet.current ? 'kl-idle' : '' }, () =>
        paintArrow(pen, path, works ? live : idle),
      );
    }
    for (const { name, outage } of sheet.open) {
      const node = outage && sheet.nodeOf(name);
      if (!node || sheet.plan.band) continue;
      const drop = walk(node.dropX, sheet.plan.trunkY + 8, { y: node.kubelet.y });
      paintArrow(pen, drop, { ink: outage === 'weak' ? 'warn' : 'bad', line: 'dashed', head: 0 });
    }
  });
  addLinkFaults(sheet);
}

function wireOf(sheet: Sheet, from: Actor, to: Actor, role: Role, ends: readonly Process[]): Wire {
  // The way from the kubelet to the pod is whole, also before a lesson has named the runtime.
  const isTaught = [from, to].every(({ part }) => sheet.isTaught(part === 'runtime' ? 'kubelet' : part));
  const works = isTaught && ends.every(({ state }) => state === 'up');
  return { path: routeOf(sheet, from, to), role, works };
}

function controlWires(sheet: Sheet): readonly Wire[] {
  const { cluster, plan } = sheet;
  const { api, etcd, cloud, balancer, isEtcdExternal } = cluster;
  const between = (from: PartKind, to: PartKind, role: Role, ...ends: Process[]): Wire =>
    wireOf(sheet, { part: from }, { part: to }, role, ends);
  const wires: Wire[] = [
    between('you', 'kubectl', 'store'),
    { ...between('kubectl', 'api', 'store', api), edge: 'kubectl' },
    { ...between('client', 'balancer', 'traffic', balancer), width: 3, head: 7.5 },
    ...(cloud ? [{ ...between('cloud', 'balancer', 'decide', cloud), line: 'dotted' } as const] : []),
  ];
  const leader = etcd.instances.find(({ standing }) => standing === 'leader');
  for (const [index, plane] of plan.planes.entries()) {
    const machine = cluster.planes[index]?.name ?? '';
    const [server, member] = plan.isSplit
      ? [instanceOn(api, machine), isEtcdExternal ? etcd : instanceOn(etcd, machine)]
      : [api, etcd];
    wires.push({
      ...wireOf(sheet, { part: 'api', machine }, { part: 'etcd' }, 'store', [server, member]),
      edge: member.key,
    });
    for (const part of ['controllers', 'scheduler', 'cloud'] as const) {
      const all = cluster[part];
      if (all === undefined) continue;
      const own = plan.isSplit ? instanceOn(all, machine) : all;
      const line = own.standing === 'standby' ? 'dotted' : 'solid';
      wires.push({
        ...wireOf(sheet, { part, machine }, { part: 'api' }, 'store', [own, server]),
        head: 0,
        line,
        edge: own.key,
      });
    }
    if (!plan.isSplit) continue;
    wires.push({
      path: uplinkOf(sheet, plane.api),
      role: 'store',
      works: server.state === 'up' && server.standing !== 'not ready',
    });
    if (leader)
      wires.push(
        wireOf(sheet, { part: 'etcd', machine: leader.machine }, { part: 'etcd', machine }, 'store', [member]),
      );
  }
  return wires;
}

function nodeWires(
  sheet: Sheet,
  { name, kubelet, runtime, proxy, outage, isIsolated, isNode, pods }: ShownMachine,
): readonly Wire[] {
  const { api, balancer } = sheet.cluster;
  const between = (from: PartKind, to: PartKind, role: Role, ...ends: Process[]): Wire =>
    wireOf(sheet, { part: from, machine: name }, { part: to, machine: name }, role, ends);
  const trunk = between('api', 'kubelet', 'store', api, kubelet);
  // The kernel keeps its rules while kube-proxy is down, so traffic needs only the machine.
  const pipe = between('balancer', 'proxy', 'traffic', balancer);
  const outer = [
    { ...trunk, works: trunk.works && outage !== 'cut', head: 0, edge: kubelet.key },
    { ...pipe, works: pipe.works && isNode && !isIsolated, width: 3, head: 7.5 },
  ];
  const node = sheet.nodeOf(name);
  if (node === undefined || sheet.plan.band) return outer;
  const rules = walk(
    node.dropX,
    node.frame.y + 2,
    { y: node.frame.y + 11 },
    { x: node.gutterX },
    { y: node.proxy.midY },
    { x: node.proxy.x },
  );
  const serves = pods.some(({ tile, isHidden }) => !isHidden && tile.state === 'ready');
  return [
    ...outer,
    { ...between('api', 'proxy', 'store', api, proxy), path: rules, line: 'dotted', head: 0, edge: proxy.key },
    between('kubelet', 'runtime', 'run', kubelet, runtime),
    ...(sheet.tiles.get(name)?.size ? [between('runtime', 'pod', 'run', runtime)] : []),
    ...(serves ? [between('proxy', 'pod', 'traffic')] : []),
  ];
}

function addLinkFaults(sheet: Sheet): void {
  for (const [index, { machines, isCut, title }] of sheet.cluster.links.entries()) {
    const [first = '', second = ''] = machines;
    const path = routeOf(sheet, { part: 'proxy', machine: first }, { part: 'proxy', machine: second });
    const middle = pieceOf(path, 0, lengthOf(path) / 2).at(-1);
    if (middle === undefined) continue;
    sheet.add('arrows', { key: `link ${index}`, role: 'cross', box: around(middle, 7), label: title }, (pen) => {
      paintArrow(pen, path, { ink: isCut ? 'bad' : 'warn', line: 'dashed', head: 0 });
      paintSign(pen, isCut ? 'cross' : 'bolt', at(middle.x, middle.y + 1), isCut ? 'bad' : 'warn', 7);
    });
  }
}
