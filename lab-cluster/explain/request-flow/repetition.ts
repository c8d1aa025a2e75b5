// The step that stands for all later rounds of a loop, such as the rest of a rollout.
import { counted, listed } from '../../base/text/phrases.ts';
import { actorOf, subjectOf } from './actors.ts';
import { type StepRule, latestUs } from './step-rule.ts';
import { messageOf } from './messages.ts';
import type { Write } from './span-tree.ts';
import { cell, countCell, distinct, durationText, say, strong } from './wording.ts';
import { operationOf } from './step-rules/workloads/workload-rule.ts';

export const repetition: Pick<StepRule, 'describe'> = {
  describe(acts, tree) {
    const [{ span, writes }] = acts;
    const leading = acts.filter((act) => act.isRepeated);
    const workloads = distinct(leading.map((act) => act.span.object));
    const controllers = distinct(leading.map((act) => act.span.component));
    const [plural, noun] = controllers.join() === 'cronjob-controller' ? ['jobs/', 'more Job'] : ['pods/', 'more pod'];
    const counting = acts
      .flatMap((act) => (operationOf(act) ? act.writes : []))
      .filter(({ object }) => object.startsWith(plural));
    // An autoscaler repeats itself through the controller of its workload.
    const isAutoscaled = controllers[0] === 'horizontal-pod-autoscaler';
    const paces = distinct(
      workloads
        .slice(0, isAutoscaled ? 1 : undefined)
        .map((object) =>
          leading.flatMap((act) => (act.span.object === object ? (operationOf(act)?.pace ?? []) : [])).at(-1),
        ),
    );
    const pace = paces.length === 1 && paces[0] !== undefined ? `, ${paces[0]}` : '';
    const subject =
      controllers.length > 1 && !isAutoscaled ? say`The ${strong('controllers')}` : subjectOf(actorOf(tree, span));
    const count = (verb: Write['verb']): number => counting.filter((write) => write.verb === verb).length;
    const most = Math.max(count('create'), count('delete'));
    const verbs = (['create', 'delete'] as const).filter((verb) => count(verb) > 0);
    const requests = verbs.flatMap((verb) => counting.find((write) => write.verb === verb) ?? []);
    const parts = distinct(acts.map((act) => act.span.component.split('/')[0]));
    const helpers = [
      parts.includes('kube-scheduler') ? ['the scheduler'] : [],
      parts.includes('kubelet') ? ['the kubelets'] : [],
    ].flat();
    return {
      name: 'Repeat',
      sentence: say`${subject} ${most === 0 ? 'began the next round' : `repeated this for ${counted(most, noun)}${pace}`}.`,
      evidence: {
        cells: [
          ...verbs.map((verb) => countCell(verb === 'create' ? 'Created' : 'Deleted', count(verb), noun)),
          cell('Time', durationText(latestUs(acts) - span.startUs)),
        ],
      },
      note:
        plural === 'jobs/'
          ? 'It goes on at each time of its schedule. A replay has only the first runs.'
          : helpers.length === 0
            ? undefined
            : `Each round went through ${listed(helpers)} again.`,
      messages: [
        ...writes.filter(({ object }) => !object.startsWith(plural)).map(({ request }) => messageOf(tree, request)),
        ...requests.map(({ request, verb }) => messageOf(tree, request, `${verb} ${counted(count(verb), noun)}`, verb)),
      ],
    };
  },
};
