// Keeps the first start of `kubelab serve --data DIR` from replacing the kubeconfig or the keys of another cluster in
// that folder.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { filesToReplace } from '../host/node/disk/data-directory.ts';
import { checkOutput } from './output-file.ts';

/** For a folder without a saved cluster. Valid keys are used as they are, and an empty file loses nothing. */
export function refuseForeignData(dir: string): void {
  const [kubeconfig, authority] = [path.join(dir, 'kubeconfig'), path.join(dir, 'ca.crt')];
  if (existsSync(kubeconfig)) checkOutput(kubeconfig, 'kubeconfig');
  // An earlier start has written this folder, so its keys may be renewed.
  if (contentOf(kubeconfig).includes(`certificate-authority-data: ${contentOf(authority).toString('base64')}\n`))
    return;
  const foreign = filesToReplace(dir, Date.now()).find((file) => contentOf(file).length > 0);
  if (foreign !== undefined)
    throw new Error(
      `${foreign} exists, and a new cluster would replace it. Move it away, or choose another directory for --data`,
    );
}

function contentOf(file: string): Buffer {
  return existsSync(file) ? readFileSync(file) : Buffer.alloc(0);
}
