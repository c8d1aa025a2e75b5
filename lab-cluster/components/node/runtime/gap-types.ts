// What the runtime records about a container whose real program it doesn't run, or runs only in part. Plain data.
import type { IngressRecord, PlaceholderPorts, ReadVersion, Unsimulated } from '../../../unix/unsimulated.ts';
import type { ImageGap } from '../images/image-gap.ts';

export type { IngressRecord, PlaceholderPorts, ReadVersion };

export type StartGap =
  | Unsimulated
  | ({ readonly type: 'image' } & ImageGap)
  | { readonly type: 'undescribed-tag' }
  /** These ports of a controller are open only because its container declares or probes them. */
  | { readonly type: 'guessed-ports'; readonly ports: readonly number[] }
  /** The real program reads these, and the simulated one doesn't. */
  | { readonly type: 'unread-files'; readonly paths: readonly string[] }
  | { readonly type: 'unread-variables'; readonly names: readonly string[] }
  /** With a lower limit, the real program may run out of memory. A resize can change the limit at any time. */
  | { readonly type: 'memory'; readonly neededBytes: number }
  | { readonly type: 'untested'; readonly demand: UntestedDemand }
  /** The database stores nothing here, so no restart shows that its data has no claim. */
  | { readonly type: 'unstored-data'; readonly product: string; readonly folder: string }
  /** The files of an image volume are unknown. */
  | { readonly type: 'unknown-volume'; readonly volume: string; readonly image: string }
  /** A placeholder should have written the variable to a file. */
  | { readonly type: 'made-up-variable'; readonly name: string };

/** The simulated program meets it in any case, but the real one may not. */
export type UntestedDemand =
  | { readonly type: 'passes-probes'; readonly paths: readonly string[] }
  | { readonly type: 'runs-as'; readonly user: number }
  | { readonly type: 'writes-to-volumes' | 'finds-database' };
