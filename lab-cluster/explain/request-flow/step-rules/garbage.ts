// The garbage collector deletes the dependents of an owner, and the namespace controller the contents of a namespace.
import { readsAlike } from '../../../base/sim/decision.ts';
import { listed } from '../../../base/text/phrases.ts';
import { type Act, defineStepRule, writtenObjects } from '../step-rule.ts';
import { describeDecision } from './observed.ts';
import { cell, distinct, kindOf, titleOfAll } from '../wording.ts';
import { dependentDeleted } from '../../../components/controllers/garbage-collector/decisions.ts';
import { namespaceEmptied, namespaceKept } from '../../../components/controllers/namespace/decisions.ts';

export const dependents = defineStepRule({
  find(span, tree) {
    const facts = tree.facts(span, dependentDeleted);
    if (facts === undefined) return undefined;
    const { object, owners, isForeground } = facts;
    const writes = tree.writes(span).filter(({ verb }) => verb === 'delete');
    if (writes.length === 0 || object.kind === 'ControllerRevision') return [];
    return [{ span, topic: `${object.kind} ${owners.map(({ kind }) => kind).join()} ${isForeground}`, writes }];
  },
  describe(acts, tree) {
    const all = acts.flatMap(({ span }) => tree.facts(span, dependentDeleted) ?? []);
    const owners = distinct(all.flatMap((facts) => facts.owners.map(({ kind, name }) => `${kind} ${name}`)));
    const objects = writtenObjects(acts);
    const whose = `${objects.length === 1 ? 'its' : 'their'} ${owners.length === 1 ? `owner, ${owners[0]}, is` : `${owners.length} owners are`}`;
    const { note } = tree.words(acts[0].span);
    const title = titleOfAll(objects, tree.source.catalog);
    const because = `${whose} ${all[0]?.isForeground ? 'being deleted in the foreground' : 'gone'}`;
    return {
      ...describeDecision(acts, tree, { did: `deleted ${title}`, because }),
      evidence: { cells: [cell('ownerReferences', listed(owners, 2)), cell('So it deletes', title)] },
      note,
    };
  },
});

export const namespaceSweep = defineStepRule({
  find(span, tree) {
    if (!tree.facts(span, namespaceKept) && !tree.facts(span, namespaceEmptied)) return undefined;
    const all = tree.writes(span);
    const contents = all.filter(
      ({ verb, object }) => verb === 'delete' && object !== span.object && !object.startsWith('events/'),
    );
    const acts: Act[] =
      contents.length > 0
        ? [{ span, topic: `contents ${contents[0]?.object.startsWith('pods/')}`, writes: contents }]
        : [];
    const passes = tree
      .workOn(span.object)
      .filter(({ component, endUs }) => component === span.component && endUs >= 0);
    const { did, because } = tree.words(span);
    const isLasting =
      passes.every((each) => !tree.facts(each, namespaceEmptied)) &&
      passes.find((each) => readsAlike(tree.words(each).because, because)) === span;
    if (did && (tree.outcome(span) === 'acted' || isLasting))
      acts.push({ span, topic: `${because}`, writes: all.filter(({ object }) => object === span.object).slice(-1) });
    return acts;
  },
  describe(acts, tree) {
    const [
      {
        span,
        writes: [write],
      },
    ] = acts;
    if (write === undefined || write.object === span.object) return describeDecision(acts, tree);
    const { catalog } = tree.source;
    const objects = writtenObjects(acts);
    const words = {
      did: `deleted ${titleOfAll(objects, catalog)}`,
      because: `${objects.length === 1 ? 'its' : 'their'} namespace is being deleted`,
      saw: listed(distinct(objects.map((object) => kindOf(object, catalog)))),
      note: write.object.startsWith('pods/')
        ? 'Pods go first, because they may need the other objects to shut down.'
        : 'Deleting a namespace deletes everything in it.',
    };
    return describeDecision(acts, tree, words);
  },
});
