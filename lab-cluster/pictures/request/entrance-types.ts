// A way into an application: a port of a Service, or a rule of an Ingress or HTTPRoute. Plain data.

export interface Entrance {
  /** `plural/namespace/name` */
  readonly object: string;
  /** As the manifest has it: `port 80`, `*.shop.example/api(/|$)(.*)`, `default backend`. */
  readonly label: string;
  /** The name of the port, or the Services behind the rule. */
  readonly detail: string;
  /** False for a port that is not TCP. The cluster view also gets false for a database. */
  readonly canOpen: boolean;
  readonly request: EntranceRequest;
}

/**
 * A request that the entrance matches. The cluster supplies what is absent, such as the host of a Gateway's listener.
 */
export interface EntranceRequest {
  readonly scheme?: 'http' | 'https';
  readonly host?: string;
  readonly port?: number;
  /** With the query. */
  readonly path?: string;
  readonly method?: string;
  readonly headers?: readonly (readonly [name: string, value: string])[];
}
