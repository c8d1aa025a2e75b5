// Another cause holds only through a value that kubelab has made up, such as that of a placeholder.
import { LOGIN_CAUSES } from '../../../base/causes/catalogue.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { objectNameOf } from '../../../manifests/application/object-names.ts';
import type { MadeUpValue } from '../../../manifests/project/values/made-up-uses.ts';
import { madeUpIn, requestFor } from '../../../manifests/project/values/made-up.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import type { Symptom } from '../run/symptom.ts';
import { defineWording, type Explanation, verdictOf } from './cause.ts';

const words = defineWording({
  madeUp: ({ value }: { value: MadeUpValue }) => ({
    because: requestFor(value).lack,
    advice: safe(requestFor(value).advice),
  }),
});

/** What to report in place of a finding. Undefined if the finding holds with any value. */
export function excuseFor(explanation: Explanation, symptom: Symptom, run: RehearsalRun): Explanation | undefined {
  const { cause: name, object = symptom.object, field = [], mistake } = explanation;
  if (verdictOf(name) !== 'finding' || object === undefined) return undefined;
  const { release } = run.setup;
  const cause =
    symptom.type === 'bad-answer' ? symptom.failure.cause.type : run.cluster.why(run.keyOf(object))?.cause?.name;
  const value = madeUpIn(release, { release: run.store.release, images: run.cluster.parts.images }).behind({
    name: mistake?.name ?? name,
    object: objectNameOf(object),
    isRejection: symptom.type === 'rejected',
    isLogin: LOGIN_CAUSES.includes(cause ?? ''),
    isAt: (each, path) =>
      each.kind === object.kind && each.name === object.metadata.name && path.join() === field.join(),
  });
  return value && { cause: 'outside-simulation', object, field, madeUp: value, ...words.madeUp({ value }) };
}
