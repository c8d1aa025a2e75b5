// Tests which volume a claim gets, and how the volume records it.
import { describe, expect, test } from 'vitest';
import { fromYaml } from '../../../testing/fixtures/from-yaml.ts';
import type { PersistentVolumeClaim } from '../persistent-volume-claim/types.ts';
import { boundToClaim, canReach, findVolumeFor, isVolumeBoundTo, mismatchOf, withoutAnnotation } from './binding.ts';
import type { PersistentVolume } from './types.ts';

const claim = fromYaml<PersistentVolumeClaim>(`metadata: {name: c, namespace: ns, uid: u, resourceVersion: "7"},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}`);
const RESERVED = 'claimRef: {name: c, namespace: ns}';
const IN_ZONE_A =
  'nodeAffinity: {required: {nodeSelectorTerms: [{}, {matchExpressions: [{key: zone, operator: In, values: [a]}]}]}}';
const nodeIn = (zone: string) => ({ name: 'n', labels: { zone } });

function volume(spec = '', metadata = '', phase = 'Available'): PersistentVolume {
  const fitting = { accessModes: ['ReadWriteOnce'], capacity: { storage: '2Gi' } };
  return {
    metadata: { name: 'v', ...fromYaml<object>(metadata) },
    spec: { ...fitting, ...fromYaml<object>(spec) },
    status: { phase },
  } as never;
}

describe('a volume', () => {
  test.each([
    ['volumeMode: Filesystem, storageClassName: ""', '', undefined],
    ['capacity: {storage: 2047Mi}', '', 'requested PV is too small'],
    ['storageClassName: a', '', 'storageClassName does not match'],
    ['volumeAttributesClassName: a', '', 'volumeAttributesClassName does not match'],
    ['volumeMode: Block', '', 'incompatible volumeMode'],
    ['accessModes: [ReadOnlyMany]', '', 'incompatible accessMode'],
    ['', 'deletionTimestamp: x', 'the volume is marked for deletion "v"'],
  ])('with "%s%s" has the mismatch: %s', (spec, metadata, expected) => {
    expect(mismatchOf(volume(spec, metadata), claim)).toBe(expected);
    expect(findVolumeFor(claim, [volume(spec, metadata)]) === undefined).toBe(expected !== undefined);
  });

  test.each([
    ['name: c, namespace: ns', true],
    ['name: c, namespace: ns, uid: u', true],
    ['name: c, namespace: ns, uid: older', false],
    ['name: d, namespace: ns', false],
    ['name: c, namespace: other', false],
  ])('that names {%s} belongs to the claim: %s', (reference, expected) => {
    const one = volume(`claimRef: {${reference}}`);
    expect([isVolumeBoundTo(one, claim), findVolumeFor(claim, [one]) === one]).toEqual([expected, expected]);
  });

  test('is reachable from the nodes that match one of its terms', () => {
    expect([
      canReach(nodeIn('a'), volume(IN_ZONE_A)),
      canReach(nodeIn('b'), volume(IN_ZONE_A)),
      canReach(nodeIn('b'), volume()),
    ]).toEqual([true, false, true]);
  });
});

describe('a claim', () => {
  const large = 'capacity: {storage: 9Gi}';

  test.each([
    ['the smaller volume', '', large],
    ['the volume with fewer access modes', large, 'accessModes: [ReadWriteOnce, ReadWriteMany]'],
    ['the volume reserved for it, whatever its class', `${large}, ${RESERVED}, storageClassName: a`, ''],
  ])('prefers %s', (_name, better, worse) => {
    const volumes = [volume(better), volume(worse)];
    expect([findVolumeFor(claim, volumes), findVolumeFor(claim, volumes.toReversed())]).toEqual([
      volumes[0],
      volumes[0],
    ]);
  });

  test('takes the first of equal volumes that is available, not taken, and selected', () => {
    const labelled = (name: string, phase?: string) => volume('', `name: ${name}, labels: {a: b}`, phase);
    const volumes = [
      labelled('released', 'Released'),
      labelled('taken'),
      volume(),
      labelled('first'),
      labelled('second'),
    ];
    const choosy = { ...claim, spec: { ...claim.spec, selector: { matchLabels: { a: 'b' } } } };
    expect(findVolumeFor(choosy, volumes, { taken: new Set(['taken']) })?.metadata.name).toBe('first');
  });

  test('that waits for a pod gets only a reserved volume, until it has a node that can reach the volume', () => {
    const [free, reserved] = [volume(IN_ZONE_A), volume(`${IN_ZONE_A}, ${RESERVED}`)];
    const anywhere = volume(large);
    expect([[free], [reserved]].map((all) => findVolumeFor(claim, all, { isDelayed: true }))).toEqual([
      undefined,
      reserved,
    ]);
    expect(
      ['a', 'b'].map((zone) => findVolumeFor(claim, [free, anywhere], { isDelayed: true, node: nodeIn(zone) })),
    ).toEqual([free, anywhere]);
    expect(findVolumeFor(claim, [reserved, anywhere], { node: nodeIn('b') })).toBeUndefined();
  });
});

describe('binding', () => {
  const claimRef = { kind: 'PersistentVolumeClaim', apiVersion: 'v1', ...claim.metadata };
  const MARK = 'pv.kubernetes.io/bound-by-controller';

  test('notes that the controller chose the volume, unless a user reserved it', () => {
    const spec = { ...volume().spec, claimRef };
    expect(boundToClaim(volume(), claim)).toEqual({ ...volume('', `annotations: {${MARK}: "yes"}`), spec });
    expect(boundToClaim(volume(RESERVED), claim)).toEqual({ ...volume(), spec });
  });

  test('leaves a bound volume as it is, and its mark can be removed alone', () => {
    const bound = boundToClaim(volume(), claim);
    expect(boundToClaim(bound, claim)).toBe(bound);
    expect(withoutAnnotation(bound, MARK).metadata).toEqual({ name: 'v' });
    expect(withoutAnnotation(bound, 'other')).toEqual(bound);
  });
});
