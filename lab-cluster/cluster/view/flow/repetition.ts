// The step that stands for all later rounds of a loop, such as the rest of a rollout.
import { counted, listed } from '../../../base/text/phrases.ts';
import { actorOf, subjectOf } from './actors.ts';
import { type Card, latestUs } from './card.ts';
import { messageOf } from './messages.ts';
import type { Write } from './span-tree.ts';
import { cell, countCell, distinct, durationText, say } from './wording.ts';

export const repetition: Pick<Card, 'describe'> = {
  describe(acts, tree) {
    const [{ span, writes }] = acts;
    const ofPods = acts
      .flatMap((act) => (act.span.kind === 'reconcile' ? act.writes : []))
      .filter(({ object }) => object.startsWith('pods/'));
    const count = (verb: Write['verb']): number => ofPods.filter((write) => write.verb === verb).length;
    const most = Math.max(count('create'), count('delete'));
    const verbs = (['create', 'delete'] as const).filter((verb) => count(verb) > 0);
    const requests = verbs.flatMap((verb) => ofPods.find((write) => write.verb === verb) ?? []);
    const parts = distinct(acts.map((act) => act.span.component.split('/')[0]));
    const helpers = [parts.includes('kube-scheduler') ? ['the scheduler'] : [], parts.includes('kubelet') ? ['the kubelets'] : []].flat();
    return {
      name: 'Repeat',
      sentence: say`${subjectOf(actorOf(tree, span))} ${most === 0 ? 'began the next round' : `repeated this for ${counted(most, 'more pod')}`}.`,
      evidence: {
        cells: [
          ...verbs.map((verb) => countCell(verb === 'create' ? 'Created' : 'Deleted', count(verb), 'more pod')),
          cell('Time', durationText(latestUs(acts) - span.startUs)),
        ],
      },
      note: helpers.length === 0 ? undefined : `Each round went through ${listed(helpers)} again.`,
      messages: [
        ...writes.filter(({ object }) => !object.startsWith('pods/')).map(({ request }) => messageOf(tree, request)),
        ...requests.map(({ request, verb }) => messageOf(tree, request, `${verb} ${counted(count(verb), 'more pod')}`, verb)),
      ],
    };
  },
};
