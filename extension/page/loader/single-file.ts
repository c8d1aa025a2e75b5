// The script of kubelab.html. It stands before the one pack, so that it also runs in a file whose end is missing.
import { decompress } from 'brotli/decompress';
import { bytesOfPackText } from '../../../lab-cluster/base/text/page-packs.ts';
import { gunzip, loadPage } from './load-page.ts';

async function unpack(pack: string, size: number): Promise<Uint8Array> {
  try {
    return decompress(await gunzip(new Response(bytesOfPackText(document.getElementById(pack)?.textContent ?? ''))), size);
  } catch (cause) {
    throw new Error('This file is incomplete or damaged. Download it again.', { cause });
  }
}

addEventListener('DOMContentLoaded', () => void loadPage(unpack));
