// Creates names that cannot be guessed. A page from a plain http server has no `randomUUID`.
import { hexOf } from '../../lab-cluster/base/text/byte-text.ts';

export function randomId(): string {
  return hexOf(crypto.getRandomValues(new Uint8Array(16))).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}
