// Tests which needs `kubelab check` names, and which of them --complete turns into errors.
import { expect, test } from 'vitest';
import { filesInMemory } from '../../../clients/rendering/files-in-memory.ts';
import type { Project } from '../project-types.ts';
import { readProject } from '../read-project.ts';
import { type AbsenceOptions, absentObjects } from './absent-objects.ts';
import { needNames } from './need-names.ts';
import { flowClaim, flowManifest, flowService, flowWorkload } from './testing.ts';

const projectOf = (files: Record<string, string>): Project => readProject({ paths: ['/p'] }, filesInMemory(files));
const web = (secret: string): string =>
  flowWorkload('web', { container: `envFrom: [{ secretRef: { name: ${secret} } }]` });
const external = flowManifest(
  'external-secrets.io/v1 ExternalSecret',
  'db',
  'spec: { secretStoreRef: { name: vault } }',
);
const scaled = 'spec: { maxReplicas: 2, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web } }';

function absent(files: Record<string, string>, options: Partial<AbsenceOptions> = {}): readonly string[] {
  const problems = absentObjects(projectOf(files), { ignored: [], isInCluster: () => false, ...options });
  return problems.map(({ code, message }) => `${code}: ${message.replace(', which no file has.', '')}`);
}

test.each([
  [[web('db'), flowService('web')], ['missing-secret: Deployment web needs Secret db']],
  [[flowService('web')], ['selector-matches-nothing: Service web needs pods with app=web']],
  [
    [flowClaim('a'), flowClaim('b', 'storageClassName: fast')],
    ['missing-class: PersistentVolumeClaim b needs StorageClass fast'],
  ],
  [
    [flowManifest('HorizontalPodAutoscaler', 'a', scaled)],
    ['missing-scale-target: HorizontalPodAutoscaler a needs Deployment web'],
  ],
  [[flowWorkload('web', { pod: 'nodeSelector: { disk: ssd }' })], []],
  [[flowWorkload('web', { spec: 'replicas: many,' }), flowService('web')], []],
  [
    [`# kubelab-ignore-document: missing-secret\n${web('db')}`, flowService('cache')],
    [expect.stringContaining('app=cache')],
  ],
  [
    [web('db'), external],
    [
      'missing-object: ExternalSecret db needs CustomResourceDefinition externalsecrets.external-secrets.io',
      'missing-object: ExternalSecret db needs SecretStore vault',
    ],
  ],
])('reports what no file has (%#)', (manifests, expected) => {
  expect(absent({ '/p/a.yaml': manifests.join('\n---\n') })).toEqual(expected);
});

test.each([{ ignored: ['missing-secret:web'] }, { isInCluster: () => true }])(
  'accepts what is ignored or in the cluster (%#)',
  (options) => {
    expect(absent({ '/p/a.yaml': web('db') }, options)).toEqual([]);
  },
);

test('judges each version of an application by itself', () => {
  const files = { '/p/dev/a.yaml': `${web('db')}\n---\n${flowManifest('Secret', 'db')}`, '/p/prod/a.yaml': web('db') };
  expect(absent(files)).toEqual(['missing-secret: Deployment web needs Secret db']);
});

test('names configuration first, and definitions by their project', () => {
  const named = (...manifests: string[]): readonly string[] =>
    needNames(projectOf({ '/p/a.yaml': manifests.join('\n---\n') }).needs());
  const kinds = ['Boat', 'Crane'].map((kind) => flowManifest(`harbor.example/v1 ${kind}`, 'a'));
  expect(named(...kinds, web('db'))).toEqual(['Secret db', 'the CRDs of harbor.example']);
  expect(named(flowManifest('bitnami.com/v1alpha1 SealedSecret', 'db'), web('db'))).toEqual(['Sealed Secrets']);
});
