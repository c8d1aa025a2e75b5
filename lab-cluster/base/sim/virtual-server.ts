// The tables of the kernel's load balancer IPVS: virtual servers, each with the real servers behind it.

export interface VirtualServer {
  readonly protocol: 'tcp' | 'udp' | 'sctp';
  /** Empty: every address of the machine. */
  readonly address: string;
  readonly port: number;
  /** The Service, for explanations: `default/web:http`. */
  readonly service: string;
  readonly serviceUid: string;
  /** How it chooses a real server: `rr`, `lc`, `sh` and others. */
  readonly scheduler: string;
  /** How long a client keeps its real server. 0: for one connection. */
  readonly persistentSeconds: number;
  readonly servers: readonly { readonly address: string; readonly port: number }[];
}

export type RealServer = VirtualServer['servers'][number];

export interface IpvsTable {
  /** By `tcp 10.96.0.10:80`. */
  readonly virtualServers: ReadonlyMap<string, VirtualServer>;
  /** The addresses of the interface kube-ipvs0, so that the machine accepts their packets. */
  readonly addresses: ReadonlySet<string>;
}
