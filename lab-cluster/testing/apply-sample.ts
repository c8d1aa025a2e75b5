// Creates the objects of a sample manifest in a whole cluster, for tests.
import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import { pathOf } from '../api/kind.ts';
import { kindOf } from '../api/registry.ts';
import type { KubeObject } from '../index.ts';
import { invariant } from '../base/sim/invariant.ts';
import type { ClusterClient } from './cluster-client.ts';

/** `file`: its path in the folder of the samples. */
export function applySample(client: ClusterClient, file: string): void {
  for (const document of parseAllDocuments(readFileSync(`walkthroughs/samples/${file}`, 'utf8'))) {
    const object = document.toJS() as KubeObject;
    const kind = kindOf(object.apiVersion, object.kind);
    invariant(kind !== undefined, () => `${file} has a ${object.kind}`);
    client.post(pathOf(kind, object.metadata.namespace), object);
  }
}
