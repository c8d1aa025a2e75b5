// Paints what has no machine in the diagram: the user with kubectl, the client with the load balancer, and a pod on an
// unknown node.
import { paintHexagon } from '../legend/shapes.ts';
import { around, boxAt } from '../paint/geometry.ts';
import { at } from './area.ts';
import { addBox, addComponent, nameThatFits, paintBody, STRONG } from './component-box.ts';
import { actorsIn, isGuest, type Sheet } from './sheet.ts';

export function addUser(sheet: Sheet): void {
  const { you, kubectl: box } = sheet.plan;
  sheet.add('bodies', { key: 'you', role: 'card', box: you }, (pen) => {
    const head = at(you.midX, you.y + 15);
    const acts = sheet.actingAs('you') !== undefined;
    pen.solids.push(boxAt(you.midX - 15, you.y, 30, you.height));
    const body = acts
      ? ({ fill: 'litBright', stroke: 'litActive', width: 2 } as const)
      : ({ fill: 'label', stroke: 'quiet' } as const);
    paintBody(pen, around(head, 15.5), 15.5, { body, halo: acts ? 'litHalo' : undefined });
    pen.icon('you', at(head.x, head.y - 0.5), 'strong', { size: 18, width: 1.4 });
    pen.text([{ text: 'You', ...STRONG }], you.midX, you.bottom - 6, 'middle');
  });
  const name = sheet.involvedAs('kubectl')?.name;
  const names = name ? [name, 'client'] : ['kubectl'];
  addComponent(sheet, { kind: 'kubectl', process: sheet.cluster.kubectl, box, names }, (pen, look) => {
    paintBody(pen, box, 9, look);
    look.paintIcon(at(box.midX, box.midY - 8), 21);
    pen.text(nameThatFits(pen, names, box.width - 2, look.name), box.midX, box.midY + 13, 'middle');
  });
}

export function addGuest(sheet: Sheet): void {
  const { guest: box, current } = sheet;
  const actor = sheet.componentSteps.flatMap(actorsIn).findLast(isGuest);
  if (box === undefined || actor === undefined || current === undefined) return;
  const name = actor.name ?? 'Pod';
  sheet.add(
    'marks',
    { key: 'guest', role: 'card', box, label: `${name}: its node is unknown in this replay` },
    (pen) => {
      const acts = actorsIn(current).some(isGuest);
      const stroke = !acts ? 'litRim' : current.isFailed ? 'bad' : 'litActive';
      pen.solids.push(box);
      paintBody(pen, box, 10, {
        body: { fill: 'litFace', stroke, width: acts ? 2 : 1 },
        halo: acts ? 'litHalo' : undefined,
      });
      paintHexagon(pen, 'pod', at(box.x + 11, box.midY), 'lit', { size: 14 });
      pen.text(nameThatFits(pen, [name], box.width - 26, STRONG), box.x + 22, box.midY);
    },
  );
}

export function addTraffic(sheet: Sheet): void {
  const { plan, cluster } = sheet;
  if (!plan.hasTraffic) return;
  // The cloud works while the pods start, so it can finish before its step.
  const later = sheet.current && sheet.scene.flow?.steps.slice(sheet.steps.length);
  const isAhead = later?.some(({ address }) => address !== undefined && cluster.balancer.addresses.includes(address));
  const balancer = isAhead
    ? { ...cluster.balancer, state: 'absent' as const, addresses: ['address pending', 'pending'] }
    : cluster.balancer;
  const state = cluster.api.state === 'absent' ? 'absent' : 'up';
  addBox(sheet, {
    kind: 'client',
    process: { key: 'internet', machine: '', state, trouble: '', detail: '' },
    box: plan.client,
  });
  const process =
    balancer.state === 'absent' && sheet.involvedAs('balancer') ? { ...balancer, state: 'up' as const } : balancer;
  addBox(sheet, { kind: 'balancer', process, box: plan.balancer, names: [balancer.name], jobs: balancer.addresses });
}
