// Finds the objects that their own Flux or Argo CD object cannot apply as they are written.
import { listed } from '../../../../base/text/phrases.ts';
import type { ObjectName } from '../../../../manifests/application/model-types.ts';
import { isSopsText } from '../../../../manifests/application/sops.ts';
import { resourceByKind } from '../../../../clients/kubectl/resources.ts';
import { stringAt, valueAt } from '../../../../clients/kubectl/values.ts';
import { fieldOf } from '../../../../manifests/project/gitops/owner-facts.ts';
import type { Owner, RenderedPart } from '../../../../manifests/project/project-types.ts';
import { Release } from '../../../../manifests/project/release.ts';
import type { Place } from '../../../../clients/rendering/rendering.ts';
import type { Search, Setting } from './setting.ts';
import { continued, safe } from '../../../../base/text/repair-harm.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';

interface Written extends ObjectName {
  readonly apiVersion: string;
  readonly text: string;
  place(): Place;
}

function nameIn(value: unknown): ObjectName {
  const metadata = valueAt(value, ['metadata']);
  return {
    kind: stringAt(value, 'kind') ?? '',
    name: stringAt(metadata, 'name') ?? '',
    namespace: stringAt(metadata, 'namespace'),
  };
}

/** Only the documents that pass `isWanted` are parsed. */
export function writtenBy(owner: Owner, here: Setting, isWanted: (text: string) => boolean): readonly Written[] {
  return owner.parts.flatMap((part) =>
    here.documentsOf(part).flatMap(({ text }) => {
      const apiVersion = isWanted(text) ? stringAt(here.parsed(text), 'apiVersion') : undefined;
      if (apiVersion === undefined) return [];
      const name = nameIn(here.parsed(text));
      const place = (): Place =>
        new Release([part], here.version.project.namespace).placeOf(name, []) ?? fieldOf(owner, ['kind']);
      return [{ ...name, apiVersion, text, place }];
    }),
  );
}

export const undecryptedSecrets: Search = (owner, here) => {
  if (owner.delivery.tool !== 'flux' || owner.object.at('spec', 'decryption') !== undefined) return [];
  return writtenBy(
    owner,
    here,
    (text) => /^kind: Secret$/m.test(text) && isSopsText(text) && !/fluxcd\.io\/decrypt: disabled/i.test(text),
  )
    .slice(0, 1)
    .map((secret) => ({
      reason: 'no-decryption',
      // If the old version runs so, a patch from outside the files sets the field.
      key: '',
      text: `has no spec.decryption, but ${titleOf(secret)} is encrypted with SOPS. Flux then refuses to apply it.`,
      advice: safe('Set decryption.provider to sops, with the Secret of the key'),
      place: secret.place,
    }));
};

export const missingNamespaces: Search = (owner, here) =>
  writtenBy(
    owner,
    here,
    (text) => owner.delivery.tool === 'flux' && !/^(?: {2}namespace: \S|kind: (?:Cluster|CustomRes))/m.test(text),
  )
    .filter(
      ({ apiVersion, kind, namespace }) =>
        !namespace && (resourceByKind(apiVersion, kind)?.namespaced ?? kind === 'HelmRelease'),
    )
    .slice(0, 1)
    .map((object) => ({
      reason: 'no-namespace',
      key: '',
      text: `has no targetNamespace, and ${titleOf(object)} names no namespace. Flux has no default for it, so its dry run fails.`,
      advice: safe('Set the namespace in the object or in its kustomization'),
      place: object.place,
    }));

export const strayFiles: Search = ({ strayFiles: paths = [] }, { version }) =>
  paths.slice(0, 1).map((path) => ({
    reason: 'not-a-manifest',
    key: '',
    text: `reads a folder without a kustomization, and ${version.nameOf(path)} is not a manifest. Unless its source ignores that file, it fails and applies nothing.`,
    advice: safe('Move the file, list it in .sourceignore, or add a kustomization.yaml'),
    place: () => ({ path, start: 0, end: 0 }),
  }));

export const emptiedVariables: Search = (owner, here, old) => {
  const usesIn = (each: Owner | undefined): NonNullable<RenderedPart['emptied']> =>
    each?.parts.flatMap((part) => ('rendered' in part ? (part.emptied ?? []) : [])) ?? [];
  if (here === old || usesIn(owner).length === 0) return [];
  const twin = old.twinOf(owner, here);
  const known = new Set(
    (twin === undefined ? old.version.project.owners : [twin]).flatMap(usesIn).map(({ name }) => name),
  );
  const added = usesIn(owner).filter(({ name }) => !known.has(name));
  return [...added.filter(({ isMalformed }) => isMalformed), ...added]
    .slice(0, 1)
    .map(({ document, place, isMalformed }) => {
      const facts = { key: '', place: () => place };
      const object = nameIn(here.parsed(document));
      const names = added.filter((each) => each.document === document).map(({ name }) => `\${${name}}`);
      // In a Secret, the name may be a part of a password.
      const what = object.kind === 'Secret' ? 'a variable' : listed(names, 3);
      const title = object.kind ? titleOf(object) : 'a manifest';
      const advice = safe('Write $$ in place of $ if it is not meant for Flux');
      if (isMalformed)
        return {
          ...facts,
          reason: 'bad-substitution',
          text: `cannot parse a \${…} in ${title}, so its postBuild fails and it applies nothing.`,
          advice,
        };
      const text = `replaces ${what} in ${title} with an empty string, because the files give Flux no value. From kustomize-controller 1.9 on, it fails instead.`;
      return { ...facts, reason: 'emptied-variable', text, advice: continued(advice, ', or define it for postBuild') };
    });
};
