// Adds to the card of a problem what will happen next: countdowns, and for a fault its forecast, its report and its
// repair.
import type { DueRow, FaultMark } from '../../lab-cluster/index.ts';
import type { Caption, Cell } from '../store/caption.ts';
import { countdown, minutes, plural } from '../store/format.ts';
import { isSystem } from '../store/loops.ts';
import { type Picture, podsOn } from '../store/picture.ts';
import type { Notice } from './notices/notice.ts';
import { faultTitle, isNewestAction } from './notices/notices.ts';
import { dueOf, nowOf, type ViewData } from '../store/view-data.ts';
import { factCells } from './fact-cells.ts';

const maxCells = 3;
const monitorPeriodUs = 5_000_000;

export function withForecast(view: ViewData, { fault, object }: Notice, caption: Caption): Caption {
  if (fault !== undefined) return faultCaption(view, fault, caption);
  const own = dueOf(view).filter(
    ({ objects, node, kind }) => objects.includes(object) || (kind === 'eviction' && object === `nodes/${node}`),
  );
  const due = dueCells(view, own);
  return due.length === 0 ? caption : { ...caption, evidence: { cells: [...factCells(caption), ...due] } };
}

function faultCaption(view: ViewData, fault: FaultMark, caption: Caption): Caption {
  const due = dueOf(view).filter((row) => follows(row, fault, view.picture));
  const common: Caption = {
    ...caption,
    badge: fault.fault === 'switch-off' ? 'power' : 'bolt',
    links: [
      { label: fault.repair, do: 'repairFault', id: fault.id },
      { label: 'Show the report', do: 'showFaultReport', id: fault.id },
    ],
  };
  const ago = (sinceUs: number) => ({ text: `${minutes(nowOf(view) - sinceUs)} ago`, isDue: false });
  const withCells = (first: readonly Cell[]) => ({ cells: [...first, ...dueCells(view, due)].slice(0, maxCells) });
  const silent = due.find(({ kind }) => kind === 'not-ready');
  if (silent !== undefined) {
    const isOff = fault.fault === 'switch-off';
    const isPlane = view.picture.machines?.some(({ name, role }) => name === silent.node && role === 'control-plane');
    const lag = isPlane ? 'its Node does not show that yet' : 'the control plane does not know yet';
    // The controller counts from when it saw the heartbeat, and a new leader starts counting again.
    const title = silent.sinceUs > fault.beganUs + monitorPeriodUs ? 'Timer started' : 'Last heartbeat';
    return {
      ...common,
      text: `**${isOff ? `${silent.node} is off` : faultTitle(fault)}**, but ${lag}.`,
      evidence: withCells([{ title, time: ago(silent.sinceUs), value: ['It still counts as Ready'] }]),
      note: `A node may be silent for ${Math.round((silent.atUs - silent.sinceUs) / 1_000_000)} s.`,
    };
  }
  const lost = view.picture.nodes.find(({ name, ready }) => ready === 'Unknown' && isAt(fault, name));
  if (lost !== undefined) {
    const { cells, ...words } = lostNode(view.picture, lost.name);
    return {
      ...common,
      ...words,
      evidence: withCells([{ title: 'Fault', time: ago(fault.beganUs), value: [fault.title] }, ...cells]),
    };
  }
  // A later action, such as the repair of another fault, may have made the forecast wrong.
  if (!isNewestAction(view, fault))
    return {
      ...common,
      evidence: withCells([
        { title: 'Fault', time: ago(fault.beganUs), value: ['The report shows what has happened since'] },
      ]),
    };
  // A countdown replaces the sentences that name a time.
  const forecast = fault.forecast
    .filter(({ afterS }) => afterS === undefined || due.length === 0)
    .slice(0, due.length === 0 ? 2 : 1);
  return {
    ...common,
    evidence: withCells([
      {
        title: 'Forecast',
        time: { text: `made ${ago(fault.beganUs).text}`, isDue: false },
        value: [forecast.map(({ text }) => text).join(' ')],
      },
    ]),
  };
}

function lostNode(
  picture: Picture,
  node: string,
): { readonly text: string; readonly tone?: ''; readonly cells: readonly Cell[] } {
  const pods = podsOn(picture, node).filter((pod) => !isSystem(pod) && (pod.terminating || pod.health !== 'ended'));
  const leaving = pods.filter(({ terminating }) => terminating);
  const notReady: Cell = { title: 'NotReady', mark: 'failed', value: ['It gets no new pods'] };
  if (leaving.length === 0) {
    const effect =
      pods.length > 0 && pods.every(({ ready }) => !ready)
        ? ` Its ${pods.length === 1 ? 'pod no longer counts' : 'pods no longer count'} as ready.`
        : '';
    return { text: `**${node} is NotReady.**${effect}`, cells: [notReady] };
  }
  const isOne = leaving.length === 1;
  const isReplaced = leaving.every(({ workload }) =>
    picture.loops.some(({ key, actual, desired }) => key === workload && desired > 0 && actual >= desired),
  );
  const deleted = `${plural(leaving.length, 'pod')} on ${node} ${isOne ? 'is' : 'are'} being deleted.`;
  const cells: readonly Cell[] = [
    notReady,
    { title: 'Terminating', mark: 'failed', value: ['Until its kubelet answers'] },
  ];
  if (!isReplaced) return { text: `**${deleted}**`, cells };
  const [first, ...others] = picture.loops.filter(({ key }) => leaving.some(({ workload }) => workload === key));
  const subject = others.length === 0 ? `${first?.name} has` : `${others.length + 1} workloads have`;
  // The node is still lost, so the card is at best neutral.
  const isCalm =
    leaving.length === pods.length && picture.loops.every((loop) => isSystem(loop) || loop.health === 'ready');
  return { text: `**${subject} recovered** on other nodes. ${deleted}`, cells, ...(isCalm && { tone: '' }) };
}

function isAt({ machines, processes }: FaultMark, node: string): boolean {
  return machines.includes(node) || processes.includes(`kubelet/${node}`);
}

function follows(
  { kind, node = '', process = '', sinceUs }: DueRow,
  fault: FaultMark,
  { components }: Picture,
): boolean {
  if (kind === 'repair') return sinceUs === fault.beganUs;
  if (kind !== 'election') return kind !== 'retry' && isAt(fault, node);
  // A leader that is down has only the name of its program.
  return components.some(
    ({ name, host }) => name.startsWith(process) && (fault.processes.includes(name) || fault.machines.includes(host)),
  );
}

/** The earliest of each kind. */
function dueCells(view: ViewData, rows: readonly DueRow[]): readonly Cell[] {
  return rows
    .filter((row) => row === rows.find(({ kind }) => kind === row.kind))
    .map(({ title, effect, atUs }) => ({
      title,
      time: { text: `in ${countdown(atUs - nowOf(view))}`, isDue: true },
      value: [effect],
    }));
}
