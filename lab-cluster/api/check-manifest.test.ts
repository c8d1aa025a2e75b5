// Tests the problems that the editor finds in valid, misspelt and broken manifests, and their positions.
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { checkManifest } from './check-manifest.ts';

const DEPLOYMENT = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: c, image: nginx}
`;

function check(text: string) {
  return checkManifest(parse(text)).map(({ path, reason, suggestion, severity }) =>
    [path.join('.'), reason, suggestion ?? '', severity].filter((part) => part !== '').join(' '),
  );
}

describe('the editor’s check', () => {
  it('finds no problem in a valid manifest, and does not change it', () => {
    const object: unknown = parse(DEPLOYMENT);
    expect(checkManifest(object)).toEqual([]);
    expect(object).toEqual(parse(DEPLOYMENT));
  });

  it('accepts any name for an object that the server answers but never stores', () => {
    expect(
      check('{apiVersion: authentication.k8s.io/v1, kind: SelfSubjectReview, metadata: {name: Not a Name}}'),
    ).toEqual([]);
    expect(check('{apiVersion: v1, kind: ConfigMap, metadata: {name: Not a Name}}')).toEqual([
      'metadata.name FieldValueInvalid error',
    ]);
  });

  it('reports a misspelt field as one problem, with the correct name', () => {
    expect(check(DEPLOYMENT.replace('containers:', 'conatiners:').replace('selector:', 'selecter:'))).toEqual([
      'spec.selecter UnknownField selector error',
      'spec.template.spec.conatiners UnknownField containers error',
    ]);
  });

  it('reports labels that the selector does not match', () => {
    expect(check(DEPLOYMENT.replace('labels: {app: web}', 'labels: {app: api}'))).toEqual([
      'spec.template.metadata.labels FieldValueInvalid error',
    ]);
  });

  it('points to the field in the document when upstream names a different field', () => {
    expect(check(DEPLOYMENT.replace('labels: {app: web}', 'labels: {app: web, a/b/c: x}'))).toEqual([
      'spec.template.metadata.labels.a/b/c FieldValueInvalid error',
    ]);
    expect(
      check(
        '{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {ipFamilyPolicy: RequireDualStack, ports: [{port: 80}]}}',
      ),
    ).toEqual(['spec.ipFamilyPolicy FieldValueInvalid warning']);
    expect(
      check('{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {clusterIP: nope, ports: [{port: 80}]}}'),
    ).toEqual(['spec.clusterIP FieldValueInvalid error']);
  });

  it('suggests the most similar value, or else the usual one', () => {
    expect(
      check(
        '{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {type: Loadbalancer, ports: [{port: 80, protocol: http}]}}',
      ),
    ).toEqual([
      'spec.ports.0.protocol FieldValueNotSupported TCP error',
      'spec.type FieldValueNotSupported LoadBalancer error',
    ]);
  });

  it('suggests the right kind or version, and only warns about unknown groups', () => {
    expect(check('{apiVersion: v1, kind: Deployment}')).toEqual(['apiVersion NoMatch apps/v1 error']);
    expect(check('{apiVersion: apps/v1, kind: Deploymnet}')).toEqual(['kind NoMatch Deployment error']);
    expect(check('{apiVersion: example.com/v1, kind: Widget}')).toEqual(['apiVersion NoMatch warning']);
  });

  it('reports missing fields, also inside a List', () => {
    expect(check('{metadata: {name: x}}')).toEqual([
      'apiVersion FieldValueRequired error',
      'kind FieldValueRequired error',
    ]);
    expect(check('{apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: ConfigMap}]}')).toEqual([
      'items.0.metadata.name FieldValueRequired error',
    ]);
    expect(check('{apiVersion: v1, kind: Pod, metadata: {generateName: p-}, spec: {containers: [{name: c}]}}')).toEqual(
      ['spec.containers.0.image FieldValueRequired error'],
    );
  });

  it('reports only the error of type or format when a value cannot be decoded', () => {
    expect(check('{apiVersion: v1, kind: Pod, spec: {containers: {name: c}}}')).toEqual([
      'spec.containers TypeMismatch error',
    ]);
    expect(
      check(
        '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: i, resources: {limits: {cpu: 1x}}}]}}',
      ),
    ).toEqual(['spec.containers.0.resources.limits.cpu Malformed error']);
  });

  it('reports the warnings that the server would send', () => {
    const ports = '[{containerPort: 80}, {containerPort: 80}]';
    expect(
      check(
        `{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: i, ports: ${ports}}]}}`,
      ),
    ).toEqual(['spec.containers.0.ports.1 Warning warning']);
  });

  it.each([
    null,
    undefined,
    3,
    'text',
    [],
    [1],
    { kind: 'List', items: [null] },
    { apiVersion: 1, kind: [] },
    { apiVersion: 'v1', kind: 'Pod', metadata: 'x', spec: 7 },
  ])('reports a problem and does not throw for %j', (object) => {
    expect(checkManifest(object).length).toBeGreaterThan(0);
  });
});
