// A selected component: a process, a controller inside one, or a part of the picture that is no process.
import { aboutComponent } from '../explanation/about-component.ts';
import { etcdColumns } from '../explanation/about-etcd.ts';
import { explainedColumns, waitingPart } from '../explanation/explained-columns.ts';
import { type Caption, plainCaption } from '../store/caption.ts';
import { actingRow } from '../store/instances.ts';
import { placeOf } from '../store/places.ts';
import { defineSelection } from './subject-kind.ts';
import { componentCaption } from '../stories/component-caption.ts';
import { requestOffer } from '../stories/resting-caption.ts';

export interface ComponentSubject {
  readonly kind: 'component';
  readonly component: string;
}

/** Parts of the picture that the cluster cannot explain. */
const noProcesses: Readonly<Record<string, Pick<Caption, 'badge' | 'text'>>> = {
  internet: { badge: 'client', text: 'The **client** sends requests to Services from outside the cluster.' },
  'load-balancer': {
    badge: 'balancer',
    text: 'The **load balancer** belongs to the cloud, and passes requests on to the nodes.',
  },
  router: {
    badge: 'balancer',
    text: 'The **router** belongs to your own network, and passes packets on to the nodes.',
  },
};

export const component = defineSelection<ComponentSubject>({
  kind: 'component',
  selected: (subject) => subject.component,
  key: (subject) => `component ${subject.component}`,
  question({ component: name }, { goal, picture }) {
    if (noProcesses[name] !== undefined) return undefined;
    return {
      object: actingRow(picture.components, name)?.name ?? name,
      ...(goal.at === 'past' && { timeUs: goal.timeUs }),
    };
  },
  caption({ component: name }, view, explanation) {
    const part = noProcesses[name];
    return part === undefined
      ? componentCaption(view, name, explanation)
      : { ...plainCaption, icon: 'globe', ...part, offer: requestOffer(view) };
  },
  explanation: ({ component: name }, view, context) =>
    placeOf(name).kind === 'etcd'
      ? etcdColumns(view, name, context)
      : explainedColumns(view, context, [
          waitingPart(context.isWaiting),
          ...aboutComponent(view, name, context.actions),
        ]),
});
