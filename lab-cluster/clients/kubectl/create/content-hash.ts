// The hash in the name of a generated ConfigMap or Secret, for `kubectl create --append-hash` and kustomize.
import { escapedForHtml } from '../../../api/shared/go/go-values.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { digestOf } from '../../../base/text/digest.ts';
import { utf8ByteText } from '../../../base/text/utf8.ts';
import { type JsonMap, sortedJson } from '../values.ts';

/**
 * The suffix of a name that changes with the content. Vowels and digits that look like them are replaced, so that it
 * spells no word.
 */
export function contentHash(content: JsonMap): string {
  const hex = hexOf(digestOf('sha256', utf8ByteText(escapedForHtml(sortedJson(content))))).slice(0, 10);
  return hex.replace(/[013ae]/g, (digit) => 'ghkmt'.charAt('013ae'.indexOf(digit)));
}
