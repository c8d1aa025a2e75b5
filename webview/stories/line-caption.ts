// The card for the line under the cursor: what the line means, what it must match, and who acts on it.
import { counted } from '../../lab-cluster/base/text/phrases.ts';
import type { PartnerRole, SpanId } from '../../lab-cluster/index.ts';
import { type Actor, ACTOR_TITLES } from '../../lab-cluster/pictures/field-actors.ts';
import type { Phrase } from '../../lab-cluster/pictures/flow-types.ts';
import type { CursorLine, LineField } from '../line-protocol.ts';
import { shownApplication } from '../store/application.ts';
import { type Caption, type Cell, type Offer, plainCaption } from '../store/caption.ts';
import { sentence } from '../store/format.ts';
import { loopObject } from '../store/loops.ts';
import { podObject } from '../store/pods.ts';
import { markedText } from '../store/steps.ts';
import type { ViewData } from '../store/view-data.ts';
import { lineLink } from './line-links.ts';

/** The editor outlines them all. */
const MAX_PARTNERS = 3;

const ROLES: Readonly<Record<PartnerRole, string>> = {
  selector: 'the selector',
  label: 'the label',
  reference: 'the reference',
  name: 'the name',
  key: 'the key',
  port: 'the port',
  mount: 'the mount',
  volume: 'the volume',
};

export interface ShownLine {
  readonly line: CursorLine;
  /** Where a replay shows the field at work. It arrives after the line. */
  readonly replay?: { readonly root: SpanId; readonly step: number };
}

/** `edit` is given if the line differs from the cluster. */
export function lineCaption(
  { line, replay }: ShownLine,
  view: ViewData,
  edit?: { readonly apply: Offer | undefined },
): Caption {
  const { field } = line;
  const state = edit === undefined ? presentState(view, line.object) : ' You haven’t applied this line yet.';
  const watch: Offer | undefined = replay && {
    label: 'Watch It Happen',
    tooltip: 'Open this step of the replay',
    do: 'showStep',
    ...replay,
  };
  const caption: Caption = {
    ...plainCaption,
    icon: 'text',
    text: field === undefined ? '' : markedText([...withStrongName(field), state]),
    evidence: { cells: field === undefined ? [] : [...partnerCells(line, field), ...actorCells(view, line, field)] },
    offer: edit === undefined ? watch : edit.apply,
  };
  const problem = line.problem ?? liveProblem(view, line);
  if (problem === undefined) return caption;
  return {
    ...caption,
    tone: problem.isError ? 'bad' : 'waiting',
    text: markedText([problem.message]),
    note: field?.card,
  };
}

function liveProblem({ picture }: ViewData, { object, field }: CursorLine): CursorLine['problem'] {
  if (field === undefined) return undefined;
  // A problem may blame a whole selector, but one that blames a whole container says nothing about this line.
  const blamed = [field.path, ...(field.part === 'labels' ? [field.path.slice(0, -1)] : [])].map(String);
  const row = picture.problems?.find((each) => each.object === object && blamed.includes(String(each.path)));
  return row && { message: `In the cluster, ${row.title} ${row.state}: ${sentence(row.because)}`, isError: true };
}

function withStrongName({ card, kind, name }: LineField): Phrase {
  const at = card.indexOf(`${kind} ${name}`);
  if (at < 0) return [card];
  const start = at + kind.length + 1;
  return [card.slice(0, start), { strong: name }, card.slice(start + name.length)];
}

/** The file may differ from the cluster, so this sentence doesn't refer to the line's value. */
function presentState(view: ViewData, object: string): string {
  const { picture } = view;
  if (picture.services.some(({ namespace, name }) => `services/${namespace}/${name}` === object))
    return podsBehind(view, object);
  const pods = [...picture.pods.values()].filter((pod) => [pod.workload, podObject(pod)].includes(object));
  const ready = pods.filter((pod) => pod.ready && !pod.terminating).length;
  if (object.startsWith('pods/'))
    return pods.length === 0 ? '' : ` Right now the pod is ${ready === 0 ? 'not ' : ''}ready.`;
  // The pods of a Job are meant to end, so their readiness is no news.
  const isCounted = !/^(?:cron)?jobs\//.test(object) && picture.loops.some((row) => loopObject(row) === object);
  return isCounted ? readyPods(ready) : '';
}

/** Empty for a Service that selects no workload, because its endpoints needn't be pods. */
function podsBehind(view: ViewData, service: string): string {
  const lines =
    shownApplication(view)?.diagram.lines.filter(({ from, role }) => from === service && role === 'selects') ?? [];
  const count = new Set(lines.flatMap(({ endpoints = [] }) => endpoints)).size;
  return lines.length === 0 ? '' : ` Right now it has ${count === 0 ? 'no pod' : counted(count, 'pod')} behind it.`;
}

function readyPods(count: number): string {
  return ` Right now there ${count > 1 ? 'are' : 'is'} ${count === 0 ? 'no ready pod' : counted(count, 'ready pod')}.`;
}

function partnerCells(line: CursorLine, { partners }: LineField): readonly Cell[] {
  const shown = partners.slice(0, MAX_PARTNERS).flatMap((partner, index) => {
    const owner = partner.object === line.object ? '' : ` in ${partner.title}`;
    return [`${index === 0 ? '' : '; '}${ROLES[partner.role]}${owner}, `, lineLink(partner, line.uri)];
  });
  const rest = partners.length > MAX_PARTNERS ? [`; and ${partners.length - MAX_PARTNERS} more`] : [];
  return shown.length === 0 ? [] : [{ title: 'Must match', value: [], linked: [...shown, ...rest] }];
}

function actorCells(view: ViewData, { object }: CursorLine, { actors }: LineField): readonly Cell[] {
  const linked = actors.flatMap((actor, index) => {
    const { article, name } = ACTOR_TITLES[actor];
    const component = componentOf(view, actor, object);
    const tooltip = 'Show it in the Architecture picture';
    const link: Offer | string =
      component === undefined ? name : { label: name, tooltip, do: 'showComponent', component };
    return [`${index === 0 ? '' : ', and then '}${article}`, link];
  });
  return linked.length === 0 ? [] : [{ title: 'Who acts on it', value: [], linked }];
}

/** Each node has its own agents, so the link leads to a node that runs the object. Undefined if the cluster lacks it. */
function componentOf({ picture: { components, pods } }: ViewData, actor: Actor, object: string): string | undefined {
  const node = [...pods.values()].find((pod) => [pod.workload, podObject(pod)].includes(object))?.node;
  const processes = components.filter(({ name }) => name.split('/')[0] === actor);
  const process = processes.find(({ host }) => host === node) ?? processes.at(-1);
  if (process !== undefined) return actor === 'kube-apiserver' || actor === 'kube-scheduler' ? actor : process.name;
  return components.some(({ controllers }) => controllers.some(({ name }) => name === actor)) ? actor : undefined;
}
