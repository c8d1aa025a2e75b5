// Finds the questions that no warning raises: about what kubelab has supplied in the user's place, and about the
// compose file.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { standInTexts } from '../../../api/shared/object/stand-in.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { absentServicesOf, noServiceClause } from '../../../manifests/application/links/address-link.ts';
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import { usesOfKeys } from '../../../manifests/project/needs/uses-of-keys.ts';
import { objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import { kindKeyOf } from '../../../manifests/application/surroundings.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { isAccepted } from '../../../manifests/project/accepted.ts';
import { confirmationOf, lookalikeKeys, unconfirmedKeys } from '../../../manifests/project/needs/confirmation.ts';
import { doubtText, needText, needTitle } from '../../../manifests/project/needs/need-text.ts';
import type { Need, Use } from '../../../manifests/project/needs/need-types.ts';
import { CONFIG_FILE } from '../../../manifests/project/project-root.ts';
import type { FilePlace, LeftOut } from '../../../manifests/project/project-types.ts';
import type { Release } from '../../../manifests/project/release.ts';
import type { MadeUpValue } from '../../../manifests/project/values/made-up-uses.ts';
import { variableOf } from '../../../manifests/project/values/made-up.ts';
import { fileText } from '../../../manifests/sources/places.ts';
import { lineAt } from '../../../manifests/validation/picture/excerpt.ts';
import { composeQuestions } from './compose-questions.ts';
import { copiedServices } from './duplicates.ts';
import { type FileQuestion, idOf, type QuestionedFiles } from './file-question.ts';

/** The kinds that only the user's own cluster can have, with the name of the warning about a missing one. */
const MISSING: ReadonlyMap<string, string> = new Map([
  ['Secret', 'missing-secret'],
  ['ConfigMap', 'missing-config-map'],
  ['PersistentVolumeClaim', 'missing-claim'],
  ['Service', 'missing-service'],
  ['ServiceAccount', 'missing-service-account'],
]);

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
    ...files.needs.flatMap((need) => keyQuestion(need, files) ?? []),
    ...hostsInSecrets(files),
    ...copiedServices(files),
    ...composeQuestions(files),
  ];
}

function standInQuestion(need: Need, files: QuestionedFiles): FileQuestion | undefined {
  const { kind, meant } = need;
  const name = MISSING.get(kind);
  if (name === undefined || need.confirmed !== undefined || need.madeFrom !== undefined) return undefined;
  // The user must give the real name first.
  if (madeUpValues(files.release).some(({ standIn }) => standIn && need.name.includes(standIn))) return undefined;
  const answers = `add the ${kind} to the files, or confirm that your cluster has it`;
  const words = {
    name,
    parts: need.keys,
    because: doubtText(need) ?? `it needs ${needText(need)}, which the files don't create`,
    advice: safe(
      meant === undefined
        ? `Correct the name, ${answers}`
        : `Did you mean ${meant}, which you have confirmed? If not, ${answers}`,
    ).text,
  };
  return questionAbout(need, need.neededBy, words, files);
}

/** A stand-in has every key that the files use, so it would hide one that is new or mistyped. */
function keyQuestion(need: Need, files: QuestionedFiles): FileQuestion | undefined {
  const { confirmed } = need;
  const keys = unconfirmedKeys(need);
  if (confirmed === undefined || keys.length === 0 || need.madeFrom !== undefined) return undefined;
  if (confirmed.coversOtherKeys) return lookalikeQuestion(need, files);
  const meant = keys.flatMap((key) => nearestName(key, confirmed.keys) ?? []);
  const [noun, pronoun] = keys.length === 1 ? ['key', 'it'] : ['keys', 'them'];
  const confirm = `confirm that your ${need.kind} has ${pronoun}`;
  const words = {
    name: 'missing-key',
    parts: keys,
    because: `it needs the ${noun} ${listed(keys)} of ${needTitle(need)}, which you haven't confirmed`,
    advice: safe(
      meant.length === 0 ? `Correct the ${noun}, or ${confirm}` : `Did you mean ${listed(meant)}? If not, ${confirm}`,
    ).text,
  };
  const uses = usesOfKeys(need, keys);
  return questionAbout(need, uses.length > 0 ? uses : need.neededBy, words, files);
}

/** The entry `true` covers any key, but the user can hardly have meant two spellings of the same one. */
function lookalikeQuestion(need: Need, files: QuestionedFiles): FileQuestion | undefined {
  const keys = lookalikeKeys(need);
  if (keys.length === 0) return undefined;
  const words = {
    name: 'missing-key',
    parts: keys,
    because: `the keys ${listed(keys)} of ${needTitle(need)} are so similar that one may be a typo`,
    advice: safe(`Correct the spelling, or confirm that your ${need.kind} has each of them`).text,
  };
  const uses = usesOfKeys(need, keys);
  return questionAbout(need, uses.length > 0 ? uses : need.neededBy, words, files);
}

/** A question that `kubelab confirm` answers. Undefined if the user has switched it off for all these uses. */
function questionAbout(
  need: Need,
  all: readonly Use[],
  words: Pick<FileQuestion, 'name' | 'parts' | 'because' | 'advice'>,
  { release, ignored }: QuestionedFiles,
): FileQuestion | undefined {
  const { name } = words;
  const uses = all.filter(
    ({ object, path }) => !isAccepted({ name, object: objectNameOf(object), field: path }, { release, ignored }),
  );
  const [first] = uses;
  if (first === undefined) return undefined;
  return {
    type: 'stand-in',
    id: `${name} ${[need.kind, need.namespace ?? release.namespace, need.name].join('/')}`,
    ...words,
    what: `${titleOf(first.object)} may fail`,
    need: confirmationOf(need, release.namespace),
    field: first.path,
    places: uses.flatMap(({ object, path }) => release.placeOf(objectNameOf(object), path) ?? []),
    objects: [...new Set(uses.map(({ object }) => object))].map(objectNameOf),
  };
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
