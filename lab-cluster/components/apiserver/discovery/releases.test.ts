// Tests that a server decodes and describes the fields and kinds of its own release.
import { describe, expect, test } from 'vitest';
import { builtInCatalogOf } from '../../../api/catalog.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { releaseNamed } from '../../../api/shared/releases/release.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { decodeObject } from '../encoding/decode.ts';
import { PROTOBUF } from '../encoding/negotiation.ts';
import { mergeTypeOf } from '../fields/kind-type.ts';
import { typedProblem } from '../fields/typed-problems.ts';
import { encodeProtobuf } from '../protobuf/encode-protobuf.ts';
import { discover } from './discover.ts';

const NEW_FIELDS = {
  workloadRef: { name: 'a' },
  schedulingGroup: { podGroupName: 'a' },
  evictionResponders: [{ name: 'a' }],
};
const NAMES = Object.keys(NEW_FIELDS);
const podWith = (spec: object) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec });

describe.each([
  { minor: '1.34', fields: [], operators: 2, isNewer: false },
  { minor: '1.35', fields: ['workloadRef'], operators: 4, isNewer: false },
  { minor: '1.36', fields: ['schedulingGroup'], operators: 4, isNewer: true },
  { minor: '1.37', fields: ['schedulingGroup', 'evictionResponders'], operators: 4, isNewer: true },
])('$minor', ({ minor, fields, operators, isNewer }) => {
  const release = releaseNamed(minor) ?? expect.unreachable();
  const get = (path: string): unknown => discover(path, {}, builtInCatalogOf(release))?.body;
  const newIn = (value: unknown, ...path: string[]) =>
    NAMES.filter((name) => valueAt(value, [...path, name]) !== undefined);

  test('warns about the fields of other releases in JSON, and skips them silently in protobuf', () => {
    const pod = podWith(NEW_FIELDS);
    const decoded = [{ body: pod }, { body: encodeProtobuf(pod), headers: { 'content-type': PROTOBUF } }].map(
      (request) => {
        const result = decodeObject(pods, { method: 'POST', path: '', ...request }, 'Warn', release);
        return result.ok && [newIn(result.value.object, 'spec'), result.value.warnings.length];
      },
    );
    expect(decoded).toEqual([
      [fields, NAMES.length - fields.length],
      [fields, 0],
    ]);
  });

  test('applies only its own fields', () => {
    const type = mergeTypeOf(pods, release);
    const accepted = Object.entries(NEW_FIELDS).filter(
      ([name, value]) => typedProblem(type, podWith({ [name]: value })) === undefined,
    );
    expect(accepted.map(([name]) => name)).toEqual(fields);
  });

  test('has its fields, values, marks and descriptions in OpenAPI', () => {
    const at = (type: string, ...path: string[]) =>
      valueAt(get('openapi/v3/apis/batch/v1'), ['components', 'schemas', `io.k8s.api.${type}`, ...path]);
    expect(newIn(at('core.v1.PodSpec', 'properties'))).toEqual(fields);
    expect(at('core.v1.Toleration', 'properties', 'operator', 'enum')).toHaveLength(operators);
    expect(at('batch.v1.CronJob', 'required')).toEqual(isNewer ? ['spec'] : undefined);
    expect(String(at('core.v1.PodSpec', 'properties', 'hostUsers', 'description')).includes('alpha')).toBe(!isNewer);
  });

  test('names its version and its kinds', () => {
    expect(get('version')).toMatchObject({ minor: minor.slice(2), gitVersion: `${release.version}+kubelab` });
    expect(JSON.stringify(get('apis/admissionregistration.k8s.io/v1')).includes('mutatingadmissionpolicies')).toBe(
      isNewer,
    );
  });

  test('has the storage version hash of a real server', () => {
    expect(JSON.stringify(get('apis/storage.k8s.io/v1'))).toContain(isNewer ? 'tIjydgKBC5w=' : 'Bl3MtjZ/n/s=');
  });

  test.each([true, false])('serves a kind whose gate is %s only if it has that version of it', (isOn) => {
    const catalog = builtInCatalogOf(release.withGates({ MutatingAdmissionPolicy: isOn }));
    expect(catalog.findKind('mutatingadmissionpolicy') !== undefined).toBe(
      isNewer && catalog.release.has('MutatingAdmissionPolicy'),
    );
  });
});
