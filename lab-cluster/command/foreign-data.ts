// Keeps the first start of `kubelab serve --data DIR` from replacing the kubeconfig or the keys of another cluster in that folder.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { checkOutput } from './output-file.ts';

const WRITTEN_AFTER_CA_KEY = ['ca.crt', 'apiserver.key', 'apiserver.crt', 'admin.key', 'admin.crt'];

/** For a folder without a saved cluster. The files of an interrupted first start pass. */
export function refuseForeignData(dir: string): void {
  const has = (name: string): boolean => existsSync(path.join(dir, name));
  if (has('kubeconfig')) return void checkOutput(path.join(dir, 'kubeconfig'), 'kubeconfig');
  const foreign = has('ca.key') ? undefined : WRITTEN_AFTER_CA_KEY.find(has);
  if (foreign !== undefined)
    throw new Error(`${path.join(dir, foreign)} exists, and kubelab did not write it. Choose another directory for --data`);
}
