// Commands with a manifest: apply, create and replace.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { lastApplied } from '../../../clients/kubectl/apply-object.ts';
import { applyManifests, flattenLists } from '../../../clients/kubectl/apply.ts';
import { readObjects } from '../../../clients/kubectl/read-objects.ts';
import { RestMapper } from '../../../clients/kubectl/resources.ts';
import { sortedJson } from '../../../clients/kubectl/values.ts';
import { type CommandLine, flagOf } from '../command-line.ts';
import { defineCommand, kindNamed, type TargetName } from '../define-command.ts';
import type { Terminal } from '../terminal.ts';

export const applyCommand = defineCommand({
  names: ['apply'],
  async run(terminal, line) {
    // A dry run writes nothing, and the recordings leave it out.
    if (line.flags.has('dry-run')) return;
    if (line.flags.has('server-side')) return applyOnServer(terminal, line);
    const options = { source: 'STDIN', namespace: terminal.namespace };
    const manifests = namedManifests(line).map(([manifest]) => withOwners(terminal, manifest));
    await applyManifests(terminal.api, new RestMapper(terminal.api), manifests, options);
  },
});

export const replaceCommand = defineCommand({
  names: ['replace'],
  run(terminal, line) {
    for (const [manifest, { kind, name }] of namedManifests(line)) {
      if (terminal.get(kind, name) === undefined) continue;
      const query = { fieldManager: 'kubectl-replace', fieldValidation: 'Strict' };
      terminal.send({ method: 'PUT', path: terminal.pathOf(kind, name), query, body: manifest });
    }
  },
});

/** `kubectl create -f -`, and `--raw` with any path. */
export function createFromManifests(terminal: Terminal, line: CommandLine): void {
  const path = flagOf(line, 'raw');
  if (path !== undefined) {
    terminal.send({ method: 'POST', path, body: JSON.parse(line.stdin) as unknown });
    return;
  }
  for (const [manifest, { kind }] of namedManifests(line)) terminal.create(kind, manifest);
}

function applyOnServer(terminal: Terminal, line: CommandLine): void {
  const force = line.flags.has('force-conflicts');
  for (const [manifest, { kind, name }] of namedManifests(line)) {
    const path = terminal.pathOf(kind, name);
    const body = { ...manifest, metadata: { ...manifest.metadata, namespace: terminal.namespace } };
    const response = terminal.send({
      method: 'PATCH',
      path,
      query: { fieldManager: 'kubectl', fieldValidation: 'Strict', force: String(force) },
      headers: { 'content-type': 'application/apply-patch+yaml' },
      body,
    });
    if (response.code >= 400) continue;
    // The annotation of client-side apply stays up to date, so that users can go back to it.
    const { annotations } = (response.body as KubeObject).metadata;
    if (annotations?.[lastApplied] === undefined) continue;
    const metadata = { name, namespace: terminal.namespace, annotations: { [lastApplied]: `${sortedJson(body)}\n` } };
    terminal.patch(path, { apiVersion: body.apiVersion, kind: body.kind, metadata }, 'kubectl-last-applied', 'apply');
  }
}

export function namedManifests(line: CommandLine): readonly (readonly [KubeObject, TargetName])[] {
  return (manifestsIn(line) as readonly KubeObject[]).map((manifest) => [
    manifest,
    { kind: kindNamed(manifest.kind), name: manifest.metadata.name },
  ]);
}

/** Replaces the recorded uids of owners by those of the same objects here. */
function withOwners(terminal: Terminal, manifest: KubeObject): KubeObject {
  const ownerReferences = manifest.metadata.ownerReferences?.map((owner) => {
    const uid = terminal.peek(kindNamed(owner.kind), owner.name)?.metadata.uid ?? owner.uid;
    return { ...owner, uid };
  });
  return ownerReferences === undefined
    ? manifest
    : { ...manifest, metadata: { ...manifest.metadata, ownerReferences } };
}

function manifestsIn({ stdin }: CommandLine): readonly unknown[] {
  const { objects, errors } = readObjects(stdin);
  if (errors.length > 0) throw new Error(errors.join('\n'));
  return flattenLists(objects);
}
