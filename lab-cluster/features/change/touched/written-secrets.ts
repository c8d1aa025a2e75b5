// Finds the Secrets in the files of both versions, also those that no changed application has.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isNamed } from '../../../manifests/project/release.ts';
import { Setting } from './owners/setting.ts';
import type { Both, Version } from './versions.ts';

const known = new WeakMap<Version, readonly KubeObject[]>();

export function secretsIn({ before, after }: Both<Version>): readonly KubeObject[] {
  return [before, after].flatMap((version) => {
    const secrets = known.get(version) ?? readSecrets(new Setting(version));
    known.set(version, secrets);
    return secrets;
  });
}

function readSecrets(setting: Setting): readonly KubeObject[] {
  return setting
    .mentions('kind: Secret')
    .map(({ text }) => setting.parsed(text))
    .filter(isNamed);
}
