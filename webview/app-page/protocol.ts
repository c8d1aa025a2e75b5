// The messages between the extension and the tab that shows an application's pages.
import type { Remedy } from '../../lab-cluster/base/text/remedy.ts';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { PacketOrder, PacketWalk } from '../../lab-cluster/index.ts';
import type { ManifestPlace } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { Entrance } from '../../lab-cluster/pictures/request/entrance-types.ts';

/** For a page, and for each of its styles and images. */
export const MAX_PAGE_MB = 2;

export type PageAnswer = LabMethods['loadPage']['result'];
export type PageResponse = NonNullable<PageAnswer['response']>;

export interface Surroundings {
  readonly cluster: 'running' | 'paused' | 'stopped';
  readonly hasRealBrowser: boolean;
  /** The page is that of a learner's project. */
  readonly isProject?: boolean;
}

export type ToAppPage =
  | { readonly type: 'open'; readonly entrance: Entrance }
  | { readonly type: 'surroundings'; readonly surroundings: Surroundings }
  /** The cluster has stopped, gone back or been replaced. */
  | { readonly type: 'otherHistory' }
  | { readonly type: 'clipboard'; readonly text: string }
  /** A text says why the request was not sent or answered. */
  | { readonly type: 'loaded'; readonly id: number; readonly answer: PageAnswer | string };

export type FromAppPage =
  | { readonly type: 'ready' | 'start' | 'resume' | 'readClipboard' }
  | { readonly type: 'load'; readonly id: number; readonly order: PacketOrder }
  | { readonly type: 'showPath'; readonly walk: PacketWalk }
  | { readonly type: 'showField'; readonly place: ManifestPlace; readonly purpose: 'look' | 'edit' }
  | { readonly type: 'repair'; readonly remedy: Remedy }
  /** `entrance` is absent for an address of another site. */
  | { readonly type: 'openInBrowser'; readonly url: string; readonly entrance: Entrance | undefined };
