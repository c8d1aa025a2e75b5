// Paths end up in screenshots. So they hide a host name that a pod has from a Secret, unless it is the name of a
// Service.
import { CLUSTER_DOMAIN } from '../../../components/network/dns.ts';
import type { RecordedCall } from '../../../components/network/record/record-types.ts';
import { hasPart, withoutValuesOf } from '../../../explain/judge/hidden-secrets.ts';
import type { WhySource } from '../../../explain/judge/question.ts';
import { shownAddress } from '../../../explain/judge/request/citations.ts';
import { callOf } from '../../../explain/judge/request/failed-call.ts';
import { brief } from '../../../explain/request-flow/wording.ts';
import type { StoreObserver } from '../observe-store.ts';
import { secretsAround } from '../pod-secrets.ts';

/** Each `request` stays the same object, so its names must not be shown. */
export function withHiddenNames(source: WhySource, call: RecordedCall): RecordedCall {
  const lookup = shownLookup(source, call);
  return {
    ...call,
    lookup,
    hidesHost: lookup !== call.lookup,
    calls: call.calls.map((each) => withHiddenNames(source, each)),
  };
}

/** The list of actions asks for many titles, so this reads only the sender's Secrets. */
export function shownTitle(store: StoreObserver, { walk: { title }, lookup, request }: RecordedCall): string {
  if (lookup?.pod === undefined || foundService(lookup)) return title;
  const { asked, pod } = lookup;
  const secrets = secretsAround(store, store.objectAt(`pods/${pod}`, request.startUs), []);
  return title.replaceAll(/[^\s:]+/g, (word) => {
    if (!`${word.toLowerCase()}.`.startsWith(`${asked}.`)) return word;
    return hasPart(secrets, asked) ? '***' : withoutValuesOf(secrets, word);
  });
}

function foundService({ queries }: NonNullable<RecordedCall['lookup']>): boolean {
  return queries.some(({ name, code }) => code === 'NOERROR' && name.endsWith(CLUSTER_DOMAIN));
}

function shownLookup(source: WhySource, { lookup, request }: RecordedCall): RecordedCall['lookup'] {
  if (lookup === undefined || foundService(lookup)) return lookup;
  const asked = shownAddress(callOf(request, source), lookup.asked);
  if (asked === brief(lookup.asked)) return lookup;
  return {
    ...lookup,
    asked,
    queries: lookup.queries.map((query) => ({ ...query, name: asked + query.name.slice(lookup.asked.length) })),
  };
}
