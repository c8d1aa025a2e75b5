// The properties that the diagnosis of a random edit must have. Each function yields a sentence for every violation.
import { isDeepStrictEqual } from 'node:util';
import { isNode, LineCounter, parseDocument, stringify } from 'yaml';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { isBelow, type Path, printPath, valueAt } from '../../api/shared/schema/field-path.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { type Cause, type CheckedField, chainOf, disagreementIn } from '../../explain/judge/cause.ts';
import { HIDDEN } from '../../explain/judge/hidden-secrets.ts';
import type { Why } from '../../explain/judge/why.ts';
import { triedFiles } from '../../features/try/testing.ts';
import type { FileLine, TryCause } from '../../features/try/try-types.ts';
import type { ObjectName } from '../../manifests/application/model-types.ts';
import type { ManifestPlace } from '../../pictures/inside/box-types.ts';
import { sentenceText } from '../../pictures/sequence/texts.ts';
import { answersIn, disagreements } from './answers.ts';
import type { EditedCluster, Listed, TracedRequest } from './edited-cluster.ts';
import { PASSWORD, type RandomEdit } from './random-edits.ts';

/** An empty path stands for the whole object. */
interface Field {
  readonly object: ObjectName;
  readonly path: Path;
}

const titleOf = ({ object, path }: Field): string => `${object.kind} ${object.name} ${printPath(path)}`.trim();
const nameOf = ({ kind, metadata }: KubeObject): ObjectName => ({ kind, name: metadata.name });
const isSameObject = (one: ObjectName, other: ObjectName): boolean =>
  one.kind === other.kind && one.name === other.name;
const rootOf = (cause: Cause | undefined): Cause | undefined => chainOf(cause).at(-1);

function overlaps(one: Field, other: Field): boolean {
  // The API server moves stringData to data.
  const [left = [], right = []] = [one, other].map(({ path }) =>
    path.map((step) => (step === 'stringData' ? 'data' : step)),
  );
  return isSameObject(one.object, other.object) && (isBelow(left, right) || isBelow(right, left));
}

function storedField({ object, path }: ManifestPlace, cluster: Cluster): Field {
  return { object: nameOf(cluster.objectAt(object) as KubeObject), path };
}

/** Both sides of its cause. Commands that don't know the past may start from either one. */
function fieldsOf({ place, cause }: Listed): readonly Field[] {
  return [
    ...(place ? [place] : []),
    ...chainOf(cause).flatMap(({ checked }) => checked.filter(({ path }) => path.length > 0)),
  ];
}

/** Property 1, for `why` about each object, the list, the screens, `packet`, `flow` and the card of the request. */
export function* differentCauses(lab: EditedCluster, { packet, flow, card }: TracedRequest): Generator<string> {
  const { cluster } = lab;
  const answers = answersIn(cluster).filter(({ object }) => object.metadata.namespace === 'default');
  yield* disagreements(cluster, answersIn(cluster));
  const listed = lab.listed();
  // The list has one entry for an edit that breaks two objects in different ways.
  const isOfListedEdit = ({ since }: Why): boolean =>
    since !== undefined && listed.some((each) => isDeepStrictEqual(each.since?.place, since.place));
  const roots = answers.flatMap(({ why }) => (isOfListedEdit(why) ? chainOf(why.cause) : []));
  const isListed = (cause: Cause | undefined): boolean =>
    [...roots, ...listed.flatMap((each) => chainOf(each.cause))].some((own) =>
      chainOf(cause).some((other) => isSameCause(own, other)),
    );
  for (const { why } of answers)
    if (why.verdict === 'broken' && !isListed(why.cause)) yield `the list lacks the cause of: ${why.text}`;
  const blamed = lab.report().problems.map(({ place }) => titleOf(place));
  if (new Set(blamed).size < blamed.length) yield `the list has a cause twice: ${blamed.join(', ')}`;
  if (card === undefined) return;
  if (flow?.type !== card.type || flow.object !== card.object)
    yield `flow names ${flow?.type}, and the card ${card.type}`;
  if (!packet.replace(/\s+/g, ' ').includes(sentenceText(card.sentence)))
    yield `packet lacks the sentence of the card: ${packet}`;
  if (card.blames === 'request' || card.blames === 'unknown') return;
  const cited = (card.fields ?? []).flatMap(({ place }) => (place ? [storedField(place, cluster)] : []));
  const sharesField = listed.flatMap(fieldsOf).some((field) => cited.some((other) => overlaps(field, other)));
  const sharesClause = listed.some((each) =>
    sentenceText(card.sentence).toLowerCase().startsWith(clauseOf(each).toLowerCase()),
  );
  if (
    !sharesField &&
    !sharesClause &&
    !isListed(card.object === undefined ? undefined : cluster.why(card.object)?.cause)
  )
    yield `the list lacks the cause of packet: ${sentenceText(card.sentence)}`;
}

/** What follows the state in its sentence. A cause that lies in no single field can only be compared in this way. */
function clauseOf(listed: Listed): string {
  return sentenceOf(listed).replace(/^.*?: /, '');
}

function sentenceOf(listed: Listed): string {
  return 'text' in listed ? listed.text : listed.sentence;
}

/** If two probes ask the same closed port, chance decides which of them shows it. */
function isSameRefusedProbe(...texts: readonly string[]): boolean {
  const [one, other] = texts.map(
    (text) => /probe failed: dial tcp [\d.]+:(\d+): connect: connection refused/.exec(text)?.[1],
  );
  return one !== undefined && one === other;
}

function isSameCause(one: Cause, other: Cause): boolean {
  if (one.mistake !== undefined) return isDeepStrictEqual(one.mistake, other.mistake);
  return one.name === other.name && one.object.uid === other.object.uid;
}

/**
 * Property 1, for `try`, which installs the edited files from scratch. One fault can hide another, so `listed` has all
 * that `why` has named during the repairs. `try` cannot know that an object is missing in the real cluster too, so it
 * names that as a need.
 */
export async function differentCausesOfTry(
  listed: readonly Listed[],
  edit: RandomEdit,
  kubernetes: string,
): Promise<readonly string[]> {
  const files = new Map(edit.after.map((object) => [`${object.kind}-${object.metadata.name}.yaml`, object]));
  const texts = Object.fromEntries([...files].map(([name, object]) => [name, [stringify(object)]]));
  const { causes, needs, questions } = await triedFiles({
    ...texts,
    '.kubelab/config.yaml': [`kubernetes: "${kubernetes}"`],
  });
  const fields = listed.flatMap(fieldsOf);
  const isAt = ({ file, line }: FileLine, field: Field): boolean => {
    const object = files.get(file) as KubeObject;
    return isSameObject(nameOf(object), field.object) && linesOf(object, field.path).includes(line);
  };
  const isListed = ({ name, places, text }: Pick<TryCause, 'name' | 'places' | 'text'>): boolean =>
    listed.some(({ cause }) => rootOf(cause)?.mistake?.name === name) ||
    places.some((place) => fields.some((field) => isAt(place, field))) ||
    listed.some((each) => text.endsWith(clauseOf(each)) || isSameRefusedProbe(text, sentenceOf(each)));
  const isNeeded = needs.some(({ name }) => edit.changed.some(({ value }) => value === name));
  if (isNeeded || [...causes, ...questions].some(isListed)) return [];
  return [`try names other causes: ${JSON.stringify(causes.map(({ text, places }) => [text, places]))}`];
}

/** The lines of a field in the object's file, with that of its key. An absent field has those of its parent. */
function linesOf(object: KubeObject, path: Path): readonly number[] {
  const lineCounter = new LineCounter();
  const node = parseDocument(stringify(object), { lineCounter }).getIn(path, true);
  if (!isNode(node) || !node.range) return linesOf(object, path.slice(0, -1));
  const [start, end] = [node.range[0], node.range[1] - 1].map((offset) => lineCounter.linePos(offset).line) as [
    number,
    number,
  ];
  const first = typeof valueAt(object, path) === 'object' ? start - 1 : start;
  return Array.from({ length: end - first + 1 }, (_, index) => first + index);
}

/** Property 2. An answer that names no field, or says that it doesn't know whom to blame, claims nothing. */
export function* wrongBlame(lab: EditedCluster, edit: RandomEdit, { card }: TracedRequest): Generator<string> {
  const changed = edit.changed.flatMap(({ object, path }) => {
    // The API server copies a Service's port to an absent targetPort.
    const target = [...path.slice(0, -1), 'targetPort'];
    const isCopied = object.kind === 'Service' && valueAt(object, target) === undefined;
    return [path, ...(isCopied ? [target] : [])].map((each) => ({ object: nameOf(object), path: each }));
  });
  const blamed = [
    // Where two lines disagree, the answer names both, and blames neither.
    ...lab
      .listed()
      .flatMap(({ place, cause }) => (place && disagreementIn(cause) === undefined ? [['why', place] as const] : [])),
    ...lab
      .listed()
      .flatMap(
        ({ since }) =>
          since?.fields.map((path) => ['why', storedField({ ...since, path }, lab.cluster)] as const) ?? [],
      ),
    ...(card?.fix && card.blames !== 'unknown' ? [['packet', storedField(card.fix.place, lab.cluster)] as const] : []),
  ];
  for (const [command, field] of blamed)
    if (field.path.length > 0 && !changed.some((other) => overlaps(field, other)))
      yield `${command} blames ${titleOf(field)}`;
}

/** Property 3, for the evidence in the JSON of `why`, and for the fields that the card of the request quotes. */
export function* falseEvidence(
  lab: EditedCluster,
  edit: RandomEdit,
  { packet, card }: TracedRequest,
): Generator<string> {
  const { cluster } = lab;
  const causes = [...lab.listed(), ...answersIn(cluster).map(({ why }) => why)].flatMap(({ cause }) => chainOf(cause));
  for (const { name, checked } of causes) {
    if (checked.length === 0) yield `${name} has no evidence`;
    for (const field of checked)
      if (!isStored(field, cluster)) yield `${name} has the false evidence ${JSON.stringify(field)}`;
  }
  for (const { place, name, value } of card?.fields ?? []) {
    const stored = place && JSON.stringify(valueAt(cluster.objectAt(place.object), place.path));
    const isQuoted =
      place !== undefined && !place.object.startsWith('secrets/') && !value.includes(HIDDEN) && value !== 'not set';
    // A card writes `app=web` for a selector and `TCP 80` for a port, and quotes only the host or port of an address.
    if (isQuoted && !value.split(/[=, ]+/).every((word) => word === 'TCP' || stored?.includes(word)))
      yield `the card has ${name} ${value}, but ${stored} is stored`;
  }
  const printed = packet + lab.run('kubelab why; kubelab why --format json; kubelab why deployment/app --format json');
  const hasSecret = edit.before.some(({ kind }) => kind === 'Secret');
  if (printed.includes(PASSWORD) || printed.includes(btoa(PASSWORD)))
    yield `the output has the password${hasSecret ? ' of the Secret' : ''}`;
}

function isStored({ object, path, value, omitted }: CheckedField, cluster: Cluster): boolean {
  const stored = cluster.parts.application.at().around.objects.find(({ metadata }) => metadata.uid === object.uid);
  if (stored === undefined || !isSameObject(nameOf(stored), object)) return false;
  if (omitted !== undefined)
    return value === undefined && (omitted === 'unset') === (valueAt(stored, path) === undefined);
  return path.length === 0 || isDeepStrictEqual(valueAt(stored, path), value);
}
