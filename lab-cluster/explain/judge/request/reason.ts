// What the rules about a failed call return, and how that becomes the plain data for screens.
import { kindOf } from '../../../api/registry.ts';
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { upperFirst } from '../../../base/text/phrases.ts';
import type { WalkEnd } from '../../../components/network/walk-words.ts';
import type { Phrase } from '../../../pictures/flow-terms.ts';
import type { ManifestPlace } from '../../../pictures/inside/box-types.ts';
import type { CitedField, RequestCause } from '../../../pictures/request/cause-types.ts';
import type { Station } from '../../../pictures/request/request-types.ts';
import type { ServerFault } from '../../../unix/network.ts';
import { brief, say } from '../../request-flow/wording.ts';

export interface Reason extends Pick<RequestCause, 'type' | 'blames' | 'label' | 'detail' | 'advice' | 'alternative'> {
  readonly station: Station;
  /** A clause without an end. It does not begin with a name, because it may get a capital letter. */
  readonly because: Phrase;
  /** Replaces `because` where no picture shows the objects and their fields. */
  readonly summary?: Phrase;
  /** The suspect, and what it disagrees with. They are shown only together. */
  readonly fields?: readonly [Citation | undefined, Citation | undefined] | undefined;
  /** The field to correct, if that is not the suspect. */
  readonly toFix?: Citation | undefined;
  readonly object?: KubeObject | undefined;
}

export interface Citation extends Omit<CitedField, 'place'> {
  readonly place?: { readonly object: KubeObject; readonly path: Path } | undefined;
}

export type LossOf<Type extends WalkEnd['type']> = Extract<WalkEnd, { type: Type }>;
export type FaultOf<Type extends ServerFault['type']> = Extract<ServerFault, { type: Type }>;

/** A detail can quote the output of a program. */
const MAX_DETAIL_CHARACTERS = 130;

export function requestCauseOf(reason: Reason): RequestCause {
  const { type, blames, label, detail, advice, alternative, because, object } = reason;
  const [suspect, other] = (reason.fields ?? []).map((each) => each && plainField(each));
  const capitalised = because.map((part, index) => (index === 0 && typeof part === 'string' ? upperFirst(part) : part));
  const toFix = reason.toFix ? plainField(reason.toFix) : suspect;
  const place = blames === 'application' || blames === 'unknown' ? toFix?.place : undefined;
  return {
    type,
    blames,
    label,
    detail: detail && brief(detail, MAX_DETAIL_CHARACTERS),
    advice,
    alternative,
    sentence: say`${capitalised}.`,
    fields: suspect && other && [suspect, other],
    fix: place && { label: `Edit ${toFix?.name}`, place },
    object: object && addressOf(object),
  };
}

function plainField({ place, ...field }: Citation): CitedField {
  return { ...field, place: place && { object: addressOf(place.object), path: place.path } };
}

/** The fields of an object as the evidence of a finding. */
export function citing(object: KubeObject, ...paths: readonly Path[]): { readonly cited: readonly ManifestPlace[] } {
  return { cited: paths.map((path) => ({ object: addressOf(object), path })) };
}

export function addressOf(object: KubeObject): string {
  const { apiVersion, kind } = object;
  // The only custom kinds on the way of a request are routes and Gateways.
  const collection = kindOf(apiVersion, kind)?.collection ?? `${kind.toLowerCase()}s.${apiVersion.split('/')[0]}`;
  return `${collection}/${keyOf(object)}`;
}
