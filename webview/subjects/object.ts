// A selected object, at the instant of the picture.
import { linksPart } from '../application/detail-parts.ts';
import { aboutObject } from '../explanation/about-object.ts';
import { explainedColumns, waitingPart } from '../explanation/explained-columns.ts';
import { type Caption, plainCaption, withRemedy } from '../store/caption.ts';
import { shownApplication } from '../store/application.ts';
import { trafficOffer } from '../store/application-caption.ts';
import { nameOf, sentence } from '../store/format.ts';
import { asAssumed } from '../store/verdicts.ts';
import type { IconName } from '../theme/icons.ts';
import { defineSelection } from './subject-kind.ts';
import { objectCells } from '../stories/object-cells.ts';
import { withWhatIf } from '../stories/what-if-offer.ts';
import { entranceOffers, entrancesPart } from '../explanation/entrances-part.ts';

export interface ObjectSubject {
  readonly kind: 'object';
  /** `plural/namespace/name` or `plural/name`. */
  readonly object: string;
}

const icons: Readonly<Record<string, IconName>> = { pods: 'pod', nodes: 'node', services: 'balancer' };

export const object = defineSelection<ObjectSubject>({
  kind: 'object',
  selected: (subject) => subject.object,
  key: (subject, { goal }) => `object ${subject.object}${goal.at === 'past' ? `@${goal.timeUs}` : ''}`,
  question: (subject, { goal }) => ({ object: subject.object, ...(goal.at === 'past' ? { timeUs: goal.timeUs } : {}) }),
  caption(subject, view, explanation) {
    const { goal, localPorts } = view;
    const title = explanation?.title || nameOf(subject.object);
    // The sentence about a problem begins with the title.
    const problem = explanation?.why?.text.replace(title, '');
    const summary = explanation?.summary && ` ${explanation.summary}`;
    const state = explanation === undefined ? '' : (problem ?? summary ?? `: ${sentence(explanation.saw)}`);
    const icon = icons[subject.object.split('/')[0] ?? ''] ?? 'gear';
    const evidence = { cells: objectCells(view.picture, subject.object) };
    const links = goal.at === 'live' ? entranceOffers(explanation?.entrances ?? []) : [];
    const plain = {
      ...plainCaption,
      icon,
      evidence,
      links,
      offer: trafficOffer(view, subject.object),
      reading: explanation?.reading,
      menuOf: subject.object,
      text: `**${title}**${state}`,
    };
    const isAssumed = problem === undefined && explanation?.assumed !== undefined;
    const remedy = goal.at === 'live' ? explanation?.remedy : undefined;
    const marked = (caption: Caption): Caption =>
      withWhatIf(view, subject.object, withRemedy(isAssumed ? asAssumed(caption) : caption, remedy));
    const port =
      goal.at === 'live' ? localPorts.find(({ service }) => subject.object === `services/${service}`) : undefined;
    if (port === undefined || port.local === '') return marked(plain);
    // A short panel cuts the end off.
    const healthy = explanation === undefined ? '' : (summary ?? ` ${sentence(explanation.saw)}`);
    const text = `**${title}** is ${port.local} on this computer.${problem === undefined ? healthy : ` It${problem}`}`;
    return marked({ ...plain, text });
  },
  explanation(subject, view, context) {
    const { actions, isWaiting } = context;
    const links = linksPart(shownApplication(view), subject.object, actions.selectObject);
    const entrances = entrancesPart(view.goal.at === 'live' ? (context.explanation?.entrances ?? []) : [], actions);
    const [first, second] = explainedColumns(view, context, [
      waitingPart(isWaiting),
      entrances,
      ...aboutObject(view, subject.object, actions),
    ]);
    return [context.explanation?.why === undefined ? [links, ...first] : [...first, links], second];
  },
});
