// Summarises a ConfigMap or a Secret by its keys, never by its values.
import { configUses } from '../../view-model/config-uses.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { listed } from '../../../base/text/phrases.ts';
import { named, type Summary, titles } from './summary.ts';
import { usersOf } from './users.ts';
import { podsBehind } from '../owned-pods.ts';
import type { WhySource } from '../question.ts';

export function configSummary(object: KubeObject, source: WhySource): Summary {
  const { kind, metadata } = object;
  const type = valueAt(object, ['type']);
  if (type === 'helm.sh/release.v1')
    return {
      state: `is Helm’s record of revision ${metadata.labels?.['version']} of the release ${metadata.labels?.['name']}`,
    };
  if (kind === 'ConfigMap' && metadata.name === 'kube-root-ca.crt')
    return { state: 'has the certificate of the cluster’s CA, which pods get together with their token' };
  const keys = ['data', 'binaryData'].flatMap((field) => Object.keys(valueAt(object, [field]) ?? {}));
  const users = usersOf(object, source);
  const pods = users.flatMap((user) => podsBehind(user, source).slice(0, 1));
  const uses = pods.map((pod) =>
    configUses(pod, { kind: kind === 'Secret' ? 'secret' : 'configmap', name: metadata.name, keys }),
  );
  const [variables, files, frozen] = (['variables', 'files', 'frozen'] as const).map((way) =>
    listed([...new Set(uses.flatMap((use) => use[way]))]),
  );
  const unused = 'no pod mounts it or has variables from it';
  return {
    state: `has ${named('key', keys)}, and ${users.length === 0 ? unused : `is used by ${titles(users)}`}`,
    facts: [
      variables && `Variables get a new value only when their container starts again: ${variables}`,
      files && `Mounted files follow a change after a minute or two: ${files}`,
      frozen && `Files that are mounted with subPath do not follow a change: ${frozen}`,
      valueAt(object, ['immutable']) === true && 'It is immutable, so its data cannot change',
    ],
  };
}
