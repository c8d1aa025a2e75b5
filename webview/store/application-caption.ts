// What the caption says about the application beyond the cluster's objects: the calls that fail, and what a broken link
// does to them.
import type { Diagram, Problem as Note, NoteRow } from '../../lab-cluster/pictures/diagram-types.ts';
import type { Caption, Cell, Offer } from './caption.ts';
import { knownApplication, noteOf, shownApplication } from './application.ts';
import { affectedCalls, type FailingCall, failingCalls, failureText } from './calls.ts';
import { allWorkloads, begun, plural, sentence } from './format.ts';
import { isSystem } from './loops.ts';
import { ACTION_NAMES, TRAFFIC_TARGETS } from '../../lab-cluster/base/text/object-actions.ts';
import type { Notice } from '../stories/notices/notice.ts';
import { isMachinery } from './tabs.ts';
import type { ViewData } from './view-data.ts';
import { ADVICE } from './facts.ts';

/** Nothing may say "ready" while calls fail. A caption about work in progress stays, because it is the likely cause. */
export function withFailingCalls(view: ViewData, caption: Caption): Caption {
  const application = knownApplication(view);
  const failing = application === undefined ? [] : failingCalls(application.diagram, application.traffic);
  const repaired = repairedCalls(view);
  const [worst, ...others] = failing.filter(
    ({ from, to }) => !repaired.some((call) => call.from === from && call.to === to),
  );
  const caveat = [caption.caveat, 'The failed calls are from before the repair.'].filter(Boolean).join(' ');
  if (worst === undefined) return failing.length === 0 ? caption : { ...caption, caveat };
  const more = others.length === 0 ? '' : ` Calls also failed on ${plural(others.length, 'other link')}.`;
  const failure = failureText(worst, `from **${worst.from.name}** to **${worst.to.name}**`);
  const text = `In the last 60 s, ${failure.replace(/^\w/, (first) => first.toLowerCase())}${more}`;
  const offer = failureOffer(view, worst);
  if (caption.icon === 'clock') return { ...caption, text: `${caption.text} ${text}`, offer: caption.offer ?? offer };
  return { ...caption, icon: 'warning', tone: 'bad', text, offer };
}

/** The calls that led to a repaired object, and have not failed since. */
function repairedCalls(view: ViewData): readonly FailingCall[] {
  const application = knownApplication(view);
  const repair = view.actions.find(({ root }) => root === view.repaired?.root);
  if (application === undefined || repair === undefined) return [];
  return (view.repaired?.objects ?? [])
    .flatMap((card) => affectedCalls(application.diagram, application.traffic, { card }).all)
    .filter(({ lastFailedUs }) => lastFailedUs !== undefined && lastFailedUs < repair.startUs);
}

/** The problem on the card may have nothing to do with the calls that fail. */
export function withFailedRequest(view: ViewData, caption: Caption): Caption {
  const application = knownApplication(view);
  if (application === undefined || caption.offer?.do === 'showFailedRequest') return caption;
  const offer = failureOffer(view, failingCalls(application.diagram, application.traffic)[0]);
  return offer === undefined ? caption : { ...caption, links: [...(caption.links ?? []), offer] };
}

/** Only steady traffic keeps the paths of its failures. */
function failureOffer({ picture }: ViewData, call: FailingCall | undefined): Offer | undefined {
  return call && picture.trafficTo?.length
    ? { label: 'Show a failed request', do: 'showFailedRequest', object: call.to.key }
    : undefined;
}

/**
 * A setting with a wrong host or port becomes a problem only when a call fails. Until then, nothing may say "ready".
 */
export function doubtText(view: ViewData): string | undefined {
  const { cards = [], lines = [] } = shownApplication(view)?.diagram ?? {};
  const doubted = cards.find(({ doubt }) => doubt !== undefined);
  if (doubted !== undefined) return `**${doubted.kind} ${doubted.name}** may fail: ${doubted.doubt}.`;
  const [first, ...others] = lines.filter(({ role, isBroken }) => role === 'calls' && isBroken);
  const [from, to] = [first?.from, first?.to].map((end) => cards.find(({ key }) => key === end));
  if (from === undefined || to === undefined) return undefined;
  const why = to.presence === 'missing' ? 'no Service has this name' : 'a setting does not match the Service';
  const more = others.length === 0 ? '' : ` ${plural(others.length, 'other call')} may fail too.`;
  return `The pods are running, but calls from **${from.name}** to **${to.name}** may fail: ${why}.${more}`;
}

/**
 * The sentence while all workloads are ready. It mentions calls only if there were some. Undefined in the Architecture
 * picture.
 */
export function calmText(
  view: ViewData,
  own: readonly { readonly name: string }[],
  assumed: number,
): string | undefined {
  const application = shownApplication(view);
  if (application === undefined || own[0] === undefined) return undefined;
  const { diagram, traffic } = application;
  const ready = own.length === 1 ? `**${own[0].name}** is ready` : `${allWorkloads(own.length)} are ready`;
  const calls = Object.values(traffic).some(({ total }) => total > 0) ? ' and no calls are failing' : '';
  const who =
    own.length === 1
      ? 'it behaves'
      : assumed === own.length
        ? 'they behave'
        : `${assumed} of them behave${assumed === 1 ? 's' : ''}`;
  const unseen =
    own.length > 1 && lacksCalls(diagram) ? `, and cannot see what ${assumed === 1 ? 'it calls' : 'they call'}` : '';
  return `${ready}${calls}.${assumed === 0 ? '' : ` The simulation **assumes** how ${who}${unseen}.`}`;
}

/** Services wait for callers, but no line shows a call. Their names are then probably in the code of the images. */
function lacksCalls({ cards, lines }: Diagram): boolean {
  const reached = new Set(lines.map(({ to }) => to));
  return (
    lines.every(({ role }) => role !== 'calls') &&
    cards.some((card) => card.role === 'service' && !isSystem(card) && !reached.has(card.key))
  );
}

/** About what two lines of a small panel hold. */
const longestWhole = 100;

/** The picture has the note of a broken link, so a long cause moves from the sentence to the facts. */
export function withApplication(view: ViewData, problem: Notice, caption: Caption): Caption {
  const application = shownApplication(view);
  if (application === undefined || problem.isRefusal === true) return caption;
  if (isMachinery(problem.object)) {
    return { ...caption, offer: caption.offer ?? { label: 'Show in Architecture', do: 'visitArchitecture' } };
  }
  const note = noteOf(application.diagram, problem);
  const repair =
    note?.place === undefined ? caption.repair : { object: note.object, source: note.place, line: note.place.line };
  const marked = { ...caption, icon: 'broken', repair, values: note && valueCells(note) } as const;
  if (note === undefined || problem.link === undefined) return marked;
  const { direct } = affectedCalls(application.diagram, application.traffic, note);
  const { row, repair: advice } = problem.link;
  const isWhole = row === undefined || (direct.length === 0 && caption.text.length <= longestWhole);
  const text = isWhole
    ? caption.text
    : `**${row.title}** ${row.state}. ${direct.every(({ from }) => from.key === note.card) ? titleWithName(note) : `Calls from ${callers(direct)} fail.`}`;
  const saw = isWhole ? note.title : sentence(begun(row.because, [problem.object]));
  return direct.length === 0
    ? { ...marked, text, factTitles: ['Observed', ADVICE], saw, decided: advice }
    : {
        ...marked,
        text,
        factTitles: ['Observed', 'Result', ADVICE],
        saw,
        decided: failureText(sum(direct)),
        wrote: advice,
        offer: caption.offer ?? failureOffer(view, direct[0]),
      };
}

/** The wrong value and its near miss, or the line of the log that names the cause. */
export function valueCells({ wrong, near, log }: Note): readonly Cell[] {
  const cell = ({ label, value }: NoteRow, tone: 'wrong' | 'right'): Cell => ({
    title: label,
    value: [],
    highlight: { text: value, tone },
  });
  return [
    ...(wrong === undefined ? [] : [cell(wrong, 'wrong')]),
    ...(near === undefined ? [] : [cell(near, 'right')]),
    ...(log === undefined ? [] : [{ title: 'Log', value: [{ code: log }] }]),
  ];
}

/** Beside another object's name, "this name" would mean that one. */
function titleWithName({ title, wrong }: Note): string {
  return title.replace(
    /this (name|key|port)\b/,
    /^[\w.-]+$/.test(wrong?.value ?? '') ? `the $1 **${wrong?.value}**` : 'the $1 that it uses',
  );
}

/**
 * Only the Application picture shows traffic, so only there a selected Service or route offers it beside the caption.
 */
export function trafficOffer(view: ViewData, object: string): Offer | undefined {
  const card = shownApplication(view)?.diagram.cards.find(({ key }) => key === object);
  if (card?.presence !== 'exists' || view.goal.at !== 'live' || !TRAFFIC_TARGETS.includes(object.split('/')[0] ?? ''))
    return undefined;
  const isRunning = view.picture.trafficTo?.includes(object) === true;
  return isRunning
    ? { label: ACTION_NAMES.stopTraffic, do: 'runCommand', command: 'stopTraffic', object }
    : { label: ACTION_NAMES.sendTraffic, do: 'runCommand', command: 'sendTraffic', object };
}

function callers(calls: readonly FailingCall[]): string {
  const names = [...new Set(calls.map(({ from }) => (from.role === 'outside' ? 'outside' : from.name)))];
  return names.length > 2 ? `${names[0]} and ${plural(names.length - 1, 'other caller')}` : names.join(' and ');
}

function sum(calls: readonly FailingCall[]): Parameters<typeof failureText>[0] {
  const failure = calls[0]?.failure ?? '';
  return {
    total: calls.reduce((all, { total }) => all + total, 0),
    failed: calls.reduce((all, { failed }) => all + failed, 0),
    failure: calls.every((call) => call.failure === failure) ? failure : '',
  };
}
