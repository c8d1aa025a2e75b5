// CoreDNS begins to resolve the name of a new Service, which a program in a pod has been asking for.
import { actorOf, subjectOf } from '../actors.ts';
import { defineStepRule } from '../step-rule.ts';
import { messageOf } from '../messages.ts';
import { isWork } from '../span-tree.ts';
import { CLUSTER_DOMAIN } from '../../../components/network/dns.ts';
import { cell, code, distinct, say, titleOfAll } from '../wording.ts';

export const nameAnswer = defineStepRule({
  find: () => undefined,
  expected(tree) {
    const causes = tree.spans
      .filter((span) => span.kind === 'runtime' || isWork(span))
      .flatMap(({ cause }) => tree.get(cause) ?? []);
    const events = distinct(
      causes.filter(({ kind, component }) => kind === 'watch' && component.startsWith('coredns')),
    );
    return events.map((span) => ({ span, topic: span.object, writes: [] }));
  },
  describe([{ span }], tree) {
    const [, namespace, name = ''] = span.object.split('/');
    const pods = tree.spans
      .filter(({ cause }) => cause === span.id)
      .map(({ object }) => object.split('/', 3).join('/'));
    return {
      sentence: say`${subjectOf(actorOf(tree, span))} now resolves the name ${code(name)}, which ${titleOfAll(pods, tree.source.catalog)} had been waiting for.`,
      evidence: { cells: [cell('Name', code(`${name}.${namespace}.svc.${CLUSTER_DOMAIN}`))] },
      note: 'No component notifies the pod. Its next lookup succeeds.',
      messages: [messageOf(tree, span)],
      objects: [span.object],
    };
  },
});
