// What the Application picture shows, without any position: cards, the lines between them, and problems. Plain data.
// It comes from the model of an application, of files or of a cluster.
import type { LiveState } from './legend/states.ts';

export interface Diagram {
  /** `files`: it may include the stored objects that the files concern. A draft over a cluster has `cluster`. */
  readonly source: 'cluster' | 'files';
  readonly cards: readonly Card[];
  readonly lines: readonly Line[];
  readonly problems: readonly Problem[];
  readonly namespaces: readonly DiagramNamespace[];
}

export interface DiagramNamespace {
  readonly name: string;
  /** It belongs to the cluster or an add-on, and starts folded. */
  readonly isSystem: boolean;
}

/**
 * `plural/namespace/name`, as everywhere in the view, or `outside`. A missing object has the key that it would have.
 */
export type CardKey = string;

export interface Card {
  readonly key: CardKey;
  readonly role: CardRole;
  readonly kind: string;
  /** Empty for Outside and for cluster-wide objects. */
  readonly namespace: string;
  readonly name: string;
  /**
   * `planned`: only in files. `missing`: something names it, but it does not exist. `elsewhere`: files name it, and it
   * may exist.
   */
  readonly presence: 'exists' | 'planned' | 'missing' | 'elsewhere';
  /** A Service has the look of the workload that it selects. */
  readonly look?: Look | undefined;
  /**
   * Short texts from the manifest, never from the status: `shop.example.com /`, `port 80 → 8080`, `10 Gi`, a schedule.
   */
  readonly facts: readonly string[];
  /** Of a Service: its ports, such as `80`. */
  readonly ports?: readonly string[] | undefined;
  /** Of a Service: `ClusterIP`, `NodePort`, `LoadBalancer`, `ExternalName` or `headless`. */
  readonly serviceType?: string | undefined;
  /** Of a workload: the images of its containers, without init containers. */
  readonly images?: readonly string[] | undefined;
  /**
   * `app=web`: the selector of a Service, or the labels of a workload's pods, with those first that a Service asks for.
   */
  readonly labels: readonly string[];
  readonly workload?: WorkloadFacts | undefined;
  readonly tags: readonly Tag[];
  /** Sentences about what the simulation only assumes. */
  readonly assumed: readonly string[];
  /** A port that is probably wrong, but that only the real program could prove wrong: `it sends to port 80, but …`. */
  readonly doubt?: string | undefined;
  /** The keys of other objects that have no card because of this one, such as the Service of an Ingress controller. */
  readonly standsFor?: readonly string[] | undefined;
  /** Its object has a card only while it has a problem. */
  readonly isForProblem?: true | undefined;
  /** In a draft: the values that Apply would change. */
  readonly changes?: readonly ValueChange[] | undefined;
}

export interface ValueChange {
  readonly field: 'replicas' | 'image' | 'selector' | 'labels' | 'type' | 'facts';
  readonly from: string;
  readonly to: string;
}

/**
 * `route`: an Ingress, Gateway or route. `data`: a ConfigMap, Secret or claim. `custom`: a custom object. A bare pod is
 * a workload.
 */
export type CardRole = 'outside' | 'route' | 'service' | 'workload' | 'data' | 'custom';

/**
 * The part of an object's card that shows a field of its manifest. `line` leads to the objects of the field's partners.
 * `tag` is the tag that an autoscaler, a budget or a policy puts on a workload. `card` is all of it.
 */
export type PicturePart = 'card' | 'name' | 'pods' | 'images' | 'labels' | 'ports' | 'facts' | 'line' | 'tag' | 'none';

export interface LinkTarget {
  readonly kind: string;
  readonly name: string;
}

/** Both pictures draw the pods of a workload with it. */
export interface Look {
  readonly colour: 1 | 2 | 3 | 4 | 5 | 6;
  /** One or two letters. */
  readonly symbol: string;
}

export interface WorkloadFacts {
  /** Replicas plus surge. */
  readonly room: number;
  /**
   * In a preview, a planned workload has one planned pod for each replica. A long list is cut, with failing pods first.
   */
  readonly pods: readonly PodTile[];
  /** The number of all pods, with those that the list leaves out. */
  readonly podCount: number;
  /** `3/3`, `4 replicas`, `done`. */
  readonly count: string;
  /** `3 of 4 updated`, `CreateContainerConfigError`, `port 8080`, or empty. */
  readonly status: string;
  /** It is in trouble, and `status` is the reason. It is `waiting` if its pods only lack a node or a volume. */
  readonly trouble?: 'failing' | 'waiting' | undefined;
}

export interface PodTile {
  /** `pods/namespace/name` */
  readonly key: string;
  readonly name: string;
  readonly state: PodState;
  readonly isOld: boolean;
  /** `new, 1.5`, `starting`, `CrashLoopBackOff`, or empty. */
  readonly note: string;
  /** In a draft: Apply would remove it. */
  readonly isRemoved?: true | undefined;
}

/** `planned`: it is only in files. */
export type PodState = LiveState | 'planned';

/** An object that governs a workload. */
export interface Tag {
  readonly key: string;
  readonly role: 'autoscaler' | 'budget' | 'policy';
  /** `HPA 4 to 8`, `PDB min 1`, `only from web`. */
  readonly text: string;
  /** Of a policy that nothing enforces: the text that it would have otherwise. */
  readonly intended?: string | undefined;
  /** In a draft: what Apply would do to it. */
  readonly draft?: 'added' | 'changed' | undefined;
}

export interface Line {
  /** Unique, and the same whatever the state of the line is. */
  readonly key: string;
  readonly from: CardKey;
  readonly to: CardKey;
  readonly role: LineRole;
  /** `seen`: requests took it. `named`: only a setting names it. `wired`: Kubernetes itself makes it. */
  readonly evidence: 'seen' | 'named' | 'wired';
  /** Of a named call: the simulation sends its requests in place of an unknown program. */
  readonly isAssumed?: true | undefined;
  /** `DB_HOST=db`, or empty. */
  readonly label: string;
  /** The link is not whole. Its problem follows only when it has lasted. */
  readonly isBroken?: true | undefined;
  /** It shows only what was probably meant: it leads to the near miss of a selector. */
  readonly isGuess?: true | undefined;
  /** Of a `selects` line: the keys of the pods that are endpoints. */
  readonly endpoints?: readonly string[] | undefined;
  /** In a draft: what Apply would do to it. */
  readonly draft?: 'added' | 'removed' | undefined;
}

/**
 * `enters`: from Outside. `routes`: from a controller or Gateway to its route, and from a route to a Service.
 * `selects`: from a Service to a workload; if the selector matches nothing, to the workload of its near miss. `calls`:
 * from a workload. `needs`: to data. `owns`: from a custom object.
 */
export type LineRole = 'enters' | 'routes' | 'selects' | 'calls' | 'needs' | 'owns';

export interface Problem {
  readonly key: string;
  /** The object with the faulty field. It may be a tag, or an object without a card. */
  readonly object: string;
  readonly path: readonly (string | number)[];
  /** The cross sits on the line if there is one, else on the card. Neither is set if the object concerns no card. */
  readonly line?: string | undefined;
  readonly card?: CardKey | undefined;
  readonly namespace: string;
  /** The title of the note, as a short sentence: `The selector matches no pod.` */
  readonly title: string;
  /** The wrong value, and the near miss below it: `Selector app=wbe`, `3 pods app=web`. */
  readonly wrong?: NoteRow | undefined;
  readonly near?: NoteRow | undefined;
  /** The line of a crashed container's log that most probably names the cause, in quotation marks. */
  readonly log?: string | undefined;
  /** The whole answer, and what to do. */
  readonly sentence: string;
  readonly repair: string;
  /** The workloads that fail because of it. They have no problem of their own. */
  readonly effects?: readonly CardKey[] | undefined;
  /**
   * It has a cross, but is not one of the root causes that all screens count. An example is a call that a policy may be
   * meant to stop.
   */
  readonly isUncounted?: true;
  /** In a draft: it would only begin with Apply. */
  readonly isPlanned?: true;
  /** The code that knows the files sets it. */
  readonly place?: Place | undefined;
}

/** Lines are counted from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
  /**
   * The lines around it. `start` and `end` are the columns of the faulty text in its line, from 0. A Secret has no
   * excerpt.
   */
  readonly excerpt?: {
    readonly firstLine: number;
    readonly lines: readonly string[];
    readonly start: number;
    readonly end: number;
  };
}

export interface NoteRow {
  readonly label: string;
  readonly value: string;
}

/** The real requests of the last 60 seconds, by the key of the line that they took. */
export type Traffic = Readonly<Record<string, LineTraffic>>;

export interface LineTraffic {
  readonly total: number;
  readonly failed: number;
  readonly perSecond: number;
  /** What most failed requests got: `refused`, `timed out`, `status 503`. Empty if none failed. */
  readonly failure: string;
  /** When the newest failed request began. Absent if none failed. */
  readonly lastFailedUs?: number;
  /**
   * Calls that a new Service refused before its first pod was ready. After a retry, the other numbers leave them out.
   */
  readonly early?: number;
}
