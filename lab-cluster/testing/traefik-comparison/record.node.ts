// Gives each situation to the `traefik` in PATH, and writes its answers to testdata/recorded.yaml.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Document, isMap, visit } from 'yaml';
import type { Recording } from './answer.ts';
import { close, echoBackend, listen } from './loopback.node.ts';
import { askTraefik } from './real-traefik.node.ts';
import { BACKENDS } from './shared-objects.ts';
import { SITUATIONS } from './situations/all.ts';

const FILE = 'lab-cluster/testing/traefik-comparison/testdata/recorded.yaml';

/** Each answer gets one line, unless it has headers. */
function yamlOf(recording: Recording): string {
  const document = new Document(recording, { aliasDuplicateObjects: false });
  document.commentBefore =
    ' The answers of the real Traefik to the situations in ../situations/. `npm run tool -- record-traefik` writes this file.';
  visit(document, (_key, node) => {
    if (isMap(node) && node.has('status') && !node.has('headers')) node.flow = true;
  });
  return document.toString({ lineWidth: 0, doubleQuotedMinMultiLineLength: Infinity, doubleQuotedAsJSON: true });
}

async function record(): Promise<void> {
  const version = /Version:\s*(\S+)/.exec(execFileSync('traefik', ['version'], { encoding: 'utf8' }))?.[1] ?? 'unknown';
  const home = mkdtempSync(join(tmpdir(), 'traefik-comparison-'));
  const servers = Object.keys(BACKENDS).map((name) => [name, echoBackend(name)] as const);
  try {
    const backends = new Map(
      await Promise.all(servers.map(async ([name, server]) => [name, await listen(server)] as const)),
    );
    const situations: Record<string, Recording['situations'][string]> = {};
    for (const situation of SITUATIONS) {
      console.log(situation.name);
      situations[situation.name] = await askTraefik(situation, backends, home);
    }
    writeFileSync(FILE, yamlOf({ version, situations }));
  } finally {
    await Promise.all(servers.map(([, server]) => close(server)));
    rmSync(home, { recursive: true, force: true });
  }
}

await record();
