// `limit_req`: how many requests a client may send. Models the leaky bucket of ngx_http_limit_req_module.
import type { Bytes } from '../../program.ts';
import { ConfigurationError, type Directive } from './configuration.ts';

interface Bucket {
  /** Requests above the rate. */
  excess: number;
  lastMs: number;
}

interface Zone {
  /** What tells clients apart: `$binary_remote_addr`. */
  readonly key: Bytes;
  readonly requestsPerMs: number;
  readonly buckets: Map<Bytes, Bucket>;
}

export type Limited = { readonly isRefused: true } | { readonly isRefused: false; readonly delayMs: number };

export class RequestLimits {
  readonly #zones: ReadonlyMap<Bytes, Zone>;

  constructor(zones: readonly Directive[]) {
    this.#zones = new Map(zones.map(readZone));
  }

  /** `fill` replaces the variables of the key. Requests without a key have no limit. */
  take({ values, at }: Directive, nowMs: number, fill: (text: Bytes) => Bytes): Limited {
    const valueOf = (name: string): Bytes | undefined =>
      values.find((each) => each.startsWith(`${name}=`))?.slice(name.length + 1);
    const zone = this.#zones.get(valueOf('zone') ?? '');
    if (zone === undefined) throw new ConfigurationError(`zero size shared memory zone "${valueOf('zone')}" in ${at}`);
    const key = fill(zone.key);
    if (key === '') return { isRefused: false, delayMs: 0 };
    const bucket = zone.buckets.get(key);
    const excess =
      bucket === undefined ? 0 : Math.max(0, bucket.excess - (nowMs - bucket.lastMs) * zone.requestsPerMs + 1);
    if (excess > Number(valueOf('burst') ?? 0)) return { isRefused: true };
    zone.buckets.set(key, { excess, lastMs: nowMs });
    return { isRefused: false, delayMs: values.includes('nodelay') ? 0 : excess / zone.requestsPerMs };
  }
}

/** `limit_req_zone $binary_remote_addr zone=one:10m rate=1r/s` */
function readZone({ values: [key = '', ...rest], at }: Directive): readonly [Bytes, Zone] {
  const name = /^zone=([^:]+):\w+$/.exec(rest.find((each) => each.startsWith('zone=')) ?? '')?.[1];
  const [, count, unit] =
    /^rate=(\d+)r\/([sm])$/.exec(rest.find((each) => each.startsWith('rate=')) ?? 'rate=1r/s') ?? [];
  if (name === undefined || count === undefined)
    throw new ConfigurationError(`invalid parameter in "limit_req_zone" directive in ${at}`);
  return [name, { key, requestsPerMs: Number(count) / (unit === 's' ? 1000 : 60_000), buckets: new Map() }];
}
