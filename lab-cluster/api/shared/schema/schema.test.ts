// Tests the strict decoder: its errors, the normalised result, and the lookup of fields.
import { describe, expect, it } from 'vitest';
import { pods } from '../../core/pod/kind.ts';
import { secrets } from '../../core/secret/kind.ts';
import { services } from '../../core/service/kind.ts';
import { nearestName } from '../names/nearest-name.ts';
import { cloneValue } from '../object/equal-and-clone.ts';
import { fieldAt, fieldsAt } from './schema-lookup.ts';
import { checkShape, conformShape, decodeProblem } from './schema.ts';

function shape(object: unknown) {
  return checkShape(pods, object).map(({ field, message, suggestion }) => [field, message, suggestion]);
}

describe('the strict decoder', () => {
  it('reports unknown fields with their exact path and a suggestion', () => {
    expect(shape({ spec: { containers: [{ name: 'c' }, { imagePolicy: 'Always' }] }, stats: {} })).toEqual([
      ['spec.containers[1].imagePolicy', 'unknown field "spec.containers[1].imagePolicy"', 'imagePullPolicy'],
      ['stats', 'unknown field "stats"', 'status'],
    ]);
  });

  it('reports wrong types like Go, with the innermost struct and without indexes', () => {
    expect(
      shape({
        metadata: { labels: { app: 1 } },
        spec: { containers: [{ ports: [{ containerPort: '80' }], command: ['a', 1] }] },
      }),
    ).toEqual([
      [
        'metadata.labels.app',
        'json: cannot unmarshal number into Go struct field ObjectMeta.metadata.labels of type string',
        undefined,
      ],
      [
        'spec.containers[0].ports[0].containerPort',
        'json: cannot unmarshal string into Go struct field ContainerPort.spec.containers.ports.containerPort of type int32',
        undefined,
      ],
      [
        'spec.containers[0].command[1]',
        'json: cannot unmarshal number into Go struct field Container.spec.containers.command of type string',
        undefined,
      ],
    ]);
    expect(
      shape({ spec: { restartPolicy: true, hostNetwork: 'yes', terminationGracePeriodSeconds: 2.5 } }).map(
        ([, message]) => message,
      ),
    ).toEqual([
      'json: cannot unmarshal bool into Go struct field PodSpec.spec.restartPolicy of type v1.RestartPolicy',
      'json: cannot unmarshal string into Go struct field PodSpec.spec.hostNetwork of type bool',
      'json: cannot unmarshal number 2.5 into Go struct field PodSpec.spec.terminationGracePeriodSeconds of type int64',
    ]);
  });

  it('reports an invalid quantity or time before wrong types', () => {
    const problems = checkShape(pods, { metadata: { creationTimestamp: 'today', labels: 3 } });
    expect(decodeProblem(problems)?.message).toMatch(/^parsing time "today" as /);
    expect(decodeProblem(checkShape(pods, { spec: { overhead: { cpu: true } } }))?.message).toMatch(
      /^quantities must match/,
    );
  });

  it('reports the field but no keys of maps for types that have their own decoder', () => {
    const message = (object: object): string | undefined => decodeProblem(checkShape(pods, object))?.message;
    const probe = { spec: { containers: [{ livenessProbe: { httpGet: { port: {} } } }] } };
    expect(message(probe)).toBe(
      'json: cannot unmarshal object into Go struct field HTTPGetAction.spec.containers.livenessProbe.httpGet.port of type int32',
    );
    expect(message({ metadata: { creationTimestamp: 5 } })).toBe(
      'json: cannot unmarshal number into Go struct field ObjectMeta.metadata.creationTimestamp of type string',
    );
    expect(message({ metadata: { labels: { labels: {} } } })).toBe(
      'json: cannot unmarshal object into Go struct field ObjectMeta.metadata.labels of type string',
    );
    expect(message({ metadata: { generation: 1e20 } })).toContain('cannot unmarshal number 100000000000000000000 into');
  });

  it('reports a wrong type or invalid base64, whichever comes first', () => {
    const message = (data: object): string | undefined => decodeProblem(checkShape(secrets, { data }))?.message;
    expect(message({ a: 5, b: 'x' })).toBe(
      'json: cannot unmarshal number into Go struct field Secret.data of type []uint8',
    );
    expect(message({ b: 'x', a: 5 })).toBe('illegal base64 data at input byte 0');
    expect(message({ a: [1, 300] })).toBe(
      'json: cannot unmarshal number 300 into Go struct field Secret.data of type uint8',
    );
    const bytes = { data: { a: [104, 105] } };
    expect(conformShape(secrets, bytes)).toEqual([]);
    expect(bytes.data.a).toBe('aGk=');
  });

  it('does not change the object when it only checks', () => {
    const object = { spec: { hostNetwork: false, containers: null, nope: 1 } };
    const before = cloneValue(object);
    checkShape(pods, object);
    expect(object).toEqual(before);
  });

  it('removes nulls and redundant zeros and prints quantities canonically, and changes nothing the second time', () => {
    const object = {
      metadata: { name: 'p', labels: {}, annotations: null, creationTimestamp: null },
      spec: {
        hostNetwork: false,
        terminationGracePeriodSeconds: 0,
        containers: [
          {
            name: 'c',
            resources: { requests: { cpu: 0.5, memory: '1024Mi' } },
            ports: [{ containerPort: 0, hostPort: 0 }],
            env: [],
          },
        ],
      },
      status: { conditions: [{ type: 'Ready', status: 'True', lastProbeTime: null }] },
    };
    expect(conformShape(pods, object)).toEqual([]);
    const conformed = {
      metadata: { name: 'p' },
      spec: {
        terminationGracePeriodSeconds: 0,
        containers: [
          { name: 'c', resources: { requests: { cpu: '500m', memory: '1Gi' } }, ports: [{ containerPort: 0 }] },
        ],
      },
      status: { conditions: [{ type: 'Ready', status: 'True', lastProbeTime: null, lastTransitionTime: null }] },
    };
    expect(object).toEqual(conformed);
    expect(conformShape(pods, Object.freeze(object))).toEqual([]);
  });

  it('prints unset times as null, but omits those that are pointers in Go', () => {
    const object = { metadata: { name: 'n' }, spec: { taints: [{ key: 'k', effect: 'NoSchedule', timeAdded: null }] } };
    expect(conformShape({ apiVersion: 'v1', kind: 'Node' }, object)).toEqual([]);
    expect(object.spec.taints).toEqual([{ key: 'k', effect: 'NoSchedule' }]);
    const event = { metadata: { name: 'e' }, series: { count: 2 } };
    expect(conformShape({ apiVersion: 'v1', kind: 'Event' }, event)).toEqual([]);
    expect(event).toEqual({
      metadata: { name: 'e' },
      series: { count: 2, lastObservedTime: null },
      eventTime: null,
      firstTimestamp: null,
      lastTimestamp: null,
    });
  });

  it('handles keys like constructor and toString', () => {
    const object = JSON.parse(
      '{"constructor": 1, "metadata": {"labels": {"toString": "x"}}, "spec": {"hasOwnProperty": 1}}',
    ) as unknown;
    expect(shape(object).map(([field]) => field)).toEqual(['constructor', 'spec.hasOwnProperty']);
  });
});

describe('the lookup of a field', () => {
  it('works inside lists and maps', () => {
    expect(fieldAt(pods, ['spec', 'containers', 0, 'ports', 1, 'protocol'])).toMatchObject({
      type: 'string',
      values: ['TCP', 'UDP', 'SCTP'],
    });
    expect(fieldAt(pods, ['spec', 'containers', 0, 'resources', 'limits', 'cpu'])).toMatchObject({ name: 'limits' });
    expect(fieldAt(pods, ['spec', 'nope', 0])).toBeUndefined();
    expect(fieldAt(services, ['spec', 'ports'])).toMatchObject({
      type: '[]ServicePort',
      isList: true,
      hasFields: true,
    });
  });

  it('lists required fields first', () => {
    expect(
      fieldsAt(pods, ['spec', 'containers', 0])
        .slice(0, 2)
        .map((field) => field.name),
    ).toEqual(['image', 'name']);
    expect(fieldsAt(pods, ['metadata', 'labels'])).toEqual([]);
  });
});

describe('the nearest name', () => {
  it.each([
    ['replica', ['replicas', 'revisionHistoryLimit'], 'replicas'],
    ['emptydir', ['emptyDir', 'downwardAPI'], 'emptyDir'],
    ['imagePolicy', ['image', 'imagePullPolicy'], 'imagePullPolicy'],
    ['tempalte', ['template', 'replicas'], 'template'],
    ['contianerPort', ['containerPort', 'hostPort'], 'containerPort'],
    ['xyz', ['replicas'], undefined],
    ['app', ['matchLabels', 'matchExpressions'], undefined],
  ])('of %s among %j is %s', (written, names, expected) => {
    expect(nearestName(written, names)).toBe(expected);
  });
});
