// Rejects nodes outside the zone or region in a label of a bound volume. Models
// pkg/scheduler/framework/plugins/volumezone.
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { definePlugin, type Refusal, SKIP } from '../framework.ts';

const refusal: Refusal = { reasons: ['node(s) had no available volume zone'], resolvable: false };
const PLACES = [
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
];
/** Separates the zones of a volume that exists in several. */
const SEPARATOR = '__';

interface Place {
  readonly label: string;
  readonly values: readonly string[];
}

export const volumeZone = definePlugin<readonly Place[]>({
  name: 'VolumeZone',
  retriedAfter: ['node-added', 'node-changed', 'claim-changed'],
  beforeFilter({ claims }) {
    const places = claims?.bound.flatMap(placesOf) ?? [];
    return places.length === 0 ? SKIP : { state: places };
  },
  filter(places, { labels }) {
    // Nodes without any of these labels belong to a cluster in one place.
    if (!PLACES.some((label) => labels[label] !== undefined)) return undefined;
    return places.every(({ label, values }) => values.includes(labels[label] ?? '')) ? undefined : refusal;
  },
});

function placesOf({ metadata }: PersistentVolume): readonly Place[] {
  return PLACES.flatMap((label) => {
    const value = metadata.labels?.[label];
    return value === undefined ? [] : [{ label, values: value.split(SEPARATOR) }];
  });
}
