// Tests the warnings about expressions that do not fit the kinds which their policy selects.
import { expect, test } from 'vitest';
import { fromYaml } from '../../../testing/fixtures/from-yaml.ts';
import { kindOf, kinds } from '../../registry.ts';
import { expressionWarnings } from './type-check.ts';

const rule = (groups: string, resources: string, version = 'v1'): string =>
  `{apiGroups: [${groups}], apiVersions: [${version}], resources: [${resources}]}`;

function warnings(rules: string, validation: string, more = ''): readonly string[] {
  const spec = `matchConstraints: {resourceRules: [${rules}]}, validations: [{${validation}}], ${more}`;
  return expressionWarnings(fromYaml(spec), { all: () => kinds, of: kindOf }).flatMap(({ fieldRef, warning }) => [
    fieldRef.replace('spec.validations[0].', ''),
    ...Array.from(warning.matchAll(/^(.*): ERROR: \S+ (.*)$/gm), ([, kind, problem]) => `${kind} ${problem}`),
  ]);
}

test.each([
  ['object.spec.nosuch', "undefined field 'nosuch'"],
  ['object.spec.containers[0].ports[0].containerPort.a', "type 'int' does not support field selection"],
  ['oldObject.metadata.labels.a.b', "type 'string' does not support field selection"],
  ['object.metadata.__namespace__.a', "type 'string' does not support field selection"],
  ['object.metadata.creationTimestamp.a', "type 'timestamp' does not support field selection"],
  [
    'object.spec.containers + 1',
    "found no matching overload for '_+_' applied to '(list(Pod.spec.containers.@idx), int)'",
  ],
])('knows the types in a pod: %s', (expression, problem) => {
  expect(warnings(rule('""', 'pods'), `expression: "${expression}"`)).toEqual([
    'expression',
    `/v1, Kind=Pod ${problem}`,
  ]);
});

test('checks each selected kind once, in the order of their names, and messages too', () => {
  const rules = [rule('batch, apps', 'jobs, replicasets, deployments'), rule('apps', 'deployments, daemonsets')].join();
  expect(
    warnings(
      rules,
      'expression: has(object.spec), messageExpression: object.spec.completions + object.spec.replicas',
    ).map((line) => line.split(' undefined')[0]),
  ).toEqual([
    'messageExpression',
    'apps/v1, Kind=DaemonSet',
    'apps/v1, Kind=Deployment',
    'apps/v1, Kind=ReplicaSet',
    'batch/v1, Kind=Job',
  ]);
});

test.each([
  rule('"*", apps', 'deployments'),
  rule('apps', 'deployments', 'v2'),
  rule('apps', '"*", deployments/scale'),
  rule('batch', 'deployments'),
])('checks nothing for %s', (one) => expect(warnings(one, 'expression: object.nosuch')).toEqual([]));

test('checks at most ten kinds', () => {
  const resources = kinds.filter(({ group }) => group === '').map(({ plural }) => plural);
  expect(
    warnings(`${rule('""', resources.join())}, ${rule('batch', 'jobs')}`, 'expression: object.nosuch'),
  ).toHaveLength(1 + 10);
});

test('knows the type of the parameters', () => {
  const check = (expression: string) =>
    warnings(rule('""', 'pods'), `expression: ${expression}`, 'paramKind: {apiVersion: v1, kind: ConfigMap}');
  expect(['params.data.a', 'params.spec'].map(check)).toEqual([
    [],
    ['expression', "/v1, Kind=Pod undefined field 'spec'"],
  ]);
});
