// Tests that the built parts which a browser loads on first use need nothing of Node. A library can bring that need.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { dist, root } from '../lib/paths.mjs';

/** The package yaml asks for these, and the browser's loader has stand-ins for them. */
const SUPPLIED = ['buffer', 'process'];
/** Only Node's HTTPS server loads it. */
const ONLY_FOR_NODE = 'dist/host/websocket.cjs';

test('no lazy part of the cluster requires a module of Node', () => {
  const parts = JSON.parse(readFileSync(path.join(dist, 'web/parts.json'), 'utf8')) as readonly string[];
  const bundles = parts.filter((file) => file.endsWith('.cjs') && file !== ONLY_FOR_NODE);
  const required = bundles.flatMap((file) => {
    const calls = readFileSync(path.join(root, file), 'utf8').matchAll(/\brequire\("([^."][^"]*)"\)/g);
    return [...calls].flatMap(([, name = '']) => (SUPPLIED.includes(name) ? [] : [`${file} requires ${name}`]));
  });
  expect(required).toEqual([]);
  expect(bundles).toContain('dist/helm/helm.cjs');
});
