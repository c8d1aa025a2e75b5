// Puts the card's notices in order, the most important first. What is wrong with an object comes from the cluster's
// verdicts.
import type { FaultMark, ProblemRow } from '../../../lab-cluster/index.ts';
import { blamedField } from '../../../lab-cluster/pictures/counted-problems.ts';
import { faultyField } from '../../protocol.ts';
import { noteOf, shownApplication } from '../../store/application.ts';
import { nameOf, plural, sentence } from '../../store/format.ts';
import type { Picture } from '../../store/picture.ts';
import { podObject } from '../../store/pods.ts';
import { shownPart } from '../../store/secrecy.ts';
import { noteText, problemText, lastingProblems } from '../../store/verdicts.ts';
import type { ViewData } from '../../store/view-data.ts';
import { etcdNotices, machineryNotices } from './machinery.ts';
import { blankNotice, type Notice } from './notice.ts';
import { refusals } from './refusal.ts';

export function noticesOf(state: ViewData): readonly Notice[] {
  return shownPart(state, 'notices', allNotices(state)) ?? [];
}

function allNotices(state: ViewData): readonly Notice[] {
  const { picture } = state;
  const problems = lastingProblems(picture);
  const faults = (picture.faults ?? []).toReversed();
  const machinery = machineryNotices({ ...picture, problems });
  const effects = shownApplication(state)?.diagram.problems.flatMap((note) => note.effects ?? []) ?? [];
  const told = new Set([...effects, ...machinery.map(({ object }) => object)]);
  const isTold = ({ object, cause }: ProblemRow): boolean =>
    told.has(object) ||
    (machinery.length > 0 && (cause?.name === 'component-down' || cause?.name === 'node-unavailable'));
  const ofRows = (rows: readonly ProblemRow[]) => rows.map((row) => verdictNotice(row, picture));
  const toldRows = problems.filter(isTold);
  const ofFaults = faults.map((fault) =>
    faultNotice(
      fault,
      machinery.find((problem) => isEffectOf(fault, problem, picture)),
    ),
  );
  // The card tells of the newest event, so a fault gives way to the problems of a later action.
  const isFaultNewest = faults.some((fault) => isNewestAction(state, fault));
  const known = [
    ...refusals(state),
    ...etcdNotices(picture),
    ...(isFaultNewest ? ofFaults : []),
    ...machinery.filter((problem) => !faults.some((fault) => isEffectOf(fault, problem, picture))),
    ...ofRows(problems.filter((row) => !isTold(row))),
  ];
  const notes = otherNotes(state, [...known, ...ofRows(toldRows)]);
  const notices = [...known, ...notes, ...(isFaultNewest ? [] : ofFaults)];
  // Each root cause has one notice that counts. That of a node, a fault or a cross can stand for it.
  for (const row of toldRows) {
    const index = notices.findIndex(
      ({ isCounted, object, link }) =>
        !isCounted && (object === row.object || link?.note?.effects?.includes(row.object)),
    );
    const other = notices[index];
    if (other === undefined) notices.push(verdictNotice(row, picture));
    else notices[index] = { ...other, isCounted: true };
  }
  return notices;
}

/** The root causes and the other notices are numbered apart, so that the card counts the same problems as the tree. */
export function placeAmong(notices: readonly Notice[], index: number): string {
  const notice = notices[index] as Notice;
  const alike = notices.filter(({ isCounted }) => isCounted === notice.isCounted);
  const place = `${alike.indexOf(notice) + 1} of ${alike.length}`;
  const [own, other] = notice.isCounted ? ['Problem', 'notice'] : ['Notice', 'problem'];
  const others = notices.length - alike.length;
  return others === 0 ? `${own} ${place}` : `${own} ${place}, and ${plural(others, other)}`;
}

const sameActionUs = 1000;

export function isNewestAction({ actions }: ViewData, { beganUs }: FaultMark): boolean {
  return beganUs + sameActionUs >= (actions.at(-1)?.startUs ?? 0);
}

/** For the start of a sentence. Most titles begin with a name, which keeps its spelling. */
export function faultTitle({ title }: FaultMark): string {
  return title.replace(/^the /, 'The ').replace(/^every /, 'Every ');
}

/** `effect` is the first problem that the fault explains. */
function faultNotice(fault: FaultMark, effect: Notice | undefined): Notice {
  return {
    ...blankNotice,
    object: effect?.object ?? '',
    text: fault.fault === 'kill' && effect !== undefined ? effect.text : `**${sentence(faultTitle(fault))}**`,
    fault,
  };
}

/** A slow link or a full disk does not explain a process that is down. */
function isEffectOf(
  { fault, machines, processes }: FaultMark,
  { object, component = object }: Notice,
  { components }: Picture,
): boolean {
  if (object.startsWith('nodes/'))
    return machines.includes(nameOf(object)) || processes.includes(`kubelet/${nameOf(object)}`);
  const host = components.find(({ name }) => name === component)?.host ?? '';
  return processes.includes(component) || (fault === 'switch-off' && machines.includes(host));
}

/** A cross on a call has a notice too, although neither end of the call is broken. */
function otherNotes(state: ViewData, known: readonly Notice[]): readonly Notice[] {
  const diagram = shownApplication(state)?.diagram;
  if (diagram === undefined) return [];
  const told = new Set(known.map((notice) => noteOf(diagram, notice)));
  return diagram.problems
    .filter((note) => !told.has(note))
    .map((note) => {
      const { object, path, repair } = note;
      const link = { field: path.join('.'), repair, note };
      return { ...blankNotice, object, text: noteText(note), manifest: object, field: faultyField(note), link };
    });
}

function verdictNotice(row: ProblemRow, { pods }: Picture): Notice {
  const { object, path, repair, cause, note } = row;
  const blamed = blamedField(row).object;
  const notice = {
    ...blankNotice,
    object,
    text: problemText(row),
    manifest: object,
    field: faultyField(row),
    ...(blamed !== object && { blamed }),
    isCounted: true as const,
    ...(row.reading && { reading: row.reading }),
    ...(row.remedy && { remedy: row.remedy }),
  };
  if (note === undefined) {
    const field = path.map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`)).join('');
    return { ...notice, link: { field: field.slice(1), repair, row } };
  }
  const pod = pods.get(cause?.object.uid ?? '');
  if (pod === undefined) return { ...notice, advice: repair, saw: note.title };
  // The events and the countdown are those of the pod.
  const problem = problemText({ ...row, title: nameOf(object), because: row.headline ?? row.because });
  const ready = [...pods.values()].filter((other) => other !== pod && other.workload === object && other.ready).length;
  // A ready pod whose calls fail is no exception among the others.
  const text = ready === 0 || pod.ready ? problem : `${problem} It still has ${plural(ready, 'ready pod')}.`;
  return { ...notice, object: podObject(pod), text, advice: repair, saw: note.log ?? `Pod status ${pod.status}` };
}
