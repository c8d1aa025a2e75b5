// Finds the stored object that a sentence names, so that a reason can lead to it.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { WhySource } from '../judge/question.ts';

/** The resources that reasons name, with the word that stands before a name. */
const NAMED: readonly (readonly [plural: string, word: string])[] = [
  ['pods', 'pod'],
  ['nodes', 'node'],
  ['persistentvolumeclaims', 'claim'],
  ['persistentvolumes', 'volume'],
  ['services', 'service'],
  ['configmaps', 'configmap'],
  ['secrets', 'secret'],
  ['jobs', 'job'],
  ['roles', 'role'],
  ['clusterroles', 'clusterrole'],
  ['networkpolicies', 'networkpolicy'],
];

/** `plural/namespace/name` of an object other than `subject`, in its namespace or in none. */
export function namedObject(source: WhySource, subject: KubeObject, sentence: string): string | undefined {
  const words = sentence.toLowerCase().match(/[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?/g) ?? [];
  for (const [plural, kindWord] of NAMED) {
    // A name such as "web" could be any word, unless its kind stands before it.
    const names = new Set(words.filter((word, index) => word.includes('-') || words[index - 1]?.endsWith(kindWord)));
    if (names.size === 0) continue;
    const found = source
      .list(plural)
      .find(
        ({ metadata: { name, namespace, uid } }) =>
          names.has(name) &&
          uid !== subject.metadata.uid &&
          (namespace === undefined || namespace === subject.metadata.namespace),
      );
    if (found !== undefined) return [plural, found.metadata.namespace, found.metadata.name].filter(Boolean).join('/');
  }
  return undefined;
}
