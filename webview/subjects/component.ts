// A selected component: a process, a controller inside one, or a part of the picture that is no process.
import { aboutComponent } from '../elements/about-component.ts';
import { etcdColumns } from '../elements/about-etcd.ts';
import { explainedColumns, waitingPart } from '../elements/explained-columns.ts';
import { type Answer, plainAnswer, restartOffer } from '../store/answer.ts';
import { etcdText, etcdVerdict, memberText } from '../store/etcd.ts';
import { instancesText, isStaticInstance } from '../store/instances.ts';
import { placeIcon, placeOf } from '../store/places.ts';
import type { ViewData } from '../store/view-data.ts';
import type { IconName } from '../theme/icons.ts';
import { defineSelection } from './subject-kind.ts';

export interface ComponentSubject {
  readonly kind: 'component';
  readonly component: string;
}

/** Parts of the picture that the cluster cannot explain. */
const noProcesses: Readonly<Record<string, { readonly icon: IconName; readonly text: string }>> = {
  internet: { icon: 'globe', text: '**Internet client**: sends requests to Services from outside the cluster.' },
  'load-balancer': { icon: 'balancer', text: '**Load balancer**: belongs to the cloud, and passes requests on to the nodes.' },
  router: { icon: 'balancer', text: '**Router**: belongs to your own network, and passes packets on to the nodes.' },
  more: { icon: 'gear', text: '**Other controllers**: run in the controller manager too.' },
};

export const component = defineSelection<ComponentSubject>({
  kind: 'component',
  selected: (subject) => subject.component,
  key: (subject) => `component ${subject.component}`,
  question(subject, view) {
    if (noProcesses[subject.component] !== undefined) {
      return undefined;
    }
    const span = isEtcd(subject) ? undefined : newestSpan(view, subject.component);
    const at = view.goal.at === 'past' ? { timeUs: view.goal.timeUs } : {};
    return span === undefined ? { object: subject.component, ...at } : { span: span.id };
  },
  answer(subject, view, explanation) {
    const part = noProcesses[subject.component];
    if (part !== undefined) {
      return { ...plainAnswer, ...part };
    }
    if (isEtcd(subject) && (view.picture.etcd.length > 1 || view.picture.etcdStatus.alarms.length > 0)) {
      return etcdAnswer(subject, view);
    }
    const { kind, title } = placeOf(subject.component);
    const isDown = view.picture.components.some(({ name, up }) => name === subject.component && !up);
    const role = explanation?.tellings?.plain ?? '';
    const answer = { ...plainAnswer, icon: placeIcon(kind) };
    if (!isDown) {
      const instances = instancesText(view.picture.components, subject.component);
      const text = instances === '' ? role : `${instances}. ${role}`.trim();
      return { ...answer, text: `**${title}**${text === '' ? '' : `: ${text}`}` };
    }
    const offer =
      view.goal.at === 'live' && !isStaticInstance(view.picture.components, subject.component)
        ? restartOffer(subject.component)
        : undefined;
    return { ...answer, text: `**${title}** is down. ${role}`.trim(), offer };
  },
  hasFacts: () => false,
  explanation: (subject, view, context) =>
    isEtcd(subject)
      ? etcdColumns(view, subject.component, context)
      : explainedColumns(view, context, [waitingPart(context.isWaiting), ...aboutComponent(view, subject.component, context.actions)]),
});

function isEtcd(subject: ComponentSubject): boolean {
  return placeOf(subject.component).kind === 'etcd';
}

function etcdAnswer({ component: name }: ComponentSubject, { picture, goal }: ViewData): Answer {
  const member = picture.etcd.length > 1 ? picture.etcd.find((row) => row.name === name) : undefined;
  const verdict = etcdVerdict(picture);
  if (member === undefined) {
    return { ...plainAnswer, icon: 'store', tone: verdict === '' ? '' : 'bad', text: etcdText(picture) };
  }
  const canRestart = goal.at === 'live' && picture.components.some((row) => row.name === name && !row.up);
  return {
    ...plainAnswer,
    icon: 'store',
    text: `**${name}**: ${memberText(member)}.${verdict.startsWith('no ') ? ` etcd has ${verdict}.` : ''}`,
    offer: canRestart ? restartOffer(name) : undefined,
  };
}

/** The newest step of the component in the trace, not later than the instant of the picture. */
function newestSpan({ trace, goal }: ViewData, name: string) {
  const untilUs = goal.at === 'past' ? goal.timeUs : Number.POSITIVE_INFINITY;
  const spans = trace?.steps.flatMap((step) => step.spans) ?? [];
  return spans.findLast((span) => span.component === name && span.startUs <= untilUs);
}
