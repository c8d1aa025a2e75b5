// Makes the diagram of an application: of files, of a cluster, or of files beside the objects of a cluster.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { Card, CardKey, Diagram, Line, Problem, WorkloadFacts } from '../../../pictures/diagram-types.ts';
import { listsBy } from '../../../pictures/layout/lists.ts';
import { lookKey, type Looks, looksIn, newLooks } from '../../../pictures/legend/looks.ts';
import type { Application } from '../application.ts';
import type { Mistake } from '../model-types.ts';
import { grouped } from '../surroundings.ts';
import { lookWishOf } from './look-wishes.ts';
import { namespacesOf } from './namespaces.ts';
import { plannedFacts } from './planned-pods.ts';
import { type Failure, problemOf } from './problems.ts';
import { isStored, type Sketch } from './sketch.ts';
import { visiblePart } from './visible-part.ts';
import { wiringOf } from './wiring.ts';

export interface DiagramOptions {
  /** For manifests that name none. Default: `default`. */
  readonly namespace?: string | undefined;
  /** For files: the diagram of the running cluster, whose workloads keep their looks. */
  readonly cluster?: Diagram | undefined;
  /** Earlier looks, which count more than those of `cluster`. */
  readonly looks?: Looks | undefined;
  /** Finds the field of a problem in the files. */
  readonly placeOf?: ((object: KubeObject, path: Path) => Problem['place']) | undefined;
  readonly observed?: Observed | undefined;
}

/** What only a running cluster knows. */
export interface Observed {
  readonly workload: (key: CardKey, object: KubeObject) => WorkloadFacts;
  /** The keys of the pods of a workload that are ready endpoints of a Service. */
  readonly endpoints: (service: CardKey, workload: CardKey) => readonly string[];
  /** They replace the mistakes and the assumptions of the model. */
  readonly problems: readonly (Mistake | Failure)[];
  /** Those of `problems` that stand for no root cause. */
  readonly uncounted?: ReadonlySet<Mistake | Failure> | undefined;
  readonly assumed: ReadonlyMap<string, readonly string[]>;
}

export function diagramOf(application: Application, options: DiagramOptions = {}): Diagram {
  const { namespace = 'default', observed } = options;
  const sketch = wiringOf(application, namespace);
  const problems = problemsOf(sketch, options);
  const visible = visiblePart(sketch, problems);
  const cards = filled(sketch, visible.cards, visible.lines, options);
  const crossed = new Set(problems.map(({ line }) => line));
  const lines = visible.lines.map((line): Line => {
    if (line.role !== 'selects' || observed === undefined) return line;
    const endpoints = observed.endpoints(line.from, line.to);
    // The running pods can contradict what the model predicts about their ports.
    const { isBroken: _, ...whole } = line;
    return { ...(endpoints.length > 0 && !crossed.has(line.key) ? whole : line), endpoints };
  });
  return { source: application.around.scope, cards, lines, problems, namespaces: namespacesOf(cards) };
}

function problemsOf(sketch: Sketch, { observed, placeOf }: DiagramOptions): readonly Problem[] {
  const { application } = sketch;
  const isPreview = application.around.scope === 'files';
  const isProblem = ({ outcome }: Mistake): boolean => outcome === 'fails' || (isPreview && outcome === 'may-fail');
  const written = (): readonly KubeObject[] =>
    [...sketch.objects.values()].filter((object) => !isPreview || !isStored(object));
  // A file can also break the link of a stored object, such as a Service whose pods get other labels.
  const isCausedByFiles = ({ object, other }: Mistake): boolean =>
    isPreview && isStored(object) && other !== undefined && !isStored(other);
  const found =
    observed?.problems ??
    [
      ...written().flatMap((object) => application.mistakesOf(object)),
      ...[...sketch.breaks.keys()].filter(isCausedByFiles),
    ].filter(isProblem);
  const isSure = (each: Mistake | Failure): boolean => each.name === 'observed' || each.outcome === 'fails';
  const causeOf = (each: Mistake | Failure) => (each.name === 'observed' ? each.cause : undefined);
  const roots = found.filter((each) => causeOf(each) === undefined);
  const effectsOf = listsBy(found, causeOf);
  const problems = [...roots.filter(isSure), ...roots.filter((each) => !isSure(each))].map((each): Problem => {
    const problem = problemOf(sketch, each, isPreview ? 'future' : 'present');
    const field = each.name === 'observed' ? undefined : each.note?.field;
    const place = placeOf?.(field?.object ?? each.object, field?.path ?? each.path);
    const effects = effectsOf.get(each)?.map(({ object }) => sketch.keyOf(object));
    return {
      ...problem,
      ...(field && { object: sketch.keyOf(field.object), path: field.path }),
      ...(place && { place }),
      ...(effects && { effects }),
      ...(observed?.uncounted?.has(each) && { isUncounted: true }),
    };
  });
  const distinct = [...new Map(problems.map((problem) => [problem.key, problem])).values()];
  // Several fields may name the same missing object.
  return [...listsBy(distinct, ({ object, line, sentence }) => `${object} ${line} ${sentence}`).values()].flatMap(
    (same) => same.slice(0, 1),
  );
}

/** Adds looks, pods and assumptions. */
function filled(
  sketch: Sketch,
  cards: readonly Card[],
  lines: readonly Line[],
  options: DiagramOptions,
): readonly Card[] {
  const looks = looksOf(sketch, options);
  const selections = grouped(lines, ({ role, from, to }) => (role === 'selects' ? [from, to] : []));
  const lookOf = (card: Card | undefined): Pick<Card, 'look'> => {
    const look = card?.role === 'workload' ? looks.get(lookKey(card.namespace, card.name)) : undefined;
    return look === undefined ? {} : { look };
  };
  return cards.map((plain): Card => {
    const { key, role } = plain;
    const object = sketch.objects.get(key);
    const doubt = object && doubtAbout(sketch.application, object);
    const card: Card = {
      ...plain,
      ...(doubt && { doubt }),
      assumed: assumedAbout(sketch, plain, options),
    };
    const selects = selections.get(key) ?? [];
    if (role === 'service') return { ...card, ...lookOf(sketch.cards.get(selects[0]?.to ?? '')) };
    if (role !== 'workload' || object === undefined) return card;
    const asked = new Set(selects.flatMap(({ from }) => sketch.cards.get(from)?.labels ?? []));
    const labels = [...card.labels].sort((a, b) => Number(asked.has(b)) - Number(asked.has(a)));
    const workload = options.observed?.workload(key, object) ?? plannedFacts(object, card, sketch.application.around);
    return { ...card, ...lookOf(card), labels, workload };
  });
}

function looksOf(sketch: Sketch, { cluster, looks }: DiagramOptions): Looks {
  const known: Looks = cluster === undefined ? (looks ?? new Map()) : new Map([...looksIn(cluster), ...(looks ?? [])]);
  const workloads = sketch
    .shown('workload')
    .map(([key, object]) => lookWishOf(object, sketch.cards.get(key)?.namespace));
  if (workloads.every(({ namespace, name }) => known.has(lookKey(namespace, name)))) return known;
  const others = cluster?.cards.flatMap(({ role, namespace, name }) =>
    role === 'workload' ? [{ namespace, name, words: noWords }] : [],
  );
  return new Map([...known, ...newLooks([...(others ?? []), ...workloads], known)]);
}

function noWords(): ReadonlySet<string> {
  return new Set();
}

/** In a preview, these mistakes are problems. */
function doubtAbout(application: Application, object: KubeObject): string | undefined {
  if (application.around.scope !== 'cluster') return undefined;
  const isDoubt = ({ name, outcome }: Mistake): boolean =>
    outcome === 'may-fail' && (name === 'port-not-declared' || name === 'probe-misses-container');
  return application.mistakesOf(object).find(isDoubt)?.because;
}

function assumedAbout(sketch: Sketch, { key, standsFor = [] }: Card, { observed }: DiagramOptions): readonly string[] {
  const texts = [key, ...standsFor].flatMap((each) => {
    const object = sketch.objects.get(each);
    if (observed !== undefined || object === undefined) return observed?.assumed.get(each) ?? [];
    return sketch.application.assumptionsOf(object).map(({ text }) => `${text}.`);
  });
  const doubts = [...(sketch.doubts.get(key) ?? [])];
  if (texts.length > 0 && doubts.length > 0)
    texts.push(
      `It may also call ${listed(doubts)}. The picture has no line for that, because many programs ignore such a setting.`,
    );
  return [...new Set(texts)];
}
