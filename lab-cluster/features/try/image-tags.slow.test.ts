// Tests that a try trusts a known image only under the tags that its file describes.
import { expect, test } from 'vitest';
import { flowWorkload } from '../../manifests/project/needs/testing.ts';
import { triedFiles } from './testing.ts';

const PROBE = 'readinessProbe: { periodSeconds: 1, httpGet: { path: /, port: 8080 } }';

test('fails for a tag that is broken on purpose, and assumes one that no file describes', async () => {
  const report = await triedFiles({
    'app.yaml': [
      flowWorkload('good', { image: 'luksa/kubia:v2', container: PROBE }),
      flowWorkload('failing', { image: 'luksa/kubia:v3', container: PROBE }),
      flowWorkload('unknown', { image: 'luksa/kubia:v5', container: PROBE }),
      flowWorkload('script', { image: 'luksa/fortune:other' }),
    ],
  });
  expect(report.outcome).toBe('failed');
  expect(Object.fromEntries(report.workloads.map(({ name, result }) => [name, result]))).toEqual({
    good: 'works',
    failing: 'broken',
    unknown: 'assumed',
    script: 'assumed',
  });
});
