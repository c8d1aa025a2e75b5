// Collects the symptoms of a run. Each is explained at once, while the cluster is still in the state that shows its
// cause.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { namesIn } from '../../../base/causes/catalogue.ts';
import { coversName } from '../../../base/causes/ignored.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { disagreementIn } from '../../../explain/judge/cause.ts';
import { canBeIgnored, type Explanation, type Verdict, verdictOf } from '../causes/cause.ts';
import { findCause } from '../causes/find-cause.ts';
import { excuseFor } from '../causes/made-up-value.ts';
import type { Remark } from '../rehearsal-types.ts';
import { planRepair } from '../repairs/plan-repair.ts';
import type { RepairPlan } from '../repairs/repair.ts';
import type { RehearsalRun } from './rehearsal-run.ts';
import { isSharedWeakness } from './shared-weakness.ts';
import type { ObjectName } from '../../../manifests/application/model-types.ts';
import type { Disturbance, Symptom } from './symptom.ts';
import { isAccepted, type NamedField } from '../../../manifests/project/accepted.ts';
import { isSops } from '../../../manifests/application/sops.ts';
import { wordsOf } from '../../../manifests/application/wording.ts';
import { objectNameOf } from '../../../manifests/application/object-names.ts';

export interface Observation extends Omit<Remark, 'scenarios' | 'place'> {
  /** Only for a rejected manifest, and a part that is left out. Other places follow from the object and the field. */
  readonly place: Remark['place'];
  /** Equal for the same cause in the same object, in all runs. */
  readonly key: string;
  readonly verdict: Verdict;
  /** The key of the object that has the symptom. */
  readonly subject: string | undefined;
  readonly symptom: Symptom['type'];
  /** The objects with the symptom and with the cause. */
  readonly involved: readonly ObjectName[];
  /** In an upgrade: both versions have this weakness. */
  readonly isShared: boolean;
  readonly scenario: string;
  readonly plan: RepairPlan | undefined;
  readonly timeUs: Micros;
  /** The longest series of failed requests. */
  readonly seconds: number;
  readonly isOpenEnded: boolean;
  /** No request has failed, but one would have after a slower start. */
  readonly isRace: boolean;
  /** The user accepts it. */
  readonly isIgnored: boolean;
}

interface Entry {
  readonly first: Omit<Observation, 'seconds'>;
  fromUs: Micros;
  toUs: Micros;
  longestUs: Micros;
}

/** Failures that are further apart belong to different series. */
const SERIES_GAP_US = 20_000_000;

const STUCK: Readonly<Record<Disturbance, string>> = {
  none: 'does not work',
  update: 'can hang during an update',
  eviction: 'may not recover from a drain',
  'power-loss': 'may not recover when its node returns',
  scaling: 'cannot scale',
  deletion: 'may not recover from the loss of a pod',
};

/** The other symptoms are never judged. */
const EFFECTS: Partial<Record<Symptom['type'], string>> = {
  rejected: 'cannot be applied',
  'late-namespace': 'is created too late',
  'bad-answer': 'does not work',
  'not-evicted': 'blocks the drain of its node',
  'data-lost': 'loses its data with its pod',
  'closed-port': 'refuses requests on one of its ports',
};

const RACE =
  '. Here a new pod was ready before the old one stopped, but nothing limits how long scheduling or an image pull can take';

export class Observations {
  /** Every run begins with the start of the application. */
  #scenario = 'start';
  readonly #entries = new Map<string, Entry>();
  readonly #ofLosses = new Map<string, Entry>();

  get all(): readonly Observation[] {
    // The report gives the duration of an unavoidable loss, and a race has none.
    return [...this.#entries.values()]
      .filter(({ first }) => !first.isRace || first.verdict !== 'unavoidable')
      .map(({ first, longestUs }) => ({
        ...first,
        seconds: Math.max(1, Math.ceil(longestUs / 1_000_000)),
      }));
  }

  /** Forgets what earlier scenarios have shown. */
  begin(scenario: string): void {
    this.#scenario = scenario;
    this.#entries.clear();
    this.#ofLosses.clear();
  }

  add(symptom: Symptom, run: RehearsalRun): void {
    if (symptom.type !== 'loss' || symptom.isRace) return void this.#entryFor(symptom, run);
    const { fate, service, pod, port, atUs } = symptom;
    const alike = [run.disturbance, fate, service.metadata.uid, pod?.metadata.uid, port, ...run.deadNodes].join();
    const entry = this.#ofLosses.get(alike) ?? this.#entryFor(symptom, run);
    this.#ofLosses.set(alike, entry);
    if (atUs - entry.toUs > SERIES_GAP_US) entry.fromUs = atUs;
    entry.toUs = atUs;
    entry.longestUs = Math.max(entry.longestUs, atUs - entry.fromUs);
  }

  #entryFor(symptom: Symptom, run: RehearsalRun): Entry {
    const found = findCause(symptom, run);
    const explanation = excuseFor(found, symptom, run) ?? found;
    const verdict: Verdict = explanation.isUnproven === true ? 'not-judged' : verdictOf(explanation.cause);
    const { cause, object = symptom.object, field = [], facts = [], isOpenEnded = false } = explanation;
    const detail = symptom.type === 'rejected' && object === undefined ? symptom.message : isOpenEnded;
    const place = 'place' in symptom ? symptom.place : explanation.place;
    // One line asks for a made-up value, however many objects need it.
    const key =
      explanation.madeUp?.name ??
      [
        cause,
        object?.kind,
        object ? run.keyOf(object) : `${place?.path}:${place?.line}`,
        ...field,
        ...facts,
        detail,
      ].join(' ');
    const known = this.#entries.get(key);
    if (known !== undefined) return known;
    const [because, advice] = [wordsOf(explanation.because), explanation.advice && wordsOf(explanation.advice).text];
    const name = symptom.object === undefined ? 'The application' : titleOf(symptom.object, run);
    // After the name of the symptom's object, "it" would mean that object.
    const isOther =
      object !== undefined && symptom.object !== undefined && run.keyOf(object) !== run.keyOf(symptom.object);
    const reason = isOther && explanation.mistake ? `in ${titleOf(object, run)}, ${because}` : because;
    const timeUs = symptom.type === 'loss' ? symptom.endUs : run.cluster.nowUs;
    const isRace = symptom.type === 'loss' && symptom.isRace === true;
    const own = { name: cause, object: object && objectNameOf(object), field };
    const first = {
      key,
      cause,
      verdict,
      field,
      place,
      otherPlace: verdict === 'not-judged' ? declaredPlace(symptom, run) : undefined,
      timeUs,
      isOpenEnded,
      isRace,
      isIgnored:
        canBeIgnored(cause) &&
        [own, ...warningsAbout(cause, symptom, explanation, run)].some((each) => isAccepted(each, run.setup)),
      symptom: symptom.type,
      involved: [symptom.object, object, symptom.type === 'loss' ? symptom.service : undefined].flatMap((each) =>
        each ? objectNameOf(each) : [],
      ),
      isShared: isSharedWeakness(cause, symptom, run),
      scenario: this.#scenario,
      subject: symptom.object && run.keyOf(symptom.object),
      object: own.object,
      what: `${name} ${verdict === 'not-judged' ? 'is not judged' : effectOf(symptom, run)}`,
      because: reason.replace(/\.$/, '') + (isRace ? RACE : ''),
      advice: advice?.replace(/\.$/, '') || undefined,
      madeUp: explanation.madeUp,
      plan: planFor(explanation, symptom, run),
    };
    const entry = { first, fromUs: timeUs, toUs: timeUs, longestUs: 0 };
    this.#entries.set(key, entry);
    return entry;
  }
}

/** One template can make an object in several namespaces. Their findings would read the same. */
function titleOf({ kind, metadata: { name, namespace } }: KubeObject, { setup: { release } }: RehearsalRun): string {
  const namesakes = release.objects.filter((object) => object.kind === kind && object.metadata.name === name);
  const namespaces = new Set(namesakes.map(({ metadata }) => metadata.namespace || release.namespace));
  return `${kind} ${namespaces.size > 1 ? `${namespace || release.namespace}/` : ''}${name}`;
}

/** The containerPort that a probe or a Service contradicts. */
function declaredPlace(symptom: Symptom, run: RehearsalRun): Remark['otherPlace'] {
  const object = symptom.type === 'loss' ? symptom.service : symptom.object;
  const declared = object && disagreementIn(run.cluster.why(run.keyOf(object))?.cause)?.declared;
  return declared && run.setup.release.placeOf(declared.object, declared.path);
}

function effectOf(symptom: Symptom, { disturbance }: RehearsalRun): string {
  if (symptom.type === 'loss')
    return symptom.fate === 'no-pods' ? 'can be left without a ready pod' : 'can lose requests';
  if (symptom.type === 'stuck') return STUCK[disturbance];
  return EFFECTS[symptom.type] ?? '';
}

/** After any edit, SOPS may refuse to decrypt its file. */
function planFor(explanation: Explanation, symptom: Symptom, run: RehearsalRun): RepairPlan | undefined {
  const { release } = run.setup;
  const plan = planRepair(explanation, symptom, run);
  const isEncrypted = plan?.changes.some(({ object }) =>
    release.objects.some((each) => release.isManifestOf(each, object) && isSops(each)),
  );
  return isEncrypted ? undefined : plan;
}

/** What `check` says about the same mistake. It can have another name, and be about another field. */
function warningsAbout(
  cause: string,
  { object }: Symptom,
  { mistake }: Explanation,
  run: RehearsalRun,
): readonly NamedField[] {
  // Building the model takes time, and most causes have no warning.
  const stored =
    object === undefined || !namesIn('check').some((name) => coversName(name, cause))
      ? undefined
      : run.store.objectAt(run.keyOf(object));
  const same =
    stored === undefined ? [] : run.application.mistakesOf(stored).filter(({ name }) => coversName(name, cause));
  return (mistake === undefined ? same : [mistake]).map((each) => ({
    name: each.name,
    object: objectNameOf(each.object),
    field: each.path,
  }));
}
