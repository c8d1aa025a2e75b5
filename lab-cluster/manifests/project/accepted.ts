// Decides whether the user accepts a finding: with `--ignore`, or with the comments that also switch warnings off.
import type { Path } from '../../api/shared/schema/field-path.ts';
import { isIgnored } from '../../base/causes/ignored.ts';
import type { ObjectName } from '../application/model-types.ts';
import { splitDocuments } from '../../clients/kubectl/yaml-text.ts';
import { MARK, switchesIn } from '../validation/warnings/switches.ts';
import type { Release } from './release.ts';
import { fileText } from '../sources/places.ts';

/** A finding, or the warning about the same mistake. */
export interface NamedField {
  readonly name: string;
  readonly object: ObjectName | undefined;
  readonly field: Path;
}

export function isAccepted(
  { name, object, field }: NamedField,
  { release, ignored }: { readonly release: Release; readonly ignored: readonly string[] },
): boolean {
  if (isIgnored(name, object?.name, ignored)) return true;
  return (object === undefined ? [] : placesOf(release, object, field)).some(({ text, start }) => {
    const starts = splitDocuments(text).map((document) => document.start);
    return switchesIn(text, starts).switches.some(
      (each) => each.name === name && each.covers.start <= start && start < each.covers.end,
    );
  });
}

/** In a chart or an overlay, a comment counts at each place that has a part in the field. */
function placesOf(
  release: Release,
  object: ObjectName,
  field: Path,
): readonly { readonly text: string; readonly start: number }[] {
  const { source } =
    release.parts.findLast(({ manifests }) => manifests.some((each) => release.isManifestOf(each, object))) ?? {};
  if (source === undefined) return [];
  if ('text' in source) {
    const place = source.text.includes(MARK) ? release.placeOf(object, field) : undefined;
    return place === undefined ? [] : [{ text: source.text, start: place.start }];
  }
  const place = source.rendered.sourceOfField(object, field);
  return (place === undefined ? [] : [place, ...place.related]).map((each) => ({
    text: fileText(source.files, each),
    start: each.start,
  }));
}
