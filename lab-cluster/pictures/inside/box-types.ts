// What all open boxes share: their address, the point that the card makes, and the actions. Plain data.
import type { PartKind, Phrase } from '../flow-terms.ts';
import type { Icon } from '../paint/icons.ts';

export interface BoxAddress {
  /** A `container` is one of docker's, on the user's computer. */
  readonly kind: 'pod' | 'workload' | 'node' | 'controller' | 'scheduler' | 'container';
  /**
   * `namespace/name` of a pod, `plural/namespace/name` of a workload or an autoscaler, or the name of a node,
   * controller or container. Without a name, the reader chooses the controller.
   */
  readonly name: string;
  /** What a controller, the scheduler or a node follows, as `plural/namespace/name`. Without it, the reader chooses. */
  readonly follows?: string;
  /** The step of a replay that has opened a controller. At its moment, the box shows the pass of that step. */
  readonly step?: { readonly span: number; readonly atUs: number };
  /** A pod shows its Linux side. */
  readonly isLinux?: boolean;
}

export interface BoxLink {
  readonly label: string;
  readonly address: BoxAddress;
}

/** A field of a manifest. */
export interface ManifestPlace {
  /** `plural/namespace/name`. */
  readonly object: string;
  readonly path: readonly (string | number)[];
}

/** Steady traffic to a Service, or with `cpuMs` a load on a workload. */
export interface TrafficWish {
  readonly action: 'start' | 'stop';
  readonly target: string;
  readonly perSecond?: number;
  readonly cpuMs?: number;
}

/** Each is an ordinary action. Objects are named `plural/namespace/name`. */
export type CardCommand =
  /** Applied at once, without a question. */
  | { readonly fault: string; readonly target: string }
  | { readonly repair: number }
  | { readonly skipToUs: number }
  /** A PATCH is a strategic merge patch. */
  | {
      readonly requests: readonly {
        readonly method: 'POST' | 'PATCH' | 'DELETE';
        readonly path: string;
        readonly body?: unknown;
      }[];
      /** All enter the cluster at one instant. Otherwise each waits for the answer to the one before. */
      readonly isAtOnce?: true;
      /** This fault begins before the first request, and is repaired after the last answer. */
      readonly during?: { readonly fault: string; readonly target: string };
    }
  | { readonly command: 'openShell'; readonly object: string }
  | { readonly edit: ManifestPlace }
  | { readonly describeImage: string }
  | { readonly traffic: TrafficWish }
  | { readonly addNode: true }
  | { readonly open: BoxAddress };

export type CardAction = CardCommand & {
  readonly label: string;
  /** All that it does and leaves behind, unless the label says it. */
  readonly effect?: string;
  /** In place of that of its operation. */
  readonly icon?: 'undo' | 'plus' | 'run' | 'pause';
};

/** What the card says. */
export interface Point {
  readonly tone: 'plain' | 'waiting' | 'bad' | 'assumed';
  /** The hexagon before the sentence. */
  readonly badge: PartKind;
  /** In place of the badge's own. */
  readonly icon?: Icon;
  readonly sentence: Phrase;
  readonly note: string;
  /** At most two, the more important first. In the past, the view keeps only those that change nothing. */
  readonly cardActions: readonly CardAction[];
}

/** The data of each kind of box extends this. */
export interface BoxBase {
  /** With the name that the reader chose. */
  readonly address: BoxAddress;
  readonly atUs: number;
  /** The last crumb, with the full name: `Pod web-66d47686b4-5g6g7`, `ReplicaSet`. */
  readonly title: string;
  /** The box around it, such as a pod's node. The ⋯ menu leads there. */
  readonly parent?: BoxLink | undefined;
  /** The last crumb chooses among these. */
  readonly choices?: readonly BoxLink[] | undefined;
  /** What Explain is about: `plural/namespace/name`, or the process of a component. */
  readonly subject: { readonly object: string } | { readonly component: string };
  readonly point: Point;
}
