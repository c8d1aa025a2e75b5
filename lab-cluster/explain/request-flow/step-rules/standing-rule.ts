// The user writes an object that starts nothing, and only governs later requests: a route or a DNS name.
import type { Service } from '../../../api/core/service/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Actor } from '../../../pictures/flow-types.ts';
import { actorOf } from '../actors.ts';
import { defineStepRule } from '../step-rule.ts';
import { CORE_DNS } from '../packet/journey.ts';
import { pluralOf, type SpanTree, type Write } from '../span-tree.ts';
import { cell, say, titleOf } from '../wording.ts';
import { routeChange } from '../route-rules.ts';

/** In a larger file, the workloads and their routes are the story. */
const MAX_WRITES = 3;

interface Stored {
  readonly object: KubeObject;
  readonly before: KubeObject | undefined;
  readonly isRemoved: boolean;
}

interface Effect {
  readonly name: string;
  readonly actor?: Actor;
  readonly note?: string;
  sentence(stored: Stored): string | undefined;
}

const ROUTE: Effect = {
  name: 'Route',
  sentence: ({ object, before, isRemoved }) => routeChange(object, before, isRemoved),
};

const EFFECTS = new Map<string, Effect>([
  [
    'ingresses',
    {
      ...ROUTE,
      note: 'An Ingress is only data. It needs a controller of its class, which reads the rules and routes the requests.',
    },
  ],
  [
    'httproutes.gateway.networking.k8s.io',
    { ...ROUTE, note: 'A route is only data. It needs a Gateway that accepts it, whose proxy routes the requests.' },
  ],
  ['services', { name: 'DNS', actor: CORE_DNS, sentence: nameEffect }],
]);

export const standingRule = defineStepRule({
  find: () => undefined,
  expected(tree) {
    const writes = tree.userWrites();
    const isRoute = ({ object }: Write): boolean => EFFECTS.get(pluralOf(object))?.name === ROUTE.name;
    return (writes.length > MAX_WRITES ? writes.filter(isRoute).slice(0, MAX_WRITES) : writes).flatMap((write) => {
      const topic = sentenceOf(tree, write);
      return topic === undefined
        ? []
        : [{ span: write.serve, topic, writes: [write], isMinor: writes.length > 1 && !isRoute(write) }];
    });
  },
  describe([{ span, topic, writes }], tree) {
    const object = writes[0]?.object ?? span.object;
    const { name = '', note, actor = actorOf(tree, span) } = EFFECTS.get(pluralOf(object)) ?? {};
    const cells = [cell('Object', titleOf(object, tree.source.catalog)), cell('Affects', 'later requests')];
    const change = { about: 'reach', type: 'rule', weight: 'effect' } as const;
    return { change, name, actors: [actor], sentence: say`${topic}`, evidence: { cells }, note, messages: [] };
  },
});

function sentenceOf(tree: SpanTree, write: Write): string | undefined {
  const effect = EFFECTS.get(pluralOf(write.object));
  if (effect === undefined) return undefined;
  const { before, after: object = before } = tree.versions(write);
  return object && effect.sentence({ object, before, isRemoved: write.commit.verb === 'delete' });
}

function nameEffect({ object, before }: Stored): string | undefined {
  const { metadata, spec } = object as Service;
  const start = `kube-proxy writes no rules, because Service ${metadata.name}`;
  if (before !== undefined) return undefined;
  if (spec.type === 'ExternalName')
    return `${start} has the type ExternalName. It is only a DNS alias of ${spec.externalName}.`;
  return spec.clusterIP === 'None' ? `${start} is headless. DNS returns the addresses of its pods.` : undefined;
}
