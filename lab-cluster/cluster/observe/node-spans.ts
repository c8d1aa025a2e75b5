// Finds the spans of one node's runtime and kube-proxy. An open box asks often, so each call searches only the new part
// of the trace.
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Micros, SpanId } from '../../base/sim/sim.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';

const searches = new WeakMap<
  Kernel,
  { readonly node: string; readonly untilUs: Micros; readonly found: readonly SpanId[] }
>();

/** Oldest first. */
export function nodeSpans(kernel: Kernel, node: string): readonly SpanRecord[] {
  const { trace, nowUs } = kernel;
  const last = searches.get(kernel);
  const earlier = last?.node === node ? last : undefined;
  const ids = new Set(earlier?.found);
  const proxy = `kube-proxy/${node}`;
  for (const background of [false, true])
    for (const { id, kind, host, component } of trace.between(earlier?.untilUs ?? 0, nowUs, background))
      if (host === node && (kind === 'runtime' || (kind === 'sync' && component === proxy))) ids.add(id);
  const spans = [...ids].flatMap((id) => trace.get(id) ?? []).sort((one, other) => one.startUs - other.startUs);
  searches.set(kernel, { node, untilUs: nowUs, found: spans.map(({ id }) => id) });
  return spans;
}
