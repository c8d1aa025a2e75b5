// What the model of an application says about objects: their links, their mistakes, and what the simulation only
// assumes. Plain data.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import type { MistakeName } from '../../base/causes/catalogue.ts';
import type { Advice } from '../../base/text/repair-harm.ts';
import type { NoteRow } from '../../pictures/diagram-types.ts';
import type { DerivedParts } from './wording.ts';

export interface ObjectName {
  readonly kind: string;
  /** Absent for a cluster-wide object, and for a manifest that names no namespace. */
  readonly namespace?: string | undefined;
  readonly name: string;
}

/** One object needs, calls or governs another. */
export type Link = LinkEnds & LinkState;

export interface LinkEnds {
  readonly from: KubeObject;
  /** The field of `from` that makes the link. */
  readonly path: Path;
  readonly role: LinkRole;
  /** What the field asks for. A selector has the kind `Pod`, and its own text as the name. */
  readonly wants: ObjectName;
  /** The key or port of the other object that the link needs. */
  readonly part?: string;
  /** The variable that names a call: `DB_HOST=db`. Without the value if that is a secret. */
  readonly setting?: string;
  /** The settings have the address, but nothing suggests that this workload calls it. */
  readonly isDoubtful?: true;
  /** A pod was seen to make this call. */
  readonly isSeen?: true;
  /** The simulation makes this call in place of an unknown program. */
  readonly isAssumed?: true;
  /** The objects that were found. For a selector, these are the workloads of the pods. */
  readonly targets: readonly KubeObject[];
}

/**
 * `routes`: to a Service. `selects`: from a Service. `needs`: configuration, storage or an identity. `calls`: from a
 * workload.
 */
export type LinkRole = 'routes' | 'selects' | 'needs' | 'grants' | 'governs' | 'calls';

export type LinkState =
  | { readonly state: 'whole' }
  | { readonly state: 'broken'; readonly mistake: Mistake }
  /** `why` is a clause: `ConfigMap settings is not in these files`. */
  | { readonly state: 'unknown'; readonly why: string };

/** A broken link, or a valid manifest that will fail or can hang. Never a matter of style. */
export interface Mistake {
  /** The name with which users switch the warning off: `selector-matches-nothing`. It is in the catalogue of causes. */
  readonly name: MistakeName;
  readonly outcome: Outcome;
  /** Begins the warning, where the usual words for the outcome do not fit. */
  readonly heading?: string;
  /** The object with the faulty field, and that field. The last steps of the path may be missing in the object. */
  readonly object: KubeObject;
  readonly path: Path;
  /**
   * Identifies a cause that several fields or objects can share, such as an absent Secret. Default: the cause is this
   * field.
   */
  readonly about?: Evidence | undefined;
  /** Tells it from other mistakes with the same name in the same field. */
  readonly evidence?: Evidence | undefined;
  /** The effect, to follow the object's name: `has no endpoints`. */
  readonly state: string;
  /**
   * Present if the status of a pod would show the mistake: `at-start` before it is ready, `later` through restarts. A
   * pod that runs well then contradicts it. Other mistakes, such as lost data, never show there.
   */
  readonly stopsPod?: 'at-start' | 'later' | undefined;
  /**
   * The cause with its near miss, as a clause without an end: `no pod has the label app=shoop, but there is app=shop`.
   */
  readonly because: string;
  readonly repair: Repair;
  /** The same manifest works on a cluster with another controller or driver. */
  readonly isOfCluster?: true;
  /**
   * An object that the model hasn't seen would remove it, such as the Secret that it misses, or a LimitRange with
   * defaults.
   */
  readonly restsOnAbsence?: boolean;
  /**
   * The missing object's name has more or fewer words than that of an existing one. That's only a weak sign of a slip.
   */
  readonly hasLooseMatch?: true;
  /** It happens on a cloud's disk, which belongs to root and has lost+found, but not in a plain folder. */
  readonly restsOnDisk?: boolean;
  /**
   * The object at the other end: the workload that a selector probably meant, or the Service that a call does not
   * reach.
   */
  readonly other?: KubeObject | undefined;
  readonly note?: Note | undefined;
}

export type MistakeWords = Pick<Mistake, 'state' | 'because' | 'repair' | 'note'>;

/** A mistake as a rule reports it: typed causes stand in place of its words. */
export type Finding = Omit<Mistake, keyof MistakeWords> & DerivedParts<MistakeWords>;

/** A cause that is the evidence of another one, and gives a part of its sentence. */
export type Clause = Pick<Finding, 'because'>;

/** Names and numbers, never our own words. */
type Evidence = readonly (string | number | undefined)[];

/**
 * For the note in the Application picture. The default is the title of the mistake's name, and the values of its only
 * edit.
 */
export interface Note {
  readonly title?: string | undefined;
  readonly wrong?: NoteRow | undefined;
  readonly near?: NoteRow | undefined;
  /** The field to open, if that is not the mistake's own. */
  readonly field?: { readonly object: KubeObject; readonly path: Path } | undefined;
}

/**
 * `fails`: it does not work as written, so the object is broken. `can-hang`: it works now, and stops at an update, an
 * eviction or another event. `may-fail`: it fails unless the program or the cluster does something that the objects do
 * not show.
 */
export type Outcome = 'fails' | 'can-hang' | 'may-fail';

export type Repair = Advice & {
  /**
   * The same as changes of the mistake's object, if only one repair makes sense. The editor offers them as a quick fix.
   */
  readonly edits?: readonly FieldEdit[] | undefined;
  /** Changes that may be what the author means. The editor offers them too, but nothing ever picks one for the user. */
  readonly choices?: readonly { readonly text: string; readonly edits: readonly FieldEdit[] }[] | undefined;
};

export type FieldEdit =
  /** Replaces the value, or adds the field with all missing parents. An index after the last item adds an item. */
  | { readonly op: 'set'; readonly path: Path; readonly value: unknown }
  | { readonly op: 'remove'; readonly path: Path }
  | { readonly op: 'rename'; readonly path: Path; readonly key: string };

/** Something that the simulation does not know or ignores, so that a real cluster may give another result. */
export interface Assumption extends AssumedWords {
  readonly about: 'image' | 'operator' | 'setting';
  readonly name: AssumptionName;
  readonly object: KubeObject;
  readonly path: Path;
}

/** The variant of an assumption and its evidence. Assumptions with equal facts count once. */
export type AssumedFacts = string & { readonly isAssumedFacts: true };

export interface AssumedWords {
  readonly facts: AssumedFacts;
  /**
   * A sentence without an end: `kubelab does not know the image shop:1, and assumes that it starts and listens on port
   * 8080`.
   */
  readonly text: string;
  /** The same without the object's name, if `text` has it. */
  readonly summary?: string;
  /** How the user can replace the assumption by a fact, or ''. */
  readonly next: string;
}

/**
 * `stand-in`: for something that the real cluster must have. `substitute`: for a part of the user's own object.
 * `limit`: met in a run.
 */
export type AssumptionName =
  | 'unknown-image'
  | 'stand-in-image'
  | 'built-image'
  | 'unknown-program'
  | 'unknown-files'
  | 'undescribed-tag'
  | 'made-up-answer'
  | 'ignored-setting'
  | 'unsimulated-data'
  | 'only-stored'
  | 'unsimulated-controller'
  | 'stand-in'
  | 'substitute'
  | 'invented-content'
  | 'limit'
  | 'despite-risk'
  | 'not-run'
  | 'bug';

export type Verdict = 'works' | 'broken' | 'assumed';
