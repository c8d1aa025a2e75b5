// Tests the conversion of kinds that the server stores in another version.
import { describe, expect, test } from 'vitest';
import { fromYaml } from '../testing/fixtures/from-yaml.ts';
import type { Kind } from './kind.ts';
import { kindOf } from './registry.ts';
import type { KubeObject } from './shared/object/object.ts';
import { BASE_RELEASE } from './shared/releases/release.ts';
import { asServed, asStored, internalTypeName, isStored, storedKindOf } from './stored-version.ts';

const kind = (apiVersion: string, name: string): Kind => kindOf(apiVersion, name) as Kind;

test('knows where each kind is stored', () => {
  const kinds = [
    kind('v1', 'Pod'),
    kind('autoscaling/v1', 'HorizontalPodAutoscaler'),
    kind('events.k8s.io/v1', 'Event'),
    kind('authentication.k8s.io/v1', 'TokenReview'),
  ];
  expect(kinds.map((one) => `${storedKindOf(one).apiVersion} ${isStored(one)} ${internalTypeName(one)}`)).toEqual([
    'v1 true core.Pod',
    'autoscaling/v2 false autoscaling.HorizontalPodAutoscaler',
    'v1 false core.Event',
    'authentication.k8s.io/v1 false authentication.TokenReview',
  ]);
});

describe('an autoscaler in version 1', () => {
  const v1 = kind('autoscaling/v1', 'HorizontalPodAutoscaler');
  const NOTE = 'autoscaling.alpha.kubernetes.io/';
  const SPEC = 'scaleTargetRef: {kind: K, name: n}, minReplicas: 1, maxReplicas: 3';
  const cpu = (share: number): string =>
    `{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: ${share}}}}`;
  const object = (version: string, fields: string): KubeObject =>
    fromYaml(`apiVersion: autoscaling/${version}, kind: HorizontalPodAutoscaler, ${fields}`);
  const notesOf = ({ metadata }: KubeObject): object =>
    Object.fromEntries(
      Object.entries(metadata.annotations ?? {}).map(([key, text]) => [key.replace(NOTE, ''), JSON.parse(text)]),
    );

  test('has fields for the share of CPU', () => {
    const counts = 'observedGeneration: 1, lastScaleTime: t, currentReplicas: 2, desiredReplicas: 3';
    const served = `metadata: {}, spec: {${SPEC}, targetCPUUtilizationPercentage: 50}, status: {${counts}, currentCPUUtilizationPercentage: 70}`;
    const stored = object(
      'v2',
      `metadata: {}, spec: {${SPEC}, metrics: [${cpu(50)}]},
      status: {${counts}, currentMetrics: [{type: Resource, resource: {name: cpu, current: {averageUtilization: 70}}}]}`,
    );
    expect(asStored(v1, object('v1', served), BASE_RELEASE)).toStrictEqual(stored);
    const shown = asServed(v1, stored);
    expect({ ...shown, metadata: {} }).toStrictEqual(object('v1', served));
    expect(notesOf(shown)).toEqual(
      fromYaml(
        'current-metrics: [{type: Resource, resource: {name: cpu, currentAverageUtilization: 70, currentAverageValue: "0"}}]',
      ),
    );
    expect(asServed(v1, stored)).toBe(shown);
  });

  test('keeps all else in annotations, from which it is restored', () => {
    const metrics = (word: string, type: (name: string) => string): string => `
      {type: Object, object: {describedObject: {kind: K, name: o}, metric: {name: a, selector: {}}, ${word}: {${type('Value')} value: "1"}}},
      {type: Pods, pods: {metric: {name: b}, ${word}: {${type('AverageValue')} averageValue: "2"}}},
      {type: Resource, resource: {name: memory, ${word}: {${type('AverageValue')} averageValue: "3"}}},
      {type: ContainerResource, containerResource: {name: cpu, container: c, ${word}: {${type('AverageValue')} averageValue: "4"}}},
      {type: External, external: {metric: {name: d, selector: {}}, ${word}: {${type('Value')} value: "5"}}}`;
    const noted = (word: string): string => `[
      {type: Object, object: {target: {kind: K, name: o}, metricName: a, selector: {}, ${word}Value: "1"}},
      {type: Pods, pods: {metricName: b, ${word}AverageValue: "2"}},
      {type: Resource, resource: {name: memory, ${word}AverageValue: "3"}},
      {type: ContainerResource, containerResource: {name: cpu, container: c, ${word}AverageValue: "4"}},
      {type: External, external: {metricName: d, metricSelector: {}, ${word}Value: "5"}}]`;
    const conditions =
      'conditions: [{type: A, status: "True", lastTransitionTime: "2025-01-01T00:00:00Z", reason: R, message: m}]';
    const stored = object(
      'v2',
      `metadata: {annotations: {own: "1"}},
      spec: {${SPEC}, metrics: [${metrics('target', (name) => `type: ${name},`)}, ${cpu(50)}],
        behavior: {scaleUp: {selectPolicy: Max, policies: [{type: Pods, value: 4, periodSeconds: 15}]}}},
      status: {desiredReplicas: 0, currentMetrics: [${metrics('current', () => '')}], ${conditions}}`,
    );
    const shown = asServed(v1, stored);
    expect(notesOf(shown)).toEqual(
      fromYaml(`own: 1, metrics: ${noted('target')}, current-metrics: ${noted('current')}, ${conditions}, behavior: {ScaleDown: null,
      ScaleUp: {StabilizationWindowSeconds: null, SelectPolicy: Max, Policies: [{Type: Pods, Value: 4, PeriodSeconds: 15}], Tolerance: null}}`),
    );
    expect(asStored(v1, structuredClone(shown), BASE_RELEASE)).toEqual(stored);
  });

  test.each(['{', '[1]', '[{"type": 1}]'])('ignores the annotation %s, and aims at 80 per cent of CPU', (text) => {
    expect(
      asStored(v1, object('v1', `metadata: {annotations: {${NOTE}metrics: '${text}'}}, spec: {${SPEC}}`), BASE_RELEASE),
    ).toStrictEqual(
      object(
        'v2',
        `metadata: {}, spec: {${SPEC}, metrics: [${cpu(80)}]}, status: {desiredReplicas: 0, currentMetrics: null}`,
      ),
    );
  });
});

describe('an event of events.k8s.io', () => {
  const events = kind('events.k8s.io/v1', 'Event');
  const SAME = 'kind: Event, metadata: {name: a, namespace: default}, eventTime: t, reason: R, type: Normal';
  const stored = fromYaml<KubeObject>(
    `apiVersion: v1, ${SAME}, involvedObject: {name: p}, message: m, reportingComponent: c`,
  );
  const problems = (fields: string, previous?: KubeObject): readonly string[] => {
    const next = { ...stored, ...fromYaml<object>(fields) };
    const errors =
      previous === undefined
        ? events.validate?.(next, BASE_RELEASE)
        : events.validateUpdate?.(next, previous, BASE_RELEASE);
    return (errors ?? []).map(({ field, detail }) => `${field}: ${detail}`);
  };

  test('has other names for the fields of the stored event, also in selectors', () => {
    const served = fromYaml<KubeObject>(
      `apiVersion: events.k8s.io/v1, ${SAME}, regarding: {name: p}, note: m, reportingController: c`,
    );
    expect(asServed(events, { ...stored, reportingInstance: '' } as KubeObject)).toStrictEqual(served);
    expect(asStored(events, served, BASE_RELEASE)).toStrictEqual(stored);
    const fields = Object.entries(events.selectableFields?.(stored) ?? {}).filter(([, value]) => value !== '');
    expect(Object.fromEntries(fields)).toEqual({
      'regarding.name': 'p',
      reason: 'R',
      reportingController: 'c',
      type: 'Normal',
    });
  });

  test.each([
    ['type: Warning, count: 0, source: {}, series: {count: 2, lastObservedTime: t}', []],
    ['series: {count: 1}', ['series.count: should be at least 2', 'series.lastObservedTime: ']],
    ['eventTime: null, type: x', ['eventTime: ', 'type: has invalid value: x']],
    [
      'firstTimestamp: t, lastTimestamp: t, count: 1, source: {host: h}',
      ['firstTimestamp', 'lastTimestamp', 'count', 'source'].map((field) => `${field}: needs to be unset`),
    ],
  ])('is created with %s and the errors %j', (fields, expected) => {
    expect(problems(fields)).toEqual(expected);
  });

  test('can change only its series', () => {
    expect(problems('series: {count: 1, lastObservedTime: t}', stored)).toEqual(['series.count: should be at least 2']);
    expect(problems('message: x, action: x, reportingComponent: x, reportingInstance: x', stored)).toEqual(
      ['message', 'action', 'reportingController', 'reportingInstance'].map((field) => `${field}: field is immutable`),
    );
  });
});
