// The script of kubelab.html. It stands between Home's pack and the large one, so that it also runs in a file whose end
// is missing. It contains a Brotli decoder, because Chromium offers none to scripts.
import { decompress } from 'brotli/decompress';
import { bytesOfPackText, INLINE_PACKS } from '../../../lab-cluster/base/text/page-packs.ts';
import { gunzip, loadPage } from './load-page.ts';

const parsed = new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));

void loadPage(async (pack, size) => {
  const read = (): Promise<Uint8Array> =>
    gunzip(new Response(bytesOfPackText(document.getElementById(pack)?.textContent ?? '')));
  try {
    if (pack === INLINE_PACKS.home) return await read();
    const bytes = await parsed.then(read);
    return pack === INLINE_PACKS.rest ? decompress(bytes, size) : bytes;
  } catch (cause) {
    throw new Error('This file is incomplete or damaged. Download it again.', { cause });
  }
});
