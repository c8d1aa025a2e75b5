// One command deletes an object and creates it again, as replace --force does, or removes what it has created, as run
// --rm does.
import { actorOf, subjectOf } from '../actors.ts';
import { defineStepRule, writtenObjects } from '../step-rule.ts';
import { messageOf } from '../messages.ts';
import type { Write } from '../span-tree.ts';
import { cell, say, titleOfAll } from '../wording.ts';

export const secondWrite = defineStepRule({
  find: () => undefined,
  expected(tree) {
    const lastVerbs = new Map<string, Write['verb']>();
    return tree.userWrites().flatMap((write) => {
      const { object, verb, request } = write;
      if (verb === 'update') return [];
      const earlier = lastVerbs.get(object) ?? verb;
      lastVerbs.set(object, verb);
      return earlier === verb ? [] : [{ span: request, topic: verb, writes: [write] }];
    });
  },
  describe(acts, tree) {
    const [{ span, topic }] = acts;
    const title = titleOfAll(writtenObjects(acts), tree.source.catalog);
    const isCreated = topic === 'create';
    return {
      sentence: say`${subjectOf(actorOf(tree, span))} then ${isCreated ? `created ${title} again` : `deleted ${title}`}.`,
      evidence: { cells: [cell('Request', isCreated ? 'POST' : 'DELETE')] },
      note: isCreated
        ? 'It is a new object with a new UID. Only the name is the same.'
        : 'The command cleans up what it has created.',
      messages: [messageOf(tree, span)],
    };
  },
});
