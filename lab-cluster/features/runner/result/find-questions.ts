// Finds the questions that no warning raises: about what kubelab has supplied in the user's place, and about the
// compose file.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { standInTexts } from '../../../api/shared/object/stand-in.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { absentServicesOf, noServiceClause } from '../../../manifests/application/links/address-link.ts';
import { editDistance } from '../../../api/shared/names/nearest-name.ts';
import { usesOfKeys } from '../../../manifests/project/needs/uses-of-keys.ts';
import { nameKey, objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import { kindKeyOf } from '../../../manifests/application/surroundings.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { isAccepted } from '../../../manifests/project/accepted.ts';
import { doubtText, needText } from '../../../manifests/project/needs/need-text.ts';
import type { Need, Use } from '../../../manifests/project/needs/need-types.ts';
import { CONFIG_FILE } from '../../../manifests/project/project-root.ts';
import type { FilePlace, LeftOut } from '../../../manifests/project/project-types.ts';
import type { Release } from '../../../manifests/project/release.ts';
import type { MadeUpValue } from '../../../manifests/project/values/made-up-uses.ts';
import { variableOf } from '../../../manifests/project/values/made-up.ts';
import { fileText } from '../../../manifests/sources/places.ts';
import { lineAt } from '../../../manifests/validation/picture/excerpt.ts';
import { composeQuestions } from './compose-questions.ts';
import { copiedServices } from './copied-services.ts';
import { type FileQuestion, idOf, type QuestionedFiles } from './file-question.ts';

/** The kinds that only the user's own cluster can have, with the name of the warning about a missing one. */
const MISSING: ReadonlyMap<string, string> = new Map([
  ['Secret', 'missing-secret'],
  ['ConfigMap', 'missing-config-map'],
  ['PersistentVolumeClaim', 'missing-claim'],
  ['Service', 'missing-service'],
  ['ServiceAccount', 'missing-service-account'],
]);

const MAX_COMPARED_KEYS = 100;
const MIN_MISTYPED_LENGTH = 5;

/** Whether the warning is about an absent object that the user's own cluster may have. */
export function isAskedFor(warning: string | undefined): boolean {
  return [...MISSING.values()].some((name) => name === warning);
}

/** `asked`: the made-up values for which a failure of the run has asked already. */
export function fileQuestions(
  files: QuestionedFiles,
  asked: readonly (MadeUpValue | undefined)[],
): readonly FileQuestion[] {
  const isAsked = (name: string): boolean => asked.some((value) => value?.name === name);
  return [
    ...madeUpQuestions(files.release).filter(({ parts = [] }) => !parts.every(isAsked)),
    ...files.needs.flatMap((need) => standInQuestion(need, files) ?? []),
    ...files.needs.flatMap((need) => similarKeys(need, files)),
    ...hostsInSecrets(files),
    ...copiedServices(files),
    ...composeQuestions(files),
  ];
}

function standInQuestion(need: Need, files: QuestionedFiles): FileQuestion | undefined {
  const { release, ignored } = files;
  const name = MISSING.get(need.kind);
  if (name === undefined || need.confirmed !== undefined || need.madeFrom !== undefined) return undefined;
  // The user must give the real name first.
  if (madeUpValues(release).some(({ standIn }) => standIn && need.name.includes(standIn))) return undefined;
  const isOpen = ({ object, path }: Use): boolean =>
    !isAccepted({ name, object: objectNameOf(object), field: path }, { release, ignored });
  const uses = need.neededBy.filter(isOpen);
  const [first] = uses;
  if (first === undefined) return undefined;
  const key = [need.kind, need.namespace ?? release.namespace, need.name].join('/');
  return {
    type: 'stand-in',
    id: `${name} ${key}`,
    parts: need.keys,
    name,
    what: `${titleOf(first.object)} may fail`,
    because: doubtText(need) ?? `it needs ${needText(need)}, which the files don't create`,
    advice: safe(`Correct the name, add the ${need.kind} to the files, or confirm that your cluster has it`).text,
    need: key,
    field: first.path,
    places: uses.flatMap(({ object, path }) => release.placeOf(objectNameOf(object), path) ?? []),
    objects: [...new Set(uses.map(({ object }) => object))].map(objectNameOf),
  };
}

/** A stand-in has every key that the files use, so it would hide a slip such as `pasword` beside `password`. */
function similarKeys(need: Need, { release, ignored }: QuestionedFiles): readonly FileQuestion[] {
  const { keys = [], confirmed } = need;
  const name = 'missing-key';
  const isKnown = (key: string): boolean => confirmed?.keys.includes(key) === true;
  const pairs =
    keys.length > MAX_COMPARED_KEYS
      ? []
      : keys.flatMap((key, at) => keys.slice(at + 1).map((other) => [key, other] as const));
  return pairs.flatMap((pair): readonly FileQuestion[] => {
    if (!differByOneSlip(...pair) || pair.every(isKnown)) return [];
    const uses = pair.flatMap((key) => usesOfKeys(need, [key]).slice(0, 1));
    const [first] = uses;
    if (first === undefined) return [];
    if (
      uses.some(({ object, path }) =>
        isAccepted({ name, object: objectNameOf(object), field: path }, { release, ignored }),
      )
    )
      return [];
    const question: FileQuestion = {
      type: 'disagreement',
      id: `${name} ${nameKey(need)} ${pair.toSorted().join()}`,
      name,
      what: `${[...new Set(uses.map(({ object }) => titleOf(object)))].join(' or ')} may fail`,
      because: `the files read both ${listed(pair)} from ${titleOf(need)}, and one of them looks like a typo`,
      advice: safe(`Correct the key. If both exist, give each a dummy value under \`needs\` in ${CONFIG_FILE}`).text,
      field: first.path,
      places: uses.flatMap(({ object, path }) => release.placeOf(objectNameOf(object), path) ?? []),
      objects: [...new Set(uses.map(({ object }) => object))].map(objectNameOf),
    };
    return [question];
  });
}

/** Numbered keys, and short words such as those of `api-key` and `app-key`, differ on purpose. */
function differByOneSlip(key: string, other: string): boolean {
  if (editDistance(key, other, 1) > 1) return false;
  const [words = [], otherWords = []] = [key, other].map((text) => text.split(/[-_.\d]+/));
  const at = words.findIndex((word, index) => word !== otherWords[index]);
  return at >= 0 && [words, otherWords].every((each) => (each[at]?.length ?? 0) >= MIN_MISTYPED_LENGTH);
}

interface MadeUp extends Omit<LeftOut, 'place'> {
  readonly place: FilePlace | undefined;
}

function madeUpValues(release: Release): readonly MadeUp[] {
  return release.parts.flatMap(({ source }) => {
    const gaps = (source.leftOut ?? []).filter(({ type }) => type === 'placeholder' || type === 'value');
    return gaps.map(({ place, ...gap }) => {
      if (place === undefined) return { ...gap, place };
      const text = 'text' in source ? source.text : fileText(source.files, place);
      return { ...gap, place: { ...place, line: lineAt(text, place.start) } };
    });
  });
}

/** One question for all placeholders, and one for all values of charts, because one edit answers each. */
function madeUpQuestions(release: Release): readonly FileQuestion[] {
  const all = madeUpValues(release);
  return (['placeholder', 'value'] as const).flatMap((type) => {
    const values = all.filter((value) => value.type === type);
    const names = [...new Set(values.map(({ name }) => name))];
    if (names.length === 0) return [];
    const question: FileQuestion = {
      type: 'made-up-value',
      id: `made-up ${type}`,
      parts: names,
      name: 'outside-simulation',
      what: `kubelab had to make up ${names.length === 1 ? 'a value' : 'values'}`,
      because: type === 'value' ? `the chart requires ${listed(names)}` : `nothing sets ${listed(names)}`,
      advice: type === 'value' ? adviceForValues(names) : adviceForPlaceholders(names),
      field: [],
      places: values.flatMap(({ place }) => place ?? []),
      objects: [],
    };
    return [question];
  });
}

function adviceForValues(names: readonly string[]): string {
  return safe(`Give ${names.length === 1 ? 'it' : 'each one'} with --set ${names[0]}=VALUE, or with --values`).text;
}

function adviceForPlaceholders(names: readonly string[]): string {
  const variables = names.flatMap((name) => variableOf(name) ?? []);
  if (variables.length === 0) return safe('Replace the placeholder with a value').text;
  return safe(`Set ${listed(variables)} under \`variables\` in ${CONFIG_FILE}`).text;
}

/**
 * A host in a Secret cannot be named as a need, and gets no stand-in. An operator names its Services after its custom
 * object.
 */
function hostsInSecrets({ model: { around }, release, ignored }: QuestionedFiles): readonly FileQuestion[] {
  const name = 'missing-service';
  const custom = around.objects
    .filter((object) => kindKeyOf(object) !== object.kind)
    .map(({ metadata }) => `${metadata.name}-`);
  const placeOf = (object: KubeObject, path: Path): readonly FilePlace[] =>
    [release.placeOf(objectNameOf(object), path) ?? []].flat();
  const questions = new Map<string, FileQuestion>();
  for (const workload of around.objects.flatMap((object) => workloadOf(object) ?? []))
    for (const { address, wants } of absentServicesOf(workload, around)) {
      const { isSecret, source, path } = address.setting;
      if (!isSecret || source === undefined || standInTexts(source.object).length > 0) continue;
      if (custom.some((start) => `${wants.name}-`.startsWith(start))) continue;
      const object = objectNameOf(workload.object);
      if (isAccepted({ name, object, field: path }, { release, ignored })) continue;
      const id = idOf(name, objectNameOf(source.object), [source.key]);
      const earlier = questions.get(id);
      questions.set(id, {
        type: 'predicted-failure',
        id,
        name,
        what: `${titleOf(object)} may fail`,
        because: noServiceClause(address, undefined),
        advice: safe('Correct the host in the Secret, unless your cluster has that Service').text,
        field: path,
        ...earlier,
        places: [...(earlier?.places ?? []), ...placeOf(workload.object, path)],
        objects: [...(earlier?.objects ?? []), object],
      });
    }
  return [...questions.values()];
}
