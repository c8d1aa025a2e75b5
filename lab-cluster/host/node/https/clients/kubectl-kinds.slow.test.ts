// Tests an unmodified kubectl with typed lists and unknown kinds. Versions of kubectl that are not installed are
// skipped.
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findKubectl, type Ran, runKubectl } from '../../../../testing/clients/kubectl.ts';
import { ServedLab } from '../../../../testing/fixtures/served-lab.ts';
import { needs } from '../../../../testing/skip.ts';

let lab: ServedLab;
beforeAll(async () => {
  lab = await new ServedLab().start({ speed: 50 });
});
afterAll(() => lab.stop());

describe.each(['1.27', '1.30', '1.33', '1.34'])('kubectl %s', (version) => {
  const binary = findKubectl(version);
  const apply = (input: string): Promise<Ran> =>
    runKubectl(binary ?? '', ['apply', '-f', '-'], {
      kubeconfig: lab.kubeconfig,
      cacheDir: path.join(lab.dir, `cache-${version}`),
      input,
    });

  test('creates the items of a typed list', needs({ [`kubectl ${version}`]: binary }), async () => {
    const name = `listed-${version.replace('.', '-')}`;
    const list = {
      apiVersion: 'v1',
      kind: 'ConfigMapList',
      items: [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }],
    };
    expect(await apply(JSON.stringify(list))).toEqual({ code: 0, out: `configmap/${name} created\n`, err: '' });
  });

  test('reports a kind or version that does not exist', needs({ [`kubectl ${version}`]: binary }), async () => {
    const wrong = (apiVersion: string, kind: string): Promise<Ran> =>
      apply(JSON.stringify({ apiVersion, kind, metadata: { name: 'x' } }));
    expect((await wrong('apps/v1', 'Deploymnt')).err).toContain('no matches for kind "Deploymnt" in version "apps/v1"');
    expect((await wrong('v1', 'Deployment')).err).toContain('no matches for kind "Deployment" in version "v1"');
  });
});
