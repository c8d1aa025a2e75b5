// Tests Go to Definition. `‸` marks the cursor.
import { describe, expect, test } from 'vitest';
import { definitionsAt } from './definition.ts';
import { deployment, manifest, marked, pod, surroundings } from './testing.ts';

const service = (selector: string, metadata = '') =>
  manifest('Service', 's', `${metadata}spec:\n  selector: { ${selector} }`);

describe('Go to Definition', () => {
  const user = pod('      envFrom:\n        - configMapRef: { name: set‸tings }\n');
  const settings = manifest('ConfigMap', 'settings');

  test('prefers the file, then the workspace, then the cluster', () => {
    const everywhere = surroundings({ workspace: settings, cluster: settings });
    const start = settings.indexOf('name');
    expect(definitionsAt(...marked(`${settings}---\n${user}`), everywhere)).toEqual([
      { in: 'file', start, end: start + 4 },
    ]);
    expect(definitionsAt(...marked(user), everywhere)).toEqual([
      { in: 'file', file: 'file:///project/other.yaml', start, end: start + 4 },
    ]);
    expect(definitionsAt(...marked(user), surroundings({ cluster: settings }))).toEqual([
      {
        in: 'cluster',
        ref: { plural: 'configmaps', namespace: 'default', name: 'settings' },
        path: ['metadata', 'name'],
      },
    ]);
    expect(definitionsAt(...marked(user), surroundings({}))).toEqual([]);
  });

  test('leads from a mount to its volume', () => {
    const [text, offset] = marked(pod('      volumeMounts: [{ name: d‸ata }]\n  volumes:\n    - name: data\n'));
    expect(definitionsAt(text, offset, surroundings({}))).toMatchObject([{ start: text.lastIndexOf('name') }]);
  });

  test('leads from a selector only to pods with all of its labels', () => {
    const both = deployment('a', 'app: web', '{ app: web, tier: front }');
    const [text, offset] = marked([deployment('b', 'app: web'), both, service('app: w‸eb, tier: front')].join('---\n'));
    expect(definitionsAt(text, offset, surroundings({}))).toMatchObject([{ start: text.indexOf('app: web, tier') }]);
  });
});
