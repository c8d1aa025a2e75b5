// Paints the network that the containers of a pod share: its IP address and their ports.
import { areaAt, at } from '../../architecture/area.ts';
import { pair, short } from '../../paint/geometry.ts';
import { MUTED, NAME, STRONG } from '../kit/canvas.ts';
import { paintBody, paintChip } from '../kit/shapes.ts';
import { shadesOf } from '../../legend/tones.ts';
import type { Tone, Words } from '../lane-types.ts';
import type { PodBox, PodContainer, PodPort } from '../pod-types.ts';
import { foldList } from './folding.ts';
import type { PodPlan } from './pod-plan.ts';
import { networkLabel, portLabel } from './pod-text.ts';
import { fieldAt } from './states.ts';

const SUFFIXES = { open: '', unknown: ' ?', closed: ' closed', assumed: ' ≈', loopback: ' localhost' };
const FOLD = 26;

export function paintNetwork(plan: PodPlan): void {
  const { canvas, pod, network: box } = plan;
  const isDeep = box.height >= 36;
  const y = isDeep ? box.midY - 7 : box.midY;
  const x = box.x + 27;
  const address = canvas.fit(pod.ip ?? 'No IP address', box.width - 27 - FOLD - 10, { ...NAME, cut: 'middle' });
  const start = x + canvas.widthOf(address, NAME) + 6;
  const { shown, hidden, next, width } = fittingPorts(plan, box.right - 2 - start);
  let left = box.right - 2 - width;
  // The ports stand level with the Service's arrow, unless the second line needs their room.
  const portY = x + canvas.widthOf(networkWords(pod)) + 4 <= left ? box.midY : y;
  const tone = pod.ip === undefined || pod.life === 'deleted' || pod.life === 'finished' ? 'idle' : 'traffic';
  canvas.part({ id: 'network', label: networkLabel(pod), box, place: fieldAt(pod, pod.networkPath) }, () => {
    paintBody(canvas, box, tone);
    canvas.pen.icon('client', at(box.x + 14, box.midY), shadesOf(tone).line, { size: 15, width: 1.4 });
    canvas.text(address, x, y, box.width, pod.ip === undefined ? MUTED : NAME);
    if (isDeep) canvas.text(networkWords(pod), x, y + 17, box.right - x - 6, MUTED);
    else canvas.text(networkWords(pod), start, y, left - start - 4, { ...MUTED, cut: 'all' });
  });
  if (hidden.length > 0) {
    const fold = areaAt(left, portY - 9, FOLD, 18);
    canvas.part({ id: 'ports', label: hidden.map(({ label }) => label).join('. '), box: fold, action: next }, () =>
      canvas.text(`+${hidden.length}`, fold.midX, portY, FOLD, { ink: 'link', anchor: 'middle' }),
    );
    left += FOLD;
  }
  for (const { id, label, port, container, text, width: own } of shown) {
    const chip = areaAt(left, portY - 9, own - 4, 18);
    const isOpen = port.state === 'open' && !pod.isNodeLost;
    const isFed = getsRequests(pod, port);
    const column = plan.columns.find((each) => each.container === container)?.box;
    const stem = chip.right - 9;
    if (isOpen && pod.volumes.length === 0 && column && stem > column.x + 8 && stem < column.right - 8)
      canvas.pen.path(`M${pair(at(stem, column.bottom + 1))}V${short(chip.y)}`, {
        stroke: 'traffic',
        width: isFed ? 3 : 1.2,
      });
    const form = isOpen && isFed ? 'solid' : isOpen || port.state === 'loopback' ? 'outline' : 'due';
    canvas.part({ id, label, box: chip, place: fieldAt(pod, port.path) }, () =>
      paintChip(canvas, chip, text, portTone(pod, port), form),
    );
    left += own;
  }
}

function getsRequests({ services }: PodBox, { port }: PodPort): boolean {
  return services.some(({ sendsHere, targetPorts }) => sendsHere && targetPorts.includes(port));
}

function portTone(pod: PodBox, port: PodPort): Tone {
  if (port.state === 'assumed' || port.state === 'unknown' || pod.isNodeLost) return 'assumed';
  if (port.state !== 'open' && getsRequests(pod, port)) return 'bad';
  return port.state === 'closed' ? 'idle' : 'traffic';
}

/** The names of the containers go before any port does. */
function fittingPorts({ canvas, pod, wide }: PodPlan, room: number) {
  const textOf = ({ name }: PodContainer, { port, protocol, state }: PodPort, isLong: boolean): string => {
    const number = protocol === 'TCP' ? port : `${port}/${protocol}`;
    if (SUFFIXES[state] !== '') return `${number}${isLong || state !== 'assumed' ? SUFFIXES[state] : ' ?'}`;
    return isLong ? (pod.containers.length > 1 ? `${name} :${number}` : `port ${number}`) : `:${number}`;
  };
  const attempt = (most: number, isLong: boolean, widest = Infinity) => {
    const chips = pod.containers.flatMap((container) =>
      container.ports.map((port, index) => {
        const text = textOf(container, port, isLong);
        return {
          id: `port/${container.name}/${index}`,
          label: portLabel(container, port),
          container,
          port,
          text,
          width: Math.min(widest, canvas.widthOf(text, STRONG) + 16),
        };
      }),
    );
    const folded = foldList(chips, {
      most,
      selected: canvas.room.selected,
      idOf: ({ id }) => id,
      weightOf: ({ port, container }) =>
        (portTone(pod, port) === 'bad' ? 8 : 0) +
        (getsRequests(pod, port) ? 4 : 0) +
        (container === wide ? 2 : 0) +
        (port.state === 'open' ? 1 : 0),
    });
    return {
      ...folded,
      width: folded.shown.reduce((sum, { width }) => sum + width, folded.hidden.length > 0 ? FOLD : 0),
    };
  };
  return (
    [attempt(4, true), ...[4, 3, 2, 1].map((most) => attempt(most, false))].find(({ width }) => width <= room) ??
    attempt(1, false, room - FOLD)
  );
}

function networkWords({ ip, life, isHostNetwork, containers, restarts }: PodBox): Words {
  if (isHostNetwork) return ['hostNetwork: the node’s own IP and ports', 'hostNetwork: the node’s IP', 'hostNetwork'];
  if (life === 'deleted' || life === 'finished')
    return ip === undefined ? 'the pod has ended' : ['released when the pod ended', 'released'];
  if (ip === undefined) return life === 'unscheduled' ? 'it needs a node first' : 'none is reported yet';
  if (containers.length > 1)
    return [
      'The sandbox: one IP and one localhost for all containers',
      'One IP and one localhost for all containers',
      'one IP for all',
    ];
  return restarts > 0 ? ['a restart keeps the IP', 'the IP stays'] : ['the pod’s IP address', 'the pod’s IP'];
}
