// Why a request failed, as the judge gives it to the picture, the card and the commands. Plain data.
import type { RequestCauseName } from '../../base/causes/catalogue.ts';
import type { Advice } from '../../base/text/repair-harm.ts';
import type { Phrase } from '../flow-terms.ts';
import type { ManifestPlace } from '../inside/box-types.ts';

export interface RequestCause {
  readonly type: RequestCauseName;
  /**
   * `application`: an object is broken. `request`: the client asked for what does not exist. `policy`: a NetworkPolicy
   * did its job.
   */
  readonly blames: 'application' | 'request' | 'policy' | 'unknown';
  /** A few words for the cross: `3000 closed`, `login refused`. */
  readonly label: string;
  /** One more short line for the picture: `wrong password for root`. */
  readonly detail?: string | undefined;
  readonly sentence: Phrase;
  /** The two parts of a `sentence` that also names the edit since which requests fail. */
  readonly apart?: { readonly own: Phrase; readonly since: string } | undefined;
  /** The suspect, and the value or fact that it disagrees with. */
  readonly fields?: readonly [CitedField, CitedField] | undefined;
  /** What the user can do. Its `remedy` is a button: `Install Traefik`. */
  readonly advice?: Advice | undefined;
  /** A button that opens the field to correct: `Edit targetPort`. */
  readonly fix?: { readonly label: string; readonly place: ManifestPlace } | undefined;
  readonly alternative?: AlternativeRequest | undefined;
  /** `plural/namespace/name` of the object that "Why?" asks about. */
  readonly object?: string | undefined;
}

/** A button that sends a request which avoids the cause: `Send to api.shop`, `Send from api`. */
export interface AlternativeRequest {
  readonly label: string;
  /** A whole order for a packet. Objects are `namespace/name`. */
  readonly order: {
    readonly service?: string;
    readonly toPod?: string;
    readonly port?: number;
    readonly fromPod?: string;
  };
}

export interface CitedField {
  /** `Service api`, `The sender has` */
  readonly title: string;
  readonly name: string;
  /** Never the value of a Secret or a password. */
  readonly value: string;
  /** It only explains the suspect, and is no value that the suspect should equal. */
  readonly isContext?: true;
  /** Absent if no manifest has it. */
  readonly place?: ManifestPlace | undefined;
}
