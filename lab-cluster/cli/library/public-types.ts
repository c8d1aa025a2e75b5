// All that `import … from 'kubelab'` offers. The build copies this file into the package as its declarations, so it
// imports nothing.

/** Starts a simulated Kubernetes cluster in this process. Between calls, its clock follows real time. */
export declare function startCluster(options?: ClusterOptions): Promise<Cluster>;

export interface ClusterOptions {
  /**
   * The number of worker nodes, which are named `node-1`, `node-2` and so on. Default: 3. The preset `cka` has one,
   * `node01`.
   */
  readonly nodes?: number | undefined;
  /** The kind of cluster, as for `kubelab serve --preset`. Default: `managed`. */
  readonly preset?: string | undefined;
  /**
   * The version of Kubernetes: 1.34, 1.35, 1.36, 1.37 or latest. 1.37 was not compared with a real server. Default:
   * `'latest'`.
   */
  readonly kubernetes?: string | undefined;
  /**
   * Switches feature gates in all components: `{ ImageVolume: true }`. `onWarning` is told of those that are not
   * simulated.
   */
  readonly featureGates?: Readonly<Record<string, boolean>> | undefined;
  /** The seed of the cluster's random numbers. Default: 1. */
  readonly seed?: number | undefined;
  /** A folder with descriptions of your own container images. */
  readonly images?: string | undefined;
  /**
   * Gets the warnings of `apply`, and what a result of `waitFor` only assumes. If it throws, that call fails.
   * By default they go to standard error.
   */
  readonly onWarning?: ((message: string) => void) | undefined;
}

export interface Cluster {
  /** The path of a kubeconfig file for the administrator. Any Kubernetes client can use it until `stop`. */
  readonly kubeconfig: string;
  /** The version with which it started, such as `v1.36.3`. */
  readonly kubernetes: string;
  /**
   * Applies YAML or JSON text, an object or a list of objects, like `kubectl apply`. Resolves with the stored objects.
   * Rejects if the API server refuses an object. The others are still applied.
   */
  readonly apply: (
    manifests: string | object | readonly object[],
    options?: ApplyOptions,
  ) => Promise<KubernetesObject[]>;
  /**
   * Runs the cluster until an object, such as `deployment/web`, meets the condition. After the timeout it rejects, and
   * says why.
   */
  readonly waitFor: {
    (object: string, condition: 'deleted', options?: WaitOptions): Promise<undefined>;
    <T extends object = KubernetesObject>(object: string, condition: Condition<T>, options?: WaitOptions): Promise<T>;
  };
  /** Lets virtual time pass as fast as it can. */
  readonly advance: (duration: Duration) => Promise<void>;
  /** Breaks a part of the cluster, like `kubelab fault apply`: `fault('slow-link', 'node-1', { delay: '1s' })`. */
  readonly fault: (name: string, target?: string, parameters?: Readonly<Record<string, string>>) => Promise<Fault>;
  /** Closes the port and removes the kubeconfig. Pending and later calls reject, except those of `stop`. */
  readonly stop: () => Promise<void>;
}

export interface ApplyOptions {
  /** For objects that name none. Default: `default`. */
  readonly namespace?: string | undefined;
}

export interface WaitOptions {
  /** Default: `default`. */
  readonly namespace?: string | undefined;
  /** On the cluster's clock. Default: `10m`, and `10s` with `realTime`. */
  readonly timeout?: Duration | undefined;
  /** Skips no time. Use it if code outside the cluster, such as your operator, must act first. */
  readonly realTime?: boolean | undefined;
}

/**
 * `condition=Available` and `condition=Ready=False` are as in `kubectl wait`. A function is called only while the
 * object exists.
 */
export type Condition<T = KubernetesObject> = 'exists' | 'ready' | `condition=${string}` | ((object: T) => boolean);

/** As in Kubernetes: `500ms`, `30s` or `1h30m`. At most `24h`. */
export type Duration = string;

export interface Fault {
  /** Ends the fault. It does nothing if the fault is over. */
  readonly repair: () => Promise<void>;
}

/** For the fields of a kind, give `waitFor` a type of your client, such as `V1Pod`. */
export interface KubernetesObject {
  apiVersion: string;
  kind: string;
  metadata: {
    name: string;
    uid: string;
    namespace?: string;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    [field: string]: unknown;
  };
  spec?: Record<string, unknown>;
  status?: Record<string, unknown>;
  [field: string]: unknown;
}
