// Paints the inside of a node: its capacity, its programs, its pods, and its kernel.
import { counted } from '../../../base/text/phrases.ts';
import { type Area, areaAt, at, walk } from '../../architecture/area.ts';
import { paintArrow } from '../../paint/marks.ts';
import { Canvas, inFull, MUTED, NAME, STRONG, toned } from '../kit/canvas.ts';
import { type NamedBox, paintNamed, paintSign } from '../kit/shapes.ts';
import { isTrouble } from '../../legend/tones.ts';
import type { Words } from '../lane-types.ts';
import type { Painted, Room } from '../painted-types.ts';
import { capacityText } from '../amounts.ts';
import { layOutNode, MIN_NODE_HEIGHT, type NodeLayout } from './node-layout.ts';
import { paintPods } from './node-pods.ts';
import { paintPrograms } from './node-programs.ts';
import type { Capacity, NodeBox } from './node-types.ts';

export function paintNode(node: NodeBox, room: Room): Painted {
  const canvas = new Canvas(room, { width: 560, height: 394 });
  const height = Math.max(MIN_NODE_HEIGHT, canvas.height);
  const layout = layOutNode(canvas.width, height, node.runtime.product === 'docker');
  canvas.pen.rect(
    layout.frame,
    12,
    node.isOff
      ? { fill: 'frame', stroke: 'bad', width: 1.5, dashes: '5 4' }
      : { fill: 'machine', stroke: 'lit', width: 1.5 },
  );
  canvas.pen.rect(layout.kernel, 9, { fill: 'frame', stroke: 'faintLine' });
  paintWatches(canvas, node, layout);
  paintHead(canvas, node, layout);
  paintPrograms(canvas, node, layout);
  paintPods(canvas, node, layout);
  paintKernel(canvas, node, layout);
  return canvas.finish({ height });
}

function addNamed(canvas: Canvas, id: string, box: Area, named: NamedBox): void {
  canvas.part({ id, box, label: `${inFull(named.name)}: ${inFull(named.detail?.words)}` }, () =>
    paintNamed(canvas, box, named),
  );
}

function paintWatches(canvas: Canvas, node: NodeBox, { api, frame, kubelet, proxy }: NodeLayout): void {
  if (api === undefined) return;
  const { silence, title } = node;
  const x = kubelet.x + 15;
  const pods = counted(node.podCount, 'pod');
  const detail = silence
    ? ({ words: silence === 'api-down' ? 'down' : 'out of reach', tone: 'bad' } as const)
    : { words: [`${pods} for ${title}`, pods] };
  addNamed(canvas, 'api', api, {
    tone: silence === 'api-down' ? 'bad' : 'store',
    icon: 'api',
    name: 'API server',
    detail,
    isComponent: true,
  });
  paintArrow(canvas.pen, walk(x, api.bottom, { y: kubelet.y }), {
    ink: !silence && node.kubelet === 'running' ? 'store' : 'quiet',
    line: 'dashed',
  });
  const path = walk(x, frame.y + 14, { x: frame.x + 8 }, { y: proxy.midY }, { x: proxy.x });
  paintArrow(canvas.pen, path, {
    ink: !silence && node.proxy === 'running' ? 'storeLine' : 'quiet',
    line: 'dotted',
    head: 0,
  });
}

function paintHead(canvas: Canvas, { title, status, capacity }: NodeBox, { head, api }: NodeLayout): void {
  const look = toned(isTrouble(status.tone) ? status.tone : undefined);
  const width = Math.min(
    head.width * 0.25,
    Math.max(64, canvas.widthOf(title, NAME), canvas.widthOf(status.words, look) + 13),
  );
  const box = areaAt(head.x + (api ? 27 : 0), head.y + Math.min(7, (head.height - 29) / 2), width, 29);
  canvas.part({ id: 'node', box, label: `Node ${title}: ${inFull(status.words)}` }, () => {
    canvas.text(title, box.x, box.y + 8, width, { ...NAME, cut: 'name' });
    paintSign(canvas, at(box.x + 4, box.y + 22), status.tone ?? 'idle');
    canvas.text(status.words, box.x + 13, box.y + 22, width - 13, look);
  });
  const pitch = (head.right - box.right) / 2;
  for (const [index, each] of capacity.entries())
    paintCapacity(canvas, areaAt(box.right + 12 + index * pitch, box.y, pitch - 12, box.height), each);
}

function paintCapacity(canvas: Canvas, box: Area, { resource, requested, allocatable, shares }: Capacity): void {
  const name = resource === 'cpu' ? 'CPU' : 'Memory';
  const amounts = `${capacityText(resource, requested)} of ${capacityText(resource, allocatable)}`;
  const percent = `${Math.floor((100 * requested) / (allocatable || 1))}%`;
  canvas.part(
    { id: resource, box, label: `${name}: ${amounts} requested (${percent}). Requests count, not use` },
    () => {
      const used = canvas.text(name, box.x, box.y + 8, box.width, STRONG);
      canvas.text([`${amounts} requested`, amounts, percent], box.right, box.y + 8, box.width - used - 5, {
        ...MUTED,
        anchor: 'end',
      });
      canvas.pen.rect(areaAt(box.x, box.y + 18, box.width, 9), 3, { fill: 'greyTile', stroke: 'contrastRim' });
      let { x } = box;
      for (const { colour, amount } of shares) {
        const width = Math.min(box.right - x, Math.max(3, (box.width * amount) / Math.max(allocatable, requested)));
        if (width > 1)
          canvas.pen.rect(areaAt(x, box.y + 18, width - 1, 9), 1.5, { fill: colour ? `fill${colour}` : 'edge' });
        x += width;
      }
    },
  );
}

function rulesWords(rules: NodeBox['rules']): Words {
  if (typeof rules === 'string') return rules === 'none' ? 'none' : 'not recorded for this moment';
  const services = counted(rules.services, 'Service');
  if (rules.example === undefined) return services;
  const { service, address, endpoints } = rules.example;
  const way = `${address} → ${endpoints === 0 ? 'no endpoint' : counted(endpoints, 'endpoint')}`;
  return [`${services}. ${service}: ${way}`, way, services];
}

function paintKernel(canvas: Canvas, { rules, isOff, podRange, plugin, proxy }: NodeBox, layout: NodeLayout): void {
  const { pen } = canvas;
  const { kernel, bridge, clients } = layout;
  const mode = typeof rules === 'string' ? undefined : rules.mode;
  const name = `Service rules${mode ? ` (${mode === 'ipvs' ? 'IPVS' : mode})` : ''}`;
  addNamed(canvas, 'rules', layout.rules, {
    tone: mode ? 'traffic' : 'idle',
    icon: 'service',
    name,
    detail: { words: rulesWords(rules) },
  });
  // Simplified: the simulation connects pods through a bridge with every plugin. Only these two really do.
  const link = plugin === 'bridge' || plugin === 'flannel' ? 'Bridge cni0' : 'Pod network';
  addNamed(canvas, 'bridge', bridge, {
    tone: isOff || !plugin ? 'idle' : 'traffic',
    icon: 'balancer',
    name: link,
    detail: { words: podRange || 'no podCIDR' },
  });
  const x = layout.rules.x + 15;
  const pipe = mode ? ({ ink: 'traffic', width: 3, head: 8 } as const) : ({ ink: 'quiet' } as const);
  paintArrow(
    pen,
    walk(x, layout.proxy.bottom, { y: bridge.y }),
    proxy === 'running' ? { ink: 'trafficLine' } : { ink: 'quiet', line: 'dotted' },
  );
  paintArrow(pen, walk(layout.rules.right, bridge.midY, { x: bridge.x }), pipe);
  const isBelow = kernel.right - bridge.right < 20;
  const start = isBelow
    ? at(kernel.right - 262, (bridge.bottom + kernel.bottom) / 2)
    : at(kernel.right - 58, kernel.midY);
  pen.icon('kernel', start, 'edge', { size: 13, width: 1.4 });
  const used = canvas.text(isBelow ? 'Linux kernel' : 'Kernel', start.x + 11, start.y, 80, STRONG);
  if (isBelow) canvas.text('forwards, isolates and limits', start.x + used + 17, start.y, 240 - used, MUTED);
  if (clients === undefined) return;
  paintArrow(pen, walk(x, clients.bottom - 2, { y: bridge.bottom }), pipe);
  canvas.text('requests from clients and other nodes', x + 10, clients.bottom - 7, clients.width - 25, MUTED);
}
