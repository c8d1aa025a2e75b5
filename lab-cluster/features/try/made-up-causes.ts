// Replaces what fails only through a value that kubelab has made up with one request for that value.
import type { Path } from '../../api/shared/schema/field-path.ts';
import { listed } from '../../base/text/phrases.ts';
import type { ObjectName } from '../../manifests/application/model-types.ts';
import type { MadeUpValue } from '../../manifests/project/values/made-up-uses.ts';
import { madeUpIn, type MadeUpValues, requestFor } from '../../manifests/project/values/made-up.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { ABOUT_REQUESTS, defineWording, type Found } from './finding.ts';
import { linesOfName, type Written } from './trial.ts';
import type { FileLine } from './try-types.ts';

const diagnoses = defineWording({
  madeUp: ({ value, objects }: { value: MadeUpValue; objects: readonly ObjectName[] }) => ({
    text: unjudgedText(value, objects),
    advice: requestFor(value).advice,
  }),
});

/**
 * A warning about a made-up value says nothing, so it is dropped. One that would explain a failed request must still do
 * that.
 */
export function withoutMadeUpFailures(written: Written, causes: readonly Found[]): readonly Found[] {
  const judged = causes.map((cause) => ({ cause, value: valueBehind(written, cause) }));
  const failures = grouped(judged, ({ cause, value }) => (value !== undefined && mayFail(cause) ? [value.name] : []));
  const requests = [...failures.values()].map((same): Found => {
    const [{ cause, value }] = same as [{ cause: Found; value: MadeUpValue }];
    const objects = same.flatMap((each) => each.cause.objects);
    return {
      type: 'limit',
      question: 'made-up-value',
      name: 'outside-simulation',
      ...diagnoses.madeUp({ value, objects }),
      places: cause.places,
      objects,
      madeUp: value,
      identity: value.name,
    };
  });
  return [...judged.flatMap(({ cause, value }) => (value === undefined ? [cause] : [])), ...requests];
}

export function madeUpValuesOf({ release, request, model }: Written): MadeUpValues {
  return madeUpIn(release, { release: request.project.definitions.release, images: model.around.images });
}

export function unjudgedText(value: MadeUpValue, objects: readonly ObjectName[]): string {
  const titles = [...new Set(objects.map(({ kind, name }) => `${kind} ${name}`))];
  return `${requestFor(value).lack}, so it cannot judge ${listed(titles) || 'this'}.`;
}

export function isOnLine(written: Written, place: FileLine | undefined): (object: ObjectName, path: Path) => boolean {
  return (object, path) =>
    linesOfName(written, object, path).some(({ file, line }) => file === place?.file && line === place.line);
}

function mayFail({ type, name }: Found): boolean {
  return type !== 'warning' || ABOUT_REQUESTS.test(name);
}

function valueBehind(
  written: Written,
  { name, objects: [object], places: [place], field, isLogin }: Found,
): MadeUpValue | undefined {
  if (object === undefined) return undefined;
  const isAtLine = isOnLine(written, place);
  // In the flow style of YAML, one line has many fields.
  const isAt = (each: ObjectName, path: Path): boolean =>
    (field === undefined || field.join() === path.join()) && isAtLine(each, path);
  return madeUpValuesOf(written).behind({
    name,
    object,
    isRejection: name === 'invalid' || name === 'rejected',
    isLogin,
    isAt,
  });
}
