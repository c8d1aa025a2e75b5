// The objects of a member, and which of them differ between the sides.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { flattenLists } from '../../../clients/kubectl/apply.ts';
import { stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import { isTestHook } from '../../../manifests/validation/is-manifest.ts';
import { documentsOf, inputsOf } from '../../../manifests/project/applications/heads.ts';
import { isKeptOfVendored } from '../../../manifests/project/applications/vendored.ts';
import { deliveryOf } from '../../../manifests/project/delivery/detect.ts';
import { cached } from '../../../manifests/project/files/listing.ts';
import { isChart } from '../../../manifests/project/installer.ts';
import { ancestorsOf } from '../../../manifests/project/gitops/owner-facts.ts';
import type { Part } from '../../../manifests/project/project-types.ts';
import { inNamespace } from '../../../manifests/project/release.ts';
import type { Member } from './members.ts';
import { membersIn, type Pair } from './pairs.ts';
import { both } from './versions.ts';

export interface Entry {
  readonly id: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
  /** The text of a document that cannot be parsed. */
  readonly value: unknown;
  /** Of its document. */
  readonly text: string;
  /** Flux has no default namespace, so it matters whether the object names one. */
  readonly lacksFluxNamespace: boolean;
  readonly source: string;
  readonly part: Part;
  readonly member: Member;
}

export type EntriesOf = (member: Member | undefined) => readonly Entry[];

/** A document that both sides or several environments have is parsed once. */
export function createEntryReader(): EntriesOf {
  const valuesIn = cached((text: string): readonly unknown[] => {
    const read = readDocument(text);
    return !read.ok ? [text] : read.value === null ? [] : flattenLists([read.value]);
  });
  const entriesIn = (part: Part, member: Member): readonly Entry[] =>
    appliedDocuments(part).flatMap(({ text, source }) =>
      valuesIn(text).flatMap((written) => {
        if ('rendered' in part && isTestHook(written)) return [];
        const value = inNamespace(written, part.namespace ?? member.version.project.namespace);
        const [kind = '', metadata] = [stringAt(value, 'kind'), valueAt(value, ['metadata'])];
        const [name = '', namespace] = [stringAt(metadata, 'name'), stringAt(metadata, 'namespace')];
        return {
          id: `${kind}/${namespace}/${name || member.version.nameOf(source)}`,
          kind,
          name,
          namespace,
          value,
          text,
          lacksFluxNamespace: part.delivery?.tool === 'flux' && !valueAt(written, ['metadata', 'namespace']),
          source,
          part,
          member,
        };
      }),
    );
  return cached(
    (member: Member | undefined) => member?.application.parts.flatMap((part) => entriesIn(part, member)) ?? [],
  );
}

function appliedDocuments(part: Part): ReturnType<typeof documentsOf> {
  if ('rendered' in part || part.vendored === undefined) return documentsOf(part);
  return splitDocuments(part.text).flatMap(({ text }) =>
    isKeptOfVendored(/^kind: (\w+)/m.exec(text)?.[1]) ? [{ text, source: part.path }] : [],
  );
}

/** Who applies it, and how. */
export function ownerText(part: Part): string {
  const { tool, unit, options, unmodelled } = deliveryOf(part);
  const release =
    tool === 'flux-helm' && isChart(part) ? [part.rendered.request.name, part.rendered.request.namespace] : [];
  return JSON.stringify([
    tool,
    unit,
    options,
    unmodelled.map(({ name }) => name),
    release,
    part.createsNamespace === true,
  ]);
}

/** An object that moves there leaves its release. */
function isInCrds(part: Part, source: string): boolean {
  return isChart(part) && /^(?:\/charts\/[^/]+)*\/crds\//.test(source.slice(part.rendered.source.path.length));
}

/** A quick test that parses nothing. */
export function mayDiffer(pair: Pair): boolean {
  const { before, after } = both((side) =>
    pair[side]?.application.parts.map((part) => [
      ownerText(part),
      part.namespace ?? pair[side]?.version.project.namespace,
      appliedDocuments(part).map(({ text, source }) => [text, isInCrds(part, source)]),
    ]),
  );
  return !deepEqual(before, after);
}

/** Those of both sides. An object that only moves to another file of its owner is unchanged. */
export function changedEntries(pairs: readonly Pair[], entriesOf: EntriesOf): readonly Entry[] {
  const ownerOf = cached(ownerText);
  return [...grouped(pairs.flatMap(membersIn).flatMap(entriesOf), ({ id }) => [id]).values()].flatMap((same) => {
    const { before, after } = both((side) =>
      same
        .filter(({ member }) => member.version.side === side)
        .map(({ part, value, source, lacksFluxNamespace }) => [
          ownerOf(part),
          value,
          lacksFluxNamespace,
          isInCrds(part, source),
        ]),
    );
    return deepEqual(before, after) ? [] : same;
  });
}

/** Whether the user has asked about it: by naming its files, or those of its owner. */
export function isWanted({ version, application }: Member, source?: string): boolean {
  const { owner, parts } = application;
  if (owner === undefined || ancestorsOf(owner).some(({ object }) => version.isNamed(object.file.path))) return true;
  return parts.some(
    (part) => inputsOf(part).some(version.isNamed) && (source === undefined || isChart(part) || version.isRead(source)),
  );
}
